//! A break between Prometheus and the router that the router has found by asking.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::chain::ChainBreak;
use crate::policy::Policy;
use crate::time::Timestamp;

/// The most that one finding adds. The router did not run during the rest of a longer gap, so the
/// chain may have worked.
const MAX_STEP: Duration = Duration::from_secs(60);
/// How long the Watchdog alert may be missing in Alertmanager, which has kept it for up to four
/// minutes before.
const WITHOUT_WATCHDOG: Duration = Duration::from_secs(5 * 60);
/// How long Alertmanager may be away. Its machine may be a server that takes minutes to reboot.
const WITHOUT_ALERTMANAGER: Duration = Duration::from_secs(8 * 60);
/// The limits for `watchdog_after` in place of those two. A longer one is meant for a Watchdog
/// alert that is seldom repeated.
const PATIENCE: (Duration, Duration) = (Duration::from_secs(3 * 60), Duration::from_secs(15 * 60));
/// The break began about so long before it was first found.
const UNNOTICED: Duration = Duration::from_secs(30);

/// Findings in a row by which the chain is broken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Outage {
    /// The sender whose alerts are missing.
    pub(crate) sender: String,
    /// The last finding.
    pub(crate) cause: ChainBreak,
    /// When the first one was made.
    pub(crate) since: Timestamp,
    /// When the last one was made.
    pub(crate) found_at: Timestamp,
    /// For how long the router has seen it. A restart of the router does not begin this anew.
    seen_for: Duration,
    lacked_alertmanager: bool,
    /// It has lasted longer than a reboot.
    pub(crate) is_certain: bool,
}

impl Outage {
    pub(crate) fn new(sender: &str, cause: ChainBreak, at: Timestamp) -> Self {
        Self {
            sender: sender.to_owned(),
            cause,
            since: at,
            found_at: at,
            seen_for: UNNOTICED,
            lacked_alertmanager: false,
            is_certain: false,
        }
    }

    /// Adds a finding.
    pub(crate) fn record(&mut self, cause: ChainBreak, policy: &Policy, at: Timestamp) {
        self.seen_for += at.since(self.found_at).min(MAX_STEP);
        self.cause = cause;
        self.found_at = at;
        self.lacked_alertmanager |= cause == ChainBreak::AlertmanagerDown;
        let usual = if self.lacked_alertmanager {
            WITHOUT_ALERTMANAGER
        } else {
            WITHOUT_WATCHDOG
        };
        let patience = policy
            .watchdog_after
            .map_or(usual, |after| after.clamp(PATIENCE.0, PATIENCE.1));
        self.is_certain |= self.seen_for >= patience;
    }
}
