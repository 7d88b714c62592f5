//! When the next snapshot is expected.

use super::*;

/// The hours from one snapshot of zrepl to the next that are learned from snapshots so many hours
/// before noon on a Friday.
fn learned(hours_ago: &[i64]) -> Option<u64> {
    let kernel = Fake::new(&["tank/data"]);
    hours_ago.iter().for_each(|hours| {
        kernel.snapshot(
            "tank/data",
            &format!("zrepl_20261218_000000_{hours}"),
            *hours,
        )
    });
    summary(&Stage::new(&kernel, "dataset: tank/data").read(NOON))[0].3
}

#[test]
fn an_outage_is_not_learned() {
    assert_eq!(learned(&[481, 1]), None);
    assert_eq!(learned(&[486, 485, 484, 483, 3, 2, 1]), None);
    assert_eq!(
        learned(&[970, 969, 489, 488, 487, 486, 6, 5]),
        None,
        "two outages"
    );
    assert_eq!(
        learned(&[75, 74, 73, 3, 2, 1]),
        None,
        "from Tuesday to Friday"
    );
    assert_eq!(
        learned(&[1344, 1176, 1008, 336, 168, 0]),
        Some(168),
        "weekly, with an outage"
    );
    assert_eq!(
        learned(&[216, 192, 168, 96, 72, 48, 24, 0]),
        Some(72),
        "from Monday to Friday"
    );
}

#[test]
fn snapshots_of_syncoid_are_expected_where_there_are_no_others() {
    let kernel = Fake::new(&["tank/data", "tank/data/child"]);
    for dataset in ["tank/data", "tank/data/child"] {
        kernel.snapshot(dataset, "syncoid_odin_2026-11-28:12:00:00-GMT00:00", 480);
    }
    kernel.snapshot("tank/data", "autosnap_2026-12-18_11:00:00_hourly", 1);
    let reading = Stage::new(&kernel, "{dataset: tank/data, recursive: true}").read(NOON);
    let expected = [
        ("child syncoid", 1, Some(480), None),
        ("hourly", 1, Some(1), Some(1)),
        ("other", 1, Some(480), None),
    ];
    assert_eq!(summary(&reading), expected);
    assert_eq!(reading.items["child syncoid"].schedule, None, "the default");
}

#[test]
fn received_snapshots_may_wait_for_the_next_replication() {
    let hours = |kernel: &Fake, dataset: &str| {
        let reading = Stage::new(kernel, &format!("dataset: {dataset}")).read(NOON);
        Vec::from_iter(summary(&reading).iter().filter_map(|item| item.3))
    };
    let kernel = Fake::new(&["tank/data"]);
    kernel.snapshot("tank/data", "autosnap_2026-12-18_00:00:00_daily", 12);
    (5..8).rev().for_each(|ago| {
        kernel.snapshot(
            "tank/data",
            &format!("autosnap_2026-12-18_{ago}_hourly"),
            ago,
        )
    });
    kernel.replicate("tank/data", "usb/data");
    assert_eq!(
        [hours(&kernel, "tank/data"), hours(&kernel, "usb/data")],
        [[24, 1], [48, 25]]
    );

    // It was moved here, and has its own snapshots now.
    (-4..4).rev().for_each(|ago| {
        kernel.snapshot(
            "usb/data",
            &format!("autosnap_2026-12-18_{ago}_hourly"),
            ago,
        )
    });
    assert_eq!(hours(&kernel, "usb/data"), [24, 1]);
    kernel.set("usb/data", |one| one.is_read_only = true);
    assert_eq!(hours(&kernel, "usb/data"), [48, 25]);
}
