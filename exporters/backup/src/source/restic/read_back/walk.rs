//! A walk through one folder of a snapshot, tree by tree, and what it shows.

use std::collections::{BTreeMap, VecDeque};
use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt as _;
use std::path::PathBuf;

use super::locate::Found;
use super::meter::Stop;
use super::original::{Lacking, Original, fingerprint};
use super::repository::{Loaded, Repository};
use crate::model::read_back::Presence;
use crate::parse::restic::tree::{Kind, Node};
use crate::parse::restic::{Id, index};

/// A folder with a longer path is not entered. This limits the depth too.
const LONGEST_PATH: usize = 2048;
/// The upper folders come first, as excludes name those. With more than so many waiting, the walk
/// goes down to save memory.
const BREADTH: usize = 1000;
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

/// The memory that a step may take.
#[derive(Clone, Copy)]
pub(super) struct Room {
    /// Bytes for the folders that wait, in all walks together.
    pub(super) waiting: usize,
    /// Chunks for the sample, in each walk.
    pub(super) candidates: usize,
}

pub(super) struct Walk<'a> {
    goal: Goal<'a>,
    waiting: VecDeque<(Id, PathBuf)>,
    /// The result, if nothing else can change it.
    settled: Option<Presence>,
    has_skipped: bool,
    trees: u64,
    entries: u64,
    bytes: u64,
    largest: u64,
    lacking: Lacking,
    /// Chunks for the sample, by their rank.
    pub(super) candidates: BTreeMap<u64, Id>,
}

impl<'a> Walk<'a> {
    /// `folder` is where the original is, if that is on this machine.
    pub(super) fn new(found: Found, folder: PathBuf, goal: Goal<'a>) -> Walk<'a> {
        let is_here = matches!(
            goal,
            Goal::Everything {
                original: Some(_),
                ..
            }
        );
        let (waiting, settled) = match found {
            Found::Folder(tree) => (VecDeque::from([(tree, folder)]), None),
            // The links of this machine were followed before. One of another host may lead to a
            // folder in the snapshot.
            Found::Link if matches!(goal, Goal::Everything { .. }) && !is_here => {
                (VecDeque::new(), Some(Presence::Part))
            }
            Found::Link => (VecDeque::new(), Some(Presence::Missing)),
            Found::Other(presence) => (VecDeque::new(), Some(presence)),
        };
        let (lacking, candidates) = (Lacking::default(), BTreeMap::new());
        Walk {
            goal,
            waiting,
            settled,
            has_skipped: false,
            trees: 0,
            entries: 0,
            bytes: 0,
            largest: 0,
            lacking,
            candidates,
        }
    }

    pub(super) fn is_done(&self) -> bool {
        let has_arrived = match self.goal {
            Goal::AnyData => self.bytes > 0,
            Goal::Sample => self.trees >= SAMPLED_TREES && !self.candidates.is_empty(),
            Goal::Everything { .. } => false,
        };
        has_arrived || self.settled.is_some() || self.waiting.is_empty()
    }

    fn original(&self) -> Option<Original<'a>> {
        if let Goal::Everything { original, .. } = self.goal {
            original
        } else {
            None
        }
    }

    /// Reads the next tree.
    pub(super) fn step(
        &mut self,
        repository: &mut Repository<'_, '_>,
        room: &mut Room,
    ) -> Result<(), Stop> {
        let is_broad = matches!(self.goal, Goal::Everything { .. })
            && self.bytes > 0
            && self.waiting.len() < BREADTH;
        let next = if is_broad {
            self.waiting.pop_front()
        } else {
            self.waiting.pop_back()
        };
        let Some((tree, folder)) = next else {
            return Ok(());
        };
        let memory = |folder: &PathBuf| folder.capacity() + 2 * size_of::<(Id, PathBuf)>();
        room.waiting += memory(&folder);
        let (original, bytes_before) = (self.original(), self.bytes);
        let (mut stored, mut below, mut has_only_markers) = (Vec::new(), Vec::new(), true);
        let loaded = repository.tree(tree, |repository, node| {
            stored.extend(
                (original.is_some() && stored.len() < MOST_ENTRIES)
                    .then(|| fingerprint(&node.name, node.kind)),
            );
            has_only_markers &= is_marker(&node);
            self.count(repository, &node, room.candidates);
            let Some(subtree) = node.subtree else { return };
            let path = folder.join(OsStr::from_bytes(&node.name));
            match room.waiting.checked_sub(memory(&path)) {
                _ if original.is_some_and(|original| original.boundaries.contains(&path)) => {}
                Some(left) if path.as_os_str().len() <= LONGEST_PATH => {
                    room.waiting = left;
                    below.push((subtree, path));
                }
                _ => self.has_skipped = true,
            }
        })?;
        match (loaded, original) {
            (Loaded::Damaged, _) => self.settled = Some(Presence::Damaged),
            (Loaded::Skipped, _) => self.has_skipped = true,
            (Loaded::Intact, Some(original)) if stored.len() < MOST_ENTRIES => {
                stored.sort_unstable();
                original.compare(&folder, &stored, &mut self.lacking);
            }
            (Loaded::Intact, _) => self.lacking.is_uncertain = true,
        }
        if has_only_markers {
            self.bytes = bytes_before;
        }
        if matches!(self.goal, Goal::Sample) {
            below.sort_unstable_by_key(|(tree, _)| repository.catalog.rank(*tree));
        }
        self.waiting.extend(below);
        self.trees += 1;
        if self.is_done() && !self.waiting.is_empty() {
            self.has_skipped = true;
            room.waiting += std::mem::take(&mut self.waiting)
                .iter()
                .map(|(_, folder)| memory(folder))
                .sum::<usize>();
        }
        Ok(())
    }

    fn count(&mut self, repository: &Repository<'_, '_>, node: &Node, most_candidates: usize) {
        self.entries += 1;
        let Some(chunks) = node.content.as_ref().filter(|chunks| !chunks.is_empty()) else {
            return;
        };
        (self.bytes, self.largest) = (
            self.bytes.saturating_add(node.size.max(1)),
            self.largest.max(node.size),
        );
        for chunk in chunks {
            let rank = repository.catalog.rank(*chunk);
            let is_wanted = self.candidates.len() < most_candidates
                || self
                    .candidates
                    .last_key_value()
                    .is_some_and(|(last, _)| rank < *last);
            if !repository.has_chunk(*chunk) {
                self.settled = Some(Presence::Damaged);
            } else if is_wanted
                && repository
                    .catalog
                    .places(index::Kind::Data, *chunk)
                    .next()
                    .is_some()
            {
                self.candidates.insert(rank, *chunk);
                if self.candidates.len() > most_candidates {
                    self.candidates.pop_last();
                }
            }
        }
    }

    /// A chunk of its sample is not what was written.
    pub(super) fn fail(&mut self) {
        self.settled = Some(Presence::Damaged);
    }

    /// What the snapshot has of the folder. `has_damage`: something in the repository is damaged.
    pub(super) fn presence(&self, has_damage: bool) -> Presence {
        let is_complete = self.waiting.is_empty() && !self.has_skipped;
        match (self.settled, self.goal) {
            (Some(presence), _) => presence,
            _ if self.bytes == 0 && !is_complete => Presence::Unread,
            // The damage may be in the rest.
            (_, Goal::Everything { .. }) if has_damage && !is_complete => Presence::Unread,
            (_, Goal::Everything { .. }) if self.lacking.bytes > 0 && !is_complete => {
                Presence::Part
            }
            (_, Goal::Everything { size, .. }) if is_complete => self.compared(size),
            _ if self.bytes == 0 => Presence::Missing,
            _ => Presence::Stored,
        }
    }

    /// The same after a walk through everything.
    fn compared(&self, size: Option<u64>) -> Presence {
        let Lacking {
            bytes: left_out,
            largest_changed,
            has_files,
            is_uncertain,
            ..
        } = self.lacking;
        // The last record of a file may double its size in a dataset.
        let explained = self
            .bytes
            .saturating_mul(2)
            .saturating_add(self.entries * ENTRY_OVERHEAD + DATASET_OVERHEAD);
        let is_too_small = size.is_some_and(|size| size > explained);
        // A sandbox may show this process the same empty mount point that restic has stored.
        let is_mount_point = self.bytes == 0
            && !has_files
            && (is_too_small || (size.is_some() && self.entries == 0));
        if left_out > self.bytes.saturating_mul(10) || is_mount_point {
            Presence::Missing
        } else if left_out > 0 || largest_changed > self.largest || (self.bytes == 0 && has_files) {
            // A busy database changes after each backup. If it was left out, it is larger than any
            // file that was not.
            Presence::Part
        } else if !is_uncertain {
            Presence::Whole
        } else if self.bytes == 0 || is_too_small {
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
