//! Datasets without backups, and what it means that one is gone.

use super::*;
use crate::model::Gone;
use crate::model::content::{Held, Storage};

const ALL: &str = "{dataset: tank/data, recursive: true}";
const COPY: &str = "{dataset: usb/data, replica-of: tank/data, recursive: true}";

/// An empty `tank/data` with two children that were replicated so many hours ago.
fn two_children(hours_ago: i64) -> Fake {
    let kernel = Fake::new(&["tank/data", "tank/data/a", "tank/data/b", "usb/data"]);
    kernel.fill("tank/data", 2);
    for child in ["a", "b"] {
        send(
            &kernel,
            child,
            "autosnap_2026-12-16_00:00:00_daily",
            hours_ago,
        );
    }
    kernel
}

fn send(kernel: &Fake, child: &str, name: &str, hours_ago: i64) {
    kernel.snapshot(&format!("tank/data/{child}"), name, hours_ago);
    kernel.replicate(&format!("tank/data/{child}"), &format!("usb/data/{child}"));
}

fn is_lost(reading: &Reading, item: &str) -> bool {
    let Gone::Removed { except } = &reading.gone else {
        return true;
    };
    reading
        .items
        .get(item)
        .map_or(except.contains(item), |item| item.count == Some(0))
}

#[test]
fn a_dataset_with_data_and_without_snapshots_or_a_copy_is_an_item() {
    let kernel = two_children(3);
    for (dataset, files) in [
        ("", 6),
        ("/new", 1),
        ("/empty", 0),
        ("/cache", 9),
        ("/docker", 9),
    ] {
        kernel.fill(&format!("tank/data{dataset}"), files);
    }
    kernel.set("tank/data/cache", |one| {
        one.backup = Some("none".to_owned())
    });
    for (config, expected) in [
        (
            "{dataset: tank/data, recursive: true, exclude: [tank/data/docker]}",
            ["a daily", "b daily", "new"],
        ),
        (
            "{dataset: tank/data, recursive: true, exclude: [tank/data/docker], series: '*'}",
            ["a", "b", "new"],
        ),
        (
            "{dataset: usb/data, replica-of: tank/data, recursive: true, exclude: [usb/data/docker]}",
            ["a", "b", "new"],
        ),
    ] {
        let reading = Stage::new(&kernel, config).read(NOON);
        assert_eq!(Vec::from_iter(reading.items.keys()), expected, "{config}");
        assert_eq!(
            (
                reading.items["new"].backups.len(),
                reading.items["new"].is_extra
            ),
            (0, false)
        );
    }
    kernel.snapshot("tank/data/new", "autosnap_2026-12-18_11:00:00_hourly", 1);
    let reading = Stage::new(&kernel, ALL).read(NOON);
    assert!(reading.replaced.contains("new") && !reading.items.contains_key("new"));
}

#[test]
fn a_missing_original_is_an_error_and_its_copy_is_still_expected() {
    let kernel = two_children(480);
    let mut stage = Stage::new(&kernel, COPY);
    stage.read(NOON);
    kernel.rename("tank/data", Some("tank/files"));
    let typos = ["tank/dta", "tnak/data"]
        .map(|name| Stage::new(&kernel, &COPY.replace("tank/data", name)).read(NOON));
    kernel.snapshot("usb/data/a", "made-on-the-copy", 1);
    for reading in typos.into_iter().chain([stage.read(NOON + 600)]) {
        assert_eq!(
            summary(&reading),
            [("a", 1, Some(480), None), ("b", 1, Some(480), None)]
        );
        assert!(
            reading
                .items
                .values()
                .all(|item| !item.is_extra && item.schedule.is_none())
        );
        let (kind, why) = reading.left_out.unwrap();
        assert!(
            kind != FailureKind::Absent && why.contains("correct `replica-of`"),
            "{why}"
        );
    }
}

#[test]
fn a_dataset_or_a_series_that_was_given_up_is_not_lost() {
    let kernel = two_children(3);
    kernel.snapshot("tank/data/b", "autosnap_2026-12-18_10:00:00_hourly", 2);
    let (mut all, mut copy) = (Stage::new(&kernel, ALL), Stage::new(&kernel, COPY));
    assert_eq!(
        (all.read(NOON).items.len(), copy.read(NOON).items.len()),
        (3, 2)
    );
    kernel.rename("tank/data/a", Some("tank/data/c"));
    kernel.destroy("tank/data/b", "hourly");
    let reading = all.read(NOON + 600);
    assert_eq!(Vec::from_iter(reading.items.keys()), ["b daily", "c daily"]);
    assert!(!is_lost(&reading, "a daily") && !is_lost(&reading, "b hourly"));
    assert!(copy.read(NOON + 600).items["a"].is_extra);
    kernel.rename("usb/data/a", None);
    assert!(!is_lost(&copy.read(NOON + 1200), "a"));
}

#[test]
fn snapshots_and_copies_of_a_dataset_that_exists_are_lost() {
    let kernel = two_children(3);
    kernel.rename("usb/data/a", None);
    assert!(is_lost(&Stage::new(&kernel, COPY).read(NOON), "a"));
    kernel.destroy("tank/data/b", "daily");
    for files in [1, 0] {
        kernel.fill("tank/data/b", files);
        assert!(
            is_lost(&Stage::new(&kernel, ALL).read(NOON), "b daily"),
            "{files} files"
        );
    }
    assert_eq!(
        Stage::new(&kernel, COPY).read(NOON).items["b"].count,
        Some(1),
        "the copy still has its snapshot"
    );
}

#[test]
fn an_item_says_which_dataset_it_holds_and_where() {
    let kernel = two_children(3);
    for (config, item, storage) in [
        (ALL, "a daily", Storage::WithOriginal),
        (COPY, "a", Storage::Pool("usb".into())),
    ] {
        let item = &Stage::new(&kernel, config).read(NOON).items[item];
        let [content] = &item.contents[..] else {
            panic!("{item:?}")
        };
        assert_eq!(
            (&content.held, &content.storage),
            (&Held::Dataset("tank/data/a".into()), &storage)
        );
        assert_eq!(
            (
                content.time.as_second(),
                content.is_current,
                item.sizes_vary
            ),
            (NOON - 3 * HOUR, true, true)
        );
    }
}

#[test]
fn a_child_is_left_behind_if_a_run_has_passed_over_it() {
    let current =
        |reading: Reading| ["a", "b"].map(|child| reading.items[child].contents[0].is_current);
    let kernel = two_children(30);
    let mut stage = Stage::new(&kernel, COPY);
    kernel.snapshot("tank/data/b", "autosnap_2026-12-18_06:00:00_hourly", 6);
    assert_eq!(
        current(stage.read(NOON - HOUR)),
        [true, true],
        "nothing was sent"
    );
    send(&kernel, "a", "autosnap_2026-12-18_12:00:00_hourly", 0);
    assert_eq!(
        current(stage.read(NOON + 60)),
        [true, true],
        "the run may still come to it"
    );
    assert_eq!(current(stage.read(NOON + HOUR)), [true, false]);
    assert_eq!(
        current(Stage::new(&kernel, COPY).read(NOON + HOUR)),
        [true, false],
        "after a restart"
    );

    // It has had no snapshot since. That is a gap only if the replication makes them, and there is
    // new data.
    for (name, written, expected) in [
        ("weekly", 9, true),
        ("syncoid_2026-12-17", 0, true),
        ("syncoid_2026-12-17", 9, false),
    ] {
        let kernel = two_children(50);
        send(&kernel, "b", name, 30);
        send(&kernel, "a", name, 6);
        kernel.set("tank/data/b", |one| one.written = Some(written));
        assert_eq!(
            current(Stage::new(&kernel, COPY).read(NOON)),
            [true, expected],
            "{name} {written}"
        );
    }
}
