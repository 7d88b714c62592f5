//! The interface of the role for the program. `exporters/exporter/src/registry.rs` lists
//! [`SmartExporter`].

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Definition;
use gjallarhorn_service::exporter::Exporter;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::{Poll, Role, Unread};
use gjallarhorn_service::setup::{Setup, SetupError, Step};
use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use super::config::Config;
use super::families::TABLE;
use super::observe::{self, Parsed};
use super::readings::{Disk, NO_SMARTCTL, Readings};

/// The source of the file.
pub(super) const TIMER: &str = "timer";
/// The source of the readings in it. A disk is an item, by its serial number, while it cannot be
/// read.
pub(super) const DISKS: &str = "disks";
const INTERVAL: Duration = Duration::from_secs(60);

/// The smart role.
pub(super) struct Smart {
    root: Root,
    results: Results,
}

/// The role `smart`, for the list of roles.
#[derive(Clone, Copy, Debug)]
pub struct SmartExporter;

impl Exporter for SmartExporter {
    type Config = Config;

    const ABOUT: &str =
        "Health of disks (SMART and NVMe), from the file of the timer gjallarhorn-smart.";
    const PORT: u16 = 19140;
    const TABLE: &[&Definition] = TABLE;
    /// The role is not missed after the owner has deleted the file. A timer that stops leaves an
    /// old file, which is reported.
    const IS_CONFIGURED: bool = true;

    /// Finds out whether the timer has found a disk on the machine below `root`.
    ///
    /// # Errors
    /// `absent` if it has not, or has not run.
    fn look(_config: &Config, root: &Path) -> Result<String, Failure> {
        let absent = |why| Err(Failure::new(FailureKind::Absent, "find", "a disk").because(why));
        match Readings::load(&Root::new(root)) {
            Err(failure) if failure.is_absent() => {
                absent("the timer gjallarhorn-smart has not run")
            }
            Ok(readings) if readings.disks.is_empty() && !readings.watches_any() => {
                absent("the timer gjallarhorn-smart has found none")
            }
            // The role reports a file that cannot be read.
            _ => Ok("the readings of the timer gjallarhorn-smart".to_owned()),
        }
    }

    /// Creates the role. It keeps no data of its own.
    fn build(
        _config: &Config,
        root: &Path,
        _state: &Path,
        health: &Health,
    ) -> Result<Arc<dyn Role>, Failure> {
        Ok(Arc::new(Smart::new(root, health)))
    }

    fn steps(setup: &mut Setup<'_>) -> Result<Vec<Step>, SetupError> {
        super::setup::steps(setup)
    }
}

impl Smart {
    pub(super) fn new(root: &Path, health: &Health) -> Smart {
        Smart {
            root: Root::new(root),
            results: Results::new("smart", health),
        }
    }

    fn round(&self, now: Timestamp) -> Result<(), Failure> {
        let seconds = now.unix.as_secs();
        let readings = Readings::current(&self.root, seconds)
            .inspect_err(|_| self.results.clear(TIMER, ""))?;
        self.results.found(true);
        let disks: Vec<Parsed> = readings.disks.into_iter().map(parsed).collect();
        self.results.put(
            TIMER,
            "",
            now,
            observe::samples(&disks, &readings.gone, seconds),
        );
        let failures = || {
            disks
                .iter()
                .filter_map(|(disk, reading)| Some((&disk.serial, reading.as_ref().err()?)))
        };
        self.results.withdraw_others(
            DISKS,
            &failures().map(|(serial, _)| serial.clone()).collect(),
        );
        failures()
            .for_each(|(serial, failure)| self.results.report(DISKS, serial, now, Some(failure)));
        self.results.report(
            DISKS,
            "",
            now,
            failures().next().map(|(_, failure)| failure),
        );
        Ok(())
    }
}

fn parsed(disk: Disk) -> Parsed {
    let reading = disk.reading();
    (disk, reading)
}

impl Role for Smart {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        vec![Poll::every(INTERVAL, TIMER, move |now| self.round(now)).also_reads(DISKS, INTERVAL)]
    }

    fn unread(&self, now: Timestamp) -> Vec<Unread> {
        let rows = self.results.health(now);
        let mut unread =
            Vec::from_iter(rows.iter().filter(|row| row.has_failed()).map(Unread::from));
        let readings = Readings::load(&self.root).unwrap_or_default();
        if readings.disks.iter().any(Disk::lacks_smartctl) {
            unread.push(Unread {
                error: NO_SMARTCTL.to_owned(),
                is_denied: false,
            });
        }
        unread
    }

    fn explain(&self, now: Timestamp) -> String {
        let now = now.unix.as_secs();
        super::explain::text(Readings::current(&self.root, now).as_ref(), now)
    }
}
