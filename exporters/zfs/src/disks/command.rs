//! Writes the command that replaces a device. Pure functions.

use gjallarhorn_zfs::parse::model::{Class, Vdev, VdevKind};

/// The command with `NEW` for the name of the new disk. The old one is given by its guid, which means no other disk after a reboot.
pub(super) fn replace(pool: &str, vdev: &Vdev, guid: u64, partition: Option<u32>) -> String {
    // A space is the only letter in the name of a pool that a shell treats specially.
    let pool = if pool.contains(' ') { format!("'{pool}'") } else { pool.to_owned() };
    let path = vdev.path.as_deref().unwrap_or_default();
    let is_mapped = ["/dev/mapper/", "/dev/dm-", "/dev/disk/by-id/dm-"].iter().any(|start| path.starts_with(start));
    let new = match partition {
        _ if vdev.kind == VdevKind::File => "/path/to/NEW".to_owned(),
        _ if is_mapped => "/dev/mapper/NEW".to_owned(),
        Some(number) => format!("/dev/disk/by-id/NEW-part{number}"),
        None => "/dev/disk/by-id/NEW".to_owned(),
    };
    match vdev.class {
        // `zpool replace` refuses these.
        Class::Spare | Class::Cache => {
            format!("zpool remove {pool} {guid} && zpool add {pool} {} {new}", vdev.class.word())
        }
        _ => format!("zpool replace {pool} {guid} {new}"),
    }
}
