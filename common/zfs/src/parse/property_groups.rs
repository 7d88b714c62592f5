//! Properties of a dataset that belong together: its space, its key, and what OpenEBS notes on it.
//!
//! The names are those of zfsprops(7). The kernel gives 0 for a quota or a reservation that is not
//! set.

use super::nvlist::List;

/// Space in bytes. `None`: the kernel does not say it, or it is not set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Space {
    /// Of the dataset, its snapshots and all below it: USED in `zfs list`.
    pub used: Option<u64>,
    /// The same before compression.
    pub logical_used: Option<u64>,
    /// The part of `used` that its present data takes.
    pub used_by_dataset: Option<u64>,
    /// The part that destroying all its snapshots would free.
    pub used_by_snapshots: Option<u64>,
    /// The part that is only set aside by `refreservation`.
    pub used_by_refreservation: Option<u64>,
    /// The limit of `used`.
    pub quota: Option<u64>,
    /// The limit of `referenced`.
    pub refquota: Option<u64>,
    /// What is set aside for it and all below it.
    pub reservation: Option<u64>,
    /// What is set aside for its present data.
    pub refreservation: Option<u64>,
    /// The size of a zvol.
    pub volume_size: Option<u64>,
}

impl Space {
    pub(super) fn read(properties: &List<'_>) -> Space {
        let number = |name: &str| properties.list(name)?.number("value");
        let set = |name: &str| number(name).filter(|bytes| *bytes > 0);
        Space {
            used: number("used"),
            logical_used: number("logicalused"),
            used_by_dataset: number("usedbydataset"),
            used_by_snapshots: number("usedbysnapshots"),
            used_by_refreservation: number("usedbyrefreservation"),
            quota: set("quota"),
            refquota: set("refquota"),
            reservation: set("reservation"),
            refreservation: set("refreservation"),
            volume_size: set("volsize"),
        }
    }
}

/// The key of an encrypted dataset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Key {
    /// Whether it is loaded. Without it the data cannot be read.
    pub is_loaded: bool,
    /// The dataset that `zfs load-key` takes: `encryptionroot`.
    pub root: Option<String>,
}

impl Key {
    pub(super) fn read(properties: &List<'_>) -> Option<Key> {
        // `zfs_keystatus_t` in `include/sys/fs/zfs.h`.
        let is_loaded = match properties.list("keystatus")?.number("value")? {
            1 => false,
            2 => true,
            _ => return None,
        };
        let root = properties
            .list("encryptionroot")
            .and_then(|root| root.text("value"));
        Some(Key {
            is_loaded,
            root: root.map(str::to_owned),
        })
    }
}

/// The user properties that zfs-localpv of OpenEBS sets on a new volume, in its releases after
/// 2.11.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenEbs {
    pub(super) namespace: String,
    pub(super) claim: String,
    /// The dataset that they are set on, or `$recvd` if they were received with this very dataset.
    pub(super) source: String,
}

impl OpenEbs {
    pub(super) fn read(properties: &List<'_>) -> Option<OpenEbs> {
        let claim = properties.list("openebs.io:pvc-name")?;
        let namespace = properties.list("openebs.io:pvc-namespace")?;
        Some(OpenEbs {
            namespace: object_name(namespace.text("value")?)?,
            claim: object_name(claim.text("value")?)?,
            source: claim.text("source")?.to_owned(),
        })
    }
}

/// The text, if an object of Kubernetes can have it as its name. A user property can hold anything.
fn object_name(text: &str) -> Option<String> {
    let is_allowed =
        |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"-.".contains(&byte);
    let begins = text.starts_with(|first: char| first.is_ascii_alphanumeric());
    (begins && text.len() <= 253 && text.bytes().all(is_allowed)).then(|| text.to_owned())
}
