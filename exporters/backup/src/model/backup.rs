//! What a source says of its backups, whatever the tool that made them.

use std::collections::BTreeMap;
use std::sync::Arc;

use gjallarhorn_metrics::label_values;
use jiff::Timestamp;

use super::content::Content;
use super::schedule::Schedule;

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
