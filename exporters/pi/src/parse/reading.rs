//! The firmware's values that are read slowly. Each can be read by a text command, and most also by
//! a property tag if text commands are not available.

use super::question::{Clock, Command, Rail, Tag};
use super::{ParseError, text};

/// A value of the firmware.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reading {
    /// Measured frequency of a clock, Hz.
    Frequency(Clock),
    /// Voltage of a rail, V.
    Volts(Rail),
    /// Temperature of the chip, °C.
    Celsius,
    /// The highest configured frequency of the CPU, Hz.
    ArmMax,
    /// The hard temperature limit, °C.
    HardLimit,
    /// The soft temperature limit, °C.
    SoftLimit,
}

impl Reading {
    /// The command that reads it.
    #[must_use]
    pub(crate) fn command(self) -> Command {
        match self {
            Reading::Frequency(clock) => Command::MeasureClock(clock),
            Reading::Volts(rail) => Command::MeasureVolts(rail),
            Reading::Celsius => Command::MeasureTemp,
            Reading::ArmMax => Command::ArmFreq,
            Reading::HardLimit => Command::TempLimit,
            Reading::SoftLimit => Command::TempSoftLimit,
        }
    }

    /// The tag that reads the same value, if there is one.
    #[must_use]
    pub(crate) fn tag(self) -> Option<Tag> {
        match self {
            Reading::Frequency(clock) => Some(Tag::ClockMeasured(clock)),
            Reading::Volts(rail) => Some(Tag::Volts(rail)),
            Reading::Celsius => Some(Tag::Temperature),
            Reading::ArmMax => Some(Tag::ClockMax(Clock::Arm)),
            Reading::HardLimit => Some(Tag::MaxTemperature),
            Reading::SoftLimit => None,
        }
    }

    /// Parses the answer to the command.
    ///
    /// # Errors
    /// `malformed` if the format is unexpected; `unsupported` for an impossible hard limit. Some
    /// versions of the firmware answer 0 if it is not configured; then only the tag has the value.
    pub(crate) fn parse_text(self, answer: &[u8]) -> Result<f64, ParseError> {
        let setting = |name| text::setting(answer, name);
        match self {
            // Exact up to 2^53, far above any frequency.
            Reading::Frequency(_) => text::frequency(answer).map(|hertz| hertz as f64),
            Reading::Volts(_) => text::volts(answer),
            Reading::Celsius => text::temperature(answer),
            Reading::ArmMax => setting("arm_freq").map(|megahertz| megahertz as f64 * 1e6),
            Reading::HardLimit => match setting("temp_limit")? {
                limit @ 1..=150 => Ok(limit as f64),
                _ => Err(ParseError::Unknown),
            },
            Reading::SoftLimit => setting("temp_soft_limit").map(|degrees| degrees as f64),
        }
    }

    /// Converts the answer to the tag from Hz, µV or m°C.
    #[must_use]
    pub(crate) fn convert_tag(self, number: u32) -> f64 {
        match self {
            Reading::Frequency(_) | Reading::ArmMax => f64::from(number),
            Reading::Volts(_) => f64::from(number) / 1e6,
            Reading::Celsius | Reading::HardLimit | Reading::SoftLimit => {
                f64::from(number) / 1000.0
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_and_tag_give_the_same_value() {
        for (reading, text, number, value) in [
            (
                Reading::Frequency(Clock::Arm),
                "frequency(0)=2400003072",
                2_400_003_072,
                2_400_003_072.0,
            ),
            (Reading::Volts(Rail::Core), "volt=0.8600V", 860_000, 0.86),
            (Reading::Celsius, "temp=48.2'C", 48_200, 48.2),
            (Reading::ArmMax, "arm_freq=1800", 1_800_000_000, 1.8e9),
            (Reading::HardLimit, "temp_limit=85", 85_000, 85.0),
            (Reading::SoftLimit, "temp_soft_limit=60", 60_000, 60.0),
        ] {
            assert_eq!(
                (
                    reading.parse_text(text.as_bytes()),
                    reading.convert_tag(number)
                ),
                (Ok(value), value),
                "{reading:?}"
            );
        }
    }

    #[test]
    fn an_impossible_hard_limit_is_unknown() {
        for limit in ["0", "151", "4000000000"] {
            assert_eq!(
                Reading::HardLimit.parse_text(format!("temp_limit={limit}").as_bytes()),
                Err(ParseError::Unknown)
            );
        }
        assert!(matches!(
            Reading::HardLimit.parse_text(b"temp_limit=-85"),
            Err(ParseError::Malformed(_))
        ));
    }
}
