//! The drives below a mounted device, from sysfs.

use std::collections::BTreeSet;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_host::mounts::Mount;
use gjallarhorn_host::root::Root;
use nix::sys::stat::{major, minor};

const BLOCKS: &str = "sys/class/block";
/// The most layers between a file system and its drives, such as LVM on LUKS on RAID.
const LAYERS: usize = 8;
/// Devices that do not say which drives are below them: zvols, files, and disks of the network.
const VIRTUAL: [&str; 5] = ["zd", "zvol", "loop", "nbd", "rbd"];
/// Devices that are made of others.
const STACKED: [&str; 4] = ["dm-", "md", "bcache", "root"];

/// What a file system is on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Device {
    /// Its drives, and its volume groups of LVM.
    pub(super) parts: BTreeSet<String>,
    /// Whether it is on further drives that cannot be seen.
    pub(super) has_more: bool,
}

impl Device {
    /// That of a mount. `None` if it has none, or one that may be in a pool. Blocks.
    pub(super) fn of(mount: &Mount, root: &Root) -> Option<Device> {
        let name = mount.source.strip_prefix("/dev/")?;
        let mut device = Device::default();
        device
            .parts
            .extend(name.strip_prefix("mapper/").and_then(volume_group));
        // The kernel calls the device that it has mounted itself `/dev/root`.
        let by_number = || {
            let number = root.place(Path::new("")).metadata().ok()?.dev();
            root.end_of(&format!(
                "sys/dev/block/{}:{}",
                major(number),
                minor(number)
            ))
            .ok()
        };
        let end = if name == "root" {
            by_number()
        } else {
            root.end_of(&format!("dev/{name}")).ok()
        };
        let end = end
            .as_deref()
            .and_then(|end| end.strip_prefix("/dev/").or_else(|| end.rsplit('/').next()));
        device.add(end.unwrap_or(name), root, LAYERS)?;
        Some(device)
    }

    fn add(&mut self, name: &str, root: &Root, layers: usize) -> Option<()> {
        let is_one_of = |kinds: &[&str]| kinds.iter().any(|kind| name.starts_with(kind));
        let drive = without_partition(name);
        let below = root
            .list(&format!("{BLOCKS}/{drive}/slaves"))
            .unwrap_or_default();
        if is_one_of(&VIRTUAL) {
            return None;
        }
        self.has_more |= below.is_empty() && (is_one_of(&STACKED) || name.contains(['/', ':']));
        self.parts.insert(drive.to_owned());
        // A name such as `disk-1` looks like that of a logical volume.
        if layers == LAYERS
            && root
                .text(&format!("{BLOCKS}/{drive}/dm/uuid"), 256)
                .is_ok_and(|id| !id.starts_with("LVM-"))
        {
            self.parts.retain(|part| part == drive);
        }
        below
            .iter()
            .try_for_each(|name| self.add(name, root, layers.checked_sub(1)?))
    }
}

/// The device mapper names a logical volume `GROUP-VOLUME`, with each `-` in these doubled.
fn volume_group(name: &str) -> Option<String> {
    match name.replace("--", "/").split('-').collect::<Vec<_>>()[..] {
        [group, _] if group != "luks" => Some(format!("group {group}")),
        _ => None,
    }
}

fn without_partition(device: &str) -> &str {
    let without_number = device.trim_end_matches(|letter: char| letter.is_ascii_digit());
    match without_number.strip_suffix('p') {
        Some(disk) if disk.ends_with(|letter: char| letter.is_ascii_digit()) => disk,
        _ if ["sd", "vd", "xvd"]
            .iter()
            .any(|disk| device.starts_with(disk)) =>
        {
            without_number
        }
        _ => device,
    }
}
