//! The snapshots that are read back, and what is looked for in each.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use gjallarhorn_host::root::Root;

use super::super::paths::{self, MOST_PATHS};
use super::super::snapshots::{Groups, Series, Stored};
use crate::model::read_back::{Wanted, WantedFolder};
use crate::parse::restic::group::root_of;

/// The newest good snapshot of a job.
pub(super) struct Subject<'a> {
    pub(super) item: String,
    pub(super) newest: &'a Stored,
    /// All good snapshots of the job, oldest first.
    pub(super) series: Series<'a>,
    /// Its own paths, and those of other jobs below them.
    pub(super) paths: BTreeSet<&'a str>,
    pub(super) folders: Vec<Folder<'a>>,
}

/// A claim or dataset at or below a path of a snapshot.
pub(super) struct Folder<'a> {
    pub(super) wanted: &'a WantedFolder,
    /// Its paths as restic may have seen them. There are several if links lead to it.
    pub(super) spellings: Vec<String>,
    /// Where this process finds it, if it is on this machine.
    pub(super) original: Option<PathBuf>,
}

/// The links of this machine. Each path is followed once between two read-backs, so that disks may
/// sleep.
pub(super) struct Links {
    root: Root,
    ends: BTreeMap<String, String>,
}

impl Links {
    pub(super) fn new(root: &Path) -> Links {
        Links {
            root: Root::new(root),
            ends: BTreeMap::new(),
        }
    }

    pub(super) fn forget(&mut self) {
        self.ends.clear();
    }

    fn end_of(&mut self, path: &str) -> String {
        let follow = || {
            self.root
                .end_of(path.trim_start_matches('/'))
                .unwrap_or_else(|_| path.to_owned())
        };
        self.ends
            .entry(path.to_owned())
            .or_insert_with(follow)
            .clone()
    }

    /// Where this process finds a path without links.
    pub(super) fn place(&self, path: &str) -> PathBuf {
        self.root.place(Path::new(path.trim_start_matches('/')))
    }
}

/// `good` has the good snapshots of each item.
pub(super) fn all<'a>(
    good: &Groups<'a>,
    wanted: &'a Wanted,
    links: &mut Links,
) -> Vec<Subject<'a>> {
    let jobs = good
        .iter()
        .flat_map(|(group, good)| paths::jobs(good).into_iter().map(move |job| (group, job)));
    let jobs: Vec<_> = jobs.collect();
    let known: BTreeSet<&str> = jobs
        .iter()
        .flat_map(|(_, job)| own_paths(job.newest))
        .collect();
    let mut subjects = Vec::new();
    for (group, paths::Job { newest, series, .. }) in jobs {
        let below = known
            .iter()
            .copied()
            .filter(|path| root_of(path, &newest.origin.paths).is_some());
        let paths = own_paths(newest)
            .chain(below.take(2 * MOST_PATHS))
            .collect();
        let folders = folders(newest, wanted, links);
        subjects.push(Subject {
            item: group.to_string(),
            newest,
            series,
            paths,
            folders,
        });
    }
    subjects
}

fn own_paths(stored: &Stored) -> impl Iterator<Item = &str> {
    let is_few = stored.origin.paths.len() <= MOST_PATHS;
    stored
        .origin
        .paths
        .iter()
        .map(String::as_str)
        .filter(move |path| is_few && path.starts_with('/'))
}

fn folders<'a>(stored: &Stored, wanted: &'a Wanted, links: &mut Links) -> Vec<Folder<'a>> {
    let short = |host: &str| gjallarhorn_text::host::short(host).to_ascii_lowercase();
    let host = short(&stored.origin.host);
    let is_here = host == short(&wanted.host) && !wanted.folders.is_empty();
    let given: Vec<_> = own_paths(stored)
        .filter(|_| is_here)
        .map(|path| (path, links.end_of(path)))
        .collect();
    let may_be_in = |folder: &&WantedFolder| {
        folder.created <= stored.started
            && folder.host.as_ref().is_none_or(|own| short(own) == host)
    };
    let folder = |wanted: &'a WantedFolder| {
        let end = if is_here {
            links.end_of(&wanted.path)
        } else {
            wanted.path.clone()
        };
        let through = |(path, real): &(&str, String)| {
            Some(
                Path::new(path)
                    .join(Path::new(&end).strip_prefix(real).ok()?)
                    .to_str()?
                    .to_owned(),
            )
        };
        let mut spellings: Vec<_> = given
            .iter()
            .filter_map(through)
            .chain([end.clone(), wanted.path.clone()])
            .collect();
        spellings.retain(|path| root_of(path, &stored.origin.paths).is_some());
        (!spellings.is_empty()).then(|| Folder {
            wanted,
            spellings,
            original: is_here.then(|| links.place(&end)),
        })
    };
    wanted
        .folders
        .iter()
        .filter(may_be_in)
        .filter_map(folder)
        .collect()
}
