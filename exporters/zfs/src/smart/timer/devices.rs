//! Finds the disks that smartctl can be asked about, in sysfs. No disk is opened.

use std::collections::BTreeSet;

use gjallarhorn_host::root::Root;

use super::volumes::{self, text};
use crate::disks::{Host, Identity, Medium};
use crate::smart::parse::Scan;
use crate::smart::readings::Disk;

/// `megaraid_sas` puts physical disks on the first two channels, so many on each, and virtual disks
/// on the others.
const DISKS_PER_CHANNEL: u32 = 128;
const PHYSICAL_CHANNELS: u32 = 2;
/// Words in the models of the disks of QEMU, VirtualBox, VMware and Hyper-V.
const VIRTUAL: [&str; 3] = ["qemu", "vbox", "virtual"];

/// A disk, before it is asked.
#[derive(Clone, Debug, Default)]
pub(super) struct Device {
    /// Such as `sda`, `nvme0` or `megaraid,3`.
    pub(super) name: String,
    /// The same in each run while it is the same disk.
    pub(super) key: String,
    /// The file for smartctl.
    pub(super) path: String,
    /// The option `-d` for smartctl.
    pub(super) kind: Option<String>,
    /// What the kernel knows of it.
    pub(super) identity: Identity,
    /// The block devices whose reads and writes reach it.
    pub(super) blocks: Vec<String>,
    /// Whether it is behind a USB bridge.
    pub(super) is_usb: bool,
    /// Whether it is a stick or a card.
    pub(super) is_removable: bool,
    /// Whether it is a member of a volume of a RAID controller or of LVM.
    pub(super) is_member: bool,
    /// Whether the kernel has suspended it. To open it would wake it.
    pub(super) is_suspended: bool,
}

impl Device {
    /// Whether the kernel's facts show that it has no SMART: it is a stick, a card or a virtual
    /// disk.
    pub(super) fn lacks_smart(&self) -> bool {
        let model = self.identity.model.as_deref().unwrap_or_default();
        let model = model.to_lowercase();
        self.is_removable || VIRTUAL.iter().any(|word| model.contains(word))
    }
}

/// The place of a block device on a MegaRAID controller.
struct RaidPlace {
    block: String,
    host: u32,
    /// The number of a disk that is passed through; `None` for a virtual disk.
    disk: Option<u32>,
}

/// All disks of the host. `boot` is the id of this boot.
pub(super) fn all(root: &Root, scan: &Scan, boot: &str) -> Vec<Device> {
    let host = Host::read(root);
    let drives = || host.drives().filter(|drive| drive.device.starts_with("sd"));
    let places: Vec<RaidPlace> = drives()
        .filter_map(|drive| raid_place(root, &drive.device))
        .collect();
    let is_virtual = |name: &str| {
        places
            .iter()
            .any(|place| place.block == name && place.disk.is_none())
    };
    let disks = drives().filter(|drive| !is_virtual(&drive.device));
    let disks = disks.map(|drive| block_device(root, &drive.device, &drive.identity, boot));
    let controllers = root.list("sys/class/nvme").unwrap_or_default();
    let nvme = controllers
        .iter()
        .filter_map(|name| nvme(root, name, &host));
    let raid = scan
        .megaraid
        .iter()
        .filter_map(|(host, disk)| behind_raid(*host, *disk, &places));
    disks.chain(nvme).chain(raid).collect()
}

fn block_device(root: &Root, name: &str, identity: &Identity, boot: &str) -> Device {
    let file =
        |file: &str| text(root, &format!("sys/class/block/{name}/{file}")).unwrap_or_default();
    let key = match (&identity.serial, &identity.slot) {
        (Some(serial), Some(slot)) => format!("{serial} {slot}"),
        (Some(serial), None) => serial.clone(),
        (None, _) => format!("{boot} {name} {}", file("diskseq")),
    };
    let place = root.end_of(&format!("sys/class/block/{name}/device"));
    let slot = identity.slot.as_deref().unwrap_or_default();
    let is_usb = place.is_ok_and(|place| place.contains("/usb")) || slot.contains("-usb");
    Device {
        name: name.to_owned(),
        key,
        // udev activates LVM on each USB disk that is plugged in, also on one that is only
        // visiting.
        is_member: !is_usb && volumes::is_member(root, name),
        path: format!("/dev/{name}"),
        kind: None,
        identity: identity.clone(),
        blocks: vec![name.to_owned()],
        is_usb,
        is_removable: file("removable") == "1",
        is_suspended: file("device/power/runtime_status") == "suspended",
    }
}

/// An NVMe controller of this host. One that has failed may have no block device.
fn nvme(root: &Root, name: &str, host: &Host) -> Option<Device> {
    let file = |file: &str| text(root, &format!("sys/class/nvme/{name}/{file}"));
    if file("transport").is_some_and(|transport| transport != "pcie") {
        return None;
    }
    let serial = file("serial");
    let drive = host
        .drives()
        .find(|drive| serial.is_some() && drive.identity.serial == serial);
    let known = drive
        .map(|drive| drive.identity.clone())
        .unwrap_or_default();
    Some(Device {
        name: name.to_owned(),
        key: format!(
            "{} {}",
            serial.as_deref().unwrap_or(name),
            file("address").unwrap_or_default()
        ),
        path: format!("/dev/{name}"),
        is_member: drive.is_some_and(|drive| volumes::is_member(root, &drive.device)),
        identity: Identity {
            serial,
            model: file("model"),
            medium: Some(Medium::Nvme),
            ..known
        },
        ..Device::default()
    })
}

fn raid_place(root: &Root, block: &str) -> Option<RaidPlace> {
    let folder = root
        .end_of(&format!("sys/class/block/{block}/device"))
        .ok()?;
    let mut address = folder
        .rsplit('/')
        .next()?
        .split(':')
        .map(|number| number.parse::<u16>().ok().map(u32::from));
    let host = address.next()??;
    let channel = address.next()??;
    let target = address.next()??;
    // The higher channels have the controller's volumes, which are no single disks.
    let disk = if channel < PHYSICAL_CHANNELS {
        Some(channel * DISKS_PER_CHANNEL + target)
    } else {
        None
    };
    let driver = text(root, &format!("sys/class/scsi_host/host{host}/proc_name"))?;
    if driver != "megaraid_sas" {
        return None;
    }
    Some(RaidPlace {
        block: block.to_owned(),
        host,
        disk,
    })
}

/// A disk behind a controller; `None` if it is passed through. As a block device it can tell
/// whether it is asleep.
fn behind_raid(host: u32, disk: u32, places: &[RaidPlace]) -> Option<Device> {
    let places = || places.iter().filter(|place| place.host == host);
    if places().any(|place| place.disk == Some(disk)) {
        return None;
    }
    Some(Device {
        name: format!("megaraid,{disk}"),
        key: format!("megaraid,{disk} {host}"),
        path: format!("/dev/bus/{host}"),
        kind: Some(format!("megaraid,{disk}")),
        is_member: true,
        blocks: places()
            .filter(|place| place.disk.is_none())
            .map(|place| place.block.clone())
            .collect(),
        ..Device::default()
    })
}

/// Gives the `earlier` disks of a RAID controller its present number, which the kernel may choose
/// anew at a boot. Of several controllers, nothing tells which is which.
pub(super) fn renumber(earlier: &mut [Disk], devices: &[Device]) {
    let controller = |key: &str| {
        let (_, number) = key.strip_prefix("megaraid,")?.split_once(' ')?;
        Some(number.to_owned())
    };
    let before: BTreeSet<String> = earlier
        .iter()
        .filter_map(|one| controller(&one.key))
        .collect();
    let now: BTreeSet<String> = devices
        .iter()
        .filter_map(|one| controller(&one.key))
        .collect();
    if before.len() != 1 || now.len() != 1 {
        return;
    }
    let number: String = now.into_iter().collect();
    for disk in earlier
        .iter_mut()
        .filter(|disk| disk.is_behind_controller())
    {
        disk.key = format!("{} {number}", disk.device);
    }
}

impl Device {
    /// The kernel's counts of the sectors that were read and written; `None` if they are unknown.
    /// They do not count the commands of smartctl.
    pub(super) fn traffic(&self, root: &Root) -> Option<String> {
        let of = |block: &String| {
            let stat = text(root, &format!("sys/class/block/{block}/stat"))?;
            let fields: Vec<&str> = stat.split_whitespace().collect();
            Some(format!("{} {} ", fields.get(2)?, fields.get(6)?))
        };
        self.blocks
            .iter()
            .map(of)
            .collect::<Option<String>>()
            .filter(|counts| !counts.is_empty())
    }
}
