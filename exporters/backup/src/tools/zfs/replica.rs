//! A copy of a dataset on another pool: which of its snapshots came from the original.
//!
//! A replicated snapshot has the guid and the creation time of its original. Snapshots that were
//! made on the copy itself do not count: they would make a dead replication look alive.

use gjallarhorn_service::Failure;
use gjallarhorn_text::wildcard::matches;
use gjallarhorn_zfs::source::datasets::{Datasets, List};
use jiff::{SignedDuration, Timestamp};

use super::parse::snapshot_name::Series;
use super::snapshots::{Details, Snapshot, Tally};
use crate::model::Item;

/// A copy that is so much older than that of another dataset has missed a nightly run.
const MISSED: SignedDuration = SignedDuration::from_hours(20);

/// How far a copy has come. Transaction groups are those of the original's pool.
#[derive(Clone, Copy, Debug)]
pub(super) struct Progress {
    /// When its newest snapshot was created.
    pub(super) time: Timestamp,
    /// The transaction group of that one; 0 if the original does not have it any more.
    newest: u64,
    /// That of the first snapshot that it lacks.
    lacks: Option<u64>,
    /// Whether the replication makes its own snapshots.
    is_self_made: bool,
}

impl Progress {
    /// Whether the replication has come as far as `front` and passed over this copy, whose original
    /// was `written` to (bytes).
    pub(super) fn is_behind(self, front: Progress, written: Option<u64>) -> bool {
        let is_passed = self.lacks.is_some_and(|lacks| lacks <= front.newest)
            || (self.is_self_made && written != Some(0));
        is_passed && front.time.duration_since(self.time) > MISSED
    }
}

/// The snapshots of the original.
#[derive(Default)]
struct Originals {
    /// Guid and transaction group of each, sorted.
    all: Vec<(u64, u64)>,
    tally: Tally,
}

/// The item of the dataset `copy`: the snapshots that the dataset `original` has too, and older
/// ones; and how far it has come. Snapshots of the original whose names do not match `pattern` are
/// left out.
pub(super) fn item(
    datasets: &mut Datasets,
    copy: &str,
    original: &str,
    pattern: Option<&str>,
    details: &mut Details,
) -> Result<(Item, Option<Progress>), Failure> {
    let originals = Originals::read(datasets, original, pattern)?;
    let Some(oldest) = &originals.tally.oldest else {
        return Ok((orphan(datasets, copy, None, details)?, None));
    };
    let (mut common, mut others) = (Tally::default(), Vec::new());
    datasets.list(List::Snapshots, copy, |entry| {
        match originals.createtxg(entry.guid) {
            Some(_) => common.add(&entry, 1),
            None => others.push(entry.createtxg),
        }
    })?;
    match &common.oldest {
        // Replicated earlier, and deleted from the original since.
        Some(first) => {
            common.count += others
                .iter()
                .filter(|createtxg| **createtxg < first.createtxg)
                .count()
        }
        None if others.is_empty() => {}
        None => common = older(datasets, copy, original, oldest, details)?,
    }
    let newest = common
        .newest
        .last()
        .and_then(|newest| originals.createtxg(newest.guid))
        .unwrap_or(0);
    let missing = || {
        originals
            .all
            .iter()
            .map(|(_, createtxg)| *createtxg)
            .filter(|createtxg| *createtxg > newest)
    };
    let is_self_made = common
        .newest
        .last()
        .is_some_and(|newest| Series::of(&newest.name) == Series::SYNCOID);
    let item = Item {
        behind: Some(missing().count() as u64),
        ..common.item(datasets, copy, details)?
    };
    let progress = item.backups.last().map(|last| Progress {
        time: last.finished,
        newest,
        lacks: missing().min(),
        is_self_made,
    });
    Ok((item, progress))
}

/// The item of a copy that cannot be compared with its original. If it is known when the newest
/// snapshot that it has `received` was created, later ones do not count.
pub(super) fn orphan(
    datasets: &mut Datasets,
    copy: &str,
    received: Option<Timestamp>,
    details: &mut Details,
) -> Result<Item, Failure> {
    let limit = received.and_then(|time| time.checked_add(SignedDuration::from_secs(1)).ok());
    before(datasets, copy, limit.unwrap_or(Timestamp::MAX), details)?.item(datasets, copy, details)
}

impl Originals {
    fn read(
        datasets: &mut Datasets,
        dataset: &str,
        pattern: Option<&str>,
    ) -> Result<Originals, Failure> {
        let mut originals = Originals::default();
        datasets.list(List::Snapshots, dataset, |entry| {
            if pattern.is_none_or(|pattern| matches(pattern, entry.name)) {
                originals.all.push((entry.guid, entry.createtxg));
                originals.tally.add(&entry, 1);
            }
        })?;
        originals.all.sort_unstable();
        Ok(originals)
    }

    /// The transaction group in which the original of a snapshot was created; `None` if there is no
    /// original.
    fn createtxg(&self, guid: u64) -> Option<u64> {
        let place = self
            .all
            .binary_search_by_key(&guid, |(guid, _)| *guid)
            .ok()?;
        self.all.get(place).map(|(_, createtxg)| *createtxg)
    }
}

/// The snapshots of a copy that are older than the oldest one of the original. With no snapshot in
/// common, only these can have come from there.
fn older(
    datasets: &mut Datasets,
    copy: &str,
    original: &str,
    oldest: &Snapshot,
    details: &mut Details,
) -> Result<Tally, Failure> {
    let Some((limit, _)) = details.read(datasets, original, oldest)? else {
        return Ok(Tally::default());
    };
    before(datasets, copy, limit, details)
}

/// The snapshots of a copy that were created before `limit`.
fn before(
    datasets: &mut Datasets,
    copy: &str,
    limit: Timestamp,
    details: &mut Details,
) -> Result<Tally, Failure> {
    let mut all = Vec::new();
    datasets.list(List::Snapshots, copy, |entry| {
        all.push(Snapshot::from(&entry))
    })?;
    all.sort_unstable_by_key(|snapshot| snapshot.createtxg);
    // Their times are in order, and each has to be read by itself.
    let (mut first, mut end) = (
        if limit == Timestamp::MAX {
            all.len()
        } else {
            0
        },
        all.len(),
    );
    while first < end {
        let middle = usize::midpoint(first, end);
        match details.read(datasets, copy, &all[middle])? {
            Some((created, _)) if created >= limit => end = middle,
            _ => first = middle + 1,
        }
    }
    all.truncate(first);
    Ok(Tally {
        count: first,
        oldest: all.first().cloned(),
        newest: all.pop().into_iter().collect(),
    })
}
