//! One item of a target, in words.

use std::fmt::Write as _;
use std::time::Duration;

use gjallarhorn_service::Timestamp;
use gjallarhorn_service::text::{ago, bytes, span};

use crate::model::{Backup, Ended, Outcome, PartState, Record, Status, utc};
use crate::state::{ItemState, TargetState};

/// How long ago a time in seconds since 1970 was.
pub(super) fn age(seconds: i64, now: Timestamp) -> Duration {
    Duration::from_secs(
        utc(now)
            .as_second()
            .saturating_sub(seconds)
            .try_into()
            .unwrap_or(0),
    )
}

/// An item that is only listed.
pub(super) fn ended(name: &str, record: &Record, why: Ended, now: Timestamp, out: &mut String) {
    let last = record.last_success.map_or_else(
        || "no good backup".to_owned(),
        |last| format!("last good {}", ago(age(last, now))),
    );
    let _ = match why {
        Ended::Removed => {
            let since = ago(age(record.absent_since.unwrap_or_default(), now));
            writeln!(
                out,
                "  removed     {name}: its schedule or its original was removed {since}"
            )
        }
        Ended::Retired => writeln!(out, "  retired     {name}: {last}"),
        Ended::Old => writeln!(
            out,
            "  forgotten   {name}: {last}, longer ago than `forget-after`"
        ),
    };
}

/// The parts that the newest good backup lacks.
fn parts(record: &Record, now: Timestamp, out: &mut String) {
    for (name, part, state) in record
        .parts
        .states()
        .filter(|(_, _, state)| *state != PartState::Present)
    {
        let size = part
            .size
            .map(|size| format!(" with {}", bytes(size)))
            .unwrap_or_default();
        let word = state.word().to_uppercase();
        let _ = writeln!(
            out,
            "  {word:<12}{name}, last backed up{size} {}",
            ago(age(part.last, now))
        );
    }
}

/// An item that is watched.
pub(super) fn watched(
    name: &str,
    record: &Record,
    target: &TargetState,
    now: Timestamp,
    out: &mut String,
) {
    let state = target.items.get(name).map(Box::as_ref);
    let since = |seconds: i64| age(seconds, now);
    if !name.is_empty() {
        let _ = writeln!(out, "  {name}");
    }
    let _ = match record.last_success {
        Some(last) if record.is_closed => {
            writeln!(
                out,
                "  last good   not known, last written {}",
                ago(since(last))
            )
        }
        Some(last) => writeln!(out, "  last good   {}{}", ago(since(last)), details(state)),
        None if record.overwritten.is_some() => {
            writeln!(
                out,
                "  last good   none: its job has overwritten it with a bad one"
            )
        }
        None if record.lost > 0 => {
            writeln!(out, "  last good   GONE: there was one, and none is left")
        }
        None => writeln!(
            out,
            "  last good   none found, expected since {}",
            span(since(record.first_seen))
        ),
    };
    if let Some(reach) = record.history.lost() {
        let reach = span(Duration::from_secs(reach));
        let what = record.history.lost_series().unwrap_or("it");
        let _ = writeln!(out, "  history     GONE: {what} reached back {reach}");
    }
    if let Some(state) = state {
        newest(state, now, out);
    }
    if record.is_expected() {
        parts(record, now, out);
    }
    if let Some(time) = state.and_then(|state| state.in_future) {
        let ahead = Duration::try_from(time.duration_since(utc(now))).unwrap_or_default();
        let _ = writeln!(
            out,
            "  in future   the newest is dated {} ahead and does not count yet; check the clocks",
            span(ahead)
        );
    }
    if let Some(started) = state.and_then(|state| state.running_since) {
        let _ = writeln!(
            out,
            "  running     for {}",
            span(since(started.as_second()))
        );
    }
    if state.is_some() && record.last_success.is_some() && target.needs_reading(name) {
        let last = target
            .last_read_back(name)
            .map_or_else(|| "never".to_owned(), |last| ago(since(last)));
        let _ = writeln!(out, "  read back   {last}");
    }
    let verified = state
        .map(|state| (state.verify_failed, state.verified))
        .unwrap_or_default();
    let _ = match verified {
        (Some(failed), _) => writeln!(
            out,
            "  verified    FAILED, {}",
            ago(since(failed.as_second()))
        ),
        (None, Some(verified)) => {
            writeln!(out, "  verified    {}", ago(since(verified.as_second())))
        }
        (None, None) => Ok(()),
    };
    if let Some(behind) = state
        .and_then(|state| state.behind)
        .filter(|behind| *behind > 0)
    {
        let plural = if behind == 1 { "" } else { "s" };
        let _ = writeln!(
            out,
            "  behind      the original has {behind} newer snapshot{plural}"
        );
    }
    next(record, state, now, out);
}

/// When the next backup is due.
fn next(record: &Record, state: Option<&ItemState>, now: Timestamp, out: &mut String) {
    let interval = span(Duration::from_secs(record.interval));
    let left = record.deadline.saturating_sub(utc(now).as_second());
    let _ = match u64::try_from(left) {
        _ if !record.is_expected() => writeln!(out, "  next        none expected"),
        _ if state.is_some_and(|state| state.paused) => writeln!(out, "  next        paused"),
        Ok(left) => writeln!(
            out,
            "  next        due every {interval}, overdue in {}",
            span(Duration::from_secs(left))
        ),
        Err(_) => writeln!(
            out,
            "  next        OVERDUE for {}, due every {interval}",
            span(age(record.deadline, now))
        ),
    };
}

/// What is wrong with the newest backup.
fn newest(state: &ItemState, now: Timestamp, out: &mut String) {
    let problem = state
        .problem
        .as_ref()
        .map_or_else(String::new, |text| format!(": {text}"));
    let _ = match (state.status.last_bad(), &state.status.last) {
        (Some(last), _) => {
            writeln!(
                out,
                "  newest      {}, {}{problem}",
                outcome(last),
                ago(age(last.finished.as_second(), now))
            )
        }
        (None, Some(last)) if last.outcome == Outcome::Warning => {
            writeln!(out, "  newest      has warnings{problem}")
        }
        _ => Ok(()),
    };
}

/// Size and files of the last good backup, beside what is usual.
fn details(state: Option<&ItemState>) -> String {
    let Some(Status {
        last_good: Some(last),
        usual,
        ..
    }) = state.map(|state| &state.status)
    else {
        return String::new();
    };
    let with_usual = |value: Option<String>, usual: Option<String>, unit: &str| match (value, usual)
    {
        (Some(value), Some(usual)) if value != usual => {
            format!(", {value}{unit} (usually {usual})")
        }
        (Some(value), _) => format!(", {value}{unit}"),
        (None, _) => String::new(),
    };
    with_usual(last.size.map(bytes), usual.size.map(bytes), "")
        + &with_usual(
            last.files.map(|files| files.to_string()),
            usual.files.map(|files| files.to_string()),
            " files",
        )
}

fn outcome(last: &Backup) -> String {
    match last.outcome {
        Outcome::Partial => "incomplete".to_owned(),
        Outcome::Failed => "failed".to_owned(),
        Outcome::Ok | Outcome::Warning if last.is_empty() => "EMPTY".to_owned(),
        Outcome::Ok | Outcome::Warning => {
            let size = last
                .size
                .map(bytes)
                .or_else(|| last.files.map(|files| format!("{files} files")));
            format!(
                "NEARLY EMPTY ({}, under 1 % of what is usual)",
                size.unwrap_or_default()
            )
        }
    }
}
