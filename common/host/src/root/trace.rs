//! Remembers which paths of a root were used, and makes a recording of them.

use std::collections::BTreeSet;
use std::path::{Component, Path, PathBuf};
use std::sync::{Arc, Mutex};

use gjallarhorn_service::lock;
use gjallarhorn_service::recording::{Entry as Recorded, Recording};

use super::{Entry, Root};

/// The content of a file of which only the existence is recorded.
const LEFT_OUT: &str = "# left out of the recording\n";
/// The largest file that is read.
const LIMIT: usize = 4 * 1024 * 1024;
/// The target of a link that masks a unit.
const NULL: &str = "/dev/null";

/// How a path was used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Use {
    Look,
    Follow,
    List,
    Read,
}

/// The paths that were used.
pub(super) type Trace = Arc<Mutex<BTreeSet<(String, Use)>>>;

impl Root {
    /// The same root, which remembers the paths that are used, for [`Root::record`].
    #[must_use]
    pub fn traced(self) -> Root {
        Root {
            trace: Some(Trace::default()),
            ..self
        }
    }

    pub(super) fn used(&self, path: &str, how: Use) {
        if let Some(trace) = &self.trace {
            lock(trace).insert((path.to_owned(), how));
        }
    }

    /// Records the paths that were used, with the links that lead to them. A file that was read
    /// gets the content that `keep` makes of its path and bytes. Any other file is empty if it is
    /// so here, and otherwise has a line that says that it was left out. Blocks.
    pub fn record(&self, recording: &Recording, keep: impl Fn(&str, &[u8]) -> Option<Vec<u8>>) {
        let used = self
            .trace
            .as_ref()
            .map(|trace| lock(trace).clone())
            .unwrap_or_default();
        let root = Root {
            trace: None,
            ..self.clone()
        };
        for (path, how) in used {
            let (folder, name) = path.rsplit_once('/').unwrap_or(("", &path));
            let end = match how {
                Use::Look => root
                    .record_way(folder, recording)
                    .map(|folder| folder.join(name)),
                _ => root.record_way(&path, recording),
            };
            let Some(end) = end.filter(|end| root.record_entry(end, recording).is_some()) else {
                continue;
            };
            match how {
                Use::Look | Use::Follow => {}
                Use::List => {
                    let names = recording.value(root.list(&path)).unwrap_or_default();
                    names
                        .iter()
                        .for_each(|name| _ = root.record_entry(&end.join(name), recording));
                }
                Use::Read => {
                    let bytes = recording.value(root.read(&path, LIMIT));
                    if let Some(content) = bytes
                        .filter(|bytes| !bytes.is_empty())
                        .and_then(|bytes| keep(&path, &bytes))
                    {
                        recording.file(end, content);
                    }
                }
            }
        }
    }

    /// Records the folders and links on the way to a path, and returns where it ends.
    fn record_way(&self, path: &str, recording: &Recording) -> Option<PathBuf> {
        recording.value(self.follow_with(path, |step| _ = self.record_entry(step, recording)))
    }

    /// Records what is at a path without links; `None` if there is nothing.
    fn record_entry(&self, path: &Path, recording: &Recording) -> Option<()> {
        let entry = match recording.value(self.entry(path.to_str()?))? {
            Entry::Absent => return None,
            Entry::Link(target) => Recorded::Link(relative(path, &target)),
            Entry::File(0) => Recorded::File(Vec::new()),
            Entry::File(_) => Recorded::File(LEFT_OUT.into()),
            Entry::Folder => Recorded::Folder,
        };
        recording.add(path, entry);
        Some(())
    }
}

/// The target of the link at `path`, written so that it stays inside the recording wherever that is
/// unpacked.
fn relative(path: &Path, target: &Path) -> PathBuf {
    match target.strip_prefix("/") {
        Ok(below) if target != Path::new(NULL) => {
            let up = path.components().skip(1).map(|_| Component::ParentDir);
            up.chain(below.components()).collect()
        }
        _ => target.to_owned(),
    }
}
