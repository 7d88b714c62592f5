//! Grafana's alerts about a rule that it cannot evaluate (its package `ngalert`). They have the
//! annotations of that rule, which describe a fault that nobody has seen.

use super::{Alert, Labels};

/// The annotations to show instead of those of the rule; `None` for any other alert.
pub(crate) fn annotations(alert: &Alert) -> Option<Labels> {
    let problem = match alert.labels.get("alertname")?.as_str() {
        "DatasourceError" => "Grafana cannot read its data",
        "DatasourceNoData" => "Grafana finds no data for it",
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
