//! Which labels of an alert only say who has reported it.
//!
//! The Prometheus operator gives each series `pod`, `container`, `namespace`, `service`, `endpoint`
//! and `instance` of the scraped pod. If the series has such a label itself, that stays
//! (`honorLabels`) or becomes `exported_…`. So the name of a label does not say whose it is.

use super::packed::PackedLabels;

/// Labels of kube-state-metrics that name an object which is in a namespace and on no node.
const ON_NO_NODE: [&str; 10] = [
    "deployment",
    "statefulset",
    "daemonset",
    "replicaset",
    "cronjob",
    "job_name",
    "horizontalpodautoscaler",
    "poddisruptionbudget",
    "persistentvolumeclaim",
    "resourcequota",
];
/// What the charts of kube-state-metrics call its port. Any other `endpoint` is an object that it
/// reports.
const PORTS: [&str; 5] = ["http", "https", "https-main", "http-metrics", "metrics"];

/// The program whose metric an alert uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reporter {
    /// kube-state-metrics reports about all objects of a cluster, wherever it runs.
    StateMetrics,
    /// A kubelet, or a rule that has left `job` out: `pod` is the affected one.
    Kubernetes,
    /// The node exporter reports about its host.
    NodeExporter,
    /// Another exporter reports about something else. Its namespace and service may be all that
    /// names that.
    Exporter,
    /// A program reports about itself: `pod` is where it runs.
    Itself,
}

impl Reporter {
    pub(super) fn of(labels: &PackedLabels) -> Self {
        let [job, service] = ["job", "service"].map(|name| labels.get(name).unwrap_or_default());
        let is_called = |part: &str| job.contains(part) || service.contains(part);
        if is_called("state-metrics") {
            Self::StateMetrics
        } else if job.is_empty() || job.contains("kubelet") || job.contains("cadvisor") {
            Self::Kubernetes
        } else if is_called("node-exporter") {
            Self::NodeExporter
        } else if is_called("exporter") {
            Self::Exporter
        } else {
            Self::Itself
        }
    }
}

/// The operator gives each alert the label `prometheus="NAMESPACE/NAME"`.
pub(crate) fn namespace_of_prometheus(labels: &PackedLabels) -> Option<&str> {
    Some(labels.get("prometheus")?.split_once('/')?.0)
}

/// Whether a label is certain to say nothing about the thing that has failed.
pub(crate) fn is_of_reporter(labels: &PackedLabels, name: &str) -> bool {
    match Reporter::of(labels) {
        // Without `instance` a rule has chosen the labels that it keeps, as TargetDown does.
        _ if labels.get("instance").is_none() => false,
        Reporter::StateMetrics => is_of_state_metrics(labels, name),
        Reporter::NodeExporter => {
            labels.get("pod").is_some()
                && ["pod", "container", "namespace", "service", "endpoint"].contains(&name)
        }
        Reporter::Kubernetes | Reporter::Exporter | Reporter::Itself => false,
    }
}

fn is_of_state_metrics(labels: &PackedLabels, name: &str) -> bool {
    let has = |name: &str| labels.get(name).is_some();
    let is_renamed = |name: &str| {
        labels
            .iter()
            .any(|(label, _)| label.strip_prefix("exported_") == Some(name))
    };
    let has_its_name = |name: &str| {
        labels
            .get(name)
            .is_some_and(|value| value.contains("state-metrics"))
    };
    // The series about a pod have its `uid`, also those about the pod of kube-state-metrics.
    let is_about_pod = has("uid") || (has("pod") && !has_its_name("pod"));
    let is_on_no_node = || ON_NO_NODE.into_iter().any(has);
    match name {
        "instance" => true,
        "pod" | "container" | "namespace" | "service" | "endpoint" | "node" if is_renamed(name) => {
            true
        }
        "pod" => !is_about_pod,
        "container" => !is_about_pod || has_its_name("container"),
        "namespace" => {
            !is_about_pod
                && !is_on_no_node()
                && !has("name")
                && (has("node") || has("persistentvolume"))
        }
        "node" => !is_about_pod && (is_on_no_node() || has("persistentvolume")),
        "service" => has_its_name("service"),
        "endpoint" => labels.get(name).is_some_and(|port| PORTS.contains(&port)),
        _ => false,
    }
}
