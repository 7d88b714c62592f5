//! Which files of a folder on this machine a snapshot lacks. Only names, sizes and times are read,
//! never a file.

use std::collections::BTreeSet;
use std::fs::{self, DirEntry, Metadata};
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::os::unix::ffi::OsStrExt as _;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::tools::restic::parse::tree::Kind;

/// More entries that the snapshot lacks are not looked at, for one claim or dataset.
const MOST_LACKING: u32 = 20_000;
/// Each level takes an open file.
const DEEPEST: u32 = 32;
/// What belongs to the file system.
const NO_DATA: [&str; 2] = [".zfs", "lost+found"];

/// Stands for an entry of a folder, and takes less memory than its name.
pub(super) fn fingerprint(name: &[u8], kind: Kind) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one((name, kind))
}

/// What the original has, and a snapshot has not.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(super) struct Lacking {
    /// The bytes in files that were there when the backup began. A folder that cannot be read
    /// counts as one byte.
    pub(super) bytes: u64,
    /// The largest file that has changed since, and may have been there.
    pub(super) largest_changed: u64,
    /// Whether there is a file with data, of any age.
    pub(super) has_files: bool,
    /// Whether a folder could not be compared.
    pub(super) is_uncertain: bool,
    entries: u32,
}

/// The folders of this machine, for a backup that began at some time.
#[derive(Clone, Copy)]
pub(super) struct Original<'a> {
    pub(super) began: Timestamp,
    /// Folders that are no part of the one above them.
    pub(super) boundaries: &'a BTreeSet<PathBuf>,
}

impl Original<'_> {
    /// Adds what is in `folder` besides the entries with these sorted fingerprints.
    pub(super) fn compare(self, folder: &Path, stored: &[u64], lacking: &mut Lacking) {
        lacking.is_uncertain |= self.list(folder, stored, 0, true, lacking).is_none();
    }

    /// `was_there` is false in a folder that may have been moved here since.
    fn list(
        self,
        folder: &Path,
        stored: &[u64],
        depth: u32,
        was_there: bool,
        lacking: &mut Lacking,
    ) -> Option<()> {
        let mut entries = fs::read_dir(folder).ok()?.peekable();
        // A sandbox shows an empty folder in place of the real one.
        lacking.is_uncertain |= entries.peek().is_none() && !stored.is_empty();
        for entry in entries {
            let entry = entry.ok()?;
            let kind = match entry.file_type().ok()? {
                kind if kind.is_dir() => Kind::Dir,
                kind if kind.is_file() => Kind::File,
                _ => continue,
            };
            let is_stored = stored
                .binary_search(&fingerprint(entry.file_name().as_bytes(), kind))
                .is_ok();
            if is_stored || !self.is_data(&entry) {
                continue;
            }
            lacking.entries += 1;
            if lacking.entries > MOST_LACKING || depth > DEEPEST {
                return None;
            }
            let Ok(metadata) = entry.metadata() else {
                lacking.is_uncertain = true;
                continue;
            };
            // A new name changes both the entry and its folder.
            let is_old = was_there
                && (self.is_unchanged(&metadata) || self.is_unchanged(&fs::metadata(folder).ok()?));
            let may_be_old = !self.is_born_since(&metadata);
            if kind == Kind::File {
                lacking.has_files |= metadata.len() > 0;
                if is_old {
                    lacking.bytes = lacking.bytes.saturating_add(metadata.len());
                } else if may_be_old {
                    lacking.largest_changed = lacking.largest_changed.max(metadata.len());
                }
            } else if self
                .list(&entry.path(), &[], depth + 1, is_old, lacking)
                .is_none()
            {
                (lacking.bytes, lacking.is_uncertain) =
                    (lacking.bytes.max(u64::from(is_old)), true);
            }
        }
        Some(())
    }

    fn is_data(self, entry: &DirEntry) -> bool {
        !NO_DATA.iter().any(|name| entry.file_name() == *name)
            && !self.boundaries.contains(&entry.path())
    }

    fn is_unchanged(self, metadata: &Metadata) -> bool {
        (metadata.ctime(), metadata.ctime_nsec())
            < (
                self.began.as_second(),
                self.began.subsec_nanosecond().into(),
            )
    }

    /// Not every file system and C library tells it.
    fn is_born_since(self, metadata: &Metadata) -> bool {
        metadata
            .created()
            .is_ok_and(|born| Timestamp::try_from(born).is_ok_and(|born| born >= self.began))
    }
}
