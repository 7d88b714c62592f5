//! What each disk reads and writes, from `/sys/block` (Documentation/block/stat.rst of the kernel).
//! The kernel has these counts in memory, so no disk wakes up.

use std::path::Path;
use std::time::Duration;

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::Failure;

use super::families::{BUSY, READ, WRITTEN};
use super::{SERIES_LIMIT, attribute, parse};

const DIRECTORY: &str = "sys/block";

pub(super) struct Disk {
    pub(super) name: String,
    /// In bytes.
    pub(super) read: u64,
    pub(super) written: u64,
    busy_seconds: f64,
}

pub(super) fn read(root: &Root) -> Result<Vec<Disk>, Failure> {
    let names = root.list(DIRECTORY)?.into_iter();
    Ok(names.filter_map(|name| disk(root, name)).collect())
}

/// `None` for a loop device, a zvol, RAID and LVM, whose requests a disk counts too, and for a disk
/// that was just unplugged.
fn disk(root: &Root, name: String) -> Option<Disk> {
    let directory = root.place(&Path::new(DIRECTORY).join(&name));
    // Each path to an NVMe disk is listed too, as a hidden one.
    let is_hidden = attribute(&directory, "hidden").is_some_and(|hidden| hidden == "1");
    if is_hidden || !directory.join("device").exists() {
        return None;
    }
    let [read, written, busy] = parse::disk_counts(&attribute(&directory, "stat")?)?;
    Some(Disk {
        name,
        read,
        written,
        busy_seconds: Duration::from_millis(busy).as_secs_f64(),
    })
}

pub(super) fn samples(disks: &[Disk]) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    for disk in disks {
        samples.push(&READ, [&disk.name], disk.read);
        samples.push(&WRITTEN, [&disk.name], disk.written);
        samples.push(&BUSY, [&disk.name], disk.busy_seconds);
    }
    samples.finish()
}
