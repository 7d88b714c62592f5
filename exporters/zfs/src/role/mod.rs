//! The data that the polls of the zfs role share.
//!
//! Kernel files, which are read without locks, are read at each scrape. The status of each pool is
//! read in the background through a child process, because that call can hang. No mutex is held
//! while a file is read or the child is asked, so a device that hangs only delays the pool status.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::child::ChildState;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::{Nudge, Pace};
use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::{Failure, Timestamp, lock};
use gjallarhorn_zfs::parse::conditions::Conditions;
use gjallarhorn_zfs::parse::model::{Pool, PoolState};
use gjallarhorn_zfs::parse::reply::Reply;
use gjallarhorn_zfs::source::kernel::Kernel;
use gjallarhorn_zfs::source::machine::{Machine, PoolFiles};

use crate::config::Config;
use crate::datasets::{self, Datasets};
use crate::disks::{Advice, Disk};
use crate::forecast::Forecast;
use crate::history::{self, History};
use crate::io::slowdown::Slowdown;
use crate::io::stall::{self, Stall};
use crate::observe::{self, LiveInput};

#[cfg(test)]
mod tests;

/// The role's name.
pub(crate) const NAME: &str = "zfs";
/// The source of the kernel files, which are read at each scrape. Its items are pools.
pub(crate) const KSTAT: &str = "kstat";
/// The source of the pool status. Its items are pools.
pub(crate) const POOL_STATS: &str = "pool_stats";

/// For so long a scrape that sees a new state waits for the report that says which disk has failed.
/// A healthy kernel needs some milliseconds. The shortest usual timeout of a scrape is a second.
const REPORT_WAIT: Duration = Duration::from_millis(400);

/// The zfs role.
pub(crate) struct Zfs {
    pub(crate) config: Config,
    pub(crate) machine: Machine,
    pub(crate) results: Results,
    /// The state folder.
    pub(crate) folder: PathBuf,
    file: StateFile,
    history: Mutex<History>,
    /// The boot id, if it can be read.
    pub(crate) boot: Option<String>,
    /// The last report on each pool, for `explain` and for the interval of the poll.
    reports: Mutex<BTreeMap<String, Arc<Report>>>,
    /// The state of each pool at the last scrape. Locked while samples are put or cleared.
    live: Mutex<BTreeMap<String, Live>>,
    /// The pools of the last round of the poll; `None` before its first round.
    asked: Mutex<Option<BTreeSet<String>>>,
    /// Starts a round of the poll when the state of a pool has changed.
    pub(crate) nudge: Nudge,
    /// Wakes a scrape that waits for a report.
    reported: Nudge,
    /// The requests that the disks of each pool finish during a long write.
    stalls: Mutex<BTreeMap<String, Stall>>,
    /// The interval of the poll.
    pub(crate) pace: Pace,
    /// What is kept for the datasets.
    pub(crate) datasets: Datasets,
    /// Moved to the poll when it starts.
    pub(crate) kernel: Mutex<Option<Box<dyn AskKernel>>>,
}

/// Asks the kernel for the status of a pool. Tests use a fake.
pub(crate) trait AskKernel: Send {
    /// The status of a pool. Waits at most `deadline`.
    fn pool_stats(&mut self, pool: &str, deadline: Duration) -> Result<Reply, Failure>;

    /// The properties of the root dataset of a pool. Waits at most `deadline`.
    fn root_dataset(&mut self, pool: &str, deadline: Duration) -> Result<Reply, Failure>;

    /// Since when an earlier request has been without an answer.
    fn busy_since(&mut self) -> Option<Timestamp>;
}

impl AskKernel for Kernel {
    fn pool_stats(&mut self, pool: &str, deadline: Duration) -> Result<Reply, Failure> {
        Kernel::pool_stats(self, pool, deadline)
    }

    fn root_dataset(&mut self, pool: &str, deadline: Duration) -> Result<Reply, Failure> {
        Kernel::root_dataset(self, pool, deadline)
    }

    fn busy_since(&mut self) -> Option<Timestamp> {
        match self.state() {
            ChildState::Busy(since) => Some(since),
            ChildState::Ready | ChildState::Lost(_) => None,
        }
    }
}

/// The last status of a pool that could be read.
pub(crate) struct Report {
    pub(crate) taken: Timestamp,
    /// The state of the pool when the kernel made the report.
    pub(crate) state: Option<PoolState>,
    /// When the pool last had a fault or a running scan, or was new.
    pub(crate) last_unsettled: Timestamp,
    pub(crate) pool: Pool,
    /// Its physical disks, in the order of `zpool status`.
    pub(crate) disks: Vec<Disk>,
    /// The advice for each of them.
    pub(crate) advice: Vec<Advice>,
    pub(crate) conditions: Conditions,
    /// The time of the machine or its recording, in seconds since 1970.
    pub(crate) seconds: u64,
    /// The recent latency of its disks.
    pub(crate) slowdown: Slowdown,
    /// Its free space in the last days.
    pub(crate) forecast: Forecast,
}

/// The state of a pool in the kernel files, as far as they could be read.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Live {
    state: Option<PoolState>,
    guid: Option<u64>,
}

/// Whether the kernel has a pool in this state open. Otherwise it goes from one word to another
/// while it tries to open the disks.
pub(crate) fn is_open(state: PoolState) -> bool {
    matches!(
        state,
        PoolState::Online | PoolState::Degraded | PoolState::Suspended | PoolState::Unknown
    )
}

impl Report {
    fn samples(&self, name: &str) -> Snapshot {
        let Report {
            pool,
            disks,
            advice,
            slowdown,
            conditions,
            seconds,
            ..
        } = self;
        observe::report(name, pool, disks, advice, slowdown, conditions, *seconds)
    }

    /// Whether the state has changed since this report, or another pool has the name now.
    fn is_outdated(&self, live: Live) -> bool {
        let state = live
            .state
            .zip(self.state)
            .is_some_and(|(now, then)| now != then && (is_open(now) || is_open(then)));
        state
            || live
                .guid
                .zip(self.pool.guid)
                .is_some_and(|(now, then)| now != then)
    }
}

impl Zfs {
    /// The role for the machine below `root`. Its history is in the state folder `state`, and
    /// `kernel` asks for the pool status.
    ///
    /// # Errors
    /// A newer version of the exporter wrote the history.
    pub(crate) fn new(
        config: &Config,
        root: &Path,
        state: &Path,
        health: &Health,
        kernel: Box<dyn AskKernel>,
    ) -> Result<Zfs, Failure> {
        let file = StateFile::new(state, "zfs.yaml", history::VERSION);
        let machine = Machine::new(root);
        Ok(Zfs {
            config: config.clone(),
            results: Results::new(NAME, health),
            history: Mutex::new(file.load_or_default("pools")?),
            file,
            folder: state.to_owned(),
            boot: machine.boot(),
            machine,
            reports: Mutex::default(),
            live: Mutex::default(),
            asked: Mutex::default(),
            nudge: Nudge::default(),
            reported: Nudge::default(),
            stalls: Mutex::default(),
            pace: Pace::new(config.poll_interval(false)),
            datasets: Datasets::default(),
            kernel: Mutex::new(Some(kernel)),
        })
    }

    /// What the datasets need of the role.
    pub(crate) fn for_datasets(&self) -> datasets::Context<'_> {
        let Zfs {
            config,
            machine,
            results,
            boot,
            datasets,
            ..
        } = self;
        datasets::Context {
            config,
            machine,
            results,
            boot: boot.as_deref(),
            datasets,
        }
    }

    /// Reads the kernel files of all pools.
    pub(crate) fn scrape(&self, now: Timestamp) -> Result<(), Failure> {
        let listed = self.machine.pools();
        let (names, outcome) = match listed {
            Ok(names) => (Some(names), Ok(())),
            // Without the kernel module there are no pools. The missing module is reported.
            Err(failure) if failure.is_absent() => (Some(Vec::new()), Err(failure)),
            Err(failure) => (None, Err(failure)),
        };
        let pools = names.map(|names| self.files(&names, now));
        if let Some(pools) = &pools {
            self.keep_only(&pools.iter().map(|files| files.name.clone()).collect());
        }
        let changed = self.show(
            pools.as_deref().unwrap_or_default(),
            self.live_samples(pools.as_deref(), now),
            now,
        );
        self.wait_for_reports(&changed);
        outcome
    }

    /// Waits until the reports on these pools fit their new states, at most [`REPORT_WAIT`]. The
    /// alert would otherwise have to wait for the next scrape.
    fn wait_for_reports(&self, changed: &[(String, Live)]) {
        let started = Timestamp::now();
        let is_due = |(pool, live): &(String, Live)| {
            self.last_report(pool)
                .is_some_and(|report| report.is_outdated(*live))
        };
        while changed.iter().any(is_due) && started.elapsed() < REPORT_WAIT {
            self.reported
                .wait(REPORT_WAIT.saturating_sub(started.elapsed()));
        }
    }

    /// For how long each pool has been stuck.
    fn stalled(&self, pools: &[PoolFiles], now: Timestamp) -> BTreeMap<String, Duration> {
        let mut before = std::mem::take(&mut *lock(&self.stalls));
        let mut times = BTreeMap::new();
        for files in pools {
            let Ok(Some(syncing)) = files.syncing else {
                continue;
            };
            let mut time = Duration::ZERO;
            // A short write needs no look at the disks.
            if syncing >= stall::LONG_WRITE {
                let report = self.last_report(&files.name);
                let counts = report.map(|one| stall::counts(&self.machine, &one.pool, &one.disks));
                let mut stall = before.remove(&files.name).unwrap_or_default();
                time = stall.update(counts.unwrap_or_default(), syncing, now);
                lock(&self.stalls).insert(files.name.clone(), stall);
            }
            times.insert(files.name.clone(), time);
        }
        times
    }

    /// The samples from the kernel files of the pools. `pools` is `None` if they could not be
    /// listed.
    fn live_samples(&self, pools: Option<&[PoolFiles]>, now: Timestamp) -> Snapshot {
        let version = self.machine.version().ok();
        let reports = lock(&self.reports).clone();
        let failed = |pool: &str| {
            let report = reports
                .get(pool)
                .filter(|report| report.pool.problems.is_empty())?;
            Some(report.advice.iter().filter(|one| one.has_failed).count())
        };
        let stalled = self.stalled(pools.unwrap_or_default(), now);
        self.results.found(version.is_some() && pools.is_some());
        let history = lock(&self.history);
        let expected = self.expected(&history);
        if !expected.is_empty() || version.is_some() {
            self.results.expected();
        }
        let input = LiveInput {
            version: version.as_deref(),
            pools,
            expected: &expected,
            history: &history,
            boot: self.boot.as_deref(),
        };
        observe::live(&input, history.away(now.unix.as_secs()), failed, &stalled)
    }

    /// Puts the `samples` of the kernel files on the page, with the reports that fit them. A report
    /// that does not fit is hidden, and the poll starts a new round. It also does for a new pool,
    /// but not again for a pool whose status could not be read.
    ///
    /// Another scrape may read the page at any moment, so reports are hidden before the states
    /// change, and shown after that. Returns the pools whose report this call has hidden.
    fn show(&self, pools: &[PoolFiles], samples: Snapshot, now: Timestamp) -> Vec<(String, Live)> {
        let state = |files: &PoolFiles| files.state.as_ref().ok().map(|word| word.state);
        let new = pools.iter().map(|files| {
            (
                files.name.clone(),
                Live {
                    state: state(files),
                    guid: files.guid,
                },
            )
        });
        let mut live = lock(&self.live);
        let (reports, asked) = (lock(&self.reports), lock(&self.asked));
        let (mut needs_round, mut fit_again) = (false, Vec::new());
        let mut changed = Vec::new();
        let before = std::mem::replace(&mut *live, new.collect());
        for (pool, live) in live.iter() {
            match reports.get(pool) {
                Some(report) if report.is_outdated(*live) => {
                    self.results.clear(POOL_STATS, pool);
                    needs_round = true;
                    // A pool that hangs gives no report, and must delay only one scrape.
                    if before.get(pool) != Some(live) {
                        changed.push((pool.clone(), *live));
                    }
                }
                Some(report)
                    if before
                        .get(pool)
                        .is_none_or(|live| report.is_outdated(*live)) =>
                {
                    fit_again.push((pool, report))
                }
                Some(_) => {}
                None => needs_round |= asked.as_ref().is_some_and(|asked| !asked.contains(pool)),
            }
        }
        self.results.put(KSTAT, "", now, samples);
        for (pool, report) in fit_again {
            self.results
                .put(POOL_STATS, pool, report.taken, report.samples(pool));
        }
        if needs_round {
            self.nudge.give();
        }
        changed
    }

    /// Notes the pools whose status the poll is about to read.
    pub(crate) fn set_asked(&self, pools: &BTreeSet<String>) {
        *lock(&self.asked) = Some(pools.clone());
    }

    /// Reads the kernel files of each pool, and reports failures for the item of the pool.
    fn files(&self, names: &[String], now: Timestamp) -> Vec<PoolFiles> {
        let read = names.iter().map(|name| {
            let files = self.machine.pool(name, now);
            let failure = files.state.as_ref().err().or(files.syncing.as_ref().err());
            self.results.report(KSTAT, name, now, failure);
            files
        });
        read.collect()
    }

    /// Drops the samples and reports of pools that are not present any more. `zfs_pool_imported`
    /// shows that they are missing.
    pub(crate) fn keep_only(&self, present: &BTreeSet<String>) {
        lock(&self.reports).retain(|pool, _| present.contains(pool));
        if let Some(asked) = &mut *lock(&self.asked) {
            asked.retain(|pool| present.contains(pool));
        }
        self.results.withdraw_others(KSTAT, present);
        self.results.withdraw_others(POOL_STATS, present);
    }

    /// The pools that should be present: those in the configuration, and those that were seen
    /// before and are not in `forget` or `removable`.
    pub(crate) fn expected(&self, history: &History) -> BTreeSet<String> {
        let named = self.config.expected.iter().map(String::as_str);
        let seen = history
            .names()
            .filter(|pool| !self.config.removable.iter().any(|name| name == pool));
        named
            .chain(seen)
            .filter(|pool| !self.config.forgets(pool))
            .map(str::to_owned)
            .collect()
    }

    /// A copy of the history of all pools.
    pub(crate) fn history(&self) -> History {
        lock(&self.history).clone()
    }

    /// Changes the history in memory; [`Zfs::store`] writes it to disk.
    pub(crate) fn update_history<T>(&self, change: impl FnOnce(&mut History) -> T) -> T {
        change(&mut lock(&self.history))
    }

    /// Writes the history to disk if it differs from `before`. This is done last and without a
    /// lock, because the state folder may be on the pool that hangs.
    pub(crate) fn store(&self, before: &History) {
        let after = self.history();
        if *before != after
            && let Err(failure) = self.file.store(&after)
        {
            tracing::warn!(
                error = chain(&failure),
                "cannot store the history of the pools, it will be lost at the next restart"
            );
        }
    }

    /// Replaces the last report on a pool. If it does not fit the state of the last scrape, the
    /// next scrape decides about it.
    pub(crate) fn report(&self, pool: &str, report: Report) {
        let samples = report.samples(pool);
        let (live, taken) = (lock(&self.live), report.taken);
        if !live.get(pool).is_some_and(|live| report.is_outdated(*live)) {
            self.results.put(POOL_STATS, pool, taken, samples);
        }
        lock(&self.reports).insert(pool.to_owned(), Arc::new(report));
        self.reported.give();
    }

    /// The last report on a pool.
    pub(crate) fn last_report(&self, pool: &str) -> Option<Arc<Report>> {
        lock(&self.reports).get(pool).cloned()
    }
}
