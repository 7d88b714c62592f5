//! The manifest of a snapshot (kopia's `snapshot/manifest.go`; its numbers are counted in
//! `snapshot/upload/upload.go`).

use jiff::Timestamp;
use serde::Deserialize;

use crate::model::{Backup, Excludes, Folders, Outcome};

/// So many characters of kopia's own texts are shown.
const LONGEST_TEXT: usize = 200;

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Snapshot {
    pub(super) start_time: Timestamp,
    pub(super) end_time: Timestamp,
    /// Why it has only a part: `checkpoint`, `canceled` or `limit reached`.
    #[serde(default)]
    incomplete: String,
    stats: Stats,
    root_entry: Option<Entry>,
}

/// What one run counted. A checkpoint has only zeros.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Stats {
    total_size: u64,
    /// Only the files that were read again.
    file_count: u64,
    /// The files that had not changed.
    #[serde(default)]
    cached_files: u64,
    #[serde(default)]
    error_count: u64,
    #[serde(default)]
    ignored_error_count: u64,
    excluded_file_count: Option<u64>,
    excluded_dir_count: Option<u64>,
}

#[derive(Debug, Deserialize)]
struct Entry {
    summ: Option<Summary>,
}

/// What is in the snapshot.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Summary {
    size: Option<u64>,
    files: Option<u64>,
    num_failed: u64,
    num_ignored_errors: u64,
    /// The first ten.
    errors: Vec<Unread>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Unread {
    path: String,
    error: String,
}

impl Snapshot {
    pub(super) fn is_checkpoint(&self) -> bool {
        self.incomplete == "checkpoint"
    }

    pub(super) fn backup(&self) -> Backup {
        let (failed, ignored) = self.errors();
        let outcome = match (self.incomplete.is_empty(), failed, ignored) {
            (true, 0, 0) => Outcome::Ok,
            // The policy allows them.
            (true, 0, _) => Outcome::Warning,
            _ => Outcome::Partial,
        };
        let files = self.summary().and_then(|summary| summary.files);
        let files = files.unwrap_or(
            self.stats
                .file_count
                .saturating_add(self.stats.cached_files),
        );
        // What an interrupted snapshot has counted says nothing about the folder.
        let whole = |count| self.incomplete.is_empty().then_some(count);
        Backup {
            started: Some(self.start_time),
            size: whole(self.size()),
            files: whole(files),
            errors: Some(failed.saturating_add(ignored)),
            ..Backup::new(self.end_time, outcome)
        }
    }

    /// What went wrong with it.
    pub(super) fn problem(&self) -> Option<String> {
        let first = self.summary().and_then(|summary| summary.errors.first());
        let text = match first {
            _ if !self.incomplete.is_empty() => format!("it was interrupted: {}", self.incomplete),
            Some(Unread { path, error }) => format!("kopia could not read {path}: {error}"),
            None => return None,
        };
        Some(
            text.chars()
                .filter(|letter| !gjallarhorn_text::controls_display(*letter))
                .take(LONGEST_TEXT)
                .collect(),
        )
    }

    /// The control user may not read policies, and `.kopiaignore` is in no policy. A snapshot
    /// counts what rules left out, but not the file systems that it did not enter.
    pub(super) fn folders(&self, host: &str, path: &str) -> Folders {
        let has_unnamed = [
            self.stats.excluded_file_count,
            self.stats.excluded_dir_count,
        ] != [Some(0); 2]
            || self.errors().1 > 0;
        Folders {
            host: host.to_owned(),
            paths: vec![path.to_owned()],
            excludes: Excludes {
                patterns: Vec::new(),
                has_unnamed,
            },
            crosses_mounts: None,
            size: Some(self.size()),
        }
    }

    fn summary(&self) -> Option<&Summary> {
        self.root_entry.as_ref()?.summ.as_ref()
    }

    fn size(&self) -> u64 {
        self.summary()
            .and_then(|summary| summary.size)
            .unwrap_or(self.stats.total_size)
    }

    /// Files and folders that could not be read: those that count as errors, and those that the
    /// policy ignores.
    fn errors(&self) -> (u64, u64) {
        let (failed, ignored) = self.summary().map_or((0, 0), |summary| {
            (summary.num_failed, summary.num_ignored_errors)
        });
        (
            failed.max(self.stats.error_count),
            ignored.max(self.stats.ignored_error_count),
        )
    }
}
