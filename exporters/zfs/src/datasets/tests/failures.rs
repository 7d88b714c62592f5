//! Listings that are slow or fail, and pools that are not open or read-only.

use super::*;

const USED: &str = "zfs_dataset_used_bytes";

fn two_pools() -> Host {
    let host = Host::new();
    host.import("usb");
    ["tank/a", "tank/b", "tank/c", "usb"]
        .iter()
        .for_each(|name| host.create(name, |_| ()));
    host
}

#[test]
fn a_slow_listing_goes_on_in_the_next_round_and_is_shown_only_whole() {
    let host = two_pools();
    let stage = host.start_with_rounds("{}", Duration::ZERO);
    let mut seen = vec![named(&listed(&stage, 0), USED).len()];
    while stage.is_nudged(SOURCE) {
        seen.push(named(&listed(&stage, 1), USED).len());
    }
    seen.dedup();
    assert_eq!(seen, [0, 4, 5]);
    assert_eq!(
        lock(&host.kernel.0).asked.len(),
        5,
        "each dataset is read once"
    );
}

#[test]
fn a_listing_that_hangs_leaves_the_status_and_its_old_samples_expire() {
    let host = two_pools();
    let stage = host.start("{}");
    listed(&stage, 0);
    lock(&host.kernel.0).hangs_at = Some("tank/b");
    host.change("tank/c", |one| one.space.used = Some(777));
    assert!(
        !listed(&stage, 120).contains(" 777\n"),
        "a part of a listing is shown"
    );
    assert_eq!(
        [
            stage.state_of(SOURCE, "tank"),
            stage.state_of(SOURCE, "usb")
        ],
        [Some("timeout"), Some("ok")]
    );
    stage.round(POOL_STATS, at(360)).unwrap();
    let page = listed(&stage, 360);
    assert_eq!(named(&page, USED), ["usb"]);
    assert_eq!(samples(&page, "zfs_pool_redundancy_remaining").len(), 2);
    let text = explained(&stage, 360);
    assert!(
        text.starts_with("  datasets    unknown, last read 6 min ago\n    ")
            && text.contains(": timeout"),
        "{text}"
    );
}

#[test]
fn a_child_that_is_blocked_is_asked_again_soon() {
    let host = Host::new();
    let stage = host.start("{interval: 10m}");
    for (is_blocked, seconds) in [(true, 15), (false, 600)] {
        lock(&host.kernel.0).is_blocked = is_blocked;
        assert_eq!(stage.round(SOURCE, at(0)).is_err(), is_blocked);
        assert_eq!(stage.interval(SOURCE), Some(Duration::from_secs(seconds)));
    }
}

#[test]
fn a_list_that_ends_in_an_error_or_an_export_is_no_listing() {
    let host = Host::new();
    host.create("tank/a", |_| ());
    lock(&host.kernel.0).list_error = Some(11);
    let stage = host.start("{}");
    assert_eq!(
        stage.round(SOURCE, at(0)).unwrap_err().kind,
        FailureKind::Refused
    );
    assert_eq!(named(&stage.page(at(0)), USED), [""; 0]);
    lock(&host.kernel.0).list_error = None;
    lock(&host.kernel.0).removes = Some(host.kstat("tank/state"));
    assert_eq!(
        stage.round(SOURCE, at(120)).unwrap_err().kind,
        FailureKind::Refused
    );
    host.import("tank");
    assert_eq!(named(&stage.page(at(120)), USED), [""; 0]);
    lock(&host.kernel.0).datasets.clear();
    assert_eq!(
        stage.round(SOURCE, at(240)).unwrap_err().kind,
        FailureKind::Absent,
        "a pool has a root dataset"
    );
}

#[test]
fn a_pool_that_is_not_open_or_hangs_is_not_asked_and_a_busy_one_is() {
    let writing_since = |seconds: u64| {
        format!(
            "{HEADER}5 {} S 0 0 0 0 0 0 0 0 0\n",
            (10_120 - seconds) * 1_000_000_000
        )
    };
    for (file, text, is_asked) in [
        ("state", "SUSPENDED\n".to_owned(), false),
        ("state", "TRANSITIONING\n".to_owned(), false),
        ("txgs", writing_since(61), false),
        ("txgs", writing_since(30), true),
    ] {
        let host = two_pools();
        let stage = host.start("{}");
        listed(&stage, 0);
        lock(&host.kernel.0).asked.clear();
        host.write(&format!("proc/spl/kstat/zfs/tank/{file}"), &text);
        let expected = if is_asked { 5 } else { 1 };
        assert_eq!(named(&listed(&stage, 120), USED).len(), expected, "{text}");
        assert_eq!(lock(&host.kernel.0).asked.len(), expected, "{text}");
    }
}

#[test]
fn an_open_pool_without_transaction_groups_is_read_only() {
    let host = two_pools();
    host.write("proc/spl/kstat/zfs/tank/txgs", HEADER);
    let stage = host.start("{exclude: ['*']}");
    assert_eq!(
        samples(&listed(&stage, 0), "zfs_pool_readonly"),
        ["pool=\"tank\"} 1", "pool=\"usb\"} 0"]
    );
    assert!(explained(&stage, 0).starts_with("  read-only   yes"));
    host.write("proc/spl/kstat/zfs/tank/state", "TRANSITIONING\n");
    assert_eq!(
        samples(&listed(&stage, 120), "zfs_pool_readonly"),
        ["pool=\"usb\"} 0"]
    );
    host.write("proc/spl/kstat/zfs/tank/state", "ONLINE\n");
    host.write("sys/module/zfs/parameters/zfs_txg_history", "0\n");
    assert_eq!(
        samples(&listed(&stage, 240), "zfs_pool_readonly"),
        ["pool=\"usb\"} 0"]
    );
    host.write("sys/module/zfs/parameters/zfs_txg_history", "100\n");
    host.write(
        IMPORTS,
        "pool_guid load_state multihost_secs max_txg pool_name\n77 2 0 0 tank\n",
    );
    assert_eq!(
        samples(&listed(&stage, 360), "zfs_pool_readonly"),
        ["pool=\"usb\"} 0"],
        "it is being imported"
    );
    assert_eq!(lock(&host.kernel.0).asked, [""; 0]);
}

#[test]
fn only_a_recording_with_a_list_of_datasets_is_asked_for_them() {
    let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../common/zfs/fixtures/2.3.9");
    let without = ["healthy", "full", "hung", "snapshots"]
        .map(|name| is_recording_without_datasets(&fixtures.join(name)));
    assert_eq!(without, [true, true, true, false]);
    assert!(!is_recording_without_datasets(Host::new().root.path()));
}
