//! A group of alerts. An episode begins when one of them fires and ends when none does.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::firing::History;
use super::group_parts::{Episode, MissingAlerts, Muting, Origin, Reminder, Revisions, Routing};
use super::timeline::Timeline;
use super::{DeliveryState, OWN_SENDER, TrackedAlert};
use crate::labels::packed::packed_bytes;
use crate::names::{AlertKey, TargetName};
use crate::policy::{PARTNER_DOWN, Severity};
use crate::reaction::WatchedMessage;
use crate::time::Timestamp;
use crate::traits::AlertKind;
use crate::webhook::{Labels, Webhook};

/// What a group takes besides its texts, alerts and history.
pub(crate) const GROUP_BYTES: usize = 2048;

/// A group of alerts as its sender formed it. In a checkpoint, the fields of its parts stand beside
/// each other.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Group {
    #[serde(flatten)]
    pub(crate) origin: Origin,
    /// The other fields belong to this episode, except that revisions never fall.
    #[serde(flatten)]
    pub(crate) episode: Episode,
    pub(crate) alerts: Vec<TrackedAlert>,
    #[serde(flatten)]
    pub(crate) missing: MissingAlerts,
    #[serde(flatten)]
    pub(crate) revisions: Revisions,
    #[serde(flatten)]
    pub(crate) reminder: Reminder,
    #[serde(flatten)]
    pub(crate) routing: Routing,
    #[serde(flatten)]
    pub(crate) muting: Muting,
    /// The messages whose reactions are read, the newest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) watched: Vec<WatchedMessage>,
    /// The time of the next review: of the alerts that are in doubt, or of a refused notification.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) review_at: Option<Timestamp>,
    #[serde(flatten)]
    pub(crate) timeline: Timeline,
    /// Boxed, because a node of the map has room for eleven values, and most groups have one or two
    /// targets.
    pub(crate) delivery_states: BTreeMap<TargetName, Box<DeliveryState>>,
    /// Firings of the last day.
    #[serde(flatten)]
    pub(crate) history: History,
}

impl Group {
    /// The bytes that the group counts for in the budget.
    pub(crate) fn bytes(&self) -> usize {
        GROUP_BYTES
            + self.origin.bytes()
            + size_of_val(self.history.0.as_slice())
            + self.alerts.iter().map(TrackedAlert::bytes).sum::<usize>()
    }

    /// The bytes of the group that a webhook opens, without its alerts.
    pub(crate) fn bytes_of_new(webhook: &Webhook) -> usize {
        GROUP_BYTES
            + webhook.receiver.len()
            + webhook.external_url.len()
            + packed_bytes(&webhook.group_labels)
    }

    /// The alerts that fire, according to the sender.
    pub(crate) fn firing(&self) -> impl Iterator<Item = &TrackedAlert> {
        self.alerts.iter().filter(|alert| alert.firing)
    }

    /// The alerts that fire and have one of these keys.
    pub(crate) fn firing_among(&self, keys: &[AlertKey]) -> Vec<&TrackedAlert> {
        let keys = BTreeSet::from_iter(keys);
        self.firing()
            .filter(|alert| keys.contains(&alert.key))
            .collect()
    }

    /// The alerts that fire and that no other alert inhibits.
    pub(crate) fn uninhibited(&self) -> impl Iterator<Item = &TrackedAlert> {
        self.firing().filter(|alert| !alert.is_inhibited())
    }

    /// Keeps only the labels that all firing alerts have.
    pub(crate) fn retain_shared(&self, labels: &mut Labels) {
        labels.retain(|name, value| {
            self.firing()
                .all(|alert| alert.labels.get(name) == Some(value))
        });
    }

    /// Whether other alerts inhibit all that is known of the group, so that there is nothing to
    /// announce.
    pub(crate) fn is_inhibited(&self) -> bool {
        let is_relevant = |alert: &&TrackedAlert| alert.firing || !self.episode.open;
        let mut relevant = self.alerts.iter().filter(is_relevant).peekable();
        self.missing.count() == 0
            && relevant.peek().is_some()
            && relevant.all(TrackedAlert::is_inhibited)
    }

    /// The highest severity that fires, without inhibited alerts if there are others. If no known
    /// alert fires, the highest that did.
    pub(crate) fn severity(&self) -> Severity {
        let highest = self.uninhibited().map(|alert| alert.severity).max();
        highest
            .or_else(|| self.firing().map(|alert| alert.severity).max())
            .unwrap_or(self.episode.peak_severity)
    }

    /// The delivery state of a target; `None` if it belongs to an earlier episode.
    pub(crate) fn delivery_state(&self, target: &TargetName) -> Option<&DeliveryState> {
        self.delivery_states
            .get(target)
            .map(Box::as_ref)
            .filter(|state| state.episode == self.episode.number)
    }

    /// The delivery state of a target in this episode. One of an earlier episode is replaced by a
    /// new one.
    pub(crate) fn delivery_state_mut(&mut self, target: &TargetName) -> &mut DeliveryState {
        let episode = self.episode.number;
        let state = self.delivery_states.entry(target.clone()).or_default();
        if state.episode != episode {
            **state = DeliveryState {
                episode,
                ..DeliveryState::default()
            };
        }
        state
    }

    /// Whether an attempt to send a message about this episode ended without an answer. The target
    /// must then be sent the end.
    pub(crate) fn may_have_reached(&self, target: &TargetName) -> bool {
        self.delivery_state(target)
            .is_some_and(|delivery| delivery.unknown_seed.is_some())
    }

    /// The alerts that are new to a target that was sent the group up to `sent_revision`.
    pub(crate) fn unsent_alerts(&self, sent_revision: u64) -> Vec<AlertKey> {
        let is_unsent = |alert: &&TrackedAlert| {
            alert.is_unsent(sent_revision)
                && !alert.announced_before
                && !self.outlasted_maintenance(alert)
        };
        self.alerts
            .iter()
            .filter(is_unsent)
            .map(|alert| alert.key.clone())
            .collect()
    }

    /// True for an info alert about planned work that began during a maintenance, and was resolved
    /// after its end.
    pub(crate) fn outlasted_maintenance(&self, alert: &TrackedAlert) -> bool {
        let fired_at = |time| alert.received_at < time && time <= alert.changed_at;
        alert.severity == Severity::Info
            && !alert.firing
            && self.muting.maintenance_until.is_some_and(fired_at)
            && AlertKind::OftenPlanned.fits(&alert.labels)
    }

    /// Of the alerts that a message has left out, those that `target` has not been notified of.
    pub(crate) fn new_among(
        &self,
        left_out: &[AlertKey],
        target: &TargetName,
    ) -> BTreeSet<AlertKey> {
        if left_out.is_empty() {
            return BTreeSet::new();
        }
        let delivery = self.delivery_state(target);
        let is_new = |alert: &&TrackedAlert| {
            delivery.is_none_or(|sent| {
                alert.news_revision() > sent.announced_revision
                    || sent.withheld.contains(&alert.key)
            })
        };
        let alerts = self.firing_among(left_out).into_iter().filter(is_new);
        alerts.map(|alert| alert.key.clone()).collect()
    }

    /// Records that a person has taken back what held some of the firing alerts.
    pub(crate) fn release(
        &mut self,
        at: Timestamp,
        was_held: impl Fn(&Self, &TrackedAlert) -> bool,
    ) {
        for index in 0..self.alerts.len() {
            if self.alerts[index].firing && was_held(self, &self.alerts[index]) {
                self.alerts[index].released_at = at;
            }
        }
    }

    /// Since when a person works on all alerts that fire: none of them began later.
    pub(crate) fn acknowledged_at(&self) -> Option<Timestamp> {
        let since = self.muting.acknowledgement.since?;
        let covers_all = self.firing().all(|alert| alert.changed_at <= since);
        covers_all.then_some(since)
    }

    /// Whether the group is no alert, but the router's notice of a maintenance. A notice is sent at
    /// once, and makes no sound.
    pub(crate) fn is_notice(&self) -> bool {
        self.is_own() && self.episode.peak_severity == Severity::Info
    }

    /// Whether the router has made the group's alerts itself.
    pub(crate) fn is_own(&self) -> bool {
        self.origin.sender == OWN_SENDER
    }

    /// Whether the group says that the partner does not answer. Each router sends that by itself.
    pub(crate) fn is_about_partner(&self) -> bool {
        self.is_own()
            && self
                .alerts
                .iter()
                .any(|alert| alert.labels.get("alertname") == Some(PARTNER_DOWN))
    }

    /// How long the episode lasted, or has lasted at `now`, by the sender's clock.
    pub(crate) fn duration(&self, now: Timestamp) -> Duration {
        self.ended_at().unwrap_or(now).since(self.started_at())
    }

    /// When the first alert of the episode began to fire.
    pub(crate) fn started_at(&self) -> Timestamp {
        let started = self.alerts.iter().map(TrackedAlert::started_at);
        started
            .chain(self.earliest_start_in_history())
            .min()
            .unwrap_or(self.episode.opened_at)
    }

    /// When the last alert ended, if the episode is over.
    pub(crate) fn ended_at(&self) -> Option<Timestamp> {
        let closed_at = self.episode.closed_at?;
        self.alerts
            .iter()
            .filter_map(|alert| alert.ended_at)
            .max()
            .or(Some(closed_at))
    }

    /// The last revision that every target was sent in full, without fallbacks.
    pub(crate) fn revision_sent_to_all(&self) -> u64 {
        let regular = self
            .delivery_states
            .iter()
            .filter(|(target, _)| !self.routing.fallbacks.contains_key(target));
        regular
            .map(|(_, state)| state.sent_revision)
            .min()
            .unwrap_or(0)
    }
}
