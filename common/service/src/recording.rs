//! What a role reads on a machine, as files that `--root` replays.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use crate::failure::{Failure, chain};
use crate::{bounded, lock};

/// What is at a path of a recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    /// A file with this content.
    File(Vec<u8>),
    /// A symbolic link with this target.
    Link(PathBuf),
    /// A folder.
    Folder,
}

/// A recording that is being made. It can be read while a thread that adds to it hangs. Paths have
/// no leading slash.
#[derive(Debug, Default)]
pub struct Recording {
    entries: Mutex<BTreeMap<PathBuf, Entry>>,
    gaps: Mutex<Vec<String>>,
}

impl Recording {
    /// Adds an entry, unless there is one at this path.
    pub fn add(&self, path: impl Into<PathBuf>, entry: Entry) {
        lock(&self.entries).entry(path.into()).or_insert(entry);
    }

    /// Adds a file, in place of what is at this path.
    pub fn file(&self, path: impl Into<PathBuf>, content: impl Into<Vec<u8>>) {
        lock(&self.entries).insert(path.into(), Entry::File(content.into()));
    }

    /// Adds the file at `path` below `root` as it is, if it exists and has at most `limit` bytes.
    /// Blocks.
    pub fn copy(&self, root: &Path, path: &str, limit: usize) {
        if let Some(content) = self.value(bounded::read(&root.join(path), limit)) {
            self.file(path, content);
        }
    }

    /// The value of a reading. A failure is kept as a gap, unless the thing does not exist.
    pub fn value<T>(&self, reading: Result<T, Failure>) -> Option<T> {
        match reading {
            Err(failure) if !failure.is_absent() => {
                self.gap(chain(&failure));
                None
            }
            reading => reading.ok(),
        }
    }

    /// Says what could not be recorded.
    pub fn gap(&self, text: String) {
        let mut gaps = lock(&self.gaps);
        if !gaps.contains(&text) {
            gaps.push(text);
        }
    }

    /// The entries so far. A folder comes before what is in it.
    pub fn entries(&self) -> BTreeMap<PathBuf, Entry> {
        lock(&self.entries).clone()
    }

    /// What could not be recorded.
    pub fn gaps(&self) -> Vec<String> {
        lock(&self.gaps).clone()
    }
}
