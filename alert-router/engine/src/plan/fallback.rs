//! A fallback is a target that is sent only what none of the others has accepted in time.

use std::time::Duration;

use super::pending::{Pending, Unaccepted, next_sound, pending, recipient};
use crate::names::{AlertKey, TargetName};
use crate::notification::{Digest, Kind};
use crate::policy::{Policy, Severity};
use crate::state::{Group, State};
use crate::time::Timestamp;

/// The notification about `group` that `target` must still be sent, as far as is known at `now`. If
/// it is a fallback, new messages wait for the other targets. Once it was sent one, it also gets
/// the end.
pub(crate) fn pending_or_fallback(
    state: &State,
    policy: &Policy,
    group: &Group,
    target: &TargetName,
    now: Timestamp,
) -> Option<Pending> {
    let mut own = pending(recipient(state, policy, group, target, now)?)?;
    let Some(after) = group.routing.fallbacks.get(target) else {
        return Some(own);
    };
    match own.kind {
        Kind::ResolvedLate if !group.may_have_reached(target) => return None,
        Kind::Digest(Digest::Infos) => return None,
        kind if !kind.is_new_alert() => return Some(own),
        _ => {}
    }
    let is_regular = |other: &&TargetName| {
        !group.routing.fallbacks.contains_key(other)
            && policy.is_audible(other)
            && group
                .firing()
                .any(|alert| group.routing.leads_to(other, alert))
    };
    let mut unaccepted: Option<Unaccepted> = None;
    let mut are_all_stopped = true;
    for other in group.delivery_states.keys().filter(is_regular) {
        let to_other = recipient(state, policy, group, other, now)?;
        let other_state = to_other.target_state;
        let waiting = next_sound(to_other)?;
        are_all_stopped &= other_state.stop_reason.is_some();
        // What another target has announced is no news here either.
        if waiting.kind != Kind::Reminder {
            own.announced = own.announced.max(waiting.announced);
            own.severity = own.severity.min(waiting.severity);
        }
        if unaccepted
            .as_ref()
            .is_none_or(|unaccepted| unaccepted.since < waiting.since)
        {
            let reason = other_state
                .stop_reason
                .as_ref()
                .or(other_state.failure_reason.as_ref());
            let reason = reason.map_or("not delivered", String::as_str);
            unaccepted = Some(Unaccepted {
                since: waiting.since,
                reason: format!("{other}: {reason}"),
            });
        }
    }

    // A stopped target is seldom tried, and a critical alert must not wait for that.
    let is_urgent = are_all_stopped && own.severity == Severity::Critical;
    let after = if is_urgent { Duration::ZERO } else { *after };
    let due_at = unaccepted
        .as_ref()
        .map_or(own.since, |unaccepted| unaccepted.since.after(after));
    Some(Pending {
        since: due_at,
        ready_at: own.ready_at.max(due_at),
        unaccepted,
        ..own
    })
}

/// Whether a fallback was sent the alerts and the reminder that `target` has not accepted, so that
/// its own message, which has `left_out` some alerts, makes no sound.
pub(super) fn has_announced(group: &Group, target: &TargetName, left_out: &[AlertKey]) -> bool {
    let newest = group
        .uninhibited()
        .map(|alert| alert.fired_revision)
        .max()
        .unwrap_or(1)
        .max(group.reminder.revision);
    let others = group
        .routing
        .fallbacks
        .keys()
        .filter(|fallback| *fallback != target);
    others
        .filter_map(|fallback| group.delivery_state(fallback))
        .filter(|sent| sent.withheld.iter().all(|key| left_out.contains(key)))
        .any(|sent| sent.announced_revision >= newest)
}
