//! What a node does for the datastore. MicroK8s keeps the data folder and the certificates of a
//! node's earlier life, so only its lock files tell which of them are in use (MicroK8s
//! `scripts/wrappers/join.py`, `upgrade-scripts/002-switch-to-flannel-etcd`).

use std::collections::BTreeSet;

use crate::labels::{CERTIFICATES, DQLITE, ETCD, LEARNER, WORKER_CERTIFICATES};
use crate::parse::files::Lock;
use crate::parse::wire::Role;

/// The kind of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum NodeKind {
    /// It has a control plane, and is a member of dqlite.
    #[default]
    Dqlite,
    /// It joined with `--worker`: it has neither a control plane nor a datastore.
    Worker,
    /// It uses etcd: MicroK8s without the addon ha-cluster or with a datastore on other machines,
    /// k3s, or kubeadm.
    Etcd,
}

impl NodeKind {
    /// The kind of a node with these lock files. Without them it is taken for a member of dqlite,
    /// as MicroK8s installs it.
    #[must_use]
    pub(crate) fn of(locks: Option<&BTreeSet<Lock>>) -> NodeKind {
        match locks {
            Some(locks) if locks.contains(&Lock::Clustered) => NodeKind::Worker,
            Some(locks) if locks.contains(&Lock::NoDqlite) => NodeKind::Etcd,
            _ => NodeKind::Dqlite,
        }
    }

    /// The label `backend`.
    #[must_use]
    pub(crate) fn backend(self) -> &'static str {
        if self == NodeKind::Etcd { ETCD } else { DQLITE }
    }

    /// What its datastore calls a role.
    #[must_use]
    pub(crate) fn role_word(self, role: Role) -> &'static str {
        if self == NodeKind::Etcd && role == Role::Standby {
            LEARNER
        } else {
            role.word()
        }
    }

    /// The certificates of MicroK8s that such a node may use.
    pub(crate) fn certificates(self) -> impl Iterator<Item = &'static str> {
        CERTIFICATES.iter().copied().filter(move |file| match self {
            NodeKind::Worker => WORKER_CERTIFICATES.contains(file),
            _ if *file == "cluster.crt" => self == NodeKind::Dqlite,
            // A worker has these copies of the control plane's certificates.
            _ => !file.ends_with(".remote.crt") && !file.starts_with("etcd-"),
        })
    }
}
