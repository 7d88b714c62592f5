use gjallarhorn_host::testing::put;

use super::*;
use crate::tools::zfs::tests::fake::{Fake, NOON};

fn at_noon(lister: &mut Lister) -> Listed {
    lister
        .read_at(Timestamp::from_second(NOON).unwrap())
        .unwrap()
}

/// The names of the datasets of which something is true.
fn those(kernel: &Fake, is: impl Fn(&Dataset) -> bool) -> Vec<String> {
    let listed = at_noon(&mut Lister::new(Ok(kernel.datasets())));
    listed
        .datasets
        .into_iter()
        .filter(is)
        .map(|dataset| dataset.name)
        .collect()
}

fn mount_at(kernel: &Fake, dataset: &str, point: &str) {
    kernel.set(dataset, |one| {
        one.mount_point = Some((point.to_owned(), dataset.to_owned()))
    });
}

fn hourly(kernel: &Fake, dataset: &str, hours_ago: std::ops::Range<i64>) {
    hours_ago.rev().for_each(|hours| {
        kernel.snapshot(
            dataset,
            &format!("autosnap_2026-12-18_{hours}_hourly"),
            hours,
        )
    });
}

#[test]
fn one_small_file_is_data_and_mount_points_are_not() {
    let kernel = Fake::new(&[
        "tank/empty",
        "tank/parent/a",
        "tank/parent/b",
        "tank/deep",
        "tank/mixed/a",
        "usb",
    ]);
    mount_at(&kernel, "tank/deep", "/tank/parent/x/y");
    for (dataset, files) in [
        ("tank", 5),
        ("tank/parent", 4),
        ("tank/mixed", 2),
        ("tank/small", 1),
        ("tank/large", 9000),
    ] {
        kernel.fill(dataset, files);
    }
    for (volume, blocks) in [("tank/new-disk", 0), ("tank/disk", 1000)] {
        kernel.fill(volume, blocks);
        kernel.set(volume, |one| one.is_volume = true);
    }
    assert_eq!(
        those(&kernel, |one| one.has_data),
        ["tank/disk", "tank/large", "tank/mixed", "tank/small"]
    );
    assert!(
        !kernel
            .questions()
            .contains(&"Objects of tank/large".to_owned())
    );
}

#[test]
fn mount_points_are_those_of_the_host() {
    let kernel = Fake::new(&["tank", "tank/home", "tank/old", "tank/unmounted", "usb"]);
    mount_at(&kernel, "tank/home", "/home");
    mount_at(&kernel, "tank/old", "legacy");
    for (objset, dataset) in (10..).zip(["tank/home", "tank/old"]) {
        kernel.set(dataset, |one| one.objset = Some(objset));
        put(
            kernel.root(),
            &format!("proc/spl/kstat/zfs/tank/objset-{objset:#x}"),
            "",
        )
        .unwrap();
    }
    put(kernel.root(), "etc/fstab", "tank/old /root zfs defaults\n").unwrap();
    // Neither `/home` nor `/root` is seen. `tank` is mounted twice, and `usb` was imported with
    // `-R /mnt`.
    let line = |dataset: &str, point: &str| format!("1 1 0:1 / {point} rw - zfs {dataset} rw\n");
    let mounts = |root: &str| {
        [("tank", "/srv"), ("tank", "/tank"), ("usb", "/mnt/usb")]
            .map(|(name, point)| line(name, &format!("{root}{point}")))
    };
    let own = mounts(kernel.root().to_str().unwrap()).concat()
        + &line("tank/unmounted", "/of-the-container");
    for (process, text) in [("self", own), ("1", mounts("").concat())] {
        put(kernel.root(), &format!("proc/{process}/mountinfo"), &text).unwrap();
        let listed = at_noon(&mut Lister::new(Ok(kernel.datasets())));
        let points: Vec<_> = listed
            .datasets
            .iter()
            .map(|dataset| dataset.mount_point.as_deref())
            .collect();
        assert_eq!(
            points,
            [
                Some("/tank"),
                Some("/home"),
                Some("/root"),
                None,
                Some("/mnt/usb")
            ],
            "{process}"
        );
    }
}

#[test]
fn the_property_layers_and_swap_are_scratch() {
    let layer = format!("tank/docker/{}-init", "0f".repeat(32));
    let legacy = [
        layer.as_str(),
        "tank/containerd/17",
        "tank/photos/2026",
        "tank/docker/pvc-0f",
    ];
    let kernel = Fake::new(&[
        "tank",
        "tank/cache",
        "tank/kept",
        "tank/swap",
        "tank/swap-files",
        "usb",
        "usb/swap",
    ]);
    for dataset in ["tank/docker", "tank/containerd", "tank/photos"]
        .iter()
        .chain(&legacy)
    {
        kernel.fill(dataset, 1);
    }
    legacy
        .iter()
        .for_each(|dataset| mount_at(&kernel, dataset, "legacy"));
    kernel.set("tank/cache", |one| one.backup = Some("Off".to_owned()));
    kernel.set("tank/kept", |one| one.backup = Some("yes".to_owned()));
    kernel.set("tank/swap", |one| one.is_volume = true);
    assert_eq!(
        those(&kernel, |one| one.usage == Usage::Scratch),
        ["tank/cache", "tank/containerd/17", &layer, "tank/swap"]
    );
}

#[test]
fn a_copy_is_told_from_a_dataset_that_was_moved_here() {
    let kernel = Fake::new(&[
        "tank",
        "tank/data",
        "tank/single",
        "usb",
        "odin/now",
        "odin/long-ago",
        "odin/today",
        "odin/last-week",
        "odin/weekly",
    ]);
    hourly(&kernel, "tank/data", 2..6);
    hourly(&kernel, "tank/single", 2..3);
    hourly(&kernel, "odin/today", 2..6);
    hourly(&kernel, "odin/last-week", 150..154);
    hourly(&kernel, "odin/weekly", 150..154);
    hourly(&kernel, "odin/now", 2..6);
    hourly(&kernel, "odin/long-ago", 2000..2004);
    for (original, copy) in [
        ("tank/data", "usb/data"),
        ("tank/single", "usb/single"),
        ("odin/now", "usb/from-odin"),
        ("odin/now", "usb/in-use"),
        ("odin/long-ago", "usb/archive"),
        ("odin/today", "usb/sent-once"),
        ("odin/last-week", "usb/sent-twice"),
        ("odin/weekly", "usb/weekly"),
    ] {
        kernel.replicate(original, copy);
    }
    for (copy, hours_ago) in [
        ("usb/from-odin", 24),
        ("usb/in-use", 24),
        ("usb/archive", 9000),
        ("usb/sent-twice", 152),
        ("usb/weekly", 320),
    ] {
        kernel.set(copy, |one| {
            one.creation = Some(NOON.unsigned_abs() - hours_ago * 3600)
        });
    }
    kernel.set("usb/in-use", |one| one.written = Some(5_000_000));
    assert_eq!(
        those(&kernel, |one| one.usage == Usage::Received),
        ["usb/data", "usb/from-odin", "usb/single", "usb/weekly"]
    );
}

#[test]
fn only_a_recent_snapshot_or_bookmark_is_a_sign_of_replication() {
    let kernel = Fake::new(&[
        "tank",
        "tank/bookmark",
        "tank/moved",
        "tank/old-bookmark",
        "tank/sent",
        "usb",
    ]);
    kernel.snapshot(
        "tank/moved",
        "syncoid_odin_2025-12-18:10:00:00-GMT01:00",
        8760,
    );
    kernel.snapshot("tank/sent", "syncoid_odin_2026-12-18:10:00:00-GMT01:00", 3);
    for (dataset, hours_ago) in [("tank/bookmark", 5), ("tank/old-bookmark", 8760)] {
        hourly(&kernel, dataset, 1..3);
        kernel.bookmark(dataset, hours_ago);
    }
    assert_eq!(
        those(&kernel, |one| one.is_sent),
        ["tank/bookmark", "tank/sent"]
    );
    assert_eq!(those(&kernel, |one| !one.has_snapshots), ["tank", "usb"]);
}

#[test]
fn a_pool_that_cannot_be_read_is_named_and_not_asked() {
    let kernel = Fake::new(&["tank", "usb", "usb/data"]);
    kernel.set_state("usb", "SUSPENDED");
    let listed = at_noon(&mut Lister::new(Ok(kernel.datasets())));
    assert_eq!(listed.datasets.len(), 1);
    assert_eq!(
        Vec::from_iter(
            listed
                .unreadable
                .iter()
                .map(|(pool, why)| (&**pool, why.kind))
        ),
        [("usb", FailureKind::Refused)]
    );
    assert!(
        kernel
            .questions()
            .iter()
            .all(|question| !question.contains("usb"))
    );
}

#[test]
fn five_hundred_datasets_that_have_not_changed_are_one_question_each() {
    let kernel = Fake::new(&["tank", "usb"]);
    for name in (0..500).map(|number| format!("tank/{number}")) {
        kernel.fill(&name, 1);
        hourly(&kernel, &name, 1..11);
    }
    let mut lister = Lister::new(Ok(kernel.datasets()));
    assert_eq!(at_noon(&mut lister).datasets.len(), 502);
    // Properties, snapshots, bookmarks and objects.
    assert_eq!(kernel.questions().len(), 4 * 500 + 7);
    kernel.forget_questions();
    at_noon(&mut lister);
    assert_eq!(kernel.questions().len(), 502 + 1);
}
