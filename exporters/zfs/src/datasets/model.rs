//! A dataset as it was read, and which datasets of a pool get series.

use std::cmp::Reverse;

use gjallarhorn_zfs::parse::dataset::{self, Volume};
use gjallarhorn_zfs::parse::properties::Properties;

pub(super) use crate::families::Reason;

/// A dataset that has used so much of a quota gets series before any larger one.
pub(super) const NEAR_QUOTA: f64 = 0.75;

/// A dataset that is watched.
#[derive(Clone, Debug)]
pub(super) struct Dataset {
    pub(super) name: String,
    pub(super) properties: Properties,
    /// Whether it is mounted in any mount namespace; `None` for a zvol, and if that is not known.
    pub(super) is_mounted: Option<bool>,
    /// Whether it is a fault if its quota is nearly full.
    pub(super) watches_quota: bool,
    /// Bytes of the container layers directly below it that are not watched.
    pub(super) layers: u64,
}

/// Whether a dataset can be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Usability {
    Usable,
    Not(Reason),
    /// Its properties say that it is not mounted at a boot.
    NotExpected,
    Unknown,
}

impl Dataset {
    /// The bytes that it uses without the datasets below it. Layers that are not watched count for
    /// their parent.
    pub(super) fn own_bytes(&self) -> Option<u64> {
        let own = self
            .properties
            .space
            .used?
            .checked_sub(self.properties.used_by_children?)?;
        Some(own.saturating_add(self.layers))
    }

    /// The bytes of its present data, with the layers that are not watched.
    pub(super) fn data_bytes(&self) -> u64 {
        let own = self.properties.space.used_by_dataset.unwrap_or(0);
        own.saturating_add(self.layers)
    }

    /// The bytes that destroying all its snapshots would free.
    pub(super) fn snapshot_bytes(&self) -> u64 {
        self.properties.space.used_by_snapshots.unwrap_or(0)
    }

    /// The bytes that are set aside for it and not used. Those of `reservation` count only in the
    /// used space of its parent.
    pub(super) fn reserved_bytes(&self) -> u64 {
        let space = self.properties.space;
        let reservation = space.reservation.unwrap_or(0);
        let unused = reservation.saturating_sub(space.used.unwrap_or(reservation));
        unused.saturating_add(space.used_by_refreservation.unwrap_or(0))
    }

    /// The part of each quota that is used, by the name of the property. What its `refreservation`
    /// sets aside can still be written.
    #[expect(clippy::cast_precision_loss, reason = "a ratio")]
    pub(super) fn quotas(&self) -> impl Iterator<Item = (&'static str, f64)> {
        let space = self.properties.space;
        let written = space
            .used
            .map(|used| used.saturating_sub(space.used_by_refreservation.unwrap_or(0)));
        let both = [
            ("quota", written, space.quota),
            ("refquota", self.properties.referenced, space.refquota),
        ];
        let watched = both.into_iter().filter(|_| self.watches_quota);
        watched.filter_map(|(kind, used, limit)| Some((kind, used? as f64 / limit? as f64)))
    }

    /// The persistent volume of Kubernetes that it is.
    pub(super) fn volume(&self) -> Option<Volume<'_>> {
        dataset::volume(&self.name, &self.properties)
    }

    /// A zvol needs only its key. So do a volume of Kubernetes and a layer, which are mounted only
    /// while a container runs.
    pub(super) fn usability(&self) -> Usability {
        let properties = &self.properties;
        let has_no_place = properties
            .mount_point
            .as_ref()
            .is_some_and(|(point, _)| point == "none");
        if !properties.is_volume && (properties.is_left_unmounted || has_no_place) {
            return Usability::NotExpected;
        }
        if properties.key.as_ref().is_some_and(|key| !key.is_loaded) {
            return Usability::Not(Reason::Locked);
        }
        if properties.is_volume
            || self.volume().is_some()
            || dataset::is_layer(&self.name, properties)
        {
            return if properties.key.is_some() {
                Usability::Usable
            } else {
                Usability::NotExpected
            };
        }
        match self.is_mounted {
            Some(true) => Usability::Usable,
            Some(false) => Usability::Not(Reason::Unmounted),
            None => Usability::Unknown,
        }
    }

    /// The dataset whose key it needs; empty if it is not encrypted.
    pub(super) fn encryption_root(&self) -> &str {
        self.properties
            .key
            .as_ref()
            .map_or("", |key| key.root.as_deref().unwrap_or(&self.name))
    }
}

/// The datasets of a pool that are watched, sorted by name.
#[derive(Debug, Default)]
pub(super) struct Listing {
    pub(super) datasets: Vec<Dataset>,
    /// The number of container layers that were left out.
    pub(super) layers: usize,
}

impl Listing {
    /// At most `limit` datasets, sorted by name: those that are near a quota, the root dataset, and
    /// the largest.
    pub(super) fn shown(&self, limit: usize) -> Vec<&Dataset> {
        let mut shown: Vec<&Dataset> = self.datasets.iter().collect();
        if shown.len() > limit {
            shown.sort_by_cached_key(|one| {
                let fullest = one
                    .quotas()
                    .map(|(_, ratio)| ratio)
                    .filter(|ratio| *ratio >= NEAR_QUOTA)
                    .reduce(f64::max);
                // The bits of positive numbers have their order.
                Reverse((
                    fullest.map(f64::to_bits),
                    !one.name.contains('/'),
                    one.own_bytes(),
                ))
            });
            shown.truncate(limit);
            shown.sort_unstable_by_key(|one| &one.name);
        }
        shown
    }
}
