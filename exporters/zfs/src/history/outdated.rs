//! Which disks still have to be resilvered.
//!
//! The kernel reports a disk that came back as ONLINE at once but begins its resilver seconds
//! later. In between the pool seems to be healthy, so earlier reports are used to find out whether
//! the disk has all its data.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_zfs::parse::model::{Pool, Scan, ScanFunction, ScanResult, Vdev};
use serde::{Deserialize, Serialize};

/// A disk that missed no writes is not resilvered. If no resilver has begun after this many
/// seconds, none is needed.
const NO_RESILVER_SECONDS: u64 = 300;

/// A disk that was unavailable, or whose resilver had to wait, in an earlier report.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Outdated {
    /// When the last scan at that time had started. A scan with another start is newer.
    scan: Option<u64>,
    /// When the disk was available again, in seconds since 1970.
    back: Option<u64>,
}

/// Marks the disks of `pool` that are available again and not resilvered yet as incomplete. `known`
/// has the outdated disks by guid.
pub(super) fn mark(known: &mut BTreeMap<u64, Outdated>, pool: &mut Pool, now: u64) {
    let scan = pool.scan.clone();
    let whole = pool.problems.is_empty();
    // Nothing is written to a pool that is not open, so its disks miss no writes.
    let Some(root) = pool
        .root
        .as_mut()
        .filter(|root| root.serves() == Some(true))
    else {
        return;
    };
    let mut present = BTreeSet::new();
    each_leaf(root, &mut |disk| {
        let Some(guid) = disk.guid else { return };
        present.insert(guid);
        let outdated = is_outdated(known, guid, disk, scan.as_ref(), now);
        disk.incomplete |= outdated;
    });
    // In a report that could only be read in part, a missing disk may not be detached.
    if whole {
        known.retain(|guid, _| present.contains(guid));
    }
}

fn each_leaf(vdev: &mut Vdev, visit: &mut impl FnMut(&mut Vdev)) {
    if vdev.is_leaf() {
        visit(vdev);
    }
    for child in &mut vdev.children {
        each_leaf(child, visit);
    }
}

fn is_outdated(
    known: &mut BTreeMap<u64, Outdated>,
    guid: u64,
    disk: &Vdev,
    scan: Option<&Scan>,
    now: u64,
) -> bool {
    let Some(serves) = disk.serves() else {
        return known.contains_key(&guid);
    };
    if !serves || waits_for_resilver(disk) {
        known.insert(
            guid,
            Outdated {
                scan: scan.and_then(|scan| scan.start),
                back: None,
            },
        );
        return true;
    }
    let Some(outdated) = known.get_mut(&guid) else {
        return false;
    };
    // The clock may have been set back.
    let back = outdated.back.map_or(now, |back| back.min(now));
    outdated.back = Some(back);
    let is_over = match scan.filter(|scan| scan.start != outdated.scan) {
        Some(scan)
            if scan.function == ScanFunction::Resilver && scan.result == ScanResult::Running =>
        {
            false
        }
        Some(scan) if scan.result == ScanResult::Finished && was_written(disk) => true,
        _ => now - back >= NO_RESILVER_SECONDS,
    };
    if is_over {
        known.remove(&guid);
    }
    !is_over
}

/// Whether the disk gets its resilver only after the one that is running.
pub(super) fn waits_for_resilver(disk: &Vdev) -> bool {
    disk.stats
        .as_ref()
        .is_some_and(|stats| stats.resilver_deferred == Some(true))
}

/// Whether the last scan wrote to this disk. Otherwise it was the resilver of another disk.
pub(super) fn was_written(disk: &Vdev) -> bool {
    disk.stats
        .as_ref()
        .and_then(|stats| stats.scan_processed)
        .is_some_and(|bytes| bytes > 0)
}
