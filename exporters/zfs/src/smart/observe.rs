//! Makes samples of the readings. A missing value gives no sample.

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder};
use gjallarhorn_service::Failure;

use super::families as f;
use super::parse::{Errors, Problem, Reading};
use super::readings::{Disk, State};
use crate::disks::Medium;

/// The largest number of series.
const SERIES_LIMIT: usize = 5000;

/// A disk with its last reading.
pub(super) type Parsed = (Disk, Result<Option<Reading>, Failure>);

/// The samples of all disks at `now`, in seconds since 1970.
pub(super) fn samples(disks: &[Parsed], gone: &[Disk], now: u64) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    let missed = gone.iter().filter_map(Disk::missed_since);
    samples.push(&f::GONE_COUNT, [], missed.count() as u64);
    for disk in gone {
        samples.push_some(&f::GONE, [&disk.serial, &disk.name], disk.missed_since());
    }
    for (disk, reading) in disks {
        let Disk {
            serial,
            name,
            device,
            model,
            arguments,
            ..
        } = disk;
        let state = if reading.is_ok() {
            disk.state
        } else {
            State::Failed
        };
        samples.push(
            &f::INFO,
            [
                serial,
                name,
                device,
                model,
                disk.medium.map_or("", Medium::word),
                arguments,
            ],
            true,
        );
        samples.push(&f::STATE, [serial, state.word()], true);
        if disk.lacks_smartctl() {
            samples.push(&f::NO_SMARTCTL, [serial], true);
        }
        samples.push(&f::FIRST_SEEN, [serial], disk.first_seen);
        samples.push_some(&f::READ, [serial], disk.read);
        if let Ok(Some(reading)) = reading {
            health(disk, reading, now, &mut samples);
        }
    }
    samples.finish()
}

fn health(disk: &Disk, reading: &Reading, now: u64, samples: &mut SnapshotBuilder) {
    let serial = disk.serial.as_str();
    let is_fresh = disk.is_fresh(now);
    samples.push(
        &f::FAILING,
        [serial],
        reading
            .problems
            .iter()
            .any(|problem| *problem != Problem::Temperature),
    );
    for problem in reading
        .problems
        .iter()
        .filter(|problem| is_fresh || **problem != Problem::Temperature)
    {
        samples.push(&f::PROBLEM, [serial, problem.word()], true);
    }
    for kind in Errors::ALL {
        let count = reading.errors.get(kind).copied();
        let new = disk
            .new_errors(*kind)
            .filter(|new| count.is_some() || *new > 0);
        samples.push_some(&f::ERRORS, [serial, kind.word()], count);
        samples.push_some(&f::ERRORS_NEW, [serial, kind.word()], new);
    }
    // Unlike the counts, a temperature changes while the disk is not asked.
    if is_fresh {
        samples.push_some(
            &f::TEMPERATURE,
            [serial],
            reading.temperature.map(i64::from),
        );
    }
    samples.push_some(
        &f::WEAR,
        [serial],
        reading.wear.map(|percent| f64::from(percent) / 100.0),
    );
    samples.push_some(
        &f::POWER_ON,
        [serial],
        reading.hours.map(|hours| hours * 3600),
    );
}
