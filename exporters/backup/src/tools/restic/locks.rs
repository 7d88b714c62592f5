//! The locks in a repository: what is running, and what was killed.

use jiff::Timestamp;

use super::FILE_LIMIT;
use super::parse::lock::is_stale;
use super::parse::{Id, Key, Lock, file};
use crate::stores::{Entry, Store};

/// The locks of the last reading.
#[derive(Debug, Default)]
pub(super) struct Locks(Vec<Seen>);

#[derive(Clone, Debug)]
struct Seen {
    id: Id,
    /// Restic writes a lock anew every five minutes.
    written: Timestamp,
    /// The process; `None` if it is no backup, or without the password.
    process: Option<Process>,
    /// When the first lock of the process was written, as far as it was seen.
    since: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Process {
    host: String,
    pid: i64,
}

impl Locks {
    /// Reads the listed locks that are new. Without a key only the times of their files are known.
    pub(super) fn read(&mut self, listed: Vec<Entry>, store: &mut dyn Store, key: Option<&Key>) {
        let before = std::mem::take(&mut self.0);
        for entry in listed {
            // An interrupted upload leaves an empty file, which restic ignores.
            let Some(id) = Id::parse(&entry.name).filter(|_| entry.size > 0) else {
                continue;
            };
            let known = before.iter().find(|lock| lock.id == id).cloned();
            self.0.extend(known.or_else(|| {
                let lock = key.and_then(|key| content(id, &entry, store, key));
                let written = lock.as_ref().map(|lock| lock.time).or(entry.modified)?;
                // A backup never locks exclusively. Other commands lock like it, such as `mount`
                // and `restore`.
                let process = lock.filter(|lock| !lock.exclusive).map(
                    |Lock {
                         hostname: host,
                         pid,
                         ..
                     }| Process { host, pid },
                );
                let first = before
                    .iter()
                    .filter(|lock| lock.process.is_some() && lock.process == process);
                let since = first.map(|lock| lock.since).min().unwrap_or(written);
                Some(Seen {
                    id,
                    written,
                    process,
                    since,
                })
            }));
        }
    }

    /// How many locks belong to no running process.
    pub(super) fn stale(&self, now: Timestamp) -> u64 {
        self.0
            .iter()
            .map(|lock| u64::from(is_stale(lock.written, now)))
            .sum()
    }

    /// Since when a backup has been running on a host.
    pub(super) fn running_since(
        &self,
        now: Timestamp,
        is_host: impl Fn(&str) -> bool,
    ) -> Option<Timestamp> {
        let running = self.0.iter().filter(|lock| !is_stale(lock.written, now));
        running
            .filter(|lock| {
                lock.process
                    .as_ref()
                    .is_some_and(|process| is_host(&process.host))
            })
            .map(|lock| lock.since)
            .min()
    }
}

/// `None` if it is gone or damaged.
fn content(id: Id, entry: &Entry, store: &mut dyn Store, key: &Key) -> Option<Lock> {
    let stored = store
        .get(&format!("locks/{}", entry.name), FILE_LIMIT)
        .ok()?;
    Lock::parse(&file::json(id, &stored, key, FILE_LIMIT).ok()?).ok()
}
