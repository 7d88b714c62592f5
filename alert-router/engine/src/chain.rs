//! What the router finds when it asks Alertmanager and Prometheus whether an alert could get
//! through.

use serde::{Deserialize, Serialize};

use crate::webhook::evidence::{ANNOTATION, Report};
use crate::webhook::{Alert, Labels};

/// Why Alertmanager does not have the Watchdog alert of this project.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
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

/// Whether a rule or an alert is of any release of this project, and not only has the same name. A
/// rule that must work while Prometheus stores nothing has no evidence.
pub fn is_our_alert(name: &str, annotations: &Labels) -> bool {
    annotations.contains_key(ANNOTATION)
        || annotations
            .get("runbook_url")
            .is_some_and(|url| url.contains(&format!("runbooks/{name}")))
}

/// Whether a Watchdog alert is that of this project's rules. That of 0.1.0 has no evidence.
pub fn is_our_watchdog(alert: &Alert) -> bool {
    alert
        .annotations
        .get("runbook_url")
        .is_some_and(|url| url.contains("/runbooks/Watchdog"))
        || Report::of(alert).is_some()
}
