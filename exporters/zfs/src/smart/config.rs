//! The section `smart:` of the configuration file. The timer reads it.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Deserialize;

/// The settings of the smart role.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Config {
    /// Disks that are never asked.
    pub ignore: Vec<DiskKey>,
    /// Disks that are read once a day even if that wakes them.
    pub wake: Vec<DiskKey>,
    /// The option `-d` of smartctl, for disks whose type it does not find out.
    pub types: BTreeMap<DiskKey, DeviceType>,
}

/// How a person names a disk: its serial number, its name in `/dev/disk/by-path`, or `megaraid,N`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct DiskKey(pub(super) String);

impl TryFrom<String> for DiskKey {
    type Error = String;

    fn try_from(written: String) -> Result<DiskKey, String> {
        let key = written.trim();
        let key = key.strip_prefix("/dev/disk/by-path/").unwrap_or(key);
        if key.is_empty() || key.starts_with('/') {
            return Err(format!(
                "`{written}` is not a serial number, a name in /dev/disk/by-path, or `megaraid,N`"
            ));
        }
        Ok(DiskKey(key.to_owned()))
    }
}

/// A type of device, as smartctl calls it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct DeviceType(pub(super) String);

impl TryFrom<String> for DeviceType {
    type Error = String;

    fn try_from(written: String) -> Result<DeviceType, String> {
        let is_word = written
            .chars()
            .all(|letter| letter.is_ascii_alphanumeric() || ",+/-".contains(letter));
        if !is_word || !written.starts_with(|letter: char| letter.is_ascii_alphanumeric()) {
            return Err(format!(
                "`{written}` is not a type for the option `-d` of smartctl, such as `sat` or `sntrealtek`"
            ));
        }
        Ok(DeviceType(written))
    }
}

impl Config {
    /// Every disk that the section names.
    pub(super) fn keys(&self) -> impl Iterator<Item = &DiskKey> {
        self.ignore
            .iter()
            .chain(&self.wake)
            .chain(self.types.keys())
    }
}
