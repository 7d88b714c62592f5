//! Which disks are members of an md array or of LVM, from sysfs. No disk is opened.

use gjallarhorn_host::root::Root;

use super::devices::text;

/// The most devices between a disk and its volume, such as LUKS and multipath.
const MOST_LAYERS: u8 = 4;

/// Whether the block device or one of its partitions is a member.
pub(super) fn is_member(root: &Root, block: &str, is_usb: bool) -> bool {
    let entries = root.list(&format!("sys/class/block/{block}"));
    let entries = entries.unwrap_or_default();
    let mut partitions = entries.iter().filter(|name| name.starts_with(block));
    is_held(root, block, is_usb, MOST_LAYERS)
        || partitions.any(|partition| is_held(root, partition, is_usb, MOST_LAYERS))
}

fn is_held(root: &Root, block: &str, is_usb: bool, layers: u8) -> bool {
    if layers == 0 {
        return false;
    }
    let holders = root.list(&format!("sys/class/block/{block}/holders"));
    holders.unwrap_or_default().iter().any(|holder| {
        let uuid = text(root, &format!("sys/class/block/{holder}/dm/uuid")).unwrap_or_default();
        // udev activates LVM on each USB disk that is plugged in, also on one that is only
        // visiting.
        let is_lvm = uuid.starts_with("LVM-") && !is_usb;
        holder.starts_with("md") || is_lvm || is_held(root, holder, is_usb, layers - 1)
    })
}

/// Whether an md array lacks a member, or is still rebuilding one.
pub(super) fn is_any_degraded(root: &Root) -> bool {
    let blocks = root.list("sys/class/block").unwrap_or_default();
    let mut arrays = blocks.iter().filter(|name| name.starts_with("md"));
    arrays.any(|array| {
        let missing = text(root, &format!("sys/class/block/{array}/md/degraded"));
        missing.is_some_and(|missing| missing != "0")
    })
}
