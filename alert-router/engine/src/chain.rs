//! What the router finds when it asks Alertmanager and Prometheus whether an alert could get
//! through.

use serde::{Deserialize, Serialize};

use crate::event::Event;
use crate::webhook::Alert;
use crate::webhook::evidence::Report;

/// Why Alertmanager does not have the Watchdog alert of this project.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum ChainBreak {
    /// No Alertmanager answers.
    AlertmanagerDown,
    /// Prometheus does not answer.
    PrometheusDown,
    /// The alert fires in Prometheus.
    NotForwarded,
    /// Prometheus answers, and the alert does not fire there.
    NoRules,
    /// Prometheus cannot be asked.
    NoWatchdog,
}

/// Whether a Watchdog alert is that of this project's rules. That of 0.1.0 has no evidence.
pub fn is_our_watchdog(alert: &Alert) -> bool {
    alert
        .annotations
        .get("runbook_url")
        .is_some_and(|url| url.contains("/runbooks/Watchdog"))
        || Report::of(alert).is_some()
}

/// The label in which an event has the finding.
const LABEL: &str = "chain";
/// Its values.
const FINDINGS: [(&str, Option<ChainBreak>); 6] = [
    ("intact", None),
    ("alertmanager_down", Some(ChainBreak::AlertmanagerDown)),
    ("prometheus_down", Some(ChainBreak::PrometheusDown)),
    ("not_forwarded", Some(ChainBreak::NotForwarded)),
    ("no_rules", Some(ChainBreak::NoRules)),
    ("no_watchdog", Some(ChainBreak::NoWatchdog)),
];

/// The event for a finding about a sender. Its alert has no name and no evidence, so earlier
/// releases ignore it.
pub(crate) fn event(sender: &str, found: Option<ChainBreak>) -> Event {
    let words = FINDINGS.iter().filter(|(_, finding)| *finding == found);
    let labels = words
        .map(|(word, _)| (LABEL.to_owned(), (*word).to_owned()))
        .collect();
    Event::Reported {
        source: sender.to_owned(),
        watchdog: Box::new(Alert {
            labels,
            ..Alert::default()
        }),
    }
}

/// Whether the alert of an [`Event::Reported`] is a finding. A Watchdog alert has a name, and may
/// have any other label.
pub(crate) fn is_finding(alert: &Alert) -> bool {
    alert.labels.keys().eq([LABEL])
}

/// The break in such an alert; `None` if the chain is intact.
pub(crate) fn finding(alert: &Alert) -> Option<ChainBreak> {
    let value = alert.labels.get(LABEL)?;
    FINDINGS.iter().find(|(word, _)| word == value)?.1
}
