//! The configuration file.
//!
//! The struct in `file.rs` has one field for each top-level key, with its default. A section has a
//! file of its name, or is in `sections.rs`. Those of the targets are in [`crate::targets`].
//!
//! `source` reads the file, `complaints` and `warnings` judge it, and `for_engine` makes the
//! engine's policy of it. `last_good` keeps the copy that runs in place of a bad file, and `edit`
//! changes the text for `setup`.

mod access;
pub mod complaints;
mod conditions;
mod discord_commands;
pub mod edit;
mod file;
pub mod for_engine;
mod heartbeat;
mod hours;
pub mod inhibit_rules;
pub mod last_good;
pub mod matchers;
mod partner;
mod routes;
mod sections;
pub mod source;
mod warnings;

pub use crate::names::is_name;
pub use access::{Access, BasicAuth};
pub use complaints::complaints;
pub use discord_commands::DiscordCommands;
pub use file::{Config, TargetFlags};
pub use for_engine::for_engine;
pub use heartbeat::Heartbeat;
pub use hours::Hours;
pub(crate) use inhibit_rules::Rule as InhibitRule;
pub use inhibit_rules::inhibit_rules;
pub use partner::{Partner, PartnerRole};
pub(crate) use routes::RouteNode;
pub use sections::{Endpoint, Sender};
pub(crate) use sections::{Retention, Timing};

#[cfg(test)]
mod tests;
#[cfg(test)]
mod typed_tests;
