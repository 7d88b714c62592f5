//! All ZFS datasets of this machine, with what is in them.

use std::collections::BTreeMap;
use std::fmt;
use std::fs::File;
use std::path::Path;

use gjallarhorn_service::{Failure, FailureKind};
use gjallarhorn_zfs::source::datasets::Datasets;
use gjallarhorn_zfs::source::machine::Machine;
use jiff::Timestamp;

use super::child;
use super::data::{Counts, is_scratch};
use super::mounts::Mounts;
use super::snapshots::timestamp;
use super::survey::{self, Survey};
use super::tree::{self, Tree};
use crate::model::original::{Dataset, Usage};
use crate::model::utc;
use crate::tools::Paths;

#[cfg(test)]
mod tests;

/// The datasets of this machine.
#[derive(Debug, Default)]
pub(crate) struct Listed {
    /// Those of the pools that can be read.
    pub(crate) datasets: Vec<Dataset>,
    /// The imported pools that cannot be read, each with the reason.
    pub(crate) unreadable: Vec<(String, Failure)>,
}

/// Lists the datasets. Of one that has not changed, only the properties are read again.
pub(crate) struct Lister {
    /// Or why the kernel cannot be asked.
    datasets: Result<Datasets, Failure>,
    surveys: BTreeMap<String, Survey>,
    counts: Counts,
}

impl fmt::Debug for Lister {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Lister").finish_non_exhaustive()
    }
}

impl Lister {
    /// Whether the machine below `root` has a pool whose datasets may be listed. A pod that is not
    /// privileged sees the pools, and may not open the device. Blocks.
    #[expect(clippy::disallowed_methods, reason = "nothing is read")]
    pub(crate) fn has_pool(root: &Path) -> bool {
        let pools = Machine::new(root).pools();
        pools.is_ok_and(|pools| !pools.is_empty()) && File::open(root.join("dev/zfs")).is_ok()
    }

    /// Reads nothing yet. `None` on a machine without ZFS.
    #[must_use]
    pub(crate) fn open(paths: &Paths) -> Option<Lister> {
        // At boot the module may be loaded after the exporter has started.
        let is_installed = ["usr/sbin/zfs", "sbin/zfs"]
            .iter()
            .any(|program| paths.root.join(program).exists());
        (is_installed || Machine::new(&paths.root).pools().is_ok())
            .then(|| Lister::new(child::datasets(paths)))
    }

    pub(crate) fn new(datasets: Result<Datasets, Failure>) -> Lister {
        Lister {
            datasets,
            surveys: BTreeMap::new(),
            counts: Counts::default(),
        }
    }

    /// Blocks.
    ///
    /// # Errors
    /// The kernel cannot be asked.
    pub(crate) fn read(&mut self) -> Result<Listed, Failure> {
        self.read_at(utc(gjallarhorn_service::Timestamp::now()))
    }

    fn read_at(&mut self, now: Timestamp) -> Result<Listed, Failure> {
        let datasets = self.datasets.as_mut().map_err(|failure| failure.again())?;
        let (tree, mut unreadable) = survey_pools(datasets, &mut self.surveys, now)?;
        self.counts.keep(&tree);
        let (mounts, copies) = (
            Mounts::read(datasets.machine(), &tree),
            survey::copies(&tree, &self.surveys, now),
        );
        let mut all = Vec::new();
        for ((name, properties), survey) in tree.iter().zip(self.surveys.values()) {
            if unreadable.iter().any(|(pool, _)| pool == tree::pool(name)) {
                continue;
            }
            match self.counts.has_data(
                datasets,
                name,
                properties,
                mounts.folders_in(name, properties),
            ) {
                Err(failure) => unreadable.push((tree::pool(name).to_owned(), failure)),
                Ok(has_data) => all.push(Dataset {
                    name: name.clone(),
                    created: properties.creation.and_then(timestamp).unwrap_or_default(),
                    has_data,
                    size: properties.logical_referenced,
                    mount_point: mounts.point(name).map(str::to_owned),
                    usage: match copies.contains_key(name.as_str()) {
                        _ if is_scratch(name, properties) => Usage::Scratch,
                        true => Usage::Received,
                        false => Usage::Data,
                    },
                    has_snapshots: survey.has_snapshots(),
                    is_sent: survey.is_sent(now),
                }),
            }
        }
        all.retain(|dataset| {
            unreadable
                .iter()
                .all(|(pool, _)| pool != tree::pool(&dataset.name))
        });
        // It was exported meanwhile.
        unreadable.retain(|(pool, _)| {
            datasets
                .machine()
                .pools()
                .is_ok_and(|pools| pools.contains(pool))
        });
        Ok(Listed {
            datasets: all,
            unreadable,
        })
    }
}

/// The datasets of all pools that can be read, and the other pools. Afterwards `surveys` has
/// exactly these datasets.
pub(crate) fn survey_pools(
    datasets: &mut Datasets,
    surveys: &mut BTreeMap<String, Survey>,
    now: Timestamp,
) -> Result<(Tree, Vec<(String, Failure)>), Failure> {
    let pools = datasets.machine().pools_or_none()?;
    let (mut all, mut unreadable) = (Tree::new(), Vec::new());
    for pool in pools {
        match survey_pool(datasets, &pool, surveys, now) {
            Ok(tree) => all.extend(tree),
            Err(failure) => unreadable.push((pool, failure)),
        }
    }
    surveys.retain(|name, _| all.contains_key(name));
    Ok((all, unreadable))
}

fn survey_pool(
    datasets: &mut Datasets,
    pool: &str,
    surveys: &mut BTreeMap<String, Survey>,
    now: Timestamp,
) -> Result<Tree, Failure> {
    let tree = tree::read(datasets, pool, |_| true)?;
    for (name, properties) in &tree {
        surveys
            .entry(name.clone())
            .or_default()
            .update(datasets, name, properties, now)?;
    }
    tree::check_pool(datasets, pool)?;
    if tree.is_empty() {
        let why = "the kernel hides its datasets, as it does in a user namespace";
        return Err(Failure::new(FailureKind::Denied, "list", format!("pool {pool}")).because(why));
    }
    Ok(tree)
}
