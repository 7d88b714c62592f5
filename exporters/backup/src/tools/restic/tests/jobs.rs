//! Which snapshots make an item, and what the model makes of it over several readings.

use std::time::Duration;

use super::*;
use crate::model::{PartState, Schedule};
use crate::state::{Plan, TargetState};
use crate::tools::restic::parse::GroupBy;

/// A repository with its source and what is known of it.
pub(super) struct Watched {
    pub(super) memory: Memory,
    folder: TempDir,
    pub(super) state: TargetState,
}

impl Watched {
    pub(super) fn new() -> Watched {
        Watched {
            memory: Memory::new(&KEY, "right"),
            folder: tempfile::tempdir().unwrap(),
            state: TargetState::default(),
        }
    }

    /// Stores a snapshot of `odin` and `/srv` with 100 MB that is so many hours old, with some
    /// other fields.
    pub(super) fn add(&self, hours: i64, fields: &Value) -> String {
        let size = fields["size"].as_u64().unwrap_or(100_000_000);
        let summary = json!({"total_files_processed": size.div_ceil(10_000_000), "total_bytes_processed": size,
            "data_added": fields["added"].as_u64().unwrap_or(0)});
        let time = at(NOW) - SignedDuration::from_hours(hours);
        let mut snapshot = json!({"time": time.to_string(), "hostname": "odin", "paths": ["/srv"], "summary": summary});
        fields
            .as_object()
            .unwrap()
            .iter()
            .for_each(|(key, value)| snapshot[key] = value.clone());
        self.memory.store(&KEY, "snapshots", &snapshot)
    }

    /// One snapshot on each of these days before now.
    pub(super) fn nightly(&self, days: std::ops::Range<i64>, fields: &Value) -> Vec<String> {
        days.map(|day| self.add(day * 24 + 2, fields)).collect()
    }

    /// Reads the repository as after a restart with these keys.
    pub(super) fn read(&mut self, keys: &str) -> Reading {
        let mut source = source(&self.memory, &self.folder, keys);
        let reading = source.read(at(NOW), &Wanted::default).unwrap();
        let plan = Plan {
            schedule: None,
            default: Schedule::Every(Duration::from_secs(86_400)),
            grace: None,
            max_runtime: None,
            forget_after: Duration::from_secs(365 * 86_400),
            retired: Vec::new(),
            usual_since: None,
        };
        self.state.read(reading.clone(), &plan, at(NOW));
        assert!(
            self.state.records.values().all(|record| record.lost == 0),
            "{:?}",
            self.state.records
        );
        reading
    }

    pub(super) fn overdue(&self) -> Vec<&str> {
        self.state
            .watched()
            .filter(|(_, record)| record.deadline < at(NOW).as_second())
            .map(|(name, _)| name)
            .collect()
    }

    pub(super) fn missing(&self) -> Vec<&str> {
        let parts = self
            .state
            .watched()
            .flat_map(|(_, record)| record.parts.states());
        parts
            .filter(|(.., state)| *state != PartState::Present)
            .map(|(name, ..)| name)
            .collect()
    }
}

#[test]
fn a_dead_dump_is_not_hidden_by_one_with_other_tags() {
    for (path, days, size) in [
        ("/stdin", 1, 100_000_000),
        ("/stdin", 5, 100_000_000),
        ("/data", 15, 30_000_000),
    ] {
        let mut watched = Watched::new();
        watched.nightly(
            0..days,
            &json!({"paths": [path], "tags": ["shop", "nightly"]}),
        );
        watched.read("");
        for day in 10..10 + days {
            watched.add(
                day * 24,
                &json!({"paths": [path], "tags": ["wiki", format!("day-{day:03}")], "size": size}),
            );
        }
        let reading = watched.read("");
        assert_eq!(
            names(&reading),
            [format!("odin:{path} (shop)"), format!("odin:{path} (wiki)")]
        );
        assert_eq!(watched.overdue(), [format!("odin:{path} (wiki)")]);
        assert_eq!(
            names(&watched.read("group-by: host,paths")),
            [format!("odin:{path}")]
        );
    }
}

#[test]
fn tags_that_change_split_no_job() {
    for (path, tags) in [
        (
            "/stdin",
            ["2026-12-18", "2026-12-17", "2026-12-16", "2026-12-15"],
        ),
        ("/stdin", ["run-4", "run-3", "run-2", "run-1"]),
        ("/stdin", ["daily", "weekly", "daily", "weekly"]),
        ("/stdin", ["Friday", "Thursday", "Wednesday", "Tuesday"]),
        ("/stdin", ["db", "before-upgrade", "db", ""]),
        ("/stdin", ["db,prod", "db,prod", "db,prod,important", "db"]),
        ("/srv", ["timer", "by-hand", "timer", "by-hand"]),
        ("/srv", ["new", "new", "old", "old"]),
    ] {
        let mut watched = Watched::new();
        for (day, tags) in (0..).zip(tags) {
            let tags: Vec<&str> = tags.split_terminator(',').collect();
            watched.add(day * 24, &json!({"paths": [path], "tags": tags}));
        }
        assert_eq!(
            names(&watched.read("")),
            [format!("odin:{path}")],
            "{tags:?}"
        );
    }
}

#[test]
fn another_group_by_or_filter_loses_nothing() {
    let mut watched = Watched::new();
    watched.nightly(0..3, &json!({"tags": ["a"]}));
    watched.add(30, &json!({}));
    watched.nightly(1..3, &json!({"hostname": "pi", "paths": ["/home", "/etc"]}));
    let all: Vec<String> = GroupBy::all()
        .map(|by| format!("group-by: '{by}'"))
        .chain(["host: pi".to_owned()])
        .collect();
    for keys in all
        .iter()
        .flat_map(|one| all.iter().flat_map(move |other| [one, other]))
    {
        let reading = watched.read(keys);
        assert_eq!(
            watched
                .state
                .watched()
                .map(|(name, _)| name)
                .collect::<Vec<_>>(),
            names(&reading),
            "{keys}"
        );
    }
    assert_eq!(
        names(&watched.read("group-by: tags,path")),
        ["/etc,/home (no tags)", "/srv (a)", "/srv (no tags)"]
    );
}

#[test]
fn pods_and_containers_that_follow_each_other_are_one_job() {
    let cron_job = |day: i64| format!("backup-{}-x7k2p", 29_971_380 - day * 1440);
    for (host, item) in [
        (&cron_job as &dyn Fn(i64) -> String, "backup-*:/srv"),
        (&|day| format!("{day:012x}"), "*:/srv"),
    ] {
        let mut watched = Watched::new();
        for day in (0..5).rev() {
            watched.add(day * 24, &json!({"hostname": host(day)}));
            watched.read("");
        }
        assert_eq!(
            (names(&watched.read("")), watched.overdue()),
            (vec![item], vec![])
        );
    }
}

#[test]
fn containers_that_run_side_by_side_stay_apart() {
    let mut watched = Watched::new();
    watched.nightly(0..15, &json!({"hostname": "3f2a9c01be47"}));
    watched.nightly(10..13, &json!({"hostname": "77d0c1e5a9b2"}));
    watched.read("");
    assert_eq!(watched.overdue(), ["77d0c1e5a9b2:/srv"]);
}

#[test]
fn a_note_and_an_error_name_the_group_by_that_fits() {
    for (field, keys, fitting) in [
        ("hostname", "", "paths"),
        ("paths", "", "host"),
        ("tags", "group-by: tags", "\"\""),
    ] {
        let mut watched = Watched::new();
        let add = |watched: &Watched, run: i64| {
            let name = format!("/run{run}");
            watched.add(
                run,
                &json!({field: if field == "hostname" { json!(name) } else { json!([name]) }}),
            );
        };
        let advice = format!("write `group-by: {fitting}`");
        (0..3).for_each(|run| add(&watched, run));
        assert!(watched.read(keys).notes[0].ends_with(&advice), "{field}");
        (3..501).for_each(|run| add(&watched, run));
        let error =
            text(source(&watched.memory, &watched.folder, keys).read(at(NOW), &Wanted::default));
        assert!(error.ends_with(&advice), "{error}");
    }
}

#[test]
fn a_path_that_is_not_backed_up_any_more_is_a_missing_part() {
    // Taken out of a job; and a job of its own that has ended.
    for (paths, last) in [(&["/photos", "/srv"][..], 1), (&["/photos"], 3)] {
        let mut watched = Watched::new();
        watched.nightly(0..if paths.len() == 2 { last } else { 40 }, &json!({}));
        let old = watched.nightly(last..40, &json!({"paths": paths}));
        watched.read("group-by: host");
        assert_eq!(watched.missing(), ["/photos"]);
        old.iter().for_each(|name| watched.memory.remove(name));
        watched.read("group-by: host");
        assert_eq!(watched.missing(), ["/photos"], "also after `restic forget`");
        watched.add(0, &json!({"paths": paths}));
        watched.read("group-by: host");
        assert_eq!(watched.missing(), [""; 0], "it is back");
    }
}

#[test]
fn jobs_that_take_turns_and_paths_that_change_miss_nothing() {
    let mut watched = Watched::new();
    for day in (0..30).rev() {
        watched.add(
            day * 24 + 3,
            &json!({"paths": ["/etc", "/home"], "size": 900_000_000_000_u64}),
        );
        watched.add(
            day * 24 + 2,
            &json!({"paths": [format!("/mnt/2026-11-{:02}", 30 - day / 3)]}),
        );
        watched.add(
            day * 24 + 1,
            &json!({"paths": [format!("/tmp/dump.{day:x}")], "size": 1000}),
        );
        if day == 20 {
            watched.add(day * 24, &json!({"paths": ["/etc"]}));
        }
        if day % 7 == 5 {
            watched.add(day * 24, &json!({"paths": ["/etc", "/photos"]}));
        }
        watched.read("group-by: host");
        assert_eq!(watched.missing(), [""; 0], "{day}");
    }
    assert_eq!(
        watched.state.records["odin"].last_success,
        Some(at(NOW).as_second() - 3600)
    );
}

#[test]
fn the_good_backups_before_a_long_run_of_bad_ones_are_handed_over() {
    for size in [0, 20] {
        let mut watched = Watched::new();
        watched.nightly(0..100, &json!({"size": size}));
        watched.nightly(100..300, &json!({}));
        let reading = watched.read("");
        assert!(reading.items["odin:/srv"].backups.len() < 30);
        let status = &watched.state.items["odin:/srv"].status;
        let days = |time: Option<Timestamp>| at(NOW).duration_since(time.unwrap()).as_hours() / 24;
        let last_good = status.last_good.as_ref().map(|backup| backup.finished);
        assert_eq!(
            (days(last_good), days(status.oldest), status.count),
            (100, 299, Some(300))
        );
    }
}

#[test]
fn data_that_shrank_slowly_or_has_large_backups_in_between_stays_good() {
    let shrinking = |day: i64| 1000_i64 << (day / 10);
    for size in [&shrinking as &dyn Fn(i64) -> i64, &|day| {
        if day == 11 { 1 << 30 } else { 1000 }
    }] {
        let mut watched = Watched::new();
        (0..200).for_each(|day| drop(watched.add(day * 24, &json!({"size": size(day)}))));
        watched.read("");
        assert_eq!(watched.overdue(), [""; 0]);
    }
}

#[test]
fn a_quiet_job_that_never_stored_the_same_twice_gets_a_note() {
    for (added, notes) in [(500, 1), (0, 0)] {
        let mut watched = Watched::new();
        watched.nightly(5..9, &json!({"added": added}));
        assert_eq!(
            watched
                .read("")
                .notes
                .iter()
                .filter(|note| note.contains("--skip-if-unchanged"))
                .count(),
            notes
        );
    }
}

#[test]
fn a_snapshot_takes_little_memory() {
    assert!(size_of::<snapshots::Stored>() <= 72);
}
