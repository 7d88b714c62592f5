//! The Backups of one item side by side: the parts of each, and the claims that they hold.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::backup::Run;
use super::location::{Location, storage};
use crate::kubernetes::parse::claims::PersistentVolumeClaim;
use crate::model::{Content, Held, Item, Outcome, Part, Parts, Storage};

/// The part that stands for all snapshots of a backup: no object says of which volumes they are.
pub(super) const SNAPSHOTS: &str = "volume snapshots";
/// So many of the newest good backups get their parts. An older one gets them if it is the last
/// with the data of a part.
const WITH_PARTS: usize = 10;
/// Where Velero copies all volumes of pods, one without a claim is a part only if it has had so
/// many bytes. The smaller ones are caches and temporary files, which are empty after each restart.
const LARGE: u64 = 1 << 30;

/// The Backups of an item that have ended.
pub(super) struct History<'a> {
    pub(super) runs: &'a [Run<'a>],
    /// The good ones with their places in `runs`, newest first.
    good: Vec<(usize, &'a Run<'a>)>,
    /// Whether they were made of different things, so that none says what another should hold.
    pub(super) is_mixed: bool,
}

impl<'a> History<'a> {
    /// Backups of a Schedule are compared even if it was changed.
    pub(super) fn of(runs: &'a [Run<'a>], is_by_hand: bool) -> History<'a> {
        let mut good: Vec<_> = runs
            .iter()
            .enumerate()
            .filter(|(_, run)| run.result.is_good())
            .collect();
        good.sort_by_key(|(index, run)| Reverse((run.result.finished, *index)));
        let is_mixed = is_by_hand
            && good
                .windows(2)
                .any(|pair| !pair[0].1.backup.has_scope_of(pair[1].1.backup));
        History {
            runs,
            good,
            is_mixed,
        }
    }

    /// The newest good one.
    pub(super) fn newest(&self) -> Option<&Run<'a>> {
        self.good.first().map(|(_, run)| *run)
    }

    pub(super) fn last(&self) -> Option<&Run<'a>> {
        self.runs.iter().max_by_key(|run| run.result.finished)
    }

    /// Gives an item its backups and what they hold.
    pub(super) fn fill(
        &self,
        item: &mut Item,
        locations: &[Location],
        claims: &[PersistentVolumeClaim],
    ) {
        item.backups = self.runs.iter().map(|run| run.result.clone()).collect();
        item.problem = self.last().and_then(Run::problem);
        item.sizes_vary = self.is_mixed;
        item.contents.extend(self.unnamed(locations, claims));
        if item.is_extra || self.is_mixed || self.is_without_objects() {
            return;
        }
        let volumes = self.good.iter().flat_map(|(_, run)| &run.volumes);
        let large = volumes
            .filter(|volume| volume.bytes() >= LARGE)
            .map(|volume| volume.name_in_pod())
            .collect();
        let mut seen = BTreeSet::new();
        for (age, (index, run)) in self
            .good
            .iter()
            .filter(|(_, run)| run.knows_volumes())
            .enumerate()
        {
            let (parts, before) = (parts(run, &large), seen.len());
            seen.extend(
                parts
                    .iter()
                    .filter(|(_, part)| part.size != Some(0))
                    .map(|(name, _)| name.clone()),
            );
            item.backups[*index].parts =
                (age < WITH_PARTS || seen.len() > before).then(|| Arc::new(parts));
        }
    }

    /// Whether several backups have no volume and no warning. They have none, or somebody deletes
    /// the objects of their volumes: either way nothing can be compared.
    fn is_without_objects(&self) -> bool {
        let is_bare = |run: &Run<'_>| {
            run.volumes.is_empty() && !run.has_snapshots() && run.backup.status.warnings == 0
        };
        self.good.len() > 1 && self.good.iter().all(|(_, run)| is_bare(run))
    }

    /// What is worth knowing of the newest backup.
    pub(super) fn notes(&self, is_extra: bool) -> Option<String> {
        let run = self
            .last()
            .filter(|run| run.result.is_good() && !is_extra)?;
        let (name, command) = (&run.backup.metadata.name, run.backup.command());
        let warnings = match run.backup.status.warnings {
            0 => None,
            1 => Some(format!(
                "The Backup {name} has a warning: {command} shows it."
            )),
            count => Some(format!(
                "The Backup {name} has {count} warnings: {command} shows them."
            )),
        };
        let no_volumes = run.volumes.is_empty() && run.knows_volumes() && !run.has_snapshots();
        let of_claims = run.volumes.iter().filter(|volume| volume.claim().is_some());
        if of_claims.map(|volume| volume.bytes()).max() == Some(0) {
            return Some(format!(
                "All claims in the Backup {name} have 0 bytes. If they are not empty, Velero's node agent does not see their mounts."
            ));
        }
        match (warnings, no_volumes) {
            (Some(text), true) => {
                Some(text + " It has the data of no volume. Velero skips hostPath volumes.")
            }
            (None, true) => Some(format!("The Backup {name} has the data of no volume.")),
            (warnings, false) => warnings,
        }
    }

    /// The volumes of the newest good backup that no object names.
    fn unnamed(&self, locations: &[Location], claims: &[PersistentVolumeClaim]) -> Vec<Content> {
        let mut contents: Vec<Content> = Vec::new();
        let may_be_elsewhere = claims
            .iter()
            .any(PersistentVolumeClaim::may_have_snapshots_elsewhere);
        let good = self.good.iter().map(|(_, run)| *run);
        let incomplete = self
            .last()
            .filter(|run| run.result.outcome == Outcome::Partial);
        for run in good
            .chain(incomplete)
            .take(if self.is_mixed { WITH_PARTS } else { 1 })
        {
            let (spec, status) = (&run.backup.spec, &run.backup.status);
            let places = [
                (
                    !run.knows_volumes(),
                    storage(locations, &spec.storage_location),
                ),
                (status.volume_snapshots_completed > 0, Storage::Unknown),
                (
                    status.csi_volume_snapshots_attempted > 0,
                    if may_be_elsewhere {
                        Storage::Unknown
                    } else {
                        Storage::WithOriginal
                    },
                ),
            ];
            contents.extend(places.into_iter().filter(|(is_used, _)| *is_used).map(
                |(_, storage)| Content {
                    held: Held::SomeClaims(namespaces(run, claims)),
                    time: run.result.data_time(),
                    is_current: true,
                    storage,
                },
            ));
        }
        contents
    }
}

/// The namespaces of a backup. All but some can be said only by naming those that have claims.
fn namespaces(run: &Run<'_>, claims: &[PersistentVolumeClaim]) -> Vec<String> {
    let spec = &run.backup.spec;
    let mut included: BTreeSet<&str> = spec
        .included_namespaces
        .iter()
        .flatten()
        .map(String::as_str)
        .collect();
    if included.is_empty() {
        included.insert("*");
    }
    let excluded = spec.excluded_namespaces.as_deref().unwrap_or_default();
    if !excluded.is_empty() && !claims.is_empty() && included.remove("*") {
        included.extend(claims.iter().map(|claim| claim.metadata.namespace.as_str()));
    }
    included
        .into_iter()
        .map(str::to_owned)
        .filter(|name| !excluded.contains(name))
        .collect()
}

/// The volumes of a backup: those of claims as `namespace/claim`, the others as `namespace:volume`.
/// If several workloads have a volume of one name, the smaller ones are numbered, because the names
/// of their pods change.
fn parts(run: &Run<'_>, large: &BTreeSet<String>) -> Parts {
    let mut parts = Parts::new();
    let mut in_pods: BTreeMap<String, BTreeMap<&str, u64>> = BTreeMap::new();
    let takes_all = run.backup.spec.default_volumes_to_fs_backup == Some(true);
    for volume in &run.volumes {
        if let Some(claim) = volume.claim() {
            let part = parts.entry(claim).or_insert(Part {
                size: None,
                is_listed: true,
            });
            part.size = part.size.max(Some(volume.bytes()));
        } else if !(takes_all && volume.is_without_claim()) || large.contains(&volume.name_in_pod())
        {
            let size = in_pods
                .entry(volume.name_in_pod())
                .or_default()
                .entry(volume.workload())
                .or_default();
            *size = volume.bytes().max(*size);
        }
    }
    for (name, workloads) in in_pods {
        let mut sizes: Vec<u64> = workloads.into_values().collect();
        sizes.sort_by_key(|size| Reverse(*size));
        for (number, size) in (1..).zip(sizes) {
            let name = if number == 1 {
                name.clone()
            } else {
                format!("{name} ({number})")
            };
            parts.insert(
                name,
                Part {
                    size: Some(size),
                    is_listed: false,
                },
            );
        }
    }
    if run.has_snapshots() {
        parts.insert(
            SNAPSHOTS.to_owned(),
            Part {
                size: None,
                is_listed: true,
            },
        );
    }
    parts
}
