//! Numbers in files of sysfs.

use gjallarhorn_text::is_digits;

use super::ParseError;

/// A sensor without a value reports an impossible temperature: an NVMe disk 65261.85 °C, and
/// −273.15 °C as its lower limit.
const HOTTEST: f64 = 200.0;
const COLDEST: f64 = -40.0;
/// The highest plausible voltage on a board, in µV.
const HIGHEST_MICROVOLTS: i64 = 30_000_000;

/// A whole number.
///
/// # Errors
/// `malformed` for anything else.
pub fn integer(content: &[u8]) -> Result<i64, ParseError> {
    let text =
        std::str::from_utf8(content.trim_ascii()).map_err(|_| ParseError::malformed(content))?;
    let digits = text.strip_prefix('-').unwrap_or(text);
    let plain = is_digits(digits);
    plain
        .then(|| text.parse().ok())
        .flatten()
        .ok_or_else(|| ParseError::malformed(content))
}

/// A number that cannot be negative.
///
/// # Errors
/// As [`integer`].
pub fn natural(content: &[u8]) -> Result<u64, ParseError> {
    u64::try_from(integer(content)?).map_err(|_| ParseError::malformed(content))
}

/// An alarm: 0 or 1.
///
/// # Errors
/// As [`integer`].
pub fn flag(content: &[u8]) -> Result<bool, ParseError> {
    match integer(content)? {
        0 => Ok(false),
        1 => Ok(true),
        _ => Err(ParseError::malformed(content)),
    }
}

/// A temperature in °C from thousandths; `None` if the sensor has no value.
///
/// # Errors
/// As [`integer`].
pub fn celsius(content: &[u8]) -> Result<Option<f64>, ParseError> {
    Ok(plausible(thousandths(integer(content)?)))
}

/// The temperature, if it is possible: above −40 °C and below 200 °C.
#[must_use]
pub(crate) fn plausible(celsius: f64) -> Option<f64> {
    (celsius > COLDEST && celsius < HOTTEST).then_some(celsius)
}

/// A voltage in V from **millionths**, the unit of the clock's driver on the Raspberry Pi 5.
///
/// # Errors
/// As [`integer`]; `malformed` also for an impossible voltage.
pub(crate) fn microvolts(content: &[u8]) -> Result<f64, ParseError> {
    let value = integer(content)?;
    #[expect(clippy::cast_precision_loss, reason = "below 30 million")]
    let volts = value as f64 / 1e6;
    (0..=HIGHEST_MICROVOLTS)
        .contains(&value)
        .then_some(volts)
        .ok_or_else(|| ParseError::malformed(content))
}

/// A frequency in Hz from kHz.
///
/// # Errors
/// As [`integer`].
pub fn kilohertz(content: &[u8]) -> Result<u64, ParseError> {
    natural(content)?
        .checked_mul(1000)
        .ok_or_else(|| ParseError::malformed(content))
}

/// A label value from the name of a sensor: lower case, with underscores (`Sensor 1` becomes
/// `sensor_1`).
#[must_use]
pub(crate) fn label(name: &str) -> String {
    let letters = name.trim().chars().take(40);
    letters
        .map(|letter| {
            if letter.is_ascii_alphanumeric() {
                letter.to_ascii_lowercase()
            } else {
                '_'
            }
        })
        .collect()
}

#[expect(
    clippy::cast_precision_loss,
    reason = "a temperature in thousandths is far below 2^53, and impossible values are dropped"
)]
fn thousandths(value: i64) -> f64 {
    value as f64 / 1000.0
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn numbers_are_read_strictly() {
        assert_eq!(
            (integer(b"25178\n"), integer(b"-538"), natural(b"0")),
            (Ok(25178), Ok(-538), Ok(0))
        );
        for text in [
            "",
            "\n",
            "-",
            "+5",
            "0x10",
            "1.5",
            "5 6",
            "<unsupported>",
            "99999999999999999999",
            "٣",
        ] {
            assert!(integer(text.as_bytes()).is_err(), "{text}");
        }
        assert!(natural(b"-1").is_err() && kilohertz(b"9999999999999999999").is_err());
        assert_eq!(kilohertz(b"2400000\n"), Ok(2_400_000_000));
    }

    #[test]
    fn an_alarm_is_0_or_1() {
        assert_eq!((flag(b"1\n"), flag(b"0\n")), (Ok(true), Ok(false)));
        assert!(flag(b"2").is_err() && flag(b"0.001").is_err());
    }

    #[test]
    fn impossible_temperatures_are_dropped() {
        for (content, celsius_) in [
            ("51850", Some(51.85)),
            ("-3000", Some(-3.0)),
            ("65261850", None),
            ("-273150", None),
            ("200000", None),
            ("-40000", None),
        ] {
            assert_eq!(celsius(content.as_bytes()), Ok(celsius_), "{content}");
        }
        assert!(celsius(b"hot").is_err());
    }

    #[test]
    fn the_battery_voltage_is_in_microvolts() {
        assert_eq!(
            (microvolts(b"3070082"), microvolts(b"0")),
            (Ok(3.070_082), Ok(0.0))
        );
        assert!(microvolts(b"-5").is_err() && microvolts(b"3070082000").is_err());
    }

    #[test]
    fn labels_have_only_lower_case_letters_digits_and_underscores() {
        assert_eq!(
            (label("Composite"), label("Sensor 1"), label("a\"b\n")),
            ("composite".into(), "sensor_1".into(), "a_b".into())
        );
    }

    proptest! {
        #[test]
        fn any_bytes_are_parsed_or_rejected(bytes: Vec<u8>, number: i64) {
            for content in [bytes, number.to_string().into_bytes()] {
                let _ = (natural(&content), flag(&content), microvolts(&content), kilohertz(&content));
                if let Ok(Some(celsius)) = celsius(&content) { prop_assert!((-40.0..200.0).contains(&celsius)); }
            }
        }
    }
}
