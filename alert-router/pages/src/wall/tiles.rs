//! Makes the tiles of the wall page from the responses of Prometheus.
//!
//! A tile has the colour of the alerts about it; a pending one counts as a warning. It is green
//! only if alerts can fire, all its numbers are there, and none of them is bad news.

use std::collections::BTreeMap;

use super::basics::{self, Basics};
use super::disks::{self, Disks};
use super::figures::{self, Figures};
use super::judge::{self, judge};
use super::numbers::{QUERIES, Query};
use super::supply::{self, Service, Supply};
pub use super::tile::Alert;
use super::tile::Places;
pub(crate) use super::tile::{Fact, Kind, State, Tile};
use crate::facts::read_back as shares;
use crate::facts::read_back::Share;
pub(crate) use gjallarhorn_daemon::api::prometheus::Series;

/// All queries, the alerts last.
#[must_use]
pub fn queries() -> Vec<String> {
    QUERIES
        .iter()
        .map(Query::text)
        .chain(figures::queries())
        .chain([
            disks::query(),
            supply::query(),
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
    pub(super) disks: Disks,
    pub(super) supply: Supply,
    /// All alerts in Prometheus.
    pub(super) alerts: Vec<Alert>,
    /// Whether alerts can fire.
    pub(super) has_rules: bool,
}

impl Details {
    /// What is left when Prometheus cannot be reached.
    pub(super) fn unknown(&self) -> Details {
        Details {
            supply: self.supply.unknown(),
            ..Details::default()
        }
    }

    pub(super) fn services(&self) -> Vec<Service> {
        self.supply.services(&self.alerts, self.has_rules)
    }

    /// The state of a tile without its alerts.
    fn state(&self, tile: &Tile) -> State {
        let facts = tile.facts.iter().map(|(fact, value)| fact.state(*value));
        let disks = self.disks.of_tile(tile).map(|disk| disk.verdict.state);
        let mut best = self.figures.state(tile);
        if !self.has_rules || !self.basics.unknown(tile).is_empty() {
            best = best.max(State::Unknown);
        }
        facts.chain(disks).fold(best, State::max)
    }
}

/// From the responses to [`queries`].
pub(super) fn details(responses: &[Vec<Series>]) -> Details {
    let response = |at| nth(responses, QUERIES.len() + at);
    let [pools, clusters, backups, coverage] = [0, 1, 2, 3].map(response);
    let [disks, supply, shares, basics, faults] = [4, 5, 6, 7, 8].map(response);
    let alerts = judge::alerts(faults);
    let has_rules = judge::has_rules(faults);
    Details {
        figures: Figures::of([pools, clusters, backups, coverage]),
        shares: Share::of(shares),
        basics: Basics::of(basics),
        disks: Disks::of(disks, &alerts, has_rules),
        supply: Supply(supply.to_vec()),
        alerts,
        has_rules,
    }
}

fn nth(responses: &[Vec<Series>], at: usize) -> &[Series] {
    responses.get(at).map_or(&[], Vec::as_slice)
}

/// Makes the tiles from the responses to [`queries`], the worst first. Also returns whether alerts
/// can fire: the Watchdog has passed through the recording rules. Without that no tile is green.
#[must_use]
pub fn tiles(responses: &[Vec<Series>]) -> (Vec<Tile>, bool) {
    let mut tiles = BTreeMap::new();
    for (query, series) in QUERIES.iter().zip(responses) {
        series.iter().for_each(|one| add(&mut tiles, query, one));
    }
    let details = details(responses);
    for tile in tiles.values_mut() {
        tile.state = details.state(tile);
    }
    let alerts = nth(responses, queries().len() - 1);
    judge(&mut tiles, alerts, &details.services());
    let mut tiles: Vec<Tile> = tiles.into_values().collect();
    tiles.sort_by_key(|tile| std::cmp::Reverse(tile.state));
    (tiles, details.has_rules)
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
