//! The metrics of the zfs role: name, help, type, unit and labels of every metric. To add a label, to the pool's state for
//! example, add it here and to the `push` in `observe`.
//!
//! If a value is unknown or does not apply there is no sample; it is never written as 0. Metrics marked *(live)* are read at
//! each scrape from kernel files that cannot block. Those marked *(remembered)* are kept over restarts. All others come from
//! the pool status, which is read in the background: they are dropped when it is older than `stale-after`. Its time is in
//! `gjallarhorn_source_last_success_timestamp_seconds{role="zfs",source="pool_stats"}`.

use gjallarhorn_metrics::families;
use gjallarhorn_zfs::parse::model::{
    Aux, Class, Condition, PoolState, ScanFunction, ScanResult, SpareState, VdevState,
};
use gjallarhorn_zfs::parse::repair::Step;

/// The kinds of errors that a device counts.
pub const ERROR_TYPES: &[&str] = &["read", "write", "checksum", "dio_verify", "initialize", "trim"];

families! {
    /// 1 if the ZFS module is loaded and the list of pools could be read (live).
    pub UP = gauge "zfs_up" None [];
    /// The loaded ZFS module (live).
    pub MODULE_INFO = gauge "zfs_module_info" None [version];

    /// State of the pool, one series for each state, 1 for the current one (live).
    pub POOL_STATE = gauge "zfs_pool_state" None [pool, state: PoolState::WORDS];
    /// 1 for each pool that should be there: named in the configuration, or seen before and not forgotten (live).
    pub POOL_EXPECTED = gauge "zfs_pool_expected" None [pool];
    /// 1 if an expected pool is present now, 0 if it is not. No sample in the first minute after a pool has disappeared, until
    /// it is known whether it was exported (live).
    pub POOL_IMPORTED = gauge "zfs_pool_imported" None [pool];
    /// When a pool that had been in use was exported or destroyed; no sample once it is back (remembered).
    pub POOL_REMOVED = gauge "zfs_pool_removed_timestamp_seconds" Seconds [pool];
    /// How long the kernel has been writing the current transaction group, 0 if it is writing none. The only sign of devices
    /// that hang without an error (live).
    pub POOL_TXG_SYNCING_SECONDS = gauge "zfs_pool_txg_syncing_seconds" Seconds [pool];
    /// When this exporter first saw the pool, to find pools that were never scrubbed (remembered).
    pub POOL_FIRST_SEEN = gauge "zfs_pool_first_seen_timestamp_seconds" Seconds [pool];

    /// Guid of the pool.
    pub POOL_INFO = gauge "zfs_pool_info" None [pool, guid];
    /// Problems that `zpool status` can report, each evaluated separately: 1 if the pool has it, 0 if not, no sample if that is
    /// unknown.
    pub POOL_CONDITION = gauge "zfs_pool_condition" None [pool, condition: Condition::WORDS];
    /// 1 if `zpool status -x` would call the pool healthy. Blocks smaller than those of a device do not count as a problem.
    pub POOL_HEALTHY = gauge "zfs_pool_healthy" None [pool];
    /// Approximate number of permanent data errors: files, blocks or metadata that cannot be repaired.
    pub POOL_DATA_ERRORS = gauge "zfs_pool_data_errors" None [pool];
    /// Raw size of the pool, parity included.
    pub POOL_SIZE_BYTES = gauge "zfs_pool_size_bytes" Bytes [pool];
    /// Raw space in use.
    pub POOL_ALLOCATED_BYTES = gauge "zfs_pool_allocated_bytes" Bytes [pool];
    /// Raw space not in use.
    pub POOL_FREE_BYTES = gauge "zfs_pool_free_bytes" Bytes [pool];
    /// Space that can still be written, without parity: AVAIL in `zfs list`. Less than what is free, because ZFS keeps a
    /// reserve, and reservations and quotas count. At 0 writes fail.
    pub POOL_AVAILABLE_BYTES = gauge "zfs_pool_available_bytes" Bytes [pool];
    /// Total space for data, without parity; `zfs_pool_available_bytes` is the part that is left. At most the quota of the root
    /// dataset.
    pub POOL_USABLE_BYTES = gauge "zfs_pool_usable_bytes" Bytes [pool];
    /// Fragmentation of the free space.
    pub POOL_FRAGMENTATION_RATIO = gauge "zfs_pool_fragmentation_ratio" Ratio [pool];
    /// Space that the devices have and the pool does not use yet.
    pub POOL_EXPANDABLE_BYTES = gauge "zfs_pool_expandable_bytes" Bytes [pool];
    /// Space held by the pool's checkpoint; no sample without one.
    pub POOL_CHECKPOINT_BYTES = gauge "zfs_pool_checkpoint_bytes" Bytes [pool];
    /// When the pool's checkpoint was taken; no sample without one.
    pub POOL_CHECKPOINT_CREATED = gauge "zfs_pool_checkpoint_created_timestamp_seconds" Seconds [pool];
    /// When the pool was imported; error counters start anew then.
    pub POOL_IMPORTED_TIMESTAMP = gauge "zfs_pool_imported_timestamp_seconds" Seconds [pool];
    /// How many more disks can fail in the weakest vdev before data is lost; -1 if data is already unavailable. Log, cache and
    /// spare devices do not count.
    pub POOL_REDUNDANCY_REMAINING = gauge "zfs_pool_redundancy_remaining" None [pool];
    /// How many disks can fail in the weakest vdev when all disks work.
    pub POOL_REDUNDANCY_DESIGNED = gauge "zfs_pool_redundancy_designed" None [pool];
    /// Number of data and log devices that do not work.
    pub POOL_DAMAGED_LEAVES = gauge "zfs_pool_damaged_leaves" None [pool];
    /// Number of hot spares by state.
    pub POOL_SPARES = gauge "zfs_pool_spares" None [pool, state: SpareState::WORDS];

    /// 1 while the scan is running or paused.
    pub SCAN_ACTIVE = gauge "zfs_scan_active" None [pool, function: ScanFunction::WORDS];
    /// 1 while the scan is paused.
    pub SCAN_PAUSED = gauge "zfs_scan_paused" None [pool, function: ScanFunction::WORDS];
    /// When the last scan started.
    pub SCAN_START = gauge "zfs_scan_start_timestamp_seconds" Seconds
        [pool, function: ScanFunction::WORDS, result: ScanResult::WORDS];
    /// When the last scan ended; no sample while it runs.
    pub SCAN_END = gauge "zfs_scan_end_timestamp_seconds" Seconds
        [pool, function: ScanFunction::WORDS, result: ScanResult::WORDS];
    /// Bytes the last scan has to read, without skipped ones.
    pub SCAN_TOTAL_BYTES = gauge "zfs_scan_total_bytes" Bytes [pool, function: ScanFunction::WORDS];
    /// Bytes the last scan has read.
    pub SCAN_ISSUED_BYTES = gauge "zfs_scan_issued_bytes" Bytes [pool, function: ScanFunction::WORDS];
    /// Bytes the last scan repaired (scrub) or wrote (resilver).
    pub SCAN_REPAIRED_BYTES = gauge "zfs_scan_repaired_bytes" Bytes [pool, function: ScanFunction::WORDS];
    /// Errors the last scan could not repair.
    pub SCAN_ERRORS = gauge "zfs_scan_errors" None [pool, function: ScanFunction::WORDS];
    /// Progress of the running scan, by bytes read; no sample when none is running.
    pub SCAN_PROGRESS_RATIO = gauge "zfs_scan_progress_ratio" Ratio [pool, function: ScanFunction::WORDS];
    /// Estimated time until the running scan ends; no sample when none is running, it is paused, or the speed is unknown.
    pub SCAN_REMAINING_SECONDS = gauge "zfs_scan_remaining_seconds" Seconds [pool, function: ScanFunction::WORDS];

    /// When the last complete scrub ended. It is kept over resilvers, canceled scrubs and reboots; no sample if none was seen
    /// (remembered).
    pub LAST_SCRUB_COMPLETED = gauge "zfs_pool_last_scrub_completed_timestamp_seconds" Seconds [pool];
    /// Errors that scrub could not repair (remembered).
    pub LAST_SCRUB_ERRORS = gauge "zfs_pool_last_scrub_errors" None [pool];
    /// Bytes that scrub repaired (remembered).
    pub LAST_SCRUB_REPAIRED_BYTES = gauge "zfs_pool_last_scrub_repaired_bytes" Bytes [pool];
    /// How long that scrub took (remembered).
    pub LAST_SCRUB_DURATION_SECONDS = gauge "zfs_pool_last_scrub_duration_seconds" Seconds [pool];
    /// When the last complete resilver or sequential rebuild ended (remembered).
    pub LAST_RESILVER_COMPLETED = gauge "zfs_pool_last_resilver_completed_timestamp_seconds" Seconds [pool];

    /// Progress of the sequential rebuild of this top-level vdev; no sample when none is running.
    pub REBUILD_PROGRESS_RATIO = gauge "zfs_rebuild_progress_ratio" Ratio [pool, vdev];
    /// Progress of the expansion of this raidz vdev; no sample when none is running.
    pub EXPANSION_PROGRESS_RATIO = gauge "zfs_expansion_progress_ratio" Ratio [pool, vdev];
    /// Progress of the removal of this top-level vdev; no sample when none is running.
    pub REMOVAL_PROGRESS_RATIO = gauge "zfs_removal_progress_ratio" Ratio [pool, vdev];

    /// Properties of a vdev. `vdev` is its path in the pool (`raidz2-0/sda`), `disk` the short name of a device, or its guid if
    /// it is gone and had a name such as `sda`.
    pub VDEV_INFO = gauge "zfs_vdev_info" None
        [pool, vdev, guid, type, class: Class::WORDS, path, phys_path, parent, disk];
    /// State of a vdev.
    pub VDEV_STATE = gauge "zfs_vdev_state" None [pool, vdev, state: VdevState::WORDS];
    /// Reason for the state of a vdev; no sample when there is none.
    pub VDEV_AUX = gauge "zfs_vdev_aux" None [pool, vdev, reason: Aux::WORDS];
    /// 1 for each data or log device that does not work: the disk to look at.
    pub VDEV_DAMAGED = gauge "zfs_vdev_damaged" None [pool, vdev, disk, state: VdevState::WORDS];
    /// Errors of a vdev since it was imported or cleared.
    pub VDEV_ERRORS = counter "zfs_vdev_errors_total" None [pool, vdev, type: ERROR_TYPES];
    /// Reads and writes that took longer than `zio_slow_io_ms` (30 s) since import or clear.
    pub VDEV_SLOW_IOS = counter "zfs_vdev_slow_ios_total" None [pool, vdev];
    /// How many more disks of this top-level vdev can fail before data is lost; -1 if data is already unavailable.
    pub VDEV_REDUNDANCY_REMAINING = gauge "zfs_vdev_redundancy_remaining" None [pool, vdev];
    /// How many disks of this top-level vdev can fail when all disks work.
    pub VDEV_REDUNDANCY_DESIGNED = gauge "zfs_vdev_redundancy_designed" None [pool, vdev];
    /// Raw size of a top-level vdev.
    pub VDEV_SIZE_BYTES = gauge "zfs_vdev_size_bytes" Bytes [pool, vdev];
    /// Raw space in use on a top-level vdev.
    pub VDEV_ALLOCATED_BYTES = gauge "zfs_vdev_allocated_bytes" Bytes [pool, vdev];

    /// The physical disk of a device, remembered from when it worked. `name` is unique on the host, `slot` its name in
    /// `/dev/disk/by-path`, `device` that of the kernel while it is connected, `replace` the command that replaces it by NEW.
    pub DISK_INFO = gauge "zfs_disk_info" None
        [pool, vdev, guid, name, serial, model, medium, bay, slot, device, replace];
    /// Size of the physical disk of a device.
    pub DISK_SIZE_BYTES = gauge "zfs_disk_size_bytes" Bytes [pool, vdev];
    /// The order in which the disks of a pool need attention, from 1; the weakest vdev comes first. `step` says what to do.
    pub DISK_REPAIR_ORDER = gauge "zfs_disk_repair_order" None
        [pool, vdev, step: Step::WORDS, state: VdevState::WORDS];
}
