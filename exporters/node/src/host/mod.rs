//! The host role: the space of file systems, memory, load and network traffic, which every host
//! needs watched.
//!
//! `families` has the metrics, and [`exporter`] the polls. `kernel`, `network` and `filesystems`
//! each read one source and make its samples. [`parse`] has their parsers, and selects the mounts
//! that are safe to ask.

mod explain;
pub mod exporter;
mod families;
mod filesystems;
mod kernel;
mod network;
pub mod parse;
#[cfg(test)]
mod tests;

/// The largest number of series of one source.
const SERIES_LIMIT: usize = 2000;
