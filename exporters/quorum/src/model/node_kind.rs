//! What a node does for the datastore. MicroK8s keeps the data folder and the certificates of a node's earlier life, so only its
//! lock files tell which of them are in use (MicroK8s `scripts/wrappers/join.py`, `upgrade-scripts/002-switch-to-flannel-etcd`).

use std::collections::BTreeSet;

use crate::labels::{CERTIFICATES, WORKER_CERTIFICATES};
use crate::parse::files::Lock;

/// The kind of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NodeKind {
    /// It has a control plane, and is a member of dqlite.
    #[default]
    Dqlite,
    /// It joined with `--worker`: it has neither a control plane nor a datastore.
    Worker,
    /// It has a control plane that uses etcd: the addon ha-cluster is off, or the datastore is on other machines.
    Etcd,
}

impl NodeKind {
    /// The kind of a node with these lock files. Without them it is taken for a member of dqlite, as MicroK8s installs it.
    #[must_use]
    pub fn of(locks: Option<&BTreeSet<Lock>>) -> NodeKind {
        match locks {
            Some(locks) if locks.contains(&Lock::Clustered) => NodeKind::Worker,
            Some(locks) if locks.contains(&Lock::NoDqlite) => NodeKind::Etcd,
            _ => NodeKind::Dqlite,
        }
    }

    /// The certificates that such a node may use.
    pub fn certificates(self) -> impl Iterator<Item = &'static str> {
        CERTIFICATES.iter().copied().filter(move |file| match self {
            NodeKind::Worker => WORKER_CERTIFICATES.contains(file),
            _ if *file == "cluster.crt" => self == NodeKind::Dqlite,
            // A worker has these copies of the control plane's certificates.
            _ => !file.ends_with(".remote.crt"),
        })
    }
}
