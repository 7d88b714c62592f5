//! PodVolumeBackups and DataUploads: which Backup each belongs to, and what it is a copy of.

use std::collections::HashMap;

use jiff::Timestamp;
use serde::Deserialize;

use super::unknown_phase;
use crate::kubernetes::parse::{Metadata, is_random, short};
use crate::model::Reading;

/// The phases of both kinds.
const PHASES: [&str; 9] = [
    "",
    "New",
    "Accepted",
    "Prepared",
    "InProgress",
    "Canceling",
    "Canceled",
    "Failed",
    "Completed",
];

/// A PodVolumeBackup or a DataUpload: the copy of one volume.
#[derive(Debug, Deserialize)]
pub struct Volume {
    pub(super) metadata: Metadata,
    #[serde(default)]
    spec: Spec,
    #[serde(default)]
    pub(super) status: Status,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Spec {
    /// Of a PodVolumeBackup.
    pod: Pod,
    /// Its name in the pod.
    volume: String,
    tags: Option<Tags>,
    /// Of a DataUpload.
    source_namespace: String,
    #[serde(rename = "sourcePVC")]
    source_claim: Option<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Pod {
    namespace: String,
    name: String,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
struct Tags {
    pod_uid: Option<String>,
    pvc_uid: Option<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Status {
    pub(super) phase: String,
    message: String,
    completion_timestamp: Option<Timestamp>,
    progress: Progress,
    incremental_bytes: Option<u64>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Progress {
    total_bytes: u64,
    bytes_done: u64,
}

/// The volumes of each Backup, by its place in `backups`, which has the metadata and the start of
/// each.
pub(super) fn by_backup<'a>(
    volumes: &'a [Volume],
    backups: &[(&Metadata, Timestamp)],
    reading: &mut Reading,
) -> HashMap<usize, Vec<&'a Volume>> {
    let (mut by_uid, mut by_name) = (HashMap::new(), HashMap::new());
    for (index, (metadata, _)) in backups.iter().enumerate() {
        by_uid.insert(&metadata.uid, index);
        by_name.insert(&metadata.name, index);
    }
    let mut found: HashMap<usize, Vec<&Volume>> = HashMap::new();
    for volume @ Volume {
        metadata, status, ..
    } in volumes
    {
        let owners = metadata.owner_references.iter().map(|owner| &owner.uid);
        let own = metadata
            .labels
            .velero_backup
            .iter()
            .chain(owners)
            .find_map(|uid| by_uid.get(uid));
        // A Backup that was created again from the object store has a new uid. A later one of the
        // same name began after this.
        let named = metadata
            .labels
            .velero_backup_name
            .as_ref()
            .and_then(|name| by_name.get(name));
        let ended = status
            .completion_timestamp
            .unwrap_or(metadata.creation_timestamp);
        let Some(index) = own.or(named.filter(|index| backups[**index].1 <= ended)) else {
            continue;
        };
        if !PHASES.contains(&status.phase.as_str()) {
            unknown_phase(reading, "volume", metadata, &status.phase);
        }
        found.entry(*index).or_default().push(volume);
    }
    found
}

impl Volume {
    /// The phase alone tells: it is Completed only after the snapshot was stored. The counters of
    /// bytes are written separately, and their last update can be missing.
    pub(super) fn is_whole(&self) -> bool {
        self.status.phase == "Completed"
    }

    pub(super) fn is_upload(&self) -> bool {
        self.spec.source_claim.is_some()
    }

    /// Bytes that a restore would write.
    pub(super) fn bytes(&self) -> u64 {
        let Progress {
            total_bytes,
            bytes_done,
        } = self.status.progress;
        if self.is_whole() {
            total_bytes.max(bytes_done)
        } else {
            bytes_done
        }
    }

    pub(super) fn added(&self) -> Option<u64> {
        self.status.incremental_bytes
    }

    /// The claim that it is a copy of, `namespace/name`.
    pub(super) fn claim(&self) -> Option<String> {
        let Spec {
            pod,
            source_namespace,
            source_claim,
            ..
        } = &self.spec;
        let of_pod = || {
            Some(format!(
                "{}/{}",
                pod.namespace,
                self.metadata.annotations.velero_claim.as_ref()?
            ))
        };
        source_claim
            .as_ref()
            .map(|claim| format!("{source_namespace}/{claim}"))
            .or_else(of_pod)
    }

    pub(super) fn claim_uid(&self) -> Option<&str> {
        self.metadata
            .labels
            .velero_claim
            .as_deref()
            .or_else(|| self.spec.tags.as_ref()?.pvc_uid.as_deref())
    }

    /// Whether Velero's tags show that the volume has no claim. Most of these are `emptyDir`.
    pub(super) fn is_without_claim(&self) -> bool {
        self.spec
            .tags
            .as_ref()
            .is_some_and(|tags| tags.pod_uid.is_some())
            && self.claim_uid().is_none()
    }

    /// What stays the same when the pod is replaced: `namespace:volume`. No claim can have this
    /// name.
    pub(super) fn name_in_pod(&self) -> String {
        format!("{}:{}", self.spec.pod.namespace, self.spec.volume)
            .trim_start_matches(':')
            .to_owned()
    }

    /// The name of the pod without its random parts, which replicas have in common.
    pub(super) fn workload(&self) -> &str {
        let is_added = |end: &str| end.len() >= 5 && is_random(end);
        let mut name = self.spec.pod.name.as_str();
        while let Some((start, _)) = name.rsplit_once('-').filter(|(_, end)| is_added(end)) {
            name = start;
        }
        name
    }

    /// Why it is not in the backup.
    pub(super) fn problem(&self) -> Option<String> {
        let Status { phase, message, .. } = &self.status;
        (!self.is_whole()).then(|| {
            let name = self.claim().unwrap_or_else(|| self.name_in_pod());
            let reason = if message.is_empty() {
                format!("its phase is `{phase}`")
            } else {
                short(message)
            };
            format!("the volume {name} was not copied: {reason}")
        })
    }
}
