//! The status of the cluster: how many voters work, how many the quorum needs, how many may fail,
//! whether the loss of a whole failure domain is survived, and why one more failure is not.

use std::collections::BTreeMap;

use super::cluster_view::{ClusterView, quorum_size};
use super::input::{Input, Member};
use super::machine::Machine;
use super::voter_status::{Uncertainty, VoterFault, VoterStatus};
use crate::labels::HaReason;
use crate::parse::files::Lock;
use crate::parse::wire::Role;

/// The voters that dqlite aims at, and the fewest that survive the failure of one.
pub(crate) const VOTERS_WANTED: usize = 3;
/// The standbys that dqlite aims at.
const STANDBYS_WANTED: usize = 3;

/// The status of the cluster as this node sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClusterStatus {
    /// The members and the leader.
    pub view: ClusterView,
    /// Each voter and its status.
    pub voters: Vec<(Member, VoterStatus)>,
    /// How many voters may fail; `None` if a voter was not probed, or no voter is known.
    pub redundancy: Option<Redundancy>,
    /// Members that answer, by role in the order of [`Role::ALL`]; `None` if one of them was not
    /// probed.
    pub members_online: Option<[usize; 3]>,
    /// The failure domains of the effective voters.
    pub failure_domains: Option<FailureDomains>,
    /// The names of the nodes that are known to be workers.
    pub workers: Vec<String>,
    /// The members and the Nodes of Kubernetes; empty if Kubernetes is not asked.
    pub machines: Vec<Machine>,
    /// The first reason why one more failure is not survived.
    pub ha_reason: HaReason,
    /// For each node whether it may be stopped.
    pub advice: Vec<StopAdvice>,
    /// Whether a node may join, leave or be upgraded; `None` if that cannot be told.
    pub safe_to_change: Option<bool>,
}

/// Whether a node may be stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SafeToStop {
    /// The cluster still commits without it.
    Yes,
    /// The cluster does not commit without it, or Kubernetes is not back on another node.
    No,
    /// It is not known; the sentence says why.
    CannotTell,
}

impl SafeToStop {
    /// The exit code of `gjallarhorn-exporter safe-to-stop`.
    #[must_use]
    pub(crate) const fn exit_code(self) -> u8 {
        match self {
            SafeToStop::Yes => 0,
            SafeToStop::No => 1,
            SafeToStop::CannotTell => 3,
        }
    }

    /// The answer as text in the HTTP response.
    #[must_use]
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            SafeToStop::Yes => "yes",
            SafeToStop::No => "no",
            SafeToStop::CannotTell => "cannot-tell",
        }
    }

    /// The value of the metric `quorum_safe_to_stop`; `None` is no sample.
    #[must_use]
    pub(crate) const fn sample(self) -> Option<bool> {
        match self {
            SafeToStop::Yes => Some(true),
            SafeToStop::No => Some(false),
            SafeToStop::CannotTell => None,
        }
    }

    /// This answer about `node` as a sentence, with the reason.
    pub(crate) fn sentence(self, node: &str, why: &str) -> String {
        match self {
            SafeToStop::Yes => format!("Yes, {node} can be stopped: {why}."),
            SafeToStop::No => format!("No, do not stop {node}: {why}."),
            SafeToStop::CannotTell => format!("Cannot tell whether {node} can be stopped: {why}."),
        }
    }
}

/// The answer for one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StopAdvice {
    /// The node. One that is no longer a member has the id 0 and the role spare.
    pub member: Member,
    /// The node's name.
    pub node: String,
    /// The answer.
    pub safe_to_stop: SafeToStop,
    /// The answer and its reason in one sentence.
    pub sentence: String,
}

/// Numbers that are known only after every voter was probed. Each is the metric of its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Redundancy {
    /// Voters that answer.
    pub voters_online: usize,
    /// Voters that answer and are not known to be unable to write.
    pub voters_effective: usize,
    /// Effective voters beyond the quorum; negative if the quorum is lost.
    pub margin: i64,
    /// Voters that may fail at the same time.
    pub failures_tolerable: usize,
    /// Members that may fail one after another.
    pub failures_tolerable_sequential: usize,
}

impl ClusterStatus {
    /// The status without what follows from it: the reason, and what is safe to do.
    /// [`super::assess`] adds them.
    pub(super) fn new(input: &Input) -> ClusterStatus {
        let view = ClusterView::from_input(input);
        let with_status = |member: &Member| {
            (
                member.clone(),
                VoterStatus::assess(&member.address, &view, input),
            )
        };
        let voters: Vec<_> = view.with_role(Role::Voter).map(with_status).collect();
        ClusterStatus {
            members_online: members_online(&view, input),
            redundancy: redundancy(&view, &voters, input),
            failure_domains: failure_domains(&voters, input),
            ha_reason: HaReason::Unreachable,
            workers: Vec::new(),
            machines: Vec::new(),
            advice: Vec::new(),
            safe_to_change: None,
            view,
            voters,
        }
    }

    /// Voters that must agree before anything is committed.
    #[must_use]
    pub(crate) fn quorum_size(&self) -> usize {
        quorum_size(self.voters.len())
    }

    /// Whether one more voter may fail; `None` if that cannot be told.
    #[must_use]
    pub(crate) fn ha(&self) -> Option<bool> {
        self.redundancy
            .map(|redundancy| redundancy.failures_tolerable >= 1)
    }

    /// What `microk8s status` says: more than two members have the role voter, alive or not
    /// (`scripts/wrappers/status.py`).
    #[must_use]
    pub(crate) fn ha_reported(&self) -> bool {
        self.voters.len() > 2
    }

    /// Standbys that should be ready and are not.
    #[must_use]
    pub(crate) fn standby_shortage(&self) -> Option<usize> {
        let [_, standbys_online, _] = self.members_online?;
        let wanted = STANDBYS_WANTED.min(self.view.members.len().saturating_sub(self.voters.len()));
        Some(wanted.saturating_sub(standbys_online))
    }
}

fn redundancy(
    view: &ClusterView,
    voters: &[(Member, VoterStatus)],
    input: &Input,
) -> Option<Redundancy> {
    let all_probed = !voters
        .iter()
        .any(|(_, status)| *status == VoterStatus::Unknown(Uncertainty::NotAsked));
    if voters.is_empty() || !all_probed {
        return None;
    }

    let effective = voters
        .iter()
        .filter(|(_, status)| status.is_effective())
        .count();
    let margin = difference(effective, quorum_size(voters.len()));
    let has_leader = view.leader.is_some();
    let can_commit = has_leader && margin >= 0 && input.etcd.alarms.is_empty();
    let tolerable = if can_commit {
        usize::try_from(margin).unwrap_or(0)
    } else {
        0
    };
    let others = view
        .members
        .iter()
        .filter(|member| member.role != Role::Voter && input.is_up(member))
        .count();
    let replaces_voters = can_commit && !input.is_etcd();
    Some(Redundancy {
        voters_online: voters
            .iter()
            .filter(|(member, _)| input.is_up(member))
            .count(),
        voters_effective: effective,
        margin,
        failures_tolerable: tolerable,
        failures_tolerable_sequential: if replaces_voters {
            sequential(effective + others).max(tolerable)
        } else {
            tolerable
        },
    })
}

/// How many of these members may fail one after another. With time in between, a standby replaces
/// each failed voter, until two members are left, of which one is a voter (go-dqlite
/// `app/roles.go`).
fn sequential(members: usize) -> usize {
    if members < VOTERS_WANTED {
        0
    } else {
        members - 2
    }
}

fn members_online(view: &ClusterView, input: &Input) -> Option<[usize; 3]> {
    // Without a member list, zeros would say that no member answers.
    if view.members.is_empty() {
        return None;
    }
    let mut online = [0; 3];
    for member in &view.members {
        online[member.role as usize] += usize::from(input.peer(&member.address)?.is_up());
    }
    Some(online)
}

fn failure_domains(voters: &[(Member, VoterStatus)], input: &Input) -> Option<FailureDomains> {
    let effective = voters.iter().filter(|(_, status)| status.is_effective());
    let answers = effective.filter_map(|(member, _)| input.answer(&member.address));
    FailureDomains::of_voters(
        answers.filter_map(|answer| answer.failure_domain),
        quorum_size(voters.len()),
    )
}

fn difference(one: usize, other: usize) -> i64 {
    let signed = |count: usize| i64::try_from(count).unwrap_or(i64::MAX);
    signed(one) - signed(other)
}

/// The reason. What this node's own files say comes first, since a person can fix it at once; then
/// a lost quorum or leader; then what keeps a working cluster from surviving one more failure.
#[must_use]
pub(crate) fn ha_reason(cluster: &ClusterStatus, input: &Input) -> HaReason {
    if cluster.ha() == Some(true) {
        return HaReason::Ok;
    }
    let of_cluster = not_writable(cluster, input).unwrap_or_else(|| no_redundancy(cluster));
    // The addon is no remedy for an etcd that is down, or for an external one with enough members.
    let hides_etcd =
        !input.peers.is_empty() && input.is_etcd() && of_cluster != HaReason::TooFewMembers;
    local_reason(input)
        .filter(|reason| !(hides_etcd && *reason == HaReason::AddonDisabled))
        .unwrap_or(of_cluster)
}

fn local_reason(input: &Input) -> Option<HaReason> {
    let local = &input.local;
    if local.has_lock(Lock::Clustered) {
        return Some(HaReason::Worker);
    }
    if local.has_lock(Lock::Stopped) {
        return Some(HaReason::Stopped);
    }
    if local.has_lock(Lock::LowMemory) {
        return Some(HaReason::LowMemoryGuard);
    }
    let is_off = local
        .locks
        .as_ref()
        .is_some_and(|locks| !locks.contains(&Lock::HaCluster));
    if is_off || local.has_lock(Lock::NoDqlite) {
        return Some(HaReason::AddonDisabled);
    }
    None
}

fn not_writable(cluster: &ClusterStatus, input: &Input) -> Option<HaReason> {
    // If nobody answers, this node may be cut off, so the quorum is not called lost.
    let redundancy = match cluster.redundancy {
        Some(redundancy) if input.is_any_up() => redundancy,
        _ => return Some(HaReason::Unreachable),
    };
    if redundancy.margin < 0 {
        return Some(HaReason::NoQuorum);
    }
    if cluster.view.leader.is_none() {
        return Some(HaReason::NoLeader);
    }
    if !input.etcd.alarms.is_empty() {
        return Some(HaReason::Alarm);
    }
    None
}

/// Why a cluster that can write has no voter to spare.
fn no_redundancy(cluster: &ClusterStatus) -> HaReason {
    if cluster.view.members.len() < VOTERS_WANTED {
        return HaReason::TooFewMembers;
    }
    if cluster.voters.len() < VOTERS_WANTED {
        return HaReason::VotersNotPromoted;
    }
    let is_lagging = |status: &VoterStatus| {
        status.stays_behind()
            || matches!(
                status,
                VoterStatus::Failed(VoterFault::CannotWrite | VoterFault::Lagging(_))
                    | VoterStatus::Unverified(Uncertainty::LastSeenFailing)
                    | VoterStatus::Unknown(Uncertainty::NotFollowing)
            )
    };
    let any_offline = cluster
        .voters
        .iter()
        .any(|(_, status)| !status.is_effective() && !is_lagging(status));
    if any_offline {
        HaReason::VoterOffline
    } else {
        HaReason::VoterLagging
    }
}

/// The failure domains of the voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FailureDomains {
    /// Different domains among the voters.
    pub count: usize,
    /// Whether the quorum survives the loss of the domain with the most voters. `None` while all
    /// voters are in one domain: that is MicroK8s' default and means "not configured".
    pub loss_tolerable: Option<bool>,
}

impl FailureDomains {
    /// From the domain of each effective voter and the size of the quorum; `None` without a voter.
    #[must_use]
    pub(crate) fn of_voters(
        domains: impl Iterator<Item = u64>,
        quorum: usize,
    ) -> Option<FailureDomains> {
        let mut voters: BTreeMap<u64, usize> = BTreeMap::new();
        domains.for_each(|domain| *voters.entry(domain).or_default() += 1);
        let largest = voters.values().copied().max()?;
        let all: usize = voters.values().sum();
        let loss_tolerable = if voters.len() > 1 {
            Some(all - largest >= quorum)
        } else {
            None
        };
        Some(FailureDomains {
            count: voters.len(),
            loss_tolerable,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_loss_of_the_largest_domain_decides() {
        let domains =
            |domains: &[u64], quorum| FailureDomains::of_voters(domains.iter().copied(), quorum);
        let expected = |count, loss_tolerable| {
            Some(FailureDomains {
                count,
                loss_tolerable,
            })
        };
        assert_eq!(domains(&[], 2), None);
        assert_eq!(domains(&[1, 1, 1], 2), expected(1, None));
        assert_eq!(domains(&[1, 2, 3], 2), expected(3, Some(true)));
        assert_eq!(domains(&[1, 1, 3], 2), expected(2, Some(false)));
        assert_eq!(domains(&[1, 1, 2, 2, 3], 3), expected(3, Some(true)));
    }
}
