use super::super::{Findings, section};
use super::*;
use crate::config::Config;
use crate::tools::zfs::tests::fake::{Fake, NOON};

/// What is printed, without comments and in one line.
fn printed(kernel: &Fake) -> (String, String) {
    let findings = Shared::default();
    propose(
        &mut kernel.datasets(),
        Timestamp::from_second(NOON).unwrap(),
        &findings,
    );
    let text = section::text(
        std::mem::take::<Findings>(&mut lock(&findings)),
        &Config::default(),
    );
    let words = text
        .lines()
        .flat_map(|line| line.split('#').next().unwrap().split_whitespace());
    (Vec::from_iter(words.skip(2)).join(" "), text)
}

fn hourly(kernel: &Fake, dataset: &str) {
    (5..9).rev().for_each(|hours| {
        kernel.snapshot(
            dataset,
            &format!("autosnap_2026-12-18_{hours}_hourly"),
            hours,
        )
    });
}

#[test]
fn regular_snapshots_of_a_pool_are_one_target() {
    let kernel = Fake::new(&[
        "tank",
        "tank/data",
        "tank/data/photos",
        "tank/data/shop",
        "tank/scratch",
        "usb",
    ]);
    kernel.snapshot("tank/data/photos", "autosnap_2026-12-18_10:00:01_hourly", 2);
    kernel.snapshot("tank/data/shop", "autosnap_2026-12-18_00:00:01_daily", 12);
    kernel.snapshot("tank/scratch", "before-upgrade", 12);
    let (targets, text) = printed(&kernel);
    assert!(
        text.contains("ZFS snapshots (daily, hourly) of 2 datasets"),
        "{text}"
    );
    assert_eq!(targets, "data: zfs: dataset: tank/data recursive: true");
}

#[test]
fn a_copy_is_a_target_with_the_schedule_of_its_replication() {
    let kernel = Fake::new(&["tank", "tank/data", "tank/odin", "usb", "odin/a", "odin/b"]);
    ["tank", "tank/data", "odin/a", "odin/b"]
        .iter()
        .for_each(|dataset| hourly(&kernel, dataset));
    for (original, copy) in [
        ("tank/data", "usb/data"),
        ("odin/a", "tank/odin/a"),
        ("odin/b", "tank/odin/b"),
    ] {
        kernel.replicate(original, copy);
        kernel.set(copy, |one| {
            one.creation = Some(NOON.unsigned_abs() - 86_400)
        });
    }
    let expected = [
        r#"tank: zfs: dataset: tank recursive: true exclude: ["tank/odin"]"#,
        "tank-odin: zfs: dataset: tank/odin recursive: true every: 24h",
        "usb-data: zfs: dataset: usb/data recursive: true replica-of: tank/data every: 24h",
    ];
    assert_eq!(printed(&kernel).0, expected.join(" "));
}

#[test]
fn nothing_is_expected_of_a_dataset_that_was_moved_here() {
    let kernel = Fake::new(&["tank", "usb", "old/archive"]);
    hourly(&kernel, "old/archive");
    kernel.replicate("old/archive", "tank/archive");
    assert_eq!(printed(&kernel).0, "");
}
