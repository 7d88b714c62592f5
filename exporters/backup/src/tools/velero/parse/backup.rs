//! A Backup of Velero: its phase, and what it amounts to with its volumes.

use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use super::volume::Volume;
use crate::kubernetes::parse::{Metadata, short};
use crate::model::{self, Outcome};

/// A Backup.
#[derive(Debug, Deserialize)]
pub struct Backup {
    pub(super) metadata: Metadata,
    #[serde(default)]
    pub(super) spec: Spec,
    #[serde(default)]
    pub(super) status: Status,
}

/// Velero writes the defaults of its server into it when the backup starts.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Spec {
    pub(super) included_namespaces: Option<Vec<String>>,
    pub(super) excluded_namespaces: Option<Vec<String>>,
    included_resources: Option<Vec<String>>,
    label_selector: Value,
    pub(super) storage_location: String,
    /// Whether the volumes of pods are copied without being named in an annotation.
    pub(super) default_volumes_to_fs_backup: Option<bool>,
    snapshot_move_data: Option<bool>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Status {
    pub(super) phase: String,
    start_timestamp: Option<Timestamp>,
    completion_timestamp: Option<Timestamp>,
    /// From then on Velero deletes it.
    pub(super) expiration: Option<Timestamp>,
    errors: u64,
    pub(super) warnings: u64,
    failure_reason: Option<String>,
    validation_errors: Option<Vec<String>>,
    progress: Option<Progress>,
    /// By a plugin, such as that of a cloud provider.
    volume_snapshots_attempted: u64,
    pub(super) volume_snapshots_completed: u64,
    /// Those that were taken for this backup and whose data was not moved.
    pub(super) csi_volume_snapshots_attempted: u64,
    /// Also counts the VolumeSnapshots of others that were among its objects.
    csi_volume_snapshots_completed: u64,
    /// One for each DataUpload, and up to two for each VolumeSnapshot.
    backup_item_operations_completed: u64,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Progress {
    items_backed_up: u64,
}

/// Where a Backup is in its life.
pub(super) enum Stage {
    Waiting,
    Running,
    Ended(Outcome),
    Deleting,
}

/// A Backup that has ended, with its volumes.
pub(super) struct Run<'a> {
    pub(super) backup: &'a Backup,
    pub(super) volumes: Vec<&'a Volume>,
    /// Without its parts.
    pub(super) result: model::Backup,
}

impl Backup {
    /// `None` for a phase that this version does not know.
    pub(super) fn stage(&self) -> Option<Stage> {
        Some(match self.status.phase.as_str() {
            "" | "New" | "Queued" | "ReadyToStart" => Stage::Waiting,
            "InProgress"
            | "WaitingForPluginOperations"
            | "WaitingForPluginOperationsPartiallyFailed"
            | "Finalizing"
            | "FinalizingPartiallyFailed" => Stage::Running,
            "Completed" if self.status.warnings > 0 => Stage::Ended(Outcome::Warning),
            "Completed" => Stage::Ended(Outcome::Ok),
            "PartiallyFailed" => Stage::Ended(Outcome::Partial),
            "Failed" | "FailedValidation" => Stage::Ended(Outcome::Failed),
            "Deleting" => Stage::Deleting,
            _ => return None,
        })
    }

    pub(super) fn started(&self) -> Timestamp {
        self.status
            .start_timestamp
            .unwrap_or(self.metadata.creation_timestamp)
    }

    pub(super) fn run<'a>(&'a self, outcome: Outcome, volumes: Vec<&'a Volume>) -> Run<'a> {
        let status = &self.status;
        let not_taken = status
            .volume_snapshots_attempted
            .saturating_sub(status.volume_snapshots_completed);
        let missing = volumes
            .iter()
            .map(|volume| u64::from(!volume.is_whole()))
            .fold(not_taken, u64::saturating_add);
        let is_whole = missing == 0 || outcome == Outcome::Failed;
        // One that fails validation has neither start nor end.
        let finished = status
            .completion_timestamp
            .unwrap_or(self.metadata.creation_timestamp);
        let bytes = volumes
            .iter()
            .map(|volume| volume.bytes())
            .fold(0, u64::saturating_add);
        let result = model::Backup {
            started: status.start_timestamp,
            // Volumes that never had data are no fault. The parts tell of those that had.
            size: Some(bytes).filter(|bytes| *bytes > 0 && !self.has_lost_uploads(&volumes)),
            files: status
                .progress
                .as_ref()
                .map(|progress| progress.items_backed_up),
            added: volumes
                .iter()
                .filter_map(|volume| volume.added())
                .reduce(u64::saturating_add),
            errors: Some(status.errors.max(missing)),
            ..model::Backup::new(finished, if is_whole { outcome } else { Outcome::Partial })
        };
        Run {
            backup: self,
            volumes,
            result,
        }
    }

    /// Whether it had DataUploads that are not in the cluster. When Velero takes over a backup from
    /// the object store, it creates the PodVolumeBackups again, but not these.
    fn has_lost_uploads(&self, volumes: &[&Volume]) -> bool {
        let of_snapshots = self.status.csi_volume_snapshots_completed.saturating_mul(2);
        self.spec.snapshot_move_data == Some(true)
            && self.status.backup_item_operations_completed > of_snapshots
            && !volumes.iter().any(|volume| volume.is_upload())
    }

    /// Whether both were asked to hold the same objects.
    pub(super) fn has_scope_of(&self, other: &Backup) -> bool {
        let (own, others) = (&self.spec, &other.spec);
        self.metadata.labels.velero_schedule == other.metadata.labels.velero_schedule
            && (
                &own.included_namespaces,
                &own.included_resources,
                &own.label_selector,
            ) == (
                &others.included_namespaces,
                &others.included_resources,
                &others.label_selector,
            )
    }

    /// The command that shows its errors and warnings, which are only in the object store.
    pub(super) fn command(&self) -> String {
        match (self.metadata.namespace.as_str(), &self.metadata.name) {
            ("velero" | "", name) => format!("`velero backup describe {name}`"),
            (namespace, name) => format!("`velero -n {namespace} backup describe {name}`"),
        }
    }
}

impl Run<'_> {
    /// Whether `volumes` are all that it had.
    pub(super) fn knows_volumes(&self) -> bool {
        !self.backup.has_lost_uploads(&self.volumes)
    }

    pub(super) fn has_uploads(&self) -> bool {
        !self.knows_volumes() || self.volumes.iter().any(|volume| volume.is_upload())
    }

    /// Whether it has snapshots of volumes, which no object names.
    pub(super) fn has_snapshots(&self) -> bool {
        self.backup.status.csi_volume_snapshots_attempted > 0
            || self.backup.status.volume_snapshots_completed > 0
    }

    /// Why it failed or is incomplete.
    pub(super) fn problem(&self) -> Option<String> {
        let Status {
            failure_reason,
            validation_errors,
            ..
        } = &self.backup.status;
        let reason = failure_reason
            .iter()
            .chain(validation_errors.iter().flatten())
            .next()
            .map(|text| short(text));
        let volume = || self.volumes.iter().find_map(|volume| volume.problem());
        matches!(self.result.outcome, Outcome::Partial | Outcome::Failed).then(|| {
            reason
                .or_else(volume)
                .unwrap_or_else(|| format!("see {}", self.backup.command()))
        })
    }
}
