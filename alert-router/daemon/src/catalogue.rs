//! The alerts of this release. The pages read their numbers, and the installer sets them.

use std::sync::LazyLock;

use anyhow::{Result, anyhow};
use gjallarhorn_rules::catalogue::Catalogue;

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

/// The shipped value of a number that can be set. A rule that settings have changed has its values
/// in the annotation `numbers`.
#[must_use]
pub fn default_number(alert: &str, number: &str) -> Option<f64> {
    Some(
        catalogue()
            .ok()?
            .alerts
            .get(alert)?
            .numbers
            .get(number)?
            .default,
    )
}
