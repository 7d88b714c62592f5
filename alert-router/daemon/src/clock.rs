//! The router's clock. It follows the machine's clock and detects when that is changed.
//!
//! A Raspberry Pi has no battery for its clock: it may boot in 1970 and get the right time minutes
//! later. With such a jump the timers of the engine would expire at once, or not for years. So this
//! clock takes over small differences only and reports larger ones with [`Clock::jump`]. The event
//! loop then moves all times in the engine by the same amount
//! ([`gjallarhorn_engine::event::Event::ClockSet`]).

use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use gjallarhorn_engine::Timestamp;
use gjallarhorn_service::clock::Timestamp as Reading;

/// Differences below this are drift or a leap second, and are taken over.
const DRIFT_MS: i64 = 60_000;
/// A clock before 2020 was never set.
const NEVER_SET_MS: i64 = 1_577_836_800_000;

/// Reads the machine's clocks and gives steady time.
#[derive(Debug)]
pub struct Clock {
    offset_ms: AtomicI64,
    last_ms: AtomicI64,
}

impl Clock {
    /// A clock that goes on at the newest time of the journal if the machine's is behind it, or if
    /// the journal was written before the machine's clock was set. [`Clock::jump`] then returns the
    /// difference to the machine's clock.
    #[must_use]
    pub fn start(newest_ms: i64) -> Self {
        Self::start_at(Reading::now(), newest_ms)
    }

    fn start_at(reading: Reading, newest_ms: i64) -> Self {
        let wall = ms(reading.unix);
        let never_set = newest_ms > 0 && newest_ms < NEVER_SET_MS && wall >= NEVER_SET_MS;
        let start = if never_set {
            newest_ms
        } else {
            wall.max(newest_ms)
        };
        Clock {
            offset_ms: AtomicI64::new(start - ms(reading.monotonic)),
            last_ms: AtomicI64::new(start),
        }
    }

    /// Now, for the engine.
    #[must_use]
    pub fn now(&self) -> Timestamp {
        self.read(Reading::now())
    }

    /// The monotonic time, for timeouts.
    #[must_use]
    pub(crate) fn monotonic(&self) -> Duration {
        Reading::now().monotonic
    }

    /// The machine's time, for the date of a mail.
    #[must_use]
    pub fn wall(&self) -> Duration {
        Reading::now().unix
    }

    /// By how many milliseconds the machine's clock was set, if it was and [`Clock::follow`] has
    /// not been called since.
    #[must_use]
    pub(crate) fn jump(&self) -> Option<i64> {
        self.jump_at(Reading::now())
    }

    fn jump_at(&self, reading: Reading) -> Option<i64> {
        let difference = ms(reading.unix).saturating_sub(self.steady(reading));
        (difference.abs() >= DRIFT_MS).then_some(difference)
    }

    /// Moves this clock by a jump. The engine must move with it, in one step.
    pub fn follow(&self, by_ms: i64) {
        self.offset_ms.fetch_add(by_ms, Ordering::Relaxed);
        self.last_ms.fetch_add(by_ms, Ordering::Relaxed);
    }

    fn steady(&self, reading: Reading) -> i64 {
        ms(reading.monotonic).saturating_add(self.offset_ms.load(Ordering::Relaxed))
    }

    fn read(&self, reading: Reading) -> Timestamp {
        let steady = self.steady(reading);
        let difference = ms(reading.unix).saturating_sub(steady);
        let followed = if difference.abs() < DRIFT_MS {
            difference
        } else {
            0
        };
        self.offset_ms.fetch_add(followed, Ordering::Relaxed);
        let now = steady.saturating_add(followed);
        Timestamp(self.last_ms.fetch_max(now, Ordering::Relaxed).max(now))
    }
}

/// The machine's time, for what runs without a [`Clock`].
pub fn machine_time() -> Timestamp {
    Timestamp(ms(Reading::now().unix))
}

/// Whole milliseconds, as the engine and the journal count them.
pub(crate) fn ms(duration: Duration) -> i64 {
    i64::try_from(duration.as_millis()).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reading(unix: u64, monotonic: u64) -> Reading {
        Reading::at(Duration::from_secs(unix), Duration::from_secs(monotonic))
    }

    #[test]
    fn drift_is_followed_and_jumps_are_not() {
        let clock = Clock::start_at(reading(1000, 5), 0);
        assert_eq!(
            clock.read(reading(1010, 14)),
            Timestamp::from_secs(1010),
            "a second of drift"
        );
        assert_eq!(
            clock.read(reading(2_000_000_000, 24)),
            Timestamp::from_secs(1020),
            "set from 1970 to today"
        );
        assert_eq!(
            clock.read(reading(10, 34)),
            Timestamp::from_secs(1030),
            "and back"
        );
    }

    #[test]
    fn time_never_runs_backwards() {
        let clock = Clock::start_at(reading(1000, 5), 0);
        clock.read(reading(1010, 15));
        assert_eq!(clock.read(reading(1000, 16)), Timestamp::from_secs(1010));
    }

    #[test]
    fn a_jump_is_reported_until_it_is_followed() {
        let clock = Clock::start_at(reading(5, 5), 0);
        assert_eq!(clock.jump_at(reading(64, 5)), None, "drift");
        let set = reading(1_800_000_000, 10);
        assert_eq!(clock.jump_at(set), Some(1_799_999_990_000));
        clock.follow(1_799_999_990_000);
        assert_eq!(
            (clock.jump_at(set), clock.read(set)),
            (None, Timestamp::from_secs(1_800_000_000))
        );
        let back = clock.jump_at(reading(1_700_000_000, 20)).expect("set back");
        clock.follow(back);
        assert_eq!(
            clock.read(reading(1_700_000_001, 21)),
            Timestamp::from_secs(1_700_000_001)
        );
    }

    #[test]
    fn a_restart_goes_on_where_the_journal_ended() {
        let month = 30 * 86_400;
        let journal = 1_800_000_000;
        let behind = Clock::start_at(reading(journal - month, 5), journal_ms(journal));
        assert_eq!(
            behind.read(reading(journal - month, 5)),
            Timestamp::from_secs(i64::try_from(journal).unwrap_or(0))
        );
        assert_eq!(
            behind.jump_at(reading(journal - month, 5)),
            Some(-journal_ms(month)),
            "the engine moves back"
        );
        let later = Clock::start_at(reading(journal + month, 5), journal_ms(journal));
        assert_eq!(
            later.jump_at(reading(journal + month, 5)),
            None,
            "it was off for a month"
        );
        let unset = Clock::start_at(reading(journal, 5), 90_000);
        assert_eq!(
            unset.jump_at(reading(journal, 5)),
            Some(journal_ms(journal) - 90_000),
            "written in 1970"
        );
    }

    fn journal_ms(seconds: u64) -> i64 {
        i64::try_from(seconds * 1000).unwrap_or(i64::MAX)
    }
}
