//! Reads the disks of a machine from sysfs and the database of udev. Everybody may read these
//! files, and the kernel answers from its memory, so a disk that sleeps or hangs is not asked.

use std::collections::BTreeMap;

use gjallarhorn_host::root::{Entry, Root};

use crate::identity::{
    Identity, Layout, Medium, Udev, bay_of_link, serial_number, serial_of_page, text,
};

pub(super) const BLOCKS: &str = "sys/class/block";
pub(super) const UDEV: &str = "run/udev/data";
/// The largest file.
const LIMIT: usize = 64 * 1024;
/// Block devices that are no disks.
const NO_DISKS: [&str; 8] = ["loop", "ram", "zram", "zd", "sr", "nbd", "rbd", "fd"];
/// The most layers between a device and its disk, such as LUKS on LVM on a partition.
const LAYERS_LIMIT: usize = 8;

/// A disk that is connected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Drive {
    /// The kernel's name for it, such as `sda` or `nvme0n1`.
    pub device: String,
    /// What is known of it.
    pub identity: Identity,
    /// Whether udev has looked at it, so that the ZFS labels on it are known.
    pub(super) is_probed: bool,
}

/// The block devices of a machine.
#[derive(Clone, Debug, Default)]
pub(crate) struct Host {
    drives: BTreeMap<String, Drive>,
    blocks: BTreeMap<String, Block>,
}

#[derive(Clone, Debug, Default)]
struct Block {
    /// The devices that it is on: the disk of a partition, or those below a device of the device
    /// mapper.
    below: Vec<String>,
    partition: Option<u32>,
    /// The guid in its ZFS label.
    member: Option<u64>,
    layout: Layout,
}

impl Host {
    /// Reads all block devices. What cannot be read is unknown. Blocks.
    #[must_use]
    pub(crate) fn read(root: &Root) -> Host {
        let mut host = Host::default();
        let has_enclosure = root
            .list("sys/class/enclosure")
            .is_ok_and(|names| !names.is_empty());
        let names = root.list(BLOCKS).unwrap_or_default();
        for name in names
            .into_iter()
            .filter(|name| !NO_DISKS.iter().any(|kind| name.starts_with(kind)))
        {
            let files = Files { root, name: &name };
            let udev = files
                .text("dev")
                .and_then(|number| root.read(&format!("{UDEV}/b{number}"), LIMIT).ok());
            let Udev { identity, member } = udev.as_deref().map(Udev::parse).unwrap_or_default();
            let partition = files.number("partition");
            let below = if partition.is_some() {
                files.parent().into_iter().collect()
            } else {
                files.list("slaves")
            };
            if partition.is_none() && below.is_empty() && files.exists("device") {
                let identity = files.complete(identity, has_enclosure);
                host.drives.insert(
                    name.clone(),
                    Drive {
                        device: name.clone(),
                        identity,
                        is_probed: udev.is_some(),
                    },
                );
            }
            let layout = udev.as_deref().map(Layout::parse).unwrap_or_default();
            host.blocks.insert(
                name,
                Block {
                    below,
                    partition,
                    member,
                    layout,
                },
            );
        }
        host
    }

    /// All disks.
    pub(crate) fn drives(&self) -> impl Iterator<Item = &Drive> {
        self.drives.values()
    }

    /// The disk that the block device `name` is on; `None` if there are several.
    #[must_use]
    pub(crate) fn drive(&self, name: &str) -> Option<&Drive> {
        self.below(name, LAYERS_LIMIT)
    }

    fn below(&self, name: &str, layers: usize) -> Option<&Drive> {
        self.drives.get(name).or_else(|| {
            let layers = layers.checked_sub(1)?;
            only(
                self.blocks
                    .get(name)?
                    .below
                    .iter()
                    .map(|name| self.below(name, layers)),
            )
        })
    }

    /// The number of the partition that the block device `name` is.
    pub(super) fn partition(&self, name: &str) -> Option<u32> {
        self.blocks.get(name)?.partition
    }

    /// The path of the block device `name` in `/dev/disk/by-id`.
    pub(super) fn by_id(&self, name: &str) -> Option<String> {
        Some(format!(
            "/dev/disk/by-id/{}",
            self.blocks.get(name)?.layout.link.as_ref()?
        ))
    }

    /// The same for a disk, if it has a GPT.
    pub(super) fn table(&self, drive: &Drive) -> Option<String> {
        self.blocks
            .get(&drive.device)
            .filter(|block| block.layout.has_gpt)
            .and_then(|_| self.by_id(&drive.device))
    }

    /// Whether a disk has a partition for a boot loader.
    pub(super) fn boots(&self, drive: &Drive) -> bool {
        self.blocks
            .values()
            .any(|block| block.layout.boots && block.below.contains(&drive.device))
    }

    /// The block devices whose ZFS label has this guid.
    pub(super) fn labelled(&self, guid: u64) -> impl Iterator<Item = &str> {
        self.blocks
            .iter()
            .filter(move |(_, block)| block.member == Some(guid))
            .map(|(name, _)| name.as_str())
    }
}

/// The first of `drives`, if all are known and are the same disk.
pub(super) fn only<'h>(mut drives: impl Iterator<Item = Option<&'h Drive>>) -> Option<&'h Drive> {
    let first = drives.next()??;
    for other in drives {
        let other = other?;
        if other != first && !other.identity.is_same(&first.identity) {
            return None;
        }
    }
    Some(first)
}

/// The folder of a block device in sysfs.
struct Files<'a> {
    root: &'a Root,
    name: &'a str,
}

impl Files<'_> {
    /// Adds to what udev knows of a disk.
    fn complete(&self, udev: Identity, has_enclosure: bool) -> Identity {
        let serial = |file| serial_number(&self.read(file)?);
        let mut bay = udev.bay;
        if bay.is_none() && has_enclosure {
            let links = self.list("device");
            bay = links.iter().find_map(|link| bay_of_link(link));
        }
        Identity {
            serial: (udev.serial)
                .or_else(|| serial_of_page(&self.read("device/vpd_pg80")?))
                .or_else(|| serial("device/serial"))
                .or_else(|| serial("serial")),
            model: udev.model.or_else(|| self.text("device/model")),
            // sysfs counts in units of 512 bytes, whatever the size of a sector is.
            size: self
                .number::<u64>("size")
                .and_then(|units| units.checked_mul(512))
                .filter(|size| *size > 0),
            medium: match self.number::<u8>("queue/rotational") {
                _ if self.name.starts_with("nvme") => Some(Medium::Nvme),
                rotational => {
                    rotational.map(|flag| if flag == 0 { Medium::Ssd } else { Medium::Hdd })
                }
            },
            bay,
            ..udev
        }
    }

    /// The disk of a partition: its folder is in that of the disk.
    fn parent(&self) -> Option<String> {
        let Entry::Link(target) = self.root.entry(&format!("{BLOCKS}/{}", self.name)).ok()? else {
            return None;
        };
        Some(target.parent()?.file_name()?.to_str()?.to_owned())
    }

    fn path(&self, file: &str) -> String {
        format!("{BLOCKS}/{}/{file}", self.name)
    }

    fn exists(&self, file: &str) -> bool {
        self.root
            .entry(&self.path(file))
            .is_ok_and(|entry| entry != Entry::Absent)
    }

    fn list(&self, folder: &str) -> Vec<String> {
        self.root.list(&self.path(folder)).unwrap_or_default()
    }

    fn read(&self, file: &str) -> Option<Vec<u8>> {
        self.root.read(&self.path(file), LIMIT).ok()
    }

    fn text(&self, file: &str) -> Option<String> {
        text(&self.read(file)?)
    }

    fn number<T: std::str::FromStr>(&self, file: &str) -> Option<T> {
        self.text(file)?.parse().ok()
    }
}
