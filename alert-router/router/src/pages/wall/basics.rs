//! The fullest disk, memory, load and network traffic on the tile of a host. Alerts give the tile
//! its colour.

use std::collections::BTreeMap;

use super::numbers::KNOWN_FOR;
use super::tile::{Kind, Tile};
use crate::api::prometheus::Series;

/// The name of each number, its query for the host role or else node_exporter, and the series that
/// an alert misses when it is gone.
const NUMBERS: [(&str, &str, Option<&str>); 4] = [
    (
        "disk",
        "1 - (host_filesystem_avail_bytes / host_filesystem_size_bytes \
         or on (instance) node_filesystem_avail_bytes{mountpoint=\"/\"} / node_filesystem_size_bytes)",
        Some("host_filesystem_avail_bytes{mountpoint=\"/\"}"),
    ),
    (
        "RAM",
        "1 - (host_memory_usable_bytes / host_memory_size_bytes or on (instance) \
         (node_memory_MemAvailable_bytes + clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0) or node_memory_MemAvailable_bytes) \
         / node_memory_MemTotal_bytes)",
        Some("host_memory_usable_bytes"),
    ),
    ("load", "host_load or on (instance) node_load5", None),
    (
        "network",
        "sum by (job, instance) (rate(host_network_received_bytes_total[10m]) + rate(host_network_sent_bytes_total[10m]))",
        None,
    ),
];

/// One series for each host, number and file system, with its name in the label `number`.
pub(super) fn query() -> String {
    let part = |(name, now, known): (&str, &str, Option<&str>)| {
        let missed = known.map(|known| {
            format!(" or on (instance) NaN * group by (instance) (last_over_time({known}[{KNOWN_FOR}s]))")
        });
        format!(
            "label_replace(max by (instance, mountpoint) ({now}){}, \"number\", \"{name}\", \"\", \"\")",
            missed.unwrap_or_default()
        )
    };
    NUMBERS.map(part).join(" or ")
}

/// The numbers by host and name.
#[derive(Clone, Debug, Default)]
pub(super) struct Basics(BTreeMap<String, BTreeMap<String, Number>>);

#[derive(Clone, Debug)]
struct Number {
    /// `NaN` if Prometheus had it, and does not have it now.
    value: f64,
    /// Its name, or the mount point of a disk other than that of the system.
    title: String,
}

impl Basics {
    /// From the response to [`query`].
    pub(super) fn of(response: &[Series]) -> Basics {
        let mut basics = Basics::default();
        for Series {
            metric,
            value: (_, value),
        } in response
        {
            if let (Some((host, _)), Some(name), Ok(value)) = (
                Kind::Host.place(metric),
                metric.get("number"),
                value.parse(),
            ) {
                let title = match metric.get("mountpoint") {
                    Some(point) if point != "/" => point.clone(),
                    _ => name.clone(),
                };
                let numbers = basics.0.entry(host).or_default();
                // A tile has the worst of all file systems, and of all ports of its host.
                let is_worse = |kept: &Number| kept.value.is_nan() || value > kept.value;
                if numbers.get(name).is_none_or(is_worse) {
                    numbers.insert(name.clone(), Number { value, title });
                }
            }
        }
        basics
    }

    fn numbers(&self, tile: &Tile) -> Option<&BTreeMap<String, Number>> {
        self.0
            .get(&tile.name)
            .filter(|_| tile.kind == Kind::Host && !tile.is_down())
    }

    pub(super) fn lacks_a_number(&self, tile: &Tile) -> bool {
        self.numbers(tile)
            .is_some_and(|numbers| numbers.values().any(|one| !one.value.is_finite()))
    }

    pub(super) fn words(&self, tile: &Tile) -> Vec<String> {
        let Some(numbers) = self.numbers(tile) else {
            return Vec::new();
        };
        let words = |name: &str, Number { value, title }: &Number| match name {
            _ if !value.is_finite() => format!("{name} unknown"),
            "load" => format!("load {value:.1}"),
            "network" => format!("net {:.0}\u{a0}MB/s", value / 1e6),
            _ => format!("{title} {:.0}\u{a0}%", value * 100.0),
        };
        NUMBERS
            .iter()
            .filter_map(|(name, ..)| Some(words(name, numbers.get(*name)?)))
            .collect()
    }
}
