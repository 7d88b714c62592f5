//! The start and the end of the latest episode of a group, as the history shows them.

use serde::{Deserialize, Serialize};

use crate::time::Timestamp;

/// What a group remembers of its latest episode. Its alerts do not tell: they are replaced, and
/// forgotten at the end.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Period {
    pub(crate) latest: Times,
    pub(crate) earlier: Option<Times>,
    /// Alerts that fired before this revision belong to an earlier episode.
    pub(crate) first_revision: u64,
    /// The revision of which the ledger has the facts.
    pub(crate) recorded_revision: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Times {
    pub(crate) key: u32,
    pub(crate) started_at: Option<Timestamp>,
    pub(crate) ended_at: Option<Timestamp>,
}

impl Period {
    /// Sets the start of an episode that an earlier release has begun.
    pub(crate) fn date_if_undated(&mut self, start: Timestamp) {
        if self.latest.key == 0 {
            self.latest.started_at.get_or_insert(start);
        }
    }
}
