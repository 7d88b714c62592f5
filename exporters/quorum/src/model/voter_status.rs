//! Whether a voter works, and why that may be uncertain.
//!
//! A voter with a full disk answers every request like a healthy one; only its log on disk shows
//! that it no longer writes. So an answer alone does not verify a voter, and a disk that nobody can
//! read makes it uncertain, not failed.

use super::cluster_view::ClusterView;
use super::input::Input;
use super::node_names::NodeNames;
use crate::labels::PeerFailure;

/// What is known about one voter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum VoterStatus {
    /// It answers, follows the leader, and its log ended at the same index as the leader's.
    Verified,
    /// It answers, but something about it is uncertain. It counts as effective, but not as a reason
    /// to call a stop safe.
    Unverified(Uncertainty),
    /// It is not known whether it runs. It counts neither as effective nor as failed.
    Unknown(Uncertainty),
    /// It does not answer, or cannot write.
    Failed(VoterFault),
}

/// Why the status of a voter is uncertain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Uncertainty {
    /// It names no leader, or another one than the confirmed leader.
    NotFollowing,
    /// No exporter reports its disk.
    DiskUnknown,
    /// No exporter reports the leader's disk, so there is nothing to compare its log with.
    LeaderDiskUnknown,
    /// It has no open segment: nothing was written since it started, or nothing can be.
    NoOpenSegment,
    /// Its log is behind and does not catch up, but the lag is still below the limit.
    LogStalled,
    /// Its disk was full, and its dqlite has not been restarted since.
    DiskWasFull,
    /// Its log did not end where the leader's does in any of the last comparisons: it may lack the
    /// last entry.
    NotSeenInSync,
    /// It follows the leader but has stayed behind for half a minute: it does not acknowledge the
    /// last entry.
    StaysBehind,
    /// Its disk cannot be seen now, and it could not write when that was last seen.
    LastSeenFailing,
    /// It does not answer this node, but answers the member at this address.
    ReachableFrom(String),
    /// It has not been probed yet, or its answer is too old.
    NotAsked,
}

/// Why a voter counts as failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum VoterFault {
    /// It does not answer.
    NotResponding(PeerFailure),
    /// Its disk is full, or it has no open segment while the others write.
    CannotWrite,
    /// Its log is this many entries behind.
    Lagging(u64),
}

impl VoterStatus {
    /// The status of the voter at an address.
    #[must_use]
    pub(crate) fn assess(address: &str, view: &ClusterView, input: &Input) -> VoterStatus {
        let answer = match input.peer(address).map(|peer| &peer.answer) {
            // This comes before its disk: a dqlite that was stopped cleanly leaves no open segment.
            Some(Err(reason)) if input.reachable_from(address).is_none() => {
                return VoterStatus::Failed(VoterFault::NotResponding(*reason));
            }
            Some(answer) => Some(answer.as_ref().ok()),
            None => None,
        };
        if let Some(fault) = disk_fault(address, view, input) {
            return VoterStatus::Failed(fault);
        }
        match answer {
            None => VoterStatus::Unknown(Uncertainty::NotAsked),
            Some(None) => {
                let observer = input.reachable_from(address).unwrap_or_default().to_owned();
                VoterStatus::Unknown(Uncertainty::ReachableFrom(observer))
            }
            Some(Some(answer)) => {
                let named = answer.leader.as_ref().map(|leader| leader.address.as_str());
                if input.is_etcd() {
                    return of_etcd(address, named, view, input);
                }
                uncertainty(address, named, view, input)
                    .map_or(VoterStatus::Verified, VoterStatus::Unverified)
            }
        }
    }

    /// Whether it counts as effective: it answers and is not known to be unable to write.
    #[must_use]
    pub(crate) fn is_effective(&self) -> bool {
        matches!(self, VoterStatus::Verified | VoterStatus::Unverified(_))
            && !self.stays_behind()
            && *self != VoterStatus::Unverified(Uncertainty::LastSeenFailing)
    }

    /// Whether it answers but its log stays behind the leader's.
    #[must_use]
    pub(crate) fn stays_behind(&self) -> bool {
        *self == VoterStatus::Unverified(Uncertainty::StaysBehind)
    }

    /// Whether a stop of another node may rely on it.
    #[must_use]
    pub(crate) fn is_verified(&self) -> bool {
        *self == VoterStatus::Verified
    }

    /// Whether it may be working: it is not known to have failed.
    #[must_use]
    pub(crate) fn may_be_working(&self) -> bool {
        !matches!(self, VoterStatus::Failed(_))
    }

    /// Whether it has failed for certain. A timeout proves nothing: this node may be cut off.
    #[must_use]
    pub(crate) fn has_certainly_failed(&self) -> bool {
        match self {
            VoterStatus::Failed(VoterFault::NotResponding(reason)) => !matches!(
                reason,
                PeerFailure::Timeout | PeerFailure::Unreachable | PeerFailure::Dns
            ),
            VoterStatus::Failed(VoterFault::CannotWrite | VoterFault::Lagging(_)) => true,
            _ => false,
        }
    }

    /// What a person should know about it; `None` for a verified voter.
    #[must_use]
    pub(crate) fn describe(&self, node: &str, names: &NodeNames) -> Option<String> {
        match self {
            VoterStatus::Verified => None,
            VoterStatus::Unverified(reason) | VoterStatus::Unknown(reason) => {
                Some(reason.describe(node, names))
            }
            VoterStatus::Failed(fault) => Some(fault.describe(node)),
        }
    }
}

impl VoterFault {
    /// The fault as part of a sentence.
    #[must_use]
    pub(crate) fn describe(&self, node: &str) -> String {
        match self {
            VoterFault::NotResponding(reason) => {
                format!("{node} is not responding: {}", reason.word())
            }
            VoterFault::CannotWrite => {
                format!(
                    "{node} responds but cannot write: its disk is full or it has no open segment"
                )
            }
            VoterFault::Lagging(entries) => format!("{node} is {entries} log entries behind"),
        }
    }
}

impl Uncertainty {
    /// The reason as part of a sentence.
    #[must_use]
    pub(crate) fn describe(&self, node: &str, names: &NodeNames) -> String {
        match self {
            Uncertainty::NotFollowing => format!("{node} does not follow the leader"),
            Uncertainty::DiskUnknown => format!("cannot see from here whether {node} can write"),
            Uncertainty::LeaderDiskUnknown => {
                format!("cannot tell whether {node} is up to date, the leader's log cannot be seen")
            }
            Uncertainty::NoOpenSegment => {
                format!("{node} has no open segment and may not be writing")
            }
            Uncertainty::LogStalled => format!("the log of {node} does not grow while others do"),
            Uncertainty::DiskWasFull => {
                format!(
                    "the disk of {node} was full, restart MicroK8s on {node} when there is space again"
                )
            }
            Uncertainty::NotSeenInSync => {
                format!("{node} was not seen to have the leader's last write")
            }
            Uncertainty::StaysBehind => {
                format!(
                    "{node} follows the leader but never has its last write, restart MicroK8s on {node}"
                )
            }
            Uncertainty::LastSeenFailing => {
                format!("{node} could not write when its disk was last seen")
            }
            Uncertainty::ReachableFrom(other) => {
                format!(
                    "{node} responds to {} but not to this node",
                    names.name_of(other)
                )
            }
            Uncertainty::NotAsked => format!("{node} has not been asked yet"),
        }
    }

    /// Whether it lasts until the voter's dqlite is restarted.
    #[must_use]
    pub(crate) fn needs_restart(&self) -> bool {
        matches!(self, Uncertainty::DiskWasFull | Uncertainty::StaysBehind)
    }

    /// Whether a report of another node's exporter would resolve it.
    #[must_use]
    pub(crate) fn needs_other_exporters(&self) -> bool {
        matches!(
            self,
            Uncertainty::DiskUnknown
                | Uncertainty::LeaderDiskUnknown
                | Uncertainty::LastSeenFailing
        )
    }
}

fn disk_fault(address: &str, view: &ClusterView, input: &Input) -> Option<VoterFault> {
    let disk = input.disks.get(address)?;
    if disk.cannot_write() {
        return Some(VoterFault::CannotWrite);
    }
    let leader_disk = view
        .leader
        .as_ref()
        .and_then(|leader| input.disks.get(&leader.address));
    let expected = leader_disk
        .map(|disk| disk.last_index)
        .or_else(|| input.highest_index())?;
    let lag = expected.saturating_sub(disk.last_index);
    // The disks are read at different moments, so a smaller lag proves nothing.
    if lag < input.lag_limit {
        return None;
    }
    Some(VoterFault::Lagging(lag))
}

/// The first reason for uncertainty about a voter that answers and names the leader at the address
/// `named`.
fn uncertainty(
    address: &str,
    named: Option<&str>,
    view: &ClusterView,
    input: &Input,
) -> Option<Uncertainty> {
    let disk = input.disks.get(address);
    let is_leader = view
        .leader
        .as_ref()
        .is_some_and(|leader| leader.address == address);
    if disk.is_some_and(|disk| disk.stays_behind) && !is_leader {
        return Some(Uncertainty::StaysBehind);
    }
    if input.last_seen_failing.contains(address) {
        return Some(Uncertainty::LastSeenFailing);
    }
    if view
        .leader
        .as_ref()
        .is_some_and(|leader| named != Some(leader.address.as_str()))
    {
        return Some(Uncertainty::NotFollowing);
    }
    let Some(disk) = disk else {
        return Some(Uncertainty::DiskUnknown);
    };
    let Some(leader) = view
        .leader
        .as_ref()
        .filter(|leader| input.disks.contains_key(&leader.address))
    else {
        return Some(Uncertainty::LeaderDiskUnknown);
    };
    if disk.was_full {
        return Some(Uncertainty::DiskWasFull);
    }
    if disk.open_segments == 0 {
        return Some(Uncertainty::NoOpenSegment);
    }
    if disk.log_stalled {
        return Some(Uncertainty::LogStalled);
    }
    // A voter that lacks only the last entry looks healthy in every other way.
    if !is_leader && disk.in_sync_with != Some(leader.id) {
        return Some(Uncertainty::NotSeenInSync);
    }
    None
}

/// The status of a voter of etcd that answers and names the leader at the address `named`.
fn of_etcd(address: &str, named: Option<&str>, view: &ClusterView, input: &Input) -> VoterStatus {
    let logs = &input.etcd.logs;
    let Some(log) = logs.get(address) else {
        return VoterStatus::Unverified(Uncertainty::NotFollowing);
    };
    let Some(leader) = &view.leader else {
        return VoterStatus::Unverified(Uncertainty::NotFollowing);
    };
    let lag = logs
        .get(&leader.address)
        .map_or(0, |of_leader| of_leader.index.saturating_sub(log.index));
    if lag >= input.lag_limit || (lag > 0 && log.is_stalled) {
        return VoterStatus::Failed(VoterFault::Lagging(lag));
    }
    if named != Some(leader.address.as_str()) {
        // Its port for the other members may be blocked, and in an idle cluster no lag would ever
        // show that.
        return VoterStatus::Unknown(Uncertainty::NotFollowing);
    }
    if log.has_read {
        VoterStatus::Verified
    } else {
        VoterStatus::Unverified(Uncertainty::NotSeenInSync)
    }
}
