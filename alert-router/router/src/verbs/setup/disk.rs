//! Reads and replaces files. A file is always whole, also after a kill or a power cut.

use std::fs::{self, OpenOptions, Permissions};
use std::io::{self, ErrorKind, Write as _};
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _, PermissionsExt as _, fchown};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use gjallarhorn_service::bounded;

/// The largest file.
const LIMIT_BYTES: usize = 16 << 20;

/// Owner, group and mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Rights {
    owner: u32,
    group: u32,
    mode: u32,
}

impl Rights {
    /// Root writes, everybody reads.
    pub(super) const PUBLIC: Rights = Rights { owner: 0, group: 0, mode: 0o644 };
    /// Only root reads.
    pub(super) const ROOT: Rights = Rights { owner: 0, group: 0, mode: 0o600 };

    /// Root writes, the group reads.
    pub(super) fn private(group: u32) -> Rights {
        Rights { owner: 0, group, mode: 0o640 }
    }

    /// `None` if there is no such file.
    pub(super) fn of(path: &Path) -> Option<Rights> {
        fs::metadata(path).ok().map(|file| Rights { owner: file.uid(), group: file.gid(), mode: file.mode() & 0o777 })
    }
}

/// The text of a file, if there is one.
pub(super) fn read(path: &Path) -> Result<Option<String>> {
    let exists = path.try_exists().with_context(|| format!("read {}", path.display()))?;
    Ok(if exists { Some(bounded::read_text(path, LIMIT_BYTES)?) } else { None })
}

/// Replaces a file, or the one that it links to, for instance in a folder under version control.
pub(super) fn replace(path: &Path, text: &str, rights: Rights) -> Result<()> {
    let path = &fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    let folder = path.parent().context("a file has a folder")?;
    for missing in missing_folders(path) {
        // Whatever the umask is.
        let made = fs::create_dir(&missing).and_then(|()| fs::set_permissions(&missing, Permissions::from_mode(0o755)));
        made.with_context(|| format!("create {}", missing.display()))?;
    }
    let written = write_draft(path, text, rights).and_then(|new| fs::rename(new, path));
    // The next file may name this one, so it must not get to the disk sooner.
    let synced = written.and_then(|()| OpenOptions::new().read(true).open(folder)?.sync_all());
    synced.inspect_err(|_| remove_drafts(path)).with_context(|| format!("write {}", path.display()))
}

/// Writes the next text of a file beside it, under a name that no pattern such as `*.yaml` matches.
pub(super) fn write_draft(path: &Path, text: &str, rights: Rights) -> io::Result<PathBuf> {
    let new = draft(path);
    let _ = fs::remove_file(&new);
    let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&new)?;
    fchown(&file, Some(rights.owner), Some(rights.group))?;
    file.set_permissions(Permissions::from_mode(rights.mode))?;
    file.write_all(text.as_bytes())?;
    file.sync_all()?;
    Ok(new)
}

/// Deletes what a killed run may have left beside a file.
pub(super) fn remove_drafts(path: &Path) {
    for path in fs::canonicalize(path).into_iter().chain([path.to_owned()]) {
        let _ = fs::remove_file(draft(&path));
    }
}

fn draft(path: &Path) -> PathBuf {
    path.with_added_extension("gjallarhorn-new")
}

/// The folders that a file needs and that do not exist, the outermost first.
pub(super) fn missing_folders(path: &Path) -> Vec<PathBuf> {
    let missing = path.ancestors().skip(1).take_while(|folder| !folder.as_os_str().is_empty() && !folder.exists());
    let mut folders: Vec<PathBuf> = missing.map(Path::to_owned).collect();
    folders.reverse();
    folders
}

/// Deletes a file, if there is one.
pub(super) fn remove(path: &Path) -> Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            Err(error).with_context(|| format!("delete {}", path.display()))
        }
        _ => Ok(()),
    }
}
