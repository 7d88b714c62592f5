//! The words for whether a claim or a dataset has a copy on other disks.

use gjallarhorn_metrics::label_values;
use serde::{Deserialize, Serialize};

label_values! {
    /// What kind of data it is.
    pub enum DataType {
        /// A PersistentVolumeClaim.
        Claim = "claim",
        /// A ZFS file system or zvol.
        Dataset = "dataset",
    }
}

label_values! {
    /// Whether data would survive the loss of its disks. The worst comes first.
    pub enum State {
        /// It had a copy, and the newest backups lack it.
        Dropped = "dropped",
        /// No copy is known.
        None = "none",
        /// Its copy is overdue.
        Late = "late",
        /// It cannot be matched safely with a backup.
        Unknown = "unknown",
        /// It has no copy yet, and no backup has run since it was created. It becomes `none`
        /// early if other data does.
        New = "new",
        /// It has a copy on other disks that is not overdue.
        Covered = "covered",
        /// It is itself a copy of other data.
        Copy = "copy",
        /// It needs no backup.
        Scratch = "scratch",
    }
}

label_values! {
    /// Why data has no copy, or why that is not known. Of several, the first one is told.
    pub enum Reason {
        /// It is below a path of a backup that may not go into other file systems.
        Mount = "mount",
        /// Its copy may be on the same pool.
        Storage = "storage",
        /// A backup has volumes, and does not say which.
        Unnamed = "unnamed",
        /// A backup has excludes that cannot be judged.
        Pattern = "pattern",
        /// A backup has only a part of it, or is too small to have all.
        Part = "part",
        /// Something copies it that this exporter does not see.
        Elsewhere = "elsewhere",
        /// Backups are stored in it, and perhaps other data.
        HoldsBackups = "holds-backups",
        /// A target that may hold it is damaged or has not been read, or the datasets have not been
        /// listed.
        Unreadable = "unreadable",
        /// It is at or below a path of a backup, which leaves it out.
        Excluded = "excluded",
        /// Velero skips hostPath volumes.
        HostPath = "host-path",
        /// The dataset above it is replicated, and it is not.
        NotReplicated = "not-replicated",
        /// Its only snapshots or backups are on its own pool.
        SamePool = "same-pool",
        /// No backup that is watched has it.
        NotIncluded = "not-included",
        /// There is nothing to explain.
        Nothing = "none",
    }
}

label_values! {
    /// Where a copy is, seen from its original. The best comes first.
    #[derive(Serialize, Deserialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum Location {
        /// In another house.
        Offsite = "offsite",
        /// On other disks of this machine or of another.
        OtherPool = "other-pool",
        /// Perhaps on the same disks.
        Unknown = "unknown",
        /// On the same disks: it is no copy.
        SamePool = "same-pool",
    }
}
