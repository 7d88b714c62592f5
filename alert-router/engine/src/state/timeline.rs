//! What has happened in an episode, as its message lists it.

use serde::{Deserialize, Serialize};

use crate::time::Timestamp;

/// The longest text of an entry, in characters.
const MAX_ENTRY_TEXT: usize = 80;

/// The entries of an episode, the oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Timeline {
    #[serde(rename = "timeline")]
    pub(crate) entries: Vec<TimelineEntry>,
    /// The number of older entries that were removed.
    #[serde(rename = "dropped_timeline_entries")]
    pub(crate) dropped: u64,
}

/// An entry of the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TimelineEntry {
    pub(crate) at: Timestamp,
    pub(crate) text: String,
}

impl Timeline {
    /// Adds an entry. At most `max_entries` are kept, and the oldest are counted and removed.
    pub(crate) fn add(&mut self, at: Timestamp, text: &str, max_entries: usize) {
        let text = text.chars().take(MAX_ENTRY_TEXT).collect();
        self.entries.push(TimelineEntry { at, text });
        while self.entries.len() > max_entries.max(1) {
            self.entries.remove(0);
            self.dropped += 1;
        }
    }

    /// Moves the times with the router's clock.
    pub(crate) fn shift(&mut self, by_ms: i64) {
        for entry in &mut self.entries {
            entry.at = entry.at.shifted(by_ms);
        }
    }
}
