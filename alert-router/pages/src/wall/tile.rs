//! One tile of the wall page: what it is about, its numbers and its state.

use std::collections::BTreeMap;

use gjallarhorn_daemon::names::without_port;
use gjallarhorn_engine::{Labels, Timestamp};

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
    /// The alerts that make it yellow or red.
    pub alerts: Vec<Alert>,
}

/// An alert of Prometheus that colours a tile.
#[derive(Clone, Debug, PartialEq)]
pub struct Alert {
    /// Its labels.
    pub labels: Labels,
    /// The state that it gives the tile.
    pub state: State,
    /// Whether it does not fire yet.
    pub is_pending: bool,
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

/// The value of a label. As in Prometheus, a missing one is empty.
pub(super) fn label<'a>(labels: &'a Labels, name: &str) -> &'a str {
    labels.get(name).map_or("", String::as_str)
}

/// The tiles by kind, name and host.
pub(super) type Places = BTreeMap<(Kind, (String, String)), Tile>;

impl Fact {
    /// The best state that a tile with this number can have, even if the rule for it is not loaded.
    pub(super) fn state(self, value: f64) -> State {
        match self {
            _ if value.is_nan() => State::Unknown,
            Fact::Down | Fact::MaybeCovered | Fact::NotListed if value > 0.0 => State::Unknown,
            Fact::Tolerated | Fact::DueIn if value < 0.0 => State::Warning,
            Fact::NotOnline | Fact::WeakPower if value > 0.0 => State::Warning,
            Fact::PartsMissing | Fact::NewestBad | Fact::NotCovered if value > 0.0 => {
                State::Warning
            }
            _ => State::Ok,
        }
    }
}

impl Tile {
    pub(super) fn empty((kind, (name, host)): (Kind, (String, String))) -> Tile {
        Tile {
            kind,
            name,
            host,
            facts: BTreeMap::new(),
            state: State::Unknown,
            no_data_since: None,
            alerts: Vec::new(),
        }
    }

    /// Whether it is a host whose exporter does not answer.
    #[must_use]
    pub(crate) fn is_down(&self) -> bool {
        self.facts.get(&Fact::Down).is_some_and(|down| *down >= 1.0)
    }

    /// The host that it is, or is on; `None` for a cluster.
    #[must_use]
    pub(crate) fn machine(&self) -> Option<&str> {
        match self.kind {
            Kind::Host => Some(&self.name),
            Kind::Pool | Kind::Backup | Kind::Coverage => Some(&self.host),
            Kind::Cluster | Kind::Alert => None,
        }
    }

    /// The same tile when its numbers are not known.
    #[must_use]
    pub(crate) fn unknown(&self) -> Tile {
        let facts = self.facts.keys().map(|fact| (*fact, f64::NAN)).collect();
        Tile {
            facts,
            state: State::Unknown,
            no_data_since: None,
            alerts: Vec::new(),
            ..self.clone()
        }
    }
}
