//! From etcd's member list to one address and a host name for each member.

use serde::{Deserialize, Serialize};

use crate::parse::etcd::{Endpoint, ListedMember};
use crate::parse::wire::{Member, Role};

/// More members than a cluster has. Further ones are ignored.
const MAX_MEMBERS: usize = 100;

/// A member of etcd. The state file keeps the list, for a start while no member answers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EtcdMember {
    /// Its id.
    pub id: u64,
    /// The name of its host; empty if its own name does not tell.
    pub host: String,
    /// Where it is probed. No two members have the same address.
    pub endpoint: Endpoint,
    /// Whether it is a learner.
    pub is_learner: bool,
    /// Whether it has ever run. If not, `endpoint` is that for the other members, and is not
    /// probed.
    pub has_started: bool,
}

impl EtcdMember {
    /// The member for the model.
    #[must_use]
    pub(crate) fn to_member(&self) -> Member {
        let role = if self.is_learner {
            Role::Standby
        } else {
            Role::Voter
        };
        Member {
            id: self.id,
            address: self.endpoint.address(),
            role,
        }
    }
}

/// The members of a list. None is left out for its URLs, since each counts for the quorum.
#[must_use]
pub fn from_list(list: &[ListedMember]) -> Vec<EtcdMember> {
    let mut members: Vec<EtcdMember> = Vec::new();
    for listed in list.iter().take(MAX_MEMBERS) {
        let is_free = |one: &Endpoint| {
            members
                .iter()
                .all(|member| member.endpoint.address() != one.address())
        };
        // No resolver knows the domain `invalid`.
        let nowhere = || Endpoint {
            has_tls: false,
            host: format!("{:x}.invalid", listed.id),
            port: 0,
        };
        members.push(EtcdMember {
            id: listed.id,
            host: host_name(&listed.name).to_owned(),
            endpoint: endpoints(listed)
                .into_iter()
                .find(is_free)
                .unwrap_or_else(nowhere),
            is_learner: listed.is_learner,
            has_started: !listed.client_urls.is_empty(),
        });
    }
    members
}

/// Where a member may be, best first. One that advertises `localhost` or `0.0.0.0` is on the host
/// that its peers use.
fn endpoints(member: &ListedMember) -> Vec<Endpoint> {
    let parse = |urls: &[String]| {
        urls.iter()
            .filter_map(|url| Endpoint::parse(url))
            .collect::<Vec<_>>()
    };
    let (loopback, clients): (Vec<_>, Vec<_>) = parse(&member.client_urls)
        .into_iter()
        .partition(Endpoint::is_loopback);
    let peers = parse(&member.peer_urls);
    let hosts = peers
        .iter()
        .filter(|peer| !peer.is_loopback())
        .map(|peer| peer.host.clone());
    let moved = loopback
        .iter()
        .zip(hosts)
        .map(|(client, host)| Endpoint {
            host,
            ..client.clone()
        })
        .collect();
    [clients, moved, loopback, peers].concat()
}

/// kubeadm names a member like its node, k3s adds eight hexadecimal digits, and MicroK8s keeps
/// etcd's default.
fn host_name(name: &str) -> &str {
    match name.rsplit_once('-') {
        Some((host, digits))
            if digits.len() == 8 && digits.bytes().all(|byte| byte.is_ascii_hexdigit()) =>
        {
            host
        }
        _ if name == "default" => "",
        _ => name,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_member_gets_an_address_of_its_own() {
        let cases = [
            (
                "pi-1-0a1b2c3d",
                "https://10.0.0.1:2380",
                "https://127.0.0.1:2379 https://10.0.0.1:2379",
                "pi-1 10.0.0.1:2379",
            ),
            (
                "pi-2",
                "https://10.0.0.2:2380",
                "https://0.0.0.0:2379",
                "pi-2 10.0.0.2:2379",
            ),
            (
                "default",
                "http://localhost:2380",
                "http://localhost:2379",
                " localhost:2379",
            ),
            ("", "https://[fd00::4]:2380", "", " [fd00::4]:2380"),
            (
                "twin",
                "https://10.0.0.5:2380",
                "https://10.0.0.1:2379",
                "twin 10.0.0.5:2380",
            ),
            (
                "socket",
                "unix://peer:0",
                "unix://client:0",
                "socket 6.invalid:0",
            ),
        ];
        let urls = |urls: &str| urls.split_whitespace().map(str::to_owned).collect();
        let listed =
            |(id, (name, peers, clients, _)): (u64, (&str, &str, &str, &str))| ListedMember {
                id,
                name: name.to_owned(),
                peer_urls: urls(peers),
                client_urls: urls(clients),
                is_learner: false,
            };
        let members = from_list(&(1..).zip(cases).map(listed).collect::<Vec<_>>());
        let found: Vec<_> = members
            .iter()
            .map(|one| format!("{} {}", one.host, one.endpoint.address()))
            .collect();
        assert_eq!(found, cases.map(|case| case.3));
        assert_eq!(
            members
                .iter()
                .filter(|one| !one.has_started)
                .map(|one| one.id)
                .collect::<Vec<_>>(),
            [4]
        );
    }
}
