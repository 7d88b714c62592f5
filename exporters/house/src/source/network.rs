//! Probes the way to the internet: the router, addresses outside, and DNS servers.

use std::io;
use std::net::{IpAddr, SocketAddr};
use std::thread;
use std::time::Duration;

use gjallarhorn_host::root::{Root, absent_is};
use gjallarhorn_service::{Failure, FailureKind};

use super::dns;
use super::ping::{Way, reach};
use crate::config::Network;
use crate::labels::Layer;
use crate::parse::{resolvers, routes};

/// How long an answer may take.
const TIMEOUT: Duration = Duration::from_secs(3);
/// Ports that routers use, if they cannot be pinged.
const ROUTER_PORTS: &[u16] = &[53, 80, 443];
/// Routers without a connection answer for others on the ports 53 and 80, to say so.
const INTERNET_PORTS: &[u16] = &[443];
/// The largest file.
const LIMIT_BYTES: usize = 1024 * 1024;

/// What a probe found.
#[derive(Debug)]
pub struct Probe {
    /// What was probed.
    pub layer: Layer,
    /// Its address, or the host of the website.
    pub target: String,
    /// How: `ping`, `TCP`, `DNS` or `HTTP`.
    pub how: &'static str,
    /// How long the answer took, or why there was none.
    pub outcome: io::Result<Duration>,
    /// When the certificate ends, in seconds since 1970 UTC.
    pub expiry: Option<u64>,
}

/// The router in the routes of the host.
///
/// # Errors
/// The routes cannot be read.
pub fn gateway(root: &Root) -> Result<Option<IpAddr>, Failure> {
    Ok(routes::gateway(&root.text("proc/net/route", LIMIT_BYTES)?).map(IpAddr::from))
}

/// The DNS servers of the host.
///
/// # Errors
/// Their file cannot be read.
pub fn resolvers(root: &Root) -> Result<Vec<IpAddr>, Failure> {
    Ok(resolvers::addresses(&absent_is(String::new(), root.text("etc/resolv.conf", LIMIT_BYTES))?))
}

/// Probes one address.
#[must_use]
pub fn probe(layer: Layer, address: IpAddr, network: &Network) -> Probe {
    let (how, outcome) = match layer {
        Layer::Dns => ("DNS", dns::resolve(SocketAddr::new(address, dns::PORT), &network.name.0, TIMEOUT)),
        _ => {
            let ports = if layer == Layer::Gateway { ROUTER_PORTS } else { INTERNET_PORTS };
            let (way, outcome) = reach(address, ports, TIMEOUT);
            (if way == Way::Ping { "ping" } else { "TCP" }, outcome)
        }
    };
    Probe { layer, target: address.to_string(), how, outcome, expiry: None }
}

/// Calls `probe` for all targets at the same time, so that one without an answer does not delay the others.
///
/// # Errors
/// A thread cannot be started.
pub fn all<T: Sync>(targets: &[T], probe: impl Fn(&T) -> Probe + Sync) -> Result<Vec<Probe>, Failure> {
    let failure = |kind| Failure::new(kind, "start", "the thread of a probe");
    let probe = &probe;
    thread::scope(|scope| {
        let start = |target| thread::Builder::new().spawn_scoped(scope, move || probe(target));
        let running: Vec<_> = targets.iter().map(start).collect();
        let join = |thread: io::Result<thread::ScopedJoinHandle<'_, Probe>>| match thread {
            Ok(thread) => thread.join().map_err(|_| failure(FailureKind::Lost)),
            Err(error) => Err(failure(FailureKind::Refused).because(error)),
        };
        running.into_iter().map(join).collect()
    })
}
