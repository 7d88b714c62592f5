//! The one way to write a file: it has its old content or its new content, also after a full disk,
//! a kill or a power cut.
//!
//! The new content is written to a draft beside the file, synced, and renamed. All functions block.

use std::ffi::OsString;
use std::fs::{self, File, Metadata, OpenOptions, Permissions, TryLockError};
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, ErrorKind, Write as _};
use std::os::unix::ffi::OsStrExt as _;
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _, PermissionsExt as _, fchown};
use std::path::{Path, PathBuf};

use nix::libc::{O_NOFOLLOW, O_NONBLOCK};
use nix::unistd::geteuid;
use rustix::fs::{XattrFlags, fremovexattr, fsetxattr, getxattr};

/// How the name of a draft ends. No pattern such as `*.yaml` or `*.prom` matches it.
pub const DRAFT_ENDING: &str = ".gjallarhorn-new";
/// The longest chain of symbolic links, as in Linux.
const MOST_LINKS: usize = 40;
/// The extended attribute with the access control list, and the largest value that Linux allows.
const ACL: &str = "system.posix_acl_access";
const ACL_BYTES: usize = 64 * 1024;

/// Who owns the written file, and who may read it.
///
/// Without `Exactly`, a file that exists keeps its owner and group, as far as this process may give
/// a file away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    /// A file that exists keeps its permissions. A new one gets those of the umask.
    Usual,
    /// A file that exists keeps its permissions. Everybody may read a new one, whatever the umask
    /// is.
    Public,
    /// Only the owner may read it.
    Private,
    /// These, or the write fails. A file that has them already keeps its access control list.
    Exactly {
        /// The id of the user.
        owner: u32,
        /// The id of the group.
        group: u32,
        /// Such as `0o640`.
        mode: u32,
    },
}

/// Writes a file whole. If `path` is a symbolic link, the file that it leads to is written. The
/// folder must exist.
///
/// # Errors
/// Those of [`Draft::new`] and [`Draft::commit`].
pub fn replace(path: &Path, content: impl AsRef<[u8]>, access: Access) -> io::Result<()> {
    Draft::new(path, content, access)?.commit().map(drop)
}

/// The next content of a file, on disk beside it. It is deleted when it is dropped.
///
/// For content that must be checked first, and for several files of which all or none should be
/// replaced.
#[derive(Debug)]
pub struct Draft {
    name: DraftName,
    /// Locked, which tells it from the draft of a process that was killed.
    file: File,
    target: PathBuf,
}

/// Deletes the file at this path when it is dropped, unless the path was taken out.
#[derive(Debug)]
struct DraftName(PathBuf);

impl Drop for DraftName {
    fn drop(&mut self) {
        if !self.0.as_os_str().is_empty() {
            let _ = fs::remove_file(&self.0);
        }
    }
}

impl Draft {
    /// Writes the next content of the file at `path`, or of the file that it links to.
    ///
    /// # Errors
    /// As the system says. Also if `path` is no regular file, or is a link of one user to a file of
    /// another.
    pub fn new(path: &Path, content: impl AsRef<[u8]>, access: Access) -> io::Result<Draft> {
        Draft::beside(follow_links(path)?, content.as_ref(), access)
    }

    fn beside(target: PathBuf, content: &[u8], access: Access) -> io::Result<Draft> {
        let old = fs::metadata(&target).ok();
        remove_drafts(&target);
        // With one name for all, a process could rename the half-written draft of another.
        let mut path = prefix_of_drafts(target.clone().into());
        path.push(format!(
            "{:08x}{DRAFT_ENDING}",
            RandomState::new().hash_one(()) >> 32
        ));
        // Nobody else may open it before it has its owner and permissions.
        let mode = if access == Access::Usual && old.is_none() {
            0o666
        } else {
            0o600
        };
        let created = OpenOptions::new()
            .write(true)
            .create_new(true)
            .mode(mode)
            .open(&path);
        let mut file = created.map_err(|error| match error.kind() {
            ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem => {
                let folder = folder_of(&target).display();
                io::Error::new(
                    error.kind(),
                    format!("no file can be created in the directory {folder}: {error}"),
                )
            }
            _ => error,
        })?;
        let name = DraftName(path.into());
        // Some network file systems have no locks.
        let _ = file.try_lock();
        set_access(&file, access, &target, old.as_ref())?;
        file.write_all(content)?;
        file.sync_all()?;
        Ok(Draft { name, file, target })
    }

    /// Where the draft is.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.name.0
    }

    /// Puts the draft in the place of the file. Returns the file, open at its end and locked since
    /// before anybody could see it.
    ///
    /// # Errors
    /// The file cannot be replaced, for example because it is a mount point; it is then unchanged.
    /// Or the folder cannot be synced.
    pub fn commit(mut self) -> io::Result<File> {
        fs::rename(self.path(), &self.target).map_err(|error| match error.kind() {
            ErrorKind::ResourceBusy => io::Error::new(
                error.kind(),
                "the file is a mount point, which cannot be replaced safely. Mount its directory instead",
            ),
            _ => error,
        })?;
        self.name.0.clear();
        sync_folder(folder_of(&self.target))?;
        Ok(self.file)
    }
}

/// Writes a draft beside `path` itself, even if that is a link, for a program that checks it. The
/// caller deletes it.
///
/// # Errors
/// As the system says.
pub fn write_for_check(
    path: &Path,
    content: impl AsRef<[u8]>,
    access: Access,
) -> io::Result<PathBuf> {
    Draft::beside(path.to_owned(), content.as_ref(), access)
        .map(|mut draft| std::mem::take(&mut draft.name.0))
}

/// Deletes the drafts that killed processes have left beside a file. Each write of the file does
/// this too.
pub fn remove_drafts(path: &Path) {
    let prefix = prefix_of_drafts(path.file_name().unwrap_or_default().to_owned());
    for entry in fs::read_dir(folder_of(path))
        .into_iter()
        .flatten()
        .flatten()
    {
        let name = entry.file_name();
        let is_draft = name.as_bytes().starts_with(prefix.as_bytes())
            && name.as_bytes().ends_with(DRAFT_ENDING.as_bytes());
        if is_draft && !is_locked(&entry.path()) {
            let _ = fs::remove_file(entry.path());
        }
    }
}

/// Creates a folder and those above it. Everybody may read the new ones, whatever the umask is.
///
/// # Errors
/// As the system says.
pub fn create_public_folders(folder: &Path) -> io::Result<()> {
    let is_missing = |folder: &&Path| !folder.as_os_str().is_empty() && !folder.exists();
    let missing: Vec<&Path> = folder.ancestors().take_while(is_missing).collect();
    fs::create_dir_all(folder)?;
    missing.into_iter().try_for_each(|folder| {
        fs::set_permissions(folder, Permissions::from_mode(0o755))?;
        sync_folder(folder_of(folder))
    })
}

fn prefix_of_drafts(mut file: OsString) -> OsString {
    file.push(".");
    file
}

fn folder_of(path: &Path) -> &Path {
    path.parent()
        .filter(|folder| !folder.as_os_str().is_empty())
        .unwrap_or(Path::new("."))
}

fn is_locked(path: &Path) -> bool {
    let file = OpenOptions::new()
        .read(true)
        .custom_flags(O_NOFOLLOW | O_NONBLOCK)
        .open(path);
    file.is_ok_and(|file| matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock)))
}

/// The path of the file that a chain of links leads to. The file need not exist.
fn follow_links(path: &Path) -> io::Result<PathBuf> {
    // Renaming would put a file in the place of `/dev/null`.
    if fs::metadata(path).is_ok_and(|found| !found.is_file()) {
        return Err(io::Error::new(
            ErrorKind::InvalidInput,
            "it is not a regular file",
        ));
    }
    let (mut path, mut makers) = (path.to_owned(), Vec::new());
    while let Some(link) = fs::symlink_metadata(&path)
        .ok()
        .filter(Metadata::is_symlink)
    {
        if makers.len() == MOST_LINKS {
            return Err(nix::errno::Errno::ELOOP.into());
        }
        makers.push(link.uid());
        path = folder_of(&path).join(fs::read_link(&path)?);
    }
    // Root also writes into folders of services. A link that a service has made there must not
    // choose the file.
    for maker in makers
        .into_iter()
        .filter(|maker| ![0, geteuid().as_raw()].contains(maker))
    {
        if fs::metadata(&path)
            .or_else(|_| fs::metadata(folder_of(&path)))?
            .uid()
            != maker
        {
            let why = format!(
                "it is a link of the user {maker} to {}, which belongs to another user",
                path.display()
            );
            return Err(io::Error::new(ErrorKind::InvalidInput, why));
        }
    }
    Ok(path)
}

/// Gives the empty draft its owner and permissions. `old` is the file at `target`, if there is one.
fn set_access(
    draft: &File,
    access: Access,
    target: &Path,
    old: Option<&Metadata>,
) -> io::Result<()> {
    let old = old.map(|old| (old.uid(), old.gid(), old.mode() & 0o777));
    match (access, old) {
        (Access::Exactly { owner, group, mode }, _) => {
            fchown(draft, Some(owner), Some(group))?;
            copy_acl(draft, (old == Some((owner, group, mode))).then_some(target))?;
            set_mode(draft, mode)
        }
        (Access::Private, Some((owner, group, _))) => keep_owner(draft, owner, group).map(drop),
        (Access::Usual | Access::Public, Some((owner, group, mode))) => {
            let has_group = keep_owner(draft, owner, group)?;
            copy_acl(draft, has_group.then_some(target))?;
            // Another group may do no more than everybody.
            set_mode(
                draft,
                if has_group {
                    mode
                } else {
                    mode & 0o707 | (mode & 0o007) << 3
                },
            )
        }
        (Access::Public, None) => set_mode(draft, 0o644),
        (Access::Usual | Access::Private, None) => Ok(()),
    }
}

/// Returns whether the draft has the group. Only root may give a file away, and our services may
/// not call `chown` at all.
fn keep_owner(draft: &File, owner: u32, group: u32) -> io::Result<bool> {
    let new = draft.metadata()?;
    if new.uid() != owner {
        let _ = fchown(draft, Some(owner), None);
    }
    Ok(new.gid() == group || fchown(draft, None, Some(group)).is_ok())
}

/// File systems such as FAT have one mode for all files, and refuse the call.
fn set_mode(draft: &File, mode: u32) -> io::Result<()> {
    if draft.metadata()?.mode() & 0o777 == mode {
        Ok(())
    } else {
        draft.set_permissions(Permissions::from_mode(mode))
    }
}

/// Gives the draft the access control list of a file, or none, in place of the one that it has
/// inherited from its folder.
fn copy_acl(draft: &File, from: Option<&Path>) -> io::Result<()> {
    let mut list = vec![0; ACL_BYTES];
    match from.and_then(|from| getxattr(from, ACL, &mut list[..]).ok()) {
        Some(length) => fsetxattr(draft, ACL, &list[..length], XattrFlags::empty())?,
        // This fails if there is none.
        None => _ = fremovexattr(draft, ACL),
    }
    Ok(())
}

/// Without this, the old file may be back after a power cut, although a file that was written later
/// depends on the new one.
fn sync_folder(folder: &Path) -> io::Result<()> {
    match OpenOptions::new()
        .read(true)
        .open(folder)
        .and_then(|folder| folder.sync_all())
    {
        // The folder may be written but not read, or its file system cannot sync folders.
        Err(error)
            if matches!(
                error.kind(),
                ErrorKind::PermissionDenied | ErrorKind::InvalidInput
            ) =>
        {
            Ok(())
        }
        synced => synced,
    }
}

#[cfg(test)]
mod tests;
