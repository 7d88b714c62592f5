//! Reads files in a folder that dqlite writes at the same time.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Read as _};
use std::os::unix::fs::{FileExt as _, MetadataExt as _, OpenOptionsExt as _};
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

use gjallarhorn_service::{Failure, FailureKind};
use nix::libc;

use crate::parse::raft::log::{Name, Snapshot, name};
use crate::parse::raft::segment::ReadAt;

/// More files than a log has: dqlite keeps a few thousand entries after a snapshot.
const MAX_FILES: usize = 20_000;

/// Device and inode. They stay the same when a segment is renamed.
pub(super) type FileId = (u64, u64);

/// The names of the log's files, sorted. All others are ignored.
pub(super) fn list(folder: &Path) -> Result<Vec<String>, Failure> {
    let failed = |error: io::Error| Failure::io("list", folder, error);
    let mut names = Vec::new();
    for (count, entry) in fs::read_dir(folder).map_err(failed)?.enumerate() {
        if count == MAX_FILES {
            return Err(Failure::at(FailureKind::Oversized, "list", folder)
                .because(format!("more than {MAX_FILES} files")));
        }
        let Ok(text) = entry.map_err(failed)?.file_name().into_string() else {
            continue;
        };
        if name(&text) != Name::Other {
            names.push(text);
        }
    }
    names.sort_unstable();
    Ok(names)
}

/// Bytes of all files together; `None` if one of them no longer exists.
pub(super) fn total_size(folder: &Path, names: &[String]) -> Option<u64> {
    let sizes = names
        .iter()
        .map(|name| Some(fs::symlink_metadata(folder.join(name)).ok()?.len()));
    sizes.sum()
}

/// The name of the file with a snapshot's data.
pub(super) fn snapshot_name(
    Snapshot {
        term,
        index,
        timestamp,
    }: Snapshot,
) -> String {
    format!("snapshot-{term}-{index}-{timestamp}")
}

/// When a file was last written, since 1970 UTC.
pub(super) fn modified(path: &Path) -> Option<Duration> {
    fs::symlink_metadata(path)
        .ok()?
        .modified()
        .ok()?
        .duration_since(UNIX_EPOCH)
        .ok()
}

/// The first bytes of a regular file, at most `limit`, and its size.
pub(super) fn read_head(path: &Path, limit: usize) -> Result<(Vec<u8>, u64), Failure> {
    let failed = |error: io::Error| Failure::io("read", path, error);
    let file = open(path).map_err(failed)?;
    let size = file.metadata().map_err(failed)?.len();
    let mut bytes = Vec::with_capacity(limit);
    file.take(limit as u64)
        .read_to_end(&mut bytes)
        .map_err(failed)?;
    Ok((bytes, size))
}

/// Opens a regular file. A pipe is not waited for, and a link is not followed.
pub(super) fn open(path: &Path) -> io::Result<File> {
    let file = OpenOptions::new()
        .read(true)
        .custom_flags(libc::O_NONBLOCK | libc::O_NOFOLLOW)
        .open(path)?;
    if file.metadata()?.is_file() {
        Ok(file)
    } else {
        Err(io::Error::other("not a regular file"))
    }
}

/// Reads the first `limit` bytes of a regular file.
pub(super) fn read_small(path: &Path, limit: usize) -> Result<Vec<u8>, Failure> {
    read_head(path, limit).map(|(bytes, _)| bytes)
}

/// A segment, opened for reading.
pub(super) struct Segment {
    file: File,
    pub(super) id: FileId,
}

impl Segment {
    pub(super) fn open(path: &Path) -> io::Result<Segment> {
        let file = open(path)?;
        let metadata = file.metadata()?;
        Ok(Segment {
            file,
            id: (metadata.dev(), metadata.ino()),
        })
    }
}

impl ReadAt for Segment {
    type Error = io::Error;

    fn read_at(&mut self, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let mut filled = 0;
        while let Some(rest) = buffer.get_mut(filled..).filter(|rest| !rest.is_empty()) {
            match self
                .file
                .read_at(rest, offset.saturating_add(filled as u64))
            {
                Ok(0) => break,
                Ok(count) => filled += count,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
        Ok(filled)
    }
}
