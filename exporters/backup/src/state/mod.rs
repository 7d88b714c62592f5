//! Pure: what is known of a target, from its last reading and from what was remembered before.
//!
//! An item that a reading lacks is in one of three states: not visible (nothing changes), removed
//! on purpose, or lost.
//!
//! Start at [`TargetState::read`].

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;

use crate::model::read_back::ReadBack;
use crate::model::volumes::Volumes;
use crate::model::{
    Backup, Comparison, Disk, Ended, ExitCodes, Expectation, FAST_CLOCK, Gone, Item, Outcome,
    Reading, Record, Schedule, Status,
};

mod plan;
#[cfg(test)]
mod tests;

pub(crate) use plan::Plan;

/// An item that is not watched any more is listed for so long after it has left its source
/// (seconds).
const LISTED: i64 = 30 * 86_400;

/// What is known of a target.
#[derive(Clone, Debug, Default)]
pub(crate) struct TargetState {
    /// By item, also of those that have ended; kept over a restart.
    pub(crate) records: BTreeMap<String, Record>,
    /// What the last reading showed of the items that are watched. Boxed, because a map of one item
    /// has room for eleven.
    pub(crate) items: BTreeMap<String, Box<ItemState>>,
    pub(crate) volumes: Arc<Volumes>,
    pub(crate) unreadable: Option<u64>,
    pub(crate) stale_locks: Option<u64>,
    pub(crate) free_bytes: Option<u64>,
    pub(crate) stores: BTreeMap<String, Result<(), String>>,
    pub(crate) incomplete: Option<String>,
    /// A part that may not be read, with the command that helps.
    pub(crate) denied: Option<String>,
    pub(crate) notes: Vec<String>,
    /// `None` if its source does not read back.
    pub(crate) read_back: Option<Arc<ReadBack>>,
}

/// An item as the last reading showed it.
#[derive(Clone, Debug)]
pub(crate) struct ItemState {
    pub(crate) status: Status,
    pub(crate) paused: bool,
    pub(crate) running_since: Option<Timestamp>,
    /// When the running backup has taken too long.
    pub(crate) run_deadline: Option<Timestamp>,
    pub(crate) verified: Option<Timestamp>,
    pub(crate) behind: Option<u64>,
    pub(crate) verify_failed: Option<Timestamp>,
    pub(crate) problem: Option<String>,
    pub(crate) exit_codes: ExitCodes,
    /// The time of the newest backup that is dated in the future. It is left out of everything
    /// else.
    pub(crate) in_future: Option<Timestamp>,
    /// Whether its source still schedules or attempts it.
    is_alive: bool,
}

impl TargetState {
    /// A target that has not been read since the start, with what is remembered of it. One that was
    /// never read at all is expected to have backups from now on.
    pub(crate) fn remembered(
        records: BTreeMap<String, Record>,
        plan: &Plan,
        now: Timestamp,
    ) -> TargetState {
        let mut state = TargetState {
            records,
            ..TargetState::default()
        };
        // The configuration may have changed, and the source may stay away for weeks.
        let differs = |interval| matches!(plan.schedule, Some(Schedule::Every(every)) if every.as_secs() != interval);
        for record in state
            .records
            .values_mut()
            .filter(|record| record.is_expected() && differs(record.interval))
        {
            let item = Item {
                backups: record.last_good().into_iter().collect(),
                ..Item::default()
            };
            let status = Status::of(&item, &plan.expectation(&item, record.since()));
            (record.interval, record.deadline) =
                (status.interval.as_secs(), status.deadline.as_second());
        }
        state.retire(plan);
        state.expect_something(plan, now);
        state
    }

    /// The items of which backups are watched.
    pub(crate) fn watched(&self) -> impl Iterator<Item = (&str, &Record)> {
        self.records
            .iter()
            .filter(|(_, record)| record.ended.is_none())
            .map(|(name, record)| (name.as_str(), record))
    }

    /// The items that are only listed, and why.
    pub(crate) fn ended(&self) -> impl Iterator<Item = (&str, &Record, Ended)> {
        self.records
            .iter()
            .filter_map(|(name, record)| Some((name.as_str(), record, record.ended?)))
    }

    /// When the exporter or a verification last read data of an item and found it intact, in
    /// seconds since 1970.
    pub(crate) fn last_read_back(&self, item: &str) -> Option<i64> {
        let sampled = self
            .read_back
            .as_ref()
            .and_then(|read_back| read_back.sampled.get(item))
            .copied();
        sampled.max(self.last_verified(item))
    }

    /// Whether an item has data that could be read back.
    pub(crate) fn needs_reading(&self, item: &str) -> bool {
        let found = self.read_back.as_ref();
        found.is_none_or(|found| !found.without_data.contains(item))
    }

    /// When a verification last found an item intact, in seconds since 1970.
    pub(crate) fn last_verified(&self, item: &str) -> Option<i64> {
        let item = self.items.get(item)?;
        // Velero has a repository for each namespace, and a test of a Schedule reads one of them.
        if item.verify_failed.is_some() || self.volumes.storage.is_some() {
            return None;
        }
        item.verified.map(Timestamp::as_second)
    }

    /// Whether reading back has found damage.
    pub(crate) fn is_damaged(&self) -> bool {
        self.read_back
            .as_ref()
            .is_some_and(|read_back| read_back.is_damaged() == Some(true))
    }

    /// Whether a good backup of anything is known.
    pub(crate) fn has_backups(&self) -> bool {
        self.watched()
            .any(|(_, record)| record.last_success.is_some())
    }

    /// Whether a blank folder on `disk` hides backups. What was closed on that very disk may never
    /// have held any.
    pub(crate) fn had_backups_elsewhere(&self, disk: Option<Disk>) -> bool {
        self.watched().any(|(_, record)| {
            record.last_success.is_some() && !(record.is_closed && record.history.is_on(disk))
        })
    }

    /// Whether the newest backup of something cannot be looked into.
    pub(crate) fn is_not_known(&self) -> bool {
        self.watched()
            .any(|(_, record)| record.not_known().is_some())
    }

    /// Whether it has a good backup of everything, and none is overdue.
    pub(crate) fn is_fresh(&self, now: Timestamp) -> bool {
        let mut expected = self
            .watched()
            .map(|(_, record)| record)
            .filter(|record| record.is_expected())
            .peekable();
        let is_fresh = |record: &Record| {
            record.last_success.is_some()
                && !record.is_closed
                && now.as_second() <= record.deadline
                && record.parts.is_whole()
        };
        expected.peek().is_some() && self.volumes.expired.is_empty() && expected.all(is_fresh)
    }

    /// Whether something is wrong that a new backup would repair.
    pub(crate) fn has_fault(&self, now: Timestamp) -> bool {
        self.watched().any(|(name, record)| {
            let item = self.items.get(name);
            let is_late = now.as_second() > record.deadline && !item.is_some_and(|one| one.paused);
            let is_lost = record.lost > 0 && record.last_success.is_none();
            let is_bad = item.is_some_and(|item| {
                item.status.last_bad().is_some()
                    || item.status.has_shrunk()
                    || item.verify_failed.is_some()
            });
            record.is_expected() && (is_late || is_lost || is_bad || !record.parts.is_whole())
        })
    }

    /// Takes over the volumes of a reading, and gives each copy the times of its schedule.
    fn read_volumes(&mut self, reading: &mut Reading, plan: &Plan, now: Timestamp) {
        let mut volumes = std::mem::take(&mut reading.volumes);
        for copy in volumes.copies.values_mut().flatten() {
            let Some(item) = reading.items.get(&copy.item) else {
                continue;
            };
            let expected = plan.expectation(item, copy.backup.data_time());
            copy.next = expected
                .schedule
                .next_after(expected.since)
                .filter(|_| !item.paused);
            if !copy.backup.is_good() && copy.backup.finished.duration_since(now) <= FAST_CLOCK {
                let alone = Backup {
                    started: copy.backup.started,
                    ..Backup::new(copy.backup.finished, Outcome::Ok)
                };
                copy.deadline = Some(
                    Status::of(
                        &Item {
                            backups: vec![alone],
                            ..Item::default()
                        },
                        &expected,
                    )
                    .deadline,
                );
            }
        }
        self.volumes = Arc::new(volumes);
    }

    /// Takes over a reading.
    pub(crate) fn read(&mut self, mut reading: Reading, plan: &Plan, now: Timestamp) {
        self.read_volumes(&mut reading, plan, now);

        self.items.clear();
        let mut items = std::mem::take(&mut reading.items);
        if self.records.keys().any(|name| !name.is_empty()) {
            items.retain(|name, item| !item.may_be_replaced || self.records.contains_key(name));
        }
        if items.keys().all(|name| plan.is_retired(name)) {
            items.insert(String::new(), Item::default());
        }
        for (name, item) in items {
            let record = self
                .records
                .entry(name.clone())
                .or_insert_with(|| Record::new(now));
            self.items.insert(
                name,
                Box::new(ItemState::read(item, record, &reading, plan, now)),
            );
        }

        self.records
            .retain(|name, _| self.items.contains_key(name) || !reading.replaced.contains(name));
        self.miss(&reading, now);
        self.retire(plan);
        self.forget(plan, now);
        self.items.retain(|name, _| {
            self.records
                .get(name)
                .is_some_and(|record| record.ended.is_none())
        });
        self.expect_something(plan, now);

        self.unreadable = reading.unreadable;
        self.stale_locks = reading.stale_locks;
        self.free_bytes = reading.free_bytes;
        self.stores = reading.stores;
        self.incomplete = reading.incomplete;
        self.notes = reading.notes;
        self.denied = reading.denied;
        self.read_back = reading.read_back.map(Arc::new);
    }

    /// Notes the items that the source does not have any more.
    fn miss(&mut self, reading: &Reading, now: Timestamp) {
        // Nobody misses what was made by hand. The item without a name gives way to the first one
        // that has a name.
        let has_names = self.items.keys().any(|name| !name.is_empty());
        self.records.retain(|name, record| {
            self.items.contains_key(name)
                || (record.is_expected() && !(name.is_empty() && has_names))
        });
        // What is missing may be in a backup that cannot be read at this moment.
        if !is_whole(reading) || reading.unreadable.unwrap_or(0) > 0 {
            return;
        }
        for (name, record) in self
            .records
            .iter_mut()
            .filter(|(name, _)| !self.items.contains_key(*name))
        {
            match &reading.gone {
                _ if record.history.is_on_other_disk(reading.disk) => {}
                // Nothing is lost of one that never had a backup.
                Gone::Removed { except }
                    if !except.contains(name) || record.last_success.is_none() =>
                {
                    record.removed(now)
                }
                _ if record.ended.is_some() => record.removed(now),
                _ => record.disappeared(now),
            }
        }
    }

    /// Ends the items, and drops the parts, that the configuration names.
    fn retire(&mut self, plan: &Plan) {
        for (name, record) in &mut self.records {
            match record.ended {
                _ if plan.is_retired(name) => record.ended = Some(Ended::Retired),
                Some(Ended::Retired) if record.absent_since.is_none() => record.ended = None,
                _ => {}
            }
            let (since, newest) = (
                plan.usual_since.map(Timestamp::as_second),
                record.parts.newest,
            );
            record.parts.all.retain(|name, part| {
                part.last >= newest || (Some(part.last) >= since && !plan.is_retired(name))
            });
        }
    }

    /// Ends the items that have been dead for long, and drops those that were listed long enough.
    fn forget(&mut self, plan: &Plan, now: Timestamp) {
        let newest = self
            .watched()
            .max_by_key(|(_, record)| record.last_success)
            .map(|(name, _)| name.to_owned());
        for (name, record) in self
            .records
            .iter_mut()
            .filter(|(_, record)| record.ended.is_none())
        {
            let is_kept = newest.as_ref() == Some(name)
                || self.items.get(name).is_some_and(|item| item.is_alive);
            if !is_kept && record.is_forgotten(plan.forget_after, now) {
                (record.ended, record.absent_since) = (
                    Some(Ended::Old),
                    record.absent_since.map(|_| now.as_second()),
                );
            }
        }
        let is_listed = |since: i64| now.as_second().saturating_sub(since) <= LISTED;
        self.records.retain(|_, record| {
            record.ended.is_none() || record.absent_since.is_none_or(is_listed)
        });
    }

    /// A target without items has one without a name, so that it becomes late.
    fn expect_something(&mut self, plan: &Plan, now: Timestamp) {
        if self.watched().next().is_none() {
            let mut record = Record::new(now);
            record.update(
                &Status::of(
                    &Item::default(),
                    &plan.expectation(&Item::default(), record.since()),
                ),
                now,
            );
            self.records.insert(String::new(), record);
        }
    }
}

impl ItemState {
    /// Judges an item of a reading, and brings its record up to date.
    fn read(
        mut item: Item,
        record: &mut Record,
        reading: &Reading,
        plan: &Plan,
        now: Timestamp,
    ) -> ItemState {
        let has_backups = !item.backups.is_empty();
        let in_future = take_future_backups(&mut item, record, now);
        let is_listed = item
            .backups
            .iter()
            .any(|backup| Some(backup.finished.as_second()) == record.last_success);
        let is_moved = record.last_success.is_some_and(|last| {
            let mut times = reading.earlier_times.iter();
            times.any(|times| times.contains(&last))
        });
        let expected = plan.expectation(&item, record.since());
        let comparison = Comparison {
            remembered: record.baseline,
            since: plan.usual_since,
        };
        let (mut status, good) = Status::compared(&item, &expected, &comparison);
        learn_parts(record, good, plan);
        // Some sources name only the newest backup, or drop old runs. A good one that was seen
        // earlier still counts.
        let counts = item.is_runs || (item.is_excerpt && has_backups && status.last_good.is_none());
        // So does one on a disk that waits for its next turn.
        let history = &mut record.history;
        let is_away = history.is_away(record.last_success, &item, reading.disk);
        if !item.is_runs && is_whole(reading) && reading.unreadable.unwrap_or(0) == 0 {
            history.update(&item, &status, reading.disk, now);
        }
        history.settle(plan.usual_since, now);
        if (counts || is_away)
            && !is_listed
            && let Some(old) = record.last_good()
        {
            status = with_remembered(status, old, &expected);
        }
        let lost = record.lost;
        record.update(&status, now);
        // One that is still there is not lost, even if it does not count as good any more.
        if is_listed || is_moved || item.is_runs || !is_whole(reading) || !record.is_checked {
            record.lost = lost;
        }
        record.is_checked = true;
        if let Some(originals) = &reading.originals {
            let newest = record.parts.newest;
            record.parts.all.retain(|name, part| {
                part.last >= newest || !part.is_listed || originals.contains(name)
            });
        }
        ItemState {
            run_deadline: item
                .running_since
                .and_then(|since| plan.run_deadline(since, &status)),
            is_alive: is_alive(&item, &status, plan, now),
            status,
            paused: item.paused,
            running_since: item.running_since,
            verified: item.verified,
            behind: item.behind,
            verify_failed: item.verify_failed,
            problem: item.problem,
            exit_codes: item.exit_codes,
            in_future,
        }
    }
}

/// Removes the backups that are dated ahead, which would hide that later ones are missing. Returns
/// the latest of their times.
fn take_future_backups(item: &mut Item, record: &Record, now: Timestamp) -> Option<Timestamp> {
    // If a backup was good before, the clock here is behind.
    let limit = record
        .last_good()
        .map(|last| last.finished)
        .max(now.checked_add(FAST_CLOCK).ok());
    let ahead = item
        .backups
        .extract_if(.., |backup| Some(backup.finished) > limit);
    ahead.map(|backup| backup.finished).max()
}

/// Notes which parts the good backups since `usual-since` have. The newest backup counts even if it
/// is older.
fn learn_parts(record: &mut Record, mut good: Vec<&Backup>, plan: &Plan) {
    if let Some(since) = plan.usual_since {
        record
            .parts
            .all
            .retain(|_, part| part.last >= since.as_second());
        let older = good.partition_point(|backup| backup.finished < since);
        good.drain(..older.min(good.len().saturating_sub(1)));
    }
    record.parts.update(good.into_iter());
}

/// Counts a good backup that the source no longer lists, unless the source has a newer one.
fn with_remembered(mut status: Status, old: Backup, expected: &Expectation) -> Status {
    if status
        .last_good
        .as_ref()
        .is_some_and(|good| good.finished >= old.finished)
    {
        return status;
    }
    let Status {
        last_good,
        last,
        deadline,
        ..
    } = Status::of(
        &Item {
            backups: vec![old],
            ..Item::default()
        },
        expected,
    );
    let last = status
        .last
        .take()
        .into_iter()
        .chain(last)
        .max_by_key(|last| last.finished);
    Status {
        last_good,
        last,
        deadline,
        ..status
    }
}

/// Whether the source still schedules an item, or has attempted it within `forget-after`.
fn is_alive(item: &Item, status: &Status, plan: &Plan, now: Timestamp) -> bool {
    let last_attempt = status
        .last
        .as_ref()
        .map(|last| last.finished)
        .max(item.running_since);
    match (&item.schedule, last_attempt) {
        (Some(schedule), _) if *schedule != Schedule::Unscheduled => true,
        (_, Some(attempt)) => attempt
            .checked_add(plan.forget_after)
            .is_ok_and(|end| end >= now),
        (_, None) => false,
    }
}

/// Whether all of the source was read.
fn is_whole(reading: &Reading) -> bool {
    reading.left_out.is_none() && reading.incomplete.is_none()
}
