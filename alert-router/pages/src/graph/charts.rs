//! Which alerts have a graph, and its queries. Nothing of a webhook gets into a query but the
//! values of the named labels, quoted, and numbers.

use gjallarhorn_engine::GraphSubject;

const HOUR: i64 = 3600;
const DAY: i64 = 24 * HOUR;
/// The longest value of a label in a query.
const MAX_LABEL: usize = 512;

/// The graph of some alerts. In its queries `@` stands for the matchers of `labels`, and `${name}`
/// for a number of the alert's rule.
#[derive(Debug)]
pub struct Chart {
    /// The names of the alerts.
    pub alerts: &'static [&'static str],
    /// What it shows.
    pub title: &'static str,
    /// `B` for bytes.
    pub unit: &'static str,
    /// The time that it shows.
    pub seconds: i64,
    /// The labels that select the series. The first must be there.
    labels: &'static [&'static str],
    value: &'static str,
    /// Where the rule fires; empty if that is no value of this graph.
    threshold: &'static str,
}

const CPU: Chart = Chart {
    alerts: &["PiThrottled", "PiSoftTempLimit"],
    title: "CPU temperature",
    unit: "°C",
    seconds: 6 * HOUR,
    labels: &["instance"],
    value: r#"max(rpi_temperature_celsius{@,sensor=~"soc|soc_kernel"})"#,
    threshold: "",
};
const SUPPLY: Chart = Chart {
    alerts: &["PiSupplyLow"],
    title: "Supply voltage",
    unit: "V",
    // A dip between two points of the graph is shown.
    value: "min(min_over_time(rpi_supply_volts{@}[90s]) or min without () (rpi_supply_volts{@}))",
    threshold: "${volts}",
    ..CPU
};
const POOL: Chart = Chart {
    alerts: &["ZfsPoolCapacity"],
    title: "Space used",
    unit: "%",
    seconds: 14 * DAY,
    labels: &["instance", "pool"],
    value: "100 * max(1 - zfs_pool_available_bytes{@} / zfs_pool_usable_bytes{@} \
            or zfs_pool_allocated_bytes{@} / zfs_pool_size_bytes{@} unless last_over_time(zfs_pool_available_bytes{@}[1d]))",
    threshold: "${percent}",
};
const FREE: Chart = Chart {
    alerts: &["HostDiskFull"],
    title: "Free space",
    unit: "B",
    seconds: 7 * DAY,
    labels: &["instance", "device"],
    value: "min(node_filesystem_avail_bytes{@} or host_filesystem_avail_bytes{@})",
    threshold: "clamp_max(min(node_filesystem_size_bytes{@} or host_filesystem_size_bytes{@}) * ${percent_free} / 100, ${gibibytes} * 2^30)",
};
const BACKUP: Chart = Chart {
    alerts: &["BackupShrunk"],
    title: "Backup size",
    unit: "B",
    seconds: 14 * DAY,
    labels: &["instance", "target", "item"],
    value: "max(backup_last_size_bytes{@})",
    threshold: "max(backup_usual_size_bytes{@}) * ${percent} / 100",
};

/// All graphs.
pub static CHARTS: [Chart; 21] = [
    CPU,
    Chart {
        alerts: &["PiHot"],
        threshold: "${celsius}",
        ..CPU
    },
    Chart {
        alerts: &["PiTooHot"],
        threshold: r#"min(rpi_temperature_limit_celsius{@,limit="throttle_hard"}) - 1
            or group(rpi_throttle_active{@,condition="throttled"}) * 84
            or group(rpi_temperature_celsius{@}) * ${celsius_without_firmware}"#,
        ..CPU
    },
    Chart {
        alerts: &["SmartDiskHot"],
        title: "Disk temperature",
        seconds: DAY,
        labels: &["instance", "serial"],
        value: "max(smart_disk_temperature_celsius{@})",
        threshold: r#"clamp_max(group(smart_disk_info{@,medium="hdd"}) * ${hard_disk_celsius}, ${celsius})
            or group(smart_disk_temperature_celsius{@}) * ${celsius}"#,
        ..CPU
    },
    Chart {
        alerts: &["HostTooHot"],
        title: "Temperature",
        labels: &["instance", "chip"],
        value: "max(node_hwmon_temp_celsius{@} and (node_hwmon_temp_crit_celsius{@} > 40) < 130)",
        threshold: "min((node_hwmon_temp_crit_celsius{@} > 40) < 130) - ${degrees_below}",
        ..CPU
    },
    SUPPLY,
    // The firmware has this threshold.
    Chart {
        alerts: &["PiUnderVoltage"],
        threshold: "4.63",
        ..SUPPLY
    },
    Chart {
        alerts: &["PiRtcCellLow"],
        title: "Voltage of the clock's battery",
        seconds: 14 * DAY,
        value: "min(rpi_rtc_battery_volts{@})",
        ..SUPPLY
    },
    Chart {
        alerts: &["UpsBatteryLow"],
        title: "Battery charge",
        unit: "%",
        seconds: 2 * HOUR,
        labels: &["ups"],
        value: "100 * min(house_ups_battery_charge_ratio{@})",
        threshold: "",
    },
    POOL,
    Chart {
        alerts: &["ZfsPoolFull"],
        seconds: 2 * DAY,
        ..POOL
    },
    Chart {
        alerts: &["ZfsQuotaNearlyFull"],
        title: "Quota used",
        labels: &["instance", "dataset"],
        value: r#"100 * max(zfs_dataset_quota_used_ratio{@,dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{@,kind="refquota"})"#,
        ..POOL
    },
    Chart {
        alerts: &["ZfsPoolFillingUp"],
        labels: &["instance", "pool"],
        value: "min(zfs_pool_available_bytes{@})",
        threshold: "",
        ..FREE
    },
    FREE,
    Chart {
        alerts: &["HostDiskFilling"],
        threshold: "clamp_max(min(node_filesystem_size_bytes{@} or host_filesystem_size_bytes{@}) * (1 - ${percent} / 100), ${gibibytes} * 2^30)",
        ..FREE
    },
    Chart {
        alerts: &["VolumeFull"],
        labels: &["persistentvolumeclaim", "namespace"],
        value: "min(kubelet_volume_stats_available_bytes{@})",
        threshold: "clamp_max(min(kubelet_volume_stats_capacity_bytes{@}) * ${percent} / 100, ${gibibytes} * 2^30)",
        ..FREE
    },
    Chart {
        alerts: &["StoreDiskLow"],
        labels: &["instance"],
        value: "min(quorum_store_free_bytes{@})",
        threshold: "clamp_min(min(quorum_store_size_bytes{@}) * ${percent} / 100, ${mebibytes} * 2^20)",
        ..FREE
    },
    Chart {
        alerts: &["MinioFull"],
        unit: "%",
        labels: &["job"],
        value: "100 * max(minio_cluster_capacity_usable_free_bytes{@} / minio_cluster_capacity_usable_total_bytes{@} \
                or minio_cluster_health_capacity_usable_free_bytes{@} / minio_cluster_health_capacity_usable_total_bytes{@})",
        threshold: "${percent}",
        ..FREE
    },
    Chart {
        alerts: &["BackupSpaceLow"],
        title: "Free space for backups",
        labels: &["instance", "target"],
        value: "min(backup_free_bytes{@})",
        threshold: "0.5 * max(last_over_time(backup_free_bytes{@}[1h] offset 7d))",
        ..BACKUP
    },
    BACKUP,
    Chart {
        alerts: &["BackupEmpty"],
        threshold: "",
        ..BACKUP
    },
];

/// The queries of one graph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Queries {
    /// The line.
    pub value: String,
    /// The threshold; `None` if there is none, or a number of it is not known.
    pub threshold: Option<String>,
}

/// The graph of an alert, if it has one.
#[must_use]
pub fn find(subject: &GraphSubject) -> Option<(&'static Chart, Queries)> {
    let name = subject.labels.get("alertname")?;
    let chart = CHARTS
        .iter()
        .find(|chart| chart.alerts.contains(&name.as_str()))?;
    subject.labels.get(*chart.labels.first()?)?;
    let matcher = |label: &&str| {
        let value = subject.labels.get(*label).map_or("", String::as_str);
        // A string of JSON is one of PromQL too.
        (value.len() <= MAX_LABEL).then(|| format!("{label}={}", serde_json::Value::from(value)))
    };
    let matchers = chart
        .labels
        .iter()
        .map(matcher)
        .collect::<Option<Vec<_>>>()?
        .join(",");
    // The numbers come first, so that nothing in a label is taken for one.
    let threshold =
        with_numbers(chart.threshold, name, &subject.numbers).filter(|query| !query.is_empty());
    let select = |query: &str| query.replace('@', &matchers);
    Some((
        chart,
        Queries {
            value: select(chart.value),
            threshold: threshold.as_deref().map(select),
        },
    ))
}

/// Fills in the numbers that the alert names. Only a rule with the user's settings does, so the
/// others are those of the shipped rule.
fn with_numbers(query: &str, alert: &str, numbers: &str) -> Option<String> {
    let number = |name: &str| match numbers
        .split_whitespace()
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
    {
        Some(own) => own.parse::<f64>().ok().filter(|number| number.is_finite()),
        None => gjallarhorn_daemon::catalogue::default_number(alert, name),
    };
    let mut parts = query.split("${");
    let first = parts.next()?.to_owned();
    parts.try_fold(first, |query, part| {
        let (name, rest) = part.split_once('}')?;
        Some(format!("{query}({}){rest}", number(name)?))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn queries(name: &str, instance: &str, numbers: &str) -> Option<Queries> {
        let labels = [
            ("alertname", name),
            ("instance", instance),
            ("ups", "a"),
            ("job", "a"),
            ("persistentvolumeclaim", "a"),
        ];
        let labels = labels
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .into();
        find(&GraphSubject {
            labels,
            numbers: numbers.into(),
        })
        .map(|(_, queries)| queries)
    }

    #[test]
    fn the_threshold_is_the_users_or_the_shipped_one_and_never_a_query() {
        let threshold = |numbers| {
            queries("ZfsPoolCapacity", "odin", numbers)
                .unwrap()
                .threshold
        };
        assert_eq!(threshold("").as_deref(), Some("(90)"));
        assert_eq!(
            threshold("percent_free=1 percent=93.5").as_deref(),
            Some("(93.5)")
        );
        assert_eq!(
            (threshold("percent=sum(up)"), threshold("percent=NaN")),
            (None, None)
        );
        assert_eq!(queries("NodeSwapOn", "odin", ""), None);
    }

    #[test]
    fn every_threshold_has_its_numbers_in_the_shipped_rules() {
        for chart in CHARTS.iter().filter(|chart| !chart.threshold.is_empty()) {
            assert!(
                chart
                    .alerts
                    .iter()
                    .all(|name| queries(name, "a", "").unwrap().threshold.is_some()),
                "{chart:?}"
            );
        }
    }

    #[test]
    fn a_label_stays_one_string() {
        let value = queries("PiHot", "a\"} or up{b=\"\\@${celsius}\n", "")
            .unwrap()
            .value;
        assert_eq!(
            value,
            r#"max(rpi_temperature_celsius{instance="a\"} or up{b=\"\\@${celsius}\n",sensor=~"soc|soc_kernel"})"#
        );
    }
}
