//! Every phase that a Backup can have, on the objects of `fixtures/kubernetes`.

use std::path::Path;

use gjallarhorn_service::bounded;
use jiff::Timestamp;
use serde::de::DeserializeOwned;

use super::*;
use crate::kubernetes::parse::page;
use crate::model::Outcome;

mod volumes;

fn objects<T: DeserializeOwned>(kind: &str) -> Vec<T> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join(format!("fixtures/kubernetes/velero-{kind}.json"));
    page(&bounded::read(&path, 100_000).unwrap()).unwrap().items
}

fn installation() -> Installation {
    let mut volumes = objects("podvolumebackups");
    volumes.extend(objects("datauploads"));
    let (schedules, backups, locations) = (
        objects("schedules"),
        objects("backups"),
        objects("backupstoragelocations"),
    );
    Installation {
        schedules,
        backups,
        volumes,
        locations,
    }
}

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

#[test]
fn each_phase_has_its_outcome() {
    let reading = installation().reading(&[]);
    assert_eq!(reading.left_out, None);
    let ended = |name: &str| {
        let backups = reading.items[name].backups.iter();
        backups
            .map(|backup| (backup.finished.to_string(), backup.outcome))
            .collect::<Vec<_>>()
    };
    for (item, expected) in [
        (
            "nightly",
            &[
                ("2026-12-17T02:12:05Z", Outcome::Ok),
                ("2026-12-18T02:12:05Z", Outcome::Ok),
            ][..],
        ),
        ("six-hourly", &[("2026-12-17T12:01:00Z", Outcome::Warning)]),
        (
            "media",
            &[
                ("2026-12-17T03:40:00Z", Outcome::Ok),
                ("2026-12-18T03:00:09Z", Outcome::Failed),
            ],
        ),
        ("databases", &[("2026-12-18T04:05:00Z", Outcome::Partial)]),
        // The counter of its volume has stopped at less than half.
        ("photos", &[("2026-12-18T05:30:00Z", Outcome::Ok)]),
        // It never started, although `lastBackup` of its Schedule advances.
        ("everymin", &[("2026-12-18T11:57:02Z", Outcome::Failed)]),
        ("big", &[]),
        ("never", &[]),
        // Expired, and not deleted yet.
        ("gone", &[("2026-11-17T02:10:00Z", Outcome::Ok)]),
        // Made by hand, and for a Schedule that was deleted.
        (
            BY_HAND,
            &[
                ("2026-12-01T18:10:00Z", Outcome::Ok),
                ("2026-12-01T02:10:00Z", Outcome::Ok),
            ],
        ),
    ] {
        let expected: Vec<_> = expected
            .iter()
            .map(|(finished, outcome)| ((*finished).to_owned(), *outcome))
            .collect();
        assert_eq!(ended(item), expected, "{item}");
    }
    assert_eq!(reading.items.len(), 10);
}

#[test]
fn a_schedule_says_when_the_next_one_comes() {
    let items = installation().reading(&[]).items;
    let next = |name: &str| {
        items[name]
            .schedule
            .as_ref()
            .and_then(|times| times.next_after(at("2026-12-18T12:00:00Z")))
    };
    assert_eq!(next("nightly"), Some(at("2026-12-19T02:00:00Z")));
    assert_eq!(next("six-hourly"), Some(at("2026-12-18T18:00:00Z")));
    assert_eq!(next("photos"), Some(at("2026-12-19T05:00:00Z")));
    assert_eq!(items[BY_HAND].schedule, Some(model::Schedule::Unscheduled));
    assert_eq!(
        items
            .iter()
            .filter(|(_, item)| item.is_extra)
            .map(|(name, _)| name)
            .collect::<Vec<_>>(),
        [BY_HAND]
    );
    let paused: Vec<_> = items
        .iter()
        .filter(|(_, item)| item.paused)
        .map(|(name, _)| name.as_str())
        .collect();
    assert_eq!(paused, ["gone"]);
    let running: Vec<_> = items
        .iter()
        .filter_map(|(name, item)| Some((name.as_str(), item.running_since?)))
        .collect();
    assert_eq!(running, [("big", at("2026-12-18T06:00:07Z"))]);
}

#[test]
fn the_volumes_of_a_backup_are_added_up() {
    let items = installation().reading(&[]).items;
    let numbers = |name: &str| {
        let last = items[name].backups.last().unwrap();
        (last.size, last.added, last.files, last.errors)
    };
    assert_eq!(
        numbers("nightly"),
        (Some(8_000_000), Some(1500), Some(1204), Some(0))
    );
    assert_eq!(
        numbers("photos"),
        (Some(9_000_000), None, Some(20), Some(0))
    );
    assert_eq!(numbers("databases"), (None, None, Some(42), Some(3)));
    // Without a volume nothing is known of its size. A backup of nothing is empty.
    assert_eq!(numbers("six-hourly").0, None);
    let nothing = r#"{"items": [{"metadata": {"name": "a", "creationTimestamp": "2026-12-18T02:00:00Z"}, "status":
        {"phase": "Completed", "completionTimestamp": "2026-12-18T02:00:09Z", "progress": {}}}]}"#;
    let backups = page(nothing.as_bytes()).unwrap().items;
    let empty = Installation {
        backups,
        ..Installation::default()
    }
    .reading(&[]);
    assert!(empty.items[BY_HAND].backups[0].is_empty());
    // Nothing else is there that could be late.
    assert_eq!(
        (
            &empty.items[BY_HAND].schedule,
            empty.items[BY_HAND].is_extra
        ),
        (&None, false)
    );
}

#[test]
fn an_unavailable_location_is_named_with_its_reason() {
    let stores = installation().reading(&[]).stores;
    assert_eq!(stores["offsite"], Ok(()));
    assert!(
        stores["default"]
            .as_ref()
            .is_err_and(|reason| reason.contains("no such host")),
        "{stores:?}"
    );
}

#[test]
fn what_is_not_known_is_reported_and_never_fine() {
    let change = |change: fn(&mut Installation)| {
        let mut installation = installation();
        change(&mut installation);
        installation.reading(&[])
    };
    let backup =
        change(|installation| installation.backups[1].status.phase = "Archived".to_owned());
    let reason = "the Backup nightly-20261218020005 has the phase `Archived`, which this version does not know";
    assert_eq!(
        backup.left_out,
        Some((FailureKind::Unsupported, reason.to_owned()))
    );
    assert_eq!(backup.items["nightly"].backups.len(), 1);
    let volume =
        change(|installation| installation.volumes[0].status.phase = "Archived".to_owned());
    assert!(volume.left_out.is_some());
    assert_eq!(volume.items["nightly"].backups[1].outcome, Outcome::Partial);
    let location =
        change(|installation| installation.locations[1].status.phase = "Archived".to_owned());
    assert!(location.left_out.is_some() && !location.stores.contains_key("offsite"));
    let schedule =
        change(|installation| installation.schedules[0].spec.schedule = "every night".to_owned());
    assert_eq!(
        (
            schedule.left_out.map(|left_out| left_out.0),
            &schedule.items["nightly"].schedule
        ),
        (Some(FailureKind::Malformed), &None)
    );
}

#[test]
fn reasons_and_warnings_are_passed_on() {
    let mut installation = installation();
    installation.schedules[7].status.validation_errors = Some(vec!["invalid schedule".to_owned()]);
    let reading = installation.reading(&[]);
    let problem = |name: &str| reading.items[name].problem.as_deref();
    assert_eq!(
        (problem("nightly"), problem("media")),
        (None, Some("error putting object"))
    );
    assert_eq!(
        problem("databases"),
        Some("the volume home/postgres was not copied: timeout on preparing data upload")
    );
    assert!(
        problem("everymin")
            .unwrap()
            .ends_with("default is in Unavailable status.")
    );
    assert_eq!(
        reading.notes,
        [
            "Velero refuses the Schedule never and starts no backup: invalid schedule",
            "The Backup gone-20261117020005 has the data of no volume.",
            "The Backup six-hourly-20261217120000 has 2 warnings: `velero backup describe six-hourly-20261217120000` shows them. \
             It has the data of no volume. Velero skips hostPath volumes.",
        ]
    );
    assert_eq!(
        reading.gone,
        Gone::Removed {
            except: BTreeSet::new()
        }
    );
}
