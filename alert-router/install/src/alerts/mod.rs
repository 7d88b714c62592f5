//! The alert settings of a user, and the rule files that follow from them.
//!
//! [`Source`] reads the file, and `gjallarhorn_rules` makes the rules. [`folder`] writes them,
//! [`reload`] has Prometheus load them, and [`review`] says whether they are in force. [`own`]
//! adds a person's own rules.
//!
//! `command` is the verb `alerts`. `gjallarhorn_rules` finds the cases of a setting in
//! `settings.rs`, and makes their rules in `custom.rs`. The Helm chart does the same in its
//! templates.

mod chart;
pub mod command;
mod file;
mod folder;
pub mod list;
mod names;
pub(crate) mod own;
mod own_metrics;
mod prometheus;
mod reload;
pub(crate) mod remark;
pub(crate) mod review;
mod schema;
mod setting;
mod source;
mod things;
mod unwatched;
mod value;

#[cfg(test)]
mod tests;

pub(crate) use folder::{FOLDER, OWN_PREFIX, differences};
pub(crate) use prometheus::are_applied;
pub use schema::schema;
pub(crate) use source::{RuleFile, beside};
pub use source::{SETTINGS, Source, rule_files};
