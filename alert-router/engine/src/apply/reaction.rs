//! A person has reacted to a message, or has taken that back.

use super::Context;
use crate::decision::DecisionKind;
use crate::event::Suppression;
use crate::learned::{Learned, next_version};
use crate::names::GroupId;
use crate::notification::{Kind, Notification, NotifiedGroup};
use crate::reaction::{
    Firings, HINT, NewReaction, Reaction, ReactionChange, ReactionSilence, WatchedMessage,
};
use crate::state::{Group, State, TrackedAlert, watched};
use crate::text::day_and_time;

impl State {
    /// Applies what the router or its partner has read.
    pub(super) fn learn_reactions(&mut self, context: &mut Context<'_>, learned: &Learned) {
        if let Some(targets) = &learned.reaction_targets {
            self.reaction_targets.clone_from(targets);
        }
        for (id, message) in &learned.watched {
            self.update_group(context.policy, id, |group| {
                watched::insert(&mut group.watched, message)
            });
        }
        match &learned.reaction {
            Some(ReactionChange::Added(new, silences)) => self.add_reaction(context, new, silences),
            Some(ReactionChange::Removed(message, reaction)) => {
                self.remove_reaction(context, message, *reaction)
            }
            Some(ReactionChange::SilencesEnded(message, ended)) => {
                self.end_silences(context, message, ended)
            }
            Some(ReactionChange::Deleted(message)) => {
                self.update_message(context, message, |message| message.is_over = true);
            }
            None => {}
        }
    }

    /// Changes a watched message, and returns its group.
    fn update_message(
        &mut self,
        context: &Context<'_>,
        message: &str,
        update: impl FnOnce(&mut WatchedMessage),
    ) -> Option<GroupId> {
        let place = |group: &Group| {
            group
                .watched
                .iter()
                .position(|watched| watched.id == message)
        };
        let (id, index) = self
            .groups
            .iter()
            .find_map(|(id, group)| Some((id.clone(), place(group)?)))?;
        self.update_group(context.policy, &id, |group| {
            let message = &mut group.watched[index];
            message.version = next_version(message.version, context.at);
            update(message);
        });
        Some(id)
    }

    fn add_reaction(
        &mut self,
        context: &mut Context<'_>,
        new: &NewReaction,
        silences: &[ReactionSilence],
    ) {
        let mut is_new = false;
        self.update_message(context, &new.message, |message| {
            is_new = message.reactions.insert(new.reaction) && !message.is_over;
            message.silences.extend_from_slice(silences);
            message.acknowledged.extend(&new.seen);
        });
        if is_new && let Some(effect) = self.mute(context, new, silences) {
            let confirmation = format!("{} {effect}", new.reaction.emoji());
            self.update_message(context, &new.message, |message| {
                message.confirmation = Some(confirmation)
            });
        }
    }

    /// Marks the group as silenced or acknowledged, if the person has seen enough of it. Returns
    /// what the reaction has done.
    fn mute(
        &mut self,
        context: &mut Context<'_>,
        new: &NewReaction,
        silences: &[ReactionSilence],
    ) -> Option<String> {
        let (id, group) = (
            &new.group,
            self.groups.get(&new.group).filter(|group| group.open)?,
        );
        let (is_seen, firing) = (group.is_acknowledged_by_reactions(), group.firing().count());
        let until = day_and_time(
            context.at.after(Reaction::SILENCE),
            context.at,
            &context.policy.zone,
        );
        let effect = match silences.first() {
            Some(first) if group.is_silenced_by_reactions() => {
                self.suppress(context, id, Some(Suppression::Silenced(first.until)));
                return Some(format!("silenced until {until}"));
            }
            Some(_) => {
                // Alertmanager still repeats a warning of the group, which would cause a reminder
                // of the silenced critical alert.
                if is_seen {
                    self.acknowledge(context, id);
                }
                format!(
                    "{} of {firing} alerts silenced until {until}",
                    silences.len()
                )
            }
            None if is_seen && new.reaction == Reaction::Acknowledge => {
                self.acknowledge(context, id);
                return Some(format!("somebody is on it, no reminders until {until}"));
            }
            None if is_seen => {
                self.acknowledge(context, id);
                format!("no silence was made, but no reminders until {until}")
            }
            None => "reminders go on for the other alerts. React to their message too".to_owned(),
        };
        self.record_step(context, id, DecisionKind::Acknowledged, effect.clone());
        Some(effect)
    }

    /// The silences end later, when Alertmanager has answered.
    fn remove_reaction(&mut self, context: &mut Context<'_>, message: &str, reaction: Reaction) {
        let mut resumes_reminders = false;
        let id = self.update_message(context, message, |message| {
            message.reactions.remove(&reaction);
            let other_pauses = match reaction {
                Reaction::Acknowledge => {
                    message.reactions.contains(&Reaction::Silence) && message.silences.is_empty()
                }
                Reaction::Silence => message.reactions.contains(&Reaction::Acknowledge),
            };
            if !other_pauses {
                resumes_reminders = !message.acknowledged.is_empty();
                message.acknowledged.clear();
            }
            message.confirmation = Some(format!("{} was taken back. {HINT}", reaction.emoji()));
        });
        if let Some(id) = id.filter(|_| resumes_reminders) {
            self.unacknowledge(context, &id);
        }
    }

    fn end_silences(
        &mut self,
        context: &mut Context<'_>,
        message: &str,
        ended: &[ReactionSilence],
    ) {
        let forget = |message: &mut WatchedMessage| {
            message.silences.retain(|silence| !ended.contains(silence))
        };
        let Some(id) = self.update_message(context, message, forget) else {
            return;
        };
        let Some(group) = self.groups.get(&id) else {
            return;
        };
        let was_shown = ended
            .iter()
            .any(|silence| group.suppression == Some(Suppression::Silenced(silence.until)));
        let firing = group.firings_at(group.revision);
        let frees_alert = ended.iter().any(|silence| firing.contains(&silence.firing));
        if was_shown && (frees_alert || !group.open) {
            self.suppress(context, &id, None);
        } else if frees_alert && group.suppression.is_none() {
            self.record_step(
                context,
                &id,
                DecisionKind::Suppressed,
                "no longer silenced in Alertmanager".to_owned(),
            );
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
                let news = notification.news();
                self.firing()
                    .filter(|alert| news.contains(&alert.key))
                    .map(TrackedAlert::firing_id)
                    .collect()
            }
            _ => self.firings_at(notified.revision),
        };
        let message = WatchedMessage {
            target: notification.attempt.target.clone(),
            id: id.to_owned(),
            version: 0,
            is_main: notification.main_message,
            is_over: false,
            shown,
            reactions: [].into(),
            acknowledged: Firings::new(),
            silences: Vec::new(),
            confirmation: None,
        };
        watched::insert(&mut self.watched, &message);
    }

    /// A new episode begins. Of the old messages only those are kept whose silences must still be
    /// ended.
    pub(super) fn stop_watching(&mut self) {
        self.watched.retain(|message| !message.silences.is_empty());
        self.watched
            .iter_mut()
            .for_each(|message| message.is_over = true);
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

    fn is_silenced_by_reactions(&self) -> bool {
        let silences = self.watched.iter().flat_map(|message| &message.silences);
        self.firings_at(self.revision)
            .is_subset(&silences.map(|silence| silence.firing).collect())
    }
}
