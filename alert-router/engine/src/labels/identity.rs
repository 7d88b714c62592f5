//! The labels of an alert that stay when the pod of its exporter is replaced.
//!
//! A label is left out only if the others still name the thing. Otherwise one alert could hide, or
//! silence, that about another thing.

use std::net::SocketAddr;

use super::affected_object::{AffectedObject, POD, is_address, node};
use super::packed::{PackedLabels, to_labels};
use super::pod_name::{GENERATED, deployment_of, is_scheduled_time, owner_of_pod, without_suffix};
use super::reporter::{Reporter, is_of_reporter};
use crate::labels::Labels;
use crate::names::hash_number;

/// Labels of a pod that some scrape configurations copy. They change with each version of its
/// workload.
const OF_VERSION: [&str; 3] = [
    "pod_template_hash",
    "controller_revision_hash",
    "pod_template_generation",
];
/// Labels that have another value in each pod.
const OF_ONE_POD: [&str; 5] = ["uid", "id", "container_id", "pod_ip", "image_id"];
/// Exporters whose `instance` is the address that they probe.
const PROBERS: [&str; 4] = ["blackbox", "snmp", "ipmi", "probe"];

/// What an alert, or a scrape target, is apart from the pod that reports it. Two with the same
/// identity are one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Identity {
    /// The labels that stay.
    pub labels: Labels,
    /// A regular expression for the label `pod`, if its workload counts and the rest of its name
    /// does not.
    pub pods: Option<String>,
}

impl Identity {
    /// The identity of an alert. Outside Kubernetes that is all its labels.
    #[must_use]
    pub fn of(labels: &Labels) -> Self {
        Self::if_movable(&labels.into()).unwrap_or_else(|| Self {
            labels: labels.clone(),
            pods: None,
        })
    }

    /// `None` if no label belongs to the reporter.
    pub(crate) fn if_movable(labels: &PackedLabels) -> Option<Self> {
        labels.get("instance")?;
        let reporter = Reporter::of(labels);
        let pods = match reporter {
            // Only with these does `pod` name the scraped pod, whose workload counts.
            Reporter::Exporter | Reporter::Itself => labels.get("pod").and_then(pods_like),
            _ => None,
        };
        let changes = |name: &str| match name {
            "pod" if pods.is_some() => true,
            _ => is_of_reporter(labels, name) || changes_with_pod(labels, reporter, name),
        };
        labels.iter().find(|(name, _)| changes(name))?;
        let labels = to_labels(labels.iter().filter(|(name, _)| !changes(name)));
        Some(Self { labels, pods })
    }

    /// The name, operator and value of each matcher of a silence for it.
    pub fn matchers(&self) -> impl Iterator<Item = (&str, &'static str, &str)> {
        let equal = self
            .labels
            .iter()
            .map(|(name, value)| (name.as_str(), "=", value.as_str()));
        equal.chain(self.pods.as_deref().map(|pods| ("pod", "=~", pods)))
    }

    /// Whether an alert is about the scraped pod itself. Another replica then says nothing about it
    /// while that pod exists.
    #[must_use]
    pub fn is_about_reporter(labels: &Labels) -> bool {
        let labels = PackedLabels::from(labels);
        Reporter::of(&labels) == Reporter::Itself
            && AffectedObject::from_labels(&labels).is_some_and(|object| object.kind == &POD)
    }

    /// Whether these are the labels of a scrape target, or of an alert, of kube-state-metrics.
    #[must_use]
    pub fn is_of_state_metrics(labels: &Labels) -> bool {
        Reporter::of(&labels.into()) == Reporter::StateMetrics
    }
}

/// A number that the alerts of one rule about one thing share, whatever their severity and the name
/// of its pod.
pub(crate) fn thing_id(labels: &PackedLabels) -> u64 {
    let has_pod = labels.get("pod").is_some();
    let lasting = labels.iter().filter_map(|(name, value)| match name {
        "severity" => None,
        "instance" if has_pod && is_address(value) => None,
        _ if has_pod && OF_ONE_POD.contains(&name) => None,
        "pod" | "exported_pod" => Some([name, owner_of_pod(value)]),
        "job_name" => Some([name, without_suffix(value, is_scheduled_time)]),
        _ => Some([name, value]),
    });
    hash_number(lasting.flatten().chain(node(labels).as_deref()))
}

/// Whether a label with this name may have another value after a move.
pub(crate) fn may_change(name: &str) -> bool {
    ["instance", "pod", "node"].contains(&name) || OF_VERSION.contains(&name)
}

fn changes_with_pod(labels: &PackedLabels, reporter: Reporter, name: &str) -> bool {
    let has = |name: &str| labels.get(name).is_some();
    match (reporter, name) {
        // A volume is reported by the kubelet of the node that has mounted it.
        (Reporter::Kubernetes, "instance" | "node") => has("persistentvolumeclaim") && has("job"),
        (Reporter::Kubernetes, _) => false,
        (_, "instance") => labels
            .get("pod")
            .is_some_and(|pod| is_replaceable_address(labels, reporter, pod)),
        (_, "node") => has("pod") && has("exported_node"),
        _ => OF_VERSION.contains(&name),
    }
}

/// Whether `instance` is the address of the pod, and not needed to tell hosts apart.
fn is_replaceable_address(labels: &PackedLabels, reporter: Reporter, pod: &str) -> bool {
    let has = |name: &str| labels.get(name).is_some();
    let is_address = labels
        .get("instance")
        .is_some_and(|instance| instance.parse::<SocketAddr>().is_ok());
    let is_probed =
        has("target") || has("module") || PROBERS.iter().any(|prober| pod.contains(prober));
    let is_of_daemon_set = reporter == Reporter::NodeExporter
        || (deployment_of(pod).is_none() && owner_of_pod(pod) != pod);
    let names_node = ["node", "nodename", "kubernetes_node"].into_iter().any(has);
    is_address && !is_probed && (!is_of_daemon_set || names_node)
}

/// A regular expression for the pods of the same workload; `None` if the name of this one stays, as
/// in a StatefulSet.
fn pods_like(pod: &str) -> Option<String> {
    let owner = deployment_of(pod).unwrap_or_else(|| owner_of_pod(pod));
    let is_plain = owner
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    // The name is not escaped, so it must have no character of a regular expression.
    if owner == pod || !is_plain {
        return None;
    }
    Some(format!(
        "{owner}-([013{GENERATED}]{{6,10}}-)?[{GENERATED}]{{5,15}}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn identity(text: &str) -> Identity {
        let pairs = text.split(' ').filter_map(|pair| pair.split_once('='));
        Identity::of(
            &pairs
                .map(|(name, value)| (name.to_owned(), value.to_owned()))
                .collect(),
        )
    }

    #[test]
    fn two_things_never_share_an_identity() {
        let metrics = "job=kube-state-metrics instance=10.1.0.7:8080 namespace=mon pod=kube-state-metrics-6d9f7c5b8-x2x4k";
        let exporter =
            "job=pg-exporter instance=10.1.0.7:9187 namespace=a pod=pg-exporter-6d9f7c5b8-x2x4k";
        for (common, one, other) in [
            (metrics, "node=pi-1", "node=pi-2"),
            (
                metrics,
                "deployment=wiki namespace=a",
                "deployment=wiki namespace=b",
            ),
            (metrics, "pod=wiki-0", "pod=wiki-1"),
            (metrics, "service=a", "service=b"),
            (metrics, "endpoint=a", "endpoint=b"),
            (metrics, "exported_pod=a", "exported_pod=b"),
            (exporter, "namespace=a", "namespace=b"),
            (exporter, "", "pod=other-exporter-6d9f7c5b8-x2x4k"),
            (exporter, "instance=db-1:5432", "instance=db-2:5432"),
            (
                "job=node-exporter pod=node-exporter-x2x4k",
                "instance=10.0.0.1:9100",
                "instance=10.0.0.2:9100",
            ),
            (
                "job=smartctl device=sda",
                "pod=smart-x2x4k instance=10.1.0.7:80",
                "pod=smart-q7wzn instance=10.1.1.7:80",
            ),
            (
                "job=ssh pod=blackbox-6d9f7c5b8-x2x4k",
                "instance=10.0.0.1:22",
                "instance=10.0.0.2:22",
            ),
            (
                "job=minio instance=10.1.0.7:80",
                "pod=minio-0",
                "pod=minio-1",
            ),
            (
                "job=kubelet",
                "instance=10.0.0.1:10250",
                "instance=10.0.0.2:10250",
            ),
            (
                "job=node",
                "instance=10.0.0.1:9100",
                "instance=10.0.0.2:9100",
            ),
        ] {
            assert_ne!(
                identity(&format!("{common} {one}")),
                identity(&format!("{common} {other}"))
            );
        }
    }

    #[test]
    fn a_node_is_its_name() {
        let reporter = "instance=10.1.0.7:8080 namespace=mon pod=kube-state-metrics-a container=kube-state-metrics \
                        service=kube-state-metrics endpoint=http";
        let node = "job=kube-state-metrics node=pi-2";
        assert_eq!(identity(&format!("{node} {reporter}")), identity(node));
    }

    #[test]
    fn a_name_with_other_characters_becomes_no_regular_expression() {
        assert_eq!(identity("job=a instance=b pod=.*-x2x4k").pods, None);
    }

    #[test]
    fn the_address_of_a_host_tells_things_apart_and_that_of_a_pod_does_not() {
        let id =
            |pod, instance| thing_id(&PackedLabels::new([("instance", instance), ("pod", pod)]));
        assert_eq!(
            id("wiki-x2x4k", "10.1.0.7:80"),
            id("wiki-q7wzn", "10.1.0.8:80")
        );
        assert_ne!(
            id("node-exporter-x2x4k", "10.0.0.1:9100"),
            id("node-exporter-q7wzn", "10.0.0.2:9100")
        );
    }
}
