//! What the role reports when the machine, the device or the child process fails.

use super::*;

#[test]
fn a_machine_without_zfs_only_has_zfs_up() {
    let root = machine(&[]);
    let stage = Stage::new(root.path(), &Config::default());
    stage.round(at(0)).unwrap();
    let page = stage.page(at(0));
    assert_eq!(
        page.lines()
            .filter(|line| !line.starts_with('#'))
            .collect::<Vec<_>>(),
        ["zfs_up 0"]
    );
    assert!(
        stage
            .role
            .explain(at(0))
            .contains("No ZFS module is loaded (absent)")
    );
}

#[test]
fn a_missing_pool_is_reported() {
    let root = machine(&[]);
    let stage = Stage::new(
        root.path(),
        &Config {
            expected: vec!["tank".into()],
            ..Config::default()
        },
    );
    let page = stage.page(at(0));
    assert_eq!(value(&page, "zfs_pool_imported{pool=\"tank\"}"), Some("0"));
    assert!(
        stage
            .role
            .explain(at(0))
            .contains("Pool tank is expected but missing")
    );
}

#[test]
fn the_samples_of_an_old_report_are_dropped() {
    let stage = Stage::recorded("2.3.9/healthy");
    stage.round(at(0)).unwrap();
    stage.set_behaviour(Behaviour::Fails(FailureKind::Lost));
    assert_eq!(stage.round(at(15)).unwrap_err().kind, FailureKind::Lost);
    assert_eq!(stage.state_of(POOL_STATS, "tank"), Some("lost"));
    let healthy = "zfs_pool_healthy{pool=\"tank\"}";
    assert_eq!(value(&stage.page(at(359)), healthy), Some("1"));
    let later = stage.page(at(360));
    assert_eq!(value(&later, healthy), None);
    assert_eq!(
        value(&later, "zfs_pool_state{pool=\"tank\",state=\"online\"}"),
        Some("1")
    );
}

#[test]
fn samples_are_kept_for_three_intervals() {
    let seldom = parse::<Config>("zfs", "interval: 10m\nstale-after: 5m").unwrap();
    let stage = Stage::new(&fixture("2.3.9/healthy"), &seldom);
    stage.round(at(0)).unwrap();
    let healthy = "zfs_pool_healthy{pool=\"tank\"}";
    assert_eq!(value(&stage.page(at(1799)), healthy), Some("1"));
    assert_eq!(value(&stage.page(at(1800)), healthy), None);
}

#[test]
fn a_request_that_hangs_blocks_all_reports_but_not_the_kernel_files() {
    let stage = Stage::recorded("2.3.9/suspended");
    stage.round(at(0)).unwrap();
    stage.set_behaviour(Behaviour::Hangs);
    assert_eq!(stage.round(at(15)).unwrap_err().kind, FailureKind::Timeout);
    assert_eq!(stage.round(at(30)).unwrap_err().kind, FailureKind::Blocked);
    for pool in ["tank", "usb"] {
        assert_eq!(stage.state_of(POOL_STATS, pool), Some("blocked"), "{pool}");
    }
    let page = stage.page(at(30));
    assert_eq!(
        value(&page, "zfs_pool_state{pool=\"usb\",state=\"suspended\"}"),
        Some("1")
    );
    assert_eq!(stage.state_of(KSTAT, "usb"), Some("ok"));
    assert!(stage.role.explain(at(30)).contains("has no answer yet"));
    stage.set_behaviour(Behaviour::Answers);
    stage.round(at(45)).unwrap();
    assert_eq!(stage.state_of(POOL_STATS, "usb"), Some("ok"));
}

/// The child process of an earlier start hangs and holds the lock.
#[test]
fn a_request_of_an_earlier_start_blocks_too() {
    let stage = Stage::recorded("2.3.9/healthy");
    stage.set_behaviour(Behaviour::Fails(FailureKind::Blocked));
    assert_eq!(stage.round(at(0)).unwrap_err().kind, FailureKind::Blocked);
    let rows = stage.role.results().health(at(0));
    let row = rows
        .iter()
        .find(|row| row.source == POOL_STATS && row.item == "tank")
        .unwrap();
    assert!(row.blocked_since.is_some());
}

#[test]
fn explain_gives_the_command_to_open_the_device() {
    let stage = Stage::recorded("2.3.9/healthy");
    stage.set_behaviour(Behaviour::Fails(FailureKind::Denied));
    assert_eq!(stage.round(at(0)).unwrap_err().kind, FailureKind::Denied);
    assert_eq!(stage.state_of(POOL_STATS, "tank"), Some("denied"));
    assert!(stage.role.explain(at(0)).contains("chmod 0666 /dev/zfs"));
    stage.set_behaviour(Behaviour::Errno(13));
    assert_eq!(stage.round(at(15)).unwrap_err().kind, FailureKind::Denied);
}

#[test]
fn a_truncated_report_is_shown_and_reported_as_malformed() {
    let stage = Stage::recorded("2.3.9/healthy");
    let whole = recorded(&fixture("2.3.9/healthy"), "tank", "pool_stats")
        .unwrap()
        .packed
        .len();
    stage.set_behaviour(Behaviour::Truncates(whole / 2));
    stage.round(at(0)).unwrap();
    assert_eq!(stage.state_of(POOL_STATS, "tank"), Some("malformed"));
    let page = stage.page(at(0));
    assert_eq!(
        value(&page, "zfs_pool_info{pool=\"tank\",guid=\"0\"}"),
        None
    );
    assert!(page.contains("zfs_pool_info{"));
    stage.set_behaviour(Behaviour::Truncates(7));
    assert_eq!(
        stage.round(at(15)).unwrap_err().kind,
        FailureKind::Malformed
    );
}

#[test]
fn pools_that_cannot_be_listed_are_not_missing() {
    let root = machine(&[("proc/spl/kstat/other", "")]);
    std::os::unix::fs::symlink("zfs", root.path().join("proc/spl/kstat/zfs")).unwrap();
    let stage = Stage::new(
        root.path(),
        &Config {
            expected: vec!["tank".into()],
            ..Config::default()
        },
    );
    let kind = |stage: &Stage| stage.stage.round(KSTAT, at(0)).unwrap_err().kind;
    assert_ne!(kind(&stage), FailureKind::Absent);
    assert_eq!(
        value(&stage.page(at(0)), "zfs_pool_imported{pool=\"tank\"}"),
        None,
        "it is unknown"
    );

    let none = Stage::new(tempfile::tempdir().unwrap().path(), &Config::default());
    assert_eq!(kind(&none), FailureKind::Absent);
}

/// A healthy machine after its first report. Tests may change its files.
pub(super) fn reported() -> (tempfile::TempDir, Stage) {
    let root = machine(&[("proc/spl/kstat/zfs/tank/state", "ONLINE\n")]);
    let report = "dev/zfs/tank.pool_stats";
    fs::create_dir_all(root.path().join("dev/zfs")).unwrap();
    fs::copy(
        fixture("2.3.9/healthy").join(report),
        root.path().join(report),
    )
    .unwrap();
    let stage = Stage::new(root.path(), &Config::default());
    stage.round(at(0)).unwrap();
    (root, stage)
}

#[test]
fn the_samples_of_a_report_are_dropped_when_the_state_changes() {
    let (root, stage) = reported();
    let left = "zfs_pool_redundancy_remaining{pool=\"tank\"}";
    assert_eq!(value(&stage.page(at(1)), left), Some("2"));

    fs::write(
        root.path().join("proc/spl/kstat/zfs/tank/state"),
        "DEGRADED\n",
    )
    .unwrap();
    let page = stage.page(at(2));
    assert_eq!(
        value(&page, "zfs_pool_state{pool=\"tank\",state=\"degraded\"}"),
        Some("1")
    );
    assert_eq!(
        value(&page, left),
        None,
        "the redundancy may have changed too"
    );
    stage.round(at(2)).unwrap();
    assert_eq!(value(&stage.page(at(3)), left), Some("2"), "the new report");

    fs::remove_file(root.path().join("proc/spl/kstat/zfs/tank/state")).unwrap();
    fs::create_dir(root.path().join("proc/spl/kstat/zfs/tank/state")).unwrap();
    assert_eq!(
        value(&stage.page(at(4)), left),
        Some("2"),
        "an unknown state is not a change"
    );
}

#[test]
fn an_exported_pool_has_no_samples() {
    let (root, stage) = reported();
    assert!(value(&stage.page(at(0)), "zfs_pool_healthy{pool=\"tank\"}").is_some());
    fs::remove_dir_all(root.path().join("proc/spl/kstat/zfs/tank")).unwrap();
    let page = stage.page(at(1));
    assert_eq!(value(&page, "zfs_pool_healthy{pool=\"tank\"}"), None);
    assert_eq!(value(&page, "zfs_pool_imported{pool=\"tank\"}"), Some("0"));
    assert_eq!(stage.state_of(POOL_STATS, "tank"), None);
    assert_eq!(stage.state_of(KSTAT, "tank"), None);
}

#[test]
fn an_unknown_state_is_shown() {
    let root = machine(&[
        ("proc/spl/kstat/zfs/a/state", "MELTING\n"),
        ("proc/spl/kstat/zfs/b/state", "ONLINE\n"),
    ]);
    let stage = Stage::new(root.path(), &Config::default());
    let page = stage.page(at(0));
    assert_eq!(
        value(&page, "zfs_pool_state{pool=\"a\",state=\"unknown\"}"),
        Some("1")
    );
    assert_eq!(
        value(&page, "zfs_pool_state{pool=\"b\",state=\"online\"}"),
        Some("1")
    );
    assert!(stage.role.explain(at(0)).contains("`MELTING`"));
}

#[test]
fn a_page_has_the_report_that_fits_its_state() {
    let (root, stage) = reported();
    let state =
        |word: &str| fs::write(root.path().join("proc/spl/kstat/zfs/tank/state"), word).unwrap();
    let left = || {
        value(
            &stage.page(at(1)),
            "zfs_pool_redundancy_remaining{pool=\"tank\"}",
        )
        .map(str::to_owned)
    };
    for is_asked_meanwhile in [false, true] {
        state("OFFLINE\n");
        if is_asked_meanwhile {
            stage.round(at(1)).unwrap();
        }
        assert_eq!(left(), None, "a scrub reopens the disks");
        state("ONLINE\n");
        assert_eq!(left().as_deref(), Some("2"));
    }
    state("DEGRADED\n");
    let report = "dev/zfs/tank.pool_stats";
    fs::copy(
        fixture("2.3.9/exhausted").join(report),
        root.path().join(report),
    )
    .unwrap();
    stage.round(at(1)).unwrap();
    assert_eq!(
        left().as_deref(),
        Some("0"),
        "the poll saw the change before a scrape did"
    );
}
