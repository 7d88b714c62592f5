//! The versions in the cluster, by the version skew policy of Kubernetes.

use super::Machine;
use crate::labels::Duty;
use crate::model::ClusterStatus;
use crate::parse::wire::Role;

/// By how many minor versions the API servers may differ.
const CONTROL_PLANE_SKEW: u16 = 1;
/// How many minor versions a kubelet may be older than an API server. It may not be newer.
const KUBELET_SKEW: u16 = 3;

/// Whether Kubernetes supports the version of a machine beside the control plane; `None` if a
/// version is unknown. Of two API servers that are too far apart, the older one is not supported.
#[must_use]
pub(crate) fn is_supported(machine: &Machine, all: &[Machine]) -> Option<bool> {
    let control_plane = all.iter().filter(|one| one.duty == Duty::ControlPlane);
    let minors = control_plane.filter_map(|one| Some(one.version()?.minor));
    let own = machine.version()?.minor;
    let oldest = minors.clone().min()?;
    let newest = minors.max()?;
    match machine.duty {
        Duty::ControlPlane => Some(newest - own <= CONTROL_PLANE_SKEW),
        Duty::Worker => Some(own <= oldest && newest - own <= KUBELET_SKEW),
        Duty::NoMember | Duty::LeftOver => None,
    }
}

/// The machines in the order in which to upgrade them: the control plane before the workers, and in
/// it the oldest first, then those that the quorum needs least. While an upgrade is unfinished,
/// only those that it has not reached.
#[must_use]
pub(crate) fn upgrade_order(cluster: &ClusterStatus) -> Vec<&Machine> {
    let minor = |machine: &Machine| machine.version().map(|version| version.minor);
    let takes_part = |machine: &&Machine| matches!(machine.duty, Duty::ControlPlane | Duty::Worker);
    let mut order: Vec<&Machine> = cluster.machines.iter().filter(takes_part).collect();
    let minors = order.iter().filter_map(|machine| minor(machine));
    let oldest = minors.clone().min();
    let newest = minors.max();
    order.retain(|machine| oldest == newest || minor(machine) != newest);
    order.sort_by_key(|machine| {
        let member = machine.member.as_ref();
        let is_leader = member.is_some() && member == cluster.view.leader.as_ref();
        (
            machine.duty == Duty::Worker,
            minor(machine),
            member.is_some_and(|one| one.role == Role::Voter),
            is_leader,
        )
    });
    order
}
