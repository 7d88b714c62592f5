//! The tiles of the wall page.
//!
//! A tile has the colour of the alerts about it; a pending one counts as a warning. It is green only if alert rules are loaded, all its
//! numbers are there, and none of them is bad news.

use std::collections::BTreeMap;

use gjallarhorn_engine::{Labels, Timestamp};
use serde::Deserialize;

use super::judge::{self, judge};
use super::numbers::{QUERIES, Query};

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
    /// The claims and datasets that an exporter knows, and whether they have a backup.
    Coverage,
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
    /// The volumes and folders that earlier backups had, and the newest good ones lack.
    PartsMissing,
    /// More than 0 if the newest backup of something is no good one.
    NewestBad,
    /// The claims and datasets without a current copy.
    NotCovered,
    /// Those of which that is not known, or that are too new to have one.
    MaybeCovered,
    /// Those with a current copy.
    Covered,
    /// More than 0 if the list of claims or datasets cannot be read.
    NotListed,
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
    /// The host of a pool, a backup or the coverage, otherwise empty.
    pub host: String,
    /// Its numbers; `NaN` is one that Prometheus had within twelve hours and does not have now.
    pub facts: BTreeMap<Fact, f64>,
    /// Its state.
    pub state: State,
    /// When a fault was last seen that has no data now.
    pub no_data_since: Option<Timestamp>,
}

impl Kind {
    /// The name and the host of the tile that a series belongs to.
    pub(super) fn place(self, labels: &Labels) -> Option<(String, String)> {
        let label = |name| labels.get(name).filter(|value| !value.is_empty()).cloned();
        let host = || label("instance").map(|instance| without_port(&instance).to_owned());
        match self {
            Kind::Pool => Some((label("pool")?, host()?)),
            Kind::Cluster => Some((label("cluster")?, String::new())),
            Kind::Backup => Some((label("target")?, host()?)),
            Kind::Coverage => Some(("coverage".to_owned(), host()?)),
            Kind::Host => Some((host()?, String::new())),
            Kind::Alert => Some((label("alertname")?, host().unwrap_or_default())),
        }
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
            Fact::Down | Fact::MaybeCovered | Fact::NotListed if value > 0.0 => State::Unknown,
            Fact::Tolerated | Fact::DueIn if value < 0.0 => State::Warning,
            Fact::NotOnline | Fact::WeakPower if value > 0.0 => State::Warning,
            Fact::PartsMissing | Fact::NewestBad | Fact::NotCovered if value > 0.0 => State::Warning,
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
            Kind::Pool | Kind::Backup | Kind::Coverage => Some(&self.host),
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
