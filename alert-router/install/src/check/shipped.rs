//! The essential alerts of this release, from the table of its rules.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use gjallarhorn_engine::Labels;
use gjallarhorn_release::{AlertRule, essential_rules};

/// The alert that always fires.
pub(super) const WATCHDOG: &str = "Watchdog";

/// All of them. An alert with two severities is there twice.
pub(super) static ALERTS: LazyLock<Vec<Alert>> =
    LazyLock::new(|| essential_rules().map(Alert::of).collect());

/// One alerting rule.
#[derive(Clone, Debug)]
pub(super) struct Alert {
    pub(super) name: String,
    pub(super) file: String,
    /// The labels that its rule sets, with `alertname`.
    pub(super) labels: Labels,
    /// Whether recording rules work for it.
    pub(super) has_records: bool,
}

impl Alert {
    fn of(rule: &AlertRule) -> Alert {
        let labels = [("alertname", &rule.name), ("severity", &rule.severity)];
        let labels = labels.map(|(name, value)| (name.to_owned(), value.clone()));
        Alert {
            name: rule.name.clone(),
            file: format!("{}.yaml", rule.file),
            labels: labels.into_iter().collect(),
            // The Watchdog of earlier releases fires without any.
            has_records: rule.remembered && rule.name != WATCHDOG,
        }
    }
}

/// The labels that these alerts may get from their series: those that their texts use.
pub(super) fn data_labels() -> BTreeSet<String> {
    let used = essential_rules().flat_map(|rule| rule.labels.clone());
    used.chain(["job".into(), "instance".into()]).collect()
}

pub(super) fn has_evidence(annotations: &Labels) -> bool {
    annotations.contains_key("evidence")
}
