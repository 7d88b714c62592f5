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
use crate::model::read_back::{Presence, ReadBack};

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
    found: Option<Vec<&'a BTreeMap<String, Presence>>>,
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

    pub(super) fn holds(&self, data: &Data<'_>) -> Answer {
        let is_of_host = data
            .disks
            .host
            .as_ref()
            .is_none_or(|host| *host == short(&self.folders.host));
        let Some(path) = data.path.filter(|_| is_of_host) else {
            return Answer::No;
        };
        let by_paths = || {
            self.folders
                .paths
                .iter()
                .map(|root| self.below(root, path, data))
                .min()
                .unwrap_or(Answer::No)
        };
        let answer = match self
            .found
            .iter()
            .flatten()
            .filter_map(|found| found.get(path))
            .max()
        {
            Some(Presence::Whole | Presence::Stored) => Answer::Yes,
            Some(Presence::Part) => Answer::Perhaps(Reason::Part),
            Some(Presence::Missing) => Answer::Excluded,
            Some(Presence::Unread) if by_paths() == Answer::Excluded => Answer::Excluded,
            // An older snapshot may still have what is damaged in this one.
            Some(Presence::Unread | Presence::Damaged) => Answer::Perhaps(Reason::Unreadable),
            None => by_paths(),
        };
        // Without its node, a folder of that name may be another one.
        if data.disks.host.is_none() && answer == Answer::Yes {
            Answer::Perhaps(Reason::Elsewhere)
        } else {
            answer
        }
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
        let sizes = data
            .whole()
            .and_then(|dataset| dataset.size)
            .zip(self.folders.size);
        match self.folders.excludes.leave_out(root, path) {
            Some(true) => Answer::Excluded,
            _ if self.found.is_some() => Answer::Perhaps(Reason::Unreadable),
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
        let point = |path| self.originals.holder(path).map(|(point, _)| point);
        match self
            .originals
            .is_here(Some(&self.folders.host))
            .then(|| (point(root), point(path)))
        {
            None | Some((None, None)) => Path::new(path)
                .ancestors()
                .take(2)
                .any(|folder| folder == Path::new(root))
                .then_some(true),
            Some((one, other)) => Some(one == other),
        }
    }
}
