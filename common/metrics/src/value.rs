//! The value of a sample, and its format on the page.

use std::fmt::{self, Write as _};
use std::time::Duration;

/// The value of a sample. Integers are not converted to floats, so that values above 2^53 are
/// written exactly.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Value {
    /// An unsigned integer, written exactly.
    Integer(u64),
    /// A signed integer, written exactly.
    Signed(i64),
    /// A float, written in the shortest form that is parsed as the same value; NaN and infinities
    /// as in Prometheus.
    Float(f64),
}

impl Value {
    /// Appends the value as in [`Display`](fmt::Display). Most values are 0 or 1, which are ten
    /// times faster to write without formatting.
    pub(crate) fn write(self, out: &mut String) {
        match self {
            Value::Integer(0) => out.push('0'),
            Value::Integer(1) => out.push('1'),
            // Writing to a `String` cannot fail.
            value => drop(write!(out, "{value}")),
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Value::Integer(value) => write!(out, "{value}"),
            Value::Signed(value) => write!(out, "{value}"),
            Value::Float(value) if value.is_nan() => out.write_str("NaN"),
            Value::Float(value) if value.is_infinite() => {
                out.write_str(if value > 0.0 { "+Inf" } else { "-Inf" })
            }
            Value::Float(value) if reads_well_as_decimal(value) => write!(out, "{value}"),
            Value::Float(value) => write!(out, "{value:e}"),
        }
    }
}

/// Outside of this range, the decimal form has many zeros (309 digits for the largest float).
fn reads_well_as_decimal(value: f64) -> bool {
    value == 0.0 || (1e-5..1e16).contains(&value.abs())
}

impl From<u64> for Value {
    fn from(value: u64) -> Self {
        Value::Integer(value)
    }
}

impl From<u32> for Value {
    fn from(value: u32) -> Self {
        Value::Integer(value.into())
    }
}

impl From<usize> for Value {
    fn from(value: usize) -> Self {
        Value::Integer(value as u64)
    }
}

impl From<i64> for Value {
    fn from(value: i64) -> Self {
        Value::Signed(value)
    }
}

impl From<f64> for Value {
    fn from(value: f64) -> Self {
        Value::Float(value)
    }
}

impl From<bool> for Value {
    fn from(value: bool) -> Self {
        Value::Integer(value.into())
    }
}

/// Seconds, the base unit of every duration.
impl From<Duration> for Value {
    fn from(value: Duration) -> Self {
        Value::Float(value.as_secs_f64())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_spelt_as_prometheus_reads_them() {
        for (value, text) in [
            (Value::from(u64::MAX), "18446744073709551615"),
            (Value::from(i64::MIN), "-9223372036854775808"),
            (Value::from(true), "1"),
            (Value::from(0.1), "0.1"),
            (Value::from(-0.0), "-0"),
            (Value::from(42.0), "42"),
            (Value::from(1.5e300), "1.5e300"),
            (Value::from(5e-324), "5e-324"),
            (Value::from(f64::NAN), "NaN"),
            (Value::from(f64::INFINITY), "+Inf"),
            (Value::from(f64::NEG_INFINITY), "-Inf"),
            (Value::from(Duration::from_millis(1500)), "1.5"),
        ] {
            assert_eq!(value.to_string(), text);
        }
    }
}
