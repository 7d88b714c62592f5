//! Applies the outcome of an attempt: delivered, to be retried, refused, or the target is gone.

use std::time::Duration;

use super::Context;
use crate::decision::DecisionKind;
use crate::event::Outcome;
use crate::names::{AttemptId, TargetName};
use crate::notification::{Digest, Kind, Notification, NotifiedGroup};
use crate::plan::retry;
use crate::policy::{Policy, Severity};
use crate::state::target::{Failures, MainMessage, TargetState};
use crate::state::{Group, State};
use crate::time::Timestamp;

impl State {
    /// A notification is about to be sent.
    pub(crate) fn started(&mut self, context: &mut Context<'_>, notification: &Notification) {
        let attempt = &notification.attempt;
        let target_state = self
            .target_states
            .entry(attempt.target.clone())
            .or_default();
        if target_state.in_flight.is_some() || attempt.number <= target_state.last_attempt {
            let reason = format!(
                "attempt {attempt} does not follow attempt {}",
                target_state.last_attempt
            );
            context
                .log
                .record(DecisionKind::Ignored, reason)
                .target(&attempt.target);
            return;
        }
        target_state.last_attempt = attempt.number;
        target_state.last_was_retry = notification.retried;
        let in_flight = target_state
            .in_flight
            .insert(Box::new(notification.clone()));
        // An earlier release may have counted changes that this one does not replay. A revision
        // that is too high hides the next one.
        for notified in &mut in_flight.groups {
            notified.revision = self
                .groups
                .get(&notified.group)
                .map_or(notified.revision, |group| {
                    notified.revision.min(group.revisions.latest)
                });
        }

        // A message that has waited for the end of a silence must not show that silence.
        for notified in &notification.groups {
            let group = self.groups.get(&notified.group);
            let suppression = group.and_then(|group| group.muting.suppression);
            if notification.announces() && suppression.is_some_and(|one| !one.lasts(context.at)) {
                self.update_group(context.policy, &notified.group, |group| {
                    group.muting.suppression = None
                });
            }
        }

        record_for_groups(
            context,
            notification,
            DecisionKind::Started,
            notification.kind.description(),
        );
    }

    /// The outcome of an attempt is known.
    pub(crate) fn answered(
        &mut self,
        context: &mut Context<'_>,
        attempt: &AttemptId,
        outcome: &Outcome,
    ) {
        let Some(notification) = self.take_in_flight(context, attempt) else {
            return;
        };
        let notification = &notification;
        if notification.kind == Kind::EndEdit {
            self.settle_end_edit(notification, outcome);
            // No attempt would follow that could start a stopped target again.
            if matches!(outcome, Outcome::Gone { .. }) {
                return;
            }
        }

        match outcome {
            Outcome::Delivered { remote_id, link } => {
                let message = remote_id.as_ref().map(|id| MainMessage {
                    id: id.clone(),
                    link: link.clone(),
                    posted_at: context.at,
                    updated_at: context.at,
                });
                self.delivered(context, notification, message);
            }
            Outcome::Retry { after, reason } => {
                self.target_failed(context.at, notification, *after, reason);
                self.postpone(context, notification, reason, false);
                self.report_failing_target(context, &attempt.target, reason);
            }
            Outcome::Ambiguous { reason } => {
                self.target_failed(context.at, notification, None, reason);
                self.postpone(context, notification, reason, true);
                self.report_failing_target(context, &attempt.target, reason);
            }
            Outcome::Refused { reason } if notification.can_be_simpler() => {
                self.simplify(context, notification, reason);
            }
            // A target may refuse edits and take new messages. One of those may wait behind this.
            Outcome::Refused { reason } if notification.is_edit() => {
                self.give_up_refused(context, notification, reason);
            }
            Outcome::Refused { reason } => self.refused(context, notification, reason, false),
            Outcome::Gone { reason } => self.refused(context, notification, reason, true),
            Outcome::MessageGone => self.message_deleted(context, notification),
        }
    }

    /// The router was stopped while a notification was in flight, so the message may have arrived.
    pub(crate) fn interrupted(&mut self, context: &mut Context<'_>, attempt: &AttemptId) {
        let Some(notification) = self.take_in_flight(context, attempt) else {
            return;
        };
        self.postpone(context, &notification, "the router was interrupted", true);
        self.update_groups(context.policy, &notification, |group, _| {
            group
                .delivery_state_mut(&attempt.target)
                .failures
                .not_before = context.at;
        });
    }

    /// Ends an attempt and returns its notification. An attempt that is not in flight is ignored.
    fn take_in_flight(
        &mut self,
        context: &mut Context<'_>,
        attempt: &AttemptId,
    ) -> Option<Box<Notification>> {
        let target_state = self.target_states.get_mut(&attempt.target);
        let notification = target_state.and_then(|state| {
            state
                .in_flight
                .take_if(|notification| notification.attempt == *attempt)
        });
        if notification.is_none() {
            let reason = format!("attempt {attempt} is not in flight");
            context
                .log
                .record(DecisionKind::Ignored, reason)
                .target(&attempt.target);
        }
        notification
    }

    /// Changes the groups of a notification. Groups that have begun a new episode since are left
    /// out.
    fn update_groups(
        &mut self,
        policy: &Policy,
        notification: &Notification,
        mut update: impl FnMut(&mut Group, &NotifiedGroup),
    ) {
        for notified in &notification.groups {
            self.update_group(policy, &notified.group, |group| {
                if group.episode.number == notified.episode {
                    update(group, notified);
                }
            });
        }
    }

    fn delivered(
        &mut self,
        context: &mut Context<'_>,
        notification: &Notification,
        message: Option<MainMessage>,
    ) {
        let target = &notification.attempt.target;
        let recovered = self
            .target_states
            .get_mut(target)
            .is_some_and(|state| state.record_success(context.at));
        let is_heard = notification.announces() && context.policy.is_audible(target);
        for notified in &notification.groups {
            let reason = format!(
                "attempt {}: {}",
                notification.attempt,
                notification.kind.description()
            );
            let mut ring = None;
            if is_heard && !notification.quiet {
                let group = self.groups.get(&notified.group);
                ring = group
                    .map(|group| group.ring(&notified.group, notified.episode, &notified.left_out));
            }
            let decision = context.log.record(DecisionKind::Delivered, reason);
            decision
                .group(&notified.group)
                .target(target)
                .episode_news(ring)
                .alerts(notified.alerts.clone());
        }
        let id = notification
            .edits
            .as_ref()
            .or(message.as_ref().map(|message| &message.id));
        let takes_reactions = self.takes_reactions(notification);
        self.update_groups(context.policy, notification, |group, notified| {
            if takes_reactions && let Some(id) = id {
                group.watch(notification, notified, id);
            }
            if let Some(id) = id {
                group.remember_short_message(notification, notified, id);
            }
            group.record_delivery(context.at, notification, notified, message.clone());
            if notification.announces() && group.episode.open {
                group.note_several_hosts();
            }
            if is_heard {
                group.revisions.heard = group.revisions.heard.max(notified.revision);
            }
        });
        if recovered {
            // Notifications that failed during the outage may now be sent at once.
            self.rebuild_index(context.policy);
        }
        self.end_stopped_target(context, target, "it accepts messages again");
    }

    fn target_failed(
        &mut self,
        at: Timestamp,
        notification: &Notification,
        after: Option<Duration>,
        reason: &str,
    ) {
        if let Some(state) = self.target_states.get_mut(&notification.attempt.target) {
            state.consecutive_failures = state.consecutive_failures.saturating_add(1);
            state.failure_reason = Some(reason.to_owned());
            // What stopped it may have been repaired since.
            if state.stop_reason.is_some() {
                state.stop_reason.clone_from(&state.failure_reason);
            }
            state.not_before = at.after(retry::target_wait(
                state.consecutive_failures,
                after,
                &notification.attempt,
            ));
        }
    }

    pub(super) fn stop_target(
        &mut self,
        context: &mut Context<'_>,
        target: &TargetName,
        reason: &str,
    ) {
        if let Some(state) = self.target_states.get_mut(target) {
            state.stop_reason = Some(reason.to_owned());
        }
        self.report_stopped_target(context, target, reason);
    }

    /// Records a failed attempt. The notification is retried later. If the outcome is `ambiguous`,
    /// the message may have arrived.
    fn postpone(
        &mut self,
        context: &mut Context<'_>,
        notification: &Notification,
        reason: &str,
        ambiguous: bool,
    ) {
        let target = &notification.attempt.target;
        let state = self.target_states.get(target);
        let target_up = state.is_some_and(|state| state.consecutive_failures <= 1);
        // This message may be the cause, so another one gets the next attempt, if one waits.
        let its_turn = state
            .filter(|state| state.consecutive_failures >= retry::SUSPECT)
            .map(|state| state.not_before.after(retry::PAUSE));
        let decision = if ambiguous {
            DecisionKind::Repeats
        } else {
            DecisionKind::Postponed
        };
        record_for_groups(context, notification, decision, reason);
        self.update_groups(context.policy, notification, |group, _| {
            let delivery = group.delivery_state_mut(target);
            if ambiguous && notification.edits.is_none() {
                delivery.unknown_seed = Some(notification.seed.clone());
            }
            let failures = &mut delivery.failures;
            failures.record(context.at, reason);
            failures.while_target_up = failures
                .while_target_up
                .saturating_add(u32::from(target_up));
            failures.refused_since = None;
            let wait = retry::message_wait(notification.can, failures, &notification.attempt);
            failures.not_before = context.at.after(wait).max(its_turn.unwrap_or_default());
            failures.possibly_repeated |= ambiguous && notification.edits.is_none();
        });
    }

    /// No single refusal is final: the message is tried for five minutes. If the target has taken
    /// another one meanwhile, this one is the cause and is given up. Otherwise the target is
    /// stopped, at once if it `is_gone`, and keeps its messages.
    fn refused(
        &mut self,
        context: &mut Context<'_>,
        notification: &Notification,
        reason: &str,
        is_gone: bool,
    ) {
        let (at, policy, target) = (context.at, context.policy, &notification.attempt.target);
        let Some(state) = self.target_states.get(target) else {
            return;
        };
        // A digest is as new as its newest group.
        let since = notification.groups.iter().map(|notified| {
            let group = self.groups.get(&notified.group);
            let delivery = group.and_then(|group| group.delivery_state(target));
            delivery.and_then(|delivery| delivery.failures.refused_since)
        });
        let since = since.map(|since| since.unwrap_or(at)).max().unwrap_or(at);
        let is_lasting = at.since(since) >= retry::PATIENCE;
        let was_stopped = state.stop_reason.is_some();
        let takes_others = !was_stopped && state.last_delivery_at > Some(since);

        if takes_others && is_lasting && notification.groups.len() == 1 {
            return self.give_up_refused(context, notification, reason);
        }

        let stops = !takes_others && (was_stopped || is_gone || is_lasting);
        if !takes_others {
            let pause = if stops { None } else { Some(retry::PAUSE) };
            self.target_failed(at, notification, pause, reason);
        }
        if stops {
            self.stop_target(context, target, reason);
        }

        record_for_groups(context, notification, DecisionKind::Postponed, reason);
        let not_before = at.after(retry::refusal_wait(at.since(since), &notification.attempt));
        self.update_groups(policy, notification, |group, notified| {
            if notification.announces() {
                group.fall_back(notified, policy);
            }
            let failures = &mut group.delivery_state_mut(target).failures;
            failures.record(at, reason);
            failures.refused_since = Some(since);
            failures.not_before = not_before;
        });
    }

    /// A critical alert that no other target accepts is sent again later.
    fn give_up_refused(
        &mut self,
        context: &mut Context<'_>,
        notification: &Notification,
        reason: &str,
    ) {
        if notification.announces() {
            let retry_at = context.at.after(retry::REFUSED_CRITICAL);
            self.update_groups(context.policy, notification, |group, _| {
                group.retry_refused_at(retry_at);
            });
        }
        let (target, is_edit) = (&notification.attempt.target, notification.is_edit());
        for notified in &notification.groups {
            self.dead_letter(context, &notified.group, target, reason, is_edit);
        }
    }

    /// A refused digest is split into single messages, and a main message is reduced to its first
    /// line, because one bad character must not suppress everything.
    fn simplify(&mut self, context: &mut Context<'_>, notification: &Notification, reason: &str) {
        let target = &notification.attempt.target;
        let is_digest = notification.groups.len() > 1;
        self.postpone(context, notification, reason, false);
        self.update_groups(context.policy, notification, |group, _| {
            let failures = &mut group.delivery_state_mut(target).failures;
            failures.not_before = context.at;
            if is_digest {
                failures.send_separately = true;
            } else {
                failures.plain = true;
            }
        });
    }

    fn message_deleted(&mut self, context: &mut Context<'_>, notification: &Notification) {
        let target = &notification.attempt.target;
        for notified in &notification.groups {
            let decision = context
                .log
                .record(DecisionKind::MessageDeleted, "the message no longer exists");
            decision.group(&notified.group).target(target);
        }
        let is_pair = context.policy.is_pair();
        self.update_groups(context.policy, notification, |group, _| {
            let delivery = group.delivery_state_mut(target);
            let deleted = delivery.main_message.take().map(|message| message.id);
            // Only a partner could name the deleted message again.
            delivery.deleted_message = if is_pair { deleted } else { None };
        });
    }
}

/// Records the same decision for each group of a notification.
fn record_for_groups(
    context: &mut Context<'_>,
    notification: &Notification,
    kind: DecisionKind,
    reason: &str,
) {
    for notified in &notification.groups {
        let decision = context
            .log
            .record(kind, format!("attempt {}: {reason}", notification.attempt));
        decision
            .group(&notified.group)
            .target(&notification.attempt.target);
    }
}

impl Failures {
    fn record(&mut self, at: Timestamp, reason: &str) {
        self.count = self.count.saturating_add(1);
        self.last_failed_at = Some(at);
        self.reason = Some(reason.to_owned());
    }
}

impl TargetState {
    /// Records that the target accepted a message; returns whether that ended an outage.
    fn record_success(&mut self, at: Timestamp) -> bool {
        let recovered = self.consecutive_failures > 0;
        if recovered {
            self.recovered_at = Some(at);
        }
        self.consecutive_failures = 0;
        self.failure_reason = None;
        self.not_before = at;
        self.last_delivery_at = Some(at);
        recovered
    }
}

impl Group {
    /// A new message was refused. Unless another target has announced it, the fallbacks
    /// get the rest of the episode.
    fn fall_back(&mut self, refused: &NotifiedGroup, policy: &Policy) {
        let mut heard = self
            .delivery_states
            .iter()
            .filter(|(name, _)| policy.is_audible(name));
        if !heard.any(|(_, delivery)| delivery.announced_revision >= refused.revision) {
            self.routing.fallbacks.clear();
        }
    }

    /// Records what the target has received. `message` is the new or edited message, if it can be
    /// edited.
    fn record_delivery(
        &mut self,
        at: Timestamp,
        notification: &Notification,
        notified: &NotifiedGroup,
        message: Option<MainMessage>,
    ) {
        let open = self.episode.open;
        let peak_severity = self.episode.peak_severity;
        let shows_end = !open && notified.revision >= self.revisions.state;
        let withheld = self.new_among(&notified.left_out, &notification.attempt.target);
        // The main message shows all alerts from its first edit on.
        if notification.main_message && !notified.left_out.is_empty() {
            self.revisions.record_state_change(at);
        }

        let delivery = self.delivery_state_mut(&notification.attempt.target);
        delivery.failures = Failures::default();
        delivery.shows_unknown = notified.unknown;
        if notification.is_about_data() {
            delivery.data_sent_at = Some(at);
            return;
        }
        // A digest of new alerts does not replace the edit of a main message.
        let needs_edit = delivery.main_message.is_some()
            && matches!(
                notification.kind,
                Kind::Digest(Digest::Storm | Digest::Held)
            );
        if notification.is_complete() && !needs_edit {
            delivery.sent_revision = delivery.sent_revision.max(notified.revision);
        }
        delivery.end_sent |= shows_end
            && match notification.kind {
                // An edit makes no sound, so a critical alert needs a message about its end, too.
                Kind::Edit => peak_severity < Severity::Critical,
                Kind::Resolved | Kind::ResolvedLate => true,
                Kind::Digest(Digest::Resolved | Digest::Infos | Digest::Held) => true,
                _ => false,
            };
        if notification.edits.is_some() {
            if let Some(message) = &mut delivery.main_message {
                message.updated_at = at;
            }
            return;
        }
        // An alert that fires again needs another message about its end.
        delivery.end_sent &= !(open && notification.announces());
        if open && notification.announces() && notification.severity < notified.severity {
            delivery.aside_sent_at = Some(at);
        } else {
            delivery.sent_at = Some(at);
        }
        delivery.given_up &= notification.is_edit();
        if !notification.is_edit() {
            delivery.announce(notified.revision, withheld);
            delivery.sent_severity = delivery.sent_severity.max(Some(notified.severity));
        }
        // A digest has a subject of its own, so it cannot begin the thread of one group.
        if notification.can.thread && !matches!(notification.kind, Kind::Digest(_)) {
            delivery
                .thread_root
                .get_or_insert_with(|| notification.seed.clone());
        }
        if notification.main_message {
            delivery.main_message = message;
        }
    }
}

impl Notification {
    fn can_be_simpler(&self) -> bool {
        self.groups.len() > 1 || (self.can.edit && !self.plain)
    }

    /// Whether it is an edit, or a silent message in the place of one.
    const fn is_edit(&self) -> bool {
        matches!(
            self.kind,
            Kind::Edit | Kind::EndEdit | Kind::Repost | Kind::Data | Kind::Digest(Digest::Changes)
        )
    }

    /// Whether it only says that data is missing or back. That announces no alert, and does not
    /// postpone a reminder.
    fn is_about_data(&self) -> bool {
        self.kind == Kind::Data || (self.kind == Kind::Digest(Digest::Changes) && !self.can.edit)
    }

    /// Whether it contains every alert of its groups. A short message names only the new ones.
    fn is_complete(&self) -> bool {
        !self.can.edit
            || self.main_message
            || self.edits.is_some()
            || matches!(
                self.kind,
                Kind::Digest(_) | Kind::ResolvedLate | Kind::Resolved
            )
    }
}
