//! Enabled swap units.

use gjallarhorn_host::systemd::is_masked;
use gjallarhorn_service::Failure;

use super::{Context, fstab};
use crate::labels::Restorer;
use crate::parse::unit;
use crate::swap_causes::{Activates, Cause};

pub(super) fn find(context: &Context<'_>) -> Result<Vec<Cause>, Failure> {
    let target_is_masked = is_masked(context.root, "swap.target")?;
    let starting = context.systemd()?.starts(|unit| unit.ends_with(".swap"))?;
    let starting = starting
        .into_iter()
        .filter(|(_, link)| !(target_is_masked && link.contains("/swap.target.")));
    let cause = |(unit, link): (String, String)| {
        let activates = unit::to_path(&unit).map_or(Activates::Anything, |path| {
            fstab::activates(context.root, path)
        });
        Cause {
            by: Restorer::SwapUnit,
            activates,
            file: link,
        }
    };
    Ok(starting.map(cause).collect())
}
