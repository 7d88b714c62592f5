use std::path::Path;

use gjallarhorn_service::{Timestamp, bounded};
use gjallarhorn_zfs::parse::config;
use gjallarhorn_zfs::parse::reply::Reply;

use super::slowdown::Slowdown;
use super::*;

/// Buckets of the kernel by their middle.
const MS_0_2: usize = 17;
const MS_1_6: usize = 20;
const MS_6: usize = 22;
const MS_50: usize = 25;

/// The recorded pool `tank`, whose first vdev is a raidz2 of six disks, and what the role keeps of
/// it.
struct Tank {
    pool: Pool,
    slowdown: Slowdown,
    seconds: u64,
}

fn recorded(state: &str) -> Pool {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../common/zfs/fixtures/2.3.9")
        .join(state);
    let bytes = bounded::read(&folder.join("dev/zfs/tank.pool_stats"), 1 << 24).unwrap();
    config::reply(&Reply::from_recording(&bytes).unwrap().packed).unwrap()
}

impl Tank {
    /// With the first `disks` disks, after a first reading.
    fn new(disks: usize) -> Tank {
        let mut tank = Tank {
            pool: recorded("healthy"),
            slowdown: Slowdown::default(),
            seconds: 0,
        };
        tank.disks().truncate(disks);
        assert_eq!(
            tank.write(0, &[]),
            [0.0; 0],
            "one reading says nothing about the last minutes"
        );
        tank
    }

    fn disks(&mut self) -> &mut Vec<Vdev> {
        &mut self.pool.root.as_mut().unwrap().children[0].children
    }

    /// Two minutes with so many writes in these buckets, one for each disk. Returns the ratios.
    /// `phys_path` tells the kinds apart.
    fn write(&mut self, count: u64, buckets: &[usize]) -> Vec<f64> {
        for (disk, bucket) in self.disks().iter_mut().zip(buckets) {
            disk.activity.writes.as_mut().unwrap().0[*bucket] += count;
        }
        self.seconds += 120;
        let now = Timestamp::at(
            Duration::from_secs(self.seconds),
            Duration::from_secs(self.seconds),
        );
        self.slowdown = self.slowdown.next(&self.pool, now, |disk| {
            disk.phys_path.as_deref() == Some("ssd")
        });
        self.slowdown
            .ratios
            .values()
            .map(|ratio| (ratio * 10.0).round() / 10.0)
            .collect()
    }
}

#[test]
fn a_disk_is_compared_with_the_median_of_the_others() {
    assert_eq!(Tank::new(2).write(100, &[MS_6, MS_50]), [0.1, 8.0]);
    assert_eq!(
        Tank::new(3).write(100, &[MS_50, MS_6, MS_50]),
        [8.0, 0.1, 8.0]
    );
    assert_eq!(
        Tank::new(4).write(100, &[MS_1_6, MS_50, MS_50, MS_50]),
        [0.1, 1.0, 1.0, 1.0]
    );
}

#[test]
fn slow_reads_count_although_the_writes_are_fast() {
    let mut tank = Tank::new(2);
    for (disk, bucket) in tank.disks().iter_mut().zip([MS_6, MS_50]) {
        disk.activity.reads.as_mut().unwrap().0[bucket] += 100;
    }
    assert_eq!(tank.write(10_000, &[MS_6, MS_6]), [1.0, 8.0]);
}

#[test]
fn fast_disks_are_equal() {
    assert_eq!(Tank::new(2).write(100, &[MS_0_2, MS_1_6]), [1.0, 1.0]);
}

#[test]
fn an_idle_disk_is_not_compared() {
    assert_eq!(Tank::new(2).write(59, &[MS_6, MS_50]), [0.0; 0]);
}

#[test]
fn an_ssd_is_no_neighbour_of_a_hard_disk() {
    let mut tank = Tank::new(3);
    tank.disks()[0].phys_path = Some("ssd".to_owned());
    assert_eq!(tank.write(100, &[MS_0_2, MS_50, MS_50]), [1.0, 1.0]);
}

#[test]
fn a_slow_time_is_forgotten_after_the_window() {
    let mut tank = Tank::new(2);
    tank.write(100, &[MS_6, MS_50]);
    assert_eq!(
        [0; 3].map(|_| tank.write(100, &[MS_6, MS_6])[1]),
        [4.5, 3.3, 1.0]
    );
}

#[test]
fn the_time_of_a_resilver_or_a_trim_never_counts_but_that_of_a_scrub() {
    let trim = Pass {
        state: PassState::Active,
        since: None,
        done: 0,
        total: 1,
    };
    let mut tank = Tank::new(2);
    for (scan, trim) in [
        (recorded("spare-resilvering").scan, None),
        (None, Some(trim)),
    ] {
        (tank.pool.scan, tank.disks()[1].activity.trim) = (scan, trim);
        assert_eq!(tank.write(100, &[MS_6, MS_50]), [0.0; 0]);
        (tank.pool.scan, tank.disks()[1].activity.trim) = (None, None);
        assert_eq!(
            tank.write(100, &[MS_6, MS_50]),
            [0.0; 0],
            "it ended between two readings"
        );
        assert_eq!(tank.write(100, &[MS_6, MS_6]), [1.0, 1.0]);
    }
    tank.pool.scan = recorded("scrub-running").scan;
    assert_eq!(tank.write(100, &[MS_6, MS_6]), [1.0, 1.0]);
}

#[test]
fn readings_from_before_an_import_or_a_long_gap_are_not_used() {
    let mut tank = Tank::new(2);
    tank.seconds += 7200;
    assert_eq!(tank.write(100, &[MS_6, MS_50]), [0.0; 0]);
    tank.pool = recorded("healthy");
    assert_eq!(tank.write(0, &[]), [0.0; 0]);
    assert_eq!(tank.write(100, &[MS_6, MS_6]), [1.0, 1.0]);
}
