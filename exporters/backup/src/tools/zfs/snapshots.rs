//! The snapshots of one dataset: from a list of any length to a few items.

use std::collections::BTreeMap;

use gjallarhorn_service::Failure;
use gjallarhorn_text::wildcard::matches;
use gjallarhorn_zfs::parse::listing::Entry;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::datasets::{Datasets, List};
use jiff::Timestamp;

use super::pace::{RECENT, slow_schedule};
use super::parse::snapshot_name::Series;
use crate::model::{Backup, Item, Outcome};

/// Before OpenZFS 2.2 the kernel does not say when snapshots were destroyed. They are listed again
/// after this time (seconds).
const LIST_INTERVAL: i64 = 1800;

/// The state of a dataset and its original when their snapshots are listed.
#[derive(Debug, Default)]
pub(super) struct Listing {
    /// In seconds since 1970; `None` if they were never listed.
    time: Option<i64>,
    /// Of each one that exists: when its snapshots last changed, and the name of the newest.
    changes: [Option<(Option<u64>, Option<String>)>; 2],
}

impl Listing {
    pub(super) fn new(datasets: [Option<&Properties>; 2], now: Timestamp) -> Listing {
        let changes =
            datasets.map(|one| one.map(|one| (one.snapshots_changed, one.newest_snapshot.clone())));
        Listing {
            time: Some(now.as_second()),
            changes,
        }
    }

    /// Whether a new list would be the same as this one.
    pub(super) fn holds_for(&self, new: &Listing) -> bool {
        let Some((listed, now)) = self.time.zip(new.time) else {
            return false;
        };
        let holds = |(changed, _): &(Option<u64>, _)| match changed {
            // The time has whole seconds: a second change within the same one would not be noticed.
            Some(changed) => i64::try_from(*changed).is_ok_and(|changed| changed < listed),
            None => (0..LIST_INTERVAL).contains(&(now - listed)),
        };
        self.changes == new.changes && self.changes.iter().flatten().all(holds)
    }
}

/// A snapshot in a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Snapshot {
    pub(super) createtxg: u64,
    pub(super) guid: u64,
    pub(super) name: String,
}

impl From<&Entry<'_>> for Snapshot {
    fn from(entry: &Entry<'_>) -> Snapshot {
        Snapshot {
            createtxg: entry.createtxg,
            guid: entry.guid,
            name: entry.name.to_owned(),
        }
    }
}

/// What is kept of a list of snapshots.
#[derive(Debug, Default)]
pub(super) struct Tally {
    pub(super) count: usize,
    pub(super) oldest: Option<Snapshot>,
    /// The newest ones, in the order of their creation.
    pub(super) newest: Vec<Snapshot>,
}

impl Tally {
    /// Counts a snapshot, and keeps it if it is the oldest or one of the `keep` newest.
    pub(super) fn add(&mut self, entry: &Entry<'_>, keep: usize) {
        self.count += 1;
        if self
            .oldest
            .as_ref()
            .is_none_or(|oldest| entry.createtxg < oldest.createtxg)
        {
            self.oldest = Some(entry.into());
        }
        let place = self
            .newest
            .partition_point(|newer| newer.createtxg < entry.createtxg);
        if self.newest.len() < keep {
            self.newest.insert(place, entry.into());
        } else if place > 0 {
            self.newest.insert(place, entry.into());
            self.newest.remove(0);
        }
    }

    /// Counts these too. Only the oldest and the newest of all are kept.
    fn merge(&mut self, other: Tally) {
        self.count += other.count;
        self.oldest = self
            .oldest
            .take()
            .into_iter()
            .chain(other.oldest)
            .min_by_key(|one| one.createtxg);
        self.newest = Vec::from_iter(
            self.newest
                .drain(..)
                .chain(other.newest)
                .max_by_key(|one| one.createtxg),
        );
    }

    /// The item that these snapshots of `dataset` make.
    pub(super) fn item(
        self,
        datasets: &mut Datasets,
        dataset: &str,
        details: &mut Details,
    ) -> Result<Item, Failure> {
        let oldest = self.oldest.filter(|oldest| !self.newest.contains(oldest));
        let mut backups = Vec::new();
        for snapshot in oldest.iter().chain(&self.newest) {
            let Some((created, size)) = details.read(datasets, dataset, snapshot)? else {
                continue;
            };
            // Only the newest has a size. Compared with older ones, data that was deleted on
            // purpose would look lost for months.
            let size = size.filter(|_| self.newest.last() == Some(snapshot));
            backups.push(Backup {
                size,
                ..Backup::new(created, Outcome::Ok)
            });
        }
        Ok(Item {
            backups,
            count: Some(self.count),
            ..Item::default()
        })
    }
}

/// Creation time and size of a snapshot.
type Detail = (Timestamp, Option<u64>);

/// The details of the snapshots that are shown, by guid. They never change, and the kernel may have
/// to read each from a disk.
#[derive(Debug, Default)]
pub(super) struct Details {
    used: BTreeMap<u64, Detail>,
    before: BTreeMap<u64, Detail>,
}

impl Details {
    /// Begins a new reading. What is not asked for until the next one is forgotten.
    pub(super) fn begin(&mut self) {
        self.before = std::mem::take(&mut self.used);
    }

    /// The details of a snapshot of `dataset`; `None` if it does not exist any more.
    pub(super) fn read(
        &mut self,
        datasets: &mut Datasets,
        dataset: &str,
        snapshot: &Snapshot,
    ) -> Result<Option<Detail>, Failure> {
        let known = self
            .used
            .get(&snapshot.guid)
            .or_else(|| self.before.get(&snapshot.guid))
            .copied();
        let detail = match known {
            Some(known) => Some(known),
            None => {
                let properties = datasets.properties(&format!("{dataset}@{}", snapshot.name))?;
                properties.and_then(|one| Some((timestamp(one.creation?)?, one.referenced)))
            }
        };
        self.used
            .extend(detail.map(|detail| (snapshot.guid, detail)));
        Ok(detail)
    }

    /// When a snapshot was created, if there is one.
    pub(super) fn time(
        &mut self,
        datasets: &mut Datasets,
        dataset: &str,
        snapshot: Option<&Snapshot>,
    ) -> Result<Option<Timestamp>, Failure> {
        let Some(snapshot) = snapshot else {
            return Ok(None);
        };
        Ok(self
            .read(datasets, dataset, snapshot)?
            .map(|(created, _)| created))
    }
}

/// A time of the kernel, in seconds since 1970.
pub(crate) fn timestamp(seconds: u64) -> Option<Timestamp> {
    Timestamp::from_second(i64::try_from(seconds).ok()?).ok()
}

/// One item for each series of a dataset, or one for all snapshots whose names match `pattern`; and
/// the newest snapshots of all.
pub(super) fn items(
    datasets: &mut Datasets,
    dataset: &str,
    pattern: Option<&str>,
    details: &mut Details,
) -> Result<(BTreeMap<Series, Item>, Vec<Snapshot>), Failure> {
    let (mut found, mut all) = (BTreeMap::<Series, Tally>::new(), Tally::default());
    datasets.list(List::Snapshots, dataset, |entry| {
        all.add(&entry, RECENT);
        let series = match pattern {
            None => Series::of(entry.name),
            Some(pattern) if matches(pattern, entry.name) => Series::Chosen,
            Some(_) => return,
        };
        let keep = if series.schedule().is_some() {
            1
        } else {
            RECENT
        };
        found.entry(series).or_default().add(&entry, keep);
    })?;
    // Beside regular snapshots, that of syncoid may be left from a move, or belong to a disk that
    // is plugged in now and then.
    if found
        .keys()
        .any(|series| ![Series::SYNCOID, Series::Other].contains(series))
        && let Some(of_syncoid) = found.remove(&Series::SYNCOID)
    {
        found.entry(Series::Other).or_default().merge(of_syncoid);
    }
    let mut items = BTreeMap::new();
    for (series, tally) in found {
        let item = tally.item(datasets, dataset, details)?;
        let schedule = series.schedule().or_else(|| slow_schedule(&item.backups));
        items.insert(series, Item { schedule, ..item });
    }
    Ok((items, all.newest))
}
