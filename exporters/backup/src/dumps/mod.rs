//! What the files of a folder, or the objects of a bucket, say about the jobs that write them.
//!
//! Files whose names differ only in a date are a series. [`series`] finds those that come
//! regularly, [`rounds`] makes backups of them, and [`writing`] leaves out what is still being
//! written. [`checked`] refuses what was read and is broken.
//!
//! The tools `files` and `s3` share this. [`parse`] reads the names.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::text;
use gjallarhorn_text::is_digits;
use jiff::Timestamp;

use self::parse::file_name::{holds_nothing, is_dump, is_incremental, signed};
use self::parse::series_name::SeriesName;
use crate::memory::{dumps_file, warn_unless_stored};
use crate::model::{Backup, FAST_CLOCK, Item, Outcome, Reading};
use crate::tools::Paths;

mod checked;
pub(crate) mod parse;
mod rounds;
mod series;
#[cfg(test)]
mod tests;
mod writing;

pub(crate) use checked::Check;
pub(crate) use series::ONE_RUN;
pub(crate) use series::QUIET;
use series::{MOST_SERIES, Memory, Regular};
use writing::Writing;

/// So many names are shown in a note.
const NAMED: usize = 3;
const NOTHING_IN: &str = "there is nothing in";

/// A file or a folder that may be a backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Dump {
    /// Its path below the folder or in the bucket.
    name: String,
    of: SeriesName,
    /// When it was complete, in seconds since 1970.
    time: i64,
    /// Bytes; `None` for a folder that was not read to its end.
    size: Option<u64>,
    /// Of a folder, or 1 for a file in a dated folder.
    pub(crate) files: Option<u64>,
    /// When it was last written to, if it can be seen before it is whole.
    pub(crate) written: Option<Timestamp>,
    /// Whether it is a folder that cannot be looked into.
    pub(crate) is_closed: bool,
    pub(crate) check: Check,
}

impl Dump {
    pub(crate) fn new(name: String, time: Timestamp, size: Option<u64>) -> Dump {
        let file = base_name(&name);
        // Where nothing has changed, an incremental backup holds nothing.
        let size = size.map(|size| {
            if holds_nothing(file, size) && !is_incremental(file) {
                0
            } else {
                size
            }
        });
        Dump {
            of: SeriesName::of(&name),
            name,
            time: time.as_second(),
            size,
            files: None,
            written: None,
            is_closed: false,
            check: Check::None,
        }
    }

    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    pub(crate) fn series(&self) -> &str {
        &self.of.series
    }

    pub(crate) fn size(&self) -> Option<u64> {
        self.size
    }

    /// Whether it has this size, and was last written at this time in seconds since 1970.
    pub(crate) fn is_file(&self, size: u64, written: i64) -> bool {
        self.size == Some(size) && self.written.map(Timestamp::as_second) == Some(written)
    }

    /// Notes what is known of its content.
    pub(crate) fn set_check(&mut self, check: Check) {
        self.check = check;
        if check == Check::Empty {
            self.size = Some(0);
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.size == Some(0)
    }

    fn backup(&self) -> Backup {
        let finished = Timestamp::from_second(self.time).unwrap_or_default();
        Backup {
            size: self.size,
            files: self.files,
            is_closed: self.is_closed,
            ..Backup::new(finished, Outcome::Ok)
        }
    }
}

/// The last part of a path.
pub(crate) fn base_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Judges the files of one target, reading after reading.
pub(crate) struct Dumps {
    file: StateFile,
    /// `None` until the first reading.
    memory: Option<Memory>,
    writing: Writing,
}

impl Dumps {
    pub(crate) fn new(paths: &Paths) -> Dumps {
        Dumps {
            file: dumps_file(&paths.state, &paths.target),
            memory: None,
            writing: Writing::default(),
        }
    }

    /// The reading of a target that has these files at `now`.
    pub(crate) fn reading(&mut self, dumps: Vec<Dump>, now: Timestamp) -> Reading {
        self.reading_of_whole(whole(dumps), now)
    }

    /// The same for files that have been through [`whole`].
    pub(crate) fn reading_of_whole(&mut self, mut dumps: Vec<Dump>, now: Timestamp) -> Reading {
        let ahead = dumps.split_off(
            dumps.partition_point(|dump| dump.time <= now.as_second() + FAST_CLOCK.as_secs()),
        );
        let file = &self.file;
        let memory = self.memory.get_or_insert_with(|| {
            let memory: Memory = file.load_or_default("series of dumps").unwrap_or_default();
            self.writing = Writing::after(memory.taken());
            memory
        });
        let unfinished = self.writing.leave_out(&mut dumps, now);

        let before = memory.clone();
        let regular = memory.update(&dumps, now.as_second());
        memory.note_taken(|series| self.writing.taken(series));
        let is_crowded = regular.is_none();
        let regular = regular.unwrap_or_default();
        if *memory != before {
            warn_unless_stored(file.store(memory), "which dumps come regularly");
        }
        let mut reading = match regular.is_empty() {
            true => Reading::of_one(each(&dumps)),
            false => rounds::reading(&dumps, &regular, now.as_second(), !unfinished.is_empty()),
        };
        for item in reading.items.values_mut() {
            item.count = Some(dumps.len());
            item.generations = Some(series::generations(&dumps, &regular));
            item.series = series::times(&dumps, &regular);
            // The size that the model remembers has that of a series which is gone.
            item.sizes_vary |= memory.has_fewer_sizes_than(&before);
            if item.sizes_vary {
                compare_with_nothing(&mut item.backups);
            }
            add_never_filled(item, &dumps, &regular);
            checked::refuse_broken(item, &dumps, &regular);
            item.backups.extend(ahead.iter().map(Dump::backup));
        }
        if is_crowded {
            reading.incomplete = Some(format!(
                "there are more than {MOST_SERIES} series of dumps, so one that stops is not noticed. \
                 Divide them among several targets with `name`"
            ));
        } else {
            reading.read_back = checked::read_back(&dumps, &regular);
        }
        reading.notes.extend(note(
            "Still being written:",
            unfinished.iter().map(String::as_str),
        ));
        reading
    }

    /// The time until a file that is being written is looked at again.
    pub(crate) fn next_in(&self) -> Option<Duration> {
        self.writing.next_in()
    }
}

/// Oldest first, without signatures, and with the pieces of a split archive as one.
pub(crate) fn whole(mut dumps: Vec<Dump>) -> Vec<Dump> {
    let signatures = dumps.iter().filter_map(|dump| signed(&dump.name));
    let mut signatures: BTreeMap<String, bool> =
        signatures.map(|name| (name.to_owned(), false)).collect();
    for dump in &dumps {
        signatures
            .entry(dump.name.clone())
            .and_modify(|exists| *exists = true);
    }
    dumps.retain(|dump| signed(&dump.name).is_none_or(|name| signatures.get(name) != Some(&true)));
    dumps.sort_by(|one, other| (&one.of.series, one.time).cmp(&(&other.of.series, other.time)));
    dumps.dedup_by(|later, first| {
        let is_piece =
            later.of == first.of && !later.of.date.is_empty() && is_numbered(&later.name);
        if is_piece {
            first.size = first
                .size
                .zip(later.size)
                .map(|(first, later)| first.saturating_add(later));
            (first.time, first.written) = (later.time, later.written);
        }
        is_piece
    });
    dumps.sort_by_key(|dump| dump.time);
    dumps
}

/// Whether a name has the number of a piece, as `split -d`, 7-Zip, rar and duplicity write it.
fn is_numbered(name: &str) -> bool {
    name.split('.').skip(1).any(|ending| {
        let number = ending.trim_start_matches("part").trim_start_matches("vol");
        is_digits(number)
    })
}

/// Where no series comes regularly, each file is a backup. It is compared only with those that the
/// same job may have written.
fn each(dumps: &[Dump]) -> Item {
    let newest = dumps
        .iter()
        .rfind(|dump| !dump.is_empty())
        .map_or("", |dump| &dump.of.series);
    let names: BTreeSet<&str> = dumps.iter().map(|dump| dump.of.series.as_str()).collect();
    let is_one_job =
        names.len() == 1 || (names.len() * 2 > dumps.len() && series::is_one_job(dumps));
    let backup = |dump: &Dump| match is_one_job || dump.of.series == newest || dump.is_empty() {
        true => dump.backup(),
        false => Backup {
            size: None,
            files: None,
            ..dump.backup()
        },
    };
    let is_alone = dumps.iter().filter(|dump| dump.of.series == newest).count() == 1;
    let sizes_vary = is_incremental(newest) || (is_alone && !is_one_job);
    Item {
        backups: dumps.iter().map(backup).collect(),
        sizes_vary,
        ..Item::default()
    }
}

/// A single empty dump that was never seen with data cannot be missed as a part. It counts as the
/// newest backup instead, so that the dump after it does not hide it.
fn add_never_filled(item: &mut Item, dumps: &[Dump], regular: &BTreeMap<String, Regular>) {
    let Some(newest) = item.backups.last().filter(|newest| !newest.is_empty()) else {
        return;
    };
    let newest = newest.finished.as_second();
    let is_expected = |dump: &Dump| match regular.get(&dump.of.series) {
        Some(series) => series.size.is_none(),
        None => regular.is_empty() && is_dump(&dump.name) && newest - dump.time <= ONE_RUN,
    };
    let is_single = |dump: &&Dump| {
        dumps
            .iter()
            .filter(|other| other.of.series == dump.of.series)
            .count()
            == 1
    };
    if let Some(dump) = dumps
        .iter()
        .rev()
        .filter(|dump| dump.is_empty() && is_expected(dump))
        .take(50)
        .find(is_single)
    {
        item.backups.push(
            Dump {
                time: newest + 1,
                ..dump.clone()
            }
            .backup(),
        );
        item.problem = note(NOTHING_IN, [dump.name.as_str()].into_iter());
    }
}

/// Leaves only the size of the newest backup with data, and that some are empty.
fn compare_with_nothing(backups: &mut [Backup]) {
    for backup in backups
        .iter_mut()
        .rev()
        .filter(|backup| !backup.is_empty())
        .skip(1)
    {
        (backup.size, backup.files) = (None, None);
    }
}

/// A note with the first of some names; `None` if there are none.
pub(crate) fn note<'n>(about: &str, mut names: impl Iterator<Item = &'n str>) -> Option<String> {
    let first: Vec<&str> = names.by_ref().take(NAMED).collect();
    let more = if names.next().is_some() {
        " and more"
    } else {
        ""
    };
    (!first.is_empty()).then(|| format!("{about} {}{more}", text::listed(first.into_iter())))
}
