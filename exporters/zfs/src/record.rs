//! Records what the role reads: the kernel's files about each pool, its status, its free space, and
//! the serial numbers of the disks. No dataset is named.

use std::path::Path;

use gjallarhorn_service::recording::{Entry, Recording};
use gjallarhorn_service::{Failure, FailureKind, Timestamp, bounded, child};
use gjallarhorn_zfs::parse::model::Pool;
use gjallarhorn_zfs::parse::reply::Reply;
use gjallarhorn_zfs::parse::{config, properties};
use gjallarhorn_zfs::source::kernel::Kernel;
use gjallarhorn_zfs::source::machine::Machine;

use crate::arc;
use crate::config::Config;
use crate::disks;
use crate::exporter::CHILD_VERB;
use crate::polls::is_answering;

/// The largest file.
const LIMIT: usize = 4 * 1024 * 1024;
const KSTATS: &str = "proc/spl/kstat/zfs";
const FEATURES: &str = "sys/module/zfs/features.pool";
const FILES: [&str; 3] = [
    "sys/module/zfs/version",
    "sys/module/spl/parameters/spl_hostid",
    "etc/hostid",
];
/// `EACCES`.
const DENIED: i32 = 13;

/// Records the machine below `root`. `state` is the folder for the lock of the child process.
/// Blocks.
///
/// # Errors
/// `absent` if no module is loaded; the child process cannot be started.
pub fn record(
    config: &Config,
    root: &Path,
    state: &Path,
    recording: &Recording,
) -> Result<(), Failure> {
    let machine = Machine::new(root);
    let pools = machine.pools()?;
    recording.add(KSTATS, Entry::Folder);
    recording.add("dev/zfs", Entry::Folder);
    FILES
        .iter()
        .for_each(|path| recording.copy(root, path, LIMIT));
    arc::FILES
        .iter()
        .for_each(|(name, _)| recording.copy(root, &format!("{KSTATS}/{name}"), LIMIT));
    if let Some(features) = recording.value(machine.features()) {
        recording.add(FEATURES, Entry::Folder);
        features
            .iter()
            .for_each(|name| recording.file(format!("{FEATURES}/{name}"), ""));
    }
    for pool in &pools {
        ["state", "guid", "txgs"]
            .iter()
            .for_each(|name| recording.copy(root, &format!("{KSTATS}/{pool}/{name}"), LIMIT));
    }
    moment(&machine, recording);
    let mut kernel = Kernel::start(&child::arguments(CHILD_VERB, root, state)?)?;
    let reports: Vec<_> = pools
        .iter()
        .filter_map(|pool| ask(&mut kernel, &machine, pool, config, recording))
        .collect();
    disks::record(root, &reports, recording);
    Ok(())
}

/// Records the time to which the ages in `txgs` are counted.
fn moment(machine: &Machine, recording: &Recording) {
    if let Some(now) = recording.value(machine.moment(Timestamp::now())) {
        recording.file(
            "proc/uptime",
            format!("{:.9}\n", now.monotonic.as_secs_f64()),
        );
    }
    let stat = recording
        .value(bounded::read_text(&machine.root().join("proc/stat"), LIMIT))
        .unwrap_or_default();
    if let Some(line) = stat.lines().find(|line| line.starts_with("btime ")) {
        recording.file("proc/stat", format!("{line}\n"));
    }
}

/// Makes the same calls as a poll, and returns the status.
fn ask(
    kernel: &mut Kernel,
    machine: &Machine,
    pool: &str,
    config: &Config,
    recording: &Recording,
) -> Option<Pool> {
    let store = |call: &str,
                 Reply {
                     errno,
                     cookie,
                     packed,
                 }: &Reply| {
        let head = format!("errno={errno} cookie={cookie}\n");
        recording.file(
            format!("dev/zfs/{pool}.{call}"),
            [head.as_bytes(), packed].concat(),
        );
    };
    let status = kernel.pool_stats(pool, config.deadline.get());
    if status
        .as_ref()
        .is_err_and(|failure| failure.kind == FailureKind::Denied)
    {
        store(
            "pool_stats",
            &Reply {
                errno: DENIED,
                ..Reply::default()
            },
        );
    }
    let status = recording.value(status)?;
    store("pool_stats", &status);
    let report = config::reply(&status.packed).ok()?;
    // For any other pool this call could hang.
    if is_answering(machine, pool, &status, &report)
        && let Some(reply) = recording.value(kernel.root_dataset(pool, config.deadline.get()))
    {
        store(
            "objset_stats",
            &Reply {
                packed: properties::only_space(&reply.packed),
                ..reply
            },
        );
    }
    Some(report)
}
