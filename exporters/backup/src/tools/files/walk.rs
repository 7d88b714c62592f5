//! Looks at every file of a folder, and stops when that takes too long: nobody's disk is worth more
//! than the backup on it.

use std::collections::BinaryHeap;
use std::fs::{self, DirEntry, Metadata};
use std::io;
use std::path::Path;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use gjallarhorn_service::{Failure, Timestamp};

use crate::stores::permissions::is_settings;

/// How much may be looked at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Budget {
    pub(super) entries: usize,
    pub(super) time: Duration,
}

/// What was left out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LeftOut {
    /// The last part, and why.
    pub(super) why: Option<String>,
    /// The last part for which a permission was missing.
    pub(super) denied: Option<String>,
    /// The last closed folder of keys or settings. It is in neither of the above.
    pub(super) settings: Option<String>,
}

/// A part of a copy that must be opened before the copy can be judged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Closed {
    Data(String),
    /// And the rest holds nothing.
    Settings(String),
}

impl LeftOut {
    fn add(&mut self, top: &Path, folder: &Path, error: &io::Error) {
        let why = Some(format!("{}: {error}", folder.display()));
        if error.kind() != io::ErrorKind::PermissionDenied {
            self.why = why;
        } else if folder.strip_prefix(top).is_ok_and(is_settings) {
            self.settings = why;
        } else {
            self.denied.clone_from(&why);
            self.why = why;
        }
    }

    /// What must be opened, if the readable files have `size` bytes.
    pub(super) fn closed(&self, size: u64) -> Option<Closed> {
        let settings = self.settings.clone().filter(|_| size == 0);
        let data = self.denied.clone().map(Closed::Data);
        data.or(settings.map(Closed::Settings))
    }

    /// Says that the size of a copy lacks some settings.
    pub(super) fn note(&self) -> Option<String> {
        let part = self.settings.as_ref()?;
        Some(format!(
            "Closed keys and settings are not counted, such as {part}"
        ))
    }
}

/// The time is looked at after so many entries.
const BETWEEN_LOOKS: usize = 256;
/// So many folders may wait to be read.
const MOST_FOLDERS: usize = 20_000;
/// Folders that belong to the file system and only root may read.
const NOT_OURS: &str = "lost+found";

/// Calls `visit` with everything in `folder`, and in all folders below it if `recursive`. What it
/// is called with is no link: a link has the time of nothing.
///
/// Folders that changed last are read first. If there is not enough time for all, the newest file
/// is most likely in them.
///
/// # Errors
/// The folder itself cannot be read.
pub(super) fn walk(
    folder: &Path,
    recursive: bool,
    budget: Budget,
    mut visit: impl FnMut(&DirEntry, &Metadata),
) -> Result<LeftOut, Failure> {
    let began = Timestamp::now();
    let mut seen = 0;
    let mut left_out = LeftOut::default();
    let mut folders = BinaryHeap::from([(UNIX_EPOCH, folder.to_owned())]);
    while let Some((_, current)) = folders.pop() {
        let entries = match fs::read_dir(&current) {
            Err(error) if current == folder => return Err(Failure::io("list", folder, error)),
            Err(error)
                if error.kind() == io::ErrorKind::NotFound || current.ends_with(NOT_OURS) =>
            {
                continue;
            }
            Err(error) => {
                left_out.add(folder, &current, &error);
                continue;
            }
            Ok(entries) => entries,
        };
        for entry in entries {
            if seen == budget.entries
                || (seen % BETWEEN_LOOKS == 0 && began.elapsed() >= budget.time)
            {
                let seconds = began.elapsed().as_secs();
                left_out.why = Some(format!("stopped after {seen} files and {seconds} s"));
                return Ok(left_out);
            }
            seen += 1;
            match entry.and_then(look) {
                Ok(Some((entry, metadata))) if recursive && metadata.is_dir() => {
                    visit(&entry, &metadata);
                    if folders.len() < MOST_FOLDERS {
                        folders.push((changed(&metadata), entry.path()));
                    } else {
                        left_out.why = Some(format!("{}: too many directories", current.display()));
                    }
                }
                Ok(Some((entry, metadata))) => visit(&entry, &metadata),
                Ok(None) => {}
                Err(error) => left_out.add(folder, &current, &error),
            }
        }
    }
    Ok(left_out)
}

/// `None` for a link, and for what was removed since the folder was read.
fn look(entry: DirEntry) -> io::Result<Option<(DirEntry, Metadata)>> {
    match entry.metadata() {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        metadata => Ok(Some((entry, metadata?)).filter(|(_, metadata)| !metadata.is_symlink())),
    }
}

fn changed(metadata: &Metadata) -> SystemTime {
    metadata.modified().unwrap_or(UNIX_EPOCH)
}
