//! Rules for the sources of the project: dependencies between crates, forbidden words and the length of functions.
//! Each check returns its findings as sentences.

pub mod architecture;
pub mod commands;
pub mod graph;
pub mod links;
pub mod sources;

pub use graph::{Graph, Package};
