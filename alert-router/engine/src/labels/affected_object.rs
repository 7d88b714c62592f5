//! Finds the object that an alert is about in its labels: the pod, volume, disk or address that a
//! person would name. It is never the address of the exporter that reported it.

use gjallarhorn_text::host::{bare, is_ip};

use super::packed::PackedLabels;
use super::pod_name::deployment_of;
use super::reporter::{Reporter, is_of_reporter, namespace_of_prometheus};
use crate::text::{clean, cut};

/// The longest name of an object or host, in UTF-16 units. Kubernetes allows 63 characters for each
/// half of a pod's name.
const MAX_NAME: usize = 64;

/// A kind of object that alerts are about.
#[derive(Debug, PartialEq)]
pub(crate) struct Kind {
    /// Labels that name such an object, the best first.
    labels: &'static [&'static str],
    /// The noun with which they are counted: `2 more pods`. Empty if there is no good one.
    pub(crate) noun: &'static str,
    /// Nouns that rules use for it at the beginning of a sentence, in lower case.
    pub(crate) nouns: &'static [&'static str],
    /// What its name needs so that a person can find it.
    pub(crate) scope: Scope,
}

/// What the name of an object needs so that a person can find it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The namespace, which is part of the name: `media/jellyfin-0`.
    Namespace,
    /// The host, which comes before it: `odin: …`.
    Host,
    /// Nothing.
    Everywhere,
}

const fn kind(
    labels: &'static [&'static str],
    noun: &'static str,
    nouns: &'static [&'static str],
    scope: Scope,
) -> Kind {
    Kind {
        labels,
        noun,
        nouns,
        scope,
    }
}

/// Objects that have a label of their own, the most specific first: a volume claim says more than
/// the pod that uses it.
const OBJECTS: [Kind; 15] = [
    kind(
        &["persistentvolumeclaim", "pvc"],
        "volume",
        &[
            "persistentvolume",
            "persistentvolumeclaim",
            "persistent",
            "volume",
            "longhorn",
        ],
        Scope::Namespace,
    ),
    kind(
        &["persistentvolume", "volume"],
        "volume",
        &["persistentvolume", "persistent", "volume"],
        Scope::Everywhere,
    ),
    kind(
        &["deployment"],
        "deployment",
        &["deployment"],
        Scope::Namespace,
    ),
    kind(
        &["statefulset"],
        "stateful set",
        &["statefulset"],
        Scope::Namespace,
    ),
    kind(
        &["daemonset"],
        "daemon set",
        &["daemonset"],
        Scope::Namespace,
    ),
    kind(
        &["replicaset"],
        "replica set",
        &["replicaset"],
        Scope::Namespace,
    ),
    kind(&["cronjob"], "cron job", &["cronjob"], Scope::Namespace),
    kind(&["job_name"], "job", &["job"], Scope::Namespace),
    kind(
        &["horizontalpodautoscaler"],
        "autoscaler",
        &["hpa"],
        Scope::Namespace,
    ),
    kind(
        &["poddisruptionbudget"],
        "disruption budget",
        &["pdb"],
        Scope::Namespace,
    ),
    kind(&["schedule"], "schedule", &["schedule"], Scope::Everywhere),
    kind(
        &["sans", "domain"],
        "certificate",
        &["certificate"],
        Scope::Everywhere,
    ),
    kind(
        &["exported_service"],
        "service",
        &["service"],
        Scope::Everywhere,
    ),
    kind(&["rulename"], "rule", &["rule"], Scope::Everywhere),
    kind(
        &["pool", "zpool"],
        "pool",
        &["zfs", "zpool", "pool"],
        Scope::Host,
    ),
];
pub(crate) const POD: Kind = kind(&["pod"], "pod", &["pod", "container"], Scope::Namespace);
/// Parts of a host. They come after pods, because the metrics of a pod's traffic have a `device`
/// label, too.
const HOST_PARTS: [Kind; 3] = [
    kind(
        &["mountpoint"],
        "file system",
        &["filesystem", "disk"],
        Scope::Host,
    ),
    kind(
        &["device", "disk", "interface", "master"],
        "device",
        &[
            "network",
            "interface",
            "bonding",
            "raid",
            "array",
            "disk",
            "drive",
            "device",
        ],
        Scope::Host,
    ),
    kind(&["ups_name", "sensor", "room"], "", &[], Scope::Host),
];
const UNIT: Kind = kind(
    &["name"],
    "unit",
    &["systemd", "service", "unit", "timer", "socket"],
    Scope::Host,
);
const CONTAINER: Kind = kind(&["name"], "container", &["container"], Scope::Host);
const RESOURCE: Kind = kind(
    &["name"],
    "",
    &["certificate", "cert", "application", "resource"],
    Scope::Namespace,
);
const NAMESPACE: Kind = kind(
    &["namespace"],
    "namespace",
    &["namespace"],
    Scope::Everywhere,
);
const ADDRESS: Kind = kind(
    &["instance"],
    "address",
    &["endpoint", "certificate"],
    Scope::Everywhere,
);
/// For alerts whose labels name only a host.
pub(crate) const HOST: Kind = kind(
    &["node"],
    "host",
    &["node", "host", "instance"],
    Scope::Everywhere,
);

/// Suffixes of systemd units.
const UNIT_SUFFIXES: [&str; 6] = [
    ".service", ".timer", ".socket", ".mount", ".path", ".target",
];
/// Labels that name a host.
const HOST_LABELS: [&str; 5] = ["node", "nodename", "kubernetes_node", "hostname", "host"];

/// Labels of the sender and of the exporter. They say nothing specific about an alert.
const UNSPECIFIC: [&str; 25] = [
    "rules",
    "default_severity",
    "grafana_folder",
    "datasource_uid",
    "ref_id",
    "rulename",
    "about",
    "gjallarhorn_test",
    "alertname",
    "severity",
    "node",
    "instance",
    "host",
    "hostname",
    "nodename",
    "job",
    "prometheus",
    "monitor",
    "endpoint",
    "service",
    "replica",
    "prometheus_replica",
    "metrics_path",
    "uid",
    "id",
];

/// Whether the value of this label can distinguish alerts for a person.
pub(crate) fn is_specific(name: &str) -> bool {
    !UNSPECIFIC.contains(&name) && !name.starts_with("__")
}

/// Whether a label is about the alert, and not about the exporter that reported it.
pub(crate) fn is_informative(labels: &PackedLabels, name: &str) -> bool {
    let of_exporter =
        ["pod", "container", "namespace"].contains(&name) && !is_from_kubernetes(labels);
    is_specific(name) && !of_exporter && !is_of_reporter(labels, name)
}

/// The object that an alert is about.
pub(crate) struct AffectedObject {
    pub(crate) kind: &'static Kind,
    /// The value of its label.
    pub(crate) label: String,
    /// The name for people: `media/jellyfin-0`, `/var`, `photos.example.org`.
    pub(crate) name: String,
    /// The host it is on, if one is known.
    pub(crate) host: Option<String>,
}

impl AffectedObject {
    /// The object that the labels name, or else the host.
    pub(crate) fn from_labels(labels: &PackedLabels) -> Option<Self> {
        let host = host(labels);
        let (kind, label) = find_object(labels).or_else(|| Some((&HOST, host.clone()?)))?;
        let name = if kind.scope == Scope::Namespace {
            in_namespace(labels, &label)
        } else {
            label.clone()
        };
        Some(Self {
            kind,
            label,
            name,
            host,
        })
    }

    /// The node in the place of the scraped pod, if the rule's text names only the node. An agent
    /// on each node reports in that way.
    pub(crate) fn or_node_in(self, text: &str, labels: &PackedLabels) -> Self {
        let is_only_scraped =
            self.kind == &POD && !is_from_kubernetes(labels) && !text.contains(&self.label);
        match value(labels, "node") {
            Some(node) if is_only_scraped && text.contains(&node) => Self {
                kind: &HOST,
                label: node.clone(),
                name: node,
                ..self
            },
            _ => self,
        }
    }

    /// Its name in a line that begins with `first`; `None` if both have the same name.
    pub(crate) fn name_beside(&self, first: &Self) -> Option<String> {
        match &self.host {
            Some(host) if self.kind.scope == Scope::Host && self.host != first.host => {
                Some(format!("{host} {}", self.name))
            }
            _ if self.name == first.name => None,
            _ => Some(self.name.clone()),
        }
    }
}

/// The kind of the affected object and the value of its label.
fn find_object(labels: &PackedLabels) -> Option<(&'static Kind, String)> {
    let by_label = |kind: &'static Kind| {
        Some((
            kind,
            kind.labels.iter().find_map(|label| value(labels, label))?,
        ))
    };
    // A probe has the URL that it checks as its instance.
    if let Some(instance) = value(labels, "instance")
        && instance.contains("://")
    {
        return Some((&ADDRESS, without_scheme(&instance)));
    }
    if let Some(object) = OBJECTS.iter().find_map(by_label) {
        return Some(object);
    }
    if is_from_kubernetes(labels)
        && let Some(pod) = by_label(&POD)
    {
        return Some(pod);
    }
    if let Some(named) = by_label(kind_of_name(labels)) {
        return Some(named);
    }
    if let Some(part) = HOST_PARTS.iter().find_map(by_label) {
        return Some(part);
    }
    // The pod that was scraped is affected only if it reports about itself.
    if Reporter::of(labels) == Reporter::Itself
        && let Some(pod) = by_label(&POD)
    {
        return Some(pod);
    }
    // A host says more than a namespace.
    let namespace = by_label(&NAMESPACE)?;
    if node(labels).is_some() || runs_beside_prometheus(labels) {
        None
    } else {
        Some(namespace)
    }
}

/// Whether the namespace is that of an exporter and of Prometheus, and so does not hint at what the
/// exporter watches.
fn runs_beside_prometheus(labels: &PackedLabels) -> bool {
    let is_exporter = Reporter::of(labels) == Reporter::Exporter && labels.get("pod").is_some();
    is_exporter && namespace_of_prometheus(labels) == value(labels, "namespace").as_deref()
}

/// The host of the affected object. If only the exporter's pod is known, its Deployment, or else
/// that pod.
pub(crate) fn host(labels: &PackedLabels) -> Option<String> {
    node(labels).or_else(|| {
        // That pod is the affected object, and not the place of one.
        if is_from_kubernetes(labels) {
            return None;
        }
        let pod = value(labels, "pod")?;
        Some(in_namespace(labels, deployment_of(&pod).unwrap_or(&pod)))
    })
}

/// The host's name, or its address if there is no name. The address of a pod is not one of a host.
pub(crate) fn node(labels: &PackedLabels) -> Option<String> {
    if let Some(name) = HOST_LABELS.iter().find_map(|label| value(labels, label)) {
        return Some(bare(&name).to_owned());
    }
    let instance = value(labels, "instance").filter(|instance| !instance.contains("://"))?;
    // Of all exporters in pods, only the node exporter listens on the node's own address.
    let in_pod =
        value(labels, "pod").is_some_and(|pod| !pod.contains("node")) && is_address(&instance);
    if in_pod {
        return None;
    }
    Some(bare(&instance).to_owned())
}

/// Whether the label `pod` names a pod that Kubernetes reports about, and not the one that was
/// scraped.
fn is_from_kubernetes(labels: &PackedLabels) -> bool {
    matches!(
        Reporter::of(labels),
        Reporter::StateMetrics | Reporter::Kubernetes
    )
}

/// The kind of object in the label `name`, which exporters use for many kinds.
fn kind_of_name(labels: &PackedLabels) -> &'static Kind {
    let name = labels.get("name").unwrap_or_default();
    if UNIT_SUFFIXES.iter().any(|suffix| name.ends_with(suffix)) {
        &UNIT
    } else if ["namespace", "exported_namespace", "project"]
        .iter()
        .any(|label| labels.get(label).is_some())
    {
        &RESOURCE
    } else {
        &CONTAINER
    }
}

/// A label's value as one clean line. If the exporter and the object have the same label,
/// Prometheus renames that of the object to `exported_…`. A label that is only about the exporter
/// has no value.
fn value(labels: &PackedLabels, name: &str) -> Option<String> {
    let exported = labels
        .iter()
        .find(|(label, _)| label.strip_prefix("exported_") == Some(name));
    let value = match exported {
        Some((_, value)) => value,
        None if is_of_reporter(labels, name) => return None,
        None => labels.get(name)?,
    };
    Some(cut(&clean(value), MAX_NAME)).filter(|value| !value.is_empty())
}

fn in_namespace(labels: &PackedLabels, name: &str) -> String {
    let namespace = value(labels, "pvc_namespace").or_else(|| value(labels, "namespace"));
    namespace.map_or_else(
        || name.to_owned(),
        |namespace| format!("{namespace}/{name}"),
    )
}

/// A URL without its scheme and last slash.
pub(crate) fn without_scheme(text: &str) -> String {
    text.replace("https://", "")
        .replace("http://", "")
        .trim_end_matches('/')
        .to_owned()
}

/// Whether this is an IP address and not a name.
pub(crate) fn is_address(instance: &str) -> bool {
    is_ip(bare(instance))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[expect(clippy::too_many_lines, reason = "a list of cases")]
    fn the_affected_object_is_found_in_the_labels() {
        let metrics = ("job", "kube-state-metrics");
        let exporter = ("pod", "node-exporter-x2");
        for (labels, name, host) in [
            (
                &[
                    metrics,
                    ("instance", "10.1.2.3:80"),
                    ("namespace", "a"),
                    ("pod", "b-0"),
                ][..],
                "a/b-0",
                None,
            ),
            (
                &[
                    metrics,
                    ("pod", "b-0"),
                    ("persistentvolumeclaim", "c"),
                    ("namespace", "a"),
                ],
                "a/c",
                None,
            ),
            (
                &[
                    ("job", "x"),
                    ("pod", "x-0"),
                    ("namespace", "a"),
                    ("instance", "10.1.2.3:80"),
                ],
                "a/x-0",
                Some("a/x-0"),
            ),
            (
                &[
                    ("job", "x"),
                    ("pod", "x-0"),
                    ("exported_pod", "b-0"),
                    ("namespace", "a"),
                ],
                "a/b-0",
                Some("a/b-0"),
            ),
            (
                &[
                    ("job", "pg-exporter"),
                    ("pod", "pg-1"),
                    ("namespace", "a"),
                    ("instance", "10.1.2.3:80"),
                ],
                "a",
                Some("a/pg-1"),
            ),
            (
                &[
                    ("job", "node-exporter"),
                    exporter,
                    ("instance", "192.168.1.2:9100"),
                ],
                "192.168.1.2",
                Some("192.168.1.2"),
            ),
            (
                &[
                    ("job", "pg-exporter"),
                    ("pod", "pg-6d9f7c5b8-x2x4k"),
                    ("namespace", "a"),
                    ("prometheus", "a/k"),
                ],
                "a/pg",
                Some("a/pg"),
            ),
            (
                &[
                    ("job", "node"),
                    ("instance", "192.168.1.2:9100"),
                    ("nodename", "odin"),
                ],
                "odin",
                Some("odin"),
            ),
            (
                &[
                    ("instance", "[fe80::1]:9100"),
                    ("mountpoint", "/var"),
                    ("device", "/dev/sda"),
                ],
                "/var",
                Some("fe80::1"),
            ),
            (
                &[
                    ("instance", "odin:9100"),
                    ("name", "nfs.service"),
                    ("namespace", "a"),
                ],
                "nfs.service",
                Some("odin"),
            ),
            (
                &[("instance", "odin:8080"), ("name", "jellyfin")],
                "jellyfin",
                Some("odin"),
            ),
            (
                &[
                    ("name", "tls"),
                    ("namespace", "cert-manager"),
                    ("exported_namespace", "a"),
                ],
                "a/tls",
                None,
            ),
            (
                &[
                    ("instance", "https://a.example/x/"),
                    ("node", "odin"),
                    ("pod", "blackbox"),
                ],
                "a.example/x",
                Some("odin"),
            ),
        ] {
            let object =
                AffectedObject::from_labels(&PackedLabels::new(labels.iter().copied())).unwrap();
            assert_eq!(
                (object.name.as_str(), object.host.as_deref()),
                (name, host),
                "{labels:?}"
            );
        }
        assert!(
            AffectedObject::from_labels(&PackedLabels::new([("alertname", "x"), ("instance", "")]))
                .is_none()
        );
    }
}
