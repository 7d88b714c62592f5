//! Which data a backup holds, and where it is stored: what a source knows of it.

use jiff::Timestamp;

use super::excludes::Excludes;

/// Data of which an item has a good backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Content {
    /// What it is.
    pub(crate) held: Held,
    /// The newest moment of it that a restore can bring back.
    pub time: Timestamp,
    /// Whether the newest good backup of the item has it. If not, only older ones do.
    pub(crate) is_current: bool,
    /// Where that backup is.
    pub(crate) storage: Storage,
}

/// Data in a backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Held {
    /// The data of a PersistentVolumeClaim.
    Claim {
        /// `namespace/name`.
        name: String,
        /// Tells it from a later claim of the same name, where the source has it.
        uid: Option<String>,
    },
    /// Volumes of these namespaces, of which the source does not say which. Namespaces may have
    /// `*`.
    SomeClaims(Vec<String>),
    /// A ZFS dataset of this machine, without those below it.
    Dataset(String),
    /// Folders of a host.
    Folders(Folders),
}

/// Folders that were given to a backup program.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Folders {
    /// The host, as the program names it.
    pub(crate) host: String,
    /// Absolute paths.
    pub(crate) paths: Vec<String>,
    /// What is known to be left out below them.
    pub(crate) excludes: Excludes,
    /// Whether it went into file systems that are mounted below the paths; `None` if the backup
    /// does not say it.
    pub(crate) crosses_mounts: Option<bool>,
    /// Bytes that a restore would write.
    pub(crate) size: Option<u64>,
}

/// Where a backup is stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Storage {
    /// On the same disks as the original.
    WithOriginal,
    /// In a ZFS pool of this machine.
    Pool(String),
    /// In a folder of this machine, which may be mounted from another.
    Folder(String),
    /// On a server: its host name or address, without a port.
    Server(String),
    /// At a cloud provider.
    Cloud,
    /// The source does not say it.
    Unknown,
}
