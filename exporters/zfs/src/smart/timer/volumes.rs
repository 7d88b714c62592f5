//! Which disks are members of LVM, from sysfs. No disk is opened.

use gjallarhorn_host::root::Root;

/// The most devices between a disk and its volume, such as LUKS and multipath.
const MOST_LAYERS: u8 = 4;

/// Whether a block device, or one of its partitions, is a member of LVM.
pub(super) fn is_member(root: &Root, block: &str) -> bool {
    let entries = root.list(&format!("sys/class/block/{block}"));
    let entries = entries.unwrap_or_default();
    let is_held = |name: &str| is_held(root, name, MOST_LAYERS);
    let mut partitions = entries.iter().filter(|name| name.starts_with(block));
    is_held(block) || partitions.any(|name| is_held(name))
}

fn is_held(root: &Root, block: &str, layers: u8) -> bool {
    let holders = root.list(&format!("sys/class/block/{block}/holders"));
    // The role `host` reports an array of md that lacks a member.
    let mut holders = holders
        .iter()
        .flatten()
        .filter(|name| !name.starts_with("md"));
    holders.any(|holder| {
        let uuid = text(root, &format!("sys/class/block/{holder}/dm/uuid")).unwrap_or_default();
        uuid.starts_with("LVM-") || (layers > 1 && is_held(root, holder, layers - 1))
    })
}

/// A file of sysfs; `None` if it is empty or cannot be read.
pub(super) fn text(root: &Root, path: &str) -> Option<String> {
    root.text(path, 4096)
        .ok()
        .map(|text| text.trim().to_owned())
        .filter(|text| !text.is_empty())
}
