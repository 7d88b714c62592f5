//! What a dataset is used for, from its name and its [`Properties`].

use super::properties::Properties;
pub use super::property_groups::{Key, OpenEbs, Space};

#[cfg(test)]
mod tests;

/// A persistent volume of Kubernetes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Volume<'a> {
    /// The name of the PersistentVolume.
    pub name: &'a str,
    /// The namespace and the name of its claim, if the dataset says them.
    pub claim: Option<(&'a str, &'a str)>,
}

/// The persistent volume that a dataset is. zfs-localpv names the dataset like the volume, which is
/// `pvc-` and the uid of its claim (`buildDatasetCreateArgs` in its `pkg/zfs/zfs_util.go`).
#[must_use]
pub fn volume<'a>(name: &'a str, properties: &'a Properties) -> Option<Volume<'a>> {
    let (_, last) = name.rsplit_once('/')?;
    let own = properties
        .openebs
        .as_ref()
        .filter(|noted| noted.source == name || noted.source == "$recvd");
    let claim = own.map(|noted| (noted.namespace.as_str(), noted.claim.as_str()));
    let is_uid = |uid: &str| {
        uid.split('-').map(str::len).eq([8, 4, 4, 4, 12])
            && uid
                .bytes()
                .all(|byte| byte == b'-' || byte.is_ascii_hexdigit())
    };
    (claim.is_some() || last.strip_prefix("pvc-").is_some_and(is_uid))
        .then_some(Volume { name: last, claim })
}

/// Whether a dataset is a layer of a container image.
///
/// Docker, Podman and LXD name a layer or an image by 64 hexadecimal digits, BuildKit by 25 letters
/// and digits, and containerd by a number. All of them mount it themselves.
#[must_use]
pub fn is_layer(name: &str, properties: &Properties) -> bool {
    let Some((parent, last)) = name.rsplit_once('/') else {
        return false;
    };
    let last = last.trim_end_matches("-init").trim_end_matches(".block");
    let is_all = |is: fn(&u8) -> bool| last.as_bytes().iter().all(is);
    let is_named = match last.len() {
        64 => is_all(u8::is_ascii_hexdigit),
        25 => {
            is_all(|letter| letter.is_ascii_lowercase() || letter.is_ascii_digit())
                && !is_all(u8::is_ascii_lowercase)
        }
        _ => {
            is_all(u8::is_ascii_digit)
                && ["containerd", "snapshotter"]
                    .iter()
                    .any(|word| parent.contains(word))
        }
    };
    is_named
        && properties
            .mount_point_of(name)
            .is_none_or(|point| !point.starts_with('/'))
}
