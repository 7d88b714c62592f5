//! When the next backup is expected: an interval, or a cron expression in a time zone.

use std::str::FromStr;
use std::time::Duration;

use croner::Cron;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ZonedDateTime};

use dialect::{Dialect, go_duration};

mod dialect;
#[cfg(test)]
mod tests;

/// A run that starts this much before its time is the run of that time: clocks differ, and cron
/// rounds.
const EARLY: SignedDuration = SignedDuration::from_secs(60);

/// A plan by which backups are made.
#[derive(Clone, Debug, PartialEq)]
pub enum Schedule {
    /// So much time from one to the next.
    Every(Duration),
    /// At the times of a cron expression, by the clock of a time zone.
    Cron(Box<Cron>, TimeZone),
    /// No further backup is expected: made by hand, or of something that does not exist any more.
    Unscheduled,
    /// At the times of each of these.
    Several(Vec<Schedule>),
}

impl Eq for Schedule {}

/// Why a schedule was refused. `Display` is the whole sentence.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ScheduleError {
    /// No cron expression.
    #[error("`{0}` is not a cron expression ({1}); expected five fields such as `30 2 * * *`")]
    Cron(String, String),
    /// No time zone.
    #[error(
        "the time zone `{0}` is not known on this machine; expected a name such as `Europe/Berlin` (package tzdata)"
    )]
    TimeZone(String),
    /// An expression that no day matches, such as 31 February.
    #[error("`{0}` never comes: no day matches it")]
    Never(String),
    /// Two schedules.
    #[error("a schedule is either `every` or `cron`, not both")]
    Both,
}

impl Schedule {
    /// Reads the times of a crontab or of the key `cron`, with the meaning that cron gives them:
    /// five fields, or `@daily` and the like. It also takes `@every 6h`, and a time zone before the
    /// times as `CRON_TZ=Europe/Berlin` or `TZ=…`. `zone` is used without one.
    ///
    /// # Errors
    /// [`ScheduleError`].
    pub fn parse(text: &str, zone: &TimeZone) -> Result<Schedule, ScheduleError> {
        Schedule::read(text, zone, Dialect::Vixie)
    }

    /// Reads the times of a CronJob or of a Schedule of Velero. A day that never comes, such as 31
    /// February, is the usual way to write one that is only started by hand: that is
    /// [`Schedule::Unscheduled`].
    ///
    /// # Errors
    /// [`ScheduleError`].
    pub fn of_kubernetes(text: &str, zone: &TimeZone) -> Result<Schedule, ScheduleError> {
        match Schedule::read(text, zone, Dialect::Robfig) {
            Err(ScheduleError::Never(_)) => Ok(Schedule::Unscheduled),
            read => read,
        }
    }

    /// Reads a cron line of a policy of kopia. `None` if it is only a comment.
    ///
    /// # Errors
    /// [`ScheduleError`].
    pub fn of_kopia(line: &str, zone: &TimeZone) -> Result<Option<Schedule>, ScheduleError> {
        let text = line.split('#').next().unwrap_or_default().trim();
        // kopia allows a line that is only a comment.
        if text.is_empty() {
            return Ok(None);
        }
        Schedule::read(text, zone, Dialect::Cronexpr).map(Some)
    }

    /// One schedule of several: the next run is the earliest of theirs. [`Schedule::Unscheduled`]
    /// if there is none.
    #[must_use]
    pub(crate) fn earliest(mut schedules: Vec<Schedule>) -> Schedule {
        schedules.retain(|schedule| *schedule != Schedule::Unscheduled);
        match schedules.len() {
            0 | 1 => schedules.pop().unwrap_or(Schedule::Unscheduled),
            _ => Schedule::Several(schedules),
        }
    }

    fn read(text: &str, zone: &TimeZone, dialect: Dialect) -> Result<Schedule, ScheduleError> {
        let (text, zone) = without_zone(text, zone)?;
        if let Some(interval) = text
            .strip_prefix("@every ")
            .map(str::trim)
            .and_then(go_duration)
            && (dialect == Dialect::Robfig || !interval.is_zero())
        {
            return Ok(Schedule::Every(interval.max(Duration::from_secs(1))));
        }
        let translated = dialect
            .translate(text)
            .and_then(|text| Cron::from_str(&text).ok());
        let cron = translated.map_or_else(|| Cron::from_str(text), Ok);
        let cron = cron.map_err(|error| ScheduleError::Cron(text.to_owned(), error.to_string()))?;
        let schedule = Schedule::Cron(Box::new(cron), zone);
        // A year with a 29 February is at most eight years away.
        match schedule.next_after(Timestamp::UNIX_EPOCH) {
            Some(_) => Ok(schedule),
            None => Err(ScheduleError::Never(text.to_owned())),
        }
    }

    /// When the run after the one of `last` is expected. `None` if there is none.
    #[must_use]
    pub(crate) fn next_after(&self, last: Timestamp) -> Option<Timestamp> {
        match self {
            Schedule::Every(interval) => last.checked_add(*interval).ok(),
            Schedule::Cron(cron, zone) => next_run(
                cron,
                last.checked_add(EARLY)
                    .ok()?
                    .to_zoned_datetime(zone.clone()),
            ),
            Schedule::Several(all) => all.iter().filter_map(|one| one.next_after(last)).min(),
            Schedule::Unscheduled => None,
        }
    }

    /// When the last run before `end` was expected to start. `None` for a schedule without fixed
    /// times.
    #[must_use]
    pub(crate) fn last_before(&self, end: Timestamp) -> Option<Timestamp> {
        match self {
            Schedule::Every(_) | Schedule::Unscheduled => None,
            Schedule::Several(all) => all.iter().filter_map(|one| one.last_before(end)).max(),
            Schedule::Cron(cron, zone) => {
                let end = end.checked_add(EARLY).ok()?.to_zoned_datetime(zone.clone());
                cron.find_previous_occurrence(&end, true)
                    .ok()
                    .map(|run| run.timestamp())
            }
        }
    }

    /// The time between the run expected after `last` and the one after that.
    #[must_use]
    pub(crate) fn interval(&self, last: Timestamp) -> Option<Duration> {
        match self {
            Schedule::Every(interval) => Some(*interval),
            Schedule::Cron(..) | Schedule::Several(_) => {
                let next = self.next_after(last)?;
                Duration::try_from(self.next_after(next)?.duration_since(next)).ok()
            }
            Schedule::Unscheduled => None,
        }
    }
}

/// The times after `CRON_TZ=…` or `TZ=…`, and the zone that they are meant in.
fn without_zone<'a>(
    text: &'a str,
    default: &TimeZone,
) -> Result<(&'a str, TimeZone), ScheduleError> {
    let mut text = text.trim();
    let mut zone = default.clone();
    while let Some((name, rest)) = ["CRON_TZ=", "TZ="]
        .iter()
        .find_map(|prefix| text.strip_prefix(prefix)?.split_once(char::is_whitespace))
    {
        // Go has two more names than the database.
        zone = match name {
            "" => TimeZone::UTC,
            "Local" => default.clone(),
            name => time_zone(name)?,
        };
        text = rest.trim_start();
    }
    Ok((text, zone))
}

fn next_run(cron: &Cron, after: ZonedDateTime) -> Option<Timestamp> {
    cron.find_next_occurrence(&after, false)
        .ok()
        .map(|run| run.timestamp())
}

/// A time zone by its name in the IANA database of this machine.
///
/// # Errors
/// [`ScheduleError::TimeZone`].
pub fn time_zone(name: &str) -> Result<TimeZone, ScheduleError> {
    TimeZone::get(name).map_err(|_| ScheduleError::TimeZone(name.to_owned()))
}
