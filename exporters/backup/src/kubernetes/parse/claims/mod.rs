//! PersistentVolumeClaims and the PersistentVolumes that hold their data (core/v1, checked with
//! Kubernetes 1.34).
//!
//! | who made the volume | its source | its node |
//! |---|---|---|
//! | MicroK8s' hostpath-storage | `hostPath` | `kubernetes.io/hostname` |
//! | OpenEBS LocalPV Hostpath | `local` | the same, or a label that the StorageClass names |
//! | OpenEBS LocalPV ZFS | `csi`: the dataset is `openebs.io/poolname`, a slash and `volumeHandle` | `openebs.io/nodeid` |
//! | csi-driver-nfs | `csi`: `server`, `share` and `subdir` | none |

use std::collections::{BTreeSet, HashMap};

use serde::Deserialize;

use super::Metadata;
use crate::model::original::{Claim, Volume, means_scratch};

/// The claims of these are deleted with them: ephemeral volumes, and those from which Velero copies
/// a snapshot.
const SHORT_LIVED: [&str; 2] = ["Pod", "DataUpload"];
/// Labels and fields whose value is the name of a node. `openebs.io/nodeid` is that unless somebody
/// has set it.
const NODE_KEYS: [&str; 4] = [
    "kubernetes.io/hostname",
    "metadata.name",
    "openebs.io/nodename",
    "openebs.io/nodeid",
];
/// Drivers that store snapshots in an object store, always or if the VolumeSnapshotClass says so.
const SNAPSHOTS_ELSEWHERE: [&str; 6] = [
    "driver.longhorn.io",
    "linstor.csi.linbit.com",
    "cinder.csi.openstack.org",
    "ebs.csi.aws.com",
    "pd.csi.storage.gke.io",
    "disk.csi.azure.com",
];

/// A PersistentVolumeClaim.
#[derive(Debug, Deserialize)]
pub struct PersistentVolumeClaim {
    /// Its name.
    pub metadata: Metadata,
    #[serde(default)]
    spec: ClaimSpec,
    #[serde(default)]
    status: ClaimStatus,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ClaimSpec {
    volume_name: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct ClaimStatus {
    phase: String,
}

/// A PersistentVolume.
#[derive(Debug, Deserialize)]
pub struct PersistentVolume {
    metadata: Metadata,
    #[serde(default)]
    spec: VolumeSpec,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
struct VolumeSpec {
    claim_ref: Option<ClaimReference>,
    host_path: Option<Folder>,
    local: Option<Folder>,
    nfs: Option<Export>,
    csi: Option<Csi>,
    node_affinity: Option<Affinity>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct ClaimReference {
    namespace: String,
    name: String,
}

#[derive(Debug, Deserialize)]
struct Folder {
    path: String,
}

#[derive(Debug, Deserialize)]
struct Export {
    server: String,
    path: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Csi {
    driver: String,
    volume_handle: String,
    volume_attributes: Attributes,
}

/// Only these are kept: those of other drivers can hold passwords.
#[derive(Debug, Default, Deserialize)]
struct Attributes {
    #[serde(rename = "openebs.io/poolname")]
    pool: Option<String>,
    server: Option<String>,
    share: Option<String>,
    subdir: Option<String>,
    /// The same, as a StorageClass spells it.
    #[serde(rename = "subDir")]
    sub_dir: Option<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Affinity {
    required: Selector,
}

/// A node must match one of the terms.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Selector {
    node_selector_terms: Vec<Term>,
}

/// A node must meet all requirements.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Term {
    match_expressions: Vec<Requirement>,
    match_fields: Vec<Requirement>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Requirement {
    key: String,
    operator: String,
    values: Vec<String>,
}

/// The claims that have a volume, with where its data is.
#[must_use]
pub fn bound(claims: &[PersistentVolumeClaim], volumes: &[PersistentVolume]) -> Vec<Claim> {
    let volumes: HashMap<&str, &PersistentVolume> = volumes
        .iter()
        .map(|volume| (volume.metadata.name.as_str(), volume))
        .collect();
    let join = |claim: &PersistentVolumeClaim| {
        let volume = volumes.get(claim.spec.volume_name.as_str()).copied();
        let volume = volume.filter(|volume| volume.is_for(&claim.metadata));
        (volume.is_some() || claim.status.phase == "Bound").then(|| claim.with(volume))
    };
    claims.iter().filter_map(join).collect()
}

/// The names of these claims, `namespace/name`. `None` if there is none: a cluster that is being
/// restored has none yet, and nobody has deleted them.
pub(crate) fn names(claims: &[PersistentVolumeClaim]) -> Option<BTreeSet<String>> {
    (!claims.is_empty()).then(|| {
        claims
            .iter()
            .map(|claim| claim.metadata.full_name())
            .collect()
    })
}

impl PersistentVolumeClaim {
    /// Whether its driver can keep a snapshot on other disks than the volume.
    pub(crate) fn may_have_snapshots_elsewhere(&self) -> bool {
        self.metadata
            .annotations
            .provisioner
            .as_deref()
            .is_some_and(|driver| SNAPSHOTS_ELSEWHERE.contains(&driver))
    }

    /// Whether it says itself that it needs no backup.
    pub(crate) fn is_scratch(&self) -> bool {
        self.with(None).is_scratch
    }

    fn with(&self, volume: Option<&PersistentVolume>) -> Claim {
        let Metadata {
            uid,
            creation_timestamp,
            owner_references,
            annotations,
            ..
        } = &self.metadata;
        // What the claim says wins.
        let word = annotations
            .backup
            .as_ref()
            .or_else(|| volume?.metadata.annotations.backup.as_ref());
        let is_marked = word.is_some_and(|word| means_scratch(word));
        Claim {
            name: self.metadata.full_name(),
            uid: uid.clone(),
            created: *creation_timestamp,
            is_scratch: is_marked
                || owner_references
                    .iter()
                    .any(|owner| SHORT_LIVED.contains(&owner.kind.as_str())),
            node: volume.and_then(|volume| volume.spec.node(annotations.selected_node.as_deref())),
            volume: volume
                .and_then(|volume| volume.spec.place())
                .unwrap_or_default(),
        }
    }
}

impl PersistentVolume {
    /// A claim can name a volume that another one has.
    fn is_for(&self, claim: &Metadata) -> bool {
        self.spec
            .claim_ref
            .as_ref()
            .is_none_or(|own| own.name == claim.name && own.namespace == claim.namespace)
    }
}

impl VolumeSpec {
    fn place(&self) -> Option<Volume> {
        let host_path = self
            .host_path
            .as_ref()
            .map(|folder| Volume::HostPath(folder.path.clone()));
        let local = self
            .local
            .as_ref()
            .map(|folder| Volume::Local(folder.path.clone()));
        let nfs = self.nfs.as_ref().map(|nfs| Volume::Nfs {
            server: nfs.server.clone(),
            path: nfs.path.clone(),
        });
        host_path
            .or(local)
            .or(nfs)
            .or_else(|| self.csi.as_ref()?.place())
    }

    /// `selected` is the node for which the volume was made.
    fn node(&self, selected: Option<&str>) -> Option<String> {
        let terms = &self.node_affinity.as_ref()?.required.node_selector_terms;
        let nodes: BTreeSet<&str> = terms.iter().flat_map(Term::nodes).collect();
        let node = match nodes.len() {
            // Tied to a node by a label that is not its name.
            0 => selected.filter(|_| self.local.is_some() || self.host_path.is_some()),
            1 if terms.iter().all(|term| term.nodes().next().is_some()) => nodes.first().copied(),
            _ => None,
        };
        node.map(str::to_owned)
    }
}

impl Term {
    fn nodes(&self) -> impl Iterator<Item = &str> {
        let all = || self.match_expressions.iter().chain(&self.match_fields);
        let named = NODE_KEYS
            .iter()
            .find_map(|key| all().find(|one| one.key == *key && one.operator == "In"));
        named
            .into_iter()
            .flat_map(|requirement| &requirement.values)
            .map(String::as_str)
    }
}

impl Csi {
    fn place(&self) -> Option<Volume> {
        let Attributes {
            pool,
            server,
            share,
            subdir,
            sub_dir,
        } = &self.volume_attributes;
        match self.driver.as_str() {
            "zfs.csi.openebs.io" => Some(Volume::Dataset(format!(
                "{}/{}",
                pool.as_ref()?,
                self.volume_handle
            ))),
            "nfs.csi.k8s.io" => {
                let folders = [share.as_ref()?]
                    .into_iter()
                    .chain(subdir.as_ref().or(sub_dir.as_ref()));
                let names: Vec<&str> = folders
                    .flat_map(|path| path.split('/'))
                    .filter(|name| !name.is_empty())
                    .collect();
                Some(Volume::Nfs {
                    server: server.clone()?,
                    path: format!("/{}", names.join("/")),
                })
            }
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests;
