//! Pure: claims and datasets as one list of data, each with where it is.

use std::borrow::Cow;

use gjallarhorn_host::mounts::Mount;
use jiff::Timestamp;

use super::disks::{Disks, Naming, is_within, mount_of, short};
use super::lookup::Places;
use crate::model::coverage::DataType;
use crate::model::original::{Claim, Dataset, Usage, Volume};

/// What there is to lose.
#[derive(Clone, Copy)]
pub(super) struct Originals<'a> {
    /// The name of this machine.
    pub(super) host: &'a str,
    pub(super) file_systems: &'a [Mount],
    pub(super) places: &'a Places,
    /// `None` if they are not known.
    pub(super) claims: Option<&'a [Claim]>,
    pub(super) datasets: &'a [Dataset],
}

/// A claim, or a dataset that belongs to none.
pub(super) struct Data<'a> {
    pub(super) name: &'a str,
    pub(super) created: Timestamp,
    pub(super) claim: Option<&'a Claim>,
    /// The dataset of this machine that holds it.
    pub(super) dataset: Option<&'a Dataset>,
    /// Whether it is all of that dataset, and not a folder in it.
    pub(super) is_whole: bool,
    /// Its folder on the host of `disks`.
    pub(super) path: Option<&'a str>,
    pub(super) disks: Disks,
}

impl<'a> Data<'a> {
    /// That of a claim.
    pub(super) fn namespace(&self) -> &'a str {
        self.name.split('/').next().unwrap_or_default()
    }

    pub(super) fn kind(&self) -> DataType {
        if self.claim.is_some() {
            DataType::Claim
        } else {
            DataType::Dataset
        }
    }

    /// Where ZFS would mount the dataset of a claim. A job that backs it up mounts it there, since
    /// its pod's folder has another name each time.
    pub(super) fn usual_mount_point(&self) -> Option<String> {
        match &self.claim?.volume {
            Volume::Dataset(name) => Some(format!("/{name}")),
            _ => None,
        }
    }

    /// The path by which reading back knows it.
    pub(super) fn folder(&self) -> Option<Cow<'a, str>> {
        let usual = self.usual_mount_point().map(Cow::Owned);
        usual.or(self.path.map(Cow::Borrowed))
    }

    /// Its own dataset.
    pub(super) fn whole(&self) -> Option<&Dataset> {
        if self.is_whole { self.dataset } else { None }
    }

    /// The bytes of its own dataset.
    pub(super) fn size(&self) -> Option<u64> {
        self.whole()?.size
    }

    pub(super) fn is_scratch(&self) -> bool {
        self.claim.is_some_and(|claim| claim.is_scratch)
            || self
                .dataset
                .is_some_and(|dataset| dataset.usage == Usage::Scratch)
    }
}

impl<'a> Originals<'a> {
    /// Every claim, and every other dataset with data.
    pub(super) fn data(self) -> Vec<Data<'a>> {
        let mut all: Vec<Data<'a>> = self
            .claims
            .unwrap_or_default()
            .iter()
            .map(|claim| self.of_claim(claim))
            .collect();
        let claimed: std::collections::BTreeSet<String> = all
            .iter()
            .filter_map(|data| Some(data.whole()?.name.clone()))
            .collect();
        let datasets = self
            .datasets
            .iter()
            .filter(|dataset| dataset.has_data && !claimed.contains(&dataset.name));
        all.extend(datasets.map(|dataset| Data {
            name: &dataset.name,
            created: dataset.created,
            claim: None,
            dataset: Some(dataset),
            is_whole: true,
            path: dataset.mount_point.as_deref(),
            disks: Disks::of_dataset(Some(self.host), &dataset.name),
        }));
        all
    }

    pub(super) fn is_here(self, host: Option<&str>) -> bool {
        host.is_some_and(|host| short(host) == short(self.host))
    }

    /// The mount point of the file system that a path of this machine is on, and its dataset.
    pub(super) fn holder(self, path: &str) -> Option<(&'a str, Option<&'a Dataset>)> {
        // The list of mounts lacks what the sandbox of the exporter hides.
        let datasets = self
            .datasets
            .iter()
            .filter_map(|dataset| Some((dataset.mount_point.as_deref()?, Some(dataset))));
        let mount = mount_of(self.file_systems, path).map(|mount| {
            (
                mount.point.as_str(),
                self.datasets
                    .iter()
                    .find(|dataset| mount.kind == "zfs" && dataset.name == mount.source),
            )
        });
        mount
            .into_iter()
            .chain(datasets.filter(|(point, _)| is_within(path, point)))
            .max_by_key(|(point, _)| point.len())
    }

    fn of_claim(self, claim: &'a Claim) -> Data<'a> {
        let host = claim.node.as_deref();
        let (disks, path) = match &claim.volume {
            Volume::HostPath(path) | Volume::Local(path) => {
                (Disks::of_node(host), Some(path.as_str()))
            }
            Volume::Nfs { server, path } => {
                let known = self.places.servers.get(server).cloned();
                (
                    known.unwrap_or_else(|| Disks::of_server(server, Naming::Unresolved)),
                    Some(path.as_str()),
                )
            }
            Volume::Dataset(_) | Volume::Other => (Disks::of_node(host), None),
        };
        // Another machine may have a folder with the same path.
        let folder = match path {
            Some(path) if self.is_here(disks.host.as_deref()) => self.places.folders.get(path),
            _ => None,
        };
        let data = Data {
            name: &claim.name,
            created: claim.created,
            claim: Some(claim),
            dataset: None,
            is_whole: false,
            path,
            disks,
        };
        match (&claim.volume, folder) {
            (Volume::Dataset(name), _) => {
                // Its name has the id of the claim, so it is the same one whatever the node is
                // called.
                let dataset = self.datasets.iter().find(|dataset| dataset.name == *name);
                let disks = Disks::of_dataset(dataset.map_or(host, |_| Some(self.host)), name);
                Data {
                    dataset,
                    is_whole: true,
                    path: dataset.and_then(|dataset| dataset.mount_point.as_deref()),
                    disks,
                    ..data
                }
            }
            (_, Some((path, disks))) => match self.holder(path) {
                Some((point, Some(dataset))) => {
                    let disks = Disks::of_dataset(Some(self.host), &dataset.name);
                    Data {
                        dataset: Some(dataset),
                        is_whole: is_within(point, path),
                        disks,
                        ..data
                    }
                }
                _ => Data {
                    disks: disks.clone(),
                    ..data
                },
            },
            _ => data,
        }
    }
}
