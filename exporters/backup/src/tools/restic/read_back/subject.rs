//! The snapshots that are read back, and what is looked for in each.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use gjallarhorn_host::root::Root;

use super::super::jobs::{self, MOST_PATHS};
use super::super::snapshots::{Groups, Series, Stored};
use crate::model::read_back::{Wanted, WantedFolder};
use crate::tools::restic::parse::group::root_of;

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
    /// Where this process finds it, if it is on this machine and restic has read the same files.
    pub(super) original: Option<PathBuf>,
    /// Whether only `covers` says that the snapshot has it. Then the spellings are of folders with
    /// its name, which can only show that this is not true.
    pub(super) is_namesake: bool,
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
        .flat_map(|(group, good)| jobs::jobs(good).into_iter().map(move |job| (group, job)));
    let jobs: Vec<_> = jobs.collect();
    let known: BTreeSet<&str> = jobs
        .iter()
        .flat_map(|(_, job)| own_paths(job.newest))
        .collect();
    let mut subjects = Vec::new();
    for (group, jobs::Job { newest, series, .. }) in jobs {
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
    let this_host = short(&wanted.host);
    let mut folders = Vec::new();
    for wanted in &wanted.folders {
        let own_host = wanted.host.as_deref().map_or(host.clone(), short);
        // A job in a container has another host name.
        if wanted.created > stored.started || (own_host != host && !wanted.is_declared) {
            continue;
        }
        let is_here = own_host == this_host;
        let mut end_of = |path: &str| {
            if is_here {
                links.end_of(path)
            } else {
                path.to_owned()
            }
        };
        let end = end_of(&wanted.path);
        let mut spellings = Vec::new();
        for given in own_paths(stored) {
            let real = end_of(&jobs::without_zfs_snapshot(given));
            if let Ok(below) = Path::new(&end).strip_prefix(real) {
                spellings.extend(Path::new(given).join(below).to_str().map(str::to_owned));
            }
        }
        spellings.extend([end.clone(), wanted.path.clone()]);
        let is_inside = |path: &String| root_of(path, &stored.origin.paths).is_some();
        spellings.retain(is_inside);
        // The files have changed since a snapshot of ZFS was made, and its time is not known.
        let is_live = spellings.iter().any(|path| !path.contains("/.zfs/"));
        spellings.extend(Some(wanted.key.clone()).filter(is_inside));
        let is_namesake = spellings.is_empty() && wanted.is_declared;
        if is_namesake {
            spellings = namesakes(stored, &wanted.path);
        }
        let original = if is_here && is_live {
            Some(links.place(&end))
        } else {
            None
        };
        if !spellings.is_empty() {
            folders.push(Folder {
                wanted,
                spellings,
                original,
                is_namesake,
            });
        }
    }
    folders
}

/// Where a container may have mounted a folder: at a path of the snapshot, or directly below one.
fn namesakes(stored: &Stored, path: &str) -> Vec<String> {
    let name = path.rsplit('/').next().unwrap_or_default();
    let place = |given: &str| {
        if Path::new(given).ends_with(name) {
            given.to_owned()
        } else {
            format!("{}/{name}", given.trim_end_matches('/'))
        }
    };
    own_paths(stored).map(place).collect()
}
