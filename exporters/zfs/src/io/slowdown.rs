//! Compares the latency of each disk in the last minutes with that of its neighbours: the disks of
//! the same kind in its top-level vdev. They get the same work, so their latencies are alike
//! however busy the pool is.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use gjallarhorn_metrics::SnapshotBuilder;
use gjallarhorn_service::Timestamp;
use gjallarhorn_zfs::parse::activity::{Latencies, PassState};
use gjallarhorn_zfs::parse::model::{Copying, Pool, ScanFunction, ScanResult, Vdev};

use super::does_io;
use crate::families as f;
use crate::numbers::float;

/// The time over which the mean latency is taken, or up to one interval more.
const WINDOW: Duration = Duration::from_secs(300);
/// The least time between two readings that are kept.
const STEP: Duration = Duration::from_secs(60);
/// A reading is not used after the longest interval of the poll.
const MAX_AGE: Duration = Duration::from_secs(3600 + 300);
/// With fewer reads or writes in the window, a disk is idle.
const MIN_REQUESTS: u64 = 60;
/// A lower latency counts as this many seconds: between fast disks, a factor of three is no fault.
const FLOOR: f64 = 0.003;

/// The number of requests since the import and their time: for reads, then for writes.
type Totals = [(u64, Duration); 2];

/// What is known of the recent latency of the disks of one pool.
#[derive(Clone, Debug, Default)]
pub(crate) struct Slowdown {
    /// By guid, the oldest first.
    readings: BTreeMap<u64, VecDeque<(Timestamp, Totals)>>,
    /// By the name of the vdev: how many times slower it is than its neighbours.
    pub(crate) ratios: BTreeMap<String, f64>,
}

/// A disk with its mean latency of reads and of writes, in seconds.
struct Measured<'a, Kind> {
    name: &'a str,
    kind: Kind,
    means: [Option<f64>; 2],
}

impl Slowdown {
    /// Adds the status of the pool at `now`. Only disks of the same `kind` are compared.
    pub(crate) fn next<Kind: PartialEq>(
        &self,
        pool: &Pool,
        now: Timestamp,
        kind: impl Fn(&Vdev) -> Kind,
    ) -> Self {
        let mut next = Slowdown::default();
        for top in pool.tops().iter().filter(|top| has_even_load(pool, top)) {
            let disks = top
                .walk()
                .filter(|disk| does_io(disk) && disk.serves() == Some(true));
            let measure = |disk| {
                Some(Measured {
                    means: next.measure(self, disk, now)?,
                    name: &disk.name,
                    kind: kind(disk),
                })
            };
            let disks: Vec<_> = disks.filter_map(measure).collect();
            next.ratios.extend(
                disks
                    .iter()
                    .filter_map(|disk| Some((disk.name.to_owned(), ratio(disk, &disks)?))),
            );
        }
        next
    }

    /// Takes over the readings of a disk from `before`, and returns its means since the oldest.
    fn measure(
        &mut self,
        before: &Slowdown,
        disk: &Vdev,
        now: Timestamp,
    ) -> Option<[Option<f64>; 2]> {
        let total =
            |latencies: &Option<Latencies>| latencies.as_ref().map(|all| (all.count(), all.sum()));
        let (guid, totals) = (
            disk.guid?,
            [total(&disk.activity.reads)?, total(&disk.activity.writes)?],
        );
        let mut readings = before.readings.get(&guid).cloned().unwrap_or_default();
        // The counters begin anew at an import.
        readings.retain(|(at, old)| {
            now.since(*at) <= MAX_AGE && old.iter().zip(&totals).all(|(old, new)| old <= new)
        });
        while readings
            .get(1)
            .is_some_and(|(at, _)| now.since(*at) >= WINDOW)
        {
            readings.pop_front();
        }
        let means = readings
            .front()
            .map(|(_, old)| [mean(old[0], totals[0]), mean(old[1], totals[1])]);
        if readings.back().is_none_or(|(at, _)| now.since(*at) >= STEP) {
            readings.push_back((now, totals));
        }
        self.readings.insert(guid, readings);
        means
    }

    /// Adds the samples of the pool `name`.
    pub(crate) fn samples(&self, name: &str, out: &mut SnapshotBuilder) {
        for (vdev, ratio) in &self.ratios {
            out.push(
                &f::VDEV_SLOWDOWN_RATIO,
                [name, vdev],
                (ratio * 100.0).round() / 100.0,
            );
        }
    }
}

/// Whether all disks of a top-level vdev get the same work. They do in a scrub.
fn has_even_load(pool: &Pool, top: &Vdev) -> bool {
    let runs = |copy: &Option<Copying>| {
        copy.as_ref()
            .is_some_and(|copy| copy.result == ScanResult::Running)
    };
    let resilvers = pool.scan.as_ref().is_some_and(|scan| {
        (scan.function, scan.result) == (ScanFunction::Resilver, ScanResult::Running)
    });
    let has_own_work = |disk: &Vdev| {
        [disk.activity.trim, disk.activity.initialize]
            .iter()
            .flatten()
            .any(|pass| pass.state == PassState::Active)
    };
    !(resilvers || runs(&top.rebuild) || runs(&pool.expansion) || top.walk().any(has_own_work))
}

fn mean((old_count, old_time): (u64, Duration), (count, time): (u64, Duration)) -> Option<f64> {
    let requests = count
        .checked_sub(old_count)
        .filter(|requests| *requests >= MIN_REQUESTS)?;
    Some((time.checked_sub(old_time)?.as_secs_f64() / float(requests)).max(FLOOR))
}

/// The latency of a disk divided by the median of its neighbours, for reads or for writes,
/// whichever is more.
fn ratio<Kind: PartialEq>(disk: &Measured<'_, Kind>, all: &[Measured<'_, Kind>]) -> Option<f64> {
    let of = |(op, own): (usize, &Option<f64>)| {
        let neighbours = all
            .iter()
            .filter(|other| other.name != disk.name && other.kind == disk.kind);
        let mut means: Vec<f64> = neighbours
            .filter_map(|other| *other.means.get(op)?)
            .collect();
        means.sort_by(f64::total_cmp);
        // Of two medians the lower one, so that two slow disks of three are found.
        Some((*own)? / means.get(means.len().checked_sub(1)? / 2)?)
    };
    disk.means
        .iter()
        .enumerate()
        .filter_map(of)
        .reduce(f64::max)
}
