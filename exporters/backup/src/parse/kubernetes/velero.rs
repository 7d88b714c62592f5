//! What the objects of Velero say of its backups (velero.io/v1 and v2alpha1, checked with Velero 1.18.3).
//!
//! - A Schedule whose `lastBackup` advances says only that backups are started: all of them may fail validation.
//! - A Backup can be Completed while the data of a volume is missing. The PodVolumeBackups (copied from the pod) and DataUploads
//!   (copied from a snapshot) that belong to it tell.
//! - A Backup that has expired counts until Velero deletes it, within the hour: whether it has expired depends on the clock.

use std::collections::HashMap;

use gjallarhorn_service::FailureKind;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde::Deserialize;

use super::Metadata;
use crate::model::{self, Item, Outcome, Reading};

/// The item of backups that belong to no Schedule.
const BY_HAND: &str = "none";

/// Everything that is read of an installation.
#[derive(Debug, Default)]
pub struct Installation {
    /// Its Schedules.
    pub schedules: Vec<Schedule>,
    /// Its Backups.
    pub backups: Vec<Backup>,
    /// Its PodVolumeBackups and DataUploads.
    pub volumes: Vec<Volume>,
    /// Its BackupStorageLocations.
    pub locations: Vec<Location>,
}

/// A Schedule.
#[derive(Debug, Deserialize)]
pub struct Schedule {
    metadata: Metadata,
    spec: ScheduleSpec,
}

#[derive(Debug, Deserialize)]
struct ScheduleSpec {
    schedule: String,
    #[serde(default)]
    paused: bool,
}

/// A Backup.
#[derive(Debug, Deserialize)]
pub struct Backup {
    metadata: Metadata,
    #[serde(default)]
    status: BackupStatus,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct BackupStatus {
    phase: String,
    start_timestamp: Option<Timestamp>,
    completion_timestamp: Option<Timestamp>,
    errors: u64,
    warnings: u64,
    progress: Option<BackupProgress>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct BackupProgress {
    items_backed_up: u64,
}

/// A PodVolumeBackup or a DataUpload: the copy of one volume.
#[derive(Debug, Deserialize)]
pub struct Volume {
    metadata: Metadata,
    #[serde(default)]
    status: VolumeStatus,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct VolumeStatus {
    phase: String,
    progress: VolumeProgress,
    incremental_bytes: Option<u64>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct VolumeProgress {
    total_bytes: u64,
    bytes_done: u64,
}

/// A BackupStorageLocation.
#[derive(Debug, Deserialize)]
pub struct Location {
    metadata: Metadata,
    #[serde(default)]
    status: LocationStatus,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct LocationStatus {
    phase: String,
    message: String,
}

/// Where a Backup is in its life.
enum Stage {
    Waiting,
    Running,
    Ended(Outcome),
    Deleting,
}

/// The volumes of one Backup, added up.
#[derive(Default)]
struct Volumes {
    bytes: u64,
    added: Option<u64>,
    missing: u64,
}

impl Installation {
    /// One item for each Schedule, and one for the backups that belong to none.
    #[must_use]
    pub fn reading(&self) -> Reading {
        let mut reading = Reading::default();
        for schedule in &self.schedules {
            let item = schedule.item(&mut reading);
            reading.items.insert(schedule.metadata.name.clone(), item);
        }
        let volumes = self.volumes_by_backup(&mut reading);
        for backup in &self.backups {
            let Some(stage) = backup.stage() else {
                unknown_phase(&mut reading, "Backup", &backup.metadata, &backup.status.phase);
                continue;
            };
            let item = self.item_of(backup, &mut reading);
            match stage {
                Stage::Ended(outcome) => {
                    item.backups.push(backup.ended(outcome, volumes.get(backup.metadata.uid.as_str())));
                }
                Stage::Running => item.running_since = item.running_since.into_iter().chain([backup.started()]).min(),
                Stage::Waiting | Stage::Deleting => {}
            }
        }
        self.locations.iter().for_each(|location| location.add_to(&mut reading));
        reading
    }

    /// The item of the Schedule that a Backup was made for.
    fn item_of<'a>(&self, backup: &Backup, reading: &'a mut Reading) -> &'a mut Item {
        let schedule = backup.metadata.labels.velero_schedule.as_deref();
        let name = schedule.filter(|name| reading.items.contains_key(*name)).unwrap_or(BY_HAND);
        // Without any Schedule these are all backups that there are, and somebody relies on them.
        let times = (!self.schedules.is_empty()).then_some(model::Schedule::Unscheduled);
        reading.items.entry(name.to_owned()).or_insert_with(|| Item { schedule: times, ..Item::default() })
    }

    fn volumes_by_backup(&self, reading: &mut Reading) -> HashMap<&str, Volumes> {
        let mut sums: HashMap<&str, Volumes> = HashMap::new();
        for Volume { metadata, status } in &self.volumes {
            let Some(backup) = metadata.labels.velero_backup.as_deref() else { continue };
            let is_whole = match status.phase.as_str() {
                "Completed" => status.progress.bytes_done >= status.progress.total_bytes,
                "" | "New" | "Accepted" | "Prepared" | "InProgress" | "Canceling" | "Canceled" | "Failed" => false,
                phase => {
                    unknown_phase(reading, "volume", metadata, phase);
                    false
                }
            };
            let sum = sums.entry(backup).or_default();
            sum.missing += u64::from(!is_whole);
            sum.bytes = sum.bytes.saturating_add(status.progress.bytes_done);
            sum.added = sum.added.into_iter().chain(status.incremental_bytes).reduce(u64::saturating_add);
        }
        sums
    }
}

impl Schedule {
    fn item(&self, reading: &mut Reading) -> Item {
        // Velero reads them by the clock of its container, which is set to UTC.
        let times = model::Schedule::of_kubernetes(&self.spec.schedule, &TimeZone::UTC);
        let schedule = times.map_err(|error| {
            reading.leave_out(
                FailureKind::Malformed,
                format!("the times of the Schedule {}: {error}", self.metadata.name),
            );
        });
        Item { schedule: schedule.ok(), paused: self.spec.paused, ..Item::default() }
    }
}

impl Backup {
    /// `None` for a phase that this version does not know.
    fn stage(&self) -> Option<Stage> {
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

    fn started(&self) -> Timestamp {
        self.status.start_timestamp.unwrap_or(self.metadata.creation_timestamp)
    }

    fn ended(&self, outcome: Outcome, volumes: Option<&Volumes>) -> model::Backup {
        let missing = volumes.map_or(0, |volumes| volumes.missing);
        let is_whole = missing == 0 || outcome == Outcome::Failed;
        // One that fails validation has neither start nor end.
        let finished = self.status.completion_timestamp.unwrap_or(self.metadata.creation_timestamp);
        model::Backup {
            started: self.status.start_timestamp,
            // A volume without data is no fault, so nothing is said of its size.
            size: volumes.map(|volumes| volumes.bytes).filter(|bytes| *bytes > 0),
            files: self.status.progress.as_ref().map(|progress| progress.items_backed_up),
            added: volumes.and_then(|volumes| volumes.added),
            errors: Some(self.status.errors.max(missing)),
            ..model::Backup::new(finished, if is_whole { outcome } else { Outcome::Partial })
        }
    }
}

impl Location {
    fn add_to(&self, reading: &mut Reading) {
        let name = self.metadata.name.clone();
        match self.status.phase.as_str() {
            "Available" => drop(reading.stores.insert(name, Ok(()))),
            "Unavailable" => drop(reading.stores.insert(name, Err(self.status.message.clone()))),
            // Not looked at yet.
            "" => {}
            phase => unknown_phase(reading, "BackupStorageLocation", &self.metadata, phase),
        }
    }
}

fn unknown_phase(reading: &mut Reading, what: &str, Metadata { name, .. }: &Metadata, phase: &str) {
    let reason = format!("the {what} {name} has the phase `{phase}`, which this version does not know");
    reading.leave_out(FailureKind::Unsupported, reason);
}

#[cfg(test)]
mod tests;
