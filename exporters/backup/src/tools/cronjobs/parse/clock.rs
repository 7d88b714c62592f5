//! The clock by which a CronJob without a time zone is started: that of the controller's host. The
//! API does not name its zone, but the time of the last start shows its offset from UTC.

use croner::Cron;
use jiff::tz::{Offset, TimeZone};
use jiff::{SignedDuration, Timestamp};

use crate::model::{Backup, Schedule};

/// In seconds.
const HOUR: i32 = 3600;
/// A Job is started within this time after it is due.
const PROMPT: SignedDuration = SignedDuration::from_mins(5);

/// The schedule by a clock on which `last_start` is one of its times. The assumed one is preferred.
pub(super) fn learn(assumed: Schedule, last_start: Timestamp, runs: &[Backup]) -> Schedule {
    let Schedule::Cron(cron, zone) = &assumed else {
        return assumed;
    };
    let mut zones = std::iter::once(zone.clone()).chain(offsets().filter_map(fixed));
    let Some(zone) = zones.find(|zone| is_due(cron, zone, last_start)) else {
        return assumed;
    };
    let summer = fixed(zone.to_offset(last_start).seconds() + HOUR);
    let learnt = Schedule::Cron(cron.clone(), zone);

    // By the clock of the winter, the last run of the summer was an hour early, and one is missing.
    let good = runs.iter().filter(|run| run.is_good());
    match good.max_by_key(|run| run.finished).zip(summer) {
        Some((run, summer)) if is_an_hour_early(run, &learnt, last_start) => {
            Schedule::Cron(cron.clone(), summer)
        }
        _ => learnt,
    }
}

/// One day of offsets from UTC, in seconds: whole hours first, and of those the nearest.
fn offsets() -> impl Iterator<Item = i32> {
    let mut all: Vec<i32> = (-10 * HOUR..14 * HOUR).step_by(900).collect();
    all.sort_by_key(|offset| (offset % HOUR != 0, offset.abs()));
    all.into_iter()
}

fn fixed(offset: i32) -> Option<TimeZone> {
    Offset::from_seconds(offset).ok().map(TimeZone::fixed)
}

fn is_due(cron: &Cron, zone: &TimeZone, time: Timestamp) -> bool {
    cron.is_time_matching(&time.to_zoned_datetime(zone.clone()))
        .unwrap_or(false)
}

/// Whether a run began an hour before one of the times that precede `last_start`, and had no time
/// of its own.
fn is_an_hour_early(run: &Backup, schedule: &Schedule, last_start: Timestamp) -> bool {
    let (time, hour) = (run.data_time(), SignedDuration::from_hours(1));
    let Some((before, next)) = schedule.last_before(time).zip(schedule.next_after(time)) else {
        return false;
    };
    let early = next.duration_since(time);
    // Of a Job that was deleted, only the end is known.
    let fits = early <= hour && (run.started.is_none() || early >= hour - PROMPT);
    fits && next < last_start && next.duration_since(before) > hour
}
