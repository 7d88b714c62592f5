//! Assets: data of which there are several copies, each of them a target. Fire and thieves take all
//! copies of one house.

use std::collections::BTreeMap;

use gjallarhorn_metrics::label_values;

label_values! {
    /// Where a copy is.
    pub enum Place {
        /// Where the original is.
        Home = "home",
        /// In another house.
        Offsite = "offsite",
    }
}

/// A copy of an asset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AssetCopy {
    /// The target that watches it.
    pub(crate) target: String,
    /// Where it is.
    pub(crate) place: Place,
    /// Whether there is a good backup in it and none is overdue.
    pub(crate) is_fresh: bool,
}

/// The copies of each asset, by its name.
pub(crate) type Assets = BTreeMap<String, Vec<AssetCopy>>;

/// How many fresh copies there are at a place.
#[must_use]
pub(crate) fn fresh(copies: &[AssetCopy], place: Place) -> usize {
    copies
        .iter()
        .filter(|copy| copy.is_fresh && copy.place == place)
        .count()
}

/// How many fresh copies each asset needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Needed {
    /// In all places together, besides the original.
    pub(crate) copies: u32,
    /// Of these in another house.
    pub(crate) offsite: u32,
}
