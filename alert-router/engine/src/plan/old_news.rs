//! Which notifications tell news so old that Alertmanager should be asked first.

use crate::notification::{Notification, NotifiedGroup};
use crate::policy::Policy;
use crate::state::State;
use crate::time::Timestamp;

/// A comparison with Alertmanager counts as the present for so long.
const CURRENT_MS: i64 = 10_000;

/// Since when Alertmanager must have been asked; `None` if the notification is fresh. A retry is
/// not, and neither is a sound or an end that comes `late_after` its start or end.
pub(crate) fn compare_since(
    state: &State,
    policy: &Policy,
    notification: &Notification,
) -> Option<Timestamp> {
    let received_if_old = |notified: &NotifiedGroup| {
        let group = state.groups.get(&notified.group)?;
        let episode = &group.episode;
        if group.is_own() || (episode.open && !notification.announces()) {
            return None;
        }

        let happened_at = group.ended_at().unwrap_or_else(|| group.started_at());
        if !notification.retried && notification.at.since(happened_at) < policy.late_after {
            return None;
        }
        Some(episode.closed_at.unwrap_or(episode.opened_at))
    };

    // An earlier comparison says nothing about a group that has arrived since.
    let received_at = notification
        .groups
        .iter()
        .filter_map(received_if_old)
        .max()?;
    Some(received_at.max(notification.at.shifted(-CURRENT_MS)))
}
