//! What a source says of its backups, whatever the tool that made them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Arc;

use gjallarhorn_metrics::label_values;
use gjallarhorn_service::FailureKind;
use jiff::Timestamp;

use super::content::Content;
use super::history::Disk;
use super::read_back::ReadBack;
use super::schedule::Schedule;
use super::volumes::Volumes;

/// The parts of one backup, by name.
pub(crate) type Parts = BTreeMap<String, Part>;

/// A part of a backup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Part {
    /// Bytes that a restore of it would write.
    pub size: Option<u64>,
    /// Whether [`super::Reading::originals`] has its name for as long as its original exists.
    pub(crate) is_listed: bool,
}

label_values! {
    /// How a backup ended.
    pub enum Outcome {
        /// Everything that should be in it is in it.
        Ok = "ok",
        /// It is usable; the tool had something to remark, such as a file that vanished while it
        /// was read.
        Warning = "warning",
        /// It exists, and something that should be in it is missing.
        Partial = "partial",
        /// There is nothing to restore from it.
        Failed = "failed",
    }
}

/// One backup: a snapshot of a repository, a run of a job, a copied file. What the source does not
/// say is `None`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backup {
    /// When its data was read: a restore brings back this moment. Without it, `finished` stands for
    /// both.
    pub started: Option<Timestamp>,
    /// When it was complete.
    pub finished: Timestamp,
    /// How it ended.
    pub outcome: Outcome,
    /// Bytes that a restore would write.
    pub size: Option<u64>,
    /// Files, or objects of a cluster, that a restore would write.
    pub files: Option<u64>,
    /// Bytes that were new in it.
    pub added: Option<u64>,
    /// Files or volumes that could not be read.
    pub errors: Option<u64>,
    /// Its volumes or folders. `None` if the source does not know them; an empty list if it has
    /// none.
    pub parts: Option<Arc<Parts>>,
    /// Whether it cannot be looked into. It moves the deadline, and is shown as not known.
    pub is_closed: bool,
}

impl Backup {
    /// A backup of which only the time and the outcome are known.
    #[must_use]
    pub fn new(finished: Timestamp, outcome: Outcome) -> Backup {
        Backup {
            started: None,
            finished,
            outcome,
            size: None,
            files: None,
            added: None,
            errors: None,
            parts: None,
            is_closed: false,
        }
    }

    /// The moment that a restore brings back.
    #[must_use]
    pub fn data_time(&self) -> Timestamp {
        self.started.unwrap_or(self.finished)
    }

    /// Whether it is known to hold nothing. Most tools call a backup of an unmounted folder a
    /// success.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.files == Some(0) || self.size == Some(0)
    }

    /// Whether it can be relied on: it is complete, and there is something in it.
    #[must_use]
    pub(crate) fn is_good(&self) -> bool {
        matches!(self.outcome, Outcome::Ok | Outcome::Warning) && !self.is_empty()
    }
}

/// The exit codes that jobs have reported.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ExitCodes {
    /// That of the newest backup.
    pub(crate) backup: Option<i32>,
    /// That of the newest verification, if it failed.
    pub(crate) verify: Option<i32>,
}

/// One sequence of backups of the same thing: those of one host and its folders, of one Velero
/// schedule, of one dataset.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "facts that do not depend on each other"
)]
pub struct Item {
    /// Its backups, in any order. Of very many, the newest and the oldest are enough.
    pub backups: Vec<Backup>,
    /// How many there are that something can be restored from, if not all are listed above.
    pub count: Option<usize>,
    /// How many of them do not need each other, if `count` has their parts or increments too.
    pub(crate) generations: Option<usize>,
    /// If it has several series of dumps: when the files of each were complete, in seconds since
    /// 1970, oldest first.
    pub(crate) series: BTreeMap<String, Vec<i64>>,
    /// When the next one is expected, if the source itself says so. It is used unless the
    /// configuration gives a schedule.
    pub schedule: Option<Schedule>,
    /// Whether its schedule is switched off in the source.
    pub(crate) paused: bool,
    /// Since when a backup has been running.
    pub running_since: Option<Timestamp>,
    /// When the stored data was last verified.
    pub(crate) verified: Option<Timestamp>,
    /// Snapshots of the original that a copy does not have yet.
    pub(crate) behind: Option<u64>,
    /// When the stored data failed its newest verification. `None` if that one was good.
    pub(crate) verify_failed: Option<Timestamp>,
    /// What went wrong with the newest backup, for `explain`.
    pub problem: Option<String>,
    /// How its jobs ended, if they report that.
    pub(crate) exit_codes: ExitCodes,
    /// Whether `backups` says nothing of what can be restored: they are the runs of a job, or only
    /// the newest of many files. They are not counted then.
    pub(crate) is_excerpt: bool,
    /// Whether `backups` are runs that the source forgets in time. A good one counts after it has
    /// left the list.
    pub(crate) is_runs: bool,
    /// Whether it lies beside the backups that the target is about, like those that people made by
    /// hand beside a schedule. No further one is expected, whatever the configuration says.
    pub(crate) is_extra: bool,
    /// Whether the size of a backup says nothing about the next: it is not compared.
    pub(crate) sizes_vary: bool,
    /// Whether a newer item may hold all its data, and the source cannot tell. A target that was
    /// read before, and does not know the item, leaves it out: then it was replaced.
    pub(crate) may_be_replaced: bool,
    /// The data that its good backups hold, where the source knows it.
    pub contents: Vec<Content>,
}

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
