//! The node role: checks whether a host is configured as Kubernetes needs it, and finds out what
//! turns swap on.
//!
//! - `families`: the table of all metrics, `labels` the values of their labels. Start here.
//! - `exporter`: the interface of the role for the program, with the polls. The list of swap
//!   devices is read at each scrape and when it changes, everything else in the background.
//! - `role`: a round of each poll, and the readings that the polls share.
//! - `source` reads the files, [`parse`] parses them.
//! - `swap_causes`: which service or file turns on a swap device. `activations`: how often swap
//!   was turned on.
//! - `observe`: pure functions that make checks and samples. If a value is unknown, there is no
//!   sample.
//! - `record`: a recording for `--root`, without secrets.
//! - [`host`]: a second role, with the file systems, memory, load and network of the same host.
//!
//! Alerts and their texts are in `rules/`.

mod activations;
mod config;
mod explain;
mod exporter;
mod families;
pub mod host;
mod labels;
mod observe;
pub mod parse;
mod record;
mod role;
mod source;
mod swap_causes;

pub use config::Config;
pub use exporter::NodeExporter;
pub use record::record;
#[cfg(test)]
mod tests;
