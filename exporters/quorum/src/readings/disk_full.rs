//! Whether this node's disk was full since its dqlite was started. Such a voter may follow the leader again once there
//! is space, but still not store its last entries until dqlite is restarted. So a full disk is remembered until then.
//!
//! A missing open segment proves nothing by itself: dqlite closes its segments when it is stopped, and a spare, or a
//! voter that waits for a quorum, has none.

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
    /// The last probe timed out. dqlite may still be running, so a new connection is no proof of a restart.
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
            Err(error) if matches!(error.kind, PeerFailure::Refused | PeerFailure::Reset) => Contact::Stopped,
            Err(_) => Contact::TimedOut,
        }
    }
}

impl DiskFull {
    /// What an earlier run saved. dqlite may not have been restarted since, so the first new connection proves nothing.
    pub(super) fn restored(was_full: bool) -> DiskFull {
        DiskFull { was_full, timed_out: true, ..DiskFull::default() }
    }

    /// Whether the disk is full, or was since dqlite was last started.
    pub(super) fn was_full(&self) -> bool {
        self.was_full
    }

    /// Adds a round of probes: how this node's dqlite was reached, whether it receives the log, and its disk with the
    /// time of that reading.
    pub(super) fn add_round(
        &mut self,
        now: Timestamp,
        contact: Contact,
        receives_log: bool,
        disk: Option<(Timestamp, &Disk)>,
    ) {
        if contact == Contact::Stopped || (contact == Contact::NewConnection && !self.timed_out) {
            *self = DiskFull::default();
        }
        self.timed_out = contact == Contact::TimedOut;
        self.receives_log_since = self.receives_log_since.or(Some(now)).filter(|_| receives_log);
        let since = self.receives_log_since;
        let has_segments = |taken: Timestamp| since.is_some_and(|since| taken.since(since) >= SEGMENTS_CREATED);
        let failing = disk.filter(|(taken, disk)| has_segments(*taken) && disk.cannot_write()).map(|(_, disk)| disk);
        self.cannot_write_since = self.cannot_write_since.or(Some(now)).filter(|_| failing.is_some());
        let no_snapshot = self.cannot_write_since.is_some_and(|since| now.since(since) >= SNAPSHOT);
        self.was_full |= failing.is_some_and(|disk| no_snapshot || !has_space_for_segment(disk.free_bytes));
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
    const FULL: Disk = Disk { free_bytes: Some(0), ..HEALTHY };
    const NO_SEGMENT: Disk = Disk { open_segments: 0, log_stalled: true, ..HEALTHY };

    fn at(seconds: u64) -> Timestamp {
        Timestamp::at(Duration::from_secs(seconds), Duration::from_secs(seconds))
    }

    /// Adds a round every three seconds, each with a new reading of the disk. Returns `was_full` after each.
    fn after(rounds: &[(Contact, bool, Disk)]) -> Vec<bool> {
        let mut state = DiskFull::default();
        let round = |(number, (contact, receives_log, disk)): (usize, &(Contact, bool, Disk))| {
            let now = at(3 * number as u64);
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
    fn a_full_disk_is_remembered_over_a_restart_of_the_exporter() {
        let mut state = DiskFull::restored(true);
        let rounds =
            [(0, NewConnection, true), (3, SameConnection, true), (6, Stopped, false), (9, NewConnection, false)];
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
            vec![(SameConnection, true, NO_SEGMENT), (SameConnection, true, HEALTHY)],
        ];
        assert!(after(&rounds.concat()).iter().all(|was_full| !was_full));
    }

    /// A voter that installs a snapshot has no open segment for a while. One whose disk refuses new files never gets
    /// one.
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
