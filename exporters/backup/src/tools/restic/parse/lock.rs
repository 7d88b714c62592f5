//! A lock: a restic process that works in the repository, or did when it was killed.

use std::time::Duration;

use jiff::Timestamp;
use serde::Deserialize;

use super::file::Unreadable;
use super::snapshot::timestamp;

/// Restic writes its lock anew every five minutes. One that is older than this still stops other
/// processes, until `restic unlock` removes it (`Stale` in `internal/restic/lock.go`).
const STALE_AFTER: Duration = Duration::from_secs(30 * 60);

/// A lock of a repository.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Lock {
    /// When it was written last.
    #[serde(deserialize_with = "timestamp")]
    pub time: Timestamp,
    /// Whether nobody else may work in the repository: `prune` and `forget`, but no backup.
    pub(crate) exclusive: bool,
    /// The machine of the process.
    #[serde(default)]
    pub hostname: String,
    /// The process.
    #[serde(default)]
    pub(crate) pid: i64,
}

impl Lock {
    /// Reads the JSON of a lock.
    ///
    /// # Errors
    /// `Malformed` of [`Unreadable`].
    pub fn parse(json: &[u8]) -> Result<Lock, Unreadable> {
        serde_json::from_slice(json).map_err(|error| Unreadable::Malformed(error.to_string()))
    }
}

/// Whether a lock that was written at `time` belongs to no running process any more.
#[must_use]
pub(crate) fn is_stale(time: Timestamp, now: Timestamp) -> bool {
    now.duration_since(time) > STALE_AFTER.try_into().unwrap_or_default()
}
