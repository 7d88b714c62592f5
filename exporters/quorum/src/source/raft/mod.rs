//! Reads dqlite's data folder: Raft term and vote, the last index of the log, gaps, snapshots, free
//! space.
//!
//! dqlite need not answer for this; it may be dead or frozen. It is not disturbed either: files are
//! opened for reading and never locked. They change while they are read (an open segment becomes a
//! closed one, old ones are deleted), so the folder is read again if its list of files changed
//! meanwhile.

mod damage;
mod file;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind};
use nix::sys::statvfs::statvfs;

use super::{is_not_open_yet, with_hint};
use crate::parse::raft::log::{Listing, Snapshot};
use crate::parse::raft::segment::{self, Walk};
use crate::parse::raft::{self, Metadata, snapshot};
pub(crate) use damage::DamageSearch;
use file::{FileId, Segment};

/// How often the folder is read while it changes. dqlite changes it every few seconds at most.
const ATTEMPTS: usize = 50;
/// How often the two metadata files are read while one of them is being written.
const METADATA_ATTEMPTS: usize = 5;

/// dqlite's data folder, and how far its segments have been read.
#[derive(Debug)]
pub(crate) struct DataFolder {
    path: PathBuf,
    walks: BTreeMap<FileId, Walk>,
}

/// The content of the folder.
#[derive(Debug)]
pub(crate) struct Store {
    /// Term and vote; `None` if the node never wrote them.
    pub metadata: Result<Option<Metadata>, Failure>,
    /// The end of the log.
    pub log: Result<LogEnd, Failure>,
    /// Segments that are full.
    pub closed_segments: u64,
    /// Segments that are being written or ready for it. Without one dqlite cannot write.
    pub open_segments: u64,
    /// Places in the log where entries are missing.
    pub gaps: u64,
    /// Files that dqlite found corrupt and set aside.
    pub corrupt_files: u64,
    /// The newest complete snapshot.
    pub snapshot: Option<Snapshot>,
    /// When its file was written, since 1970 UTC.
    pub snapshot_written: Option<Duration>,
    /// Bytes of the database in that snapshot, uncompressed; `None` without a snapshot, and in its
    /// first seconds.
    pub database_bytes: Option<Result<u64, Failure>>,
    /// Bytes of all files: log, snapshots and corrupt files.
    pub bytes: u64,
    /// The file system of the folder.
    pub space: Result<Space, Failure>,
}

/// The end of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogEnd {
    /// Index of the last entry, 0 if there is none. It is written, but not necessarily committed.
    pub last_index: u64,
    /// The term of that entry, if known.
    pub term: Option<u64>,
}

/// The space of a file system, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Space {
    /// Free for ordinary users.
    pub free: u64,
    /// Free for root, which includes the blocks that are reserved for it. MicroK8s runs dqlite as
    /// root.
    pub free_for_root: u64,
    /// The whole file system.
    pub size: u64,
}

impl DataFolder {
    /// The folder at `path`; nothing is read yet.
    #[must_use]
    pub(crate) fn new(path: &Path) -> DataFolder {
        DataFolder {
            path: path.to_owned(),
            walks: BTreeMap::new(),
        }
    }

    /// The path of the folder.
    #[must_use]
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Reads the folder. Blocks for as long as the file system does.
    ///
    /// # Errors
    /// `absent`, `denied`, `refused` if the folder cannot be listed; `oversized` if it has more
    /// than 20,000 files; `timeout` if it changed during each of fifty attempts.
    pub(crate) fn read(&mut self) -> Result<Store, Failure> {
        for _ in 0..ATTEMPTS {
            let names = file::list(&self.path).map_err(with_hint)?;
            if let Some(store) = self.try_read(&names)? {
                return Ok(store);
            }
        }
        Err(Failure::at(FailureKind::Timeout, "read", &self.path)
            .because("its files change faster than they can be read"))
    }

    /// Reads the folder once; `None` if its list of files changed meanwhile.
    fn try_read(&mut self, names: &[String]) -> Result<Option<Store>, Failure> {
        let listing = Listing::of(names.iter().map(String::as_str));
        let Some(bytes) = file::total_size(&self.path, names) else {
            return Ok(None);
        };
        let log = match find_end(&self.path, &listing, &mut self.walks) {
            Err(ReadError::FolderChanged) => return Ok(None),
            Err(ReadError::Failed(failure)) => Err(with_hint(failure)),
            Ok(log) => Ok(log),
        };
        let snapshot = listing.snapshot();
        let snapshot_path = snapshot.map(|snapshot| self.path.join(file::snapshot_name(snapshot)));
        let snapshot_written = snapshot_path.as_deref().and_then(file::modified);
        let database_bytes = match snapshot_path.as_deref().map(database_bytes) {
            Some(Err(failure)) if is_not_open_yet(&failure, &self.path) => None,
            read => read.map(|read| read.map_err(with_hint)),
        };
        // Listing a large folder takes several system calls, so a file that was renamed meanwhile
        // may be missing in the list.
        if file::list(&self.path)? != names {
            return Ok(None);
        }
        Ok(Some(Store {
            metadata: metadata(&self.path).map_err(with_hint),
            log,
            closed_segments: listing.closed.len() as u64,
            open_segments: listing.open.len() as u64,
            gaps: listing.gaps(),
            corrupt_files: listing.corrupt,
            snapshot,
            snapshot_written,
            database_bytes,
            bytes,
            space: space(&self.path),
        }))
    }
}

/// The newer of the two metadata files. One that is being written looks truncated, and is read
/// again.
fn metadata(folder: &Path) -> Result<Option<Metadata>, Failure> {
    let mut newest = None;
    for _ in 0..METADATA_ATTEMPTS {
        let (mut truncated, mut found) = (false, None);
        for name in ["metadata1", "metadata2"] {
            let path = folder.join(name);
            let bytes = match file::read_small(&path, 2 * raft::METADATA_BYTES) {
                Err(failure) if failure.is_absent() => continue,
                bytes => bytes?,
            };
            let one =
                raft::metadata(&bytes).map_err(|error| Failure::malformed(&path).because(error))?;
            truncated |= one.is_none();
            found = newer(found, one);
        }
        newest = newer(newest, found);
        if !truncated {
            break;
        }
    }
    Ok(newest)
}

fn newer(one: Option<Metadata>, other: Option<Metadata>) -> Option<Metadata> {
    one.into_iter()
        .chain(other)
        .max_by_key(|metadata| metadata.version)
}

/// The size of the database in a snapshot, from the first bytes of the file.
fn database_bytes(path: &Path) -> Result<u64, Failure> {
    let (head, size) = file::read_head(path, snapshot::HEAD_BYTES)?;
    snapshot::content(&head, size).map_err(|error| Failure::malformed(path).because(error))
}

fn space(folder: &Path) -> Result<Space, Failure> {
    let stat = statvfs(folder).map_err(|error| Failure::io("measure", folder, error.into()))?;
    let block = stat.fragment_size();
    let bytes = |blocks: u64| blocks.saturating_mul(block);
    Ok(Space {
        free: bytes(stat.blocks_available()),
        free_for_root: bytes(stat.blocks_free()),
        size: bytes(stat.blocks()),
    })
}

/// The most walks over one segment. Together they take more batches than fit into 8 MiB.
const MAX_WALKS: usize = 12;

/// Finds the end of the log. `walks` says how far each segment was read before, and is updated.
fn find_end(
    folder: &Path,
    listing: &Listing,
    walks: &mut BTreeMap<FileId, Walk>,
) -> Result<LogEnd, ReadError> {
    let mut reader = Reader {
        folder,
        walks,
        visited: BTreeSet::new(),
    };
    let end = reader.find_end(listing);
    if !matches!(end, Err(ReadError::FolderChanged)) {
        reader.walks.retain(|id, _| reader.visited.contains(id));
    }
    end
}

enum ReadError {
    /// A segment was renamed or deleted before it was opened.
    FolderChanged,
    Failed(Failure),
}

struct Reader<'a> {
    folder: &'a Path,
    walks: &'a mut BTreeMap<FileId, Walk>,
    visited: BTreeSet<FileId>,
}

impl Reader<'_> {
    fn find_end(&mut self, listing: &Listing) -> Result<LogEnd, ReadError> {
        let (mut entries, mut term, mut has_room) = (0_u64, None, false);
        for counter in &listing.open {
            let walk = match self.walk(&format!("open-{counter}")) {
                // Only dqlite can read a new segment until MicroK8s gives its group access, within
                // five seconds. If the segment before still has room, the new one is empty.
                Err(ReadError::Failed(failure))
                    if failure.kind == FailureKind::Denied && has_room =>
                {
                    continue;
                }
                walk => walk?,
            };
            entries = entries.saturating_add(walk.entries);
            term = walk.term.or(term);
            has_room = walk.end == segment::End::Unwritten;
        }
        let last_index = listing.settled().saturating_add(entries);
        let term = match term {
            None => self.settled_term(listing)?,
            term => term,
        };
        Ok(LogEnd { last_index, term })
    }

    /// The term of the last entry that is not in an open segment.
    fn settled_term(&mut self, listing: &Listing) -> Result<Option<u64>, ReadError> {
        let closed = listing
            .closed
            .last()
            .filter(|(_, last)| *last == listing.settled());
        let Some((first, last)) = closed else {
            return Ok(listing.snapshot().map(|snapshot| snapshot.term));
        };
        let walk = self.walk(&format!("{first:016}-{last:016}"))?;
        let is_complete = walk.entries == last - first + 1;
        Ok(walk.term.filter(|_| is_complete))
    }

    /// Walks over a segment to its present end.
    fn walk(&mut self, name: &str) -> Result<Walk, ReadError> {
        let path = self.folder.join(name);
        let failed = |error: io::Error| match error.kind() {
            io::ErrorKind::NotFound => ReadError::FolderChanged,
            _ => ReadError::Failed(Failure::io("read", &path, error)),
        };
        let mut segment = Segment::open(&path).map_err(failed)?;
        let mut earlier = self.walks.get(&segment.id).copied();
        self.visited.insert(segment.id);
        for _ in 0..MAX_WALKS {
            let walk = segment::walk(&mut segment, earlier).map_err(failed)?;
            self.walks.insert(segment.id, walk);
            match walk.end {
                segment::End::EndOfFile | segment::End::Unwritten | segment::End::Incomplete => {
                    return Ok(walk);
                }
                segment::End::LimitReached => earlier = Some(walk),
                segment::End::UnknownFormat(format) => {
                    return Err(unreadable(
                        &path,
                        FailureKind::Unsupported,
                        format!("disk format {format}"),
                    ));
                }
            }
        }
        Err(unreadable(
            &path,
            FailureKind::Oversized,
            "more batches than a segment can hold".into(),
        ))
    }
}

fn unreadable(path: &Path, kind: FailureKind, why: String) -> ReadError {
    ReadError::Failed(Failure::at(kind, "read", path).because(why))
}
