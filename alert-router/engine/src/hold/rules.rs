//! Each kind of hold by itself, with its duration. `alert` puts them together.

use std::time::Duration;

use super::{Hold, NO_END, Reason};
use crate::policy::Policy;
use crate::state::certainty::{END_ARRIVES, UNKNOWN_AFTER};
use crate::state::history::STABLE_FOR;
use crate::state::waiting::{Cause, Returned};
use crate::state::{DeliveryState, Group, TargetState, TrackedAlert};
use crate::suppression::Suppression;
use crate::time::Timestamp;

/// How long a possible late copy is held back. The second Alertmanager sends the end at its next
/// `group_interval`.
pub(crate) const LATE_COPY_ENDS: Duration = Duration::from_secs(300);
/// A warning that fires for this long no longer comes and goes.
const STAYS: Duration = Duration::from_secs(4 * 3600);
/// A warning that joins waits this long after the last message about its group, so that those that
/// follow share its message.
const AFTER_MESSAGE: Duration = Duration::from_secs(120);
/// How long "I'm on it" holds reminders back.
pub(crate) const ACKNOWLEDGED: Duration = Duration::from_secs(24 * 3600);

/// What holds an alert that nothing explains: it waits for a cause, or may be over.
pub(super) fn of_cause(alert: &TrackedAlert) -> Option<Hold> {
    let for_cause = match alert.cause {
        Cause::Wait(wait, since) => Some(Hold::new(
            Reason::Waits(wait),
            since.after(wait.length(alert)),
        )),
        Cause::None | Cause::Fires { .. } => None,
    };

    // If nothing confirms its end, it is announced as unknown.
    let mut until = None;
    if !alert.is_unknown() {
        until = alert.end_reported_at().map(|at| at.after(UNKNOWN_AFTER));
    }
    // Only the API has missed it so far. One of our rules has the proof in the next webhook.
    if alert.evidence_id().is_some() && alert.is_lost() && alert.was_dropped() {
        until = alert
            .doubt()
            .map(|doubt| doubt.noticed_at.after(END_ARRIVES));
    }

    for_cause.max(until.map(|until| Hold::new(Reason::MayBeOver, until)))
}

/// What holds an alert because of the way in which it has come back.
pub(super) fn of_return(alert: &TrackedAlert, group: &Group, policy: &Policy) -> Option<Hold> {
    let returned = alert.returned?;
    let until = match returned {
        Returned::SameStart => alert.changed_at.after(LATE_COPY_ENDS),
        Returned::Flapping => alert.changed_at.after(STABLE_FOR),
        // It rings as often as a warning that lasts.
        Returned::Often(last_message_at) => last_message_at
            .after(group.routing.warning_interval(policy))
            .min(alert.changed_at.after(STAYS)),
        // It is no news, so no message waits for it.
        Returned::Muted => return None,
    };
    Some(Hold::new(Reason::Returned(returned), until))
}

/// What holds a warning that joins a group whose last message has just been sent.
pub(super) fn of_joining(delivery: &DeliveryState) -> Option<Hold> {
    let until = delivery.last_message_at()?.after(AFTER_MESSAGE);
    Some(Hold::new(Reason::AfterMessage, until))
}

/// What holds the reminder of a warning. A group's reminder is due by its most severe alert. If
/// that is held or has ended since, a warning beside it must not ring more often than it would
/// alone.
pub(super) fn of_warning_reminder(
    group: &Group,
    delivery: &DeliveryState,
    policy: &Policy,
) -> Option<Hold> {
    let interval = group.routing.warning_interval(policy);
    let until = delivery.sent_at?.after(interval - interval / 10);
    Some(Hold::new(Reason::AfterMessage, until))
}

/// What holds a warning that fired before its target was added, so that all share one message.
pub(super) fn of_new_target(group: &Group, target: &TargetState, policy: &Policy) -> Option<Hold> {
    if group.started_at() >= target.added_at {
        return None;
    }
    let settled_at = target.added_at.after(policy.settle);
    Some(Hold::new(Reason::NewTarget, settled_at))
}

/// What holds the infos that are collected from `since` on.
pub(crate) fn of_infos(since: Timestamp, policy: &Policy) -> Hold {
    Hold::new(Reason::Infos, since.after(policy.info_every))
}

/// The maintenance of an alert's own host or thing, or of all that its group is about. It may be
/// over.
pub(super) fn of_maintenance(alert: Option<&TrackedAlert>, group: &Group) -> Option<Hold> {
    let own = alert.and_then(|alert| alert.maintenance_until);
    let until = own.max(group.muting.maintenance_until)?;
    Some(Hold::new(Reason::Maintenance, until))
}

/// The silence of an alert, or of its whole group. It may be over.
pub(super) fn of_silence(alert: Option<&TrackedAlert>, group: &Group) -> Option<Hold> {
    let own = alert.map(|alert| alert.silenced_until).unwrap_or_default();
    let until = own.max(group.muting.silenced_until());
    if until.is_unset() {
        return None;
    }
    Some(Hold::new(Reason::Silenced, until))
}

/// Why a person needs no reminder of a group. It has one for all its alerts, so the most severe
/// ones decide.
pub(crate) fn of_reminders(group: &Group, at: Timestamp, policy: &Policy) -> Option<Hold> {
    let severity = group.severity();
    let most_severe = group.uninhibited().filter(|one| one.severity == severity);
    let of_alerts = most_severe.map(|alert| {
        let keeps_returning = of_return(alert, group, policy)
            .filter(|hold| alert.is_quiet_return() && hold.until > at);
        of_mute(alert, group).max(keeps_returning)
    });

    of_alerts.min().flatten().max(of_acknowledgement(group))
}

/// What holds the reminders while a person works on a group. That may be over.
pub(crate) fn of_acknowledgement(group: &Group) -> Option<Hold> {
    let until = group.acknowledged_at()?.after(ACKNOWLEDGED);
    Some(Hold::new(Reason::Acknowledged, until))
}

pub(crate) fn of_mute(alert: &TrackedAlert, group: &Group) -> Option<Hold> {
    Some(Hold::new(Reason::Muted, group.mute_of(alert)?))
}

/// Alertmanager repeats no alert that it inhibits, and without that there is no reminder.
pub(crate) fn of_alertmanager(group: &Group) -> Option<Hold> {
    if group.muting.suppression != Some(Suppression::Inhibited) {
        return None;
    }
    Some(Hold::new(Reason::InhibitedInAlertmanager, NO_END))
}
