//! Which disks have the newest state of a pool.
//!
//! An import takes the newest state that it finds on the connected disks (`vdev_uberblock_load` in
//! OpenZFS `vdev_label.c`). If these are only disks that had left the pool earlier, the pool goes
//! back to that moment. ZFS cannot know that. It calls the other disks missing, and resilvers them
//! from the older state as soon as they return.
//!
//! The whole pool is judged, and not each vdev: while any disk has the newest state, ZFS knows what
//! the others lack.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_zfs::parse::model::{Pool, ScanFunction, Vdev};
use gjallarhorn_zfs::parse::redundancy::holds_data;
use serde::{Deserialize, Serialize};

use super::outdated::was_written;

/// What an absent disk has that its pool does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Side {
    /// The pool ran on this disk while it was back at an older state, and has left that state.
    Abandoned,
    /// The disk has a newer state than the pool. The highest rank has the newest.
    Newer { rank: u64 },
}

/// The order in which the data disks of a pool have left it. Disks are given by their guids.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Sides {
    /// A disk that was in service later has a higher rank. Disks that left together have the same.
    ranks: BTreeMap<u64, u64>,
    /// The boot id and the time of the import in which the ranks were last confirmed.
    import: (Option<String>, Option<u64>),
    /// When the last scan had started by then, in seconds since 1970.
    scan: Option<u64>,
    /// The absent disks that have a newer state than the pool.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    newer: BTreeSet<u64>,
    /// The disks on which the pool has run while it was back at an older state.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    older: BTreeSet<u64>,
}

impl Sides {
    /// What the disk with this guid has that its pool does not have, if that disk is absent.
    pub(crate) fn of(&self, guid: u64) -> Option<Side> {
        if self.newer.contains(&guid) {
            Some(Side::Newer {
                rank: self.rank(guid),
            })
        } else if self.newer.is_empty() && self.older.contains(&guid) {
            Some(Side::Abandoned)
        } else {
            None
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.ranks.is_empty()
    }

    /// Takes a report of the boot `boot`. Returns true if the pool was imported from another side
    /// than before: then the disks in service lack nothing of the state that it has now.
    pub(super) fn update(&mut self, pool: &Pool, boot: Option<&str>) -> bool {
        let Some((serving, absent)) = split(pool) else {
            return false;
        };
        let import = (boot.map(str::to_owned), pool.imported);
        let was_back = !self.newer.is_empty();

        let best = serving.iter().map(|guid| self.rank(*guid)).max();
        self.newer.clear();
        // Within one import a pool cannot go back, whichever disks come and go between two reports.
        if was_back || import != self.import && !self.has_caught_up(pool) {
            let is_newer = |guid: &u64| Some(self.rank(*guid)) > best;
            self.newer = absent.iter().copied().filter(is_newer).collect();
        }
        // The ranks stay as they are, so that each later report comes to the same result.
        if !self.newer.is_empty() {
            self.older.extend(&serving);
            return !was_back;
        }

        let has_changed_sides = was_back && self.older.is_disjoint(&serving);
        self.older.retain(|guid| absent.contains(guid));
        self.ranks.retain(|guid, _| absent.contains(guid));
        let next = self
            .ranks
            .values()
            .max()
            .map_or(1, |rank| rank.saturating_add(1));
        self.ranks.extend(serving.iter().map(|guid| (*guid, next)));
        self.import = import;
        self.scan = pool.scan.as_ref().and_then(|scan| scan.start);
        has_changed_sides
    }

    fn rank(&self, guid: u64) -> u64 {
        self.ranks.get(&guid).copied().unwrap_or_default()
    }

    /// Whether a scan shows that the disks in service were back in the pool after the last report,
    /// as when the exporter did not run. A disk that stayed away knows of no later scan.
    fn has_caught_up(&self, pool: &Pool) -> bool {
        let Some(scan) = pool.scan.as_ref().filter(|scan| scan.start > self.scan) else {
            return false;
        };
        if scan.start < pool.imported {
            return true;
        }
        // If all of them were resilvered in this import, their source has left only since.
        let mut serving = data_disks(pool).filter(|disk| disk.serves() == Some(true));
        scan.function == ScanFunction::Resilver && serving.all(was_written)
    }
}

/// The data disks that are in service, and the others. `None` if the report does not show which
/// disks get the writes: the kernel calls the lost disks of a suspended pool online.
fn split(pool: &Pool) -> Option<(BTreeSet<u64>, BTreeSet<u64>)> {
    let is_open = pool.root.as_ref()?.serves()?;
    if !is_open || pool.suspended.is_some() || !pool.problems.is_empty() {
        return None;
    }

    let mut serving = BTreeSet::new();
    let mut absent = BTreeSet::new();
    for disk in data_disks(pool) {
        if disk.serves()? {
            serving.insert(disk.guid?);
        } else {
            absent.insert(disk.guid?);
        }
    }
    Some((serving, absent))
}

fn data_disks(pool: &Pool) -> impl Iterator<Item = &Vdev> {
    let tops = pool.tops().iter().filter(|top| holds_data(top));
    tops.flat_map(Vdev::walk).filter(|vdev| vdev.is_leaf())
}
