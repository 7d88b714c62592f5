//! Pure: whether a backup of folders holds a claim or a dataset.
//!
//! A snapshot of restic is read back, and only that makes it a copy. A kopia server shows no files,
//! but counts what it left out.

use std::collections::BTreeMap;
use std::path::Path;

use super::data::{Data, Originals};
use super::disks::{is_within, short};
use crate::model::Folders;
use crate::model::coverage::Reason;
use crate::model::read_back::{Checked, Presence, ReadBack};

/// A dataset counts its metadata too: so many bytes say nothing.
const SLACK: u64 = 256 << 10;

/// Whether a backup holds some data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Answer {
    Yes,
    Perhaps(Reason),
    Excluded,
    No,
}

/// A backup of folders.
pub(super) struct FolderBackup<'a> {
    folders: &'a Folders,
    originals: Originals<'a>,
    /// What was found in it, if its source reads back. Jobs that differ only in their tags may look
    /// the same here.
    found: Option<Vec<&'a BTreeMap<String, Checked>>>,
}

impl<'a> FolderBackup<'a> {
    pub(super) fn new(
        folders: &'a Folders,
        read_back: Option<&'a ReadBack>,
        originals: Originals<'a>,
    ) -> Self {
        let own = |all: &'a ReadBack| {
            all.contents
                .iter()
                .filter(|(of, _)| of == folders)
                .map(|(_, found)| found)
                .collect()
        };
        FolderBackup {
            folders,
            originals,
            found: read_back.map(own),
        }
    }

    /// The answer, and what reading back has shown. `is_declared`: `covers` names the data.
    pub(super) fn holds(&self, data: &Data<'_>, is_declared: bool) -> (Answer, Option<Checked>) {
        let host = data.disks.host.as_ref();
        let is_of_host = host.is_none_or(|host| *host == short(&self.folders.host));
        let path = match data.folder() {
            Some(path) if is_of_host || is_declared => path,
            _ => return (Answer::No, None),
        };
        let found = self.found.iter().flatten();
        let checked = found
            .filter_map(|found| found.get(path.as_ref()).copied())
            .max_by_key(|checked| checked.presence);
        let answer = match checked.map(|checked| checked.presence) {
            Some(Presence::Whole | Presence::Stored) => Answer::Yes,
            Some(Presence::Part) => Answer::Perhaps(Reason::Part),
            Some(Presence::Missing) => Answer::Excluded,
            // An older snapshot may still have what is damaged in this one.
            Some(Presence::Unread | Presence::Damaged) => Answer::Perhaps(Reason::Unreadable),
            None if is_of_host => self.by_paths(data),
            None => Answer::No,
        };
        // Without its node, a folder of that name may be another one.
        if host.is_none() && answer == Answer::Yes && !is_declared {
            return (Answer::Perhaps(Reason::Elsewhere), checked);
        }
        (answer, checked)
    }

    fn by_paths(&self, data: &Data<'_>) -> Answer {
        let Some(path) = data.path else {
            return Answer::No;
        };
        let roots = self.folders.paths.iter();
        let answers = roots.map(|root| self.below(root, path, data));
        answers.min().unwrap_or(Answer::No)
    }

    /// What one path of the backup says about the data in a folder.
    fn below(&self, root: &str, path: &str, data: &Data<'_>) -> Answer {
        let is_one = self.is_one_file_system(root, path);
        if !is_within(path, root) {
            return if is_within(root, path) && is_one != Some(false) {
                Answer::Perhaps(Reason::Part)
            } else {
                Answer::No
            };
        }
        if self.found.is_some() {
            return Answer::Perhaps(Reason::Unreadable);
        }
        let sizes = data.size().zip(self.folders.size);
        match self.folders.excludes.leave_out(root, path) {
            Some(true) => Answer::Excluded,
            _ if is_one != Some(true) && self.folders.crosses_mounts != Some(true) => {
                Answer::Perhaps(Reason::Mount)
            }
            None => Answer::Perhaps(Reason::Pattern),
            _ if sizes.is_some_and(|(own, stored)| own / 2 > stored.saturating_add(SLACK)) => {
                Answer::Perhaps(Reason::Part)
            }
            Some(false) => Answer::Yes,
        }
    }

    /// Whether two folders are on the same file system. Of another host that is known only for a
    /// path that names the folder itself, or the one in which a provisioner makes its volumes.
    fn is_one_file_system(&self, root: &str, path: &str) -> Option<bool> {
        if self.originals.is_here(Some(&self.folders.host)) {
            let point = |path| self.originals.holder(path).map(|(point, _)| point);
            let of_root = point(root);
            let of_path = point(path);
            // In a container no mount may be known, and then this machine is like another.
            if of_root.is_some() || of_path.is_some() {
                return Some(of_root == of_path);
            }
        }
        let mut nearest = Path::new(path).ancestors().take(2);
        if nearest.any(|folder| folder == Path::new(root)) {
            return Some(true);
        }
        None
    }
}
