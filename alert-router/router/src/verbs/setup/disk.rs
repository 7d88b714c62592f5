//! Reads and replaces files. A file is always whole, also after a kill or a power cut.

use std::fs;
use std::io::{self, ErrorKind};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use gjallarhorn_service::bounded;
use gjallarhorn_service::whole_file::{self, Access};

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

    fn access(self) -> Access {
        Access::Exactly { owner: self.owner, group: self.group, mode: self.mode }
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
    whole_file::create_public_folders(folder).with_context(|| format!("create {}", folder.display()))?;
    whole_file::replace(path, text, rights.access()).with_context(|| format!("write {}", path.display()))
}

/// Writes the next text of a file beside it, under a name that no pattern such as `*.yaml` matches.
pub(super) fn write_draft(path: &Path, text: &str, rights: Rights) -> io::Result<PathBuf> {
    whole_file::write_for_check(path, text, rights.access())
}

/// Deletes what a killed run may have left beside a file.
pub(super) fn remove_drafts(path: &Path) {
    for path in fs::canonicalize(path).into_iter().chain([path.to_owned()]) {
        whole_file::remove_drafts(&path);
    }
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
