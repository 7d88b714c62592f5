//! The errors of ext4, from `/sys/fs/ext4/DEVICE` (Documentation/ABI/testing/sysfs-fs-ext4 of the
//! kernel).
//!
//! Since Linux 6.12 a file system that became read-only after an error is still mounted `rw`, so
//! these files are the only sign.

use std::path::Path;

use gjallarhorn_host::mounts;
use gjallarhorn_host::root::{Root, absent_is};
use gjallarhorn_service::{Failure, bounded};

const FOLDER: &str = "sys/fs/ext4";
/// The largest attribute: one number.
const LIMIT_BYTES: usize = 64;
/// A node of Kubernetes has thousands of mounts.
const MOUNTS_LIMIT: usize = 8 << 20;

/// A mounted ext4 file system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Filesystem {
    /// Its device, such as `mmcblk0p2`.
    pub device: String,
    /// The number of errors since the last repair.
    pub errors: u64,
    /// When the last one was found, in seconds since 1970 UTC.
    pub last_error: Option<u64>,
}

/// Reads all mounted ext4 file systems.
///
/// # Errors
/// A file cannot be read, or does not have a number.
pub fn read(root: &Root) -> Result<Vec<Filesystem>, Failure> {
    let mut filesystems = Vec::new();
    for device in devices(root)? {
        // One that is unmounted at this moment no longer exists.
        filesystems.extend(absent_is(None, filesystem(root, &device).map(Some))?);
    }
    Ok(filesystems)
}

/// The devices with a mounted ext4 file system.
///
/// # Errors
/// The folder cannot be read.
pub(crate) fn devices(root: &Root) -> Result<Vec<String>, Failure> {
    // Beside the folders of the devices there is one that lists the features of ext4.
    Ok(root
        .list(FOLDER)?
        .into_iter()
        .filter(|name| name != "features")
        .collect())
}

/// Each device with its mount point, as far as that can be read. Without it, an alert knows the
/// file system by its device.
pub(crate) fn mount_points<'a>(
    root: &Root,
    filesystems: &'a [Filesystem],
) -> Vec<(&'a str, String)> {
    let Ok(mountinfo) = root.read(root.mountinfo(), MOUNTS_LIMIT) else {
        return Vec::new();
    };
    let with_point = |filesystem: &'a Filesystem| {
        let number = root
            .read(
                &format!("sys/class/block/{}/dev", filesystem.device),
                LIMIT_BYTES,
            )
            .ok()?;
        Some((
            filesystem.device.as_str(),
            mounts::point_of(&mountinfo, number.trim_ascii())?,
        ))
    };
    filesystems.iter().filter_map(with_point).collect()
}

fn filesystem(root: &Root, device: &str) -> Result<Filesystem, Failure> {
    let errors = number(root, device, "errors_count")?;
    let last_error = number(root, device, "last_error_time")?;
    Ok(Filesystem {
        device: device.to_owned(),
        errors,
        last_error: Some(last_error).filter(|time| *time != 0),
    })
}

fn number(root: &Root, device: &str, attribute: &str) -> Result<u64, Failure> {
    let path = root.place(&Path::new(FOLDER).join(device).join(attribute));
    let text = bounded::read_attribute(&path, LIMIT_BYTES)?;
    let number = std::str::from_utf8(&text)
        .ok()
        .and_then(|text| text.trim_end().parse().ok());
    number.ok_or_else(|| Failure::malformed(&path))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::role::tests::Host;
    use gjallarhorn_service::FailureKind;

    #[test]
    fn a_device_is_found_among_the_mounts_by_its_number() {
        let host = Host::new(&[
            ("sys/class/block/mmcblk0p2/dev", "179:2\n"),
            ("sys/class/block/dm-0/dev", "253:0\n"),
            (
                "proc/1/mountinfo",
                "30 1 179:2 / /mnt/again rw - ext4 /dev/root rw\n22 1 179:2 / / rw - ext4 /dev/root rw\n\
                 40 22 253:0 /a /b rw - ext4 /dev/mapper/x rw\n41 22 253:0 / /my\\040films rw - ext4 /dev/mapper/x rw\n",
            ),
        ]);
        let all = ["mmcblk0p2", "dm-0", "sda1"].map(|name| Filesystem {
            device: name.into(),
            errors: 0,
            last_error: None,
        });
        assert_eq!(
            mount_points(&host.root(), &all),
            [("mmcblk0p2", "/".into()), ("dm-0", "/my films".into())]
        );
    }

    #[test]
    fn errors_and_their_time_are_read() {
        let host = Host::new(&[
            ("sys/fs/ext4/features/lazy_itable_init", "supported\n"),
            ("sys/fs/ext4/mmcblk0p2/errors_count", "3\n"),
            ("sys/fs/ext4/mmcblk0p2/last_error_time", "1790000000\n"),
            ("sys/fs/ext4/sda1/errors_count", "0\n"),
            ("sys/fs/ext4/sda1/last_error_time", "0\n"),
            ("sys/fs/ext4/unmounted/x", ""),
        ]);
        let filesystem = |device: &str, errors, last_error| Filesystem {
            device: device.into(),
            errors,
            last_error,
        };
        let expected = [
            filesystem("mmcblk0p2", 3, Some(1_790_000_000)),
            filesystem("sda1", 0, None),
        ];
        assert_eq!(read(&host.root()).unwrap(), expected);
        host.write("sys/fs/ext4/sda1/errors_count", "many\n");
        assert_eq!(read(&host.root()).unwrap_err().kind, FailureKind::Malformed);
        assert!(read(&Host::new(&[]).root()).unwrap().is_empty());
    }
}
