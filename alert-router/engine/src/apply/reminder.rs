//! Decides when a repeated webhook becomes a reminder.

use std::time::Duration;

use super::Context;
use crate::decision::DecisionKind;
use crate::names::GroupId;
use crate::policy::Severity;
use crate::state::Group;
use crate::text::duration;

/// How long "I'm on it" holds reminders back.
const ACKNOWLEDGED: Duration = Duration::from_secs(24 * 3600);

impl Group {
    /// Makes a reminder due when a webhook repeats the group and the interval has passed since the last message.
    /// `webhook_reason` is why the sender has sent the webhook, or empty.
    ///
    /// Without a webhook there is no reminder, because the alert may be silenced. A tenth of the interval is tolerated, because
    /// the sender counts from its own first webhook, which was a little earlier.
    pub(super) fn remind_if_due(&mut self, context: &mut Context<'_>, id: &GroupId, webhook_reason: &str) {
        let (at, policy) = (context.at, context.policy);
        self.acknowledged_at.take_if(|since| at.since(*since) >= ACKNOWLEDGED);
        let deliveries = self.delivery_states.values().filter(|delivery| delivery.episode == self.episode);
        let last_message = deliveries.filter_map(|delivery| delivery.sent_at).chain(self.reminded_at).max();
        let still_reported = self.uninhibited().any(|alert| !alert.absent);
        let severity = self.severity();
        let may_remind = self.open && still_reported && severity > Severity::Info && !self.is_acknowledged();
        let Some(last_message) = last_message.filter(|_| may_remind) else { return };
        let interval = self.reminder_interval.unwrap_or_else(|| policy.reminders.interval(severity));
        let elapsed = at.since(last_message);
        let is_quiet = severity < Severity::Critical && self.quiet_until(at, policy).is_some();
        if elapsed < interval - interval / 10 || is_quiet {
            return;
        }
        self.record_change(at);
        self.reminder_revision = self.revision;
        self.reminded_at = Some(at);
        let why = if webhook_reason.is_empty() { "the sender repeats it" } else { webhook_reason };
        let reason = format!("the last message was {} ago, and {why}", duration(elapsed));
        context.log.record(DecisionKind::Reminded, reason).group(id).alerts([]);
    }
}
