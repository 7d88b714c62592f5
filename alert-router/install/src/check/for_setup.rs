//! The parts of `check` that `setup` runs at its end.

use anyhow::Result;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_service::runtime;

use super::chain::Chain;
use super::finding::{Kind, Tally};
use super::services;
use crate::flags::{CheckOptions, Options};

/// Prints the mistakes in the Prometheus of a configuration, and returns how many there are.
pub(crate) fn mistakes_of_prometheus(config: &Config) -> Result<usize> {
    let credentials = &config.credentials()?;
    let chain = Chain {
        config,
        credentials,
        options: &Options::default(),
        flags: &CheckOptions::default(),
    };
    let url = config.prometheus.as_deref().unwrap_or_default();
    let findings = runtime::block_on(async { anyhow::Ok(chain.prometheus(url).await) })?;
    let mut tally = Tally {
        is_set_up: true,
        ..Tally::default()
    };
    tally.say(
        "prometheus",
        findings
            .into_iter()
            .filter(|finding| finding.kind == Kind::Mistake),
    );
    Ok(tally.failed)
}

/// Prints what is wrong with the services of this machine.
pub(crate) fn warn_of_services(config: &Config) {
    Tally::default().say("services", services::look(config));
}
