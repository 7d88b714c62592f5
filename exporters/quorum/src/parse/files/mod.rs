//! The small files that MicroK8s and go-dqlite write.
//!
//! The answer of a node is always better than these files: `info.yaml` keeps the role that the node
//! had first, and `cluster.yaml` is as old as the last leader (go-dqlite `app/app.go`, MicroK8s
//! `scripts/wrappers`).

use gjallarhorn_metrics::label_values;
use serde::Deserialize;

use super::wire::{Member, Role};

#[cfg(test)]
mod tests;

/// A file that is not in the documented format.
#[derive(Debug, thiserror::Error)]
pub enum Malformed {
    /// Invalid YAML, or missing keys.
    #[error("{0}")]
    Yaml(#[from] yaml_serde::Error),
    /// More members than a cluster has.
    #[error("{0} members")]
    TooManyMembers(usize),
    /// A member's role is unknown.
    #[error("unknown role {0}")]
    Role(u64),
    /// Not a number.
    #[error("expected a number, found `{0}`")]
    NotANumber(String),
}

/// The most members that `cluster.yaml` may have.
const MAX_MEMBERS: usize = 1000;

/// This node's address and id, from `info.yaml`. The file has a role too, but never updates it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Info {
    /// Its address: host and port.
    #[serde(rename = "Address")]
    pub address: String,
    /// Its id.
    #[serde(rename = "ID")]
    pub id: u64,
}

#[derive(Deserialize)]
struct Row {
    #[serde(rename = "Address")]
    address: String,
    /// 0 if the join of the node was interrupted.
    #[serde(rename = "ID", default)]
    id: u64,
    #[serde(rename = "Role", default)]
    role: u64,
}

/// Reads `info.yaml`.
///
/// # Errors
/// [`Malformed`].
pub fn info(text: &str) -> Result<Info, Malformed> {
    Ok(yaml_serde::from_str(text)?)
}

/// Reads `cluster.yaml`; an empty file has no members.
///
/// # Errors
/// [`Malformed`].
pub fn cluster(text: &str) -> Result<Vec<Member>, Malformed> {
    let rows: Vec<Row> = if text.trim().is_empty() {
        Vec::new()
    } else {
        yaml_serde::from_str(text)?
    };
    if rows.len() > MAX_MEMBERS {
        return Err(Malformed::TooManyMembers(rows.len()));
    }
    let member = |row: Row| {
        let role = Role::from_number(row.role).ok_or(Malformed::Role(row.role))?;
        Ok(Member {
            id: row.id,
            address: row.address,
            role,
        })
    };
    rows.into_iter().map(member).collect()
}

/// The addresses of the API servers in a worker's `args/traefik/provider.yaml`, which MicroK8s
/// keeps up to date.
///
/// # Errors
/// [`Malformed`].
pub fn api_servers(text: &str) -> Result<Vec<String>, Malformed> {
    let file: yaml_serde::Value = yaml_serde::from_str(text)?;
    let servers =
        file["tcp"]["services"]["kube-apiserver"]["loadBalancer"]["servers"].as_sequence();
    let addresses = servers
        .into_iter()
        .flatten()
        .filter_map(|server| server["address"].as_str());
    Ok(addresses.take(MAX_MEMBERS).map(str::to_owned).collect())
}

/// Reads a file that contains one number, as `memory.current` does.
///
/// # Errors
/// [`Malformed::NotANumber`].
pub fn number(text: &str) -> Result<u64, Malformed> {
    let text = text.trim();
    text.parse()
        .map_err(|_| Malformed::NotANumber(text.chars().take(60).collect()))
}

label_values! {
    /// MicroK8s' lock files in `var/lock`. Most of them explain why high availability is off.
    pub(crate) enum Lock {
        /// The ha-cluster addon is enabled.
        HaCluster = "ha-cluster",
        /// This node is a worker and has no datastore.
        Clustered = "clustered.lock",
        /// The datastore is external (etcd).
        NoDqlite = "no-k8s-dqlite",
        /// MicroK8s was stopped with `microk8s stop`.
        Stopped = "stopped.lock",
        /// The node has less than 512 MB of memory, so MicroK8s does not start the datastore,
        /// without an error.
        LowMemory = "low-memory-guard.lock",
        /// A join is in progress, or was interrupted.
        Joining = "join-in-progress",
        /// A worker that needs no proxy to reach the API server.
        NoApiserverProxy = "no-apiserver-proxy",
        /// Certificates are not reissued when an address changes.
        NoCertReissue = "no-cert-reissue",
    }
}

/// The version in the snap's `meta/snap.yaml`: `v1.32.3`.
///
/// # Errors
/// [`Malformed::Yaml`].
pub fn snap_version(text: &str) -> Result<String, Malformed> {
    #[derive(Deserialize)]
    struct Snap {
        version: String,
    }
    Ok(yaml_serde::from_str::<Snap>(text)?.version)
}

/// The data folder in `args/k8s-dqlite`, with `${SNAP_DATA}` replaced; `None` if the file does not
/// name one.
#[must_use]
pub fn storage_dir(arguments: &str, snap_data: &str) -> Option<String> {
    expanded_flag(arguments, "--storage-dir", snap_data)
}

/// The value of a [`flag`], with `snap_data` in place of the variable `SNAP_DATA`.
pub(crate) fn expanded_flag(arguments: &str, name: &str, snap_data: &str) -> Option<String> {
    let value = flag(arguments, name)?.replace("${SNAP_DATA}", snap_data);
    Some(value.replace("$SNAP_DATA", snap_data))
}

/// The last value of a flag in a file of the folder `args`, without quotes.
pub(crate) fn flag<'a>(arguments: &'a str, name: &str) -> Option<&'a str> {
    let arguments = arguments
        .lines()
        .filter(|line| !line.trim_start().starts_with('#'))
        .flat_map(str::split_whitespace);
    let mut after_flag = false;
    let mut found = None;
    for argument in arguments {
        if after_flag {
            found = Some(argument);
        } else if let Some(value) = argument
            .strip_prefix(name)
            .and_then(|rest| rest.strip_prefix('='))
        {
            found = Some(value);
        }
        after_flag = argument == name;
    }
    Some(found?.trim_matches(['"', '\'']))
}
