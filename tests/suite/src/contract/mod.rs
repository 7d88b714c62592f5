//! Checks that alert rules, metrics and notification texts fit together. Each check returns its
//! findings as sentences.
//!
//! - [`alerts`]: every alert has its annotations, a runbook and promtool tests.
//! - [`rules`], [`rule_tests`]: read the rule files and their promtool tests.
//! - [`query`]: parses PromQL. [`known_metrics`]: the metrics and labels that a query may use.
//! - [`joins`]: no second series makes a rule fail.
//! - [`line`]: the first line of a notification, as a locked phone shows it.
//! - [`inhibitions`]: which alerts explain which others, in the engine of the router.
//! - [`golden`]: compares what real programs did with a recording.

pub mod alerts;
pub mod golden;
pub mod inhibitions;
pub mod joins;
pub mod known_metrics;
pub mod line;
pub mod query;
pub mod rules;

pub use gjallarhorn_xtask::alerts::{page as phone, rule_tests};
