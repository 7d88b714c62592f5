//! Faults on real dqlite clusters: what the exporters must report, and whether a node that is
//! called safe to stop really is.
//!
//! - [`scenarios`]: the list of scenarios. Start here.
//! - [`faults`]: how each fault is caused. [`expectation`]: one expected sample; `expected`: the
//!   samples of each state.
//! - [`play`]: runs a scenario, with the steps in `scenario_run`. [`safe_to_stop`]: asks the
//!   exporters about a node.
//! - [`stop_result`]: the result of stopping one node. [`report`]: all results as Markdown.
//! - [`random`]: random faults, and a real stop after each "yes".
//! - [`runbook`]: the commands that end an alarm of etcd.

pub mod expectation;
mod expected;
pub mod faults;
pub mod play;
pub mod random;
pub mod report;
pub mod runbook;
pub mod safe_to_stop;
mod scenario_run;
pub mod scenarios;
pub mod stop_result;
