//! Host names that only the DNS of a Kubernetes cluster resolves. A link to one leads nowhere on a
//! phone.

use crate::labels::packed::PackedLabels;
use crate::labels::pod_name::deployment_of;
use crate::labels::reporter::namespace_of_prometheus;

/// Namespaces in which monitoring is usually installed. None is a top-level domain.
const NAMESPACES: [&str; 8] = [
    "monitoring",
    "observability",
    "default",
    "kube-system",
    "kube-prometheus-stack",
    "prometheus",
    "grafana",
    "metrics",
];
/// Usual domains of a home network. A namespace may have such a name too.
const LAN_DOMAINS: [&str; 9] = [
    "lan",
    "home",
    "local",
    "internal",
    "localdomain",
    "intranet",
    "private",
    "homelab",
    "house",
];
/// How the charts and the operator end the names of their services.
const SERVICES: [&str; 4] = ["-prometheus", "-alertmanager", "-grafana", "-operated"];

/// Whether a host, in lower case, is a service or a pod. `labels` are those of the alert with the
/// link.
pub(super) fn is_inside_cluster(host: &str, has_port: bool, labels: &PackedLabels) -> bool {
    match host.trim_end_matches('.').split('.').collect::<Vec<_>>()[..] {
        [_, .., "svc" | "pod"]
        | [.., "cluster", "local"]
        | [_, _, "svc", ..]
        | [_, _, _, "svc", ..] => true,
        [name] => is_pod(name) || is_of_operator(name),
        [pod, service, ..] if is_pod(pod) && is_of_operator(service) => true,
        [service, domain] => is_in_namespace(service, domain, has_port, labels),
        _ => false,
    }
}

fn is_of_operator(service: &str) -> bool {
    service.ends_with("-operated") || service.contains("kube-prom")
}

/// A program without an external URL gives its hostname. `pi-1` and `prometheus-1` may be machines.
fn is_pod(name: &str) -> bool {
    let is_of_stateful_set = |(set, number): (&str, &str)| {
        let is_server = set.contains("prometheus") || set.contains("alertmanager");
        is_server
            && number
                .parse::<u8>()
                .is_ok_and(|number| number == 0 || set.contains('-'))
    };
    deployment_of(name).is_some() || name.rsplit_once('-').is_some_and(is_of_stateful_set)
}

/// `service.namespace` looks like `host.domain`, so something else has to show which it is.
fn is_in_namespace(service: &str, domain: &str, has_port: bool, labels: &PackedLabels) -> bool {
    let has_prometheus = namespace_of_prometheus(labels) == Some(domain);
    let is_of_chart = SERVICES.iter().any(|end| service.ends_with(end));
    if LAN_DOMAINS.contains(&domain) || domain.len() <= 3 {
        // The domain is a real one more often than not.
        is_of_chart && has_prometheus
    } else if has_prometheus || NAMESPACES.contains(&domain) {
        true
    } else {
        // A public site, such as one in `.media`, has no port.
        has_port && (is_of_chart || labels.get("namespace") == Some(domain))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn services_and_pods_are_told_from_hosts_of_the_house() {
        let labels = PackedLabels::new([("namespace", "home"), ("prometheus", "watch/kps")]);
        let inside = "kube-prom-stack-kube-prome-prometheus.observability grafana.monitoring grafana.watch kps-alertmanager.other \
                      a.b.svc a.b.svc.cluster.local. a.b.svc.k8s.example 10-1-0-7.a.pod.cluster.local prometheus-operated \
                      prometheus-k8s-0 alertmanager-main-1.alertmanager-operated.a grafana-6d9f7c5b8-x2x4k";
        let outside = "odin pi-1 prometheus prometheus-1 pi.lan odin.home odin.local odin.asgard odin.home.arpa odin.fritz.box \
                       my-prometheus.lan my-grafana.de grafana.monitoring.example.org grafana.svc.example.org 10.1.0.7 [fd00::1]";
        for (hosts, is_inside) in [(inside, true), (outside, false)] {
            for host in hosts.split(' ') {
                assert_eq!(is_inside_cluster(host, true, &labels), is_inside, "{host}");
            }
        }
    }
}
