//! Names with a date in them, such as `2026-12-18` or `pg-20261218.dump`. The format is that of
//! `date` and strftime(3), with the wildcards of a shell.

use jiff::civil::Time;
use jiff::fmt::strtime::{self, BrokenDownTime};
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ToSpan as _};
use schemars::JsonSchema;
use serde::Deserialize;

use super::file_name::is_no_backup;
use super::name_pattern::{NamePattern, WILDCARDS};

/// The format of the names of backups.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
#[schemars(with = "String")]
pub struct DatedName {
    format: String,
    /// If it has wildcards.
    pattern: Option<NamePattern>,
}

/// A stretch of time: the day that a name says, or the minute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    /// Its first moment.
    pub from: Timestamp,
    /// Its last moment.
    pub to: Timestamp,
}

impl DatedName {
    /// Checks a format.
    ///
    /// # Errors
    /// The format has a letter that strftime does not know, or one that cannot be read back.
    pub fn new(format: &str) -> Result<DatedName, String> {
        let expected = "expected one such as `%Y-%m-%d` or `pg-%Y%m%d.dump`";
        let wrong = |error| format!("`{format}` is not a name format ({error}); {expected}");
        let sample = Timestamp::UNIX_EPOCH.to_zoned_datetime(TimeZone::UTC);
        let name = strtime::format(format, &sample).map_err(wrong)?;
        strtime::parse(format, name).map_err(wrong)?;
        let pattern = format
            .contains(WILDCARDS)
            .then(|| NamePattern::new(format, true));
        Ok(DatedName {
            format: format.to_owned(),
            pattern,
        })
    }

    /// As it was written.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.format
    }

    /// Whether a file with this format is meant even if it looks like a log or the like: the format
    /// itself says so.
    #[must_use]
    pub(crate) fn is_explicit(&self) -> bool {
        self.pattern.is_none() || is_no_backup(&self.format)
    }

    /// What a name says of the time of its backup, by the clock of `zone`: `None` if it does not
    /// have the format, no period if the format has no whole date.
    #[must_use]
    pub fn read(&self, name: &str, zone: &TimeZone) -> Option<Option<Period>> {
        let fields = strtime::parse(&self.format, name)
            .ok()
            .or_else(|| self.pattern.as_ref()?.read(name))?;
        Some(period(&fields, zone))
    }
}

impl TryFrom<String> for DatedName {
    type Error = String;

    fn try_from(format: String) -> Result<DatedName, String> {
        DatedName::new(&format)
    }
}

fn period(fields: &BrokenDownTime, zone: &TimeZone) -> Option<Period> {
    if let Ok(from) = fields.to_timestamp() {
        return Some(Period { from, to: from });
    }
    let date = fields.to_date().ok()?;
    let [hour, minute, second] = [fields.hour(), fields.minute(), fields.second()];
    let time = Time::new(
        hour.unwrap_or(0),
        minute.unwrap_or(0),
        second.unwrap_or(0),
        0,
    )
    .ok()?;
    let from = date.to_datetime(time);
    let length = match (hour, minute, second) {
        (None, ..) => 1.day(),
        (_, None, _) => 1.hour(),
        (_, _, None) => 1.minute(),
        _ => 1.second(),
    };
    let moment =
        |time: jiff::civil::DateTime| Some(time.to_zoned_datetime(zone.clone()).ok()?.timestamp());
    let to = moment(from.checked_add(length).ok()?)?
        .checked_sub(SignedDuration::from_secs(1))
        .ok()?;
    let from = moment(from)?;
    // An hour that the change to summer time leaves out has no length.
    Some(Period {
        from,
        to: to.max(from),
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn read(format: &str, name: &str) -> Option<Option<(String, String)>> {
        let zone = TimeZone::get("Europe/Berlin").unwrap();
        let period = DatedName::new(format).unwrap().read(name, &zone)?;
        Some(period.map(|period| (period.from.to_string(), period.to.to_string())))
    }

    fn days(from: &str, to: &str) -> Option<Option<(String, String)>> {
        Some(Some((from.to_owned(), to.to_owned())))
    }

    #[test]
    fn a_name_says_a_day_or_a_moment() {
        let day = days("2026-12-17T23:00:00Z", "2026-12-18T22:59:59Z");
        assert_eq!(read("%Y-%m-%d", "2026-12-18"), day);
        assert_eq!(read("pg-%Y%m%d.dump", "pg-20261218.dump"), day);
        assert_eq!(
            read("%Y-%m-%d_%H%M", "2026-12-18_0230"),
            days("2026-12-18T01:30:00Z", "2026-12-18T01:30:59Z")
        );
        assert_eq!(
            read("%Y%m%dT%H%M%S%z", "20261218T023000+0000"),
            days("2026-12-18T02:30:00Z", "2026-12-18T02:30:00Z")
        );
        // 23 hours.
        assert_eq!(
            read("%F", "2027-03-28"),
            days("2027-03-27T23:00:00Z", "2027-03-28T21:59:59Z")
        );
    }

    #[test]
    fn a_date_is_found_between_wildcards() {
        let day = days("2026-12-17T23:00:00Z", "2026-12-18T22:59:59Z");
        assert_eq!(read("*%F*", "db1-2026-12-18.sql"), day);
        assert_eq!(read("*%Y%m%d.*", "db120261218.sql"), day);
        assert_eq!(read("%Y-*-%m%d", "2026-shop-1218"), day);
        assert_eq!(read("db-*.sql.gz", "db-2026-12-18.sql.gz"), Some(None));
        assert_eq!(read("[nas] %F", "[nas] 2026-12-18"), day);
    }

    #[test]
    fn other_names_are_left_out() {
        for name in ["2026-12-18.tmp", "latest", "", "2026-13-01", "2026-12-18 "] {
            assert_eq!(read("%Y-%m-%d", name), None, "{name}");
        }
        // As rsnapshot names them: the time is that of the folder.
        assert_eq!(
            (read("daily.0", "daily.0"), read("daily.0", "daily.1")),
            (Some(None), None)
        );
        assert_eq!(read("%Y-%m", "2026-12"), Some(None));
    }

    #[test]
    fn a_format_that_cannot_be_read_is_refused() {
        let error = DatedName::new("%Y-%m-%!").unwrap_err();
        assert!(
            error.contains("`%Y-%m-%!`") && error.contains("%Y%m%d"),
            "{error}"
        );
    }

    proptest! {
        #[test]
        fn any_name_is_read_without_a_panic(name in ".*", digits in "[0-9]{1,9}-[0-9]{1,3}-[0-9]{1,3}") {
            for name in [name, digits] {
                if let Some(Some(_)) = read("%Y-%m-%d", &name) {
                    prop_assert!(name.len() <= 12, "{}", name);
                }
            }
        }
    }
}
