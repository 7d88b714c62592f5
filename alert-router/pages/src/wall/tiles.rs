//! Makes the tiles of the wall page from the responses of Prometheus. A tile only shows its
//! [verdict](crate::verdicts).

use std::collections::BTreeMap;
use std::sync::Arc;

use gjallarhorn_daemon::control::house::Accepted;

use super::basics::{self, Basics};
use super::disks::{self, Disks};
use super::figures::{self, Figures};
use super::named::{self, Named};
use super::reasons::Reasons;
use super::supply::{self, Service, Supply};
use super::tile::Places;
pub(crate) use super::tile::{Alert, Kind, State, Tile};
use super::{accepted, alerts};
use crate::facts::read_back::{self, Share};
use crate::verdicts::judged::Queried as _;
use crate::verdicts::{self, judged};
pub(crate) use gjallarhorn_daemon::api::prometheus::Series;

/// The kinds of tile, and of the verdict that each shows.
pub(crate) const JUDGED: [(Kind, verdicts::Kind); 5] = [
    (Kind::Pool, verdicts::Kind::Pool),
    (Kind::Cluster, verdicts::Kind::Cluster),
    (Kind::Backup, verdicts::Kind::Backup),
    (Kind::Coverage, verdicts::Kind::Coverage),
    (Kind::Host, verdicts::Kind::Host),
];
const READ_BACK: &str = "read back";

/// All queries, the alerts last.
#[must_use]
pub fn queries() -> Vec<String> {
    let parts = judged::queries()
        .chain(figures::queries())
        .chain(disks::queries())
        .chain(supply::queries())
        .chain(basics::queries())
        .chain([accepted::query()])
        .chain([(READ_BACK.to_owned(), named::fresh(read_back::QUERY))]);
    let mut queries = named::queries(parts);
    queries.push(alerts::QUERY.to_owned());
    queries
}

/// What is shown besides the verdicts of the tiles.
#[derive(Clone, Debug, Default)]
pub(crate) struct Details {
    pub(crate) figures: Figures,
    /// By host.
    pub(crate) shares: BTreeMap<String, Share>,
    pub(super) basics: Basics,
    pub(crate) disks: Disks,
    pub(crate) supply: Supply,
    pub(crate) accepted: Vec<Accepted>,
    /// All alerts in Prometheus.
    pub(crate) alerts: Vec<Alert>,
    /// Whether alerts can fire.
    pub(super) has_rules: bool,
}

impl Details {
    /// What is left when Prometheus cannot be reached.
    pub(super) fn unknown(&self) -> Details {
        Details {
            disks: self.disks.unknown(),
            supply: self.supply.unknown(),
            ..Details::default()
        }
    }

    /// What a tile says about the worst of these alerts.
    pub(crate) fn reason(&self, alerts: &[Alert]) -> Option<String> {
        let reasons = Reasons {
            groups: &[],
            band: None,
            disks: &self.disks,
        };
        let first = reasons.short(alerts).into_iter().next();
        first.map(|reason| reason.words.replace('\u{a0}', " "))
    }

    pub(super) fn services(&self) -> Vec<Service> {
        self.supply.services(&self.alerts)
    }
}

/// The tiles, the worst first, and their details, from the responses to [`queries`].
pub(crate) fn read(mut responses: Vec<Vec<Series>>) -> (Vec<Tile>, Details) {
    let alerts = alerts::of(&responses.pop().unwrap_or_default());
    let answer = Arc::new(Named::of(responses.into_iter().flatten()));
    let details = Details {
        figures: Figures::of(&answer),
        shares: Share::of(answer.all(READ_BACK)),
        basics: Basics::of(&answer),
        disks: Disks::of(&answer),
        supply: Supply::of(answer.clone()),
        accepted: accepted::of(&answer),
        alerts,
        has_rules: judged::is_proven(&answer),
    };

    let mut tiles = Places::new();
    for (kind, subject) in JUDGED {
        for (series, judged) in subject.all(&answer) {
            // The items of a backup are one tile, and so are two ports of a host.
            if let Some(place) = kind.place(&series.metric) {
                let new = Tile::new((kind, place.clone()), judged);
                let tile = tiles.entry((kind, place)).or_insert_with(|| new.clone());
                if judged > tile.judged {
                    *tile = new;
                }
            }
        }
    }
    alerts::add(&mut tiles, &details.alerts, &details.services());

    let mut tiles: Vec<Tile> = tiles.into_values().collect();
    tiles.sort_by_key(|tile| std::cmp::Reverse(tile.state));
    (tiles, details)
}
