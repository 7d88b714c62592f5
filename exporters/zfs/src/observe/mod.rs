//! Makes samples from the data that was read. Pure functions: the current time is an argument.
//!
//! If a value is unknown, there is no sample. It is never written as 0 or as the last known value.

mod scans;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder};
use gjallarhorn_zfs::parse::conditions::Conditions;
use gjallarhorn_zfs::parse::layout::VdevStats;
use gjallarhorn_zfs::parse::model::{Condition, Pool, SpareState, Vdev, VdevState};
use gjallarhorn_zfs::parse::redundancy;
use gjallarhorn_zfs::source::machine::PoolFiles;

use crate::disks::{self, Advice, Disk};
use crate::families as f;
use crate::history::{History, PoolHistory};
use crate::io::{self, slowdown::Slowdown};
use crate::numbers::{float, part};
use crate::spares::spare_state;

/// The largest number of series of one pool. Further ones are counted in
/// `gjallarhorn_series_dropped`.
const SERIES_LIMIT: usize = 50_000;

/// The samples of the status `report` of the pool `name`, which was read at `now` (seconds since
/// 1970), with those of its physical `disks`, the `advice` for them and their `slowdown`.
pub(crate) fn report(
    name: &str,
    report: &Pool,
    disks: &[Disk],
    advice: &[Advice],
    slowdown: &Slowdown,
    conditions: &Conditions,
    now: u64,
) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    pool_samples(name, report, &mut out);
    condition_samples(name, conditions, &mut out);
    scans::samples(name, report, now, &mut out);
    vdev_samples(name, report, &mut out);
    disks::samples(disks, advice, &mut out);
    io::samples(name, report, &mut out);
    slowdown.samples(name, &mut out);
    out.finish()
}

/// The data from which the samples are made.
#[derive(Debug)]
pub(crate) struct LiveInput<'a> {
    /// Version of the loaded module, if it could be read.
    pub version: Option<&'a str>,
    /// The pools that the kernel knows; `None` if they could not be listed. Without the module
    /// there are no pools.
    pub pools: Option<&'a [PoolFiles]>,
    /// The pools that should be present.
    pub expected: &'a BTreeSet<String>,
    /// The history of all pools.
    pub history: &'a History,
    /// The boot id, if it is known.
    pub boot: Option<&'a str>,
}

/// The samples that are made at each scrape, from kernel files and from the history of the pools.
///
/// The scrubs of the pools that come and go are there also while they are `away`: one is imported
/// too briefly for an alert. `failed` is the number of failed disks in the last report on a pool,
/// and `stalled` has the time for which each is stuck.
pub(crate) fn live<'a>(
    input: &LiveInput<'_>,
    away: impl Iterator<Item = (&'a str, &'a PoolHistory)>,
    failed: impl Fn(&str) -> Option<usize>,
    stalled: &BTreeMap<String, Duration>,
) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    out.push(&f::UP, [], input.version.is_some() && input.pools.is_some());
    if let Some(version) = input.version {
        out.push(&f::MODULE_INFO, [version], 1_u64);
    }
    for pool in input.expected {
        out.push(&f::POOL_EXPECTED, [pool], 1_u64);
    }
    for (pool, at) in input.history.removed() {
        out.push(&f::POOL_REMOVED, [pool], at);
    }
    for (pool, time) in stalled {
        out.push(&f::POOL_STALLED_SECONDS, [pool], time.as_secs_f64());
    }
    if let Some(pools) = input.pools {
        presence(input, pools, &mut out);
        for files in pools {
            pool(files, input.history.pool(&files.name), &mut out);
            // After a boot this must be on the first page, where the state alone would show health.
            let failed =
                failed(&files.name).unwrap_or_else(|| input.history.failed(&files.name).len());
            out.push_some(
                &f::POOL_FAILED_DISKS,
                [&files.name],
                (failed > 0).then_some(failed),
            );
        }
        for (name, past) in away.filter(|(name, _)| pools.iter().all(|files| files.name != *name)) {
            remembered(name, past, &mut out);
        }
    }
    out.finish()
}

/// Whether the expected pools are present. A pool that has just disappeared was probably exported,
/// so it has no sample until that is known.
fn presence(input: &LiveInput<'_>, pools: &[PoolFiles], out: &mut SnapshotBuilder) {
    for pool in input.expected {
        let is_present = pools.iter().any(|files| files.name == *pool);
        let is_undecided = input
            .history
            .pool(pool)
            .is_some_and(|past| past.may_be_removed(input.boot));
        if is_present || !is_undecided {
            out.push(&f::POOL_IMPORTED, [pool], is_present);
        }
    }
}

fn pool(files: &PoolFiles, past: Option<&PoolHistory>, out: &mut SnapshotBuilder) {
    let name = files.name.as_str();
    if let Ok(word) = &files.state {
        out.push_states(&f::POOL_STATE, [name, ""], word.state.word());
    }
    let syncing = files.syncing.as_ref().ok().copied().flatten();
    out.push_some(
        &f::POOL_TXG_SYNCING_SECONDS,
        [name],
        syncing.map(|time| time.as_secs_f64()),
    );
    if let Some(past) = past {
        remembered(name, past, out);
    }
}

fn remembered(name: &str, past: &PoolHistory, out: &mut SnapshotBuilder) {
    out.push(&f::POOL_FIRST_SEEN, [name], past.first_seen);
    out.push_some(&f::LAST_RESILVER_COMPLETED, [name], past.resilver);
    if let Some(scrub) = &past.scrub {
        out.push(&f::LAST_SCRUB_COMPLETED, [name], scrub.end);
        out.push_some(&f::LAST_SCRUB_ERRORS, [name], scrub.errors);
        out.push_some(&f::LAST_SCRUB_REPAIRED_BYTES, [name], scrub.repaired);
        let took = scrub.start.and_then(|start| scrub.end.checked_sub(start));
        out.push_some(&f::LAST_SCRUB_DURATION_SECONDS, [name], took);
    }
}

fn pool_samples(name: &str, pool: &Pool, out: &mut SnapshotBuilder) {
    if let Some(guid) = pool.guid {
        out.push(&f::POOL_INFO, [name, &guid.to_string()], 1_u64);
    }
    out.push_some(&f::POOL_DATA_ERRORS, [name], pool.data_errors);
    out.push_some(&f::POOL_IMPORTED_TIMESTAMP, [name], pool.imported);
    pool_space(name, pool, out);
    pool_protection(name, pool, out);
    spares(name, pool, out);
}

fn pool_space(name: &str, pool: &Pool, out: &mut SnapshotBuilder) {
    if let Some((size, used)) = pool.space() {
        out.push(&f::POOL_SIZE_BYTES, [name], size);
        out.push(&f::POOL_ALLOCATED_BYTES, [name], used);
        out.push(&f::POOL_FREE_BYTES, [name], size.saturating_sub(used));
    }
    if let Some(space) = pool.writable {
        out.push(&f::POOL_AVAILABLE_BYTES, [name], space.available);
        out.push(&f::POOL_USABLE_BYTES, [name], space.usable);
    }
    out.push_some(
        &f::POOL_FRAGMENTATION_RATIO,
        [name],
        pool.fragmentation().map(percent),
    );
    out.push_some(&f::POOL_EXPANDABLE_BYTES, [name], pool.expandable());
    if let Some(checkpoint) = &pool.checkpoint {
        out.push_some(&f::POOL_CHECKPOINT_BYTES, [name], checkpoint.space);
        out.push_some(&f::POOL_CHECKPOINT_CREATED, [name], checkpoint.taken);
    }
}

fn pool_protection(name: &str, pool: &Pool, out: &mut SnapshotBuilder) {
    if let Some(redundancy) = redundancy::of_pool(pool) {
        out.push(&f::POOL_REDUNDANCY_REMAINING, [name], redundancy.remaining);
        out.push(&f::POOL_REDUNDANCY_DESIGNED, [name], redundancy.designed);
    }
    let damaged = redundancy::damaged(pool);
    // Without a tree the number of damaged devices is unknown, not 0.
    if pool.root.is_some() {
        out.push(&f::POOL_DAMAGED_LEAVES, [name], damaged.len());
    }
    for vdev in damaged {
        let state = vdev.state().unwrap_or(VdevState::Unknown);
        out.push(
            &f::VDEV_DAMAGED,
            [name, &vdev.name, &disk(vdev), state.word()],
            1_u64,
        );
    }
}

fn spares(name: &str, pool: &Pool, out: &mut SnapshotBuilder) {
    if pool.root.is_none() {
        return;
    }
    for state in SpareState::ALL {
        let count = pool
            .spares
            .iter()
            .filter(|spare| spare_state(spare) == Some(*state))
            .count();
        out.push(&f::POOL_SPARES, [name, state.word()], count);
    }
}

/// The short name of a device; without a path, the last part of its name in the pool. The guid if
/// the name may be that of another disk by now.
fn disk(vdev: &Vdev) -> String {
    match vdev
        .guid
        .filter(|_| vdev.has_kernel_name() && vdev.serves() == Some(false) && !vdev.is_open())
    {
        Some(guid) => guid.to_string(),
        None => vdev
            .device()
            .unwrap_or_else(|| vdev.name.rsplit('/').next().unwrap_or_default())
            .to_owned(),
    }
}

fn percent(value: u64) -> f64 {
    u32::try_from(value).map_or(1.0, |value| f64::from(value) / 100.0)
}

fn vdev_samples(name: &str, pool: &Pool, out: &mut SnapshotBuilder) {
    for top in pool.tops() {
        vdev_protection(name, top, out);
        tree(name, top, "", out);
        vdev_space(name, top, out);
    }
    for apart in pool.spares.iter().chain(&pool.caches) {
        one(name, apart, "", out);
    }
    pool.caches
        .iter()
        .for_each(|cache| vdev_space(name, cache, out));
}

fn vdev_protection(name: &str, top: &Vdev, out: &mut SnapshotBuilder) {
    if redundancy::holds_data(top)
        && let Some(redundancy) = redundancy::of_top(top)
    {
        let labels = [name, &top.name];
        out.push(&f::VDEV_REDUNDANCY_REMAINING, labels, redundancy.remaining);
        out.push(&f::VDEV_REDUNDANCY_DESIGNED, labels, redundancy.designed);
    }
}

fn vdev_space(name: &str, vdev: &Vdev, out: &mut SnapshotBuilder) {
    if let Some((size, used)) = vdev.space() {
        out.push(&f::VDEV_SIZE_BYTES, [name, &vdev.name], size);
        out.push(&f::VDEV_ALLOCATED_BYTES, [name, &vdev.name], used);
    }
}

/// A vdev and everything below it.
fn tree(name: &str, vdev: &Vdev, parent: &str, out: &mut SnapshotBuilder) {
    one(name, vdev, parent, out);
    vdev.children
        .iter()
        .for_each(|child| tree(name, child, &vdev.name, out));
}

fn one(name: &str, vdev: &Vdev, parent: &str, out: &mut SnapshotBuilder) {
    info(name, vdev, parent, out);
    if let Some(state) = vdev.state() {
        out.push_states(&f::VDEV_STATE, [name, &vdev.name, ""], state.word());
    }
    if let Some(reason) = vdev.aux() {
        out.push(&f::VDEV_AUX, [name, &vdev.name, reason.word()], 1_u64);
    }
    if let Some(stats) = &vdev.stats {
        counters(name, &vdev.name, stats, out);
    }
}

fn info(name: &str, vdev: &Vdev, parent: &str, out: &mut SnapshotBuilder) {
    let guid = vdev.guid.map(|guid| guid.to_string()).unwrap_or_default();
    let labels = [
        name,
        &vdev.name,
        &guid,
        vdev.kind.word(),
        vdev.class.word(),
        vdev.path.as_deref().unwrap_or_default(),
        vdev.phys_path.as_deref().unwrap_or_default(),
        parent,
        &if vdev.is_leaf() {
            disk(vdev)
        } else {
            String::new()
        },
    ];
    out.push(&f::VDEV_INFO, labels, 1_u64);
}

fn counters(name: &str, vdev: &str, stats: &VdevStats, out: &mut SnapshotBuilder) {
    let errors = [
        ("read", stats.read_errors),
        ("write", stats.write_errors),
        ("checksum", stats.checksum_errors),
        ("dio_verify", stats.dio_verify_errors),
        ("initialize", stats.initialize_errors),
        ("trim", stats.trim_errors),
    ];
    for (kind, count) in errors {
        out.push_some(&f::VDEV_ERRORS, [name, vdev, kind], count);
    }
    out.push_some(&f::VDEV_SLOW_IOS, [name, vdev], stats.slow_ios);
}

fn condition_samples(name: &str, conditions: &Conditions, out: &mut SnapshotBuilder) {
    for condition in Condition::ALL {
        out.push_some(
            &f::POOL_CONDITION,
            [name, condition.word()],
            conditions.get(*condition),
        );
    }
    out.push_some(&f::POOL_HEALTHY, [name], conditions.healthy());
}
