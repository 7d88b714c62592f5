//! The pages on which Prometheus describes itself, with the fields that the commands read.

use std::collections::BTreeMap;

use gjallarhorn_engine::Labels;
use jiff::Timestamp;
use serde::Deserialize;
use serde::de::DeserializeOwned;

/// A path of the API that came with Prometheus 2.38.
pub(crate) const FORMAT_QUERY: &str = "/api/v1/format_query?query=up";

/// The `data` of a page of the API.
pub(crate) trait Page: DeserializeOwned {
    /// Where it is.
    const PATH: &str;
}

/// Every answer of the API.
#[derive(Deserialize)]
pub(crate) struct Answer<T> {
    pub(crate) data: T,
}

/// The result of a query.
#[derive(Deserialize)]
pub(crate) struct Found<T> {
    pub(crate) result: Vec<T>,
}

/// What it scrapes.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ActiveTargets {
    pub(crate) active_targets: Vec<Target>,
}

impl Page for ActiveTargets {
    const PATH: &str = "/api/v1/targets?state=active";
}

/// A scraped page.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Target {
    pub(crate) labels: TargetLabels,
    pub(crate) scrape_pool: String,
    pub(crate) scrape_url: String,
    pub(crate) scrape_interval: String,
    pub(crate) health: String,
    pub(crate) last_error: String,
}

/// The labels of a target, or of one of its series.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct TargetLabels {
    #[serde(flatten)]
    pub(crate) origin: Origin,
    pub(crate) role: String,
    pub(crate) hostname: String,
    #[serde(flatten)]
    pub(crate) others: BTreeMap<String, String>,
}

/// The labels that say where a series comes from.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(default)]
pub(crate) struct Origin {
    pub(crate) job: String,
    pub(crate) instance: String,
}

/// The rules that it has loaded.
#[derive(Default, Deserialize)]
pub(crate) struct Rules {
    pub(crate) groups: Vec<Group>,
}

impl Page for Rules {
    const PATH: &str = "/api/v1/rules?exclude_alerts=true";
}

/// A group of rules.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Group {
    pub(crate) name: String,
    pub(crate) file: String,
    /// Seconds.
    pub(crate) interval: f64,
    pub(crate) rules: Vec<Rule>,
}

/// An alerting or a recording rule.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Rule {
    pub(crate) name: String,
    #[serde(rename = "type")]
    kind: String,
    pub(crate) labels: Labels,
    pub(crate) annotations: Labels,
    pub(crate) health: String,
    pub(crate) last_error: String,
}

impl Rule {
    /// The alert that it is, or that it works for.
    pub(crate) fn alert(&self) -> &str {
        // A recording rule has the name of its series, and that of its alert in a label.
        if self.is_recording()
            && let Some(alert) = self.labels.get("alertname")
        {
            return alert;
        }
        &self.name
    }

    pub(crate) fn is_recording(&self) -> bool {
        self.kind == "recording"
    }
}

/// Its pending and firing alerts.
#[derive(Deserialize)]
pub(crate) struct Alerts {
    pub(crate) alerts: Vec<Alert>,
}

impl Page for Alerts {
    const PATH: &str = "/api/v1/alerts";
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Alert {
    pub(crate) state: String,
    pub(crate) annotations: Labels,
}

/// The Alertmanagers that get its alerts.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Alertmanagers {
    pub(crate) active_alertmanagers: Vec<Alertmanager>,
}

impl Page for Alertmanagers {
    const PATH: &str = "/api/v1/alertmanagers";
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Alertmanager {
    pub(crate) url: String,
}

/// The configuration that it runs with.
#[derive(Deserialize)]
pub(crate) struct Configuration {
    pub(crate) yaml: String,
}

impl Page for Configuration {
    const PATH: &str = "/api/v1/status/config";
}

/// Its last reload.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Runtime {
    pub(crate) reload_config_success: bool,
    pub(crate) last_config_time: Timestamp,
}

impl Page for Runtime {
    const PATH: &str = "/api/v1/status/runtimeinfo";
}

/// Its version.
#[derive(Deserialize)]
pub(crate) struct Build {
    pub(crate) version: String,
    /// Empty for other servers with this API, which give the version that they imitate.
    #[serde(default, rename = "goVersion")]
    pub(crate) go_version: String,
}

impl Page for Build {
    const PATH: &str = "/api/v1/status/buildinfo";
}
