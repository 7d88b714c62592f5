//! What is in a folder that is one backup.

use std::fs::Metadata;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_service::FailureKind;
use gjallarhorn_service::failure::chain;
use jiff::{SignedDuration, Timestamp};

use super::modified;
use super::walk::{Budget, Closed, walk};
use crate::dumps::Dump;
use crate::dumps::parse::dated_name::Period;
use crate::dumps::parse::file_name::{holds_nothing, is_dump, is_no_backup};
use crate::model::FAST_CLOCK;
use crate::stores::permissions::is_settings;

/// A folder with more dumps is judged as a whole.
const MOST_DUMPS: usize = 50;
/// A folder in which nothing has changed for so long is complete.
const QUIET: SignedDuration = SignedDuration::from_mins(10);
/// A job may write into the newest folder again. If that has more entries than [`CHEAP`], it is
/// read only so often.
const AGAIN: SignedDuration = SignedDuration::from_hours(1);
const CHEAP: usize = 1000;

/// The files below a folder.
#[derive(Default)]
pub(super) struct Contents {
    /// How many files and folders were looked at.
    pub(super) entries: usize,
    files: u64,
    size: u64,
    /// Name, size and time of the dumps that are directly in it.
    dumps: Vec<(String, u64, Timestamp)>,
    /// Why some are missing here.
    unread: Option<String>,
    /// A part that may not be read.
    pub(super) denied: Option<Closed>,
    /// Says which settings are not counted.
    uncounted: Option<String>,
    /// Whether it cannot be listed, or a part of it that may have its data.
    pub(super) is_closed: bool,
    /// The newest time of anything in it. That of a folder moves whenever a file is created in it.
    written: Timestamp,
    /// When something in it was last created, also if it was given an old time.
    changed: i64,
    /// Of the folder itself, when it was read.
    stamp: (u64, i64, i64),
    read: Timestamp,
}

fn stamp(metadata: &Metadata) -> (u64, i64, i64) {
    (metadata.ino(), metadata.ctime(), metadata.ctime_nsec())
}

impl Contents {
    pub(super) fn read(folder: &Path, own: &Metadata, budget: Budget, now: Timestamp) -> Contents {
        let mut contents = Contents {
            stamp: stamp(own),
            read: now,
            ..Contents::default()
        };
        contents.add_times(own);
        let unread = walk(folder, true, budget, |entry, metadata| {
            contents.entries += 1;
            contents.add_times(metadata);
            if metadata.is_file() {
                let is_at_top = entry.path().parent() == Some(folder);
                contents.add_file(&entry.file_name().to_string_lossy(), metadata, is_at_top);
            }
        });
        match unread {
            Ok(left_out) => {
                contents.denied = left_out.closed(contents.size);
                contents.is_closed = contents.denied.is_some();
                contents.uncounted = left_out.note();
                let settings = left_out.settings.filter(|_| contents.is_closed);
                contents.unread = left_out.why.or(settings);
            }
            Err(failure) => {
                let why = chain(&failure);
                contents.is_closed = true;
                contents.unread = Some(why.clone());
                let closed = match folder.file_name().map(Path::new).is_some_and(is_settings) {
                    true => Closed::Settings(why),
                    false => Closed::Data(why),
                };
                contents.denied = (failure.kind == FailureKind::Denied).then_some(closed);
            }
        }
        contents
    }

    fn add_times(&mut self, metadata: &Metadata) {
        let is_past = |time: &Timestamp| time.duration_since(self.read) <= FAST_CLOCK;
        self.written = Some(modified(metadata))
            .filter(is_past)
            .unwrap_or_default()
            .max(self.written);
        let changed = Timestamp::from_second(metadata.ctime())
            .ok()
            .filter(is_past);
        self.changed = changed.map_or(0, Timestamp::as_second).max(self.changed);
    }

    fn add_file(&mut self, name: &str, metadata: &Metadata, is_at_top: bool) {
        let size = metadata.len();
        if is_at_top && is_no_backup(name) {
            return;
        }
        if is_at_top && is_dump(name) && self.dumps.len() < MOST_DUMPS {
            self.dumps.push((name.to_owned(), size, modified(metadata)));
        }
        self.size = self
            .size
            .saturating_add(if holds_nothing(name, size) { 0 } else { size });
        self.files += 1;
    }

    /// Whether the folder need not be read again.
    pub(super) fn is_current(&self, own: &Metadata, is_newest: bool, now: Timestamp) -> bool {
        let age = now.duration_since(self.read).abs();
        let was_quiet = self.read.duration_since(self.written) >= QUIET
            && self.read.as_second() - self.changed >= QUIET.as_secs();
        let is_cheap = self.entries < CHEAP;
        let is_due = (self.is_closed && is_cheap)
            || (is_newest && (!was_quiet || (is_cheap && self.unread.is_none()) || age >= AGAIN));
        // An older one that was not complete is read once more.
        let was_early = !was_quiet && age >= QUIET;
        self.stamp == stamp(own) && !is_due && !was_early
    }

    /// Bytes; `None` if not all was read.
    pub(super) fn size(&self) -> Option<u64> {
        self.unread.is_none().then_some(self.size)
    }

    /// Its files if they are all dumps, so that each is compared with those of its name. Otherwise
    /// the folder as one.
    pub(super) fn dumps(
        &self,
        name: &str,
        finished: Timestamp,
        period: Option<Period>,
    ) -> Vec<Dump> {
        let dump = |name, finished, size, files, written| {
            let mut dump = Dump::new(name, finished, size);
            (dump.files, dump.written) = (files, Some(written));
            dump.is_closed = self.is_closed;
            dump
        };
        if self.size().is_none_or(|size| size == 0)
            || u64::try_from(self.dumps.len()) != Ok(self.files)
        {
            let files = self
                .size()
                .map(|size| if size == 0 { 0 } else { self.files });
            return vec![dump(
                name.to_owned(),
                finished,
                self.size(),
                files,
                self.written,
            )];
        }
        let file = |(file, size, time): &(String, u64, Timestamp)| {
            let is_of_day = period.is_some_and(|period| (period.from..=period.to).contains(time));
            dump(
                format!("{name}/{file}"),
                if is_of_day { *time } else { finished },
                Some(*size),
                Some(1),
                *time,
            )
        };
        self.dumps.iter().map(file).collect()
    }

    /// Why its size is not known, or what that lacks.
    pub(super) fn note(&self, name: &str) -> Option<String> {
        self.unread
            .as_ref()
            .map(|why| format!("It is not known whether {name} is empty or has shrunk: {why}"))
            .or_else(|| self.uncounted.clone())
    }
}
