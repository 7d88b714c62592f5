//! Durations as text. The functions take seconds.

const HOUR: u64 = 3600;
const DAY: u64 = 24 * HOUR;

/// The units that a user may type, largest first, in milliseconds. A year has 365 days, as in
/// Prometheus.
pub const UNITS: &[(&[&str], u64)] = &[
    (&["y", "yr", "year", "years"], 365 * DAY * 1000),
    (&["w", "wk", "week", "weeks"], 7 * DAY * 1000),
    (&["d", "day", "days"], DAY * 1000),
    (&["h", "hr", "hrs", "hour", "hours"], HOUR * 1000),
    (&["m", "min", "mins", "minute", "minutes"], 60_000),
    (&["s", "sec", "secs", "second", "seconds"], 1000),
    (&["ms"], 1),
];
/// The durations that a user may type without a unit, with their meaning.
pub const NAMED: &[(&str, &str)] = &[
    ("0", "0s"),
    ("hourly", "1h"),
    ("daily", "1d"),
    ("weekly", "1w"),
];

/// An age in a table or a report, rounded down: `90 s`, `90 min`, `2 h`, `41 days`.
#[must_use]
pub fn rounded(seconds: u64) -> String {
    in_largest_unit(seconds, |unit| seconds >= 2 * unit)
}

/// A duration in a notification, rounded down: `40 s`, `1 min`, `1 h 30 min`, `33 h`, `41 days`.
#[must_use]
pub fn spoken(seconds: u64) -> String {
    let (text, minutes) = (
        in_largest_unit(seconds, |unit| seconds >= unit),
        seconds / 60 % 60,
    );
    if (HOUR..10 * HOUR).contains(&seconds) && minutes >= 5 {
        format!("{text} {minutes} min")
    } else {
        text
    }
}

/// A setting, which must not be rounded: `150 s`, `90 min`, `1 h`.
#[must_use]
pub fn exact(seconds: u64) -> String {
    in_largest_unit(seconds, |unit| {
        seconds >= unit && seconds.is_multiple_of(unit)
    })
}

fn in_largest_unit(seconds: u64, fits: impl Fn(u64) -> bool) -> String {
    match seconds {
        _ if fits(DAY) && seconds >= 2 * DAY => format!("{} days", seconds / DAY),
        _ if fits(HOUR) => format!("{} h", seconds / HOUR),
        _ if fits(60) => format!("{} min", seconds / 60),
        _ => format!("{seconds} s"),
    }
}
