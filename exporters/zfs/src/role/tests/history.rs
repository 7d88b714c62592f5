//! The history of the pools over a restart.

use super::*;

const SCRUBBED: &str = "zfs_pool_last_scrub_completed_timestamp_seconds{pool=\"tank\"}";

#[test]
fn the_last_scrub_is_kept_over_a_resilver_and_a_restart() {
    let stage = Stage::recorded("2.3.9/scrub-finished");
    stage.round(at(0)).unwrap();
    let page = stage.page(at(0));
    let scrubbed = value(&page, SCRUBBED).unwrap().to_owned();
    // The same pool later, when the kernel only knows the resilver.
    let stage = Stage::restarted(
        &fixture("2.3.9/spare-resilvered"),
        &Config::default(),
        stage.state,
    );
    assert_eq!(
        value(&stage.page(at(10)), SCRUBBED),
        Some(scrubbed.as_str()),
        "before the first report"
    );
    stage.round(at(10)).unwrap();
    let page = stage.page(at(10));
    assert_eq!(value(&page, SCRUBBED), Some(scrubbed.as_str()));
    assert!(
        value(
            &page,
            "zfs_pool_last_resilver_completed_timestamp_seconds{pool=\"tank\"}"
        )
        .is_some()
    );
}

#[test]
fn a_pool_that_was_seen_is_expected_after_a_restart() {
    let stage = Stage::recorded("2.3.9/healthy");
    stage.round(at(0)).unwrap();
    let root = machine(&[]);
    let stage = Stage::restarted(root.path(), &Config::default(), stage.state);
    let page = stage.page(at(10));
    assert_eq!(value(&page, "zfs_pool_expected{pool=\"tank\"}"), Some("1"));
    assert_eq!(value(&page, "zfs_pool_imported{pool=\"tank\"}"), Some("0"));
    assert_eq!(value(&page, SCRUBBED), None, "an absent pool has no scrub");
}

#[test]
fn a_pool_in_forget_is_not_expected_although_it_is_present() {
    let stage = Stage::recorded("2.3.9/healthy");
    stage.round(at(0)).unwrap();
    let forgets = Config {
        forget: vec!["tank".into()],
        ..Config::default()
    };
    let stage = Stage::restarted(&fixture("2.3.9/healthy"), &forgets, stage.state);
    stage.round(at(10)).unwrap();
    let page = stage.page(at(10));
    assert_eq!(value(&page, "zfs_pool_expected{pool=\"tank\"}"), None);
    assert_eq!(value(&page, "zfs_pool_healthy{pool=\"tank\"}"), Some("1"));
    assert!(value(&page, SCRUBBED).is_some());
    let stage = Stage::restarted(&fixture("2.3.9/healthy"), &Config::default(), stage.state);
    assert_eq!(
        value(&stage.page(at(20)), "zfs_pool_expected{pool=\"tank\"}"),
        None,
        "until it is seen again"
    );
}

#[test]
fn a_history_that_cannot_be_stored_is_still_shown() {
    let stage = Stage::recorded("2.3.9/healthy");
    // A folder where the file should be: fails for root too.
    fs::create_dir(stage.state.path().join("zfs.yaml")).unwrap();
    let stage = Stage::restarted(&fixture("2.3.9/healthy"), &Config::default(), stage.state);
    stage.round(at(0)).unwrap();
    assert!(value(&stage.page(at(0)), SCRUBBED).is_some());
}

#[test]
fn first_seen_does_not_change_with_later_rounds() {
    let stage = Stage::recorded("2.3.9/healthy");
    stage.round(at(0)).unwrap();
    stage.round(at(900)).unwrap();
    let seen = value(
        &stage.page(at(900)),
        "zfs_pool_first_seen_timestamp_seconds{pool=\"tank\"}",
    )
    .map(str::to_owned);
    assert_eq!(seen.as_deref(), Some("1800000000"));
}

/// A machine with a pool and the boot id `id`.
fn booted(id: &str) -> tempfile::TempDir {
    machine(&[
        ("proc/spl/kstat/zfs/tank/state", "ONLINE\n"),
        ("proc/sys/kernel/random/boot_id", id),
        ("sys/module/zfs/version", "2.3.9-1\n"),
    ])
}

const IMPORTED: &str = "zfs_pool_imported{pool=\"tank\"}";
const EXPECTED: &str = "zfs_pool_expected{pool=\"tank\"}";
const REMOVED: &str = "zfs_pool_removed_timestamp_seconds{pool=\"tank\"}";

#[test]
fn an_exported_pool_is_reported_as_removed_and_not_as_missing() {
    let root = booted("first");
    let stage = Stage::new(root.path(), &Config::default());
    let _ = stage.round(at(0));
    assert_eq!(value(&stage.page(at(1)), IMPORTED), Some("1"));
    fs::remove_dir_all(root.path().join("proc/spl/kstat/zfs/tank")).unwrap();
    assert_eq!(
        value(&stage.page(at(2)), IMPORTED),
        None,
        "it may have been exported"
    );
    stage.round(at(10)).unwrap();
    assert_eq!(
        stage.poll_interval(),
        Duration::from_secs(15),
        "until that is known"
    );
    stage.round(at(70)).unwrap();
    let page = stage.page(at(71));
    assert_eq!(
        [IMPORTED, EXPECTED, REMOVED].map(|one| value(&page, one)),
        [None, None, Some("1800000010")]
    );
    assert!(
        stage
            .role
            .explain(at(190))
            .contains("Pool tank was exported or destroyed 3 min ago.")
    );

    let stage = Stage::restarted(
        root.path(),
        &Config {
            expected: vec!["tank".into()],
            ..Config::default()
        },
        stage.state,
    );
    assert_eq!(
        value(&stage.page(at(100)), IMPORTED),
        Some("0"),
        "the configuration expects it"
    );
}

#[test]
fn a_pool_that_is_absent_since_the_boot_is_missing() {
    let root = booted("first");
    let stage = Stage::new(root.path(), &Config::default());
    let _ = stage.round(at(0));
    let root = booted("second");
    fs::remove_dir_all(root.path().join("proc/spl/kstat/zfs/tank")).unwrap();
    let stage = Stage::restarted(root.path(), &Config::default(), stage.state);
    for seconds in [100, 200, 9000] {
        stage.round(at(seconds)).unwrap();
        let page = stage.page(at(seconds));
        assert_eq!(
            [IMPORTED, EXPECTED, REMOVED].map(|one| value(&page, one)),
            [Some("0"), Some("1"), None]
        );
    }
}

const FIRST_SEEN: &str = "zfs_pool_first_seen_timestamp_seconds{pool=\"tank\"}";
const DAY: u64 = 86_400;

/// Imports the pool for a minute. Whether its export is told, and whether its scrubs are watched
/// afterwards.
fn visit(stage: &Stage, root: &Path, seconds: u64) -> [bool; 2] {
    let folder = root.join("proc/spl/kstat/zfs/tank");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("state"), "ONLINE\n").unwrap();
    let _ = stage.round(at(seconds));
    fs::remove_dir_all(folder).unwrap();
    [60, 130]
        .iter()
        .for_each(|later| stage.round(at(seconds + later)).unwrap());
    let page = stage.page(at(seconds + 130));
    assert_eq!(value(&page, IMPORTED), None);
    [REMOVED, FIRST_SEEN].map(|one| value(&page, one).is_some())
}

#[test]
fn only_the_first_export_of_a_pool_that_comes_and_goes_is_told() {
    let root = booted("first");
    let stage = Stage::new(root.path(), &Config::default());
    assert_eq!(
        [0, DAY].map(|time| visit(&stage, root.path(), time)),
        [[true, false], [false, true]]
    );
    let stage = Stage::restarted(root.path(), &Config::default(), stage.state);
    assert_eq!(visit(&stage, root.path(), 2 * DAY), [false, true]);
    assert_eq!(
        value(&stage.page(at(11 * DAY)), FIRST_SEEN),
        None,
        "it may have been destroyed"
    );
}

#[test]
fn a_removable_pool_is_never_missing_and_its_scrubs_are_watched() {
    let (root, config) = (
        booted("first"),
        Config {
            removable: vec!["tank".into()],
            ..Config::default()
        },
    );
    let stage = Stage::new(root.path(), &config);
    assert_eq!(visit(&stage, root.path(), 0), [false, true]);
    assert_eq!(
        [89, 91].map(|days| value(&stage.page(at(days * DAY)), FIRST_SEEN).is_some()),
        [true, false]
    );

    // It is unplugged while the machine is off.
    let stage = Stage::recorded("2.3.9/healthy");
    stage.round(at(0)).unwrap();
    let stage = Stage::restarted(root.path(), &config, stage.state);
    stage.round(at(10)).unwrap();
    let page = stage.page(at(10));
    assert_eq!(
        [IMPORTED, SCRUBBED].map(|one| value(&page, one).is_some()),
        [false, true]
    );
}

#[test]
fn the_name_of_an_import_on_trial_is_no_pool() {
    let root = machine(&[(
        "proc/spl/kstat/zfs/$import-ff3a3410059c4200-usb/state",
        "ONLINE\n",
    )]);
    let stage = Stage::new(root.path(), &Config::default());
    stage.round(at(0)).unwrap();
    assert!(!stage.page(at(0)).contains("$import"));
}

#[test]
fn an_import_that_fails_leaves_a_pool_missing_or_unknown() {
    // While the kernel tries, the state is that of the disks that it has found. It answers with an
    // error number in the end.
    let tries = [
        ("TRANSITIONING", Behaviour::Answers),
        ("DEGRADED", Behaviour::Errno(2)),
        ("ONLINE", Behaviour::Hangs),
    ];
    for ((state, behaviour), was_here) in tries.iter().flat_map(|one| [(one, true), (one, false)]) {
        let (first, root) = (booted("first"), booted("second"));
        let stage = Stage::new(first.path(), &Config::default());
        if was_here {
            let _ = stage.round(at(0));
        }
        let stage = Stage::restarted(root.path(), &Config::default(), stage.state);
        let folder = root.path().join("proc/spl/kstat/zfs/tank");
        fs::write(folder.join("state"), format!("{state}\n")).unwrap();
        fs::create_dir_all(root.path().join("dev/zfs")).unwrap();
        fs::write(
            root.path().join("dev/zfs/tank.pool_stats"),
            "errno=2 cookie=0\n",
        )
        .unwrap();
        stage.set_behaviour(behaviour.clone());
        let _ = stage.round(at(100));
        fs::remove_dir_all(folder).unwrap();
        for seconds in [104, 200, 9000] {
            stage.round(at(seconds)).unwrap();
            let page = stage.page(at(seconds));
            let wanted = if was_here {
                [Some("0"), Some("1"), None]
            } else {
                [None; 3]
            };
            assert_eq!(
                [IMPORTED, EXPECTED, REMOVED].map(|one| value(&page, one)),
                wanted,
                "{state} at {seconds}"
            );
        }
    }
}
