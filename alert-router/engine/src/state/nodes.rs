//! The nodes that an alert is about, for a maintenance and for inhibit rules.

use gjallarhorn_text::host::short;
use std::time::Duration;

use super::TrackedAlert;
use crate::labels::affected_object::host;

/// More nodes than an alert of a small cluster names.
const MAX_NODES: usize = 16;

/// The hosts whose absence explains an alert: those in its annotation `nodes`, or else its own.
pub(crate) fn of(alert: &TrackedAlert) -> Vec<String> {
    match alert.annotations.get("nodes") {
        Some(nodes) if !nodes.is_empty() => nodes.split_whitespace().map(str::to_owned).collect(),
        _ => Vec::from_iter(host(&alert.labels)),
    }
}

/// The same in a form on which all reporters agree: `Odin.home.arpa` is `odin`.
pub(crate) fn short_names(alert: &TrackedAlert) -> Vec<String> {
    of(alert)
        .iter()
        .take(MAX_NODES)
        .map(|name| short(name).to_ascii_lowercase())
        .collect()
}

/// Whether an alert says that its host does not answer.
pub(crate) fn is_host_down(alert: &TrackedAlert) -> bool {
    alert.labels.get("alertname") == Some("ExporterDown")
}

/// By how much an alert may fire before the one that says best what is wrong. One about a node
/// comes within 15 minutes.
pub(crate) fn head_start(alert: &TrackedAlert) -> Duration {
    let is_for_backups = alert.labels.get("job") == Some("gjallarhorn-exporter-backup");
    let minutes = match alert.labels.get("alertname") {
        Some("SourceStale") if alert.labels.get("role") == Some("quorum") => 10,
        Some("KubeAggregatedAPIDown") => 9,
        Some("TargetDown" | "KubeDaemonSetNotScheduled" | "KubeNodeDown") => 5,
        // Its hosts went away up to two minutes apart, and a later one may be critical.
        Some("ExporterDown") if of(alert).len() > 1 => 3,
        // The chart names that pod by its cluster, so it is not known on which node it ran.
        Some("ExporterDown") if is_for_backups => 5,
        // These wait as long as the alerts that say more about their app, and may be a scrape
        // and an evaluation ahead of them.
        Some("KubeDeploymentReplicasMismatch" | "KubeStatefulSetReplicasMismatch") => 3,
        Some("KubePodNotReady" | "KubePodCrashLooping") => 2,
        _ => 0,
    };
    Duration::from_secs(60 * minutes)
}
