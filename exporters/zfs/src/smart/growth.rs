//! How a count of errors has changed.

use serde::{Deserialize, Serialize};

/// For so many seconds after the reading that first shows them, errors are new.
const WINDOW: u64 = 3 * 86_400;
/// The most earlier values; more than the timer reads in the window.
const EARLIER_LIMIT: usize = 500;

/// A count, and the lower values that it had within the window.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Growth {
    count: u64,
    /// Each value, after the time of the first reading that had another one.
    earlier: Vec<(u64, u64)>,
}

impl Growth {
    /// The first reading of a count.
    pub(super) fn new(count: u64) -> Growth {
        Growth {
            count,
            earlier: Vec::new(),
        }
    }

    /// Takes a reading at `now`, in seconds since 1970.
    pub(super) fn update(&mut self, count: u64, now: u64) {
        if self.earlier.len() < EARLIER_LIMIT {
            self.earlier.push((now, self.count));
        }
        // A clock that was set back must not make the window longer.
        self.earlier
            .iter_mut()
            .for_each(|(until, _)| *until = now.min(*until));
        self.earlier
            .retain(|(until, value)| *value < count && now - until < WINDOW);
        self.count = count;
    }

    /// Takes a reading that lacks the count.
    pub(super) fn keep(&mut self, now: u64) {
        self.update(self.count, now);
    }

    /// The last count.
    pub(super) fn count(&self) -> u64 {
        self.count
    }

    /// By how much the count is above its lowest value within the window.
    pub(super) fn new_errors(&self) -> u64 {
        self.earlier
            .iter()
            .map(|(_, value)| self.count.saturating_sub(*value))
            .max()
            .unwrap_or(0)
    }
}
