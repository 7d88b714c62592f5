//! The section `backup:` of the configuration file.
//!
//! The keys of a target are in [`crate::tools`]: each kind has its own, and `kinds!` lists the
//! rest.

pub(crate) mod coverage;

use std::collections::BTreeMap;

use gjallarhorn_service::config::{Span, with_defaults};
use jiff::tz::TimeZone;
use schemars::JsonSchema;
use serde::Deserialize;

use crate::model::schedule::{ScheduleError, time_zone};
use crate::tools::runs::pings;
pub(crate) use crate::tools::target::Target;
use crate::tools::target::{Grace, Interval};

/// What a person can set.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    /// The backups that are watched, by the name that people know them by. It is the first word on
    /// the phone.
    pub targets: BTreeMap<String, Target>,
    /// How often each target is read.
    pub(crate) interval: Span<10, 86_400>,
    /// The time from one backup to the next, where neither the target nor its source says more.
    pub(crate) every: Interval,
    /// How much later than usual a backup may be complete before it is overdue; a third of the time
    /// between two backups without it, so that a backup of the night is told in the morning.
    pub(crate) grace: Option<Grace>,
    /// The time zone of cron expressions, as in `Europe/Berlin`; that of the machine without it.
    pub timezone: Option<String>,
    /// How many fresh copies each asset needs, besides the original.
    pub(crate) copies: u32,
    /// How many of them in another house.
    pub(crate) offsite_copies: u32,
    /// Which claims and datasets are compared with the backups.
    #[serde(deserialize_with = "with_defaults")]
    pub coverage: Option<coverage::Config>,
    /// Takes what jobs report over HTTP, in the way of healthchecks.io.
    pub(crate) pings: Option<pings::Config>,
    /// An item whose last backup was due so long ago is only listed, unless its source still
    /// schedules or attempts it.
    pub(crate) forget_after: Span<3600, 31_536_000>,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            targets: BTreeMap::new(),
            interval: Span::seconds(600),
            every: Span::seconds(86_400),
            grace: None,
            timezone: None,
            copies: 2,
            offsite_copies: 1,
            coverage: None,
            pings: None,
            forget_after: Span::seconds(365 * 86_400),
        }
    }
}

impl Config {
    /// The time zone of cron expressions that name none.
    ///
    /// # Errors
    /// This machine does not know it.
    pub fn zone(&self) -> Result<TimeZone, ScheduleError> {
        self.timezone
            .as_deref()
            .map_or_else(|| Ok(TimeZone::system()), time_zone)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use gjallarhorn_service::config::parse;

    use super::*;
    use crate::model::Schedule;

    fn error(text: &str) -> String {
        parse::<Config>("backup", text).unwrap_err().to_string()
    }

    #[test]
    fn an_empty_file_gives_the_defaults() {
        assert_eq!(parse::<Config>("backup", "{}").unwrap(), Config::default());
    }

    #[test]
    fn a_target_has_a_source_and_a_schedule() {
        let text = "targets:\n  photos:\n    files: {newest-in: /srv/photos}\n    cron: 30 2 * * *\n    \
                    timezone: Europe/Berlin\n    grace: 3h\n  dumps:\n    files: {newest-in: /srv/dumps}\n";
        let config: Config = parse("backup", text).unwrap();
        let photos = &config.targets["photos"];
        assert_eq!(
            (photos.source.kind(), photos.source.location().as_str()),
            ("files", "/srv/photos")
        );
        assert!(matches!(
            photos.schedule.parse(&TimeZone::UTC),
            Ok(Some(Schedule::Cron(..)))
        ));
        assert_eq!(
            photos.grace.map(Span::get),
            Some(Duration::from_secs(3 * 3600))
        );
        assert_eq!(
            config.targets["dumps"].schedule.parse(&TimeZone::UTC),
            Ok(None)
        );
    }

    #[test]
    fn a_mistake_is_refused_with_its_line_and_the_way_out() {
        let photos = "targets:\n  photos:\n";
        let without = error(&format!("{photos}    every: 24h\n"));
        assert!(
            without.contains("nothing says where the backups are; add one of files"),
            "{without}"
        );
        let typo = error(&format!(
            "{photos}    files: {{newest-in: /srv}}\n    evry: 24h\n"
        ));
        assert!(typo.contains("did you mean `every`"), "{typo}");
        let cron = error(&format!(
            "{photos}    files: {{newest-in: /srv}}\n    cron: 30 2 31 2 *\n"
        ));
        assert!(
            cron.starts_with("backup:") && cron.contains("never comes"),
            "{cron}"
        );
        let day = error(&format!(
            "{photos}    files: {{newest-in: /srv}}\n    usual-since: 25.12.2026\n"
        ));
        assert!(
            day.contains("`25.12.2026` is not a date; expected one such as 2026-12-25"),
            "{day}"
        );
        let both = error(&format!(
            "{photos}    files: {{newest-in: /srv}}\n    cron: 30 2 * * *\n    every: 1h\n"
        ));
        assert!(both.contains("either `every` or `cron`"), "{both}");
    }
}
