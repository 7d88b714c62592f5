//! The states of pools and vdevs, with their reasons, classes and conditions, as values of labels.
//!
//! Rules and dashboards use these values. A new state of a pool or a new condition is added here.

use gjallarhorn_service::label_values;

label_values! {
    /// The state of a pool in the kstat `state`, which is read without locks (`spa_state_to_name`
    /// in OpenZFS `spa_misc.c`).
    pub enum PoolState {
        /// Healthy.
        Online = "online",
        /// The pool works with less redundancy than designed.
        Degraded = "degraded",
        /// The metadata of the pool is damaged, or it was marked as faulted.
        Faulted = "faulted",
        /// Taken offline by an administrator, or not opened.
        Offline = "offline",
        /// The devices were removed.
        Removed = "removed",
        /// The pool could not be opened.
        Unavail = "unavail",
        /// All writes wait because too many devices failed while the pool was in use.
        Suspended = "suspended",
        /// Split off into another pool.
        Split = "split",
        /// Being imported or exported, or it failed to open when the machine started.
        Transitioning = "transitioning",
        /// A state that this version does not know.
        Unknown = "unknown",
    }
}

label_values! {
    /// The state of one vdev (`vdev_state_t` in OpenZFS `sys/fs/zfs.h`).
    pub enum VdevState {
        /// Not initialised, or a number this version does not know.
        Unknown = "unknown",
        /// Not open.
        Closed = "closed",
        /// Taken offline by an administrator.
        Offline = "offline",
        /// The device was removed.
        Removed = "removed",
        /// The device could not be opened; `zpool status` prints UNAVAIL.
        CantOpen = "cant_open",
        /// Too many errors, or marked as faulted.
        Faulted = "faulted",
        /// Works, but a device below it has failed.
        Degraded = "degraded",
        /// Works.
        Online = "online",
    }
}

label_values! {
    /// Why a vdev is in its state (`vdev_aux_t` in OpenZFS `sys/fs/zfs.h`).
    pub enum Aux {
        /// The device could not be opened.
        OpenFailed = "open_failed",
        /// The label or the contents are damaged.
        CorruptData = "corrupt_data",
        /// Too few devices below this vdev work.
        NoReplicas = "no_replicas",
        /// The sum of the guids of all devices is wrong: a device is missing.
        BadGuidSum = "bad_guid_sum",
        /// The device is smaller than the one it replaces.
        TooSmall = "too_small",
        /// The label is valid but belongs to another pool or vdev.
        BadLabel = "bad_label",
        /// Written by a newer version.
        VersionNewer = "version_newer",
        /// Written by a version that is too old.
        VersionOlder = "version_older",
        /// Uses a feature this module does not support.
        UnsupportedFeature = "unsupported_feature",
        /// The spare is in use in another pool.
        Spared = "spared",
        /// Too many errors.
        ErrorsExceeded = "errors_exceeded",
        /// A read or write failed while the pool was in use.
        IoFailure = "io_failure",
        /// The log could not be read.
        BadLog = "bad_log",
        /// Marked as faulted by an administrator or by zed.
        External = "external",
        /// Split off into another pool.
        SplitPool = "split_pool",
        /// The sector size does not fit.
        BadAshift = "bad_ashift",
        /// Marked as faulted, also after the next import.
        ExternalPersist = "external_persist",
        /// In use by another host.
        Active = "active",
        /// Every device below was taken offline by an administrator.
        ChildrenOffline = "children_offline",
        /// The smallest block of the device is too large.
        AshiftTooBig = "ashift_too_big",
        /// A reason this version does not know.
        Unknown = "unknown",
    }
}

label_values! {
    /// What a top-level vdev holds.
    pub enum Class {
        /// Data.
        Normal = "normal",
        /// The intent log: synchronous writes that are not yet in the pool.
        Log = "log",
        /// Metadata and small blocks. Losing it loses the pool.
        Special = "special",
        /// Deduplication tables. Losing it loses the pool.
        Dedup = "dedup",
        /// Second-level read cache.
        Cache = "cache",
        /// A hot spare.
        Spare = "spare",
    }
}

label_values! {
    /// What a hot spare is doing.
    pub enum SpareState {
        /// Ready.
        Available = "avail",
        /// It replaces a failed device.
        InUse = "inuse",
        /// It has failed.
        Faulted = "faulted",
        /// It could not be opened.
        Unavailable = "unavail",
    }
}

label_values! {
    /// What a scan does (`pool_scan_func_t` in OpenZFS `sys/fs/zfs.h`).
    pub enum ScanFunction {
        /// Reads all data and repairs blocks with a wrong checksum.
        Scrub = "scrub",
        /// Copies missing data to devices that missed writes.
        Resilver = "resilver",
        /// Reads only blocks with known errors again.
        ErrorScrub = "errorscrub",
    }
}

label_values! {
    /// The result of a scan, or that it is running (`dsl_scan_state_t` in OpenZFS `sys/fs/zfs.h`).
    pub enum ScanResult {
        /// It is running.
        Running = "running",
        /// It is complete.
        Finished = "finished",
        /// It was stopped.
        Canceled = "canceled",
    }
}

label_values! {
    /// The problems that `zpool status` reports, each evaluated separately.
    pub enum Condition {
        /// A device could not be opened.
        MissingDevice = "missing_device",
        /// A device's label is damaged or belongs to something else.
        CorruptLabel = "corrupt_label",
        /// A device is faulted.
        FaultedDevice = "faulted_device",
        /// A device counted read, write or checksum errors, or is degraded.
        DeviceErrors = "device_errors",
        /// A device was taken offline by an administrator.
        OfflineDevice = "offline_device",
        /// A device was removed.
        RemovedDevice = "removed_device",
        /// A resilver is running.
        Resilvering = "resilvering",
        /// A sequential rebuild is running.
        Rebuilding = "rebuilding",
        /// A sequential rebuild ended and no scrub has checked its result.
        ScrubRecommendedAfterRebuild = "scrub_recommended_after_rebuild",
        /// Files or metadata are damaged beyond repair.
        DataErrors = "data_errors",
        /// The pool's own metadata is damaged.
        CorruptPool = "corrupt_pool",
        /// The sum of the guids of all devices is wrong: a device is missing.
        BadGuidSum = "bad_guid_sum",
        /// Suspended because devices failed.
        SuspendedIo = "suspended_io",
        /// Suspended because multihost protection could not write.
        SuspendedMmp = "suspended_mmp",
        /// The intent log could not be read.
        BadLog = "bad_log",
        /// The pool has an old version of the on-disk format, which still works.
        VersionOlder = "version_older",
        /// The pool has a version of the on-disk format that this module does not support.
        VersionNewer = "version_newer",
        /// Features the module knows are not enabled.
        FeaturesDisabled = "features_disabled",
        /// Features are enabled that the `compatibility` property does not name.
        FeaturesIncompatible = "features_incompatible",
        /// The pool uses a feature the module does not support.
        UnsupportedFeature = "unsupported_feature",
        /// The pool was last used by another host, or is in use by one.
        HostidMismatch = "hostid_mismatch",
        /// The pool uses smaller blocks than one of its devices.
        NonnativeAshift = "nonnative_ashift",
        /// The pool is affected by a documented bug of an earlier OpenZFS version.
        Errata = "errata",
    }
}
