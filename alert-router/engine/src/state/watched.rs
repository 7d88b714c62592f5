//! The messages whose reactions are read.

use std::cmp::Reverse;

use super::history::firing_id;
use super::{Group, State, TrackedAlert};
use crate::names::TargetName;
use crate::notification::{Kind, Notification};
use crate::reaction::{FiringId, Firings, OpenMessage, WatchedMessage};

/// The most messages of a group that are kept: its main message and the reminders of a day.
const MAX_WATCHED: usize = 7;

/// Adds a message, or replaces an older copy of it. Two routers that add the same messages in any
/// order keep the same.
pub(crate) fn insert(all: &mut Vec<WatchedMessage>, new: &WatchedMessage) {
    if all
        .iter()
        .any(|known| known.id == new.id && known.version >= new.version)
    {
        return;
    }
    all.retain(|known| known.id != new.id);
    all.push(new.clone());
    // The newest come first: ids are numbers that rise with time.
    all.sort_by(|one, other| (other.id.len(), &other.id).cmp(&(one.id.len(), &one.id)));
    if all.len() > MAX_WATCHED {
        let oldest_short = all
            .iter()
            .rposition(|message| !message.is_main && message.mute.is_none());
        all.remove(oldest_short.unwrap_or(MAX_WATCHED));
    }
}

impl TrackedAlert {
    pub(crate) fn firing_id(&self) -> FiringId {
        firing_id(&self.key)
    }
}

impl Group {
    /// The alerts that fire, and did so at this revision.
    pub(crate) fn firings_at(&self, revision: u64) -> Firings {
        self.firing()
            .filter(|alert| alert.fired_revision <= revision)
            .map(TrackedAlert::firing_id)
            .collect()
    }

    /// Whether a reaction to one of its messages can change anything.
    fn takes_reactions(&self) -> bool {
        self.episode.open || self.mutes().next().is_some() || self.has_returned()
    }

    /// The revision that a message shows, if it is the one that this router edits.
    pub(crate) fn revision_of(&self, message: &WatchedMessage) -> Option<u64> {
        let sent = self.delivery_state(&message.target)?;
        if sent.main_message.as_ref()?.id != message.id {
            return None;
        }
        Some(sent.sent_revision)
    }
}

impl State {
    /// Whether people can react to the message of a notification. A digest is about too much for
    /// that.
    pub(crate) fn takes_reactions(&self, notification: &Notification) -> bool {
        let group = notification
            .groups
            .first()
            .and_then(|notified| self.groups.get(&notified.group));
        self.reaction_targets.contains(&notification.attempt.target)
            && !matches!(notification.kind, Kind::Digest(_))
            && group.is_some_and(|group| group.takes_reactions() && !group.is_notice())
    }

    /// The messages that take reactions. Those to which a person is most likely to react come
    /// first.
    pub(crate) fn open_messages(&self, target: &TargetName, most: usize) -> Vec<OpenMessage> {
        if !self.reaction_targets.contains(target) {
            return Vec::new();
        }
        let mut all = Vec::new();
        for (id, group) in self.groups.iter() {
            if group.watched.is_empty() || !group.takes_reactions() {
                continue;
            }
            let watched = group
                .watched
                .iter()
                .filter(|message| message.target == *target && !message.is_over);
            for (newer, message) in watched.enumerate() {
                let is_in_use = newer == 0 || message.is_main || !message.reactions.is_empty();
                all.push((
                    Reverse((is_in_use, group.episode.open, group.severity(), &message.id)),
                    id,
                    group,
                    message,
                ));
            }
        }
        all.sort_by_key(|(rank, ..)| *rank);
        let open = all
            .into_iter()
            .take(most)
            .map(|(_, id, group, message)| OpenMessage {
                id: message.id.clone(),
                reactions: message.reactions.clone(),
                // The engine edits a main message itself.
                confirmation: if message.is_main {
                    None
                } else {
                    message.confirmation.clone()
                },
                group: id.clone(),
                shown_first: message.shown.clone(),
                shown: group
                    .revision_of(message)
                    .map_or_else(|| message.shown.clone(), |sent| group.firings_at(sent)),
            });
        open.collect()
    }
}
