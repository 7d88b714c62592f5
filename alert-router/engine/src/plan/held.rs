//! What holds each alert that fires: the hold of the message that will name it, or else that of its
//! reminders.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::announcement;
use super::pending::{next_news, recipient};
use crate::hold::{Held, Hold, Holds, NO_END, Occasion, Reason, Recipient, Why, rules};
use crate::names::AlertKey;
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

/// What the plan says about the alerts of a group for one target.
struct Planned<'a> {
    to: Recipient<'a>,
    /// The holds of the alerts that the target must still be notified of.
    unsent: BTreeMap<&'a AlertKey, Hold>,
    reminders: Holds<'a>,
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

    // A fallback is not meant to be notified, as long as another target takes the message.
    let mut targets = Vec::new();
    for target in group.delivery_states.keys() {
        if !group.routing.fallbacks.contains_key(target) {
            targets.extend(recipient(state, policy, group, target, now).map(planned));
        }
    }

    let mut held = Vec::new();
    for alert in group.firing() {
        let is_routed = |one: &&Planned<'_>| group.routing.leads_to(one.to.target, alert);
        let routed = Vec::from_iter(targets.iter().filter(is_routed));

        // The longest hold of all targets counts, and a target that fails only after that.
        let of_message = routed
            .iter()
            .filter_map(|one| one.unsent.get(&alert.key))
            .max_by_key(|hold| (hold.why() != Why::Delivery, hold.until))
            .cloned();
        let untold = of_inhibition(alert)
            .or(of_message)
            .or_else(|| without_message(alert, group, &routed, now));

        let is_untold = untold.is_some();
        let hold = untold.or_else(|| {
            let of_targets = routed
                .iter()
                .filter_map(|one| one.reminders.by_person(alert));
            let lasting = of_targets.filter(|hold| hold.until > now).max();
            lasting.max(rules::of_alertmanager(group))
        });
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

/// Asks the plan for the next message with a sound, or else for the next digest of infos.
fn planned(to: Recipient<'_>) -> Planned<'_> {
    let mut planned = Planned {
        to,
        unsent: BTreeMap::new(),
        reminders: Holds::new(to, Occasion::Reminder),
    };
    let Some(pending) = next_news(to) else {
        return planned;
    };

    let of_message = pending.hold.filter(|hold| hold.until > to.now);
    let of_message = of_message.unwrap_or_else(|| {
        let next_try = pending.ready_at.max(to.target_state.not_before);
        let until = if next_try > to.now { next_try } else { NO_END };
        Hold::new(Reason::Unsent(to.target.clone()), until)
    });

    // An alert that shares the message goes with it, whatever its own wait is.
    let mut left_out = pending.left_out;
    left_out.sort_unstable();
    for one in announcement::waiting(to) {
        if !matches!(one.occasion, Occasion::First | Occasion::Joins) {
            continue;
        }
        let hold = match one.due.hold {
            Some(own) if left_out.binary_search(&one.alert.key).is_ok() => own,
            _ => of_message.clone(),
        };
        planned.unsent.insert(&one.alert.key, hold);
    }
    let sent_revision = to.delivery.sent_revision;
    for alert in to.group.firing() {
        if alert.severity == Severity::Info
            && (sent_revision == 0 || alert.is_unsent(sent_revision))
        {
            planned.unsent.insert(&alert.key, of_message.clone());
        }
    }
    planned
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
fn without_message(
    alert: &TrackedAlert,
    group: &Group,
    routed: &[&Planned<'_>],
    now: Timestamp,
) -> Option<Hold> {
    if routed.is_empty() {
        return Some(Hold::new(Reason::NoRoute, NO_END));
    }
    let deliveries = routed
        .iter()
        .filter_map(|one| group.delivery_state(one.to.target));
    let deliveries = Vec::from_iter(deliveries);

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
