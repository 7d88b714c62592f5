//! How often snapshots come: the time between those of a tool.

use std::time::Duration;

use jiff::Timestamp;
use jiff::civil::Weekday;
use jiff::tz::TimeZone;

use super::parse::snapshot_name::Series;
use crate::model::{Backup, Schedule};

const HOUR: u64 = 3600;
/// Snapshots whose name says nothing are expected by the default schedule, unless there is usually
/// more time than this between two of them. They are never expected more often: some tools make
/// them only in working hours.
const SLOW: Duration = Duration::from_secs(36 * HOUR);
/// From Friday to Monday, with a change of the clocks.
const WEEKEND: Duration = Duration::from_secs(74 * HOUR);
/// The time from one replication to the next, unless the configuration has a schedule.
const REPLICATION: Duration = Duration::from_secs(24 * HOUR);

/// So many of the newest snapshots show how often they are made, if their name does not say it.
pub(super) const RECENT: usize = 8;

/// The schedule of snapshots that are made less often than every day. `backups` are in the order of
/// their creation.
pub(super) fn slow_schedule(backups: &[Backup]) -> Option<Schedule> {
    usual_gap(backups)
        .filter(|gap| *gap > SLOW)
        .map(Schedule::Every)
}

/// The schedule of a series on a dataset that receives it: each snapshot may have to wait for the
/// next replication.
pub(super) fn received_schedule(series: Series, backups: &[Backup]) -> Option<Schedule> {
    let made = match series.schedule() {
        _ if series == Series::SYNCOID => return slow_schedule(backups),
        Some(Schedule::Every(pace)) => pace,
        Some(other) => return Some(other),
        None => usual_gap(backups).unwrap_or_default(),
    };
    Some(Schedule::Every(made + REPLICATION))
}

/// The longest time between two of the newest snapshots that is no outage: a weekend, or one that
/// comes again and again.
fn usual_gap(backups: &[Backup]) -> Option<Duration> {
    let newest = &backups[backups.len().saturating_sub(RECENT)..];
    let gap = |pair: &[Backup]| {
        Duration::try_from(pair[1].finished.duration_since(pair[0].finished)).ok()
    };
    let gaps: Vec<_> = newest
        .windows(2)
        .filter_map(|pair| Some((gap(pair)?, pair[1].finished)))
        .collect();
    let is_usual = |(gap, end): &&(Duration, Timestamp)| {
        let similar = gaps
            .iter()
            .filter(|(other, _)| *other >= *gap * 2 / 3)
            .count();
        (similar >= 2 && similar * 3 >= gaps.len()) || is_weekend(*gap, *end)
    };
    gaps.iter().filter(is_usual).map(|(gap, _)| *gap).max()
}

/// Whether a gap is short enough for a weekend, and has its middle in one.
fn is_weekend(gap: Duration, end: Timestamp) -> bool {
    let day = end
        .checked_sub(gap / 2)
        .map(|middle| TimeZone::UTC.to_datetime(middle).weekday());
    gap <= WEEKEND && matches!(day, Ok(Weekday::Saturday | Weekday::Sunday))
}
