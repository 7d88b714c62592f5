//! The firmware's throttle bits (`vcgencmd` manual page, `get_throttled`): bits 0 to 3 are active
//! now, bits 16 to 19 have been active since boot.

/// One of the four conditions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Condition {
    /// The 5 V supply is below 4.63 V.
    UnderVoltage,
    /// The CPU's frequency is reduced (80 to 85 °C).
    FrequencyCapped,
    /// Turbo mode is off because of temperature or under-voltage.
    Throttled,
    /// The temperature is above the soft limit: by design from 60 °C on a 3B+ or 3A+, and from
    /// 80 °C on a Pi 4 or 5.
    SoftTemperatureLimit,
}

impl Condition {
    /// Every condition, in the order of its bits.
    pub(crate) const ALL: [Condition; 4] = [
        Condition::UnderVoltage,
        Condition::FrequencyCapped,
        Condition::Throttled,
        Condition::SoftTemperatureLimit,
    ];

    /// All values of [`Condition::word`].
    pub const WORDS: &'static [&'static str] = &[
        "under_voltage",
        "frequency_capped",
        "throttled",
        "soft_temperature_limit",
    ];

    /// The label value.
    #[must_use]
    pub fn word(self) -> &'static str {
        Self::WORDS[self as usize]
    }
}

/// The throttle bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bits(pub u32);

impl Bits {
    /// Whether a condition is active now.
    #[must_use]
    pub fn now(self, condition: Condition) -> bool {
        self.0 >> (condition as u32) & 1 == 1
    }

    /// Whether it has been active since boot. Read through a property tag: since the bit was last
    /// cleared.
    #[must_use]
    pub(crate) fn since(self, condition: Condition) -> bool {
        self.0 >> (condition as u32 + 16) & 1 == 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn real_bits_are_parsed() {
        let now = |bits| {
            Condition::ALL
                .into_iter()
                .filter(|one| Bits(bits).now(*one))
                .map(Condition::word)
                .collect::<Vec<_>>()
        };
        let since = |bits| {
            Condition::ALL
                .into_iter()
                .filter(|one| Bits(bits).since(*one))
                .map(Condition::word)
                .collect::<Vec<_>>()
        };
        assert_eq!(now(0x5_0005), ["under_voltage", "throttled"]);
        assert_eq!(since(0x5_0005), ["under_voltage", "throttled"]);
        assert_eq!(now(0x2_0002), ["frequency_capped"]);
        assert_eq!(
            (now(0x5_0000), since(0x8_0000)),
            (vec![], vec!["soft_temperature_limit"])
        );
    }
}
