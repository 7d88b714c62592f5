//! Writes the command that replaces a device. Pure functions.

use gjallarhorn_text::shell::argument;
use gjallarhorn_zfs::parse::model::{Class, Vdev, VdevKind};

/// A new partition, without its number.
pub(super) const PARTITION: &str = "/dev/disk/by-id/NEW-part";
/// A new device of the device mapper.
pub(super) const MAPPED: &str = "/dev/mapper/NEW";

/// Whether the device is a partition whose path does not say which.
pub(super) fn hides_partition(vdev: &Vdev) -> bool {
    let kind = vdev
        .path
        .as_deref()
        .and_then(|path| path.strip_prefix("/dev/disk/by-")?.split('/').next());
    !vdev.whole_disk && matches!(kind, Some("partuuid" | "partlabel" | "uuid" | "label"))
}

/// The command with `NEW` for the name of the new disk. The old one is given by its guid, which
/// means no other disk after a reboot.
pub(super) fn replace(pool: &str, vdev: &Vdev, guid: u64, partition: Option<u32>) -> String {
    let pool = argument(pool);
    let path = vdev.path.as_deref().unwrap_or_default();
    let is_mapped = ["/dev/mapper/", "/dev/dm-", "/dev/disk/by-id/dm-"]
        .iter()
        .any(|start| path.starts_with(start));
    let new = match partition {
        _ if vdev.kind == VdevKind::File => "/path/to/NEW".to_owned(),
        _ if is_mapped => MAPPED.to_owned(),
        Some(number) => format!("{PARTITION}{number}"),
        None if hides_partition(vdev) => format!("{PARTITION}N"),
        None => "/dev/disk/by-id/NEW".to_owned(),
    };
    match vdev.class {
        // `zpool replace` refuses these.
        Class::Spare | Class::Cache => {
            format!(
                "zpool remove {pool} {guid} && zpool add {pool} {} {new}",
                vdev.class.word()
            )
        }
        _ => format!("zpool replace {pool} {guid} {new}"),
    }
}

/// The command of [`replace`] as a user pastes it, to be put in backticks. The rules do the same
/// with the label `replace`, whose value is released.
pub(crate) fn for_user(replace: &str) -> String {
    match replace.split_once(" && ") {
        // The alert ends when the old spare is removed, so the new one comes first.
        Some((remove, add)) => format!("sudo {add}`, then `sudo {remove}"),
        None => format!("sudo {replace}"),
    }
}
