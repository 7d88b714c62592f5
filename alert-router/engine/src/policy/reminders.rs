//! How often there is a reminder about an alert that keeps firing.

use std::time::Duration;

use super::Severity;

/// The intervals of reminders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reminders {
    /// The time between two reminders about a critical alert.
    pub critical: Duration,
    /// The time between two reminders about a warning.
    pub warning: Duration,
}

impl Default for Reminders {
    fn default() -> Self {
        const HOUR: u64 = 3600;
        Self {
            critical: Duration::from_secs(4 * HOUR),
            warning: Duration::from_secs(24 * HOUR),
        }
    }
}

impl Reminders {
    /// The interval for a severity.
    pub(crate) fn interval(&self, severity: Severity) -> Duration {
        if severity == Severity::Critical {
            self.critical
        } else {
            self.warning
        }
    }
}
