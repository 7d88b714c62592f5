//! The space of local file systems, and whether they have become read-only or are gone. The rules,
//! the wall and the dashboards watch every file system that has samples here.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_host::mounts::{self, Entry};
use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::{Failure, FailureKind};
use nix::errno::Errno;
use nix::sys::stat::makedev;
use nix::sys::statfs::{BTRFS_SUPER_MAGIC, statfs};
use nix::sys::statvfs::{Statvfs, statvfs};

use super::families::{
    AVAILABLE, BECAME_READ_ONLY, BROKEN, INODES, INODES_FREE, MOUNTED, ROOT, SIZE,
};
use super::{SERIES_LIMIT, parse};
use crate::parse::fstab;

/// A node of Kubernetes has thousands of mounts.
const LIMIT_BYTES: usize = 8 << 20;
/// Where the chart's pod has all directories of the host, below the few that the other roles read.
const ALL_OF_HOST: &str = "rootfs";

/// Each part has a poll of its own, so that a USB disk that hangs does not hide a full system disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Part {
    System,
    Others,
}

impl Part {
    pub(super) fn source(self) -> &'static str {
        match self {
            Part::System => "system_disk",
            Part::Others => "other_disks",
        }
    }
}

#[derive(Clone, Default)]
pub(super) struct Filesystems {
    /// The type of `/`, in the part of the system.
    root_type: Option<String>,
    pub(super) all: Vec<Filesystem>,
    /// The mount points that fstab asks for, and whether each is mounted.
    pub(super) asked_for: BTreeMap<String, bool>,
}

#[derive(Clone)]
pub(super) struct Filesystem {
    pub(super) entry: Entry,
    pub(super) found: Found,
    /// `None` if it is read-only, and nothing shows whether that is intended.
    pub(super) became_read_only: Option<bool>,
}

/// What came of measuring a file system.
#[derive(Clone, Copy)]
pub(super) enum Found {
    Space(Space),
    /// It cannot fill up, and an image is full by design.
    MeantReadOnly,
    /// It gives I/O errors, or its device is gone.
    Broken,
    /// This process cannot see or measure it.
    Unknown,
}

#[derive(Clone, Copy)]
pub(super) struct Space {
    pub(super) size: u64,
    pub(super) available: u64,
    inodes: u64,
    free_inodes: u64,
}

/// Reads one part of the file systems. Also returns the failure of one that could not be measured.
pub(super) fn read(
    root: &Root,
    part: Part,
    before: &Filesystems,
) -> Result<(Filesystems, Option<Failure>), Failure> {
    let mounts = mounts::entries(&root.read(root.mountinfo(), LIMIT_BYTES)?);
    let fstab = root.read("etc/fstab", LIMIT_BYTES).unwrap_or_default();
    let (mut found, mut failure) = (Filesystems::default(), None);
    if part == Part::System {
        found.root_type = mounts
            .iter()
            .rfind(|entry| entry.mount.point == "/")
            .map(|entry| entry.mount.kind.clone());
        // With a sample that is always there, the rules can tell a shorter list from a missing one.
        found.asked_for.insert("/".to_owned(), true);
    }
    let is_of_part = |point: &str| parse::is_of_system(point) == (part == Part::System);
    for (point, kind) in fstab::permanent_mounts(&fstab) {
        if is_of_part(&point) && parse::is_on_disk(&kind) && !parse::is_hidden(&point, &mounts) {
            let is_mounted = is_mounted(root, &point, &mounts);
            found.asked_for.insert(point, is_mounted);
        }
    }
    for entry in parse::local(&mounts) {
        if !is_of_part(&entry.mount.point) {
            continue;
        }
        let became_read_only = became_read_only(entry, &fstab, before);
        let is_meant_read_only = entry.has_option("ro") && became_read_only != Some(true);
        // The space of `/` shows that the role can measure at all.
        let measured = if is_meant_read_only && entry.mount.point != "/" {
            Ok(Found::MeantReadOnly)
        } else {
            measure(root, entry)
        };
        found.all.push(Filesystem {
            entry: entry.clone(),
            found: *measured.as_ref().unwrap_or(&Found::Unknown),
            became_read_only,
        });
        failure = measured.err().or(failure);
    }
    Ok((found, failure))
}

/// Whether something is mounted at a mount point of fstab, which may be a link.
fn is_mounted(root: &Root, point: &str, mounts: &[Entry]) -> bool {
    let is_listed = |point: &str| mounts.iter().any(|entry| entry.mount.point == point);
    let leads_there = |root: &Root| {
        let end = root.end_of(point.trim_start_matches('/'));
        end.is_ok_and(|end| is_listed(&end))
    };
    is_listed(point)
        || leads_there(root)
        || leads_there(&Root::new(&root.place(Path::new(ALL_OF_HOST))))
}

fn measure(root: &Root, entry: &Entry) -> Result<Found, Failure> {
    let point = Path::new(entry.mount.point.trim_start_matches('/'));
    let mut paths = vec![point.to_owned(), Path::new(ALL_OF_HOST).join(point)];
    // A pod without all directories of the host still has its /etc.
    if entry.mount.point == "/" {
        paths.push("etc".into());
    }
    for place in paths.iter().map(|path| root.place(path)) {
        match space_at(&place, entry) {
            // Most file systems answer from memory after their disk has dropped off.
            Ok(Some(_)) if has_lost_device(root, entry) => return Ok(Found::Broken),
            Ok(Some(space)) => return Ok(Found::Space(space)),
            Ok(None) => {}
            Err(error) if error.raw_os_error() == Some(Errno::EIO as i32) => {
                return Ok(Found::Broken);
            }
            Err(error) => {
                let failure = Failure::io("measure", &place, error);
                if !matches!(failure.kind, FailureKind::Absent | FailureKind::Denied) {
                    return Err(failure);
                }
            }
        }
    }
    Ok(Found::Unknown)
}

/// Whether the kernel lists block devices, and not that of this file system.
fn has_lost_device(root: &Root, entry: &Entry) -> bool {
    let (major, minor) = entry.device;
    let devices = root.place(Path::new("sys/dev/block"));
    let own = fs::symlink_metadata(devices.join(format!("{major}:{minor}")));
    // Btrfs and overlays have the major number 0, which no device has.
    major != 0
        && own.is_err_and(|error| error.kind() == io::ErrorKind::NotFound)
        && fs::read_dir(devices).is_ok_and(|mut others| others.next().is_some())
}

/// `None` if the place is on another file system, as in a container or below a later mount.
fn space_at(place: &Path, entry: &Entry) -> io::Result<Option<Space>> {
    let is_there = match entry.mount.kind.as_str() {
        // Each subvolume has a device number of its own.
        "btrfs" => statfs(place)?.filesystem_type() == BTRFS_SUPER_MAGIC,
        _ => fs::metadata(place)?.dev() == makedev(entry.device.0.into(), entry.device.1.into()),
    };
    Ok(if is_there {
        Some(statvfs(place)?.into())
    } else {
        None
    })
}

impl From<Statvfs> for Space {
    fn from(counts: Statvfs) -> Space {
        Space {
            size: counts.blocks().saturating_mul(counts.fragment_size()),
            available: counts
                .blocks_available()
                .saturating_mul(counts.fragment_size()),
            inodes: counts.files(),
            free_inodes: counts.files_free(),
        }
    }
}

fn became_read_only(entry: &Entry, fstab: &[u8], before: &Filesystems) -> Option<bool> {
    // Since Linux 6.15, ext4 shows in these options that it has stopped writing.
    if entry.has_option("emergency_ro") || entry.has_option("shutdown") {
        return Some(true);
    }
    if !entry.has_option("ro") {
        return Some(false);
    }
    if let Some(is_writable) = fstab::is_writable(fstab, &entry.mount.point) {
        return Some(is_writable);
    }
    let earlier = before
        .all
        .iter()
        .find(|earlier| earlier.entry.mount == entry.mount)?;
    if earlier.entry.has_option("ro") {
        earlier.became_read_only
    } else {
        Some(true)
    }
}

impl Filesystems {
    pub(super) fn samples(&self) -> Snapshot {
        let mut samples = Snapshot::builder(SERIES_LIMIT);
        if let Some(kind) = &self.root_type {
            samples.push(&ROOT, [kind], true);
        }
        for (point, is_mounted) in &self.asked_for {
            samples.push(&MOUNTED, [point], *is_mounted);
        }
        for Filesystem {
            entry: Entry { mount, .. },
            found,
            became_read_only,
        } in &self.all
        {
            let labels = [mount.source.as_str(), &mount.kind, &mount.point];
            samples.push_some(&BECAME_READ_ONLY, labels, *became_read_only);
            if matches!(found, Found::Broken) {
                samples.push(&BROKEN, [&mount.point], true);
            }
            let Found::Space(space) = found else { continue };
            samples.push(&SIZE, labels, space.size);
            samples.push(&AVAILABLE, labels, space.available);
            if space.inodes > 0 {
                samples.push(&INODES, labels, space.inodes);
                samples.push(&INODES_FREE, labels, space.free_inodes);
            }
        }
        samples.finish()
    }
}
