//! Tells a pool that is stuck from one that is slow. Both take long to write a transaction group,
//! but the disks of a slow pool still finish requests.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_service::{Timestamp, bounded};
use gjallarhorn_zfs::parse::model::Pool;
use gjallarhorn_zfs::source::machine::Machine;

use crate::disks::Disk;

/// The disks are watched once a transaction group has been written for so long.
pub(crate) const LONG_WRITE: Duration = Duration::from_secs(1);

/// The requests of a device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Requests {
    /// Changes whenever one finishes.
    finished: u64,
    /// Whether one is under way.
    is_busy: bool,
}

/// What the devices of a pool have done during a long write.
#[derive(Debug, Default)]
pub(crate) struct Stall {
    /// The last counts of each device, and since when it has them.
    devices: BTreeMap<String, (Requests, Timestamp)>,
}

impl Stall {
    /// For how long the pool has been stuck, at most the time of its write: no request has
    /// finished, or one disk has requests and finishes none.
    pub(crate) fn update(
        &mut self,
        counts: BTreeMap<String, Requests>,
        syncing: Duration,
        now: Timestamp,
    ) -> Duration {
        let before = std::mem::take(&mut self.devices);
        for (name, requests) in counts {
            let since = match before.get(&name) {
                Some((earlier, since)) if *earlier == requests => *since,
                _ => now,
            };
            self.devices.insert(name, (requests, since));
        }
        let unchanged = |(_, since): &(Requests, Timestamp)| now.since(*since);
        // Without a report, the disks are unknown and nothing shows progress.
        let of_all = self.devices.values().map(unchanged).min();
        let busy = self.devices.values().filter(|(one, _)| one.is_busy);
        let of_one = busy.map(unchanged).max().unwrap_or_default();
        of_all.unwrap_or(syncing).max(of_one).min(syncing)
    }
}

/// The kernel's counts for each disk of a pool, which need no lock. The bytes of its last report
/// stand for the devices that the kernel does not count, such as files.
pub(crate) fn counts(machine: &Machine, pool: &Pool, disks: &[Disk]) -> BTreeMap<String, Requests> {
    let bytes = pool
        .vdevs()
        .flat_map(|vdev| [vdev.activity.read, vdev.activity.written]);
    let reported = Requests {
        finished: bytes.flatten().fold(0, u64::wrapping_add),
        is_busy: false,
    };
    let mut counts = BTreeMap::from([(String::new(), reported)]);
    for name in disks.iter().filter_map(block_device) {
        let file = machine.root().join(format!("sys/class/block/{name}/stat"));
        let text = bounded::read_text(&file, 4096).unwrap_or_default();
        if let Some(requests) = parse(&text) {
            counts.insert(name, requests);
        }
    }
    counts
}

/// The kernel's name of the disk or partition. Other partitions may belong to other pools.
fn block_device(disk: &Disk) -> Option<String> {
    let whole = disk.device.as_ref()?;
    Some(match disk.identity.partition {
        Some(number) if whole.ends_with(|last: char| last.is_ascii_digit()) => {
            format!("{whole}p{number}")
        }
        Some(number) => format!("{whole}{number}"),
        None => whole.clone(),
    })
}

/// Format: `Documentation/block/stat.rst` of Linux. Discards and flushes came with later kernels.
fn parse(stat: &str) -> Option<Requests> {
    const READS_WRITES_DISCARDS_FLUSHES: [usize; 4] = [0, 4, 11, 15];
    const IN_FLIGHT: usize = 8;
    let field = |at: usize| stat.split_whitespace().nth(at)?.parse::<u64>().ok();
    let finished = READS_WRITES_DISCARDS_FLUSHES.into_iter().filter_map(field);
    Some(Requests {
        finished: finished.fold(0, u64::wrapping_add),
        is_busy: field(IN_FLIGHT)? > 0,
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// The result after five minutes of one write. Each disk has writes per step, and in flight.
    fn stuck(disks: &[(u64, u64)]) -> u64 {
        let mut stall = Stall::default();
        let mut look = |step: u64| {
            let count = |(number, (writes, in_flight)): (usize, &(u64, u64))| {
                let stat = format!("  7 0 56 1  {} 0 8 2  {in_flight} 9 9\n", writes * step);
                (number.to_string(), parse(&stat).unwrap())
            };
            let time = Duration::from_secs(step * 15);
            let counts = disks.iter().enumerate().map(count).collect();
            stall.update(counts, time, Timestamp::at(time, time))
        };
        (1..=20).map(&mut look).max().unwrap().as_secs()
    }

    #[test]
    fn stuck_means_that_no_request_finishes() {
        assert_eq!(stuck(&[(1, 32)]), 0, "slow");
        assert_eq!(stuck(&[(1, 32), (0, 0)]), 0, "slow beside an idle disk");
        assert_eq!(stuck(&[(900, 1), (0, 4)]), 285, "one disk hangs");
        assert_eq!(stuck(&[(0, 0), (0, 0)]), 285, "it hangs above the disks");
        assert_eq!(stuck(&[]), 300, "there is no report");
    }

    proptest! {
        #[test]
        fn only_a_line_with_nine_fields_is_read(text in "[0-9 x]{0,80}") {
            prop_assert!(parse(&text).is_none() || text.split_whitespace().count() >= 9);
        }
    }
}
