//! Helpers for plain text: cleaning, cutting, times and durations.

use std::time::Duration;

use crate::time::{Timestamp, Zone};

/// Makes one line of a text: removes characters that hide or reorder text, and replaces line
/// breaks, other control characters and repeated spaces with one space.
pub(crate) fn clean(text: &str) -> String {
    // Most texts have nothing to remove.
    let is_plain = text.bytes().fold(true, |is_plain, byte| {
        is_plain & matches!(byte, b' '..=b'~')
    });
    if is_plain && !text.contains("  ") {
        return text.trim_matches(' ').to_owned();
    }
    let mut line = String::with_capacity(text.len());
    let mut accents = 0;
    for char in text.chars() {
        if is_hidden(char) {
            continue;
        }
        accents = if is_accent(char) { accents + 1 } else { 0 };
        if accents > MAX_ACCENTS {
            continue;
        }
        if char.is_control() || char.is_whitespace() {
            if !line.is_empty() && !line.ends_with(' ') {
                line.push(' ');
            }
        } else {
            line.push(char);
        }
    }
    line.truncate(line.trim_end().len());
    line
}

/// The most accents on one character. More would cover the lines above and below.
const MAX_ACCENTS: usize = 2;

/// Zero-width characters, direction controls, variation selectors, tags and private-use characters.
const fn is_hidden(char: char) -> bool {
    matches!(char,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}'..='\u{1160}' | '\u{17b4}'..='\u{17b5}' | '\u{180b}'..='\u{180f}'
        | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{3164}'
        | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' | '\u{ffa0}' | '\u{fff0}'..='\u{fffb}' | '\u{e000}'..='\u{f8ff}'
        | '\u{1d173}'..='\u{1d17a}' | '\u{e0000}'..='\u{e0fff}' | '\u{f0000}'..='\u{10ffff}')
}

const fn is_accent(char: char) -> bool {
    matches!(char,
        '\u{300}'..='\u{36f}' | '\u{483}'..='\u{489}' | '\u{1ab0}'..='\u{1aff}' | '\u{1dc0}'..='\u{1dff}'
        | '\u{20d0}'..='\u{20ff}' | '\u{fe20}'..='\u{fe2f}')
}

/// The length of a text in UTF-16 units, which are never fewer than characters.
pub(crate) fn units(text: &str) -> usize {
    text.encode_utf16().count()
}

/// Cuts a text to at most `limit` units. It ends after a word, with `…`.
pub(crate) fn cut(text: &str, limit: usize) -> String {
    if units(text) <= limit {
        return text.to_owned();
    }
    let mut used = 0;
    let fits = text.char_indices().take_while(|(_, char)| {
        used += char.len_utf16();
        used < limit
    });
    let end = fits.last().map_or(0, |(at, char)| at + char.len_utf8());
    let word_end = text[..end]
        .rfind(' ')
        .filter(|space| *space * 2 > end && !text[end..].starts_with(' '));
    let kept = text[..word_end.unwrap_or(end)].trim_end_matches([' ', ',', ';', ':', '-', '(']);
    format!("{kept}…")
}

/// The first lines that fit into `room`. Each takes its `length`, and one more for its break.
pub(crate) fn fitting(
    lines: impl Iterator<Item: Into<String>>,
    room: usize,
    length: fn(&str) -> usize,
) -> Vec<String> {
    let mut used = 0;
    let fits = |line: &String| {
        used += length(line) + 1;
        used <= room
    };
    lines.map(Into::into).take_while(fits).collect()
}

/// The text that all have in common; `None` if they differ, or one is missing.
pub(crate) fn shared(mut texts: impl Iterator<Item = Option<String>>) -> Option<String> {
    let first = texts.next()??;
    if texts.any(|text| text.as_ref() != Some(&first)) {
        return None;
    }
    Some(first)
}

/// `02:10` in the given time zone.
pub(crate) fn time_of_day(at: Timestamp, zone: &Zone) -> String {
    zone.local(at).strftime("%H:%M").to_string()
}

/// `02:10`, or `24 Nov 02:10` if `now` is on another day.
pub(crate) fn day_and_time(at: Timestamp, now: Timestamp, zone: &Zone) -> String {
    let local = zone.local(at);
    local
        .strftime(if local.date() == zone.local(now).date() {
            "%H:%M"
        } else {
            "%-d %b %H:%M"
        })
        .to_string()
}

/// `2026-11-24T07:50:00Z`, for files.
pub(crate) fn iso(at: Timestamp) -> String {
    format!("{}Z", Zone::default().local(at))
}

/// Formats a duration, rounded down: `40 s`, `15 min`, `1 h 30 min`, `33 h`, `41 days`.
pub(crate) fn duration(duration: Duration) -> String {
    gjallarhorn_text::duration::spoken(duration.as_secs())
}

/// `1st`, `2nd`, `3rd`, `11th`.
pub(crate) fn ordinal(number: usize) -> String {
    let ending = match (number % 10, number % 100) {
        (1, tens) if tens != 11 => "st",
        (2, tens) if tens != 12 => "nd",
        (3, tens) if tens != 13 => "rd",
        _ => "th",
    };
    format!("{number}{ending}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_characters_and_repeated_spaces_are_removed() {
        assert_eq!(
            clean(" a\u{202e}b\u{200b}\r\n\tc\0\u{1b}[31md\u{e0041} "),
            "ab c [31md"
        );
        assert_eq!(clean("größe 鯨 🔴"), "größe 鯨 🔴");
        assert_eq!(
            clean(&format!("z{}", "\u{334}".repeat(40))),
            "z\u{334}\u{334}"
        );
    }

    #[test]
    fn texts_are_cut_after_a_word() {
        assert_eq!(cut("pool tank is fine", 17), "pool tank is fine");
        assert_eq!(cut("pool tank is very degraded", 20), "pool tank is very…");
        assert_eq!(cut("ungebrochenerlangername", 10), "ungebroch…");
        assert_eq!(cut("🔴🔴🔴🔴", 5), "🔴🔴…", "counted in UTF-16 units");
    }

    #[test]
    fn times_follow_the_zone_across_a_change_of_offset() {
        let autumn = Timestamp::from_secs(1_792_890_000); // 2026-10-25T01:00:00Z, the end of summer time in Europe
        let zone = Zone {
            offsets: vec![(Timestamp(0), 7200), (autumn, 3600)],
        };
        assert_eq!(time_of_day(Timestamp(autumn.0 - 1000), &zone), "02:59");
        assert_eq!(time_of_day(autumn, &zone), "02:00");
        assert_eq!(time_of_day(autumn, &Zone::default()), "01:00");
    }

    #[test]
    fn the_date_is_added_for_another_day() {
        let now = Timestamp::from_secs(1_795_506_600); // 2026-11-24T07:50:00Z
        assert_eq!(day_and_time(now, now, &Zone::default()), "07:50");
        assert_eq!(
            day_and_time(Timestamp(now.0 - 86_400_000), now, &Zone::default()),
            "23 Nov 07:50"
        );
        assert_eq!(
            day_and_time(Timestamp::from_secs(1_709_164_800), now, &Zone::default()),
            "29 Feb 00:00"
        );
        assert_eq!(iso(now), "2026-11-24T07:50:00Z");
        assert!(
            iso(Timestamp(i64::MIN)).starts_with("-009999-")
                && iso(Timestamp(i64::MAX)).starts_with("9999-")
        );
    }

    #[test]
    fn ordinals_have_the_right_ending() {
        assert_eq!(
            [1, 2, 3, 4, 11, 12, 13, 21, 22, 113].map(ordinal).join(" "),
            "1st 2nd 3rd 4th 11th 12th 13th 21st 22nd 113th"
        );
    }

    #[test]
    fn durations_are_rounded_down() {
        for (seconds, text) in [
            (0, "0 s"),
            (59, "59 s"),
            (60, "1 min"),
            (15 * 60 + 59, "15 min"),
            (4 * 3600 + 200, "4 h"),
            (5400, "1 h 30 min"),
            (33 * 3600 + 1800, "33 h"),
            (41 * 86_400, "41 days"),
        ] {
            assert_eq!(duration(Duration::from_secs(seconds)), text);
        }
    }
}
