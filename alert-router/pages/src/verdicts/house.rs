//! All verdicts of the house in one list, made of what the wall shows.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use gjallarhorn_daemon::api::prometheus::Series;
use serde::Serialize;

use super::judged::Judged;
use super::{Kind, Verdict};
use crate::wall::figures::Figure;
use crate::wall::prometheus::Prometheus;
use crate::wall::tiles::{self, Alert, Details, JUDGED, State, Tile};
use crate::wall::{named, supply};

/// One thing of the house.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Subject {
    pub kind: Kind,
    /// As the messages call it. It is a user's text: make it printable, and escape it.
    pub name: String,
    /// The host that it is or is on. A cluster, a UPS, a website and the network have none.
    pub host: Option<String>,
    pub verdict: Verdict,
    /// Such as `DEGRADED`, or else the words of its alert, which may have a user's text.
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
    /// The largest first, at most 100 of each host. `None` if none is seen, but not all is known.
    pub uncopied: Option<Vec<Uncopied>>,
    /// Why nothing is healthy, as a sentence: Prometheus does not answer, or alerts cannot fire.
    pub problem: Option<String>,
}

/// The house, from the answer that the wall shows too. Without a Prometheus it is empty.
pub(crate) async fn house(prometheus: Option<&Prometheus>) -> House {
    let Some(prometheus) = prometheus else {
        return House::default();
    };
    let (numbers, details) = prometheus.everything().await;
    House::of(&numbers.tiles, &details, numbers.problem)
}

impl House {
    pub(crate) fn of(tiles: &[Tile], details: &Details, problem: Option<String>) -> House {
        let mut subjects = Vec::from_iter(tiles.iter().filter_map(|tile| of_tile(tile, details)));
        let seen = || {
            details
                .alerts
                .iter()
                .filter(|one| one.state > State::Unknown)
        };
        for disk in &details.disks.0 {
            // An open one stays while it has no data.
            let alerts = details.alerts.iter().filter(|one| {
                (one.state > State::Unknown || !one.is_pending) && disk.is_named_by(&one.labels)
            });
            let place = (disk.name.as_str(), Some(disk.host.as_str()));
            subjects.push(Subject::new(
                Kind::Disk,
                place,
                disk.verdict,
                alerts,
                details,
            ));
        }
        for (kind, name, judged) in &details.supply.subjects {
            let has_fault = judged.verdict > Verdict::Unknown;
            let alerts =
                seen().filter(|one| has_fault && supply::is_about(&one.labels, *kind, name));
            subjects.push(Subject::new(*kind, (name, None), *judged, alerts, details));
        }
        subjects.sort_by_cached_key(|one| {
            (
                Reverse(one.verdict),
                one.kind,
                one.name.clone(),
                one.host.clone(),
            )
        });

        let mut uncopied = Vec::new();
        for tile in tiles
            .iter()
            .filter(|tile| tile.kind == tiles::Kind::Coverage)
        {
            let data = details.figures.series(tile, Figure::Uncovered).iter();
            uncopied.extend(data.map(|one| Uncopied::new(one, &tile.host)));
        }
        uncopied.sort_by_cached_key(|one| {
            (
                Reverse(one.bytes.map(|bytes| bytes as u64)),
                one.name.clone(),
            )
        });

        let checks = Vec::from_iter(tiles.iter().filter(|one| one.kind == tiles::Kind::Coverage));
        let is_known = !checks.is_empty() && checks.iter().all(|one| one.state != State::Unknown);

        House {
            subjects,
            uncopied: (is_known || !uncopied.is_empty()).then_some(uncopied),
            problem,
        }
    }
}

fn of_tile(tile: &Tile, details: &Details) -> Option<Subject> {
    let (_, kind) = JUDGED.into_iter().find(|(kind, _)| *kind == tile.kind)?;
    let place = (tile.name.as_str(), tile.machine());
    Some(Subject {
        used: details.figures.number(tile, Figure::Used),
        full_in_days: details.figures.full_in(tile),
        ..Subject::new(kind, place, tile.judged, tile.alerts.iter(), details)
    })
}

impl Subject {
    fn new<'a>(
        kind: Kind,
        (name, host): (&str, Option<&str>),
        judged: Judged,
        alerts: impl Iterator<Item = &'a Alert>,
        details: &Details,
    ) -> Subject {
        let alerts = Vec::from_iter(alerts.cloned());
        let of_alert = details.reason(&alerts).filter(|_| judged.of_alert);
        let names = alerts
            .iter()
            .filter_map(|alert| alert.labels.get("alertname").cloned());
        Subject {
            kind,
            name: name.to_owned(),
            host: host.map(str::to_owned),
            verdict: judged.verdict,
            reason: of_alert.unwrap_or_else(|| judged.word.to_owned()),
            alerts: Vec::from_iter(BTreeSet::from_iter(names)),
            used: None,
            full_in_days: None,
        }
    }
}

impl Uncopied {
    fn new(series: &Series, host: &str) -> Uncopied {
        Uncopied {
            name: series.label("data").to_owned(),
            host: host.to_owned(),
            state: series.label("state").to_owned(),
            bytes: named::value(series).filter(|bytes| *bytes >= 0.0),
        }
    }
}
