//! The pages on which Prometheus describes itself, with the fields that the commands read.

#![expect(missing_docs, reason = "Prometheus' API describes the fields")]

use std::collections::BTreeMap;

use gjallarhorn_engine::Labels;
use jiff::Timestamp;
use serde::Deserialize;
use serde::de::DeserializeOwned;

/// A path of the API that came with Prometheus 2.38.
pub const FORMAT_QUERY: &str = "/api/v1/format_query?query=up";

/// The `data` of a page of the API.
pub trait Page: DeserializeOwned {
    /// Where it is.
    const PATH: &str;
}

/// Every answer of the API.
#[derive(Deserialize)]
pub struct Answer<T> {
    pub data: T,
}

/// The result of a query.
#[derive(Deserialize)]
pub struct Found<T> {
    pub result: Vec<T>,
}

/// What it scrapes.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ActiveTargets {
    pub active_targets: Vec<Target>,
}

impl Page for ActiveTargets {
    const PATH: &str = "/api/v1/targets?state=active";
}

/// A scraped page.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Target {
    pub labels: TargetLabels,
    pub scrape_pool: String,
    pub scrape_url: String,
    pub scrape_interval: String,
    pub health: String,
    pub last_error: String,
}

/// The labels of a target, or of one of its series.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct TargetLabels {
    #[serde(flatten)]
    pub origin: Origin,
    pub role: String,
    pub hostname: String,
    #[serde(flatten)]
    pub others: BTreeMap<String, String>,
}

/// The labels that say where a series comes from.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(default)]
pub struct Origin {
    pub job: String,
    pub instance: String,
}

/// The rules that it has loaded.
#[derive(Default, Deserialize)]
pub struct Rules {
    pub groups: Vec<Group>,
}

impl Page for Rules {
    const PATH: &str = "/api/v1/rules?exclude_alerts=true";
}

/// Its alerting rules, which are a small part of [`Rules`].
#[derive(Default, Deserialize)]
pub(crate) struct AlertingRules {
    pub(crate) groups: Vec<Group>,
}

impl Page for AlertingRules {
    const PATH: &str = "/api/v1/rules?type=alert&exclude_alerts=true";
}

/// A group of rules.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Group {
    pub name: String,
    pub file: String,
    /// Seconds.
    pub interval: f64,
    pub rules: Vec<Rule>,
}

/// An alerting or a recording rule.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Rule {
    pub name: String,
    #[serde(rename = "type")]
    kind: String,
    pub query: String,
    /// Its `for`, in seconds.
    pub(crate) duration: f64,
    pub labels: Labels,
    pub annotations: Labels,
    pub health: String,
    pub last_error: String,
}

impl Rule {
    /// The alert that it is, or that it works for.
    pub fn alert(&self) -> &str {
        // A recording rule has the name of its series, and that of its alert in a label.
        if self.is_recording()
            && let Some(alert) = self.labels.get("alertname")
        {
            return alert;
        }
        &self.name
    }

    /// Whether it records a series, and is no alert.
    pub fn is_recording(&self) -> bool {
        self.kind == "recording"
    }
}

/// Its pending and firing alerts.
#[derive(Deserialize)]
pub struct Alerts {
    pub alerts: Vec<Alert>,
}

impl Page for Alerts {
    const PATH: &str = "/api/v1/alerts";
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Alert {
    pub state: String,
    pub annotations: Labels,
}

/// The Alertmanagers that get its alerts.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Alertmanagers {
    pub active_alertmanagers: Vec<Alertmanager>,
}

impl Page for Alertmanagers {
    const PATH: &str = "/api/v1/alertmanagers";
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Alertmanager {
    pub url: String,
}

/// The configuration that it runs with.
#[derive(Deserialize)]
pub struct Configuration {
    pub yaml: String,
}

impl Page for Configuration {
    const PATH: &str = "/api/v1/status/config";
}

/// Its last reload.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Runtime {
    pub reload_config_success: bool,
    pub last_config_time: Timestamp,
}

impl Page for Runtime {
    const PATH: &str = "/api/v1/status/runtimeinfo";
}

/// Its version.
#[derive(Deserialize)]
pub struct Build {
    pub version: String,
    /// Empty for other servers with this API, which give the version that they imitate.
    #[serde(default, rename = "goVersion")]
    pub go_version: String,
}

impl Page for Build {
    const PATH: &str = "/api/v1/status/buildinfo";
}
