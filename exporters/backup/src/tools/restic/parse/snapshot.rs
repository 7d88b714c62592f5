//! A snapshot: what was backed up, when, and since restic 0.17 a summary of it.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Deserializer};

use super::file::Unreadable;
use crate::kubernetes::parse::null_as_empty;
use crate::model::{Backup, Outcome};

/// The time of a snapshot's file is the end of its backup only if that took no longer: a repository
/// that was copied without its times has new ones everywhere.
const LONGEST: Duration = Duration::from_secs(86_400);

/// The parts of a snapshot that say something about its backup.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Snapshot {
    /// The moment of its data: when the backup started, or what `--time` said.
    #[serde(deserialize_with = "timestamp")]
    pub time: Timestamp,
    /// The machine that was backed up.
    #[serde(default)]
    pub hostname: String,
    /// What was backed up.
    #[serde(default, deserialize_with = "null_as_empty")]
    pub paths: Vec<String>,
    /// What people wrote on it.
    #[serde(default, deserialize_with = "null_as_empty")]
    pub(crate) tags: Vec<String>,
    /// The patterns of `--exclude`. Restic notes no other option that leaves out files.
    #[serde(default, deserialize_with = "null_as_empty")]
    pub excludes: Vec<String>,
    /// The snapshot before it, which its files were compared with.
    pub parent: Option<String>,
    /// The snapshot that this one is a copy of: `restic tag`, `rewrite` and `copy` write an old
    /// backup into a new file.
    pub(crate) original: Option<String>,
    /// What restic counted.
    pub(crate) summary: Option<Summary>,
}

/// What restic counted during a backup.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(crate) struct Summary {
    /// When it started, also if `--time` said something else.
    #[serde(deserialize_with = "some_timestamp")]
    pub(crate) backup_start: Option<Timestamp>,
    /// When it ended.
    #[serde(deserialize_with = "some_timestamp")]
    pub(crate) backup_end: Option<Timestamp>,
    /// Files in the snapshot.
    pub(crate) total_files_processed: Option<u64>,
    /// Bytes in the snapshot.
    pub(crate) total_bytes_processed: Option<u64>,
    /// Bytes that were not in the repository before.
    pub(crate) data_added: Option<u64>,
    /// Files that were not in its parent.
    pub(crate) files_new: Option<u64>,
    /// Folders that were not in its parent.
    pub(crate) dirs_new: u64,
    /// Folders that differ from those in its parent.
    pub(crate) dirs_changed: u64,
    /// All other folders.
    pub(crate) dirs_unmodified: u64,
}

impl Snapshot {
    /// Reads the JSON of a snapshot.
    ///
    /// # Errors
    /// `Malformed` of [`Unreadable`].
    pub fn parse(json: &[u8]) -> Result<Snapshot, Unreadable> {
        serde_json::from_slice(json).map_err(|error| Unreadable::Malformed(error.to_string()))
    }

    /// The backup that made it; `written` is the time of its file. Restic does not note whether
    /// files could not be read.
    #[must_use]
    pub fn backup(&self, written: Option<Timestamp>) -> Backup {
        let finished = self
            .time
            .checked_add(self.duration(written))
            .unwrap_or(self.time);
        let summary = self.summary.clone().unwrap_or_default();
        Backup {
            started: Some(self.time),
            size: summary.total_bytes_processed,
            files: summary.total_files_processed,
            added: summary.data_added,
            ..Backup::new(finished, Outcome::Ok)
        }
    }

    /// Whether it holds what a program wrote into a pipe. Its path is then a name that somebody
    /// chose, and no place on the host.
    #[must_use]
    pub fn is_stream(&self) -> bool {
        let [path] = self.paths.as_slice() else {
            return false;
        };
        let Some(name) = path
            .strip_prefix(['/', '\\'])
            .filter(|name| !name.contains('/'))
        else {
            return false;
        };
        let is_one_file = |summary: &Summary| {
            let has_folders = [
                summary.dirs_new,
                summary.dirs_changed,
                summary.dirs_unmodified,
            ] != [0; 3];
            summary.files_new.is_some() && summary.total_files_processed <= Some(1) && !has_folders
        };
        name == "stdin"
            || self
                .summary
                .as_ref()
                .map_or_else(|| name.contains('.'), is_one_file)
    }

    /// Whether no earlier snapshot was used to make it. `restic copy` drops `parent`, and keeps the
    /// summary.
    #[must_use]
    pub fn is_first(&self) -> bool {
        let is_all_new = |summary: &Summary| {
            summary.files_new.is_none() || summary.files_new == summary.total_files_processed
        };
        self.parent.is_none() && self.summary.as_ref().is_none_or(is_all_new)
    }

    /// How long the backup took; zero if that is not known.
    fn duration(&self, written: Option<Timestamp>) -> Duration {
        let positive = |duration: SignedDuration| Duration::try_from(duration).ok();
        let counted = self.summary.as_ref().and_then(|summary| {
            let duration = summary.backup_end?.duration_since(summary.backup_start?);
            Some(positive(duration).unwrap_or_default())
        });
        let written = written.filter(|_| self.original.is_none());
        let by_file =
            || positive(written?.duration_since(self.time)).filter(|duration| *duration <= LONGEST);
        counted.or_else(by_file).unwrap_or_default()
    }
}

/// A time with the offset of the machine that wrote it, such as `2026-12-01T03:00:00.5+07:00`.
pub(super) fn timestamp<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Timestamp, D::Error> {
    String::deserialize(deserializer)?
        .parse()
        .map_err(serde::de::Error::custom)
}

fn some_timestamp<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<Timestamp>, D::Error> {
    timestamp(deserializer).map(Some)
}
