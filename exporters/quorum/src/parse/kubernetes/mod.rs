//! What is read of Kubernetes: the arguments of the API server, its response to `/readyz`, the list
//! of Nodes, and versions.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use serde::Deserialize;
use x509_cert::der::DateTime;

use super::files::flag;
use crate::labels::ApiFault;

#[cfg(test)]
mod tests;

/// The label that MicroK8s gives a Node of its control plane.
pub(crate) const MICROK8S_CONTROL_PLANE: &str = "node.kubernetes.io/microk8s-controlplane";
/// The label that it gives a Node that joins with `--worker`.
pub(crate) const MICROK8S_WORKER: &str = "node.kubernetes.io/microk8s-worker";
/// The older label for the column ROLES of `kubectl get nodes`. Its value is the role.
const ROLE: &str = "kubernetes.io/role";
/// Labels that call a Node a part of the control plane.
const CONTROL_PLANE: [&str; 4] = [
    MICROK8S_CONTROL_PLANE,
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/controlplane",
    "node-role.kubernetes.io/master",
];
/// Labels that call it a worker.
const WORKER: [&str; 2] = [MICROK8S_WORKER, "node-role.kubernetes.io/worker"];
/// The port of an API server whose arguments name none.
const DEFAULT_PORT: u16 = 6443;

/// A Node of Kubernetes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Node {
    /// Its name.
    pub name: String,
    /// Its addresses of the type `InternalIP`.
    pub addresses: Vec<IpAddr>,
    /// Whether its condition `Ready` is true.
    pub is_ready: bool,
    /// When that last changed, in seconds since 1970 UTC.
    pub since: Option<u64>,
    /// The version of its kubelet.
    pub version: Option<Version>,
    /// Changes with each boot of its host.
    pub boot_id: String,
    /// The keys of its labels that call it a part of the control plane.
    pub control_plane_labels: Vec<&'static str>,
    /// The keys of its labels that call it a worker.
    pub worker_labels: Vec<&'static str>,
}

impl Node {
    /// Whether MicroK8s registered it as a node of the control plane, and not as a worker.
    #[must_use]
    pub(crate) fn joined_control_plane(&self) -> bool {
        self.control_plane_labels.contains(&MICROK8S_CONTROL_PLANE)
            && !self.worker_labels.contains(&MICROK8S_WORKER)
    }

    /// Whether its host runs under the name of another of these Nodes now.
    #[must_use]
    pub(crate) fn is_left_over(&self, all: &[Node]) -> bool {
        let shares_address = |other: &Node| {
            other
                .addresses
                .iter()
                .any(|address| self.addresses.contains(address))
        };
        !self.is_ready
            && all
                .iter()
                .any(|other| other.is_ready && shares_address(other))
    }
}

/// A version of Kubernetes 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    /// 32 in `v1.32.3`.
    pub minor: u16,
    /// 3 in `v1.32.3`.
    pub patch: u16,
}

impl Version {
    /// Reads `v1.32.3`, with or without a suffix such as `-rc.0` or `+k3s1`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Version> {
        let (minor, patch) = text
            .strip_prefix("v1.")?
            .split(['-', '+'])
            .next()?
            .split_once('.')?;
        Some(Version {
            minor: minor.parse().ok()?,
            patch: patch.parse().ok()?,
        })
    }
}

impl std::fmt::Display for Version {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "v1.{}.{}", self.minor, self.patch)
    }
}

/// Where the API server with these arguments (`args/kube-apiserver`) is reached from its own host.
#[must_use]
pub fn api_address(arguments: &str) -> SocketAddr {
    let bound = flag(arguments, "--bind-address").and_then(|text| text.parse::<IpAddr>().ok());
    let port = flag(arguments, "--secure-port").and_then(|text| text.parse().ok());
    let address = bound
        .filter(|address| !address.is_unspecified())
        .unwrap_or(Ipv4Addr::LOCALHOST.into());
    SocketAddr::new(address, port.unwrap_or(DEFAULT_PORT))
}

/// Why an API server is not ready, from the checks that it lists in its response to `/readyz`.
#[must_use]
pub fn unready(body: &[u8]) -> ApiFault {
    let is_datastore = body
        .split(|byte| *byte == b'\n')
        .any(|line| line.starts_with(b"[-]etcd"));
    if is_datastore {
        ApiFault::NoDatastore
    } else {
        ApiFault::NotReady
    }
}

/// The Nodes in a response to `/api/v1/nodes`, sorted by name.
///
/// # Errors
/// It is no such list, or a name is not one that Kubernetes allows.
pub fn nodes(body: &[u8]) -> Result<Vec<Node>, serde_json::Error> {
    let list: List = serde_json::from_slice(body)?;
    let is_allowed =
        |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"-.".contains(&byte);
    let is_name = |name: &str| (1..=253).contains(&name.len()) && name.bytes().all(is_allowed);
    if !list.items.iter().all(|item| is_name(&item.metadata.name)) {
        return Err(serde::de::Error::custom("a Node has an invalid name"));
    }
    let mut nodes: Vec<Node> = list.items.into_iter().map(node).collect();
    nodes.sort_by(|one, other| one.name.cmp(&other.name));
    nodes.dedup_by(|one, other| one.name == other.name);
    Ok(nodes)
}

fn node(Item { metadata, status }: Item) -> Node {
    let labels = |keys: &[&'static str], roles: &[&str]| {
        let has_role = metadata
            .labels
            .get(ROLE)
            .is_some_and(|role| roles.contains(&role.as_str()));
        keys.iter()
            .copied()
            .filter(|key| metadata.labels.contains_key(*key))
            .chain(has_role.then_some(ROLE))
            .collect()
    };
    let ready = status
        .conditions
        .iter()
        .find(|condition| condition.kind == "Ready");
    let since = ready.and_then(|ready| {
        ready
            .last_transition_time
            .as_ref()?
            .parse::<DateTime>()
            .ok()
    });
    let internal = status
        .addresses
        .iter()
        .filter(|address| address.kind == "InternalIP");
    Node {
        addresses: internal
            .filter_map(|address| address.address.parse().ok())
            .collect(),
        is_ready: ready.is_some_and(|ready| ready.status == "True"),
        since: since.map(|time| time.unix_duration().as_secs()),
        version: Version::parse(&status.node_info.kubelet_version),
        boot_id: status.node_info.boot_id,
        control_plane_labels: labels(&CONTROL_PLANE, &["master", "control-plane"]),
        worker_labels: labels(&WORKER, &["worker"]),
        name: metadata.name,
    }
}

#[derive(Deserialize)]
struct List {
    items: Vec<Item>,
}

#[derive(Deserialize)]
struct Item {
    metadata: Metadata,
    #[serde(default)]
    status: Status,
}

#[derive(Deserialize)]
struct Metadata {
    name: String,
    #[serde(default)]
    labels: BTreeMap<String, String>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Status {
    addresses: Vec<Address>,
    conditions: Vec<Condition>,
    node_info: NodeInfo,
}

#[derive(Deserialize)]
struct Address {
    #[serde(rename = "type")]
    kind: String,
    address: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Condition {
    #[serde(rename = "type")]
    kind: String,
    status: String,
    last_transition_time: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct NodeInfo {
    kubelet_version: String,
    #[serde(rename = "bootID")]
    boot_id: String,
}
