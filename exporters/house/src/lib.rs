//! The house role: what a house depends on besides its pools and its cluster.
//!
//! - [`families`]: the table of all metrics, [`labels`] the values of their labels. Start here.
//! - [`exporter`]: the interface of the role for the program, with the polls.
//! - [`role`]: a round of each poll, and the readings that `explain` shows.
//! - [`source`]: reads files and asks servers. [`parse`]: parses what they say.
//! - [`observe`]: makes samples.
//! - [`discover`]: proposes the section of the configuration.
//!
//! Alerts and their texts are in `rules/`.

pub mod config;
pub mod discover;
mod explain;
pub mod exporter;
pub mod families;
pub mod labels;
pub mod observe;
pub mod parse;
pub mod role;
mod setup;
pub mod source;
