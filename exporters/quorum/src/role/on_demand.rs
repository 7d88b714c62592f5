//! Polls that run on request: whether a node may be stopped is answered from readings that are
//! newer than the request.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;
use std::time::Duration;

use gjallarhorn_service::Timestamp;
use gjallarhorn_service::role::Nudge;
use tokio::sync::watch;
use tokio::time::Instant;

use super::lock;

/// The least time between the starts of two requested rounds, so that many requests share a round.
const SPACING: Duration = Duration::from_millis(250);

/// The polls that can be requested, and when the last complete round of each began. A complete
/// round also probes members that failed a moment ago, which a regular round leaves out.
#[derive(Debug)]
pub(super) struct OnDemandPolls {
    complete_rounds: Mutex<BTreeMap<&'static str, Timestamp>>,
    /// Polls whose next round was requested and must be complete.
    requested: Mutex<BTreeSet<&'static str>>,
    rounds: Mutex<BTreeMap<&'static str, Rounds>>,
    nudges: BTreeMap<&'static str, Nudge>,
    round_finished: watch::Sender<()>,
}

/// How many rounds of a poll have begun, and which of them was the last to end.
#[derive(Clone, Copy, Debug, Default)]
struct Rounds {
    begun: u64,
    ended: u64,
}

impl OnDemandPolls {
    pub(super) fn new(polls: &[&'static str]) -> OnDemandPolls {
        let nudges = polls.iter().map(|poll| (*poll, Nudge::default())).collect();
        OnDemandPolls {
            complete_rounds: Mutex::default(),
            requested: Mutex::default(),
            rounds: Mutex::default(),
            nudges,
            round_finished: watch::Sender::new(()),
        }
    }

    /// What starts a round of a poll before its time.
    pub(super) fn nudge(&self, poll: &str) -> Nudge {
        self.nudges.get(poll).cloned().unwrap_or_default()
    }

    /// Requests a complete round of a poll now.
    pub(super) fn request(&self, poll: &'static str) {
        lock(&self.requested).insert(poll);
        self.nudge(poll).give();
    }

    /// Whether the round that a poll begins now was requested. Then it must be complete.
    pub(super) fn take_request(&self, poll: &'static str) -> bool {
        lock(&self.rounds).entry(poll).or_default().begun += 1;
        lock(&self.requested).remove(poll)
    }

    /// Notes the end of a round that began at `began`, failed or not. Only a complete round
    /// satisfies a request.
    pub(super) fn finished(&self, poll: &'static str, began: Timestamp, complete: bool) {
        if complete {
            lock(&self.complete_rounds).insert(poll, began);
        }
        if let Some(rounds) = lock(&self.rounds).get_mut(poll) {
            rounds.ended = rounds.begun;
        }
        self.round_finished.send_replace(());
    }

    /// Waits for the end of a round that has not begun yet, at most until `deadline`. It need not
    /// be complete. Returns whether it has ended, or this host has no such poll.
    pub(super) async fn wait_for_next(&self, poll: &'static str, deadline: Instant) -> bool {
        let Some(nudge) = self.nudges.get(poll) else {
            return true;
        };
        let rounds = || *lock(&self.rounds).entry(poll).or_default();
        let mut round_finished = self.round_finished.subscribe();
        let last = rounds().begun;
        let waiting = async {
            while rounds().ended <= last {
                if rounds().begun == last {
                    nudge.give();
                }
                // This fails only without a sender, and `self` has one.
                let _ = round_finished.changed().await;
            }
        };
        tokio::time::timeout_at(deadline, waiting).await.is_ok()
    }

    /// Waits until every poll has finished a complete round that began after `requested`, at most
    /// for `timeout`. Returns whether all have.
    pub(super) async fn wait_for_all(&self, requested: Timestamp, timeout: Duration) -> bool {
        let polls: Vec<&'static str> = self.nudges.keys().copied().collect();
        self.wait_spaced(&polls, requested, timeout).await
    }

    /// The same for some polls. A poll whose last round has just begun is given a pause first.
    pub(super) async fn wait_spaced(
        &self,
        polls: &[&'static str],
        requested: Timestamp,
        timeout: Duration,
    ) -> bool {
        let pauses = self
            .outdated(polls, requested)
            .into_iter()
            .filter_map(|poll| {
                let began = *lock(&self.complete_rounds).get(poll)?;
                Some(SPACING.saturating_sub(requested.since(began)))
            });
        let pause = pauses.max().unwrap_or_default();
        tokio::time::sleep(pause).await;
        self.wait(polls, requested, timeout.saturating_sub(pause))
            .await
    }

    /// The same without a pause.
    pub(super) async fn wait(
        &self,
        polls: &[&'static str],
        requested: Timestamp,
        timeout: Duration,
    ) -> bool {
        let mut round_finished = self.round_finished.subscribe();
        let waiting = async {
            loop {
                let outdated = self.outdated(polls, requested);
                if outdated.is_empty() {
                    return;
                }
                // A round that was already running when it was requested may have read too early,
                // so it is requested again.
                outdated.into_iter().for_each(|poll| self.request(poll));
                if round_finished.changed().await.is_err() {
                    return;
                }
            }
        };
        tokio::time::timeout(timeout, waiting).await.is_ok()
    }

    /// The polls without a complete round that began after `requested`. One that this host does not
    /// have is left out.
    fn outdated(&self, polls: &[&'static str], requested: Timestamp) -> Vec<&'static str> {
        let rounds = lock(&self.complete_rounds);
        let is_fresh = |poll: &&str| {
            rounds
                .get(*poll)
                .is_some_and(|began| requested.since(*began).is_zero())
        };
        polls
            .iter()
            .copied()
            .filter(|poll| self.nudges.contains_key(poll) && !is_fresh(poll))
            .collect()
    }
}
