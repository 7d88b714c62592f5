//! One probe of one peer, on the open connection if there is one, and the pause after a failed
//! probe.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_service::Timestamp;
use tokio::time::Instant;

use super::connection::{Connection, Lookup, Resolver, connect_first};
use super::failure::{PeerFailure, ProbeError, Step};
use super::{ConnectTimes, Counters, PeerStatus, ProbeResult, Timeouts};
use crate::parse::wire::{self, Request, ResponseError};
use crate::source::identity::Identity;

/// What all probes of a round share.
#[derive(Debug)]
pub(super) struct ProbeContext {
    pub(super) identity: Arc<Identity>,
    pub(super) timeouts: Timeouts,
    pub(super) resolver: Resolver,
    /// Makes the pauses after failures differ from those of other nodes.
    pub(super) seed: u64,
    /// When the round began.
    pub(super) now: Timestamp,
}

/// What is kept of a peer between rounds.
#[derive(Debug, Default)]
pub(super) struct Peer {
    address: String,
    connection: Option<Connection>,
    lookup: Lookup,
    backoff: Backoff,
    counters: Counters,
    last: Option<(Timestamp, Result<PeerStatus, ProbeError>)>,
}

impl Peer {
    pub(super) fn new(address: &str) -> Peer {
        Peer {
            address: address.to_owned(),
            ..Peer::default()
        }
    }

    /// Probes it in the next round even if it failed a moment ago.
    pub(super) fn end_backoff(&mut self) {
        self.backoff.end_pause();
    }

    /// Probes the peer unless it failed a moment ago. Returns the last result.
    pub(super) async fn probe(mut self, context: Arc<ProbeContext>) -> (Peer, ProbeResult) {
        if self.backoff.is_over(context.now) {
            let outcome = self.request_status(&context).await;
            match &outcome {
                Ok(_) => self.backoff.succeeded(),
                Err(error) => self.failed(error, &context),
            }
            self.last = Some((context.now, outcome));
        }
        let result = self.last_result(&context);
        (self, result)
    }

    fn failed(&mut self, error: &ProbeError, context: &ProbeContext) {
        self.connection = None;
        self.counters.failures[error.kind as usize] += 1;
        self.backoff.failed(
            context.now,
            self.backoff.jitter(context.seed, &self.address),
        );
    }

    fn last_result(&self, context: &ProbeContext) -> ProbeResult {
        let last = self.last.clone();
        let (probed, outcome) =
            last.unwrap_or_else(|| (context.now, Err(ProbeError::timeout(Step::Connect))));
        ProbeResult {
            address: self.address.clone(),
            probed,
            outcome,
            counters: self.counters,
        }
    }

    /// Sends the requests on the open connection. A node that was restarted has closed it, which
    /// says nothing about the node now: only then the requests are sent again on a new connection.
    async fn request_status(&mut self, context: &ProbeContext) -> Result<PeerStatus, ProbeError> {
        if let Some(open) = self
            .connection
            .take()
            .filter(|open| open.uses(&context.identity))
        {
            match self.send_requests(open, None, context).await {
                Err(error) if error.kind == PeerFailure::Reset => {}
                outcome => return outcome,
            }
        }
        let (new, times) = self.connect(context).await?;
        self.send_requests(new, Some(times), context).await
    }

    async fn connect(
        &mut self,
        context: &ProbeContext,
    ) -> Result<(Connection, ConnectTimes), ProbeError> {
        let timeouts = &context.timeouts;
        let began = Instant::now();
        let addresses = self
            .lookup
            .resolve(&self.address, &context.resolver, timeouts.resolve)
            .await?;
        let resolved = Instant::now();
        self.counters.connects += 1;
        let stream = connect_first(&addresses, timeouts.connect).await?;
        let connected = Instant::now();
        let connection = Connection::handshake(stream, &context.identity, timeouts.tls).await?;
        self.counters.handshakes += 1;
        let (resolve, connect) = (resolved - began, connected - resolved);
        Ok((
            connection,
            ConnectTimes {
                resolve,
                connect,
                tls: connected.elapsed(),
            },
        ))
    }

    /// Sends the three requests one after the other. The connection is kept if all succeed.
    async fn send_requests(
        &mut self,
        mut connection: Connection,
        connect_times: Option<ConnectTimes>,
        context: &ProbeContext,
    ) -> Result<PeerStatus, ProbeError> {
        let mut status = PeerStatus {
            leader: None,
            members: Vec::new(),
            description: None,
            min_rtt: Duration::MAX,
            max_rtt: Duration::ZERO,
            connect_times,
        };
        for request in Request::ALL {
            self.counters.requests += 1;
            let (head, body, rtt) = connection.send(request, context.timeouts.request).await?;
            status
                .add_response(request, head, &body)
                .map_err(|error| ProbeError::invalid_response(Step::Request(request), error))?;
            (status.min_rtt, status.max_rtt) = (status.min_rtt.min(rtt), status.max_rtt.max(rtt));
        }
        self.connection = Some(connection);
        Ok(status)
    }
}

impl PeerStatus {
    fn add_response(
        &mut self,
        request: Request,
        head: wire::Head,
        body: &[u8],
    ) -> Result<(), ResponseError> {
        match request {
            Request::Leader => self.leader = wire::leader(head, body)?,
            Request::Cluster => self.members = wire::cluster(head, body)?,
            Request::Describe => {
                self.description = match wire::description(head, body) {
                    // A version that does not know the request answers with an error and keeps the
                    // connection.
                    Err(ResponseError::Failure { .. }) => None,
                    description => Some(description?),
                }
            }
        }
        Ok(())
    }
}

/// The pause after the first failure. It is shorter than the poll's interval, so one lost packet
/// does not matter in the next round.
const FIRST: Duration = Duration::from_secs(1);
/// The longest pause, without jitter. A peer that is back is noticed within this time and a
/// quarter.
const LONGEST: Duration = Duration::from_secs(10);

/// Consecutive failures of a peer.
#[derive(Clone, Copy, Debug, Default)]
struct Backoff {
    failures: u32,
    since: Timestamp,
    pause: Duration,
}

impl Backoff {
    /// Begins a pause at `now`. It doubles with every failure, and `jitter` (0 to 1) makes it up to
    /// a quarter longer, so that not all nodes connect to a restarted one at the same moment.
    fn failed(&mut self, now: Timestamp, jitter: f64) {
        let doubled = FIRST
            .saturating_mul(1 << self.failures.min(10))
            .min(LONGEST);
        self.pause = doubled.mul_f64(1.0 + jitter.clamp(0.0, 1.0) / 4.0);
        self.failures = self.failures.saturating_add(1);
        self.since = now;
    }

    /// The peer answered: there is no pause.
    fn succeeded(&mut self) {
        *self = Backoff::default();
    }

    /// Ends the pause now. After another failure the next pause is as long as if this had not
    /// happened.
    fn end_pause(&mut self) {
        self.pause = Duration::ZERO;
    }

    /// Whether the peer may be probed at `now`.
    fn is_over(&self, now: Timestamp) -> bool {
        self.failures == 0 || now.since(self.since) >= self.pause
    }

    /// A number from 0 to 1 that differs between peers, between failures, and by `seed` between
    /// nodes.
    fn jitter(&self, seed: u64, address: &str) -> f64 {
        let mut hasher = DefaultHasher::new();
        (seed, address, self.failures).hash(&mut hasher);
        let high = u32::try_from(hasher.finish() >> 32).unwrap_or(0);
        f64::from(high) / f64::from(u32::MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(milliseconds: u64) -> Timestamp {
        Timestamp::at(Duration::ZERO, Duration::from_millis(milliseconds))
    }

    /// Milliseconds until the next probe, after each of eight failures at 0.
    fn pauses(jitter: f64) -> Vec<u64> {
        let mut backoff = Backoff::default();
        let pause = |_| {
            backoff.failed(at(0), jitter);
            (0..20_000)
                .find(|moment| backoff.is_over(at(*moment)))
                .unwrap()
        };
        (0..8).map(pause).collect()
    }

    #[test]
    fn pauses_grow_to_a_limit_and_a_quarter() {
        assert_eq!(
            pauses(0.0),
            [1000, 2000, 4000, 8000, 10_000, 10_000, 10_000, 10_000]
        );
        assert_eq!(
            pauses(1.0),
            [1250, 2500, 5000, 10_000, 12_500, 12_500, 12_500, 12_500]
        );
        assert_eq!(pauses(f64::INFINITY), pauses(1.0));
    }

    #[test]
    fn an_answer_ends_the_pause() {
        let mut backoff = Backoff::default();
        assert!(backoff.is_over(at(0)));
        backoff.failed(at(0), 0.0);
        assert!(!backoff.is_over(at(999)));
        backoff.succeeded();
        assert!(backoff.is_over(at(0)));
    }

    #[test]
    fn a_pause_can_be_ended_early() {
        let mut backoff = Backoff::default();
        (0..5).for_each(|_| backoff.failed(at(0), 0.0));
        assert!(!backoff.is_over(at(1)));
        backoff.end_pause();
        assert!(backoff.is_over(at(1)));
        backoff.failed(at(1), 0.0);
        assert!(!backoff.is_over(at(10_000)), "the pauses keep growing");
    }

    #[test]
    fn nodes_have_different_jitter() {
        let jitter = |seed| Backoff::default().jitter(seed, "10.0.0.1:19001");
        let all: Vec<_> = (0..100).map(jitter).collect();
        assert!(all.iter().all(|jitter| (0.0..=1.0).contains(jitter)));
        let early = all.iter().filter(|jitter| **jitter < 0.5).count();
        assert!(
            (30..70).contains(&early),
            "{early} of 100 in the first half"
        );
        assert_eq!(jitter(3).to_bits(), jitter(3).to_bits());
    }
}
