//! Whether a dataset is the copy of another one.

use gjallarhorn_service::Failure;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::datasets::Datasets;
use gjallarhorn_zfs::source::machine::Machine;

use super::mounts::is_mounted;
use super::parse::snapshot_name::Series;
use super::snapshots::{Details, Snapshot};

/// A pool begins a transaction group every 5 seconds, and at least so often with any sensible
/// `zfs_txg_timeout` (seconds).
const SLOWEST_TXG: i64 = 150;
/// Snapshots that are received in one run are at most so many transaction groups apart, unless they
/// are large.
const RUN: u64 = 60;

/// Whether only `zfs receive` can change a dataset: it is read-only, or not mounted.
pub(super) fn is_closed(machine: &Machine, name: &str, properties: &Properties) -> bool {
    properties.is_read_only || is_mounted(machine, name, properties) == Some(false)
}

/// Whether the `newest` snapshots of a dataset were received. ZFS does not note that. But a
/// received snapshot keeps the time of its original and gets a transaction group of this pool, so
/// that snapshots of different hours are only a few groups apart.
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
    // One such pair is also made by a machine that was off. A snapshot of syncoid is the last one
    // of its run.
    let weight = |pair: &[Snapshot]| {
        if Series::of(&pair[1].name) == Series::SYNCOID {
            2
        } else {
            1
        }
    };
    let close: Vec<_> = newest
        .windows(2)
        .rev()
        .filter(|pair| distance(pair) <= RUN)
        .collect();
    let (mut found, mut left) = (0, close.iter().map(|pair| weight(pair)).sum::<u32>());
    for pair in close {
        if found >= 2 || found + left < 2 {
            break;
        }
        left -= weight(pair);
        let times = details
            .read(datasets, dataset, &pair[0])?
            .zip(details.read(datasets, dataset, &pair[1])?);
        let seconds = times.map_or(0, |((older, _), (newer, _))| {
            newer.as_second() - older.as_second()
        });
        if u64::try_from(seconds / SLOWEST_TXG).is_ok_and(|groups| groups >= distance(pair).max(4))
        {
            found += weight(pair);
        }
    }
    Ok(found >= 2)
}
