//! Which objects of a bucket are backups. They are taken one by one, so that a list of any length
//! needs the same memory.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

use gjallarhorn_service::config::Size;
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::Config;
use crate::dumps::parse::dated_name::DatedName;
use crate::dumps::parse::file_name::{holds_nothing, is_dump, is_no_backup};
use crate::dumps::parse::name_pattern::NamePattern;
use crate::dumps::parse::series_name::dated_folder;
use crate::dumps::{Dump, base_name};
use crate::model::{Backup, FAST_CLOCK, Outcome};
use crate::stores::Entry;

/// So many of the newest backups are kept in memory.
pub(super) const KEPT: usize = 20_000;
/// A dated folder with more dumps is judged as a whole.
const MOST_DUMPS: usize = 50;
/// So many dated folders wait for more objects. Few servers list keys out of order.
const MOST_OPEN: usize = 200;

/// The backups among the objects that were listed so far.
pub(super) struct Found<'c> {
    config: &'c Config,
    suffix: NamePattern,
    /// Whether logs and the like are meant.
    is_explicit: bool,
    /// By period and name.
    open: BTreeMap<(usize, String), Folder>,
    newest: BinaryHeap<Reverse<Candidate>>,
    /// Of all backups, also those that are not kept.
    count: usize,
    size: u64,
    /// How many of them have the name of a dump, or are dated folders.
    dumps: usize,
    /// The first period that has a backup with data.
    filled: Option<usize>,
}

/// An object, or a dated folder.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Candidate {
    time: Timestamp,
    name: String,
    size: u64,
    /// Of a folder.
    files: Option<u64>,
    period: usize,
}

/// The objects of a dated folder.
#[derive(Default)]
struct Folder {
    /// Its data, as long as that is a few dumps.
    dumps: Vec<Candidate>,
    is_one_backup: bool,
    files: u64,
    size: u64,
    /// Of its data.
    newest: Option<Timestamp>,
    /// Of its logs and the like.
    newest_other: Option<Timestamp>,
}

impl Found<'_> {
    pub(super) fn new(config: &Config) -> Found<'_> {
        let suffix = format!("*{}", config.suffix);
        let is_explicit = is_no_backup(base_name(&suffix))
            || config.name.as_ref().is_some_and(DatedName::is_explicit);
        Found {
            config,
            suffix: NamePattern::new(&suffix, false),
            is_explicit,
            open: BTreeMap::new(),
            newest: BinaryHeap::new(),
            count: 0,
            size: 0,
            dumps: 0,
            filled: None,
        }
    }

    /// Takes an object of a period. `key` is its name below the address of the bucket.
    pub(super) fn add(&mut self, period: usize, key: &str, object: &Entry) {
        let Some(time) = object.modified.filter(|_| self.is_chosen(key)) else {
            return;
        };
        let folder = dated_folder(key);
        let is_deep = folder.is_some_and(|folder| key[folder.len()..].matches('/').count() > 1);
        let is_data =
            !key.ends_with('/') && (self.is_explicit || is_deep || !is_no_backup(base_name(key)));
        let data = is_data.then(|| Candidate {
            time,
            name: key.to_owned(),
            size: object.size,
            files: None,
            period,
        });

        match folder {
            Some(folder) => {
                let folder = self.open.entry((period, folder.to_owned())).or_default();
                folder.add(time, data);
            }
            None => data.into_iter().for_each(|data| self.keep(data)),
        }
        if self.open.len() > MOST_OPEN {
            self.close(|folder| !key.starts_with(folder));
        }
    }

    /// Ends a list.
    pub(super) fn end(&mut self) {
        self.close(|_| true);
    }

    /// The last period that is needed: the one before the newest backup with data.
    pub(super) fn last_period(&self) -> usize {
        self.filled.map_or(usize::MAX, |period| period + 1)
    }

    /// Whether there are more backups than were kept.
    pub(super) fn is_excerpt(&self) -> bool {
        self.count > KEPT
    }

    /// All objects as one backup, if they are very many and mostly no dumps: a copy of somebody's
    /// files, whose sizes say nothing.
    pub(super) fn mirror(&self, now: Timestamp) -> Option<Backup> {
        if !self.is_excerpt() || self.dumps * 2 > self.count {
            return None;
        }
        let times = self.newest.iter().map(|Reverse(one)| one.time);
        let is_past = |time: &Timestamp| time.duration_since(now) <= FAST_CLOCK;
        let time = times.clone().filter(is_past).max().or(times.min())?;
        Some(Backup {
            size: Some(self.size),
            files: self.count.try_into().ok(),
            ..Backup::new(time, Outcome::Ok)
        })
    }

    /// The newest backups of the periods that are needed.
    pub(super) fn dumps(self) -> Vec<Dump> {
        let last = self.last_period();
        let newest = self.newest.into_sorted_vec().into_iter().rev();
        let needed = newest.filter(|Reverse(one)| one.period <= last);
        let dump = |Reverse(one): Reverse<Candidate>| {
            let mut dump = Dump::new(one.name, one.time, Some(one.size));
            (dump.files, dump.written) = (one.files, one.files.map(|_| one.time));
            dump
        };
        needed.map(dump).collect()
    }

    fn is_chosen(&self, key: &str) -> bool {
        let has_name = |name: &DatedName| {
            [key, base_name(key)]
                .iter()
                .any(|key| name.read(key, &TimeZone::UTC).is_some())
        };
        let has_suffix = key.ends_with(&self.config.suffix) || self.suffix.read(key).is_some();
        has_suffix && self.config.name.as_ref().is_none_or(has_name)
    }

    /// Makes backups of the dated folders that are complete.
    fn close(&mut self, is_complete: impl Fn(&str) -> bool) {
        let complete = self.open.extract_if(.., |(_, name), _| is_complete(name));
        for ((period, name), folder) in Vec::from_iter(complete) {
            for candidate in folder.backups(period, name) {
                self.keep(candidate);
            }
        }
    }

    fn keep(&mut self, one: Candidate) {
        if one.size < self.config.min_size.map_or(0, Size::get) {
            return;
        }
        let name = base_name(&one.name);
        self.count += 1;
        self.size = self.size.saturating_add(one.size);
        self.dumps += usize::from(one.files.is_some() || is_dump(name));
        if one.size > 0 && !holds_nothing(name, one.size) {
            self.filled = Some(self.filled.map_or(one.period, |old| old.min(one.period)));
        }

        self.newest.push(Reverse(one));
        if self.newest.len() > KEPT {
            self.newest.pop();
        }
    }
}

impl Folder {
    /// Takes an object that was written at `time`. `data` is `None` for a log and the like.
    fn add(&mut self, time: Timestamp, data: Option<Candidate>) {
        let Some(data) = data else {
            self.newest_other = self.newest_other.max(Some(time));
            return;
        };
        let name = base_name(&data.name);
        (self.files, self.newest) = (self.files + 1, self.newest.max(Some(time)));
        if !holds_nothing(name, data.size) {
            self.size = self.size.saturating_add(data.size);
        }

        self.is_one_backup |= self.dumps.len() == MOST_DUMPS || !is_dump(name);
        if self.is_one_backup {
            self.dumps = Vec::new();
        } else {
            self.dumps.push(data);
        }
    }

    /// Each object, if they are dumps. Otherwise the folder as one.
    fn backups(self, period: usize, name: String) -> Vec<Candidate> {
        if !self.dumps.is_empty() {
            return self.dumps;
        }
        let whole = |time| Candidate {
            time,
            name,
            size: self.size,
            files: Some(if self.size == 0 { 0 } else { self.files }),
            period,
        };
        Vec::from_iter(self.newest.or(self.newest_other).map(whole))
    }
}
