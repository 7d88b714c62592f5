//! One dataset of a target: its snapshots as items, listed again only after a change.

use std::collections::BTreeMap;

use gjallarhorn_service::Failure;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::datasets::Datasets;
use jiff::Timestamp;

use super::parse::snapshot_name::Series;
use super::replica::{self, Progress};
use super::snapshots::{self, Details, Listing};
use super::{Config, pace, received};
use crate::model::Item;

/// A `zfs receive` that got no data for so long was interrupted (seconds).
const INTERRUPTED: i64 = 300;

/// A dataset of a target and its original, as far as they exist.
#[derive(Clone, Copy)]
pub(super) struct Found<'a> {
    /// Below the dataset that is configured.
    pub(super) path: &'a str,
    pub(super) own: Option<&'a Properties>,
    pub(super) original: Option<&'a Properties>,
}

/// What is known of a dataset, from one reading to the next.
#[derive(Default)]
pub(super) struct Dataset {
    listing: Listing,
    items: BTreeMap<Series, Item>,
    details: Details,
    /// Whether its newest snapshots were received.
    were_received: bool,
    /// How far a copy has come.
    pub(super) progress: Option<Progress>,
    /// Whether the replication went on without it; `None` before the first reading.
    pub(super) is_left_behind: Option<bool>,
    /// The state of an unfinished `zfs receive`, and since when it is the same.
    receive: Option<(String, Timestamp)>,
}

impl Dataset {
    /// Its snapshots as items. They are listed if they may have changed.
    pub(super) fn read(
        &mut self,
        datasets: &mut Datasets,
        config: &Config,
        found: Found<'_>,
        now: Timestamp,
    ) -> Result<BTreeMap<Series, Item>, Failure> {
        let listing = Listing::new([found.own, found.original], now);
        if !self.listing.holds_for(&listing) {
            self.list(datasets, config, found)?;
            self.listing = listing;
        }
        let mut items = self.items.clone();
        let is_closed =
            |own| received::is_closed(datasets.machine(), &config.dataset.below(found.path), own);
        if config.replica_of.is_none() && (self.were_received || found.own.is_some_and(is_closed)) {
            for (series, item) in &mut items {
                item.schedule = pace::received_schedule(*series, &item.backups);
            }
        }
        Ok(items)
    }

    fn list(
        &mut self,
        datasets: &mut Datasets,
        config: &Config,
        found: Found<'_>,
    ) -> Result<(), Failure> {
        self.details.begin();
        let (dataset, series, details) = (
            config.dataset.below(found.path),
            config.series.as_deref(),
            &mut self.details,
        );
        let Some(original) = &config.replica_of else {
            let newest;
            (self.items, newest) = snapshots::items(datasets, &dataset, series, details)?;
            self.were_received = received::were_received(datasets, &dataset, &newest, details)?;
            return Ok(());
        };
        let item = if found.original.is_some() {
            let item;
            (item, self.progress) = replica::item(
                datasets,
                &dataset,
                &original.below(found.path),
                series,
                details,
            )?;
            item
        } else {
            // Without the original, nobody can tell the snapshots that were made on the copy from
            // those that were received.
            let received = self
                .items
                .remove(&Series::Chosen)
                .and_then(|item| item.backups.last().cloned());
            self.progress = None;
            replica::orphan(
                datasets,
                &dataset,
                received.map(|newest| newest.finished),
                details,
            )?
        };
        self.items = BTreeMap::from([(Series::Chosen, item)]);
        Ok(())
    }

    /// Notes the state of an unfinished `zfs receive`. Whether it gets no data any more.
    pub(super) fn is_interrupted(&mut self, token: Option<String>, now: Timestamp) -> bool {
        let since = self
            .receive
            .take()
            .filter(|(before, _)| Some(before) == token.as_ref())
            .map_or(now, |(_, since)| since);
        self.receive = token.map(|token| (token, since));
        self.receive.is_some() && now.as_second() - since.as_second() >= INTERRUPTED
    }
}
