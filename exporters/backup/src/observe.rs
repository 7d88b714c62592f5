//! Pure: from what is known of a target to its samples.

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder};
use jiff::Timestamp;

use crate::families as family;
use crate::model::{Assets, Ended, Needed, Place, Record, Status, asset};
use crate::source::Method;
use crate::state::{ItemState, TargetState};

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
const SERIES_LIMIT: usize = 20_000;

/// The samples of all targets and assets.
pub(crate) fn samples<'a>(targets: impl Iterator<Item = Shown<'a>>, assets: &Assets, needed: Needed) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    for (name, copies) in assets {
        for place in Place::ALL {
            out.push(&family::ASSET_FRESH, [name, place.word()], asset::fresh(copies, *place));
        }
        out.push(&family::ASSET_NEEDED, [name], needed.copies);
        out.push(&family::ASSET_NEEDED_OFFSITE, [name], needed.offsite);
    }
    for target in targets {
        out.push(&family::TARGET_INFO, [target.name, target.kind, target.method.word(), target.location], 1_u64);
        for (item, record) in target.state.watched() {
            remembered([target.name, item], record, &mut out);
        }
        for (item, record, why) in target.state.ended() {
            ended([target.name, item], record, why, &mut out);
        }
        for (item, state) in &target.state.items {
            let at = [target.name, item.as_str()];
            status(at, &state.status, &mut out);
            if target.is_current {
                present(at, state, &mut out);
            }
        }
        if target.is_current {
            out.push_some(&family::UNREADABLE, [target.name], target.state.unreadable);
            out.push_some(&family::STALE_LOCKS, [target.name], target.state.stale_locks);
            out.push_some(&family::FREE, [target.name], target.state.free_bytes);
            for (store, usable) in &target.state.stores {
                out.push(&family::STORE_AVAILABLE, [target.name, store], usable.is_ok());
            }
            out.push(&family::INCOMPLETE, [target.name], target.state.incomplete.is_some());
        }
    }
    out.finish()
}

fn remembered(at: [&str; 2], record: &Record, out: &mut SnapshotBuilder) {
    out.push(&family::LAST_SUCCESS, at, record.last_success.unwrap_or(0));
    out.push_some(&family::LAST_SUCCESS_START, at, record.last_success_start);
    if record.is_expected() {
        out.push(&family::DEADLINE, at, record.deadline);
        out.push(&family::INTERVAL, at, record.interval);
    }
    out.push(&family::FIRST_SEEN, at, record.first_seen);
    out.push(&family::LOST, at, record.lost);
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

fn status(at: [&str; 2], status: &Status, out: &mut SnapshotBuilder) {
    out.push_some(&family::SNAPSHOTS, at, status.count);
    out.push_some(&family::OLDEST, at, status.oldest.map(seconds));
    out.push_some(&family::USUAL_SIZE, at, status.usual.size);
    out.push_some(&family::USUAL_FILES, at, status.usual.files);
    out.push_some(&family::USUAL_DURATION, at, status.usual.duration);
    let Some(last) = &status.last else { return };
    out.push(&family::LAST_ATTEMPT, at, seconds(last.finished));
    out.push_states(&family::LAST_RESULT, [at[0], at[1], ""], last.outcome.word());
    out.push_some(&family::LAST_SIZE, at, last.size);
    out.push_some(&family::LAST_FILES, at, last.files);
    out.push_some(&family::LAST_ADDED, at, last.added);
    out.push_some(&family::LAST_ERRORS, at, last.errors);
    out.push_some(
        &family::LAST_DURATION,
        at,
        last.started.map(|started| last.finished.duration_since(started).as_secs_f64()),
    );
}

fn present(at: [&str; 2], state: &ItemState, out: &mut SnapshotBuilder) {
    out.push(&family::PAUSED, at, state.paused);
    out.push_some(&family::BEHIND, at, state.behind);
    out.push_some(&family::RUNNING_SINCE, at, state.running_since.map(seconds));
    out.push_some(&family::RUN_DEADLINE, at, state.run_deadline.map(seconds));
    out.push_some(&family::IN_FUTURE, at, state.in_future.map(seconds));
    out.push_some(&family::VERIFIED, at, state.verified.map(seconds));
    out.push_some(&family::VERIFY_FAILED, at, state.verify_failed.map(seconds));
}

/// Whole seconds: no tool starts a backup more exactly.
fn seconds(time: Timestamp) -> i64 {
    time.as_second()
}
