//! What the configuration expects of a target.

use std::time::Duration;

use gjallarhorn_text::wildcard::matches;
use jiff::Timestamp;

use crate::model::{Expectation, Item, Schedule, Status};

/// What is expected of every item of a target.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    /// From the configuration. It wins over what a source says of its schedule.
    pub(crate) schedule: Option<Schedule>,
    /// Where neither says anything.
    pub(crate) default: Schedule,
    /// From the configuration; a third of the time between two backups without it.
    pub(crate) grace: Option<Duration>,
    /// How long a backup may run.
    pub(crate) max_runtime: Option<Duration>,
    /// An item without new backups is forgotten after this time, unless it is the only one or its
    /// source still tries.
    pub(crate) forget_after: Duration,
    /// Patterns of items and parts that are gone for good.
    pub(crate) retired: Vec<String>,
    /// Earlier backups are not compared with later ones.
    pub(crate) usual_since: Option<Timestamp>,
}

impl Plan {
    pub(super) fn is_retired(&self, name: &str) -> bool {
        !name.is_empty() && self.retired.iter().any(|pattern| matches(pattern, name))
    }

    pub(super) fn expectation(&self, item: &Item, since: Timestamp) -> Expectation {
        let schedule = match (&self.schedule, &item.schedule) {
            _ if item.is_extra => &Schedule::Unscheduled,
            (Some(schedule), _) | (None, Some(schedule)) => schedule,
            (None, None) => &self.default,
        };
        let grace = self
            .grace
            .or_else(|| schedule.interval(since).map(|interval| interval / 3));
        Expectation {
            schedule: schedule.clone(),
            grace: grace.unwrap_or_default(),
            since,
        }
    }

    /// When a backup that has been running since then has taken too long. Without a limit in the
    /// configuration, three times the usual duration and the grace time are too long. Nobody can
    /// tell as long as nothing is usual.
    pub(super) fn run_deadline(&self, since: Timestamp, status: &Status) -> Option<Timestamp> {
        let grace = self.grace.unwrap_or(status.interval / 3);
        let longest = self
            .max_runtime
            .or_else(|| status.usual.duration?.checked_mul(3)?.checked_add(grace))?;
        since.checked_add(longest).ok()
    }
}
