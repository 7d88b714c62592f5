//! One firing of an alert, from its start to its end.

use std::collections::BTreeMap;
use std::num::NonZeroU64;

use serde::{Deserialize, Serialize};

use super::certainty::Certainty;
use super::waiting::{Cause, Returned};
use crate::labels::packed::{PackedLabels, packed_bytes, pairs};
use crate::names::{AlertKey, AlertRef, GroupId};
use crate::policy::Severity;
use crate::time::Timestamp;
use crate::webhook::SUBJECTS;
use crate::webhook::evidence::{Evidence, Finding};
use crate::webhook::{Alert, Status, grafana};

/// The annotations that messages and pages are made of. The others are not stored.
const STORED_ANNOTATIONS: [&str; 16] = [
    "action",
    "address",
    "count",
    "dashboard",
    "dashboard_url",
    "description",
    "guid",
    "message",
    "new_device",
    "nodes",
    "numbers",
    "over",
    "runbook",
    "runbook_url",
    SUBJECTS,
    "summary",
];

/// What an alert takes besides its texts: itself, its allocations and its entries in indexes.
const ALERT_BYTES: usize = 640;

/// One firing of one alert. If the same alert fires again with a later start, that is another
/// `TrackedAlert`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TrackedAlert {
    pub(crate) key: AlertKey,
    pub(crate) labels: PackedLabels,
    pub(crate) annotations: PackedLabels,
    pub(crate) generator_url: Box<str>,
    pub(crate) dashboard_url: Box<str>,
    pub(crate) silence_url: Box<str>,
    pub(crate) value: Box<str>,
    pub(crate) severity: Severity,
    pub(crate) firing: bool,
    /// When it was first received.
    pub(crate) received_at: Timestamp,
    /// When its state last changed between firing and resolved, by the engine's clock.
    pub(crate) changed_at: Timestamp,
    /// When it ended, by the sender's clock if the webhook says so.
    pub(crate) ended_at: Option<Timestamp>,
    /// The revision of the group at which it last began to fire, or was first received.
    pub(crate) fired_revision: u64,
    /// It takes the place of an alert about the same thing, which was news from this revision on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) continues: Option<NonZeroU64>,
    /// It fires again with the same start, and every target was sent it before. It is not listed as
    /// new again.
    pub(crate) announced_before: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) returned: Option<Returned>,
    /// It has got another disk or node while it fired, at `changed_at`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) has_new_subject: bool,
    /// The same alert fires with a later start, so webhooks about this firing are outdated.
    pub(crate) superseded: bool,
    /// The sender's last complete webhook did not contain it. It may be silenced or inhibited, so
    /// it has not ended.
    pub(crate) absent: bool,
    /// Alertmanager's API has listed it, so its absence there means something.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) was_listed: bool,
    #[serde(default, skip_serializing_if = "Cause::is_none")]
    pub(crate) cause: Cause,
    /// The end of the maintenance of its own host, website or backup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) maintenance_until: Option<Timestamp>,
    /// The end of its silence in Alertmanager, which may be over.
    #[serde(default, skip_serializing_if = "Timestamp::is_unset")]
    pub(crate) silenced_until: Timestamp,
    /// When a person last took back a mute, a silence or a route that held it. A notification that
    /// has waited is due from then on, and is not late.
    #[serde(default, skip_serializing_if = "Timestamp::is_unset")]
    pub(crate) released_at: Timestamp,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) certainty: Option<Box<Certainty>>,
}

impl TrackedAlert {
    /// A new alert, received at `at`, at the group's `revision`.
    pub(crate) fn new(alert: &Alert, at: Timestamp, revision: u64) -> Self {
        let firing = alert.status == Status::Firing;
        let mut tracked = Self {
            key: alert_key(alert),
            severity: Severity::of(&alert.labels),
            labels: PackedLabels::from(&alert.labels),
            annotations: PackedLabels::default(),
            generator_url: Box::default(),
            dashboard_url: Box::default(),
            silence_url: Box::default(),
            value: Box::default(),
            firing,
            received_at: at,
            changed_at: at,
            ended_at: if firing {
                None
            } else {
                Some(alert.ends_at.unwrap_or(at))
            },
            fired_revision: revision,
            continues: None,
            announced_before: false,
            returned: None,
            has_new_subject: false,
            superseded: false,
            absent: false,
            was_listed: false,
            cause: Cause::None,
            maintenance_until: None,
            silenced_until: Timestamp::default(),
            released_at: Timestamp::default(),
            certainty: None,
        };
        tracked.update(alert);
        tracked
    }

    /// What it counts for in the budget.
    pub(crate) fn bytes(&self) -> usize {
        ALERT_BYTES
            + self.key.fingerprint.len()
            + self.labels.bytes()
            + self.annotations.bytes()
            + self.generator_url.len()
            + self.dashboard_url.len()
            + self.silence_url.len()
            + self.value.len()
    }

    /// The reference to it as an alert of this group.
    pub(crate) fn reference(&self, group: &GroupId) -> AlertRef {
        AlertRef {
            group: group.clone(),
            key: self.key.clone(),
        }
    }

    /// Stores the annotations, links and value of a webhook; returns whether any of them has
    /// changed.
    pub(crate) fn update(&mut self, alert: &Alert) -> bool {
        let mut changed = false;
        let mut replace = |old: &mut Box<str>, new: &str| {
            if !new.is_empty() && **old != *new {
                *old = new.into();
                changed = true;
            }
        };
        replace(&mut self.generator_url, &alert.generator_url);
        replace(&mut self.dashboard_url, &alert.dashboard_url);
        replace(&mut self.silence_url, &alert.silence_url);
        replace(&mut self.value, &alert.value);
        let replaced = grafana::annotations(alert);
        let annotations = replaced.as_ref().unwrap_or(&alert.annotations);
        let mut stored: BTreeMap<&str, &str> = pairs(annotations)
            .filter(|(name, _)| STORED_ANNOTATIONS.contains(name))
            .collect();
        // Without data the templates of a rule find nothing, so the texts of the fault are kept.
        let lacks_details =
            Evidence::of(alert).is_some_and(|evidence| evidence.finding != Finding::Fault);
        if lacks_details {
            stored.remove(SUBJECTS);
        }
        // The next list is compared with the last that was not empty.
        if !self.lacks_subject_of(alert) {
            stored.extend(self.annotations.get(SUBJECTS).map(|last| (SUBJECTS, last)));
        }
        let is_kept =
            annotations.is_empty() || (lacks_details && self.annotations.iter().next().is_some());
        let stored = || stored.iter().map(|(name, value)| (*name, *value));
        if !is_kept && !self.annotations.iter().eq(stored()) {
            self.annotations = PackedLabels::new(stored());
            changed = true;
        }
        changed
    }

    /// Marks it as resolved. `at` is the time of the webhook, `ended_at` the end by the sender's
    /// clock.
    pub(crate) fn resolve(&mut self, at: Timestamp, ended_at: Timestamp) {
        self.firing = false;
        self.changed_at = at;
        self.ended_at = Some(ended_at.max(self.key.starts_at));
        self.absent = false;
    }

    /// Marks it as firing again with the same start. Every target was sent the group up to revision
    /// `sent_to_all`.
    pub(crate) fn fire_again(
        &mut self,
        at: Timestamp,
        revision: u64,
        returned: Option<Returned>,
        sent_to_all: u64,
    ) {
        self.announced_before |= self.fired_revision <= sent_to_all;
        self.returned = returned;
        self.cause = Cause::None;
        self.certainty = None;
        self.firing = true;
        self.changed_at = at;
        self.ended_at = None;
        self.fired_revision = revision;
        self.continues = None;
        self.has_new_subject = false;
    }

    /// Ends its silence, unless that is over already.
    pub(crate) fn end_silence(&mut self, at: Timestamp) {
        self.silenced_until = self.silenced_until.min(at);
    }

    /// Whether a target that was sent its group up to `sent_revision` must still hear of it.
    pub(crate) fn is_unsent(&self, sent_revision: u64) -> bool {
        self.fired_revision > sent_revision && !self.is_quiet_return()
    }

    /// Whether it is back, and no target needs a message about that: it is muted, or keeps
    /// returning.
    pub(crate) fn is_quiet_return(&self) -> bool {
        self.returned.is_some_and(Returned::is_quiet)
    }

    /// The revision from which on a message names what it is about.
    pub(crate) fn news_revision(&self) -> u64 {
        self.continues.map_or(self.fired_revision, NonZeroU64::get)
    }

    /// Whether another alert inhibits it, or did until it ended.
    pub(crate) fn is_inhibited(&self) -> bool {
        if matches!(self.cause, Cause::Fires { .. }) {
            return true;
        }
        let ended_at = self.end_reported_at();
        ended_at.is_some() && ended_at < self.inhibited_until()
    }

    /// When its present fault began: that of its newest subject, if it has got one since its start.
    pub(crate) fn fault_began_at(&self) -> Timestamp {
        if self.has_new_subject {
            self.changed_at
        } else {
            self.fired_at()
        }
    }

    /// When its wait was over. That is `startsAt`, except for the alert about a silent sender,
    /// whose `startsAt` is the beginning of the outage.
    pub(crate) fn fired_at(&self) -> Timestamp {
        if self.labels.get("alertname") == Some("SenderSilent") {
            self.received_at
        } else {
            self.key.starts_at
        }
    }

    /// When it began to fire: `startsAt`, or when it was received if the sender does not say.
    pub(crate) fn started_at(&self) -> Timestamp {
        if self.key.starts_at.0 > 0 {
            self.key.starts_at
        } else {
            self.received_at
        }
    }
}

/// The most that an alert will count for, found without a copy of it.
pub(crate) fn most_bytes(alert: &Alert) -> usize {
    ALERT_BYTES
        + alert.fingerprint.len()
        + packed_bytes(&alert.labels)
        + packed_bytes(&alert.annotations)
        + alert.generator_url.len()
        + alert.dashboard_url.len()
        + alert.silence_url.len()
        + alert.value.len()
}

/// The key of the firing that a webhook reports.
pub(crate) fn alert_key(alert: &Alert) -> AlertKey {
    AlertKey {
        fingerprint: alert.fingerprint.clone(),
        starts_at: alert.starts_at,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// In an alert storm the state contains ten thousand of them.
    #[test]
    fn a_tracked_alert_stays_small() {
        assert!(
            size_of::<TrackedAlert>() <= 288,
            "{} bytes",
            size_of::<TrackedAlert>()
        );
    }
}
