//! The alert settings of a user, and the rule files that follow from them.
//!
//! [`Source`] reads the file, and `gjallarhorn_rules` makes the rules. [`folder`] writes them,
//! [`reload`] has Prometheus load them, and [`review`] says whether they are in force.

mod catalogue;
mod file;
pub mod folder;
pub mod list;
mod names;
pub mod prometheus;
pub mod reload;
pub mod remark;
pub mod review;
mod schema;
mod setting;
mod source;
mod unwatched;
mod value;

#[cfg(test)]
mod tests;

pub use catalogue::{catalogue, default_number};
pub use folder::FOLDER;
pub use schema::schema;
pub use source::{LABEL, RuleFile, SETTINGS, Source, beside, rule_files};
