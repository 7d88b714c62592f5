//! The report of one exporter to the others. A field that a release does not know is ignored by it,
//! so new fields with a default need no new version.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// What one exporter reports to the others. It has ages instead of times, because clocks differ.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ExporterReport {
    /// [`super::VERSION`]. A report with another one is not used.
    pub version: u32,
    /// The name of its cluster.
    pub cluster: String,
    /// The address of the dqlite member on its host, if known.
    pub address: Option<String>,
    /// Its host name.
    pub host: String,
    /// The disk of that member, if it can be read.
    pub disk: Option<DiskReport>,
    /// The members that it probed.
    pub peers: Vec<PeerReport>,
    /// Members whose stop it approved, and that were not seen down since.
    #[serde(default)]
    pub approved: Vec<ApprovedStopReport>,
    /// The host names that it has learned, by address of the member. They name a member whose own
    /// exporter is down.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub names: BTreeMap<String, String>,
    /// Why the member on its host does not answer: a word of [`crate::labels::DownCause`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub down_cause: Option<String>,
    /// The version of MicroK8s on its host.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub snap: Option<String>,
}

/// An approved stop.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ApprovedStopReport {
    /// The member's address.
    pub address: String,
    /// The time since the approval.
    pub age_milliseconds: u64,
}

/// The disk of a dqlite member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DiskReport {
    /// The time since it was read.
    pub age_milliseconds: u64,
    /// Index of the last log entry.
    pub last_index: u64,
    /// Segments that are ready to be written.
    pub open_segments: u64,
    /// Bytes that dqlite can still write.
    pub free_bytes: Option<u64>,
    /// The disk was full once, and dqlite has not been restarted since.
    #[serde(default)]
    pub was_full: bool,
    /// It was read after the request arrived. Only then can its log be compared with one that was
    /// read before the request.
    #[serde(default)]
    pub is_new: bool,
    /// When its log last ended at the same index as the leader's.
    #[serde(default, rename = "level")]
    pub in_sync: Option<LogSyncReport>,
    /// Its log ended before the leader's in ten comparisons in a row.
    #[serde(default, rename = "never_level")]
    pub stays_behind: bool,
}

/// A comparison in which a log ended at the same index as the leader's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LogSyncReport {
    /// The leader's member id.
    pub leader: u64,
    /// The time since the comparison.
    pub age_milliseconds: u64,
}

/// Whether a member answered this exporter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PeerReport {
    /// Its address.
    pub address: String,
    /// Whether it answered the last probe.
    pub up: bool,
    /// The time since that probe.
    pub age_milliseconds: u64,
}
