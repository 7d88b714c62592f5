//! Tells a disk that is not mounted from one whose backups were deleted.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

/// So many entries of a folder are looked at.
const MOST_ENTRIES: usize = 32;

/// Where the backups of a target were seen.
#[derive(Default)]
pub(super) struct Mount {
    /// The number of the file system.
    device: Option<u64>,
}

impl Mount {
    /// Whether a folder has no backups because its disk is away. `has_no_file`: there are only
    /// empty folders below it.
    pub(super) fn is_away(&mut self, folder: &Path, has_backups: bool, has_no_file: bool) -> bool {
        let device = |folder: &Path| fs::metadata(folder).ok().map(|metadata| metadata.dev());
        let own = device(folder);
        if has_backups {
            self.device = own;
            return false;
        }
        // A job that runs without its disk leaves a log or an empty folder in the mount point.
        if self.device.is_some() && self.device != own {
            return true;
        }
        let is_mounted = self.device.is_some() && own != device(&folder.join(".."));
        !is_mounted && !folder.join("lost+found").exists() && (has_no_file || is_bare(folder))
    }
}

/// Whether a folder has nothing but hidden files, with which people mark a mount point.
fn is_bare(folder: &Path) -> bool {
    let is_hidden = |entry: fs::DirEntry| entry.file_name().as_encoded_bytes().starts_with(b".");
    fs::read_dir(folder).is_ok_and(|entries| {
        entries
            .take(MOST_ENTRIES)
            .all(|entry| entry.is_ok_and(is_hidden))
    })
}
