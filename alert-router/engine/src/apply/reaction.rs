//! A person has reacted to a message or pressed the button 🔕, or has taken that back.

use std::time::Duration;

use super::Context;
use crate::decision::DecisionKind;
use crate::hold::rules::ACKNOWLEDGED;
use crate::names::{GroupId, TargetName};
use crate::notification::{Kind, Notification, NotifiedGroup};
use crate::partner_news::next_version;
use crate::reaction::{
    Firings, HINT, NewReaction, Reaction, ReactionChange, ReactionSilence, WatchedMessage,
};
use crate::state::{Group, State, TrackedAlert, watched};
use crate::text::day_and_time;
use crate::time::Timestamp;

/// The longest time for which a 🔕 holds.
const LONGEST_MUTE: Duration = Duration::from_secs(14 * 24 * 3600);

impl State {
    /// Applies of which targets the reactions are read.
    pub(super) fn set_reaction_targets(
        &mut self,
        context: &mut Context<'_>,
        targets: &[TargetName],
    ) {
        self.reaction_targets = targets.to_vec();
        // Nobody could take these back.
        self.end_mutes(context, |_, message| {
            message.id != WatchedMessage::BUTTON && !targets.contains(&message.target)
        });
    }

    /// Applies what has happened to a message.
    pub(super) fn react(&mut self, context: &mut Context<'_>, change: &ReactionChange) {
        match change {
            ReactionChange::Added(new, silences) => self.add_reaction(context, new, silences),
            ReactionChange::Removed(message, reaction) => {
                self.remove_reaction(context, message, *reaction)
            }
            ReactionChange::SilencesEnded(message, ended) => {
                self.end_silences(context, message, ended)
            }
            ReactionChange::Deleted(message) => {
                self.end_mutes(context, |_, watched| watched.id == *message);
                self.update_message(context, message, |message| message.is_over = true);
            }
            ReactionChange::Muted(group, seen) => self.mute_by_button(context, group, seen),
            ReactionChange::Unmuted(group) => self.end_mutes(context, |id, _| id == group),
        }
    }

    /// Changes a watched message, and returns its group.
    fn update_message(
        &mut self,
        context: &Context<'_>,
        message: &str,
        update: impl FnOnce(&mut WatchedMessage),
    ) -> Option<GroupId> {
        let id = self.group_of_message(message)?;
        self.update_watched(context, &id, message, update);
        Some(id)
    }

    fn group_of_message(&self, message: &str) -> Option<GroupId> {
        let has_it = |group: &Group| group.watched.iter().any(|watched| watched.id == message);
        let (id, _) = self.groups.iter().find(|(_, group)| has_it(group))?;
        Some(id.clone())
    }

    /// Changes a message of this group. The buttons of all groups have the same id.
    fn update_watched(
        &mut self,
        context: &Context<'_>,
        id: &GroupId,
        message: &str,
        update: impl FnOnce(&mut WatchedMessage),
    ) {
        self.update_group(context.policy, id, |group| {
            if let Some(message) = group.watched.iter_mut().find(|one| one.id == message) {
                message.version = next_version(message.version, context.at);
                update(message);
            }
        });
    }

    fn add_reaction(
        &mut self,
        context: &mut Context<'_>,
        new: &NewReaction,
        silences: &[ReactionSilence],
    ) {
        let mut is_new = false;
        let id = self.update_message(context, &new.message, |message| {
            is_new = message.reactions.insert(new.reaction) && !message.is_over;
            message.silences.extend_from_slice(silences);
        });
        // Silences become a mute once they are ended.
        let Some(id) = id.filter(|_| is_new && silences.is_empty()) else {
            return;
        };
        let effect = match new.reaction {
            Reaction::Acknowledge => self.acknowledge_seen(context, new),
            Reaction::Silence => {
                let until = context.at.after(LONGEST_MUTE);
                self.mute(context, &id, &new.message, &new.seen, until)
            }
        };
        if let Some(effect) = effect {
            let confirmation = format!("{} {effect}", new.reaction.emoji());
            self.update_message(context, &new.message, |message| {
                message.confirmation = Some(confirmation)
            });
        }
    }

    /// Pauses the reminders of the group, if the person has seen enough of it. Returns what the
    /// reaction has done.
    fn acknowledge_seen(&mut self, context: &mut Context<'_>, new: &NewReaction) -> Option<String> {
        let id = self.update_message(context, &new.message, |message| {
            message.acknowledged.extend(&new.seen);
        })?;
        let group = self.groups.get(&id).filter(|group| group.episode.open)?;
        if !group.is_acknowledged_by_reactions() {
            let effect = "reminders go on for the other alerts. React to their message too";
            self.record_step(context, &id, DecisionKind::Acknowledged, effect.to_owned());
            return Some(effect.to_owned());
        }
        self.acknowledge(context, &id, Some(context.at));
        let until = context.at.after(ACKNOWLEDGED);
        let until = day_and_time(until, context.at, &context.policy.zone);
        Some(format!("somebody is on it, no reminders until {until}"))
    }

    /// Mutes the alerts that a person has seen in a message. Returns what that has done.
    fn mute(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        message: &str,
        seen: &Firings,
        until: Timestamp,
    ) -> Option<String> {
        let mute = self.groups.get(id)?.new_mute(seen, until)?;
        self.update_watched(context, id, message, |message| message.mute = Some(mute));
        let group = self.groups.get(id)?;
        let until = day_and_time(until, context.at, &context.policy.zone);
        let effect = if group.episode.open && group.muted_until().is_none() {
            format!("some alerts are muted until {until}. The others are not")
        } else {
            format!("muted until it is fixed, or until {until}")
        };
        self.record_mute(context, id, effect.clone());
        Some(effect)
    }

    /// Mutes all alerts of a group that fire, unless they have changed since the person saw them.
    fn mute_by_button(&mut self, context: &mut Context<'_>, id: &GroupId, digest: &str) {
        let group = self.groups.get(id);
        let Some(group) = group.filter(|one| one.episode.open && one.firing_digest() == digest)
        else {
            return;
        };
        let seen: Firings = group.firing().map(TrackedAlert::firing_id).collect();

        // No target has the empty name, so nobody asks for the reactions to this one.
        let (target, name) = (TargetName(String::new()), WatchedMessage::BUTTON);
        let button = WatchedMessage::new(target, name, false, Firings::new());
        self.update_group(context.policy, id, |group| {
            watched::insert(&mut group.watched, &button);
        });
        self.mute(context, id, name, &seen, context.at.after(LONGEST_MUTE));
    }

    /// Ends the mutes of some messages.
    fn end_mutes(
        &mut self,
        context: &mut Context<'_>,
        is_meant: impl Fn(&GroupId, &WatchedMessage) -> bool,
    ) {
        let mut messages = Vec::new();
        for (id, group) in self.groups.iter() {
            let muting = group.watched.iter().filter(|one| one.mute.is_some());
            messages.extend(
                muting
                    .filter(|one| is_meant(id, one))
                    .map(|one| (id.clone(), one.id.clone())),
            );
        }
        for (group, message) in messages {
            self.update_group(context.policy, &group, |group| {
                group.release(context.at, |group, alert| group.mute_of(alert).is_some());
            });
            self.update_watched(context, &group, &message, |message| {
                message.mute = None;
                message.confirmation = Some("🔕 no longer holds".to_owned());
            });
            self.record_mute(context, &group, "a 🔕 no longer holds".to_owned());
        }
    }

    fn record_mute(&mut self, context: &mut Context<'_>, id: &GroupId, text: String) {
        if self.groups.get(id).is_some_and(|group| group.episode.open) {
            return self.record_step(context, id, DecisionKind::Suppressed, text);
        }
        // A finished group has forgotten its alerts, so its message cannot be made again.
        let decision = context.log.record(DecisionKind::Suppressed, text);
        decision.group(id);
    }

    fn remove_reaction(&mut self, context: &mut Context<'_>, message: &str, reaction: Reaction) {
        if reaction == Reaction::Silence {
            self.end_mutes(context, |_, watched| watched.id == message);
        }
        let mut resumes_reminders = false;
        let id = self.update_message(context, message, |message| {
            message.reactions.remove(&reaction);
            // In 0.3.0 a 🔕 could pause the reminders too.
            if !message.reactions.contains(&Reaction::Acknowledge) {
                resumes_reminders = !message.acknowledged.is_empty();
                message.acknowledged.clear();
            }
            message.confirmation = Some(format!("{} was taken back. {HINT}", reaction.emoji()));
        });
        if resumes_reminders && let Some(id) = id {
            self.acknowledge(context, &id, None);
        }
    }

    /// Silences of 0.3.0 were ended. While their reaction stands, a mute takes their place for the
    /// day that the person was promised.
    fn end_silences(
        &mut self,
        context: &mut Context<'_>,
        message: &str,
        ended: &[ReactionSilence],
    ) {
        let mut stands = false;
        let id = self.update_message(context, message, |message| {
            message.silences.retain(|silence| !ended.contains(silence));
            stands = message.reactions.contains(&Reaction::Silence) && !message.is_over;
        });
        if let Some(id) = id.filter(|_| stands)
            && let Some(until) = ended.iter().map(|silence| silence.until).max()
            && until > context.at
        {
            let seen = ended.iter().map(|silence| silence.firing).collect();
            self.mute(context, &id, message, &seen, until);
        }
    }
}

impl Group {
    /// Begins to watch a message that was delivered, unless it is known.
    pub(super) fn watch(
        &mut self,
        notification: &Notification,
        notified: &NotifiedGroup,
        id: &str,
    ) {
        let shown = match notification.kind {
            // It is older than the setting, so it may have reactions from any time.
            Kind::Edit => Firings::new(),
            Kind::Joined | Kind::Escalated
                if !notification.main_message && !notified.news.is_empty() =>
            {
                let news = self.firing_among(notification.news());
                news.into_iter().map(TrackedAlert::firing_id).collect()
            }
            // A 🔕 on the message about an end covers the returns.
            _ if !self.episode.open => self.alerts.iter().map(TrackedAlert::firing_id).collect(),
            _ => self.firings_at(notified.revision),
        };
        let target = notification.attempt.target.clone();
        let message = WatchedMessage::new(target, id, notification.main_message, shown);
        watched::insert(&mut self.watched, &message);
    }

    /// A new episode begins. Of the old messages only those are kept that still mute something.
    pub(super) fn stop_watching(&mut self) {
        self.watched.retain(|message| message.mute.is_some());
    }

    /// Whether reactions are about all alerts that decide about the reminders: the most severe
    /// ones.
    fn is_acknowledged_by_reactions(&self) -> bool {
        let seen: Firings = self
            .watched
            .iter()
            .flat_map(|message| &message.acknowledged)
            .copied()
            .collect();
        let severity = self.severity();
        self.uninhibited()
            .filter(|alert| alert.severity == severity)
            .all(|alert| seen.contains(&alert.firing_id()))
    }
}
