//! Whether the router has to fetch this project's alerts from a sender, because they do not come by
//! webhook. The Watchdog alert shows which way works.

use serde::{Deserialize, Serialize};

use super::SenderState;
use super::watchdog::FREQUENT;
use crate::time::Timestamp;

/// What is known about a sender from which the router has ever fetched alerts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Fetching {
    is_on: bool,
    /// When the Watchdog alert last came by webhook while it was fetched too.
    webhook_at: Option<Timestamp>,
}

impl Fetching {
    /// This project's Watchdog alert has arrived.
    pub(crate) fn record_watchdog(&mut self, is_fetched: bool, at: Timestamp) {
        if is_fetched {
            self.is_on = true;
        } else if self.is_on {
            // After a single webhook the next may be hours away, so only two end the fetching.
            let last = self.webhook_at.replace(at);
            self.is_on = !last.is_some_and(|last| FREQUENT.contains(&at.since(last)));
        }
    }
}

impl SenderState {
    /// Whether this project's Watchdog alert does not come by webhook every few minutes. A router
    /// could receive none before it `started_at`.
    pub(crate) fn needs_fetching(&self, started_at: Timestamp, now: Timestamp) -> bool {
        if self.fetching.is_some_and(|fetching| fetching.is_on) {
            return true;
        }
        self.our_watchdog_at()
            .is_none_or(|at| now.since(at.max(started_at)) >= FREQUENT.end)
    }

    /// When this project's Watchdog alert last arrived, by either way.
    pub(crate) fn our_watchdog_at(&self) -> Option<Timestamp> {
        let all = self.watchdog_alerts.iter();
        let ours = all.filter(|watchdog| watchdog.evaluated.is_some());
        ours.map(|watchdog| watchdog.arrived_at).max()
    }
}
