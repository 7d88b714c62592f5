//! A person works on alerts, or has silenced them.

use std::collections::BTreeMap;

use super::Context;
use crate::decision::DecisionKind;
use crate::event::Suppression;
use crate::names::{AlertKey, GroupId};
use crate::partner_news::next_version;
use crate::state::{Group, State};
use crate::text::day_and_time;
use crate::time::Timestamp;

impl State {
    /// Pauses the reminders of a group from `since` on, or with `None` lets them go on.
    pub(super) fn acknowledge(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        since: Option<Timestamp>,
    ) {
        let is_news = |group: &Group| {
            group.episode.open && (since.is_some() || group.muting.acknowledgement.since.is_some())
        };
        if !self.groups.get(id).is_some_and(is_news) {
            return;
        }
        self.update_group(context.policy, id, |group| {
            if since.is_none() {
                group.release(context.at, |_, _| true);
            }
            let said = &mut group.muting.acknowledgement;
            said.since = since;
            // A partner must learn of the change.
            if context.policy.is_pair() {
                said.version = next_version(said.version, context.at);
            }
        });
        self.record_acknowledgement(context, id, since);
    }

    /// Shows in the message of a group whether somebody is on it.
    pub(super) fn record_acknowledgement(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        since: Option<Timestamp>,
    ) {
        let text = match since {
            Some(_) => "somebody is on it",
            None => "nobody is on it any more",
        };
        self.record_step(context, id, DecisionKind::Acknowledged, text.to_owned());
    }

    /// Shows in the message of a group whether Alertmanager sends its alerts. If it does not, there
    /// are no reminders either.
    pub(super) fn suppress(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        suppression: Option<Suppression>,
    ) {
        let at = context.at;
        if self
            .groups
            .get(id)
            .is_some_and(|group| !group.episode.open && suppression.is_none())
        {
            // A silence outlasts the episode. The message about the end does not show it.
            self.update_group(context.policy, id, |group| group.muting.suppression = None);
        } else if self
            .groups
            .get(id)
            .is_some_and(|group| group.episode.open && group.muting.suppression != suppression)
        {
            self.update_group(context.policy, id, |group| {
                if group.muting.silenced_until() > at {
                    group.release(at, |_, _| true);
                }
                group.muting.suppression = suppression;
            });
            let text = match suppression {
                Some(Suppression::Silenced(until)) => {
                    format!(
                        "silenced in Alertmanager until {}",
                        day_and_time(until, at, &context.policy.zone)
                    )
                }
                Some(Suppression::Inhibited) => "inhibited in Alertmanager".to_owned(),
                None => "no longer silenced in Alertmanager".to_owned(),
            };
            self.record_step(context, id, DecisionKind::Suppressed, text);
        }
    }

    /// Records until when single alerts of a group are silenced.
    pub(super) fn record_silences(
        &mut self,
        context: &Context<'_>,
        id: &GroupId,
        silences: &[(AlertKey, Option<Timestamp>)],
    ) {
        let silences = BTreeMap::from_iter(silences.iter().map(|(key, until)| (key, *until)));
        self.update_group(context.policy, id, |group| {
            for alert in &mut group.alerts {
                match silences.get(&alert.key) {
                    Some(Some(until)) => alert.silenced_until = *until,
                    Some(None) => alert.end_silence(context.at),
                    None => {}
                }
            }
        });
    }

    /// Adds what happened to the message of a group, also if it is an old one, and to the ledger.
    pub(super) fn record_step(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        what: DecisionKind,
        text: String,
    ) {
        let at = context.at;
        self.update_group(context.policy, id, |group| {
            group.revisions.record_state_change(at);
            group
                .timeline
                .add(at, &text, context.policy.bounds.timeline);
        });
        context.log.record(what, text).group(id);
    }
}
