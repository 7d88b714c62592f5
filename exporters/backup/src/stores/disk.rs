//! Which file system a folder is on, so that disks which take turns can be told apart.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use nix::sys::statvfs::statvfs;

use crate::model::Disk;

/// The disk of a folder. ext4, btrfs and ZFS have a number of their own. Others give that of their
/// device, or 0.
pub(crate) fn of_folder(folder: &Path) -> Option<Disk> {
    let folder = fs::canonicalize(folder).ok()?;
    let device = |folder: &Path| fs::metadata(folder).ok().map(|metadata| metadata.dev());
    let own = device(&folder)?;

    let on_it = |above: &&Path| device(above) == Some(own);
    let mount_point = folder.ancestors().take_while(on_it).last()?;
    Some(Disk {
        id: statvfs(&folder).ok()?.filesystem_id(),
        depth: mount_point.ancestors().count() - 1,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folders_have_the_disk_of_their_mount_point() {
        let folder = tempfile::tempdir_in("/dev/shm").unwrap();
        let disk = of_folder(folder.path()).unwrap();
        assert_eq!(Some(disk), of_folder("/dev/shm".as_ref()));
        assert_eq!((disk.depth, of_folder("/".as_ref()).unwrap().depth), (2, 0));
        assert_eq!(of_folder(&folder.path().join("missing")), None);
    }
}
