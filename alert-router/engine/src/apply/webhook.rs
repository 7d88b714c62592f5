//! Processes a webhook: notes its sender and finds its group.

use std::collections::BTreeSet;

use super::changes::Change;
use super::group_update::GroupUpdate;
use super::merge::{self};
use super::resolution::by_webhook::{Reader, Reading};
use super::{Context, ReceivedWebhook};
use crate::chain::is_our_watchdog;
use crate::decision::DecisionKind;
use crate::names::{AlertKey, GroupId, hash};
use crate::policy::Policy;
use crate::state::history::firing_id;
use crate::state::tracked_alert::alert_key;
use crate::state::{Group, OWN_SENDER, State};
use crate::time::Timestamp;
use crate::traits::AlertKind;
use crate::webhook::evidence::Report;
use crate::webhook::{Alert, Status, Webhook};

/// The alert that always fires, to show that alerts are delivered.
pub(crate) const WATCHDOG: &str = "Watchdog";
/// The beginning of the group key of a webhook that the router has made from Alertmanager's API.
/// Its receiver may be a guess.
const FROM_API: &str = "api:";
/// The most groups with the same labels that are compared with a new one. Without group labels a
/// sender may have many.
const MAX_COMPARED: usize = 16;
/// The most aliases that are stored.
const MAX_ALIASES: usize = 1024;

impl State {
    /// Records the sender and the Watchdog alert of a webhook, and applies its other alerts.
    pub(crate) fn apply_webhook(
        &mut self,
        context: &mut Context<'_>,
        received: &ReceivedWebhook<'_>,
    ) {
        self.update_sender(context, received.sender);
        let is_named = |alert: &Alert, name| {
            alert
                .labels
                .get("alertname")
                .is_some_and(|alertname| alertname == name)
        };
        let (watchdogs, mut alerts): (Vec<_>, Vec<_>) = received
            .webhook
            .alerts
            .iter()
            .partition(|alert| is_named(alert, WATCHDOG));
        for watchdog in &watchdogs {
            self.read_watchdog(context, received.sender, watchdog);
        }
        let firing: Vec<&Alert> = watchdogs
            .iter()
            .copied()
            .filter(|alert| alert.status == Status::Firing)
            .collect();
        if !firing.is_empty() {
            self.record_watchdog_arrival(context, received.sender);
            self.check_rules(context, received.sender, &firing);
        }
        self.end_sender_down(context, received.sender);
        self.record_receiver(received);
        self.record_way(received, &firing, context.at);
        alerts.retain(|alert| {
            let name = alert.labels.get("alertname");
            !name.is_some_and(|name| AlertKind::ForNobody.includes(name))
        });
        let has_alerts = !alerts.is_empty();
        self.merge_where_open(context, received, &mut alerts);
        self.drop_by_routes(context, received, &mut alerts);
        if !alerts.is_empty() {
            self.split_among_groups(context, received, &alerts);
        } else if watchdogs.is_empty() && !has_alerts {
            context.log.record(
                DecisionKind::Ignored,
                "the webhook contains no alert for a person",
            );
        }
    }

    /// Takes out the alerts that a route drops. One that fired before the route was written stays,
    /// so that its message ends properly.
    fn drop_by_routes(
        &mut self,
        context: &mut Context<'_>,
        received: &ReceivedWebhook<'_>,
        alerts: &mut Vec<&Alert>,
    ) {
        let policy = context.policy;
        if received.sender == OWN_SENDER || !alerts.iter().any(|alert| policy.drops(&alert.labels))
        {
            return;
        }
        let id = self.find_group(context, received, alerts);
        let open = self.groups.get(&id).into_iter().flat_map(Group::firing);
        let open: BTreeSet<&str> = open.map(|alert| &*alert.key.fingerprint).collect();
        let is_dropped = |alert: &mut &Alert| {
            !open.contains(alert.fingerprint.as_str()) && policy.drops(&alert.labels)
        };
        let dropped: Vec<&Alert> = alerts.extract_if(.., is_dropped).collect();
        if let Some(first) = dropped.first() {
            let reason = if policy.tells_itself(&first.labels) {
                "the router tells that by itself"
            } else {
                "a route drops it"
            };
            context
                .log
                .record(DecisionKind::Unrouted, reason)
                .group(&id)
                .alerts(merge::keys(dropped.iter().copied()));
        }
    }

    /// Merges the alerts of one group into it, apart from those that were resolved here already or
    /// before the router's first start.
    pub(super) fn merge_unless_outdated(
        &mut self,
        context: &mut Context<'_>,
        received: &ReceivedWebhook<'_>,
        alerts: &[&Alert],
        id: &GroupId,
    ) {
        let first_event_at = self.first_event_at.unwrap_or(context.at);
        let readings = if self.behaviour.knows_unknown() {
            self.read_evidence(context, received.sender, alerts, id)
        } else {
            Vec::new()
        };
        // Only a complete webhook closes a group whose last one has left alerts out.
        let is_cut = |group: &Group| group.missing.truncated > 0;
        if self.behaviour.knows_unknown()
            && readings.is_empty()
            && !self.groups.get(id).is_some_and(is_cut)
        {
            let decision = context
                .log
                .record(DecisionKind::Ignored, "the alert has ended here already")
                .group(id);
            return decision.alerts(merge::keys(alerts.iter().copied()));
        }
        let merged: Vec<&Alert> = readings
            .iter()
            .map(|reading| reading.merged.as_ref())
            .collect();
        let alerts = if self.behaviour.knows_unknown() {
            &merged
        } else {
            alerts
        };
        if !self.groups.contains_key(id) {
            let ended_before_start = |alert: &&Alert| {
                alert.status == Status::Resolved && alert.starts_at < first_event_at
            };
            if alerts.iter().all(ended_before_start) && received.webhook.truncated_alerts == 0 {
                let (kind, reason) = Change::BeforeStart.decision();
                let decision = context.log.record(kind, reason).group(id);
                return decision.alerts(merge::keys(alerts.iter().copied()));
            }
            self.make_room(context.policy);
        }
        self.merge_and_review(context, received, alerts, &readings, id);
    }

    /// Reads what the alerts of a webhook prove. Those that are known to be over are left out.
    fn read_evidence<'a>(
        &mut self,
        context: &Context<'_>,
        sender: &str,
        alerts: &[&'a Alert],
        id: &GroupId,
    ) -> Vec<Reading<'a>> {
        let watchdogs = self.watchdogs(context, sender);
        let reader = Reader::new(self, id, &watchdogs, context.at);
        let ended = self.senders.get(sender).map(|sender| &sender.ended);
        let readings: Vec<Reading<'a>> = alerts
            .iter()
            .filter_map(|alert| reader.read(alert, ended))
            .collect();
        if let Some(sender) = self.senders.get_mut(sender) {
            let firing = readings
                .iter()
                .filter(|reading| reading.merged.status == Status::Firing);
            firing.for_each(|reading| sender.ended.forget(&reading.merged.fingerprint));
        }
        readings
    }

    /// Merges alerts into their group, which may be new. Then reviews what depends on them: the
    /// inhibitions, the causes of missing data, and the alerts that are in doubt.
    fn merge_and_review(
        &mut self,
        context: &mut Context<'_>,
        received: &ReceivedWebhook<'_>,
        alerts: &[&Alert],
        readings: &[Reading<'_>],
        id: &GroupId,
    ) {
        let first_event_at = self.first_event_at.unwrap_or(context.at);
        let is_finished = self
            .groups
            .get(id)
            .is_none_or(|group| self.index.is_finished(id, group));
        let mut group = self.take_out(id).unwrap_or_default();
        let at = context.at;
        // A group that was not open has no alert that inhibits others.
        let revision_before = if group.episode.open {
            group.revisions.latest
        } else {
            0
        };
        let unknown_before = group.unknown().count();
        let held_before = group.muting.maintenance_until;
        GroupUpdate {
            context,
            received,
            id,
            first_event_at,
            holds_returns: self.behaviour.holds_returns(),
            readings,
        }
        .run(&mut group, alerts, is_finished);
        let ended = alerts
            .iter()
            .filter(|alert| alert.status == Status::Resolved);
        let ended: Vec<AlertKey> = ended.map(|alert| alert_key(alert)).collect();
        // The events of a release that believed every end are replayed.
        if self.behaviour.knows_unknown() {
            self.record_ends(context, &group, &ended.iter().collect(), false);
        }
        if group.episode.open {
            let maintenance = self.maintenance_of(&group, context.policy, at);
            group.set_maintenance(maintenance);
        }
        let needs_review =
            group.review_at.is_some() || group.firing().any(|alert| alert.doubt().is_some());
        let unknown = group.unknown().count();
        let held = group.muting.maintenance_until;
        self.put_back(context.policy, id.clone(), group);
        self.update_inhibitions(context, [id], revision_before);
        if held > held_before {
            self.review_inhibited_by(context, id);
        }
        if unknown != unknown_before {
            self.update_causes(context, std::slice::from_ref(id));
        }
        if needs_review {
            self.review(context, std::slice::from_ref(id));
        }
    }

    /// Whether the group of a webhook is known, or there is room for a new one.
    pub(crate) fn has_place(&self, sender: &str, webhook: &Webhook, policy: &Policy) -> bool {
        self.has_room_for_group(policy)
            || self
                .known_group(sender, webhook, &webhook.alerts.iter().collect::<Vec<_>>())
                .is_some()
    }

    /// The group with the key of a webhook.
    pub(crate) fn group_by_key(&self, sender: &str, webhook: &Webhook) -> Option<&Group> {
        Some(self.group_or_alias(&group_id(sender, webhook))?.1)
    }

    /// The groups in which the alerts of a webhook may be known.
    pub(crate) fn groups_like(&self, sender: &str, webhook: &Webhook) -> Vec<&Group> {
        self.index
            .similar(sender, &webhook.receiver, &webhook.group_labels)
            .take(MAX_COMPARED)
            .filter_map(|id| self.groups.get(id))
            .chain(self.group_by_key(sender, webhook))
            .collect()
    }

    /// The id of the webhook's group. If the sender's routes were edited, a known group has a new
    /// group key, which is then stored as an alias.
    pub(super) fn find_group(
        &mut self,
        context: &mut Context<'_>,
        received: &ReceivedWebhook<'_>,
        alerts: &[&Alert],
    ) -> GroupId {
        let id = group_id(received.sender, received.webhook);
        let Some(known) = self.known_group(received.sender, received.webhook, alerts) else {
            return id;
        };
        if id != known && !self.aliases.contains_key(&id) {
            let reason = format!(
                "the group key is new, but labels and an alert are known: {}",
                received.webhook.group_key
            );
            context
                .log
                .record(DecisionKind::Adopted, reason)
                .group(&known);
            if self.aliases.len() >= MAX_ALIASES {
                self.aliases.pop_first();
            }
            self.aliases.insert(id, known.clone());
        }
        known
    }

    /// The known group that a webhook is about: the one with its group key, or one with the same
    /// labels and a common alert.
    pub(super) fn known_group(
        &self,
        sender: &str,
        webhook: &Webhook,
        alerts: &[&Alert],
    ) -> Option<GroupId> {
        let id = group_id(sender, webhook);
        let by_key = self.group_or_alias(&id);
        if let Some((id, group)) = by_key
            && group.episode.open
        {
            return Some(id.clone());
        }
        // The alert may be open in a group that was made from Alertmanager's API.
        let fingerprints: BTreeSet<&str> = alerts.iter().map(|alert| &*alert.fingerprint).collect();
        let has_common_alert = |group: &Group| {
            group
                .firing()
                .any(|known| fingerprints.contains(&*known.key.fingerprint))
        };
        let same_labels = self
            .index
            .with_labels(sender, &webhook.receiver, &webhook.group_labels);
        let same_labels = Vec::from_iter(same_labels.take(MAX_COMPARED));
        let is_same = |id: &&GroupId| {
            self.groups
                .get(id)
                .is_some_and(|group| group.episode.open && has_common_alert(group))
        };
        if let Some(open) = same_labels.iter().copied().find(is_same) {
            return Some(open.clone());
        }

        // A firing that was closed may return by the API, which does not know the group key.
        let firings = BTreeSet::from_iter(alerts.iter().map(|one| firing_id(&alert_key(one))));
        let has_had_it = |id: &&GroupId| {
            let mut earlier = self.groups.get(id).into_iter().flat_map(Group::firings);
            earlier.any(|firing| firings.contains(&firing))
        };
        let by_key = by_key.map(|(id, _)| id);
        if !webhook.group_key.starts_with(FROM_API) {
            return by_key.cloned();
        }
        let closed = by_key.into_iter().chain(same_labels).find(has_had_it);
        closed.or(by_key).cloned()
    }

    fn record_receiver(&mut self, received: &ReceivedWebhook<'_>) {
        let is_sent = !received.webhook.group_key.starts_with(FROM_API);
        if is_sent && let Some(sender) = self.senders.get_mut(received.sender) {
            sender.record_receiver(&received.webhook.receiver);
        }
    }

    /// Records whether alerts are fetched, or come by webhook.
    fn record_way(&mut self, received: &ReceivedWebhook<'_>, watchdogs: &[&Alert], at: Timestamp) {
        let Some(sender) = self.senders.get_mut(received.sender) else {
            return;
        };
        let is_fetched = received.webhook.is_fetched();
        if is_fetched {
            sender.fetching.get_or_insert_default();
        }
        if let Some(fetching) = &mut sender.fetching
            && watchdogs.iter().any(|alert| is_our_watchdog(alert))
        {
            fetching.record_watchdog(is_fetched, at);
        }
    }

    /// Records whether the Prometheus of a Watchdog alert runs, and applies what that says about
    /// other alerts.
    fn read_watchdog(&mut self, context: &mut Context<'_>, sender: &str, watchdog: &Alert) {
        let Some(state) = self.senders.get_mut(sender) else {
            return;
        };
        let report = Report::of(watchdog);
        if let Some(watchdog) =
            state.record_watchdog(watchdog, report.as_ref(), context.policy, context.at)
        {
            self.apply_report(context, sender, &watchdog, report.as_ref());
        }
    }

    fn record_watchdog_arrival(&mut self, context: &mut Context<'_>, sender: &str) {
        context.log.record(
            DecisionKind::Heartbeat,
            format!("the Watchdog alert of {sender} arrived"),
        );
        if let Some(sender) = self.senders.get_mut(sender) {
            sender.record_watchdog_arrival(context.at, context.policy);
        }
    }
}

fn group_id(sender: &str, webhook: &Webhook) -> GroupId {
    GroupId(hash([sender, &webhook.receiver, &webhook.group_key]))
}
