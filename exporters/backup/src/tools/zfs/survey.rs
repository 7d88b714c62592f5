//! What the snapshots of all datasets say about them: which are sent, and which are copies.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_service::Failure;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::datasets::{Datasets, List};
use jiff::{SignedDuration, Timestamp};

use super::pace::RECENT;
use super::parse::snapshot_name::{Series, is_for_sending};
use super::received;
use super::snapshots::{Details, Listing, Tally, timestamp};
use super::tree::Tree;

/// A replication that has done nothing for so long has ended.
const ENDED: SignedDuration = SignedDuration::from_hours(40 * 24);
/// One that has just begun may pause for so long.
const FIRST_PAUSE: SignedDuration = SignedDuration::from_hours(2 * 24);
/// To read files changes their times. If more than this was written to a dataset since its last
/// snapshot, it is in use (bytes).
const ONLY_READ: u64 = 1024 * 1024;
/// The newest snapshot of a copy is looked for among so many of the newest of each other dataset.
const COMPARED: usize = 256;

/// The snapshots of one dataset.
#[derive(Debug, Default)]
pub(crate) struct Survey {
    listing: Listing,
    details: Details,
    /// The series that it has.
    pub(crate) series: BTreeSet<Series>,
    /// The guids of the newest ones, newest first.
    guids: Vec<u64>,
    /// When the newest one was made, if it seems to be received.
    received: Option<Timestamp>,
    /// When the newest snapshot or bookmark for sending was made.
    sent: Option<Timestamp>,
}

impl Survey {
    /// Lists the snapshots if they may have changed.
    pub(crate) fn update(
        &mut self,
        datasets: &mut Datasets,
        name: &str,
        properties: &Properties,
        now: Timestamp,
    ) -> Result<(), Failure> {
        let listing = Listing::new([Some(properties), None], now);
        if self.listing.holds_for(&listing) {
            return Ok(());
        }
        let (mut all, mut for_sending, mut guids) =
            (Tally::default(), Tally::default(), Vec::new());
        self.series.clear();
        datasets.list(List::Snapshots, name, |entry| {
            all.add(&entry, RECENT);
            guids.push((entry.createtxg, entry.guid));
            self.series.insert(Series::of(entry.name));
            if is_for_sending(entry.name) {
                for_sending.add(&entry, 1);
            }
        })?;
        guids.sort_unstable();
        self.guids = guids
            .iter()
            .rev()
            .take(COMPARED)
            .map(|(_, guid)| *guid)
            .collect();
        self.details.begin();
        self.received = self.received(datasets, name, properties, &all)?;
        self.sent = self
            .details
            .time(datasets, name, for_sending.newest.last())?;
        if !self.is_sent(now) && (all.count > 0 || properties.snapshots_changed.is_some()) {
            self.sent = datasets.newest_bookmark(name)?.and_then(timestamp);
        }
        self.listing = listing;
        Ok(())
    }

    fn received(
        &mut self,
        datasets: &mut Datasets,
        name: &str,
        properties: &Properties,
        all: &Tally,
    ) -> Result<Option<Timestamp>, Failure> {
        let mut is_received =
            received::were_received(datasets, name, &all.newest, &mut self.details)?;
        if !is_received && received::is_closed(datasets.machine(), name, properties) {
            // Only a received snapshot is older than its dataset.
            let oldest = self.details.time(datasets, name, all.oldest.as_ref())?;
            is_received = oldest.is_some() && oldest < properties.creation.and_then(timestamp);
        }
        self.details
            .time(datasets, name, all.newest.last().filter(|_| is_received))
    }

    pub(crate) fn has_snapshots(&self) -> bool {
        !self.guids.is_empty()
    }

    /// Whether its snapshots came from another dataset.
    pub(crate) fn was_received(&self) -> bool {
        self.received.is_some()
    }

    /// Whether snapshots still arrive. All that came with a single `zfs send` are older than the
    /// dataset, and a move ends after a few sends. So a pause may be at most twice as long as the
    /// time in which snapshots have arrived.
    fn receives(&self, properties: &Properties, now: Timestamp) -> bool {
        let Some((newest, created)) = self.received.zip(properties.creation.and_then(timestamp))
        else {
            return false;
        };
        let pause = newest
            .duration_since(created)
            .saturating_mul(2)
            .clamp(FIRST_PAUSE, ENDED);
        (newest > created || self.is_sent(now)) && now.duration_since(newest) < pause
    }

    /// Whether a tool has lately sent it somewhere.
    pub(crate) fn is_sent(&self, now: Timestamp) -> bool {
        self.sent
            .is_some_and(|time| now.duration_since(time) < ENDED)
    }
}

/// The datasets that are copies, each with its original if that is among them. One that was moved
/// here is none: it is written to, or receives nothing any more.
pub(crate) fn copies<'a>(
    tree: &'a Tree,
    surveys: &'a BTreeMap<String, Survey>,
    now: Timestamp,
) -> BTreeMap<&'a str, Option<&'a str>> {
    let all = || {
        tree.iter()
            .filter_map(|(name, properties)| Some((name.as_str(), properties, surveys.get(name)?)))
    };
    let newest: BTreeSet<u64> = all()
        .filter_map(|(_, _, survey)| survey.guids.first().copied())
        .collect();
    // Of the datasets that have a snapshot, the oldest is taken for its original, unless it has
    // received it.
    let mut first = BTreeMap::new();
    for (name, properties, survey) in all() {
        let rank = (survey.received.is_some(), properties.creation, name);
        for guid in survey.guids.iter().filter(|guid| newest.contains(guid)) {
            first
                .entry(*guid)
                .and_modify(|first| *first = rank.min(*first))
                .or_insert(rank);
        }
    }
    let unchanged = all()
        .filter(|(_, properties, _)| properties.written.is_some_and(|bytes| bytes <= ONLY_READ));
    let copies = unchanged.filter_map(|(name, properties, survey)| {
        let &(is_received, created, first) = first.get(survey.guids.first()?)?;
        let is_copy_of_it =
            (is_received, created) < (survey.received.is_some(), properties.creation);
        let receives = survey.receives(properties, now);
        (is_copy_of_it || receives).then_some((name, is_copy_of_it.then_some(first)))
    });
    copies.collect()
}
