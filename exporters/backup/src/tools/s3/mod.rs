//! Dumps and copies in an S3 bucket: each object that a job uploads is a backup, or each dated
//! folder.
//!
//! This file lists the bucket with [`crate::stores::s3`], and [`objects`] chooses the backups.
//! Which of them belong together is decided in [`crate::dumps`].

use std::collections::VecDeque;
use std::path::PathBuf;
use std::time::Duration;

use gjallarhorn_service::config::Size;
use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::{Failure, FailureKind};
use jiff::civil::Date;
use jiff::fmt::strtime;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use schemars::JsonSchema;
use serde::Deserialize;

use super::{Method, Open, Paths, Source};
use crate::dumps::parse::dated_name::DatedName;
use crate::dumps::parse::name_pattern::{NamePattern, WILDCARDS};
use crate::dumps::{Dumps, note};
use crate::model::read_back::Wanted;
use crate::model::{Item, Reading};
use crate::stores::s3::S3;
use crate::stores::{Access, S3Address};

mod objects;

use objects::Found;

/// The maximum number of prefixes that are searched for the newest backup.
const MOST_PERIODS: usize = 32;
/// How many days back prefixes are made for.
const MOST_DAYS: usize = 400;
/// The largest offset from UTC. The time zone of the dates in object names is not known, so they
/// may be this far ahead.
const EASTERNMOST: SignedDuration = SignedDuration::from_hours(14);

/// The key `s3` of a target.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    bucket: S3Address,
    #[serde(default)]
    prefix: Prefix,
    #[serde(default)]
    suffix: String,
    name: Option<DatedName>,
    min_size: Option<Size<0, { u64::MAX }>>,
    credentials_file: Option<SecretFile>,
    ca_file: Option<PathBuf>,
    region: Option<String>,
}

/// The common prefix of the keys. It may contain parts of a date, as in `pg/%Y/%m/`, and wildcards.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
struct Prefix(String);

impl TryFrom<String> for Prefix {
    type Error = String;

    fn try_from(text: String) -> Result<Prefix, String> {
        match strtime::format(&text, Date::default()) {
            Ok(_) => Ok(Prefix(text)),
            Err(error) => Err(format!(
                "a prefix may contain parts of a date, such as %Y, %m and %d: {error}"
            )),
        }
    }
}

impl Prefix {
    /// The different prefixes of the last days, newest first.
    fn periods(&self, now: Timestamp) -> Vec<String> {
        let newest = TimeZone::UTC
            .to_datetime(now.saturating_add(EASTERNMOST).unwrap_or(now))
            .date();
        let days = std::iter::successors(Some(newest), |day| day.yesterday().ok()).take(MOST_DAYS);
        let mut periods = Vec::new();
        for period in days.filter_map(|day| strtime::format(&self.0, day).ok()) {
            if periods.len() < MOST_PERIODS && !periods.contains(&period) {
                periods.push(period);
            }
        }
        periods
    }
}

impl Open for Config {
    fn secrets(&self) -> Vec<&SecretFile> {
        Vec::from_iter(&self.credentials_file)
    }

    fn open(&self, paths: &Paths) -> Box<dyn Source> {
        let Config {
            credentials_file,
            ca_file,
            region,
            ..
        } = self.clone();
        let store = S3::new(
            self.bucket.clone(),
            Access {
                credentials_file,
                ca_file,
                region,
            },
        );
        Box::new(Objects {
            config: self.clone(),
            store,
            dumps: Dumps::new(paths),
        })
    }

    fn location(&self) -> String {
        let name = self
            .name
            .as_ref()
            .map_or("", DatedName::as_str)
            .trim_start_matches('*');
        format!(
            "{}{}*{name}{}",
            self.bucket,
            self.prefix.0.trim_end_matches('*'),
            self.suffix.trim_start_matches('*')
        )
    }

    fn is_billed(&self) -> bool {
        true
    }

    fn method(&self) -> Method {
        Method::FileTime
    }
}

struct Objects {
    config: Config,
    store: S3,
    dumps: Dumps,
}

impl Source for Objects {
    /// Lists the period with the newest good backup and the one before it, which is needed for the
    /// usual size.
    fn read(&mut self, now: Timestamp, _: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
        let periods = self.config.prefix.periods(now);
        let (found, others) = list(&mut self.store, &self.config, &periods).map_err(with_advice)?;
        if let Some(mirror) = found.mirror(now) {
            // Whoever deletes the newest photo has not lost a backup.
            return Ok(Reading::of_one(Item {
                backups: vec![mirror],
                is_excerpt: true,
                ..Item::default()
            }));
        }

        let (is_excerpt, dumps) = (found.is_excerpt(), found.dumps());
        let about = "No object is a backup with this `prefix`, `name`, `suffix` and `min-size`. The bucket has:";
        let nothing = note(about, others.iter().map(String::as_str)).filter(|_| dumps.is_empty());
        // There may be older backups. An empty reading would report them as deleted.
        if dumps.is_empty() && periods.len() > 1 {
            let why = format!(
                "the last {} periods have no matching object; is `prefix` right?",
                periods.len()
            );
            let failure = Failure::new(
                FailureKind::Absent,
                "find objects in",
                self.config.location(),
            );
            return Err(failure.because(nothing.unwrap_or(why)));
        }
        let mut reading = self.dumps.reading(dumps, now);
        for item in reading.items.values_mut().filter(|_| is_excerpt) {
            (item.is_excerpt, item.count) = (true, None);
        }
        reading.notes.extend(nothing);
        Ok(reading)
    }

    fn next_in(&self) -> Option<Duration> {
        self.dumps.next_in()
    }
}

/// The backups of the periods that are needed, and the last names of each list.
fn list<'c>(
    store: &mut S3,
    config: &'c Config,
    periods: &[String],
) -> Result<(Found<'c>, Vec<String>), Failure> {
    let (mut found, mut others) = (Found::new(config), Vec::new());
    let pattern = |prefix: &String| NamePattern::new(&format!("{prefix}*"), false);
    let patterns: Vec<NamePattern> = periods.iter().map(pattern).collect();
    // A server knows no wildcards, so several periods may be in one list.
    let plain = |period: usize| periods[period].split(WILDCARDS).next().unwrap_or_default();
    let numbers: Vec<usize> = (0..periods.len()).collect();

    for together in numbers.chunk_by(|one, next| plain(*one) == plain(*next)) {
        if together[0] > found.last_period() {
            break;
        }
        let mut last = VecDeque::new();
        store.each_object(plain(together[0]), &mut |object| {
            let key = object.name.strip_prefix(&config.bucket.prefix);
            let key = key.unwrap_or(&object.name);
            let has_it = |period: &usize| {
                key.starts_with(&periods[*period]) || patterns[*period].read(key).is_some()
            };
            if let Some(period) = together.iter().copied().find(has_it) {
                found.add(period, key, &object);
            }
            last.truncate(3);
            last.push_front(object.name);
        })?;
        found.end();
        others.extend(last);
    }
    Ok((found, others))
}

/// Adds to the error for a long list how to shorten it.
fn with_advice(failure: Failure) -> Failure {
    if failure.kind != FailureKind::Oversized {
        return failure;
    }
    let why = failure
        .source
        .as_ref()
        .map(|source| format!("{source}; "))
        .unwrap_or_default();
    failure.because(format!(
        "{why}use a longer `prefix`: the month if the names have it (`pg/%Y/%m/`), or an object that the job writes last"
    ))
}

#[cfg(test)]
mod tests;
