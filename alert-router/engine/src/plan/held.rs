//! What holds each alert that fires: the hold of the message that will name it, or else that of its
//! reminders.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::news::news;
use super::pending::next_news;
use crate::hold::{Held, Hold, NO_END, Reason, Why, rules};
use crate::names::{AlertKey, TargetName};
use crate::policy::{Policy, Severity};
use crate::state::waiting::{Cause, Returned};
use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;

/// An alert that fires, and what holds it.
pub(crate) struct HeldAlert<'a> {
    pub(crate) alert: &'a TrackedAlert,
    pub(crate) hold: Hold,
    /// Otherwise only its reminders are held.
    pub(crate) is_untold: bool,
}

/// The message that a target must still be sent about a group.
struct Awaited<'a> {
    hold: Hold,
    /// The warnings and critical alerts that it names; `None` if it names all.
    news: Option<BTreeSet<&'a AlertKey>>,
    /// The infos from this revision on are new to the target.
    sent_revision: u64,
}

/// The alerts of a group that are held at `now`.
pub(crate) fn of_alerts<'a>(
    state: &State,
    policy: &Policy,
    group: &'a Group,
    now: Timestamp,
) -> Vec<HeldAlert<'a>> {
    if !group.episode.open || group.is_notice() {
        return Vec::new();
    }

    // A fallback is not meant to be told, as long as another target takes the message.
    let targets = || {
        let routed = group.delivery_states.keys();
        routed.filter(|name| {
            policy.targets.contains_key(name) && !group.routing.fallbacks.contains_key(name)
        })
    };
    let awaited = targets().filter_map(|target| awaited(state, policy, group, target, now));
    let awaited = Vec::from_iter(awaited);
    let of_reminders = rules::of_reminders(group, now, policy)
        .max(rules::of_alertmanager(group, now))
        .max(rules::of_maintenance(group.muting.maintenance_until, now));

    let mut held = Vec::new();
    for alert in group.firing() {
        let naming = awaited.iter().filter(|message| message.names(alert));
        // The longest hold of all targets counts, and a target that fails only after that.
        let of_message = naming
            .map(|message| &message.hold)
            .max_by_key(|hold| (hold.why() != Why::Delivery, hold.until))
            .cloned();
        let untold = of_inhibition(alert)
            .or(of_message)
            .or_else(|| without_message(alert, group, targets(), now));

        let is_untold = untold.is_some();
        let hold = untold.or_else(|| of_reminders.clone().max(rules::of_mute(alert, group)));
        held.extend(hold.map(|hold| HeldAlert {
            alert,
            hold,
            is_untold,
        }));
    }
    held
}

/// What holds a group: the hold that ends first, of the most severe alerts that wait for a message.
pub(crate) fn of_group(
    state: &State,
    policy: &Policy,
    group: &Group,
    now: Timestamp,
) -> Option<Held> {
    let severity = group.severity();
    let is_all_explained = group.uninhibited().next().is_none();
    let counts = |held: &HeldAlert<'_>| {
        let is_news = held.is_untold && held.alert.severity > Severity::Info;
        (is_all_explained || !held.alert.is_inhibited())
            && (is_news || held.alert.severity == severity)
    };

    let all = of_alerts(state, policy, group, now).into_iter();
    let first = all.filter(counts).min_by_key(|held| {
        // These never ring, so they must not hide one that waits.
        let will_ring = held.is_untold && held.hold.reason != Reason::Continues;
        (!will_ring, Reverse(held.alert.severity), held.hold.until)
    })?;
    Some(first.hold.in_words(state, policy, now))
}

/// The next message with a sound, or else the next digest of infos.
fn awaited<'a>(
    state: &State,
    policy: &Policy,
    group: &'a Group,
    target: &TargetName,
    now: Timestamp,
) -> Option<Awaited<'a>> {
    let target_state = state.target_states.get(target)?;
    let pending = next_news(group, target, policy, target_state)?;
    let sent_revision = group
        .delivery_state(target)
        .map_or(0, |to| to.sent_revision);

    let hold = pending.hold.filter(|hold| hold.until > now);
    let hold = hold.unwrap_or_else(|| {
        let next_try = pending.ready_at.max(target_state.not_before);
        let until = if next_try > now { next_try } else { NO_END };
        Hold::new(Reason::Unsent(target.clone()), until)
    });

    let mut named = None;
    if sent_revision > 0 {
        let alerts = news(group, pending.announced);
        named = Some(alerts.into_iter().map(|alert| &alert.key).collect());
    }
    Some(Awaited {
        hold,
        news: named,
        sent_revision,
    })
}

impl Awaited<'_> {
    fn names(&self, alert: &TrackedAlert) -> bool {
        let is_new_info = alert.severity == Severity::Info && alert.is_unsent(self.sent_revision);
        is_new_info || (self.news.as_ref()).is_none_or(|news| news.contains(&alert.key))
    }
}

fn of_inhibition(alert: &TrackedAlert) -> Option<Hold> {
    match &alert.cause {
        Cause::Fires { source, .. } => Some(Hold::new(Reason::ExplainedBy(source.clone()), NO_END)),
        // Its end was reported during a wait.
        _ if alert.is_inhibited() => Some(Hold::new(Reason::MayBeOver, NO_END)),
        _ => None,
    }
}

/// Why an alert that no message will name has not rung; `None` if it has.
fn without_message<'a>(
    alert: &TrackedAlert,
    group: &Group,
    targets: impl Iterator<Item = &'a TargetName>,
    now: Timestamp,
) -> Option<Hold> {
    let mut targets = targets.peekable();
    if targets.peek().is_none() {
        return Some(Hold::new(Reason::NoRoute, NO_END));
    }
    let deliveries = Vec::from_iter(targets.filter_map(|target| group.delivery_state(target)));

    if deliveries.iter().any(|to| to.given_up) && alert.fired_revision > group.revisions.heard {
        let retry_at = group.reminder.refused.map(|refused| refused.retry_at);
        let until = retry_at.filter(|at| *at > now).unwrap_or(NO_END);
        return Some(Hold::new(Reason::Refused, until));
    }
    if alert.severity == Severity::Info {
        let is_unsent = deliveries
            .iter()
            .any(|to| alert.is_unsent(to.sent_revision));
        if is_unsent {
            return Some(Hold::new(Reason::InfoBeside, NO_END));
        }
        return None;
    }
    if deliveries
        .iter()
        .all(|to| alert.fired_revision <= to.announced_revision)
    {
        return None;
    }
    match rules::of_mute(alert, group) {
        Some(mute) => Some(Hold::new(Reason::Returned(Returned::Muted), mute.until)),
        None => Some(Hold::new(Reason::Continues, NO_END)),
    }
}
