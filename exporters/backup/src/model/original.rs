//! The data that backups are made of: PersistentVolumeClaims and ZFS datasets.

use jiff::Timestamp;

/// A PersistentVolumeClaim that is bound to a volume.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Claim {
    /// `namespace/name`.
    pub name: String,
    /// Tells it from an earlier claim of the same name.
    pub(crate) uid: String,
    /// When it was created.
    pub(crate) created: Timestamp,
    /// Whether an annotation says that it needs no backup.
    pub(crate) is_scratch: bool,
    /// The node that has its data, if that is a single one.
    pub(crate) node: Option<String>,
    /// Where its data is.
    pub(crate) volume: Volume,
}

/// Where the data of a claim is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Volume {
    /// A `hostPath` volume, with its path. Velero skips these.
    HostPath(String),
    /// A `local` volume, with its path.
    Local(String),
    /// A dataset or a zvol that OpenEBS made, with its whole name.
    Dataset(String),
    /// A folder of an NFS server.
    Nfs {
        /// Its host name or address.
        server: String,
        /// The path on that server.
        path: String,
    },
    /// Anything else.
    #[default]
    Other,
}

/// A ZFS file system or zvol of this machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Dataset {
    /// Its whole name.
    pub(crate) name: String,
    /// When it was created.
    pub(crate) created: Timestamp,
    /// Whether there is something in it, besides the mount points of other datasets.
    pub(crate) has_data: bool,
    /// Bytes in it before compression: `logicalreferenced`.
    pub(crate) size: Option<u64>,
    /// Where it is mounted on the host; `None` if it is not.
    pub(crate) mount_point: Option<String>,
    /// What a property, or the tool that made it, says about it.
    pub(crate) usage: Usage,
    /// Whether it has a snapshot.
    pub(crate) has_snapshots: bool,
    /// Whether there is a sign that it is replicated, such as a snapshot or a bookmark of syncoid
    /// or zrepl.
    pub(crate) is_sent: bool,
}

/// What a dataset is for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Usage {
    /// Nothing says that it needs no backup.
    #[default]
    Data,
    /// Its user property says that it needs no backup, or it is a layer of a container image or
    /// swap.
    Scratch,
    /// It is the copy of a dataset elsewhere.
    Received,
}

/// Whether this value of the annotation `gjallarhorn/backup` of a claim, or of the user property of
/// a dataset, says that no backup is needed.
pub(crate) fn means_scratch(value: &str) -> bool {
    let words = ["none", "no", "false", "off", "scratch"];
    words.contains(&value.trim().to_ascii_lowercase().as_str())
}
