//! The configuration file.
//!
//! The struct in `file.rs` has one field for each top-level key. The types of the targets' sections
//! are in [`crate::targets`].

mod access;
mod complaints;
mod conditions;
pub mod edit;
pub(crate) mod file;
mod for_engine;
mod heartbeat;
mod hours;
mod inhibit_rules;
pub(crate) mod matchers;
mod partner;
mod routes;
mod sections;
pub(crate) mod warnings;

pub use crate::names::is_name;
pub use access::{Access, BasicAuth};
pub use complaints::Complaint;
pub use complaints::complaints;
pub use file::{Config, TargetFlags};
pub use for_engine::for_engine;
pub use heartbeat::Heartbeat;
pub use hours::Hours;
pub use inhibit_rules::{Rule as InhibitRule, inhibit_rules};
pub use partner::{Partner, PartnerRole};
pub use routes::{Fallback, RouteNode};
pub use sections::{Endpoint, Reminder, Retention, Sender, Timing};

#[cfg(test)]
mod tests;
#[cfg(test)]
mod typed_tests;
