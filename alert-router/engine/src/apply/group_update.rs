//! Updates a group with the alerts of a webhook, and routes them to targets.

use std::collections::{BTreeMap, BTreeSet};

use super::changes::{Change, Changes};
use super::merge::{self, Effect, Lookup, Merge};
use super::resolution::by_webhook::Reading;
use super::resolution::transitions::Transitions;
use super::returns::QuietReturns;
use super::{Context, ReceivedWebhook};
use crate::decision::DecisionKind;
use crate::describe;
use crate::names::{AlertKey, GroupId};
use crate::policy::Severity;
use crate::state::group_parts::MissingAlerts;
use crate::state::timeline::Timeline;
use crate::state::tracked_alert::alert_key;
use crate::state::{Group, TrackedAlert};
use crate::time::Timestamp;
use crate::webhook::{Alert, Status};

/// The update of one group by one webhook.
pub(super) struct GroupUpdate<'a, 'c> {
    pub(super) context: &'a mut Context<'c>,
    pub(super) received: &'a ReceivedWebhook<'a>,
    pub(super) id: &'a GroupId,
    /// When the engine was first started.
    pub(super) first_event_at: Timestamp,
    /// Whether an alert may return without a new message.
    pub(super) holds_returns: bool,
    /// What the alerts prove.
    pub(super) readings: &'a [Reading<'a>],
}

impl GroupUpdate<'_, '_> {
    pub(super) fn run(mut self, group: &mut Group, alerts: &[&Alert], is_finished: bool) {
        let revision_before = group.revisions.latest;
        group.expire_mutes(self.context.at);
        let quiet = self.quiet_returns(group, alerts);
        let mut changes = Changes {
            opened: self.open_if_firing(group, alerts, &quiet, is_finished),
            ..Changes::default()
        };
        self.merge(group, alerts, &mut changes);
        let transitions = self.record_readings(group);
        group.link_successors(self.context.at);
        quiet.mark(group);
        // Only now, because `merge` needs the time of the end to recognise late copies.
        if group.episode.open {
            group.episode.closed_at = None;
        }
        group.alerts.shrink_to_fit();
        end_silences(group, alerts, self.context.at);
        self.record_changes(group, &changes);
        transitions.record(self.context, self.id, group);
        self.update_details(group, &changes);
        retry_at_once_if_critical(group, revision_before);
        group.add_targets(
            alerts.iter().map(|alert| &alert.labels),
            self.context.policy,
        );
        group.record_unrouted(self.context.policy, self.context.at);
        if group.delivery_states.is_empty() {
            let decision = self
                .context
                .log
                .record(DecisionKind::Unrouted, "no route leads to a target")
                .group(self.id);
            decision.alerts(merge::keys(alerts.iter().copied()));
        }
        self.close_if_resolved(group, &changes);
        self.log_changes(group, changes, &transitions);
        group.record_unknown(self.context, self.id);
        group.record_episode(self.context, self.id);
        group.remind_if_due(
            self.context,
            self.id,
            &self.received.webhook.notification_reason,
        );
    }

    fn effect(&self, group: &Group, lookup: &Lookup, alert: &Alert) -> Effect {
        merge::effect(group, lookup, alert, self.first_event_at, self.context.at)
    }

    fn quiet_returns(&self, group: &mut Group, alerts: &[&Alert]) -> QuietReturns {
        // Nothing can return to a new group.
        if !self.holds_returns || group.episode.number == 0 {
            return QuietReturns::default();
        }
        let lookup = Lookup::new(group);
        let mut beginning = Vec::new();
        for alert in alerts {
            let effect = self.effect(group, &lookup, alert);
            if effect.begins() {
                beginning.push((*alert, effect));
            }
        }
        QuietReturns::find(self.context, group, &lookup.history, &beginning)
    }

    /// Opens a closed group if an alert fires that did not fire before, or if the group is stale
    /// and an alert still fires. Returns whether a new episode begins.
    fn open_if_firing(
        &mut self,
        group: &mut Group,
        alerts: &[&Alert],
        quiet: &QuietReturns,
        is_finished: bool,
    ) -> bool {
        if group.episode.open {
            return false;
        }
        let lookup = Lookup::new(group);
        let new: Vec<&&Alert> = alerts
            .iter()
            .filter(|alert| self.effect(group, &lookup, alert).begins())
            .collect();
        let still_fires =
            group.episode.stale && alerts.iter().any(|alert| alert.status == Status::Firing);
        if new.is_empty() && !still_fires {
            return false;
        }
        // Late copies, flapping and quiet returns continue the last episode, so that its message is
        // edited.
        let history = &lookup.history;
        let is_held = |alert: &&&Alert| {
            history
                .returned(alert, group.episode.closed_at, self.context.at)
                .is_some()
        };
        let all_quiet = !group.episode.stale && new.iter().all(|alert| quiet.contains(alert));
        let all_held =
            !group.episode.stale && new.iter().all(|one| quiet.contains(one) || is_held(one));
        group.begin_period(self.context.at);
        group.episode.open = true;
        group.episode.stale = false;
        group.episode.last_end = None;
        // An episode also continues if a target was not sent all of it.
        if group.episode.number > 0 && (!is_finished || all_held) {
            if !all_quiet {
                group.revisions.reopened = group.revisions.latest + 1;
            }
            // A finished group has forgotten its alerts, and the one that returns may not be the
            // one that the subject names.
            if group.alerts.is_empty() {
                group.episode.subject.clear();
            }
            return false;
        }
        self.begin_episode(group, alerts);
        true
    }

    fn begin_episode(&self, group: &mut Group, alerts: &[&Alert]) {
        let repeated: BTreeSet<AlertKey> = alerts.iter().map(|alert| alert_key(alert)).collect();
        group.alerts.retain(|alert| repeated.contains(&alert.key));
        group.delivery_states.clear();
        group.routing.fallbacks.clear();
        group.timeline = Timeline::default();
        group.reminder.due_since = None;
        group.muting.end_with_episode();
        group.stop_watching();
        group.episode.begin(self.context.at);
    }

    /// Updates the group with the alerts of the webhook, and adds what changed to `changes`.
    fn merge(&self, group: &mut Group, alerts: &[&Alert], changes: &mut Changes) {
        let mut merge = Merge::new(group, self.context.at);
        for alert in alerts {
            let effect = self.effect(group, &merge.lookup, alert);
            let fired_before = effect.begins() && merge.lookup.history.knows(alert);
            let key = match effect {
                // The sender may have changed the start of the alert.
                Effect::End(index) => group.alerts[index].key.clone(),
                _ => alert_key(alert),
            };
            merge.apply(group, effect, alert);
            let change = match effect {
                Effect::Known(index) => {
                    if alert.status == Status::Firing {
                        changes.texts |= group.alerts[index].update(alert);
                        group.learn_subject(index);
                    }
                    continue;
                }
                Effect::New if alert.status == Status::Firing && !fired_before => Change::Fired,
                Effect::NewSubject(_) if !fired_before => Change::Fired,
                Effect::New if alert.status == Status::Firing => Change::Refired,
                Effect::Refire(_) | Effect::NewSubject(_) | Effect::Supersede(_) => Change::Refired,
                Effect::New | Effect::End(_) | Effect::EndUnseen(_) => Change::Resolved,
                Effect::Outdated => Change::Outdated,
                Effect::BeforeStart => Change::BeforeStart,
            };
            changes.alerts.entry(change).or_default().push(key);
        }
        changes.set_dropped(merge.finish(group, self.context.policy.bounds.alerts));
    }

    /// Stores how sure the state of each merged alert is.
    fn record_readings(&self, group: &mut Group) -> Transitions {
        let readings: BTreeMap<AlertKey, &Reading<'_>> = self
            .readings
            .iter()
            .map(|reading| (alert_key(&reading.merged), reading))
            .collect();
        let mut transitions = Transitions::default();
        for alert in &mut group.alerts {
            let is_merged =
                |reading: &&&Reading<'_>| (reading.merged.status == Status::Firing) == alert.firing;
            if let Some(reading) = readings.get(&alert.key).filter(is_merged) {
                reading.record(alert, &mut transitions, self.context.at);
            }
        }
        transitions
    }

    /// Counts the alerts that are missing, and raises the revision if anything changed.
    fn record_changes(&self, group: &mut Group, changes: &Changes) {
        let at = self.context.at;
        let webhook = self.received.webhook;
        let dropped = changes.alerts.get(&Change::Dropped).map_or(0, Vec::len);
        let missing = MissingAlerts {
            dropped: dropped as u64,
            truncated: webhook.truncated_alerts,
        };
        let counts_changed = group.missing != missing;
        group.missing = missing;
        merge::mark_absent(group, webhook, self.received.is_part);
        // Alertmanager sends no alert that is silenced.
        let is_sent = webhook
            .alerts
            .iter()
            .any(|alert| alert.status == Status::Firing);
        let is_sent_again = is_sent && group.muting.suppression.take().is_some();
        // A group that a dropped alert has opened again counts as changed once, not with every
        // webhook.
        if changes.alert_state()
            || changes.opened
            || is_sent_again
            || group.revisions.reopened > group.revisions.latest
        {
            group.revisions.record_state_change(at);
            changes.add_to_timeline(group, at, self.context.policy.bounds.timeline);
        } else if counts_changed || changes.texts {
            group.revisions.record_change(at);
        }
    }

    /// Updates what does not depend on single alerts: subject, sender, labels.
    fn update_details(&self, group: &mut Group, changes: &Changes) {
        let webhook = self.received.webhook;
        let severity = group
            .alerts
            .iter()
            .map(|alert| alert.severity)
            .max()
            .unwrap_or_default();
        group.episode.peak_severity = group.episode.peak_severity.max(severity);
        if group.episode.subject.is_empty() {
            group.episode.subject = describe::subject(group);
            group.note_several_hosts();
        }
        if changes.alert_state() || changes.texts || group.origin.sender.is_empty() {
            group.origin.delivery = self.received.delivery.clone();
        }
        group
            .origin
            .record_webhook(self.received.sender, webhook, self.context.at);
    }

    /// Closes the group if all its alerts have ended.
    fn close_if_resolved(&mut self, group: &mut Group, changes: &Changes) {
        if !group.episode.open && !group.episode.stale {
            return;
        }
        let firing = group.firing().count();
        if firing == 0 && group.missing.truncated == 0 && !changes.dropped_firing {
            // The end counts as a change even if no alert changed, because the last webhook may
            // have been truncated.
            if !changes.alert_state() {
                group.revisions.record_state_change(self.context.at);
            }
            group.close(self.context, self.id);
        } else if self.received.webhook.status == Status::Resolved
            && !group.firing().any(TrackedAlert::is_lost)
        {
            let but = match group.missing.truncated {
                0 => format!("the end of {firing} alerts was never received"),
                truncated => format!("the webhook leaves {truncated} alerts out"),
            };
            let reason = format!("the sender reports the group as resolved, but {but}");
            self.context
                .log
                .record(DecisionKind::KeptOpen, reason)
                .group(self.id);
        }
    }

    fn log_changes(&mut self, group: &Group, changes: Changes, transitions: &Transitions) {
        let log = &mut self.context.log;
        if changes.opened {
            let reason = format!(
                "episode {} begins: {}",
                group.episode.number, group.episode.subject
            );
            log.record(DecisionKind::Opened, reason).group(self.id);
        }
        if changes.alerts.is_empty() && transitions.is_empty() {
            let reason = if changes.texts {
                "only annotations or values changed"
            } else {
                "nothing changed"
            };
            log.record(DecisionKind::Duplicate, reason).group(self.id);
        }
        for (change, keys) in changes.alerts {
            let (kind, reason) = change.decision();
            log.record(kind, reason).group(self.id).alerts(keys);
        }
    }
}

/// Alertmanager sends no alert that is silenced. So a webhook ends the silence of its firing
/// alerts, and the others keep the silence that the whole group had.
fn end_silences(group: &mut Group, alerts: &[&Alert], at: Timestamp) {
    let of_group = group.muting.silenced_until();
    if of_group <= at && group.firing().all(|alert| alert.silenced_until <= at) {
        return;
    }

    let firing = alerts.iter().filter(|alert| alert.status == Status::Firing);
    let sent = BTreeSet::from_iter(firing.map(|alert| &alert.fingerprint));
    for alert in group.alerts.iter_mut().filter(|alert| alert.firing) {
        alert.silenced_until = alert.silenced_until.max(of_group);
        if sent.contains(&alert.key.fingerprint) {
            alert.end_silence(at);
        }
    }
}

/// A new critical alert is sent at once, even if an earlier notification about the group waits for
/// a retry. It is still new in the next webhook, if nothing has changed in between.
fn retry_at_once_if_critical(group: &mut Group, revision_before: u64) {
    let is_new_critical = |alert: &TrackedAlert| {
        alert.severity == Severity::Critical && alert.fired_revision >= revision_before
    };
    if group.firing().any(is_new_critical) {
        for delivery in group.delivery_states.values_mut() {
            delivery.failures.count = 0;
            delivery.failures.refused_since = None;
            delivery.failures.not_before = Timestamp::default();
        }
    }
}
