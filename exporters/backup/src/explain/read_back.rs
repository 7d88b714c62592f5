//! What reading back has shown of a target, in words.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::time::Duration;

use gjallarhorn_service::Timestamp;

use super::item::age;
use crate::model::read_back::{Presence, Progress, ReadBack};
use crate::state::TargetState;

/// Of one kind.
const MOST_LINES: usize = 5;

/// A monthly scrub fits into 35 days.
const RECENT: Duration = Duration::from_hours(35 * 24);
/// The alert `BackupNotReadBack` waits so long.
const LATE: Duration = Duration::from_hours(72);

/// Whether all that has data and a schedule was read back lately.
pub(super) fn is_recent(state: &TargetState, now: Timestamp) -> bool {
    let times = state
        .watched()
        .filter(|(name, record)| record.is_expected() && state.needs_reading(name))
        .map(|(name, _)| state.last_read_back(name));
    let oldest = times.min().flatten();
    oldest.is_some_and(|time| age(time, now) <= RECENT)
}

/// Whether something hinders the read-back, and none has worked for days.
pub(super) fn is_late(state: &TargetState, now: Timestamp) -> bool {
    let is_hindered = matches!(
        state.read_back.as_ref().map(|found| found.progress),
        Some(Progress::Denied | Progress::Limit | Progress::Failed)
    );
    let times = state
        .watched()
        .map(|(name, record)| state.last_read_back(name).unwrap_or(record.first_seen));
    is_hindered && times.max().is_some_and(|time| age(time, now) > LATE)
}

pub(super) fn write(read_back: &ReadBack, out: &mut String) {
    lines(
        "DAMAGED",
        read_back.damage.iter().flatten().cloned().collect(),
        out,
    );
    let claims = read_back.damaged_claims.iter();
    let claims = claims.map(|claim| format!("{claim} may not be restorable"));
    lines("DAMAGED", claims.collect(), out);
    if let Some(obstacle) = &read_back.obstacle {
        let _ = writeln!(
            out,
            "  not read    the files in the newest backups: {obstacle}"
        );
    }
    for (presence, title, words) in [
        (
            Presence::Damaged,
            "DAMAGED",
            "cannot be restored completely",
        ),
        (
            Presence::Stored,
            "note",
            "has data in the snapshot, but not all of it could be compared with the original",
        ),
    ] {
        let folders = read_back.contents.iter().flat_map(|(_, folders)| folders);
        let paths: BTreeSet<&String> = folders
            .filter(|(_, one)| one.presence == presence)
            .map(|(path, _)| path)
            .collect();
        lines(
            title,
            paths.iter().map(|path| format!("{path} {words}")).collect(),
            out,
        );
    }
}

fn lines(title: &str, mut texts: Vec<String>, out: &mut String) {
    if texts.len() > MOST_LINES {
        let more = texts.split_off(MOST_LINES).len();
        texts.push(format!("and {more} more"));
    }
    for text in texts {
        let _ = writeln!(out, "  {title:<12}{text}");
    }
}
