//! Everything that MicroK8s' files and the kernel say about this node. Each file is read by itself,
//! and may fail by itself.
//!
//! A service that does not run has no control group, which is no failure. A kernel may not count
//! memory (`cgroup_disable=memory`) or pressure (`psi=0`); then only these values are missing.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};
use std::time::Duration;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::{Failure, FailureKind, bounded};

use super::is_not_open_yet;
use super::microk8s::{self, Aio, ClusterYaml, Microk8s, Snap};
use crate::labels::{RESOURCES, SERVICES};
use crate::model::{NodeKind, node_names};
use crate::parse::certificate::Certificate;
use crate::parse::cgroup;
use crate::parse::files::{self, Info, Lock};

/// The certificates that are always items of the source.
const MAIN_CERTIFICATES: [&str; 4] = [
    "cluster.crt",
    "server.crt",
    "ca.crt",
    "front-proxy-client.crt",
];
/// A host name has at most 64 bytes.
const HOST_LIMIT: usize = 1024;

/// The content of the files.
#[derive(Debug)]
pub(crate) struct NodeFiles {
    pub(crate) kind: NodeKind,
    /// dqlite's data folder.
    pub(crate) backend: PathBuf,
    /// `absent` on a node that does not use dqlite, whatever is left in its data folder. So is
    /// `cluster_yaml`.
    pub(crate) info: Result<Info, Failure>,
    pub(crate) cluster_yaml: Result<ClusterYaml, Failure>,
    /// Whether `cluster_yaml` failed only because go-dqlite has just written it anew, as it does
    /// every 30 seconds.
    is_cluster_yaml_new: bool,
    pub(crate) locks: Result<BTreeSet<Lock>, Failure>,
    pub(crate) certificates: Vec<(&'static str, Result<Certificate, Failure>)>,
    /// On a worker: the addresses of the control plane.
    pub(crate) api_servers: Vec<String>,
    /// Where this node's API server is reached from here.
    pub(crate) api_address: Result<SocketAddr, Failure>,
    pub(crate) snap: Result<Snap, Failure>,
    pub(crate) aio: Result<Aio, Failure>,
    /// The services that are running.
    pub(crate) services: Result<Vec<ServiceUsage>, Failure>,
    pub(crate) host: Result<String, Failure>,
    /// Whether the address in `info.yaml` belongs to this machine; `None` if it is a name, or
    /// unknown.
    pub(crate) address_local: Option<bool>,
}

impl NodeFiles {
    /// Reads all files. Blocks.
    pub(crate) fn read(microk8s: &Microk8s, root: &Path) -> NodeFiles {
        let locks = microk8s.locks();
        let kind = NodeKind::of(locks.as_ref().ok());
        let unused = || Failure::new(FailureKind::Absent, "find", "dqlite on this node");
        let (info, cluster_yaml) = match kind {
            NodeKind::Dqlite => (microk8s.info(), microk8s.cluster_yaml()),
            NodeKind::Worker | NodeKind::Etcd => (Err(unused()), Err(unused())),
        };
        let backend = microk8s.backend();
        let is_new = |failure| is_not_open_yet(failure, &backend);
        NodeFiles {
            kind,
            is_cluster_yaml_new: cluster_yaml.as_ref().is_err_and(is_new),
            api_servers: if kind == NodeKind::Worker {
                microk8s.api_servers().unwrap_or_default()
            } else {
                Vec::new()
            },
            backend,
            address_local: info.as_ref().ok().and_then(|info| is_local(&info.address)),
            info,
            cluster_yaml,
            locks,
            certificates: kind
                .certificates()
                .map(|file| (file, microk8s.certificate(file)))
                .collect(),
            api_address: microk8s.api_address(),
            snap: microk8s.snap(),
            aio: microk8s.aio(),
            services: read_usage(root),
            host: host_name(root),
        }
    }

    /// The name of each file, and why it could not be read. Files that MicroK8s need not have are
    /// left out if they are absent.
    pub(crate) fn outcomes(&self) -> Vec<(&'static str, Option<&Failure>)> {
        let mut outcomes = vec![("info.yaml", self.info.as_ref().err())];
        if !self.is_cluster_yaml_new {
            outcomes.push(("cluster.yaml", self.cluster_yaml.as_ref().err()));
        }
        outcomes.retain(|_| self.kind == NodeKind::Dqlite);
        let locks = [
            ("var/lock", self.locks.as_ref().err()),
            ("snap.yaml", self.snap.as_ref().err()),
        ];
        let certificates = self
            .certificates
            .iter()
            .map(|(file, read)| (*file, read.as_ref().err()));

        let optional = locks.into_iter().chain(certificates);
        // Each item adds twenty series, so the other certificates are items only while they cannot
        // be read.
        let is_item = |(file, failure): &(&str, Option<&Failure>)| match failure {
            Some(failure) => !failure.is_absent(),
            None => !file.ends_with(".crt") || MAIN_CERTIFICATES.contains(file),
        };
        outcomes.extend(optional.filter(is_item));
        outcomes.extend(self.cgroup_outcomes());
        outcomes
    }

    /// The control group files of the services, each with the first failure among them.
    fn cgroup_outcomes(&self) -> Vec<(&'static str, Option<&Failure>)> {
        let services = match &self.services {
            Ok(services) if services.is_empty() => return Vec::new(),
            Ok(services) => services,
            Err(failure) => return vec![("cpu.stat", Some(failure))],
        };
        let mut pressure = services.iter().flat_map(|service| &service.pressure);
        vec![
            (
                "cpu.stat",
                services
                    .iter()
                    .find_map(|service| service.cpu.as_ref().err()),
            ),
            (
                "memory.current",
                services
                    .iter()
                    .find_map(|service| service.memory.as_ref().err()),
            ),
            (
                "pressure",
                pressure.find_map(|(_, time)| time.as_ref().err()),
            ),
        ]
    }
}

/// Whether an address belongs to this machine; `None` if it is a name.
pub(crate) fn is_local(address: &str) -> Option<bool> {
    let address: IpAddr = node_names::host(address).parse().ok()?;
    microk8s::is_local(address)
}

pub(crate) fn host_name(root: &Path) -> Result<String, Failure> {
    let text = bounded::read_text(&root.join("proc/sys/kernel/hostname"), HOST_LIMIT)?;
    Ok(text.trim().to_owned())
}

/// The control groups of systemd's services, below the root.
const GROUPS: &str = "sys/fs/cgroup/system.slice";
/// Far more than one of these files has.
const LIMIT_BYTES: usize = 16 * 1024;

/// What a running service uses, with all its processes.
#[derive(Debug)]
pub(crate) struct ServiceUsage {
    /// One of [`SERVICES`].
    pub service: &'static str,
    /// CPU time since the service started.
    pub cpu: Result<Duration, Failure>,
    /// Bytes of memory, including the page cache of its files.
    pub memory: Result<u64, Failure>,
    /// Time since the start in which some process waited for a resource, in the order of
    /// [`RESOURCES`].
    pub pressure: Vec<(&'static str, Result<Duration, Failure>)>,
}

/// Reads the usage of each running service.
///
/// # Errors
/// `absent` if this machine has no control groups of version 2.
pub(crate) fn read_usage(root: &Path) -> Result<Vec<ServiceUsage>, Failure> {
    let groups = root.join(GROUPS);
    // Every control group of version 2 has this file, and none of version 1.
    bounded::read(&groups.join("cgroup.controllers"), LIMIT_BYTES).map_err(|failure| {
        Failure::new(
            failure.kind,
            "find",
            "the kernel's counts (control groups of version 2)",
        )
        .because(chain(&failure))
    })?;
    Ok(SERVICES
        .iter()
        .filter_map(|service| usage(&groups, service))
        .collect())
}

fn usage(groups: &Path, service: &'static str) -> Option<ServiceUsage> {
    let group = groups.join(format!("snap.microk8s.daemon-{service}.service"));
    let cpu = read(&group.join("cpu.stat"), cgroup::cpu);
    if cpu.as_ref().is_err_and(Failure::is_absent) {
        return None;
    }
    let memory = read(&group.join("memory.current"), files::number);
    let pressure = |resource: &&'static str| {
        (
            *resource,
            read(&group.join(format!("{resource}.pressure")), cgroup::waited),
        )
    };
    Some(ServiceUsage {
        service,
        cpu,
        memory,
        pressure: RESOURCES.iter().map(pressure).collect(),
    })
}

fn read<T, E>(path: &Path, parse: impl FnOnce(&str) -> Result<T, E>) -> Result<T, Failure>
where
    E: std::error::Error + Send + Sync + 'static,
{
    let text = bounded::read_text(path, LIMIT_BYTES)?;
    parse(&text).map_err(|error| Failure::malformed(path).because(error))
}
