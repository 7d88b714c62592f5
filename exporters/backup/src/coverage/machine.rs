//! This machine: its name and its file systems.

use std::path::Path;

use gjallarhorn_host::mounts::Mount;
use gjallarhorn_host::root::Root;

use super::disks::{Disks, Naming, Store, mount_of};
use crate::model::Storage;
use crate::stores::place::storage_at;

/// Reads this machine.
#[derive(Debug)]
pub(super) struct Machine {
    pub(super) root: Root,
    /// Its name.
    pub(super) host: String,
}

impl Machine {
    pub(super) fn new(root: &Path, host: Option<String>) -> Machine {
        let root = Root::new(root);
        // In a container the kernel says the name of the container.
        let files = if root.is_own() {
            ["proc/sys/kernel/hostname", "etc/hostname"]
        } else {
            ["etc/hostname", "proc/sys/kernel/hostname"]
        };
        let named = || {
            files
                .iter()
                .find_map(|file| root.text(file, 256).ok())
                .map(|name| name.trim().to_owned())
        };
        Machine {
            host: host.or_else(named).unwrap_or_default(),
            root,
        }
    }

    /// None are known in a container without the files of its host.
    pub(super) fn mounts(&self) -> Vec<Mount> {
        let mounts = self.root.mounts().unwrap_or_default();
        let is_container = mounts.iter().any(|mount| mount.point == "/etc/hostname");
        if is_container { Vec::new() } else { mounts }
    }

    /// A folder without links in its path, and the file system that it is on now.
    pub(super) fn folder(&self, path: &str) -> (String, Option<Mount>) {
        let path = self
            .root
            .end_of(path.trim_start_matches('/'))
            .unwrap_or_else(|_| path.to_owned());
        let mount = mount_of(&self.mounts(), &path).cloned();
        (path, mount)
    }

    /// Where backups are that were read a moment ago: a USB disk is mounted only then. `client` is
    /// the namespace of the pod that writes them.
    pub(super) fn store(&self, storage: &Storage, client: Option<&str>) -> Store {
        match storage {
            Storage::WithOriginal => Store::WithOriginal,
            Storage::Pool(pool) => Store::On(Disks::of_dataset(Some(&self.host), pool)),
            Storage::Folder(path) => Store::On(
                self.folder(path)
                    .1
                    .map(|mount| self.disks(Some(&mount)))
                    .unwrap_or_default(),
            ),
            Storage::Server(server) if storage_at(server) == Storage::Cloud => Store::Offsite,
            Storage::Server(server) => {
                Store::of_server(server, self.server(server).naming == Naming::Node, client)
            }
            Storage::Cloud => Store::Offsite,
            Storage::Unknown => Store::On(Disks::default()),
        }
    }
}
