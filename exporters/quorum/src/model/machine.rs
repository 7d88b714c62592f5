//! A machine of the cluster, as the datastore and Kubernetes know it.

use super::input::Member;
use super::input::kubernetes::ApiState;
use crate::labels::{Duty, Mismatch};
use crate::parse::kubernetes::{MICROK8S_WORKER, Node, Version};

/// A member with its Node, or one of the two alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Machine {
    /// The name of the member, or else of the Node.
    pub name: String,
    /// What it does in the cluster.
    pub duty: Duty,
    /// Its member of dqlite.
    pub member: Option<Member>,
    /// Its Node.
    pub node: Option<Node>,
    /// Its API server, if that was asked.
    pub api: Option<ApiState>,
    /// The version of its snap.
    pub snap: Option<Version>,
    /// Whether members and Nodes agree about it; `None` if that cannot be told.
    pub agreement: Option<Result<(), Mismatch>>,
}

impl Machine {
    /// The version of its snap, or else of its kubelet.
    #[must_use]
    pub(crate) fn version(&self) -> Option<Version> {
        // Nothing runs on a Node that is left over, so its version must not count.
        if self.duty == Duty::LeftOver {
            return None;
        }
        self.snap.or_else(|| self.node.as_ref()?.version)
    }

    /// The keys of the labels that contradict what it does.
    #[must_use]
    pub(crate) fn wrong_labels(&self) -> Vec<&'static str> {
        let Some(node) = &self.node else {
            return Vec::new();
        };
        match self.duty {
            // The control plane runs pods too, so people call it a worker. MicroK8s' own label
            // means a node without the control plane.
            Duty::ControlPlane => {
                let labels = node.worker_labels.iter().copied();
                labels.filter(|key| *key == MICROK8S_WORKER).collect()
            }
            Duty::Worker => node.control_plane_labels.clone(),
            Duty::NoMember | Duty::LeftOver => Vec::new(),
        }
    }
}
