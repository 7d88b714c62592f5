//! Makes the tiles of the wall page from the responses of Prometheus.
//!
//! A tile has the colour of the alerts about it; a pending one counts as a warning. It is green
//! only if alerts can fire, all its numbers are there, and none of them is bad news.

use std::collections::BTreeMap;

use super::basics::{self, Basics};
use super::figures::{self, Figures};
use super::judge::{self, judge};
use super::numbers::{QUERIES, Query};
use super::tile::Places;
pub use super::tile::{Alert, Fact, Kind, State, Tile};
pub use crate::api::prometheus::Series;
use crate::pages::read_back::{self as shares, Share};

/// All queries, the alerts last.
#[must_use]
pub fn queries() -> Vec<String> {
    QUERIES
        .iter()
        .map(Query::text)
        .chain(figures::queries())
        .chain([
            shares::QUERY.to_owned(),
            basics::query(),
            judge::QUERY.to_owned(),
        ])
        .collect()
}

/// What the tiles show besides their facts.
#[derive(Clone, Debug, Default)]
pub(super) struct Details {
    pub(super) figures: Figures,
    /// By host.
    pub(super) shares: BTreeMap<String, Share>,
    pub(super) basics: Basics,
}

/// From the responses to [`queries`].
pub(super) fn details(responses: &[Vec<Series>]) -> Details {
    match responses.get(QUERIES.len()..) {
        Some([pools, clusters, backups, shares, basics, ..]) => Details {
            figures: Figures::of([pools, clusters, backups]),
            shares: Share::of(shares),
            basics: Basics::of(basics),
        },
        _ => Details::default(),
    }
}

/// Makes the tiles from the responses to [`queries`], the worst first. Also returns whether alerts
/// can fire: the Watchdog has passed through the recording rules. Without that no tile is green.
#[must_use]
pub fn tiles(responses: &[Vec<Series>]) -> (Vec<Tile>, bool) {
    let mut tiles = BTreeMap::new();
    for (query, series) in QUERIES.iter().zip(responses) {
        series.iter().for_each(|one| add(&mut tiles, query, one));
    }
    let alerts = responses
        .get(queries().len() - 1)
        .map_or(&[][..], Vec::as_slice);
    // The Watchdog of kube-prometheus-stack has the severity `none`, and says nothing about our
    // rules.
    let watchdog = || {
        alerts.iter().filter(|alert| {
            alert.label("alertname") == "Watchdog" && alert.label("severity") == "info"
        })
    };
    let has_rules = watchdog().any(|alert| alert.label("alertstate") == "firing")
        && watchdog().any(|alert| alert.label("alert_state") == "fault");
    let basics = details(responses).basics;
    for tile in tiles.values_mut() {
        let best = if has_rules && basics.unknown(tile).is_empty() {
            State::Ok
        } else {
            State::Unknown
        };
        tile.state = tile
            .facts
            .iter()
            .map(|(fact, value)| fact.state(*value))
            .fold(best, State::max);
    }
    judge(&mut tiles, alerts);
    let mut tiles: Vec<Tile> = tiles.into_values().collect();
    tiles.sort_by_key(|tile| std::cmp::Reverse(tile.state));
    (tiles, has_rules)
}

fn add(tiles: &mut Places, query: &Query, series: &Series) {
    let (Some(place), Ok(value)) = (
        query.kind.place(&series.metric),
        series.value.1.parse::<f64>(),
    ) else {
        return;
    };
    let key = (query.kind, place);
    let tile = tiles.entry(key.clone()).or_insert_with(|| Tile::empty(key));
    let value = if value.is_finite() { value } else { f64::NAN };
    // Two ports of one host are one tile, with the worse number.
    let worse = if matches!(query.fact, Fact::Tolerated | Fact::DueIn) {
        f64::min
    } else {
        f64::max
    };
    tile.facts
        .entry(query.fact)
        .and_modify(|old| *old = worse(*old, value))
        .or_insert(value);
}
