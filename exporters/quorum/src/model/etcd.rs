//! What is different with etcd. A member tells how far its log is, so no disk is read. It ends when its disk is full, and an
//! alarm stops the writes of the whole cluster. A learner has the role standby here, but never replaces a voter by itself.

use std::collections::{BTreeMap, BTreeSet};

use super::cluster_view::ClusterView;
use super::input::Input;
use super::voter_status::{Uncertainty, VoterFault, VoterStatus};
use crate::parse::etcd::Alarm;

/// What the members of etcd said in the last round of probes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EtcdInput {
    /// The log of each member that answered, by address.
    pub logs: BTreeMap<String, Log>,
    /// The alarms, each with the address of its member if etcd names one.
    pub alarms: BTreeSet<(Alarm, Option<String>)>,
}

/// The log of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Log {
    /// The index of the last committed entry.
    pub index: u64,
    /// It has not reached the index that the longest log already had ten seconds before.
    pub is_stalled: bool,
    /// The member answered a linearizable read. Equal indexes prove nothing while nothing is committed.
    pub has_read: bool,
}

impl EtcdInput {
    /// The alarms and what to do, as part of a sentence; `None` without an alarm.
    #[must_use]
    pub fn describe_alarms(&self, input: &Input) -> Option<String> {
        let describe = |alarm: &Alarm| {
            let mut members = self.alarms.iter().filter(|(one, _)| one == alarm).map(|(_, address)| address).peekable();
            members.peek()?;
            let names: Vec<&str> = members.flatten().map(|address| input.names.name_of(address)).collect();
            let nodes = if names.is_empty() { "a member".to_owned() } else { names.join(", ") };
            Some(match alarm {
                Alarm::NoSpace => {
                    format!("alarm NOSPACE, the database of {nodes} reached its quota; compact, defragment and disarm")
                }
                Alarm::Corrupt => {
                    format!("alarm CORRUPT, the data of {nodes} differs from the others'; replace that member")
                }
            })
        };
        Some(Alarm::ALL.iter().filter_map(describe).collect::<Vec<_>>().join("; ")).filter(|text| !text.is_empty())
    }
}

/// The status of a voter that answers and names the leader at the address `named`.
pub(super) fn voter_status(address: &str, named: Option<&str>, view: &ClusterView, input: &Input) -> VoterStatus {
    let logs = &input.etcd.logs;
    let (Some(log), Some(leader)) = (logs.get(address), &view.leader) else {
        return VoterStatus::Unverified(Uncertainty::NotFollowing);
    };
    let lag = logs.get(&leader.address).map_or(0, |of_leader| of_leader.index.saturating_sub(log.index));
    if lag >= input.lag_limit || (lag > 0 && log.is_stalled) {
        return VoterStatus::Failed(VoterFault::Lagging(lag));
    }
    if named != Some(leader.address.as_str()) {
        // Its port for the other members may be blocked, and in an idle cluster no lag would ever show that.
        return VoterStatus::Unknown(Uncertainty::NotFollowing);
    }
    if log.has_read { VoterStatus::Verified } else { VoterStatus::Unverified(Uncertainty::NotSeenInSync) }
}
