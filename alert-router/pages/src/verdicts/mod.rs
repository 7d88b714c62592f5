//! The verdict on each pool, disk, backup, host, cluster, UPS and website. [`mod@house`] has them
//! all.
//!
//! No Rust code judges. `dashboards/source/verdicts.yml` does, for the router and for Grafana, and
//! [`judged`] has its queries.

pub(crate) mod house;
pub(crate) mod judged;

use serde::{Deserialize, Serialize};

/// How a thing is. The worst is the greatest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Verdict {
    /// Fresh data from a target that is up shows nothing wrong, and alerts can fire.
    Healthy,
    /// Data is missing.
    Unknown,
    /// Something is wrong, although no alert may fire yet.
    Warning,
    /// A critical alert fires.
    Critical,
}

/// What is judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Kind {
    Pool,
    Disk,
    Backup,
    /// Whether the claims and datasets of a host have a copy.
    Coverage,
    Host,
    Cluster,
    Ups,
    /// A website or a port.
    Website,
    /// The gateway, the internet or DNS.
    Network,
}
