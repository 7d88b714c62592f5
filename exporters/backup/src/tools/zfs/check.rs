//! What `check` finds out about the targets: whether the originals of their copies exist.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, Mutex};

use gjallarhorn_zfs::source::datasets::Datasets;
use gjallarhorn_zfs::source::kernel::Kernel;
use gjallarhorn_zfs::source::machine::Machine;

use super::Name;
use super::child::CHILD_VERB;
use crate::tools::SourceConfig;
use crate::tools::target::Target;

/// A line for each target whose `replica-of` names a dataset that does not exist. None on a machine
/// without pools, where a configuration may be checked for another one, and none for a pool that
/// does not answer. Blocks.
pub(crate) fn missing_originals(targets: &BTreeMap<String, Target>, root: &Path) -> Vec<String> {
    let originals = targets
        .iter()
        .filter_map(|(name, target)| match &target.source {
            SourceConfig::Zfs(zfs) => Some((name, zfs.replica_of.as_ref()?)),
            _ => None,
        });
    let (originals, machine) = (Vec::from_iter(originals), Machine::new(root));
    if originals.is_empty() || machine.pools().unwrap_or_default().is_empty() {
        return Vec::new();
    }
    // Without a lock file, because `check` writes nothing.
    let Ok(kernel) = Kernel::start(&[CHILD_VERB.to_owned(), root.display().to_string()]) else {
        return Vec::new();
    };
    let mut datasets = Datasets::new(machine, Box::new(Arc::new(Mutex::new(kernel))));
    let missing =
        originals
            .into_iter()
            .filter(|(_, original)| match datasets.properties(&original.0) {
                Ok(properties) => properties.is_none(),
                Err(failure) => {
                    failure.is_absent() && datasets.machine().state(original.pool()).is_err()
                }
            });
    missing
        .map(|(target, original)| format!("target {target}: {}", is_missing(original)))
        .collect()
}

/// What is wrong, and what to do.
pub(super) fn is_missing(original: &Name) -> String {
    format!(
        "the original {} does not exist; import its pool, or correct `replica-of` and the job that sends it",
        original.0
    )
}
