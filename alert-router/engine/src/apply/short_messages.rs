//! Gives a short message its end. Otherwise the last word about a repaired pool would be its ring.

use std::collections::BTreeSet;

use crate::describe;
use crate::event::Outcome;
use crate::labels::identity::thing_id;
use crate::notification::{Kind, Notification, NotifiedGroup};
use crate::plan::retry;
use crate::state::group_parts::Episode;
use crate::state::short_message::{EndEdit, ShortMessage};
use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;

/// The most short messages that are remembered of one group. The oldest is forgotten.
const MAX_MESSAGES: usize = 64;
/// The most edits that wait for one target. The oldest is given up.
const MAX_EDITS: usize = 1000;

impl Group {
    /// Remembers a message that a target has accepted, if it is a short one that rings.
    pub(super) fn remember_short_message(
        &mut self,
        notification: &Notification,
        notified: &NotifiedGroup,
        id: &str,
    ) {
        if !notification.can.edit || notification.main_message || !notification.kind.is_new_alert()
        {
            return;
        }

        let names_all = notification.kind == Kind::Reminder || notified.news.is_empty();
        let [news, left_out] = [&notified.news, &notified.left_out].map(BTreeSet::from_iter);
        let is_named = |alert: &&TrackedAlert| {
            // It may have ended while the message was on its way.
            let has_fired = alert.fired_revision <= notified.revision
                && (alert.firing || alert.changed_at > notification.at);
            let is_shown = has_fired && !alert.is_inhibited() && !left_out.contains(&alert.key);
            news.contains(&alert.key) || (names_all && is_shown)
        };
        let named = self.alerts.iter().filter(is_named);
        let mut things = BTreeSet::from_iter(named.map(|alert| thing_id(&alert.labels)));

        let delivery = self.delivery_state_mut(&notification.attempt.target);
        let mut kept = vec![ShortMessage {
            id: id.to_owned(),
            things: things.clone(),
        }];
        // An older message needs no end if newer ones name all its alerts.
        for older in delivery.short_messages.drain(..).rev() {
            if !older.things.is_subset(&things) && kept.len() < MAX_MESSAGES {
                things.extend(&older.things);
                kept.push(older);
            }
        }
        kept.reverse();
        delivery.short_messages = kept;
    }

    /// A closed group with only the alerts that a message names; `None` while one of them fires.
    /// `things` has the id of each alert of this group.
    fn ended_part(&self, message: &ShortMessage, things: &[u64], at: Timestamp) -> Option<Group> {
        let is_named = |index: &usize| message.things.contains(&things[*index]);
        let named = (0..things.len()).filter(is_named);
        let named = Vec::from_iter(named.map(|index| &self.alerts[index]));
        if named.is_empty() || named.iter().any(|alert| alert.firing) {
            return None;
        }

        // Another replica of Prometheus may still see the fault.
        let replicas = BTreeSet::from_iter(named.iter().copied().filter_map(describe::replica_id));
        let mut firing = self.firing().filter_map(describe::replica_id);
        if firing.any(|id| replicas.contains(&id)) {
            return None;
        }

        Some(Group {
            alerts: named.into_iter().cloned().collect(),
            episode: Episode {
                closed_at: Some(at),
                notified_of_several_hosts: self.episode.notified_of_several_hosts,
                ..Episode::default()
            },
            ..Group::default()
        })
    }
}

impl State {
    /// Turns each short message of a group whose alerts have all ended into an edit.
    pub(super) fn queue_end_edits(&mut self, group: &mut Group) {
        // The main message shows an end first, so that every wait of an end applies here too.
        let mut targets = Vec::new();
        for (target, sent) in &group.delivery_states {
            if !sent.short_messages.is_empty() && sent.sent_revision >= group.revisions.state {
                targets.push(target.clone());
            }
        }
        if targets.is_empty() || group.alerts.iter().all(|alert| alert.firing) {
            return;
        }

        let at = self.last_event_at;
        let things = Vec::from_iter(group.alerts.iter().map(|alert| thing_id(&alert.labels)));
        for target in targets {
            let Some(target_state) = self.target_states.get_mut(&target) else {
                continue;
            };
            let delivery = group.delivery_state_mut(&target);
            let link = (delivery.main_message.as_ref()).and_then(|main| main.link.clone());
            let mut messages = std::mem::take(&mut delivery.short_messages);

            messages.retain(|message| {
                let Some(ended) = group.ended_part(message, &things, at) else {
                    return true;
                };
                if target_state.end_edits.len() == MAX_EDITS {
                    target_state.end_edits.pop_front();
                }
                target_state.end_edits.push_back(EndEdit {
                    id: message.id.clone(),
                    text: describe::end_text(&ended, at),
                    has_recovered: ended.has_recovered(),
                    main_message_link: link.clone(),
                    failures: 0,
                });
                false
            });
            group.delivery_state_mut(&target).short_messages = messages;
        }
    }

    /// Removes an edit that was attempted, unless its target has failed. An edit that the target
    /// refuses, or that fails between accepted messages, is not worth further attempts.
    pub(super) fn settle_end_edit(&mut self, notification: &Notification, outcome: &Outcome) {
        let Some(target) = self.target_states.get_mut(&notification.attempt.target) else {
            return;
        };
        let has_failed = matches!(outcome, Outcome::Retry { .. } | Outcome::Ambiguous { .. });
        let was_target_up = target.consecutive_failures == 0;

        target.end_edits.retain_mut(|edit| {
            if notification.edits.as_ref() != Some(&edit.id) {
                return true;
            }
            edit.failures += u32::from(was_target_up);
            has_failed && edit.failures <= retry::SUSPECT
        });
    }
}
