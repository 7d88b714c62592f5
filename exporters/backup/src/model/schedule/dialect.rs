//! What a cron expression means to the program that runs it, written out so that croner reads the
//! same.
//!
//! | | cron (Vixie, `entry.c`) | robfig/cron 3 (`parser.go`) | hashicorp/cronexpr (`cronexpr_parse.go`) |
//! |---|---|---|---|
//! | `0 3 */2 * 1` | Mondays with an odd date | Mondays, and odd dates | Mondays, and odd dates |
//! | `0 3 */1 * 1` | Mondays | Mondays | every day |
//! | `0 3 * * 5-7` | Friday to Sunday | refused | Friday and Saturday |
//! | six fields | refused | refused | the last one is the year |
//!
//! What a program refuses is read as croner reads it: `L`, `W`, `#`, and seconds before the
//! minutes.

use std::collections::BTreeSet;
use std::time::Duration;

/// Whose expression it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Dialect {
    /// A crontab, and the key `cron`.
    Vixie,
    /// Kubernetes and Velero.
    Robfig,
    /// kopia.
    Cronexpr,
}

/// The values of a field. Names count from `first`.
#[derive(PartialEq, Eq)]
struct Field {
    first: u64,
    last: u64,
    names: &'static [&'static str],
}

const MINUTES: Field = Field {
    first: 0,
    last: 59,
    names: &[],
};
const HOURS: Field = Field {
    first: 0,
    last: 23,
    names: &[],
};
const DAYS: Field = Field {
    first: 1,
    last: 31,
    names: &[],
};
const MONTHS: Field = Field {
    first: 1,
    last: 12,
    names: &[
        "january",
        "february",
        "march",
        "april",
        "may",
        "june",
        "july",
        "august",
        "september",
        "october",
        "november",
        "december",
    ],
};
const WEEKDAYS: Field = Field {
    first: 0,
    last: 6,
    names: &[
        "sunday",
        "monday",
        "tuesday",
        "wednesday",
        "thursday",
        "friday",
        "saturday",
    ],
};
const YEARS: Field = Field {
    first: 1970,
    last: 2099,
    names: &[],
};

impl Dialect {
    /// The same times in a form that every program reads alike: lists of numbers. `None` if it has
    /// too few or too many fields, or one without a value.
    pub(super) fn translate(self, text: &str) -> Option<String> {
        let text = text.to_ascii_lowercase();
        if text == "@midnight" {
            return Some("@daily".to_owned());
        }
        let fields: Vec<&str> = text.split_whitespace().collect();
        let (seconds, fields, year) = match (self, fields.len()) {
            (_, 5) => ("0", &fields[..], "*"),
            (Dialect::Cronexpr, 6) => ("0", &fields[..5], fields[5]),
            (Dialect::Cronexpr, 7..) => (fields[0], &fields[1..6], fields[6]),
            _ => return None,
        };
        let [minutes, hours, days, months, weekdays] = *fields else {
            return None;
        };
        let is_star = |field: &str| field.starts_with(['*', '?']);
        let is_both = self == Dialect::Vixie && (is_star(days) || is_star(weekdays));
        let (days, weekdays) = match (self.list(days, &DAYS), self.list(weekdays, &WEEKDAYS)) {
            // A field without a value adds no day to those of the other.
            (days, weekdays) if days.is_empty() && weekdays != "*" => ("*".to_owned(), weekdays),
            (days, weekdays) if weekdays.is_empty() && days != "*" => (days, "*".to_owned()),
            both => both,
        };
        // With `+`, a day must match both fields. Without it, one is enough.
        let both = if is_both && days != "*" && weekdays != "*" && !weekdays.starts_with('+') {
            "+"
        } else {
            ""
        };
        let seconds = self.list(seconds, &MINUTES);
        let minutes = self.list(minutes, &MINUTES);
        let hours = self.list(hours, &HOURS);
        let months = self.list(months, &MONTHS);
        let year = self.list(year, &YEARS);
        let fields = [
            seconds,
            minutes,
            hours,
            days,
            months,
            format!("{both}{weekdays}"),
            year,
        ];
        // A field without a value never matches.
        if fields.iter().any(String::is_empty) {
            return None;
        }
        Some(fields.join(" "))
    }

    /// `*`, or the values of a field one by one. An entry that is no range of this field stays as
    /// it is.
    fn list(self, text: &str, field: &Field) -> String {
        if text.starts_with('+') && self != Dialect::Robfig {
            return text.to_owned();
        }
        let entries: Vec<&str> = text.split(',').filter(|entry| !entry.is_empty()).collect();
        let is_star = |entry: &&str| {
            let (range, step) = entry
                .split_once('/')
                .map_or((*entry, None), |(range, step)| (range, Some(step)));
            is_any(range)
                && step.is_none_or(|step| self == Dialect::Robfig && step.parse() == Ok(1_u64))
        };
        // cron looks only at the first character.
        let looked_at = if self == Dialect::Vixie {
            1
        } else {
            entries.len()
        };
        if entries.iter().take(looked_at).any(is_star) {
            return "*".to_owned();
        }
        let mut values = BTreeSet::new();
        let mut others = Vec::new();
        for entry in entries {
            match self.values(entry, field) {
                Some(found) => values.extend(found),
                None => {
                    let last_in_month = entry.strip_suffix('l').and_then(|day| field.value(day));
                    others.push(
                        last_in_month.map_or_else(|| entry.to_owned(), |day| format!("{day}L")),
                    );
                }
            }
        }
        values
            .iter()
            .map(u64::to_string)
            .chain(others)
            .collect::<Vec<_>>()
            .join(",")
    }

    /// The values of `*`, `5`, `1-5`, or one of these with a step.
    fn values(self, entry: &str, field: &Field) -> Option<impl Iterator<Item = u64>> {
        let (range, step) = entry
            .split_once('/')
            .map_or((entry, None), |(range, step)| (range, Some(step)));
        let is_cronexpr_week = self == Dialect::Cronexpr && *field == WEEKDAYS;
        let value = |text: &str| {
            field
                .value(text)
                .map(|value| if is_cronexpr_week { value % 7 } else { value })
        };
        let (first, last) = match range.split_once('-') {
            _ if is_any(range) => (field.first, field.last),
            Some((first, last)) if is_cronexpr_week && value(last)? == 0 => {
                (value(first)?, field.last)
            }
            Some((first, last)) => (value(first)?, value(last)?),
            None if step.is_some() => (value(range)?, field.last),
            None => (value(range)?, value(range)?),
        };
        let step: u64 = step.map_or(Some(1), |step| step.parse().ok())?;
        // In cronexpr a range that ends before its start has no values.
        let is_range = first <= last || self == Dialect::Cronexpr;
        if !is_range || step == 0 {
            return None;
        }
        Some((first..=last).step_by(usize::try_from(step).unwrap_or(usize::MAX)))
    }
}

/// robfig/cron ignores the end of a range that begins with a star.
fn is_any(range: &str) -> bool {
    matches!(range.split('-').next(), Some("*" | "?"))
}

impl Field {
    /// A number, a name, or the first three letters of a name.
    fn value(&self, text: &str) -> Option<u64> {
        let named = (self.first..)
            .zip(self.names)
            .find(|(_, name)| **name == text || name[..3] == *text);
        let value = named
            .map(|(value, _)| value)
            .or_else(|| text.parse().ok())?;
        // Sunday is 0 and 7.
        let is_sunday = *self == WEEKDAYS && value == 7;
        if !is_sunday && !(self.first..=self.last).contains(&value) {
            return None;
        }
        Some(value)
    }
}

/// A duration of Go (`time.ParseDuration`) such as `1h30m` or `1.5h`, in whole seconds. A negative
/// one is zero.
pub(super) fn go_duration(text: &str) -> Option<Duration> {
    let is_digit = |letter: char| letter.is_ascii_digit() || letter == '.';
    let mut rest = text.strip_prefix(['+', '-']).unwrap_or(text);
    if rest == "0" {
        return Some(Duration::ZERO);
    }
    let mut sum = Duration::ZERO;
    loop {
        let (number, after) = rest.split_at(rest.find(|letter| !is_digit(letter))?);
        let (unit, after) = after.split_at(after.find(is_digit).unwrap_or(after.len()));
        let seconds = match unit {
            "h" => 3600.0,
            "m" => 60.0,
            "s" => 1.0,
            "ms" => 1e-3,
            "us" | "µs" | "μs" => 1e-6,
            "ns" => 1e-9,
            _ => return None,
        };
        sum = sum.checked_add(
            Duration::try_from_secs_f64(number.parse::<f64>().ok()? * seconds).ok()?,
        )?;
        if after.is_empty() {
            return Some(Duration::from_secs(if text.starts_with('-') {
                0
            } else {
                sum.as_secs()
            }));
        }
        rest = after;
    }
}
