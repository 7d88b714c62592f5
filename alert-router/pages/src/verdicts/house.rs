//! All verdicts of the house in one list, made of what the wall shows.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use gjallarhorn_daemon::api::prometheus::Series;
use gjallarhorn_daemon::control::house::{House, Subject, Uncopied};
use gjallarhorn_daemon::text::natural_order;

use super::judged::Judged;
use super::{Kind, Verdict};
use crate::wall::figures::Figure;
use crate::wall::tiles::{self, Alert, Details, JUDGED, State, Tile};
use crate::wall::{named, supply};

/// The most claims and datasets of one host that the query for those without a copy gives.
const MAX_UNCOPIED: usize = 100;

/// The house without its last week, from the answer that the wall shows too. `problem` says why
/// nothing is healthy.
pub(crate) fn house(tiles: &[Tile], details: &Details, problem: Option<String>) -> House {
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
        subjects.push(subject(Kind::Disk, place, disk.verdict, alerts, details));
    }
    for (kind, name, judged) in &details.supply.subjects {
        let has_fault = judged.verdict > Verdict::Unknown;
        let alerts = seen().filter(|one| has_fault && supply::is_about(&one.labels, *kind, name));
        subjects.push(subject(*kind, (name, None), *judged, alerts, details));
    }
    subjects.sort_by_cached_key(|one| {
        (
            Reverse(one.verdict),
            one.kind,
            natural_order(&one.name),
            one.host.as_deref().map(natural_order),
        )
    });

    let (mut uncopied, mut uncopied_incomplete) = (Vec::new(), Vec::new());
    for tile in tiles
        .iter()
        .filter(|tile| tile.kind == tiles::Kind::Coverage)
    {
        let data = details.figures.series(tile, Figure::Uncovered);
        uncopied.extend(data.iter().map(|one| uncopied_data(one, &tile.host)));
        let has_no_list = tile.state > State::Ok && !details.figures.has(tile, Figure::Volumes);
        if has_no_list || data.len() >= MAX_UNCOPIED {
            uncopied_incomplete.push(tile.host.clone());
        }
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
        accepted: details.accepted.clone(),
        uncopied: (is_known || !uncopied.is_empty()).then_some(uncopied),
        uncopied_incomplete,
        subjects_problem: problem,
        ..House::default()
    }
}

fn of_tile(tile: &Tile, details: &Details) -> Option<Subject> {
    let (_, kind) = JUDGED.into_iter().find(|(kind, _)| *kind == tile.kind)?;
    let place = (tile.name.as_str(), tile.machine());
    Some(Subject {
        used: details.figures.number(tile, Figure::Used),
        full_in_days: details.figures.full_in(tile),
        is_growth_known: details.figures.has(tile, Figure::FullIn),
        ..subject(kind, place, tile.judged, tile.alerts.iter(), details)
    })
}

fn subject<'a>(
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
        is_growth_known: false,
    }
}

fn uncopied_data(series: &Series, host: &str) -> Uncopied {
    Uncopied {
        name: series.label("data").to_owned(),
        host: host.to_owned(),
        state: series.label("state").to_owned(),
        bytes: named::value(series).filter(|bytes| *bytes >= 0.0),
    }
}
