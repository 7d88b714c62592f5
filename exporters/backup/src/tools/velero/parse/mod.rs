//! What the objects of Velero say of its backups (velero.io/v1 and v2alpha1, checked with Velero
//! 1.18.3).
//!
//! - A Schedule whose `lastBackup` advances says only that backups are started: all of them may
//!   fail validation.
//! - A Backup can be Completed while the data of a volume is missing. The PodVolumeBackups (copied
//!   from the pod) and DataUploads (copied from a snapshot) that belong to it tell.
//! - A Backup that has expired counts until Velero deletes it, within the hour: whether it has
//!   expired depends on the clock.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_service::FailureKind;
use jiff::tz::TimeZone;
use serde::Deserialize;

use crate::kubernetes::parse::claims::PersistentVolumeClaim;
use crate::kubernetes::parse::{Metadata, checked_schedule, short};
use crate::model::volumes::Volumes;
use crate::model::{self, Gone, Item, Reading};

mod backup;
mod copies;
mod history;
mod location;
mod repository;
#[cfg(test)]
mod tests;
mod volume;

pub(crate) use backup::Backup;
use backup::{Run, Stage};
use history::{History, SNAPSHOTS};
pub(crate) use location::Location;
pub(crate) use repository::Repository;
pub(crate) use volume::Volume;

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
    #[serde(default)]
    status: ScheduleStatus,
}

#[derive(Debug, Deserialize)]
struct ScheduleSpec {
    schedule: String,
    #[serde(default)]
    paused: bool,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ScheduleStatus {
    validation_errors: Option<Vec<String>>,
}

impl Installation {
    /// One item for each Schedule, and one for the backups that belong to none. `claims` are all
    /// claims of the cluster; an empty list says nothing.
    #[must_use]
    pub fn reading(&self, claims: &[PersistentVolumeClaim]) -> Reading {
        let newest = self.backups.iter().max_by_key(|backup| backup.started());
        let storage = location::storage(
            &self.locations,
            newest.map_or("", |backup| &backup.spec.storage_location),
        );
        let mut reading = Reading {
            volumes: Volumes {
                storage: Some(storage),
                ..Volumes::default()
            },
            gone: Gone::Removed {
                except: BTreeSet::new(),
            },
            ..Reading::default()
        };

        for schedule in &self.schedules {
            let item = schedule.item(&mut reading);
            reading.items.insert(schedule.metadata.name.clone(), item);
        }

        let ended = self.ended(&mut reading);
        let histories: Vec<(&str, History<'_>)> = ended
            .iter()
            .map(|(name, runs)| (*name, History::of(runs, *name == BY_HAND)))
            .collect();
        for (name, history) in &histories {
            let item = reading.items.entry((*name).to_owned()).or_default();
            item.contents =
                copies::add(name, history, &self.locations, claims, &mut reading.volumes);
            history.fill(item, &self.locations, claims);
            reading.notes.extend(history.notes(item.is_extra));
        }

        reading.originals = originals(claims, &histories);
        for location in &self.locations {
            location.add_to(&mut reading);
        }
        reading
    }

    /// The Backups that have ended, by item. Those that run are noted in their items.
    fn ended(&self, reading: &mut Reading) -> BTreeMap<&str, Vec<Run<'_>>> {
        let starts: Vec<_> = self
            .backups
            .iter()
            .map(|backup| (&backup.metadata, backup.started()))
            .collect();
        let mut volumes = volume::by_backup(&self.volumes, &starts, reading);
        let mut ended: BTreeMap<&str, Vec<Run<'_>>> = BTreeMap::new();
        for (index, backup) in self.backups.iter().enumerate() {
            let Some(stage) = backup.stage() else {
                unknown_phase(reading, "Backup", &backup.metadata, &backup.status.phase);
                continue;
            };
            let schedule = backup.metadata.labels.velero_schedule.as_deref();
            let name = schedule
                .filter(|name| reading.items.contains_key(*name))
                .unwrap_or(BY_HAND);
            // Without any Schedule these are all backups that there are, and somebody relies on
            // them.
            let is_extra = !self.schedules.is_empty();
            let schedule = if is_extra {
                Some(model::Schedule::Unscheduled)
            } else {
                None
            };
            let item = reading.items.entry(name.to_owned()).or_insert(Item {
                schedule,
                is_extra,
                ..Item::default()
            });
            match stage {
                Stage::Ended(outcome) => {
                    ended
                        .entry(name)
                        .or_default()
                        .push(backup.run(outcome, volumes.remove(&index).unwrap_or_default()));
                }
                Stage::Running => {
                    // Of several that run, the earliest may be the one that hangs.
                    let since = item.running_since.get_or_insert(backup.started());
                    *since = backup.started().min(*since);
                }
                Stage::Waiting | Stage::Deleting => {}
            }
        }
        ended
    }
}

/// What Velero must have a copy of; `None` if that is not known.
fn originals(
    claims: &[PersistentVolumeClaim],
    histories: &[(&str, History<'_>)],
) -> Option<BTreeSet<String>> {
    // The list is also empty if the exporter may not read the claims.
    if claims.is_empty() {
        return None;
    }
    let needed = claims.iter().filter(|claim| !claim.is_scratch());
    let mut names: BTreeSet<String> = needed.map(|claim| claim.metadata.full_name()).collect();
    // Who turns on data movement has no more snapshots, and has lost nothing.
    let newest = || histories.iter().filter_map(|(_, history)| history.newest());
    let are_moved = newest().any(Run::has_uploads) && !newest().any(Run::has_snapshots);
    if !are_moved {
        names.insert(SNAPSHOTS.to_owned());
    }
    Some(names)
}

impl Schedule {
    fn item(&self, reading: &mut Reading) -> Item {
        let name = &self.metadata.name;
        if let Some(error) = self.status.validation_errors.iter().flatten().next() {
            reading.notes.push(format!(
                "Velero refuses the Schedule {name} and starts no backup: {}",
                short(error)
            ));
        }
        // Velero reads the times by the clock of its container, which is set to UTC.
        let parsed = model::Schedule::of_kubernetes(&self.spec.schedule, &TimeZone::UTC);
        Item {
            schedule: checked_schedule(
                parsed,
                &format!("Schedule {name}"),
                &self.spec.schedule,
                reading,
            ),
            paused: self.spec.paused,
            ..Item::default()
        }
    }
}

fn unknown_phase(reading: &mut Reading, what: &str, Metadata { name, .. }: &Metadata, phase: &str) {
    let reason =
        format!("the {what} {name} has the phase `{phase}`, which this version does not know");
    reading.leave_out(FailureKind::Unsupported, reason);
}
