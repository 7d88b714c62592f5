//! Addresses, and requests that block.

use std::net::{IpAddr, TcpStream, UdpSocket};
use std::time::Duration;

use anyhow::Result;
use gjallarhorn_daemon::api::{plain_page, within};
pub(crate) use gjallarhorn_daemon::names::address;
use gjallarhorn_daemon::names::{bare, port_of, without_port};
use gjallarhorn_service::runtime::block_on;

/// The text of a page at `HOST:PORT` without TLS or a password, within so many seconds.
pub(crate) fn get_plain(address: &str, path: &str, seconds: u64) -> Result<String> {
    block_on(plain_page(address, path, within(seconds)))
}

/// What `ask` finds for each item. A host that is off makes no other one wait.
pub(crate) fn at_once<T: Send, F: Send>(
    items: Vec<T>,
    ask: impl Fn(T) -> Option<F> + Sync,
) -> Vec<F> {
    std::thread::scope(|scope| {
        let start = |item| scope.spawn(|| ask(item));
        let threads: Vec<_> = items.into_iter().map(start).collect();
        let ended = threads.into_iter();
        ended.filter_map(|thread| thread.join().ok()?).collect()
    })
}

/// The value of a sample without labels on a page of metrics.
pub(crate) fn sample(page: &str, name: &str) -> Option<f64> {
    page.lines()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok())
}

/// `HOST:PORT` with another port.
pub(crate) fn with_port(address: &str, port: u16) -> String {
    format!("{}:{port}", without_port(address))
}

fn resolved(address: &str) -> Vec<IpAddr> {
    let found = gjallarhorn_client::addresses(bare(address), 0);
    found
        .into_iter()
        .flatten()
        .map(|found| found.ip())
        .collect()
}

/// Whether the host of `HOST:PORT` is known.
pub(crate) fn resolves(address: &str) -> bool {
    !resolved(address).is_empty()
}

/// Whether a server listens at `HOST:PORT`, also one that needs TLS or a password.
pub(crate) fn is_listening(address: &str) -> bool {
    let port = port_of(address).parse().unwrap_or_default();
    let connect = |ip| TcpStream::connect_timeout(&(ip, port).into(), Duration::from_secs(5));
    resolved(address).into_iter().any(|ip| connect(ip).is_ok())
}

/// Whether `HOST:PORT` is on this machine.
pub(crate) fn is_local(address: &str) -> bool {
    resolved(address)
        .into_iter()
        .any(|ip| ip.is_loopback() || UdpSocket::bind((ip, 0)).is_ok())
}

/// Whether two `HOST:PORT` lead to the same server.
pub(crate) fn is_same(one: &str, other: &str) -> bool {
    let share_address = || {
        let others = resolved(other);
        resolved(one).iter().any(|ip| others.contains(ip))
    };
    port_of(one) == port_of(other)
        && (one.eq_ignore_ascii_case(other)
            || (is_local(one) && is_local(other))
            || share_address())
}

/// Whether a URL leads to the server at `HOST:PORT`.
pub(crate) fn leads_to(url: &str, server: &str) -> bool {
    address(url).is_some_and(|address| is_same(&address, server))
}

/// Whether a URL leads to this machine.
pub(crate) fn leads_here(url: &str) -> bool {
    address(url).is_some_and(|address| is_local(&address))
}
