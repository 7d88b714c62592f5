//! Timestamps and time zones, as plain numbers.
//!
//! The engine reads no clock: the router passes the time in, and a [`Zone`] with the offsets of the
//! local time.

use std::time::Duration;

use jiff::civil::DateTime;
use jiff::tz::Offset;
use serde::{Deserialize, Serialize};

/// Milliseconds since 1970-01-01T00:00:00Z.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct Timestamp(pub i64);

impl Timestamp {
    /// A timestamp from seconds since 1970.
    pub const fn from_secs(secs: i64) -> Self {
        Self(secs.saturating_mul(1000))
    }

    /// Whole seconds since 1970, rounded down.
    pub const fn secs(self) -> i64 {
        self.0.div_euclid(1000)
    }

    /// The time from `earlier` to this; zero if this is before it.
    pub fn since(self, earlier: Self) -> Duration {
        Duration::from_millis(u64::try_from(self.0.saturating_sub(earlier.0)).unwrap_or(0))
    }

    /// Whether this is the default, which stands for no time.
    pub(crate) fn is_unset(&self) -> bool {
        *self == Self::default()
    }

    /// This time by a clock that was changed by `by_ms` milliseconds.
    pub(crate) const fn shifted(self, by_ms: i64) -> Self {
        Self(self.0.saturating_add(by_ms))
    }

    /// The time `wait` after this.
    pub fn after(self, wait: Duration) -> Self {
        Self(
            self.0
                .saturating_add(i64::try_from(wait.as_millis()).unwrap_or(i64::MAX)),
        )
    }
}

/// The local time zone as a table of offsets. An empty table means UTC.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Zone {
    /// From when on an offset applies, and the seconds east of UTC. Ascending; the first offset
    /// also applies before.
    pub offsets: Vec<(Timestamp, i32)>,
}

impl Zone {
    /// Seconds since 1970 by the local clock.
    pub(crate) fn local_secs(&self, at: Timestamp) -> i64 {
        let current = self
            .offsets
            .iter()
            .rev()
            .find(|(from, _)| *from <= at)
            .or(self.offsets.first());
        at.secs()
            .saturating_add(current.map_or(0, |(_, offset)| i64::from(*offset)))
    }

    /// Seconds since midnight by the local clock.
    pub(crate) fn second_of_day(&self, at: Timestamp) -> u32 {
        u32::try_from(self.local_secs(at).rem_euclid(86_400)).unwrap_or(0)
    }

    /// Date and time by the local clock; beyond the years -9999 to 9999, the nearer of these.
    pub(crate) fn local(&self, at: Timestamp) -> DateTime {
        let limit = if at.0 < 0 {
            jiff::Timestamp::MIN
        } else {
            jiff::Timestamp::MAX
        };
        Offset::UTC.to_datetime(jiff::Timestamp::from_second(self.local_secs(at)).unwrap_or(limit))
    }
}
