//! The physical disks, from what ZFS, SMART and the alerts say about them.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::prometheus::Series;
use gjallarhorn_daemon::names::without_port;
use gjallarhorn_engine::Labels;

use super::tile::{Alert, Kind, State, Tile, label};
use super::verdict::{FAULTS, NO_DATA, NO_SMART, OK, Verdict};
use super::{named, words};

/// The series that show health, and the numbers of a disk.
const NUMBERS: [(&str, &str); 7] = [
    ("smart", "smart_disk_info"),
    ("online", "zfs_vdev_state{state=\"online\"} == 1"),
    ("passed", "smart_disk_failing == 0"),
    // Not the sum: pending and uncorrectable sectors are mostly the same ones.
    (
        "sectors",
        "max by (instance, serial) (smart_disk_errors{kind=~\"reallocated|pending|uncorrectable|media\"})",
    ),
    ("celsius", "smart_disk_temperature_celsius"),
    ("wear", "smart_disk_wear_ratio"),
    ("age", "smart_disk_power_on_seconds"),
];

/// A spare in use has a second place in its vdev.
fn places(classes: &str) -> String {
    let on = "on (instance, pool, vdev)";
    format!(
        "zfs_disk_info and {on} \
         (zfs_vdev_info{{disk!=\"\",class{classes}}} unless {on} zfs_vdev_aux{{reason=\"spared\"}})"
    )
}

pub(super) fn query() -> String {
    let (in_use, spare) = (places("!=\"spare\""), places("=\"spare\""));
    let verdicts = FAULTS.iter().chain([&NO_SMART, &NO_DATA]);
    let verdicts = verdicts.filter_map(|verdict| Some((verdict.word, verdict.query?)));
    let places = [("in use", in_use.as_str()), ("spare", spare.as_str())];
    named::query(places.into_iter().chain(NUMBERS).chain(verdicts))
}

#[derive(Clone, Debug)]
pub(super) struct Disk {
    host: String,
    serial: String,
    /// What the messages call it: `bay 5, serial …F6RW`.
    pub(super) name: String,
    pub(super) bay: String,
    pub(super) model: String,
    /// The pool and vdev of each of its partitions.
    places: Vec<(String, String)>,
    pub(super) is_spare: bool,
    pub(super) verdict: Verdict,
    /// The series about it, by their names in [`query`].
    numbers: BTreeMap<String, f64>,
}

/// In the order of their bays.
#[derive(Clone, Debug, Default)]
pub(super) struct Disks(Vec<Disk>);

impl Disks {
    /// From the response to [`query`]. No disk is healthy while no alert can fire.
    pub(super) fn of(response: &[Series], alerts: &[Alert], has_rules: bool) -> Disks {
        let mut disks = BTreeMap::new();
        for name in ["in use", "spare", "smart"] {
            for series in named::all(response, name) {
                let new = Disk::new(series, response);
                let key = (new.host.clone(), new.identity(series));
                let disk = disks.entry(key).or_insert(new);
                disk.add(series);
            }
        }
        let mut disks: Vec<Disk> = disks.into_values().collect();
        for disk in &mut disks {
            disk.read(response);
            disk.verdict = disk.judge(alerts, has_rules);
        }
        disks.sort_by_key(|disk| (disk.is_spare, disk.bay.parse().unwrap_or(u32::MAX)));
        Disks(disks)
    }

    /// The disks that colour a tile: those of a pool, or those of a host that are in no pool.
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
    fn new(series: &Series, response: &[Series]) -> Disk {
        let names = ["name", "disk", "serial"].map(|name| series.label(name));
        let name = names.into_iter().find(|name| !name.is_empty());
        Disk {
            host: without_port(series.label("instance")).to_owned(),
            serial: serial(series, response).to_owned(),
            name: words::name(name.unwrap_or_default()),
            bay: words::name(series.label("bay")),
            model: words::name(series.label("model")),
            places: Vec::new(),
            is_spare: series.label("number") == "spare",
            verdict: NO_DATA,
            numbers: BTreeMap::new(),
        }
    }

    /// What is equal for the partitions of one disk.
    fn identity(&self, series: &Series) -> String {
        match (self.serial.as_str(), series.label("name")) {
            ("", "") => format!("{}/{}", series.label("pool"), series.label("vdev")),
            ("", name) => name.to_owned(),
            (serial, _) => serial.to_owned(),
        }
    }

    fn add(&mut self, series: &Series) {
        let (pool, vdev) = (series.label("pool"), series.label("vdev"));
        if !pool.is_empty() {
            self.places.push((pool.to_owned(), vdev.to_owned()));
        }
    }

    fn read(&mut self, response: &[Series]) {
        for series in response {
            if self.is_on_host(&series.metric) && self.is_named_by(&series.metric) {
                let value = named::value(series).unwrap_or(f64::NAN);
                self.numbers.insert(series.label("number").into(), value);
            }
        }
    }

    fn is_on_host(&self, labels: &Labels) -> bool {
        without_port(label(labels, "instance")) == self.host
    }

    fn is_named_by(&self, labels: &Labels) -> bool {
        // Not by its place then: an alert about the old disk outlasts the replacement.
        let serial = label(labels, "serial");
        if !self.serial.is_empty() && !serial.is_empty() {
            // Another project's exporter may have another `instance`. Ours must match: a disk that
            // tells no serial number has its device there, as on other hosts.
            let is_foreign = label(labels, "alertname").starts_with("Disk");
            return serial == self.serial && (is_foreign || self.is_on_host(labels));
        }
        let place = (label(labels, "pool"), label(labels, "vdev"));
        let is_it = |(pool, vdev): &(String, String)| place == (pool.as_str(), vdev.as_str());
        self.is_on_host(labels) && self.places.iter().any(is_it)
    }

    fn judge(&self, alerts: &[Alert], has_rules: bool) -> Verdict {
        let about_it = alerts.iter().filter(|one| self.is_named_by(&one.labels));
        let (unknown, seen): (Vec<&Alert>, Vec<&Alert>) =
            about_it.partition(|alert| alert.state == State::Unknown);
        let has = |name: &str| self.numbers.contains_key(name);
        let holds = |verdict: &Verdict| {
            let says_it = |one: &&Alert| verdict.alerts.contains(&label(&one.labels, "alertname"));
            has(verdict.word) || seen.iter().any(says_it)
        };
        if let Some(fault) = FAULTS.into_iter().find(holds) {
            return fault;
        }
        let is_in_pool = !self.places.is_empty();
        if !is_in_pool && holds(&NO_SMART) {
            return NO_SMART;
        }
        let is_healthy = has(if is_in_pool { "online" } else { "passed" });
        if !has_rules || !is_healthy || !unknown.is_empty() || holds(&NO_DATA) {
            NO_DATA
        } else if has("passed") {
            OK
        } else {
            NO_SMART
        }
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

/// ZFS may know a USB disk only by the serial number of its enclosure.
fn serial<'a>(series: &'a Series, response: &'a [Series]) -> &'a str {
    let is_same = |one: &&Series| {
        ["instance", "device"].map(|name| one.label(name) == series.label(name)) == [true; 2]
    };
    if series.label("slot").contains("-usb")
        && let Some(smart) = named::all(response, "smart").find(is_same)
    {
        return smart.label("serial");
    }
    series.label("serial")
}
