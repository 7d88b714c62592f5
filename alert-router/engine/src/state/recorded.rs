//! Which holds the ledger has already, so that only their changes are recorded.

use std::collections::{BTreeMap, BTreeSet};

use crate::names::GroupId;

/// What the ledger says about the holds. It is not saved, so after a start each is recorded again.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Recorded {
    /// The groups that have changed since.
    pub(crate) changed: BTreeSet<GroupId>,
    /// A hash of each held alert with its hold, sorted.
    pub(crate) holds: BTreeMap<GroupId, Vec<u64>>,
}
