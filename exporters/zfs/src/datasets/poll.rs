//! The poll that lists the datasets of all pools, one pool after the other.
//!
//! After a boot the kernel reads every dataset from the disks, which can take minutes. So a round
//! ends after a few seconds, and the next one begins at once and goes on where it stopped. Samples
//! are only made of a complete listing.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::role::{Nudge, Pace};
use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};
use gjallarhorn_zfs::parse::dataset::is_layer;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::datasets::Ask;
use gjallarhorn_zfs::source::machine::{Machine, PoolFiles};
use gjallarhorn_zfs::source::walk::Walk;

use super::explain::Summary;
use super::memory::{Memory, Stored};
use super::model::{Dataset, Listing};
use super::pool::{is_open, is_read_only};
use super::{Context, SOURCE, observe};

/// After this time a round asks no further question.
const ROUND: Duration = Duration::from_secs(5);
/// The deadline of a round, whose last question may take 10 s.
pub(super) const DEADLINE: Duration = Duration::from_secs(20);
/// The longest interval while the child cannot ask, as after a reload, when the old child may still
/// hold the lock.
const RETRY: Duration = Duration::from_secs(15);

/// Lists the datasets.
pub(super) struct Reader {
    kernel: Box<dyn Ask>,
    memory: Memory,
    file: StateFile,
    /// Begins the next round at once.
    pub(super) nudge: Nudge,
    /// The time until the next round.
    pub(super) pace: Pace,
    /// How long a round asks; it always asks one question.
    pub(super) round: Duration,
    /// The pools that are still to be listed in this interval.
    waiting: BTreeSet<String>,
    /// The listing that the last round did not finish.
    unfinished: Option<Reading>,
}

/// A listing that has begun.
struct Reading {
    pool: String,
    /// The guid of the pool, if the kernel files have it.
    guid: Option<u64>,
    begun: Timestamp,
    walk: Walk,
    listing: Listing,
    /// The bytes of the layers that are left out, by their parent.
    layers: BTreeMap<String, u64>,
}

impl Reader {
    pub(super) fn new(kernel: Box<dyn Ask>, stored: Stored, file: StateFile) -> Reader {
        let (memory, nudge, pace) = (Memory::new(stored), Nudge::default(), Pace::new(RETRY));
        Reader {
            kernel,
            memory,
            file,
            nudge,
            pace,
            round: ROUND,
            waiting: BTreeSet::new(),
            unfinished: None,
        }
    }

    /// Lists datasets until all pools are done or the time is up. The failure of a pool is reported
    /// for its item.
    pub(super) fn round(&mut self, zfs: &Context<'_>, now: Timestamp) -> Result<(), Failure> {
        let started = Timestamp::now();
        let open = self.open_pools(zfs, now)?;
        self.unfinished
            .take_if(|reading| open.get(&reading.pool) != Some(&reading.guid));
        self.waiting.retain(|pool| open.contains_key(pool));
        if self.waiting.is_empty() && self.unfinished.is_none() {
            self.waiting = open.keys().cloned().collect();
        }
        let mut outcomes = Vec::new();
        while let Some(mut reading) = self.next(&open, now) {
            match self.read(zfs, &mut reading, started) {
                Ok(()) if !reading.walk.is_done() => self.unfinished = Some(reading),
                outcome => outcomes.push(self.finish(zfs, reading, outcome, now)),
            }
            if started.elapsed() >= self.round {
                break;
            }
        }
        if self.unfinished.is_some() || !self.waiting.is_empty() {
            self.nudge.give();
        }
        let is_blocked = outcomes.iter().any(|one| {
            one.as_ref()
                .is_err_and(|why| why.kind == FailureKind::Blocked)
        });
        let interval = super::interval(zfs.config);
        self.pace.set(if is_blocked {
            interval.min(RETRY)
        } else {
            interval
        });
        // Last, because the state folder may be on a pool that hangs.
        if let Err(failure) = self.memory.store(|stored| self.file.store(stored)) {
            tracing::warn!(
                error = chain(&failure),
                "cannot store which datasets are usable, a reboot may go unchecked"
            );
        }
        if outcomes.iter().any(Result::is_ok) {
            Ok(())
        } else {
            outcomes.into_iter().next().unwrap_or(Ok(()))
        }
    }

    /// The pools that can be asked, with their guids. The others have alerts of their own, and lose
    /// the samples of their datasets.
    fn open_pools(
        &mut self,
        zfs: &Context<'_>,
        now: Timestamp,
    ) -> Result<BTreeMap<String, Option<u64>>, Failure> {
        let names: BTreeSet<String> = zfs.machine.pools_or_none()?.into_iter().collect();
        if let Some(boot) = zfs.boot {
            self.memory.present(&names, boot, now);
        }
        let pools: Vec<PoolFiles> = names
            .iter()
            .map(|name| zfs.machine.pool(name, now))
            .filter(is_open)
            .collect();
        let read_only = pools
            .iter()
            .map(|files| (files.name.as_str(), is_read_only(zfs.machine, files)));
        zfs.results
            .put(SOURCE, "", now, observe::read_only(read_only));
        let open: BTreeSet<String> = pools.iter().map(|files| files.name.clone()).collect();
        zfs.results.withdraw_others(SOURCE, &open);
        lock(&zfs.datasets.summaries).retain(|pool, _| open.contains(pool));
        Ok(pools
            .into_iter()
            .map(|files| (files.name, files.guid))
            .collect())
    }

    fn next(&mut self, open: &BTreeMap<String, Option<u64>>, now: Timestamp) -> Option<Reading> {
        self.unfinished.take().or_else(|| {
            let pool = self.waiting.pop_first()?;
            let (guid, walk) = (open.get(&pool).copied().flatten(), Walk::new(&pool));
            Some(Reading {
                pool,
                guid,
                begun: now,
                walk,
                listing: Listing::default(),
                layers: BTreeMap::new(),
            })
        })
    }

    /// Asks until the listing is complete, or the round that began at `started` is over.
    fn read(
        &mut self,
        zfs: &Context<'_>,
        reading: &mut Reading,
        started: Timestamp,
    ) -> Result<(), Failure> {
        loop {
            let found = reading
                .walk
                .step(self.kernel.as_mut(), |name| zfs.config.datasets.reads(name))?;
            if let Some((name, properties)) = found {
                reading.add(zfs, name, properties);
            }
            if reading.walk.is_done() || started.elapsed() >= self.round {
                return Ok(());
            }
        }
    }

    /// Makes the samples of a complete listing, and reports success or failure.
    fn finish(
        &mut self,
        zfs: &Context<'_>,
        reading: Reading,
        outcome: Result<(), Failure>,
        now: Timestamp,
    ) -> Result<(), Failure> {
        let (pool, begun) = (reading.pool.clone(), reading.begun);
        let outcome = outcome.and_then(|()| reading.complete(zfs.machine, now));
        zfs.results
            .report(SOURCE, &pool, begun, outcome.as_ref().err());
        let listing = outcome?;
        let missed = zfs
            .boot
            .map(|boot| self.memory.update(&pool, &listing.datasets, boot, now));
        let shown = listing.shown(zfs.config.datasets.limit());
        zfs.results.put(
            SOURCE,
            &pool,
            begun,
            observe::listing(&pool, &listing, &shown, missed.as_deref()),
        );
        let summary = Summary::new(
            &listing,
            shown.len(),
            missed.as_deref().unwrap_or_default(),
            begun,
        );
        lock(&zfs.datasets.summaries).insert(pool, summary);
        Ok(())
    }
}

impl Reading {
    fn add(&mut self, zfs: &Context<'_>, name: String, properties: Properties) {
        let config = &zfs.config.datasets;
        if !config.includes(&name) {
            return;
        }
        if !config.container_layers && is_layer(&name, &properties) {
            let parent = name.rsplit_once('/').unwrap_or_default().0;
            let bytes = self.layers.entry(parent.to_owned()).or_default();
            *bytes = bytes.saturating_add(properties.space.used.unwrap_or(0));
            self.listing.layers += 1;
            return;
        }
        let objset = properties.objset.filter(|_| !properties.is_volume);
        let is_mounted = objset.and_then(|objset| zfs.machine.is_mounted(&self.pool, objset));
        let watches_quota = config.watches_quota(&name);
        self.listing.datasets.push(Dataset {
            name,
            properties,
            is_mounted,
            watches_quota,
            layers: 0,
        });
    }

    /// The listing, unless the pool was exported meanwhile: then its datasets seem to be destroyed
    /// or unmounted.
    fn complete(mut self, machine: &Machine, now: Timestamp) -> Result<Listing, Failure> {
        let files = machine.pool(&self.pool, now);
        if !is_open(&files) || files.guid != self.guid {
            return Err(Failure::new(FailureKind::Refused, "list", self.pool)
                .because("it was closed meanwhile"));
        }
        for dataset in &mut self.listing.datasets {
            dataset.layers = self.layers.get(&dataset.name).copied().unwrap_or(0);
        }
        self.listing
            .datasets
            .sort_unstable_by(|one, other| one.name.cmp(&other.name));
        Ok(self.listing)
    }
}
