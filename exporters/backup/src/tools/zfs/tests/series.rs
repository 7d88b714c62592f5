//! Snapshots that are made by a schedule.

use super::*;

/// What sanoid keeps of a dataset, two hours after its last run.
fn sanoid(kernel: &Fake, dataset: &str) {
    kernel.snapshot(dataset, "autosnap_2026-12-01_00:00:01_monthly", 420);
    kernel.snapshot(dataset, "autosnap_2026-12-18_00:00:01_daily", 12);
    for hour in ["08", "09", "10"] {
        kernel.snapshot(
            dataset,
            &format!("autosnap_2026-12-18_{hour}:00:01_hourly"),
            12 - hour.parse::<i64>().unwrap(),
        );
    }
}

#[test]
fn each_series_is_an_item_with_the_schedule_of_its_name() {
    let kernel = Fake::new(&[
        "tank",
        "tank/data",
        "tank/data/photos",
        "tank/data/docker",
        "tank/data/docker/layer",
    ]);
    sanoid(&kernel, "tank/data");
    sanoid(&kernel, "tank/data/photos");
    kernel.snapshot("tank/data", "before-upgrade", 30);
    kernel.snapshot("tank/data/docker/layer", "123456789", 3);
    kernel.set("tank/data/docker/layer", |layer| {
        layer.backup = Some("none".to_owned())
    });
    let mut stage = Stage::new(&kernel, "{dataset: tank/data, recursive: true}");
    let reading = stage.read(NOON);
    assert_eq!(
        summary(&reading),
        [
            ("daily", 1, Some(12), Some(24)),
            ("hourly", 3, Some(2), Some(1)),
            ("monthly", 1, Some(420), Some(744)),
            ("other", 2, Some(3), None),
            ("photos daily", 1, Some(12), Some(24)),
            ("photos hourly", 3, Some(2), Some(1)),
            ("photos monthly", 1, Some(420), Some(744)),
        ]
    );
    assert_eq!(
        (reading.free_bytes, reading.stale_locks),
        (Some(5000), Some(0))
    );
    assert!(
        reading.items["other"]
            .backups
            .iter()
            .all(|backup| backup.size.is_none())
    );
    let newest = reading.items["hourly"].backups.last().unwrap();
    assert_eq!(
        (newest.size, reading.items["hourly"].backups[0].size),
        (Some(1000), None)
    );

    let config =
        "{dataset: tank/data, recursive: true, exclude: [tank/data/docker, tank/data/photos]}";
    assert_eq!(summary(&Stage::new(&kernel, config).read(NOON)).len(), 4);
}

#[test]
fn what_has_not_changed_is_not_read_again() {
    let kernel = Fake::new(&["tank/data"]);
    sanoid(&kernel, "tank/data");
    let mut stage = Stage::new(&kernel, "dataset: tank/data");
    let before = stage.read(NOON);
    assert_eq!(stage.questions(NOON + 600), ["tank/data"]);
    assert_eq!(stage.read(NOON + 600), before);
    kernel.snapshot("tank/data", "autosnap_2026-12-18_11:00:01_hourly", 1);
    let new = "tank/data@autosnap_2026-12-18_11:00:01_hourly";
    assert_eq!(
        stage.questions(NOON + 1200),
        ["tank/data", "Snapshots of tank/data", new]
    );
}

#[test]
fn a_change_in_the_second_of_the_reading_is_not_missed() {
    let kernel = Fake::new(&["tank/data"]);
    kernel.snapshot("tank/data", "auto-2026-12-18_12-00", 0);
    let mut stage = Stage::new(&kernel, "dataset: tank/data");
    stage.read(NOON);
    kernel.snapshot("tank/data", "auto-2026-12-18_12-00-again", 0);
    assert_eq!(
        summary(&stage.read(NOON + 600)),
        [("auto", 2, Some(0), None)]
    );
}

#[test]
fn a_kernel_that_does_not_tell_changes_is_asked_for_the_list_every_half_hour() {
    let kernel = Fake::new(&["tank/data"]);
    sanoid(&kernel, "tank/data");
    kernel.hide_changes("tank/data");
    let mut stage = Stage::new(&kernel, "dataset: tank/data");
    stage.read(NOON);
    assert_eq!(stage.questions(NOON + 1799), ["tank/data"]);
    assert_eq!(
        stage.questions(NOON + 1800),
        ["tank/data", "Snapshots of tank/data"]
    );
}

#[test]
fn fifty_thousand_snapshots_are_three_items_and_few_questions() {
    let kernel = Fake::new(&["tank/data"]);
    for number in 0..50_000 {
        let pace = ["frequently", "hourly", "daily"][number % 3];
        kernel.snapshot(
            "tank/data",
            &format!("autosnap_2026-12-18_{number}_{pace}"),
            50_000 - number as i64,
        );
    }
    let mut stage = Stage::new(&kernel, "dataset: tank/data");
    let questions = stage.questions(NOON);
    assert_eq!(
        questions
            .iter()
            .filter(|question| question.starts_with("Snapshots"))
            .count(),
        50
    );
    // The dataset, and the newest and the oldest snapshot of each series.
    assert_eq!(questions.len(), 50 + 1 + 2 * 3);
    let reading = stage.read(NOON);
    assert_eq!(reading.items["hourly"].count, Some(16_667));
    assert!(reading.items.values().all(|item| item.backups.len() == 2));
}

#[test]
fn people_can_name_their_own_snapshots() {
    let kernel = Fake::new(&["tank/data"]);
    sanoid(&kernel, "tank/data");
    for week in 0..4 {
        kernel.snapshot("tank/data", &format!("offsite-{week}"), (3 - week) * 168);
    }
    // Without a schedule in the configuration, the next one is expected after the longest time
    // between two.
    let reading = Stage::new(&kernel, "{dataset: tank/data, series: offsite-*}").read(NOON);
    assert_eq!(summary(&reading), [("", 4, Some(0), Some(168))]);
    let hourly = Stage::new(&kernel, "{dataset: tank/data, series: '*_hourly'}").read(NOON);
    assert_eq!(summary(&hourly), [("", 3, Some(2), None)]);
}

#[test]
fn a_dataset_that_nothing_takes_snapshots_of_has_none() {
    let kernel = Fake::new(&["tank/data"]);
    kernel.snapshot("tank/data", "before-upgrade", 30);
    let reading = Stage::new(&kernel, "dataset: tank/data").read(NOON);
    assert_eq!(
        summary(&reading),
        [("", 0, None, None), ("other", 1, Some(30), None)]
    );
}

#[test]
fn what_cannot_be_read_is_a_failure_and_no_empty_list() {
    let kernel = Fake::new(&["tank/data"]);
    sanoid(&kernel, "tank/data");
    let failure = |config: &str| {
        Stage::new(&kernel, config)
            .reader
            .read(Timestamp::UNIX_EPOCH, &Wanted::default)
            .unwrap_err()
    };
    assert_eq!(
        failure("dataset: tank/dat").to_string(),
        "find the dataset tank/dat: absent"
    );
    assert_eq!(
        failure("dataset: backup/data").kind,
        FailureKind::Absent,
        "a pool that is not imported"
    );
    kernel.set_state("tank", "SUSPENDED");
    assert_eq!(failure("dataset: tank/data").kind, FailureKind::Refused);
}
