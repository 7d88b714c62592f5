//! Probes every dqlite member: who leads, who is a member, and in which failure domain the member
//! is.
//!
//! [`DqliteClient`] keeps one connection to each member and probes all at the same time, so a
//! member that does not answer does not delay the others. The next request is sent only after the
//! response to the last one, because a node reads it only then. After a failure the member is not
//! probed for a while: each TLS handshake costs it some milliseconds of CPU, and it may have just
//! started.
//!
//! This module knows nothing of roles or majorities. It says what a peer answered, or why it did
//! not.

mod connection;
mod failure;
mod probe;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind, Timestamp};
use tokio::task::JoinSet;

use super::identity::Identity;
use super::peer_exporters::OwnRuntime;
use crate::parse::wire::{Description, Leader, Member};
use probe::{Peer, ProbeContext};

pub(crate) use connection::Resolver;
pub(super) use connection::{Lookup, connect_first};
pub(crate) use failure::Step;
pub(crate) use failure::{PeerFailure, ProbeError};

/// The timeout of each step. A probe takes at most the sum, with three requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Timeouts {
    /// Resolving the host name.
    pub resolve: Duration,
    /// Connecting.
    pub connect: Duration,
    /// The TLS handshake.
    pub tls: Duration,
    /// Each request, up to the last byte of its response.
    pub request: Duration,
}

impl Timeouts {
    /// `deadline` for each step. The TLS handshake has twice the time: it is the only slow step of
    /// a healthy member.
    pub(crate) fn of(deadline: Duration) -> Timeouts {
        Timeouts {
            resolve: deadline,
            connect: deadline,
            tls: 2 * deadline,
            request: deadline,
        }
    }
}

impl Default for Timeouts {
    /// A Raspberry Pi under load needs some hundred milliseconds for a handshake.
    fn default() -> Timeouts {
        Timeouts::of(Duration::from_secs(1))
    }
}

/// What a peer answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PeerStatus {
    /// The leader it names; `None` if it knows none. Standbys and spares never know one.
    pub leader: Option<Leader>,
    /// Its member list. That of a spare is empty or old.
    pub members: Vec<Member>,
    /// Its failure domain and weight; `None` if it does not know the request.
    pub description: Option<Description>,
    /// The time of its fastest response, which is closest to the network's round-trip time.
    pub min_rtt: Duration,
    /// The time of its slowest response.
    pub max_rtt: Duration,
    /// How long connecting took; `None` if the connection was kept.
    pub connect_times: Option<ConnectTimes>,
}

/// How long the steps of connecting took.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ConnectTimes {
    /// Resolving the host name; zero for an IP address.
    pub resolve: Duration,
    /// Connecting.
    pub connect: Duration,
    /// The TLS handshake.
    pub tls: Duration,
}

/// The last probe of a peer.
#[derive(Clone, Debug)]
pub(crate) struct ProbeResult {
    /// Host and port, as the cluster names it.
    pub address: String,
    /// When the round of this probe began. It is older than the last round while a failing peer is
    /// not probed.
    pub probed: Timestamp,
    /// What the peer answered, or why it did not.
    pub outcome: Result<PeerStatus, ProbeError>,
    /// Counters since the peer is known.
    pub counters: Counters,
}

/// Counters of one peer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Counters {
    /// Requests sent.
    pub requests: u64,
    /// Connections begun.
    pub connects: u64,
    /// TLS handshakes completed.
    pub handshakes: u64,
    /// Failed probes, by [`PeerFailure`] in its order.
    pub failures: [u64; PeerFailure::ALL.len()],
}

/// More members than a cluster has. Further addresses are ignored.
const MAX_PEERS: usize = 100;

/// The peers of a cluster, and the open connections to them.
#[derive(Debug)]
pub(crate) struct DqliteClient {
    timeouts: Timeouts,
    resolver: Resolver,
    seed: u64,
    peers: BTreeMap<String, Peer>,
    runtime: OwnRuntime,
}

impl DqliteClient {
    /// A client without connections. `seed` should differ from node to node, as a member id does:
    /// it varies the pauses after failures.
    ///
    /// # Errors
    /// The async runtime cannot be created.
    pub(crate) fn new(
        timeouts: Timeouts,
        resolver: Resolver,
        seed: u64,
    ) -> Result<DqliteClient, Failure> {
        let runtime = OwnRuntime::new().map_err(|error| {
            Failure::new(FailureKind::of_io(&error), "start", "the dqlite client").because(error)
        })?;
        Ok(DqliteClient {
            timeouts,
            resolver,
            seed,
            peers: BTreeMap::new(),
            runtime,
        })
    }

    /// Changes the timeouts from the next round on.
    #[cfg(test)]
    fn set_timeouts(&mut self, timeouts: Timeouts) {
        self.timeouts = timeouts;
    }

    /// Probes every peer in the next round, even one that failed a moment ago.
    pub(crate) fn end_backoff(&mut self) {
        self.peers.values_mut().for_each(Peer::end_backoff);
    }

    /// Probes the peers at `addresses` (at most the first 100) at the same time, and returns the
    /// results in the same order. Peers that are not among them are forgotten. Blocks for at most
    /// one probe ([`Timeouts`]). Calls `answered` with the address of a peer as soon as that peer
    /// has answered.
    pub(crate) fn probe_all(
        &mut self,
        identity: &Arc<Identity>,
        addresses: &BTreeSet<String>,
        now: Timestamp,
        answered: &dyn Fn(&str),
    ) -> Vec<ProbeResult> {
        let context = Arc::new(ProbeContext {
            identity: Arc::clone(identity),
            timeouts: self.timeouts,
            resolver: self.resolver.clone(),
            seed: self.seed,
            now,
        });
        let mut known = std::mem::take(&mut self.peers);
        let peers = addresses
            .iter()
            .take(MAX_PEERS)
            .map(|address| known.remove(address).unwrap_or_else(|| Peer::new(address)));
        let finished = self.runtime.block_on(async {
            let mut probes: JoinSet<_> =
                peers.map(|peer| peer.probe(Arc::clone(&context))).collect();
            let mut finished = BTreeMap::new();
            while let Some(probe) = probes.join_next().await {
                // A probe can only end without a result through a bug here. Its peer is a new one
                // in the next round.
                let Ok((peer, result)) = probe else { continue };
                if result.outcome.is_ok() {
                    answered(&result.address);
                }
                finished.insert(result.address.clone(), (peer, result));
            }
            finished
        });
        let keep = |(address, (peer, result))| {
            self.peers.insert(address, peer);
            result
        };
        finished.into_iter().map(keep).collect()
    }
}
