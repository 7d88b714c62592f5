//! Rules for the sources of the project: dependencies between crates and between modules, and the
//! commands and paths in documents. Each check returns its findings as sentences.

pub mod architecture;
pub mod commands;
pub mod graph;
pub mod imports;
pub mod links;

pub use graph::{Graph, Package};
