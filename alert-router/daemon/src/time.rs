//! Times and durations as text, and this machine's time zone.

use gjallarhorn_engine::{Timestamp, Zone};
use jiff::tz::TimeZone;

/// Transitions looked up ahead: with two a year, they reach from 1970 to 2080.
const TRANSITIONS: usize = 220;
/// The first day of 2025.
const EARLIEST_PRESENT: Timestamp = Timestamp::from_secs(1_735_689_600);

/// `2026-11-24 08:12:03`, local.
#[must_use]
pub fn local(at_ms: i64) -> String {
    formatted(at_ms, "%Y-%m-%d %H:%M:%S")
}

/// `08:12`, local.
pub fn time_of_day(at: &Timestamp) -> String {
    formatted(at.0, "%H:%M")
}

/// `08:12` on the day of `now`, otherwise `Tue 3 Dec 08:12`.
pub fn day_and_time(at: &Timestamp, now: &Timestamp) -> String {
    formatted(
        at.0,
        if formatted(at.0, "%F") == formatted(now.0, "%F") {
            "%H:%M"
        } else {
            "%a %-d %b %H:%M"
        },
    )
}

/// A local time in the format of `strftime`.
#[must_use]
pub fn formatted(at_ms: i64, format: &str) -> String {
    match jiff::Timestamp::from_millisecond(at_ms) {
        Ok(at) => at
            .to_zoned_datetime(TimeZone::system())
            .strftime(format)
            .to_string(),
        Err(_) => format!("{at_ms} ms"),
    }
}

/// `2026-11-24T08:12:03Z`, as webhooks write it.
#[must_use]
pub fn rfc3339(at_ms: i64) -> String {
    jiff::Timestamp::from_millisecond(at_ms)
        .map(|at| at.to_string())
        .unwrap_or_default()
}

/// This machine's zone, also for the time after its clock has been set.
#[must_use]
pub fn zone(now: Timestamp) -> Zone {
    offsets(&TimeZone::system(), now)
}

/// The offsets of a zone. A machine without a battery boots in 1970, so `now` may be decades before
/// the present.
pub(crate) fn offsets(zone: &TimeZone, now: Timestamp) -> Zone {
    let from = now.min(EARLIEST_PRESENT);
    let Ok(start) = jiff::Timestamp::from_millisecond(from.0) else {
        return Zone::default();
    };
    let first = (from, zone.to_offset(start).seconds());
    let later = zone.following(start).take(TRANSITIONS);
    let later = later.map(|change| {
        (
            Timestamp(change.timestamp().as_millisecond()),
            change.offset().seconds(),
        )
    });
    Zone {
        offsets: std::iter::once(first).chain(later).collect(),
    }
}

/// `4 s`, `12 min`, `3 h`.
#[must_use]
pub fn span(ms: i64) -> String {
    if ms < 1000 {
        "less than 1 s".into()
    } else {
        gjallarhorn_text::duration::rounded(ms.unsigned_abs() / 1000)
    }
}

/// A length of time in the fewest words: `4 s`, `12 min`, `3 h`.
#[must_use]
pub fn ago(duration: std::time::Duration) -> String {
    span(crate::clock::ms(duration))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summer_time_is_known_whatever_the_clock_said_at_the_start() {
        let berlin = TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap();
        let at = |text: &str| Timestamp(text.parse::<jiff::Timestamp>().unwrap().as_millisecond());
        for start in [
            "1970-01-01T00:00:10Z",
            "2027-01-01T00:00:00Z",
            "2099-01-01T00:00:00Z",
        ] {
            let zone = offsets(&berlin, at(start));
            let offset = |time| {
                zone.offsets
                    .iter()
                    .rfind(|(from, _)| *from <= at(time))
                    .map(|(_, offset)| *offset)
            };
            assert_eq!(
                ["2027-07-01T00:00:00Z", "2040-12-01T00:00:00Z"].map(offset),
                [Some(7200), Some(3600)],
                "{start}"
            );
        }
    }
}
