//! Stops that were approved. After a "yes" the node counts as stopped until it is seen down.
//! Without this, three requests within seconds would approve the stop of all three nodes before the
//! first has begun to shut down.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_service::Timestamp;

use crate::source::dqlite::{PeerFailure, ProbeResult};

/// A node that was not stopped this long after its approval will not be.
const EXPIRES: Duration = Duration::from_secs(300);

/// When the stop of each member was approved, by address.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ApprovedStops(BTreeMap<String, Timestamp>);

impl ApprovedStops {
    /// The approvals that an earlier run saved.
    pub(crate) fn restored(all: impl IntoIterator<Item = (String, Timestamp)>) -> ApprovedStops {
        ApprovedStops(all.into_iter().collect())
    }

    /// Approves the stop of the member at an address.
    pub(super) fn add(&mut self, address: &str, now: Timestamp) {
        self.0.insert(address.to_owned(), now);
    }

    /// Removes the approval of the member at an address.
    pub(super) fn remove(&mut self, address: &str) {
        self.0.remove(address);
    }

    /// Removes the approvals of nodes that went down or were restarted between two rounds of
    /// probes, and those that expired.
    pub(super) fn remove_stopped(
        &mut self,
        now: Timestamp,
        previous: &[ProbeResult],
        current: &[ProbeResult],
    ) {
        self.0.retain(|address, at| {
            let before = previous.iter().find(|result| result.address == *address);
            let after = current.iter().find(|result| result.address == *address);
            now.since(*at) < EXPIRES && !after.is_some_and(|after| has_stopped(before, after))
        });
    }

    /// The approvals that have not expired at `now`, each with its age.
    pub(crate) fn current(&self, now: Timestamp) -> impl Iterator<Item = (&str, Duration)> {
        let ages = self
            .0
            .iter()
            .map(move |(address, at)| (address.as_str(), now.since(*at)));
        ages.filter(|(_, age)| *age < EXPIRES)
    }

    /// All approvals, to be saved.
    pub(crate) fn all(&self) -> impl Iterator<Item = (&String, &Timestamp)> {
        self.0.iter()
    }
}

/// Whether a node was stopped between two probes: it refuses connections, did not answer twice, or
/// needed a new connection. A single timeout may be a lost packet.
fn has_stopped(before: Option<&ProbeResult>, after: &ProbeResult) -> bool {
    match &after.outcome {
        Ok(peer) => {
            peer.connect_times.is_some() && before.is_some_and(|before| before.outcome.is_ok())
        }
        Err(error) if matches!(error.kind, PeerFailure::Refused | PeerFailure::Reset) => true,
        Err(_) => {
            before.is_some_and(|before| before.outcome.is_err() && before.probed != after.probed)
        }
    }
}
