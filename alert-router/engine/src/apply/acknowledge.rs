//! A person works on alerts, or has silenced them.

use super::Context;
use crate::decision::DecisionKind;
use crate::event::Suppression;
use crate::names::GroupId;
use crate::partner_news::next_version;
use crate::state::{Group, State};
use crate::text::day_and_time;

impl State {
    /// Pauses the reminders of a group, and shows in its message that somebody is on it.
    pub(super) fn acknowledge(&mut self, context: &mut Context<'_>, id: &GroupId) {
        let at = context.at;
        if self.groups.get(id).is_some_and(|group| group.open) {
            self.update_group(context.policy, id, |group| {
                group.acknowledged_at = Some(at);
                group.count_acknowledgement(context);
            });
            self.record_step(
                context,
                id,
                DecisionKind::Acknowledged,
                "somebody is on it".to_owned(),
            );
        }
    }

    /// Lets the reminders of a group go on.
    pub(super) fn unacknowledge(&mut self, context: &mut Context<'_>, id: &GroupId) {
        if self
            .groups
            .get(id)
            .is_some_and(|group| group.open && group.acknowledged_at.is_some())
        {
            self.update_group(context.policy, id, |group| {
                group.acknowledged_at = None;
                group.count_acknowledgement(context);
            });
            self.record_step(
                context,
                id,
                DecisionKind::Acknowledged,
                "nobody is on it any more".to_owned(),
            );
        }
    }

    /// Shows in the message of a group whether Alertmanager sends its alerts. If it does not, there
    /// are no reminders either.
    pub(super) fn suppress(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        suppression: Option<Suppression>,
    ) {
        let at = context.at;
        if self
            .groups
            .get(id)
            .is_some_and(|group| !group.open && suppression.is_none())
        {
            // A silence outlasts the episode. The message about the end does not show it.
            self.update_group(context.policy, id, |group| group.suppression = None);
        } else if self
            .groups
            .get(id)
            .is_some_and(|group| group.open && group.suppression != suppression)
        {
            self.update_group(context.policy, id, |group| group.suppression = suppression);
            let text = match suppression {
                Some(Suppression::Silenced(until)) => {
                    format!(
                        "silenced in Alertmanager until {}",
                        day_and_time(until, at, &context.policy.zone)
                    )
                }
                Some(Suppression::Inhibited) => "inhibited in Alertmanager".to_owned(),
                None => "no longer silenced in Alertmanager".to_owned(),
            };
            self.record_step(context, id, DecisionKind::Suppressed, text);
        }
    }

    /// Adds what happened to the message of a group, also if it is an old one, and to the ledger.
    pub(super) fn record_step(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        what: DecisionKind,
        text: String,
    ) {
        let at = context.at;
        self.update_group(context.policy, id, |group| {
            group.record_state_change(at);
            group.add_to_timeline(at, &text, context.policy.bounds.timeline);
        });
        context.log.record(what, text).group(id);
    }
}

impl Group {
    /// A person has changed `acknowledged_at`, which a partner must learn.
    fn count_acknowledgement(&mut self, context: &Context<'_>) {
        if context.policy.is_pair() {
            self.acknowledgement_version = next_version(self.acknowledgement_version, context.at);
        }
    }
}
