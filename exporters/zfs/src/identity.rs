//! What tells a physical disk from others, and the parsers of the files that say it. Pure
//! functions.

use gjallarhorn_zfs::parse::model::Vdev;
use serde::{Deserialize, Serialize};

/// The longest text that is taken from a disk, in bytes.
const TEXT_LIMIT: usize = 200;

/// What is known of a physical disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Identity {
    /// Its serial number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub serial: Option<String>,
    /// Its World Wide Name, in hexadecimal digits. Most disks have it on their label too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wwn: Option<String>,
    /// Its model.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub model: Option<String>,
    /// Its size in bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub size: Option<u64>,
    /// What kind of disk it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub medium: Option<Medium>,
    /// Where it is connected: its name in `/dev/disk/by-path`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slot: Option<String>,
    /// Its bay according to `vdev_id.conf` or its enclosure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bay: Option<String>,
    /// The number of the partition that a pool was given; `None` for the whole disk.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partition: Option<u32>,
}

/// The kind of a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Medium {
    /// The kernel calls it rotational.
    Hdd,
    /// Flash that is not NVMe.
    Ssd,
    /// NVMe.
    Nvme,
}

impl Medium {
    /// Its word in metrics.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Medium::Hdd => "hdd",
            Medium::Ssd => "ssd",
            Medium::Nvme => "nvme",
        }
    }
}

impl Identity {
    /// What the pool itself says about a device, from the names in `/dev/disk` that it had when it
    /// last worked.
    #[must_use]
    pub fn of_vdev(vdev: &Vdev) -> Identity {
        let link = vdev
            .path
            .as_deref()
            .and_then(|path| path.strip_prefix("/dev/disk/by-id/"));
        let names = || {
            link.into_iter()
                .chain(vdev.devid.as_deref())
                .map(without_partition)
        };
        let both = names().find_map(|(name, _)| model_and_serial(name));
        let of_path = |path| {
            without_partition(path)
                .1
                .or_else(|| partition_of_kernel_name(path))
        };
        let partition = || {
            names()
                .find_map(|(_, number)| number)
                .or_else(|| of_path(vdev.path.as_deref()?))
        };
        Identity {
            serial: both.and_then(|(_, serial)| serial_number(serial.as_bytes())),
            wwn: names().find_map(|(name, _)| {
                wwn(name
                    .strip_prefix("wwn-0x")
                    .or(name.strip_prefix("scsi-3"))?)
            }),
            model: both.and_then(|(model, _)| text(model.replace('_', " ").as_bytes())),
            slot: vdev
                .phys_path
                .as_deref()
                .and_then(|slot| text(slot.as_bytes())),
            partition: if vdev.whole_disk { None } else { partition() },
            ..Identity::default()
        }
    }

    /// Whether both are one disk. Cheap USB enclosures all give the same serial number and WWN, and
    /// a disk with two paths has two slots.
    #[must_use]
    pub(crate) fn is_same(&self, other: &Identity) -> bool {
        let is_usb = |disk: &Identity| {
            disk.slot
                .as_deref()
                .is_some_and(|slot| slot.contains("-usb"))
        };
        let has_one_wwn =
            self.wwn.is_some() && self.wwn == other.wwn && !is_usb(self) && !is_usb(other);
        let agree = |a: &Option<String>, b: &Option<String>| a.is_none() || b.is_none() || a == b;
        let has_one_serial = self.serial.is_some() && self.serial == other.serial;
        agree(&self.serial, &other.serial)
            && (has_one_wwn || has_one_serial && agree(&self.slot, &other.slot))
    }
}

/// The part of a serial number that is on the label. A SAS disk of Seagate appends `0000` and eight
/// letters to its eight.
pub(crate) fn printed(serial: &str) -> &str {
    let Some((label, rest)) = serial.split_at_checked(8).filter(|_| serial.len() == 20) else {
        return serial;
    };
    let is_plain = serial
        .bytes()
        .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
    // Other makers fill a short number up with zeros.
    let is_filled = label.ends_with("000") || rest.starts_with("00000");
    let has_letter = label.bytes().any(|byte| byte.is_ascii_uppercase());
    if is_plain && has_letter && rest.starts_with("0000") && !is_filled {
        label
    } else {
        serial
    }
}

/// The 3 of `/dev/sda3` and `/dev/nvme0n1p3`.
fn partition_of_kernel_name(path: &str) -> Option<u32> {
    let name = path
        .strip_prefix("/dev/")
        .filter(|name| !name.contains('/'))?;
    let disk = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let has_letters = ["sd", "hd", "vd", "xvd"]
        .iter()
        .any(|kind| disk.starts_with(kind));
    let has_p = disk
        .strip_suffix('p')
        .is_some_and(|disk| disk.ends_with(|letter: char| letter.is_ascii_digit()));
    name.strip_prefix(disk)
        .filter(|_| has_letters || has_p)?
        .parse()
        .ok()
}

/// Splits `NAME-part3`.
fn without_partition(name: &str) -> (&str, Option<u32>) {
    let split = name
        .rsplit_once("-part")
        .and_then(|(disk, number)| Some((disk, Some(number.parse().ok()?))));
    split.unwrap_or((name, None))
}

/// Splits `ata-MODEL_SERIAL` and `nvme-MODEL_SERIAL_1`. The serial number in `usb-…` is often that
/// of the enclosure.
fn model_and_serial(name: &str) -> Option<(&str, &str)> {
    let nvme = name
        .strip_prefix("nvme-")
        .filter(|rest| !rest.starts_with("nvme."))
        .map(|rest| {
            let namespace = rest
                .rsplit_once('_')
                .filter(|(_, number)| number.parse::<u8>().is_ok() && number.len() < 3);
            namespace.map_or(rest, |(disk, _)| disk)
        });
    nvme.or(name.strip_prefix("ata-"))
        .or(name.strip_prefix("scsi-SATA_"))?
        .rsplit_once('_')
}

/// Printable text without the padding around it; `None` for anything else.
pub(crate) fn text(bytes: &[u8]) -> Option<String> {
    let text = str::from_utf8(bytes)
        .ok()?
        .trim_matches(|letter: char| letter == '\0' || letter.is_whitespace());
    let is_printable = text
        .bytes()
        .all(|byte| byte == b' ' || byte.is_ascii_graphic());
    (is_printable && (1..=TEXT_LIMIT).contains(&text.len())).then(|| text.to_owned())
}

/// A serial number. Disks that have none give zeros.
pub(crate) fn serial_number(bytes: &[u8]) -> Option<String> {
    text(bytes).filter(|serial| serial.bytes().any(|byte| byte != b'0'))
}

fn wwn(digits: &str) -> Option<String> {
    serial_number(digits.as_bytes())
        .filter(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

/// The serial number in the page 0x80 of a SCSI disk: two bytes of header, two of length, and the
/// text.
#[must_use]
pub fn serial_of_page(page: &[u8]) -> Option<String> {
    let [_, 0x80, high, low, rest @ ..] = page else {
        return None;
    };
    serial_number(rest.get(..usize::from(u16::from_be_bytes([*high, *low])))?)
}

/// The bay in the name of a link of sysfs: `3` for `enclosure_device:Slot 03`.
pub(crate) fn bay_of_link(link: &str) -> Option<String> {
    let name = link.strip_prefix("enclosure_device:")?;
    let mut numbers = name
        .split(|letter: char| !letter.is_ascii_digit())
        .filter(|digits| !digits.is_empty());
    match (
        numbers.next().and_then(|digits| digits.parse::<u32>().ok()),
        numbers.next(),
    ) {
        (Some(number), None) => Some(number.to_string()),
        _ => text(name.as_bytes()),
    }
}

/// What udev knows of a block device.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Udev {
    /// The disk.
    pub identity: Identity,
    /// The guid in the ZFS label on the device.
    pub member: Option<u64>,
}

impl Udev {
    /// The properties that are used.
    const KEYS: [&str; 11] = [
        "ID_BUS",
        "ID_SCSI_SERIAL",
        "ID_SERIAL_SHORT",
        "ID_WWN_WITH_EXTENSION",
        "ID_MODEL",
        "ID_PATH",
        "ID_VDEV",
        "ID_FS_TYPE",
        "ID_FS_UUID_SUB",
        "ID_PART_TABLE_TYPE",
        "ID_PART_ENTRY_TYPE",
    ];

    /// Parses a file of `/run/udev/data`.
    #[must_use]
    pub fn parse(file: &[u8]) -> Udev {
        let found: Vec<_> = properties(file).collect();
        let get = |key: &str| {
            found
                .iter()
                .find(|(name, _)| *name == key)
                .and_then(|(_, value)| text(value.as_bytes()))
        };
        // For a SCSI disk, the short serial number is its WWN.
        let short = || get("ID_SERIAL_SHORT").filter(|_| get("ID_BUS").as_deref() != Some("scsi"));
        let is_member = get("ID_FS_TYPE").as_deref() == Some("zfs_member");
        let identity = Identity {
            serial: get("ID_SCSI_SERIAL")
                .or_else(short)
                .and_then(|serial| serial_number(serial.as_bytes())),
            wwn: get("ID_WWN_WITH_EXTENSION").and_then(|name| wwn(name.strip_prefix("0x")?)),
            model: get("ID_MODEL").map(|model| model.replace('_', " ")),
            slot: get("ID_PATH"),
            bay: get("ID_VDEV"),
            ..Identity::default()
        };
        Udev {
            identity,
            member: get("ID_FS_UUID_SUB")
                .filter(|_| is_member)
                .and_then(|guid| guid.parse().ok()),
        }
    }

    /// The file with only the properties that are used.
    pub(crate) fn shortened(file: &[u8]) -> Vec<u8> {
        let link = Layout::parse(file)
            .link
            .map(|link| format!("S:disk/by-id/{link}\n"));
        properties(file)
            .map(|(key, value)| format!("E:{key}={value}\n"))
            .chain(link)
            .collect::<String>()
            .into_bytes()
    }
}

/// What udev knows of a block device that matters when its disk is replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// Its shortest name in `/dev/disk/by-id` that needs no quotes in a shell.
    pub(crate) link: Option<String>,
    /// Its partition table is a GPT.
    pub(crate) has_gpt: bool,
    /// It is an EFI system partition or a BIOS boot partition.
    pub(crate) boots: bool,
}

impl Layout {
    /// Parses a file of `/run/udev/data`.
    #[must_use]
    pub fn parse(file: &[u8]) -> Layout {
        const BOOT: [&str; 3] = [
            "c12a7328-f81f-11d2-ba4b-00a0c93ec93b",
            "21686148-6449-6e6f-744e-656564454649",
            "0xef",
        ];
        let links = lines(file).filter_map(|line| text(line.strip_prefix(b"S:disk/by-id/")?));
        let is_plain = |link: &String| {
            link.bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"-_.:".contains(&byte))
        };
        Layout {
            link: links
                .filter(is_plain)
                .min_by(|a, b| (a.len(), a).cmp(&(b.len(), b))),
            has_gpt: properties(file).any(|property| property == ("ID_PART_TABLE_TYPE", "gpt")),
            boots: properties(file)
                .any(|(key, value)| key == "ID_PART_ENTRY_TYPE" && BOOT.contains(&value)),
        }
    }
}

/// The complete lines of a file.
fn lines(file: &[u8]) -> impl Iterator<Item = &[u8]> {
    file.split_inclusive(|byte| *byte == b'\n')
        .filter_map(|line| line.strip_suffix(b"\n"))
}

/// The properties that are used, from complete lines.
fn properties(file: &[u8]) -> impl Iterator<Item = (&str, &str)> {
    let all = lines(file).filter_map(|line| {
        str::from_utf8(line.strip_prefix(b"E:")?)
            .ok()?
            .split_once('=')
    });
    all.filter(|(key, _)| Udev::KEYS.contains(key))
}
