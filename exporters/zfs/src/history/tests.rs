use gjallarhorn_zfs::parse::model::{Vdev, VdevState};
use gjallarhorn_zfs::parse::reply::Reply;
use gjallarhorn_zfs::parse::{config, redundancy};

use super::*;

fn scanned(function: ScanFunction, result: ScanResult, end: u64) -> Pool {
    let scan = Scan {
        function,
        result,
        paused: false,
        start: Some(end - 10),
        end: Some(end),
        total: None,
        issued: None,
        repaired: Some(4096),
        errors: Some(0),
        pass_start: None,
        pass_paused: None,
        pass_issued: None,
    };
    Pool {
        guid: Some(42),
        scan: Some(scan),
        ..Pool::default()
    }
}

fn present(names: &[&str]) -> BTreeSet<String> {
    names.iter().map(|name| (*name).to_owned()).collect()
}

fn moment<'a>(pools: &'a BTreeSet<String>, boot: &'a str, now: u64) -> Present<'a> {
    Present {
        pools,
        boot: Some(boot),
        now,
    }
}

fn saw(history: &mut History, name: &str, now: u64) {
    history.saw(name, moment(&present(&[name]), "first", now));
}

fn update(history: &mut History, name: &str, report: &Pool) {
    history.update(
        name,
        &mut report.clone(),
        moment(&present(&[name]), "first", 1000),
    );
}

#[test]
fn a_complete_scrub_is_kept_over_later_scans() {
    let mut history = History::default();
    update(
        &mut history,
        "tank",
        &scanned(ScanFunction::Scrub, ScanResult::Finished, 500),
    );
    let scrub = Finished {
        end: 500,
        start: Some(490),
        errors: Some(0),
        repaired: Some(4096),
    };
    for after in [
        scanned(ScanFunction::Scrub, ScanResult::Running, 600),
        scanned(ScanFunction::Scrub, ScanResult::Canceled, 610),
        scanned(ScanFunction::Resilver, ScanResult::Finished, 700),
        Pool {
            guid: Some(42),
            ..Pool::default()
        },
    ] {
        update(&mut history, "tank", &after);
        assert_eq!(history.pool("tank").unwrap().scrub, Some(scrub.clone()));
    }
    assert_eq!(history.pool("tank").unwrap().resilver, Some(700));
    update(
        &mut history,
        "tank",
        &scanned(ScanFunction::Scrub, ScanResult::Finished, 800),
    );
    assert_eq!(
        history.pool("tank").unwrap().scrub.as_ref().unwrap().end,
        800
    );
}

#[test]
fn first_seen_does_not_change() {
    let mut history = History::default();
    saw(&mut history, "tank", 5);
    saw(&mut history, "tank", 9);
    update(
        &mut history,
        "tank",
        &scanned(ScanFunction::Scrub, ScanResult::Finished, 500),
    );
    assert_eq!(history.pool("tank").unwrap().first_seen, 5);
}

#[test]
fn another_pool_of_the_same_name_starts_without_history() {
    let mut history = History::default();
    saw(&mut history, "tank", 5);
    update(
        &mut history,
        "tank",
        &scanned(ScanFunction::Scrub, ScanResult::Finished, 500),
    );
    update(
        &mut history,
        "tank",
        &Pool {
            guid: Some(43),
            ..Pool::default()
        },
    );
    let past = history.pool("tank").unwrap();
    assert_eq!(
        (past.guid, past.first_seen, &past.scrub),
        (Some(43), 1000, &None)
    );
}

#[test]
fn a_renamed_pool_keeps_its_history_and_the_old_name_is_not_expected() {
    let mut history = History::default();
    saw(&mut history, "tank", 5);
    update(
        &mut history,
        "tank",
        &scanned(ScanFunction::Scrub, ScanResult::Finished, 500),
    );
    update(
        &mut history,
        "lake",
        &Pool {
            guid: Some(42),
            ..Pool::default()
        },
    );
    assert_eq!(history.names().collect::<Vec<_>>(), ["lake"]);
    let past = history.pool("lake").unwrap();
    assert_eq!(
        (past.first_seen, past.scrub.as_ref().unwrap().end),
        (5, 500)
    );
}

/// A copy of a disk image has the guid of the original pool.
#[test]
fn a_second_pool_with_the_same_guid_does_not_take_over_the_history() {
    let mut history = History::default();
    update(
        &mut history,
        "tank",
        &scanned(ScanFunction::Scrub, ScanResult::Finished, 500),
    );
    let both = present(&["copy", "tank"]);
    history.update(
        "copy",
        &mut Pool {
            guid: Some(42),
            ..Pool::default()
        },
        moment(&both, "first", 1000),
    );
    assert_eq!(history.names().collect::<Vec<_>>(), ["copy", "tank"]);
    assert!(history.pool("tank").unwrap().scrub.is_some());
}

#[test]
fn a_report_without_a_guid_keeps_the_known_one() {
    let mut history = History::default();
    update(
        &mut history,
        "tank",
        &scanned(ScanFunction::Scrub, ScanResult::Finished, 500),
    );
    update(&mut history, "tank", &Pool::default());
    assert_eq!(history.pool("tank").unwrap().guid, Some(42));
    assert!(history.pool("tank").unwrap().scrub.is_some());
}

#[test]
fn a_forgotten_pool_is_not_expected_and_keeps_its_scrubs() {
    let mut history = History::default();
    update(
        &mut history,
        "tank",
        &scanned(ScanFunction::Scrub, ScanResult::Finished, 500),
    );
    history.forget("tank");
    history.forget("never seen");
    assert_eq!(history.names().count(), 0);
    saw(&mut history, "tank", 2000);
    assert_eq!(history.names().collect::<Vec<_>>(), ["tank"]);
    assert_eq!(
        history.pool("tank").unwrap().scrub.as_ref().unwrap().end,
        500
    );
}

/// The kernel never drops an imported pool by itself.
#[test]
fn a_pool_that_disappears_without_a_reboot_was_removed() {
    let (none, mut history) = (BTreeSet::new(), History::default());
    saw(&mut history, "tank", 1000);
    assert!(
        !history.miss(moment(&none, "first", 2000)),
        "the machine may be shutting down"
    );
    assert!(!history.miss(moment(&none, "first", 2059)));
    assert_eq!(history.names().collect::<Vec<_>>(), ["tank"]);
    assert!(history.miss(moment(&none, "first", 2060)));
    assert_eq!(
        (
            history.names().count(),
            history.removed().collect::<Vec<_>>()
        ),
        (0, vec![("tank", 2000)])
    );
    assert!(
        history.miss(moment(&none, "second", 9000)),
        "a reboot changes nothing about it"
    );
    assert_eq!(history.removed().count(), 1);
    saw(&mut history, "tank", 9100);
    assert_eq!((history.names().count(), history.removed().count()), (1, 0));
}

#[test]
fn a_pool_that_is_absent_since_the_boot_is_still_expected() {
    let (none, mut history) = (BTreeSet::new(), History::default());
    saw(&mut history, "tank", 1000);
    for (boot, now) in [
        (Some("second"), 2000),
        (Some("second"), 9000),
        (None, 10_000),
    ] {
        assert!(history.miss(Present {
            pools: &none,
            boot,
            now
        }));
        assert_eq!(
            (history.names().count(), history.removed().count()),
            (1, 0),
            "{boot:?}"
        );
    }
}

#[test]
fn a_clock_that_was_set_back_does_not_delay_the_decision() {
    let (none, mut history) = (BTreeSet::new(), History::default());
    saw(&mut history, "tank", 5000);
    history.miss(moment(&none, "first", 5000));
    assert!(!history.miss(moment(&none, "first", 100)));
    assert!(history.miss(moment(&none, "first", 160)));
}

#[test]
fn the_history_of_a_removed_pool_is_deleted_after_two_years() {
    let (none, mut history) = (BTreeSet::new(), History::default());
    saw(&mut history, "tank", 1000);
    history.miss(moment(&none, "first", 1000));
    history.miss(moment(&none, "first", 1060));
    history.miss(moment(&none, "second", 1000 + KEPT_SECONDS - 1));
    assert!(history.pool("tank").is_some());
    history.miss(moment(&none, "second", 1000 + KEPT_SECONDS));
    assert_eq!(history.pool("tank"), None);
}

/// A recording of a healthy raidz2.
const HEALTHY: &[u8] =
    include_bytes!("../../../../common/zfs/fixtures/2.3.9/healthy/dev/zfs/tank.pool_stats");

/// A change of a disk.
type Change = fn(&mut Vdev);

const OUT: Change = |disk| disk.stats.as_mut().unwrap().state = Some(VdevState::Removed);
const WRITTEN: Change = |disk| disk.stats.as_mut().unwrap().scan_processed = Some(4096);
const WAITS: Change = |disk| disk.stats.as_mut().unwrap().resilver_deferred = Some(true);

/// The pool with changes of some of its disks, and its last scan.
fn pool(changes: &[(usize, Change)], scan: Option<(ScanFunction, ScanResult, u64)>) -> Pool {
    let mut pool = config::reply(&Reply::from_recording(HEALTHY).unwrap().packed).unwrap();
    for (at, change) in changes {
        change(&mut pool.root.as_mut().unwrap().children[0].children[*at]);
    }
    let of = |(function, result, start)| Scan {
        function,
        result,
        paused: false,
        start: Some(start),
        end: None,
        total: None,
        issued: None,
        repaired: None,
        errors: None,
        pass_start: None,
        pass_paused: None,
        pass_issued: None,
    };
    pool.scan = scan.map(of);
    pool
}

/// How many more disks may fail, after each of these reports.
fn remaining(reports: Vec<(u64, Pool)>) -> Vec<i64> {
    let mut known = BTreeMap::new();
    let one = |(now, mut pool): (u64, Pool)| {
        mark(&mut known, &mut pool, now);
        redundancy::of_pool(&pool).unwrap().remaining
    };
    reports.into_iter().map(one).collect()
}

const RUNNING: ScanResult = ScanResult::Running;
const FINISHED: ScanResult = ScanResult::Finished;

fn resilver(result: ScanResult, start: u64) -> Option<(ScanFunction, ScanResult, u64)> {
    Some((ScanFunction::Resilver, result, start))
}

#[test]
fn a_disk_that_is_back_counts_once_its_resilver_has_finished() {
    let before = resilver(FINISHED, 5);
    let remaining = remaining(vec![
        (100, pool(&[], before)),
        (115, pool(&[(0, OUT)], before)),
        (130, pool(&[], before)),
        (145, pool(&[(0, WRITTEN)], resilver(RUNNING, 132))),
        (160, pool(&[(0, WRITTEN)], resilver(FINISHED, 132))),
    ]);
    assert_eq!(remaining, [2, 1, 1, 1, 2]);
}

#[test]
fn a_disk_that_missed_nothing_counts_after_five_minutes() {
    let remaining = remaining(vec![
        (100, pool(&[(0, OUT)], None)),
        (115, pool(&[], None)),
        (414, pool(&[], None)),
        (415, pool(&[], None)),
    ]);
    assert_eq!(remaining, [1, 1, 1, 2]);
}

#[test]
fn the_resilver_of_another_disk_does_not_count() {
    let remaining = remaining(vec![
        (100, pool(&[(0, OUT), (1, OUT)], None)),
        (115, pool(&[(1, WRITTEN)], resilver(FINISHED, 105))),
        (130, pool(&[(0, WRITTEN)], resilver(FINISHED, 120))),
    ]);
    assert_eq!(remaining, [0, 1, 2]);
}

#[test]
fn a_deferred_resilver_is_not_over_when_the_first_one_is() {
    let remaining = remaining(vec![
        (
            100,
            pool(&[(0, WAITS), (1, WRITTEN)], resilver(RUNNING, 90)),
        ),
        (115, pool(&[(1, WRITTEN)], resilver(FINISHED, 90))),
        (130, pool(&[(0, WRITTEN)], resilver(FINISHED, 118))),
    ]);
    assert_eq!(remaining[1..], [1, 2]);
}

#[test]
fn a_scrub_does_not_hide_that_no_resilver_was_needed() {
    let scrub = |start| Some((ScanFunction::Scrub, RUNNING, start));
    let remaining = remaining(vec![
        (100, pool(&[(0, OUT)], None)),
        (115, pool(&[], scrub(110))),
        (415, pool(&[], scrub(110))),
    ]);
    assert_eq!(remaining, [1, 1, 2]);
}

/// It could not be opened when the machine started, and nothing was written to it in the meantime.
#[test]
fn disks_of_a_pool_that_was_not_open_missed_nothing() {
    let mut closed = pool(&[(0, OUT), (1, OUT), (2, OUT)], None);
    closed.root.as_mut().unwrap().stats.as_mut().unwrap().state = Some(VdevState::CantOpen);
    let remaining = remaining(vec![(100, closed), (115, pool(&[], None))]);
    assert_eq!(remaining[1], 2);
}

#[test]
fn a_detached_disk_is_only_forgotten_after_a_complete_report() {
    let mut known = BTreeMap::new();
    mark(&mut known, &mut pool(&[(0, OUT)], None), 100);
    let without = |problems: Vec<String>| {
        let mut pool = pool(&[], None);
        pool.root.as_mut().unwrap().children[0].children.remove(0);
        Pool { problems, ..pool }
    };
    mark(&mut known, &mut without(vec!["cut off".into()]), 115);
    assert_eq!(known.len(), 1);
    mark(&mut known, &mut without(vec![]), 130);
    assert_eq!(known.len(), 0);
}

#[test]
fn a_scrub_of_a_part_of_the_data_is_not_the_last_scrub() {
    const MIB: u64 = 1 << 20;
    // What it had to read, what it read, and what is allocated afterwards.
    for (total, issued, allocated, counts) in [
        (35, 1, 35, false),
        (1000, 600, 1100, false),
        (1000, 990, 5000, true),
        // Snapshots were destroyed while it ran.
        (1000, 300, 310, true),
        // Most of an empty pool is space that is being freed.
        (2, 0, 2, true),
    ] {
        let mut report = pool(&[], Some((ScanFunction::Scrub, ScanResult::Finished, 500)));
        let scan = report.scan.as_mut().unwrap();
        (scan.total, scan.issued, scan.end) = (Some(total * MIB), Some(issued * MIB), Some(600));
        report
            .root
            .as_mut()
            .unwrap()
            .stats
            .as_mut()
            .unwrap()
            .allocated = Some(allocated * MIB);
        let mut history = History::default();
        update(&mut history, "tank", &report);
        assert_eq!(
            history.pool("tank").unwrap().scrub.is_some(),
            counts,
            "{issued} of {total}"
        );
    }
}
