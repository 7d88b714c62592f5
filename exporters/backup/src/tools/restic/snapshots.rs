//! The snapshots that were read. A file never changes, as its name is the hash of it: each is read
//! once, and a short record of it is kept for as long as it exists.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;

use super::Listed;
use super::parse::{Group, Id, Snapshot};
use crate::model::{Backup, Excludes, Outcome};

/// What a snapshot was made of. Those of one job share it.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Origin {
    pub(super) host: Arc<str>,
    /// Sorted.
    pub(super) paths: Arc<[String]>,
    /// Sorted.
    pub(super) tags: Arc<[String]>,
    pub(super) excludes: Arc<[String]>,
    /// As [`Snapshot::is_stream`].
    pub(super) is_stream: bool,
}

/// One snapshot.
#[derive(Debug)]
pub(super) struct Stored {
    /// As [`Id::short`].
    pub(super) id: u64,
    /// The same of its parent; `FIRST` or `UNKNOWN`.
    parent: u64,
    pub(super) started: Timestamp,
    nanoseconds: u64,
    /// Bytes, files and new bytes, or `UNKNOWN`: an `Option` would take twice the memory.
    counts: [u64; 3],
    pub(super) origin: Arc<Origin>,
}

/// Snapshots that belong together, oldest first.
pub(super) type Series<'a> = Vec<&'a Stored>;

/// The snapshots of each item.
pub(super) type Groups<'a> = BTreeMap<Group, Series<'a>>;

const FIRST: u64 = 0;
const UNKNOWN: u64 = u64::MAX;

/// All snapshots of a repository.
#[derive(Debug, Default)]
pub(super) struct Snapshots {
    all: Vec<Stored>,
    /// Filled only while snapshots are added.
    shared: Option<Shared>,
}

/// What records have in common, each value once.
#[derive(Debug, Default)]
struct Shared {
    hosts: BTreeSet<Arc<str>>,
    lists: BTreeSet<Arc<[String]>>,
    origins: BTreeSet<Arc<Origin>>,
}

/// When the newest of a series began.
pub(super) fn last_start(series: &[&Stored]) -> Option<Timestamp> {
    series.last().map(|last| last.started)
}

impl Origin {
    /// Whether `restic recover` made it, of data that had no snapshot. It is no backup of a job.
    pub(super) fn is_recovered(&self) -> bool {
        *self.paths == ["/recover"] && self.tags.iter().any(|tag| tag == "recovered")
    }

    pub(super) fn excludes(&self) -> Excludes {
        // `restic rewrite` takes files out, and does not note which.
        Excludes {
            patterns: self.excludes.to_vec(),
            has_unnamed: self.tags.iter().any(|tag| tag == "rewrite"),
        }
    }
}

impl Stored {
    pub(super) fn backup(&self) -> Backup {
        let finished = self
            .started
            .checked_add(Duration::from_nanos(self.nanoseconds))
            .unwrap_or(self.started);
        let (size, files, added) = (self.size(), self.files(), self.added());
        Backup {
            started: Some(self.started),
            size,
            files,
            added,
            ..Backup::new(finished, Outcome::Ok)
        }
    }

    pub(super) fn size(&self) -> Option<u64> {
        known(self.counts[0])
    }

    pub(super) fn files(&self) -> Option<u64> {
        known(self.counts[1])
    }

    pub(super) fn added(&self) -> Option<u64> {
        known(self.counts[2])
    }

    /// As [`Snapshot::is_first`].
    pub(super) fn is_first(&self) -> bool {
        self.parent == FIRST
    }

    /// Whether it was the next after `before`. If not, `restic forget` may have removed some
    /// between them.
    pub(super) fn follows(&self, before: &Stored) -> bool {
        self.parent == before.id
    }
}

fn known(count: u64) -> Option<u64> {
    (count != UNKNOWN).then_some(count)
}

impl Snapshots {
    /// Forgets the snapshots that are not listed any more, and returns those that were not read
    /// yet.
    pub(super) fn keep_listed<'a>(&mut self, listed: &Listed<'a>) -> Listed<'a> {
        let mut new: BTreeSet<u64> = listed.keys().map(Id::short).collect();
        self.all.retain(|stored| new.remove(&stored.id));
        self.all.reserve_exact(new.len());
        listed
            .iter()
            .filter(|(id, _)| new.contains(&id.short()))
            .map(|(id, entry)| (*id, *entry))
            .collect()
    }

    /// `written` is the time of its file.
    pub(super) fn add(&mut self, id: Id, snapshot: Snapshot, written: Option<Timestamp>) {
        let backup = snapshot.backup(written);
        let parent = snapshot
            .parent
            .as_deref()
            .and_then(Id::parse)
            .map_or(UNKNOWN, |parent| parent.short());
        let parent = if snapshot.is_first() { FIRST } else { parent };
        let origin = self
            .shared
            .get_or_insert_with(|| Shared::of(&self.all))
            .origin(snapshot);
        self.all.push(Stored {
            id: id.short(),
            parent,
            started: backup.data_time(),
            nanoseconds: backup
                .finished
                .duration_since(backup.data_time())
                .as_nanos()
                .try_into()
                .unwrap_or(u64::MAX),
            counts: [backup.size, backup.files, backup.added].map(|count| count.unwrap_or(UNKNOWN)),
            origin,
        });
    }

    pub(super) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// All of them, oldest first.
    pub(super) fn in_order(&mut self) -> &[Stored] {
        if self.shared.take().is_some() {
            self.all
                .sort_unstable_by_key(|stored| (stored.started, stored.nanoseconds, stored.id));
        }
        &self.all
    }
}

impl Shared {
    fn of(all: &[Stored]) -> Shared {
        let mut shared = Shared::default();
        for Stored { origin, .. } in all {
            if shared.origins.insert(Arc::clone(origin)) {
                shared.hosts.insert(Arc::clone(&origin.host));
                shared
                    .lists
                    .extend([&origin.paths, &origin.tags, &origin.excludes].map(Arc::clone));
            }
        }
        shared
    }

    fn origin(&mut self, snapshot: Snapshot) -> Arc<Origin> {
        let is_stream = snapshot.is_stream();
        let Snapshot {
            hostname,
            mut paths,
            mut tags,
            excludes,
            ..
        } = snapshot;
        for list in [&mut paths, &mut tags] {
            list.sort_unstable();
            list.dedup();
        }
        let [paths, tags, excludes] =
            [paths, tags, excludes].map(|list| share(&mut self.lists, list.into()));
        let host = share(&mut self.hosts, hostname.into());
        share(
            &mut self.origins,
            Arc::new(Origin {
                host,
                paths,
                tags,
                excludes,
                is_stream,
            }),
        )
    }
}

fn share<T: Ord + ?Sized>(known: &mut BTreeSet<Arc<T>>, value: Arc<T>) -> Arc<T> {
    known.get(&value).cloned().unwrap_or_else(|| {
        known.insert(Arc::clone(&value));
        value
    })
}

/// Whether each of two series has a snapshot between two of the other.
pub(super) fn alternate(one: &[&Stored], other: &[&Stored]) -> bool {
    surrounds(one, other) && surrounds(other, one)
}

/// Whether `inner` has a snapshot after the first and before the last of `outer`.
fn surrounds(outer: &[&Stored], inner: &[&Stored]) -> bool {
    let (Some(first), Some(last)) = (outer.first(), outer.last()) else {
        return false;
    };
    inner
        .get(inner.partition_point(|stored| stored.started <= first.started))
        .is_some_and(|next| next.started < last.started)
}
