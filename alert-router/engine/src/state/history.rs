//! Earlier firings of a group's alerts. They are needed to recognise late copies, repeated firings
//! and flapping.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::Group;
use super::firing::Firing;
use crate::names::{AlertKey, hash_number};
use crate::time::Timestamp;

/// How long firings are kept.
pub(crate) const DAY: Duration = Duration::from_secs(24 * 3600);
/// An alert is flapping from this many firings within [`HOUR`] on. That firing is still announced
/// at once.
const FLAPPING: usize = 4;
const HOUR: Duration = Duration::from_secs(3600);
/// How long a flapping alert must keep firing, or stay resolved, before it causes another message.
const STABLE_FOR: Duration = Duration::from_secs(15 * 60);
/// How long after the end of an alert a second Alertmanager may still deliver that it fires.
const LATE_COPY: Duration = Duration::from_secs(600);
/// How long a possible late copy is held back. The second Alertmanager sends the end at its next
/// `group_interval`.
const CORRECTION: Duration = Duration::from_secs(300);

/// How often an alert fired within a day.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Repeats {
    /// The number of firings, including the present one.
    pub(crate) count: usize,
    /// When the first of them was received.
    pub(crate) first_received_at: Timestamp,
}

/// The history of a group by alert, so that each alert of a large webhook is found without a
/// search.
#[derive(Debug, Default)]
pub(crate) struct HistoryByAlert(BTreeMap<u64, Vec<Firing>>);

impl HistoryByAlert {
    fn firings(&self, fingerprint: &str) -> &[Firing] {
        self.0
            .get(&alert_hash(fingerprint))
            .map_or(&[], Vec::as_slice)
    }

    /// Whether this firing was received before.
    pub(crate) fn has_fired(&self, key: &AlertKey) -> bool {
        self.firings(&key.fingerprint)
            .iter()
            .any(|firing| firing.starts_at == key.starts_at)
    }

    /// How often an alert has fired.
    pub(crate) fn repeats(&self, fingerprint: &str) -> Repeats {
        let firings = self.firings(fingerprint);
        let first_received_at = firings
            .first()
            .map(|firing| firing.received_at)
            .unwrap_or_default();
        Repeats {
            count: firings.len(),
            first_received_at,
        }
    }

    /// How often the alert with this [`alert_hash`] has fired.
    pub(crate) fn count(&self, alert: u64) -> usize {
        self.0.get(&alert).map_or(0, Vec::len)
    }

    /// How often an alert has fired within `span` before `at`.
    pub(crate) fn within(&self, span: Duration, fingerprint: &str, at: Timestamp) -> usize {
        let firings = self.firings(fingerprint).iter();
        firings
            .filter(|firing| at.since(firing.received_at) < span)
            .count()
    }

    /// Whether an alert has fired so often within the last hour that it is flapping.
    fn is_flapping(&self, fingerprint: &str, at: Timestamp) -> bool {
        self.within(HOUR, fingerprint, at) >= FLAPPING
    }

    /// Until when a new message about a firing is held back: if it may be a late copy, or if the
    /// alert is flapping. `ended_at` is when the end of the alert was received.
    pub(crate) fn held_until(
        &self,
        key: &AlertKey,
        ended_at: Option<Timestamp>,
        at: Timestamp,
    ) -> Option<Timestamp> {
        if ended_at.is_some_and(|ended_at| at.since(ended_at) < LATE_COPY) && self.has_fired(key) {
            return Some(at.after(CORRECTION));
        }
        if self.is_flapping(&key.fingerprint, at) {
            return Some(at.after(STABLE_FOR));
        }
        None
    }
}

impl Group {
    /// The history by alert.
    pub(crate) fn history_by_alert(&self) -> HistoryByAlert {
        let mut by_alert = HistoryByAlert::default();
        for firing in &self.history {
            by_alert.0.entry(firing.alert).or_default().push(*firing);
        }
        by_alert
    }

    /// Whether an alert has fired more than once.
    pub(crate) fn has_returned(&self) -> bool {
        let mut seen = BTreeSet::new();
        self.history.iter().any(|firing| !seen.insert(firing.alert))
    }

    /// The [`alert_hash`] and the start of each firing in the history, the oldest first.
    pub(crate) fn firings(&self) -> impl Iterator<Item = (u64, Timestamp)> {
        self.history
            .iter()
            .map(|firing| (firing.alert, firing.starts_at))
    }

    /// Adds firings to the history. At most `max_firings` are kept, the newest ones.
    pub(crate) fn record_firings(&mut self, keys: &[AlertKey], at: Timestamp, max_firings: usize) {
        if keys.is_empty() {
            return;
        }
        let new = |key: &AlertKey| Firing {
            alert: alert_hash(&key.fingerprint),
            starts_at: key.starts_at,
            received_at: at,
        };
        self.history.extend(keys.iter().map(new));
        let expired = self
            .history
            .partition_point(|firing| at.since(firing.received_at) >= DAY);
        let excess = self.history.len().saturating_sub(max_firings.max(1));
        self.history.drain(..expired.max(excess));
        let history = self.history_by_alert();
        self.flapping |= keys
            .iter()
            .any(|key| history.is_flapping(&key.fingerprint, at));
    }

    /// Removes firings that no target will be sent.
    pub(crate) fn remove_firings(&mut self, keys: &[AlertKey]) {
        if keys.is_empty() {
            return;
        }
        let removed: BTreeSet<_> = keys
            .iter()
            .map(|key| (alert_hash(&key.fingerprint), key.starts_at))
            .collect();
        self.history
            .retain(|firing| !removed.contains(&(firing.alert, firing.starts_at)));
    }

    /// When the end of the episode may be announced: at once, or if an alert was flapping, once it
    /// has stayed resolved.
    pub(crate) fn end_held_until(&self) -> Timestamp {
        match self.closed_at {
            Some(closed_at) if self.flapping => closed_at.after(STABLE_FOR),
            _ => Timestamp::default(),
        }
    }

    /// The earliest start of this episode's firings in the history. Some of them are no longer
    /// among the alerts.
    pub(crate) fn earliest_start_in_history(&self) -> Option<Timestamp> {
        let episode = self
            .history
            .iter()
            .filter(|firing| firing.received_at >= self.opened_at);
        episode
            .map(|firing| firing.starts_at)
            .filter(|starts_at| starts_at.0 > 0)
            .min()
    }

    /// Moves the times by the router's clock, which was changed by `by_ms` milliseconds.
    pub(crate) fn shift_history(&mut self, by_ms: i64) {
        for firing in &mut self.history {
            firing.received_at = firing.received_at.shifted(by_ms);
        }
    }
}

/// What the history, and a partner, call an alert.
pub(crate) fn alert_hash(fingerprint: &str) -> u64 {
    hash_number([fingerprint])
}
