//! How often snapshots come: the time between those of a tool, and whether they were received.

use std::time::Duration;

use gjallarhorn_service::Failure;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::datasets::Datasets;
use gjallarhorn_zfs::source::machine::Machine;
use jiff::Timestamp;
use jiff::civil::Weekday;
use jiff::tz::TimeZone;

use super::mounts::is_mounted;
use super::snapshots::{Details, RECENT, Snapshot};
use crate::model::{Backup, Schedule};
use crate::parse::snapshot_name::Series;

const HOUR: u64 = 3600;
/// Snapshots whose name says nothing are expected by the default schedule, unless there is usually more time than this between two
/// of them. They are never expected more often: some tools make them only in working hours.
const SLOW: Duration = Duration::from_secs(36 * HOUR);
/// From Friday to Monday, with a change of the clocks.
const WEEKEND: Duration = Duration::from_secs(74 * HOUR);
/// The time from one replication to the next, unless the configuration has a schedule.
const REPLICATION: Duration = Duration::from_secs(24 * HOUR);

/// A pool begins a transaction group every 5 seconds, and at least so often with any sensible `zfs_txg_timeout` (seconds).
const SLOWEST_TXG: i64 = 150;
/// Snapshots that are received in one run are at most so many transaction groups apart, unless they are large.
const RUN: u64 = 60;

/// The schedule of snapshots that are made less often than every day. `backups` are in the order of their creation.
pub(super) fn slow_schedule(backups: &[Backup]) -> Option<Schedule> {
    usual_gap(backups).filter(|gap| *gap > SLOW).map(Schedule::Every)
}

/// The schedule of a series on a dataset that receives it: each snapshot may have to wait for the next replication.
pub(super) fn received_schedule(series: Series, backups: &[Backup]) -> Option<Schedule> {
    let made = match series.schedule() {
        _ if series == Series::SYNCOID => return slow_schedule(backups),
        Some(Schedule::Every(pace)) => pace,
        Some(other) => return Some(other),
        None => usual_gap(backups).unwrap_or_default(),
    };
    Some(Schedule::Every(made + REPLICATION))
}

/// The longest time between two of the newest snapshots that is no outage: a weekend, or one that comes again and again.
fn usual_gap(backups: &[Backup]) -> Option<Duration> {
    let newest = &backups[backups.len().saturating_sub(RECENT)..];
    let gap = |pair: &[Backup]| Duration::try_from(pair[1].finished.duration_since(pair[0].finished)).ok();
    let gaps: Vec<_> = newest.windows(2).filter_map(|pair| Some((gap(pair)?, pair[1].finished))).collect();
    let is_usual = |(gap, end): &&(Duration, Timestamp)| {
        let similar = gaps.iter().filter(|(other, _)| *other >= *gap * 2 / 3).count();
        (similar >= 2 && similar * 3 >= gaps.len()) || is_weekend(*gap, *end)
    };
    gaps.iter().filter(is_usual).map(|(gap, _)| *gap).max()
}

/// Whether a gap is short enough for a weekend, and has its middle in one.
fn is_weekend(gap: Duration, end: Timestamp) -> bool {
    let day = end.checked_sub(gap / 2).map(|middle| TimeZone::UTC.to_datetime(middle).weekday());
    gap <= WEEKEND && matches!(day, Ok(Weekday::Saturday | Weekday::Sunday))
}

/// Whether only `zfs receive` can change a dataset: it is read-only, or not mounted.
pub(super) fn is_closed(machine: &Machine, name: &str, properties: &Properties) -> bool {
    properties.is_read_only || is_mounted(machine, name, properties) == Some(false)
}

/// Whether the `newest` snapshots of a dataset were received. ZFS does not note that. But a received snapshot keeps the time of its
/// original and gets a transaction group of this pool, so that snapshots of different hours are only a few groups apart.
pub(super) fn were_received(
    datasets: &mut Datasets,
    dataset: &str,
    newest: &[Snapshot],
    details: &mut Details,
) -> Result<bool, Failure> {
    let distance = |pair: &[Snapshot]| pair[1].createtxg.saturating_sub(pair[0].createtxg);
    // To receive a snapshot takes two groups at least.
    if newest.windows(2).any(|pair| distance(pair) < 2) {
        return Ok(false);
    }
    // One such pair is also made by a machine that was off. A snapshot of syncoid is the last one of its run.
    let weight = |pair: &[Snapshot]| if Series::of(&pair[1].name) == Series::SYNCOID { 2 } else { 1 };
    let close: Vec<_> = newest.windows(2).rev().filter(|pair| distance(pair) <= RUN).collect();
    let (mut found, mut left) = (0, close.iter().map(|pair| weight(pair)).sum::<u32>());
    for pair in close {
        if found >= 2 || found + left < 2 {
            break;
        }
        left -= weight(pair);
        let times = details.read(datasets, dataset, &pair[0])?.zip(details.read(datasets, dataset, &pair[1])?);
        let seconds = times.map_or(0, |((older, _), (newer, _))| newer.as_second() - older.as_second());
        if u64::try_from(seconds / SLOWEST_TXG).is_ok_and(|groups| groups >= distance(pair).max(4)) {
            found += weight(pair);
        }
    }
    Ok(found >= 2)
}
