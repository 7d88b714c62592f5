//! Parsers for the files of `/proc` (proc(5)) and `/sys`, and the choice of mounts. Pure functions.

use std::collections::BTreeMap;
use std::path::Path;

use gjallarhorn_host::mounts::Entry;

/// File systems on local disks. ZFS has its own role, and a suspended pool would block the call.
const ON_DISK: [&str; 9] = [
    "ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "vfat", "exfat", "ntfs3",
];
/// A path to a mount point leads through these without any input or output.
const PASSABLE: [&str; 5] = ["zfs", "tmpfs", "overlay", "rootfs", "squashfs"];

/// Word number `column` of the line that begins with the word `name`.
pub(super) fn field(text: &str, name: &str, column: usize) -> Option<u64> {
    let line = text
        .lines()
        .find(|line| line.split_ascii_whitespace().next() == Some(name))?;
    line.split_ascii_whitespace().nth(column)?.parse().ok()
}

/// Word number `column` of `loadavg` or `uptime`. It is finite and not negative.
#[must_use]
pub fn decimal(text: &str, column: usize) -> Option<f64> {
    text.split_ascii_whitespace()
        .nth(column)?
        .parse()
        .ok()
        .filter(|value: &f64| value.is_finite() && *value >= 0.0)
}

/// The total and the available bytes of `meminfo`.
#[must_use]
pub fn memory(text: &str) -> Option<(u64, u64)> {
    let bytes = |name| field(text, name, 1)?.checked_mul(1024);
    bytes("MemTotal:").zip(bytes("MemAvailable:"))
}

/// The bytes of the ARC that ZFS gives back when programs need them, from `arcstats`.
#[must_use]
pub fn spare_arc(text: &str) -> Option<u64> {
    Some(field(text, "size", 2)?.saturating_sub(field(text, "c_min", 2)?))
}

/// How many CPUs a list such as `0-3,8` has.
#[must_use]
pub fn cpus(text: &str) -> Option<u64> {
    let count = |range: &str| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        Some(u64::from(last.parse::<u16>().ok()?.checked_sub(first.parse().ok()?)?) + 1)
    };
    text.trim().split(',').map(count).sum()
}

/// The time of all CPUs in the first line of `stat`, in hundredths of a second: in programs, in the
/// kernel, idle, idle while a disk works, and taken by a hypervisor.
#[must_use]
pub fn cpu_ticks(text: &str) -> Option<[u64; 5]> {
    let sum = |columns: &[usize]| {
        columns.iter().try_fold(0_u64, |sum, column| {
            sum.checked_add(field(text, "cpu", *column)?)
        })
    };
    // The time of guests, in the columns 9 and 10, is also in 1 and 2.
    Some([
        sum(&[1, 2])?,
        sum(&[3, 6, 7])?,
        sum(&[4])?,
        sum(&[5])?,
        sum(&[8])?,
    ])
}

/// The bytes read, the bytes written and the busy milliseconds in `stat` of a block device
/// (Documentation/block/stat.rst of the kernel).
#[must_use]
pub fn disk_counts(text: &str) -> Option<[u64; 3]> {
    let count = |column| text.split_ascii_whitespace().nth(column)?.parse().ok();
    // These sectors have 512 bytes on every disk.
    let bytes = |column| u64::checked_mul(count(column)?, 512);
    Some([bytes(2)?, bytes(6)?, count(9)?])
}

/// The mount points that HostDiskFull watches.
pub(super) fn is_of_system(point: &str) -> bool {
    point == "/" || Path::new(point).starts_with("/var")
}

/// One mount of each local file system that can be asked without waiting for a server.
#[must_use]
pub fn local(mounts: &[Entry]) -> Vec<&Entry> {
    let obstacles: Vec<&Entry> = mounts.iter().filter(|entry| !is_passable(entry)).collect();
    let mut candidates: Vec<&Entry> = mounts.iter().filter(|entry| is_wanted(entry)).collect();
    // A disk of which a directory is mounted below /var belongs to the system.
    candidates.sort_by_key(|entry| (!is_of_system(&entry.mount.point), entry.mount.point.len()));
    let mut chosen = BTreeMap::new();
    for entry in candidates {
        let is_in_the_way =
            |obstacle: &&Entry| Path::new(&entry.mount.point).starts_with(&obstacle.mount.point);
        if !chosen.contains_key(&entry.device) && !obstacles.iter().any(is_in_the_way) {
            chosen.insert(entry.device, entry);
        }
    }
    chosen.into_values().collect()
}

/// Whether a line of fstab with this type is about a local disk.
pub(super) fn is_on_disk(kind: &str) -> bool {
    ON_DISK.contains(&kind) || ["auto", "ntfs", "ntfs-3g"].contains(&kind)
}

/// Whether the sandbox of this process hides a directory, with what is mounted there.
pub(super) fn is_hidden(point: &str, mounts: &[Entry]) -> bool {
    mounts.iter().any(|Entry { mount, .. }| {
        mount.root.contains("/inaccessible/") && Path::new(point).starts_with(&mount.point)
    })
}

fn is_wanted(Entry { mount, .. }: &Entry) -> bool {
    // The volumes of Kubernetes have VolumeFull, and change with each pod.
    if mount.point.contains("/kubelet/") {
        return false;
    }
    ON_DISK.contains(&mount.kind.as_str()) || (mount.point == "/" && mount.kind == "overlay")
}

fn is_passable(entry: &Entry) -> bool {
    match entry.mount.kind.as_str() {
        // Each call would restart the time after which an idle disk is unmounted.
        "autofs" => entry.has_option("timeout=0"),
        kind => ON_DISK.contains(&kind) || PASSABLE.contains(&kind),
    }
}
