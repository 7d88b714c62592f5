//! The key `bays` of the configuration.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Deserialize;

use super::Identity;
use crate::identity::printed;

/// The longest name of a bay, in letters. It is part of the line on the lock screen.
const LONGEST: usize = 16;

/// What people call the bays, by slot or by serial number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "BTreeMap<String, String>")]
pub struct Bays(BTreeMap<String, String>);

impl TryFrom<BTreeMap<String, String>> for Bays {
    type Error = String;

    fn try_from(written: BTreeMap<String, String>) -> Result<Bays, String> {
        let mut bays = BTreeMap::new();
        for (written, name) in &written {
            let key = written
                .strip_prefix("/dev/disk/by-path/")
                .unwrap_or(written);
            if key.is_empty() || key.contains('/') {
                return Err(format!(
                    "bays: `{written}` is neither a name in /dev/disk/by-path nor a serial number"
                ));
            }
            let name = name.trim();
            let name = name
                .strip_prefix("bay ")
                .or(name.strip_prefix("Bay "))
                .unwrap_or(name);
            if !(1..=LONGEST).contains(&name.chars().count()) || name.contains(char::is_control) {
                return Err(format!(
                    "bays: `{written}` needs a name of 1 to {LONGEST} letters; write `SLOT: NAME`"
                ));
            }
            if bays.insert(key.to_owned(), name.to_owned()).is_some() {
                return Err(format!("bays: `{key}` is there twice"));
            }
        }
        Ok(Bays(bays))
    }
}

impl Bays {
    /// The bay of a disk: its name here, or else what the machine calls it.
    pub(super) fn of<'a>(&'a self, disk: &'a Identity) -> Option<&'a str> {
        let named = self.0.iter().filter(|(key, _)| names(key, disk));
        // A serial number says more than a slot.
        let best = named.max_by_key(|(key, _)| is_serial(key, disk));
        best.map(|(_, name)| name.as_str()).or(disk.bay.as_deref())
    }

    /// The keys that fit none of these disks.
    #[must_use]
    pub(crate) fn unused(&self, disks: &[&Identity]) -> Vec<&str> {
        self.0
            .keys()
            .map(String::as_str)
            .filter(|key| !disks.iter().any(|disk| names(key, disk)))
            .collect()
    }
}

fn is_serial(key: &str, disk: &Identity) -> bool {
    disk.serial
        .as_deref()
        .is_some_and(|serial| serial == key || printed(serial) == key)
}

/// Whether `key` means this disk. udev makes two links for a SATA port, `…-ata-3` and `…-ata-3.0`,
/// and two for a USB port.
fn names(key: &str, disk: &Identity) -> bool {
    let plain = |slot: &str| {
        let slot = match slot.strip_suffix(".0") {
            Some(port) if slot.contains("-ata-") => port,
            _ => slot,
        };
        slot.replace("-usbv2-", "-usb-").replace("-usbv3-", "-usb-")
    };
    is_serial(key, disk)
        || disk
            .slot
            .as_deref()
            .is_some_and(|slot| plain(slot) == plain(key))
}
