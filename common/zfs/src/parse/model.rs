//! The model of a pool: its vdevs, their state and its scans, with the terms of OpenZFS.
//!
//! Every value that may be unknown is an `Option`. An absent value never becomes a number: the
//! metric is then absent too.

pub use super::states::{
    Aux, Class, Condition, PoolState, ScanFunction, ScanResult, SpareState, VdevState,
};

use super::activity::{Activity, DedupTable};
use super::layout::VdevStats;

/// A pool as one POOL_STATS reply describes it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pool {
    /// Its name.
    pub name: Option<String>,
    /// Its guid.
    pub guid: Option<u64>,
    /// `pool_state_t`: 0 is in active use.
    pub activity: Option<u64>,
    /// Version of the on-disk format; 5000 has features.
    pub version: Option<u64>,
    /// Approximate number of permanent data errors.
    pub data_errors: Option<u64>,
    /// Why it is suspended, if it is.
    pub suspended: Option<Suspension>,
    /// Number of the documented bug that affects the pool; 0 is none.
    pub errata: Option<u64>,
    /// When it was imported, in seconds since 1970.
    pub imported: Option<u64>,
    /// The id of the host that has imported it, or was the last to do so.
    pub hostid: Option<u64>,
    /// The features it has enabled, in their long form (`org.zfsonlinux:large_dnode`).
    pub features: Option<Vec<String>>,
    /// The `compatibility` property, if it is set.
    pub compatibility: Option<String>,
    /// The root of the tree: its children are the top-level vdevs.
    pub root: Option<Vdev>,
    /// Hot spares.
    pub spares: Vec<Vdev>,
    /// Read caches.
    pub caches: Vec<Vdev>,
    /// The running or last scrub or resilver.
    pub scan: Option<Scan>,
    /// The running or last scrub of known errors.
    pub error_scrub: Option<ErrorScrub>,
    /// The running or last removal of a device.
    pub removal: Option<Copying>,
    /// The running or last expansion of a raidz vdev.
    pub expansion: Option<Copying>,
    /// The checkpoint, if there is one.
    pub checkpoint: Option<Checkpoint>,
    /// The dedup table; it has no entries in a pool that does not use dedup.
    pub dedup: Option<DedupTable>,
    /// How much can still be written. It is not in this reply but in that for the root dataset.
    pub writable: Option<Writable>,
    /// The parts of the reply that could not be read, as text.
    pub problems: Vec<String>,
    /// Arrays of an unknown length.
    pub foreign_layouts: Vec<ForeignLayout>,
}

/// Why a pool is suspended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suspension {
    /// Devices failed.
    Io,
    /// Multihost protection could not write to the devices.
    Multihost,
}

/// The space of a pool for data, in bytes without parity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Writable {
    /// How much can still be written; at 0 every write fails.
    pub available: u64,
    /// The total space for data, including the reserve of ZFS; at most the quota of the root
    /// dataset.
    pub usable: u64,
}

/// An array of a length that no known version has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ForeignLayout {
    /// The array's name.
    pub array: &'static str,
    /// Its length in words.
    pub words: usize,
}

/// A vdev: a device, or a group of devices such as a mirror.
#[derive(Clone, Debug, PartialEq)]
pub struct Vdev {
    /// Its place in the tree, as `zpool status` names the parts: `raidz2-0/sda`. Unique in the
    /// pool.
    pub name: String,
    /// What it is.
    pub kind: VdevKind,
    /// What its top-level vdev stores.
    pub class: Class,
    /// `id` among its siblings.
    pub id: Option<u64>,
    /// Its guid.
    pub guid: Option<u64>,
    /// The last known path of its device.
    pub path: Option<String>,
    /// The path of the slot.
    pub phys_path: Option<String>,
    /// The name of its device in `/dev/disk/by-id` when it last worked.
    pub devid: Option<String>,
    /// ZFS was given the whole disk, not a partition.
    pub whole_disk: bool,
    /// Its counters; absent if the reply has none.
    pub stats: Option<VdevStats>,
    /// The I/O of a device; empty for a group of devices.
    pub activity: Activity,
    /// It missed writes, and the resilver or rebuild that copies them has not finished.
    pub incomplete: bool,
    /// It was attached and has never had all its data.
    pub attached: bool,
    /// The running or last sequential rebuild of this top-level vdev.
    pub rebuild: Option<Copying>,
    /// The vdevs that it consists of; empty for a device.
    pub children: Vec<Vdev>,
}

impl Vdev {
    /// Its state, if the reply has one.
    #[must_use]
    pub fn state(&self) -> Option<VdevState> {
        self.stats.as_ref().and_then(|stats| stats.state)
    }

    /// Why it is in its state, if there is a reason.
    #[must_use]
    pub fn aux(&self) -> Option<Aux> {
        self.stats.as_ref().and_then(|stats| stats.aux)
    }

    /// Whether it can be read and written; `None` if that is unknown.
    #[must_use]
    pub fn serves(&self) -> Option<bool> {
        self.state()
            .map(|state| matches!(state, VdevState::Online | VdevState::Degraded))
    }

    /// Total and used raw bytes; `None` where the kernel does not count them (devices below a
    /// top-level vdev).
    #[must_use]
    pub fn space(&self) -> Option<(u64, u64)> {
        let stats = self.stats.as_ref()?;
        Some((stats.space.filter(|space| *space > 0)?, stats.allocated?))
    }

    /// True for a device, false for a group of devices.
    #[must_use]
    pub fn is_leaf(&self) -> bool {
        self.children.is_empty()
            && matches!(
                self.kind,
                VdevKind::Disk | VdevKind::File | VdevKind::DistributedSpare | VdevKind::Other
            )
    }

    /// The short name of its device: the last part of the path, without the partition. `None`
    /// without a path.
    #[must_use]
    pub fn device(&self) -> Option<&str> {
        self.path
            .as_deref()
            .and_then(|path| path.rsplit('/').next())
            .filter(|name| !name.is_empty())
    }

    /// Whether it works or, as a spare, works in the place of another device.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.serves() == Some(true) || self.class == Class::Spare && self.aux() == Some(Aux::Spared)
    }

    /// Whether its path is a name such as `/dev/sde`, which another disk may get once this one is
    /// gone.
    #[must_use]
    pub fn has_kernel_name(&self) -> bool {
        self.kind == VdevKind::Disk
            && self
                .path
                .as_deref()
                .and_then(|path| path.strip_prefix("/dev/"))
                .is_some_and(|name| !name.contains('/'))
    }

    /// This vdev and all vdevs below it, from the top down.
    pub fn walk(&self) -> impl Iterator<Item = &Vdev> {
        let mut open = vec![self];
        std::iter::from_fn(move || {
            let next = open.pop()?;
            open.extend(next.children.iter().rev());
            Some(next)
        })
    }
}

/// What a vdev is (`vdev_op_type` in OpenZFS).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VdevKind {
    /// The root of the tree.
    Root,
    /// A disk or a partition.
    Disk,
    /// A file that is used as a disk.
    File,
    /// Every child has a copy of the data.
    Mirror,
    /// Single, double or triple parity; `None` if it is unknown.
    Raidz(Option<u64>),
    /// Like raidz, with spare space distributed over all devices.
    Draid(Option<u64>),
    /// The spare space of a draid that is used as a device.
    DistributedSpare,
    /// A device that is being replaced, and its replacement.
    Replacing,
    /// A failed device and the spare that replaces it.
    Sparing,
    /// A top-level vdev whose device was removed; its data was moved to others.
    Gone,
    /// A top-level vdev that is missing.
    Missing,
    /// A kind this version does not know.
    Other,
}

impl VdevKind {
    /// The name that the kernel uses, without parity; `gone` and `unknown` are our own names.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            VdevKind::Root => "root",
            VdevKind::Disk => "disk",
            VdevKind::File => "file",
            VdevKind::Mirror => "mirror",
            VdevKind::Raidz(_) => "raidz",
            VdevKind::Draid(_) => "draid",
            VdevKind::DistributedSpare => "dspare",
            VdevKind::Replacing => "replacing",
            VdevKind::Sparing => "spare",
            VdevKind::Gone => "gone",
            VdevKind::Missing => "missing",
            VdevKind::Other => "unknown",
        }
    }
}

/// A scrub or resilver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scan {
    /// Scrub or resilver.
    pub function: ScanFunction,
    /// Running, finished or canceled.
    pub result: ScanResult,
    /// It is running and paused.
    pub paused: bool,
    /// When it began, in seconds since 1970.
    pub start: Option<u64>,
    /// When it ended.
    pub end: Option<u64>,
    /// Bytes to read, without skipped ones.
    pub total: Option<u64>,
    /// Bytes read.
    pub issued: Option<u64>,
    /// Bytes repaired or resilvered.
    pub repaired: Option<u64>,
    /// Errors that could not be repaired.
    pub errors: Option<u64>,
    /// When the present pass began, in seconds since 1970.
    pub pass_start: Option<u64>,
    /// Seconds of the present pass spent paused.
    pub pass_paused: Option<u64>,
    /// Bytes read in the present pass.
    pub pass_issued: Option<u64>,
}

/// A scrub of known errors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErrorScrub {
    /// Running, finished or canceled.
    pub result: ScanResult,
    /// It is running and paused.
    pub paused: bool,
    /// When it began, in seconds since 1970.
    pub start: Option<u64>,
    /// When it ended.
    pub end: Option<u64>,
}

/// A rebuild, a removal or an expansion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Copying {
    /// Running, finished or canceled.
    pub result: ScanResult,
    /// The `id` of the top-level vdev, if it is known.
    pub vdev: Option<u64>,
    /// When it ended, in seconds since 1970.
    pub end: Option<u64>,
    /// Total bytes.
    pub total: Option<u64>,
    /// Bytes done.
    pub done: Option<u64>,
}

/// A checkpoint of the whole pool.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkpoint {
    /// When it was taken, in seconds since 1970.
    pub taken: Option<u64>,
    /// Bytes it holds.
    pub space: Option<u64>,
}

impl Pool {
    /// The top-level vdevs.
    #[must_use]
    pub fn tops(&self) -> &[Vdev] {
        self.root.as_ref().map_or(&[], |root| &root.children)
    }

    /// The last rebuild of each top-level vdev that has had one.
    pub(crate) fn rebuilds(&self) -> impl Iterator<Item = &Copying> {
        self.tops().iter().filter_map(|top| top.rebuild.as_ref())
    }

    /// Whether a resilver is running.
    pub(crate) fn is_resilvering(&self) -> bool {
        self.scan.as_ref().is_some_and(|scan| {
            scan.function == ScanFunction::Resilver && scan.result == ScanResult::Running
        })
    }

    /// The last scan, if it is a scrub that has read all data, unlike `zpool scrub -C` and one of a
    /// range of dates. The kernel does not say so, and a complete one also reads less than was
    /// allocated at its start: not what was freed meanwhile, and not what a checkpoint holds.
    #[must_use]
    pub fn complete_scrub(&self) -> Option<&Scan> {
        /// What even an empty pool has allocated for blocks that are being freed, in bytes.
        const OVERHEAD: u64 = 4 << 20;
        let scan = self.scan.as_ref()?;
        if scan.function != ScanFunction::Scrub || scan.result != ScanResult::Finished {
            return None;
        }
        let Some((issued, total)) = scan.issued.zip(scan.total) else {
            return Some(scan);
        };
        let allocated = self.space().map_or(total, |(_, now)| now.min(total));
        let checkpoint = self.checkpoint.as_ref();
        let held = checkpoint.and_then(|one| one.space).unwrap_or(0);
        if issued.saturating_add(OVERHEAD) < allocated.saturating_sub(held) / 5 * 4 {
            return None;
        }
        Some(scan)
    }

    /// Whether a scan, rebuild, removal or expansion is running or paused.
    #[must_use]
    pub fn is_at_work(&self) -> bool {
        let scans = self
            .scan
            .iter()
            .map(|scan| scan.result)
            .chain(self.error_scrub.iter().map(|scrub| scrub.result));
        let copies = self
            .removal
            .iter()
            .chain(&self.expansion)
            .chain(self.rebuilds())
            .map(|copy| copy.result);
        scans
            .chain(copies)
            .any(|result| result == ScanResult::Running)
    }

    /// Every vdev except the root: the top-level vdevs with all below them, then spares, then
    /// caches.
    pub fn vdevs(&self) -> impl Iterator<Item = &Vdev> {
        self.tops()
            .iter()
            .chain(&self.spares)
            .chain(&self.caches)
            .flat_map(Vdev::walk)
    }

    /// Fragmentation of the free space in percent, calculated as in the kernel module: the mean of
    /// the top-level vdevs for data, weighted by size; absent if one of them is unknown
    /// (`metaslab_class_fragmentation` in OpenZFS `metaslab.c`).
    #[must_use]
    pub fn fragmentation(&self) -> Option<u64> {
        let mut weighted = 0_u128;
        let mut space = 0_u128;
        for top in self
            .tops()
            .iter()
            .filter(|top| top.class == Class::Normal && top.kind != VdevKind::Gone)
        {
            let stats = top.stats.as_ref()?;
            let size = u128::from(stats.space?);
            weighted += u128::from(stats.fragmentation?) * size;
            space += size;
        }
        weighted
            .checked_div(space)
            .and_then(|percent| u64::try_from(percent).ok())
    }

    /// Total and used raw bytes; `None` for a pool that is not open, whose counters are 0.
    #[must_use]
    pub fn space(&self) -> Option<(u64, u64)> {
        let root = self
            .root
            .as_ref()
            .filter(|root| root.serves() == Some(true))?;
        root.space()
    }

    /// Total bytes for data, without parity; special, dedup and log devices do not count, as in
    /// `spa_update_dspace` of OpenZFS `spa_misc.c`. `None` if the size of a vdev is unknown.
    #[must_use]
    pub(crate) fn usable(&self) -> Option<u64> {
        let each = self
            .tops()
            .iter()
            .filter(|top| top.class == Class::Normal && top.kind != VdevKind::Gone);
        each.map(|top| top.stats.as_ref().and_then(|stats| stats.usable))
            .try_fold(0_u64, |sum, one| sum.checked_add(one?))
            .filter(|sum| *sum > 0)
    }

    /// Bytes that the devices have and the pool does not use yet. `None` unless every top-level
    /// vdev works: for others the kernel subtracts sizes that it does not know.
    #[must_use]
    pub fn expandable(&self) -> Option<u64> {
        let each = self.tops().iter().filter(|top| top.kind != VdevKind::Gone);
        each.map(|top| {
            top.stats
                .as_ref()
                .filter(|_| top.serves() == Some(true))
                .and_then(|stats| stats.expandable)
        })
        .try_fold(0_u64, |sum, one| sum.checked_add(one?))
    }
}
