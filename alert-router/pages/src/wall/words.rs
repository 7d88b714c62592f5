//! Numbers and names as the wall writes them.

use gjallarhorn_daemon::text::printable;
use gjallarhorn_daemon::time::span;

/// The most characters of a name.
pub(super) const LONGEST_NAME: usize = 40;

/// The value of a label, fit for the page. One that is cut ends with `…`.
pub(crate) fn name(text: &str) -> String {
    if text.chars().count() > LONGEST_NAME {
        return printable(text, LONGEST_NAME - 1) + "…";
    }
    printable(text, LONGEST_NAME)
}

pub(super) fn percent(share: f64) -> u8 {
    (share * 100.0).round().clamp(0.0, 100.0) as u8
}

pub(super) fn share(share: f64) -> String {
    format!("{}%", percent(share))
}

/// `22 TiB`, in the units of `zfs list` and of the messages.
pub(super) fn bytes(mut size: f64) -> String {
    let mut unit = "B";
    for larger in ["KiB", "MiB", "GiB", "TiB", "PiB"] {
        if size >= 1000.0 {
            size /= 1024.0;
            unit = larger;
        }
    }
    let decimals = usize::from(size < 9.95);
    format!("{size:.decimals$}\u{a0}{unit}")
}

/// A number of seconds in the fewest words, on one line.
pub(super) fn seconds(value: f64) -> String {
    span(((value * 1000.0) as i64).max(1000)).replace(' ', "\u{a0}")
}

/// `1 spare`, `2 spares`.
pub(super) fn counted(count: f64, what: &str) -> String {
    let ending = if (1.0..2.0).contains(&count) { "" } else { "s" };
    format!("{count:.0}\u{a0}{what}{ending}")
}

/// `full in 12 days`. The forecast ends at a year.
pub(crate) fn full_in(days: u16) -> String {
    match days {
        365.. => "full in over a year".to_owned(),
        ..=1 => "full in a day".to_owned(),
        _ => format!("full in {days} days"),
    }
}
