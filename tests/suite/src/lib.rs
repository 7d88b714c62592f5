//! What holds between the parts: house rules, the contract of rules and metrics, and the chain from
//! disk to phone.
//!
//! The library judges (texts and tables in, findings out), so that each check can be shown a
//! planted mistake; the one test binary, `tests/main.rs`, lets it judge this checkout and drives
//! the real programs.
//!
//! - [`house`]: the dependencies between crates, and the commands and paths in documents.
//! - [`contract`]: rules against the family tables, alerts against the line on a locked phone.
//! - [`healthy_cluster`]: two weeks of a healthy cluster, in which no alert may fire.
//! - [`dashboards`]: the same contract for Grafana's JSON.
//! - [`quorum`]: the states of a real cluster, and what a stop of each node comes to.
//! - [`promtool`] and [`phone`]: the rules, Alertmanager and the router in simulated time.
//! - [`runbook`]: the commands a person is told to run.
//! - [`webhook`]: what Alertmanager would send. [`trace`]: what strace saw.

pub mod contract;
pub mod dashboards;
pub mod healthy_cluster;
pub mod house;
pub mod phone;
pub mod promtool;
pub mod quorum;
pub mod runbook;
pub mod trace;

pub use gjallarhorn_xtask::{tree, webhook};

/// The commit of the last release, from which the tests of an upgrade start.
pub const LAST_RELEASE: &str = "f6d6dd3c";
