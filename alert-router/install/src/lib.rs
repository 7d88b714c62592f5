//! The commands that install the router and prove that alerts arrive. None runs in the service.
//!
//! `setup` changes a machine, `check` finds its mistakes, `alerts` puts a user's alert settings
//! into force, and `send_test` rings the phone. Start at the `run` of each. Their `flags` are
//! declared here, and `outcome` has their exit codes.
//!
//! `stack` is what they know of Prometheus, Alertmanager and systemd. `local` asks the router on
//! this machine, and `running` whether it runs with its file. What `setup` and `check` do for a
//! kind of target is beside that target, in the daemon.

pub mod alerts;
pub mod check;
pub mod flags;
pub mod local;
pub mod outcome;
pub mod running;
pub mod send_test;
pub mod setup;
mod stack;
