//! Datasets that could be used before a boot.

use super::*;

const UNUSABLE: &str = "zfs_dataset_unusable";
const CLAIM: &str = "tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9";

fn key(is_loaded: bool) -> impl Fn(&mut Properties) {
    move |one| {
        one.key = Some(Key {
            is_loaded,
            root: Some("tank/safe".into()),
        })
    }
}

/// A host whose `tank/data` was mounted, and is not after a reboot.
fn rebooted() -> Host {
    let host = Host::new();
    host.create("tank/data", |_| ());
    assert_eq!(named(&listed(&host.start("{}"), 0), UNUSABLE), [""; 0]);
    host.boot("second");
    host.mount("tank/data", false);
    host
}

#[test]
fn what_was_usable_is_missed_and_what_never_was_is_not() {
    let host = Host::new();
    let legacy = |one: &mut Properties| one.mount_point = Some(("legacy".into(), String::new()));
    host.create("tank/safe", key(true));
    host.create("tank/safe/disk", |one| {
        (one.is_volume, one.key) = (
            true,
            Some(Key {
                is_loaded: true,
                root: None,
            }),
        )
    });
    host.create("tank/in-fstab", legacy);
    host.create(CLAIM, legacy);
    host.create("tank/boot-environment", |one| one.is_left_unmounted = true);
    host.create("tank/raw-copy", key(false));
    host.create("tank/copy", |_| ());
    ["tank/safe/disk", "tank/raw-copy", "tank/copy"]
        .iter()
        .for_each(|name| host.mount(name, false));
    let page = listed(&host.start("{}"), 0);
    assert_eq!(
        samples(&page, "zfs_pool_unusable_datasets"),
        ["reason=\"locked\"} 0", "reason=\"unmounted\"} 0"]
    );

    host.boot("second");
    ["tank/safe", "tank/safe/disk"]
        .iter()
        .for_each(|name| host.change(name, key(false)));
    ["tank/safe", "tank/in-fstab", CLAIM, "tank/boot-environment"]
        .iter()
        .for_each(|name| host.mount(name, false));
    let stage = host.start("{}");
    let page = listed(&stage, 0);
    let expected = [
        r#"dataset="tank/safe",reason="locked",encryption_root="tank/safe"} 1"#,
        r#"dataset="tank/safe/disk",reason="locked",encryption_root="tank/safe"} 1"#,
        r#"dataset="tank/in-fstab",reason="unmounted",encryption_root=""} 1"#,
    ];
    assert_eq!(samples(&page, UNUSABLE), expected);
    assert_eq!(
        samples(&page, "zfs_pool_unusable_datasets"),
        ["reason=\"locked\"} 2", "reason=\"unmounted\"} 1"]
    );
    assert!(
        explained(&stage, 0).contains("  unusable    tank/in-fstab: not mounted since the boot\n")
    );

    ["tank/safe", "tank/safe/disk"]
        .iter()
        .for_each(|name| host.change(name, key(true)));
    assert_eq!(
        named(&listed(&stage, 120), UNUSABLE),
        ["tank/in-fstab", "tank/safe"],
        "a key alone mounts nothing"
    );
}

#[test]
fn it_is_missed_over_restarts_reboots_and_a_new_name_until_it_is_mounted() {
    let host = rebooted();
    let stage = host.start("{}");
    for seconds in [0, 86_400] {
        assert_eq!(named(&listed(&stage, seconds), UNUSABLE), ["tank/data"]);
    }
    assert_eq!(
        named(&listed(&host.start("{}"), 0), UNUSABLE),
        ["tank/data"]
    );
    host.boot("third");
    let properties = lock(&host.kernel.0).datasets.remove("tank/data").unwrap();
    lock(&host.kernel.0)
        .datasets
        .insert("tank/files".into(), properties);
    let stage = host.start("{}");
    assert_eq!(named(&listed(&stage, 0), UNUSABLE), ["tank/files"]);
    for (seconds, is_mounted) in [(120, true), (240, false)] {
        host.mount("tank/files", is_mounted);
        assert_eq!(named(&listed(&stage, seconds), UNUSABLE), [""; 0]);
    }
}

#[test]
fn its_properties_or_a_filter_say_that_it_is_meant_to_stay_closed() {
    let changes: [fn(&mut Properties); 3] = [
        |one| one.is_left_unmounted = true,
        |one| one.mount_point = Some(("none".into(), "tank".into())),
        // Another dataset has its name now.
        |one| one.guid = Some(99),
    ];
    for change in changes {
        let host = rebooted();
        host.change("tank/data", change);
        assert_eq!(named(&listed(&host.start("{}"), 0), UNUSABLE), [""; 0]);
    }
    assert_eq!(
        named(
            &listed(&rebooted().start("{exclude: [tank/data]}"), 0),
            UNUSABLE
        ),
        [""; 0]
    );
}

#[test]
fn what_a_shutdown_closes_is_missed_and_what_a_person_closed_is_not() {
    for is_exported in [false, true] {
        for (closed_for, expected) in [(480, &["tank/data"][..]), (600, &[])] {
            let host = Host::new();
            host.create("tank/data", |_| ());
            let stage = host.start("{}");
            listed(&stage, 0);
            host.mount("tank/data", false);
            if is_exported {
                fs::remove_file(host.kstat("tank/state")).unwrap();
            }
            for seconds in [120, 120 + closed_for] {
                assert_eq!(named(&listed(&stage, seconds), UNUSABLE), [""; 0]);
            }
            host.boot("second");
            host.import("tank");
            assert_eq!(
                named(&listed(&host.start("{}"), 0), UNUSABLE),
                expected,
                "{is_exported} {closed_for}"
            );
        }
    }
}

#[test]
fn a_pool_that_is_imported_long_after_the_boot_is_still_checked() {
    let host = rebooted();
    fs::remove_file(host.kstat("tank/state")).unwrap();
    let stage = host.start("{}");
    for seconds in [0, 86_400] {
        assert_eq!(
            samples(&listed(&stage, seconds), "zfs_pool_unusable_datasets"),
            [""; 0]
        );
    }
    host.import("tank");
    assert_eq!(named(&listed(&stage, 86_520), UNUSABLE), ["tank/data"]);
}

#[test]
fn without_a_boot_id_nothing_is_called_usable() {
    let host = rebooted();
    host.boot("");
    assert_eq!(
        samples(&listed(&host.start("{}"), 0), "zfs_pool_unusable_datasets"),
        [""; 0]
    );
}
