//! Whether this node's disk was full since its dqlite was started. Such a voter may follow the
//! leader again once there is space, but still not store its last entries until dqlite is
//! restarted. So a full disk is remembered until then.
//!
//! A missing open segment proves nothing by itself: dqlite closes its segments when it is stopped,
//! and a spare, or a voter that waits for a quorum, has none.

use std::time::Duration;

use gjallarhorn_service::Timestamp;

use crate::model::Disk;
use crate::model::input::has_space_for_segment;
use crate::source::dqlite::{PeerFailure, PeerStatus, ProbeError};

/// The time that dqlite needs to create its open segments.
const SEGMENTS_CREATED: Duration = Duration::from_secs(2);
/// While dqlite installs a snapshot it has no open segment for up to this time.
const SNAPSHOT: Duration = Duration::from_secs(30);

/// Remembers a full disk.
#[derive(Debug, Default)]
pub(super) struct DiskFull {
    was_full: bool,
    /// A reading since the last round of probes found no space.
    had_no_space: bool,
    /// The last probe timed out. dqlite may still be running, so a new connection is no proof of a
    /// restart.
    timed_out: bool,
    /// Since when dqlite receives the log.
    receives_log_since: Option<Timestamp>,
    /// Since when dqlite cannot write.
    cannot_write_since: Option<Timestamp>,
}

/// How a probe reached this node's dqlite.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Contact {
    /// On the connection of the last probe.
    SameConnection,
    /// On a new connection.
    NewConnection,
    /// It refused or closed the connection.
    Stopped,
    /// It did not answer in time, and may still be running.
    TimedOut,
}

impl Contact {
    pub(super) fn of(outcome: &Result<PeerStatus, ProbeError>) -> Contact {
        match outcome {
            Ok(peer) if peer.connect_times.is_none() => Contact::SameConnection,
            Ok(_) => Contact::NewConnection,
            Err(error) if matches!(error.kind, PeerFailure::Refused | PeerFailure::Reset) => {
                Contact::Stopped
            }
            Err(_) => Contact::TimedOut,
        }
    }
}

impl DiskFull {
    /// What an earlier run saved. dqlite may not have been restarted since, so the first new
    /// connection proves nothing.
    pub(super) fn restored(was_full: bool) -> DiskFull {
        DiskFull {
            was_full,
            timed_out: true,
            ..DiskFull::default()
        }
    }

    /// Whether the disk is full, or was since dqlite was last started.
    pub(super) fn was_full(&self) -> bool {
        self.was_full || (self.had_no_space && self.receives_log_since.is_some())
    }

    /// Adds a reading of the free space. Each one counts, because there may be space again before
    /// the next round.
    pub(super) fn add_free_space(&mut self, free_bytes: Option<u64>) {
        self.had_no_space |= !has_space_for_segment(free_bytes);
    }

    /// Adds a round of probes: how this node's dqlite was reached, whether it receives the log, and
    /// its disk with the time of that reading.
    pub(super) fn add_round(
        &mut self,
        now: Timestamp,
        contact: Contact,
        receives_log: bool,
        disk: Option<(Timestamp, &Disk)>,
    ) {
        // A restart since the last round does not clear this: the disk may have become full after
        // it.
        let had_no_space = std::mem::take(&mut self.had_no_space);
        if contact == Contact::Stopped || (contact == Contact::NewConnection && !self.timed_out) {
            *self = DiskFull::default();
        }
        self.timed_out = contact == Contact::TimedOut;
        self.receives_log_since = self
            .receives_log_since
            .or(Some(now))
            .filter(|_| receives_log);
        let since = self.receives_log_since;
        let has_segments =
            |taken: Timestamp| since.is_some_and(|since| taken.since(since) >= SEGMENTS_CREATED);
        let is_failing =
            disk.is_some_and(|(taken, disk)| has_segments(taken) && disk.cannot_write());
        self.cannot_write_since = self.cannot_write_since.or(Some(now)).filter(|_| is_failing);
        let no_snapshot = self
            .cannot_write_since
            .is_some_and(|since| now.since(since) >= SNAPSHOT);
        self.was_full |= no_snapshot || (had_no_space && receives_log);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEALTHY: Disk = Disk {
        last_index: 7,
        open_segments: 3,
        free_bytes: Some(1 << 30),
        log_stalled: false,
        was_full: false,
        in_sync_with: None,
        stays_behind: false,
    };
    const FULL: Disk = Disk {
        free_bytes: Some(0),
        ..HEALTHY
    };
    const NO_SEGMENT: Disk = Disk {
        open_segments: 0,
        log_stalled: true,
        ..HEALTHY
    };

    fn at(seconds: u64) -> Timestamp {
        Timestamp::at(Duration::from_secs(seconds), Duration::from_secs(seconds))
    }

    /// Adds a round every three seconds, each with a new reading of the disk. Returns `was_full`
    /// after each.
    fn after(rounds: &[(Contact, bool, Disk)]) -> Vec<bool> {
        let mut state = DiskFull::default();
        let round = |(number, (contact, receives_log, disk)): (usize, &(Contact, bool, Disk))| {
            let now = at(3 * number as u64);
            state.add_free_space(disk.free_bytes);
            state.add_round(now, *contact, *receives_log, Some((now, disk)));
            state.was_full()
        };
        rounds.iter().enumerate().map(round).collect()
    }

    use Contact::{NewConnection, SameConnection, Stopped, TimedOut};

    #[test]
    fn a_full_disk_is_remembered_until_dqlite_is_restarted() {
        let rounds = [
            (NewConnection, true, HEALTHY),
            (SameConnection, true, FULL),
            (SameConnection, true, HEALTHY),
            (Stopped, true, NO_SEGMENT),
            (NewConnection, true, HEALTHY),
        ];
        assert_eq!(after(&rounds), [false, true, true, false, false]);
        // A restart between two probes.
        let fast = [
            (NewConnection, true, HEALTHY),
            (SameConnection, true, FULL),
            (NewConnection, true, HEALTHY),
            (SameConnection, true, HEALTHY),
        ];
        assert_eq!(after(&fast), [false, true, false, false]);
    }

    #[test]
    fn a_disk_that_is_full_right_after_a_restart_is_remembered() {
        let rounds = [
            (Stopped, true, NO_SEGMENT),
            (NewConnection, true, FULL),
            (SameConnection, true, HEALTHY),
        ];
        assert_eq!(after(&rounds), [false, true, true]);
    }

    #[test]
    fn a_disk_that_is_freed_while_dqlite_is_stopped_is_not_remembered() {
        let rounds = [
            (SameConnection, true, FULL),
            (Stopped, true, FULL),
            (NewConnection, true, HEALTHY),
        ];
        assert_eq!(after(&rounds), [true, true, false]);
    }

    #[test]
    fn a_disk_that_is_full_between_two_rounds_is_remembered() {
        for receives_log in [true, false] {
            let mut state = DiskFull::default();
            state.add_round(at(0), NewConnection, receives_log, Some((at(0), &HEALTHY)));
            state.add_free_space(FULL.free_bytes);
            state.add_free_space(HEALTHY.free_bytes);
            assert_eq!(state.was_full(), receives_log);
            state.add_round(at(3), SameConnection, receives_log, Some((at(3), &HEALTHY)));
            assert_eq!(state.was_full(), receives_log);
        }
    }

    #[test]
    fn a_full_disk_is_remembered_over_a_restart_of_the_exporter() {
        let mut state = DiskFull::restored(true);
        let rounds = [
            (0, NewConnection, true),
            (3, SameConnection, true),
            (6, Stopped, false),
            (9, NewConnection, false),
        ];
        for (second, contact, expected) in rounds {
            state.add_round(at(second), contact, true, Some((at(second), &HEALTHY)));
            assert_eq!(state.was_full(), expected, "{second} s");
        }
    }

    #[test]
    fn a_new_connection_after_a_timeout_is_no_restart() {
        let rounds = [
            (NewConnection, true, HEALTHY),
            (SameConnection, true, FULL),
            (TimedOut, true, HEALTHY),
            (NewConnection, true, HEALTHY),
        ];
        assert_eq!(after(&rounds), [false, true, true, true]);
    }

    /// A spare has no open segment, nor has a voter that waits for the others after a power cut.
    #[test]
    fn a_node_that_does_not_receive_the_log_is_not_full() {
        let waiting = vec![(SameConnection, false, NO_SEGMENT); 20];
        let rounds = [
            vec![(NewConnection, false, NO_SEGMENT)],
            waiting,
            vec![
                (SameConnection, true, NO_SEGMENT),
                (SameConnection, true, HEALTHY),
            ],
        ];
        assert!(after(&rounds.concat()).iter().all(|was_full| !was_full));
    }

    /// A voter that installs a snapshot has no open segment for a while. One whose disk refuses new
    /// files never gets one.
    #[test]
    fn no_open_segment_for_half_a_minute_counts_as_a_full_disk() {
        let rounds = |without_segment| {
            [
                vec![(NewConnection, true, HEALTHY)],
                vec![(SameConnection, true, NO_SEGMENT); without_segment],
                vec![(SameConnection, true, HEALTHY)],
            ]
        };
        assert_eq!(after(&rounds(10).concat()).last(), Some(&false));
        assert_eq!(after(&rounds(11).concat()).last(), Some(&true));
    }
}
