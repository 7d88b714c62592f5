//! One read-back: the index, the walks through the snapshots, and the sample.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use gjallarhorn_service::{Failure, FailureKind};

use super::super::{FILE_LIMIT, Listed};
use super::catalog::Catalog;
use super::locate::Found;
use super::meter::{Meter, Phase, Stop};
use super::proof::{Proof, Proofs};
use super::repository::{Loaded, Repository, index_files};
use super::search::{Search, Start, Top};
use super::subject::Subject;
use super::walk::{Room, Walk};
use crate::model::read_back::Presence;
use crate::tools::restic::parse::index::Kind;
use crate::tools::restic::parse::{Id, Key, Snapshot, file, tree};

/// The most that the sample of one read-back takes.
const SAMPLE_BYTES: u64 = 16 << 20;
const SAMPLE_CHUNKS: usize = 256;
/// The folders that wait, in all walks together.
const WAITING: usize = 16_000;

/// What a read-back works with.
pub(super) struct Examination<'a> {
    pub(super) key: &'a Key,
    /// Why restic cannot open the repository.
    pub(super) fault: Option<String>,
    pub(super) listed: &'a Listed<'a>,
    pub(super) boundaries: BTreeSet<PathBuf>,
    pub(super) per_day: u64,
    pub(super) now: i64,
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
        repository.is_unusable |= self.fault.is_some();
        verify_again(&mut repository, &proofs.damaged_blobs, sample_bytes)?;

        let known = proofs.damage.clone().unwrap_or_default();
        let mut next = proofs.clone();
        if self
            .damaged_files(&repository)
            .any(|one| !known.contains(&one))
        {
            next.snapshots.values_mut().for_each(Proof::doubt);
        }
        let is_suspect = proofs.has_damage() || self.damaged_files(&repository).count() > 0;
        let due = subjects
            .iter()
            .filter(|subject| is_suspect || proofs.is_due(subject, self.now));
        let mut searches = self.search(&mut repository, due, &next, share)?;
        let blobs = repository.damaged_blobs.len();
        sample(&mut repository, &mut searches, sample_bytes)?;
        let mut sampled = BTreeSet::new();
        for search in &mut searches {
            if search.has_sample() {
                sampled.insert(&search.subject.item);
            }
        }
        // Other files may have the same chunks.
        if repository.damaged_blobs.len() > blobs
            && repository.meter.require(share + sample_bytes).is_ok()
        {
            searches.clear();
            next.snapshots.values_mut().for_each(Proof::doubt);
            searches = self.search(&mut repository, subjects.iter(), &next, share)?;
        }

        let mut broken = Vec::new();
        let mut is_all_read = true;
        for mut search in searches {
            let subject = search.subject;
            if search.is_damaged() {
                broken.push(subject);
                sampled.remove(&subject.item);
            }
            let proof = search.proof(self.now);
            is_all_read &= proof.has_seen_everything();
            next.snapshots.insert(subject.newest.id, proof);
        }
        let mut damage = Vec::from_iter(broken.iter().map(|one| {
            let id = one.newest.id >> 32;
            format!("snapshot {id:08x} cannot be restored completely")
        }));
        damage.extend(self.damaged_files(&repository));
        // `restic prune` moves blobs, and a disk may have been unplugged.
        if !damage.is_empty()
            && (index_files(repository.meter)? != files || !still_exist(repository.meter, &broken)?)
        {
            return Err(Stop::Later);
        }
        // The damage may be in what was not read.
        if damage.is_empty() && !is_all_read {
            damage = known;
        }
        next.sampled
            .extend(sampled.into_iter().map(|item| (item.clone(), self.now)));
        *proofs = Proofs {
            damage: Some(damage),
            damaged_blobs: repository.damaged_blobs,
            seed,
            ..next
        };
        Ok(())
    }

    /// In words.
    fn damaged_files(&self, repository: &Repository<'_, '_>) -> impl Iterator<Item = String> {
        let files = repository.damaged_files.iter();
        let files = files.map(|file| format!("{file} is damaged or gone"));
        self.fault.clone().into_iter().chain(files)
    }

    /// Walks through snapshots for about `bytes`. The walks take turns, so that a large folder does
    /// not starve the others.
    fn search(
        &'a self,
        repository: &mut Repository<'_, '_>,
        subjects: impl Iterator<Item = &'a Subject<'a>>,
        proofs: &Proofs,
        bytes: u64,
    ) -> Result<Vec<Search<'a>>, Stop> {
        let mut searches = Vec::new();
        for subject in subjects {
            let earlier = proofs.newest(&subject.series);
            let start = Start {
                top: self.top(repository.meter, subject)?,
                earlier: earlier.map(|(_, proof)| proof.clone()).unwrap_or_default(),
                was_damaged: proofs.has_damage(),
                boundaries: &self.boundaries,
                now: self.now,
            };
            searches.push(Search::begin(repository, subject, start)?);
        }
        let mut walks: Vec<&mut Walk<'_>> = searches.iter_mut().flat_map(Search::walks).collect();
        let count = walks.len().max(1);
        let room = Room {
            // With one, the folder that was counted last would keep out the next.
            waiting: (WAITING / count).max(2),
            candidates: (16 * SAMPLE_CHUNKS / count).clamp(1, SAMPLE_CHUNKS),
        };
        let phase = Phase::new(repository.meter, bytes);
        while !walks.is_empty() && phase.allows(repository.meter, 0) {
            for walk in &mut walks {
                if phase.allows(repository.meter, 0) {
                    walk.step(repository, room)?;
                }
            }
            walks.retain(|walk| !walk.is_done());
        }
        Ok(searches)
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

fn still_exist(meter: &mut Meter<'_>, subjects: &[&Subject<'_>]) -> Result<bool, Stop> {
    let files = meter.list("snapshots", super::super::MOST_FILES)?;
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
    for walk in searches.iter_mut().flat_map(Search::walks) {
        walk.tally.has_sample |= has(walk, Loaded::Intact);
        if has(walk, Loaded::Damaged) {
            walk.fail();
        }
    }
    Ok(())
}
