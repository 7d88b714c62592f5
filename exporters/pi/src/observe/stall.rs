//! Detects a stalled fan: one that is driven, and has not turned for a minute.

use std::time::Duration;

use gjallarhorn_service::Timestamp;

/// A fan needs some seconds to start.
const STALL_TIME: Duration = Duration::from_secs(60);

/// One reading of a fan.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct FanReading {
    /// Revolutions per minute.
    pub rpm: Option<u64>,
    /// PWM duty cycle, 0 to 1.
    pub duty: Option<f64>,
}

/// Detects whether one fan is stalled, from its readings over time.
#[derive(Clone, Debug, Default)]
pub(crate) struct StallDetector {
    /// Since when it is driven and reads 0 rpm.
    still_since: Option<Timestamp>,
}

impl StallDetector {
    /// Adds a reading. Returns whether the fan is stalled, or nothing without a tachometer or duty
    /// cycle.
    pub(crate) fn add(&mut self, reading: FanReading, now: Timestamp) -> Option<bool> {
        let since = self.still_since.take().unwrap_or(now);
        let (rpm, duty) = reading.rpm.zip(reading.duty)?;
        if rpm > 0 || duty <= 0.0 {
            return Some(false);
        }
        self.still_since = Some(since);
        Some(now.since(since) >= STALL_TIME)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// After each reading, `x` if the fan is stalled. The readings are 20 seconds apart.
    fn stalled(readings: &[(Option<u64>, f64)]) -> String {
        let mut detector = StallDetector::default();
        let add = |(step, (rpm, duty)): (u64, &(Option<u64>, f64))| {
            let reading = FanReading {
                rpm: *rpm,
                duty: Some(*duty),
            };
            let now = Timestamp::at(Duration::ZERO, Duration::from_secs(step * 20));
            match detector.add(reading, now) {
                Some(true) => 'x',
                Some(false) => '.',
                None => '?',
            }
        };
        (0..).zip(readings).map(add).collect()
    }

    #[test]
    fn a_driven_fan_is_stalled_after_a_minute_without_a_turn() {
        let still = [(Some(0), 0.98); 4];
        for (between, wanted) in [
            ((Some(0), 0.3), "...xxxxxx"),
            ((Some(900), 0.98), "...x....x"),
            ((Some(0), 0.0), "...x....x"),
            ((None, 0.98), "...x?...x"),
        ] {
            assert_eq!(stalled(&[&still[..], &[between], &still].concat()), wanted);
        }
    }
}
