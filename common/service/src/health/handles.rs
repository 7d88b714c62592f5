//! How polls and roles report to the table of [`Health`].

use std::collections::BTreeMap;
use std::time::Duration;

use super::{Health, Key, RoleRow, Row};
use crate::clock::Timestamp;
use crate::failure::{Failure, FailureKind, chain};

/// Reports attempts to read one source or one of its items.
#[derive(Clone, Debug)]
pub struct SourceHandle {
    pub(super) health: Health,
    pub(super) key: Key,
}

impl SourceHandle {
    /// An attempt begins at `now`. If it has not ended after `deadline`, the source is blocked.
    pub(crate) fn began(&self, now: Timestamp, deadline: Duration) {
        if let Some(row) = self.health.lock().sources.get_mut(&self.key) {
            row.running = Some((now, deadline));
        }
    }

    /// The next attempt is late because it has no thread, for this reason.
    pub(crate) fn waiting(&self, why: String) {
        self.write(|row| {
            // An attempt from before a reload may still run; then that is the reason.
            if row.running.is_none() {
                (row.is_waiting, row.error) = (true, why);
            }
        });
    }

    /// Sets how often it is read in the background.
    pub(crate) fn read_every(&self, interval: Option<Duration>) {
        if let Some(row) = self.health.lock().sources.get_mut(&self.key) {
            row.interval = interval;
        }
    }

    /// An attempt that began at `began` has just ended; `failure` is `None` if it succeeded.
    pub(crate) fn ended(&self, failure: Option<&Failure>, began: Timestamp) {
        match failure {
            None => self.succeeded(began, began.elapsed()),
            Some(failure) => self.failed_with(failure, began, began.elapsed()),
        }
    }

    /// An attempt that began at `at` succeeded after `took`.
    pub fn succeeded(&self, at: Timestamp, took: Duration) {
        self.write(|row| {
            (row.running, row.is_waiting) = (None, false);
            row.outcome = Some(Ok(()));
            row.last_success = Some(at);
            row.took = Some(took);
            row.blocked_since = None;
            row.error.clear();
        });
    }

    /// An attempt that began at `at` failed after `took`. If it could not be made because an
    /// earlier call hangs (`blocked`), the source is blocked since the first such attempt.
    pub fn failed(&self, kind: FailureKind, at: Timestamp, took: Duration) {
        self.fail(kind, String::new(), at, took);
    }

    /// Like [`SourceHandle::failed`], with an error text for the log and for `explain`.
    pub(crate) fn failed_with(&self, failure: &Failure, at: Timestamp, took: Duration) {
        self.fail(failure.kind, chain(failure), at, took);
    }

    fn fail(&self, kind: FailureKind, error: String, at: Timestamp, took: Duration) {
        self.write(|row| {
            let blocked_since =
                (kind == FailureKind::Blocked).then(|| row.blocked_since.unwrap_or(at));
            (row.running, row.is_waiting) = (None, false);
            row.outcome = Some(Err(kind));
            row.took = Some(took);
            row.blocked_since = blocked_since;
            row.error = error;
            row.errors += 1;
        });
    }

    /// An attempt that began at `since` has exceeded its deadline and still runs. The source is
    /// blocked until an attempt ends, which counts as one error.
    pub fn blocked_since(&self, since: Timestamp) {
        self.write(|row| {
            if row.blocked_since != Some(since) {
                row.errors += 1;
            }
            row.blocked_since = Some(since);
            if std::mem::take(&mut row.is_waiting) {
                row.error.clear();
            }
        });
    }

    /// Changes the row, and logs one line if that changes its state.
    fn write(&self, change: impl FnOnce(&mut Row)) {
        let mut table = self.health.lock();
        let Some(row) = table.sources.get_mut(&self.key) else {
            return;
        };
        let before = row.state(row.blocked_since);
        change(row);
        let (state, error) = (row.state(row.blocked_since), row.error.clone());
        drop(table);
        let Key { role, source, item } = &self.key;
        match (before, state) {
            (before, state) if before == state => {}
            (None, Some("ok")) => tracing::debug!(role, source, item, "source is up"),
            (_, Some("ok")) => tracing::info!(role, source, item, "source is up again"),
            (_, Some(state)) => {
                tracing::warn!(role, source, item, state, error, "cannot read source")
            }
            (_, None) => {}
        }
    }
}

/// Reports the state of one role.
#[derive(Clone, Debug)]
pub struct RoleHandle {
    pub(super) health: Health,
    pub(super) role: &'static str,
}

impl RoleHandle {
    /// Sets whether this host should have what the role monitors.
    pub fn expected(&self, expected: bool) {
        self.write(|row| row.expected = expected);
    }

    /// Sets whether the role has found what it monitors.
    pub fn active(&self, active: bool) {
        self.write(|row| row.active = active);
    }

    /// Sets how many samples of the role were dropped from the last page.
    pub fn dropped(&self, dropped: usize) {
        self.write(|row| row.dropped = dropped);
    }

    /// Sets how many of them were over a limit of series, by family.
    pub(crate) fn left_out(&self, left_out: BTreeMap<&'static str, usize>) {
        self.write(|row| row.left_out = left_out);
    }

    fn write(&self, change: impl FnOnce(&mut RoleRow)) {
        change(self.health.lock().roles.entry(self.role).or_default());
    }
}
