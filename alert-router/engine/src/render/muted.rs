//! All that mutes an alert, and all that is wrong and does not ring, for the status and the weekly
//! report.

use std::collections::BTreeSet;
use std::time::Duration;

use super::line;
use crate::describe;
use crate::event::Suppression;
use crate::hold::{self, Why};
use crate::names::GroupId;
use crate::plan;
use crate::policy::{Policy, Severity};
use crate::reaction::Reaction;
use crate::state::{Group, State, TrackedAlert};
use crate::text::{day_and_time, duration};
use crate::time::Timestamp;
use crate::webhook::Alert;

/// For how long a new alert may be on its way. Alertmanager waits for up to five minutes
/// (`group_interval`) before it sends one.
const ON_ITS_WAY: Duration = Duration::from_secs(6 * 60);

/// One thing that mutes a group, or a warning or a critical alert that waits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Muted {
    /// What is or was wrong, without a mark and without advice.
    pub text: String,
    /// Why it does not ring, such as `silenced until 14:00`.
    pub why: String,
    /// Its highest severity.
    pub severity: Severity,
    /// Its group and episode. `None` if it fires in Alertmanager, and no webhook has brought it.
    pub episode: Option<(GroupId, u64)>,
    /// Whether it has not rung only because it is new. Alertmanager is still expected to send it.
    pub is_on_its_way: bool,
    /// The reaction that mutes it. "I'm on it" counts as 👀.
    pub reaction: Option<Reaction>,
    /// Whether it stands for silences, of which Alertmanager has the list.
    pub is_silence: bool,
}

impl Muted {
    /// What is wrong by these alerts of Alertmanager, in the words of [`Muted::text`].
    pub fn text_of<'a>(alerts: impl IntoIterator<Item = &'a Alert>) -> String {
        let tracked = |alert: &Alert| TrackedAlert::new(alert, alert.starts_at, 0);
        let alerts: Vec<TrackedAlert> = alerts.into_iter().map(tracked).collect();
        describe::subject_of(alerts.iter().collect())
    }
}

/// See [`crate::Engine::muted`].
pub(crate) fn muted(
    state: &State,
    policy: &Policy,
    now: Timestamp,
    listed: &[(Alert, Option<Suppression>)],
) -> Vec<Muted> {
    let mut all = unsent(state, policy, now, listed);
    for (id, group) in state.groups.iter() {
        let entry = |why: String| Muted {
            text: line::subject(group),
            why,
            severity: group.severity(),
            episode: Some((id.clone(), group.episode.number)),
            is_on_its_way: false,
            reaction: None,
            is_silence: false,
        };

        for (reaction, why) in reactions(group, policy, now) {
            all.push(Muted {
                reaction: Some(reaction),
                ..entry(why)
            });
        }
        if let Some(silence @ Suppression::Silenced(_)) = group.muting.suppression
            && silence.lasts(now)
        {
            let over = if group.episode.open { "" } else { "over, " };
            all.push(Muted {
                is_silence: true,
                ..entry(over.to_owned() + &suppressed(silence, policy, now))
            });
        }
        all.extend(wait(group, state, policy, now).map(entry));
    }
    all.sort_by_key(|muted| std::cmp::Reverse(muted.severity));
    all
}

/// The listed alerts that are in no message.
fn unsent(
    state: &State,
    policy: &Policy,
    now: Timestamp,
    listed: &[(Alert, Option<Suppression>)],
) -> Vec<Muted> {
    let open = state.groups.values().filter(|group| group.episode.open);
    let firing = open.flat_map(Group::firing);
    let mut known: BTreeSet<&str> = firing.map(|alert| &*alert.key.fingerprint).collect();
    let mut unsent = Vec::new();
    for (alert, suppression) in listed {
        let severity = Severity::of(&alert.labels);
        if severity == Severity::Info || policy.drops(&alert.labels) {
            continue;
        }
        // Alertmanager may keep an alert for minutes after its end was seen here.
        let mut senders = state.senders.values();
        if senders.any(|sender| sender.ended.is_over(alert)) {
            continue;
        }
        if known.insert(&alert.fingerprint) {
            // A wrong clock may put the start into the future.
            let age = now.since(alert.starts_at).max(alert.starts_at.since(now));
            let is_on_its_way = suppression.is_none() && age < ON_ITS_WAY;
            let why = match suppression {
                Some(suppression) => suppressed(*suppression, policy, now),
                None if is_on_its_way => "new, its message is on the way".to_owned(),
                None => "Alertmanager has not sent it".to_owned(),
            };
            unsent.push(Muted {
                text: Muted::text_of([alert]),
                why,
                severity,
                episode: None,
                is_on_its_way,
                reaction: None,
                is_silence: matches!(suppression, Some(Suppression::Silenced(_))),
            });
        }
    }
    unsent
}

/// The 🔕 and the 👀 of a group, each with its end. One *Undo* ends the 🔕 on all its messages, so
/// they are one entry.
fn reactions(group: &Group, policy: &Policy, now: Timestamp) -> Vec<(Reaction, String)> {
    let time = |until: Timestamp| day_and_time(until, now, &policy.zone);
    let mut reactions = Vec::new();

    let mutes = group.mutes().filter(|mute| mute.lasts(now));
    if let Some(until) = mutes.map(|mute| mute.until).max() {
        // An alert that another one explains cannot ring, and is muted all the same.
        let covers_all = group.firing().all(|alert| group.mute_of(alert).is_some());
        let what = match group.muted_until() {
            Some(_) => "🔕",
            None if group.episode.open && covers_all => "🔕",
            None if group.episode.open => "🔕 on some of its alerts",
            None => "over, 🔕 stands",
        };
        reactions.push((Reaction::Silence, format!("{what} until {}", time(until))));
    }

    let until = hold::end(hold::rules::of_acknowledgement(group).as_ref());
    if group.episode.open && until > now {
        let why = format!("somebody is on it until {}", time(until));
        reactions.push((Reaction::Acknowledge, why));
    }
    reactions
}

/// Why a warning or a critical alert does not ring, if no reaction or silence says it.
fn wait(group: &Group, state: &State, policy: &Policy, now: Timestamp) -> Option<String> {
    if !group.episode.open || group.severity() == Severity::Info {
        return None;
    }
    if group.muting.suppression == Some(Suppression::Inhibited) {
        return Some(suppressed(Suppression::Inhibited, policy, now));
    }

    let held = plan::held::of_group(state, policy, group, now)?;
    match (held.why, held.until) {
        // Its cause or its mute is listed, or it rings within minutes.
        (Why::Explained, None) | (Why::Muted | Why::Batch | Why::Delivery, _) => None,
        // The time that is left shows a wrong time zone.
        (Why::QuietHours, Some(until)) => {
            Some(format!("{}, in {}", held.text, duration(until.since(now))))
        }
        _ => Some(held.text),
    }
}

fn suppressed(suppression: Suppression, policy: &Policy, now: Timestamp) -> String {
    match suppression {
        Suppression::Silenced(until) => {
            format!("silenced until {}", day_and_time(until, now, &policy.zone))
        }
        Suppression::Inhibited => "inhibited in Alertmanager".to_owned(),
    }
}
