//! A restic repository, read without `restic`: no lock is taken and nothing is written.
//!
//! With the password every snapshot says what it holds; each is read once ([`snapshots`]), and
//! [`items`] makes a reading of them. Without it nothing is known but the times of files. [`locks`]
//! show what is running. [`read_back`] looks into the newest snapshots.
//!
//! [`config`] is the key `restic` of a target, and [`parse`] knows the format of the files.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::{Failure, FailureKind};
use jiff::Timestamp;

use self::parse::{Id, Key, Snapshot, file};
use super::{Open as _, Paths, Source};
use crate::model::read_back::Wanted;
use crate::model::{Backup, Gone, Outcome, Reading};
use crate::stores::{Entry, Store};

mod config;
mod excerpt;
mod grouping;
mod hosts;
mod items;
mod jobs;
mod keys;
mod locks;
mod memory;
pub(crate) mod parse;
mod paths;
mod read_back;
mod replaced;
mod snapshots;
mod tags;
#[cfg(test)]
mod tests;

pub(crate) use config::Config;
use keys::Keys;
use locks::Locks;
use read_back::{Opened, Reader};
use snapshots::Snapshots;

/// More files are not listed.
const MOST_FILES: usize = 50_000;
/// More locks are not read.
const MOST_LOCKS: usize = 1000;
/// Longer files are not read, compressed or not. A snapshot names every path that was given to
/// `restic backup`.
const FILE_LIMIT: usize = 4 << 20;

/// A disk refuses to read a file with a bad sector. If more are refused at one reading, it is the
/// store that does not work.
const MOST_REFUSED: usize = 10;

/// The files in the folder `snapshots`.
type Listed<'a> = BTreeMap<Id, &'a Entry>;

/// A repository, and what was read of it.
struct Restic {
    config: Config,
    store: Box<dyn Store>,
    /// `None` without a password.
    keys: Option<Keys>,
    snapshots: Snapshots,
    /// Snapshots that could not be read, and are in the log.
    reported: BTreeSet<Id>,
    locks: Locks,
    reader: Reader,
}

impl Source for Restic {
    fn read(&mut self, now: Timestamp, wanted: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
        // Without the password nothing can be read back.
        let wanted = self.keys.is_some().then(wanted);
        self.reading(now, wanted.as_ref())
    }
}

/// What helps a target that has no password.
const NO_PASSWORD: &str = "snapshots are encrypted, and there is no password. Add `password-file: FILE` below \
    `repository`, and then run `sudo gjallarhorn-exporter setup`. Or keep it to yourself, and let the job report: \
    `runs: {}` in place of `restic`";

/// One item of all snapshots, by the times of their files. They show only that nothing newer has
/// come: `restic tag` writes an old snapshot anew.
fn by_file_times(listed: &Listed, now: Timestamp) -> Result<Reading, Failure> {
    let backup = |file: &&Entry| {
        Some(Backup {
            is_closed: true,
            ..Backup::new(file.modified?, Outcome::Ok)
        })
    };
    match listed.values().map(backup).collect::<Option<Vec<Backup>>>() {
        Some(mut backups) => {
            backups.sort_by_key(|backup| backup.finished);
            // Items with names were read with a password, which has been taken out of the
            // configuration.
            let gone = Gone::Removed { except: BTreeSet::new() };
            let denied = Some(NO_PASSWORD.to_owned());
            Ok(Reading { gone, denied, ..Reading::of_one(excerpt::item(backups, now)) })
        }
        None => Err(Failure::new(FailureKind::Unsupported, "read", "the times of snapshots")
            .because("the server does not report them; add `password-file`, and they are read from the snapshots")),
    }
}

impl Restic {
    fn new(config: Config, store: Box<dyn Store>, paths: &Paths) -> Restic {
        let keys = |file| Keys::new(file, config.location());
        Restic {
            keys: config.keys.password_file.clone().map(keys),
            reader: Reader::new(&config, paths),
            config,
            store,
            snapshots: Snapshots::default(),
            reported: BTreeSet::new(),
            locks: Locks::default(),
        }
    }

    /// Reads back too, if `wanted` says what to look for.
    fn reading(&mut self, now: Timestamp, wanted: Option<&Wanted>) -> Result<Reading, Failure> {
        let (files, locks) = self.store.snapshots_and_locks(MOST_FILES)?;
        // A file that is still being written has another name.
        let listed: Listed = files
            .iter()
            .filter_map(|file| Some((Id::parse(&file.name)?, file)))
            .collect();
        if listed.is_empty() {
            self.check_repository()?;
        }

        let unreadable = self.read_snapshots(&listed)?;

        // Locks are worth less than snapshots: if they cannot be read, they are left out.
        let locks = locks.filter(|locks| locks.len() <= MOST_LOCKS);
        let has_locks = locks.is_some();
        self.locks.read(
            locks.unwrap_or_default(),
            self.store.as_mut(),
            self.keys.as_ref().and_then(Keys::known),
        );

        let reading = match unreadable {
            Some(_) => self.by_snapshots(&listed, wanted, now)?,
            None => by_file_times(&listed, now)?,
        };
        let stale_locks = has_locks.then(|| self.locks.stale(now));
        Ok(Reading {
            unreadable,
            stale_locks,
            free_bytes: self.store.free_bytes(),
            disk: self.store.folder().and_then(crate::stores::disk::of_folder),
            ..reading
        })
    }

    fn by_snapshots(
        &mut self,
        listed: &Listed,
        wanted: Option<&Wanted>,
        now: Timestamp,
    ) -> Result<Reading, Failure> {
        let all = self.snapshots.in_order();
        let chosen: Vec<_> = all
            .iter()
            .filter(|stored| self.config.wants(&stored.origin) && !stored.origin.is_recovered())
            .collect();
        let grouped = grouping::group(&chosen, self.config.keys.group_by)?;

        let mut read_back = None;
        if let Some((wanted, keys)) = wanted.zip(self.keys.as_mut()) {
            let good = items::good_ones(grouped.groups.iter().chain(&grouped.extra), now);
            let opened = Opened {
                store: self.store.as_mut(),
                keys,
                listed,
            };
            read_back = Some(self.reader.update(opened, &good, wanted, now));
        }

        let proofs = &self.reader.proofs;
        let reading = items::reading(all, grouped, &self.config, &self.locks, proofs, now);
        Ok(Reading {
            read_back,
            ..reading
        })
    }

    /// An empty list is believed only of a repository: the folder of a disk that is not mounted is
    /// empty too.
    fn check_repository(&mut self) -> Result<(), Failure> {
        let Err(failure) = self.store.get("config", FILE_LIMIT) else {
            return Ok(());
        };
        match (self.store.folder(), failure.kind) {
            (Some(_), FailureKind::Absent) => Err(failure.because(
                "there is no restic repository; is the disk mounted, and is it the directory that holds `config`?",
            )),
            // The file is there.
            (Some(_), _) => Ok(()),
            // Not `absent`: that is the state of a disk in a drawer, which is no fault.
            (None, FailureKind::Absent) => Err(Failure { kind: FailureKind::Refused, ..failure }.because(
                "the server has no restic repository at this address; if it had one, find out who deleted it",
            )),
            (None, _) => Err(failure),
        }
    }

    /// Brings the snapshots up to date, and returns how many files cannot be read. `None` without a
    /// password.
    fn read_snapshots(&mut self, listed: &Listed) -> Result<Option<u64>, Failure> {
        let Some(keys) = &mut self.keys else {
            return Ok(None);
        };
        let is_new_key = keys.known().is_none();
        let key = keys.get(self.store.as_mut())?;
        let unreadable = self.read_new(listed, &key)?;
        // Nothing fits the key: another repository stands in the place of the old one.
        if unreadable > 0 && self.snapshots.is_empty() && !is_new_key {
            self.keys.iter_mut().for_each(Keys::forget);
            return self.read_snapshots(listed);
        }
        Ok(Some(unreadable))
    }

    /// Reads the snapshots that were not read before, and returns how many of them cannot be read.
    /// What was read is kept if it fails on the way.
    fn read_new(&mut self, listed: &Listed, key: &Key) -> Result<u64, Failure> {
        let (mut problems, mut refused) = (BTreeMap::new(), 0);
        for (id, entry) in self.snapshots.keep_listed(listed) {
            match read_snapshot(self.store.as_mut(), id, key) {
                Ok(snapshot) => self.snapshots.add(id, snapshot, entry.modified),
                Err(failure) => match failure.kind {
                    // Deleted since the folder was listed.
                    FailureKind::Absent => {}
                    // One damaged file must not hide the other snapshots.
                    FailureKind::Malformed | FailureKind::Oversized => {
                        drop(problems.insert(id, failure))
                    }
                    FailureKind::Refused if refused < MOST_REFUSED => {
                        refused += 1;
                        problems.insert(id, failure);
                    }
                    _ => return Err(failure),
                },
            }
        }
        self.report(&problems);
        let count = u64::try_from(problems.len()).unwrap_or(u64::MAX);
        // A store that refuses everything is no damage of files.
        let refused = problems
            .into_values()
            .find(|failure| failure.kind == FailureKind::Refused);
        refused
            .filter(|_| self.snapshots.is_empty())
            .map_or(Ok(count), Err)
    }

    /// Logs what cannot be read, each file once.
    fn report(&mut self, problems: &BTreeMap<Id, Failure>) {
        for failure in problems
            .iter()
            .filter(|(id, _)| !self.reported.contains(id))
            .map(|(_, failure)| failure)
        {
            tracing::warn!(
                repository = self.config.location(),
                error = chain(failure),
                "cannot read a snapshot, leaving it out"
            );
        }
        self.reported = problems.keys().copied().collect();
    }
}

fn read_snapshot(store: &mut dyn Store, id: Id, key: &Key) -> Result<Snapshot, Failure> {
    let name = format!("snapshots/{id}");
    let stored = store.get(&name, FILE_LIMIT)?;
    let snapshot = file::json(id, &stored, key, FILE_LIMIT).and_then(|json| Snapshot::parse(&json));
    snapshot.map_err(|error| Failure::new(FailureKind::Malformed, "read", name).because(error))
}
