//! Which alerts of a group are new to a target, so that the first line of a new message must name
//! them.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::describe;
use crate::policy::Severity;
use crate::state::{DeliveryState, Group, TrackedAlert};
use crate::time::Timestamp;

/// A warning that joins waits this long after the last message about its group, so that those that
/// follow share its message.
const JOIN_INTERVAL: Duration = Duration::from_secs(120);

/// The firing alerts that no message up to the revision `announced` has named. An info alert counts
/// only if it opens the group again.
pub(super) fn news(group: &Group, announced: u64) -> Vec<&TrackedAlert> {
    let is_reopened = group.reopened_revision > announced;
    let is_new = |alert: &&TrackedAlert| match is_reopened {
        true => alert.fired_revision > announced,
        false => alert.severity > Severity::Info && alert.news_revision() > announced,
    };
    let mut new: Vec<&TrackedAlert> = group.uninhibited().filter(is_new).collect();
    if !new.is_empty() {
        let known = group
            .firing()
            .filter(|alert| alert.fired_revision <= announced);
        let known: BTreeSet<u64> = known.filter_map(describe::replica_id).collect();
        new.retain(|alert| describe::replica_id(alert).is_none_or(|id| !known.contains(&id)));
    }
    new
}

/// From when on warnings that have joined an open group may cause a message.
pub(super) fn warnings_ready_at(delivery: &DeliveryState, warnings: &[&TrackedAlert]) -> Timestamp {
    let after_last_message = delivery.last_message_at().map(|at| at.after(JOIN_INTERVAL));
    warnings
        .iter()
        .map(|alert| held_until(alert))
        .min()
        .max(after_last_message)
        .unwrap_or_default()
}

/// Until when an alert causes no message: it keeps returning, may be a late copy, or waits for one
/// that explains it.
pub(super) fn held_until(alert: &TrackedAlert) -> Timestamp {
    alert
        .held_until
        .unwrap_or_default()
        .max(alert.announced_from())
}
