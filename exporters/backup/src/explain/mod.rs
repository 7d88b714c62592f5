//! What is known of every backup, in words: first what needs somebody, then the details in the same
//! order.
//!
//! Start at [`text`].

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::Arc;

use gjallarhorn_service::health::SourceReport;
use gjallarhorn_service::text::ago;
use gjallarhorn_service::{FailureKind, Timestamp, lock};

use crate::model::{AssetCopy, Ended, Needed, Place, Record, asset, utc};
use crate::observe::SERIES_LIMIT;
use crate::role::{Backup, MOST_TARGETS, Watched};
use crate::state::{ItemState, TargetState};
use crate::tools::Method;
use crate::tools::runs::pings;

mod item;
mod read_back;

/// How a target is. The worst comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Condition {
    /// There were good backups, and none is left.
    Lost,
    /// For so many seconds.
    Overdue(Reverse<i64>),
    /// Some of the stored data cannot be read back.
    Damaged,
    VerifyFailed,
    /// Its source cannot be read, or its newest backup cannot be looked into.
    NotKnown,
    /// Its older backups disappeared at once.
    HistoryLost,
    /// The newest backup failed, is incomplete or empty. An older one is young enough.
    NewestBad,
    /// Its good backups have expired, and the next one is not overdue.
    Expired,
    /// The newest good backup lacks a part that earlier ones had.
    PartMissing,
    /// The newest backup has less than half of what is usual.
    Shrunk,
    /// Its schedule is switched off, and a backup was left out.
    Paused,
    /// A read-back was set up, and has not worked for days.
    ReadBackLate,
    /// Its source was read before, and does not exist now: a disk that is only plugged in for its
    /// backups.
    NotThere,
    /// Its first backup is not due yet.
    NoneYet,
    /// Everything has a good backup.
    Made,
    /// And each was read back lately.
    ReadBack,
}

impl Condition {
    fn of(state: &TargetState, is_unreadable: bool, is_away: bool, now: Timestamp) -> Condition {
        let of_item = |(name, record): (&str, &Record)| {
            let item = state.items.get(name).map(Box::as_ref);
            let is = |check: fn(&ItemState) -> bool| item.is_some_and(check);
            let late = utc(now).as_second().saturating_sub(record.deadline);
            let conditions = [
                (
                    record.lost > 0 && record.last_success.or(record.overwritten).is_none(),
                    Condition::Lost,
                ),
                (
                    late > 0 && !is(|item| item.paused),
                    Condition::Overdue(Reverse(late)),
                ),
                (
                    is(|item| item.verify_failed.is_some()),
                    Condition::VerifyFailed,
                ),
                (record.history.lost().is_some(), Condition::HistoryLost),
                (
                    is(|item| item.status.last_bad().is_some()),
                    Condition::NewestBad,
                ),
                (state.volumes.expired.contains(name), Condition::Expired),
                (
                    record.is_expected() && !record.parts.is_whole(),
                    Condition::PartMissing,
                ),
                (is(|item| item.status.has_shrunk()), Condition::Shrunk),
                (late > 0, Condition::Paused),
                (
                    record.is_expected() && record.last_success.is_none(),
                    Condition::NoneYet,
                ),
            ];
            conditions
                .into_iter()
                .find_map(|(holds, condition)| holds.then_some(condition))
        };
        let of_source = [
            (
                state.is_damaged() || state.unreadable > Some(0),
                Condition::Damaged,
            ),
            (is_unreadable || state.is_not_known(), Condition::NotKnown),
            (read_back::is_late(state, now), Condition::ReadBackLate),
            (!read_back::is_recent(state, now), Condition::Made),
            (is_away, Condition::NotThere),
            (!state.has_backups(), Condition::NoneYet),
        ];
        let of_source = of_source
            .into_iter()
            .filter_map(|(holds, condition)| holds.then_some(condition));
        state
            .watched()
            .filter_map(of_item)
            .chain(of_source)
            .min()
            .unwrap_or(Condition::ReadBack)
    }

    fn word(self) -> &'static str {
        match self {
            Condition::Damaged => "DAMAGED",
            Condition::VerifyFailed => "verify FAILED",
            Condition::Lost => "LOST",
            Condition::HistoryLost => "history LOST",
            Condition::PartMissing => "part missing",
            Condition::Expired => "expired",
            Condition::Shrunk => "much smaller",
            Condition::Paused => "paused",
            Condition::Overdue(_) => "OVERDUE",
            Condition::NotKnown => "not known",
            Condition::ReadBackLate => "read-back late",
            Condition::NewestBad => "newest is bad",
            Condition::NotThere => "not there now",
            Condition::NoneYet => "none yet",
            Condition::Made => "made",
            Condition::ReadBack => "read back",
        }
    }
}

/// A target, and what is known of it.
struct Row<'r> {
    target: &'r Watched,
    state: Arc<TargetState>,
    read: Option<Timestamp>,
    /// Why it cannot be read.
    error: Option<String>,
    condition: Condition,
}

/// The whole text.
pub(crate) fn text(role: &Backup, now: Timestamp) -> String {
    let health = role.results.health(now);
    let rows = worst_first(role, &health, now);
    let mut out = left_out(role);
    if rows.is_empty() {
        out.push_str(
            "No backups are watched. To look for some: sudo gjallarhorn-exporter discover backup\n",
        );
    }
    for group in rows.chunk_by(|one, other| one.condition.word() == other.condition.word()) {
        let names: Vec<&str> = group.iter().map(|row| row.target.name.as_str()).collect();
        let _ = writeln!(out, "{:<16}{}", group[0].condition.word(), names.join(", "));
    }
    let (lacking, coverage) = role
        .coverage
        .as_ref()
        .map(|coverage| coverage.explain(now))
        .unwrap_or_default();
    out += &lacking;
    write_forgotten(&rows, &mut out);
    for (name, copies) in role.assets(now) {
        let _ = writeln!(
            out,
            "{:<16}{name}: {}",
            "copies",
            copies_of(&copies, role.needed)
        );
    }
    for row in health
        .iter()
        .filter(|row| row.source == pings::SOURCE && !row.error.is_empty())
    {
        let _ = writeln!(out, "\nPings are refused: {}", row.error);
    }
    for row in &rows {
        row.write(now, &mut out);
    }
    out + &coverage
}

/// All targets. Of two in the same condition, the one that is due earlier comes first.
fn worst_first<'r>(role: &'r Backup, health: &[SourceReport], now: Timestamp) -> Vec<Row<'r>> {
    let sources: BTreeMap<_, _> = health
        .iter()
        .map(|row| ((row.source, row.item.as_str()), row))
        .collect();
    let mut rows = Vec::new();
    for target in &role.targets {
        let source = sources.get(&(target.kind, target.name.as_str())).copied();
        rows.push(Row::of(target, source.cloned(), now));
    }
    rows.sort_by_cached_key(|row| {
        (
            row.condition,
            row.state.watched().map(|(_, record)| record.deadline).min(),
        )
    });
    rows
}

/// The items that are no longer watched, which the condition of their target does not show.
fn write_forgotten(rows: &[Row<'_>], out: &mut String) {
    let mut names = Vec::new();
    for Row { target, state, .. } in rows {
        for (name, _, why) in state.ended() {
            if why == Ended::Old {
                names.push(format!("{} ({name})", target.name));
            }
        }
    }
    if !names.is_empty() {
        let _ = writeln!(out, "{:<16}{}", "forgotten", names.join(", "));
    }
}

/// The lines about the targets and series that are past a limit.
fn left_out(role: &Backup) -> String {
    let mut out = String::new();
    if !role.unwatched.is_empty() {
        let why = format!(
            "one exporter watches at most {MOST_TARGETS} targets; give these to a second one"
        );
        let _ = writeln!(
            out,
            "{:<16}{} ({why})",
            "NOT WATCHED",
            role.unwatched.join(", ")
        );
    }
    let items = lock(&role.left_out).clone();
    let items: Vec<_> = items
        .iter()
        .map(|((target, what), count)| format!("{target}: {what} of {count} items"))
        .collect();
    if !items.is_empty() {
        let why = format!(
            "/metrics has room for {SERIES_LIMIT} series; give some targets to a second exporter"
        );
        let _ = writeln!(out, "{:<16}{} ({why})", "LEFT OUT", items.join(", "));
    }
    out
}

/// `NOT ENOUGH (1 of 2 fresh, 0 of 1 in another house): nas, b2 offsite NOT FRESH`.
fn copies_of(copies: &[AssetCopy], needed: Needed) -> String {
    let fresh: usize = Place::ALL
        .iter()
        .map(|place| asset::fresh(copies, *place))
        .sum();
    let offsite = asset::fresh(copies, Place::Offsite);
    let has = |count: usize, needed: u32| u32::try_from(count).is_ok_and(|count| count >= needed);
    let verdict = if has(fresh, needed.copies) && has(offsite, needed.offsite) {
        "enough"
    } else {
        "NOT ENOUGH"
    };
    let one = |copy: &AssetCopy| {
        let place = if copy.place == Place::Offsite {
            " offsite"
        } else {
            ""
        };
        format!(
            "{}{place}{}",
            copy.target,
            if copy.is_fresh { "" } else { " NOT FRESH" }
        )
    };
    let list: Vec<String> = copies.iter().map(one).collect();
    let Needed {
        copies,
        offsite: needed_offsite,
    } = needed;
    format!(
        "{verdict} ({fresh} of {copies} fresh, {offsite} of {needed_offsite} in another house): {}",
        list.join(", ")
    )
}

impl<'r> Row<'r> {
    fn of(target: &'r Watched, row: Option<SourceReport>, now: Timestamp) -> Row<'r> {
        let (state, read) = target.state();
        let row = row.as_ref().filter(|row| row.state != "ok");
        let is_away =
            state.has_backups() && row.is_some_and(|row| row.state == FailureKind::Absent.word());
        let error = row.map(|row| match row.problem(now) {
            Some(problem) => problem,
            None if read.is_none() => "it has not answered yet".to_owned(),
            None => row.state.to_owned(),
        });
        let condition = Condition::of(&state, error.is_some() && !is_away, is_away, now);
        Row {
            target,
            state,
            read,
            error,
            condition,
        }
    }

    fn write(&self, now: Timestamp, out: &mut String) {
        let Row { target, state, .. } = self;
        let _ = writeln!(out, "\n{}: {}", target.name, self.condition.word());
        if let Some(error) = &self.error {
            let _ = writeln!(out, "  error       {error}");
        }
        let mut records: Vec<_> = state.watched().collect();
        records.sort_by_key(|(_, record)| record.deadline);
        for (name, record) in records {
            item::watched(name, record, state, now, out);
        }
        for (name, record, why) in state.ended() {
            item::ended(name, record, why, now, out);
        }
        if let Some(count) = state.unreadable.filter(|count| *count > 0) {
            let _ = writeln!(
                out,
                "  damaged     {count} cannot be read and are left out, the log names them"
            );
        }
        state
            .read_back
            .iter()
            .for_each(|found| read_back::write(found, out));
        for (store, usable) in &state.stores {
            if let Err(reason) = usable {
                let _ = writeln!(out, "  store       {store} CANNOT BE USED: {reason}");
            }
        }
        if let Some(part) = state.denied.as_ref().or(state.incomplete.as_ref())
            && self
                .error
                .as_ref()
                .is_none_or(|error| !error.contains(part))
        {
            let _ = writeln!(out, "  not read    {part}");
        }
        if let Some(count) = state.stale_locks.filter(|count| *count > 0) {
            let _ = writeln!(
                out,
                "  locks       {count} left by programs that no longer run"
            );
        }
        for note in state.notes.iter().chain(&target.note) {
            let _ = writeln!(out, "  note        {note}");
        }
        let read = self.read.map_or_else(
            || "not read since the start".to_owned(),
            |read| format!("read {}", ago(now.since(read))),
        );
        let by = if target.method == Method::FileTime {
            ", by file time"
        } else {
            ""
        };
        let _ = writeln!(
            out,
            "  source      {} {}{by}, {read}",
            target.kind, target.location
        );
    }
}
