//! Reads and replaces files. A file is always whole, also after a kill or a power cut.

use std::fs;
use std::io::ErrorKind;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use gjallarhorn_service::bounded;
use gjallarhorn_service::whole_file::{self, Access};

/// The largest file.
const LIMIT_BYTES: usize = 16 << 20;

/// Root writes, everybody reads.
pub const PUBLIC: Access = Access::Exactly {
    owner: 0,
    group: 0,
    mode: 0o644,
};

/// Root writes, the group reads.
pub fn private(group: u32) -> Access {
    Access::Exactly {
        owner: 0,
        group,
        mode: 0o640,
    }
}

/// Owner, group and mode; `None` if there is no such file.
pub fn rights(path: &Path) -> Option<Access> {
    let file = fs::metadata(path).ok()?;
    Some(Access::Exactly {
        owner: file.uid(),
        group: file.gid(),
        mode: file.mode() & 0o777,
    })
}

/// The text of a file, if there is one.
pub fn read(path: &Path) -> Result<Option<String>> {
    let exists = path
        .try_exists()
        .with_context(|| format!("read {}", path.display()))?;
    Ok(if exists {
        Some(bounded::read_text_to_edit(path, LIMIT_BYTES)?)
    } else {
        None
    })
}

/// Replaces a file, or the one that it links to, for instance in a folder under version control.
/// With exact rights, the link may be another user's: `chown -R` gives a server the links in its
/// folder.
pub fn replace(path: &Path, text: &str, rights: Access) -> Result<()> {
    let linked = fs::canonicalize(path)
        .ok()
        .filter(|_| matches!(rights, Access::Exactly { .. }));
    let folder = path.parent().context("a file has a folder")?;
    whole_file::create_public_folders(folder)
        .with_context(|| format!("create {}", folder.display()))?;
    let written = whole_file::replace(linked.as_deref().unwrap_or(path), text, rights);
    written.with_context(|| format!("write {}", path.display()))
}

/// Deletes what a killed run may have left beside a file.
pub fn remove_drafts(path: &Path) {
    for path in fs::canonicalize(path).into_iter().chain([path.to_owned()]) {
        whole_file::remove_drafts(&path);
    }
}

/// The folders that a file needs and that do not exist, the outermost first.
pub(crate) fn missing_folders(path: &Path) -> Vec<PathBuf> {
    let missing = path
        .ancestors()
        .skip(1)
        .take_while(|folder| !folder.as_os_str().is_empty() && !folder.exists());
    let mut folders: Vec<PathBuf> = missing.map(Path::to_owned).collect();
    folders.reverse();
    folders
}

/// Deletes a file, if there is one.
pub fn remove(path: &Path) -> Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            Err(error).with_context(|| format!("delete {}", path.display()))
        }
        _ => Ok(()),
    }
}
