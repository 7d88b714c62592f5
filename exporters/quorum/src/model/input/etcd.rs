//! What is known of the members of etcd.

use std::collections::{BTreeMap, BTreeSet};

use crate::parse::etcd::Alarm;

/// What the members of etcd said in the last round of probes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct EtcdInput {
    /// The log of each member that answered, by address.
    pub logs: BTreeMap<String, Log>,
    /// The alarms, each with the address of its member if etcd names one.
    pub alarms: BTreeSet<(Alarm, Option<String>)>,
}

/// The log of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Log {
    /// The index of the last committed entry.
    pub index: u64,
    /// It has not reached the index that the longest log already had ten seconds before.
    pub is_stalled: bool,
    /// The member answered a linearizable read. Equal indexes prove nothing while nothing is
    /// committed.
    pub has_read: bool,
}
