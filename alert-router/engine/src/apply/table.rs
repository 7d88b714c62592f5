//! The table of groups: keeps its index up to date, and bounds its size by deleting finished
//! groups.

use super::Context;
use crate::names::{GroupId, TargetName};
use crate::notification::NotifiedGroup;
use crate::plan;
use crate::policy::Policy;
use crate::state::{Group, Index, State};
use crate::time::Timestamp;

/// The most senders that are stored. Anyone with the token can invent names.
const MAX_SENDERS: usize = 64;

/// The most finished groups that are stored. They are needed to recognise late copies and repeated
/// firings.
const MAX_FINISHED: usize = 1000;
/// The most bytes of them. Each may have a history of thousands of firings.
const MAX_FINISHED_BYTES: usize = 4 << 20;

impl State {
    /// Rebuilds the index after a restart or a change of the policy.
    pub(crate) fn rebuild_index(&mut self, policy: &Policy) {
        self.index = Index::default();
        for (id, group) in self.groups.iter() {
            let unsent = self.unsent_targets(id, group, policy);
            self.index.add(id, group, &unsent);
        }
    }

    /// Takes a group out of the table, to be changed and put back with [`State::put_back`].
    pub(crate) fn take_out(&mut self, id: &GroupId) -> Option<Group> {
        let group = self.groups.remove(id)?;
        self.index.remove(id, &group);
        self.recorded.changed.insert(id.clone());
        Some(group)
    }

    /// Puts a group back. Of a finished group only the history of its alerts is kept.
    pub(crate) fn put_back(&mut self, policy: &Policy, id: GroupId, mut group: Group) {
        group.record_muted_ends();
        self.queue_end_edits(&mut group);
        let unsent = self.unsent_targets(&id, &group, policy);
        let finished = self.index.add(&id, &group, &unsent);
        if finished && !group.episode.stale {
            group.episode.last_end = group.end();
            group.alerts = Vec::new();
            group.timeline.entries = Vec::new();
            // Nothing is sent any more to a target that got nothing, such as one that was sent the
            // alert that explains these.
            let episode = group.episode.number;
            group
                .delivery_states
                .retain(|_, delivery| delivery.episode == episode && delivery.sent_revision > 0);
            group.history.0.shrink_to_fit();
        }
        self.recorded.changed.insert(id.clone());
        self.groups.insert(id, group);
        if finished && self.index.finished.len() > MAX_FINISHED {
            self.remove_oldest_finished();
        }
        if finished && self.groups.finished_bytes() > MAX_FINISHED_BYTES {
            self.remove_largest_finished();
        }
    }

    /// Changes a group and updates the index. Does nothing if the group does not exist.
    pub(super) fn update_group(
        &mut self,
        policy: &Policy,
        id: &GroupId,
        update: impl FnOnce(&mut Group),
    ) {
        if let Some(mut group) = self.take_out(id) {
            update(&mut group);
            self.put_back(policy, id.clone(), group);
        }
    }

    /// The targets that must still be sent something about a group, and when that may be. What is
    /// in flight may need an edit later.
    fn unsent_targets(
        &self,
        id: &GroupId,
        group: &Group,
        policy: &Policy,
    ) -> Vec<(TargetName, Timestamp)> {
        let ready_at = |target: &TargetName| {
            let target_state = self.target_states.get(target)?;
            if let Some(pending) =
                plan::pending_or_fallback(self, policy, group, target, self.last_event_at)
            {
                return Some(pending.ready_at);
            }
            let is_same = |notified: &NotifiedGroup| {
                notified.group == *id && notified.episode == group.episode.number
            };
            // The group must keep its alerts until the outcome of the attempt is known.
            if target_state.in_flight.as_ref()?.groups.iter().any(is_same) {
                return Some(Timestamp::default());
            }
            None
        };
        group
            .delivery_states
            .keys()
            .filter_map(|target| Some((target.clone(), ready_at(target)?)))
            .collect()
    }

    /// Whether a new group can be added, perhaps in the place of a finished one.
    pub(crate) fn has_room_for_group(&self, policy: &Policy) -> bool {
        !self.is_table_full(policy) || self.oldest_finished().is_some()
    }

    /// Removes the oldest finished group if the table is full.
    pub(super) fn make_room(&mut self, policy: &Policy) {
        if self.is_table_full(policy) {
            self.remove_oldest_finished();
        }
    }

    fn is_table_full(&self, policy: &Policy) -> bool {
        self.groups.len() - self.index.own_alerts.len() >= policy.bounds.groups
    }

    /// The group of a sender that has been finished for the longest time.
    fn oldest_finished(&self) -> Option<&GroupId> {
        self.index
            .finished
            .iter()
            .map(|(_, id)| id)
            .find(|id| !self.index.own_alerts.contains(id))
    }

    fn remove_oldest_finished(&mut self) {
        if let Some(id) = self.oldest_finished().cloned() {
            self.remove(&id);
        }
    }

    fn remove_largest_finished(&mut self) {
        let finished = self.index.finished.iter();
        let largest = finished
            .filter_map(|(_, id)| self.groups.get_key_value(id))
            .filter(|(_, group)| group.alerts.is_empty() && !group.is_own())
            .max_by_key(|(_, group)| group.bytes());
        if let Some(id) = largest.map(|(id, _)| id.clone()) {
            self.remove(&id);
        }
    }

    /// Removes a group and its aliases.
    pub(super) fn remove(&mut self, id: &GroupId) {
        self.aliases.retain(|_, known| known != id);
        self.take_out(id);
    }

    /// Records that a webhook of this sender arrived and could be parsed.
    pub(super) fn update_sender(&mut self, context: &mut Context<'_>, name: &str) {
        if self.senders.len() < MAX_SENDERS || self.senders.contains_key(name) {
            self.senders
                .entry(name.to_owned())
                .or_default()
                .last_webhook_at = context.at;
        }
        if !self.index.own_alerts.is_empty() {
            self.end_unreadable(context, name);
        }
    }
}
