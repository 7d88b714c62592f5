//! One tile of the wall page: what it is about, its verdict and its alerts.

use std::collections::BTreeMap;

use gjallarhorn_daemon::names::without_port;
use gjallarhorn_engine::{Labels, Timestamp};

use crate::verdicts::Verdict;
use crate::verdicts::judged::Judged;

/// What a tile is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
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

/// The state of a tile or of the whole page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum State {
    /// Seen healthy.
    Ok,
    /// Data is missing.
    Unknown,
    /// A warning, or a fault without an alert.
    Warning,
    /// A critical alert.
    Critical,
}

impl From<Verdict> for State {
    fn from(verdict: Verdict) -> State {
        match verdict {
            Verdict::Healthy => State::Ok,
            Verdict::Unknown => State::Unknown,
            Verdict::Warning => State::Warning,
            Verdict::Critical => State::Critical,
        }
    }
}

/// A tile.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Tile {
    /// What it is about.
    pub kind: Kind,
    /// The name of the pool, cluster, backup or host.
    pub name: String,
    /// The host of a pool, a backup or the coverage, otherwise empty.
    pub host: String,
    /// Its verdict, with the reason.
    pub judged: Judged,
    /// Its state.
    pub state: State,
    /// When a fault was last seen that has no data now.
    pub no_data_since: Option<Timestamp>,
    /// The alerts that make it yellow or red.
    pub alerts: Vec<Alert>,
}

/// An alert of Prometheus that colours a tile.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Alert {
    /// Its labels.
    pub labels: Labels,
    /// The state that it gives the tile.
    pub state: State,
    /// Whether it does not fire yet.
    pub is_pending: bool,
    /// When its fault was last seen, if it has no data now.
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

/// The value of a label. As in Prometheus, a missing one is empty.
pub(super) fn label<'a>(labels: &'a Labels, name: &str) -> &'a str {
    labels.get(name).map_or("", String::as_str)
}

/// The tiles by kind, name and host.
pub(super) type Places = BTreeMap<(Kind, (String, String)), Tile>;

impl Tile {
    pub(super) fn new((kind, (name, host)): (Kind, (String, String)), judged: Judged) -> Tile {
        Tile {
            kind,
            name,
            host,
            judged,
            state: judged.verdict.into(),
            no_data_since: None,
            alerts: Vec::new(),
        }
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
        let place = (self.name.clone(), self.host.clone());
        Tile::new((self.kind, place), Judged::NO_DATA)
    }
}
