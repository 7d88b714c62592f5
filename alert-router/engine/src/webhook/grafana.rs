//! What is special about the alerts of Grafana (its package `ngalert`, and `grafana/alerting`).

use super::{Alert, Labels};
use crate::traits::AlertKind;

/// Whether Grafana has ended an alert for another reason than health: its series or its data is
/// missing, or its rule was paused, changed or deleted.
pub(crate) fn has_not_recovered(alert: &Alert) -> bool {
    alert.annotations.contains_key("grafana_state_reason")
}

/// Whether the labels are those of the alert that the button *Test* sends. No end follows it.
pub(crate) fn is_test<'a>(label: impl Fn(&str) -> Option<&'a str>) -> bool {
    let name = label("alertname").unwrap_or_default();
    AlertKind::TestOfGrafana.includes(name) && label("instance") == Some("Grafana")
}

/// An alert about a rule that cannot be evaluated has the annotations of that rule, which describe
/// a fault that nobody has seen. These are shown instead; `None` for any other alert.
pub(crate) fn annotations(alert: &Alert) -> Option<Labels> {
    let problem = match alert.labels.get("alertname")?.as_str() {
        name if AlertKind::QueryFails.includes(name) => "Grafana cannot read its data",
        name if AlertKind::QueryFindsNothing.includes(name) => "Grafana finds no data for it",
        _ => return None,
    };
    let summary = format!("{}: {problem}", alert.labels.get("rulename")?);
    let texts = [
        ("summary", summary),
        (
            "action",
            "Check the rule's query and its data source in Grafana".to_owned(),
        ),
    ];
    let error = alert
        .annotations
        .get("Error")
        .map(|error| ("description", error.clone()));
    Some(
        texts
            .into_iter()
            .chain(error)
            .map(|(name, text)| (name.to_owned(), text))
            .collect(),
    )
}
