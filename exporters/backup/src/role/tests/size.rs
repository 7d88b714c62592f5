//! Many targets and many items: what is stored, and what is left out.

use std::os::unix::fs::MetadataExt as _;

use super::*;
use crate::exporter::BackupExporter;
use crate::model::read_back::Wanted;
use crate::model::{Backup as Copy, Item, Outcome, Reading};
use gjallarhorn_service::bounded;
use gjallarhorn_service::exporter::Exporter as _;

/// A source with so many items, each with two backups. The newest of the last item is a month old.
struct Items(usize);

impl Source for Items {
    fn read(&mut self, now: jiff::Timestamp, _: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
        let item = |number: usize| {
            let days = if number + 1 == self.0 {
                [31, 30]
            } else {
                [2, 1]
            };
            let finished = days.map(|days| utc(at(now.as_second().unsigned_abs() - days * DAY)));
            let backups = finished.map(|end| Copy {
                size: Some(9),
                files: Some(1),
                ..Copy::new(end, Outcome::Ok)
            });
            (
                format!("{number:05}"),
                Item {
                    backups: backups.into(),
                    ..Item::default()
                },
            )
        };
        Ok(Reading {
            items: (0..self.0).map(item).collect(),
            ..Reading::default()
        })
    }
}

fn targets(names: impl IntoIterator<Item = String>) -> String {
    let line = |name| format!("  {name}: {{files: {{newest-in: /srv/dumps}}}}\n");
    format!(
        "targets:\n{}",
        names.into_iter().map(line).collect::<String>()
    )
}

/// The role with targets of so many items, and its page.
fn page_of(folder: &Path, sizes: &[(&str, usize)]) -> (Stage<Backup>, String) {
    let stage = stage(
        folder,
        &targets(sizes.iter().map(|(name, _)| (*name).to_owned())),
    );
    for (target, (_, items)) in stage.role.targets.iter().zip(sizes) {
        stage
            .role
            .read(target, &mut Items(*items), at(NOON))
            .unwrap();
    }
    let (mut page, [samples, left_out]) = (String::new(), stage.role.page(at(NOON)));
    assert!(samples.series() <= observe::SERIES_LIMIT);
    gjallarhorn_metrics::encode(crate::families::TABLE, &[&samples, &left_out], &mut page);
    (stage, page)
}

fn count(page: &str, start: &str) -> usize {
    page.lines().filter(|line| line.starts_with(start)).count()
}

#[test]
fn three_targets_of_450_items_and_a_small_one_fit_on_the_page() {
    let folder = tempfile::tempdir().unwrap();
    let (_, page) = page_of(
        folder.path(),
        &[("a", 450), ("b", 450), ("c", 450), ("zz", 1)],
    );
    assert_eq!(
        [
            count(&page, "backup_deadline_"),
            count(&page, "backup_snapshots")
        ],
        [1351; 2]
    );
    assert_eq!(count(&page, "backup_left_out_items"), 0);
}

#[test]
fn details_are_left_out_first_and_of_all_large_targets_alike() {
    let folder = tempfile::tempdir().unwrap();
    let (stage, page) = page_of(folder.path(), &[("a", 900), ("b", 900), ("zz", 1)]);
    for family in [
        "backup_deadline_",
        "backup_last_success_timestamp",
        "backup_lost_",
        "backup_usual_size",
    ] {
        assert_eq!(count(&page, family), 1801, "{family}");
    }
    let [a, b, zz] = ["a", "b", "zz"].map(|name| {
        count(
            &page,
            &format!("backup_last_attempt_timestamp_seconds{{target=\"{name}\""),
        )
    });
    assert!(a < 900 && a.abs_diff(b) <= 1 && zz == 1, "{a} {b} {zz}");
    assert!(page.contains(&format!(
        "backup_left_out_items{{target=\"a\",what=\"details\"}} {}\n",
        900 - a
    )));
    assert_eq!(count(&page, "backup_left_out_items"), 2);
    let text = stage.role.explain(at(NOON));
    assert!(
        text.contains(&format!("LEFT OUT        a: details of {} items", 900 - a)),
        "{}",
        &text[..500]
    );
}

#[test]
fn the_deadlines_that_come_first_are_left_out_last() {
    let folder = tempfile::tempdir().unwrap();
    let (_, page) = page_of(folder.path(), &[("a", 8000), ("b", 8000), ("zz", 1)]);
    for labels in [
        r#"target="a",item="07999""#,
        r#"target="b",item="07999""#,
        r#"target="zz",item="00000""#,
    ] {
        assert_eq!(
            count(
                &page,
                &format!("backup_deadline_timestamp_seconds{{{labels}}}")
            ),
            1,
            "{labels}"
        );
    }
    let deadlines = count(&page, "backup_deadline_");
    assert_eq!(
        (deadlines, count(&page, "backup_target_info")),
        (count(&page, "backup_last_success_timestamp"), 3)
    );
    let left_out = page.lines().filter_map(|line| {
        line.split_once("what=\"deadlines\"} ")?
            .1
            .parse::<usize>()
            .ok()
    });
    assert_eq!(left_out.sum::<usize>(), 16_001 - deadlines);
}

#[test]
fn targets_past_the_limit_are_refused_by_check_and_named_by_the_role() {
    let folder = tempfile::tempdir().unwrap();
    let text = |count: usize| targets((0..count).map(|number| format!("t{number:04}")));
    let check =
        |count| BackupExporter::look(&parse("backup", &text(count)).unwrap(), folder.path());
    assert!(check(MOST_TARGETS).is_ok());
    let refusal = gjallarhorn_service::failure::chain(&check(MOST_TARGETS + 2).unwrap_err());
    assert!(
        refusal.contains("1002 targets") && refusal.contains("t1000, t1001"),
        "{refusal}"
    );
    let stage = stage(folder.path(), &text(MOST_TARGETS + 2));
    let page = stage.page(at(NOON));
    assert!(
        page.contains("\nbackup_left_out_targets 2\n")
            && count(&page, "backup_deadline_") == MOST_TARGETS
    );
    assert!(
        stage
            .role
            .explain(at(NOON))
            .starts_with("NOT WATCHED     t1000, t1001 ")
    );
}

#[test]
fn a_new_backup_writes_only_the_file_of_its_target_and_a_removed_target_leaves_none() {
    let folder = tempfile::tempdir().unwrap();
    let long = "ф".repeat(99);
    let config = format!(
        "{}  new: {{files: {{newest-in: /srv/new}}}}\n",
        targets(["a/b".to_owned(), long])
    );
    let files = || {
        let files = fs::read_dir(folder.path().join("state/backup"))
            .unwrap()
            .map(Result::unwrap);
        files
            .map(|file| (file.file_name(), file.metadata().unwrap().ino()))
            .collect::<BTreeMap<_, _>>()
    };
    ["srv/dumps/one", "srv/new/one"]
        .iter()
        .for_each(|file| write(&folder.path().join(file), "12345", NOON));
    stage(folder.path(), &config).rounds(at(NOON));
    let before = files();
    write(&folder.path().join("srv/new/two"), "12345", NOON + 60);
    stage(folder.path(), &config).rounds(at(NOON + 120));
    let written: Vec<_> = files()
        .into_iter()
        .filter(|(name, file)| before[name] != *file)
        .map(|file| file.0)
        .collect();
    assert_eq!((before.len(), written), (3, vec!["new.yaml".into()]));
    stage(folder.path(), &targets(["a/b".to_owned()])).rounds(at(NOON + 120));
    assert_eq!(files().into_keys().collect::<Vec<_>>(), ["a%2Fb.yaml"]);
}

#[test]
fn the_series_of_dumps_are_stored_under_any_name_and_removed_with_their_target() {
    let folder = tempfile::tempdir().unwrap();
    let stored = folder.path().join("state/dumps");
    let files = || bounded::list(&stored, 10).unwrap();
    for day in 14..=18 {
        for database in ["shop", "wiki"] {
            let dump = format!("srv/dumps/{database}-2026-12-{day}.sql");
            write(&folder.path().join(dump), "12345", NOON - (18 - day) * DAY);
        }
    }
    // 0.3.0 could store a name of 35 such letters in full, but none of 99.
    let names = ["a".to_owned(), "ф".repeat(35), "ф".repeat(99)];
    let of_release = format!("{}.yaml", "%D1%84".repeat(35));
    write(&stored.join(&of_release), "version: 1\nstate: {}\n", NOON);
    stage(folder.path(), &targets(names)).rounds(at(NOON + 3600));
    assert_eq!(files().len(), 3, "{:?}", files());
    let taken_over = bounded::read_text(&stored.join(of_release), 4096).unwrap();
    assert!(taken_over.contains("shop"), "{taken_over}");
    stage(folder.path(), &targets(["a".to_owned()])).rounds(at(NOON + 3600));
    assert_eq!(files(), ["a.yaml"]);
}

#[test]
fn the_one_state_file_of_earlier_releases_is_taken_over() {
    let folder = tempfile::tempdir().unwrap();
    let record =
        format!("{{first-seen: 5, last-success: {NOON}, deadline: 77, interval: 86400, lost: 3}}");
    let old = folder.path().join("state/backup.yaml");
    write(
        &old,
        &format!("version: 1\nwriter: 0.1.0\nstate: {{dumps: {{'': {record}}}}}\n"),
        NOON,
    );
    for _restart in 0..2 {
        let page = stage(folder.path(), DUMPS).page(at(NOON));
        assert!(
            page.contains("backup_lost_total{target=\"dumps\",item=\"\"} 3\n") && !old.exists(),
            "{page}"
        );
    }
}
