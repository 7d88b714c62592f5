//! All that one reading of a source has found.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use gjallarhorn_service::FailureKind;

use super::backup::Item;
use super::history::Disk;
use super::read_back::ReadBack;
use super::volumes::Volumes;

/// What it means that an item which was there before is not in a reading.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Gone {
    /// Its backups are lost.
    #[default]
    Lost,
    /// Its schedule or its original was removed.
    Removed {
        /// Items that are lost instead, because their original still exists.
        except: BTreeSet<String>,
    },
}

/// Everything that one reading of a source gave.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// By name. The name is empty where a target has only one.
    pub items: BTreeMap<String, Item>,
    /// Items that exist no more because others hold all that they did: nobody needs to miss them.
    pub(crate) replaced: BTreeSet<String>,
    /// Backups that are damaged, and left out of everything else.
    pub unreadable: Option<u64>,
    /// Locks that no running program holds any more: they stop the next backup or its clean-up.
    pub stale_locks: Option<u64>,
    /// Bytes that can still be written where the backups are stored.
    pub(crate) free_bytes: Option<u64>,
    /// What they are stored on, if that is a disk of this machine or a mount.
    pub(crate) disk: Option<Disk>,
    /// The places that the tool stores backups in, by name, if it says whether it can use them.
    /// `Err` holds its reason why not.
    pub stores: BTreeMap<String, Result<(), String>>,
    /// Why a part of the source is missing here. The rest is shown, and the reading counts as
    /// failed.
    pub(crate) left_out: Option<(FailureKind, String)>,
    /// Why a folder was read only in part: then the newest backup may be missing here.
    pub(crate) incomplete: Option<String>,
    /// What it means that an item is not here any more.
    pub(crate) gone: Gone,
    /// Whether there is nothing at all where the backups should be, as in the mount point of a disk
    /// that is not mounted. If there were backups before, they are not visible, which is no loss.
    pub(crate) is_blank: bool,
    /// The names of the originals that exist now, if the source can list them. A part with
    /// [`super::Part::is_listed`] that is not among them was removed on purpose.
    pub(crate) originals: Option<BTreeSet<String>>,
    /// What people should know, or change in the configuration, for `explain`.
    pub notes: Vec<String>,
    /// What it shows of single volumes.
    pub(crate) volumes: Volumes,
    /// A part that is left out for lack of a permission, with the command that helps.
    pub(crate) denied: Option<String>,
    /// Whether the job may still open a newest backup that is closed. Nobody is asked to then.
    pub(crate) may_open: bool,
    /// The times that backups which are still there may have had before, in seconds since 1970.
    pub(crate) earlier_times: Vec<RangeInclusive<i64>>,
    /// What was found in the backups, if the source can look into them.
    pub read_back: Option<ReadBack>,
}

impl Reading {
    /// The reading of a target with one sequence of backups.
    #[must_use]
    pub(crate) fn of_one(item: Item) -> Reading {
        Reading {
            items: BTreeMap::from([(String::new(), item)]),
            ..Reading::default()
        }
    }

    /// Notes that a part of the source cannot be used. The first one is reported.
    pub fn leave_out(&mut self, kind: FailureKind, reason: String) {
        self.left_out.get_or_insert((kind, reason));
    }
}
