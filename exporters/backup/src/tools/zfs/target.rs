//! All datasets of a target as one reading: which are items, and what it means that an item is
//! gone.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_service::{Failure, FailureKind};
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::datasets::Datasets;
use jiff::Timestamp;

use super::data::{Counts, is_scratch};
use super::dataset::{Dataset, Found};
use super::mounts::Mounts;
use super::parse::snapshot_name::Series;
use super::scrub;
use super::tree::{self, Tree};
use super::{Config, Name, check};
use crate::model::content::{Content, Held, Storage};
use crate::model::{Backup, Gone, Item, Reading, Schedule};

/// If no copy has changed for so long, no replication is running (seconds).
const QUIET: u64 = 1800;

/// What is known of a target, from one reading to the next.
#[derive(Default)]
pub(super) struct Known {
    /// By the path below the dataset that is configured.
    datasets: BTreeMap<String, Dataset>,
    counts: Counts,
    /// The items of the last reading that have snapshots.
    pub(super) held: Vec<scrub::Held>,
}

/// One reading while it is made.
struct Round<'a> {
    config: &'a Config,
    /// The datasets whose data is backed up: the originals of a copy, or else those of the target.
    originals: &'a Tree,
    /// Read when they are first needed.
    mounts: Option<Mounts>,
    reading: Reading,
    /// The items that are lost if they are not in the reading.
    lost: BTreeSet<String>,
}

impl Known {
    /// The number of datasets.
    pub(super) fn len(&self) -> usize {
        self.datasets.len()
    }

    pub(super) fn read(
        &mut self,
        datasets: &mut Datasets,
        config: &Config,
        now: Timestamp,
    ) -> Result<Reading, Failure> {
        let own = read_tree(datasets, config, &config.dataset)?;
        let of_original = match config
            .replica_of
            .as_ref()
            .map(|name| read_tree(datasets, config, name))
        {
            Some(Err(failure)) if failure.is_absent() => Tree::new(),
            tree => tree.transpose()?.unwrap_or_default(),
        };
        if own.is_empty() && config.replica_of.is_none() {
            return Err(Failure::new(
                FailureKind::Absent,
                "find",
                format!("the dataset {}", config.dataset.0),
            ));
        }
        let all = pairs(config, &own, &of_original);
        let originals = if config.replica_of.is_some() {
            &of_original
        } else {
            &own
        };
        self.datasets
            .retain(|path, _| all.contains_key(path.as_str()));
        self.counts.keep(originals);
        let mut round = Round {
            config,
            originals,
            mounts: None,
            reading: Reading::default(),
            lost: BTreeSet::new(),
        };
        let mut interrupted = 0;
        self.held.clear();
        for found in all.values() {
            let known = self.datasets.entry(found.path.to_owned()).or_default();
            interrupted += u64::from(
                known.is_interrupted(found.own.and_then(|own| own.resume_token.clone()), now),
            );
            let items = known.read(datasets, config, *found, now)?;
            self.held.extend(held(config, *found, &items));
            round.add(datasets, &mut self.counts, *found, items)?;
        }
        let mut reading = round.finish();
        reading.stale_locks = Some(interrupted);
        reading.free_bytes = own.get(&config.dataset.0).and_then(|root| root.available);
        let is_recent = |time: u64| time.saturating_add(QUIET) > now.as_second().unsigned_abs();
        let is_running = own
            .values()
            .filter(|one| one.resume_token.is_some())
            .count() as u64
            > interrupted
            || own
                .values()
                .any(|one| one.snapshots_changed.is_some_and(is_recent));
        self.mark_left_behind(&all, is_running, &mut reading);
        Ok(reading)
    }

    /// Notes the copies that the replication has left behind while others go on. During a run,
    /// those still to come look the same.
    fn mark_left_behind(
        &mut self,
        all: &BTreeMap<&str, Found<'_>>,
        is_running: bool,
        reading: &mut Reading,
    ) {
        let front = self
            .datasets
            .values()
            .filter_map(|dataset| dataset.progress)
            .max_by_key(|one| one.time);
        for (path, dataset) in &mut self.datasets {
            let written = all
                .get(path.as_str())
                .and_then(|found| found.original?.written);
            let is_behind = dataset
                .progress
                .zip(front)
                .is_some_and(|(own, front)| own.is_behind(front, written));
            let is_left = is_behind && (!is_running || dataset.is_left_behind != Some(false));
            dataset.is_left_behind = Some(is_left);
            let contents = reading
                .items
                .get_mut(path)
                .into_iter()
                .flat_map(|item| &mut item.contents);
            contents.for_each(|content| content.is_current = !is_left);
        }
    }
}

fn held(config: &Config, found: Found<'_>, items: &BTreeMap<Series, Item>) -> Vec<scrub::Held> {
    let Some(own) = found.own else {
        return Vec::new();
    };
    let with_snapshots = items.iter().filter(|(_, item)| !item.backups.is_empty());
    let held = with_snapshots.map(|(series, _)| scrub::Held {
        item: item_name(found.path, series.label()),
        dataset: config.dataset.below(found.path),
        created: own.creation,
        snapshots_changed: own.snapshots_changed,
    });
    held.collect()
}

/// The datasets of the target, or of its original. Those that are excluded are among them, but not
/// their children.
fn read_tree(datasets: &mut Datasets, config: &Config, root: &Name) -> Result<Tree, Failure> {
    let is_entered =
        |name: &str| tree::path_below(name, &root.0).is_some_and(|path| !config.excludes(path));
    let tree = tree::read(datasets, &root.0, |name| {
        config.recursive && is_entered(name)
    });
    tree.map_err(|failure| match failure.kind {
        FailureKind::Oversized => {
            failure.because("it has too many datasets; leave some out with `exclude`")
        }
        _ => failure,
    })
}

/// Each dataset with its original, by its path. What was never replicated is only among the
/// originals.
fn pairs<'a>(config: &Config, own: &'a Tree, originals: &'a Tree) -> BTreeMap<&'a str, Found<'a>> {
    let roots = [
        (Some(&config.dataset), own),
        (config.replica_of.as_ref(), originals),
    ];
    let paths = roots.into_iter().flat_map(|(root, tree)| {
        tree.keys()
            .filter_map(move |name| tree::path_below(name, &root?.0))
    });
    let found = |path: &'a str| Found {
        path,
        own: own.get(&config.dataset.below(path)),
        original: config
            .replica_of
            .as_ref()
            .and_then(|root| originals.get(&root.below(path))),
    };
    paths
        .filter(|path| !config.excludes(path))
        .map(|path| (path, found(path)))
        .collect()
}

impl Round<'_> {
    /// Adds the items of a dataset. One with data and without snapshots or a copy is an item
    /// without backups.
    fn add(
        &mut self,
        datasets: &mut Datasets,
        counts: &mut Counts,
        found: Found<'_>,
        mut items: BTreeMap<Series, Item>,
    ) -> Result<(), Failure> {
        let path = found.path;
        let name = self
            .config
            .replica_of
            .as_ref()
            .unwrap_or(&self.config.dataset)
            .below(path);
        let original = self.originals.get(&name);
        let without_backups = items
            .extract_if(.., |_, item| item.backups.is_empty())
            .next()
            .map(|(_, item)| item);
        if items.keys().any(|series| *series != Series::Other) {
            self.reading.replaced.insert(path.to_owned());
        } else if let Some(properties) =
            original.filter(|properties| !is_scratch(&name, properties))
        {
            // A tool that stops to keep one series leaves the others.
            self.lost
                .extend(Series::labels().map(|label| item_name(path, label)));
            if (path.is_empty() && !self.config.recursive)
                || self.has_data(datasets, counts, &name, properties)?
            {
                items.insert(
                    Series::Chosen,
                    without_backups.unwrap_or(Item {
                        count: Some(0),
                        ..Item::default()
                    }),
                );
            }
        }
        for (series, mut item) in items {
            item.sizes_vary = true;
            if original.is_some() {
                item.contents.extend(
                    item.backups
                        .last()
                        .map(|newest| self.content(&name, newest)),
                );
            } else if !self.originals.is_empty() {
                // This child was destroyed or renamed. If all are missing, the configuration is
                // wrong.
                (item.is_extra, item.schedule) = (true, Some(Schedule::Unscheduled));
            }
            self.insert(path, series, item);
        }
        Ok(())
    }

    fn has_data(
        &mut self,
        datasets: &mut Datasets,
        counts: &mut Counts,
        name: &str,
        properties: &Properties,
    ) -> Result<bool, Failure> {
        let mounts = self
            .mounts
            .get_or_insert_with(|| Mounts::read(datasets.machine(), self.originals));
        counts.has_data(
            datasets,
            name,
            properties,
            mounts.folders_in(name, properties),
        )
    }

    fn content(&self, original: &str, newest: &Backup) -> Content {
        let storage = match self.config.replica_of {
            Some(_) => Storage::Pool(self.config.dataset.pool().to_owned()),
            None => Storage::WithOriginal,
        };
        Content {
            held: Held::Dataset(original.to_owned()),
            time: newest.finished,
            is_current: true,
            storage,
        }
    }

    /// What people made by hand in all datasets is one item.
    fn insert(&mut self, path: &str, series: Series, item: Item) {
        if series != Series::Other {
            self.reading
                .items
                .insert(item_name(path, series.label()), item);
            return;
        }
        let all = self
            .reading
            .items
            .entry(series.label().to_owned())
            .or_default();
        (all.schedule, all.is_extra, all.sizes_vary) = (item.schedule, true, true);
        all.count = Some(all.count.unwrap_or(0) + item.count.unwrap_or(0));
        // The sizes of different datasets are not compared.
        all.backups
            .extend(item.backups.into_iter().map(|backup| Backup {
                size: None,
                ..backup
            }));
        all.contents.extend(item.contents);
    }

    fn finish(self) -> Reading {
        let mut reading = Reading {
            gone: Gone::Removed { except: self.lost },
            ..self.reading
        };
        if let Some(original) = self
            .config
            .replica_of
            .as_ref()
            .filter(|_| self.originals.is_empty())
        {
            // Not `absent`: that is the state of a disk that is away, which is no fault.
            reading.leave_out(FailureKind::Malformed, check::is_missing(original));
        }
        if reading.items.values().all(|item| item.is_extra) {
            // Somebody relies on snapshots of this dataset, and nothing makes any.
            reading.items.insert(String::new(), Item::default());
        }
        reading
    }
}

fn item_name(path: &str, label: &str) -> String {
    [path, label].join(" ").trim().to_owned()
}
