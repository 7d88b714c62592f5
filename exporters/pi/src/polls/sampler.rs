//! The sampler: reads the kernel's under-voltage alarm, the chip's temperature and the firmware's
//! throttle bits once a second.
//!
//! It remembers the paths of the sensors. If a file is gone it searches again, because the number
//! of a sensor changes when its driver is reloaded. A missing sensor is searched for at the
//! interval of the slow polls.

use std::path::PathBuf;
use std::sync::Arc;

use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use super::or_else;
use crate::observe::counters::Sample;
use crate::parse::question::{Command, Tag};
use crate::parse::throttle::Bits;
use crate::parse::{ParseError, sysfs, text};
use crate::role::{GENCMD, HWMON_VOLT, Pi, TAG, THERMAL};
use crate::source::machine::value;

/// Reads the values.
pub(crate) struct Sampler {
    pi: Arc<Pi>,
    alarm: SensorFile,
    zone: SensorFile,
    firmware: Pause,
}

/// A file of a sensor, whose path is searched for once.
#[derive(Debug, Default)]
struct SensorFile {
    path: Option<PathBuf>,
    pause: Pause,
}

/// A pause after a failure, until the next attempt.
#[derive(Debug, Default)]
struct Pause(Option<Timestamp>);

impl Sampler {
    pub(crate) fn new(pi: Arc<Pi>) -> Sampler {
        Sampler {
            pi,
            alarm: SensorFile::default(),
            zone: SensorFile::default(),
            firmware: Pause::default(),
        }
    }

    /// Reads all values once. Fails only if none of them could be read.
    pub(crate) fn round(&mut self, now: Timestamp) -> Result<(), Failure> {
        self.pi.check_board()?;
        let mut sample = Sample {
            alarm: self.alarm(now),
            celsius: self.celsius(now),
            ..Sample::default()
        };
        if let Some((bits, is_text)) = self.bits(now) {
            (sample.bits, sample.is_text) = (Some(bits), is_text);
        }
        self.pi.add_sample(sample, now);
        let no_value = sample.bits.is_none() && sample.alarm.is_none() && sample.celsius.is_none();
        if no_value {
            Err(Failure::new(
                FailureKind::Absent,
                "find",
                "anything to sample",
            ))
        } else {
            Ok(())
        }
    }

    fn alarm(&mut self, now: Timestamp) -> Option<bool> {
        let Sampler { pi, alarm, .. } = self;
        let find = || Ok(pi.machine.chip("rpi_volt")?.join("in0_lcrit_alarm"));
        alarm.read(pi, HWMON_VOLT, now, find, sysfs::flag)
    }

    fn celsius(&mut self, now: Timestamp) -> Option<f64> {
        let Sampler { pi, zone, .. } = self;
        let find = || Ok(pi.machine.cpu_zone()?.join("temp"));
        zone.read(pi, THERMAL, now, find, sysfs::celsius).flatten()
    }

    /// The throttle bits, and whether they came from the text command.
    fn bits(&mut self, now: Timestamp) -> Option<(Bits, bool)> {
        if self.firmware.is_active(&self.pi, now) {
            return None;
        }
        let pi = &self.pi;
        let text = pi.read(GENCMD, || {
            let answer = pi.firmware.text(Command::GetThrottled)?;
            text::throttled(&answer).map_err(|error| {
                Failure::new(error.kind(), "read the answer to", "get_throttled").because(error)
            })
        });
        let bits = or_else(text.map(|bits| (bits, true)), || {
            pi.read(TAG, || pi.firmware.number(Tag::Throttled))
                .map(|bits| (Bits(bits), false))
        });
        self.firmware = Pause::after(&bits, now);
        bits.ok()
    }
}

impl SensorFile {
    /// Reads the file; searches for it if its path is unknown. Does nothing during a pause.
    fn read<T>(
        &mut self,
        pi: &Pi,
        source: &'static str,
        now: Timestamp,
        find: impl Fn() -> Result<PathBuf, Failure>,
        parse: impl Fn(&[u8]) -> Result<T, ParseError>,
    ) -> Option<T> {
        if self.pause.is_active(pi, now) {
            return None;
        }
        let read = pi.read(source, || {
            if let Some(path) = &self.path {
                match value(path, &parse) {
                    Err(failure) if failure.is_absent() => {}
                    read => return read,
                }
            }
            let path = self.path.insert(find()?);
            value(path, &parse)
        });
        self.pause = Pause::after(&read, now);
        read.ok()
    }
}

impl Pause {
    /// Starts a pause if the file is absent or denied, which will not change in a second. A refusal
    /// can be temporary.
    fn after<T>(read: &Result<T, Failure>, now: Timestamp) -> Pause {
        let is_permanent =
            |failure: &Failure| matches!(failure.kind, FailureKind::Absent | FailureKind::Denied);
        Pause(read.as_ref().is_err_and(is_permanent).then_some(now))
    }

    fn is_active(&self, pi: &Pi, now: Timestamp) -> bool {
        self.0
            .is_some_and(|since| now.since(since) < pi.config.slow_interval.get())
    }
}
