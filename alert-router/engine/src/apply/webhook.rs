//! Processes a webhook: finds its group, updates the alerts, and routes them to targets.

use std::collections::BTreeSet;

use super::Context;
use super::changes::{Change, Changes};
use super::merge::{self, Effect, Lookup, Merge};
use crate::decision::DecisionKind;
use crate::describe;
use crate::names::{AlertKey, DeliveryId, GroupId, hash};
use crate::policy::{Policy, Severity};
use crate::state::tracked_alert::alert_key;
use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;
use crate::webhook::{Alert, Status, Webhook};

/// The alert that always fires, to show that alerts are delivered.
const WATCHDOG: &str = "Watchdog";
/// An alert that only inhibits others inside Alertmanager.
const INFO_INHIBITOR: &str = "InfoInhibitor";
/// The most groups with the same labels that are compared with a new one. Without group labels a sender may have many.
const MAX_COMPARED: usize = 16;
/// The most aliases that are stored.
const MAX_ALIASES: usize = 1024;

/// A received webhook.
pub(crate) struct ReceivedWebhook<'a> {
    /// The name of the sender.
    pub(crate) source: &'a str,
    pub(crate) delivery: &'a DeliveryId,
    pub(crate) webhook: &'a Webhook,
    /// The sender has not sent it: it is what its API says.
    pub(crate) is_inferred: bool,
}

impl State {
    /// Processes a webhook.
    pub(crate) fn receive(&mut self, context: &mut Context<'_>, received: &ReceivedWebhook<'_>) {
        self.update_sender(context, received.source);
        let is_named = |alert: &Alert, name| alert.labels.get("alertname").is_some_and(|alertname| alertname == name);
        let (watchdogs, mut alerts): (Vec<_>, Vec<_>) =
            received.webhook.alerts.iter().partition(|alert| is_named(alert, WATCHDOG));
        if watchdogs.iter().any(|alert| alert.status == Status::Firing) {
            self.record_watchdog(context, received.source);
        }
        self.end_silence(context, received.source);
        self.record_receiver(received);
        alerts.retain(|alert| !is_named(alert, INFO_INHIBITOR));
        if !alerts.is_empty() {
            self.receive_alerts(context, received, &alerts);
        } else if watchdogs.is_empty() {
            context.log.record(DecisionKind::Ignored, "the webhook contains no alert for a person");
        }
    }

    /// Processes the alerts of a webhook, without the watchdog.
    pub(super) fn receive_alerts(
        &mut self,
        context: &mut Context<'_>,
        received: &ReceivedWebhook<'_>,
        alerts: &[&Alert],
    ) {
        let id = self.find_group(context, received, alerts);
        let first_event_at = self.first_event_at.unwrap_or(context.at);
        if !self.groups.contains_key(&id) {
            let ended_before_start =
                |alert: &&Alert| alert.status == Status::Resolved && alert.starts_at < first_event_at;
            if alerts.iter().all(ended_before_start) && received.webhook.truncated_alerts == 0 {
                let (kind, reason) = Change::BeforeStart.decision();
                let decision = context.log.record(kind, reason).group(&id);
                return decision.alerts(merge::keys(alerts.iter().copied()));
            }
            self.make_room(context.policy);
        }
        self.update_alerts(context, received, alerts, &id);
    }

    /// Updates a group, which may be new, with the alerts of a webhook.
    pub(super) fn update_alerts(
        &mut self,
        context: &mut Context<'_>,
        received: &ReceivedWebhook<'_>,
        alerts: &[&Alert],
        id: &GroupId,
    ) {
        let first_event_at = self.first_event_at.unwrap_or(context.at);
        let is_finished = self.groups.get(id).is_none_or(|group| self.index.is_finished(id, group));
        let mut group = self.take_out(id).unwrap_or_default();
        let at = context.at;
        // A group that was not open has no alert that inhibits others.
        let revision_before = if group.open { group.revision } else { 0 };
        GroupUpdate { context, received, id, first_event_at }.run(&mut group, alerts, is_finished);
        if group.open {
            group.maintenance_until = self.maintenance_until(&group, at);
        }
        if group.firing().any(|alert| alert.severity == Severity::Critical && alert.fired_revision > revision_before) {
            self.retry_stopped_targets(&group, at);
        }
        self.put_back(context.policy, id.clone(), group);
        self.update_inhibitions(context, id, revision_before);
    }

    /// Whether the group of a webhook is known, or there is room for a new one.
    pub(crate) fn has_room(&self, source: &str, webhook: &Webhook, policy: &Policy) -> bool {
        self.has_room_for_group(policy)
            || self.known_group(source, webhook, &webhook.alerts.iter().collect::<Vec<_>>()).is_some()
    }

    /// The id of the webhook's group. If the sender's routes were edited, a known group has a new group key, which is then stored
    /// as an alias.
    fn find_group(&mut self, context: &mut Context<'_>, received: &ReceivedWebhook<'_>, alerts: &[&Alert]) -> GroupId {
        let id = group_id(received.source, received.webhook);
        let Some(known) = self.known_group(received.source, received.webhook, alerts) else { return id };
        if id != known && !self.aliases.contains_key(&id) {
            let reason =
                format!("the group key is new, but labels and an alert are known: {}", received.webhook.group_key);
            context.log.record(DecisionKind::Adopted, reason).group(&known);
            if self.aliases.len() >= MAX_ALIASES {
                self.aliases.pop_first();
            }
            self.aliases.insert(id, known.clone());
        }
        known
    }

    /// The known group that a webhook is about: the one with its group key, or else an open one with the same labels and a common
    /// alert.
    fn known_group(&self, source: &str, webhook: &Webhook, alerts: &[&Alert]) -> Option<GroupId> {
        let id = group_id(source, webhook);
        if self.groups.contains_key(&id) {
            return Some(id);
        }
        if let Some(known) = self.aliases.get(&id).filter(|known| self.groups.contains_key(known)) {
            return Some(known.clone());
        }
        let fingerprints: BTreeSet<&str> = alerts.iter().map(|alert| &*alert.fingerprint).collect();
        let has_common_alert =
            |group: &Group| group.firing().any(|known| fingerprints.contains(&*known.key.fingerprint));
        let same_labels = self.index.with_labels(source, &webhook.receiver, &webhook.group_labels);
        let is_same = |id: &&GroupId| self.groups.get(id).is_some_and(|group| group.open && has_common_alert(group));
        same_labels.take(MAX_COMPARED).find(is_same).cloned()
    }

    fn record_receiver(&mut self, received: &ReceivedWebhook<'_>) {
        if let Some(sender) = self.senders.get_mut(received.source) {
            sender.record_receiver(&received.webhook.receiver);
        }
    }

    fn record_watchdog(&mut self, context: &mut Context<'_>, source: &str) {
        context.log.record(DecisionKind::Heartbeat, format!("the Watchdog alert of {source} arrived"));
        if let Some(sender) = self.senders.get_mut(source) {
            sender.record_watchdog(context.at);
        }
    }
}

fn group_id(source: &str, webhook: &Webhook) -> GroupId {
    GroupId(hash([source, &webhook.receiver, &webhook.group_key]))
}

/// The update of one group by one webhook.
struct GroupUpdate<'a, 'c> {
    context: &'a mut Context<'c>,
    received: &'a ReceivedWebhook<'a>,
    id: &'a GroupId,
    /// When the engine was first started.
    first_event_at: Timestamp,
}

impl GroupUpdate<'_, '_> {
    fn run(mut self, group: &mut Group, alerts: &[&Alert], is_finished: bool) {
        let mut changes = Changes { opened: self.open_if_firing(group, alerts, is_finished), ..Changes::default() };
        self.merge(group, alerts, &mut changes);
        // Only now, because `merge` needs the time of the end to recognise late copies.
        group.closed_at = group.closed_at.filter(|_| !group.open);
        group.alerts.shrink_to_fit();
        self.record_changes(group, &changes);
        self.update_details(group, &changes);
        retry_at_once_if_critical(group);
        group.add_targets(alerts.iter().map(|alert| &alert.labels), self.context.policy);
        if group.delivery_states.is_empty() {
            let decision = self.context.log.record(DecisionKind::Unrouted, "no route leads to a target").group(self.id);
            decision.alerts(merge::keys(alerts.iter().copied()));
        }
        self.close_if_resolved(group, &changes);
        self.log_changes(group, changes);
        group.remind_if_due(self.context, self.id, &self.received.webhook.notification_reason);
    }

    fn effect(&self, group: &Group, lookup: &Lookup, alert: &Alert) -> Effect {
        merge::effect(group, lookup, alert, self.first_event_at, self.context.at)
    }

    /// Opens a closed group if an alert fires that did not fire before, or if the group is stale and an alert still fires. Returns
    /// whether a new episode begins.
    fn open_if_firing(&mut self, group: &mut Group, alerts: &[&Alert], is_finished: bool) -> bool {
        if group.open {
            return false;
        }
        let lookup = Lookup::new(group);
        let new: Vec<&&Alert> = alerts.iter().filter(|alert| self.effect(group, &lookup, alert).begins()).collect();
        let still_fires = group.stale && alerts.iter().any(|alert| alert.status == Status::Firing);
        if new.is_empty() && !still_fires {
            return false;
        }
        // Late copies and flapping continue the last episode, so that its message is edited.
        let history = &lookup.history;
        let is_held =
            |alert: &&&Alert| history.held_until(&alert_key(alert), group.closed_at, self.context.at).is_some();
        let all_held = !group.stale && new.iter().all(is_held);
        (group.open, group.stale) = (true, false);
        // An episode also continues if a target was not sent all of it.
        if group.episode > 0 && (!is_finished || all_held) {
            group.reopened_revision = group.revision + 1;
            return false;
        }
        self.begin_episode(group, alerts);
        true
    }

    fn begin_episode(&self, group: &mut Group, alerts: &[&Alert]) {
        group.flapping = false;
        let repeated: BTreeSet<AlertKey> = alerts.iter().map(|alert| alert_key(alert)).collect();
        group.alerts.retain(|alert| repeated.contains(&alert.key));
        group.delivery_states.clear();
        group.fallbacks.clear();
        group.timeline.clear();
        group.dropped_timeline_entries = 0;
        group.peak_severity = Severity::Info;
        group.reminded_at = None;
        (group.acknowledged_at, group.suppression) = (None, None);
        group.subject.clear();
        group.episode += 1;
        group.opened_at = self.context.at;
    }

    /// Updates the group with the alerts of the webhook, and adds what changed to `changes`.
    fn merge(&self, group: &mut Group, alerts: &[&Alert], changes: &mut Changes) {
        let mut merge = Merge::new(group, self.context.at);
        for alert in alerts {
            let effect = self.effect(group, &merge.lookup, alert);
            let fired_before = merge.lookup.history.repeats(&alert.fingerprint).count > 0;
            let key = match effect {
                // The sender may have changed the start of the alert.
                Effect::End(index) => group.alerts[index].key.clone(),
                _ => alert_key(alert),
            };
            merge.apply(group, effect, alert);
            let change = match effect {
                Effect::Known(index) => {
                    changes.texts |= alert.status == Status::Firing && group.alerts[index].update(alert);
                    continue;
                }
                Effect::New if alert.status == Status::Firing && !fired_before => Change::Fired,
                Effect::New if alert.status == Status::Firing => Change::Refired,
                Effect::Refire(_) | Effect::Supersede(_) => Change::Refired,
                Effect::End(_) if self.received.is_inferred => Change::Gone,
                Effect::New | Effect::End(_) | Effect::EndUnseen(_) => Change::Resolved,
                Effect::Outdated => Change::Outdated,
                Effect::BeforeStart => Change::BeforeStart,
            };
            changes.alerts.entry(change).or_default().push(key);
        }
        changes.set_dropped(merge.finish(group, self.context.policy.bounds.alerts));
    }

    /// Counts the alerts that are missing, and raises the revision if anything changed.
    fn record_changes(&self, group: &mut Group, changes: &Changes) {
        let (at, webhook) = (self.context.at, self.received.webhook);
        let dropped = changes.alerts.get(&Change::Dropped).map_or(0, Vec::len);
        let missing = (webhook.truncated_alerts, dropped as u64);
        let counts_changed = (group.truncated_alerts, group.dropped_alerts) != missing;
        (group.truncated_alerts, group.dropped_alerts) = missing;
        merge::mark_absent(group, &merge::keys(&webhook.alerts), webhook.truncated_alerts == 0);
        // Alertmanager sends no alert that is silenced.
        let is_sent = !self.received.is_inferred && webhook.alerts.iter().any(|alert| alert.status == Status::Firing);
        let is_sent_again = is_sent && group.suppression.take().is_some();
        // A group that a dropped alert has opened again counts as changed once, not with every webhook.
        if changes.alert_state() || changes.opened || is_sent_again || group.reopened_revision > group.revision {
            group.record_state_change(at);
            changes.add_to_timeline(group, at, self.context.policy.bounds.timeline);
        } else if counts_changed || changes.texts {
            group.record_change(at);
        }
    }

    /// Updates what does not depend on single alerts: subject, sender, labels.
    fn update_details(&self, group: &mut Group, changes: &Changes) {
        let webhook = self.received.webhook;
        let severity = group.alerts.iter().map(|alert| alert.severity).max().unwrap_or_default();
        group.peak_severity = group.peak_severity.max(severity);
        if group.subject.is_empty() {
            group.subject = describe::subject(group);
        }
        group.last_webhook_at = self.context.at;
        if changes.alert_state() || changes.texts || group.source.is_empty() {
            group.delivery = self.received.delivery.clone();
        }
        self.received.source.clone_into(&mut group.source);
        group.receiver.clone_from(&webhook.receiver);
        group.labels.clone_from(&webhook.group_labels);
        group.external_url.clone_from(&webhook.external_url);
    }

    /// Closes the group if all its alerts have ended.
    fn close_if_resolved(&mut self, group: &mut Group, changes: &Changes) {
        if !group.open && !group.stale {
            return;
        }
        let firing = group.firing().count();
        if firing == 0 && group.truncated_alerts == 0 && !changes.dropped_firing {
            (group.open, group.stale) = (false, false);
            group.closed_at = Some(self.context.at);
            // The end counts as a change even if no alert changed, because the last webhook may have been truncated.
            if !changes.alert_state() {
                group.record_state_change(self.context.at);
            }
            let reason = "every alert of the group has ended";
            self.context.log.record(DecisionKind::Closed, reason).group(self.id).alerts([]);
        } else if self.received.webhook.status == Status::Resolved {
            let but = match group.truncated_alerts {
                0 => format!("the end of {firing} alerts was never received"),
                truncated => format!("the webhook leaves {truncated} alerts out"),
            };
            let reason = format!("the sender reports the group as resolved, but {but}");
            self.context.log.record(DecisionKind::KeptOpen, reason).group(self.id).alerts([]);
        }
    }

    fn log_changes(&mut self, group: &Group, changes: Changes) {
        let log = &mut self.context.log;
        if changes.opened {
            let reason = format!("episode {} begins: {}", group.episode, group.subject);
            log.record(DecisionKind::Opened, reason).group(self.id).alerts([]);
        }
        if changes.alerts.is_empty() {
            let reason = if changes.texts { "only annotations or values changed" } else { "nothing changed" };
            log.record(DecisionKind::Duplicate, reason).group(self.id).alerts([]);
        }
        for (change, keys) in changes.alerts {
            let (kind, reason) = change.decision();
            log.record(kind, reason).group(self.id).alerts(keys);
        }
    }
}

/// A new critical alert is sent at once, even if an earlier notification about the group waits for a retry.
fn retry_at_once_if_critical(group: &mut Group) {
    let is_new_critical =
        |alert: &TrackedAlert| alert.severity == Severity::Critical && alert.fired_revision == group.revision;
    if group.firing().any(is_new_critical) {
        for delivery in group.delivery_states.values_mut() {
            delivery.failures.count = 0;
            delivery.failures.not_before = Timestamp::default();
        }
    }
}
