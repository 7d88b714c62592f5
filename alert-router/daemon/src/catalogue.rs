//! The alerts of this release. The pages show them as it says, and the installer sets their
//! numbers.

use std::sync::LazyLock;

use anyhow::{Result, anyhow};
use gjallarhorn_rules::catalogue::{Alert, Catalogue};

/// The label that every alert of these rule files has, so that a route of Alertmanager can tell
/// them from those of others.
pub const LABEL: (&str, &str) = ("rules", "gjallarhorn");

static CATALOGUE: LazyLock<Result<Catalogue>> =
    LazyLock::new(|| Catalogue::parse(include_str!("../../../rules/catalogue.yaml")));

/// All alerts, and what can be set for each.
///
/// # Errors
/// The program was built with a damaged file.
pub fn catalogue() -> Result<&'static Catalogue> {
    CATALOGUE
        .as_ref()
        .map_err(|error| anyhow!("the list of alerts in this program is damaged: {error}"))
}

/// The entry of an alert; `None` for that of another project.
#[must_use]
pub fn entry(alert: &str) -> Option<&'static Alert> {
    catalogue().ok()?.alerts.get(alert)
}

/// The shipped value of a number that can be set. A rule that settings have changed has its values
/// in the annotation `numbers`.
#[must_use]
pub fn default_number(alert: &str, number: &str) -> Option<f64> {
    Some(entry(alert)?.numbers.get(number)?.default)
}
