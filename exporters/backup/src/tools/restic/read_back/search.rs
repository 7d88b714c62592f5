//! The walks through one snapshot: which are needed, where each begins, and the proof that they
//! make together with earlier ones.

use std::collections::BTreeSet;
use std::path::PathBuf;

use jiff::Timestamp;

use super::locate::{Found, Locator};
use super::meter::Stop;
use super::original::Original;
use super::proof::{Began, EVERYTHING, Ended, Proof};
use super::repository::Repository;
use super::subject::{Folder, Subject};
use super::walk::{Goal, Walk};
use crate::model::read_back::Presence;

/// The top of a snapshot.
#[derive(Clone, Copy)]
pub(super) struct Top {
    pub(super) tree: Found,
    /// When its backup began, whatever `--time` said.
    pub(super) began: Timestamp,
}

/// What a search starts from.
pub(super) struct Start<'a> {
    pub(super) top: Top,
    /// What is known of this snapshot, or of an earlier one of its job.
    pub(super) earlier: Proof,
    /// Whether an earlier read-back has found damage.
    pub(super) was_damaged: bool,
    pub(super) boundaries: &'a BTreeSet<PathBuf>,
    pub(super) now: i64,
}

pub(super) struct Search<'a> {
    pub(super) subject: &'a Subject<'a>,
    /// Has the results of the folders that need no walk.
    proof: Proof,
    sample: Walk<'a>,
    paths: Vec<(&'a str, Walk<'a>)>,
    folders: Vec<(&'a str, Walk<'a>)>,
}

impl<'a> Search<'a> {
    /// Finds the way to each path and folder.
    pub(super) fn begin(
        repository: &mut Repository<'_, '_>,
        subject: &'a Subject<'a>,
        mut start: Start<'a>,
    ) -> Result<Search<'a>, Stop> {
        let tree = start.top.tree;
        let spellings = subject.folders.iter().flat_map(|one| &one.spellings);
        let asked = subject.paths.iter().copied();
        let asked = asked.chain(spellings.map(String::as_str));
        let mut locator = match tree {
            Found::Folder(root) => Some(Locator::new(root, &subject.newest.origin.paths, asked)),
            _ => None,
        };
        let mut find = |path: &str| match &mut locator {
            Some(locator) => locator.find(repository, path),
            None => Ok(tree),
        };
        let mut search = Search {
            subject,
            proof: Proof::default(),
            sample: Walk::new(tree, PathBuf::new(), Goal::Sample),
            paths: Vec::new(),
            folders: Vec::new(),
        };
        for path in &subject.paths {
            let walk = Walk::new(find(path)?, PathBuf::new(), Goal::AnyData);
            search.paths.push((*path, walk));
        }
        for folder in &subject.folders {
            if !search.take_over(&folder.wanted.key, &mut start) {
                continue;
            }
            let mut found = Found::Other(Presence::Missing);
            for path in &folder.spellings {
                // Another spelling may lead to where a link points. Another namesake does not.
                let is_open = match found {
                    Found::Link => !folder.is_namesake,
                    other => other == Found::Other(Presence::Missing),
                };
                if is_open {
                    found = find(path)?;
                }
            }
            search.add(&folder.wanted.key, walk_through(folder, found, &start));
        }
        // After `restic repair index`, only a walk finds the files that have lost a chunk.
        if start.was_damaged && search.take_over(EVERYTHING, &mut start) {
            let goal = Goal::Everything {
                original: None,
                size: None,
            };
            search.add(EVERYTHING, Walk::new(tree, PathBuf::new(), goal));
        }
        Ok(search)
    }

    /// Keeps what is known of a folder, and returns whether it needs a walk.
    fn take_over(&mut self, path: &str, start: &mut Start<'_>) -> bool {
        let walks = start.earlier.walks.remove(path).unwrap_or_default();
        let presence = match start.earlier.folders.get(path) {
            Some(presence) if walks.stand(start.now) => *presence,
            _ => Presence::Unread,
        };
        let is_due = presence == Presence::Damaged || walks.are_due(self.subject, start.now);
        self.proof.folders.insert(path.to_owned(), presence);
        self.proof.walks.insert(path.to_owned(), walks);
        is_due
    }

    /// Lets a walk go on where the last one stopped.
    fn add(&mut self, path: &'a str, mut walk: Walk<'a>) {
        let walks = self.proof.walks.get(path);
        if let Some((_, tally)) = walks.and_then(|walks| walks.unfinished.as_ref()) {
            walk.tally = tally.clone();
        }
        self.folders.push((path, walk));
    }

    pub(super) fn walks(&mut self) -> impl Iterator<Item = &mut Walk<'a>> {
        let named = self.folders.iter_mut().chain(&mut self.paths);
        named.map(|(_, walk)| walk).chain([&mut self.sample])
    }

    pub(super) fn is_damaged(&mut self) -> bool {
        self.walks().any(|one| one.presence() == Presence::Damaged)
    }

    pub(super) fn has_sample(&mut self) -> bool {
        self.walks().any(|walk| walk.tally.has_sample)
    }

    pub(super) fn proof(self, now: i64) -> Proof {
        let mut proof = self.proof;
        proof.checked = now;
        for (path, walk) in self.paths {
            proof.paths.insert(path.to_owned(), walk.presence());
        }
        for (path, walk) in self.folders {
            let presence = walk.presence();
            if walk.is_done() || presence != Presence::Unread {
                proof.folders.insert(path.to_owned(), presence);
            }
            let walks = proof.walks.entry(path.to_owned()).or_default();
            let began = match walks.unfinished.take() {
                Some((began, _)) => began,
                None => Began::of(self.subject),
            };
            if !walk.is_done() {
                walks.unfinished = Some((began, walk.tally));
                continue;
            }
            // The sample has no room for a chunk of each folder every time.
            let sampled = match presence {
                Presence::Damaged | Presence::Missing => None,
                _ if walk.tally.has_sample || walk.tally.bytes == 0 => Some(now),
                _ => walks.ended.and_then(|ended| ended.sampled),
            };
            walks.ended = Some(Ended {
                began,
                time: now,
                bytes: walk.tally.bytes,
                sampled,
            });
        }
        proof
    }
}

fn walk_through<'a>(folder: &Folder<'_>, found: Found, start: &Start<'a>) -> Walk<'a> {
    if folder.is_namesake {
        // Without a folder of that name, the data may be anywhere in the snapshot.
        let found = match found {
            Found::Other(Presence::Missing) => Found::Other(Presence::Stored),
            found => found,
        };
        return Walk::new(found, PathBuf::new(), Goal::AnyData);
    }
    let original = folder.original.as_ref().map(|_| Original {
        began: start.top.began,
        boundaries: start.boundaries,
    });
    let size = folder.wanted.size;
    let path = folder.original.clone().unwrap_or_default();
    Walk::new(found, path, Goal::Everything { original, size })
}
