//! Whether this node's log ends where the leader's does.
//!
//! A voter whose disk was full for a second may follow the leader from then on and always stay a
//! few entries behind (libdqlite 1.11.1). Its log grows like all others, but it never acknowledges
//! the last entry, so it does not help the quorum. While a cluster writes, only two readings in the
//! right order show this: first the log here, then the leader's. If both end at the same index,
//! nothing was missing here.

use std::time::Duration;

use gjallarhorn_service::Timestamp;

/// After this many comparisons in a row without a match the voter does not count: half a minute at
/// the default interval. A healthy voter misses a few while the cluster writes a lot.
const MAX_MISSES: u32 = 10;
/// A miss counts only this long after the last one. Each `safe-to-stop` adds a comparison, and many
/// of them in a row prove nothing.
const MISS_SPACING: Duration = Duration::from_secs(2);
/// If the leader wrote more entries than this since the last comparison, even a healthy voter may
/// be behind every time.
const BUSY: u64 = 100;

/// The result of the comparisons.
#[derive(Debug, Default)]
pub(super) struct LogSync {
    /// The leader (a member id), and when both logs last ended at the same index.
    last_in_sync: Option<(u64, Timestamp)>,
    /// The last comparison, and the last index of the leader's log at that time.
    last_comparison: Option<(Timestamp, u64)>,
    /// Comparisons without a match since the last match. Those on a busy cluster are not counted.
    misses: u32,
    /// When the last of them was counted.
    last_miss: Option<Timestamp>,
}

impl LogSync {
    /// Notes who leads. A match with the log of another leader proves nothing.
    pub(super) fn set_leader(&mut self, leader: Option<u64>) {
        self.last_in_sync = self
            .last_in_sync
            .filter(|(known, _)| Some(*known) == leader);
    }

    /// Adds a comparison at `at`: the last index of the log here, and that of the leader's log,
    /// which was read later.
    pub(super) fn compare(
        &mut self,
        at: Timestamp,
        leader: u64,
        own_index: u64,
        leader_index: u64,
    ) {
        let previous = self.last_comparison.replace((at, leader_index));
        if previous.is_some_and(|(previous, _)| previous == at) {
            return;
        }
        if own_index == leader_index {
            self.last_in_sync = Some((leader, at));
            self.misses = 0;
        } else if previous.is_none_or(|(_, previous)| leader_index.saturating_sub(previous) <= BUSY)
            && self
                .last_miss
                .is_none_or(|last| at.since(last) >= MISS_SPACING)
        {
            self.last_miss = Some(at);
            self.misses = self.misses.saturating_add(1);
        }
    }

    /// The leader, and when both logs last ended at the same index.
    pub(super) fn last_in_sync(&self) -> Option<(u64, Timestamp)> {
        self.last_in_sync
    }

    /// Whether this log stays behind the leader's.
    pub(super) fn stays_behind(&self) -> bool {
        self.misses >= MAX_MISSES
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn at(seconds: u64) -> Timestamp {
        Timestamp::at(Duration::from_secs(seconds), Duration::from_secs(seconds))
    }

    proptest! {
        /// Such a voter lacks the last 3 or 4 entries, however much is written and whenever the
        /// logs are compared.
        #[test]
        fn a_log_that_always_lacks_the_last_entries_stays_behind(
            rounds in prop::collection::vec((0..50_u64, 0..50_u64, 3..=4_u64), 10..40),
        ) {
            let (mut sync, mut end) = (LogSync::default(), 1_000);
            for (number, (written_before, written_between, missing)) in (0..).zip(rounds) {
                end += written_before;
                let own_index = end - missing;
                end += written_between;
                sync.compare(at(3 * number), 7, own_index, end);
                prop_assert_eq!(sync.last_in_sync(), None);
            }
            prop_assert!(sync.stays_behind());
        }

        /// It is in sync whenever nothing was written between the two readings.
        #[test]
        fn a_healthy_log_is_in_sync_as_soon_as_the_cluster_pauses(rounds in prop::collection::vec(0..3_u64, 1..40)) {
            let (mut sync, mut end) = (LogSync::default(), 1_000);
            for (number, written_between) in (0..).zip(rounds) {
                let own_index = end;
                end += written_between;
                sync.compare(at(3 * number), 7, own_index, end);
                prop_assert_eq!(sync.last_in_sync() == Some((7, at(3 * number))), written_between == 0);
            }
        }
    }

    #[test]
    fn a_log_is_neither_in_sync_nor_behind_while_the_cluster_never_pauses() {
        let mut sync = LogSync::default();
        (0..50).for_each(|number| sync.compare(at(3 * number), 7, 200 * number, 200 * number + 5));
        assert_eq!((sync.last_in_sync(), sync.stays_behind()), (None, false));
    }

    #[test]
    fn a_match_with_the_last_leader_does_not_count_for_the_next() {
        let mut sync = LogSync::default();
        sync.compare(at(0), 7, 5, 5);
        sync.set_leader(Some(7));
        assert_eq!(sync.last_in_sync(), Some((7, at(0))));
        sync.set_leader(None);
        assert_eq!(sync.last_in_sync(), None);
    }

    #[test]
    fn many_comparisons_within_seconds_are_no_proof() {
        let mut sync = LogSync::default();
        for time in (0..40).map(|number| Duration::from_millis(250 * number)) {
            sync.compare(Timestamp::at(time, time), 7, 4, 5);
        }
        assert!(!sync.stays_behind());
    }

    #[test]
    fn one_pair_of_readings_is_one_comparison() {
        let mut sync = LogSync::default();
        (0..20).for_each(|_| sync.compare(at(0), 7, 4, 5));
        assert!(!sync.stays_behind());
    }
}
