//! Merges the alerts of a webhook into a group. Repeats, outdated copies and the webhooks of a
//! second Alertmanager all arrive here, so every case of what an alert may mean for its group has a
//! name.
//!
//! The webhook and the group may both contain thousands of alerts, so the cost must not depend on
//! the product of their numbers.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::names::AlertKey;
use crate::state::certainty::Ending;
use crate::state::history::HistoryByAlert;
use crate::state::tracked_alert::alert_key;
use crate::state::{Group, TrackedAlert};
use crate::subject::Subject;
use crate::time::Timestamp;
use crate::webhook::{Alert, Status, Webhook};

/// The merge of one webhook. [`Merge::finish`] must be called at its end.
pub(super) struct Merge {
    pub(super) lookup: Lookup,
    at: Timestamp,
    /// The last revision that every target was sent in full.
    sent_to_all: u64,
    /// The indexes of firings that are replaced by a new one of the same alert.
    replaced: BTreeSet<usize>,
    /// The firings that were added.
    new: BTreeSet<AlertKey>,
    /// The firings that the history lacks.
    unrecorded: BTreeMap<AlertKey, Subject>,
}

impl Merge {
    pub(super) fn new(group: &Group, at: Timestamp) -> Self {
        let sent_to_all = group.revision_sent_to_all();
        Self {
            lookup: Lookup::new(group),
            at,
            sent_to_all,
            replaced: BTreeSet::new(),
            new: BTreeSet::new(),
            unrecorded: BTreeMap::new(),
        }
    }

    /// Applies an effect to the group.
    pub(super) fn apply(&mut self, group: &mut Group, effect: Effect, alert: &Alert) {
        match effect {
            Effect::Known(_) | Effect::Outdated | Effect::BeforeStart => {}
            Effect::Refire(index) => {
                let revision = group.revisions.latest + 1;
                let known = &mut group.alerts[index];
                let history = &self.lookup.history;
                let returned = history.returned(alert, Some(known.changed_at), self.at);
                known.fire_again(self.at, revision, returned, self.sent_to_all);
                known.update(alert);
                self.record_if_unknown(alert);
            }
            Effect::NewSubject(index) => {
                let revision = group.revisions.latest + 1;
                let known = &mut group.alerts[index];
                let returned = self.lookup.history.returned(alert, None, self.at);
                known.fire_again(self.at, revision, returned, self.sent_to_all);
                known.has_new_subject = true;
                known.update(alert);
                self.unrecorded.insert(alert_key(alert), Subject::of(alert));
            }
            Effect::End(index) => {
                let known = &mut group.alerts[index];
                // With another start the webhook is about another firing, whose annotations may
                // differ.
                if known.key == alert_key(alert) {
                    known.update(alert);
                }
                known.resolve(self.at, alert.ends_at.unwrap_or(self.at));
            }
            Effect::Supersede(index) | Effect::EndUnseen(index) => {
                group.alerts[index].resolve(self.at, alert.starts_at);
                group.alerts[index].certainty_mut().ending = Ending::NoLongerReported;
                self.add(group, alert);
            }
            Effect::New => self.add(group, alert),
        }
    }

    /// Adds a firing. Earlier firings of the same alert are replaced if every target was sent them.
    fn add(&mut self, group: &mut Group, alert: &Alert) {
        let key = alert_key(alert);
        let firings = self
            .lookup
            .indexes
            .entry(key.fingerprint.clone())
            .or_default();
        firings.retain(|index| {
            let earlier = &mut group.alerts[*index];
            earlier.superseded |= !earlier.firing;
            let replaced = !earlier.firing && !earlier.is_unsent(self.sent_to_all);
            if replaced {
                self.replaced.insert(*index);
            }
            !replaced
        });
        firings.push(group.alerts.len());
        let mut new = TrackedAlert::new(alert, self.at, group.revisions.latest + 1);
        new.announced_before = self.lookup.history.has_fired(&key);
        new.returned = self
            .lookup
            .history
            .returned(alert, group.episode.closed_at, self.at);
        group.alerts.push(new);
        self.new.insert(key);
        self.record_if_unknown(alert);
    }

    /// A late copy of a firing is no return.
    fn record_if_unknown(&mut self, alert: &Alert) {
        let key = alert_key(alert);
        let subject = Subject::of(alert);
        if !self.lookup.history.has_fired_about(&key, subject) {
            self.unrecorded.insert(key, subject);
        }
    }

    /// Removes replaced firings, limits the group to `max_alerts`, and updates the history. Returns
    /// the alerts for which there was no room, without those that ended long ago.
    pub(super) fn finish(mut self, group: &mut Group, max_alerts: usize) -> Vec<TrackedAlert> {
        let mut index = 0;
        group.alerts.retain(|_| {
            index += 1;
            !self.replaced.contains(&(index - 1))
        });
        let is_needed = |alert: &TrackedAlert| alert.firing || alert.is_unsent(self.sent_to_all);
        let mut dropped = remove_least_important(&mut group.alerts, max_alerts.max(1), is_needed);
        dropped.retain(is_needed);
        let is_new = |alert: &&TrackedAlert| self.new.contains(&alert.key);
        let known = dropped
            .iter()
            .filter(|alert| alert.fired_revision > self.sent_to_all && !is_new(alert));
        let never_sent: Vec<AlertKey> = known.map(|alert| alert.key.clone()).collect();
        group.remove_firings(&never_sent);
        let kept = group.alerts.iter();
        let unrecorded = kept.filter_map(|alert| self.unrecorded.remove_entry(&alert.key));
        let unrecorded: Vec<(AlertKey, Subject)> = unrecorded.collect();
        group.record_firings(&unrecorded, self.at, max_alerts);
        dropped
    }
}

/// Limits the alerts to `max`. The first to go are those that are not needed, then the least
/// severe, then the newest.
fn remove_least_important(
    alerts: &mut Vec<TrackedAlert>,
    max: usize,
    is_needed: impl Fn(&TrackedAlert) -> bool,
) -> Vec<TrackedAlert> {
    if alerts.len() <= max {
        return Vec::new();
    }
    // The sort is stable, and new alerts are at the end.
    alerts.sort_by_key(|alert| (Reverse(is_needed(alert)), Reverse(alert.severity)));
    alerts.split_off(max)
}

/// What an alert of a webhook means. The numbers are indexes into the group's alerts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    /// The state is known. Only its annotations may have changed.
    Known(usize),
    /// It fires for the first time, or has already ended when it is first received.
    New,
    /// It fires again with the same start as before.
    Refire(usize),
    /// It still fires, and is about another disk or node too.
    NewSubject(usize),
    /// It fires with a later start; the end of the earlier firing was never received.
    Supersede(usize),
    /// It has ended.
    End(usize),
    /// It has ended, and so has an earlier firing whose end was never received.
    EndUnseen(usize),
    /// The webhook is outdated: something newer is known about the alert.
    Outdated,
    /// It ended before the engine was first started, so nobody is notified.
    BeforeStart,
}

impl Effect {
    /// Whether a new firing begins.
    pub(super) const fn begins(self) -> bool {
        matches!(
            self,
            Self::New
                | Self::Refire(_)
                | Self::NewSubject(_)
                | Self::Supersede(_)
                | Self::EndUnseen(_)
        )
    }
}

/// Finds the firings of an alert in a group without a search.
pub(super) struct Lookup {
    /// The indexes into [`Group::alerts`], by fingerprint.
    pub(super) indexes: BTreeMap<String, Vec<usize>>,
    pub(super) history: HistoryByAlert,
}

impl Lookup {
    pub(super) fn new(group: &Group) -> Self {
        let mut indexes: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (index, alert) in group.alerts.iter().enumerate() {
            indexes
                .entry(alert.key.fingerprint.clone())
                .or_default()
                .push(index);
        }
        Self {
            indexes,
            history: group.history_by_alert(),
        }
    }

    /// The indexes of an alert's firings in [`Group::alerts`].
    pub(super) fn firings(&self, fingerprint: &str) -> &[usize] {
        self.indexes.get(fingerprint).map_or(&[], Vec::as_slice)
    }
}

/// What `alert`, received at `at`, means for a group. `first_event_at` is when the engine was first
/// started.
pub(super) fn effect(
    group: &Group,
    lookup: &Lookup,
    alert: &Alert,
    first_event_at: Timestamp,
    at: Timestamp,
) -> Effect {
    let known = || {
        lookup
            .firings(&alert.fingerprint)
            .iter()
            .map(|index| (*index, &group.alerts[*index]))
    };
    let same_start = known().find(|(_, known)| known.key.starts_at == alert.starts_at);
    let firing = known().find(|(_, known)| known.firing);
    match (alert.status, same_start, firing) {
        (Status::Firing, Some((index, known)), _) if known.firing => {
            if known.gets_new_subject_from(alert) {
                Effect::NewSubject(index)
            } else {
                Effect::Known(index)
            }
        }
        (Status::Firing, Some((_, known)), _) if known.superseded => Effect::Outdated,
        (Status::Firing, Some((index, _)), None) => Effect::Refire(index),
        (Status::Firing, Some(_), Some(_)) => Effect::Outdated,
        (Status::Firing, None, Some((index, firing))) if firing.key.starts_at < alert.starts_at => {
            Effect::Supersede(index)
        }
        (Status::Firing, None, Some(_)) => Effect::Outdated,
        (Status::Firing, None, None) => Effect::New,
        (Status::Resolved, Some((index, known)), _) if known.firing => Effect::End(index),
        (Status::Resolved, None, Some((index, firing)))
            if firing.key.starts_at < alert.starts_at =>
        {
            Effect::EndUnseen(index)
        }
        // The sender may have changed the start of the alert. An end after the known start ends it
        // all the same.
        (Status::Resolved, _, Some((index, firing)))
            if alert.ends_at.unwrap_or(at) > firing.key.starts_at =>
        {
            Effect::End(index)
        }
        (Status::Resolved, Some((index, _)), _) => Effect::Known(index),
        (Status::Resolved, None, _) if alert.starts_at < first_event_at => Effect::BeforeStart,
        (Status::Resolved, None, _) if lookup.history.has_fired(&alert_key(alert)) => {
            Effect::Outdated
        }
        (Status::Resolved, None, _) => Effect::New,
    }
}

/// Marks the firing alerts that a webhook does not contain. They may be silenced or inhibited, so
/// they have not ended. If the webhook is truncated, nothing is known about them. After a move, the
/// alerts of a group may be in several groups of the sender.
pub(super) fn mark_absent(group: &mut Group, webhook: &Webhook, is_part: bool) {
    let present: BTreeSet<&str> = webhook
        .alerts
        .iter()
        .map(|alert| alert.fingerprint.as_str())
        .collect();
    let has_moved = group.alerts.iter().any(|alert| alert.copies().is_some());
    for alert in group
        .alerts
        .iter_mut()
        .filter(|alert| alert.firing && !alert.is_lost())
    {
        let is_elsewhere = has_moved
            && webhook
                .group_labels
                .iter()
                .any(|(name, value)| alert.labels.get(name) != Some(value));
        let complete = webhook.truncated_alerts == 0 && !is_elsewhere && !is_part;
        let is_present = present.contains(alert.key.fingerprint.as_str());
        alert.absent = !is_present && (complete || alert.absent);
    }
}

/// The keys of a webhook's alerts.
pub(super) fn keys<'a>(alerts: impl IntoIterator<Item = &'a Alert>) -> Vec<AlertKey> {
    alerts.into_iter().map(alert_key).collect()
}
