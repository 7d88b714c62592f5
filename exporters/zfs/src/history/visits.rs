//! Pools that come and go, such as that of a USB disk which is imported only for its backup.

use super::{History, PoolHistory};

/// A pool that leaves within a week of its return comes and goes, until it stays away for as long
/// (seconds).
const WEEK: u64 = 8 * 86_400;
/// The scrubs of a pool that the configuration calls removable are watched for so long after its
/// export (seconds).
const WATCHED: u64 = 90 * 86_400;

impl History {
    /// Notes which pools the configuration calls removable.
    pub(crate) fn set_removable(&mut self, pools: &[String]) {
        self.pools
            .iter_mut()
            .for_each(|(name, past)| past.removable = pools.contains(name));
    }

    /// The pools that may be away at `now` (seconds since 1970) and are expected to come back.
    pub(crate) fn away(&self, now: u64) -> impl Iterator<Item = (&str, &PoolHistory)> {
        let is_watched = move |past: &PoolHistory| {
            let limit = if past.removable { WATCHED } else { WEEK };
            let away = past
                .absent_since
                .map_or(0, |since| now.saturating_sub(since));
            !past.forgotten && past.left_soon(past.absent_since.unwrap_or(now)) && away < limit
        };
        self.pools
            .iter()
            .filter(move |(_, past)| is_watched(past))
            .map(|(name, past)| (name.as_str(), past))
    }
}

impl PoolHistory {
    /// Whether its export is no news.
    pub(super) fn comes_and_goes(&self) -> bool {
        self.removed.is_some_and(|at| self.left_soon(at))
    }

    /// Whether to leave at this time is usual for it.
    fn left_soon(&self, time: u64) -> bool {
        self.removable
            || self
                .returned
                .is_some_and(|returned| time.saturating_sub(returned) < WEEK)
    }
}
