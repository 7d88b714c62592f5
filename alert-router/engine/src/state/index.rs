//! An index of the groups, so that no event has to look at all of them. It is derived from the
//! groups and not saved.

use std::collections::{BTreeMap, BTreeSet};

use super::Group;
use crate::labels::identity::may_change;
use crate::names::{GroupId, TargetName, hash_number};
use crate::time::Timestamp;
use crate::webhook::Labels;

/// The ids of the groups, by what has to be done about them.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Index {
    /// Groups about which a target must still be sent something.
    pub(crate) unsent: BTreeMap<TargetName, Unsent>,
    /// Open groups, by the time of their last webhook.
    pub(crate) firing: BTreeSet<(Timestamp, GroupId)>,
    /// Closed groups about which a target must still be sent something, by their end.
    pub(crate) closed_unsent: BTreeSet<(Timestamp, GroupId)>,
    /// Closed groups about which every target was sent everything, by their last change.
    pub(crate) finished: BTreeSet<(Timestamp, GroupId)>,
    /// Groups with alerts in doubt, by the time of their next review.
    pub(crate) reviews: BTreeSet<(Timestamp, GroupId)>,
    /// All groups, by a hash of sender, receiver and labels.
    pub(crate) by_labels: BTreeSet<(u64, GroupId)>,
    /// Open groups, by the same hash without the labels that change when a pod moves.
    by_lasting_labels: BTreeSet<(u64, GroupId)>,
    /// Groups of the router's own alerts. They do not count towards the limit of groups.
    pub(crate) own_alerts: BTreeSet<GroupId>,
}

/// The groups about which one target must still be sent something.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Unsent {
    /// When it may be sent.
    ready_at: BTreeMap<GroupId, Timestamp>,
    in_order: BTreeSet<(Timestamp, GroupId)>,
}

impl Unsent {
    fn add(&mut self, id: &GroupId, ready_at: Timestamp) {
        self.ready_at.insert(id.clone(), ready_at);
        self.in_order.insert((ready_at, id.clone()));
    }

    fn remove(&mut self, id: &GroupId) {
        if let Some((id, ready_at)) = self.ready_at.remove_entry(id) {
            self.in_order.remove(&(ready_at, id));
        }
    }

    pub(crate) fn contains(&self, id: &GroupId) -> bool {
        self.ready_at.contains_key(id)
    }

    /// All groups, by the time at which something about them may be sent.
    pub(crate) fn in_order(&self) -> impl Iterator<Item = (Timestamp, &GroupId)> {
        self.in_order.iter().map(|(ready_at, id)| (*ready_at, id))
    }
}

impl Index {
    /// Adds a group. `unsent` contains the targets that must still be sent something, and when that
    /// may be. Returns whether the group is finished.
    pub(crate) fn add(
        &mut self,
        id: &GroupId,
        group: &Group,
        unsent: &[(TargetName, Timestamp)],
    ) -> bool {
        if group.is_own() {
            self.own_alerts.insert(id.clone());
        }
        self.reviews
            .extend(group.review_at.map(|at| (at, id.clone())));
        let all_sent = unsent.is_empty();
        for (target, ready_at) in unsent {
            self.unsent
                .entry(target.clone())
                .or_default()
                .add(id, *ready_at);
        }
        self.by_labels.insert((
            labels_hash(
                &group.origin.sender,
                &group.origin.receiver,
                &group.origin.labels,
            ),
            id.clone(),
        ));
        if group.episode.open {
            self.by_lasting_labels.insert((
                lasting_hash(
                    &group.origin.sender,
                    &group.origin.receiver,
                    &group.origin.labels,
                ),
                id.clone(),
            ));
        }
        match (group.episode.open, all_sent) {
            // The router's own alerts are not repeated, so they cannot become stale.
            (true, _) if group.is_own() => false,
            (true, _) => self
                .firing
                .insert((group.origin.last_webhook_at, id.clone())),
            (false, false) => self.closed_unsent.insert((closed_at(group), id.clone())),
            (false, true) => self
                .finished
                .insert((group.revisions.changed_at, id.clone())),
        };
        !group.episode.open && all_sent
    }

    /// Whether a group is closed, and every target was sent everything about it.
    pub(crate) fn is_finished(&self, id: &GroupId, group: &Group) -> bool {
        self.finished
            .contains(&(group.revisions.changed_at, id.clone()))
    }

    /// Removes a group, which must not have changed since it was added.
    pub(crate) fn remove(&mut self, id: &GroupId, group: &Group) {
        for target in group.delivery_states.keys() {
            if let Some(groups) = self.unsent.get_mut(target) {
                groups.remove(id);
            }
        }
        self.own_alerts.remove(id);
        if let Some(at) = group.review_at {
            self.reviews.remove(&(at, id.clone()));
        }
        self.by_labels.remove(&(
            labels_hash(
                &group.origin.sender,
                &group.origin.receiver,
                &group.origin.labels,
            ),
            id.clone(),
        ));
        self.by_lasting_labels.remove(&(
            lasting_hash(
                &group.origin.sender,
                &group.origin.receiver,
                &group.origin.labels,
            ),
            id.clone(),
        ));
        self.firing
            .remove(&(group.origin.last_webhook_at, id.clone()));
        self.closed_unsent.remove(&(closed_at(group), id.clone()));
        self.finished
            .remove(&(group.revisions.changed_at, id.clone()));
    }

    /// The groups of a sender with this receiver and these labels.
    pub(crate) fn with_labels(
        &self,
        sender: &str,
        receiver: &str,
        labels: &Labels,
    ) -> impl Iterator<Item = &GroupId> {
        with_hash(&self.by_labels, labels_hash(sender, receiver, labels))
    }

    /// The open groups whose labels differ from these at most in those that change when a pod
    /// moves.
    pub(crate) fn similar(
        &self,
        sender: &str,
        receiver: &str,
        labels: &Labels,
    ) -> impl Iterator<Item = &GroupId> {
        with_hash(
            &self.by_lasting_labels,
            lasting_hash(sender, receiver, labels),
        )
    }
}

fn with_hash(groups: &BTreeSet<(u64, GroupId)>, hash: u64) -> impl Iterator<Item = &GroupId> {
    groups
        .range((hash, GroupId(String::new()))..)
        .take_while(move |(found, _)| *found == hash)
        .map(|(_, id)| id)
}

fn closed_at(group: &Group) -> Timestamp {
    group
        .episode
        .closed_at
        .unwrap_or(group.revisions.changed_at)
}

fn labels_hash(sender: &str, receiver: &str, labels: &Labels) -> u64 {
    let pairs = labels
        .iter()
        .flat_map(|(name, value)| [name.as_str(), value.as_str()]);
    hash_number([sender, receiver].into_iter().chain(pairs))
}

fn lasting_hash(sender: &str, receiver: &str, labels: &Labels) -> u64 {
    let lasting = labels.iter().filter(|(name, _)| !may_change(name));
    hash_number(
        [sender, receiver]
            .into_iter()
            .chain(lasting.flat_map(|(name, value)| [name.as_str(), value.as_str()])),
    )
}
