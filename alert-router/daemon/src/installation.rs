//! What the Helm chart tells the router about the way it was installed.

use std::net::SocketAddr;
use std::sync::LazyLock;

use gjallarhorn_engine::Commands;
use gjallarhorn_service::secret::{SecretFile, environment};
use serde::Deserialize;
use tracing::warn;

use crate::names::{hostname, is_host, short};

/// Not a key of the configuration, which the image of an earlier release would refuse.
const VARIABLE: &str = "GJALLARHORN_COMMANDS";

/// The commands for runbooks and for the router's own alerts. A mistake in them is no reason to
/// deliver no alert.
#[expect(
    clippy::disallowed_methods,
    reason = "read once, and the same for the whole process"
)]
pub static COMMANDS: LazyLock<Commands> = LazyLock::new(|| {
    let Ok(json) = std::env::var(VARIABLE) else {
        return Commands::default();
    };
    serde_json::from_str(&json).unwrap_or_else(|error| {
        warn!(%error, "{VARIABLE} is ignored: expected JSON such as [[\"old command\", \"new command\"]]");
        Commands::default()
    })
});

/// How the chart has installed this router; `None` without the chart. It is in the environment, so
/// that commands in the pod have it too, whatever the configuration is.
#[expect(
    clippy::disallowed_methods,
    reason = "read once, and the same for the whole process"
)]
pub static CHART: LazyLock<Option<Chart>> = LazyLock::new(|| {
    let json = std::env::var("GJALLARHORN_CHART").ok()?;
    let chart = serde_json::from_str(&json);
    chart
        .inspect_err(|error| warn!(%error, "GJALLARHORN_CHART is ignored"))
        .ok()
});

/// What `templates/router.yaml` of the chart writes.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Chart {
    /// The router fetches this project's alerts from Alertmanager, unless they come by webhook.
    pub fetches: bool,
    /// The chart has made an AlertmanagerConfig for RouterDown.
    pub has_router_down: bool,
    /// Where the token of an application in Discord is, if the owner has added one to the Secret.
    pub(crate) bot_token_file: Option<SecretFile>,
    /// `Flux` and `Argo CD`, if the cluster has them.
    pub(crate) gitops: Vec<String>,
    /// The second port, which others than Prometheus and Alertmanager may reach.
    pub(crate) pages_port: Option<u16>,
    /// The port of each node that leads there with plain HTTP.
    node_port: Option<u16>,
}

impl Chart {
    /// The URL of the pages on the router's own node.
    pub(crate) fn external_url(&self) -> Option<String> {
        let address = SocketAddr::new(environment("NODE_IP")?.parse().ok()?, self.node_port?);
        Some(format!("http://{address}"))
    }
}

/// Whether [`Chart::fetches`].
pub fn fetches_alerts() -> bool {
    CHART.as_ref().is_some_and(|chart| chart.fetches)
}

/// The name of the router's machine. In a pod, the hostname is the name of the pod.
pub fn machine() -> String {
    match environment("NODE_NAME") {
        Some(node) if is_host(&node) => short(&node).to_owned(),
        _ => hostname(),
    }
}
