//! What Prometheus says about itself, and whether its alerts leave it.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Result, bail};
use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::query_path;
use gjallarhorn_daemon::api::prometheus_pages::{
    ActiveTargets, Alertmanager, Alertmanagers, Answer, Configuration, Found, Group, Page as _,
    Rules, Runtime, Target, TargetLabels,
};
use gjallarhorn_daemon::text::shown;
use serde::Deserialize;

use super::finding::{Finding, names};
use super::server::{address, configuration, date};
use crate::stack::network;
use crate::stack::prometheus_version::too_old_server;

/// How long it may take to list targets and Alertmanagers after a reload.
const DISCOVERY: Duration = Duration::from_secs(7);
const UNSCRAPED_MEMBERS: &str = "quorum_member_info unless on(cluster,node) quorum_own_member_info";

/// What Prometheus says about itself.
#[derive(Clone, Debug, Default)]
pub(super) struct Prometheus {
    /// What it scrapes.
    pub(super) targets: Vec<Target>,
    /// The roles that the scraped exporters have found.
    pub(super) roles: Vec<Series>,
    /// The hostnames that the scraped exporters see.
    pub(super) hosts: Vec<Series>,
    /// The same of the node_exporters.
    pub(super) nodes: Vec<Series>,
    /// The members of a cluster of which no scraped exporter says that it runs on them.
    pub(super) unscraped_members: Vec<Series>,
    /// Its rules.
    pub(super) groups: Vec<Group>,
    /// Whether its last reload worked; `None` if it does not say.
    pub(super) has_reloaded: Option<bool>,
    /// The URLs of the Alertmanagers that get its alerts; `None` if it does not list them.
    alertmanagers: Option<Vec<Alertmanager>>,
    /// `None` if it does not show its configuration.
    alerting: Option<Alerting>,
}

impl Prometheus {
    /// The names of the labels that it gives to what it scrapes.
    pub(super) fn target_labels(&self) -> BTreeSet<String> {
        self.targets
            .iter()
            .flat_map(|target| target.labels.others.keys().cloned())
            .collect()
    }

    /// The targets of the jobs whose name contains `job`.
    pub(super) fn targets_of(&self, job: &str) -> impl Iterator<Item = &Target> {
        self.targets
            .iter()
            .filter(move |target| target.labels.origin.job.contains(job))
    }
}

/// A series of a query.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Series {
    pub(super) metric: TargetLabels,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Config {
    alerting: Alerting,
}

/// The section `alerting`, or one of its Alertmanagers.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct Alerting {
    alert_relabel_configs: Vec<Relabel>,
    alertmanagers: Vec<Alerting>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct Relabel {
    action: String,
    target_label: String,
}

/// Asks Prometheus.
///
/// # Errors
/// It does not answer, or not as Prometheus does. It is too old for the rules.
pub(super) async fn ask(server: &Api) -> Result<Prometheus> {
    let has_reloaded = reload(server).await;
    let targets: ActiveTargets = server.ask().await?;
    if let Some(too_old) = too_old_server(server).await {
        bail!(too_old);
    }
    let roles = series(server, "gjallarhorn_role_active == 1").await?;
    let hosts = series(server, "node_conformity_info").await?;
    let nodes = series(server, "node_uname_info").await?;
    let unscraped_members = series(server, UNSCRAPED_MEMBERS).await?;
    let rules: Rules = server.ask().await?;
    // VictoriaMetrics has neither of these two pages.
    let alertmanagers: Option<Alertmanagers> = server.ask().await.ok();
    let config: Option<Configuration> = server.ask().await.ok();
    Ok(Prometheus {
        targets: targets.active_targets,
        roles,
        hosts,
        nodes,
        unscraped_members,
        groups: rules.groups,
        has_reloaded,
        alerting: config
            .and_then(|config| configuration::<Config>(&config.yaml).ok())
            .map(|config| config.alerting),
        alertmanagers: alertmanagers.map(|page| page.active_alertmanagers),
    })
}

/// The series of a query.
async fn series(server: &Api, query: &str) -> Result<Vec<Series>> {
    let answer: Answer<Found<Series>> = server.json(&query_path(query)).await?;
    Ok(answer.data.result)
}

/// Whether its last reload worked. If that was just now, waits for its effect.
async fn reload(server: &Api) -> Option<bool> {
    let response = server.page(Runtime::PATH).await.ok()?;
    let runtime = serde_json::from_slice::<Answer<Runtime>>(&response.body)
        .ok()?
        .data;
    if let Some(now) = date(&response) {
        tokio::time::sleep(
            DISCOVERY.saturating_sub(now.duration_since(runtime.last_config_time).unsigned_abs()),
        )
        .await;
    }
    Some(runtime.reload_config_success)
}

/// What keeps alerts from Alertmanager. `lacking` are the URLs of those without our Watchdog; the
/// others get it, whatever the URLs say.
pub(super) fn sending(prometheus: &Prometheus, lacking: &[&str]) -> Vec<Finding> {
    let Some(alertmanagers) = &prometheus.alertmanagers else {
        return vec![Finding::not_checked(
            "which Alertmanagers get its alerts, because it does not list them",
        )];
    };
    let is_listed = |url: &str| {
        alertmanagers
            .iter()
            .any(|one| network::is_same(&address(&one.url), &address(url)))
    };
    let unlisted = lacking.iter().copied().find(|url| !is_listed(url));
    let what = match names(alertmanagers.iter().map(|one| &one.url)).as_str() {
        "" => Some("no alert leaves Prometheus, because it knows no Alertmanager".to_owned()),
        others => unlisted.map(|_| format!("alerts are sent to {others} only")),
    };
    let target = shown(&unlisted.map_or("HOST:9093".into(), address));
    let lines = format!(
        "alerting:\n  alertmanagers:\n    - static_configs:\n        - targets: ['{target}']"
    );
    let relabelled = match &prometheus.alerting {
        Some(alerting) if !alerting.may_divert() => None,
        Some(_) => {
            Some("`alert_relabel_configs` may drop alerts, or change their name or severity")
        }
        None => Some(
            "whether `alert_relabel_configs` drops alerts, because it does not show its configuration",
        ),
    };
    let in_stack = "Set `alertmanager.enabled: true` in the values of kube-prometheus-stack";
    let unsent = |what: String| {
        Finding::of_setup(&what, "", "In prometheus.yml:", lines).in_chart(&what, in_stack, "")
    };
    what.map(unsent)
        .into_iter()
        .chain(relabelled.map(Finding::not_checked))
        .collect()
}

impl Alerting {
    /// Whether an alert may go another way than its rule and the Watchdog suggest.
    fn may_divert(&self) -> bool {
        let diverts = |rule: &Relabel| {
            matches!(
                rule.action.as_str(),
                "drop" | "keep" | "dropequal" | "keepequal"
            ) || matches!(rule.target_label.as_str(), "alertname" | "severity")
        };
        self.alert_relabel_configs.iter().any(diverts)
            || self.alertmanagers.iter().any(Alerting::may_divert)
    }
}
