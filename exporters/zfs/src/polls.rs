//! The poll that reads the status of all pools, one after the other: the kernel has a single lock for them anyway.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind, Timestamp};
use gjallarhorn_zfs::parse::conditions::{Surroundings, evaluate};
use gjallarhorn_zfs::parse::model::{Pool, PoolState, Writable};
use gjallarhorn_zfs::parse::nvlist::Refusal;
use gjallarhorn_zfs::parse::reply::Reply;
use gjallarhorn_zfs::parse::{config, properties};
use gjallarhorn_zfs::source::kernel;

use crate::disks::Finder;
use crate::history::Present;
use crate::role::{AskKernel, POOL_STATS, Report, Zfs};
use crate::{arc, io, observe};

/// With less time left in a round, the kernel is not asked, because the request would probably time out.
const MIN_TIMEOUT: Duration = Duration::from_millis(50);

/// For this long after a fault, a scan or another change, the status of a pool is still read at the short interval: a resilver
/// begins seconds after its disk is back, and a fault is often followed by another.
const SETTLED: Duration = Duration::from_secs(60);

/// `ENOENT`.
const NO_SUCH_POOL: i32 = 2;

/// Reads the status of all pools in every round.
pub(crate) struct Poller {
    zfs: Arc<Zfs>,
    kernel: Box<dyn AskKernel>,
    disks: Finder,
    /// The pools that were found open in this round.
    opened: BTreeSet<String>,
}

/// Data that all pools of a round share.
struct Round {
    present: BTreeSet<String>,
    /// The time of the round, which becomes that of its reports. Tests give it.
    begun: Timestamp,
    /// The actual time at which the round began, for its deadline.
    started: Timestamp,
    features: Option<Vec<String>>,
    hostid: Option<u64>,
}

impl Poller {
    pub(crate) fn new(zfs: Arc<Zfs>, kernel: Box<dyn AskKernel>) -> Poller {
        Poller { disks: Finder::new(zfs.machine.root()), opened: BTreeSet::new(), zfs, kernel }
    }

    /// Reads the status of every pool. The round fails if no pool could be read.
    pub(crate) fn round(&mut self, now: Timestamp) -> Result<(), Failure> {
        arc::round(&self.zfs, now);
        let names = self.zfs.machine.pools_or_none()?;
        let before = self.zfs.history();
        let present: BTreeSet<String> = names.iter().cloned().collect();
        self.zfs.keep_only(&present);
        self.zfs.set_asked(&present);
        let machine = &self.zfs.machine;
        let started = Timestamp::now();
        let round = Round { present, begun: now, started, features: machine.features().ok(), hostid: machine.hostid() };
        self.disks.begin_round(now);
        self.opened.clear();
        let outcomes: Vec<_> = names.iter().map(|name| self.poll_pool(name, &round)).collect();
        let decided = self.update_presence(&round);
        let foreign = names.iter().filter_map(|name| self.zfs.last_report(name));
        let foreign = foreign.map(|report| report.pool.foreign_layouts.len()).sum();
        self.zfs.results.unknown_layouts(POOL_STATS, foreign);
        self.set_interval(&names, decided, now);
        self.zfs.store(&before);
        let some = outcomes.iter().any(Result::is_ok);
        if some { Ok(()) } else { outcomes.into_iter().next().unwrap_or(Ok(())) }
    }

    /// Sets the time until the next round. It is short until every pool is settled, and until it is `decided` for every absent
    /// pool whether it was removed.
    fn set_interval(&self, names: &[String], decided: bool, now: Timestamp) {
        let is_settled = |report: Arc<Report>| report.taken == now && now.since(report.last_unsettled) >= SETTLED;
        let settled = decided && names.iter().all(|name| self.zfs.last_report(name).is_some_and(is_settled));
        self.zfs.pace.set(self.zfs.config.poll_interval(settled));
    }

    /// Reads the status of one pool and reports success or failure.
    fn poll_pool(&mut self, pool: &str, round: &Round) -> Result<(), Failure> {
        let begun = Timestamp::now();
        let state = self.zfs.machine.state(pool).ok().map(|word| word.state);
        let outcome = self.left(pool, round).and_then(|left| self.kernel.pool_stats(pool, left));
        if self.has_opened(pool, &outcome) {
            self.opened.insert(pool.to_owned());
        }
        let outcome = outcome.and_then(|reply| {
            let report = read(pool, &reply).map_err(|failure| self.zfs.machine.explain_absence(pool, failure))?;
            let writable = if self.is_open(pool, &reply, &report) { self.writable(pool, &report, round) } else { None };
            Ok(Pool { writable, ..report })
        });
        let outcome = outcome.map(|report| {
            let partial = partial(pool, &report);
            self.keep(pool, report, state, round);
            partial
        });
        self.zfs.results.report(POOL_STATS, pool, begun, outcome.as_ref().map_or_else(Some, Option::as_ref));
        if let Some(since) = self.kernel.busy_since() {
            self.zfs.results.blocked_since(POOL_STATS, pool, since);
        }
        outcome.map(drop)
    }

    /// Whether the import of a pool has succeeded. Until that is decided its state can be anything, and the kernel does not answer.
    fn has_opened(&self, pool: &str, answer: &Result<Reply, Failure>) -> bool {
        match answer {
            Ok(reply) if !reply.packed.is_empty() => (reply.errno, reply.cookie) == (0, 0),
            Ok(reply) if reply.errno == NO_SUCH_POOL => false,
            Err(failure) if matches!(failure.kind, FailureKind::Timeout | FailureKind::Blocked) => false,
            _ => {
                self.zfs.machine.state(pool).is_ok_and(|word| {
                    matches!(word.state, PoolState::Online | PoolState::Degraded | PoolState::Suspended)
                })
            }
        }
    }

    /// How much can still be written to the pool; `None` if there is no answer. The alert rules then use the size of the pool
    /// and its allocated space.
    fn writable(&mut self, pool: &str, report: &Pool, round: &Round) -> Option<Writable> {
        let left = self.left(pool, round).ok()?;
        let reply = self.kernel.root_dataset(pool, left).ok()?;
        properties::writable(report, &reply.packed)
    }

    /// Whether the pool is open and its disks answer. Only then the kernel is asked for the root dataset: otherwise the request
    /// could hang, and the status of the other pools could not be read until it returns.
    fn is_open(&self, pool: &str, reply: &Reply, report: &Pool) -> bool {
        (reply.errno, reply.cookie) == (0, 0)
            && report.suspended.is_none()
            && self.zfs.machine.check_answers(pool, Timestamp::now()).is_ok()
    }

    /// The time that is left in this round, or why the kernel cannot be asked.
    fn left(&mut self, pool: &str, round: &Round) -> Result<Duration, Failure> {
        let left = self.zfs.config.deadline.get().saturating_sub(round.started.elapsed());
        let unasked = |kind, why: &'static str| Err(Failure::new(kind, "ask for", pool).because(why));
        match self.kernel.busy_since() {
            Some(_) => unasked(FailureKind::Blocked, "an earlier request has no answer yet"),
            None if left < MIN_TIMEOUT => unasked(FailureKind::Timeout, "reading the other pools took too long"),
            None => Ok(left),
        }
    }

    /// Stores a report, with the beginning of the round as its time.
    fn keep(&mut self, name: &str, mut pool: Pool, state: Option<PoolState>, round: &Round) {
        self.update_pool_history(name, &mut pool, round);
        let around = Surroundings { module_features: round.features.as_deref(), hostid: round.hostid };
        let seconds = self.zfs.machine.moment(round.begun).unwrap_or(round.begun).unix.as_secs();
        let conditions = evaluate(&pool, around);
        let before = self.zfs.last_report(name);
        let is_quiet =
            conditions.healthy() == Some(true) && !pool.is_at_work() && !pool.vdevs().any(|one| one.incomplete);
        let last_unsettled =
            before.as_ref().filter(|before| is_quiet && before.state == state && before.pool.guid == pool.guid);
        let last_unsettled = last_unsettled.map_or(round.begun, |before| before.last_unsettled);
        let places = self.disks.find(&pool);
        let disks = self.zfs.update_history(|history| places.disks(name, &pool, history, &self.zfs.config.bays));
        let before = before.filter(|before| before.pool.guid == pool.guid);
        let (slowdown, forecast) = before.map(|old| (old.slowdown.clone(), old.forecast.clone())).unwrap_or_default();
        let slowdown = slowdown.next(&pool, round.begun, |vdev| io::kind(&disks, vdev));
        let forecast = forecast.next(pool.writable.map(|space| space.available), round.begun);
        let samples = observe::report_with_disks(name, &pool, &disks, &slowdown, &conditions, seconds);
        self.zfs.report(
            name,
            Report { taken: round.begun, state, last_unsettled, pool, disks, slowdown, forecast },
            samples,
        );
    }

    /// Updates the history of the pool from its status, and marks the disks that are incomplete according to the history.
    fn update_pool_history(&self, name: &str, pool: &mut Pool, round: &Round) {
        if !self.opened.contains(name) {
            return;
        }
        let forgets = self.zfs.config.forgets(name);
        self.zfs.update_history(|history| {
            history.update(name, pool, self.present(round));
            if forgets {
                history.forget(name);
            }
        });
    }

    /// Updates the history with the pools that are present. Returns false until it is known for every absent pool whether it
    /// was removed on purpose.
    fn update_presence(&self, round: &Round) -> bool {
        let config = &self.zfs.config;
        self.zfs.update_history(|history| {
            self.opened.iter().for_each(|name| history.saw(name, self.present(round)));
            round.present.iter().for_each(|name| history.saw_unopened(name, self.present(round)));
            config.forget.iter().for_each(|pool| history.forget(pool));
            history.set_removable(&config.removable);
            history.miss(self.present(round))
        })
    }

    fn present<'a>(&'a self, round: &'a Round) -> Present<'a> {
        Present { pools: &round.present, boot: self.zfs.boot.as_deref(), now: round.begun.unix.as_secs() }
    }
}

/// Parses a reply.
fn read(pool: &str, reply: &Reply) -> Result<Pool, Failure> {
    if reply.packed.is_empty() {
        return Err(kernel::refusal(pool, reply.errno));
    }
    config::reply(&reply.packed).map_err(|refusal| {
        let kind = match refusal {
            Refusal::Short(_) => FailureKind::Malformed,
            _ => FailureKind::Unsupported,
        };
        Failure::new(kind, "read the report on", pool).because(refusal)
    })
}

/// The failure for a reply that could only be read in part. The rest is shown.
fn partial(pool: &str, report: &Pool) -> Option<Failure> {
    let first = report.problems.first()?;
    let more = report.problems.len().saturating_sub(1);
    let why = if more == 0 { first.clone() } else { format!("{first}, and {more} more") };
    Some(Failure::new(FailureKind::Malformed, "read the report on", pool).because(why))
}
