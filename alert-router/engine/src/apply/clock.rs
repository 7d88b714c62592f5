//! Timers: notifications that are given up, stale groups, groups that are deleted, silent senders,
//! clock changes.

use std::collections::BTreeSet;
use std::time::Duration;

use super::Context;
use crate::decision::DecisionKind;
use crate::names::{GroupId, TargetName};
use crate::policy::Policy;
use crate::state::target::{Failures, TargetState};
use crate::state::waiting::{Cause, Returned};
use crate::state::{Group, State};
use crate::text::duration;
use crate::time::Timestamp;

/// How long a finished group is kept, so that late copies of its webhooks are recognised.
const KEEP_FINISHED: Duration = Duration::from_secs(24 * 3600);

const WEEK_MS: i64 = 7 * 86_400_000;

impl State {
    /// Handles all timers that have expired.
    pub(crate) fn tick(&mut self, context: &mut Context<'_>) {
        let at = context.at;
        let policy = context.policy;
        self.report_silent_senders(context);
        self.repeat_own_alerts(context);
        self.end_maintenance(context, |_, until| until <= at);
        let due = self
            .index
            .reviews
            .iter()
            .take_while(|(review_at, _)| *review_at <= at);
        let due: Vec<GroupId> = due.map(|(_, id)| id.clone()).collect();
        self.review(context, &due);
        for id in self.expired(&self.index.closed_unsent, policy.give_up_after, at) {
            self.give_up(context, &id);
        }
        for id in self.expired(&self.index.firing, policy.forget_after, at) {
            self.mark_stale(context, &id);
        }
        for id in self.expired(&self.index.finished, KEEP_FINISHED, at) {
            self.remove(&id);
        }
        self.end_full_table(context);
    }

    /// When [`State::tick`] will next change something.
    pub(crate) fn wake_at(&self, policy: &Policy) -> Option<Timestamp> {
        if self.table_full && self.has_room_again(policy) {
            return Some(Timestamp::default());
        }
        let senders = self.senders.iter().filter(|(_, sender)| !sender.silent);
        let timeouts = senders.flat_map(|(name, sender)| {
            sender.timeouts(name, policy, sender.watched_since(self.started_at))
        });
        let first_expiry = |groups: &BTreeSet<(Timestamp, GroupId)>, timeout| {
            groups
                .iter()
                .find(|(_, id)| !self.is_in_flight(id))
                .map(|(since, _)| since.after(timeout))
        };
        let groups = [
            first_expiry(&self.index.closed_unsent, policy.give_up_after),
            first_expiry(&self.index.firing, policy.forget_after),
            first_expiry(&self.index.finished, KEEP_FINISHED),
            self.index.reviews.first().map(|(review_at, _)| *review_at),
            self.maintenance.values().min().copied(),
            self.own_repeats(policy).map(|(_, due)| due).min(),
        ];
        timeouts
            .map(|timeout| timeout.expires_at)
            .chain(groups.into_iter().flatten())
            .min()
    }

    /// The groups whose timeout has expired. A group with a notification in flight waits for the
    /// outcome.
    fn expired(
        &self,
        groups: &BTreeSet<(Timestamp, GroupId)>,
        timeout: Duration,
        at: Timestamp,
    ) -> Vec<GroupId> {
        let expired = groups
            .iter()
            .take_while(|(since, _)| since.after(timeout) <= at);
        expired
            .map(|(_, id)| id)
            .filter(|id| !self.is_in_flight(id))
            .cloned()
            .collect()
    }

    fn is_in_flight(&self, id: &GroupId) -> bool {
        let in_flight = self
            .target_states
            .values()
            .filter_map(|target_state| target_state.in_flight.as_ref());
        in_flight
            .flat_map(|notification| &notification.groups)
            .any(|notified| notified.group == *id)
    }

    /// Gives up the notifications about the end of a group. Those about firing alerts are never
    /// given up.
    fn give_up(&mut self, context: &mut Context<'_>, id: &GroupId) {
        let unsent = self
            .index
            .unsent
            .iter()
            .filter(|(_, groups)| groups.contains(id));
        let targets: Vec<TargetName> = unsent.map(|(target, _)| target.clone()).collect();
        let reason = format!(
            "it is resolved and could not be sent within {}",
            duration(context.policy.give_up_after)
        );
        for target in targets {
            self.dead_letter(context, id, &target, &reason, false);
        }
    }

    /// No webhook has mentioned an open group for days. It becomes stale, not resolved: only the
    /// sender resolves an alert.
    fn mark_stale(&mut self, context: &mut Context<'_>, id: &GroupId) {
        let at = context.at;
        let policy = context.policy;
        self.update_group(policy, id, |group| {
            // Alertmanager sends nothing about it, but its API still has it.
            if group.muting.is_suppressed(at) {
                group.origin.last_webhook_at = at;
                return;
            }
            let without_webhook = duration(at.since(group.origin.last_webhook_at));
            let reason = format!("no webhook has mentioned it for {without_webhook}");
            context
                .log
                .record(DecisionKind::Forgotten, reason)
                .group(id);
            group.episode.open = false;
            group.episode.stale = true;
            group.episode.closed_at = Some(at);
            group.revisions.record_state_change(at);
            group.record_episode(context, id);
            group.timeline.add(
                at,
                &format!("no news for {without_webhook}"),
                policy.bounds.timeline,
            );
        });
        self.update_inhibitions(context, [id], u64::MAX);
    }

    /// Gives up the notifications about a group for one target. Later changes are sent again. If it
    /// `is_edit`, or stands in for one, a message with a sound that waits behind it is not given
    /// up.
    pub(super) fn dead_letter(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        target: &TargetName,
        reason: &str,
        is_edit: bool,
    ) {
        self.update_group(context.policy, id, |group| {
            let sent_revision = group
                .delivery_state(target)
                .map_or(0, |delivery| delivery.sent_revision);
            let alerts = group.unsent_alerts(sent_revision);
            context
                .log
                .record(DecisionKind::DeadLetter, reason)
                .group(id)
                .target(target)
                .alerts(alerts);
            let revision = group.revisions.latest;
            let severity = group.severity();
            let open = group.episode.open;
            let is_unknown = group.unknown_since().is_some();
            let delivery = group.delivery_state_mut(target);
            delivery.shows_unknown = is_unknown;
            delivery.sent_revision = revision;
            delivery.end_sent = !open;
            delivery.given_up = true;
            if !(open && is_edit) {
                delivery.announce(revision, BTreeSet::new());
                delivery.sent_severity = delivery.sent_severity.max(Some(severity));
            }
            delivery.failures = Failures::default();
        });
    }

    /// The machine's clock was changed: all times in the state move with it, so that no timer
    /// becomes longer or shorter.
    pub(crate) fn clock_set(&mut self, context: &mut Context<'_>, by_ms: i64) {
        let direction = if by_ms < 0 { "back" } else { "forward" };
        let by = duration(Duration::from_millis(by_ms.unsigned_abs()));
        context.log.record(
            DecisionKind::ClockSet,
            format!("the machine's clock was set {direction} by {by}"),
        );
        let shift = |at: &mut Timestamp| *at = at.shifted(by_ms);
        self.first_event_at.iter_mut().for_each(shift);
        shift(&mut self.started_at);
        for sender in self.senders.values_mut() {
            shift(&mut sender.last_webhook_at);
            sender
                .watchdog_arrivals
                .iter_mut()
                .chain(&mut sender.without_rules_since)
                .chain(&mut sender.expected_since)
                .chain(sender.gaps.iter_mut().flatten())
                .for_each(shift);
            sender
                .watchdog_alerts
                .iter_mut()
                .for_each(|watchdog| watchdog.shift(by_ms));
        }
        self.outage
            .iter_mut()
            .flat_map(|outage| [&mut outage.since, &mut outage.found_at])
            .for_each(shift);
        self.maintenance.values_mut().for_each(shift);
        // A report of a day that has not come would hold back all reports until then.
        if by_ms < -WEEK_MS {
            self.weekly_reports.clear();
        }
        self.partner
            .orders
            .values_mut()
            .for_each(|order| shift(&mut order.until));
        self.target_states
            .values_mut()
            .for_each(|target_state| target_state.shift(by_ms));
        self.groups
            .values_mut()
            .for_each(|group| group.shift(by_ms));
        self.rebuild_index(context.policy);
    }
}

impl TargetState {
    fn shift(&mut self, by_ms: i64) {
        let shift = |at: &mut Timestamp| *at = at.shifted(by_ms);
        shift(&mut self.added_at);
        shift(&mut self.not_before);
        self.recovered_at.iter_mut().for_each(shift);
        self.last_delivery_at.iter_mut().for_each(shift);
        if let Some(notification) = &mut self.in_flight {
            shift(&mut notification.at);
            shift(&mut notification.since);
        }
    }
}

impl Group {
    /// Moves the times by the router's clock. Those by the sender's clock stay as they are.
    fn shift(&mut self, by_ms: i64) {
        let shift = |at: &mut Timestamp| *at = at.shifted(by_ms);
        shift(&mut self.origin.last_webhook_at);
        shift(&mut self.revisions.changed_at);
        self.review_at.iter_mut().for_each(shift);
        self.episode.shift(by_ms);
        self.reminder.shift(by_ms);
        self.muting.shift(by_ms);
        self.timeline.shift(by_ms);

        for alert in &mut self.alerts {
            shift(&mut alert.received_at);
            shift(&mut alert.changed_at);
            alert.maintenance_until.iter_mut().for_each(shift);
            if !alert.released_at.is_unset() {
                shift(&mut alert.released_at);
            }
            if let Some(Returned::Often(last_message_at)) = &mut alert.returned {
                shift(last_message_at);
            }
            if let Cause::Wait(_, since) = &mut alert.cause {
                shift(since);
            }
            if let Some(certainty) = &mut alert.certainty {
                if let Some(doubt) = &mut certainty.doubt {
                    shift(&mut doubt.noticed_at);
                }
                if let Some(scraped) = &mut certainty.scraped {
                    shift(&mut scraped.since);
                }
            }
        }
        for delivery in self.delivery_states.values_mut() {
            let times = [
                &mut delivery.sent_at,
                &mut delivery.aside_sent_at,
                &mut delivery.data_sent_at,
            ];
            times.into_iter().flatten().for_each(shift);
            shift(&mut delivery.failures.not_before);
            delivery.failures.last_failed_at.iter_mut().for_each(shift);
            delivery.failures.refused_since.iter_mut().for_each(shift);
            if let Some(message) = &mut delivery.main_message {
                shift(&mut message.posted_at);
                shift(&mut message.updated_at);
            }
        }
        self.mutes_mut().for_each(|mute| mute.shift(by_ms));
        self.shift_history(by_ms);
    }
}
