//! What a tool that copies each volume by itself knows of them: Velero.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use super::backup::Backup;
use super::content::Storage;

/// What one reading says of single volumes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Volumes {
    /// By claim, `namespace/name`: the newest copy in each item, for each uid that the name has
    /// had.
    pub(crate) copies: BTreeMap<String, Vec<VolumeCopy>>,
    /// By item: the volumes that its newest backup failed to copy.
    pub(crate) failed: BTreeMap<String, BTreeSet<String>>,
    /// By item: when its good backups expire.
    pub(crate) expiries: BTreeMap<String, Expiries>,
    /// The items whose good backups have all expired.
    pub(crate) expired: BTreeSet<String>,
    /// Where the newest backup is.
    pub(crate) storage: Option<Storage>,
}

/// When backups expire, by their names, in seconds since 1970.
pub(crate) type Expiries = BTreeMap<String, Option<i64>>;

/// A copy of a claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct VolumeCopy {
    pub(crate) item: String,
    pub(crate) uid: Option<String>,
    pub(crate) bytes: u64,
    /// The backup that has it, and its name.
    pub(crate) backup: Backup,
    pub(crate) backup_name: String,
    /// The BackupStorageLocation of that backup.
    pub(crate) location: String,
    /// When the oldest backup of the item with this data was complete.
    pub(crate) first: Timestamp,
    /// When its repository was last verified with this data in it, in seconds since 1970.
    pub(crate) read_back: Option<i64>,
    /// Whether its repository is damaged, or Velero cannot open it.
    pub(crate) is_damaged: bool,
    /// When the last backup of the item with this data expires.
    pub(crate) expires: Option<Timestamp>,
    /// When the backup after this one starts, if one is expected.
    pub(crate) next: Option<Timestamp>,
    /// When it is overdue, if it is in an incomplete backup. That of a good one is the deadline of
    /// its item.
    pub(crate) deadline: Option<Timestamp>,
}

impl VolumeCopy {
    pub(crate) fn was_read(&mut self, time: Option<Timestamp>) {
        let time = time.filter(|time| *time >= self.first);
        self.read_back = self.read_back.max(time.map(Timestamp::as_second));
    }
}

impl Volumes {
    /// The copies of all claims that have had this name.
    pub(crate) fn named(&self, claim: &str) -> &[VolumeCopy] {
        self.copies.get(claim).map_or(&[], Vec::as_slice)
    }
}
