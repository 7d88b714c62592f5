//! The role: what is read, and when.
//!
//! Each target is read by a poll of its own, so that a NAS that does not answer delays only its own
//! backups. What was read is kept in memory, and the page is made of it at each scrape: when a
//! backup was made stays true while its source is away.
//!
//! Start at [`Backup::read`].

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, Once};
use std::time::Duration;

use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::config::Span;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::Nudge;
use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};
use jiff::civil::Date;

use crate::config::{Config, Target};
use crate::coverage::Coverage;
use crate::memory::Memory;
use crate::model::{AssetCopy, Assets, Needed, Place, Schedule, utc};
use crate::observe::{self, LeftOut, Shown};
use crate::place::Places;
use crate::state::{Plan, TargetState};
use crate::tools::runs::history::History;
use crate::tools::runs::pings::Pings;
use crate::tools::{Method, Paths, Source, runs};

#[cfg(test)]
mod tests;

/// The role's name.
pub const NAME: &str = "backup";
/// What is known of all targets, made into samples at each scrape.
pub(crate) const TARGETS: &str = "targets";

/// More targets are not watched.
pub(crate) const MOST_TARGETS: usize = 1000;

/// A target with a fault is read this often, but at most for one part in [`REST`] of the time.
const WITH_FAULT: Duration = Duration::from_secs(30);
const REST: u32 = 100;

/// The backup role.
pub(crate) struct Backup {
    pub(crate) results: Results,
    pub(crate) targets: Vec<Watched>,
    /// How many copies each asset needs.
    pub(crate) needed: Needed,
    pub(crate) pings: Option<Arc<Pings>>,
    pub(crate) coverage: Option<Arc<Coverage>>,
    /// The targets past [`MOST_TARGETS`].
    pub(crate) unwatched: Vec<String>,
    /// What did not fit on the last page.
    pub(crate) left_out: Mutex<LeftOut>,
    memory: Memory,
    /// The memory is cleaned at the first reading: until then a reload may still fail.
    cleaned: Once,
}

/// A target of the configuration, and what is known of it.
pub(crate) struct Watched {
    pub(crate) name: String,
    pub(crate) kind: &'static str,
    pub(crate) method: Method,
    pub(crate) location: String,
    /// Its server or mount.
    pub(crate) place: String,
    pub(crate) note: Option<String>,
    asset: Option<(String, Place)>,
    plan: Plan,
    state: Mutex<(Arc<TargetState>, Option<Timestamp>)>,
    /// Whether its file has the records of `state`.
    is_stored: AtomicBool,
    pub(crate) interval: Duration,
    /// Whether its requests may cost money.
    is_billed: bool,
    /// Lets it be read at once.
    pub(crate) nudge: Nudge,
    /// What jobs have recorded of it.
    history: History,
    /// Handed over to the poll when it starts.
    pub(crate) source: Mutex<Option<Box<dyn Source>>>,
}

impl Backup {
    /// The role for the targets of a configuration.
    ///
    /// # Errors
    /// `malformed`: a schedule or a time zone is wrong. `unsupported`: a newer version of the
    /// exporter wrote the state file.
    pub(crate) fn new(
        config: &Config,
        root: &Path,
        state: &Path,
        health: &Health,
    ) -> Result<Backup, Failure> {
        let (memory, places) = (
            Memory::new(state, config.targets.keys()),
            Places::read(root),
        );
        let mut converted = memory.convert(state)?;
        let now = utc(Timestamp::now());
        let watched = config
            .targets
            .iter()
            .take(MOST_TARGETS)
            .map(|(name, target)| {
                let plan = plan(config, target).map_err(|error| {
                    Failure::new(
                        FailureKind::Malformed,
                        "read the schedule of",
                        format!("target {name}"),
                    )
                    .because(error)
                })?;
                let records = converted
                    .remove(name)
                    .map_or_else(|| memory.load(name), Ok)?;
                let remembered = TargetState::remembered(records.clone(), &plan, now);
                let paths = Paths {
                    root: root.to_owned(),
                    state: state.to_owned(),
                    target: name.clone(),
                };
                Ok(Watched {
                    name: name.clone(),
                    kind: target.source.kind(),
                    method: target.source.method(),
                    location: target.source.location(),
                    place: places.of(&target.source),
                    is_stored: AtomicBool::new(remembered.records == records),
                    state: Mutex::new((Arc::new(remembered), None)),
                    note: target.source.note(),
                    asset: target.asset.clone(),
                    source: Mutex::new(Some(target.source.open(&paths, plan.schedule.is_some()))),
                    plan,
                    interval: target.source.interval(config.interval.get()),
                    is_billed: target.source.is_billed(),
                    nudge: Nudge::default(),
                    history: History::new(state, name),
                })
            });
        let targets: Vec<Watched> = watched.collect::<Result<_, Failure>>()?;
        let pings = config.pings.as_ref().map(|pings| {
            let runs = targets.iter().filter(|target| target.kind == "runs");
            Pings::new(
                pings,
                state,
                runs.map(|target| (target.name.clone(), target.nudge.clone())),
            )
        });
        let results = Results::new(NAME, health);
        Ok(Backup {
            coverage: Coverage::new(config, root, state, &results)?,
            results,
            pings: pings.transpose()?,
            targets,
            needed: Needed {
                copies: config.copies,
                offsite: config.offsite_copies,
            },
            unwatched: config.targets.keys().skip(MOST_TARGETS).cloned().collect(),
            left_out: Mutex::default(),
            memory,
            cleaned: Once::new(),
        })
    }

    /// Reads a target, and remembers what must survive a restart.
    pub(crate) fn read(
        &self,
        target: &Watched,
        source: &mut dyn Source,
        now: Timestamp,
    ) -> Result<(), Failure> {
        let coverage = self.coverage.as_deref();
        let wanted = || {
            coverage
                .map(|coverage| coverage.wanted(&target.name))
                .unwrap_or_default()
        };
        let mut reading = source.read(utc(now), &wanted)?;
        if target.kind != "runs" {
            runs::add_verification(&mut reading, &target.history);
        }
        let (left_out, may_open) = (reading.left_out.clone(), reading.may_open);
        let found = coverage.map(|coverage| coverage.find(&target.name, &mut reading));

        let (before, _) = target.state();
        if reading.is_blank && before.had_backups_elsewhere(reading.disk) {
            let failure = Failure::new(
                FailureKind::Absent,
                "find",
                format!("the backups in {}", target.location),
            );
            return Err(failure.because(
                "there were backups, and now there is nothing at all; is the disk mounted?",
            ));
        }

        let mut state = TargetState::clone(&before);
        state.read(reading, &target.plan, utc(now));
        let state = Arc::new(state);
        *lock(&target.state) = (Arc::clone(&state), Some(now));
        if let Some((coverage, found)) = coverage.zip(found) {
            coverage.learn(&target.name, found, &state, now);
        }

        if state.records != before.records || !target.is_stored.load(Ordering::Relaxed) {
            target.is_stored.store(
                self.memory.store(&target.name, &state.records),
                Ordering::Relaxed,
            );
        }
        self.cleaned.call_once(|| self.memory.clean());

        match left_out {
            Some((kind, reason)) => Err(Failure::new(kind, "read", "every backup").because(reason)),
            None if state.is_not_known() && !may_open => {
                let what = format!("the backups in {}", target.location);
                let why = state.denied.as_ref().or(state.notes.last()).cloned();
                let failure = Failure::new(FailureKind::Denied, "look into", what);
                Err(failure.because(why.unwrap_or_else(|| "one cannot be listed".to_owned())))
            }
            None => Ok(()),
        }
    }

    /// The samples of everything that is known, and those that say what is left out.
    pub(crate) fn page(&self, now: Timestamp) -> [Snapshot; 2] {
        let states: Vec<_> = self
            .targets
            .iter()
            .map(|target| (target, target.state()))
            .collect();
        let shown = states.iter().map(|(target, (state, read))| Shown {
            name: &target.name,
            kind: target.kind,
            method: target.method,
            location: &target.location,
            state,
            is_current: read.is_some_and(|read| self.results.is_current(target.kind, read, now)),
        });
        let (samples, left_out) =
            observe::samples(&shown.collect::<Vec<_>>(), &self.assets(now), self.needed);
        let missing = observe::left_out(self.unwatched.len(), &left_out);
        *lock(&self.left_out) = left_out;
        [samples, missing]
    }

    /// The copies of each asset.
    pub(crate) fn assets(&self, now: Timestamp) -> Assets {
        let mut assets = Assets::new();
        for target in &self.targets {
            let Some((asset, place)) = &target.asset else {
                continue;
            };
            let is_fresh = target.state().0.is_fresh(utc(now));
            let copy = AssetCopy {
                target: target.name.clone(),
                place: *place,
                is_fresh,
            };
            assets.entry(asset.clone()).or_default().push(copy);
        }
        assets
    }
}

impl Watched {
    /// What is known of it, and when it was last read.
    pub(crate) fn state(&self) -> (Arc<TargetState>, Option<Timestamp>) {
        lock(&self.state).clone()
    }

    /// When to read a target with a fault again, so that its repair shows soon. `took` is the time
    /// of the last reading.
    pub(crate) fn next_for_repair(&self, took: Duration, now: Timestamp) -> Option<Duration> {
        if self.is_billed || !self.state().0.has_fault(utc(now)) {
            return None;
        }
        Some(WITH_FAULT.max(took * REST))
    }
}

/// What is expected of a target.
fn plan(config: &Config, target: &Target) -> Result<Plan, crate::model::schedule::ScheduleError> {
    let zone = config.zone()?;
    let end_of = |day: Date| {
        Some(
            day.tomorrow()
                .ok()?
                .to_zoned_datetime(zone.clone())
                .ok()?
                .timestamp(),
        )
    };
    Ok(Plan {
        schedule: target.schedule.parse(&zone)?,
        retired: target.retired.clone(),
        usual_since: target.usual_since.and_then(end_of),
        default: Schedule::Every(config.every.get()),
        grace: target.grace.or(config.grace).map(Span::get),
        max_runtime: target.max_runtime.map(Span::get),
        forget_after: config.forget_after.get(),
    })
}
