//! How long an alert waits for one that explains it, or for its own end. The state needs these
//! times, because an alert that ends during a long wait stays inhibited.

use std::time::Duration;

use super::TrackedAlert;
use super::certainty::END_ARRIVES;
use super::nodes;
use super::waiting::{Cause, Wait};
use crate::policy::Severity;
use crate::time::Timestamp;
use crate::traits::AlertKind;

/// How long an alert that others can explain waits for them.
pub(crate) const CAUSE_ARRIVES: Duration = Duration::from_secs(10);
/// How long a critical alert waits for those that can explain it.
const CAUSE_OF_CRITICAL_ARRIVES: Duration = Duration::from_secs(3);
/// The waits after a cause are made for a rule that is evaluated this often.
const SHORT_INTERVAL: Duration = Duration::from_secs(15);
/// Our rules need an evaluation this often. A longer gap was a pause of their Prometheus.
const LONGEST_INTERVAL: Duration = Duration::from_secs(120);
/// How long an alert may outlast the fault of a node or a cluster. Pods take minutes, and rules
/// look back.
const AFTER_CLUSTER: Duration = Duration::from_secs(10 * 60);
/// How long after the start of a router an alert about its absence may go on. The rules about
/// Alertmanager look back for up to 15 minutes.
const AFTER_START: Duration = Duration::from_secs(20 * 60);
/// How long after the start of a router an alert about its node may go on. The node has to join its
/// cluster again.
const NODE_AFTER_START: Duration = Duration::from_secs(5 * 60);
/// How long after a cluster's last Watchdog alert the alert about its hosts arrives: up to two
/// minutes until the power fails, the ten that the alert waits, and 105 s on its way.
const HOSTS_ARE_DOWN: Duration = Duration::from_secs(12 * 60 + 105);

impl Wait {
    /// How long an alert waits after this has happened.
    pub(crate) fn length(self, alert: &TrackedAlert) -> Duration {
        match self {
            Self::Arrived if alert.severity == Severity::Critical => CAUSE_OF_CRITICAL_ARRIVES,
            Self::Arrived => CAUSE_ARRIVES,
            Self::BeforeNode => nodes::head_start(alert),
            Self::CauseEnded => END_ARRIVES + lag(alert),
            Self::ClusterRecovered if AlertKind::SlowToEnd.fits(&alert.labels) => {
                AFTER_CLUSTER * 2 + lag(alert)
            }
            Self::ClusterRecovered => AFTER_CLUSTER + lag(alert),
            Self::RouterBack => AFTER_START,
            Self::NodeBack => NODE_AFTER_START,
            Self::ClusterSilent => HOSTS_ARE_DOWN,
        }
    }
}

/// How much later an alert can end than one whose rule is evaluated often.
fn lag(alert: &TrackedAlert) -> Duration {
    let seconds = alert.certainty().interval.unwrap_or_default();
    let interval = Duration::from_secs(seconds.into()).min(LONGEST_INTERVAL);
    interval.saturating_sub(SHORT_INTERVAL)
}

impl TrackedAlert {
    /// The end of a wait of minutes. An alert that is resolved before, as after a reboot, needs no
    /// notification.
    pub(crate) fn inhibited_until(&self) -> Option<Timestamp> {
        match self.cause {
            Cause::Wait(wait, since) if wait != Wait::Arrived => {
                Some(since.after(wait.length(self)))
            }
            _ => None,
        }
    }
}
