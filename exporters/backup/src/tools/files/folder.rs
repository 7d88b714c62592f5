//! A folder in which each file is a backup, or each file or folder with a certain name.

use std::collections::BTreeMap;
use std::fs::Metadata;
use std::ops::RangeInclusive;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::time::Duration;

use gjallarhorn_service::{Failure, Timestamp as Clock};
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::contents::Contents;
use super::modified;
use super::read_back::Reader;
use super::walk::{Budget, Closed, walk};
use crate::dumps::parse::dated_name::{DatedName, Period};
use crate::dumps::parse::file_name::{is_no_backup, is_unfinished};
use crate::dumps::{Dump, Dumps, ONE_RUN, note, whole};
use crate::model::Reading;
use crate::tools::Paths;

/// At least so many of the newest files of a folder are kept in memory.
pub(super) const KEPT: usize = 500;
/// So many of the newest folders are read to their end. Of the others it is enough to know that
/// they are not empty.
const MEASURED: usize = 10;
const GLANCE: usize = 64;

/// Which files are backups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Filter {
    pub(super) name: Option<DatedName>,
    /// Smaller ones are none.
    pub(super) min_size: u64,
}

/// What is kept from one reading to the next.
pub(super) struct Folder {
    dumps: Dumps,
    pub(super) reader: Reader,
    /// Of the folders in it, by name.
    contents: BTreeMap<String, Contents>,
    /// How many entries of those the last reading looked at.
    pub(super) looked_at: usize,
}

struct Entry {
    name: String,
    finished: Timestamp,
    period: Option<Period>,
    metadata: Metadata,
}

impl Entry {
    /// The times that a dated folder may have had, in seconds since 1970. Each change moves it.
    fn earlier_times(&self) -> Option<RangeInclusive<i64>> {
        Some(self.period?.from.as_second()..=self.finished.as_second())
    }
}

impl Folder {
    pub(super) fn new(paths: &Paths) -> Folder {
        Folder {
            dumps: Dumps::new(paths),
            reader: Reader::new(paths),
            contents: BTreeMap::new(),
            looked_at: 0,
        }
    }

    /// The time until a file is looked at again that is being written, or waits to be read.
    pub(super) fn next_in(&self) -> Option<Duration> {
        self.dumps.next_in().or(self.reader.next_in())
    }

    /// Also returns a part that may not be read.
    pub(super) fn read(
        &mut self,
        path: &Path,
        filter: &Filter,
        budget: Budget,
        now: Timestamp,
    ) -> Result<(Reading, Option<Closed>), Failure> {
        let zone = TimeZone::system();
        let (mut entries, mut others, mut is_excerpt) = (Vec::new(), Vec::new(), false);
        let left_out = walk(path, false, budget, |entry, metadata| {
            let name = entry.file_name().to_string_lossy().into_owned();
            let period = filter.period(&name, metadata, &zone);
            let finished = period.flatten().map_or_else(
                || modified(metadata),
                |period| within(period, metadata, now),
            );
            let entry = Entry {
                name,
                finished,
                period: period.flatten(),
                metadata: metadata.clone(),
            };
            match period {
                Some(_) => is_excerpt |= keep_newest(&mut entries, entry, KEPT),
                None => _ = keep_newest(&mut others, entry, 4),
            }
        })?;
        entries.sort_by_key(|entry| std::cmp::Reverse(entry.finished));
        others.sort_by_key(|entry| std::cmp::Reverse(entry.finished));
        let (folders, files): (Vec<Entry>, Vec<Entry>) = entries
            .into_iter()
            .partition(|entry| entry.metadata.is_dir());
        let mut dumps = self.folders(path, &folders, filter, budget, now);
        dumps.extend(files.into_iter().map(
            |Entry {
                 name,
                 finished,
                 metadata,
                 ..
             }| {
                let mut dump = Dump::new(name, finished, Some(metadata.len()));
                dump.written = Some(modified(&metadata));
                dump
            },
        ));
        let nothing = dumps.is_empty().then(|| {
            note(
                &filter.about_nothing(),
                others.iter().map(|entry| &*entry.name),
            )
        });
        let mut dumps = whole(dumps);
        let skipped = self.reader.check(path, &mut dumps, now)?;
        let mut reading = self.dumps.reading_of_whole(dumps, now);
        reading.may_open = self.may_open(&folders, now);
        reading.notes.extend(nothing.flatten());
        reading.notes.extend(skipped);
        reading.earlier_times = Vec::from_iter(folders.iter().filter_map(Entry::earlier_times));
        reading.notes.extend(
            folders
                .first()
                .and_then(|newest| self.contents.get(&newest.name)?.note(&newest.name)),
        );
        if is_excerpt || left_out.why.is_some() {
            for item in reading.items.values_mut() {
                item.is_excerpt = true;
                item.count = None;
            }
        }
        reading.incomplete = left_out.why.or(reading.incomplete);
        // The newest backup that is not empty shows how the job writes them now.
        let mut newest = folders
            .iter()
            .filter_map(|one| self.contents.get(&one.name));
        let newest = newest.find(|contents| contents.size() != Some(0));
        let in_newest = newest.and_then(|contents| contents.denied.clone());
        Ok((reading, left_out.denied.map(Closed::Data).or(in_newest)))
    }

    /// Whether the job of the newest folder may still be running, and has opened the one before it
    /// at its end.
    fn may_open(&self, folders: &[Entry], now: Timestamp) -> bool {
        let [newest, before, ..] = folders else {
            return false;
        };
        let before = self.contents.get(&before.name);
        now.duration_since(newest.finished).as_secs() < ONE_RUN
            && before.is_some_and(|before| !before.is_closed)
    }

    /// Looks into folders, newest first. Those that were left for lack of time have their turn at
    /// the next reading.
    fn folders(
        &mut self,
        path: &Path,
        folders: &[Entry],
        filter: &Filter,
        budget: Budget,
        now: Timestamp,
    ) -> Vec<Dump> {
        let (began, mut known, mut dumps) =
            (Clock::now(), std::mem::take(&mut self.contents), Vec::new());
        self.looked_at = 0;
        for (
            place,
            Entry {
                name,
                finished,
                period,
                metadata,
            },
        ) in folders.iter().enumerate()
        {
            let known = known
                .remove(name)
                .filter(|known| known.is_current(metadata, place == 0, now));
            let has_time = self.looked_at < budget.entries && began.elapsed() < budget.time;
            let is_put_off = known.is_none() && place < MEASURED && !has_time;
            let contents = known.unwrap_or_else(|| {
                let entries = if place < MEASURED && has_time {
                    budget.entries
                } else {
                    GLANCE
                };
                let contents = Contents::read(
                    &path.join(name),
                    metadata,
                    Budget { entries, ..budget },
                    now,
                );
                self.looked_at += contents.entries;
                contents
            });
            if contents.size().is_none_or(|size| size >= filter.min_size) {
                dumps.extend(contents.dumps(name, *finished, *period));
            }
            if !is_put_off {
                self.contents.insert(name.clone(), contents);
            }
        }
        dumps
    }
}

impl Filter {
    /// `None` for what is no backup; else the time in its name, if it has one. Folders count only
    /// if there is a format.
    #[expect(clippy::option_option, reason = "as `DatedName::read`")]
    fn period(&self, name: &str, metadata: &Metadata, zone: &TimeZone) -> Option<Option<Period>> {
        let is_meant = match (
            self.name.as_ref().is_some_and(DatedName::is_explicit),
            metadata.is_dir(),
        ) {
            (_, false) if !metadata.is_file() || metadata.len() < self.min_size => false,
            (true, _) => true,
            (false, true) => {
                self.name.is_some()
                    && !is_unfinished(name)
                    && !name.starts_with(['.', '@', '#'])
                    && name != "lost+found"
            }
            (false, false) => !is_no_backup(name),
        };
        self.name
            .as_ref()
            .map_or(Some(None), |format| format.read(name, zone))
            .filter(|_| is_meant)
    }

    fn about_nothing(&self) -> String {
        let size = if self.min_size > 0 {
            " and `min-size`"
        } else {
            ""
        };
        match &self.name {
            Some(name) => format!("Nothing matches `name: {}`{size}. The directory has:", name.as_str()),
            None if self.min_size > 0 => "No backup has `min-size`. The directory has:".to_owned(),
            None => "No file is a backup. Directories, logs and the like count only if they match `name`. The directory has:"
                .to_owned(),
        }
    }
}

/// Adds an entry of a folder that may hold a million. Returns whether old ones were dropped.
fn keep_newest(entries: &mut Vec<Entry>, entry: Entry, kept: usize) -> bool {
    entries.push(entry);
    let is_full = entries.len() == 2 * kept;
    if is_full {
        entries.sort_unstable_by_key(|entry| std::cmp::Reverse(entry.finished));
        entries.truncate(kept);
    }
    is_full
}

/// When a backup was complete that has a date in its name. Its own time says the hour, if it is of
/// that day: for a file when it was last written, for a folder when it was last changed here,
/// because tools such as rsync give it the time that the original has. Otherwise it was at the
/// latest at the end of that day.
fn within(period: Period, metadata: &Metadata, now: Timestamp) -> Timestamp {
    let changed = || Timestamp::from_second(metadata.ctime()).unwrap_or_default();
    let own = if metadata.is_dir() {
        changed()
    } else {
        modified(metadata)
    };
    if (period.from..=period.to).contains(&own) {
        own
    } else {
        period.to.min(now).max(period.from)
    }
}
