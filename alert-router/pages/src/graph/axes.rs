//! The range and the labels of the axes of a graph.

use jiff::tz::TimeZone;

/// The vertical axis.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Scale {
    low: f64,
    step: f64,
    steps: u32,
    /// What a value is divided by to be in `unit`.
    divisor: f64,
    unit: &'static str,
}

impl Scale {
    /// An axis with round numbers that includes all values. Bytes begin at zero.
    pub(super) fn of(values: impl Iterator<Item = f64>, unit: &'static str) -> Scale {
        let (low, high) = values.fold((f64::MAX, f64::MIN), |(low, high), value| {
            (low.min(value), high.max(value))
        });
        let (low, high) = if low > high { (0.0, 1.0) } else { (low, high) };
        let units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"]
            .into_iter()
            .zip(0..)
            .map(|(unit, power)| (unit, 1024_f64.powi(power)));
        let bytes = units
            .take_while(|(_, divisor)| unit == "B" && *divisor <= high.max(1.0))
            .last();
        let (unit, divisor) = bytes.unwrap_or((unit, 1.0));
        let (low, high) = (
            if bytes.is_some() {
                low.min(0.0)
            } else {
                low / divisor
            },
            high / divisor,
        );
        // A line should not lie on the edge, and a flat one needs a range too.
        let margin = ((high - low) * 0.06)
            .max(high.abs() * 0.005)
            .max(if high == 0.0 { 1.0 } else { 0.001 });
        let low = if low >= 0.0 {
            (low - margin).max(0.0)
        } else {
            low - margin
        };
        let high = if unit == "%" && high <= 100.0 {
            (high + margin).min(100.0)
        } else {
            high + margin
        };
        let power = 10_f64.powf(((high - low) / 5.0).log10().floor());
        let steps = [1.0, 2.0, 5.0].map(|factor| factor * power);
        let step = steps
            .into_iter()
            .find(|step| (high - low) / step <= 5.0)
            .unwrap_or(10.0 * power);
        let low = (low / step).floor() * step;
        Scale {
            low,
            step,
            steps: (((high - low) / step).ceil() as u32).clamp(1, 8),
            divisor,
            unit,
        }
    }

    /// How far up a value is, from 0 to 1.
    pub(super) fn share(&self, value: f64) -> f64 {
        ((value / self.divisor - self.low) / (self.step * f64::from(self.steps))).clamp(0.0, 1.0)
    }

    /// The values of the grid lines, with their labels.
    pub(super) fn ticks(&self) -> impl Iterator<Item = (f64, String)> {
        let decimals = (-self.step.log10().floor()).clamp(0.0, 3.0) as usize;
        let values = (0..=self.steps).map(|at| self.low + self.step * f64::from(at));
        values.map(move |value| (value * self.divisor, format!("{value:.decimals$}")))
    }

    /// A value with its unit: `4.63 V`, `90 %`.
    pub(super) fn words(&self, value: f64) -> String {
        let value = value / self.divisor;
        let decimals = if value.abs() < 10.0 { 2 } else { 1 };
        format!(
            "{} {}",
            format!("{value:.decimals$}")
                .trim_end_matches('0')
                .trim_end_matches('.'),
            self.unit
        )
    }
}

/// Round local times between two times in seconds, with their labels.
pub(super) fn time_ticks(start: i64, end: i64, zone: &TimeZone) -> Vec<(i64, String)> {
    const QUARTER: i64 = 900;
    let (minutes, days, format) = match (end - start) / 3600 {
        ..=3 => (30, 1, "%H:%M"),
        4..=12 => (60, 1, "%H:%M"),
        13..=30 => (360, 1, "%H:%M"),
        31..=72 => (720, 1, "%a %H:%M"),
        73..=192 => (1440, 1, "%a %-d"),
        _ => (1440, 3, "%-d %b"),
    };
    let tick = |at: i64| {
        let local = jiff::Timestamp::from_second(at)
            .ok()?
            .to_zoned_datetime(zone.clone());
        let is_round = (i32::from(local.hour()) * 60 + i32::from(local.minute())) % minutes == 0;
        is_round.then(|| (at, local.strftime(format).to_string()))
    };
    (start / QUARTER + 1..=end / QUARTER)
        .rev()
        .filter_map(|quarter| tick(quarter * QUARTER))
        .step_by(days)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_axis_has_round_numbers_around_its_values() {
        for (values, unit, labels, last) in [
            (&[52.3, 75.0, 81.26][..], "°C", "50 60 70 80 90", "81.3 °C"),
            (&[5.08, 4.63], "V", "4.6 4.8 5.0 5.2", "4.63 V"),
            (&[70.0, 100.0], "%", "60 70 80 90 100", "100 %"),
            (&[0.0], "B", "0.0 0.2 0.4 0.6 0.8 1.0", "0 B"),
            (&[4e9, 1_610_612_736.0], "B", "0 1 2 3 4", "1.5 GiB"),
        ] {
            let scale = Scale::of(values.iter().copied(), unit);
            assert_eq!(
                scale
                    .ticks()
                    .map(|(_, label)| label)
                    .collect::<Vec<_>>()
                    .join(" "),
                labels
            );
            assert_eq!(scale.words(values[values.len() - 1]), last);
        }
    }
}
