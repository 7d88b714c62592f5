//! What a target stops answering together with: its server, or the disk or NAS that it is mounted
//! from.
//!
//! Targets take turns by this place. It is found without touching a mounted file system, which may
//! hang.

use std::path::{Component, Path, PathBuf};

use gjallarhorn_host::mounts::{self, Mount};
use gjallarhorn_service::bounded;

use crate::tools::SourceConfig;

/// The largest table of mounts.
const MOUNTS_LIMIT: usize = 4 * 1024 * 1024;
/// More symbolic links are not followed.
const MOST_LINKS: usize = 8;

/// The mounts below the root folder.
pub(crate) struct Places {
    root: PathBuf,
    mounts: Vec<Mount>,
}

impl Places {
    /// Reads the mounts of this process. Without them, the first folders of a path stand for its
    /// mount.
    pub(crate) fn read(root: &Path) -> Places {
        let table =
            bounded::read(Path::new("/proc/self/mountinfo"), MOUNTS_LIMIT).unwrap_or_default();
        Places::new(root, &table)
    }

    fn new(root: &Path, mountinfo: &[u8]) -> Places {
        let is_below = |mount: &Mount| {
            Path::new(&mount.point).starts_with(root) && Path::new(&mount.point) != root
        };
        Places {
            root: root.to_owned(),
            mounts: mounts::parse(mountinfo)
                .into_iter()
                .filter(is_below)
                .collect(),
        }
    }

    /// The place of a target, in words.
    pub(crate) fn of(&self, source: &SourceConfig) -> String {
        match source.kubeconfig() {
            Some(kubeconfig) => format!("the cluster of {kubeconfig}"),
            None if source.is_of_cluster() => "the cluster".to_owned(),
            None => self.of_location(source.kind(), &source.location()),
        }
    }

    fn of_location(&self, kind: &str, location: &str) -> String {
        match (location.strip_prefix('/'), location.split_once("://")) {
            (Some(path), _) => self.of_path(self.root.join(path)),
            (None, Some((_, url))) => url
                .split('/')
                .next()
                .unwrap_or(url)
                .rsplit('@')
                .next()
                .unwrap_or(url)
                .to_owned(),
            // One child process or folder answers for all of them.
            (None, None) => format!("the kind `{kind}`"),
        }
    }

    fn of_path(&self, mut path: PathBuf) -> String {
        for _ in 0..MOST_LINKS {
            let Some(followed) = self.follow_link(&path) else {
                break;
            };
            path = followed;
        }
        let mounts = self
            .mounts
            .iter()
            .filter(|mount| path.starts_with(&mount.point));
        match mounts.max_by_key(|mount| mount.point.len()) {
            Some(mount) => device(mount),
            // Something may be mounted later, as at `/mnt/nas`.
            None => {
                let folders = path
                    .strip_prefix(&self.root)
                    .unwrap_or(&path)
                    .iter()
                    .take(2);
                Path::new("/")
                    .join(folders.collect::<PathBuf>())
                    .display()
                    .to_string()
            }
        }
    }

    /// The path with its first link replaced; `None` if there is none before a mount point.
    fn follow_link(&self, path: &Path) -> Option<PathBuf> {
        let (mut folder, mut rest) = (
            self.root.clone(),
            path.strip_prefix(&self.root).ok()?.iter(),
        );
        loop {
            let next = folder.join(rest.next()?);
            if self
                .mounts
                .iter()
                .any(|mount| Path::new(&mount.point) == next)
            {
                return None;
            }
            if let Ok(link) = next.read_link() {
                link.components().for_each(|part| match part {
                    Component::ParentDir => drop(folder.pop()),
                    part => folder.push(part),
                });
                return Some(folder.join(rest.as_path()));
            }
            folder = next;
        }
    }
}

/// The server of `nas:/export`, `user@nas:/folder` and `//nas/share`, the pool of a dataset,
/// otherwise the device.
fn device(
    Mount {
        kind,
        source,
        point,
        ..
    }: &Mount,
) -> String {
    let server = match source.strip_prefix("//") {
        Some(share) => share.split('/').next(),
        None => source.rsplit_once(':').map(|(server, _)| server),
    };
    match server.and_then(|server| server.rsplit('@').next()) {
        _ if kind == "zfs" => format!("the pool {}", source.split('/').next().unwrap_or(source)),
        Some(server) => server.to_owned(),
        None if source.starts_with('/') => source.clone(),
        // Such as `autofs` before the mount, whose source says nothing.
        None => point.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn targets_on_one_server_disk_or_pool_have_one_place() {
        let folder = tempfile::tempdir().unwrap();
        let mounts = [
            ("", "ext4 /dev/sda2"),
            ("/mnt/a", "autofs systemd-1"),
            ("/mnt/a", "nfs4 nas:/export/a"),
            ("/mnt/b", "cifs //nas/b"),
            ("/mnt/b/c", "fuse.sshfs me@cloud:backups"),
            ("/mnt/auto", "autofs systemd-1"),
            ("/tank/dumps", "zfs tank/dumps:old"),
            ("/media/usb\\040disk", "ext4 /dev/sdb1"),
        ];
        let root = folder.path().display();
        let table = mounts
            .map(|(point, from)| format!("1 1 0:1 / {root}{point} rw shared:1 - {from} rw\n"))
            .concat();
        std::fs::create_dir(folder.path().join("srv")).unwrap();
        for (link, to) in [("srv/link", "../mnt/a"), ("srv/loop", "loop")] {
            std::os::unix::fs::symlink(to, folder.path().join(link)).unwrap();
        }
        let places = Places::new(folder.path(), table.as_bytes());
        for (location, place) in [
            ("/mnt/a/photos", "nas"),
            ("/mnt/b/dumps/*.sql", "nas"),
            ("/srv/link/photos", "nas"),
            ("/mnt/b/c/restic", "cloud"),
            ("/mnt/auto/x", &format!("{root}/mnt/auto")),
            ("/tank/dumps", "the pool tank"),
            ("/media/usb disk/restic", "/dev/sdb1"),
            ("/mnt/ab/later/restic", "/mnt/ab"),
            ("/srv/loop/x", "/srv/loop"),
            ("rest:http://me@nas:8000/photos/", "nas:8000"),
            ("s3:https://s3.example.org/bucket/a@b", "s3.example.org"),
            ("tank/photos", "the kind `zfs`"),
        ] {
            assert_eq!(places.of_location("zfs", location), place, "{location}");
        }
    }
}
