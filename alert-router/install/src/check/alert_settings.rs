//! Whether the alert settings are valid and in force.

use std::path::Path;

use gjallarhorn_daemon::config::Config;
use gjallarhorn_service::runtime;

use super::finding::{Finding, Kind};
use crate::alerts::own::Own;
use crate::alerts::remark::{Remark, Verdict};
use crate::alerts::{self, Source, review};
use crate::flags::CheckOptions;

/// Says nothing if there are no settings, and every host has data for its alerts.
pub(super) fn look(config: &Config, file: Option<&Path>, flags: &CheckOptions) -> Vec<Finding> {
    let source = match Source::find(&alerts::beside(file)) {
        Ok(source) => source,
        Err(error) => return vec![error.into()],
    };
    let url = flags
        .prometheus
        .as_ref()
        .or(config.prometheus.as_ref())
        .filter(|_| !flags.offline);
    let own = Own::read(file, Path::new(alerts::FOLDER));
    let remarks = runtime::block_on(async { review::remarks(&source, &own, url, config).await });
    let finding = |remark: Remark| {
        let kind = match remark.verdict {
            Verdict::InForce => Kind::Good,
            Verdict::Doubtful => Kind::Warning,
            Verdict::NotChecked => Kind::NotChecked,
            Verdict::NotInForce => Kind::Mistake,
        };
        Finding {
            kind,
            ..Finding::new(remark.text, "")
        }
    };
    remarks.map_or_else(
        |error| vec![error.into()],
        |remarks| remarks.into_iter().map(finding).collect(),
    )
}
