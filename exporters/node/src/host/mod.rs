//! The host role: the space of file systems, memory, the CPU, disks and network traffic, which
//! every host needs watched.
//!
//! `families` has the metrics, and `exporter` the polls. `kernel`, `network`, `filesystems`,
//! `disks` and `temperature` each read one source and make its samples. [`parse`] has their
//! parsers, and selects the mounts that are safe to ask.

mod disks;
mod explain;
mod exporter;
mod families;
mod filesystems;
mod kernel;
mod network;
pub mod parse;
mod temperature;

pub use exporter::HostExporter;
#[cfg(test)]
mod tests;

use std::path::Path;

use gjallarhorn_service::bounded;

/// The largest number of series of one source.
const SERIES_LIMIT: usize = 2000;

/// The text of a small file of sysfs; `None` if it cannot be read.
fn attribute(directory: &Path, name: &str) -> Option<String> {
    let bytes = bounded::read_attribute(&directory.join(name), 512).ok()?;
    Some(String::from_utf8_lossy(bytes.trim_ascii()).into_owned())
}
