//! What would be lost if a disk died now: every claim and dataset, with its newest copy on other
//! disks.
//!
//! - `data`: the claims and datasets. `holdings`: what each target holds.
//! - `matching`, with `folders` and `disks`: which backups have some data, and where they are.
//! - `lookup` and `devices`: where names, links and devices lead. `stores`: where a server keeps
//!   the backups.
//! - `verdict`: the state of each. `proven`: what reading back has shown. `outlook`: what is about
//!   to expire. `report`: as samples and as a table.
//!
//! `verdict` says why a claim or dataset counts as covered, `stores` when a copy is on other disks,
//! and `proven` when a claim has lost most of its copy.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_host::mounts::Mount;
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::Poll;
use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};

use crate::kubernetes::claims;
use crate::memory::warn_unless_stored;
use crate::model::original::{Claim, Dataset};
use crate::model::read_back::Wanted;
use crate::model::{Reading, utc};
use crate::state::TargetState;
use crate::tools::Paths;
use crate::tools::zfs::datasets::Lister;

mod data;
mod devices;
mod disks;
mod folders;
mod holdings;
mod lookup;
mod machine;
mod matching;
mod outlook;
mod proven;
mod report;
mod stores;
#[cfg(test)]
mod tests;
mod verdict;
mod wanted;

use crate::config::coverage::Config;
use data::Originals;
use holdings::{Found, Holder};
use machine::Machine;
use verdict::{Judge, Memory, Row};
use wanted::FirstLists;

/// The source that lists PersistentVolumeClaims.
pub(crate) const CLAIMS: &str = "claims";
/// The source that lists ZFS datasets.
pub(crate) const DATASETS: &str = "datasets";
/// Layout of the state file.
const VERSION: u32 = 1;
/// How long a list may take.
const DEADLINE: Duration = Duration::from_secs(300);
/// Without a new reading, all data is judged again after this time: a copy becomes late by itself.
const JUDGED_FOR: Duration = Duration::from_secs(60);

/// The coverage of all data.
pub(crate) struct Coverage {
    config: Config,
    /// How the cluster is reached, if claims are listed.
    #[expect(
        clippy::option_option,
        reason = "without a kubeconfig, the cluster around this machine is asked"
    )]
    cluster: Option<Option<SecretFile>>,
    lister: Mutex<Option<Lister>>,
    interval: Duration,
    /// The time in which new data gets its first backup.
    lasts: Duration,
    machine: Machine,
    results: Results,
    file: StateFile,
    known: Mutex<Known>,
    first_lists: FirstLists,
    /// What the file holds.
    stored: Mutex<Memory>,
}

#[derive(Default)]
struct Known {
    holders: BTreeMap<String, Holder>,
    claims: Option<(Timestamp, Vec<Claim>)>,
    datasets: Option<(Timestamp, Vec<Dataset>)>,
    /// Whether the last list of datasets has not come, or has left out a pool.
    lacks_datasets: bool,
    file_systems: Vec<Mount>,
    places: lookup::Places,
    memory: Memory,
    /// The samples and when they were made; `None` if something was read since.
    judged: Option<(Timestamp, Snapshot)>,
}

impl Coverage {
    /// Whether there is data to list although no target is configured. Blocks.
    pub(crate) fn is_wanted(config: Option<&Config>, root: &Path) -> bool {
        config.map_or_else(
            || Lister::has_pool(root),
            |config| {
                config.datasets != Some(false)
                    || config.claims.unwrap_or(config.kubeconfig.is_some())
            },
        )
    }

    /// `None` if there is no data to list.
    ///
    /// # Errors
    /// `unsupported`: a newer version of the exporter wrote the state file.
    pub(crate) fn new(
        role: &crate::config::Config,
        root: &Path,
        state: &Path,
        results: &Results,
    ) -> Result<Option<Arc<Coverage>>, Failure> {
        let config = role.coverage.clone().unwrap_or_default();
        let of_target = role
            .targets
            .values()
            .find(|target| target.source.is_of_cluster());
        let kubeconfig = config
            .kubeconfig
            .clone()
            .or_else(|| of_target?.source.kubeconfig().cloned());
        // Unless the configuration says otherwise, claims are listed if a cluster is known.
        let lists_claims = config
            .claims
            .unwrap_or(of_target.is_some() || kubeconfig.is_some());
        let cluster = if lists_claims { Some(kubeconfig) } else { None };
        let paths = Paths {
            root: root.to_owned(),
            state: state.to_owned(),
            target: String::new(),
        };
        let lister = match config.datasets {
            Some(false) => None,
            _ => Lister::open(&paths),
        };
        if cluster.is_none() && lister.is_none() && config.datasets != Some(true) {
            return Ok(None);
        }
        let file = StateFile::new(state, "coverage.yaml", VERSION);
        let memory: Memory = file.load_or_default("coverage")?;
        let holders = role
            .targets
            .iter()
            .map(|(name, target)| (name.clone(), Holder::new(target)))
            .collect();
        let lacks_datasets = lister.is_some();
        Ok(Some(Arc::new(Coverage {
            machine: Machine::new(root, config.host.clone()),
            config,
            cluster,
            lister: Mutex::new(lister),
            interval: role.interval.get(),
            lasts: role.every.get() + role.grace.map_or(role.every.get() / 3, |grace| grace.get()),
            results: results.clone(),
            file,
            first_lists: FirstLists::default(),
            stored: Mutex::new(memory.clone()),
            known: Mutex::new(Known {
                holders,
                lacks_datasets,
                memory,
                ..Known::default()
            }),
        })))
    }

    /// The polls that list the data.
    pub(crate) fn polls(self: &Arc<Self>) -> Vec<Poll> {
        let poll = |source, list: fn(&Coverage, Timestamp) -> Result<(), Failure>| {
            let coverage = Arc::clone(self);
            self.first_lists.begin(source);
            let round = move |now| {
                let outcome = list(&coverage, now);
                coverage.first_lists.end(source);
                coverage.store(now);
                outcome
            };
            Poll::every(self.interval, source, round).deadline(DEADLINE)
        };
        let mut polls = Vec::new();
        if self.cluster.is_some() {
            polls.push(poll(CLAIMS, Coverage::list_claims));
        }
        // If datasets are asked for and there is no ZFS, the poll fails and so reports that.
        if lock(&self.lister).is_some() || self.config.datasets == Some(true) {
            polls.push(poll(DATASETS, Coverage::list_datasets));
        }
        polls
    }

    fn list_claims(&self, now: Timestamp) -> Result<(), Failure> {
        let claims = claims::read(self.cluster.as_ref().and_then(Option::as_ref))?;
        let file_systems = self.machine.mounts();
        let places = self.machine.places(&claims, &file_systems);
        let mut known = lock(&self.known);
        known.places = places;
        known.claims = Some((now, claims));
        known.file_systems = file_systems;
        known.judged = None;
        Ok(())
    }

    fn list_datasets(&self, now: Timestamp) -> Result<(), Failure> {
        let no_zfs = || {
            Failure::new(FailureKind::Unsupported, "list", "datasets")
                .because("`coverage` asks for them, and this machine has no ZFS")
        };
        let mut listed = lock(&self.lister).as_mut().ok_or_else(no_zfs)?.read()?;
        let file_systems = self.machine.mounts();
        let mut known = lock(&self.known);
        known.datasets = Some((now, listed.datasets));
        known.file_systems = file_systems;
        known.judged = None;
        known.lacks_datasets = !listed.unreadable.is_empty();
        listed
            .unreadable
            .pop()
            .map_or(Ok(()), |(_, failure)| Err(failure))
    }

    /// The folders that need a backup, as they were last listed. Blocks until the first lists have
    /// come.
    pub(crate) fn wanted(&self, target: &str) -> Wanted {
        self.first_lists.wait();
        let known = lock(&self.known);
        let originals = Originals {
            host: &self.machine.host,
            file_systems: &known.file_systems,
            places: &known.places,
            claims: known.claims.as_ref().map(|(_, claims)| claims.as_slice()),
            datasets: known
                .datasets
                .as_ref()
                .map_or(&[], |(_, datasets)| datasets),
        };
        let covers = known.holders.get(target).map_or(&[][..], |one| &one.covers);
        wanted::of(originals, &self.config, covers)
    }

    /// Takes the contents out of the reading of a target. Blocks.
    pub(crate) fn find(&self, target: &str, reading: &mut Reading) -> Found {
        reading
            .originals
            .iter_mut()
            .for_each(|claims| self.without_scratch(claims));
        let holder = lock(&self.known)
            .holders
            .get_mut(target)
            .map(|holder| Holder {
                read: None,
                ..holder.clone()
            });
        holder
            .map(|holder| holder.find(reading, &self.machine))
            .unwrap_or_default()
    }

    /// Nobody misses a claim in its backup that needs none.
    fn without_scratch(&self, claims: &mut BTreeSet<String>) {
        claims.retain(|name| !matching::is_named(&self.config.scratch.0, name));
        let known = lock(&self.known);
        claims.retain(|name| {
            !known
                .memory
                .get(&format!("claim {name}"))
                .is_some_and(|claim| claim.is_scratch)
        });
    }

    /// Takes over what was found, once the state of the target has the same reading.
    pub(crate) fn learn(&self, target: &str, found: Found, state: &TargetState, now: Timestamp) {
        let mut known = lock(&self.known);
        let was_unread = known.holders.get(target).is_some_and(Holder::is_unread);
        if let Some(holder) = known.holders.get_mut(target) {
            holder.read = Some(holder.holdings(found, state, self.lasts));
        }
        known.judged = None;
        // The lists may have come first, and after `once` no further one comes.
        if was_unread && !known.holders.values().any(Holder::is_unread) {
            drop(known);
            self.store(now);
        }
    }

    fn rows(&self, known: &mut Known, now: Timestamp) -> Vec<Row> {
        let is_current = |source, read: &Timestamp| self.results.is_current(source, *read, now);
        let claims = known
            .claims
            .as_ref()
            .filter(|(read, _)| is_current(CLAIMS, read));
        let datasets = known
            .datasets
            .as_ref()
            .filter(|(read, _)| is_current(DATASETS, read));
        let originals = Originals {
            host: &self.machine.host,
            file_systems: &known.file_systems,
            places: &known.places,
            claims: claims.map(|(_, claims)| claims.as_slice()),
            datasets: datasets.map_or(&[], |(_, datasets)| datasets),
        };
        let is_old = known.datasets.is_some() && datasets.is_none();
        let lacks_datasets = known.lacks_datasets || is_old;
        let lasts = self.lasts.as_secs().try_into().unwrap_or(i64::MAX);
        Judge {
            config: &self.config,
            holders: &known.holders,
            originals,
            lacks_datasets,
            lasts,
            now: utc(now).as_second(),
        }
        .rows(&mut known.memory)
    }

    /// Puts the samples beside those of the targets, as an item of their source.
    pub(crate) fn show(&self, source: &str, now: Timestamp) {
        let mut known = lock(&self.known);
        let young = known
            .judged
            .take()
            .filter(|(judged, _)| now.since(*judged) < JUDGED_FOR);
        let (judged, samples) =
            young.unwrap_or_else(|| (now, report::samples(&self.rows(&mut known, now))));
        self.results.put(source, "coverage", now, samples.clone());
        known.judged = Some((judged, samples));
    }

    /// Writes the state file if something in it has changed.
    fn store(&self, now: Timestamp) {
        let mut stored = lock(&self.stored);
        let mut known = lock(&self.known);
        self.rows(&mut known, now);
        if known.memory != *stored {
            stored.clone_from(&known.memory);
            drop(known);
            warn_unless_stored(self.file.store(&*stored), "which data had a copy");
        }
    }

    /// The lines for the top of `explain`, and the table for its end.
    pub(crate) fn explain(&self, now: Timestamp) -> (String, String) {
        let rows = self.rows(&mut lock(&self.known), now);
        let seconds = utc(now).as_second();
        let mut board = report::board(&rows);
        board += &report::not_read_back(&rows, seconds);
        board += &report::expiring(&rows, seconds);
        let mut table = "\nCoverage: the newest copy of each claim and dataset\n".to_owned();
        let health = self.results.health(now);
        for row in health
            .iter()
            .filter(|row| [CLAIMS, DATASETS].contains(&row.source) && row.state != "ok")
        {
            let _ = writeln!(board, "{:<16}the list of {}", "cannot be read", row.source);
            let _ = writeln!(
                table,
                "  The {} cannot be listed: {}",
                row.source,
                if row.error.is_empty() {
                    row.state
                } else {
                    &row.error
                }
            );
        }
        if rows.is_empty() {
            table.push_str("  No claim or dataset with data is known.\n");
        } else {
            table += &report::table(&rows, seconds);
        }
        (board, table)
    }
}
