//! All that is wrong and does not ring, for the status and the weekly report.

use std::collections::BTreeSet;
use std::time::Duration;

use super::line;
use crate::describe;
use crate::event::Suppression;
use crate::hold::{self, Why};
use crate::names::GroupId;
use crate::policy::{Policy, Severity};
use crate::state::{Group, State, TrackedAlert};
use crate::text::{day_and_time, duration};
use crate::time::Timestamp;
use crate::webhook::Alert;

/// For how long a new alert may be on its way. Alertmanager waits for up to five minutes
/// (`group_interval`) before it sends one.
const ON_ITS_WAY: Duration = Duration::from_secs(6 * 60);

/// A warning or a critical alert that does not ring, or whose return would not.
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
        if group.severity() > Severity::Info
            && let Some(why) = why(group, state, policy, now)
        {
            all.push(Muted {
                text: line::subject(group),
                why,
                severity: group.severity(),
                episode: Some((id.clone(), group.episode)),
                is_on_its_way: false,
            });
        }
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
    let open = state.groups.values().filter(|group| group.open);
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
                text: describe::subject_of(vec![&TrackedAlert::new(alert, now, 0)]),
                why,
                severity,
                episode: None,
                is_on_its_way,
            });
        }
    }
    unsent
}

fn why(group: &Group, state: &State, policy: &Policy, now: Timestamp) -> Option<String> {
    let time = |until: Timestamp| day_and_time(until, now, &policy.zone);
    let mutes = group.mutes().filter(|mute| mute.lasts(now));
    if let Some(until) = mutes.map(|mute| mute.until).max() {
        let what = match group.muted_until() {
            Some(_) => "🔕",
            None if group.open => "🔕 on some of its alerts",
            None => "over, 🔕 stands",
        };
        return Some(format!("{what} until {}", time(until)));
    }

    let held = hold::of_group(state, policy, group, now)?;
    match (held.why, held.until) {
        (Why::Batch | Why::Delivery, _) if group.is_acknowledged() => {
            Some("somebody is on it".to_owned())
        }
        // Its cause is listed, or it rings within minutes.
        (Why::Explained, None) | (Why::Batch | Why::Delivery, _) => None,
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
