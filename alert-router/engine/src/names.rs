//! Names and ids that the engine shares with the router.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::time::Timestamp;

/// The name of a maintenance that holds what those of all other names would.
pub const WHOLE_HOUSE: &str = "all";

/// The configured name of a target, for example `discord-home`. Each mail recipient is a target.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct TargetName(pub String);

/// The id of a group of alerts: a hash of sender, receiver and group key, as sixteen hex digits.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct GroupId(pub String);

/// The id of an accepted webhook. It is in the response to the sender and in the footer of
/// messages, and `explain` accepts it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct DeliveryId(pub String);

/// The id of an attempt to send a notification.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AttemptId {
    /// The target.
    pub target: TargetName,
    /// The number of the attempt for this target, from 1. No number is used twice.
    pub number: u64,
}

/// The identity of one firing of one alert.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AlertKey {
    /// The sender's hash of the labels.
    pub fingerprint: String,
    /// When it began to fire.
    pub starts_at: Timestamp,
}

impl AlertKey {
    /// The key that comes before all others.
    pub(crate) const fn first() -> Self {
        Self {
            fingerprint: String::new(),
            starts_at: Timestamp(i64::MIN),
        }
    }
}

/// An alert of a group. Two groups may contain the same alert.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(crate) struct AlertRef {
    pub(crate) group: GroupId,
    pub(crate) key: AlertKey,
}

impl fmt::Display for TargetName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Display for GroupId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Display for DeliveryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Display for AttemptId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.target, self.number)
    }
}

/// The FNV-1a hash of the parts as sixteen hex digits. Each part ends with a byte that no UTF-8
/// text contains.
pub(crate) fn hash<'a>(parts: impl IntoIterator<Item = &'a str>) -> String {
    format!("{:016x}", hash_number(parts))
}

/// The same hash as a number.
pub(crate) fn hash_number<'a>(parts: impl IntoIterator<Item = &'a str>) -> u64 {
    let mut sum = 0xcbf2_9ce4_8422_2325_u64;
    for byte in parts
        .into_iter()
        .flat_map(|part| part.bytes().chain([0xff]))
    {
        sum = (sum ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    }
    sum
}

/// What the history, and a partner, call an alert.
pub(crate) fn alert_hash(fingerprint: &str) -> u64 {
    hash_number([fingerprint])
}
