//! A walk through one folder of a snapshot, tree by tree, and what it shows.
//!
//! The folders below it are taken in the order of the hashes of their names. So a walk can stop,
//! and go on at the same place in a later snapshot, and no name has to be kept.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt as _;
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::locate::Found;
use super::meter::Stop;
use super::original::{Lacking, Original, fingerprint};
use super::repository::{Chunks, Loaded, Repository};
use crate::model::read_back::Presence;
use crate::tools::restic::parse::tree::{Kind, Node};
use crate::tools::restic::parse::{Id, index};

/// A folder with a longer path is not entered. This limits the depth too.
const LONGEST_PATH: usize = 2048;
/// Of a folder with more entries, the original is not compared.
const MOST_ENTRIES: usize = 500_000;
/// So many trees are read for a sample of a whole snapshot.
const SAMPLED_TREES: u64 = 32;
/// A dataset counts its metadata too: so many bytes for itself, and for each entry.
const DATASET_OVERHEAD: u64 = 256 << 10;
const ENTRY_OVERHEAD: u64 = 8 << 10;

/// How far a walk goes.
#[derive(Clone, Copy)]
pub(super) enum Goal<'a> {
    /// To the first file with data.
    AnyData,
    /// Through some folders, which are others each time.
    Sample,
    /// Through everything. `original` is given on this machine, `size` for a dataset.
    Everything {
        original: Option<Original<'a>>,
        size: Option<u64>,
    },
}

/// The memory that each walk may take.
#[derive(Clone, Copy)]
pub(super) struct Room {
    /// Folders that wait. Those that do not fit are found again from the top.
    pub(super) waiting: usize,
    /// Chunks for the sample.
    pub(super) candidates: usize,
}

/// What a walk has seen so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(super) struct Tally {
    /// The way to the last folder that was counted.
    last: Option<Vec<u64>>,
    has_skipped: bool,
    /// Whether a chunk was read, and was intact.
    pub(super) has_sample: bool,
    trees: u64,
    entries: u64,
    pub(super) bytes: u64,
    largest: u64,
    lacking: Lacking,
}

/// A folder that was not read yet.
#[derive(Clone)]
struct Waiting {
    tree: Id,
    path: PathBuf,
    /// The number of folders between it and the top, and its rank among its neighbours. `None` for
    /// the top.
    place: Option<(usize, u64)>,
}

pub(super) struct Walk<'a> {
    goal: Goal<'a>,
    top: Option<Waiting>,
    /// The next one is the last.
    waiting: Vec<Waiting>,
    /// Whether folders behind these had no room.
    is_cut: bool,
    /// The ranks of the folders down to the one that is read.
    way: Vec<u64>,
    /// The result, if nothing else can change it.
    settled: Option<Presence>,
    pub(super) tally: Tally,
    /// Chunks for the sample, by their rank.
    pub(super) candidates: BTreeMap<u64, Id>,
}

impl<'a> Walk<'a> {
    /// `path` is where the original is, if that is on this machine.
    pub(super) fn new(found: Found, path: PathBuf, goal: Goal<'a>) -> Walk<'a> {
        let mut walk = Walk {
            goal,
            top: None,
            waiting: Vec::new(),
            is_cut: false,
            way: Vec::new(),
            settled: None,
            tally: Tally::default(),
            candidates: BTreeMap::new(),
        };
        match (found, goal) {
            (Found::Folder(tree), _) => {
                let place = None;
                walk.top = Some(Waiting { tree, path, place });
            }
            // The links of this machine were followed before. One of another host may lead to a
            // folder in the snapshot.
            (Found::Link, Goal::Everything { original: None, .. }) => {
                walk.settled = Some(Presence::Part);
            }
            (Found::Link, _) => walk.settled = Some(Presence::Missing),
            (Found::Other(presence), _) => walk.settled = Some(presence),
        }
        walk.waiting.extend(walk.top.clone());
        walk
    }

    pub(super) fn is_done(&self) -> bool {
        let has_arrived = match self.goal {
            Goal::AnyData => self.tally.bytes > 0,
            Goal::Sample => self.tally.trees >= SAMPLED_TREES && !self.candidates.is_empty(),
            Goal::Everything { .. } => false,
        };
        has_arrived || self.settled.is_some() || self.waiting.is_empty()
    }

    /// Reads the next tree.
    pub(super) fn step(
        &mut self,
        repository: &mut Repository<'_, '_>,
        room: Room,
    ) -> Result<(), Stop> {
        let Some(Waiting { tree, path, place }) = self.waiting.pop() else {
            return Ok(());
        };
        self.way.truncate(place.map_or(0, |(above, _)| above));
        self.way.extend(place.map(|(_, rank)| rank));
        // A folder that was counted is read again only to find the rest of those below it.
        let last = self.tally.last.as_deref();
        let behind = last.and_then(|last| last.strip_prefix(self.way.as_slice()));
        let is_new = behind.is_none();
        let lowest_rank = behind.and_then(<[u64]>::first).copied().unwrap_or(0);
        let original = match self.goal {
            Goal::Everything { original, .. } => original,
            _ => None,
        };
        let bytes_before = self.tally.bytes;
        let mut stored = Vec::new();
        let mut below = BTreeMap::new();
        let mut has_only_markers = true;
        let loaded = repository.tree(tree, |chunks, node| {
            if is_new {
                if original.is_some() && stored.len() < MOST_ENTRIES {
                    stored.push(fingerprint(&node.name, node.kind));
                }
                has_only_markers &= is_marker(&node);
                self.count(chunks, &node, room.candidates);
            }
            let Some(tree) = node.subtree else { return };
            let rank = match self.goal {
                Goal::Sample => chunks.catalog.rank(tree),
                _ => Id::of(&node.name).short(),
            };
            let path = path.join(OsStr::from_bytes(&node.name));
            if path.as_os_str().len() > LONGEST_PATH {
                self.tally.has_skipped = true;
            } else if rank >= lowest_rank
                && !original.is_some_and(|original| original.boundaries.contains(&path))
            {
                let place = Some((self.way.len(), rank));
                below.insert(rank, Waiting { tree, path, place });
            }
            // One more than there is room for shows that some were dropped.
            if below.len() > room.waiting + 1 {
                below.pop_last();
            }
        })?;
        match (loaded, original) {
            (Loaded::Damaged, _) => self.fail(),
            (Loaded::Skipped, _) => self.tally.has_skipped = true,
            (Loaded::Intact, _) if !is_new => {}
            (Loaded::Intact, Some(original)) if stored.len() < MOST_ENTRIES => {
                stored.sort_unstable();
                original.compare(&path, &stored, &mut self.tally.lacking);
            }
            (Loaded::Intact, _) => self.tally.lacking.is_uncertain = true,
        }
        if has_only_markers {
            self.tally.bytes = bytes_before;
        }
        if is_new {
            self.tally.trees += 1;
            self.tally.last = Some(self.way.clone());
        }
        self.wait_for(below.into_values(), room);
        Ok(())
    }

    /// Adds folders that come before all that wait.
    fn wait_for(&mut self, folders: impl DoubleEndedIterator<Item = Waiting>, room: Room) {
        self.waiting.extend(folders.rev());
        if self.waiting.len() > room.waiting {
            self.waiting.drain(..self.waiting.len() - room.waiting);
            self.is_cut = true;
        }
        if self.waiting.is_empty() && self.is_cut {
            self.waiting.extend(self.top.clone());
            self.is_cut = false;
        }
    }

    fn count(&mut self, chunks: Chunks<'_>, node: &Node, most_candidates: usize) {
        self.tally.entries += 1;
        let content = node.content.as_deref().unwrap_or_default();
        if content.is_empty() {
            return;
        }
        self.tally.bytes = self.tally.bytes.saturating_add(node.size.max(1));
        self.tally.largest = self.tally.largest.max(node.size);
        for chunk in content {
            let rank = chunks.catalog.rank(*chunk);
            let is_wanted = self.candidates.len() < most_candidates
                || self
                    .candidates
                    .last_key_value()
                    .is_some_and(|(last, _)| rank < *last);
            let has_place = || chunks.catalog.places(index::Kind::Data, *chunk).count() > 0;
            if !chunks.has(*chunk) {
                self.fail();
            } else if is_wanted && has_place() {
                self.candidates.insert(rank, *chunk);
                if self.candidates.len() > most_candidates {
                    self.candidates.pop_last();
                }
            }
        }
    }

    /// Something that it needs is not what was written.
    pub(super) fn fail(&mut self) {
        self.settled = Some(Presence::Damaged);
    }

    /// What the snapshot has of the folder.
    pub(super) fn presence(&self) -> Presence {
        let is_complete = self.waiting.is_empty() && !self.tally.has_skipped;
        match (self.settled, self.goal) {
            (Some(presence), _) => presence,
            (_, Goal::Everything { size, .. }) if is_complete => self.compared(size),
            // The rest cannot bring back what is known to be left out.
            (_, Goal::Everything { .. }) if self.tally.lacking.bytes > 0 => Presence::Part,
            (_, Goal::Everything { .. }) => Presence::Unread,
            _ if self.tally.bytes > 0 => Presence::Stored,
            _ if is_complete => Presence::Missing,
            _ => Presence::Unread,
        }
    }

    /// The same after a walk through everything.
    fn compared(&self, size: Option<u64>) -> Presence {
        let Tally {
            bytes,
            entries,
            largest,
            lacking,
            ..
        } = self.tally;
        // The last record of a file may double its size in a dataset.
        let explained = bytes
            .saturating_mul(2)
            .saturating_add(entries * ENTRY_OVERHEAD + DATASET_OVERHEAD);
        let is_too_small = size.is_some_and(|size| size > explained);
        // A sandbox may show this process the same empty mount point that restic has stored.
        let is_mount_point =
            bytes == 0 && !lacking.has_files && (is_too_small || (size.is_some() && entries == 0));
        if lacking.bytes > bytes.saturating_mul(10) || is_mount_point {
            Presence::Missing
        } else if lacking.bytes > 0
            || lacking.largest_changed > largest
            || (bytes == 0 && lacking.has_files)
        {
            // A busy database changes after each backup. If it was left out, it is larger than any
            // file that was not.
            Presence::Part
        } else if !lacking.is_uncertain {
            Presence::Whole
        } else if bytes == 0 || is_too_small {
            Presence::Part
        } else {
            Presence::Stored
        }
    }
}

/// Whether it may be the file of `--exclude-if-present` or `--exclude-caches`, which restic stores
/// in place of the folder's data.
fn is_marker(node: &Node) -> bool {
    node.kind == Kind::File && node.size < 1024 && {
        let name = String::from_utf8_lossy(&node.name).to_ascii_lowercase();
        name.starts_with('.')
            || ["cachedir.tag", "backup", "ignore", "exclude"]
                .iter()
                .any(|word| name.contains(word))
    }
}
