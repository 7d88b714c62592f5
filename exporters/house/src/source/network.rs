//! Probes the way to the internet: the gateway, addresses outside, and DNS servers.

use std::collections::BTreeMap;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::Mutex;
use std::thread;
use std::time::Duration;

use gjallarhorn_host::root::{Root, absent_is};
use gjallarhorn_service::{Failure, FailureKind, lock};

use super::dns;
use super::ping::{Way, reach};
use crate::config::Network;
use crate::labels::Layer;
use crate::parse::{resolvers, routes};

/// How many probes of one poll run at the same time.
pub(crate) const AT_ONCE: usize = 8;
/// How long an answer may take.
const TIMEOUT: Duration = Duration::from_secs(3);
/// Ports that gateways use, if they cannot be pinged.
const ROUTER_PORTS: &[u16] = &[53, 80, 443];
/// Gateways without a connection answer for others on the ports 53 and 80, to say so.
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
    /// How: `ping`, `TCP`, `DNS`, `HTTP` or `HTTPS`.
    pub how: &'static str,
    /// How long the answer took, or why there was none.
    pub outcome: io::Result<Duration>,
    /// When the certificate ends, in seconds since 1970 UTC.
    pub expiry: Option<u64>,
    /// The HTTP status of the answer to the last request.
    pub status: Option<u16>,
    /// Whether the answer came from a login, and so says nothing about the website.
    pub is_login: bool,
}

impl Probe {
    /// A probe that has found nothing but its outcome.
    pub(crate) fn new(
        layer: Layer,
        target: String,
        how: &'static str,
        outcome: io::Result<Duration>,
    ) -> Probe {
        Probe {
            layer,
            target,
            how,
            outcome,
            expiry: None,
            status: None,
            is_login: false,
        }
    }
}

/// The gateway in the routes of the host.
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
    Ok(resolvers::addresses(&absent_is(
        String::new(),
        root.text("etc/resolv.conf", LIMIT_BYTES),
    )?))
}

/// Probes one address.
#[must_use]
pub fn probe(layer: Layer, address: IpAddr, network: &Network) -> Probe {
    let (how, outcome) = match layer {
        Layer::Dns => (
            "DNS",
            dns::resolve(
                SocketAddr::new(address, dns::PORT),
                &network.name.0,
                TIMEOUT,
            ),
        ),
        _ => {
            let ports = if layer == Layer::Gateway {
                ROUTER_PORTS
            } else {
                INTERNET_PORTS
            };
            let (way, outcome) = reach(address, ports, TIMEOUT);
            (if way == Way::Ping { "ping" } else { "TCP" }, outcome)
        }
    };
    Probe::new(layer, address.to_string(), how, outcome)
}

/// Calls `probe` for [`AT_ONCE`] targets at the same time, so that one without an answer does not
/// delay the others; for fewer if the system gives no more threads. The probes are in the order of
/// the targets.
///
/// # Errors
/// `lost`: a probe has panicked.
pub fn all<T: Sync>(
    targets: &[T],
    probe: impl Fn(&T) -> Probe + Sync,
) -> Result<Vec<Probe>, Failure> {
    let (waiting, probes) = (
        Mutex::new(targets.iter().enumerate()),
        Mutex::new(BTreeMap::new()),
    );
    let next = || lock(&waiting).next();
    let work = || {
        while let Some((index, target)) = next() {
            let found = probe(target);
            lock(&probes).insert(index, found);
        }
    };
    thread::scope(|scope| {
        let start = |_| {
            thread::Builder::new()
                .name("probe".to_owned())
                .spawn_scoped(scope, work)
                .ok()
        };
        let helpers: Vec<_> = (1..targets.len().min(AT_ONCE)).map_while(start).collect();
        work();
        let lost = |_| Failure::new(FailureKind::Lost, "wait for", "the thread of a probe");
        helpers
            .into_iter()
            .try_for_each(|helper| helper.join().map_err(lost))
    })?;
    Ok(std::mem::take(&mut *lock(&probes)).into_values().collect())
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;
    use std::sync::Barrier;

    use super::*;

    #[test]
    fn a_hundred_targets_share_eight_threads_and_keep_their_order() {
        let (together, threads) = (Barrier::new(AT_ONCE), Mutex::new(HashSet::new()));
        let probe = |number: &usize| {
            lock(&threads).insert(thread::current().id());
            if *number < AT_ONCE {
                together.wait();
            }
            Probe::new(Layer::Web, number.to_string(), "HTTP", Ok(Duration::ZERO))
        };
        let targets: Vec<usize> = (0..100).collect();
        let probed: Vec<usize> = all(&targets, probe)
            .unwrap()
            .iter()
            .map(|probe| probe.target.parse().unwrap())
            .collect();
        assert_eq!((probed, lock(&threads).len()), (targets, 8));
    }
}
