//! Earlier firings of a group's alerts. They are needed to recognise late copies, repeated firings
//! and flapping. Only firings with the same subject count as repeats of one another.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::Group;
use super::firing::Firing;
use super::tracked_alert::alert_key;
use super::waiting::Returned;
use crate::names::{AlertKey, alert_hash};
use crate::reaction::FiringId;
use crate::subject::Subject;
use crate::time::Timestamp;
use crate::webhook::Alert;

/// How long firings are kept.
pub(crate) const DAY: Duration = Duration::from_secs(24 * 3600);
/// An alert is flapping from this many firings within [`HOUR`] on. That firing is still announced
/// at once.
const FLAPPING: usize = 4;
const HOUR: Duration = Duration::from_secs(3600);
/// How long a flapping alert must keep firing, or stay resolved, before it causes another message.
pub(crate) const STABLE_FOR: Duration = Duration::from_secs(15 * 60);
/// How long after the end of an alert a second Alertmanager may still deliver that it fires.
const LATE_COPY: Duration = Duration::from_secs(600);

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
    /// The firings of the alert with this [`alert_hash`] that were about a subject.
    fn about(&self, alert: u64, subject: Subject) -> impl Iterator<Item = &Firing> {
        let firings = self.0.get(&alert).into_iter().flatten();
        firings.filter(move |firing| firing.subject.is_same(subject))
    }

    /// Whether this firing was received before.
    pub(crate) fn has_fired(&self, key: &AlertKey) -> bool {
        self.subject_of(firing_id(key)).is_some()
    }

    /// Whether it was received before with this subject.
    pub(crate) fn has_fired_about(&self, key: &AlertKey, subject: Subject) -> bool {
        self.about(alert_hash(&key.fingerprint), subject)
            .any(|firing| firing.starts_at == key.starts_at)
    }

    /// Whether an alert has fired with the subject that it has now.
    pub(crate) fn knows(&self, alert: &Alert) -> bool {
        self.about(alert_hash(&alert.fingerprint), Subject::of(alert))
            .next()
            .is_some()
    }

    /// The subject with which a firing was last announced.
    pub(crate) fn subject_of(&self, (alert, starts_at): FiringId) -> Option<Subject> {
        let mut firings = self.0.get(&alert)?.iter();
        let last = firings.rfind(|firing| firing.starts_at == starts_at)?;
        Some(last.subject)
    }

    /// How often an alert has fired with the subject of this firing.
    pub(crate) fn repeats(&self, key: &AlertKey) -> Repeats {
        let subject = self.subject_of(firing_id(key));
        subject.map_or_else(Repeats::default, |subject| {
            self.repeats_about(alert_hash(&key.fingerprint), subject)
        })
    }

    /// How often the alert with this [`alert_hash`] has fired with a subject.
    pub(crate) fn repeats_about(&self, alert: u64, subject: Subject) -> Repeats {
        let first = self.about(alert, subject).next();
        Repeats {
            count: self.about(alert, subject).count(),
            first_received_at: first.map(|firing| firing.received_at).unwrap_or_default(),
        }
    }

    /// How often an alert has fired with a subject within `span` before `at`.
    pub(crate) fn within(
        &self,
        span: Duration,
        key: &AlertKey,
        subject: Subject,
        at: Timestamp,
    ) -> usize {
        self.about(alert_hash(&key.fingerprint), subject)
            .filter(|firing| at.since(firing.received_at) < span)
            .count()
    }

    /// Whether an alert has fired so often within the last hour that it is flapping.
    fn is_flapping(&self, key: &AlertKey, subject: Subject, at: Timestamp) -> bool {
        self.within(HOUR, key, subject, at) >= FLAPPING
    }

    /// Whether a firing may be a late copy, or its alert is flapping. `ended_at` is when the end of
    /// the alert was received.
    pub(crate) fn returned(
        &self,
        alert: &Alert,
        ended_at: Option<Timestamp>,
        at: Timestamp,
    ) -> Option<Returned> {
        let key = alert_key(alert);
        let subject = Subject::of(alert);
        let has_just_ended = ended_at.is_some_and(|ended_at| at.since(ended_at) < LATE_COPY);
        if has_just_ended && self.has_fired_about(&key, subject) {
            return Some(Returned::SameStart);
        }
        if self.is_flapping(&key, subject, at) {
            return Some(Returned::Flapping);
        }
        None
    }
}

impl Group {
    /// The history by alert.
    pub(crate) fn history_by_alert(&self) -> HistoryByAlert {
        let mut by_alert = HistoryByAlert::default();
        for firing in &self.history.0 {
            by_alert.0.entry(firing.alert).or_default().push(*firing);
        }
        by_alert
    }

    /// Whether an alert has fired more than once with one subject.
    pub(crate) fn has_returned(&self) -> bool {
        let history = self.history_by_alert();
        let mut firings = self.history.0.iter();
        firings.any(|firing| history.about(firing.alert, firing.subject).nth(1).is_some())
    }

    /// The [`alert_hash`] and the start of each firing in the history, the oldest first.
    pub(crate) fn firings(&self) -> impl Iterator<Item = (u64, Timestamp)> {
        self.history
            .0
            .iter()
            .map(|firing| (firing.alert, firing.starts_at))
    }

    /// Adds firings to the history. At most `max_firings` are kept, the newest ones.
    pub(crate) fn record_firings(
        &mut self,
        firings: &[(AlertKey, Subject)],
        at: Timestamp,
        max_firings: usize,
    ) {
        if firings.is_empty() {
            return;
        }
        let new = |(key, subject): &(AlertKey, Subject)| Firing {
            alert: alert_hash(&key.fingerprint),
            subject: *subject,
            starts_at: key.starts_at,
            received_at: at,
        };
        self.history.0.extend(firings.iter().map(new));
        let expired = self
            .history
            .0
            .partition_point(|firing| at.since(firing.received_at) >= DAY);
        let excess = self.history.0.len().saturating_sub(max_firings.max(1));
        self.history.0.drain(..expired.max(excess));
        let history = self.history_by_alert();
        self.episode.flapping |= firings
            .iter()
            .any(|(key, subject)| history.is_flapping(key, *subject, at));
    }

    /// Removes firings that no target will be sent.
    pub(crate) fn remove_firings(&mut self, keys: &[AlertKey]) {
        if keys.is_empty() {
            return;
        }
        let removed: BTreeSet<_> = keys.iter().map(firing_id).collect();
        self.history
            .0
            .retain(|firing| !removed.contains(&(firing.alert, firing.starts_at)));
    }

    /// When the end of the episode may be announced: at once, or if an alert was flapping, once it
    /// has stayed resolved.
    pub(crate) fn end_held_until(&self) -> Timestamp {
        match self.episode.closed_at {
            Some(closed_at) if self.episode.flapping => closed_at.after(STABLE_FOR),
            _ => Timestamp::default(),
        }
    }

    /// The earliest start of this episode's firings in the history. Some of them are no longer
    /// among the alerts.
    pub(crate) fn earliest_start_in_history(&self) -> Option<Timestamp> {
        let episode = self
            .history
            .0
            .iter()
            .filter(|firing| firing.received_at >= self.episode.opened_at);
        episode
            .map(|firing| firing.starts_at)
            .filter(|starts_at| starts_at.0 > 0)
            .min()
    }

    /// Moves the times by the router's clock, which was changed by `by_ms` milliseconds.
    pub(crate) fn shift_history(&mut self, by_ms: i64) {
        for firing in &mut self.history.0 {
            firing.received_at = firing.received_at.shifted(by_ms);
        }
    }
}

pub(crate) fn firing_id(key: &AlertKey) -> FiringId {
    (alert_hash(&key.fingerprint), key.starts_at)
}
