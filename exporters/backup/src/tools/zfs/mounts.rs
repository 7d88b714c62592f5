//! Where datasets are mounted on the host.
//!
//! A service does not see all mounts: systemd takes away those below `/home`, and a container has
//! few. For these, the kernel still says that a dataset is mounted, and its property or
//! `/etc/fstab` says where.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use gjallarhorn_service::bounded;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::machine::Machine;

use super::parse::zfs_mounts;
use super::tree::{self, Tree};

/// Enough for the list of mounts of a host with many containers (bytes).
const LIMIT: usize = 4 * 1024 * 1024;

/// The mount points of datasets.
#[derive(Debug, Default)]
pub(crate) struct Mounts {
    /// Of each dataset that is mounted.
    points: BTreeMap<String, String>,
    /// The folders that only lead to mount points, by the mount point of the file system that they
    /// are in.
    folders: BTreeMap<String, BTreeSet<String>>,
}

impl Mounts {
    /// Those of the datasets in `tree`, and of all others that can be seen.
    pub(crate) fn read(machine: &Machine, tree: &Tree) -> Mounts {
        let mut points = BTreeMap::new();
        for (name, point) in visible(machine.root()) {
            let is_usual = tree
                .get(&name)
                .and_then(|one| one.mount_point_of(&name))
                .as_ref()
                == Some(&point);
            if is_usual || !points.contains_key(&name) {
                points.insert(name, point);
            }
        }
        let fstab = bounded::read(&machine.root().join("etc/fstab"), LIMIT).unwrap_or_default();
        let fstab: BTreeMap<String, String> = zfs_mounts::in_fstab(&fstab).collect();
        // The folder of a dataset stays when it is not mounted, and is sent with its parent.
        let mut unmounted = Vec::new();
        for (name, properties) in tree {
            let point = properties
                .mount_point_of(name)
                .filter(|point| point.starts_with('/'));
            match point
                .or_else(|| fstab.get(name).cloned())
                .filter(|_| !points.contains_key(name))
            {
                Some(point) if is_mounted(machine, name, properties) == Some(true) => {
                    points.insert(name.clone(), point);
                }
                Some(point) if !properties.is_left_unmounted => unmounted.push(point),
                _ => {}
            }
        }
        let folders = folders(&points.values().chain(&unmounted).map(Path::new).collect());
        Mounts { points, folders }
    }

    /// Where a dataset is mounted.
    pub(crate) fn point(&self, dataset: &str) -> Option<&str> {
        self.points.get(dataset).map(String::as_str)
    }

    /// The number of folders in a dataset that only lead to the mount points of others.
    pub(crate) fn folders_in(&self, dataset: &str, properties: &Properties) -> u64 {
        let point = self
            .points
            .get(dataset)
            .cloned()
            .or_else(|| properties.mount_point_of(dataset));
        point
            .and_then(|point| self.folders.get(&point))
            .map_or(0, |folders| folders.len() as u64)
    }
}

/// Whether a file system is mounted anywhere; `None` if that is not known.
pub(crate) fn is_mounted(machine: &Machine, name: &str, properties: &Properties) -> Option<bool> {
    machine.is_mounted(
        tree::pool(name),
        properties.objset.filter(|_| !properties.is_volume)?,
    )
}

/// The mounts of the host's first process, or else those that this process sees below the root.
fn visible(root: &Path) -> Vec<(String, String)> {
    let read =
        |process: &str| bounded::read(&root.join("proc").join(process).join("mountinfo"), LIMIT);
    if let Ok(text) = read("1") {
        return zfs_mounts::mounted(&text).collect();
    }
    let below = |(name, point): (String, String)| {
        Some((
            name,
            Path::new("/")
                .join(Path::new(&point).strip_prefix(root).ok()?)
                .display()
                .to_string(),
        ))
    };
    zfs_mounts::mounted(&read("self").unwrap_or_default())
        .filter_map(below)
        .collect()
}

/// For each of these mount points, the folders from it to the next ones.
fn folders(points: &BTreeSet<&Path>) -> BTreeMap<String, BTreeSet<String>> {
    let text = |path: &Path| path.display().to_string();
    let mut folders = BTreeMap::<String, BTreeSet<String>>::new();
    for point in points {
        if let Some(above) = point
            .ancestors()
            .skip(1)
            .find(|above| points.contains(above))
        {
            let between = point.ancestors().take_while(|folder| *folder != above);
            folders
                .entry(text(above))
                .or_default()
                .extend(between.map(text));
        }
    }
    folders
}
