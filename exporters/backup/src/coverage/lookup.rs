//! Where names and paths lead on this machine. Everything here blocks.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, UdpSocket};

use gjallarhorn_host::mounts::Mount;

use super::devices::Device;
use super::disks::{Disks, Naming, mount_of, short};
use super::machine::Machine;
use crate::model::original::{Claim, Volume};

/// So many NFS servers of claims are looked up. Each may take as long as the resolver waits.
const MOST_SERVERS: usize = 8;
const HOSTS_LIMIT: usize = 1 << 20;

/// Where the folders of claims really are.
#[derive(Clone, Debug, Default)]
pub(super) struct Places {
    /// The machine of each NFS server.
    pub(super) servers: BTreeMap<String, Disks>,
    /// For each folder of this machine: its path without links, and its disks.
    pub(super) folders: BTreeMap<String, (String, Disks)>,
}

impl Machine {
    /// Where the folders of these claims are.
    pub(super) fn places(&self, claims: &[Claim], mounts: &[Mount]) -> Places {
        let server = |claim: &Claim| {
            if let Volume::Nfs { server, .. } = &claim.volume {
                Some(server.clone())
            } else {
                None
            }
        };
        let servers = claims
            .iter()
            .filter_map(server)
            .collect::<BTreeSet<_>>()
            .into_iter()
            .take(MOST_SERVERS);
        let servers: BTreeMap<_, _> = servers
            .map(|server| (server.clone(), self.server(&server)))
            .collect();
        let mut folders = BTreeMap::new();
        let mut known = BTreeMap::new();
        for claim in claims {
            let (host, path) = match &claim.volume {
                Volume::HostPath(path) | Volume::Local(path) => {
                    (claim.node.as_deref().map(short), path)
                }
                Volume::Nfs { server, path } => (
                    servers.get(server).and_then(|disks| disks.host.clone()),
                    path,
                ),
                Volume::Dataset(_) | Volume::Other => continue,
            };
            if host == Some(short(&self.host)) {
                let real = self
                    .root
                    .end_of(path.trim_start_matches('/'))
                    .unwrap_or_else(|_| path.clone());
                let mount = mount_of(mounts, &real);
                let disks = known
                    .entry(mount.map(|mount| &mount.point))
                    .or_insert_with(|| self.disks(mount))
                    .clone();
                folders.insert(path.clone(), (real, disks));
            }
        }
        Places { servers, folders }
    }

    /// The disks of a file system.
    pub(super) fn disks(&self, mount: Option<&Mount>) -> Disks {
        let here = Disks::of_node(Some(&self.host));
        let Some(mount @ Mount { kind, source, .. }) = mount else {
            return here;
        };
        let server = source
            .strip_prefix("//")
            .and_then(|share| share.split('/').next());
        // The source of mergerfs is a list of folders with `:` between them.
        let server = server.or_else(|| {
            source
                .rsplit_once(":/")
                .map(|(server, _)| server)
                .filter(|name| !name.contains('/'))
        });
        match server.map(|server| self.server(server.rsplit('@').next().unwrap_or(server))) {
            _ if kind == "zfs" => Disks::of_dataset(Some(&self.host), source),
            // It is mounted, so its name is known to a resolver that a static program lacks, such
            // as that of mDNS.
            Some(disks) if disks.naming == Naming::Unresolved => Disks {
                naming: Naming::NotHere,
                ..disks
            },
            Some(disks) => disks,
            None => Disks {
                device: Device::of(mount, &self.root),
                ..here
            },
        }
    }

    /// The machine with this name or address.
    pub(super) fn server(&self, server: &str) -> Disks {
        if server == "localhost" || short(server) == short(&self.host) {
            return Disks::of_node(Some(&self.host));
        }
        let is_service = server.split('.').nth(2) == Some("svc");
        let addresses = if is_service {
            Vec::new()
        } else {
            self.addresses(server)
        };
        match &addresses[..] {
            // Only an address of this machine can be bound. Nothing is sent.
            _ if addresses
                .iter()
                .any(|one| UdpSocket::bind((*one, 0)).is_ok()) =>
            {
                Disks::of_node(Some(&self.host))
            }
            _ if is_service || addresses.iter().any(is_of_service) => {
                Disks::of_server(server, Naming::Service)
            }
            [] => Disks::of_server(server, Naming::Unresolved),
            _ => Disks::of_server(server, Naming::NotHere),
        }
    }

    fn addresses(&self, name: &str) -> Vec<IpAddr> {
        if let Ok(address) = name.trim_matches(['[', ']']).parse() {
            return vec![address];
        }
        if self.root.is_own() {
            return gjallarhorn_client::addresses(name, 0)
                .into_iter()
                .flatten()
                .map(|found| found.ip())
                .collect();
        }
        // The resolver of this process is not that of the machine below another root.
        let of_line = |line: &str| {
            let mut words = line.split('#').next()?.split_whitespace();
            let address = words.next()?;
            if !words.any(|word| word.eq_ignore_ascii_case(name)) {
                return None;
            }
            address.parse().ok()
        };
        self.root
            .text("etc/hosts", HOSTS_LIMIT)
            .unwrap_or_default()
            .lines()
            .filter_map(of_line)
            .collect()
    }
}

/// Whether it is among the addresses of Services in MicroK8s, k3s or kubeadm.
fn is_of_service(address: &IpAddr) -> bool {
    matches!(address, IpAddr::V4(address) if matches!(address.octets(), [10, 152, 183, _] | [10, 43 | 96..=111, ..]))
}
