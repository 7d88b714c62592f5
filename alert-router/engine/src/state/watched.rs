//! The messages whose reactions are read, and the silences that these have made.

use std::cmp::Reverse;

use super::history::alert_hash;
use super::{Group, State, TrackedAlert};
use crate::event::Suppression;
use crate::names::TargetName;
use crate::notification::{Kind, Notification};
use crate::reaction::{
    FiringId, Firings, NewReaction, OpenMessage, Reaction, ReactionSilence, WatchedMessage,
};
use crate::time::Timestamp;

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
            .rposition(|message| !message.is_main && message.silences.is_empty());
        all.remove(oldest_short.unwrap_or(MAX_WATCHED));
    }
}

impl TrackedAlert {
    pub(crate) fn firing_id(&self) -> FiringId {
        (alert_hash(&self.key.fingerprint), self.key.starts_at)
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

    /// The revision that a message shows, if it is the one that this router edits.
    pub(crate) fn revision_of(&self, message: &WatchedMessage) -> Option<u64> {
        let sent = self.delivery_state(&message.target)?;
        (sent.main_message.as_ref()?.id == message.id).then_some(sent.sent_revision)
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
            && group.is_some_and(|group| group.open && !group.is_notice())
    }

    /// The messages about open groups. Those to which a person is most likely to react come first.
    pub(crate) fn open_messages(&self, target: &TargetName, most: usize) -> Vec<OpenMessage> {
        if !self.reaction_targets.contains(target) {
            return Vec::new();
        }
        let mut all = Vec::new();
        for (id, group) in self.groups.iter().filter(|(_, group)| group.open) {
            let watched = group
                .watched
                .iter()
                .filter(|message| message.target == *target && !message.is_over);
            for (newer, message) in watched.enumerate() {
                let is_in_use = newer == 0 || message.is_main || !message.reactions.is_empty();
                all.push((
                    Reverse((is_in_use, group.severity(), &message.id)),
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
                confirmation: message.confirmation.clone().filter(|_| !message.is_main),
                group: id.clone(),
                shown_first: message.shown.clone(),
                shown: group
                    .revision_of(message)
                    .map_or_else(|| message.shown.clone(), |sent| group.firings_at(sent)),
            });
        open.collect()
    }

    /// The silences that a reaction asks for. Alertmanager does not have the router's own alerts,
    /// and a longer silence stays.
    pub(crate) fn silences_for(&self, new: &NewReaction, now: Timestamp) -> Vec<ReactionSilence> {
        let until = now.after(Reaction::SILENCE);
        let Some(group) = self.groups.get(&new.group) else {
            return Vec::new();
        };
        let has_longer =
            matches!(group.suppression, Some(Suppression::Silenced(end)) if end > until);
        if new.reaction != Reaction::Silence || group.is_own() || has_longer {
            return Vec::new();
        }
        let seen = group
            .firing()
            .filter(|alert| new.seen.contains(&alert.firing_id()));
        seen.map(|alert| ReactionSilence {
            labels: alert.labels.to_labels(),
            until,
            firing: alert.firing_id(),
        })
        .collect()
    }

    /// The id of a message, and those of its silences that must end. One that outlasted its alert
    /// would hide the next firing.
    pub(crate) fn spent_silences(
        &self,
        target: &TargetName,
        now: Timestamp,
    ) -> Option<(String, Vec<ReactionSilence>)> {
        let all = self
            .groups
            .values()
            .flat_map(|group| group.watched.iter().map(move |message| (group, message)));
        let mut with_silences =
            all.filter(|(_, message)| message.target == *target && !message.silences.is_empty());
        with_silences.find_map(|(group, message)| {
            let mut spent = message.silences.clone();
            if group.open && !message.is_over && message.reactions.contains(&Reaction::Silence) {
                let firing = group.firings_at(group.revision);
                spent.retain(|silence| silence.until <= now || !firing.contains(&silence.firing));
            }
            (!spent.is_empty()).then(|| (message.id.clone(), spent))
        })
    }
}
