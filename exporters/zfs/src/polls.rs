//! The poll that reads the status of all pools, one after the other: the kernel has a single lock
//! for them anyway.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind, Timestamp};
use gjallarhorn_zfs::parse::conditions::{Conditions, Surroundings, evaluate};
use gjallarhorn_zfs::parse::model::{Pool, PoolState, Vdev, VdevState, Writable};
use gjallarhorn_zfs::parse::nvlist::Refusal;
use gjallarhorn_zfs::parse::reply::Reply;
use gjallarhorn_zfs::parse::{config, properties};
use gjallarhorn_zfs::source::kernel;
use gjallarhorn_zfs::source::machine::Machine;

use crate::disks::{self, Finder, Member};
use crate::history::Present;
use crate::role::{self, AskKernel, POOL_STATS, Report, Zfs};
use crate::{arc, clearing, io};

/// With less time left in a round, the kernel is not asked, because the request would probably time
/// out.
const MIN_TIMEOUT: Duration = Duration::from_millis(50);

/// For this long after a fault, a scan or another change, the status of a pool is still read at the
/// short interval: a resilver begins seconds after its disk is back, and a fault is often followed
/// by another.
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

/// What was read of a pool in this round.
struct Reading<'a> {
    name: &'a str,
    begun: Timestamp,
    /// Since when the request for its free space has no answer.
    hangs: Option<Timestamp>,
    pool: Pool,
    state: Option<PoolState>,
    /// As ZFS sees them.
    conditions: Conditions,
    members: Vec<Member>,
}

impl Poller {
    pub(crate) fn new(zfs: Arc<Zfs>, kernel: Box<dyn AskKernel>) -> Poller {
        Poller {
            disks: Finder::new(zfs.machine.root()),
            opened: BTreeSet::new(),
            zfs,
            kernel,
        }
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
        let round = Round {
            present,
            begun: now,
            started,
            features: machine.features().ok(),
            hostid: machine.hostid(),
        };
        self.disks.begin_round(now);
        self.opened.clear();
        let mut readings = Vec::new();
        let outcomes = names.iter().map(|name| {
            self.poll_pool(name, &round)
                .map(|reading| readings.push(reading))
        });
        let outcomes: Vec<_> = outcomes.collect();
        self.keep_all(readings, &round);
        let decided = self.update_presence(&round);
        let foreign = names.iter().filter_map(|name| self.zfs.last_report(name));
        let foreign = foreign
            .map(|report| report.pool.foreign_layouts.len())
            .sum();
        self.zfs.results.unknown_layouts(POOL_STATS, foreign);
        self.set_interval(&names, decided, now);
        for guid in clearing::requested(&self.zfs.folder, &self.zfs.history()) {
            self.zfs.update_history(|history| history.clear(guid));
            self.zfs.nudge.give();
        }
        self.zfs.store(&before);
        let some = outcomes.iter().any(Result::is_ok);
        if some {
            Ok(())
        } else {
            outcomes.into_iter().next().unwrap_or(Ok(()))
        }
    }

    /// Sets the time until the next round. It is short until every pool is settled, and until it is
    /// `decided` for every absent pool whether it was removed.
    fn set_interval(&self, names: &[String], decided: bool, now: Timestamp) {
        let is_settled = |report: Arc<Report>| {
            report.taken == now && now.since(report.last_unsettled) >= SETTLED
        };
        let settled = decided
            && names
                .iter()
                .all(|name| self.zfs.last_report(name).is_some_and(is_settled));
        self.zfs.pace.set(self.zfs.config.poll_interval(settled));
    }

    /// Reads the status of one pool, and reports a failure.
    fn poll_pool<'a>(&mut self, pool: &'a str, round: &Round) -> Result<Reading<'a>, Failure> {
        let begun = Timestamp::now();
        let before = self.zfs.machine.state(pool).ok().map(|word| word.state);
        let outcome = self
            .left(pool, round)
            .and_then(|left| self.kernel.pool_stats(pool, left));
        let after = self.zfs.machine.state(pool).ok().map(|word| word.state);
        if self.has_opened(pool, &outcome) {
            self.opened.insert(pool.to_owned());
        }
        let outcome = outcome.and_then(|reply| {
            let report = read(pool, &reply)
                .map_err(|failure| self.zfs.machine.explain_absence(pool, failure))?;
            let writable = if is_answering(&self.zfs.machine, pool, &reply, &report) {
                self.writable(pool, &report, round)
            } else {
                None
            };
            // The kernel answers only when a change of the state is complete, so the state at the
            // request may be over.
            let state = after
                .filter(|state| before == after && role::is_open(*state))
                .or_else(|| state_of(&reply, &report));
            let mut report = Pool { writable, ..report };
            self.update_pool_history(pool, &mut report, round);
            let around = Surroundings {
                module_features: round.features.as_deref(),
                hostid: round.hostid,
            };
            let places = self.disks.find(&report);
            let members = self.zfs.update_history(|history| {
                places.members(pool, &report, history, &self.zfs.config.bays)
            });
            let hangs = self.kernel.busy_since();
            Ok(Reading {
                name: pool,
                begun,
                hangs,
                state,
                conditions: evaluate(&report, around),
                pool: report,
                members,
            })
        });
        let hangs = self.kernel.busy_since();
        outcome.inspect_err(|failure| self.report_health(pool, begun, Some(failure), hangs))
    }

    fn report_health(
        &self,
        pool: &str,
        begun: Timestamp,
        failure: Option<&Failure>,
        hangs: Option<Timestamp>,
    ) {
        self.zfs.results.report(POOL_STATS, pool, begun, failure);
        if let Some(since) = hangs {
            self.zfs.results.blocked_since(POOL_STATS, pool, since);
        }
    }

    /// Whether the import of a pool has succeeded. Until that is decided its state can be anything,
    /// and the kernel does not answer.
    fn has_opened(&self, pool: &str, answer: &Result<Reply, Failure>) -> bool {
        match answer {
            Ok(reply) if !reply.packed.is_empty() => (reply.errno, reply.cookie) == (0, 0),
            Ok(reply) if reply.errno == NO_SUCH_POOL => false,
            Err(failure) if matches!(failure.kind, FailureKind::Timeout | FailureKind::Blocked) => {
                false
            }
            _ => self.zfs.machine.state(pool).is_ok_and(|word| {
                matches!(
                    word.state,
                    PoolState::Online | PoolState::Degraded | PoolState::Suspended
                )
            }),
        }
    }

    /// How much can still be written to the pool; `None` if there is no answer. The alert rules
    /// then use the size of the pool and its allocated space.
    fn writable(&mut self, pool: &str, report: &Pool, round: &Round) -> Option<Writable> {
        let left = self.left(pool, round).ok()?;
        let reply = self.kernel.root_dataset(pool, left).ok()?;
        properties::writable(report, &reply.packed)
    }

    /// The time that is left in this round, or why the kernel cannot be asked.
    fn left(&mut self, pool: &str, round: &Round) -> Result<Duration, Failure> {
        let left = self
            .zfs
            .config
            .deadline
            .get()
            .saturating_sub(round.started.elapsed());
        let unasked =
            |kind, why: &'static str| Err(Failure::new(kind, "ask for", pool).because(why));
        match self.kernel.busy_since() {
            Some(_) => unasked(FailureKind::Blocked, "an earlier request has no answer yet"),
            None if left < MIN_TIMEOUT => unasked(
                FailureKind::Timeout,
                "reading the other pools took too long",
            ),
            None => Ok(left),
        }
    }

    /// Stores the reports of a round together, because a disk can be in several pools.
    fn keep_all(&self, mut readings: Vec<Reading<'_>>, round: &Round) {
        let members = |readings: &[Reading<'_>]| {
            readings
                .iter()
                .flat_map(|one| one.members.clone())
                .collect::<Vec<_>>()
        };
        let (all, history) = (members(&readings), self.zfs.history());
        for Reading {
            name,
            pool,
            members,
            ..
        } in &mut readings
        {
            disks::correct(name, pool, members, &all, &history);
        }
        let all = members(&readings);
        readings
            .into_iter()
            .for_each(|reading| self.keep(reading, &all, round));
    }

    /// Stores a report, with the beginning of the round as its time.
    fn keep(&self, reading: Reading<'_>, all: &[Member], round: &Round) {
        let Reading {
            name,
            begun,
            hangs,
            pool,
            state,
            conditions,
            members,
        } = reading;
        let seconds = self
            .zfs
            .machine
            .moment(round.begun)
            .unwrap_or(round.begun)
            .unix
            .as_secs();
        let before = self.zfs.last_report(name);
        let is_quiet = conditions.healthy() == Some(true)
            && !pool.is_at_work()
            && !pool.vdevs().any(|one| one.incomplete);
        let last_unsettled = before
            .as_ref()
            .filter(|before| is_quiet && before.state == state && before.pool.guid == pool.guid);
        let last_unsettled = last_unsettled.map_or(round.begun, |before| before.last_unsettled);
        let advice = members
            .iter()
            .map(|member| disks::advise(member, all))
            .collect();
        let disks: Vec<_> = members.into_iter().map(|member| member.disk).collect();
        let before = before.filter(|before| before.pool.guid == pool.guid);
        let (slowdown, forecast) = before
            .map(|old| (old.slowdown.clone(), old.forecast.clone()))
            .unwrap_or_default();
        let slowdown = slowdown.next(&pool, round.begun, |vdev| io::kind(&disks, vdev));
        let forecast = forecast.next(pool.writable.map(|space| space.available), round.begun);
        let (taken, partial) = (round.begun, partial(name, &pool));
        let report = Report {
            taken,
            state,
            last_unsettled,
            pool,
            disks,
            advice,
            conditions,
            seconds,
            slowdown,
            forecast,
        };
        self.zfs.report(name, report);
        self.report_health(name, begun, partial.as_ref(), hangs);
    }

    /// Updates the history of the pool from its status, and marks the disks that are incomplete
    /// according to the history.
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

    /// Updates the history with the pools that are present. Returns false until it is known for
    /// every absent pool whether it was removed on purpose.
    fn update_presence(&self, round: &Round) -> bool {
        let config = &self.zfs.config;
        self.zfs.update_history(|history| {
            self.opened
                .iter()
                .for_each(|name| history.saw(name, self.present(round)));
            round
                .present
                .iter()
                .for_each(|name| history.saw_unopened(name, self.present(round)));
            config.forget.iter().for_each(|pool| history.forget(pool));
            history.set_removable(&config.removable);
            history.miss(self.present(round))
        })
    }

    fn present<'a>(&'a self, round: &'a Round) -> Present<'a> {
        Present {
            pools: &round.present,
            boot: self.zfs.boot.as_deref(),
            now: round.begun.unix.as_secs(),
        }
    }
}

/// The state that the kernel files have for a pool with this report.
fn state_of(reply: &Reply, report: &Pool) -> Option<PoolState> {
    Some(match report.root.as_ref().and_then(Vdev::state)? {
        _ if report.suspended.is_some() => PoolState::Suspended,
        _ if (reply.errno, reply.cookie) != (0, 0) => PoolState::Transitioning,
        VdevState::Online => PoolState::Online,
        VdevState::Degraded => PoolState::Degraded,
        _ => PoolState::Unavail,
    })
}

/// Whether the pool is open and its disks answer. Only then the kernel is asked for the root
/// dataset: otherwise the request could hang, and the status of the other pools could not be read
/// until it returns.
pub(crate) fn is_answering(machine: &Machine, pool: &str, reply: &Reply, report: &Pool) -> bool {
    (reply.errno, reply.cookie) == (0, 0)
        && report.suspended.is_none()
        && machine.check_answers(pool, Timestamp::now()).is_ok()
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
    let why = if more == 0 {
        first.clone()
    } else {
        format!("{first}, and {more} more")
    };
    Some(Failure::new(FailureKind::Malformed, "read the report on", pool).because(why))
}
