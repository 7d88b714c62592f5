//! The alerting rules of this release, from the generated `rules/table.yaml`.

use std::sync::LazyLock;

use gjallarhorn_service::config;
use serde::Deserialize;

/// One alerting rule. An alert with two severities has two.
#[derive(Clone, Debug, Deserialize)]
pub struct AlertRule {
    /// The name of its alert.
    pub name: String,
    /// The shipped severity.
    pub severity: String,
    /// `essential`, `house` or `optional`.
    pub set: String,
    /// Its rule file in that set, without the ending.
    pub file: String,
    /// Whether the default rules have recording rules for it.
    pub remembered: bool,
    /// The roles for which it can fire; empty if it is not about certain roles.
    pub roles: Vec<String>,
    /// The metrics in which it finds its fault.
    pub metrics: Vec<String>,
    /// The labels that its texts use.
    pub labels: Vec<String>,
}

#[expect(
    clippy::expect_used,
    reason = "the text is a part of the program, and a test reads it"
)]
static TABLE: LazyLock<Vec<AlertRule>> = LazyLock::new(|| {
    config::parse("table.yaml", include_str!("../../../rules/table.yaml")).expect("it is generated")
});

/// The rules that are on by default, in the order of their files.
pub fn essential_rules() -> impl Iterator<Item = &'static AlertRule> {
    TABLE.iter().filter(|rule| rule.set == "essential")
}
