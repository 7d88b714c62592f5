//! What VolumeSnapshots say of the volumes that they were taken of (snapshot.storage.k8s.io/v1,
//! checked with external-snapshotter 8.7).

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::Deserialize;

use crate::kubernetes::parse::claims::{self, PersistentVolumeClaim};
use crate::kubernetes::parse::{Metadata, short};
use crate::model::{Backup, Content, Gone, Held, Item, Outcome, Reading, Schedule, Storage};

/// A VolumeSnapshot.
#[derive(Debug, Deserialize)]
pub struct VolumeSnapshot {
    metadata: Metadata,
    spec: Spec,
    #[serde(default)]
    status: Status,
}

#[derive(Debug, Deserialize)]
struct Spec {
    source: Origin,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Origin {
    /// `None` for a snapshot that was there before its object.
    persistent_volume_claim_name: Option<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Status {
    ready_to_use: Option<bool>,
    creation_time: Option<Timestamp>,
    error: Option<SnapshotError>,
}

/// The last error. The controller tries again, and removes it when it succeeds.
#[derive(Debug, Deserialize)]
struct SnapshotError {
    time: Option<Timestamp>,
    message: Option<String>,
}

/// One item for each PersistentVolumeClaim with a snapshot, `namespace/name`. `claims` are those of
/// their namespaces; an empty list says nothing.
#[must_use]
pub fn reading(snapshots: &[VolumeSnapshot], claims: &[PersistentVolumeClaim]) -> Reading {
    let mut by_claim: BTreeMap<String, Vec<&VolumeSnapshot>> = BTreeMap::new();
    for snapshot in snapshots.iter().filter(|snapshot| !snapshot.is_temporary()) {
        let Some(claim) = &snapshot.spec.source.persistent_volume_claim_name else {
            continue;
        };
        by_claim
            .entry(format!("{}/{claim}", snapshot.metadata.namespace))
            .or_default()
            .push(snapshot);
    }
    let by_name: BTreeMap<String, _> = claims
        .iter()
        .map(|claim| (claim.metadata.full_name(), claim))
        .collect();
    let gone = claims::names(claims).map_or(Gone::Lost, |except| Gone::Removed { except });
    let mut reading = Reading {
        gone,
        ..Reading::default()
    };
    for (name, snapshots) in by_claim {
        let claim = by_name.get(&name).copied();
        let mut item = item(&snapshots);
        item.contents.extend(content(&name, &item, claim));
        if claim.is_none() && !claims.is_empty() {
            (item.is_extra, item.schedule) = (true, Some(Schedule::Unscheduled));
            reading.notes.push(format!(
                "The claim {name} was deleted: no further snapshot of it is expected."
            ));
        }
        reading.items.insert(name, item);
    }
    reading
}

fn item(snapshots: &[&VolumeSnapshot]) -> Item {
    let mut item = Item::default();
    let mut errors = Vec::new();
    for VolumeSnapshot {
        metadata, status, ..
    } in snapshots
    {
        let asked = metadata.creation_timestamp;
        match (status.ready_to_use, &status.error) {
            (Some(true), _) => item.backups.push(Backup::new(
                status.creation_time.unwrap_or(asked),
                Outcome::Ok,
            )),
            (_, Some(error)) => {
                item.backups
                    .push(Backup::new(error.time.unwrap_or(asked), Outcome::Failed));
                errors.push((error.time.unwrap_or(asked), error.message.as_deref()));
            }
            // Taken, and not copied to where it is kept yet. Some drivers never say that it is.
            (_, None) => item.running_since = item.running_since.into_iter().chain([asked]).min(),
        }
    }
    Item {
        problem: errors
            .into_iter()
            .max()
            .and_then(|(_, message)| message)
            .map(short),
        ..item
    }
}

/// What the newest good snapshot of a claim holds. It does not name the uid of its claim.
fn content(name: &str, item: &Item, claim: Option<&PersistentVolumeClaim>) -> Option<Content> {
    let time = item
        .backups
        .iter()
        .filter(|backup| backup.is_good())
        .map(Backup::data_time)
        .max()?;
    let may_be_elsewhere = claim.is_some_and(PersistentVolumeClaim::may_have_snapshots_elsewhere);
    let storage = if may_be_elsewhere {
        Storage::Unknown
    } else {
        Storage::WithOriginal
    };
    Some(Content {
        held: Held::Claim {
            name: name.to_owned(),
            uid: None,
        },
        time,
        is_current: true,
        storage,
    })
}

impl VolumeSnapshot {
    /// Velero and VolSync take one for each run and delete it afterwards.
    fn is_temporary(&self) -> bool {
        self.metadata.labels.velero_backup_name.is_some()
            || self.metadata.labels.volsync_cleanup.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::parse::page;

    #[test]
    fn only_a_snapshot_that_is_ready_is_a_backup() {
        let items = reading(&recorded(), &[]).items;
        let at = |text: &str| text.parse::<Timestamp>().unwrap();
        let backups = |name: &str| {
            let backups = items[name].backups.iter();
            backups
                .map(|backup| (backup.finished.to_string(), backup.outcome))
                .collect::<Vec<_>>()
        };
        let expected = |time: &str, outcome| (time.to_owned(), outcome);
        assert_eq!(
            backups("home/postgres"),
            [
                expected("2026-12-17T01:00:03Z", Outcome::Ok),
                expected("2026-12-18T01:00:04Z", Outcome::Ok)
            ]
        );
        assert_eq!(
            backups("home/photos"),
            [expected("2026-12-18T01:05:00Z", Outcome::Failed)]
        );
        assert_eq!(
            (backups("media/films"), items["media/films"].running_since),
            (vec![], Some(at("2026-12-18T01:00:00Z")))
        );
        assert_eq!(items.len(), 3);
    }

    fn recorded() -> Vec<VolumeSnapshot> {
        page(include_bytes!(
            "../../../fixtures/kubernetes/volumesnapshots.json"
        ))
        .unwrap()
        .items
    }

    fn claim(name: &str, driver: &str) -> PersistentVolumeClaim {
        let metadata = serde_json::json!({
            "name": name, "namespace": "home", "creationTimestamp": "2026-11-24T06:57:02Z",
            "annotations": {"volume.kubernetes.io/storage-provisioner": driver},
        });
        serde_json::from_value(serde_json::json!({"metadata": metadata})).unwrap()
    }

    #[test]
    fn a_snapshot_is_on_the_disks_of_its_claim_unless_the_driver_can_move_it() {
        for (driver, storage) in [
            ("zfs.csi.openebs.io", Storage::WithOriginal),
            ("driver.longhorn.io", Storage::Unknown),
        ] {
            let items = reading(&recorded(), &[claim("postgres", driver)]).items;
            let held = Held::Claim {
                name: "home/postgres".to_owned(),
                uid: None,
            };
            let time = "2026-12-18T01:00:04Z".parse().unwrap();
            assert_eq!(
                items["home/postgres"].contents,
                [Content {
                    held,
                    time,
                    is_current: true,
                    storage
                }]
            );
            assert_eq!(items["home/photos"].contents, []);
            assert!(
                items["home/photos"]
                    .problem
                    .as_ref()
                    .unwrap()
                    .ends_with("ResourceExhausted")
            );
        }
    }

    #[test]
    fn snapshots_are_lost_and_expected_only_while_their_claim_exists() {
        let known = reading(&recorded(), &[claim("postgres", ""), claim("photos", "")]);
        assert_eq!(
            known.gone,
            Gone::Removed {
                except: ["home/photos", "home/postgres"].map(str::to_owned).into()
            }
        );
        let extra = |reading: Reading| {
            reading
                .items
                .into_iter()
                .filter(|(_, item)| item.is_extra)
                .map(|(name, _)| name)
        };
        assert_eq!(extra(known).collect::<Vec<_>>(), ["media/films"]);
        let unknown = reading(&recorded(), &[]);
        assert_eq!(
            (unknown.gone.clone(), extra(unknown).count()),
            (Gone::Lost, 0)
        );
    }

    #[test]
    fn a_snapshot_that_a_backup_program_takes_for_one_run_is_no_item() {
        let mut snapshots = recorded();
        snapshots[2].metadata.labels.velero_backup_name = Some("nightly-20261218020005".to_owned());
        snapshots[3].metadata.labels.volsync_cleanup = Some("7".to_owned());
        assert_eq!(
            reading(&snapshots[..4], &[])
                .items
                .into_keys()
                .collect::<Vec<_>>(),
            ["home/postgres"]
        );
    }
}
