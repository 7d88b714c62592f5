//! The part of the status that answers the daily questions about the whole house.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The things of the house, and its last week.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct House {
    /// Each pool, disk, backup, host, cluster, UPS and website, the worst first.
    pub subjects: Vec<Subject>,
    /// Why no subject can be healthy, as a sentence; otherwise `null`.
    pub subjects_problem: Option<String>,
    /// The faults that are seen now, and that the alert settings accept.
    pub accepted: Vec<Accepted>,
    /// The claims and datasets without a current copy: the largest first, at most 100 of a host.
    /// `null` if none is seen, but that is not known of all data.
    pub uncopied: Option<Vec<Uncopied>>,
    /// The hosts of which `uncopied` may lack data: their list is not known now, or is longer.
    pub uncopied_incomplete: Vec<String>,
    /// The alerts, maintenances and outages of the router that began or ended in the last seven
    /// days: the newest first, at most 100. `null` if the journal cannot be read or written.
    pub week: Option<Vec<Change>>,
    /// What was added or removed in the last seven days. `null` if Prometheus does not say.
    pub added_or_removed: Option<Vec<Thing>>,
}

/// How a thing is. Healthy needs fresh data from a target that is up.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// Nothing is wrong.
    Healthy,
    /// Data is missing.
    #[default]
    Unknown,
    /// Something is wrong, although no alert may fire yet.
    Warning,
    /// Act now.
    Critical,
}

/// What is judged.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// A ZFS pool.
    Pool,
    /// A physical disk.
    Disk,
    /// A backup.
    Backup,
    /// Whether the claims and datasets of a host have a copy.
    Coverage,
    /// A machine.
    Host,
    /// The quorum of a cluster.
    Cluster,
    /// A UPS.
    Ups,
    /// A website or a port.
    Website,
    /// The gateway, the internet or DNS.
    Network,
}

/// A fault that does not ring, and colours nothing.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct Accepted {
    /// The host of its thing, if that has one.
    pub host: Option<String>,
    /// `unit`, `mountpoint`, `disk`, `sensor`, `dataset`, `website` or `ups`.
    pub kind: String,
    /// The name of the thing, as the settings have it.
    pub name: String,
    /// The alert that it would have.
    pub alert: String,
    /// `off`, or `up to 8 errors`.
    pub setting: String,
}

/// One thing of the house.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct Subject {
    /// What it is.
    pub kind: Kind,
    /// As the messages call it.
    pub name: String,
    /// The host that it is or is on. A cluster, a UPS, a website and the network have none.
    pub host: Option<String>,
    /// The same as on the wall and in Grafana.
    pub verdict: Verdict,
    /// A few words for people, such as `DEGRADED` or `no data`.
    pub reason: String,
    /// The names of the warnings and critical alerts about it, also of those that still wait.
    pub alerts: Vec<String>,
    /// The used part of a pool, 0 to 1.
    pub used: Option<f64>,
    /// For a pool that has grown on each of the last four days. 365 means a year or more.
    pub full_in_days: Option<u16>,
    /// Whether the growth of a pool on each of those days is known.
    #[serde(default)]
    pub is_growth_known: bool,
}

/// A claim or dataset without a current copy on other disks.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct Uncopied {
    /// That of the claim or dataset.
    pub name: String,
    /// The host whose exporter lists it.
    pub host: String,
    /// As in the metric `backup_data_state`: `none`, `dropped`, `late`, `unknown` or `new`.
    pub state: String,
    /// Its size. Not every claim tells it.
    pub bytes: Option<f64>,
}

/// A thing that came or went.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Thing {
    /// Otherwise it was removed.
    pub added: bool,
    /// `host`, `pool`, `disk`, `backup` or `website`.
    pub kind: String,
    /// As the messages call it.
    pub name: String,
    /// The host that it is or is on, or that probes it.
    pub host: String,
}

/// An alert or a maintenance.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Change {
    /// What is or was wrong, for people.
    pub text: String,
    /// The hosts that it is about.
    pub hosts: Vec<String>,
    /// `critical`, `warning`, `info` or `maintenance`. Some releases did not store it.
    pub severity: Option<String>,
    /// `firing`, `unknown`, `over`, `removed`, `switched_off`, `not_seen_repaired` or
    /// `no_longer_reported`.
    pub standing: String,
    /// How long ago it began.
    pub age_seconds: u64,
    /// How long it lasted; `null` while it goes on.
    pub lasted_seconds: Option<u64>,
}
