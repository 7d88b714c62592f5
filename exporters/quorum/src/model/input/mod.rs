//! Everything that is known about the cluster at one moment. Readings that are too old are not in
//! it.

pub(crate) mod etcd;
pub(crate) mod kubernetes;

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::time::Duration;

use self::etcd::EtcdInput;
use self::kubernetes::Kubernetes;
use super::node_kind::NodeKind;
use super::node_names::NodeNames;
use crate::labels::{DownCause, PeerFailure};
use crate::parse::files::Lock;
use crate::parse::wire::Leader;

pub(crate) use crate::parse::wire::Member;

/// What one member answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PeerAnswer {
    /// The leader it names.
    pub leader: Option<Leader>,
    /// Its member list; empty or old on a spare.
    pub members: Vec<Member>,
    /// The failure domain it says it is in; `None` if it did not say.
    pub failure_domain: Option<u64>,
}

/// One address that was probed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Peer {
    /// Host and port.
    pub address: String,
    /// What it answered in the last round, or why it did not.
    pub answer: Result<PeerAnswer, PeerFailure>,
}

impl Peer {
    /// Whether it answered.
    #[must_use]
    pub(crate) fn is_up(&self) -> bool {
        self.answer.is_ok()
    }

    /// Whether it names itself as the leader.
    #[must_use]
    pub(crate) fn claims_to_lead(&self) -> bool {
        let named = self
            .answer
            .as_ref()
            .ok()
            .and_then(|answer| answer.leader.as_ref());
        named.is_some_and(|leader| leader.address == self.address)
    }
}

/// The disk of one member, as the exporter on its host reads it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Disk {
    /// Index of the last log entry.
    pub last_index: u64,
    /// Segments that are ready to be written.
    pub open_segments: u64,
    /// Bytes that dqlite can still write there; `None` if that could not be read.
    pub free_bytes: Option<u64>,
    /// Its log has not reached the index that the longest log already had ten seconds before.
    pub log_stalled: bool,
    /// The disk was full once, and its dqlite has not been restarted since. Such a voter may follow
    /// the leader and still not store its last entries.
    pub was_full: bool,
    /// The leader (a member id) whose log ended at the same index in one of the last comparisons.
    pub in_sync_with: Option<u64>,
    /// Its log ended before the leader's in ten comparisons in a row.
    pub stays_behind: bool,
}

/// Space for one more segment: dqlite allocates 8 MiB before it writes one (dqlite
/// `src/raft/uv.h`).
pub(crate) const SEGMENT_BYTES: u64 = 8 << 20;

impl Disk {
    /// Whether dqlite certainly cannot write here. A missing open segment alone does not prove it:
    /// there may have been nothing to write since the start. So the log must have stalled too.
    #[must_use]
    pub(crate) fn cannot_write(&self) -> bool {
        !has_space_for_segment(self.free_bytes) || (self.open_segments == 0 && self.log_stalled)
    }
}

/// Whether the next segment can be allocated. Unknown free space counts as enough.
#[must_use]
pub(crate) fn has_space_for_segment(free_bytes: Option<u64>) -> bool {
    free_bytes.is_none_or(|free| free >= SEGMENT_BYTES)
}

/// Which members another exporter can reach.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Reachability {
    /// The address of the member on whose host that exporter runs.
    pub observer: String,
    /// For each address that it probed, whether it answered.
    pub up: BTreeMap<String, bool>,
}

/// What the files of this node say about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LocalNode {
    /// Its address in the cluster (`info.yaml`).
    pub address: Option<String>,
    /// MicroK8s' lock files that exist; `None` if the folder cannot be read.
    pub locks: Option<BTreeSet<Lock>>,
    /// It has etcd and no MicroK8s.
    pub has_only_etcd: bool,
}

impl LocalNode {
    /// What it does for the datastore.
    #[must_use]
    pub(crate) fn kind(&self) -> NodeKind {
        if self.has_only_etcd {
            NodeKind::Etcd
        } else {
            NodeKind::of(self.locks.as_ref())
        }
    }

    /// Whether a lock file is known to exist.
    #[must_use]
    pub(crate) fn has_lock(&self, lock: Lock) -> bool {
        self.locks
            .as_ref()
            .is_some_and(|locks| locks.contains(&lock))
    }
}

/// What the status of the cluster is computed from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Input {
    /// This node.
    pub local: LocalNode,
    /// The last round of probes; empty if nobody could be probed (no key, no addresses).
    pub peers: Vec<Peer>,
    /// The member list in `cluster.yaml`; with etcd, the last one that was seen.
    pub cluster_yaml: Option<Vec<Member>>,
    /// Disks by address of the member.
    pub disks: BTreeMap<String, Disk>,
    /// What the members of etcd said; empty with dqlite.
    pub etcd: EtcdInput,
    /// Members whose disks cannot be seen now, and that could not write when they were last seen.
    pub last_seen_failing: BTreeSet<String>,
    /// Why members do not answer, by address, as far as that is known. The model does not use it,
    /// and the role leaves it empty.
    pub down_causes: BTreeMap<String, DownCause>,
    /// The workers by their names in lower case, each with its address if that is known.
    pub workers: BTreeMap<String, Option<IpAddr>>,
    /// What is known of Kubernetes; `None` if it is not asked.
    pub kubernetes: Option<Kubernetes>,
    /// What the other exporters can reach.
    pub reachability: Vec<Reachability>,
    /// Members whose stop was approved and that were not seen down since, with the time since the
    /// approval.
    pub approved_stops: BTreeMap<String, Duration>,
    /// The nodes' names.
    pub names: NodeNames,
    /// A voter whose log is this many entries or more behind does not count.
    pub lag_limit: u64,
}

impl Input {
    /// The last probe of an address; `None` if it was not probed.
    #[must_use]
    pub(crate) fn peer(&self, address: &str) -> Option<&Peer> {
        self.peers.iter().find(|peer| peer.address == address)
    }

    /// What an address answered to its last probe.
    pub(super) fn answer(&self, address: &str) -> Option<&PeerAnswer> {
        self.peer(address)?.answer.as_ref().ok()
    }

    /// Whether a member answered its last probe.
    pub(super) fn is_up(&self, member: &Member) -> bool {
        self.answer(&member.address).is_some()
    }

    /// Whether the peer at `address` was probed and did not answer.
    pub(crate) fn is_silent(&self, address: &str) -> bool {
        self.peer(address).is_some_and(|peer| !peer.is_up())
    }

    pub(super) fn is_any_up(&self) -> bool {
        self.peers.iter().any(Peer::is_up)
    }

    /// Whether the datastore is etcd.
    #[must_use]
    pub(crate) fn is_etcd(&self) -> bool {
        self.local.kind() == NodeKind::Etcd
    }

    /// The address and last index of each log that is known.
    fn indexes(&self) -> impl Iterator<Item = (&String, u64)> {
        let of_etcd = self
            .etcd
            .logs
            .iter()
            .map(|(address, log)| (address, log.index));
        self.disks
            .iter()
            .map(|(address, disk)| (address, disk.last_index))
            .chain(of_etcd)
    }

    /// The last index of the longest log that is known.
    #[must_use]
    pub(crate) fn highest_index(&self) -> Option<u64> {
        self.indexes().map(|(_, index)| index).max()
    }

    /// How many entries the log of a member is behind the longest one; `None` if its disk is
    /// unknown, or no other is known.
    #[must_use]
    pub(crate) fn lag(&self, address: &str) -> Option<u64> {
        // A single log would be compared with itself, and never be behind.
        if self.indexes().count() < 2 {
            return None;
        }
        let (_, own) = self.indexes().find(|(one, _)| *one == address)?;
        Some(self.highest_index()?.saturating_sub(own))
    }

    /// Another member whose exporter reaches this address.
    #[must_use]
    pub(crate) fn reachable_from(&self, address: &str) -> Option<&str> {
        let is_other = |one: &&Reachability| {
            one.observer != address && self.local.address.as_ref() != Some(&one.observer)
        };
        let mut others = self.reachability.iter().filter(is_other);
        others
            .find(|one| one.up.get(address) == Some(&true))
            .map(|one| one.observer.as_str())
    }
}
