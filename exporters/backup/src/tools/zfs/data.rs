//! Whether there is something in a dataset that needs a backup.
//!
//! Sizes cannot tell a small file from none: an empty dataset takes 24 kB on one pool and 200 kB on
//! another, and one more mount point may take more than a file. So the objects of a small dataset
//! are counted.

use std::collections::BTreeMap;

use gjallarhorn_service::Failure;
use gjallarhorn_zfs::parse::dataset::is_layer;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::datasets::Datasets;

use super::tree::Tree;
use crate::model::original::means_scratch;

/// The objects of a new file system: its root folder, and five that ZFS needs.
const OWN_OBJECTS: u64 = 6;
/// An empty dataset or zvol has 6 to 42 KiB before compression, and more only with sectors of over
/// 4 KiB (bytes).
const EMPTY: u64 = 128 * 1024;
/// A folder for a mount point takes less than this (bytes).
const FOLDER: u64 = 16 * 1024;
/// The objects of a larger dataset are not counted (bytes).
const SMALL: u64 = 1024 * 1024;

/// What was counted, from one reading to the next.
#[derive(Debug, Default)]
pub(crate) struct Counts(BTreeMap<String, (Facts, bool)>);

/// While these are the same, nothing is counted again: two sizes, the bytes written, and the
/// folders for mount points.
type Facts = (u64, Option<u64>, Option<u64>, u64);

impl Counts {
    /// Whether there is something in a dataset besides so many `folders` for mount points. True if
    /// it is not known.
    pub(crate) fn has_data(
        &mut self,
        datasets: &mut Datasets,
        name: &str,
        properties: &Properties,
        folders: u64,
    ) -> Result<bool, Failure> {
        let size = properties.logical_referenced.unwrap_or(u64::MAX);
        let is_large = size > EMPTY + folders * FOLDER;
        if properties.is_volume || size > SMALL + folders * FOLDER {
            return Ok(is_large);
        }
        let facts = (size, properties.referenced, properties.written, folders);
        if let Some((_, has_data)) = self.0.get(name).filter(|(known, _)| *known == facts) {
            return Ok(*has_data);
        }
        let most = OWN_OBJECTS + folders;
        let has_data = datasets
            .objects(name, most + 1)?
            .map_or(is_large, |objects| objects > most);
        self.0.insert(name.to_owned(), (facts, has_data));
        Ok(has_data)
    }

    /// Forgets the datasets that are not in `tree`.
    pub(crate) fn keep(&mut self, tree: &Tree) {
        self.0.retain(|name, _| tree.contains_key(name));
    }
}

/// Whether a dataset needs no backup: its user property says so, or it has none and is swap or a
/// layer of a container image.
pub(crate) fn is_scratch(name: &str, properties: &Properties) -> bool {
    match properties.backup.as_deref().map(str::trim) {
        Some("" | "-") | None => is_swap(name, properties) || is_layer(name, properties),
        Some(value) => means_scratch(value),
    }
}

fn is_swap(name: &str, properties: &Properties) -> bool {
    let last = name.rsplit(['/', '-', '_']).next().unwrap_or_default();
    properties.is_volume && last.trim_end_matches(|letter: char| letter.is_ascii_digit()) == "swap"
}
