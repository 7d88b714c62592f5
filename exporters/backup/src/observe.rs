//! Pure: from what is known of a target to its samples.

use std::collections::BTreeMap;

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder};
use jiff::Timestamp;

use crate::families::{self as family, Class};
use crate::model::{Assets, Ended, Needed, Outcome, Place, Record, Status, asset};
use crate::state::{ItemState, TargetState};
use crate::tools::Method;

/// A target on the page.
pub(crate) struct Shown<'a> {
    pub(crate) name: &'a str,
    pub(crate) kind: &'a str,
    pub(crate) method: Method,
    pub(crate) location: &'a str,
    pub(crate) state: &'a TargetState,
    /// Whether the last reading is young enough for what changes from moment to moment.
    pub(crate) is_current: bool,
}

/// At most so many series of all targets together.
pub(crate) const SERIES_LIMIT: usize = 30_000;

/// The number of items whose series did not fit, by target and [`Class`].
pub(crate) type LeftOut = BTreeMap<(String, &'static str), usize>;

/// An item of a target.
type Row<'a> = (&'a Shown<'a>, &'a str, &'a Record);

/// The samples of all targets and assets, and what did not fit.
pub(crate) fn samples(
    targets: &[Shown<'_>],
    assets: &Assets,
    needed: Needed,
) -> (Snapshot, LeftOut) {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    for target in targets {
        out.push(
            &family::TARGET_INFO,
            [
                target.name,
                target.kind,
                target.method.word(),
                target.location,
            ],
            1_u64,
        );
    }
    let (rows, mut left_out) = (in_turns(targets), LeftOut::new());
    for class in Class::ALL {
        match class {
            Class::Deadlines => {}
            Class::Alerts => {
                for target in targets {
                    stores(target, &mut out);
                    damage(target, &mut out);
                }
            }
            Class::Details => {
                copies(assets, needed, &mut out);
                targets.iter().for_each(|target| whole(target, &mut out));
            }
        }
        for row in &rows {
            if !class.push(*row, &mut out) {
                *left_out
                    .entry((row.0.name.to_owned(), class.word()))
                    .or_default() += 1;
            }
        }
    }
    (out.finish(), left_out)
}

/// The samples that say what is missing. They are apart, so that there is always room for them.
pub(crate) fn left_out(targets: usize, items: &LeftOut) -> Snapshot {
    let mut out = Snapshot::builder(items.len() + 1);
    out.push(&family::LEFT_OUT_TARGETS, [], targets);
    for ((target, class), count) in items {
        out.push(&family::LEFT_OUT_ITEMS, [target, class], *count);
    }
    out.finish()
}

/// All items in the order in which they get room: first the one of each target that is due next,
/// then the second of each.
fn in_turns<'a>(targets: &'a [Shown<'a>]) -> Vec<Row<'a>> {
    let mut rows = Vec::new();
    for target in targets {
        let mut records: Vec<_> = target.state.records.iter().collect();
        records.sort_by_key(|(_, record)| (record.ended.is_some(), record.deadline));
        rows.extend(
            records
                .into_iter()
                .map(|(item, record)| (target, item.as_str(), record))
                .enumerate(),
        );
    }
    rows.sort_by_key(|(turn, _)| *turn);
    rows.into_iter().map(|(_, row)| row).collect()
}

impl Class {
    /// Adds the samples of an item that are in this class, and returns whether all of them fit.
    /// Rules compare the series of a class with each other, so there has to be room for as many as
    /// an item can have, not counting its parts.
    fn push(self, (target, item, record): Row<'_>, out: &mut SnapshotBuilder) -> bool {
        let (at, state) = ([target.name, item], target.state.items.get(item));
        let current = state.filter(|_| target.is_current);
        match (self, record.ended) {
            (Class::Deadlines, None) => out.together(3, |out| deadline(at, record, out)),
            (Class::Alerts, None) => out.together(11 + Outcome::ALL.len(), |out| {
                state
                    .iter()
                    .for_each(|state| newest(at, &state.status, out));
                out.push_some(&family::PAUSED, at, current.map(|state| state.paused));
                current
                    .iter()
                    .for_each(|state| verification(at, state, out));
                remembered(at, record, out);
                for part in target.state.volumes.failed.get(item).into_iter().flatten() {
                    out.push(&family::PART_FAILED, [target.name, item, part], 1_u64);
                }
            }),
            (Class::Details, None) => out.together(16, |out| {
                let start = record.last_success_start.filter(|_| !record.is_closed);
                out.push_some(&family::LAST_SUCCESS_START, at, start);
                if state.is_some() && target.state.needs_reading(item) {
                    let time = target.state.last_read_back(item).unwrap_or(0);
                    out.push(&family::READ_BACK, at, time);
                }
                state
                    .iter()
                    .for_each(|state| details(at, &state.status, out));
                current.iter().for_each(|state| present(at, state, out));
            }),
            (Class::Alerts, Some(why)) => out.together(1, |out| ended(at, record, why, out)),
            (_, Some(_)) => true,
        }
    }
}

fn copies(assets: &Assets, needed: Needed, out: &mut SnapshotBuilder) {
    for (name, copies) in assets {
        for place in Place::ALL {
            out.push(
                &family::ASSET_FRESH,
                [name, place.word()],
                asset::fresh(copies, *place),
            );
        }
        out.push(&family::ASSET_NEEDED, [name], needed.copies);
        out.push(&family::ASSET_NEEDED_OFFSITE, [name], needed.offsite);
    }
}

fn stores(target: &Shown<'_>, out: &mut SnapshotBuilder) {
    for (store, usable) in target.state.stores.iter().filter(|_| target.is_current) {
        out.push(
            &family::STORE_AVAILABLE,
            [target.name, store],
            usable.is_ok(),
        );
    }
}

fn damage(target: &Shown<'_>, out: &mut SnapshotBuilder) {
    if target.is_current {
        out.push_some(&family::UNREADABLE, [target.name], target.state.unreadable);
        if let Some(read_back) = &target.state.read_back {
            out.push(
                &family::READ_BACK_STATE,
                [target.name, read_back.progress.word()],
                1_u64,
            );
            out.push_some(&family::DAMAGED, [target.name], read_back.is_damaged());
            for claim in &read_back.damaged_claims {
                out.push(&family::PART_DAMAGED, [target.name, claim], 1_u64);
            }
        }
    }
}

fn whole(target: &Shown<'_>, out: &mut SnapshotBuilder) {
    if target.is_current {
        out.push_some(
            &family::READ_BACK_BYTES,
            [target.name],
            target
                .state
                .read_back
                .as_ref()
                .and_then(|read| read.bytes_today),
        );
        out.push_some(
            &family::STALE_LOCKS,
            [target.name],
            target.state.stale_locks,
        );
        out.push_some(&family::FREE, [target.name], target.state.free_bytes);
        out.push(
            &family::INCOMPLETE,
            [target.name],
            target.state.incomplete.is_some(),
        );
    }
}

fn deadline(at: [&str; 2], record: &Record, out: &mut SnapshotBuilder) {
    match record.not_known() {
        Some(written) => out.push(&family::NOT_KNOWN, at, written),
        None => out.push(&family::LAST_SUCCESS, at, record.last_success.unwrap_or(0)),
    };
    out.push_some(&family::OVERWRITTEN, at, record.overwritten);
    out.push_some(
        &family::DEADLINE,
        at,
        record.is_expected().then_some(record.deadline),
    );
}

fn remembered(at: [&str; 2], record: &Record, out: &mut SnapshotBuilder) {
    out.push_some(
        &family::INTERVAL,
        at,
        record.is_expected().then_some(record.interval),
    );
    out.push(&family::FIRST_SEEN, at, record.first_seen);
    out.push(&family::LOST, at, record.lost);
    out.push(
        &family::HISTORY_LOST,
        at,
        record.history.lost().unwrap_or(0),
    );
    for (part, _, state) in record.parts.states().filter(|_| record.is_expected()) {
        out.push(&family::PART, [at[0], at[1], part, state.word()], 1_u64);
    }
}

fn ended(at @ [target, item]: [&str; 2], record: &Record, why: Ended, out: &mut SnapshotBuilder) {
    let last = record.last_success.unwrap_or(0);
    match why {
        Ended::Removed => out.push_some(&family::REMOVED, at, record.absent_since),
        Ended::Retired => out.push(&family::FORGOTTEN, [target, item, "retired"], last),
        Ended::Old => out.push(&family::FORGOTTEN, [target, item, "old"], last),
    }
}

fn newest(at: [&str; 2], status: &Status, out: &mut SnapshotBuilder) {
    out.push_some(&family::USUAL_SIZE, at, status.usual.size);
    out.push_some(&family::USUAL_FILES, at, status.usual.files);
    let Some(last) = status.last_known() else {
        return;
    };
    out.push_states(
        &family::LAST_RESULT,
        [at[0], at[1], ""],
        last.outcome.word(),
    );
    out.push_some(&family::LAST_SIZE, at, last.size);
    out.push_some(&family::LAST_FILES, at, last.files);
}

fn details(at: [&str; 2], status: &Status, out: &mut SnapshotBuilder) {
    out.push_some(&family::SNAPSHOTS, at, status.count);
    out.push_some(&family::OLDEST, at, status.oldest.map(seconds));
    out.push_some(&family::USUAL_DURATION, at, status.usual.duration);
    let Some(last) = status.last_known() else {
        return;
    };
    out.push(&family::LAST_ATTEMPT, at, seconds(last.finished));
    out.push_some(&family::LAST_ADDED, at, last.added);
    out.push_some(&family::LAST_ERRORS, at, last.errors);
    out.push_some(
        &family::LAST_DURATION,
        at,
        last.started
            .map(|started| last.finished.duration_since(started).as_secs_f64()),
    );
}

fn present(at: [&str; 2], state: &ItemState, out: &mut SnapshotBuilder) {
    out.push_some(
        &family::LAST_EXIT_CODE,
        at,
        state.exit_codes.backup.map(i64::from),
    );
    out.push_some(
        &family::VERIFY_EXIT_CODE,
        at,
        state.exit_codes.verify.map(i64::from),
    );
    out.push_some(&family::BEHIND, at, state.behind);
    out.push_some(&family::RUNNING_SINCE, at, state.running_since.map(seconds));
    out.push_some(&family::RUN_DEADLINE, at, state.run_deadline.map(seconds));
    out.push_some(&family::IN_FUTURE, at, state.in_future.map(seconds));
}

fn verification(at: [&str; 2], state: &ItemState, out: &mut SnapshotBuilder) {
    out.push_some(&family::VERIFIED, at, state.verified.map(seconds));
    out.push_some(&family::VERIFY_FAILED, at, state.verify_failed.map(seconds));
}

/// Whole seconds: no tool starts a backup more exactly.
fn seconds(time: Timestamp) -> i64 {
    time.as_second()
}
