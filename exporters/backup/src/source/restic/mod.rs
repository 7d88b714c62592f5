//! A restic repository, read without `restic`: no lock is taken and nothing is written.
//!
//! With the password every snapshot says what it holds; each is read once ([`snapshots`]), and
//! [`items`] makes a reading of them. Without it there are only the times of files. [`locks`] show
//! what is running. [`read_back`] looks into the newest snapshots.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Mutex;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::secret::{Secret, SecretFile, environment};
use gjallarhorn_service::{Failure, FailureKind, lock};
use jiff::Timestamp;

use super::store::{Entry, Store};
use super::{Open as _, Paths, Source};
use crate::model::read_back::{ReadBack, Wanted};
use crate::model::{Backup, Gone, Outcome, Reading};
use crate::parse::restic::{Id, Key, KeyFile, Snapshot, file};

mod config;
mod excerpt;
mod grouping;
mod hosts;
mod items;
mod locks;
mod memory;
mod paths;
mod read_back;
mod replaced;
mod snapshots;
mod tags;
#[cfg(test)]
mod tests;

pub use config::Config;
use locks::Locks;
use read_back::{Opened, Reader};
use snapshots::Snapshots;

/// More files are not listed.
const MOST_FILES: usize = 50_000;
/// More locks are not read.
const MOST_LOCKS: usize = 1000;
const MOST_KEYS: usize = 100;
/// Longer files are not read, compressed or not. A snapshot names every path that was given to
/// `restic backup`.
const FILE_LIMIT: usize = 4 << 20;

/// A disk refuses to read a file with a bad sector. If more are refused at one reading, it is the
/// store that does not work.
const MOST_REFUSED: usize = 10;

/// Testing a password takes 32 MiB: one at a time in the whole process.
static PASSWORD_TEST: Mutex<()> = Mutex::new(());

/// A password, and the key files that it was tried on.
#[derive(PartialEq, Eq)]
struct Attempt {
    password: Secret,
    files: Vec<String>,
}

/// The files in the folder `snapshots`.
type Listed<'a> = BTreeMap<Id, &'a Entry>;

/// A repository, and what was read of it.
struct Restic {
    config: Config,
    store: Box<dyn Store>,
    /// The master key, once a password gave it.
    key: Option<Key>,
    /// The last attempt to find the key, if it failed, and why: the same would fail again.
    refused: Option<(Attempt, String)>,
    snapshots: Snapshots,
    /// Snapshots that could not be read, and are in the log.
    reported: BTreeSet<Id>,
    locks: Locks,
    reader: Reader,
    /// What the next reading looks for, and what the last one found.
    wanted: Option<Wanted>,
    found: Option<ReadBack>,
}

impl Source for Restic {
    fn read(&mut self, now: Timestamp) -> Result<Reading, Failure> {
        let (files, locks) = self.store.snapshots_and_locks(MOST_FILES)?;
        // A file that is still being written has another name.
        let listed: Listed = files
            .iter()
            .filter_map(|file| Some((Id::parse(&file.name)?, file)))
            .collect();
        if listed.is_empty() {
            self.check_repository()?;
        }
        let password_file = self.config.password_file.clone();
        let unreadable = password_file
            .map(|file| self.read_snapshots(&listed, &file))
            .transpose()?;
        // Locks are worth less than snapshots: if they cannot be read, they are left out.
        let locks = locks.filter(|locks| locks.len() <= MOST_LOCKS);
        let has_locks = locks.is_some();
        self.locks.read(
            locks.unwrap_or_default(),
            self.store.as_mut(),
            self.key.as_ref(),
        );
        let reading = match unreadable {
            Some(_) => self.by_snapshots(&listed, now)?,
            None => by_file_times(&listed, now)?,
        };
        let stale_locks = has_locks.then(|| self.locks.stale(now));
        Ok(Reading {
            unreadable,
            stale_locks,
            free_bytes: self.store.free_bytes(),
            ..reading
        })
    }

    fn look_for(&mut self, wanted: &dyn Fn() -> Wanted) {
        self.wanted = self.config.password_file.is_some().then(wanted);
    }

    fn take_read_back(&mut self) -> Option<ReadBack> {
        self.found.take()
    }
}

/// One item of all snapshots, by the times of their files.
fn by_file_times(listed: &Listed, now: Timestamp) -> Result<Reading, Failure> {
    let backup = |file: &&Entry| Some(Backup::new(file.modified?, Outcome::Ok));
    match listed.values().map(backup).collect::<Option<Vec<Backup>>>() {
        Some(mut backups) => {
            backups.sort_by_key(|backup| backup.finished);
            // Items with names were read with a password, which has been taken out of the
            // configuration.
            let gone = Gone::Removed { except: BTreeSet::new() };
            Ok(Reading { gone, ..Reading::of_one(excerpt::item(backups, now)) })
        }
        None => Err(Failure::new(FailureKind::Unsupported, "read", "the times of snapshots")
            .because("the server does not report them; add `password-file`, and they are read from the snapshots")),
    }
}

impl Restic {
    fn new(config: Config, store: Box<dyn Store>, paths: &Paths) -> Restic {
        Restic {
            reader: Reader::new(&config, paths),
            wanted: None,
            found: None,
            config,
            store,
            key: None,
            refused: None,
            snapshots: Snapshots::default(),
            reported: BTreeSet::new(),
            locks: Locks::default(),
        }
    }

    fn by_snapshots(&mut self, listed: &Listed, now: Timestamp) -> Result<Reading, Failure> {
        let all = self.snapshots.in_order();
        let chosen: Vec<_> = all
            .iter()
            .filter(|stored| self.config.wants(&stored.origin))
            .collect();
        let grouped = grouping::group(&chosen, self.config.group_by)?;
        if let Some((wanted, key)) = self.wanted.take().zip(self.key.as_ref()) {
            let good = items::good_ones(grouped.groups.iter().chain(&grouped.extra), now);
            self.found = Some(self.reader.update(
                Opened {
                    store: self.store.as_mut(),
                    key,
                    listed,
                },
                &good,
                &wanted,
                now,
            ));
        }
        Ok(items::reading(
            all,
            grouped,
            &self.config,
            &self.locks,
            &self.reader.proofs,
            now,
        ))
    }

    /// An empty list is believed only of a repository: the folder of a disk that is not mounted is
    /// empty too.
    fn check_repository(&mut self) -> Result<(), Failure> {
        match self.store.get("config", FILE_LIMIT) {
            Err(failure) if failure.kind == FailureKind::Absent => Err(failure.because(
                "there is no restic repository; is the disk mounted, and is it the directory that holds `config`?",
            )),
            _ => Ok(()),
        }
    }

    /// Brings the snapshots up to date, and returns how many files cannot be read.
    fn read_snapshots(&mut self, listed: &Listed, password: &SecretFile) -> Result<u64, Failure> {
        let is_new_key = self.key.is_none();
        let mut unreadable = self.read_new(listed, password)?;
        if unreadable > 0 && self.snapshots.is_empty() && !is_new_key {
            // Nothing fits the key: another repository stands in the place of the old one.
            self.key = None;
            unreadable = self.read_new(listed, password)?;
        }
        Ok(unreadable)
    }

    /// Reads the snapshots that were not read before, and returns how many of them cannot be read.
    /// What was read is kept if it fails on the way.
    fn read_new(&mut self, listed: &Listed, password: &SecretFile) -> Result<u64, Failure> {
        let key = self
            .key
            .clone()
            .map_or_else(|| self.find_key(password), Ok)?;
        self.key = Some(key.clone());
        let (mut problems, mut refused) = (BTreeMap::new(), 0);
        for (id, entry) in self.snapshots.keep_listed(listed) {
            match read_snapshot(self.store.as_mut(), id, &key) {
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

    /// The master key, from the key file that has the password.
    fn find_key(&mut self, password_file: &SecretFile) -> Result<Key, Failure> {
        // `restic init --insecure-no-password` makes a key with the empty password.
        let is_empty = password_file.is_empty(&environment);
        let password = if is_empty {
            Secret::new("")
        } else {
            password_file.read_private(&environment)?
        };
        let files = self
            .store
            .list("keys", MOST_KEYS)?
            .into_iter()
            .map(|entry| entry.name)
            .collect();
        let attempt = Attempt { password, files };
        let denied = |why: &str| {
            Failure::new(FailureKind::Denied, "open", self.config.location()).because(why)
        };
        if let Some((before, why)) = &self.refused
            && *before == attempt
        {
            return Err(denied(why));
        }
        let mut why = format!("no key of the repository has the password in {password_file}");
        if is_empty {
            why.push_str(", which is empty");
        }
        for file in &attempt.files {
            let parsed = KeyFile::parse(&self.store.get(&format!("keys/{file}"), FILE_LIMIT)?);
            let fits = |key: KeyFile| memory::check(key.memory(), Path::new("/")).map(|()| key);
            match parsed.map_err(|error| error.to_string()).and_then(fits) {
                Ok(file) => {
                    let _one_at_a_time = lock(&PASSWORD_TEST);
                    // restic itself takes quotes in the file for a part of the password.
                    let (written, password) =
                        (attempt.password.as_written(), attempt.password.reveal());
                    if let Some(key) = file
                        .open(written)
                        .or_else(|| file.open(Some(password).filter(|one| *one != written)?))
                    {
                        return Ok(key);
                    }
                }
                Err(error) => why = format!("{why}; the key {file} was not tried: {error}"),
            }
        }
        let failure = denied(&why);
        self.refused = Some((attempt, why));
        Err(failure)
    }
}

fn read_snapshot(store: &mut dyn Store, id: Id, key: &Key) -> Result<Snapshot, Failure> {
    let name = format!("snapshots/{id}");
    let stored = store.get(&name, FILE_LIMIT)?;
    let snapshot = file::json(id, &stored, key, FILE_LIMIT).and_then(|json| Snapshot::parse(&json));
    snapshot.map_err(|error| Failure::new(FailureKind::Malformed, "read", name).because(error))
}
