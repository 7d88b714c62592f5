//! Times (`1h30m`) and sizes (`64KiB`) in configuration files, with their bounds in the type.

use std::borrow::Cow;
use std::fmt;
use std::time::Duration;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::{self, Deserialize, Deserializer};

use super::amounts;

/// Units of time, largest first, in seconds.
const TIMES: [(&str, u64); 4] = [("d", 86_400), ("h", 3600), ("m", 60), ("s", 1)];

/// Units of size, largest first, in bytes.
const SIZES: [(&str, u64); 3] = [("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)];

/// A time written as `90s`, `5m`, `1h30m`, `1.5 days` or `1w`, from `MIN` to `MAX` seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span<const MIN: u64, const MAX: u64>(u64);

impl<const MIN: u64, const MAX: u64> Span<MIN, MAX> {
    /// A default value of `seconds`, limited to the bounds.
    #[must_use]
    pub const fn seconds(seconds: u64) -> Self {
        Span(clamp(seconds, MIN, MAX))
    }

    /// The time.
    #[must_use]
    pub const fn get(self) -> Duration {
        Duration::from_secs(self.0)
    }
}

impl<const MIN: u64, const MAX: u64> fmt::Display for Span<MIN, MAX> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&time_text(self.0))
    }
}

impl<'de, const MIN: u64, const MAX: u64> Deserialize<'de> for Span<MIN, MAX> {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        let seconds = amounts::seconds(&String::deserialize(input)?);
        seconds
            .and_then(|seconds| within(seconds, MIN, MAX, time_text))
            .map(Span)
            .map_err(de::Error::custom)
    }
}

impl<const MIN: u64, const MAX: u64> JsonSchema for Span<MIN, MAX> {
    fn schema_name() -> Cow<'static, str> {
        format!("Span{MIN}To{MAX}").into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        span_schema(MIN, MAX)
    }
}

fn span_schema(min: u64, max: u64) -> Schema {
    json_schema!({"type": "string", "title": format!("a time from {} to {}", time_text(min), time_text(max))})
}

/// A number of bytes written as `512`, `64KiB` or `10 GB`, from `MIN` to `MAX` bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Size<const MIN: u64, const MAX: u64>(u64);

impl<const MIN: u64, const MAX: u64> Size<MIN, MAX> {
    /// A default value of `bytes`, limited to the bounds.
    #[must_use]
    pub const fn bytes(bytes: u64) -> Self {
        Size(clamp(bytes, MIN, MAX))
    }

    /// The number of bytes.
    #[must_use]
    pub const fn get(self) -> u64 {
        self.0
    }
}

impl<const MIN: u64, const MAX: u64> fmt::Display for Size<MIN, MAX> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&size_text(self.0))
    }
}

impl<'de, const MIN: u64, const MAX: u64> Deserialize<'de> for Size<MIN, MAX> {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        let bytes = amounts::bytes(&String::deserialize(input)?);
        bytes
            .and_then(|bytes| within(bytes, MIN, MAX, size_text))
            .map(Size)
            .map_err(de::Error::custom)
    }
}

impl<const MIN: u64, const MAX: u64> JsonSchema for Size<MIN, MAX> {
    fn schema_name() -> Cow<'static, str> {
        format!("Size{MIN}To{MAX}").into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": "string", "title": "a size, such as 64KiB or 10GB"})
    }
}

fn time_text(mut seconds: u64) -> String {
    let mut text = String::new();
    for (unit, worth) in TIMES {
        if seconds >= worth || (text.is_empty() && worth == 1) {
            text += &format!("{}{unit}", seconds / worth);
            seconds %= worth;
        }
    }
    text
}

fn size_text(bytes: u64) -> String {
    let exact = SIZES
        .iter()
        .find(|(_, worth)| bytes >= *worth && bytes.is_multiple_of(*worth));
    exact.map_or_else(
        || bytes.to_string(),
        |(unit, worth)| format!("{}{unit}", bytes / worth),
    )
}

fn within(value: u64, min: u64, max: u64, text: fn(u64) -> String) -> Result<u64, String> {
    if (min..=max).contains(&value) {
        return Ok(value);
    }
    Err(format!(
        "`{}` is outside {} to {}",
        text(value),
        text(min),
        text(max)
    ))
}

const fn clamp(value: u64, min: u64, max: u64) -> u64 {
    if value < min {
        min
    } else if value > max {
        max
    } else {
        value
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn what_is_written_reads_back(value in 0..u64::from(u32::MAX)) {
            prop_assert_eq!(amounts::seconds(&time_text(value)), Ok(value));
            prop_assert_eq!(amounts::bytes(&size_text(value)), Ok(value));
        }

        #[test]
        fn anything_is_read_without_a_panic(text in "[0-9.,_ dhmsMGiBü-]{0,12}|.*") {
            let _ = (amounts::seconds(&text), amounts::bytes(&text));
        }
    }
}
