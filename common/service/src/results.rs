//! The samples that the polls of a role have read last, and the health of the sources they come
//! from.
//!
//! Only this module decides whether a sample is too old: an old sample is dropped from the page,
//! never shown as if it were new.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_metrics::Snapshot;

use crate::clock::Timestamp;
use crate::failure::Failure;
use crate::health::{Health, SourceHandle, SourceReport};
use crate::lock;

/// The results of one role. Clones share the same data.
#[derive(Clone, Debug)]
pub struct Results {
    role: &'static str,
    health: Health,
    /// In the order in which the polls were declared. The samples of a family are shown in this
    /// order.
    sources: Arc<Mutex<Vec<Source>>>,
    /// Locked before the table of the health.
    rows: Arc<Mutex<Rows>>,
}

/// The rows of the health that a role reports to.
#[derive(Debug, Default)]
struct Rows {
    /// By source and item.
    own: BTreeSet<(&'static str, String)>,
    /// The role no longer runs. A round that was still running must not add a row.
    is_stopped: bool,
}

#[derive(Debug)]
struct Source {
    name: &'static str,
    /// `None` if it is read at each scrape.
    interval: Option<Duration>,
    deadline: Duration,
    lifetime: Duration,
    items: BTreeMap<String, Samples>,
}

#[derive(Debug)]
struct Samples {
    taken: Timestamp,
    snapshot: Arc<Snapshot>,
}

impl Results {
    /// Empty results of the role `role`. The health of its sources is kept in `health`.
    #[must_use]
    pub fn new(role: &'static str, health: &Health) -> Results {
        Results {
            role,
            health: health.clone(),
            sources: Arc::default(),
            rows: Arc::default(),
        }
    }

    /// The name of the role.
    #[must_use]
    pub fn role(&self) -> &'static str {
        self.role
    }

    /// Replaces the samples of one `item` of a source, such as a pool. An empty item is the source
    /// as a whole. `taken` is when they were read; if they are computed from several readings, it
    /// is the time of the oldest.
    pub fn put(&self, source: &str, item: &str, taken: Timestamp, samples: Snapshot) {
        self.with(source, |source| {
            source.items.insert(
                item.to_owned(),
                Samples {
                    taken,
                    snapshot: Arc::new(samples),
                },
            );
        });
    }

    /// Drops the samples of an item because they are no longer true. Its health is still reported.
    pub fn clear(&self, source: &str, item: &str) {
        self.with(source, |source| drop(source.items.remove(item)));
    }

    /// Removes an item that no longer exists: its samples and its health.
    pub fn withdraw(&self, source: &'static str, item: &str) {
        self.clear(source, item);
        self.retire(source, item);
    }

    /// Removes every item of a source that is not in `present`.
    pub fn withdraw_others(&self, source: &'static str, present: &BTreeSet<String>) {
        let is_present = |item: &str| item.is_empty() || present.contains(item);
        self.with(source, |source| {
            source.items.retain(|item, _| is_present(item))
        });
        self.retain_rows(|other, item| other != source || is_present(item));
    }

    /// Whether a value that was read from a source at `taken` is still young enough at `now` to be
    /// used.
    #[must_use]
    pub fn is_current(&self, source: &str, taken: Timestamp, now: Timestamp) -> bool {
        self.with(source, |source| source.is_current(taken, now))
            .unwrap_or(false)
    }

    /// How long the samples of a source are shown after they were read.
    #[must_use]
    pub fn lifetime(&self, source: &str) -> Duration {
        self.with(source, |source| source.lifetime)
            .unwrap_or_default()
    }

    /// Calls `read` for an item of a source and reports success or failure. While it takes longer
    /// than the deadline of the poll, the item is reported as blocked.
    ///
    /// # Errors
    /// Those of `read`.
    pub fn read<T>(
        &self,
        source: &'static str,
        item: &str,
        read: impl FnOnce() -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let began = Timestamp::now();
        let deadline = self
            .with(source, |source| source.deadline)
            .unwrap_or_default();
        let row = self.row(source, item);
        row.began(began, deadline);
        let outcome = read();
        row.ended(outcome.as_ref().err(), began);
        outcome
    }

    /// Reports an attempt to read an item of a source that began at `began` and has just ended;
    /// `failure` is `None` if it succeeded.
    pub fn report(
        &self,
        source: &'static str,
        item: &str,
        began: Timestamp,
        failure: Option<&Failure>,
    ) {
        self.row(source, item).ended(failure, began);
    }

    /// Reports an attempt to read the parts of a source, each with its failure if it failed. A part
    /// is reported as an item of its own only while it fails and another part does not. Otherwise
    /// the health of the source is enough, and every item adds twenty series.
    ///
    /// # Errors
    /// The first failure of a part.
    pub fn report_parts(
        &self,
        source: &'static str,
        began: Timestamp,
        parts: &[(&str, Option<&Failure>)],
    ) -> Result<(), Failure> {
        let some = parts.iter().any(|(_, failure)| failure.is_none());
        for (part, failure) in parts {
            match failure {
                Some(failure) if some => self.report(source, part, began, Some(failure)),
                _ => self.retire(source, part),
            }
        }
        parts
            .iter()
            .find_map(|(_, failure)| *failure)
            .map_or(Ok(()), |failure| Err(failure.again()))
    }

    /// Reports an item that could not be read since `since` because the call hangs, although its
    /// poll continues.
    pub fn blocked_since(&self, source: &'static str, item: &str, since: Timestamp) {
        self.row(source, item).blocked_since(since);
    }

    /// Reports how many parts of a source had a layout that this version cannot read.
    pub fn unknown_layouts(&self, source: &'static str, count: usize) {
        self.health.unknown_layouts(self.role, source, count);
    }

    /// Reports whether the role has found what it monitors. Once found, it is expected to stay.
    pub fn found(&self, found: bool) {
        self.health.role(self.role).active(found);
        if found {
            self.expected();
        }
    }

    /// Reports that this host should have what the role monitors, whether it is there now or not.
    pub fn expected(&self) {
        self.health.role(self.role).expected(true);
    }

    /// The health of the role's sources at `now`, for `explain`.
    #[must_use]
    pub fn health(&self, now: Timestamp) -> Vec<SourceReport> {
        self.health
            .sources(now)
            .into_iter()
            .filter(|row| row.role == self.role)
            .collect()
    }

    /// The families with series that were over the limit on the last page, and how many, for
    /// `explain`.
    #[must_use]
    pub fn left_out(&self) -> BTreeMap<&'static str, usize> {
        self.health.left_out(self.role)
    }

    /// The samples that are not too old at `now`, except those of the sources in `without`.
    pub(crate) fn current(&self, now: Timestamp, without: &[&str]) -> Vec<Arc<Snapshot>> {
        let sources = lock(&self.sources);
        let shown = sources
            .iter()
            .filter(|source| !without.contains(&source.name));
        let items =
            shown.flat_map(|source| source.items.values().map(move |samples| (source, samples)));
        let current = items.filter(|(source, samples)| source.is_current(samples.taken, now));
        current
            .map(|(_, samples)| Arc::clone(&samples.snapshot))
            .collect()
    }

    /// Adds a source that is read every `interval`, or at each scrape. Polls of several items of
    /// one source share it.
    pub(crate) fn declare(
        &self,
        source: &'static str,
        interval: Option<Duration>,
        deadline: Duration,
        lifetime: Duration,
    ) {
        let mut sources = lock(&self.sources);
        if sources.iter().all(|known| known.name != source) {
            sources.push(Source {
                name: source,
                interval,
                deadline,
                lifetime,
                items: BTreeMap::new(),
            });
        }
    }

    /// Called after a round that began at `began`. Drops older samples of a source that is read at
    /// each scrape, and takes over the interval of a poll in the background, which the round may
    /// have changed.
    pub(crate) fn ended(&self, source: &'static str, interval: Option<Duration>, began: Timestamp) {
        let before = self.with(source, |source| {
            if interval.is_none() {
                source.items.retain(|_, samples| samples.taken >= began);
            }
            std::mem::replace(&mut source.interval, interval)
        });
        if let Some(interval) = interval.filter(|_| before != Some(interval)) {
            self.health.read_every(self.role, source, interval);
        }
    }

    /// The health of an item, to report to.
    pub(crate) fn row(&self, source: &'static str, item: &str) -> SourceHandle {
        let interval = self.with(source, |source| source.interval).flatten();
        let mut rows = lock(&self.rows);
        if rows.is_stopped {
            return Health::new("").source(self.role, source, item, interval);
        }
        rows.own.insert((source, item.to_owned()));
        self.health.source(self.role, source, item, interval)
    }

    /// Called when the role is replaced or removed.
    pub(crate) fn stop(&self) {
        lock(&self.rows).is_stopped = true;
    }

    /// Removes the health that an earlier role of the same name has left, and this one does not
    /// report to. A row that both report to keeps its counters.
    pub(crate) fn remove_earlier_rows(&self) {
        let declared = Vec::from_iter(lock(&self.sources).iter().map(|source| source.name));
        let rows = lock(&self.rows);
        self.health.retain(self.role, |source, item| {
            rows.own.contains(&(source, item.to_owned()))
        });
        self.health.retain_layouts(self.role, &declared);
    }

    fn retire(&self, source: &'static str, item: &str) {
        let mut rows = lock(&self.rows);
        if !rows.is_stopped {
            rows.own.remove(&(source, item.to_owned()));
            self.health.retire(self.role, source, item);
        }
    }

    fn retain_rows(&self, is_kept: impl Fn(&'static str, &str) -> bool) {
        let mut rows = lock(&self.rows);
        if !rows.is_stopped {
            rows.own.retain(|(source, item)| is_kept(source, item));
            self.health.retain(self.role, is_kept);
        }
    }

    // The lock is held for a few map accesses, never across an await or a system call.
    fn with<T>(&self, source: &str, action: impl FnOnce(&mut Source) -> T) -> Option<T> {
        lock(&self.sources)
            .iter_mut()
            .find(|known| known.name == source)
            .map(action)
    }
}

impl Source {
    fn is_current(&self, taken: Timestamp, now: Timestamp) -> bool {
        now.since(taken) < self.lifetime
    }
}
