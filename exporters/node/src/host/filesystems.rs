//! The space of local file systems, and whether they have become read-only.

use std::fs;
use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_host::mounts::{self, Entry};
use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::{Failure, FailureKind};
use nix::sys::stat::makedev;
use nix::sys::statfs::{BTRFS_SUPER_MAGIC, statfs};
use nix::sys::statvfs::{Statvfs, statvfs};

use super::families::{AVAILABLE, BECAME_READ_ONLY, INODES, INODES_FREE, ROOT, SIZE};
use super::{SERIES_LIMIT, parse};
use crate::parse::fstab;

/// A node of Kubernetes has thousands of mounts.
const LIMIT_BYTES: usize = 8 << 20;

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
}

#[derive(Clone)]
pub(super) struct Filesystem {
    pub(super) entry: Entry,
    /// `None` if this process cannot see or measure it.
    pub(super) space: Option<Space>,
    /// `None` if it is read-only, and nothing shows whether that is intended.
    pub(super) became_read_only: Option<bool>,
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
    }
    for entry in parse::local(&mounts) {
        if parse::is_of_system(&entry.mount.point) != (part == Part::System) {
            continue;
        }
        let space = match measure(root, entry) {
            Ok(space) => space,
            Err(error) if matches!(error.kind, FailureKind::Absent | FailureKind::Denied) => None,
            Err(error) => {
                failure = Some(error);
                None
            }
        };
        let became_read_only = became_read_only(entry, &fstab, before);
        found.all.push(Filesystem {
            entry: entry.clone(),
            space,
            became_read_only,
        });
    }
    Ok((found, failure))
}

/// `None` if the mount point leads to another file system, as in a container or below a later
/// mount.
fn measure(root: &Root, entry: &Entry) -> Result<Option<Space>, Failure> {
    let measure_at = |path: &str| {
        let place = root.place(Path::new(path));
        space_at(&place, entry).map_err(|error| Failure::io("measure", &place, error))
    };
    match measure_at(entry.mount.point.trim_start_matches('/'))? {
        // A pod has the host's /etc, and not its root directory.
        None if entry.mount.point == "/" => measure_at("etc"),
        space => Ok(space),
    }
}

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
        for Filesystem {
            entry: Entry { mount, .. },
            space,
            became_read_only,
        } in &self.all
        {
            let labels = [mount.source.as_str(), &mount.kind, &mount.point];
            samples.push_some(&BECAME_READ_ONLY, labels, *became_read_only);
            let Some(space) = space else { continue };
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
