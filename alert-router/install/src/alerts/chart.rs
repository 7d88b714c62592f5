//! The alerts in the pod of the chart. Its values are the settings, and Helm makes the rules.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_engine::Labels;
use gjallarhorn_rules::custom::recorded_settings;

use super::prometheus::{Loaded, api_at};
use super::remark::{Remark, Verdict};
use super::source::Source;

/// Where an owner changes the settings.
pub(super) const VALUES: &str = "`monitoring.rules.alerts` in the chart's values";

/// The alerts that Prometheus has. The chart leaves out some rules of the packages.
///
/// # Errors
/// Prometheus cannot be asked.
pub(super) async fn loaded_alerts(
    url: Option<&String>,
    config: &Config,
) -> Result<BTreeSet<String>> {
    let url = url.context("the URL of Prometheus is unknown. Set `monitoring.namespace`")?;
    Ok(Loaded::ask(&api_at(url, config)?).await?.our_alerts())
}

/// Whether Prometheus works by the values. Helm puts the rules into other groups than `alerts
/// apply` does, so only the settings that they record are compared.
pub(super) fn verdict(source: &Source, loaded: &Loaded) -> Result<Option<Remark>> {
    let mut wanted = BTreeSet::new();
    for file in source.rule_files()? {
        wanted.extend(recorded_settings(&file.text)?.into_values().flatten());
    }

    // Of a file that the chart leaves out, one alert may be on. Its other alerts are then off.
    let is_off = |labels: &&Labels| labels.get("setting").is_some_and(|words| words == "off");
    let is_unset = |labels: &&Labels| {
        let name = labels.get("alertname");
        name.is_none_or(|name| !source.settings.alerts.contains_key(name))
    };
    let found = loaded
        .settings()
        .filter(|one| !(is_off(one) && is_unset(one)));
    let wanted = wanted.iter().filter(|one| !(is_off(one) && is_unset(one)));
    if BTreeSet::from_iter(found) != BTreeSet::from_iter(wanted) {
        return Ok(Some(Verdict::NotInForce.because(format!(
            "Prometheus has other settings than {VALUES}. After a change, wait two minutes"
        ))));
    }

    let has_settings = !source.settings.alerts.is_empty();
    Ok(
        has_settings
            .then(|| Verdict::InForce.because("Prometheus has the rules of these settings")),
    )
}
