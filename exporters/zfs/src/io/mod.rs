//! The samples about the I/O of each disk: bytes, latency, trim and initialize. Also those of the
//! dedup table. All are in the pool status, so they need no request of their own.

pub(crate) mod slowdown;
pub(crate) mod stall;
#[cfg(test)]
mod tests;

use std::time::Duration;

use gjallarhorn_metrics::{Cumulative, Family, SnapshotBuilder};
use gjallarhorn_zfs::parse::activity::{DedupTable, Pass, PassState};
use gjallarhorn_zfs::parse::model::{Class, Pool, Vdev, VdevKind};

use crate::disks::{Disk, Medium};
use crate::families as f;
use crate::numbers::{float, part};

/// The bounds of the histogram as exponents of 2^n ns: 2 ms, 34 ms and 537 ms. They part an SSD, a
/// hard disk, a busy hard disk and one that retries. All 37 of the kernel would be 80 series for
/// each disk.
const BOUNDS: [usize; 3] = [21, 25, 29];

/// Adds the samples of the pool `name`.
pub(crate) fn samples(name: &str, pool: &Pool, out: &mut SnapshotBuilder) {
    // The counters of a pool that is not open are 0.
    if pool.space().is_none() {
        return;
    }
    for disk in pool.vdevs().filter(|vdev| does_io(vdev)) {
        transfers(name, disk, out);
        passes(name, disk, out);
    }
    if let Some(table) = &pool.dedup {
        dedup(name, table, out);
    }
}

/// Whether it is a device that the pool reads and writes. A spare that is in use is also in the
/// tree, and is counted there.
pub(crate) fn does_io(vdev: &Vdev) -> bool {
    matches!(vdev.kind, VdevKind::Disk | VdevKind::File) && vdev.class != Class::Spare
}

/// What disks must have in common to be compared: their medium, or if that is unknown, whether they
/// accept trim as an SSD does.
pub(crate) fn kind(disks: &[Disk], vdev: &Vdev) -> (Option<Medium>, Option<bool>) {
    let medium = disks
        .iter()
        .find(|disk| disk.vdev == vdev.name)
        .and_then(|disk| disk.identity.medium);
    (medium, vdev.activity.can_trim.filter(|_| medium.is_none()))
}

fn transfers(pool: &str, disk: &Vdev, out: &mut SnapshotBuilder) {
    let activity = &disk.activity;
    let trimmed = activity.trimmed.filter(|_| activity.can_trim == Some(true));
    for (op, bytes) in [
        ("read", activity.read),
        ("write", activity.written),
        ("trim", trimmed),
    ] {
        out.push_some(&f::VDEV_IO_BYTES, [pool, &disk.name, op], bytes);
    }
    for (op, latencies) in [("read", &activity.reads), ("write", &activity.writes)] {
        let Some(latencies) = latencies else { continue };
        let buckets = BOUNDS.map(|bound| {
            (
                Duration::from_nanos(1 << bound).as_secs_f64(),
                latencies.below(bound),
            )
        });
        let histogram = Cumulative {
            buckets: &buckets,
            sum: latencies.sum().as_secs_f64(),
            count: latencies.count(),
        };
        out.push_histogram(&f::VDEV_IO_DURATION, [pool, &disk.name, op], &histogram);
    }
}

/// The kernel loads the state of both only for a device that it has opened.
fn passes(pool: &str, disk: &Vdev, out: &mut SnapshotBuilder) {
    if disk.serves() != Some(true) {
        return;
    }
    let mut push = |since: &Family<3>, progress: &Family<2>, pass: Option<Pass>| {
        let Some(pass) = pass else { return };
        out.push_some(since, [pool, &disk.name, pass.state.word()], pass.since);
        let is_unfinished = matches!(pass.state, PassState::Active | PassState::Suspended);
        out.push_some(
            progress,
            [pool, &disk.name],
            part(pass.done, pass.total).filter(|_| is_unfinished),
        );
    };
    push(
        &f::VDEV_TRIM,
        &f::VDEV_TRIM_PROGRESS_RATIO,
        disk.activity.trim,
    );
    push(
        &f::VDEV_INITIALIZE,
        &f::VDEV_INITIALIZE_PROGRESS_RATIO,
        disk.activity.initialize,
    );
}

fn dedup(pool: &str, table: &DedupTable, out: &mut SnapshotBuilder) {
    if table.entries == 0 {
        return;
    }
    out.push(&f::DEDUP_ENTRIES, [pool], table.entries);
    // The kernel counts the sizes of a new table some transaction groups later.
    out.push_some(
        &f::DEDUP_DISK_BYTES,
        [pool],
        Some(table.on_disk).filter(|size| *size > 0),
    );
    out.push_some(
        &f::DEDUP_MEMORY_BYTES,
        [pool],
        Some(table.in_memory).filter(|size| *size > 0),
    );
    let blocks = table
        .stored_and_referenced
        .filter(|(stored, _)| *stored > 0);
    out.push_some(
        &f::DEDUP_RATIO,
        [pool],
        blocks.map(|(stored, referenced)| float(referenced) / float(stored)),
    );
}
