//! The root folder of the machine: `/`, the mounted root of the host in a container, or a
//! recording.

use std::collections::VecDeque;
use std::ffi::OsString;
use std::fs;
use std::io;
use std::path::{Component, Path, PathBuf};

use gjallarhorn_service::{Failure, FailureKind, bounded};

use crate::mounts;

#[cfg(test)]
mod tests;
mod trace;

use trace::{Trace, Use};

/// The maximum number of entries in a folder.
const ENTRIES_LIMIT: usize = 10_000;
/// The maximum number of links in a path, the same as in the kernel.
const LINKS_LIMIT: usize = 40;
/// The maximum size of the list of mounts, enough for a host with many containers.
const MOUNTS_LIMIT: usize = 4 * 1024 * 1024;

/// The root of a machine. Paths are given relative to it and without a leading slash.
#[derive(Clone, Debug)]
pub struct Root {
    folder: PathBuf,
    is_own: bool,
    trace: Option<Trace>,
}

/// The kind of entry at a path. A link is not followed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    /// Nothing.
    Absent,
    /// A link with this target.
    Link(PathBuf),
    /// A file with its size, or anything else that is not a folder.
    File(u64),
    /// A folder.
    Folder,
}

impl Root {
    /// The machine below `folder`.
    #[must_use]
    pub fn new(folder: &Path) -> Root {
        Root {
            folder: folder.to_owned(),
            is_own: folder == Path::new("/"),
            trace: None,
        }
    }

    /// The same root, treated as the root of this process. For tests.
    #[must_use]
    pub fn made_own(self) -> Root {
        Root {
            is_own: true,
            ..self
        }
    }

    /// Whether this is the root of this process.
    #[must_use]
    pub fn is_own(&self) -> bool {
        self.is_own
    }

    /// The path of the list of mounts. A service cannot see the first process, and a container has
    /// other mounts than its host.
    #[must_use]
    pub fn mountinfo(&self) -> &'static str {
        if self.is_own {
            "proc/self/mountinfo"
        } else {
            "proc/1/mountinfo"
        }
    }

    /// What is mounted on the host.
    ///
    /// # Errors
    /// As [`bounded::read`].
    pub fn mounts(&self) -> Result<Vec<mounts::Mount>, Failure> {
        Ok(mounts::parse(&self.read(self.mountinfo(), MOUNTS_LIMIT)?))
    }

    /// Reads a whole file.
    ///
    /// # Errors
    /// As [`bounded::read`].
    pub fn read(&self, path: &str, limit: usize) -> Result<Vec<u8>, Failure> {
        self.used(path, Use::Read);
        bounded::read(&self.resolve(path)?, limit)
    }

    /// Reads a whole text.
    ///
    /// # Errors
    /// As [`bounded::read_text`].
    pub fn text(&self, path: &str, limit: usize) -> Result<String, Failure> {
        self.used(path, Use::Read);
        bounded::read_text(&self.resolve(path)?, limit)
    }

    /// Reads a whole text that somebody else may have replaced by something that hangs, such as a
    /// named pipe.
    ///
    /// # Errors
    /// As [`bounded::read_text`]; `refused` for anything but a regular file.
    pub fn text_of_file(&self, path: &str, limit: usize) -> Result<String, Failure> {
        self.used(path, Use::Read);
        let place = self.resolve(path)?;
        match fs::metadata(&place) {
            Ok(found) if !found.is_file() => {
                let failure = Failure::at(FailureKind::Refused, "read", &place);
                Err(failure.because("it is no regular file"))
            }
            _ => bounded::read_text(&place, limit),
        }
    }

    /// The sorted names in a folder; empty if it does not exist.
    ///
    /// # Errors
    /// As [`bounded::list`], except `absent`.
    pub fn list(&self, path: &str) -> Result<Vec<String>, Failure> {
        self.used(path, Use::List);
        absent_is(
            Vec::new(),
            bounded::list(&self.resolve(path)?, ENTRIES_LIMIT),
        )
    }

    /// The kind of entry at a path.
    ///
    /// # Errors
    /// `denied` if there is no permission for a folder in the path.
    pub fn entry(&self, path: &str) -> Result<Entry, Failure> {
        self.used(path, Use::Look);
        let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
        let place = self.resolve(folder)?.join(name);
        let look = || match fs::symlink_metadata(&place)? {
            found if found.is_symlink() => Ok(Entry::Link(fs::read_link(&place)?)),
            found if found.is_dir() => Ok(Entry::Folder),
            found => Ok(Entry::File(found.len())),
        };
        absent_is(
            Entry::Absent,
            look().map_err(|error: io::Error| Failure::io("look at", &place, error)),
        )
    }

    /// The path after following all links, as on the machine itself (`/dev/sda2`).
    ///
    /// # Errors
    /// `refused` if there is a loop of links.
    pub fn end_of(&self, path: &str) -> Result<String, Failure> {
        self.used(path, Use::Follow);
        let below = self.follow(path)?;
        Ok(format!("/{}", below.display()))
    }

    /// Checks that this root has the files of the host, and not those of a container.
    ///
    /// # Errors
    /// `absent` if it has not, `denied` if there is no permission to check.
    pub fn is_of_host(&self) -> Result<(), Failure> {
        let missing = |why: &str| {
            Err(Failure::new(FailureKind::Absent, "find", "the files of the host").because(why))
        };
        if self.is_own && self.is_of_container() {
            return missing(
                "this is a container: mount the host's root read-only and name it with --root",
            );
        }
        match self.entry("etc")? {
            Entry::Absent => missing("there is no etc below the root: mount the host's read-only"),
            _ => Ok(()),
        }
    }

    /// Whether this process runs in a container. Every container runtime mounts `/etc/hostname`,
    /// but no host does.
    #[must_use]
    pub fn is_of_container(&self) -> bool {
        let mounts = self.read("proc/self/mountinfo", MOUNTS_LIMIT);
        mounts.is_ok_and(|text| mounts::is_mount_point(&text, "/etc/hostname"))
    }

    /// The real path, without following links.
    #[must_use]
    pub fn place(&self, path: &Path) -> PathBuf {
        self.folder.join(path)
    }

    /// The real path after following links. An absolute link starts at this root.
    fn resolve(&self, path: &str) -> Result<PathBuf, Failure> {
        if self.is_own {
            Ok(self.folder.join(path))
        } else {
            Ok(self.folder.join(self.follow(path)?))
        }
    }

    fn follow(&self, path: &str) -> Result<PathBuf, Failure> {
        self.follow_with(path, |_| {})
    }

    /// Follows the links of a path, and calls `visit` for each step.
    fn follow_with(&self, path: &str, visit: impl Fn(&Path)) -> Result<PathBuf, Failure> {
        let mut rest = parts(Path::new(path));
        let mut at = PathBuf::new();
        let mut links = 0;
        while let Some(part) = rest.pop_front() {
            if part == ".." {
                at.pop();
                continue;
            }
            let next = at.join(&part);
            visit(&next);
            // Errors are reported when the path is opened.
            let Ok(target) = fs::read_link(self.folder.join(&next)) else {
                at = next;
                continue;
            };
            links += 1;
            if links > LINKS_LIMIT {
                let why = "its symbolic links form a loop";
                return Err(Failure::new(FailureKind::Refused, "follow", path).because(why));
            }
            if target.is_absolute() {
                at = PathBuf::new();
            }
            let mut before = parts(&target);
            before.append(&mut rest);
            rest = before;
        }
        Ok(at)
    }
}

/// The components of a path, including `..`.
fn parts(path: &Path) -> VecDeque<OsString> {
    let steps = path
        .components()
        .filter(|one| matches!(one, Component::Normal(_) | Component::ParentDir));
    steps.map(|one| one.as_os_str().to_owned()).collect()
}

/// Replaces the failure `absent` by `otherwise`.
///
/// # Errors
/// All others.
pub fn absent_is<T>(otherwise: T, outcome: Result<T, Failure>) -> Result<T, Failure> {
    match outcome {
        Err(failure) if failure.is_absent() => Ok(otherwise),
        outcome => outcome,
    }
}
