//! Formats an event as one line. Values are escaped, so that no value can add a line or a field.

use std::fmt::{self, Write as _};
use std::time::Duration;

use tracing::Event;
use tracing::field::{Field, Visit};

use super::Format;
use crate::clock::Timestamp;

/// Longer values are cut.
const VALUE_CHARACTERS: usize = 2000;

/// The finished line, with its line feed.
pub(super) fn render(format: Format, now: Timestamp, event: &Event<'_>) -> String {
    let mut parts = Parts::default();
    event.record(&mut parts);
    let level = event.metadata().level().as_str().to_ascii_lowercase();
    let mut pairs = vec![
        ("ts", rfc3339(now.unix)),
        ("level", level),
        ("msg", parts.message),
    ];
    pairs.extend(parts.fields);
    written(format, &pairs)
}

/// The line that says how many lines were dropped.
pub(super) fn dropped(format: Format, now: Timestamp, lines: u64) -> String {
    let message = "log lines dropped because standard error was blocked".to_owned();
    written(
        format,
        &[
            ("ts", rfc3339(now.unix)),
            ("level", "warn".into()),
            ("msg", message),
            ("lines", lines.to_string()),
        ],
    )
}

fn written(format: Format, pairs: &[(&str, String)]) -> String {
    match format {
        Format::Logfmt => logfmt(pairs),
        Format::Json => json(pairs),
    }
}

#[derive(Default)]
struct Parts {
    message: String,
    fields: Vec<(&'static str, String)>,
}

impl Parts {
    fn take(&mut self, field: &Field, value: String) {
        match field.name() {
            "message" => self.message = value,
            name => self.fields.push((name, value)),
        }
    }
}

impl Visit for Parts {
    fn record_str(&mut self, field: &Field, value: &str) {
        self.take(field, value.to_owned());
    }

    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        self.take(field, format!("{value:?}"));
    }
}

fn logfmt(pairs: &[(&str, String)]) -> String {
    let mut line = String::with_capacity(160);
    for (key, value) in pairs {
        let separator = if line.is_empty() { "" } else { " " };
        let quote = if is_plain(value) { "" } else { "\"" };
        let _ = write!(line, "{separator}{key}={quote}{}{quote}", Escaped(value));
    }
    line.push('\n');
    line
}

/// Whether logfmt needs no quotes around the value.
fn is_plain(value: &str) -> bool {
    !value.is_empty()
        && value
            .chars()
            .all(|letter| letter.is_ascii_graphic() && !matches!(letter, '"' | '\\' | '='))
}

fn json(pairs: &[(&str, String)]) -> String {
    let mut line = String::with_capacity(160);
    for (key, value) in pairs {
        let separator = if line.is_empty() { '{' } else { ',' };
        let _ = write!(line, "{separator}\"{key}\":\"{}\"", Escaped(value));
    }
    line.push_str("}\n");
    line
}

/// A quoted value: the escapes of JSON, and also characters that move the cursor of a terminal or
/// reverse its text.
struct Escaped<'a>(&'a str);

impl fmt::Display for Escaped<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for letter in self.0.chars().take(VALUE_CHARACTERS) {
            match letter {
                '"' => out.write_str("\\\"")?,
                '\\' => out.write_str("\\\\")?,
                '\n' => out.write_str("\\n")?,
                '\r' => out.write_str("\\r")?,
                '\t' => out.write_str("\\t")?,
                letter if letter.is_control() || reorders_text(letter) => {
                    write!(out, "\\u{:04x}", u32::from(letter))?
                }
                letter => out.write_char(letter)?,
            }
        }
        if self.0.chars().nth(VALUE_CHARACTERS).is_some() {
            out.write_str("…")
        } else {
            Ok(())
        }
    }
}

/// Line separators and the marks that reorder text (Unicode Bidirectional Algorithm, UAX #9).
fn reorders_text(letter: char) -> bool {
    matches!(letter, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{200e}' | '\u{200f}' | '\u{061c}')
}

/// RFC 3339 in UTC, to the millisecond.
fn rfc3339(unix: Duration) -> String {
    format!(
        "{:.3}",
        jiff::Timestamp::UNIX_EPOCH
            .checked_add(unix)
            .unwrap_or(jiff::Timestamp::MAX)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_written_as_rfc_3339() {
        assert_eq!(rfc3339(Duration::ZERO), "1970-01-01T00:00:00.000Z");
        assert_eq!(
            rfc3339(Duration::from_millis(951_782_400_123)),
            "2000-02-29T00:00:00.123Z"
        );
        assert_eq!(
            rfc3339(Duration::from_nanos(59_999_999_999)),
            "1970-01-01T00:00:59.999Z"
        );
        assert_eq!(
            rfc3339(Duration::from_secs(1_795_506_039)),
            "2026-11-24T07:40:39.000Z"
        );
        assert_eq!(
            rfc3339(Duration::from_secs(4_107_542_399)),
            "2100-02-28T23:59:59.000Z"
        );
        assert_eq!(
            rfc3339(Duration::from_secs(4_107_542_400)),
            "2100-03-01T00:00:00.000Z"
        );
    }

    #[test]
    fn special_characters_in_a_value_are_escaped() {
        let pairs = [
            (
                "pool",
                "tank\" level=error\n\u{1b}[31m\u{202e}x\\".to_owned(),
            ),
            ("n", "7".to_owned()),
        ];
        let escaped = r#"tank\" level=error\n\u001b[31m\u202ex\\"#;
        assert_eq!(logfmt(&pairs), format!("pool=\"{escaped}\" n=7\n"));
        assert_eq!(
            json(&pairs),
            format!("{{\"pool\":\"{escaped}\",\"n\":\"7\"}}\n")
        );
    }

    #[test]
    fn an_empty_value_is_quoted_and_a_long_one_is_cut() {
        let pairs = [
            ("a", String::new()),
            ("b", "ö".repeat(VALUE_CHARACTERS + 1)),
        ];
        assert_eq!(
            logfmt(&pairs),
            format!("a=\"\" b=\"{}…\"\n", "ö".repeat(VALUE_CHARACTERS))
        );
    }
}
