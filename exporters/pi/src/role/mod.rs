//! The sources of the pi role, and the data that its polls share.
//!
//! The sampler reads a few values once a second and counts events between two scrapes. A scrape
//! shows its last values and its counters. Everything else is read more slowly. Each source that
//! can hang has its own poll.

use std::path::Path;
use std::sync::Mutex;

use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};

use crate::config::Config;
use crate::observe::counters::{Counters, Sample};
use crate::observe::{self, Cooling, FirmwareValues, Live, Tree};
use crate::parse::board::Board;
use crate::source::firmware::{AskFirmware, Firmware};
use crate::source::machine::Machine;

#[cfg(test)]
mod tests;

/// The role's name.
pub(crate) const NAME: &str = "pi";
/// Whether this is a Raspberry Pi.
pub(crate) const BOARD: &str = "board";
/// All values of the sampler.
pub(crate) const SAMPLER: &str = "sampler";
/// The firmware's text command for the throttle bits.
pub(crate) const GENCMD: &str = "gencmd";
/// The firmware's property tags.
pub(crate) const TAG: &str = "tag";
/// The kernel's under-voltage alarm.
pub(crate) const HWMON_VOLT: &str = "hwmon_volt";
/// The chip's temperature, measured by the kernel.
pub(crate) const THERMAL: &str = "thermal";
/// The firmware's clocks, voltages and limits.
pub(crate) const FIRMWARE: &str = "firmware";
/// The power chip of a Raspberry Pi 5.
pub(crate) const PMIC: &str = "pmic";
/// The CPU frequency that the kernel requested.
pub(crate) const CPUFREQ: &str = "cpufreq";
/// Fans, cooling devices and trip points.
pub(crate) const FAN: &str = "fan";
/// Other temperatures.
pub(crate) const SENSORS: &str = "sensors";
/// The battery of the real-time clock.
pub(crate) const RTC: &str = "rtc";
/// The device tree.
pub(crate) const DEVICETREE: &str = "devicetree";
/// The power supply, in the device tree.
pub(crate) const PSU: &str = "psu";
/// The bootloader, in the device tree.
pub(crate) const BOOTLOADER: &str = "bootloader";

/// The sampler's last values are too old after this many intervals.
const MAX_SAMPLE_AGE: u32 = 5;

/// The pi role.
pub(crate) struct Pi {
    pub(crate) config: Config,
    pub(crate) machine: Machine,
    pub(crate) firmware: Firmware,
    pub(crate) results: Results,
    /// The board, if one was found.
    board: Mutex<Option<Board>>,
    sampled: Mutex<Sampled>,
    pub(crate) readings: Mutex<Readings>,
}

/// What the slower polls have read last, and when, for `explain`.
#[derive(Default)]
pub(crate) struct Readings {
    pub(crate) tree: Option<(Timestamp, Tree)>,
    pub(crate) firmware: Option<(Timestamp, FirmwareValues)>,
    pub(crate) cooling: Option<(Timestamp, Cooling)>,
    pub(crate) input_volts: Option<(Timestamp, f64)>,
    pub(crate) requested_hertz: Option<(Timestamp, u64)>,
}

/// The sampler's counters and its last values.
#[derive(Clone, Default)]
struct Sampled {
    counters: Counters,
    last: Option<(Timestamp, Sample)>,
}

impl Pi {
    /// The role for the machine below `root`. Searches for a board, which can block.
    pub(crate) fn new(
        config: &Config,
        root: &Path,
        health: &Health,
        firmware: Box<dyn AskFirmware>,
    ) -> Pi {
        let pi = Pi {
            config: config.clone(),
            machine: Machine::new(root),
            firmware: Firmware::new(firmware, config.deadline.get()),
            results: Results::new(NAME, health),
            board: Mutex::default(),
            sampled: Mutex::default(),
            readings: Mutex::default(),
        };
        pi.find_board();
        pi
    }

    /// Publishes the sampler's values and counters.
    pub(crate) fn scrape(&self, now: Timestamp) -> Result<(), Failure> {
        let board = self.board();
        self.results.found(board.is_some());
        let board = board.ok_or_else(no_board)?;
        let samples = observe::live(&Live {
            counters: &self.counters(),
            sample: self.last_sample(now).as_ref(),
            device: self.firmware.device(),
            detector: board.detects_undervoltage(),
        });
        self.results.put(BOARD, "", now, samples);
        Ok(())
    }

    /// Searches for a board if none is known, which can block.
    ///
    /// # Errors
    /// `absent` if this is not a Raspberry Pi.
    pub(crate) fn check_board(&self) -> Result<(), Failure> {
        if self.board().is_some() || self.find_board() {
            Ok(())
        } else {
            Err(no_board())
        }
    }

    /// Searches for a board. Returns whether there is one.
    fn find_board(&self) -> bool {
        let found = self.machine.identify().ok().map(|_| self.machine.board());
        let is_found = found.is_some();
        *lock(&self.board) = found;
        is_found
    }

    /// Stores the board.
    pub(crate) fn set_board(&self, board: Board) {
        *lock(&self.board) = Some(board);
    }

    /// The board, if it is known.
    pub(crate) fn board(&self) -> Option<Board> {
        lock(&self.board).clone()
    }

    /// Counts and stores the sampler's values.
    pub(crate) fn add_sample(&self, sample: Sample, now: Timestamp) {
        let mut sampled = lock(&self.sampled);
        sampled
            .counters
            .add(&sample, now, self.config.interval.get());
        sampled.last = Some((now, sample));
    }

    /// The sampler's last values, if they are recent.
    pub(crate) fn last_sample(&self, now: Timestamp) -> Option<Sample> {
        let limit = self.config.interval.get() * MAX_SAMPLE_AGE;
        lock(&self.sampled)
            .last
            .filter(|(taken, _)| now.since(*taken) < limit)
            .map(|(_, sample)| sample)
    }

    /// The sampler's counters.
    pub(crate) fn counters(&self) -> Counters {
        lock(&self.sampled).counters.clone()
    }

    /// Reads a source that has no poll of its own, and reports its state.
    pub(crate) fn read<T>(
        &self,
        source: &'static str,
        read: impl FnOnce() -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let outcome = self.results.read(source, "", read);
        if outcome.is_err() {
            self.report_busy_firmware(source);
        }
        outcome
    }

    /// Reports a source of the firmware as blocked while an earlier question has no answer yet.
    pub(crate) fn report_busy_firmware(&self, source: &'static str) {
        if matches!(source, GENCMD | TAG)
            && let Some(since) = self.firmware.busy_since()
        {
            self.results.blocked_since(source, "", since);
        }
    }
}

fn no_board() -> Failure {
    Failure::new(FailureKind::Absent, "find", "a Raspberry Pi")
}
