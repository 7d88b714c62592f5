//! Detects a stalled fan: one that is driven but does not turn.
//!
//! The tachometer of the Raspberry Pi 5 sometimes reads 0 while the fan turns
//! (raspberrypi/linux#7556), so 0 rpm alone proves nothing. A fan is stalled if it was driven and
//! read 0 for a minute, *and* the chip is above the lowest trip point plus its hysteresis, *and*
//! the chip got hotter in that minute, which a turning fan would have prevented. The fan stays
//! stalled until it turns, is no longer driven, or the chip has cooled below that limit. A
//! temperature that stops rising is not enough, because the firmware also slows the chip down.

use std::collections::VecDeque;
use std::time::Duration;

use gjallarhorn_service::Timestamp;

/// A driven fan is stalled only after 0 rpm for this long.
const STALL_TIME: Duration = Duration::from_secs(60);

/// One reading of a fan.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct FanReading {
    /// Revolutions per minute.
    pub rpm: Option<u64>,
    /// PWM duty cycle, 0 to 1.
    pub duty: Option<f64>,
    /// Temperature of the chip, °C.
    pub celsius: Option<f64>,
    /// The lowest trip point that drives a fan, plus its hysteresis, °C.
    pub threshold: Option<f64>,
}

/// Detects whether one fan is stalled, from its readings over time.
#[derive(Clone, Debug, Default)]
pub struct StallDetector {
    /// Time and temperature of the readings with 0 rpm while the fan was driven, oldest first.
    zero_rpm: VecDeque<(Timestamp, f64)>,
    stalled: bool,
}

impl StallDetector {
    /// Adds a reading. Returns whether the fan is stalled, or nothing without a tachometer or duty
    /// cycle.
    pub fn add(&mut self, reading: FanReading, now: Timestamp) -> Option<bool> {
        let (Some(rpm), Some(duty)) = (reading.rpm, reading.duty) else {
            *self = StallDetector::default();
            return None;
        };
        if rpm > 0 || duty <= 0.0 {
            *self = StallDetector::default();
        } else if let (Some(celsius), Some(threshold)) = (reading.celsius, reading.threshold) {
            self.add_zero_rpm(celsius, threshold, now);
        }
        Some(self.stalled)
    }

    fn add_zero_rpm(&mut self, celsius: f64, threshold: f64, now: Timestamp) {
        self.zero_rpm.push_back((now, celsius));
        // Keep the newest reading that is at least a minute old: its temperature is compared with
        // the current one.
        while self
            .zero_rpm
            .get(1)
            .is_some_and(|(then, _)| now.since(*then) >= STALL_TIME)
        {
            self.zero_rpm.pop_front();
        }
        let before = self
            .zero_rpm
            .front()
            .filter(|(then, _)| now.since(*then) >= STALL_TIME);
        let is_hotter = before.is_some_and(|(_, then)| celsius > *then);
        self.stalled = celsius >= threshold && (self.stalled || is_hotter);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Whether the fan is stalled after each reading; the readings are ten seconds apart.
    fn stalled(readings: &[(u64, f64, f64)]) -> Vec<Option<bool>> {
        let mut detector = StallDetector::default();
        let reading = |(second, (rpm, duty, celsius)): (usize, &(u64, f64, f64))| {
            let reading = FanReading {
                rpm: Some(*rpm),
                duty: Some(*duty),
                celsius: Some(*celsius),
                threshold: Some(55.0),
            };
            detector.add(
                reading,
                Timestamp::at(Duration::ZERO, Duration::from_secs(second as u64 * 10)),
            )
        };
        readings.iter().enumerate().map(reading).collect()
    }

    /// Readings of a driven fan with 0 rpm while the chip gets hotter.
    fn rising(readings: u32) -> Vec<(u64, f64, f64)> {
        (0..readings)
            .map(|step| (0, 0.5, 56.0 + f64::from(step)))
            .collect()
    }

    #[test]
    fn a_fan_is_stalled_after_a_minute() {
        assert_eq!(
            stalled(&rising(8)),
            [[Some(false); 6].as_slice(), &[Some(true); 2]].concat()
        );
    }

    #[test]
    fn a_single_turn_restarts_the_minute() {
        let mut readings = rising(8);
        readings[5].0 = 900;
        assert!(stalled(&readings).iter().all(|one| *one == Some(false)));
    }

    #[test]
    fn zero_rpm_on_a_cool_or_cooling_chip_is_no_stall() {
        let cool: Vec<_> = rising(12)
            .into_iter()
            .map(|(rpm, duty, celsius)| (rpm, duty, celsius - 20.0))
            .collect();
        assert!(stalled(&cool).iter().all(|one| *one == Some(false)));
        let mut cooling = rising(12);
        cooling.reverse();
        assert!(stalled(&cooling).iter().all(|one| *one == Some(false)));
        assert!(
            stalled(&[(0, 0.5, 60.0); 12])
                .iter()
                .all(|one| *one == Some(false)),
            "the temperature does not rise"
        );
    }

    #[test]
    fn a_fan_that_is_not_driven_is_not_stalled() {
        let readings: Vec<_> = rising(12)
            .into_iter()
            .map(|(rpm, _, celsius)| (rpm, 0.0, celsius))
            .collect();
        assert!(stalled(&readings).iter().all(|one| *one == Some(false)));
    }

    #[test]
    fn a_fan_stays_stalled_until_it_turns_or_the_chip_has_cooled() {
        let mut readings = rising(7);
        readings.extend([(0, 0.5, 62.0); 10]);
        assert_eq!(
            stalled(&readings).last(),
            Some(&Some(true)),
            "a constant temperature does not end the stall"
        );
        readings.push((1200, 0.5, 62.0));
        assert_eq!(stalled(&readings).last(), Some(&Some(false)));
        readings.pop();
        readings.push((0, 0.5, 54.9));
        assert_eq!(stalled(&readings).last(), Some(&Some(false)));
    }

    #[test]
    fn a_fan_without_a_tachometer_has_no_state() {
        assert_eq!(
            StallDetector::default().add(
                FanReading {
                    duty: Some(1.0),
                    ..FanReading::default()
                },
                Timestamp::default()
            ),
            None
        );
        let without_threshold = FanReading {
            rpm: Some(0),
            duty: Some(1.0),
            celsius: Some(90.0),
            threshold: None,
        };
        assert_eq!(
            StallDetector::default().add(without_threshold, Timestamp::default()),
            Some(false)
        );
    }
}
