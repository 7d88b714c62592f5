//! One read-back: the index, the walks through the snapshots, and the sample.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use gjallarhorn_service::{Failure, FailureKind};
use jiff::Timestamp;

use super::super::{FILE_LIMIT, Listed};
use super::catalog::Catalog;
use super::locate::{Found, Locator};
use super::meter::{Meter, Phase, Stop};
use super::original::Original;
use super::proof::{Proof, Proofs};
use super::repository::{Loaded, Repository, index_files};
use super::subject::Subject;
use super::walk::{Goal, Room, Walk};
use crate::model::read_back::Presence;
use crate::parse::restic::index::Kind;
use crate::parse::restic::{Id, Key, Snapshot, file, tree};

/// The most that the sample of one read-back takes.
const SAMPLE_BYTES: u64 = 16 << 20;
const SAMPLE_CHUNKS: usize = 256;
/// The memory for the folders that wait.
const WAITING_BYTES: usize = 6 << 20;

/// What a read-back works with.
pub(super) struct Examination<'a> {
    pub(super) key: &'a Key,
    pub(super) listed: &'a Listed<'a>,
    pub(super) boundaries: BTreeSet<PathBuf>,
    pub(super) per_day: u64,
    pub(super) now: i64,
}

/// The top of a snapshot.
#[derive(Clone, Copy)]
struct Top {
    tree: Found,
    /// When its backup began, whatever `--time` said.
    began: Timestamp,
}

/// The walks through one snapshot.
struct Search<'a> {
    subject: &'a Subject<'a>,
    whole: Walk<'a>,
    paths: Vec<(&'a str, Walk<'a>)>,
    folders: Vec<(&'a str, Walk<'a>)>,
    has_sample: bool,
}

impl<'a> Examination<'a> {
    /// Reads back the snapshots that are due, and all if something is damaged. `proofs` changes
    /// only on success.
    pub(super) fn run(
        &'a self,
        meter: &mut Meter<'_>,
        subjects: &'a [Subject<'a>],
        proofs: &mut Proofs,
    ) -> Result<(), Stop> {
        let files = index_files(meter)?;
        let index_bytes = files
            .values()
            .fold(0_u64, |sum, size| sum.saturating_add(meter.cost(*size)));
        // The same share each time, so that the last snapshot of a day is searched as deeply as the
        // first.
        let share = self.per_day.saturating_sub(index_bytes) / 4;
        let sample_bytes = SAMPLE_BYTES.min(share);
        meter.require(index_bytes.saturating_add(share + sample_bytes))?;
        // Another sample might pass the damage by, and end its alert.
        let seed = if proofs.has_damage() {
            proofs.seed
        } else {
            Id::of(&self.now.to_be_bytes()).short()
        };
        let catalog = Catalog::new(index_bytes, seed, &proofs.damaged_blobs);
        let mut repository = Repository::open(meter, self.key, &files, catalog)?;
        verify_again(&mut repository, &proofs.damaged_blobs, sample_bytes)?;

        let is_suspect = proofs.has_damage() || !repository.damaged_files.is_empty();
        let due = subjects
            .iter()
            .filter(|subject| is_suspect || proofs.is_due(subject, self.now));
        let mut searches = self.search(&mut repository, due, share)?;
        let known = repository.damaged_blobs.len();
        sample(&mut repository, &mut searches, sample_bytes)?;
        let sampled: BTreeSet<u64> = searches
            .iter()
            .filter(|search| search.has_sample)
            .map(|search| search.subject.newest.id)
            .collect();
        if repository.damaged_blobs.len() > known
            && repository.meter.require(share + sample_bytes).is_ok()
        {
            // Other files may have the same chunks.
            searches.clear();
            searches = self.search(&mut repository, subjects.iter(), share)?;
        }

        let mut damage = Vec::from_iter(
            repository
                .damaged_files
                .iter()
                .map(|file| format!("{file} is damaged or gone")),
        );
        let has_damage = !damage.is_empty();
        let broken: Vec<&Subject<'_>> = searches
            .iter()
            .filter(|one| one.is_damaged())
            .map(|one| one.subject)
            .collect();
        let words = |one: &&Subject<'_>| {
            format!(
                "snapshot {:08x} cannot be restored completely",
                one.newest.id >> 32
            )
        };
        damage.splice(..0, broken.iter().map(words));
        // `restic prune` moves blobs, and a disk may have been unplugged.
        if !damage.is_empty()
            && (index_files(repository.meter)? != files || !still_exist(repository.meter, &broken)?)
        {
            return Err(Stop::Later);
        }
        for search in &searches {
            proofs
                .snapshots
                .insert(search.subject.newest.id, search.proof(has_damage, self.now));
            if sampled.contains(&search.subject.newest.id)
                && broken.iter().all(|one| one.item != search.subject.item)
            {
                proofs.sampled.insert(search.subject.item.clone(), self.now);
            }
        }
        (proofs.damage, proofs.damaged_blobs, proofs.seed) =
            (Some(damage), repository.damaged_blobs, seed);
        Ok(())
    }

    /// Walks through snapshots for about `bytes`. The walks take turns, so that a large folder does
    /// not starve the others.
    fn search(
        &'a self,
        repository: &mut Repository<'_, '_>,
        subjects: impl Iterator<Item = &'a Subject<'a>>,
        bytes: u64,
    ) -> Result<Vec<Search<'a>>, Stop> {
        let mut searches = subjects
            .map(|subject| self.begin(repository, subject))
            .collect::<Result<Vec<_>, _>>()?;
        let mut walks: Vec<&mut Walk<'_>> = searches.iter_mut().flat_map(Search::walks).collect();
        let candidates = (16 * SAMPLE_CHUNKS / walks.len().max(1)).clamp(1, SAMPLE_CHUNKS);
        let (mut room, phase) = (
            Room {
                waiting: WAITING_BYTES,
                candidates,
            },
            Phase::new(repository.meter, bytes),
        );
        while !walks.is_empty() && phase.allows(repository.meter, 0) {
            for walk in &mut walks {
                if phase.allows(repository.meter, 0) {
                    walk.step(repository, &mut room)?;
                }
            }
            walks.retain(|walk| !walk.is_done());
        }
        Ok(searches)
    }

    /// Finds the way to each path and folder.
    fn begin(
        &'a self,
        repository: &mut Repository<'_, '_>,
        subject: &'a Subject<'a>,
    ) -> Result<Search<'a>, Stop> {
        let Top { tree, began } = self.top(repository.meter, subject)?;
        let spellings = subject
            .folders
            .iter()
            .flat_map(|folder| &folder.spellings)
            .map(String::as_str);
        let asked = subject.paths.iter().copied().chain(spellings);
        let mut locator = match tree {
            Found::Folder(root) => Some(Locator::new(root, &subject.newest.origin.paths, asked)),
            _ => None,
        };
        let mut find = |path: &str| {
            locator
                .as_mut()
                .map_or(Ok(tree), |locator| locator.find(repository, path))
        };
        let (mut paths, mut folders) = (Vec::new(), Vec::new());
        for path in &subject.paths {
            paths.push((*path, Walk::new(find(path)?, PathBuf::new(), Goal::AnyData)));
        }
        for folder in &subject.folders {
            let mut found = Found::Link;
            for path in &folder.spellings {
                if matches!(found, Found::Link | Found::Other(Presence::Missing)) {
                    found = find(path)?;
                }
            }
            let original = folder.original.as_ref().map(|_| Original {
                began,
                boundaries: &self.boundaries,
            });
            let goal = Goal::Everything {
                original,
                size: folder.wanted.size,
            };
            folders.push((
                folder.wanted.path.as_str(),
                Walk::new(found, folder.original.clone().unwrap_or_default(), goal),
            ));
        }
        Ok(Search {
            subject,
            whole: Walk::new(tree, PathBuf::new(), Goal::Sample),
            paths,
            folders,
            has_sample: false,
        })
    }

    /// Reads the file of a snapshot again: it may have been damaged since.
    fn top(&self, meter: &mut Meter<'_>, subject: &Subject<'_>) -> Result<Top, Stop> {
        let (id, entry) = self
            .listed
            .iter()
            .find(|(id, _)| id.short() == subject.newest.id)
            .ok_or(Stop::Later)?;
        let (name, began) = (format!("snapshots/{id}"), subject.newest.started);
        let stored = meter
            .get(&name, 0, entry.size.min(FILE_LIMIT.try_into().unwrap_or(0)))?
            .unwrap_or_default();
        let Ok(json) = file::json(*id, &stored, self.key, FILE_LIMIT) else {
            return Ok(Top {
                tree: Found::Other(Presence::Damaged),
                began,
            });
        };
        let root = tree::root(&json)
            .ok_or_else(|| Failure::new(FailureKind::Malformed, "find the tree of", name))?;
        let counted = Snapshot::parse(&json)
            .ok()
            .and_then(|snapshot| snapshot.summary?.backup_start);
        Ok(Top {
            tree: Found::Folder(root),
            began: counted.unwrap_or(began),
        })
    }
}

impl<'a> Search<'a> {
    fn walks(&mut self) -> impl Iterator<Item = &mut Walk<'a>> {
        self.folders
            .iter_mut()
            .chain(&mut self.paths)
            .map(|(_, walk)| walk)
            .chain([&mut self.whole])
    }

    fn is_damaged(&self) -> bool {
        let mut walks = self
            .folders
            .iter()
            .chain(&self.paths)
            .map(|(_, walk)| walk)
            .chain([&self.whole]);
        walks.any(|walk| walk.presence(false) == Presence::Damaged)
    }

    fn proof(&self, has_damage: bool, now: i64) -> Proof {
        let has_damage = has_damage || self.is_damaged();
        let of = |walks: &[(&str, Walk<'_>)]| {
            walks
                .iter()
                .map(|(path, walk)| ((*path).to_owned(), walk.presence(has_damage)))
                .collect()
        };
        Proof {
            checked: now,
            paths: of(&self.paths),
            folders: of(&self.folders),
        }
    }
}

fn still_exist(meter: &mut Meter<'_>, subjects: &[&Subject<'_>]) -> Result<bool, Stop> {
    let files = meter.list(|store| store.list("snapshots", super::super::MOST_FILES))?;
    let ids: BTreeSet<u64> = files
        .iter()
        .filter_map(|file| Some(Id::parse(&file.name)?.short()))
        .collect();
    Ok(subjects
        .iter()
        .all(|subject| ids.contains(&subject.newest.id)))
}

/// Reads the blobs that were damaged. Once `bytes` are used and one of them still is, the rest
/// count as damaged too.
fn verify_again(
    repository: &mut Repository<'_, '_>,
    blobs: &BTreeSet<Id>,
    bytes: u64,
) -> Result<(), Stop> {
    let phase = Phase::new(repository.meter, bytes);
    for blob in blobs {
        if repository.damaged_blobs.is_empty() || phase.allows(repository.meter, 0) {
            repository.verify(Kind::Data, *blob)?;
            repository.verify(Kind::Tree, *blob)?;
        } else {
            repository.damaged_blobs.insert(*blob);
        }
    }
    Ok(())
}

/// Reads chunks for at most `bytes`: first one of each walk, then a second of each.
fn sample(
    repository: &mut Repository<'_, '_>,
    searches: &mut [Search<'_>],
    bytes: u64,
) -> Result<(), Stop> {
    let mut candidates = BTreeSet::new();
    for walk in searches.iter_mut().flat_map(Search::walks) {
        candidates.extend(
            walk.candidates
                .iter()
                .enumerate()
                .map(|(turn, (rank, chunk))| (turn, *rank, *chunk)),
        );
    }
    let (phase, mut results) = (Phase::new(repository.meter, bytes), BTreeMap::new());
    for (_, _, chunk) in candidates {
        let length = repository
            .catalog
            .places(Kind::Data, chunk)
            .next()
            .map_or(0, |(_, place)| place.length);
        if results.len() < SAMPLE_CHUNKS
            && !results.contains_key(&chunk)
            && phase.allows(repository.meter, length.into())
        {
            results.insert(chunk, repository.verify(Kind::Data, chunk)?);
        }
    }
    let has = |walk: &Walk<'_>, result| {
        walk.candidates
            .values()
            .any(|chunk| results.get(chunk) == Some(&result))
    };
    for search in searches {
        search
            .walks()
            .filter(|walk| has(walk, Loaded::Damaged))
            .for_each(Walk::fail);
        let has_sample = search.walks().any(|walk| has(walk, Loaded::Intact));
        search.has_sample = has_sample;
    }
    Ok(())
}
