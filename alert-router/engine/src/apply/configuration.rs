//! Brings the state in line with the configuration, after a start and after a reload alike.

use super::{Context, own_alerts};
use crate::decision::DecisionKind;
use crate::names::TargetName;
use crate::state::{Behaviour, SenderState, State, TargetState};

impl State {
    /// Adds what is new in the configuration, and ends the alerts about what is no longer in it.
    pub(crate) fn configure(
        &mut self,
        context: &mut Context<'_>,
        targets: &[TargetName],
        senders: &[String],
    ) {
        let policy = context.policy;
        if !self.behaviour.names_warnings() {
            self.take_warnings_as_named();
        }
        self.behaviour = Behaviour::Current;

        self.add_targets(context, targets);
        self.expect_senders(context, senders);
        for group in self.groups.values_mut().filter(|group| group.episode.open) {
            group.route_again(policy, context.at);
        }
        self.rebuild_index(policy);

        // The quiet hours and the inhibit rules may be others now.
        let open = self.groups.iter().filter(|(_, group)| group.episode.open);
        self.recorded.changed.extend(open.map(|(id, _)| id.clone()));
        self.review_inhibitions(context);

        self.forget_other_partners(context);
        self.forget_stopped_targets(context, targets);
        self.forget_other_senders(context, senders);
    }

    /// A new target gets the alerts that already fire in one message. A stopped one is tried again.
    fn add_targets(&mut self, context: &mut Context<'_>, targets: &[TargetName]) {
        let at = context.at;
        for target in targets {
            let target_state = self.target_states.entry(target.clone()).or_insert_with(|| {
                context
                    .log
                    .record(DecisionKind::TargetResumed, "new in the configuration")
                    .target(target);
                TargetState::new(at)
            });
            // The cause may have been corrected, and the next retry may be an hour away.
            if target_state.stop_reason.is_some()
                || target_state.consecutive_failures >= own_alerts::ATTEMPTS
            {
                target_state.not_before = at;
                target_state.recovered_at = Some(at);
            }
        }
    }

    /// The timeouts of a sender that was not expected before begin now.
    fn expect_senders(&mut self, context: &Context<'_>, senders: &[String]) {
        for name in senders {
            let new = || SenderState {
                last_webhook_at: context.at,
                ..SenderState::default()
            };
            let sender = self.senders.entry(name.clone()).or_insert_with(new);
            sender.expected_since.get_or_insert(context.at);
        }
    }

    /// Forgets the senders that are no longer expected, unless their webhooks still arrive.
    fn forget_other_senders(&mut self, context: &mut Context<'_>, expected: &[String]) {
        let mut removed = Vec::new();
        for (name, sender) in &mut self.senders {
            if !expected.contains(name)
                && let Some(since) = sender.expected_since.take()
            {
                let has_never_sent = sender.last_webhook_at == since && sender.receivers.is_empty();
                removed.push((name.clone(), has_never_sent));
            }
        }

        for (name, has_never_sent) in removed {
            if let Some(id) = self.sender_alert(&name) {
                self.forget_sender(context, &id, "it is no longer in the configuration");
            } else if has_never_sent {
                self.senders.remove(&name);
            }
        }
    }
}
