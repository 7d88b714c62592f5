//! The quorum role: whether the cluster survives one more failure, and which node is safe to stop.
//!
//! - [`families`]: every metric of the role. Start here. [`labels`]: the values of their labels.
//! - [`source`]: reads bytes from the dqlite members, the Raft folder, MicroK8s' files, and the
//!   other nodes' exporters.
//! - [`parse`]: pure, from those bytes to values.
//! - [`model`]: pure, from these values to the state of the cluster: voters, quorum, leader, which
//!   node is safe to stop.
//! - `observe`: pure, from that state to samples. `explain`: the same as text.
//! - `readings`: pure, what the polls read last.
//! - [`role`]: the polls, and the role's own HTTP paths.
//! - [`exporter`]: the interface of the role for the program.
//!
//! The role only reads: no request that changes a cluster can be built from this crate.

pub mod config;
mod explain;
pub mod exporter;
pub mod families;
pub mod labels;
pub mod model;
mod observe;
pub mod parse;
mod readings;
pub mod role;
mod setup;
pub mod source;
