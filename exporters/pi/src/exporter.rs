//! The interface of the role for the program. `exporters/exporter/src/registry.rs` lists
//! [`PiExporter`].

use std::path::Path;
use std::sync::Arc;

use gjallarhorn_metrics::Definition;
use gjallarhorn_service::exporter::Exporter;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::{ChildMain, Poll, Role, Unread};
use gjallarhorn_service::setup::{Right, Setup, SetupError, Step};
use gjallarhorn_service::{Failure, Timestamp, child};

use crate::config::Config;
use crate::explain;
use crate::families::TABLE;
use crate::polls::{self, Cooling, FirmwarePoll, HOURLY, MINUTELY, Sampler};
use crate::role::{
    BOARD, BOOTLOADER, CPUFREQ, DEVICETREE, FAN, FIRMWARE, GENCMD, HWMON_VOLT, PMIC, PSU, Pi, RTC,
    SAMPLER, SENSORS, TAG, THERMAL,
};
use crate::source::devices;
use crate::source::firmware::Mailbox;
use crate::source::machine::Machine;

/// The verb with which the program runs the child process.
const CHILD_VERB: &str = "pi-child";

/// A poll of the firmware can take this many deadlines: one to wait for another poll, and two for
/// its own exchanges.
const DEADLINES: u32 = 3;

/// The role `pi`, for the list of roles.
#[derive(Clone, Copy, Debug)]
pub struct PiExporter;

impl Exporter for PiExporter {
    type Config = Config;

    const ABOUT: &str = "Temperature, throttling, power supply and fans of a Raspberry Pi.";
    const PORT: u16 = 19135;
    const TABLE: &[&Definition] = TABLE;
    /// The main function of the child process, which asks the firmware.
    const CHILD: Option<ChildMain> = Some(|arguments| {
        let (folder, lock) = child::parse_arguments(arguments)?;
        devices::serve(folder, lock)
    });

    /// Finds out whether the machine below `root` is a Raspberry Pi. Returns its model as text.
    ///
    /// # Errors
    /// `absent` if it is not.
    fn look(_config: &Config, root: &Path) -> Result<String, Failure> {
        Machine::new(root).identify()
    }

    /// Creates the role and starts its child process, which asks the firmware.
    ///
    /// # Errors
    /// The child process cannot be started.
    fn build(
        config: &Config,
        root: &Path,
        state: &Path,
        health: &Health,
    ) -> Result<Arc<dyn Role>, Failure> {
        Ok(Arc::new(Pi::new(
            config,
            root,
            health,
            Box::new(start_child(config, root, state)?),
        )))
    }

    fn rights(_config: &Config, root: &Path) -> Vec<Right> {
        crate::setup::rights(root)
    }

    fn steps(setup: &mut Setup<'_>) -> Result<Vec<Step>, SetupError> {
        crate::setup::steps(setup)
    }
}

pub(crate) fn start_child(config: &Config, root: &Path, state: &Path) -> Result<Mailbox, Failure> {
    Mailbox::start(&child::arguments(CHILD_VERB, &config.devices(root), state)?)
}

impl Role for Pi {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        let (fast, slow) = (self.config.interval.get(), self.config.slow_interval.get());
        let round = |read: fn(&Pi, Timestamp) -> Result<(), Failure>| {
            let pi = Arc::clone(&self);
            move |now| read(&pi, now)
        };
        let mut sampler = Sampler::new(Arc::clone(&self));
        let mut firmware = FirmwarePoll::new(Arc::clone(&self));
        let mut cooling = Cooling::new(Arc::clone(&self));
        let polls = vec![
            Poll::on_scrape(BOARD, round(Pi::scrape)),
            Poll::every(fast, SAMPLER, move |now| sampler.round(now))
                .also_reads(GENCMD, fast)
                .also_reads(HWMON_VOLT, fast)
                .also_reads(THERMAL, fast),
            Poll::every(slow, CPUFREQ, round(polls::cpufreq)),
            Poll::every(HOURLY, DEVICETREE, round(polls::devicetree))
                .also_reads(PSU, HOURLY)
                .also_reads(BOOTLOADER, HOURLY),
            Poll::every(slow, FAN, move |now| cooling.round(now)),
            Poll::every(slow, FIRMWARE, move |now| firmware.round(now)).also_reads(TAG, HOURLY),
            Poll::every(slow, PMIC, round(polls::pmic)),
            Poll::every(MINUTELY, RTC, round(polls::rtc)),
            Poll::every(slow, SENSORS, round(polls::sensors)),
        ];
        let (deadline, stale_after) = (
            self.config.deadline.get() * DEADLINES,
            self.config.stale_after.get(),
        );
        polls
            .into_iter()
            .map(|poll| poll.deadline(deadline).stale_after(stale_after))
            .collect()
    }

    fn explain(&self, now: Timestamp) -> String {
        explain::text(self, now)
    }

    fn unread(&self, now: Timestamp) -> Vec<Unread> {
        let mut rows = self.results.health(now);
        // Only root's device has the tags, and the text commands give the same values.
        rows.retain(|row| row.has_failed() && row.source != TAG);
        rows.iter().map(Unread::from).collect()
    }
}
