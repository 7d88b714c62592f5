//! Addresses, and requests that block.

use std::net::{IpAddr, UdpSocket};
use std::time::Duration;

use anyhow::{Result, bail};
use gjallarhorn_client::Settings;
use gjallarhorn_service::runtime;

use crate::api::{Api, WrongStatus, command_limits};
use crate::config::Access;
pub(super) use crate::names::address;
use crate::names::{bare, port_of, without_port};

/// The text of a page, within so many seconds.
///
/// # Errors
/// There is no answer, or not with the status 200.
pub(super) fn get(url: &str, path: &str, access: &Access, seconds: u64) -> Result<String> {
    let limits = Settings {
        deadline: Duration::from_secs(seconds),
        ..command_limits()
    };
    let server = Api::connect(url, access, limits)?;
    let response = runtime::block_on(async { anyhow::Ok(server.get(path).await) })??;
    if response.status != 200 {
        bail!(WrongStatus {
            url: format!("{url}{path}"),
            status: response.status,
            advice: String::new(),
        });
    }
    Ok(String::from_utf8_lossy(&response.body).into_owned())
}

/// The same from a server at `HOST:PORT` without TLS or a password.
pub(super) fn get_plain(address: &str, path: &str, seconds: u64) -> Result<String> {
    get(
        &format!("http://{address}"),
        path,
        &Access::default(),
        seconds,
    )
}

/// The value of a sample without labels on a page of metrics.
pub(super) fn sample(page: &str, name: &str) -> Option<f64> {
    page.lines()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok())
}

/// `HOST:PORT` with another port.
pub(super) fn with_port(address: &str, port: u16) -> String {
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
pub(super) fn resolves(address: &str) -> bool {
    !resolved(address).is_empty()
}

/// Whether `HOST:PORT` is on this machine.
pub(super) fn is_local(address: &str) -> bool {
    resolved(address)
        .into_iter()
        .any(|ip| ip.is_loopback() || UdpSocket::bind((ip, 0)).is_ok())
}

/// Whether two `HOST:PORT` lead to the same server.
pub(super) fn is_same(one: &str, other: &str) -> bool {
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
pub(super) fn leads_to(url: &str, server: &str) -> bool {
    address(url).is_some_and(|address| is_same(&address, server))
}

/// Whether a URL leads to this machine.
pub(super) fn leads_here(url: &str) -> bool {
    address(url).is_some_and(|address| is_local(&address))
}
