//! The hours in which only critical alerts make a sound.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::time::{Timestamp, Zone};

const DAY: u32 = 86_400;

/// A part of the day by the local clock, as seconds since midnight: from the first until before the
/// second. The second may be smaller, for hours across midnight. If both are equal, there are no
/// quiet hours.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuietHours {
    /// The first second.
    pub from: u32,
    /// The second after the last.
    pub until: u32,
}

impl QuietHours {
    /// When the quiet hours end, if `at` is within them.
    pub(crate) fn end(self, at: Timestamp, zone: &Zone) -> Option<Timestamp> {
        let since_start = |second: u32| (second + DAY - self.from) % DAY;
        let remaining = since_start(self.until).checked_sub(since_start(zone.second_of_day(at)))?;
        // The second `until` is no longer quiet.
        if remaining == 0 {
            return None;
        }
        // Without milliseconds, so that all alerts of a night are due together.
        let end = Timestamp::from_secs(at.secs()).after(Duration::from_secs(remaining.into()));
        // The clocks may change in the night.
        let clock_change = zone.local_secs(end) - zone.local_secs(at) - i64::from(remaining);
        Some(end.shifted(-1000 * clock_change))
    }

    /// The end of the quiet hours that began last before `at`, whether or not they are over.
    pub(crate) fn latest_end(self, at: Timestamp, zone: &Zone) -> Option<Timestamp> {
        let since_end = (zone.second_of_day(at) + DAY - self.until % DAY) % DAY;
        let last_second = Timestamp::from_secs(at.secs() - i64::from(since_end) - 1);
        self.end(at, zone).or(self.end(last_second, zone))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR: u32 = 3600;
    /// 2026-10-25T00:00:00Z, the night in which Central Europe sets its clocks back at 01:00 UTC.
    const MIDNIGHT: i64 = 1_792_886_400;

    fn end(hours: (u32, u32), hour: i64) -> Option<i64> {
        let zone = Zone {
            offsets: vec![
                (Timestamp(0), 7200),
                (Timestamp::from_secs(MIDNIGHT + 3600), 3600),
            ],
        };
        let quiet = QuietHours {
            from: hours.0 * HOUR,
            until: hours.1 * HOUR,
        };
        let at = Timestamp::from_secs(MIDNIGHT + hour * 3600);
        quiet
            .end(at, &zone)
            .map(|end| (end.secs() - MIDNIGHT) / 3600)
    }

    #[test]
    fn they_end_by_the_local_clock_also_in_a_night_of_a_clock_change() {
        // 22:00 to 07:00 is 20:00 to 06:00 UTC in this night.
        assert_eq!(
            [-5, -4, 0, 5, 6].map(|hour| end((22, 7), hour)),
            [None, Some(6), Some(6), Some(6), None]
        );
        assert_eq!(
            [10, 11, 12].map(|hour| end((12, 13), hour)),
            [None, Some(12), None]
        );
    }

    #[test]
    fn there_are_none_if_both_times_are_equal() {
        assert!((0..24).all(|hour| end((0, 0), hour).is_none() && end((7, 7), hour).is_none()));
    }
}
