//! The addresses of a host name.

use std::io;
use std::net::{SocketAddr, ToSocketAddrs as _};

use dns_lookup::{AddrFamily, AddrInfoHints, SockType, getaddrinfo};

use crate::avahi;
use crate::blocking::LOOKUPS;

/// Asks the system's resolver, and blocks.
///
/// The resolver of musl fails if the DNS server has an IPv4 address but gives no answer about IPv6.
/// dnsmasq does that for a local name if it has no upstream server. It also gives up if a search
/// domain answers "no such record", as signed zones at Cloudflare do, and a pod tries those first.
/// So after a failure the resolver is asked for IPv4 alone, then without the search domains, and
/// then Avahi.
///
/// # Errors
/// That of the first lookup.
pub fn addresses(host: &str, port: u16) -> io::Result<Vec<SocketAddr>> {
    let error = match (host, port).to_socket_addrs() {
        Ok(found) => return Ok(found.collect()),
        Err(error) => error,
    };
    if let Ok(found) = ipv4(host, port) {
        return Ok(found);
    }
    // A name without a dot is meant for the search domains.
    if host.contains('.')
        && !host.ends_with('.')
        && let Ok(found) = addresses_of_absolute(&format!("{host}."), port)
    {
        return Ok(found);
    }
    let address = avahi::address(host).ok_or(error)?;
    Ok(vec![SocketAddr::from((address, port))])
}

fn addresses_of_absolute(name: &str, port: u16) -> io::Result<Vec<SocketAddr>> {
    let found = (name, port).to_socket_addrs().map(Vec::from_iter);
    found.or_else(|_| ipv4(name, port))
}

/// The same on another thread.
///
/// # Errors
/// As [`addresses`], or the thread cannot be started.
pub async fn lookup(host: &str, port: u16) -> io::Result<Vec<SocketAddr>> {
    if let Ok(address) = host.parse() {
        return Ok(vec![SocketAddr::new(address, port)]);
    }
    let host = host.to_owned();
    LOOKUPS.run(move || addresses(&host, port)).await.flatten()
}

fn ipv4(host: &str, port: u16) -> io::Result<Vec<SocketAddr>> {
    let hints = AddrInfoHints {
        address: AddrFamily::Inet.into(),
        socktype: SockType::Stream.into(),
        ..AddrInfoHints::default()
    };
    getaddrinfo(Some(host), None, Some(hints))?
        .map(|found| Ok(SocketAddr::new(found?.sockaddr.ip(), port)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_second_lookup_gives_only_ipv4_with_the_port() {
        let found = ipv4("localhost", 587).unwrap();
        assert!(
            !found.is_empty()
                && found
                    .iter()
                    .all(|address| address.to_string() == "127.0.0.1:587"),
            "{found:?}"
        );
    }
}
