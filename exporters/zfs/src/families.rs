//! The metrics of the zfs role: name, help, type, unit and labels of every metric. To add a label,
//! to the pool's state for example, add it here and to the `push` in `observe`.
//!
//! If a value is unknown or does not apply there is no sample; it is never written as 0. Metrics
//! marked *(live)* are read at each scrape from kernel files that cannot block. Those marked
//! *(remembered)* are kept over restarts. All others come from the pool status, which is read in
//! the background: they are dropped when it is older than `stale-after`. Its time is in
//! `gjallarhorn_source_last_success_timestamp_seconds{role="zfs",source="pool_stats"}`. Datasets
//! are read in the same way, as the source `datasets`.

use gjallarhorn_metrics::{families, label_values};
use gjallarhorn_zfs::parse::activity::PassState;
use gjallarhorn_zfs::parse::model::{
    Aux, Class, Condition, PoolState, ScanFunction, ScanResult, SpareState, VdevState,
};

/// The kinds of errors that a device counts.
pub(crate) const ERROR_TYPES: &[&str] = &[
    "read",
    "write",
    "checksum",
    "dio_verify",
    "initialize",
    "trim",
];

/// The kinds of requests to the ARC.
pub(crate) const REQUESTS: &[&str] = &[
    "demand_data",
    "demand_metadata",
    "prefetch_data",
    "prefetch_metadata",
];

label_values! {
    /// Why a dataset cannot be used.
    pub(crate) enum Reason {
        /// Its key is not loaded.
        Locked = "locked",
        /// It is not mounted, and needs no key for that.
        Unmounted = "unmounted",
    }
}

label_values! {
    /// The next step for a disk.
    pub(crate) enum Next {
        /// Check its cable: too few disks are left to fill a new one.
        Reconnect = "reconnect",
        /// Replace it.
        Replace = "replace",
        /// Bring it online.
        Online = "online",
        /// Wait for the resilver.
        Wait = "wait",
        /// Replace it, although a spare has its data.
        Spared = "spared",
        /// Tell ZFS its new name.
        Import = "import",
        /// Check what the disks of its pool share, because most of them have errors.
        Check = "check",
        /// Leave it disconnected: its pool went back to an older state, and it has a newer one.
        Newer = "newer",
        /// Leave it disconnected for another reason, which its action gives.
        Leave = "leave",
    }
}

families! {
    /// 1 if the ZFS module is loaded and the list of pools could be read (live).
    pub UP = gauge "zfs_up" None [];
    /// The loaded ZFS module (live).
    pub MODULE_INFO = gauge "zfs_module_info" None [version];

    /// State of the pool, one series for each state, 1 for the current one (live).
    pub POOL_STATE = gauge "zfs_pool_state" None [pool, state: PoolState::WORDS];
    /// 1 for each pool that should be there: named in the configuration, or seen before and not
    /// forgotten (live).
    pub POOL_EXPECTED = gauge "zfs_pool_expected" None [pool];
    /// 1 if an expected pool is present now, 0 if it is not. No sample in the first minute after a
    /// pool has disappeared, until it is known whether it was exported (live).
    pub POOL_IMPORTED = gauge "zfs_pool_imported" None [pool];
    /// When a pool that had been in use was exported or destroyed; no sample once it is back
    /// (remembered).
    pub POOL_REMOVED = gauge "zfs_pool_removed_timestamp_seconds" Seconds [pool];
    /// How long the kernel has been writing the current transaction group, 0 if it is writing none
    /// (live).
    pub POOL_TXG_SYNCING_SECONDS = gauge "zfs_pool_txg_syncing_seconds" Seconds [pool];
    /// For how much of that time no request has finished, on any disk or on one that has requests.
    /// The sign of devices that hang without an error; 0 for a pool that is only slow (live).
    pub(crate) POOL_STALLED_SECONDS = gauge "zfs_pool_stalled_seconds" Seconds [pool];
    /// When this exporter first saw the pool, to find pools that were never scrubbed (remembered).
    pub POOL_FIRST_SEEN = gauge "zfs_pool_first_seen_timestamp_seconds" Seconds [pool];

    /// Guid of the pool.
    pub POOL_INFO = gauge "zfs_pool_info" None [pool, guid];
    /// Problems that `zpool status` can report, each evaluated separately: 1 if the pool has it, 0
    /// if not, no sample if that is unknown.
    pub POOL_CONDITION = gauge "zfs_pool_condition" None [pool, condition: Condition::WORDS];
    /// 1 if `zpool status` would call the pool healthy. Blocks smaller than those of a device do
    /// not count as a problem.
    pub POOL_HEALTHY = gauge "zfs_pool_healthy" None [pool];
    /// Approximate number of permanent data errors: files, blocks or metadata that cannot be
    /// repaired.
    pub POOL_DATA_ERRORS = gauge "zfs_pool_data_errors" None [pool];
    /// Raw size of the pool, parity included.
    pub POOL_SIZE_BYTES = gauge "zfs_pool_size_bytes" Bytes [pool];
    /// Raw space in use.
    pub POOL_ALLOCATED_BYTES = gauge "zfs_pool_allocated_bytes" Bytes [pool];
    /// Raw space not in use.
    pub POOL_FREE_BYTES = gauge "zfs_pool_free_bytes" Bytes [pool];
    /// Space that can still be written, without parity: AVAIL in `zfs list`. Less than what is
    /// free, because ZFS keeps a reserve, and reservations and quotas count. At 0 writes fail.
    pub POOL_AVAILABLE_BYTES = gauge "zfs_pool_available_bytes" Bytes [pool];
    /// Total space for data, without parity; `zfs_pool_available_bytes` is the part that is left.
    /// At most the quota of the root dataset.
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
    /// How many more disks can fail in the weakest vdev before data is lost; -1 if data is already
    /// unavailable. Log, cache and spare devices do not count.
    pub POOL_REDUNDANCY_REMAINING = gauge "zfs_pool_redundancy_remaining" None [pool];
    /// How many disks can fail in the weakest vdev when all disks work.
    pub POOL_REDUNDANCY_DESIGNED = gauge "zfs_pool_redundancy_designed" None [pool];
    /// Number of data and log devices that do not work.
    pub POOL_DAMAGED_LEAVES = gauge "zfs_pool_damaged_leaves" None [pool];
    /// Number of hot spares by state. One that is not connected, or failed while in use, is not
    /// `avail`.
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
    /// Estimated time until the running scan ends; no sample when none is running, it is paused, or
    /// the speed is unknown.
    pub SCAN_REMAINING_SECONDS = gauge "zfs_scan_remaining_seconds" Seconds [pool, function: ScanFunction::WORDS];

    /// When the last complete scrub ended. It is kept over resilvers, canceled scrubs and reboots;
    /// no sample if none was seen (remembered).
    pub LAST_SCRUB_COMPLETED = gauge "zfs_pool_last_scrub_completed_timestamp_seconds" Seconds [pool];
    /// Errors that scrub could not repair (remembered).
    pub LAST_SCRUB_ERRORS = gauge "zfs_pool_last_scrub_errors" None [pool];
    /// Bytes that scrub repaired (remembered).
    pub LAST_SCRUB_REPAIRED_BYTES = gauge "zfs_pool_last_scrub_repaired_bytes" Bytes [pool];
    /// How long that scrub took (remembered).
    pub LAST_SCRUB_DURATION_SECONDS = gauge "zfs_pool_last_scrub_duration_seconds" Seconds [pool];
    /// When the last complete resilver or sequential rebuild ended (remembered).
    pub LAST_RESILVER_COMPLETED = gauge "zfs_pool_last_resilver_completed_timestamp_seconds" Seconds [pool];

    /// 1 if the pool was imported read-only; no sample if `zfs_txg_history` is 0 (with the
    /// datasets).
    pub POOL_READONLY = gauge "zfs_pool_readonly" None [pool];
    /// Number of datasets that have series, that have none because of the limit, and of container
    /// layers that are left out.
    pub POOL_DATASETS = gauge "zfs_pool_datasets" None [pool, state: &["shown", "over_limit", "layer"]];
    /// The space that the present data, the snapshots and the unused reservations of all datasets
    /// take. `dataset` has the most of it. No sample if most of the pool is in datasets that are
    /// excluded.
    pub(crate) POOL_HELD = gauge "zfs_pool_held_bytes" Bytes [pool, holder: &["data", "snapshots", "reservations"], dataset];
    /// Number of datasets that could be used before the last boot, and not since.
    pub POOL_UNUSABLE_DATASETS = gauge "zfs_pool_unusable_datasets" None [pool, reason: Reason::WORDS];
    /// 1 for the first 100 of those datasets for each reason. `encryption_root` has the key, if the
    /// dataset is encrypted.
    pub DATASET_UNUSABLE = gauge "zfs_dataset_unusable" None
        [pool, dataset, reason: Reason::WORDS, encryption_root];
    /// Space of the dataset, its snapshots and all datasets below it: USED in `zfs list`.
    pub DATASET_USED = gauge "zfs_dataset_used_bytes" Bytes [pool, dataset];
    /// The same without the datasets below it, except for container layers that are left out.
    pub DATASET_OWN = gauge "zfs_dataset_own_bytes" Bytes [pool, dataset];
    /// Space that can still be written to the dataset: AVAIL in `zfs list`.
    pub DATASET_AVAILABLE = gauge "zfs_dataset_available_bytes" Bytes [pool, dataset];
    /// Space of its present data, also if it is shared with the origin of a clone: REFER in
    /// `zfs list`.
    pub DATASET_REFERENCED = gauge "zfs_dataset_referenced_bytes" Bytes [pool, dataset];
    /// Used space before compression.
    pub DATASET_LOGICAL_USED = gauge "zfs_dataset_logical_used_bytes" Bytes [pool, dataset];
    /// The part of the used space that its present data takes.
    pub DATASET_USED_BY_DATASET = gauge "zfs_dataset_used_by_dataset_bytes" Bytes [pool, dataset];
    /// The part that destroying all its snapshots would free.
    pub DATASET_USED_BY_SNAPSHOTS = gauge "zfs_dataset_used_by_snapshots_bytes" Bytes [pool, dataset];
    /// The part that the datasets below it take.
    pub DATASET_USED_BY_CHILDREN = gauge "zfs_dataset_used_by_children_bytes" Bytes [pool, dataset];
    /// The part that is only set aside by its `refreservation`; no sample without one.
    pub DATASET_USED_BY_REFRESERVATION = gauge "zfs_dataset_used_by_refreservation_bytes" Bytes [pool, dataset];
    /// The limit of the used space; no sample without one.
    pub DATASET_QUOTA = gauge "zfs_dataset_quota_bytes" Bytes [pool, dataset];
    /// The limit of the referenced space; no sample without one.
    pub DATASET_REFQUOTA = gauge "zfs_dataset_refquota_bytes" Bytes [pool, dataset];
    /// The part of a quota that is used, without what `refreservation` sets aside; no sample for
    /// datasets in `ignore-quota`.
    pub DATASET_QUOTA_USED = gauge "zfs_dataset_quota_used_ratio" Ratio [pool, dataset, kind: &["quota", "refquota"]];
    /// Space that is set aside for the dataset and all below it; no sample if there is none.
    pub DATASET_RESERVATION = gauge "zfs_dataset_reservation_bytes" Bytes [pool, dataset];
    /// Space that is set aside for its present data; no sample if there is none.
    pub DATASET_REFRESERVATION = gauge "zfs_dataset_refreservation_bytes" Bytes [pool, dataset];
    /// Size of a zvol.
    pub DATASET_VOLUME_SIZE = gauge "zfs_dataset_volume_size_bytes" Bytes [pool, dataset];
    /// 1 if the file system is mounted, in any mount namespace.
    pub DATASET_MOUNTED = gauge "zfs_dataset_mounted" None [pool, dataset];
    /// 1 if the key of an encrypted dataset is loaded, 0 if the dataset is locked.
    pub DATASET_KEY_LOADED = gauge "zfs_dataset_key_loaded" None [pool, dataset];
    /// The PersistentVolume of Kubernetes that a dataset is. Its claim is empty unless OpenEBS has
    /// noted it on the dataset.
    pub DATASET_CLAIM_INFO = gauge "zfs_dataset_claim_info" None [pool, dataset, volume, claim_namespace, claim];

    /// Progress of the sequential rebuild of this top-level vdev; no sample when none is running.
    pub REBUILD_PROGRESS_RATIO = gauge "zfs_rebuild_progress_ratio" Ratio [pool, vdev];
    /// Progress of the expansion of this raidz vdev; no sample when none is running.
    pub EXPANSION_PROGRESS_RATIO = gauge "zfs_expansion_progress_ratio" Ratio [pool, vdev];
    /// Progress of the removal of this top-level vdev; no sample when none is running.
    pub REMOVAL_PROGRESS_RATIO = gauge "zfs_removal_progress_ratio" Ratio [pool, vdev];

    /// Properties of a vdev. `vdev` is its path in the pool (`raidz2-0/sda`), `disk` the short name
    /// of a device, or its guid if it is gone and had a name such as `sda`.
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
    /// OpenZFS 2.4 also counts each time that it lets a slow disk of a raidz sit out.
    pub VDEV_SLOW_IOS = counter "zfs_vdev_slow_ios_total" None [pool, vdev];
    /// How many more disks of this top-level vdev can fail before data is lost; -1 if data is
    /// already unavailable.
    pub VDEV_REDUNDANCY_REMAINING = gauge "zfs_vdev_redundancy_remaining" None [pool, vdev];
    /// How many disks of this top-level vdev can fail when all disks work.
    pub VDEV_REDUNDANCY_DESIGNED = gauge "zfs_vdev_redundancy_designed" None [pool, vdev];
    /// Raw size of a top-level vdev.
    pub VDEV_SIZE_BYTES = gauge "zfs_vdev_size_bytes" Bytes [pool, vdev];
    /// Raw space in use on a top-level vdev.
    pub VDEV_ALLOCATED_BYTES = gauge "zfs_vdev_allocated_bytes" Bytes [pool, vdev];

    /// The physical disk of a device, remembered from when it worked. `name` is unique on the host,
    /// `slot` its name in `/dev/disk/by-path`, `device` that of the kernel while it is connected,
    /// `replace` the command that replaces it by NEW.
    pub DISK_INFO = gauge "zfs_disk_info" None
        [pool, vdev, guid, name, serial, model, medium, bay, slot, device, replace];
    /// Size of the physical disk of a device.
    pub DISK_SIZE_BYTES = gauge "zfs_disk_size_bytes" Bytes [pool, vdev];
    /// The order in which the disks of a pool need attention, from 1; the weakest vdev comes first.
    /// `step` says what to do.
    pub DISK_REPAIR_ORDER = gauge "zfs_disk_repair_order" None
        [pool, vdev, step: Next::WORDS, state: VdevState::WORDS];
    /// That step in sentences, with its commands.
    pub DISK_NEXT_STEP = gauge "zfs_disk_next_step_info" None [pool, vdev, action];
    /// How the disk of a partition or mapped device is replaced in all its pools; no sample if one
    /// command does it.
    pub DISK_REPLACEMENT = gauge "zfs_disk_replacement_info" None [pool, vdev, steps];
    /// Errors that ZFS forgot at an import or when the disk was pulled, and whether the disk was
    /// faulted then. No sample once it is replaced or cleared, or has passed a scrub.
    pub DISK_EARLIER_ERRORS = gauge "zfs_disk_earlier_errors" None [pool, vdev, was: &["online", "faulted"]];
    /// How often a disk was away for at most a minute, although nobody took it offline. 0 again
    /// once it has passed a scrub.
    pub(crate) DISK_DROPS = gauge "zfs_disk_drops" None [pool, vdev, guid, name];
    /// Disks of the pool that ZFS has faulted, also before the import or in another pool; no sample
    /// if there are none (remembered).
    pub POOL_FAILED_DISKS = gauge "zfs_pool_failed_disks" None [pool];

    /// Bytes that a disk has read, written or trimmed since the import. `trim` only for a disk that
    /// supports it.
    pub VDEV_IO_BYTES = counter "zfs_vdev_io_bytes_total" Bytes [pool, vdev, op: &["read", "write", "trim"]];
    /// Time that a disk took for each successful read and write since the import: `disk_wait` of
    /// `zpool iostat`. The sum is an estimate from buckets that double in size.
    pub VDEV_IO_DURATION = histogram "zfs_vdev_io_duration_seconds" Seconds [pool, vdev, op: &["read", "write"]];
    /// How many times longer a disk took in the last five minutes than the median of the disks of
    /// its kind in its vdev. No sample for an idle disk, one without such neighbours, or during a
    /// resilver or trim.
    pub VDEV_SLOWDOWN_RATIO = gauge "zfs_vdev_slowdown_ratio" Ratio [pool, vdev];
    /// When the last `zpool trim` of a disk got its state; no sample if there was none. `autotrim`
    /// does not count.
    pub VDEV_TRIM = gauge "zfs_vdev_trim_timestamp_seconds" Seconds [pool, vdev, state: PassState::WORDS];
    /// Progress of an active or suspended `zpool trim`.
    pub VDEV_TRIM_PROGRESS_RATIO = gauge "zfs_vdev_trim_progress_ratio" Ratio [pool, vdev];
    /// When the last `zpool initialize` of a disk got its state; no sample if there was none.
    pub VDEV_INITIALIZE = gauge "zfs_vdev_initialize_timestamp_seconds" Seconds [pool, vdev, state: PassState::WORDS];
    /// Progress of an active or suspended `zpool initialize`.
    pub VDEV_INITIALIZE_PROGRESS_RATIO = gauge "zfs_vdev_initialize_progress_ratio" Ratio [pool, vdev];

    /// Entries of the dedup table; no sample if it has none.
    pub DEDUP_ENTRIES = gauge "zfs_pool_dedup_table_entries" None [pool];
    /// Size of the dedup table on disk.
    pub DEDUP_DISK_BYTES = gauge "zfs_pool_dedup_table_disk_bytes" Bytes [pool];
    /// Memory that the whole dedup table needs.
    pub DEDUP_MEMORY_BYTES = gauge "zfs_pool_dedup_table_memory_bytes" Bytes [pool];
    /// How many times more space the deduplicated blocks would take without dedup, from 1 up: DEDUP
    /// in `zpool list`.
    pub DEDUP_RATIO = gauge "zfs_pool_dedup_ratio" Ratio [pool];

    /// Memory that the ARC, the cache of all pools, uses.
    pub ARC_SIZE_BYTES = gauge "zfs_arc_size_bytes" Bytes [];
    /// The size to which the ARC is growing or shrinking.
    pub ARC_TARGET_BYTES = gauge "zfs_arc_target_bytes" Bytes [];
    /// The lower limit of that size.
    pub ARC_MIN_BYTES = gauge "zfs_arc_min_bytes" Bytes [];
    /// The upper limit of that size.
    pub ARC_MAX_BYTES = gauge "zfs_arc_max_bytes" Bytes [];
    /// Reads that the ARC answered from memory.
    pub ARC_HITS = counter "zfs_arc_hits_total" None [request: REQUESTS];
    /// Reads for which the ARC had to ask a disk.
    pub ARC_MISSES = counter "zfs_arc_misses_total" None [request: REQUESTS];
    /// Writes that were held back because memory was low.
    pub ARC_MEMORY_THROTTLES = counter "zfs_arc_memory_throttles_total" None [];
    /// Space in use on all cache devices; no sample while they hold nothing.
    pub L2ARC_SIZE_BYTES = gauge "zfs_l2arc_size_bytes" Bytes [];
    /// Misses of the ARC that a cache device answered.
    pub L2ARC_HITS = counter "zfs_l2arc_hits_total" None [];
    /// Misses of the ARC that no cache device had.
    pub L2ARC_MISSES = counter "zfs_l2arc_misses_total" None [];
    /// Commits of the ZIL in all pools: synchronous writes and calls of `fsync`.
    pub ZIL_COMMITS = counter "zfs_zil_commits_total" None [];
    /// Bytes that the ZIL has written, to log devices or to others.
    pub ZIL_WRITTEN_BYTES = counter "zfs_zil_written_bytes_total" Bytes [class: &["normal", "log"]];
    /// Writes that ZFS has slowed down because the disks did not keep up.
    pub WRITE_DELAYS = counter "zfs_write_delays_total" None [];
    /// Reads and writes of programs since the dataset was mounted, also those that the ARC
    /// answered. Only for `dataset-io`.
    pub DATASET_IO_OPERATIONS = counter "zfs_dataset_io_operations_total" None [pool, dataset, op: &["read", "write"]];
    /// The bytes of these reads and writes.
    pub DATASET_IO_BYTES = counter "zfs_dataset_io_bytes_total" Bytes [pool, dataset, op: &["read", "write"]];
}
