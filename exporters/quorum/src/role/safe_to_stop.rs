//! Approves the stop of a node, and never of two.
//!
//! Two exporters may be asked at the same moment. So each first notes its approval, where the
//! others can read it, and only then reads theirs. At least one of the two sees the other, and
//! steps back.

use std::time::Duration;

use gjallarhorn_service::Timestamp;
use gjallarhorn_service::http::Answer;
use tokio::time::Instant;

use super::http::{self, StopResponse};
use super::{DISK_TIMEOUT, ETCD_POLL, EXPORTERS_POLL, RAFT_POLL, Shared, lock};
use crate::readings::max_age;

/// How long a request waits for the polls, as a multiple of `deadline`. If an exporter does not
/// answer, a requested round takes four deadlines. One such round may have just begun for an
/// earlier request, so the time must be enough for two rounds.
const DEADLINES: u32 = 9;
/// How often the stop that goes first looks whether the others have stepped back.
const MOST_READS: usize = 5;
/// The time that the others get for that.
const PAUSE: Duration = Duration::from_millis(100);

impl Shared {
    /// Whether a node may be stopped, from readings that are no older than the request.
    pub(super) async fn safe_to_stop(&self, node: Option<String>, requested: Timestamp) -> Answer {
        let Some(node) = node else {
            return Answer::text(
                400,
                "the parameter `node` is missing: a member's id, address, host or host name\n",
            );
        };
        let timeout = DEADLINES * self.config.deadline.get();
        let deadline = Instant::now() + timeout;
        let response = if self.on_demand.wait_for_all(requested, timeout).await {
            self.approve(&node, requested, deadline).await
        } else {
            self.judge(&node, requested).not_fresh()
        };
        if response.approved.is_some() {
            // The next round of these polls writes the state file. `safe-to-stop` without a running
            // service ends after the response.
            self.on_demand
                .wait(&[RAFT_POLL, ETCD_POLL], Timestamp::now(), DISK_TIMEOUT)
                .await;
        }
        response.to_http()
    }

    /// The answer from the present readings. Those that were current at the time of the request
    /// still are after a wait.
    fn judge(&self, node: &str, requested: Timestamp) -> StopResponse {
        let assessment = lock(&self.readings).assess(requested, &self.config);
        let limit = max_age(self.config.interval.get());
        http::safe_to_stop(node, &assessment, requested, limit)
    }

    /// The answer. If it is yes, the node counts as stopped from now on.
    async fn approve(&self, node: &str, requested: Timestamp, deadline: Instant) -> StopResponse {
        // One request must not withdraw the approval that another one relies on.
        let _alone = self.approving.lock().await;
        let response = self.judge(node, requested);
        let Some(address) = response.approved.clone() else {
            return response;
        };
        let was_approved = lock(&self.readings).is_stop_approved(&address, requested);
        lock(&self.readings).approve_stop(&address, requested);
        // A worker or a member that is down does not count for the quorum.
        let is_member_up = lock(&self.readings).is_stop_approved(&address, requested);
        let response = if is_member_up {
            self.confirm(node, &address, requested, deadline).await
        } else {
            response
        };
        // An earlier yes stays, because its node may be stopping.
        if response.approved.is_none() && !was_approved {
            lock(&self.readings).withdraw_stop(&address);
        }
        self.assess(requested);
        response
    }

    /// The answer after the other exporters were read again.
    async fn confirm(
        &self,
        node: &str,
        address: &str,
        requested: Timestamp,
        deadline: Instant,
    ) -> StopResponse {
        let mut reads = 0;
        loop {
            if !self.on_demand.wait_for_next(EXPORTERS_POLL, deadline).await {
                return self.judge(node, requested).not_fresh();
            }
            reads += 1;
            let response = self.judge(node, requested);
            // If all stepped back, one cron line on every node would never get a yes.
            let first = lock(&self.readings).first_approved_stop(requested, &self.config);
            let goes_first = first.as_deref() == Some(address);
            if response.approved.is_some() || !goes_first || reads == MOST_READS {
                return response;
            }
            tokio::time::sleep(PAUSE).await;
        }
    }
}
