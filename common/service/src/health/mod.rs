//! The health of every source that a program reads: up or not, since when, and why it failed.
//!
//! The metrics `gjallarhorn_source_…` and `gjallarhorn_role_…` are made here. A source has one row,
//! and one more for each of its items. A row stays until the role removes the item with
//! [`Health::retire`].

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder, encode};

use crate::clock::Timestamp;
use crate::failure::FailureKind;
use crate::{families, lock};
pub use handles::{RoleHandle, SourceHandle};
pub use words::problems;

mod handles;
mod words;

/// At most this many series of self-health on one page.
const SERIES_LIMIT: usize = 100_000;

/// The health of all sources and roles of one program. Clones share the same table.
#[derive(Clone, Debug)]
pub struct Health {
    table: Arc<Mutex<Table>>,
}

#[derive(Debug, Default)]
struct Table {
    version: String,
    /// `None` in a program that reads its file only once.
    is_config_refused: Option<bool>,
    /// The file that is refused, and why.
    config_mistake: Option<[String; 2]>,
    roles: BTreeMap<&'static str, RoleRow>,
    sources: BTreeMap<Key, Row>,
    unknown_layouts: BTreeMap<(&'static str, &'static str), usize>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    role: &'static str,
    source: &'static str,
    item: String,
}

#[derive(Debug, Default)]
struct RoleRow {
    expected: bool,
    active: bool,
    dropped: usize,
    /// Series over the limit, by family.
    left_out: BTreeMap<&'static str, usize>,
}

#[derive(Debug, Default)]
struct Row {
    /// How often it is read in the background; `None` if it is read at each scrape.
    interval: Option<Duration>,
    /// When the running attempt began, and its deadline.
    running: Option<(Timestamp, Duration)>,
    /// Result of the last finished attempt; `None` before the first.
    outcome: Option<Result<(), FailureKind>>,
    last_success: Option<Timestamp>,
    took: Option<Duration>,
    blocked_since: Option<Timestamp>,
    /// Whether the next attempt is late because it has no thread. It stays so until that attempt
    /// ends.
    is_waiting: bool,
    /// The error of the last attempt; empty if it succeeded.
    error: String,
    /// Failed attempts, by [`FailureKind`].
    errors: u64,
}

/// The health of one source or one of its items, for `explain`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceReport {
    /// The role that reads it.
    pub role: &'static str,
    /// The kind of source.
    pub source: &'static str,
    /// The item, such as a pool; empty for the source as a whole.
    pub item: String,
    /// `ok`, a [`FailureKind`], `waiting`, or `never asked`.
    pub state: &'static str,
    /// When it was last read successfully.
    pub last_success: Option<Timestamp>,
    /// Since when an attempt to read it hangs; `None` if none does.
    pub blocked_since: Option<Timestamp>,
    /// The error of the last attempt; empty if it succeeded, or if there is nothing to add to the
    /// state.
    pub error: String,
}

impl SourceReport {
    /// Why its last attempt has failed; `None` if it has not.
    #[must_use]
    pub fn failure(&self) -> Option<FailureKind> {
        let mut kinds = FailureKind::ALL.iter().copied();
        kinds.find(|kind| kind.word() == self.state)
    }

    /// The same, unless the machine lacks the source. Many do by their model.
    #[must_use]
    pub fn has_failed(&self) -> bool {
        !matches!(
            self.failure(),
            None | Some(FailureKind::Absent | FailureKind::Unsupported)
        )
    }
}

impl Health {
    /// An empty table. `version` is that of the program, for `gjallarhorn_build_info`.
    #[must_use]
    pub fn new(version: &str) -> Health {
        let table = Table {
            version: version.to_owned(),
            ..Table::default()
        };
        Health {
            table: Arc::new(Mutex::new(table)),
        }
    }

    /// The row of a source or of one of its items. The first call adds it, with all error counters
    /// at 0. `interval` is how often it is read in the background, `None` if it is read at each
    /// scrape.
    #[must_use]
    pub fn source(
        &self,
        role: &'static str,
        source: &'static str,
        item: &str,
        interval: Option<Duration>,
    ) -> SourceHandle {
        let key = Key {
            role,
            source,
            item: item.to_owned(),
        };
        let mut table = self.lock();
        let Table {
            sources,
            unknown_layouts,
            ..
        } = &mut *table;
        let new = || {
            unknown_layouts.entry((role, source)).or_default();
            Row::default()
        };
        sources.entry(key.clone()).or_insert_with(new).interval = interval;
        drop(table);
        SourceHandle {
            health: self.clone(),
            key,
        }
    }

    /// Sets whether the service runs with an earlier configuration, because it has refused its
    /// file.
    pub fn set_config_refused(&self, is_refused: bool) {
        let mut table = self.lock();
        table.is_config_refused = Some(is_refused);
        table.config_mistake = None;
    }

    /// Sets that the service has refused `file`. `mistake` is a few words without a secret.
    pub fn set_config_mistake(&self, file: &Path, mistake: &str) {
        let mut table = self.lock();
        table.is_config_refused = Some(true);
        table.config_mistake = Some([file.display().to_string(), mistake.to_owned()]);
    }

    /// Removes an item that no longer exists.
    pub fn retire(&self, role: &'static str, source: &'static str, item: &str) {
        self.lock().sources.remove(&Key {
            role,
            source,
            item: item.to_owned(),
        });
    }

    /// Removes the rows of a role for whose source and item `is_kept` returns false.
    pub(crate) fn retain(&self, role: &str, is_kept: impl Fn(&'static str, &str) -> bool) {
        self.lock()
            .sources
            .retain(|key, _| key.role != role || is_kept(key.source, &key.item));
    }

    /// Removes the counts of unknown layouts of a role, except for these sources.
    pub(crate) fn retain_layouts(&self, role: &str, sources: &[&str]) {
        self.lock()
            .unknown_layouts
            .retain(|(other, source), _| *other != role || sources.contains(source));
    }

    /// Removes all that a role has reported about its sources and its samples.
    pub(crate) fn remove_role(&self, role: &'static str) {
        self.retain(role, |_, _| false);
        self.retain_layouts(role, &[]);
        self.lock().roles.insert(role, RoleRow::default());
    }

    /// Sets how often a source and its items are read in the background.
    pub(crate) fn read_every(&self, role: &'static str, source: &'static str, interval: Duration) {
        let mut table = self.lock();
        let rows = table
            .sources
            .iter_mut()
            .filter(|(key, _)| key.role == role && key.source == source);
        rows.for_each(|(_, row)| row.interval = Some(interval));
    }

    /// The row of one role. The first call adds it as neither expected nor active.
    #[must_use]
    pub fn role(&self, role: &'static str) -> RoleHandle {
        self.lock().roles.entry(role).or_default();
        RoleHandle {
            health: self.clone(),
            role,
        }
    }

    /// Sets how many parts of `source` had a layout that this version cannot read.
    pub fn unknown_layouts(&self, role: &'static str, source: &'static str, count: usize) {
        self.lock().unknown_layouts.insert((role, source), count);
    }

    /// Appends the metrics of this table to a page, as they are at `now`.
    pub fn write(&self, now: Timestamp, page: &mut String) {
        self.mark_overdue(now);
        encode(families::TABLE, &[&self.lock().samples(now)], page);
    }

    /// The health of every source at `now`, sorted by role, source and item.
    #[must_use]
    pub fn sources(&self, now: Timestamp) -> Vec<SourceReport> {
        self.mark_overdue(now);
        let table = self.lock();
        let reports = table.sources.iter().map(|(key, row)| {
            let blocked_since = table.blocked_since(key, row);
            SourceReport {
                role: key.role,
                source: key.source,
                item: key.item.clone(),
                state: row.state(blocked_since).unwrap_or("never asked"),
                last_success: row.last_success,
                blocked_since,
                error: row.error.clone(),
            }
        });
        reports.collect()
    }

    /// The families of which a role had series over its limit on the last page, and how many.
    pub(crate) fn left_out(&self, role: &str) -> BTreeMap<&'static str, usize> {
        self.lock()
            .roles
            .get(role)
            .map(|row| row.left_out.clone())
            .unwrap_or_default()
    }

    /// Marks a source as blocked if an attempt to read it has exceeded its deadline. No thread
    /// waits for such an attempt, so this is checked each time the table is read.
    fn mark_overdue(&self, now: Timestamp) {
        let overdue = |(key, row): (&Key, &Row)| {
            let (since, deadline) = row.running?;
            (now.since(since) > deadline && row.blocked_since != Some(since))
                .then(|| (key.clone(), since))
        };
        let overdue: Vec<_> = self.lock().sources.iter().filter_map(overdue).collect();
        for (key, since) in overdue {
            SourceHandle {
                health: self.clone(),
                key,
            }
            .blocked_since(since);
        }
    }

    // The lock is held for a few map accesses, never across an await or a system call.
    fn lock(&self) -> MutexGuard<'_, Table> {
        lock(&self.table)
    }
}

impl Table {
    fn samples(&self, now: Timestamp) -> Snapshot {
        let mut out = Snapshot::builder(SERIES_LIMIT);
        out.push(&families::BUILD_INFO, [&self.version], 1_u64);
        out.push_some(&families::CONFIG_REFUSED, [], self.is_config_refused);
        if let Some([file, mistake]) = &self.config_mistake {
            out.push(&families::CONFIG_MISTAKE, [file, mistake], 1_u64);
        }
        for (role, row) in &self.roles {
            out.push(&families::ROLE_EXPECTED, [role], row.expected);
            out.push(&families::ROLE_ACTIVE, [role], row.active);
            out.push(&families::SERIES_DROPPED, [role], row.dropped);
            for (family, count) in &row.left_out {
                out.push(&families::SERIES_LEFT_OUT, [role, family], *count);
            }
        }
        for (key, row) in &self.sources {
            let (at, blocked_since) = (
                [key.role, key.source, &key.item],
                self.blocked_since(key, row),
            );
            row.samples(at, blocked_since, now, &mut out);
            row.state_and_errors(at, row.state(blocked_since), &mut out);
        }
        for ((role, source), count) in &self.unknown_layouts {
            out.push(&families::UNKNOWN_LAYOUT, [role, source], *count);
        }
        out.finish()
    }

    /// Since when a source is blocked. While the source as a whole is blocked, so are its items,
    /// because they cannot be read.
    fn blocked_since(&self, key: &Key, row: &Row) -> Option<Timestamp> {
        let whole = Key {
            role: key.role,
            source: key.source,
            item: String::new(),
        };
        row.blocked_since
            .or_else(|| self.sources.get(&whole)?.blocked_since)
    }
}

impl Row {
    /// The value of the label `state`; `None` before the first attempt has ended.
    fn state(&self, blocked_since: Option<Timestamp>) -> Option<&'static str> {
        if blocked_since.is_some() {
            return Some(FailureKind::Blocked.word());
        }
        if self.is_waiting {
            return Some(families::WAITING);
        }
        self.outcome
            .map(|outcome| outcome.map_or_else(FailureKind::word, |()| "ok"))
    }

    fn samples(
        &self,
        at: [&str; 3],
        blocked_since: Option<Timestamp>,
        now: Timestamp,
        out: &mut SnapshotBuilder,
    ) {
        out.push_some(
            &families::SOURCE_UP,
            at,
            self.state(blocked_since).map(|state| state == "ok"),
        );
        let last_success = self.last_success.map(Timestamp::unix_seconds);
        out.push_some(&families::SOURCE_LAST_SUCCESS, at, last_success);
        out.push_some(&families::SOURCE_INTERVAL, at, self.interval);
        out.push_some(&families::SOURCE_DURATION, at, self.took);
        let blocked = blocked_since.map_or(Duration::ZERO, |since| now.since(since));
        out.push(&families::SOURCE_BLOCKED, at, blocked);
    }

    fn state_and_errors(&self, at: [&str; 3], state: Option<&str>, out: &mut SnapshotBuilder) {
        let [role, source, item] = at;
        if let Some(state) = state {
            out.push(&families::SOURCE_STATE, [role, source, item, state], 1_u64);
        }
        out.push(&families::SOURCE_ERRORS, at, self.errors);
    }
}

#[cfg(test)]
mod tests;
