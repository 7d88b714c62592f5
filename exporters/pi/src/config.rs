//! The section `pi:` of the configuration file.

use std::path::{Path, PathBuf};

use gjallarhorn_service::config::Span;
use schemars::JsonSchema;
use serde::Deserialize;

/// The role's settings.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    /// How often the sampler reads the under-voltage alarm, the throttle bits and the temperature.
    /// The kernel keeps the alarm set for two seconds.
    pub interval: Span<1, 10>,
    /// How often the other sources are read: clocks, voltages, fans.
    pub slow_interval: Span<5, 300>,
    /// How long the firmware may take for one answer. The kernel itself gives up after a second.
    pub deadline: Span<1, 30>,
    /// Older readings are left out of `/metrics`.
    pub stale_after: Span<10, 3600>,
    /// The folder of the firmware's devices, `dev` below the root by default. In a pod it can be
    /// the pod's own `/dev` while the root is where the host's `/sys` is mounted.
    pub devices: Option<PathBuf>,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            interval: Span::seconds(1),
            slow_interval: Span::seconds(15),
            deadline: Span::seconds(2),
            stale_after: Span::seconds(60),
            devices: None,
        }
    }
}

impl Config {
    /// The folder of the firmware's devices, for the machine below `root`.
    pub(crate) fn devices(&self, root: &Path) -> PathBuf {
        self.devices.clone().unwrap_or_else(|| root.join("dev"))
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use gjallarhorn_service::config::parse;

    use super::*;

    #[test]
    fn an_empty_file_gives_the_defaults() {
        assert_eq!(parse::<Config>("pi", "{}").unwrap(), Config::default());
    }

    #[test]
    fn everything_can_be_set() {
        let text =
            "interval: 2s\nslow-interval: 1m\ndeadline: 5s\nstale-after: 10m\ndevices: /dev\n";
        let config: Config = parse("pi", text).unwrap();
        let times = [
            config.interval.get(),
            config.slow_interval.get(),
            config.deadline.get(),
            config.stale_after.get(),
        ];
        assert_eq!(times, [2, 60, 5, 600].map(Duration::from_secs));
        assert_eq!(config.devices, Some(PathBuf::from("/dev")));
    }

    #[test]
    fn an_unknown_key_is_refused() {
        let error = parse::<Config>("pi", "\nstale-afer: 5m\n")
            .unwrap_err()
            .to_string();
        assert!(
            error.contains("pi:2") && error.contains("stale-after"),
            "{error}"
        );
    }
}
