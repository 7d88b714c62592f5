//! The folders that sources look for when they read their backups back.

use std::collections::BTreeSet;
use std::sync::{Condvar, Mutex, PoisonError};
use std::time::Duration;

use gjallarhorn_service::lock;

use super::data::{Data, Originals};
use super::matching::names;
use crate::config::coverage::Config;
use crate::model::read_back::{Wanted, WantedFolder};

/// A list that takes longer is used at the next reading.
const LONGEST_WAIT: Duration = Duration::from_secs(15);

/// The lists of claims and datasets that have not ended their first round. Without them, a snapshot
/// would be read back twice.
#[derive(Default)]
pub(super) struct FirstLists(Mutex<BTreeSet<&'static str>>, Condvar);

impl FirstLists {
    pub(super) fn begin(&self, source: &'static str) {
        lock(&self.0).insert(source);
    }

    pub(super) fn end(&self, source: &str) {
        lock(&self.0).remove(source);
        self.1.notify_all();
    }

    /// Blocks only in the first seconds.
    pub(super) fn wait(&self) {
        let waited = self
            .1
            .wait_timeout_while(lock(&self.0), LONGEST_WAIT, |open| !open.is_empty());
        waited.unwrap_or_else(PoisonError::into_inner).0.clear();
    }
}

pub(super) fn of(originals: Originals<'_>, config: &Config, covers: &[String]) -> Wanted {
    let is_scratch = |data: &Data<'_>| data.is_scratch() || names(&config.scratch.0, data);
    let (scratch, needed): (Vec<_>, Vec<_>) = originals.data().into_iter().partition(is_scratch);
    let folder = |data: &Data<'_>| {
        let size = data
            .whole()
            .filter(|dataset| dataset.has_data)
            .and_then(|dataset| dataset.size);
        Some(WantedFolder {
            host: data.disks.host.clone(),
            key: data.folder()?.into_owned(),
            path: data.path.map(str::to_owned).or(data.usual_mount_point())?,
            is_declared: names(covers, data),
            created: data.created,
            size,
        })
    };
    let mounts = originals
        .file_systems
        .iter()
        .map(|mount| mount.point.as_str());
    let datasets = originals
        .datasets
        .iter()
        .filter_map(|dataset| dataset.mount_point.as_deref());
    let scratch = scratch
        .iter()
        .filter(|data| originals.is_here(data.disks.host.as_deref()))
        .filter_map(|data| data.path);
    Wanted {
        host: originals.host.to_owned(),
        folders: needed.iter().filter_map(folder).collect(),
        boundaries: mounts
            .chain(datasets)
            .chain(scratch)
            .map(str::to_owned)
            .collect(),
    }
}
