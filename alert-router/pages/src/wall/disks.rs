//! The physical disks: their names, places, numbers and verdicts.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::prometheus::Series;
use gjallarhorn_daemon::names::without_port;
use gjallarhorn_engine::Labels;

use super::named::{self, Named};
use super::tile::{Kind, Tile, label};
use super::words;
use crate::verdicts::judged::Queried as _;
use crate::verdicts::{self, judged::Judged};

/// The numbers of a disk.
const NUMBERS: [(&str, &str); 4] = [
    // Not the sum: pending and uncorrectable sectors are mostly the same ones.
    (
        "sectors",
        "max by (job, instance, serial) (smart_disk_errors{kind=~\"reallocated|pending|uncorrectable|media\"})",
    ),
    ("celsius", "smart_disk_temperature_celsius"),
    ("wear", "smart_disk_wear_ratio"),
    ("age", "smart_disk_power_on_seconds"),
];

/// A spare in use has a second place in its vdev.
fn places(classes: &str) -> String {
    let on = "on (instance, pool, vdev)";
    let disks = named::latest("zfs_disk_info", "zfs_disk_info");
    format!(
        "{disks} and {on} \
         (zfs_vdev_info{{disk!=\"\",class{classes}}} unless {on} zfs_vdev_aux{{reason=\"spared\"}})"
    )
}

/// The queries with their names.
pub(super) fn queries() -> impl Iterator<Item = (String, String)> {
    let (in_use, spare) = (places("!=\"spare\""), places("=\"spare\""));
    let smart = "smart_disk_info or on (instance, serial) smart_disk_gone_timestamp_seconds";
    let taken = "zfs_disk_info and on (instance, pool, vdev) zfs_vdev_aux{reason=\"spared\"}";
    // For as long as its pools stay.
    let away = "(last_over_time(zfs_disk_info[12h]) or last_over_time(smart_disk_info[12h])) \
        unless on (job, instance) up == 1";
    let lists = [
        ("away", away.into()),
        ("taken", taken.into()),
        ("in use", in_use),
        ("spare", spare),
        ("smart", smart.into()),
    ];
    let numbers = NUMBERS.map(|(name, query)| (name, named::fresh(query)));
    let all = lists.into_iter().chain(numbers);
    all.map(|(name, query)| (name.to_owned(), query))
}

#[derive(Clone, Debug)]
pub(crate) struct Disk {
    pub(crate) host: String,
    serial: String,
    /// What the messages call it: `bay 5, serial …F6RW`.
    pub(crate) name: String,
    pub(super) bay: String,
    pub(super) model: String,
    /// The pool and vdev of each of its partitions.
    places: Vec<(String, String)>,
    /// It waits as a spare.
    pub(super) is_spare: bool,
    /// It is a spare that stands in for another disk.
    pub(super) is_taken: bool,
    pub(crate) verdict: Judged,
    /// By their names in [`NUMBERS`].
    numbers: BTreeMap<&'static str, f64>,
}

/// In the order of their bays.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disks(pub(crate) Vec<Disk>);

impl Disks {
    /// The disks that have a verdict. Those of a host that does not answer are not known.
    pub(super) fn of(answer: &Named) -> Disks {
        let mut verdicts = BTreeMap::new();
        for (series, judged) in verdicts::Kind::Disk.all(answer) {
            let worst = verdicts.entry(key(series)).or_insert(judged);
            *worst = judged.max(*worst);
        }

        let mut disks = BTreeMap::new();
        for name in ["in use", "spare", "taken", "away", "smart"] {
            let is_away = name == "away";
            let smart = answer.all(if is_away { name } else { "smart" });
            for series in answer.all(name) {
                let serial = serial(series, smart);
                // As in the verdict, a disk without a serial number is known by its name.
                let identity = if serial.is_empty() {
                    series.label("name")
                } else {
                    serial
                };
                let key = (key(series).0, identity);
                if let Some(verdict) = verdicts.get(&key).or(is_away.then_some(&Judged::NO_DATA)) {
                    let new = || Disk::new(series, serial, *verdict);
                    disks.entry(key).or_insert_with(new).add(series);
                }
            }
        }

        for (name, _) in NUMBERS {
            for series in answer.all(name) {
                if let Some(disk) = disks.get_mut(&key(series)) {
                    disk.numbers
                        .extend(named::value(series).map(|value| (name, value)));
                }
            }
        }

        let mut disks: Vec<Disk> = disks.into_values().collect();
        disks.sort_by_key(|disk| (disk.is_spare, disk.bay.parse().unwrap_or(u32::MAX)));
        Disks(disks)
    }

    /// The same disks when nothing is known about them.
    pub(super) fn unknown(&self) -> Disks {
        let unknown = |disk: &Disk| Disk {
            is_spare: false,
            is_taken: false,
            verdict: Judged::NO_DATA,
            numbers: BTreeMap::new(),
            ..disk.clone()
        };
        Disks(self.0.iter().map(unknown).collect())
    }

    /// The disks of a tile: those of a pool, or those of a host that are in no pool.
    pub(super) fn of_tile<'a>(&'a self, tile: &'a Tile) -> impl Iterator<Item = &'a Disk> {
        self.of_machine(tile).filter(|disk| match tile.kind {
            Kind::Pool => disk.pools().any(|pool| pool == tile.name),
            Kind::Host => disk.places.is_empty(),
            _ => false,
        })
    }

    /// All disks of the host of a tile.
    pub(super) fn of_machine<'a>(&'a self, tile: &'a Tile) -> impl Iterator<Item = &'a Disk> {
        let is_there = |disk: &&Disk| tile.machine() == Some(&disk.host);
        self.0.iter().filter(is_there)
    }

    /// The disks that the pool of an alert has lost.
    pub(super) fn lost<'a>(&'a self, alert: &'a Labels) -> impl Iterator<Item = &'a Disk> {
        self.0.iter().filter(|disk| {
            let is_its = disk.pools().any(|pool| pool == label(alert, "pool"));
            is_its && disk.is_on_host(alert) && !disk.is_spare && disk.verdict.class == "lost"
        })
    }

    /// The disk that an alert is about.
    pub(super) fn named_by(&self, alert: &Labels) -> Option<&Disk> {
        self.0.iter().find(|disk| disk.is_named_by(alert))
    }
}

impl Disk {
    fn new(series: &Series, serial: &str, verdict: Judged) -> Disk {
        let names = ["name", "disk", "serial"].map(|name| series.label(name));
        let name = names.into_iter().find(|name| !name.is_empty());
        Disk {
            host: without_port(series.label("instance")).to_owned(),
            serial: serial.to_owned(),
            name: words::name(name.unwrap_or_default()),
            bay: words::name(series.label("bay")),
            model: words::name(series.label("model")),
            places: Vec::new(),
            is_spare: series.label("number") == "spare",
            is_taken: false,
            verdict,
            numbers: BTreeMap::new(),
        }
    }

    fn add(&mut self, series: &Series) {
        self.is_taken |= series.label("number") == "taken";
        let (pool, vdev) = (series.label("pool"), series.label("vdev"));
        if !pool.is_empty() {
            self.places.push((pool.to_owned(), vdev.to_owned()));
        }
    }

    fn is_on_host(&self, labels: &Labels) -> bool {
        without_port(label(labels, "instance")) == self.host
    }

    pub(crate) fn is_named_by(&self, labels: &Labels) -> bool {
        // Not by its place then: an alert about the old disk outlasts the replacement.
        let serial = label(labels, "serial");
        if !self.serial.is_empty() && !serial.is_empty() {
            // Another project's exporter may have another `instance`. Ours must match: a disk that
            // tells no serial number has its device there, as on other hosts.
            let is_foreign = !label(labels, "job").contains("gjallarhorn");
            return serial == self.serial && (is_foreign || self.is_on_host(labels));
        }
        let place = (label(labels, "pool"), label(labels, "vdev"));
        let is_it = |(pool, vdev): &(String, String)| place == (pool.as_str(), vdev.as_str());
        self.is_on_host(labels) && self.places.iter().any(is_it)
    }

    pub(super) fn pools(&self) -> impl Iterator<Item = &str> {
        self.places.iter().map(|(pool, _)| pool.as_str())
    }

    /// One of [`NUMBERS`].
    pub(super) fn number(&self, name: &str) -> Option<f64> {
        let number = self.numbers.get(name).copied();
        number.filter(|number| number.is_finite())
    }

    /// The fewest words by which a person finds it: `bay 5`, or `disk (serial …F6RW)`.
    pub(super) fn short_name(&self) -> String {
        if self.bay.is_empty() {
            format!("disk ({})", self.name)
        } else {
            format!("bay\u{a0}{}", self.bay)
        }
    }
}

/// The host and the serial number in a series.
fn key(series: &Series) -> (&str, &str) {
    (
        without_port(series.label("instance")),
        series.label("serial"),
    )
}

/// ZFS may know a USB disk only by the serial number of its enclosure.
fn serial<'a>(series: &'a Series, smart: &'a [Series]) -> &'a str {
    let is_same = |one: &&Series| {
        ["instance", "device"].map(|name| one.label(name) == series.label(name)) == [true; 2]
    };
    let mut smart = smart
        .iter()
        .filter(|one| one.label("__name__") != "zfs_disk_info");
    if series.label("slot").contains("-usb")
        && let Some(smart) = smart.find(is_same)
    {
        return smart.label("serial");
    }
    series.label("serial")
}
