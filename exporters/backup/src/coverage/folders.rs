//! Pure: whether a backup of folders holds a claim or a dataset.
//!
//! A snapshot of restic does not say whether it went into other file systems, nor which files an `--exclude-file` left out. On ZFS
//! every dataset is a file system, so the size of the snapshot is compared with the sizes of the datasets.

use std::path::Path;

use super::data::{Data, Originals};
use super::disks::{is_within, short};
use crate::model::Folders;
use crate::model::coverage::Reason;

/// A dataset counts its metadata too: so many bytes say nothing.
const SLACK: u64 = 256 << 10;

/// Whether a backup holds some data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Answer {
    Yes,
    Perhaps(Reason),
    /// The data is ten times as large as the whole backup. It may have grown since.
    TooSmall,
    Excluded,
    No,
}

/// A backup of folders, with what its size shows.
pub(super) struct FolderBackup<'a> {
    folders: &'a Folders,
    originals: Originals<'a>,
    /// Whether it went into the file systems below its paths.
    crosses: Option<bool>,
    /// By how many bytes it is smaller than the datasets in it, if that is more than a fifth of them.
    lacks: u64,
}

impl<'a> FolderBackup<'a> {
    pub(super) fn new(folders: &'a Folders, originals: Originals<'a>) -> FolderBackup<'a> {
        let plain = FolderBackup { folders, originals, crosses: folders.crosses_mounts, lacks: 0 };
        let Some(size) = folders.size.filter(|_| originals.is_here(Some(&folders.host))) else { return plain };
        let (mut named, mut below, mut slack) = (0_u64, 0_u64, 0_u64);
        for dataset in originals.datasets.iter().filter(|dataset| dataset.has_data) {
            let Some(point) = &dataset.mount_point else { continue };
            let mut roots =
                plain.roots(point).filter(|root| folders.excludes.leave_out(root, point) == Some(false)).peekable();
            if roots.peek().is_some() {
                let sum = if roots.any(|root| is_within(root, point)) { &mut named } else { &mut below };
                (*sum, slack) = (sum.saturating_add(dataset.size.unwrap_or(0)), slack + SLACK);
            }
        }
        let is_larger = |own: u64| if own == 0 { size > 0 } else { size > own.saturating_add(below / 2) };
        let crosses = plain.crosses.or_else(|| plain.own_bytes().filter(|own| is_larger(*own)).map(|_| true));
        let expected = if crosses == Some(true) { named.saturating_add(below) } else { named };
        let lacks = expected.saturating_sub(size).saturating_sub(slack);
        FolderBackup { crosses, lacks: if lacks > expected / 5 { lacks + slack } else { 0 }, ..plain }
    }

    /// The paths that a folder is in.
    fn roots(&self, folder: &str) -> impl Iterator<Item = &'a String> {
        self.folders.paths.iter().filter(move |root| is_within(folder, root))
    }

    /// The most that the backup can have from the file systems of its paths alone.
    fn own_bytes(&self) -> Option<u64> {
        let mut holders: Vec<_> =
            self.folders.paths.iter().map(|path| self.originals.holder(path)).collect::<Option<_>>()?;
        holders.sort_by_key(|(point, _)| *point);
        holders.dedup_by_key(|(point, _)| *point);
        holders.into_iter().try_fold(0_u64, |sum, (point, dataset)| {
            let bytes = match dataset {
                Some(dataset) if !dataset.has_data => 0,
                Some(dataset) => dataset.size?,
                None => *self.originals.file_systems.used.get(point)?,
            };
            sum.checked_add(bytes)
        })
    }

    pub(super) fn holds(&self, data: &Data<'_>) -> Answer {
        let Some(path) = data.path else { return Answer::No };
        let answer = match &data.disks.host {
            Some(host) if *host != short(&self.folders.host) => return Answer::No,
            _ => self.folders.paths.iter().map(|root| self.below(root, path, data)).min().unwrap_or(Answer::No),
        };
        // Without its node, a folder of that name may be another one.
        if data.disks.host.is_none() && answer == Answer::Yes { Answer::Perhaps(Reason::Elsewhere) } else { answer }
    }

    /// Whether the backup of one path holds the data in a folder.
    fn below(&self, root: &str, path: &str, data: &Data<'_>) -> Answer {
        if !is_within(path, root) {
            let is_part = is_within(root, path) && self.is_one_file_system(root, path) != Some(false);
            return if is_part { Answer::Perhaps(Reason::Part) } else { Answer::No };
        }
        let is_reached = self.is_one_file_system(root, path).filter(|is_one| *is_one).or(self.crosses);
        let bytes = data.whole().and_then(|dataset| dataset.size);
        let is_too_small =
            bytes.zip(self.folders.size).is_some_and(|(bytes, size)| bytes / 10 > size.saturating_add(SLACK));
        let may_lack = data.dataset.and_then(|dataset| dataset.size).is_some_and(|bytes| self.lacks > bytes / 2);
        match (self.folders.excludes.leave_out(root, path), is_reached) {
            (Some(true), _) => Answer::Excluded,
            (_, Some(false)) if self.is_one_file_system(root, path).is_some() => Answer::No,
            (_, None) if is_too_small => Answer::TooSmall,
            (_, None | Some(false)) => Answer::Perhaps(Reason::Mount),
            (None, _) => Answer::Perhaps(Reason::Pattern),
            (Some(false), _) if may_lack => Answer::Perhaps(Reason::Part),
            (Some(false), _) => Answer::Yes,
        }
    }

    /// Whether two folders are on the same file system. Of another host that is known only for a path that names the folder itself, or
    /// the one in which a provisioner makes its volumes.
    fn is_one_file_system(&self, root: &str, path: &str) -> Option<bool> {
        let point = |path| self.originals.holder(path).map(|(point, _)| point);
        match self.originals.is_here(Some(&self.folders.host)).then(|| (point(root), point(path))) {
            None | Some((None, None)) => {
                Path::new(path).ancestors().take(2).any(|folder| folder == Path::new(root)).then_some(true)
            }
            Some((one, other)) => Some(one == other),
        }
    }
}
