//! The settings of one target that do not depend on the kind of its source.

use gjallarhorn_service::config::Span;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use schemars::JsonSchema;
use serde::Deserialize;

use super::{SourceConfig, TargetKeys};
use crate::model::schedule::{ScheduleError, time_zone};
use crate::model::{Place, Schedule};

/// Time between two backups.
pub(crate) type Interval = Span<60, 31_536_000>;
/// How much later than usual a backup may be complete.
pub(crate) type Grace = Span<0, 2_592_000>;
/// How long a backup may run.
pub(crate) type Runtime = Span<60, 2_592_000>;

/// One name, or a list of them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "Vec<String>")]
pub(crate) struct Names(pub(crate) Vec<String>);

impl TryFrom<Vec<String>> for Names {
    type Error = &'static str;

    fn try_from(names: Vec<String>) -> Result<Names, Self::Error> {
        let names: Vec<String> = names.iter().map(|name| name.trim().to_owned()).collect();
        if names.iter().any(String::is_empty) {
            Err("one of the names is empty")
        } else {
            Ok(Names(names))
        }
    }
}

/// A backup that somebody relies on.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "TargetKeys")]
#[schemars(with = "TargetKeys")]
pub struct Target {
    /// Where it is read from.
    pub source: SourceConfig,
    /// When it is made, if the configuration says so.
    pub schedule: ScheduleKeys,
    /// How much later than usual it may be complete.
    pub(crate) grace: Option<Grace>,
    /// What it is a copy of, and where it is.
    pub(crate) asset: Option<(String, Place)>,
    /// How long it may run; three times its usual duration and the grace time if nothing is set.
    pub(crate) max_runtime: Option<Runtime>,
    /// Items and parts that are gone for good. `*` stands for any text.
    pub(crate) retired: Vec<String>,
    /// The day on which much data was removed on purpose. Backups up to its end are not compared
    /// with later ones.
    pub(crate) usual_since: Option<Date>,
    /// The claims and datasets that it holds, where its source cannot tell. `*` stands for any
    /// text.
    pub covers: Vec<String>,
    /// The ZFS pool in which its backups are stored, where its source cannot tell.
    pub(crate) pool: Option<String>,
    /// Whether its backups are in another house.
    pub(crate) is_offsite: bool,
}

/// The keys `every`, or `cron` with `timezone`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScheduleKeys {
    pub(crate) every: Option<Interval>,
    pub(crate) cron: Option<String>,
    pub(crate) timezone: Option<String>,
}

impl ScheduleKeys {
    /// The schedule that the keys make; `None` if there are none. `zone` is used without a time
    /// zone.
    ///
    /// # Errors
    /// [`ScheduleError`].
    pub fn parse(&self, zone: &TimeZone) -> Result<Option<Schedule>, ScheduleError> {
        let zone = self
            .timezone
            .as_deref()
            .map_or_else(|| Ok(zone.clone()), time_zone)?;
        match (&self.every, &self.cron) {
            (Some(_), Some(_)) => Err(ScheduleError::Both),
            (Some(every), None) => Ok(Some(Schedule::Every(every.get()))),
            (None, Some(cron)) => Schedule::parse(cron, &zone).map(Some),
            (None, None) => Ok(None),
        }
    }
}
