//! On what kopia 0.23 answered, and on that answer with the fields that its source sets in later
//! runs.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use super::*;
use crate::model::Outcome;

/// A folder with an interval, one with a time of day, and one without a schedule.
const RECORDED: &[u8] = include_bytes!("../../../../fixtures/kopia/sources.json");
/// Five minutes after those snapshots.
const NOW: &str = "2026-12-22T20:00:00Z";

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

fn merge(value: &mut Value, changes: &Value) {
    match changes.as_object().filter(|_| value.is_object()) {
        Some(changes) => changes
            .iter()
            .for_each(|(key, change)| merge(&mut value[key], change)),
        None => *value = changes.clone(),
    }
}

/// The reading of `/srv/dumps` with some other fields.
fn reading(changes: &Value, now: &str) -> Reading {
    let mut source = serde_json::from_slice::<Value>(RECORDED).unwrap()["sources"][0].take();
    merge(&mut source, changes);
    let sources: Sources = serde_json::from_value(json!({"sources": [source]})).unwrap();
    sources.reading(&TimeZone::UTC, at(now), &Storage::Cloud)
}

fn item(changes: &Value) -> Item {
    reading(changes, NOW).items.into_values().next().unwrap()
}

#[test]
fn each_source_has_its_newest_snapshot_and_its_schedule() {
    let reading = serde_json::from_slice::<Sources>(RECORDED)
        .unwrap()
        .reading(&TimeZone::UTC, Timestamp::MAX, &Storage::Unknown);
    assert_eq!(reading.left_out, None);
    let item = |path: &str| &reading.items[&format!("root@odin:/srv/{path}")];
    let newest = &item("photos").backups[0];
    assert_eq!(
        (newest.outcome, newest.files, newest.size),
        (Outcome::Ok, Some(2), Some(5))
    );
    let schedule = |path: &str| item(path).schedule.clone().unwrap();
    let parse = |text: &str| Schedule::parse(text, &TimeZone::UTC).unwrap();
    assert_eq!(schedule("photos"), parse("@every 6h"));
    assert_eq!(schedule("dumps"), parse("30 2 * * *"));
    assert_eq!(schedule("manual"), Schedule::Unscheduled);
    assert!(reading.notes[0].contains("only if the target has `every` or `cron`"));
}

#[test]
fn a_snapshot_of_an_unchanged_folder_has_its_files() {
    let stats = json!({"fileCount": 0, "cachedFiles": 900, "nonCachedFiles": 0, "totalSize": 5_000_000_000_u64});
    for root in [
        json!({"summ": {"files": 900, "size": 5_000_000_000_u64}}),
        Value::Null,
    ] {
        let backup =
            &item(&json!({"lastSnapshot": {"stats": stats, "rootEntry": root}})).backups[0];
        assert_eq!(
            (backup.is_good(), backup.files, backup.size),
            (true, Some(900), Some(5_000_000_000))
        );
    }
}

#[test]
fn errors_make_a_snapshot_incomplete_unless_the_policy_ignores_them() {
    let errors = json!([{"path": "db/a", "error": "permission denied"}]);
    for (snapshot, outcome, problem) in [
        (json!({"stats": {"errorCount": 1}}), Outcome::Partial, None),
        (
            json!({"rootEntry": {"summ": {"numFailed": 1, "errors": errors}}}),
            Outcome::Partial,
            Some("kopia could not read db/a: permission denied"),
        ),
        (
            json!({"stats": {"ignoredErrorCount": 1}}),
            Outcome::Warning,
            None,
        ),
        (
            json!({"incomplete": "canceled"}),
            Outcome::Partial,
            Some("it was interrupted: canceled"),
        ),
    ] {
        let item = item(&json!({"lastSnapshot": snapshot}));
        assert_eq!(
            (item.backups[0].outcome, item.problem.as_deref()),
            (outcome, problem),
            "{snapshot}"
        );
        assert_eq!(item.contents.is_empty(), outcome == Outcome::Partial);
    }
}

#[test]
fn a_checkpoint_is_a_running_snapshot_and_later_an_incomplete_one_but_never_empty() {
    let checkpoint = json!({"status": "REMOTE", "lastSnapshot": {"incomplete": "checkpoint",
        "stats": {"totalSize": 0, "fileCount": 0}, "rootEntry": {"summ": {"size": 0, "files": 0}}}});
    let running = item(&checkpoint);
    assert_eq!(
        (
            running.backups.len(),
            running.is_runs,
            running.running_since.is_some()
        ),
        (0, true, true)
    );
    let killed = reading(&checkpoint, "2026-12-23T01:00:00Z")
        .items
        .into_values()
        .next()
        .unwrap();
    assert_eq!(
        (
            killed.backups[0].outcome,
            killed.backups[0].is_empty(),
            killed.running_since
        ),
        (Outcome::Partial, false, None)
    );
}

#[test]
fn the_first_of_all_times_of_a_schedule_is_the_next() {
    for (schedule, next) in [
        (
            json!({"timeOfDay": [], "cron": ["0 3 * * * # nightly", "# off"]}),
            Some("2026-12-23T03:00:00Z"),
        ),
        (
            json!({"timeOfDay": [], "cron": ["0 3 * * 0", "0 4 * * 4"]}),
            Some("2026-12-24T04:00:00Z"),
        ),
        (
            json!({"timeOfDay": [{"hour": 2, "min": 30}, {"hour": 22, "min": 0}]}),
            Some("2026-12-22T22:00:00Z"),
        ),
        (
            json!({"intervalSeconds": 3600}),
            Some("2026-12-22T21:00:00Z"),
        ),
        (json!({"timeOfDay": [], "cron": ["# off"]}), None),
    ] {
        let reading = reading(&json!({"schedule": schedule}), NOW);
        assert_eq!(reading.left_out, None);
        let found = reading.items.into_values().next().unwrap().schedule;
        assert_eq!(
            found.map(|schedule| schedule.next_after(at(NOW)).unwrap()),
            next.map(at),
            "{schedule}"
        );
    }
}

#[test]
fn a_source_that_the_server_cannot_read_is_no_source_without_snapshots() {
    let reading = reading(&json!({"status": "FAILED", "lastSnapshot": null}), NOW);
    assert!(reading.left_out.unwrap().1.contains("root@odin:/srv/dumps"));
    assert!(item(&json!({"status": "PAUSED"})).paused);
}

#[test]
fn a_folder_below_a_source_is_held_only_if_nothing_was_left_out() {
    for (stats, left_out) in [
        (json!({}), Some(false)),
        (json!({"excludedDirCount": 1}), None),
        (json!({"excludedFileCount": 1}), None),
        (json!({"ignoredErrorCount": 1}), None),
    ] {
        let content = item(&json!({"lastSnapshot": {"stats": stats}}))
            .contents
            .remove(0);
        let Held::Folders(folders) = content.held else {
            panic!("folders")
        };
        assert_eq!(
            (
                folders.host.as_str(),
                folders.paths[0].as_str(),
                content.storage
            ),
            ("odin", "/srv/dumps", Storage::Cloud)
        );
        assert_eq!(
            folders.excludes.leave_out("/srv/dumps", "/srv/dumps/db"),
            left_out,
            "{stats}"
        );
    }
    assert_eq!(
        item(&json!({"schedule": {"manual": true}})).contents,
        [],
        "one file from a pipe"
    );
}

#[test]
fn the_description_of_a_repository_says_where_it_is() {
    for (storage, description, repository) in [
        (
            "filesystem",
            "Repository in Filesystem: /tank/kopia",
            Repository::Folder(Some("/tank/kopia")),
        ),
        ("filesystem", "My backups", Repository::Folder(None)),
        (
            "s3",
            "Repository in S3: minio.lan:9000 backups",
            Repository::Server("minio.lan:9000"),
        ),
        (
            "sftp",
            "Repository in SFTP odin@nas.lan",
            Repository::Server("odin@nas.lan"),
        ),
        ("s3", "My backups", Repository::Unknown),
        ("b2", "My backups", Repository::Cloud),
    ] {
        let status: Status =
            serde_json::from_value(json!({"storage": storage, "description": description}))
                .unwrap();
        assert_eq!(status.repository(), repository);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_snapshot_with_files_is_never_empty(read: u64, cached in 1_u64.., errors: [u64; 2]) {
        let stats = json!({"fileCount": read, "cachedFiles": cached, "errorCount": errors[0], "ignoredErrorCount": errors[1]});
        let item = item(&json!({"lastSnapshot": {"stats": stats, "rootEntry": null}}));
        prop_assert!(!item.backups[0].is_empty());
    }
}
