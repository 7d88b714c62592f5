//! What is known of the API servers and Nodes of Kubernetes.

use std::collections::{BTreeMap, BTreeSet};

use crate::labels::ApiFault;
use crate::parse::kubernetes::{Node, Version};

/// What is known of Kubernetes at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Kubernetes {
    /// The time, in seconds since 1970 UTC.
    pub now: u64,
    /// The name of this host.
    pub host: String,
    /// Each API server that was asked, by the address of the member on its host. On a node without
    /// dqlite only its own is, with an empty address.
    pub servers: BTreeMap<String, ApiState>,
    /// The Nodes, or why they are unknown.
    pub nodes: Result<Vec<Node>, String>,
    /// The versions of the snaps, by the same addresses.
    pub snaps: BTreeMap<String, Version>,
    /// Workers whose stop was approved, and that have not changed since.
    pub stopping: BTreeSet<String>,
}

/// The state of an API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ApiState {
    /// It is ready.
    Ready,
    /// It is ready, but was down within the last minute.
    JustStarted,
    /// It is not ready.
    Faulty(ApiFault),
    /// It could not be asked, for this reason.
    Unknown(String),
}
