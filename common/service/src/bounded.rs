//! Reading files and folders with a byte limit, a typed failure and the path in every error.
//!
//! These calls block, and reading from a failing device can block for ever. Call them on a
//! [`crate::worker::Worker`], never on the event loop. The reported size of a file is not used,
//! because kernel files report 0 or 4096.

use std::fs::{self, File};
use std::io::{Read, Seek as _, SeekFrom};
use std::path::Path;

use nix::fcntl::{AT_FDCWD, OFlag};
use nix::sys::stat::Mode;

use crate::failure::{Failure, FailureKind};

/// Large enough for most kernel files, so that one call reads them.
const FIRST_BYTES: usize = 16 * 1024;

/// Reads a whole file of at most `limit` bytes.
///
/// # Errors
/// `absent`, `denied` or `refused`, depending on the error of the system; `oversized` if the file
/// is larger than `limit`.
pub fn read(path: &Path, limit: usize) -> Result<Vec<u8>, Failure> {
    let file = open(path)?;
    let mut bytes = Vec::with_capacity(FIRST_BYTES.min(limit.saturating_add(1)));
    let most = u64::try_from(limit).unwrap_or(u64::MAX).saturating_add(1);
    file.take(most)
        .read_to_end(&mut bytes)
        .map_err(|error| Failure::io("read", path, error))?;
    if bytes.len() > limit {
        return Err(oversized("read", path, limit, "bytes"));
    }
    Ok(bytes)
}

/// Reads `length` bytes of a file from `offset` on, or fewer if it ends before.
///
/// # Errors
/// `absent`, `denied` or `refused`, depending on the error of the system.
pub fn read_range(path: &Path, offset: u64, length: usize) -> Result<Vec<u8>, Failure> {
    let (mut file, mut bytes) = (open(path)?, Vec::with_capacity(length));
    let failed = |error| Failure::io("read", path, error);
    file.seek(SeekFrom::Start(offset)).map_err(failed)?;
    file.take(u64::try_from(length).unwrap_or(u64::MAX))
        .read_to_end(&mut bytes)
        .map_err(failed)?;
    Ok(bytes)
}

/// Reads a sysfs attribute of at most `limit` bytes. One call is enough: the kernel returns the
/// whole attribute at once, at most one page (Documentation/filesystems/sysfs.rst, "Reading/Writing
/// Attribute Data").
///
/// # Errors
/// As [`read`].
pub fn read_attribute(path: &Path, limit: usize) -> Result<Vec<u8>, Failure> {
    let mut bytes = vec![0; limit.saturating_add(1)];
    let length = open(path)?
        .read(&mut bytes)
        .map_err(|error| Failure::io("read", path, error))?;
    if length > limit {
        return Err(oversized("read", path, limit, "bytes"));
    }
    bytes.truncate(length);
    Ok(bytes)
}

/// Opens a file for reading with one system call. `File::open` needs a second one with musl, whose
/// `open` also sets close-on-exec with `fcntl`.
fn open(path: &Path) -> Result<File, Failure> {
    let opened = nix::fcntl::openat(
        AT_FDCWD,
        path,
        OFlag::O_RDONLY | OFlag::O_CLOEXEC,
        Mode::empty(),
    );
    opened
        .map(File::from)
        .map_err(|errno| Failure::io("read", path, errno.into()))
}

/// Reads a whole text file of at most `limit` bytes, [`without_mark`].
///
/// # Errors
/// As [`read`]; `malformed` if it is not UTF-8.
pub fn read_text(path: &Path, limit: usize) -> Result<String, Failure> {
    let mut text = read_text_to_edit(path, limit)?;
    text.drain(..text.len() - without_mark(&text).len());
    Ok(text)
}

/// Like [`read_text`], with every byte: for `setup`, which writes a person's file back as it was.
///
/// # Errors
/// As [`read_text`].
pub fn read_text_to_edit(path: &Path, limit: usize) -> Result<String, Failure> {
    let bytes = read(path, limit)?;
    String::from_utf8(bytes).map_err(|error| Failure::malformed(path).because(error.utf8_error()))
}

/// A text without the byte order mark that editors on Windows write at its start. Only a text that
/// is not from [`read_text`] needs this.
#[must_use]
pub fn without_mark(text: &str) -> &str {
    text.trim_start_matches('\u{feff}')
}

/// The names of the entries in a folder, sorted; at most `limit`.
///
/// # Errors
/// As [`read`]; `oversized` if there are more than `limit` entries; `malformed` if a name is not
/// UTF-8.
pub fn list(folder: &Path, limit: usize) -> Result<Vec<String>, Failure> {
    let entries = fs::read_dir(folder).map_err(|error| Failure::io("list", folder, error))?;
    let mut names = Vec::new();
    for entry in entries {
        let entry = entry.map_err(|error| Failure::io("list", folder, error))?;
        if names.len() == limit {
            return Err(oversized("list", folder, limit, "entries"));
        }
        names.push(entry.file_name().into_string().map_err(|name| {
            Failure::at(FailureKind::Malformed, "list", folder)
                .because(format!("the name {name:?} is not UTF-8"))
        })?);
    }
    names.sort_unstable();
    Ok(names)
}

fn oversized(doing: &'static str, path: &Path, limit: usize, unit: &str) -> Failure {
    Failure::at(FailureKind::Oversized, doing, path).because(format!("more than {limit} {unit}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_read_up_to_its_limit_and_not_beyond() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("state");
        fs::write(&path, "ONLINE\n").unwrap();
        assert_eq!(read(&path, 7).unwrap(), b"ONLINE\n");
        let failure = read(&path, 6).unwrap_err();
        assert_eq!(failure.kind, FailureKind::Oversized);
        assert_eq!(
            crate::failure::chain(&failure),
            format!("read {}: oversized: more than 6 bytes", path.display())
        );
        assert_eq!(read_attribute(&path, 7).unwrap(), b"ONLINE\n");
        assert_eq!(
            read_attribute(&path, 6).unwrap_err().kind,
            FailureKind::Oversized
        );
        // A kernel file that claims to be empty.
        assert!(
            !read_text(Path::new("/proc/self/stat"), 4096)
                .unwrap()
                .is_empty()
        );
    }

    #[test]
    fn a_byte_order_mark_stays_only_in_a_text_to_edit() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("name");
        fs::write(&path, "\u{feff}a\r\n").unwrap();
        assert_eq!(read_text(&path, 9).unwrap(), "a\r\n");
        assert_eq!(read_text_to_edit(&path, 9).unwrap(), "\u{feff}a\r\n");
    }

    #[test]
    fn every_error_has_its_kind() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("name");
        assert_eq!(read(&path, 1).unwrap_err().kind, FailureKind::Absent);
        fs::write(&path, b"\xff").unwrap();
        assert_eq!(
            read_text(&path, 1).unwrap_err().kind,
            FailureKind::Malformed
        );
        assert_eq!(
            read(&path.join("below"), 1).unwrap_err().kind,
            FailureKind::Absent
        );
        assert_eq!(
            read(folder.path(), 1).unwrap_err().kind,
            FailureKind::Refused
        );
        let denied = std::io::Error::from(std::io::ErrorKind::PermissionDenied);
        assert_eq!(FailureKind::of_io(&denied), FailureKind::Denied);
    }

    #[test]
    fn a_folder_is_listed_in_order_up_to_its_limit() {
        let folder = tempfile::tempdir().unwrap();
        for name in ["tank", "backup-usb.1:x", "pool with space"] {
            fs::write(folder.path().join(name), "").unwrap();
        }
        assert_eq!(
            list(folder.path(), 3).unwrap(),
            ["backup-usb.1:x", "pool with space", "tank"]
        );
        assert_eq!(
            list(folder.path(), 2).unwrap_err().kind,
            FailureKind::Oversized
        );
        assert_eq!(
            list(&folder.path().join("gone"), 2).unwrap_err().kind,
            FailureKind::Absent
        );
    }
}
