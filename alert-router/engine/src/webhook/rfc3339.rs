//! RFC 3339 times as Go writes them, any offset, up to nanoseconds.

use jiff::civil::date;
use jiff::fmt::temporal::Pieces;

use crate::time::Timestamp;

/// A point in time; `None` for Go's zero time (year 1), which means "not set", and for what is no
/// time.
pub(super) fn read(text: &str) -> Option<Timestamp> {
    // In pieces, because the timestamps of jiff end before the last day of 9999, which a sender may
    // write for "never".
    let pieces = Pieces::parse(text.trim())
        .ok()
        .filter(|pieces| pieces.date().year() > 1)?;
    let local = pieces
        .date()
        .to_datetime(pieces.time()?)
        .duration_since(date(1970, 1, 1).at(0, 0, 0, 0));
    let offset_ms = i64::from(pieces.to_numeric_offset()?.seconds()) * 1000;
    Some(Timestamp(
        i64::try_from(local.as_millis()).ok()? - offset_ms,
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_as_go_writes_them() {
        for (text, millis) in [
            ("1970-01-01T00:00:00Z", 0),
            ("2024-02-29T23:59:59.999999999Z", 1_709_251_199_999),
            ("2026-11-24T07:50:00.5Z", 1_795_506_600_500),
            ("2026-11-24T09:50:00+02:00", 1_795_506_600_000),
            ("2026-11-24T04:20:00-0330", 1_795_506_600_000),
            ("1969-12-31T23:59:59Z", -1000),
            ("2026-11-24t07:50:00z", 1_795_506_600_000),
            ("9999-12-31T23:59:59Z", 253_402_300_799_000),
        ] {
            assert_eq!(read(text), Some(Timestamp(millis)), "{text}");
        }
    }

    #[test]
    fn the_zero_time_and_what_is_no_time_are_nothing() {
        for text in [
            "0001-01-01T00:00:00Z",
            "",
            "yesterday",
            "2026-13-01T00:00:00Z",
            "2026-11-24T25:00:00Z",
            "2026-11-24T07:50:00",
            "2026-11-24T07:50:00+2",
            "2026-11-24T07:50:00+0a:00",
            "２０２６-11-24T07:50:00Z",
        ] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
