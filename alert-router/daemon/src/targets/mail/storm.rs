//! Gathers the mails of a storm. A mail server has no rate limit that would make them wait, so each
//! group would get its own, and the provider would block the account.

use std::collections::VecDeque;
use std::time::Duration;

use gjallarhorn_engine::{Notification, Severity, Timestamp};

/// For how long a mail counts. Gathered mails are frequent enough to keep a storm going.
const LATELY: Duration = Duration::from_secs(300);
/// For how long a notification waits for others. That is counted from when it became due, so the
/// waits do not add up. A standby takes over only after twice this time.
const GATHER: Duration = Duration::from_secs(20);

/// The mails that one recipient got lately.
#[derive(Debug)]
pub(super) struct Storm {
    /// With so many, it is a storm.
    many: usize,
    /// When each was sent, and whether it was urgent.
    sent: VecDeque<(Timestamp, bool)>,
}

impl Storm {
    pub(super) fn new(many: usize) -> Storm {
        Storm {
            many,
            sent: VecDeque::new(),
        }
    }

    pub(super) fn record(&mut self, notification: &Notification) {
        let now = notification.at;
        self.sent.retain(|(at, _)| now.since(*at) < LATELY);
        self.sent.push_back((now, is_urgent(notification)));
    }

    pub(super) fn is_on(&self, now: Timestamp) -> bool {
        self.lately(now).count() >= self.many
    }

    /// Only other critical alerts make a critical alert wait.
    pub(super) fn delay(&self, notification: &Notification) -> Duration {
        let now = notification.at;
        let counts = |was_urgent: &bool| *was_urgent || !is_urgent(notification);
        if self.lately(now).filter(counts).count() < self.many {
            return Duration::ZERO;
        }
        GATHER.saturating_sub(now.since(notification.since))
    }

    fn lately(&self, now: Timestamp) -> impl Iterator<Item = bool> {
        let recent = self
            .sent
            .iter()
            .filter(move |(at, _)| now.since(*at) < LATELY);
        recent.map(|(_, was_urgent)| *was_urgent)
    }
}

fn is_urgent(notification: &Notification) -> bool {
    notification.severity == Severity::Critical && notification.announces()
}
