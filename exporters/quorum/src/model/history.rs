//! What only time shows: elections between two rounds of probes, time without a leader, a log that
//! does not grow while others do.
//!
//! The time is an argument. A round in which nobody could be probed adds nothing.

use std::collections::VecDeque;
use std::time::Duration;

use gjallarhorn_service::Timestamp;

use super::cluster_view::ClusterView;
use super::input::Input;

/// A log has this much time to reach the index that the longest log had.
const CATCH_UP: Duration = Duration::from_secs(10);
/// How long the index of the longest log is remembered.
const REMEMBERED: Duration = Duration::from_secs(120);

/// What has been seen since this process started.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    last_round: Option<Timestamp>,
    leader: Option<u64>,
    leader_since: Option<Timestamp>,
    term: Option<u64>,
    /// Elections counted by the term since a leader was last confirmed. The next confirmed leader
    /// is then no further election.
    elections_by_term: u64,
    leader_changes: u64,
    leaderless: Duration,
    highest_indexes: VecDeque<(Timestamp, u64)>,
}

impl History {
    /// Adds a round of probes: who leads, and the Raft term on this node's disk if it could be
    /// read.
    pub(crate) fn add_round(
        &mut self,
        now: Timestamp,
        view: &ClusterView,
        input: &Input,
        term: Option<u64>,
    ) {
        self.count_elections(view, term, now);

        if let Some(last) = self.last_round
            && input.is_any_up()
            && view.leader.is_none()
        {
            self.leaderless += now.since(last);
        }
        self.last_round = Some(now);
    }

    /// Adds the last index of the longest log.
    pub(crate) fn add_highest_index(&mut self, now: Timestamp, index: u64) {
        while self
            .highest_indexes
            .front()
            .is_some_and(|(then, _)| now.since(*then) > REMEMBERED)
        {
            self.highest_indexes.pop_front();
        }
        self.highest_indexes.push_back((now, index));
    }

    /// Whether a log that ended at `index` when it was read at `taken` has stalled: the longest log
    /// was beyond that index ten seconds earlier.
    #[must_use]
    pub(crate) fn is_stalled(&self, index: u64, taken: Timestamp) -> bool {
        let is_old = |then: &Timestamp| taken.monotonic.saturating_sub(then.monotonic) >= CATCH_UP;
        let then = self
            .highest_indexes
            .iter()
            .rev()
            .find(|(then, _)| is_old(then));
        then.is_some_and(|(_, highest)| index < *highest)
    }

    fn count_elections(&mut self, view: &ClusterView, term: Option<u64>, now: Timestamp) {
        if let Some(before) = self.term
            && let Some(term) = term
        {
            let elections = term.saturating_sub(before);
            self.leader_changes += elections;
            self.elections_by_term += elections;
        }
        self.term = term.or(self.term);
        let Some(leader) = view.leader.as_ref().map(|leader| leader.id) else {
            return;
        };
        if self.leader.is_some_and(|before| before != leader) && self.elections_by_term == 0 {
            self.leader_changes += 1;
        }
        if self.leader != Some(leader) || self.elections_by_term > 0 {
            self.leader_since = Some(now);
        }
        self.leader = Some(leader);
        self.elections_by_term = 0;
    }

    /// Elections seen.
    #[must_use]
    pub(crate) fn leader_changes(&self) -> u64 {
        self.leader_changes
    }

    /// Time without a confirmed leader.
    #[must_use]
    pub(crate) fn leaderless(&self) -> Duration {
        self.leaderless
    }

    /// Since when the leader that is confirmed now has been seen as the leader.
    #[must_use]
    pub(crate) fn leader_since(&self, view: &ClusterView) -> Option<Timestamp> {
        // The time is that of the last leader that a round has confirmed, which may be another.
        if self.leader != Some(view.leader.as_ref()?.id) {
            return None;
        }
        self.leader_since
    }
}
