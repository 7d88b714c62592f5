//! The host role: the space of file systems, memory, the CPU, disks, network traffic, the clock and
//! systemd's units, which every host needs watched.
//!
//! `families` has the metrics, `exporter` the polls and `explain` their text. [`parse`] has the
//! parsers, and selects the mounts that are safe to ask. Each other module reads one source and
//! makes its samples.

mod arrays;
mod clock;
mod disks;
mod explain;
mod exporter;
mod families;
mod filesystems;
mod kernel;
mod memory_errors;
mod network;
pub mod parse;
mod temperature;
mod units;

pub use exporter::HostExporter;
#[cfg(test)]
mod tests;

use std::path::Path;

use gjallarhorn_host::root::Root;
use gjallarhorn_service::{Failure, FailureKind, bounded};

/// The largest number of series of one source.
const SERIES_LIMIT: usize = 2000;
/// `/proc/stat` has a number for each interrupt, and a line for each CPU.
const LIMIT_BYTES: usize = 1 << 20;

fn parsed<T>(root: &Root, path: &str, parse: fn(&str) -> Option<T>) -> Result<T, Failure> {
    parse(&root.text(path, LIMIT_BYTES)?)
        .ok_or_else(|| Failure::new(FailureKind::Malformed, "read", format!("/{path}")))
}

/// Whether the exporter looks at the host from outside, as from a pod.
fn is_contained(root: &Root) -> bool {
    !root.is_own() || root.is_of_container()
}

/// The text of a small file of sysfs; `None` if it cannot be read.
fn attribute(directory: &Path, name: &str) -> Option<String> {
    let bytes = bounded::read_attribute(&directory.join(name), 512).ok()?;
    Some(String::from_utf8_lossy(bytes.trim_ascii()).into_owned())
}
