//! Where a path of the host is in the tree of a snapshot.
//!
//! A snapshot names absolute paths, but its tree has them as they were typed. After `cd /srv`,
//! `restic backup photos` stores `/srv/photos` as `/photos`, and `restic backup .` stores `/srv` as
//! `/`.

use std::collections::{BTreeMap, BTreeSet};

use super::meter::Stop;
use super::repository::{Chunks, Loaded, Repository};
use crate::model::read_back::Presence;
use crate::tools::restic::parse::Id;
use crate::tools::restic::parse::group::root_of;
use crate::tools::restic::parse::tree::{Kind, Node};

/// What is at a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Found {
    Folder(Id),
    /// The path, or a folder on its way, is a link.
    Link,
    /// It is a file, it is not there, or the way cannot be read.
    Other(Presence),
}

const MISSING: Found = Found::Other(Presence::Missing);

/// The entries of a folder that may be on the way to a path.
struct Listing {
    entries: BTreeMap<Vec<u8>, Found>,
    /// What any other name leads to.
    others: Found,
    /// Whether it has a name that is in none of the paths that restic was given.
    has_strays: bool,
}

/// Finds paths in one snapshot, and reads each folder on their way once.
pub(super) struct Locator<'a> {
    root: Id,
    /// The paths that restic was given, sorted.
    given: &'a [String],
    given_names: BTreeSet<&'a [u8]>,
    asked_names: BTreeSet<&'a [u8]>,
    listings: BTreeMap<Id, Listing>,
}

fn names(path: &str) -> impl Iterator<Item = &[u8]> {
    path.split('/')
        .filter(|name| !name.is_empty())
        .map(str::as_bytes)
}

impl<'a> Locator<'a> {
    /// `asked` has all paths that will be looked for.
    pub(super) fn new(
        root: Id,
        given: &'a [String],
        asked: impl Iterator<Item = &'a str>,
    ) -> Locator<'a> {
        let given_names = given.iter().flat_map(|path| names(path)).collect();
        Locator {
            root,
            given,
            given_names,
            asked_names: asked.flat_map(names).collect(),
            listings: BTreeMap::new(),
        }
    }

    pub(super) fn find(
        &mut self,
        repository: &mut Repository<'_, '_>,
        path: &str,
    ) -> Result<Found, Stop> {
        let Some(given) = root_of(path, self.given) else {
            return Ok(MISSING);
        };
        let start = self.find_given(repository, given)?;
        self.descend(repository, start, &path[given.len()..])
    }

    fn find_given(
        &mut self,
        repository: &mut Repository<'_, '_>,
        given: &str,
    ) -> Result<Found, Stop> {
        let (root, has_dot) = (
            Found::Folder(self.root),
            self.listing(repository, self.root)?.has_strays,
        );
        if has_dot && self.given.len() == 1 {
            return Ok(root);
        }
        for (start, _) in given.match_indices('/') {
            let typed = &given[start..];
            let is_of_other = |other: &String| {
                other != given && names(other).zip(names(typed)).all(|(a, b)| a == b)
            };
            if start == 0 || !self.given.iter().any(is_of_other) {
                let found = self.descend(repository, root, typed)?;
                if found != MISSING {
                    return Ok(found);
                }
            }
        }
        Ok(if has_dot && !self.given.iter().any(|other| other == "/") {
            root
        } else {
            MISSING
        })
    }

    fn descend(
        &mut self,
        repository: &mut Repository<'_, '_>,
        mut found: Found,
        path: &str,
    ) -> Result<Found, Stop> {
        for name in names(path) {
            found = match found {
                Found::Folder(tree) => {
                    let listing = self.listing(repository, tree)?;
                    listing.entries.get(name).copied().unwrap_or(listing.others)
                }
                // Nothing is below a file.
                Found::Other(Presence::Stored) => MISSING,
                end => end,
            };
        }
        Ok(found)
    }

    fn listing(&mut self, repository: &mut Repository<'_, '_>, tree: Id) -> Result<&Listing, Stop> {
        if !self.listings.contains_key(&tree) {
            let (mut entries, mut has_strays) = (BTreeMap::new(), false);
            let loaded = repository.tree(tree, |chunks, node| {
                has_strays |= !self.given_names.contains(node.name.as_slice());
                if self.asked_names.contains(node.name.as_slice()) {
                    entries.insert(node.name.clone(), found(chunks, &node));
                }
            })?;
            let failed = |why| Listing {
                entries: BTreeMap::new(),
                others: Found::Other(why),
                has_strays: false,
            };
            let listing = match loaded {
                Loaded::Intact => Listing {
                    entries,
                    others: MISSING,
                    has_strays,
                },
                Loaded::Damaged => failed(Presence::Damaged),
                Loaded::Skipped => failed(Presence::Unread),
            };
            self.listings.insert(tree, listing);
        }
        Ok(&self.listings[&tree])
    }
}

fn found(chunks: Chunks<'_>, node: &Node) -> Found {
    match (
        node.kind,
        node.subtree,
        node.content.as_deref().unwrap_or_default(),
    ) {
        (Kind::Dir, Some(tree), _) => Found::Folder(tree),
        (Kind::Symlink, ..) => Found::Link,
        (_, _, []) => MISSING,
        (_, _, content) if content.iter().all(|chunk| chunks.has(*chunk)) => {
            Found::Other(Presence::Stored)
        }
        _ => Found::Other(Presence::Damaged),
    }
}
