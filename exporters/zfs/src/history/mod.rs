//! The history of the pools, which is kept over a restart because the kernel does not have it:
//! which pools should be present, the last complete scrub (ZFS overwrites it with the next resilver
//! or canceled scrub), which disks still have to be resilvered, which have the newest state, and
//! their errors and faults.
//!
//! Pure functions; the role stores the history in the state folder.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_zfs::parse::model::{Pool, Scan, ScanFunction, ScanResult};
use serde::{Deserialize, Serialize};

use drops::Drops;
pub(crate) use outdated::Outdated;
use outdated::mark;
pub(crate) use sides::{Side, Sides};
pub(crate) use troubles::Damage;
use troubles::Trouble;

use crate::identity::Identity;

mod drops;
mod outdated;
mod sides;
#[cfg(test)]
mod tests;
mod troubles;
mod visits;

/// Version of the state file.
pub(crate) const VERSION: u32 = 1;

/// A pool that has been absent for this many seconds, in the boot in which it was seen, was
/// exported or destroyed. Machines also export their pools when they shut down, but are off by
/// then.
const REMOVED_AFTER_SECONDS: u64 = 60;
/// How many seconds the history of a removed pool is kept: two years.
const KEPT_SECONDS: u64 = 2 * 365 * 86_400;

/// The history of all pools of a machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct History {
    pools: BTreeMap<String, PoolHistory>,
    /// By the guid of the device.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    troubles: BTreeMap<u64, Trouble>,
    #[serde(skip)]
    recent: Recent,
}

/// What only the next reports need. It is not stored, so it makes no two histories differ.
#[derive(Clone, Debug, Default, Eq)]
struct Recent {
    /// By the guid of the pool.
    drops: BTreeMap<u64, Drops>,
    /// When the record of a device ended because its counters went down, and what it had.
    cleared: BTreeMap<u64, (u64, Damage)>,
}

impl PartialEq for Recent {
    fn eq(&self, _: &Recent) -> bool {
        true
    }
}

/// The history of one pool. Times are in seconds since 1970 UTC.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct PoolHistory {
    /// Its guid, if it is known.
    pub guid: Option<u64>,
    /// When it was first seen.
    pub first_seen: u64,
    /// The last complete scrub.
    pub scrub: Option<Finished>,
    /// When the last complete resilver or rebuild ended.
    pub resilver: Option<u64>,
    /// Disks that were unavailable and are not resilvered yet, by guid.
    pub outdated: BTreeMap<u64, Outdated>,
    /// Which of its disks have its newest state.
    #[serde(skip_serializing_if = "Sides::is_empty")]
    pub sides: Sides,
    /// The boot id when it was last seen open.
    pub boot: Option<String>,
    /// Since when it is absent.
    pub absent_since: Option<u64>,
    /// When it was exported or destroyed.
    pub removed: Option<u64>,
    /// Whether it is listed in `forget` in the configuration, and was not seen since it was taken
    /// off that list.
    pub forgotten: bool,
    /// Whether it is listed in `removable` in the configuration.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub removable: bool,
    /// When it was last imported again after an export.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub returned: Option<u64>,
    /// Whether it was only seen while the kernel tried to open it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub never_open: bool,
    /// The physical disks of its devices, by guid.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub disks: BTreeMap<u64, Identity>,
}

/// The pools that are present at a moment.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Present<'a> {
    /// Their names.
    pub pools: &'a BTreeSet<String>,
    /// The boot id, if it is known.
    pub boot: Option<&'a str>,
    /// Seconds since 1970.
    pub now: u64,
}

/// A complete scrub.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Finished {
    /// When it ended.
    pub end: u64,
    /// When it began.
    pub start: Option<u64>,
    /// Errors it could not repair.
    pub errors: Option<u64>,
    /// Bytes it repaired.
    pub repaired: Option<u64>,
}

impl History {
    /// The history of a pool.
    #[must_use]
    pub(crate) fn pool(&self, pool: &str) -> Option<&PoolHistory> {
        self.pools.get(pool)
    }

    /// The remembered disks of a pool.
    pub(crate) fn disks_mut(&mut self, pool: &str) -> Option<&mut BTreeMap<u64, Identity>> {
        self.pools.get_mut(pool).map(|past| &mut past.disks)
    }

    /// The remembered disks of all pools that were not removed.
    pub(crate) fn disks(&self) -> impl Iterator<Item = &Identity> {
        self.pools
            .values()
            .filter(|past| past.removed.is_none())
            .flat_map(|past| past.disks.values())
    }

    /// The pools that were seen and should still be present.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        let expected = self
            .pools
            .iter()
            .filter(|(_, past)| !past.forgotten && !past.removable && past.removed.is_none());
        expected.map(|(name, _)| name.as_str())
    }

    /// The pools that were exported or destroyed, with the time. Those that come and go are not
    /// among them.
    pub(crate) fn removed(&self) -> impl Iterator<Item = (&str, u64)> {
        let known = self
            .pools
            .iter()
            .filter(|(_, past)| !past.forgotten && !past.comes_and_goes());
        known.filter_map(|(name, past)| Some((name.as_str(), past.removed?)))
    }

    /// Notes that a pool is present and open.
    pub(crate) fn saw(&mut self, pool: &str, present: Present<'_>) {
        let new = || PoolHistory {
            first_seen: present.now,
            ..PoolHistory::default()
        };
        let past = self.pools.entry(pool.to_owned()).or_insert_with(new);
        past.boot = present.boot.map(str::to_owned);
        past.returned = past.removed.map(|_| present.now).or(past.returned);
        (
            past.absent_since,
            past.removed,
            past.forgotten,
            past.never_open,
        ) = (None, None, false, false);
    }

    /// Notes that the kernel knows a pool and has not opened it. If it disappears, its import has
    /// failed: it is as missing, removed or unknown as it was before.
    pub(crate) fn saw_unopened(&mut self, pool: &str, present: Present<'_>) {
        let new = || PoolHistory {
            first_seen: present.now,
            never_open: true,
            ..PoolHistory::default()
        };
        self.pools.entry(pool.to_owned()).or_insert_with(new);
    }

    /// Notes that a pool is not expected any more. The history of its scrubs is kept.
    pub(crate) fn forget(&mut self, pool: &str) {
        if let Some(past) = self.pools.get_mut(pool) {
            past.forgotten = true;
        }
    }

    /// Finds out which of the absent pools were exported or destroyed. The kernel never drops an
    /// imported pool by itself, so a pool that disappears without a reboot was removed by somebody.
    /// Returns false until this is known for all of them.
    pub(crate) fn miss(&mut self, present: Present<'_>) -> bool {
        let now = present.now;
        let mut decided = true;
        self.pools
            .retain(|name, past| !past.never_open || present.pools.contains(name));
        let absent = self
            .pools
            .iter_mut()
            .filter(|(name, _)| !present.pools.contains(*name));
        for past in absent
            .map(|(_, past)| past)
            .filter(|past| past.may_be_removed(present.boot))
        {
            // The clock may have been set back.
            let since = past.absent_since.map_or(now, |since| since.min(now));
            past.absent_since = Some(since);
            past.removed = (now - since >= REMOVED_AFTER_SECONDS).then_some(since);
            decided &= past.removed.is_some();
        }
        self.pools.retain(|_, past| {
            past.removed
                .is_none_or(|at| now.saturating_sub(at) < KEPT_SECONDS)
        });
        decided
    }

    /// Updates the history of a pool from its status, and marks in the status the disks that are
    /// not resilvered yet. A renamed pool keeps its history, and its old name is no longer
    /// expected. Another pool with an old name starts without history.
    pub(crate) fn update(&mut self, name: &str, report: &mut Pool, present: Present<'_>) {
        if let Some(guid) = report.guid {
            self.identify(name, guid, present);
        }
        self.saw(name, present);
        if let Some(past) = self.pools.get_mut(name) {
            past.guid = report.guid.or(past.guid);
            past.update(report);
            if past.sides.update(report, present.boot) {
                past.outdated.clear();
            }
            mark(&mut past.outdated, report, present.now);
        }
        self.note_troubles(name, report, present);
    }

    fn identify(&mut self, name: &str, guid: u64, present: Present<'_>) {
        match self.pools.get(name).and_then(|past| past.guid) {
            Some(known) if known == guid => return,
            Some(_) => drop(self.pools.remove(name)),
            None => {}
        }
        let same = |(old, past): (&String, &PoolHistory)| {
            (old != name && past.guid == Some(guid) && !present.pools.contains(old))
                .then(|| old.clone())
        };
        if let Some(past) = self
            .pools
            .iter()
            .find_map(same)
            .and_then(|old| self.pools.remove(&old))
        {
            self.pools.insert(name.to_owned(), past);
        }
    }
}

impl PoolHistory {
    /// Whether the pool was present in this boot and is not known to be removed. If it is absent,
    /// somebody may have just exported it.
    #[must_use]
    pub(crate) fn may_be_removed(&self, boot: Option<&str>) -> bool {
        self.removed.is_none() && boot.is_some() && self.boot.as_deref() == boot
    }

    fn update(&mut self, report: &Pool) {
        if let Some(scan) = report.complete_scrub() {
            self.scrubbed(scan);
        }
        if let Some(scan) = &report.scan
            && scan.result == ScanResult::Finished
            && scan.function == ScanFunction::Resilver
        {
            self.resilver = self.resilver.max(scan.end);
        }
        let rebuilds = report.tops().iter().filter_map(|top| top.rebuild.as_ref());
        let ended = rebuilds
            .filter(|rebuild| rebuild.result == ScanResult::Finished)
            .filter_map(|rebuild| rebuild.end);
        self.resilver = self.resilver.max(ended.max());
    }

    /// Replaces the last scrub by that of the kernel. It may be older than ours if the clock was
    /// set back.
    fn scrubbed(&mut self, scan: &Scan) {
        if let Some(end) = scan.end {
            self.scrub = Some(Finished {
                end,
                start: scan.start,
                errors: scan.errors,
                repaired: scan.repaired,
            });
        }
    }
}
