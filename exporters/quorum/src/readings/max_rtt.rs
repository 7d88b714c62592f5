//! The longest round-trip time of each peer in the last minute, so that a spike between two scrapes
//! is not lost.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use gjallarhorn_service::Timestamp;

const WINDOW: Duration = Duration::from_secs(60);

/// Round-trip times by peer.
#[derive(Debug, Default)]
pub(crate) struct MaxRtt(BTreeMap<String, VecDeque<(Timestamp, Duration)>>);

impl MaxRtt {
    /// Adds the time of a request.
    pub(crate) fn add(&mut self, peer: &str, now: Timestamp, rtt: Duration) {
        self.0
            .entry(peer.to_owned())
            .or_default()
            .push_back((now, rtt));
    }

    /// Removes what is older than a minute.
    pub(crate) fn remove_old(&mut self, now: Timestamp) {
        for times in self.0.values_mut() {
            times.retain(|(at, _)| now.since(*at) <= WINDOW);
        }
        self.0.retain(|_, times| !times.is_empty());
    }

    /// The longest time of a peer.
    pub(crate) fn of_peer(&self, peer: &str) -> Option<Duration> {
        self.0.get(peer)?.iter().map(|(_, rtt)| *rtt).max()
    }
}
