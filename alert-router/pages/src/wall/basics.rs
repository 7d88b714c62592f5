//! The temperature, CPU, memory, fullest disk, load and network traffic on the tile of a host.

use std::collections::BTreeMap;

use super::named::{self, Named, fresh};
use super::tile::{Kind, Tile};
use super::words::{self, percent, share};

/// The headings of [`Basics::cells`].
pub(super) const COLUMNS: [&str; 4] = ["°C", "CPU", "RAM", "Disk"];

/// The name of each number, and its query for the host role or else node_exporter.
const NUMBERS: [(&str, &str); 6] = [
    // The firmware of a Raspberry Pi is what the alerts go by.
    (
        "temperature",
        "rpi_temperature_celsius{sensor=~\"soc|soc_kernel\"} or on (instance) host_cpu_temperature_celsius",
    ),
    (
        "CPU",
        "sum by (job, instance) (rate(host_cpu_seconds_total{mode=~\"user|system\"}[10m])) \
         / sum by (job, instance) (rate(host_cpu_seconds_total[10m])) >= 0",
    ),
    (
        "disk",
        "1 - (host_filesystem_avail_bytes / host_filesystem_size_bytes \
         or on (instance) node_filesystem_avail_bytes{mountpoint=\"/\"} / node_filesystem_size_bytes)",
    ),
    (
        "RAM",
        "1 - (host_memory_usable_bytes / host_memory_size_bytes or on (instance) \
         (node_memory_MemAvailable_bytes + clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0) or node_memory_MemAvailable_bytes) \
         / node_memory_MemTotal_bytes)",
    ),
    ("load", "host_load or on (instance) node_load5"),
    (
        "network",
        "sum by (job, instance) (rate(host_network_received_bytes_total[10m]) + rate(host_network_sent_bytes_total[10m]))",
    ),
];

/// The queries with their names.
pub(super) fn queries() -> [(String, String); 6] {
    NUMBERS.map(|(name, query)| (name.to_owned(), fresh(query)))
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
    value: f64,
    /// The mount point of a disk.
    point: String,
}

impl Basics {
    pub(super) fn of(answer: &Named) -> Basics {
        let mut basics = Basics::default();
        for (name, _) in NUMBERS {
            for series in answer.all(name) {
                let value = named::value(series).filter(|value| value.is_finite());
                let Some(((host, _), value)) = Kind::Host.place(&series.metric).zip(value) else {
                    continue;
                };
                let point = series.label("mountpoint").to_owned();
                if name == "disk" {
                    let filesystems = basics.filesystems.entry(host.clone()).or_default();
                    filesystems.insert(point.clone(), value);
                }
                // A tile has the worst of all file systems, and of all ports of its host.
                let numbers = basics.numbers.entry(host).or_default();
                if numbers.get(name).is_none_or(|kept| value > kept.value) {
                    numbers.insert(name.to_owned(), Number { value, point });
                }
            }
        }
        basics
    }

    fn number(&self, tile: &Tile, name: &str) -> Option<&Number> {
        self.numbers.get(&tile.name)?.get(name)
    }

    pub(super) fn value(&self, tile: &Tile, name: &str) -> Option<f64> {
        self.number(tile, name).map(|one| one.value)
    }

    /// The mount points of a host, and how much of each is used.
    pub(super) fn filesystems(&self, tile: &Tile) -> impl Iterator<Item = (&str, f64)> {
        let all = self.filesystems.get(&tile.name).into_iter().flatten();
        all.map(|(point, used)| (point.as_str(), *used))
    }

    /// One for each of [`COLUMNS`]. It is empty if the host has no such number.
    pub(super) fn cells(&self, tile: &Tile) -> Vec<Cell> {
        let value = |name| self.value(tile, name);
        let mut cells = vec![Cell::default()];
        if let Some(celsius) = value("temperature") {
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
