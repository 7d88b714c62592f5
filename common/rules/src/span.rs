//! A duration as the sources write it.

use serde::Deserialize;

/// A duration in whole seconds.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Span(pub(crate) u64);

impl TryFrom<String> for Span {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let seconds = |(unit, seconds): (&str, u64)| {
            text.strip_suffix(unit)?
                .parse::<u64>()
                .ok()?
                .checked_mul(seconds)
        };
        let found = [("s", 1), ("m", 60), ("h", 3600)]
            .into_iter()
            .find_map(seconds);
        found
            .map(Span)
            .ok_or_else(|| format!("`{text}` is not a duration such as 30s, 5m or 1h"))
    }
}

impl Span {
    /// As Prometheus reads it.
    pub(crate) fn duration(self) -> String {
        match self.0 {
            seconds if seconds % 3600 == 0 => format!("{}h", seconds / 3600),
            seconds if seconds % 60 == 0 => format!("{}m", seconds / 60),
            seconds => format!("{seconds}s"),
        }
    }

    /// As a message says it.
    pub(crate) fn words(self) -> String {
        match self.0 {
            3600 => "an hour".to_owned(),
            seconds if seconds > 0 && seconds % 3600 == 0 => format!("{} hours", seconds / 3600),
            seconds if seconds % 60 == 0 => format!("{} min", seconds / 60),
            seconds => format!("{seconds} s"),
        }
    }
}
