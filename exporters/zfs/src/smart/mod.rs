//! The smart role: what the disks of a host say about their own health, whether they are in a pool
//! or not.
//!
//! Asking a disk needs the rights of root, which the exporter does not have. So there are two
//! parts, with one file between them:
//!
//! - [`timer`] is the command `gjallarhorn-exporter read-smart`. It runs smartctl for each disk
//!   that is awake, and writes the file.
//! - `readings` is that file: the last output of smartctl for each disk, and how its error counts
//!   have changed.
//! - [`parse`] reads the output of smartctl.
//! - `exporter` is the role. It reads the file and makes the samples of `families`. It starts
//!   no process and stores nothing.

pub(crate) mod config;
mod explain;
mod exporter;
pub(crate) mod families;
mod growth;
mod observe;
pub mod parse;
pub(crate) mod readings;
mod setup;
mod smartd;
#[cfg(test)]
mod tests;
pub mod timer;

pub use exporter::SmartExporter;
pub use readings::Readings;

use std::collections::BTreeMap;
use std::path::Path;

use gjallarhorn_host::root::Root;
use gjallarhorn_service::Timestamp;

/// The temperatures in °C of the disks that were read lately, by serial number. Empty without the
/// timer. Blocks.
#[must_use]
pub(crate) fn temperatures(root: &Path, now: Timestamp) -> BTreeMap<String, i16> {
    let now = now.unix.as_secs();
    let disks = readings::Readings::current(&Root::new(root), now)
        .map(|readings| readings.disks)
        .unwrap_or_default();
    let of = |disk: readings::Disk| {
        // An old temperature says nothing of the present one.
        if !disk.is_fresh(now) {
            return None;
        }
        let celsius = disk.reading().ok()??.temperature?;
        Some((disk.serial, celsius))
    };
    disks.into_iter().filter_map(of).collect()
}
