//! The verdict on each pool, disk, backup, host, cluster, UPS and website. [`house`] has them all.

#![allow(dead_code, reason = "`status` does not use it yet")]

use serde::Serialize;

use crate::wall::prometheus::Prometheus;

/// How a thing is. The worst is the greatest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// Fresh data from a target that is up shows nothing wrong, and alerts can fire.
    Healthy,
    /// Data is missing.
    Unknown,
    /// Something is wrong, although no alert may fire yet.
    Warning,
    /// A critical alert fires, or a disk is lost or fails.
    Critical,
}

/// What is judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Kind {
    Pool,
    Disk,
    Backup,
    /// Whether the claims and datasets of a host have a copy.
    Coverage,
    Host,
    Cluster,
    Ups,
    /// A website or a port.
    Website,
    /// The gateway, the internet or DNS.
    Network,
}

/// One thing of the house.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Subject {
    pub kind: Kind,
    /// As the messages call it. It is a user's text: make it printable, and escape it.
    pub name: String,
    /// The host that it is or is on. A cluster, a UPS, a website and the network have none.
    pub host: Option<String>,
    pub verdict: Verdict,
    /// One of a few fixed words, as in Grafana: `DEGRADED`, `no data`, `has an alert`.
    pub reason: String,
    /// The names of the warnings and critical alerts about it, also of pending ones.
    pub alerts: Vec<String>,
    /// The used part of a pool, 0 to 1.
    pub used: Option<f64>,
    /// For a pool that has grown on each of the last four days. 365 means a year or more.
    pub full_in_days: Option<u16>,
}

/// A claim or dataset without a current copy on other disks.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Uncopied {
    pub name: String,
    /// The host whose exporter lists it.
    pub host: String,
    /// As in `backup_data_state`: `none`, `dropped`, `late`, or the uncertain `unknown` and `new`.
    pub state: String,
    /// Not every claim tells its size.
    pub bytes: Option<f64>,
}

/// All that is judged.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub(crate) struct House {
    /// The worst first, then by kind, name and host.
    pub subjects: Vec<Subject>,
    /// The largest first, at most 100 of each host.
    pub uncopied: Vec<Uncopied>,
    /// Why nothing is healthy, as a sentence: Prometheus does not answer, or alerts cannot fire.
    pub problem: Option<String>,
}

/// The house, from the answer that the wall shows too. Without a Prometheus it is empty.
pub(crate) async fn house(prometheus: Option<&Prometheus>) -> House {
    use crate::wall::tiles::{Kind as Tile, State};

    let Some(prometheus) = prometheus else {
        return House::default();
    };
    let numbers = prometheus.numbers().await;
    let mut subjects = Vec::new();
    for tile in &numbers.tiles {
        let kind = match tile.kind {
            Tile::Pool => Kind::Pool,
            Tile::Cluster => Kind::Cluster,
            Tile::Backup => Kind::Backup,
            Tile::Host => Kind::Host,
            Tile::Coverage => Kind::Coverage,
            Tile::Alert => continue,
        };
        let (verdict, reason) = match tile.state {
            State::Ok => (Verdict::Healthy, "ok"),
            State::Unknown => (Verdict::Unknown, "no data"),
            State::Warning => (Verdict::Warning, "has an alert"),
            State::Critical => (Verdict::Critical, "has an alert"),
        };
        subjects.push(Subject {
            kind,
            name: tile.name.clone(),
            host: tile.machine().map(str::to_owned),
            verdict,
            reason: reason.to_owned(),
            alerts: Vec::new(),
            used: None,
            full_in_days: None,
        });
    }
    House {
        subjects,
        uncopied: Vec::new(),
        problem: numbers.problem,
    }
}
