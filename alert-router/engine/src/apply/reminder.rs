//! Decides when a reminder is due: after a repeated webhook, or because nobody has heard of a
//! critical alert.

use std::time::Duration;

use super::Context;
use crate::decision::DecisionKind;
use crate::event::Suppression;
use crate::hold;
use crate::hold::rules::{self, ACKNOWLEDGED};
use crate::names::GroupId;
use crate::policy::{Policy, Severity};
use crate::state::group_parts::Refused;
use crate::state::{Group, TrackedAlert};
use crate::text::duration;
use crate::time::Timestamp;

impl Group {
    /// Makes a reminder due when a webhook repeats the group and the interval has passed since the
    /// last message. `webhook_reason` is why the sender has sent the webhook, or empty.
    ///
    /// Without a webhook there is no reminder, because the alert may be silenced. A tenth of the
    /// interval is tolerated, because the sender counts from its own first webhook, which was a
    /// little earlier.
    pub(super) fn remind_if_due(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        webhook_reason: &str,
    ) {
        let at = context.at;
        let policy = context.policy;
        self.muting
            .acknowledgement
            .since
            .take_if(|since| at.since(*since) >= ACKNOWLEDGED);
        self.expire_mutes(at);
        let is_dropped = |alert: &TrackedAlert| {
            policy.routes.can_drop() && policy.drops(&alert.labels.to_labels())
        };
        let still_reported = self
            .uninhibited()
            .any(|alert| !alert.absent && (self.is_own() || !is_dropped(alert)));
        let severity = self.severity();
        // A reminder is for a fault that needs a person, and that nobody has muted or taken on.
        if !self.episode.open
            || !still_reported
            || severity == Severity::Info
            || self.is_quiet(at, policy)
        {
            return;
        }
        let Some(last_message) = self.last_message_at() else {
            return;
        };
        let interval = self.interval(severity, policy);
        let elapsed = at.since(last_message);
        let quiet_until = self.routing.quiet_hours(policy).end(at, &policy.zone);
        let is_quiet = severity < Severity::Critical && quiet_until.is_some();
        if elapsed < interval - interval / 10 || is_quiet {
            return;
        }
        self.remind(at);
        let why = if webhook_reason.is_empty() {
            "the sender repeats it"
        } else {
            webhook_reason
        };
        let reason = format!("the last message was {} ago, and {why}", duration(elapsed));
        context.log.record(DecisionKind::Reminded, reason).group(id);
    }

    /// When [`Group::remind_if_due`] should be asked next, if nothing repeats the group; `None`
    /// before its first message.
    pub(super) fn next_reminder_at(&self, policy: &Policy) -> Option<Timestamp> {
        let interval = self.interval(self.severity(), policy);
        let due = self.last_message_at()?.after(interval);
        // "I'm on it" postpones the reminder, unless another alert has begun since.
        Some(due.max(hold::end(rules::of_acknowledgement(self).as_ref())))
    }

    /// Whether a person needs no reminder.
    pub(super) fn is_quiet(&self, at: Timestamp, policy: &Policy) -> bool {
        rules::of_reminders(self, at, policy).is_some()
    }

    pub(super) fn last_message_at(&self) -> Option<Timestamp> {
        let deliveries = self
            .delivery_states
            .values()
            .filter(|delivery| delivery.episode == self.episode.number);
        deliveries
            .filter_map(|delivery| delivery.sent_at)
            .chain(self.reminder.due_since)
            .max()
    }

    fn interval(&self, severity: Severity, policy: &Policy) -> Duration {
        self.routing
            .reminder_interval
            .unwrap_or_else(|| policy.reminders.interval(severity))
    }

    fn remind(&mut self, at: Timestamp) {
        self.revisions.record_change(at);
        self.reminder.revision = self.revisions.latest;
        self.reminder.due_since = Some(at);
    }

    /// A message was refused for good. If it was about a critical alert, that is reviewed at
    /// `retry_at`.
    pub(super) fn retry_refused_at(&mut self, retry_at: Timestamp) {
        let critical = self
            .uninhibited()
            .filter(|alert| alert.severity == Severity::Critical);
        if let Some(revision) = critical.map(|alert| alert.fired_revision).max() {
            self.reminder.refused = Some(Refused { revision, retry_at });
            self.review_at = self.review_at.into_iter().chain([retry_at]).min();
        }
    }

    /// Makes a reminder due if no target has accepted what one refused.
    pub(super) fn remind_if_refused(&mut self, context: &mut Context<'_>, id: &GroupId) {
        let Some(refused) = self
            .reminder
            .refused
            .take_if(|refused| refused.retry_at <= context.at)
        else {
            return;
        };
        let is_unheard =
            self.revisions.heard < refused.revision && !self.is_quiet(context.at, context.policy);
        if !self.episode.open || self.severity() < Severity::Critical || !is_unheard {
            return;
        }
        if let Some(Suppression::Silenced(until)) = self
            .muting
            .suppression
            .filter(|suppression| suppression.lasts(context.at))
        {
            self.reminder.refused = Some(Refused {
                retry_at: until,
                ..refused
            });
            return;
        }
        self.remind(context.at);
        context
            .log
            .record(
                DecisionKind::Reminded,
                "it was refused, and no target has accepted it",
            )
            .group(id);
    }
}
