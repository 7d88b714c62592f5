//! How often the pool status is read, and what starts a round early.

use super::*;

const NORMAL: Duration = Duration::from_secs(120);
const SHORT: Duration = Duration::from_secs(15);

#[test]
fn the_interval_is_short_during_a_fault_or_a_scan() {
    for (state, interval) in [
        ("healthy", NORMAL),
        ("scrub-finished", NORMAL),
        ("checkpoint", NORMAL),
        ("scrub-running", SHORT),
        ("scrub-paused", SHORT),
        ("expansion", SHORT),
        ("spare-resilvering", SHORT),
        ("disk-gone", SHORT),
        ("data-errors", SHORT),
        ("boot-failure", SHORT),
    ] {
        let stage = Stage::recorded(&format!("2.3.9/{state}"));
        stage.round(at(0)).unwrap();
        assert_eq!(stage.poll_interval(), SHORT, "{state} is new");
        stage.round(at(120)).unwrap();
        assert_eq!(stage.poll_interval(), interval, "{state}");
    }
}

#[test]
fn the_interval_is_short_after_a_failure() {
    let stage = Stage::recorded("2.3.9/healthy");
    stage.round(at(0)).unwrap();
    stage.round(at(120)).unwrap();
    stage.set_behaviour(Behaviour::Fails(FailureKind::Denied));
    stage.round(at(240)).unwrap_err();
    assert_eq!(stage.poll_interval(), SHORT);
    stage.set_behaviour(Behaviour::Answers);
    stage.round(at(255)).unwrap();
    assert_eq!(stage.poll_interval(), NORMAL);
}

#[test]
fn a_fault_does_not_make_a_short_interval_longer() {
    let config = parse::<Config>("zfs", "interval: 1s").unwrap();
    let stage = Stage::new(&fixture("2.3.9/disk-gone"), &config);
    stage.round(at(0)).unwrap();
    assert_eq!(stage.poll_interval(), Duration::from_secs(1));
}

#[test]
fn the_interval_is_reported_for_every_pool() {
    let stage = Stage::recorded("2.3.9/healthy");
    stage.round(at(0)).unwrap();
    stage.round(at(120)).unwrap();
    let mut page = String::new();
    stage.health.write(at(120), &mut page);
    let row =
        "gjallarhorn_source_interval_seconds{role=\"zfs\",source=\"pool_stats\",item=\"tank\"}";
    assert_eq!(value(&page, row), Some("120"));
}

#[test]
fn a_new_pool_starts_a_round() {
    let root = machine(&[("proc/spl/kstat/zfs/tank/state", "ONLINE\n")]);
    let stage = Stage::new(root.path(), &Config::default());
    let appears = |pool: &str| {
        fs::create_dir_all(root.path().join("proc/spl/kstat/zfs").join(pool)).unwrap();
        fs::write(
            root.path()
                .join("proc/spl/kstat/zfs")
                .join(pool)
                .join("state"),
            "ONLINE\n",
        )
        .unwrap();
    };
    stage.page(at(0));
    assert!(!stage.nudged(), "the first round begins by itself");
    stage.set_behaviour(Behaviour::Fails(FailureKind::Denied));
    stage.round(at(0)).unwrap_err();
    stage.page(at(15));
    assert!(
        !stage.nudged(),
        "a failed read does not start another round early"
    );
    appears("new");
    stage.page(at(30));
    assert!(stage.nudged(), "a new pool");
    stage.round(at(30)).unwrap_err();
    fs::remove_dir_all(root.path().join("proc/spl/kstat/zfs/new")).unwrap();
    stage.page(at(45));
    appears("new");
    stage.page(at(60));
    assert!(stage.nudged(), "it was gone and is back");
}

/// The poll runs before the first scrape.
#[test]
fn a_new_pool_before_the_first_scrape_starts_a_round() {
    let root = machine(&[("proc/spl/kstat/zfs/arcstats", "")]);
    let stage = Stage::new(root.path(), &Config::default());
    stage.round(at(0)).unwrap();
    fs::create_dir(root.path().join("proc/spl/kstat/zfs/tank")).unwrap();
    fs::write(
        root.path().join("proc/spl/kstat/zfs/tank/state"),
        "ONLINE\n",
    )
    .unwrap();
    stage.page(at(1));
    assert!(stage.nudged());
}

#[test]
fn another_pool_of_the_same_name_starts_a_round() {
    let (root, stage) = failures::reported();
    let left = "zfs_pool_redundancy_remaining{pool=\"tank\"}";
    let guid =
        bounded::read_text(&fixture("2.3.9/healthy/proc/spl/kstat/zfs/tank/guid"), 100).unwrap();
    fs::write(root.path().join("proc/spl/kstat/zfs/tank/guid"), guid).unwrap();
    assert_eq!(
        (value(&stage.page(at(1)), left), stage.nudged()),
        (Some("2"), false)
    );
    fs::write(root.path().join("proc/spl/kstat/zfs/tank/guid"), "42\n").unwrap();
    assert_eq!(
        (value(&stage.page(at(2)), left), stage.nudged()),
        (None, true),
        "this was the redundancy of the other pool"
    );
    stage.round(at(3)).unwrap();
}

#[test]
fn a_changed_state_starts_a_round() {
    let (root, stage) = failures::reported();
    stage.page(at(0));
    assert!(!stage.nudged(), "the state of the report");
    fs::write(
        root.path().join("proc/spl/kstat/zfs/tank/state"),
        "DEGRADED\n",
    )
    .unwrap();
    stage.page(at(15));
    assert!(stage.nudged(), "another state");
    stage.round(at(16)).unwrap();
    stage.page(at(30));
    assert!(!stage.nudged(), "the state of the new report");
}

#[test]
fn the_scrape_that_sees_a_new_state_gets_its_report() {
    // A busy machine may miss the deadline.
    let has_report = |_| page_at_a_change().contains("zfs_pool_redundancy_remaining{");
    assert!((0..10).any(has_report));
}

#[expect(clippy::disallowed_methods, reason = "the kernel takes a moment")]
fn page_at_a_change() -> String {
    let (root, stage) = failures::reported();
    stage.page(at(0));
    let state = root.path().join("proc/spl/kstat/zfs/tank/state");
    fs::write(state, "DEGRADED\n").unwrap();
    let role = Arc::clone(&stage.role);
    let old = role.last_report("tank").unwrap();
    let poll = std::thread::spawn(move || {
        let report = Report {
            state: Some(PoolState::Degraded),
            pool: old.pool.clone(),
            disks: Vec::new(),
            advice: Vec::new(),
            conditions: old.conditions.clone(),
            slowdown: old.slowdown.clone(),
            forecast: old.forecast.clone(),
            ..*old
        };
        assert!(role.nudge.wait(Duration::from_secs(60)));
        std::thread::sleep(REPORT_WAIT / 8);
        role.report("tank", report);
    });
    let page = stage.page(at(15));
    poll.join().unwrap();
    page
}
