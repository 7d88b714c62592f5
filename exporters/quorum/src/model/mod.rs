//! The state of the cluster, computed from everything that is known at one moment. Pure. Start at
//! [`assess`].
//!
//! - [`input`]: what is known. Whoever fills it in leaves out readings that are too old.
//! - [`node_kind`]: whether this node has a datastore at all.
//! - [`cluster_view`]: whose member list is used, and who is the confirmed leader.
//! - [`voter_status`]: whether a voter works, and why that may be uncertain.
//! - [`cluster_status`]: quorum, margin, tolerable failures, and why one more failure is not
//!   survived.
//! - [`safe_to_stop`]: which node may be stopped.
//! - [`etcd`]: what is different with etcd.
//! - [`kubernetes`]: its API servers and Nodes beside the members.
//! - [`history`]: what only time shows: elections, time without a leader, a log that does not grow.
//!
//! Nothing is guessed. "Yes, it may be stopped" needs voters that are verified to write. "No" needs
//! voters that are known to have failed. Everything between is "cannot tell", so missing
//! information never makes a stop look safer.

pub(crate) mod cluster_status;
pub(crate) mod cluster_view;
pub(crate) mod etcd;
pub(crate) mod history;
pub(crate) mod input;
pub(crate) mod kubernetes;
mod machine;
pub(crate) mod node_kind;
pub(crate) mod node_names;
pub(crate) mod safe_to_stop;
pub(crate) mod voter_status;
mod workers;

pub(crate) use cluster_status::{ClusterStatus, SafeToStop, StopAdvice};
pub(crate) use input::{Disk, Input, LocalNode, Member, Peer, PeerAnswer, Reachability};
pub(crate) use node_kind::NodeKind;

/// Computes the status of the cluster from what is known.
#[must_use]
pub(crate) fn assess(input: &Input) -> ClusterStatus {
    let mut cluster = ClusterStatus::new(input);
    cluster.ha_reason = cluster_status::ha_reason(&cluster, input);
    cluster.advice = safe_to_stop::advise_all(&cluster, input);
    cluster.safe_to_change = safe_to_stop::safe_to_change(&cluster, input);
    workers::add(&mut cluster, input);
    kubernetes::add(&mut cluster, input);
    cluster
}

#[cfg(test)]
mod tests;
