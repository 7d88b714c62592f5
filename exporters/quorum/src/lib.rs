//! The quorum role: whether the cluster survives one more failure, and which node is safe to stop.
//!
//! - `families`: every metric of the role. Start here. `labels`: the values of their labels.
//! - `source`: reads bytes from the dqlite members, the Raft folder, MicroK8s' files, and the
//!   other nodes' exporters.
//! - [`parse`]: pure, from those bytes to values.
//! - `model`: pure, from these values to the state of the cluster: voters, quorum, leader, which
//!   node is safe to stop.
//! - `observe`: pure, from that state to samples. `explain`: the same as text.
//! - `readings`: pure, what the polls read last.
//! - `role`: the polls, and the role's own HTTP paths.
//! - `exporter`: the interface of the role for the program.
//!
//! The role only reads: no request that changes a cluster can be built from this crate.

mod config;
mod explain;
mod exporter;
mod families;
mod labels;
mod model;
mod observe;
pub mod parse;
mod readings;
mod role;
mod setup;
mod source;

pub use config::Config;
pub use exporter::{QuorumExporter, ask_as_member};
pub use role::SAFE_TO_STOP_PATH;
pub use source::etcd::members::from_list as etcd_members;
pub use source::peer_exporters::{MEMBERS_PATH, PATH as REPORT_PATH};
