//! One firing of an alert, as the history of its group keeps it.

use serde::{Deserialize, Serialize};

use crate::time::Timestamp;

/// One firing. It is stored as an array, because a group may have thousands of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(
    from = "(u64, Timestamp, Timestamp)",
    into = "(u64, Timestamp, Timestamp)"
)]
pub(crate) struct Firing {
    /// A hash of the alert's fingerprint.
    pub(super) alert: u64,
    pub(super) starts_at: Timestamp,
    pub(super) received_at: Timestamp,
}

impl From<(u64, Timestamp, Timestamp)> for Firing {
    fn from((alert, starts_at, received_at): (u64, Timestamp, Timestamp)) -> Self {
        Self {
            alert,
            starts_at,
            received_at,
        }
    }
}

impl From<Firing> for (u64, Timestamp, Timestamp) {
    fn from(firing: Firing) -> Self {
        (firing.alert, firing.starts_at, firing.received_at)
    }
}
