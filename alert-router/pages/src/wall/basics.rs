//! The temperature, CPU, memory, fullest disk, load and network traffic on the tile of a host.
//! Alerts give the tile its colour.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::prometheus::Series;

use super::numbers::KNOWN_FOR;
use super::tile::{Fact, Kind, Tile};
use super::words::{self, percent, share};

/// The headings of [`Basics::cells`].
pub(super) const COLUMNS: [&str; 4] = ["°C", "CPU", "RAM", "Disk"];

/// The name of each number, its query for the host role or else node_exporter, and the series that
/// an alert misses when it is gone.
const NUMBERS: [(&str, &str, Option<&str>); 7] = [
    ("temperature", "host_cpu_temperature_celsius", None),
    (
        "CPU",
        "sum by (job, instance) (rate(host_cpu_seconds_total{mode=~\"user|system\"}[10m])) \
         / sum by (job, instance) (rate(host_cpu_seconds_total[10m])) >= 0",
        None,
    ),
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
    // This has a value only while the timer has stopped. Disks outside a pool are then not listed.
    (
        "SMART",
        "NaN * (gjallarhorn_source_up{role=\"smart\",source=\"timer\"} == 0) \
         and on (job, instance, role) gjallarhorn_role_expected == 1",
        None,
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

#[derive(Clone, Debug, Default)]
pub(super) struct Basics {
    /// By host and name.
    numbers: BTreeMap<String, BTreeMap<String, Number>>,
    /// The used part, by host and mount point.
    filesystems: BTreeMap<String, BTreeMap<String, f64>>,
}

/// One number of a host on its tile.
#[derive(Clone, Debug, Default)]
pub(super) struct Cell {
    pub(super) text: String,
    pub(super) bar: Option<u8>,
}

#[derive(Clone, Debug)]
struct Number {
    /// `NaN` if Prometheus had it, and does not have it now.
    value: f64,
    /// The mount point of a disk.
    point: String,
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
                value.parse::<f64>(),
            ) {
                let point = metric.get("mountpoint").cloned().unwrap_or_default();
                if name == "disk" && value.is_finite() {
                    let filesystems = basics.filesystems.entry(host.clone()).or_default();
                    filesystems.insert(point.clone(), value);
                }
                let numbers = basics.numbers.entry(host).or_default();
                // A tile has the worst of all file systems, and of all ports of its host.
                let is_worse = |kept: &Number| kept.value.is_nan() || value > kept.value;
                if numbers.get(name).is_none_or(is_worse) {
                    numbers.insert(name.clone(), Number { value, point });
                }
            }
        }
        basics
    }

    fn numbers(&self, tile: &Tile) -> Option<&BTreeMap<String, Number>> {
        self.numbers
            .get(&tile.name)
            .filter(|_| tile.kind == Kind::Host && !tile.is_down())
    }

    fn number(&self, tile: &Tile, name: &str) -> Option<&Number> {
        let number = self.numbers(tile)?.get(name);
        number.filter(|one| one.value.is_finite())
    }

    pub(super) fn value(&self, tile: &Tile, name: &str) -> Option<f64> {
        self.number(tile, name).map(|one| one.value)
    }

    /// The mount points of a host, and how much of each is used.
    pub(super) fn filesystems(&self, tile: &Tile) -> impl Iterator<Item = (&str, f64)> {
        let all = self.filesystems.get(&tile.name).into_iter().flatten();
        all.map(|(point, used)| (point.as_str(), *used))
    }

    /// `disk unknown`, for each number that is missed.
    pub(super) fn unknown(&self, tile: &Tile) -> Vec<String> {
        let numbers = self.numbers(tile).into_iter().flatten();
        let missed = numbers.filter(|(_, one)| !one.value.is_finite());
        missed.map(|(name, _)| format!("{name} unknown")).collect()
    }

    /// One for each of [`COLUMNS`]. It is empty if the host has no such number.
    pub(super) fn cells(&self, tile: &Tile) -> Vec<Cell> {
        let value = |name| self.value(tile, name);
        // The firmware of a Raspberry Pi is what the alerts go by.
        let of_pi = tile.facts.get(&Fact::Celsius).copied();
        let celsius = of_pi.or(value("temperature"));
        let mut cells = vec![Cell::default()];
        if let Some(celsius) = celsius.filter(|celsius| celsius.is_finite()) {
            cells[0].text = format!("{celsius:.0}");
        }
        for name in ["CPU", "RAM", "disk"] {
            cells.push(Cell {
                text: value(name).map(share).unwrap_or_default(),
                bar: value(name).map(percent),
            });
        }
        cells
    }

    /// What a large screen has room for.
    pub(super) fn extras(&self, tile: &Tile) -> Vec<String> {
        let mut extras = Vec::new();
        if let Some(load) = self.number(tile, "load") {
            extras.push(format!("load {:.1}", load.value));
        }
        if let Some(network) = self.number(tile, "network") {
            extras.push(format!("network {:.0}\u{a0}MB/s", network.value / 1e6));
        }
        if let Some(Number { point, .. }) = self.number(tile, "disk")
            && point.len() > 1
        {
            extras.push(format!("fullest disk {}", words::name(point)));
        }
        extras
    }
}
