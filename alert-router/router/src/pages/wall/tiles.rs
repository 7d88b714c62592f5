//! The tiles of the wall page, and the queries that fill them.
//!
//! A tile has the colour of the alerts about it; a pending one counts as a warning. It is green only if alert rules are loaded, all its
//! numbers are there, and none of them is bad news.

use std::collections::BTreeMap;

use gjallarhorn_engine::{Labels, Timestamp};
use serde::Deserialize;

use super::judge::{self, judge};

/// What a tile is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A ZFS pool.
    Pool,
    /// A MicroK8s cluster.
    Cluster,
    /// A backup.
    Backup,
    /// A host with an exporter.
    Host,
    /// An alert that is about none of these.
    Alert,
}

/// A number on a tile.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fact {
    /// How many more disks of a pool or nodes of a cluster can fail; -1 if it has already failed.
    Tolerated,
    /// The used part of a pool, 0 to 1.
    Used,
    /// Seconds until the next backup is due.
    DueIn,
    /// 1 if the exporter of a host does not answer.
    Down,
    /// The temperature of a Raspberry Pi.
    Celsius,
    /// More than 0 if the supply voltage of a Raspberry Pi was too low within ten minutes.
    WeakPower,
    /// 1 if the state of a pool is not ONLINE.
    NotOnline,
}

/// The state of a tile or of the whole page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// No alert is about it.
    Ok,
    /// A number is missing, or the data of an alert.
    Unknown,
    /// A warning, or an alert that is pending.
    Warning,
    /// A critical alert.
    Critical,
}

/// A tile.
#[derive(Clone, Debug, PartialEq)]
pub struct Tile {
    /// What it is about.
    pub kind: Kind,
    /// The name of the pool, cluster, backup or host.
    pub name: String,
    /// The host of a pool or backup, otherwise empty.
    pub host: String,
    /// Its numbers; `NaN` is one that Prometheus had within twelve hours and does not have now.
    pub facts: BTreeMap<Fact, f64>,
    /// Its state.
    pub state: State,
    /// When a fault was last seen that has no data now.
    pub no_data_since: Option<Timestamp>,
}

/// A query with one series for each tile.
struct Query {
    kind: Kind,
    fact: Fact,
    /// The numbers.
    now: &'static str,
    /// The series of which one per tile must exist.
    known: &'static str,
}

/// For how many seconds a number is missed after it has disappeared: long enough that somebody sees in the morning what happened at night.
pub(super) const KNOWN_FOR: u32 = 12 * 3600;

const QUERIES: [Query; 8] = [
    Query {
        kind: Kind::Pool,
        fact: Fact::Tolerated,
        now: "min by (instance, pool) (zfs_pool_redundancy_remaining)",
        known: "zfs_pool_redundancy_remaining",
    },
    Query {
        kind: Kind::Pool,
        fact: Fact::Used,
        now: "max by (instance, pool) (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes)",
        known: "zfs_pool_available_bytes",
    },
    Query {
        kind: Kind::Cluster,
        fact: Fact::Tolerated,
        now: "max by (cluster) (quorum_failures_tolerable) - (max by (cluster) (quorum_margin) < bool 0)",
        known: "quorum_failures_tolerable",
    },
    Query {
        kind: Kind::Backup,
        fact: Fact::DueIn,
        now: "min by (instance, target) (backup_deadline_timestamp_seconds \
              unless on (job, instance, target, item) backup_paused == 1) - time()",
        known: "backup_deadline_timestamp_seconds",
    },
    Query {
        kind: Kind::Host,
        fact: Fact::Down,
        now: "max by (instance) (up{job=~\".*gjallarhorn.*\"} == bool 0)",
        known: "up{job=~\".*gjallarhorn-exporter.*\"}",
    },
    Query {
        kind: Kind::Host,
        fact: Fact::Celsius,
        now: "max by (instance) (rpi_temperature_celsius{sensor=~\"soc|soc_kernel\"})",
        known: "rpi_temperature_celsius",
    },
    Query {
        kind: Kind::Host,
        fact: Fact::WeakPower,
        now: "max by (instance) (rpi_throttle_active{condition=\"under_voltage\"} \
              + on (job, instance) increase(rpi_throttle_events_total{condition=\"under_voltage\"}[10m]))",
        known: "rpi_throttle_active{condition=\"under_voltage\"}",
    },
    // The state is there without `/dev/zfs`, and a pool is expected for longer than its numbers are missed.
    Query {
        kind: Kind::Pool,
        fact: Fact::NotOnline,
        now: "max by (instance, pool) (zfs_pool_state{state=\"online\"} == bool 0)",
        known: "zfs_pool_expected",
    },
];

impl Kind {
    /// The labels that identify a tile.
    const fn labels(self) -> &'static str {
        match self {
            Kind::Pool => "instance, pool",
            Kind::Cluster => "cluster",
            Kind::Backup => "instance, target",
            Kind::Host => "instance",
            Kind::Alert => "alertname",
        }
    }

    /// What is no longer missed, although it was there.
    const fn forgotten(self) -> &'static str {
        match self {
            Kind::Pool => " unless on (instance, pool) zfs_pool_removed_timestamp_seconds",
            Kind::Backup => " unless on (instance, target) backup_paused == 1",
            Kind::Cluster | Kind::Host | Kind::Alert => "",
        }
    }

    /// The name and the host of the tile that a series belongs to.
    pub(super) fn place(self, labels: &Labels) -> Option<(String, String)> {
        let label = |name| labels.get(name).filter(|value| !value.is_empty()).cloned();
        let host = || label("instance").map(|instance| without_port(&instance).to_owned());
        match self {
            Kind::Pool => Some((label("pool")?, host()?)),
            Kind::Cluster => Some((label("cluster")?, String::new())),
            Kind::Backup => Some((label("target")?, host()?)),
            Kind::Host => Some((host()?, String::new())),
            Kind::Alert => Some((label("alertname")?, host().unwrap_or_default())),
        }
    }
}

impl Query {
    fn text(&self) -> String {
        let Query { kind, now, known, .. } = self;
        let (labels, forgotten) = (kind.labels(), kind.forgotten());
        format!("{now} or on ({labels}) NaN * group by ({labels}) (last_over_time({known}[{KNOWN_FOR}s]){forgotten})")
    }
}

fn without_port(instance: &str) -> &str {
    match instance.rsplit_once(':') {
        Some((host, port)) if port.bytes().all(|byte| byte.is_ascii_digit()) => host,
        _ => instance,
    }
}

/// A series in the response to an instant query.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct Series {
    /// Its labels.
    pub metric: Labels,
    /// The time and the value.
    pub value: (f64, String),
}

/// All queries, the alerts last.
#[must_use]
pub fn queries() -> Vec<String> {
    QUERIES.iter().map(Query::text).chain([judge::QUERY.to_owned()]).collect()
}

/// Makes the tiles from the responses to [`queries`], the worst first. Also returns whether the alert rules are
/// loaded; without them no tile is green.
#[must_use]
pub fn tiles(responses: &[Vec<Series>]) -> (Vec<Tile>, bool) {
    let mut tiles = BTreeMap::new();
    for (query, series) in QUERIES.iter().zip(responses) {
        series.iter().for_each(|one| add(&mut tiles, query, one));
    }
    let alerts = responses.get(QUERIES.len()).map_or(&[][..], Vec::as_slice);
    // The Watchdog of kube-prometheus-stack has the severity `none`, and says nothing about our rules.
    let has = |alert: &Series, label: &str, value: &str| alert.metric.get(label).is_some_and(|found| found == value);
    let has_rules = alerts.iter().any(|alert| has(alert, "alertname", "Watchdog") && has(alert, "severity", "info"));
    for tile in tiles.values_mut() {
        let best = if has_rules { State::Ok } else { State::Unknown };
        tile.state = tile.facts.iter().map(|(fact, value)| fact.state(*value)).fold(best, State::max);
    }
    judge(&mut tiles, alerts);
    let mut tiles: Vec<Tile> = tiles.into_values().collect();
    tiles.sort_by_key(|tile| std::cmp::Reverse(tile.state));
    (tiles, has_rules)
}

/// The tiles by kind, name and host.
pub(super) type Places = BTreeMap<(Kind, (String, String)), Tile>;

fn add(tiles: &mut Places, query: &Query, series: &Series) {
    let (Some(place), Ok(value)) = (query.kind.place(&series.metric), series.value.1.parse::<f64>()) else { return };
    let key = (query.kind, place);
    let tile = tiles.entry(key.clone()).or_insert_with(|| Tile::empty(key));
    let value = if value.is_finite() { value } else { f64::NAN };
    // Two ports of one host are one tile, with the worse number.
    let worse = if matches!(query.fact, Fact::Tolerated | Fact::DueIn) { f64::min } else { f64::max };
    tile.facts.entry(query.fact).and_modify(|old| *old = worse(*old, value)).or_insert(value);
}

impl Fact {
    /// The best state that a tile with this number can have, even if the rule for it is not loaded.
    fn state(self, value: f64) -> State {
        match self {
            _ if value.is_nan() => State::Unknown,
            Fact::Down if value > 0.0 => State::Unknown,
            Fact::Tolerated | Fact::DueIn if value < 0.0 => State::Warning,
            Fact::NotOnline | Fact::WeakPower if value > 0.0 => State::Warning,
            _ => State::Ok,
        }
    }
}

impl Tile {
    pub(super) fn empty((kind, (name, host)): (Kind, (String, String))) -> Tile {
        Tile { kind, name, host, facts: BTreeMap::new(), state: State::Unknown, no_data_since: None }
    }

    /// Whether it is a host whose exporter does not answer.
    #[must_use]
    pub fn is_down(&self) -> bool {
        self.facts.get(&Fact::Down).is_some_and(|down| *down > 0.0)
    }

    /// The host that it is, or is on; `None` for a cluster.
    #[must_use]
    pub fn machine(&self) -> Option<&str> {
        match self.kind {
            Kind::Host => Some(&self.name),
            Kind::Pool | Kind::Backup => Some(&self.host),
            Kind::Cluster | Kind::Alert => None,
        }
    }

    /// The same tile when its numbers are not known.
    #[must_use]
    pub fn unknown(&self) -> Tile {
        let facts = self.facts.keys().map(|fact| (*fact, f64::NAN)).collect();
        Tile { facts, state: State::Unknown, no_data_since: None, ..self.clone() }
    }
}
