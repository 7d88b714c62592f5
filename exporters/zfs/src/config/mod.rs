//! The section `zfs:` of the configuration file.

pub(crate) mod datasets;

use std::time::Duration;

use schemars::JsonSchema;
use serde::Deserialize;

use gjallarhorn_service::config::Span;

use crate::disks::Bays;

/// The settings of the zfs role.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    /// Pools that must be present, even if they were never seen.
    pub expected: Vec<String>,
    /// Pools that were removed for good and are no longer expected.
    pub forget: Vec<String>,
    /// Pools that come and go, such as that of a USB disk. They are never missing, and their scrubs
    /// are watched.
    pub removable: Vec<String>,
    /// What people call the bays, by the name of the slot in `/dev/disk/by-path` or by the serial
    /// number of the disk.
    pub bays: Bays,
    /// Datasets whose reads and writes are counted, with all datasets below them.
    pub dataset_io: Vec<String>,
    /// How often the status of a pool is read while it is healthy and no scan is running.
    pub interval: Span<1, 3600>,
    /// How long it may take to read the status of all pools.
    pub deadline: Span<1, 300>,
    /// How old a pool status may become before its metrics are dropped; at least three intervals.
    pub stale_after: Span<10, 86_400>,
    /// Which datasets are watched.
    pub datasets: datasets::Config,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            expected: Vec::new(),
            forget: Vec::new(),
            removable: Vec::new(),
            bays: Bays::default(),
            dataset_io: Vec::new(),
            interval: Span::seconds(120),
            deadline: Span::seconds(10),
            stale_after: Span::seconds(360),
            datasets: datasets::Config::default(),
        }
    }
}

/// The longest interval while a pool is not healthy or a scan is running.
const SHORT_INTERVAL: Duration = Duration::from_secs(15);

impl Config {
    /// The interval of the poll: the configured one if all pools are `settled`, otherwise a shorter
    /// one, so that the progress of a resilver is up to date.
    pub(crate) fn poll_interval(&self, settled: bool) -> Duration {
        let interval = self.interval.get();
        if settled {
            interval
        } else {
            interval.min(SHORT_INTERVAL)
        }
    }

    /// Whether a pool is listed in `forget`.
    #[must_use]
    pub(crate) fn forgets(&self, pool: &str) -> bool {
        self.forget.iter().any(|name| name == pool)
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;

    use super::*;

    #[test]
    fn an_empty_file_gives_the_defaults() {
        assert_eq!(parse::<Config>("zfs", "{}").unwrap(), Config::default());
    }

    #[test]
    fn everything_can_be_set() {
        let text = "expected: [tank, 'pool with space']\nforget: [old]\ninterval: 3m\ndeadline: 5s\nstale-after: 10m\n";
        let config: Config = parse("zfs", text).unwrap();
        assert_eq!(config.expected, ["tank", "pool with space"]);
        assert!(config.forgets("old") && !config.forgets("tank"));
        let times = (
            config.interval.get(),
            config.deadline.get(),
            config.stale_after.get(),
        );
        assert_eq!(
            times,
            (
                Duration::from_secs(180),
                Duration::from_secs(5),
                Duration::from_secs(600)
            )
        );
    }

    #[test]
    fn an_unknown_key_is_refused() {
        let error = parse::<Config>("zfs", "\nstale-afer: 5m\n")
            .unwrap_err()
            .to_string();
        assert!(
            error.contains("zfs:2") && error.contains("stale-after"),
            "{error}"
        );
    }
}
