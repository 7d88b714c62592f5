//! The house role: what a house depends on besides its pools and its cluster.
//!
//! - `families`: the table of all metrics, `labels` the values of their labels. Start here.
//! - `exporter`: the interface of the role for the program, with the polls.
//! - `role`: a round of each poll, and the readings that `explain` shows.
//! - [`source`]: reads files and asks servers. [`parse`]: parses what they say.
//! - `observe`: makes samples.
//! - `discover`: proposes the section of the configuration.
//!
//! Alerts and their texts are in `rules/`.

mod config;
mod discover;
mod explain;
mod exporter;
mod families;
mod labels;
mod observe;
pub mod parse;
mod role;
mod setup;
pub mod source;

pub use config::{Config, Network, UpsAddress};
pub use exporter::HouseExporter;
pub use labels::{Flag, Layer};
