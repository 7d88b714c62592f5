//! The parts of a group besides its alerts and deliveries. The names for serde are the keys of a
//! checkpoint.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::period::Period;
use super::tracked_alert::TrackedAlert;
use crate::labels::packed::packed_bytes;
use crate::names::{DeliveryId, TargetName, alert_hash};
use crate::partner_news::{Acknowledgement, End};
use crate::policy::{Policy, QuietHours, RouteMatch, Severity};
use crate::suppression::Suppression;
use crate::time::Timestamp;
use crate::webhook::{Labels, Webhook};

/// Who sends the webhooks of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Origin {
    /// The name of the sender.
    #[serde(rename = "source")]
    pub(crate) sender: String,
    pub(crate) receiver: String,
    /// The labels by which the sender has formed the group.
    pub(crate) labels: Labels,
    pub(crate) external_url: String,
    /// When the sender last mentioned the group.
    pub(crate) last_webhook_at: Timestamp,
    /// The id of the last webhook that changed the group.
    pub(crate) delivery: DeliveryId,
}

impl Origin {
    /// The bytes of the texts, for the budget.
    pub(crate) fn bytes(&self) -> usize {
        self.receiver.len() + self.external_url.len() + packed_bytes(&self.labels)
    }

    /// Records a webhook about the group.
    pub(crate) fn record_webhook(&mut self, sender: &str, webhook: &Webhook, at: Timestamp) {
        self.last_webhook_at = at;
        sender.clone_into(&mut self.sender);
        self.receiver.clone_from(&webhook.receiver);
        self.labels.clone_from(&webhook.group_labels);
        // A webhook that was made from Alertmanager's API has no URL.
        if !webhook.external_url.is_empty() {
            self.external_url.clone_from(&webhook.external_url);
        }
    }
}

/// The time from the first firing alert of a group until none fires.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Episode {
    /// Counts from 1.
    #[serde(rename = "episode")]
    pub(crate) number: u64,
    /// At least one alert fires, according to the sender.
    pub(crate) open: bool,
    /// No webhook has mentioned the group for days, so it is unknown whether it still fires.
    pub(crate) stale: bool,
    /// An alert fires and resolves all the time, so only one that keeps firing causes a new
    /// message.
    pub(crate) flapping: bool,
    pub(crate) opened_at: Timestamp,
    pub(crate) closed_at: Option<Timestamp>,
    /// The start and the end as the history has them.
    #[serde(default)]
    pub(crate) period: Period,
    /// Until when the notification of the end waits for other hosts that the message names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) end_waits_until: Option<Timestamp>,
    /// The newest message said that several hosts are down.
    #[serde(
        rename = "told_of_several_hosts",
        default,
        skip_serializing_if = "std::ops::Not::not"
    )]
    pub(crate) notified_of_several_hosts: bool,
    /// The highest severity that fired.
    pub(crate) peak_severity: Severity,
    /// The subject of mails. It stays the same until every target was sent the end, so that the
    /// mails form a thread.
    pub(crate) subject: String,
    /// How the episode ended, once its alerts are forgotten.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_end: Option<End>,
    /// The ledger says that the group is unknown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) was_unknown: bool,
}

impl Episode {
    /// Makes this the next episode, which gets messages of its own.
    pub(crate) fn begin(&mut self, at: Timestamp) {
        self.number += 1;
        self.opened_at = at;
        self.flapping = false;
        self.peak_severity = Severity::Info;
        self.subject.clear();
    }

    /// Moves the times with the router's clock. Those by the sender's clock stay as they are.
    pub(crate) fn shift(&mut self, by_ms: i64) {
        self.opened_at = self.opened_at.shifted(by_ms);
        self.closed_at = self.closed_at.map(|at| at.shifted(by_ms));
        self.end_waits_until = self.end_waits_until.map(|at| at.shifted(by_ms));
    }
}

/// The alerts of a group that the engine knows only by their number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MissingAlerts {
    /// Alerts that were not stored, because the group is full.
    #[serde(rename = "dropped_alerts")]
    pub(crate) dropped: u64,
    /// Alerts that the sender left out of its webhook.
    #[serde(rename = "truncated_alerts")]
    pub(crate) truncated: u64,
}

impl MissingAlerts {
    pub(crate) fn count(self) -> u64 {
        self.dropped.saturating_add(self.truncated)
    }
}

/// The changes of a group, counted. A target is up to date if it was sent the latest revision.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Revisions {
    /// Rises with every change and never falls.
    #[serde(rename = "revision")]
    pub(crate) latest: u64,
    /// When the latest revision was made.
    pub(crate) changed_at: Timestamp,
    /// The revision at which an alert last began to fire, was resolved, or a person did something
    /// about it. Later revisions changed only texts or counts.
    #[serde(rename = "state_revision")]
    pub(crate) state: u64,
    /// The revision at which the episode last continued after its end, because not every target had
    /// been sent the end.
    #[serde(rename = "reopened_revision")]
    pub(crate) reopened: u64,
    /// The last revision that a target has accepted with a sound.
    #[serde(rename = "heard_revision", default)]
    pub(crate) heard: u64,
}

impl Revisions {
    /// Records that an alert began to fire or was resolved.
    pub(crate) fn record_state_change(&mut self, at: Timestamp) {
        self.record_change(at);
        self.state = self.latest;
    }

    /// Records any change that targets are sent, such as another text or count.
    pub(crate) fn record_change(&mut self, at: Timestamp) {
        self.latest += 1;
        self.changed_at = at;
    }
}

/// The last reminder of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Reminder {
    /// The revision at which the reminder became due.
    #[serde(rename = "reminder_revision")]
    pub(crate) revision: u64,
    #[serde(rename = "reminded_at")]
    pub(crate) due_since: Option<Timestamp>,
    /// When a critical alert that was refused for good, and that nobody has heard of, is sent
    /// again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) refused: Option<Refused>,
}

/// A message about a critical alert that a target has refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Refused {
    /// The revision from which on a message contains the alert.
    pub(crate) revision: u64,
    pub(crate) retry_at: Timestamp,
}

impl Reminder {
    /// Moves the times with the router's clock.
    pub(crate) fn shift(&mut self, by_ms: i64) {
        self.due_since = self.due_since.map(|at| at.shifted(by_ms));
        if let Some(refused) = &mut self.refused {
            refused.retry_at = refused.retry_at.shifted(by_ms);
        }
    }
}

/// What the routes say about a group's alerts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Routing {
    pub(crate) reminder_interval: Option<Duration>,
    pub(crate) quiet_hours: Option<QuietHours>,
    /// The targets that are sent an alert only if none of the others has accepted it for this time.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) fallbacks: BTreeMap<TargetName, Duration>,
    /// For each target of the group, the alerts that no route sends there, by the hash of their
    /// fingerprint.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) unrouted: BTreeMap<TargetName, BTreeSet<u64>>,
}

impl Routing {
    /// Goes back to the interval and the hours of the policy.
    pub(crate) fn forget_times(&mut self) {
        self.reminder_interval = None;
        self.quiet_hours = None;
    }

    /// Adds what a route sets. The shortest interval counts, and the first quiet hours.
    pub(crate) fn add_times(&mut self, route: &RouteMatch) {
        let intervals = self.reminder_interval.into_iter().chain(route.reminder);
        self.reminder_interval = intervals.min();
        self.quiet_hours = self.quiet_hours.or(route.quiet_hours);
    }

    /// Whether a route sends an alert to one of the group's targets.
    pub(crate) fn leads_to(&self, target: &TargetName, alert: &TrackedAlert) -> bool {
        self.unrouted
            .get(target)
            .is_none_or(|alerts| !alerts.contains(&alert_hash(&alert.key.fingerprint)))
    }

    /// How often a warning that lasts gets a reminder.
    pub(crate) fn warning_interval(&self, policy: &Policy) -> Duration {
        self.reminder_interval.unwrap_or(policy.reminders.warning)
    }

    /// The hours in which only critical alerts make a sound.
    pub(crate) fn quiet_hours(&self, policy: &Policy) -> QuietHours {
        self.quiet_hours.unwrap_or(policy.quiet_hours)
    }
}

/// What people have done to keep a whole group quiet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Muting {
    /// Until when a person works on the host that all alerts are about.
    pub(crate) maintenance_until: Option<Timestamp>,
    /// What a person last said about working on the alerts. It has a version only with a partner.
    #[serde(default)]
    pub(crate) acknowledgement: Acknowledgement,
    /// Why Alertmanager sends none of the alerts at the moment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) suppression: Option<Suppression>,
}

impl Muting {
    /// Whether Alertmanager still holds the alerts back at a time, as far as is known.
    pub(crate) fn is_suppressed(&self, at: Timestamp) -> bool {
        self.suppression
            .is_some_and(|suppression| suppression.lasts(at))
    }

    /// The end of the silence of all alerts, which may be over.
    pub(crate) fn silenced_until(&self) -> Timestamp {
        match self.suppression {
            Some(Suppression::Silenced(until)) => until,
            Some(Suppression::Inhibited) | None => Timestamp::default(),
        }
    }

    /// Ends what holds only for one episode.
    pub(crate) fn end_with_episode(&mut self) {
        self.acknowledgement.since = None;
        self.suppression = None;
    }

    /// Moves the times with the router's clock. A silence ends by the clock of Alertmanager.
    pub(crate) fn shift(&mut self, by_ms: i64) {
        self.maintenance_until = self.maintenance_until.map(|at| at.shifted(by_ms));
        self.acknowledgement.since = self.acknowledgement.since.map(|at| at.shifted(by_ms));
    }
}
