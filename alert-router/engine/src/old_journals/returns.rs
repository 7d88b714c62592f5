//! Up to 0.6.0, a group that was open again soon after its end kept its first start. The migrated
//! history has that return as an episode of its own, and the engine must name the same start.

use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;

impl State {
    /// Gives each such group of a checkpoint the start of its return.
    pub(crate) fn date_old_returns(&mut self) {
        for group in self.groups.values_mut() {
            if let Some(start) = start_of_return(group) {
                group.episode.period.date_if_undated(start);
            }
        }
    }
}

fn start_of_return(group: &Group) -> Option<Timestamp> {
    // A return without a message leaves no mark in the group.
    let is_quiet = group.firing().all(TrackedAlert::is_quiet_return);
    let returned = group.firing().filter(|alert| {
        !alert.has_new_subject && (is_quiet || alert.fired_revision == group.revisions.reopened)
    });

    let starts = returned.map(|alert| {
        if alert.announced_before {
            alert.changed_at
        } else {
            alert.started_at()
        }
    });
    starts.min()
}
