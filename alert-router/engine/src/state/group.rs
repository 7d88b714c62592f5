//! A group of alerts. An episode begins when one of them fires and ends when none does.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::firing::History;
use super::period::Period;
use super::{DeliveryState, OWN_SENDER, TrackedAlert};
use crate::labels::packed::packed_bytes;
use crate::names::{AlertKey, DeliveryId, TargetName};
use crate::partner_news::{Acknowledgement, End};
use crate::policy::{PARTNER_DOWN, Policy, QuietHours, Severity};
use crate::reaction::WatchedMessage;
use crate::suppression::Suppression;
use crate::time::Timestamp;
use crate::traits::AlertKind;
use crate::webhook::{Labels, Webhook};

/// What a group takes besides its texts, alerts and history.
pub(crate) const GROUP_BYTES: usize = 2048;

/// A group of alerts as its sender formed it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Group {
    /// The name of the sender.
    #[serde(rename = "source")]
    pub(crate) sender: String,
    pub(crate) receiver: String,
    pub(crate) labels: Labels,
    pub(crate) external_url: String,
    /// The number of the episode, from 1. Everything below belongs to this episode, except that
    /// revisions never fall.
    pub(crate) episode: u64,
    /// At least one alert fires, according to the sender.
    pub(crate) open: bool,
    /// No webhook has mentioned the group for days, so it is unknown whether it still fires.
    pub(crate) stale: bool,
    /// An alert fires and resolves all the time, so only one that keeps firing causes a new
    /// message.
    pub(crate) flapping: bool,
    pub(crate) opened_at: Timestamp,
    pub(crate) closed_at: Option<Timestamp>,
    /// Its start and end, as the history has them.
    #[serde(default)]
    pub(crate) period: Period,
    /// Until when its end waits for other hosts that its message names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) end_waits_until: Option<Timestamp>,
    /// Its newest message said that several hosts are down.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) told_of_several_hosts: bool,
    /// The highest severity that fired.
    pub(crate) peak_severity: Severity,
    /// The subject of mails. It stays the same until every target was sent the end, so that they
    /// form a thread.
    pub(crate) subject: String,
    pub(crate) alerts: Vec<TrackedAlert>,
    /// How the episode ended, once its alerts are forgotten.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_end: Option<End>,
    /// Alerts that were not stored, because the group is full.
    pub(crate) dropped_alerts: u64,
    /// Alerts that the sender left out of its webhook.
    pub(crate) truncated_alerts: u64,
    /// Rises with every change and never falls.
    pub(crate) revision: u64,
    /// The revision at which an alert last began to fire, ended, or a person did something about
    /// it. Later revisions changed only texts or counts.
    pub(crate) state_revision: u64,
    /// The revision at which the episode last continued after its end, because not every target had
    /// been sent the end.
    pub(crate) reopened_revision: u64,
    /// The revision at which a reminder last became due.
    pub(crate) reminder_revision: u64,
    pub(crate) reminded_at: Option<Timestamp>,
    /// The interval of reminders that a route sets.
    pub(crate) reminder_interval: Option<Duration>,
    /// The quiet hours that a route sets.
    pub(crate) quiet_hours: Option<QuietHours>,
    /// Until when a person works on the host that all its alerts are about.
    pub(crate) maintenance_until: Option<Timestamp>,
    /// What a person last said about working on the alerts. It has a version only with a partner.
    #[serde(default)]
    pub(crate) acknowledgement: Acknowledgement,
    /// Its messages whose reactions are read, the newest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) watched: Vec<WatchedMessage>,
    /// Why Alertmanager sends none of its alerts at the moment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) suppression: Option<Suppression>,
    /// The ledger says that it is unknown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) was_unknown: bool,
    /// The last revision that a target has accepted with a sound.
    #[serde(default)]
    pub(crate) heard_revision: u64,
    /// When a critical alert that was refused for good, and that nobody has heard of, is sent
    /// again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) refused: Option<Refused>,
    /// When it is reviewed next: its alerts that are in doubt, or what was refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) review_at: Option<Timestamp>,
    pub(crate) changed_at: Timestamp,
    /// When the sender last mentioned the group.
    pub(crate) last_webhook_at: Timestamp,
    /// The id of the last webhook that changed the group.
    pub(crate) delivery: DeliveryId,
    pub(crate) timeline: Vec<TimelineEntry>,
    /// The oldest entries, which were removed from the timeline.
    pub(crate) dropped_timeline_entries: u64,
    /// The targets that are sent an alert only if none of the others has accepted it for this time.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) fallbacks: BTreeMap<TargetName, Duration>,
    /// Boxed, because a node of the map has room for eleven values, and most groups have one or two
    /// targets.
    pub(crate) delivery_states: BTreeMap<TargetName, Box<DeliveryState>>,
    /// Firings of the last day.
    #[serde(flatten)]
    pub(crate) history: History,
}

/// A message about a critical alert that a target has refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Refused {
    /// The revision from which on a message contains it.
    pub(crate) revision: u64,
    pub(crate) retry_at: Timestamp,
}

/// An entry of the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TimelineEntry {
    pub(crate) at: Timestamp,
    pub(crate) text: String,
}

/// The longest text of a timeline entry, in characters.
const MAX_ENTRY_TEXT: usize = 80;

impl Group {
    /// What it counts for in the budget.
    pub(crate) fn bytes(&self) -> usize {
        GROUP_BYTES
            + self.receiver.len()
            + self.external_url.len()
            + packed_bytes(&self.labels)
            + size_of_val(self.history.0.as_slice())
            + self.alerts.iter().map(TrackedAlert::bytes).sum::<usize>()
    }

    /// The same of the group that a webhook opens, without its alerts.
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
        let is_relevant = |alert: &&TrackedAlert| alert.firing || !self.open;
        let mut relevant = self.alerts.iter().filter(is_relevant).peekable();
        let all_known = self.truncated_alerts == 0 && self.dropped_alerts == 0;
        all_known && relevant.peek().is_some() && relevant.all(TrackedAlert::is_inhibited)
    }

    /// The highest severity that fires, without inhibited alerts if there are others. If no known
    /// alert fires, the highest that did.
    pub(crate) fn severity(&self) -> Severity {
        let highest = self.uninhibited().map(|alert| alert.severity).max();
        highest
            .or_else(|| self.firing().map(|alert| alert.severity).max())
            .unwrap_or(self.peak_severity)
    }

    /// The delivery state of a target; `None` if it belongs to an earlier episode.
    pub(crate) fn delivery_state(&self, target: &TargetName) -> Option<&DeliveryState> {
        self.delivery_states
            .get(target)
            .map(Box::as_ref)
            .filter(|state| state.episode == self.episode)
    }

    /// The delivery state of a target in this episode. One of an earlier episode is replaced by a
    /// new one.
    pub(crate) fn delivery_state_mut(&mut self, target: &TargetName) -> &mut DeliveryState {
        let episode = self.episode;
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
            alert.is_unsent(sent_revision) && !alert.announced_before && !self.was_work(alert)
        };
        self.alerts
            .iter()
            .filter(is_unsent)
            .map(|alert| alert.key.clone())
            .collect()
    }

    /// Whether it is an info about planned work that has outlasted its maintenance, and has ended.
    pub(crate) fn was_work(&self, alert: &TrackedAlert) -> bool {
        let fired_at = |time| alert.received_at < time && time <= alert.changed_at;
        alert.severity == Severity::Info
            && !alert.firing
            && self.maintenance_until.is_some_and(fired_at)
            && AlertKind::OftenPlanned.fits(&alert.labels)
    }

    /// Records that an alert began to fire or ended.
    pub(crate) fn record_state_change(&mut self, at: Timestamp) {
        self.record_change(at);
        self.state_revision = self.revision;
    }

    /// Records any change that targets are sent, such as another text or count.
    pub(crate) fn record_change(&mut self, at: Timestamp) {
        self.revision += 1;
        self.changed_at = at;
    }

    /// Adds an entry to the timeline. At most `max_entries` are kept, the oldest are counted and
    /// removed.
    pub(crate) fn add_to_timeline(&mut self, at: Timestamp, text: &str, max_entries: usize) {
        let text = text.chars().take(MAX_ENTRY_TEXT).collect();
        self.timeline.push(TimelineEntry { at, text });
        while self.timeline.len() > max_entries.max(1) {
            self.timeline.remove(0);
            self.dropped_timeline_entries += 1;
        }
    }

    /// Since when a person works on all alerts that fire: none of them began later.
    pub(crate) fn acknowledged_at(&self) -> Option<Timestamp> {
        let since = self.acknowledgement.since?;
        let covers_all = self.firing().all(|alert| alert.changed_at <= since);
        covers_all.then_some(since)
    }

    /// Whether Alertmanager still holds its alerts back at a time, as far as is known.
    pub(crate) fn is_suppressed(&self, at: Timestamp) -> bool {
        self.suppression
            .is_some_and(|suppression| suppression.lasts(at))
    }

    /// Whether it is no alert, but the router's notice of a maintenance. That is sent at once, and
    /// makes no sound.
    pub(crate) fn is_notice(&self) -> bool {
        self.is_own() && self.peak_severity == Severity::Info
    }

    /// Whether the router has made its alerts itself.
    pub(crate) fn is_own(&self) -> bool {
        self.sender == OWN_SENDER
    }

    /// Whether it says that the partner does not answer. Each router sends that by itself.
    pub(crate) fn is_about_partner(&self) -> bool {
        self.is_own()
            && self
                .alerts
                .iter()
                .any(|alert| alert.labels.get("alertname") == Some(PARTNER_DOWN))
    }

    /// How often a warning that lasts rings.
    pub(crate) fn warning_interval(&self, policy: &Policy) -> Duration {
        self.reminder_interval.unwrap_or(policy.reminders.warning)
    }

    /// The end of the quiet hours, if `at` is within them.
    pub(crate) fn quiet_until(&self, at: Timestamp, policy: &Policy) -> Option<Timestamp> {
        self.quiet_hours
            .unwrap_or(policy.quiet_hours)
            .end(at, &policy.zone)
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
            .unwrap_or(self.opened_at)
    }

    /// When the last alert ended, if the episode is over.
    pub(crate) fn ended_at(&self) -> Option<Timestamp> {
        let closed_at = self.closed_at?;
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
            .filter(|(target, _)| !self.fallbacks.contains_key(target));
        regular
            .map(|(_, state)| state.sent_revision)
            .min()
            .unwrap_or(0)
    }
}
