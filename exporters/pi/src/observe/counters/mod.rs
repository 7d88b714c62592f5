//! The counters of the sampler: events, active time and temperatures between two scrapes. They last
//! until the program ends.
//!
//! An event is a rising edge: a condition is active now and was not active when it was last read. A
//! condition that is already active at the first reading is no event. Three values report
//! under-voltage, but one voltage drop must count once:
//!
//! - the firmware's bit, set while the voltage is low; it is seen only if it is still set at the
//!   next reading;
//! - the firmware's since-boot bit, set by the first drop after boot, even by a short one;
//! - the kernel's alarm, set for two seconds after each drop, with a delay of up to two seconds. An
//!   alarm within [`ALARM_DELAY`] after one of the bits belongs to the same drop; an alarm without
//!   a bit always counts.

use std::time::Duration;

use gjallarhorn_service::Timestamp;

use crate::parse::throttle::{Bits, Condition};

/// Upper bounds of the buckets of temperature, °C.
pub(crate) const BOUNDS: [f64; 8] = [40.0, 50.0, 60.0, 70.0, 75.0, 80.0, 82.0, 85.0];

/// The alarm can start this long after a voltage drop: the kernel reads it every two seconds, the
/// sampler every second.
const ALARM_DELAY: Duration = Duration::from_secs(3);

/// The values of one round of the sampler. `None` if a value could not be read.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Sample {
    /// The throttle bits.
    pub bits: Option<Bits>,
    /// Whether the bits came from the text command. A driver clears the since-boot bits of the
    /// property tag.
    pub is_text: bool,
    /// The kernel's under-voltage alarm.
    pub alarm: Option<bool>,
    /// Temperature of the chip measured by the kernel, °C.
    pub celsius: Option<f64>,
}

impl Sample {
    /// The bits, if their since-boot bits are reliable.
    #[must_use]
    pub(crate) fn since_boot(&self) -> Option<Bits> {
        self.bits.filter(|_| self.is_text)
    }

    /// Whether a condition is active: by the firmware's bit, or for under-voltage without that bit
    /// by the kernel's alarm.
    #[must_use]
    pub(crate) fn is_active(&self, condition: Condition) -> Option<bool> {
        self.bits
            .map(|bits| bits.now(condition))
            .or(self.alarm_of(condition))
    }

    fn alarm_of(&self, condition: Condition) -> Option<bool> {
        self.alarm.filter(|_| condition == Condition::UnderVoltage)
    }
}

/// All counters.
#[derive(Clone, Debug, Default)]
pub(crate) struct Counters {
    conditions: [ConditionCounters; 4],
    /// Histogram of the temperatures.
    pub temperatures: Temperatures,
    /// Rounds of the sampler.
    pub samples: u64,
    /// Rounds that were at least half an interval late.
    pub late: u64,
    last: Option<Timestamp>,
}

/// The counters of one condition.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ConditionCounters {
    /// How often it began.
    pub events: u64,
    /// How long it was active.
    pub active: Duration,
    /// When it last began, since 1970.
    pub last_event: Option<Duration>,
    bit: Option<bool>,
    since_boot: Option<bool>,
    alarm: Option<bool>,
    /// When it was last known whether the condition is active.
    last_known: Option<Timestamp>,
    /// When one of the bits last reported the condition.
    last_bit: Option<Timestamp>,
}

/// A histogram of temperatures.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Temperatures {
    /// Readings at or below each of [`BOUNDS`].
    pub at_most: [u64; BOUNDS.len()],
    /// Sum of all readings, °C.
    pub sum: f64,
    /// Number of readings.
    pub count: u64,
}

impl Counters {
    /// Counts the values that were read at `now`. `interval` is the sampler's interval.
    pub(crate) fn add(&mut self, sample: &Sample, now: Timestamp, interval: Duration) {
        self.samples += 1;
        if self
            .last
            .is_some_and(|last| now.since(last) >= interval * 3 / 2)
        {
            self.late += 1;
        }
        self.last = Some(now);
        for (condition, counters) in Condition::ALL.into_iter().zip(&mut self.conditions) {
            counters.add(condition, sample, now, interval);
        }
        if let Some(celsius) = sample.celsius {
            self.temperatures.add(celsius);
        }
    }

    /// The counters of a condition.
    #[must_use]
    pub(crate) fn of(&self, condition: Condition) -> &ConditionCounters {
        &self.conditions[condition as usize]
    }
}

impl ConditionCounters {
    fn add(&mut self, condition: Condition, sample: &Sample, now: Timestamp, interval: Duration) {
        let bit = sample.bits.map(|bits| bits.now(condition));
        let since_boot = sample.since_boot().map(|bits| bits.since(condition));
        let alarm = sample.alarm_of(condition);
        if self.begins(bit, since_boot, alarm, now) {
            self.events += 1;
            self.last_event = Some(now.unix);
        }
        self.add_active_time(sample.is_active(condition), now, interval);
        if bit == Some(true) || rises(self.since_boot, since_boot) {
            self.last_bit = Some(now);
        }
        self.bit = bit.or(self.bit);
        self.since_boot = since_boot.or(self.since_boot);
        self.alarm = alarm.or(self.alarm);
    }

    /// Whether the condition begins with these values.
    fn begins(
        &self,
        bit: Option<bool>,
        since_boot: Option<bool>,
        alarm: Option<bool>,
        now: Timestamp,
    ) -> bool {
        let was_active = self.bit == Some(true) || self.alarm == Some(true);
        let is_same_drop = self
            .last_bit
            .is_some_and(|then| now.since(then) <= ALARM_DELAY);
        let by_alarm = rises(self.alarm, alarm) && !is_same_drop;
        !was_active && (rises(self.bit, bit) || rises(self.since_boot, since_boot) || by_alarm)
    }

    /// Adds the time since the last reading if the condition is active. A gap counts as two
    /// intervals at most.
    fn add_active_time(&mut self, is_active: Option<bool>, now: Timestamp, interval: Duration) {
        let Some(is_active) = is_active else { return };
        if is_active && let Some(then) = self.last_known {
            self.active += now.since(then).min(interval * 2);
        }
        self.last_known = Some(now);
    }
}

impl Temperatures {
    fn add(&mut self, celsius: f64) {
        for (count, bound) in self.at_most.iter_mut().zip(BOUNDS) {
            *count += u64::from(celsius <= bound);
        }
        self.sum += celsius;
        self.count += 1;
    }
}

fn rises(before: Option<bool>, now: Option<bool>) -> bool {
    before == Some(false) && now == Some(true)
}

#[cfg(test)]
mod tests;
