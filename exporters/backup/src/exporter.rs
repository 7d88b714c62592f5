//! The interface of the role for the program. `exporters/exporter/src/registry.rs` lists
//! [`BackupExporter`].

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_metrics::Definition;
use gjallarhorn_service::exporter::Exporter;
use gjallarhorn_service::health::{Health, SourceReport};
use gjallarhorn_service::http::{Reply, Request};
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::{ChildMain, Pace, Poll, Propose, Role, Unread};
use gjallarhorn_service::setup::{ConfigFile, Edit, Right, Setup, SetupError};
use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};
use gjallarhorn_zfs::source::kernel;

use crate::config::Config;
use crate::coverage::Coverage;
use crate::explain;
use crate::families::TABLE;
use crate::model::read_back::Progress;
use crate::role::{Backup, MOST_TARGETS, TARGETS};
use crate::tools::runs::pings;
use crate::tools::runs::pings::Pings;
use crate::tools::zfs::check;

/// The deadline for a large repository on a slow line, or a folder with many files.
const DEADLINE: Duration = Duration::from_secs(300);

/// The role `backup`, for the list of roles.
#[derive(Clone, Copy, Debug)]
pub struct BackupExporter;

impl Exporter for BackupExporter {
    type Config = Config;

    const ABOUT: &str =
        "Whether every backup was made when it was due, and holds what it usually does.";
    const PORT: u16 = 19138;
    const TABLE: &[&Definition] = TABLE;
    const IS_CONFIGURED: bool = true;
    /// The main function of the role's child process, which asks the kernel about ZFS.
    const CHILD: Option<ChildMain> = Some(kernel::run_child);
    /// What `discover backup` prints: a section of the configuration for the backups that it finds.
    const PROPOSE: Propose<Config> = Some(crate::discover::text);

    /// The targets of the configuration, in words.
    ///
    /// # Errors
    /// `absent` if there are none, and no data whose copies are looked for. `oversized` if there
    /// are too many.
    fn look(config: &Config, root: &Path) -> Result<String, Failure> {
        let names: Vec<&str> = config.targets.keys().map(String::as_str).collect();
        match names.len() {
            0 if Coverage::is_wanted(config.coverage.as_ref(), root) => {
                Ok("no target; it names the data without a known backup".to_owned())
            }
            0 => {
                Err(Failure::new(FailureKind::Absent, "find", "a target in the section `backup:` of the configuration"))
            }
            1 => Ok(format!("1 target: {}", names.concat())),
            count @ ..=MOST_TARGETS => Ok(format!("{count} targets: {}", names.join(", "))),
            count => Err(Failure::new(FailureKind::Oversized, "watch", format!("{count} targets")).because(format!(
                "one exporter watches at most {MOST_TARGETS}. Give these to a second one: {}",
                names[MOST_TARGETS..].join(", ")
            ))),
        }
    }

    /// The role, ready to run. It remembers in the folder `state` when backups were made.
    ///
    /// # Errors
    /// `malformed`: a schedule or a time zone of the configuration is wrong.
    fn build(
        config: &Config,
        root: &Path,
        state: &Path,
        health: &Health,
    ) -> Result<Arc<dyn Role>, Failure> {
        Ok(Arc::new(Backup::new(config, root, state, health)?))
    }

    fn configure(
        file: &ConfigFile<'_, Config>,
        setup: &mut Setup<'_>,
    ) -> Result<Option<Edit>, SetupError> {
        crate::setup::targets::add(file, setup)
    }

    fn rights(config: &Config, root: &Path) -> Vec<Right> {
        crate::setup::rights::needed(config, root)
    }
}

/// For the verb `check`: a line for each target whose `replica-of` names a dataset that does not
/// exist. Blocks.
#[must_use]
pub fn missing_originals(config: &Config, root: &Path) -> Vec<String> {
    check::missing_originals(&config.targets, root)
}

impl Role for Backup {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        let backup = Arc::clone(&self);
        let page = Poll::on_scrape(TARGETS, move |now| {
            let [samples, left_out] = backup.page(now);
            backup.results.put(TARGETS, "", now, samples);
            backup.results.put(TARGETS, "left out", now, left_out);
            backup
                .coverage
                .iter()
                .for_each(|coverage| coverage.show(TARGETS, now));
            Ok(())
        });
        let targets = self
            .targets
            .iter()
            .enumerate()
            .filter_map(|(index, target)| {
                let mut source = lock(&target.source).take()?;
                let backup = Arc::clone(&self);
                let (usual, pace) = (target.interval, Pace::new(target.interval));
                let next = pace.clone();
                let read = move |now| {
                    let (target, began) = (&backup.targets[index], Timestamp::now());
                    let outcome = backup.read(target, source.as_mut(), now);
                    let for_repair = target.next_for_repair(began.elapsed(), now);
                    let sooner = [source.next_in(), for_repair.filter(|_| outcome.is_ok())];
                    next.set(sooner.into_iter().flatten().fold(usual, Duration::min));
                    outcome
                };
                let poll = Poll::every(target.interval, target.kind, read)
                    .item(&target.name)
                    .deadline(DEADLINE);
                Some(
                    poll.place(&target.place)
                        .paced_by(&pace)
                        .nudged_by(&target.nudge),
                )
            });
        let lists = self.coverage.iter().flat_map(Coverage::polls);
        std::iter::once(page)
            .chain(targets)
            .chain(lists)
            .chain(self.pings.iter().map(Pings::poll))
            .collect()
    }

    fn explain(&self, now: Timestamp) -> String {
        explain::text(self, now)
    }

    fn unread(&self, now: Timestamp) -> Vec<Unread> {
        // A person has named each target and the key of pings, so one that is absent counts too.
        let is_target = |item: &str| self.targets.iter().any(|target| target.name == item);
        let is_named = |row: &SourceReport| row.source == pings::SOURCE || is_target(&row.item);
        let mut rows = self.results.health(now);
        rows.retain(|row| row.has_failed() || (row.failure().is_some() && is_named(row)));
        let mut unread = Vec::from_iter(rows.iter().map(Unread::from));
        for target in &self.targets {
            let (state, _) = target.state();
            let read_back = state.read_back.as_deref();
            let of_data = read_back
                .filter(|found| found.progress == Progress::Denied)
                .and_then(|found| found.obstacle.as_ref());
            // The failure of a target that is not known says the same.
            let denied = state.denied.iter().filter(|_| !state.is_not_known());
            for part in denied.chain(of_data) {
                unread.push(Unread::denied(format!("{}: {part}", target.name)));
            }
        }
        unread
    }

    fn answer(&self, request: &Request, now: Timestamp) -> Option<Reply> {
        self.pings.as_ref()?.answer(request, now)
    }
}
