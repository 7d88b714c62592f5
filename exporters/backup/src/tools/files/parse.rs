//! The content of a canary: the time at which it was written.

use jiff::Timestamp;

/// Reads seconds since 1970 (`date +%s`) or a time with its offset (`date -Is`). `None` if it is
/// neither.
#[must_use]
pub fn canary_time(bytes: &[u8]) -> Option<Timestamp> {
    let text = std::str::from_utf8(bytes).ok()?.trim();
    match text.parse::<i64>() {
        Ok(seconds) => Timestamp::from_second(seconds).ok(),
        Err(_) => text.parse().ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_forms_are_one_moment() {
        let expected = Some("2026-12-18T01:30:00Z".parse().unwrap());
        for text in [
            "1797557400\n",
            "2026-12-18T02:30:00+01:00\n",
            " 2026-12-18T01:30:00Z",
            "2026-12-18 01:30:00Z",
        ] {
            assert_eq!(canary_time(text.as_bytes()), expected, "{text}");
        }
        for text in [
            "",
            "\n",
            "2026-12-18",
            "2026-12-18T02:30:00",
            "yesterday",
            "99999999999999999999",
            "1797557400 x",
        ] {
            assert_eq!(canary_time(text.as_bytes()), None, "{text}");
        }
        assert_eq!(canary_time(b"\xff"), None);
    }
}
