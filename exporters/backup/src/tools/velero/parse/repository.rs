//! A BackupRepository: the files of one namespace in one location. The chart's CronJob notes on it
//! what `kopia snapshot verify` has found.

use jiff::Timestamp;
use serde::Deserialize;

use super::location::Status;
use crate::kubernetes::parse::short;

#[derive(Debug, Deserialize)]
pub(crate) struct Repository {
    metadata: Metadata,
    spec: Spec,
    #[serde(default)]
    status: Status,
}

#[derive(Debug, Deserialize)]
struct Metadata {
    #[serde(default)]
    annotations: Annotations,
}

/// Anybody may edit them, so a wrong one must not fail the list.
#[derive(Debug, Default, Deserialize)]
struct Annotations {
    #[serde(rename = "gjallarhorn/read-back")]
    read_back: Option<String>,
    #[serde(rename = "gjallarhorn/damage")]
    damage: Option<String>,
    #[serde(rename = "gjallarhorn/failure")]
    failure: Option<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Spec {
    volume_namespace: String,
    backup_storage_location: String,
    repository_type: String,
}

impl Repository {
    pub(crate) fn namespace(&self) -> &str {
        &self.spec.volume_namespace
    }

    pub(crate) fn location(&self) -> &str {
        &self.spec.backup_storage_location
    }

    pub(crate) fn is_of_kopia(&self) -> bool {
        self.spec.repository_type == "kopia"
    }

    /// Why Velero cannot open it.
    pub(crate) fn refusal(&self) -> Option<String> {
        if self.status.phase != "NotReady" {
            return None;
        }
        Some(short(&self.status.message))
    }

    /// When the last verification began that found no damage.
    pub(crate) fn read_back(&self) -> Option<Timestamp> {
        self.metadata.annotations.read_back.as_ref()?.parse().ok()
    }

    pub(crate) fn damage(&self) -> Option<String> {
        self.metadata.annotations.damage.as_deref().map(short)
    }

    /// Why the last verification has no result.
    pub(crate) fn failure(&self) -> Option<String> {
        self.metadata.annotations.failure.as_deref().map(short)
    }
}
