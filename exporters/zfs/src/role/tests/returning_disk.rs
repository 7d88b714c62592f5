//! A disk that disappears and comes back. The kernel reports it as ONLINE before its resilver
//! begins.

use super::*;

const STATE: &str = "proc/spl/kstat/zfs/tank/state";
const REPORT: &str = "dev/zfs/tank.pool_stats";
const LEFT: &str = "zfs_pool_redundancy_remaining{pool=\"tank\"}";

/// Indexes and values in the arrays of the kernel.
const VDEV_STATE: usize = 1;
const VDEV_AUX: usize = 2;
pub(super) const VDEV_SCAN_PROCESSED: usize = 26;
const REMOVED: u64 = 3;
const ONLINE: u64 = 7;
const RESILVER: u64 = 2;

/// Changes every array of this name in a packed report.
pub(super) fn change(report: &mut [u8], name: &str, change: impl Fn(&mut [u64])) {
    let key = format!("{name}\0");
    let places = report
        .windows(key.len())
        .enumerate()
        .filter(|(_, bytes)| *bytes == key.as_bytes());
    let places: Vec<_> = places.map(|(at, _)| at).collect();
    assert!(!places.is_empty(), "no {name} in the report");
    for at in places {
        let count = u32::from_le_bytes(*report[at - 8..].first_chunk().unwrap()) as usize;
        let value = &mut report[at + key.len().next_multiple_of(8)..][..count * 8];
        let mut words: Vec<u64> = value
            .chunks_exact(8)
            .map(|word| u64::from_le_bytes(*word.first_chunk().unwrap()))
            .collect();
        change(&mut words);
        value.copy_from_slice(
            &words
                .into_iter()
                .flat_map(u64::to_le_bytes)
                .collect::<Vec<_>>(),
        );
    }
}

/// The report on a pool whose disk came back. `scan` is the state of the resilver, `None` if it has
/// not begun.
fn report(scan: Option<u64>) -> Vec<u8> {
    let mut report = bounded::read(&fixture("2.3.9/disk-gone").join(REPORT), 1 << 24).unwrap();
    change(&mut report, "vdev_stats", |words| {
        if scan.is_some() && words[VDEV_STATE] == REMOVED {
            words[VDEV_SCAN_PROCESSED] = 4096;
        }
        (words[VDEV_STATE], words[VDEV_AUX]) = (ONLINE, 0);
    });
    if let Some(state) = scan {
        change(&mut report, "scan_stats", |words| {
            words[..3].copy_from_slice(&[RESILVER, state, 1_800_000_017])
        });
    }
    report
}

/// A pool with a missing disk, after its first report.
fn degraded() -> (tempfile::TempDir, Stage) {
    let root = machine(&[(STATE, "DEGRADED\n"), (REPORT, "")]);
    fs::copy(
        fixture("2.3.9/disk-gone").join(REPORT),
        root.path().join(REPORT),
    )
    .unwrap();
    let stage = Stage::new(root.path(), &Config::default());
    stage.round(at(0)).unwrap();
    assert_eq!(value(&stage.page(at(1)), LEFT), Some("1"));
    (root, stage)
}

/// The redundancy after a scrape and a round of the poll.
fn left(stage: &Stage, seconds: u64) -> Option<String> {
    stage.page(at(seconds));
    stage.round(at(seconds)).unwrap();
    value(&stage.page(at(seconds)), LEFT).map(str::to_owned)
}

#[test]
fn a_disk_that_came_back_counts_only_after_its_resilver() {
    let (root, stage) = degraded();
    let write = |report: Vec<u8>| fs::write(root.path().join(REPORT), report).unwrap();
    fs::write(root.path().join(STATE), "ONLINE\n").unwrap();
    write(report(None));
    assert_eq!(
        left(&stage, 15).as_deref(),
        Some("1"),
        "the resilver has not begun"
    );
    let stage = Stage::restarted(root.path(), &Config::default(), stage.state);
    assert_eq!(left(&stage, 17).as_deref(), Some("1"), "after a restart");
    write(report(Some(1)));
    assert_eq!(left(&stage, 30).as_deref(), Some("1"), "it runs");
    write(report(Some(2)));
    assert_eq!(left(&stage, 45).as_deref(), Some("2"), "it has finished");
}

/// A resilver may begin within five minutes; here it does not.
#[test]
fn the_interval_stays_short_for_a_minute_after_a_fault() {
    let (root, stage) = degraded();
    fs::write(root.path().join(STATE), "ONLINE\n").unwrap();
    fs::copy(
        fixture("2.3.9/healthy").join(REPORT),
        root.path().join(REPORT),
    )
    .unwrap();
    for (seconds, pace) in [(15, 15), (314, 15), (315, 15), (373, 15), (374, 120)] {
        stage.round(at(seconds)).unwrap();
        assert_eq!(
            stage.poll_interval(),
            Duration::from_secs(pace),
            "at {seconds} s"
        );
    }
}

/// Recordings of one pool, with a restart before each: a disk is removed, a spare replaces it, and
/// the disk comes back.
#[test]
fn the_redundancy_is_right_in_recordings_of_a_returning_disk() {
    let mut state = tempfile::tempdir().unwrap();
    for (at_seconds, recording, remaining) in [
        (0, "healthy", "2"),
        (15, "disk-gone", "1"),
        (30, "spare-resilvering", "1"),
        (45, "spare-resilvered", "2"),
        (60, "healed", "2"),
    ] {
        let stage = Stage::restarted(
            &fixture(&format!("2.3.9/{recording}")),
            &Config::default(),
            state,
        );
        assert_eq!(
            left(&stage, at_seconds).as_deref(),
            Some(remaining),
            "{recording}"
        );
        state = stage.state;
    }
}
