//! Who may ask the service: the key `allow-from`.

use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex};

use gjallarhorn_role_quorum::MEMBERS_PATH;
use gjallarhorn_service::http::{Answer, Head};
use gjallarhorn_service::lock;
use ipnet::IpNet;
use serde::Deserialize;

/// An address or a network. It is no name, so that monitoring goes on while DNS is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Network(IpNet);

impl From<IpAddr> for Network {
    fn from(address: IpAddr) -> Network {
        Network(address.to_canonical().into())
    }
}

impl TryFrom<String> for Network {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Network, Self::Error> {
        let read = text
            .parse::<IpAddr>()
            .map(Network::from)
            .or_else(|_| text.parse().map(Network));
        read.map_err(
            |_| "expected an address or a network, such as `192.168.1.2` or `192.168.1.0/24`",
        )
    }
}

impl fmt::Display for Network {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.prefix_len() == self.0.max_prefix_len() {
            self.0.addr().fmt(out)
        } else {
            self.0.fmt(out)
        }
    }
}

/// The list that is in force. An empty one allows everybody.
#[derive(Clone, Debug, Default)]
pub(crate) struct Clients(Arc<Mutex<Vec<Network>>>);

impl Clients {
    pub(crate) fn set(&self, allowed: &[Network]) {
        *lock(&self.0) = allowed.to_vec();
    }

    /// Refuses the request of a stranger. `own` are the addresses on which the service listens.
    pub(crate) fn admit(&self, head: &Head, own: &[SocketAddr]) -> Result<(), Answer> {
        let peer = address_of(head);
        let allowed = lock(&self.0);
        let is_listed =
            allowed.is_empty() || allowed.iter().any(|network| network.0.contains(&peer));
        // The quorum role answers there only if the request is signed with the key of its cluster.
        if is_this_host(head, own) || is_listed || head.path() == MEMBERS_PATH {
            return Ok(());
        }
        Err(Answer::text(
            403,
            format!("{peer} is not in `allow-from`\n"),
        ))
    }
}

/// Whether a request comes from this machine. `own` are the addresses on which the service listens.
pub(crate) fn is_this_host(head: &Head, own: &[SocketAddr]) -> bool {
    let peer = address_of(head);
    peer.is_loopback() || own.iter().any(|address| address.ip() == peer)
}

/// A socket for both families shows an IPv4 client as `::ffff:ADDRESS`.
fn address_of(head: &Head) -> IpAddr {
    head.peer.ip().to_canonical()
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;

    use super::*;
    use crate::registry::Settings;

    fn admits(config: &str, peer: &str, path: &str) -> bool {
        let clients = Clients::default();
        clients.set(&parse::<Settings>("", config).unwrap().allow_from);
        let (uri, peer) = (
            path.parse().unwrap(),
            SocketAddr::new(peer.parse().unwrap(), 1),
        );
        let head = Head {
            method: Default::default(),
            uri,
            headers: Default::default(),
            peer,
            port: 19134,
        };
        clients
            .admit(&head, &["10.0.9.9:19134".parse().unwrap()])
            .is_ok()
    }

    #[test]
    fn only_the_listed_this_host_and_members_are_admitted() {
        let config = "allow-from: [10.0.0.2, 10.0.1.7/24, 'fd00::/64']";
        for peer in [
            "10.0.0.2",
            "::ffff:10.0.0.2",
            "10.0.1.200",
            "fd00::5",
            "::ffff:127.0.0.1",
            "::1",
            "10.0.9.9",
        ] {
            assert!(admits(config, peer, "/metrics"), "{peer}");
        }
        for peer in ["10.0.0.3", "::ffff:10.0.2.1", "fd01::5"] {
            let paths = [
                "/metrics",
                "/-/reload",
                "/v1/quorum/members/x",
                MEMBERS_PATH,
            ];
            assert_eq!(
                paths.map(|path| admits(config, peer, path)),
                [false, false, false, true],
                "{peer}"
            );
            assert!(admits("", peer, "/metrics"));
        }
    }

    #[test]
    fn what_is_no_address_is_refused() {
        for wrong in ["pi-1", "10.0.0.2:9090", "10.0.0.0/33", "10.0.0"] {
            assert!(
                parse::<Settings>("", &format!("allow-from: ['{wrong}']")).is_err(),
                "{wrong}"
            );
        }
    }
}
