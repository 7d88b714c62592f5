//! Another project's alert gets new labels when the pod of its exporter is replaced, and
//! Alertmanager may put it into another group. Here it stays one alert, with its first key and in
//! its first group. Each set of labels under which it is sent is a *copy*.

use std::collections::{BTreeMap, BTreeSet};

use super::{Context, ReceivedWebhook};
use crate::decision::DecisionKind;
use crate::labels::identity::Identity;
use crate::labels::packed::PackedLabels;
use crate::names::{AlertRef, GroupId, hash_number};
use crate::state::{Group, State, TrackedAlert};
use crate::webhook::evidence::Evidence;
use crate::webhook::{Alert, Status, Webhook};

/// The most groups in which the earlier copies of a webhook's alerts are looked for.
const MAX_GROUPS: usize = 64;
/// The most copies of an alert that fire at once, and the most alerts with one identity that a new
/// copy is compared with.
const MAX_COPIES: usize = 16;

/// A firing alert whose reporter can move.
#[derive(Clone, Copy)]
struct Known<'a> {
    id: &'a GroupId,
    group: &'a Group,
    alert: &'a TrackedAlert,
}

/// Such alerts by identity.
struct Movable<'a>(BTreeMap<Identity, Vec<Known<'a>>>);

impl<'a> Movable<'a> {
    fn new(groups: impl Iterator<Item = (&'a GroupId, &'a Group)>) -> Self {
        let mut all: BTreeMap<Identity, Vec<Known<'a>>> = BTreeMap::new();
        for (id, group) in groups.filter(|(_, group)| group.episode.open) {
            for alert in group.firing().filter(|alert| alert.evidence_id().is_none()) {
                if let Some(identity) = Identity::if_movable(&alert.labels) {
                    all.entry(identity)
                        .or_default()
                        .push(Known { id, group, alert });
                }
            }
        }
        // So many are no replicas of one exporter.
        all.retain(|_, same| same.len() <= MAX_COPIES);
        Self(all)
    }

    fn like(&self, sent: &Alert) -> &[Known<'a>] {
        identity(sent)
            .and_then(|identity| self.0.get(&identity))
            .map_or(&[], Vec::as_slice)
    }
}

impl Known<'_> {
    /// Whether it was sent with these labels before.
    fn has_copy(&self, sent: &Alert) -> bool {
        let id = copy_id(&(&sent.labels).into());
        self.alert.key.fingerprint == sent.fingerprint
            || copy_id(&self.alert.labels) == id
            || self
                .alert
                .copies()
                .is_some_and(|copies| copies.contains(&id))
    }

    /// Whether Alertmanager no longer sends it. It does not report the end of a silenced copy.
    fn is_unsent(&self) -> bool {
        self.alert.is_lost() || self.alert.absent || self.group.muting.suppression.is_some()
    }

    /// Whether a new copy may fire beside it. One pod with two addresses probes two things, and two
    /// sick replicas are two faults.
    fn may_overlap(&self, sent: &Alert) -> bool {
        let is_same_pod = sent
            .labels
            .get("pod")
            .is_some_and(|pod| self.alert.labels.get("pod") == Some(pod));
        Identity::is_of_state_metrics(&sent.labels)
            || !(is_same_pod || Identity::is_about_reporter(&sent.labels))
    }

    fn reference(&self) -> AlertRef {
        self.alert.reference(self.id)
    }
}

/// The copies of one known alert in a webhook.
#[derive(Default)]
struct Sent<'w> {
    copies: Vec<&'w Alert>,
    /// The earlier copies no longer count.
    replaces: bool,
}

impl State {
    /// Gives each alert of a webhook to its group: that of the webhook, or the one that has the
    /// alert from before its exporter's pod moved.
    pub(super) fn split_among_groups(
        &mut self,
        context: &mut Context<'_>,
        received: &ReceivedWebhook<'_>,
        alerts: &[&Alert],
    ) {
        let own = self.find_group(context, received, alerts);
        let mut moved = BTreeMap::new();
        // The events of an earlier release are replayed into the groups that it made.
        if self.behaviour.names_warnings() && alerts.iter().any(|alert| identity(alert).is_some()) {
            moved = self.find_moved(received, &own, alerts);
        }
        if moved.is_empty() {
            return self.merge_unless_outdated(context, received, alerts, &own);
        }
        let taken: BTreeSet<&String> = moved
            .values()
            .flat_map(|sent| &sent.copies)
            .map(|copy| &copy.fingerprint)
            .collect();
        let others = alerts
            .iter()
            .filter(|alert| !taken.contains(&alert.fingerprint));
        let mut parts = BTreeMap::from([(
            own,
            others.map(|alert| (*alert).clone()).collect::<Vec<Alert>>(),
        )]);
        for id in moved
            .keys()
            .map(|known| &known.group)
            .collect::<BTreeSet<_>>()
        {
            parts
                .entry(id.clone())
                .or_default()
                .extend(self.follow(context, id, &moved));
        }
        let frame = Webhook {
            alerts: Vec::new(),
            ..received.webhook.clone()
        };
        for (id, alerts) in parts.into_iter().filter(|(_, alerts)| !alerts.is_empty()) {
            let webhook = &Webhook {
                alerts,
                ..frame.clone()
            };
            self.merge_unless_outdated(
                context,
                &ReceivedWebhook {
                    webhook,
                    ..*received
                },
                &Vec::from_iter(&webhook.alerts),
                &id,
            );
        }
        if let Some(sender) = self.senders.get_mut(received.sender) {
            moved
                .values()
                .flat_map(|sent| &sent.copies)
                .for_each(|copy| sender.ended.record_copy(copy));
        }
    }

    /// The alerts that have moved, now or earlier, with their copies in the webhook.
    fn find_moved<'w>(
        &self,
        received: &ReceivedWebhook<'_>,
        own: &GroupId,
        alerts: &[&'w Alert],
    ) -> BTreeMap<AlertRef, Sent<'w>> {
        let similar = self.index.similar(
            received.sender,
            &received.webhook.receiver,
            &received.webhook.group_labels,
        );
        let ids = std::iter::once(own).chain(similar.filter(|id| *id != own).take(MAX_GROUPS));
        let movable = Movable::new(ids.filter_map(|id| self.groups.get_key_value(id)));
        let mut found: BTreeMap<AlertRef, (Known<'_>, Sent<'w>)> = BTreeMap::new();
        let mut new = Vec::new();
        for sent in alerts {
            let same = movable.like(sent);
            match same.iter().find(|known| known.has_copy(sent)) {
                Some(known) => found
                    .entry(known.reference())
                    .or_insert((*known, Sent::default()))
                    .1
                    .copies
                    .push(sent),
                None => new.push((*sent, same)),
            }
        }
        for (sent, same) in new {
            let is_vacant = |known: &&Known<'_>| match found.get(&known.reference()) {
                Some((_, sent)) => sent
                    .copies
                    .iter()
                    .all(|copy| copy.status == Status::Resolved),
                None => known.is_unsent(),
            };
            let vacant = same.iter().find(is_vacant);
            if let Some(known) =
                vacant.or_else(|| same.iter().find(|known| known.may_overlap(sent)))
            {
                let (_, all) = found
                    .entry(known.reference())
                    .or_insert((*known, Sent::default()));
                all.copies.push(sent);
                all.replaces |= known.is_unsent() && sent.status == Status::Firing;
            }
        }
        found.retain(|_, (known, sent)| {
            known.alert.copies().is_some()
                || sent
                    .copies
                    .iter()
                    .any(|copy| copy.fingerprint != known.alert.key.fingerprint)
        });
        found
            .into_iter()
            .map(|(known, (_, sent))| (known, sent))
            .collect()
    }

    /// Notes the copies of the alerts of one group. Returns those alerts as they would have been
    /// sent without a move.
    fn follow(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        moved: &BTreeMap<AlertRef, Sent<'_>>,
    ) -> Vec<Alert> {
        let mut alerts = Vec::new();
        let mut keys = Vec::new();
        self.update_group(context.policy, id, |group| {
            for known in group.alerts.iter_mut().filter(|alert| alert.firing) {
                if let Some(sent) = moved.get(&known.reference(id)) {
                    alerts.extend(known.follow(sent));
                    keys.push(known.key.clone());
                }
            }
        });
        let reason = "it is the same alert, whichever pod reports it";
        context
            .log
            .record(DecisionKind::Adopted, reason)
            .group(id)
            .alerts(keys);
        alerts
    }

    /// See [`crate::Engine::first_fingerprints`].
    pub(crate) fn first_fingerprints(&self, listed: &[(Alert, bool)]) -> BTreeMap<String, String> {
        let movable = Movable::new(self.groups.iter());
        let first = |(alert, is_muted): &(Alert, bool)| {
            let same = movable.like(alert);
            let known = match same.iter().find(|known| known.has_copy(alert)) {
                Some(known) => known,
                // No webhook tells of the move of a muted alert, so its identity must do.
                None if *is_muted => same.first()?,
                None => return None,
            };
            Some((
                alert.fingerprint.clone(),
                known.alert.key.fingerprint.clone(),
            ))
        };
        listed.iter().filter_map(first).collect()
    }
}

impl TrackedAlert {
    /// `None` until it has moved.
    pub(crate) fn copies(&self) -> Option<&Vec<u64>> {
        self.certainty().copies.as_ref()
    }

    /// Takes the labels of the newest copy. Returns `None` if one copy has ended and another still
    /// fires.
    fn follow(&mut self, sent: &Sent<'_>) -> Option<Alert> {
        let mut copies = match self.copies() {
            _ if sent.replaces || self.is_lost() => Vec::new(),
            Some(copies) => copies.clone(),
            None => vec![copy_id(&self.labels)],
        };
        for copy in &sent.copies {
            let id = copy_id(&(&copy.labels).into());
            copies.retain(|known| *known != id);
            if copy.status == Status::Firing {
                copies.push(id);
            }
        }
        copies.drain(..copies.len().saturating_sub(MAX_COPIES));
        let has_ended = copies.is_empty();
        self.certainty_mut().copies = Some(copies);
        let telling = sent
            .copies
            .iter()
            .filter(|copy| has_ended || copy.status == Status::Firing);
        let newest = *telling.max_by_key(|copy| copy.starts_at)?;
        self.labels = (&newest.labels).into();
        Some(Alert {
            fingerprint: self.key.fingerprint.clone(),
            starts_at: self.senders_start(),
            ..newest.clone()
        })
    }
}

/// The rules of this project keep the labels of an alert themselves.
fn identity(sent: &Alert) -> Option<Identity> {
    if Evidence::of(sent).is_some() {
        return None;
    }
    Identity::if_movable(&(&sent.labels).into())
}

fn copy_id(labels: &PackedLabels) -> u64 {
    hash_number(labels.iter().flat_map(|(name, value)| [name, value]))
}
