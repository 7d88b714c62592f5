//! From bytes to values. Pure: nothing here uses a file, clock, socket or the environment, and no
//! input makes it panic.
//!
//! - [`wire`]: dqlite's wire protocol. [`raft`]: its log on disk. [`etcd`]: etcd's gRPC API.
//! - [`files`]: MicroK8s' files. [`certificate`]: its certificates. [`snapd`]: snapd's response.
//! - [`cgroup`]: what the kernel counts for a service.

pub mod certificate;
pub mod cgroup;
pub mod etcd;
pub mod files;
pub mod kubernetes;
pub mod raft;
pub mod snapd;
pub mod wire;
