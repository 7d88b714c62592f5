//! What the addon's Prometheus scrapes of three voters and the worker pi-4, with the labels that
//! the operator adds. The samples are written down here; `quorum::story` has those of real
//! exporters.

use std::collections::BTreeMap;

/// The state of a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Health {
    Well,
    Off,
    /// containerd hangs.
    NotReady,
    /// The host runs, and MicroK8s does not.
    Stopped,
    /// dqlite does not start, and so neither does kubelite.
    Damaged,
    /// `server.crt` has expired.
    Expired,
}
use Health::{Damaged, Expired, NotReady, Off, Well};

/// The state of a node, by its number and the minute.
pub(super) type Course = fn(u64, u64) -> Health;

const NODES: [u64; 4] = [1, 2, 3, 4];
const VOTERS: [u64; 3] = [1, 2, 3];
const STATE_METRICS: &str = "job=kube-state-metrics instance=10.1.0.7:8080 container=kube-state-metrics endpoint=http \
    namespace=observability pod=kube-prom-stack-kube-state-metrics-6c586bf4c8-x7k2p service=kube-prom-stack-kube-state-metrics";

/// The samples of one minute, by their series.
pub(super) fn scrape(course: Course, minute: u64) -> BTreeMap<String, u64> {
    let mut scrape = Scrape {
        course,
        minute,
        samples: BTreeMap::new(),
    };
    scrape.put("up", "job=gjallarhorn-router instance=pi-1", true);
    for node in NODES {
        scrape.targets(node);
        scrape.node_object(node);
    }
    for node in VOTERS
        .into_iter()
        .filter(|node| course(*node, minute) != Off)
    {
        scrape.exporter(node);
    }
    scrape.workloads();
    scrape.samples
}

struct Scrape {
    course: Course,
    minute: u64,
    samples: BTreeMap<String, u64>,
}

impl Scrape {
    /// Of two labels with one name, the later counts.
    fn put(&mut self, name: &str, labels: &str, value: impl Into<u64>) {
        let labels: BTreeMap<_, _> = labels
            .split_whitespace()
            .filter_map(|pair| pair.split_once('='))
            .collect();
        let labels: Vec<String> = labels
            .iter()
            .map(|(name, value)| format!("{name}={value:?}"))
            .collect();
        self.samples
            .insert(format!("{name}{{{}}}", labels.join(",")), value.into());
    }

    fn state(&mut self, name: &str, labels: &str, value: impl Into<u64>) {
        self.put(name, &format!("{STATE_METRICS} {labels}"), value);
    }

    fn health(&self, node: u64, minutes_ago: u64) -> Health {
        (self.course)(node, self.minute.saturating_sub(minutes_ago))
    }

    /// Kubernetes notices a change a minute later. Without its API, kube-state-metrics keeps what
    /// it had.
    fn is_ready(&self, node: u64, minutes_ago: u64) -> bool {
        matches!(self.health(node, minutes_ago + 1), Well | Expired)
    }

    /// Pods are ready three minutes after their Node.
    fn runs_pods(&self, node: u64) -> bool {
        (0..=3).all(|ago| self.is_ready(node, ago))
    }

    fn targets(&mut self, node: u64) {
        let health = self.health(node, 0);
        let serves = matches!(health, Well | NotReady);
        self.put(
            "up",
            &format!("job=gjallarhorn-exporter instance=pi-{node}"),
            health != Off,
        );
        let pod = format!("namespace=observability service=node-exporter pod=node-exporter-{node}");
        self.put(
            "up",
            &format!("job=node-exporter instance=pi-{node} {pod}"),
            health != Off,
        );
        let kubelet = "job=kubelet namespace=kube-system service=kubelet metrics_path=/metrics";
        // A kubelet has the API server check the token of Prometheus.
        let has_api = VOTERS.iter().any(|voter| self.health(*voter, 0) == Well);
        self.put(
            "up",
            &format!("{kubelet} instance=192.168.1.{node}:10250 node=pi-{node}"),
            serves && has_api,
        );
        if VOTERS.contains(&node) {
            let server = format!(
                "job=apiserver namespace=default service=kubernetes instance=192.168.1.{node}:16443"
            );
            self.put("up", &server, serves);
            if serves {
                // metrics-server runs on pi-3, and is started elsewhere after five minutes.
                let is_away = !self.is_ready(3, 0) && self.is_ready(3, 6);
                self.put(
                    "aggregator_unavailable_apiservice",
                    &format!("{server} name=v1beta1.metrics.k8s.io"),
                    is_away,
                );
            }
        }
    }

    fn node_object(&mut self, node: u64) {
        let is_ready = self.is_ready(node, 0);
        self.state(
            "kube_node_status_condition",
            &format!("node=pi-{node} condition=Ready status=true"),
            is_ready,
        );
        if !is_ready {
            let taint = if self.health(node, 1) == NotReady {
                "not-ready"
            } else {
                "unreachable"
            };
            self.state(
                "kube_node_spec_taint",
                &format!("node=pi-{node} key=node.kubernetes.io/{taint} effect=NoSchedule"),
                true,
            );
        }
    }

    fn workloads(&mut self) {
        let count = |is: &dyn Fn(u64) -> bool| {
            NODES
                .into_iter()
                .map(|node| u64::from(is(node)))
                .sum::<u64>()
        };
        let (ready, running) = (
            count(&|node| self.is_ready(node, 0)),
            count(&|node| self.runs_pods(node)),
        );
        // Only the first tolerates the taints of a sick node.
        for (set, wanted) in [
            ("namespace=kube-system daemonset=calico-node", 4),
            ("namespace=ingress daemonset=nginx", ready),
        ] {
            for number in ["desired", "current", "updated"] {
                self.state(
                    &format!("kube_daemonset_status_{number}_number_scheduled"),
                    set,
                    wanted,
                );
            }
            self.state("kube_daemonset_status_number_misscheduled", set, 4 - wanted);
            self.state("kube_daemonset_status_number_available", set, running);
        }
        // It has a volume on each node.
        for (name, value) in [
            ("replicas", 4),
            ("replicas_updated", 4),
            ("replicas_ready", running),
        ] {
            self.state(
                &format!("kube_statefulset_status_{name}"),
                "namespace=home statefulset=minio",
                value,
            );
        }
        let failed = (0..self.minute)
            .filter(|minute| (self.course)(1, *minute) == Expired)
            .count() as u64;
        self.state("kube_state_metrics_list_total", "result=error", failed);
        self.state(
            "kube_state_metrics_list_total",
            "result=success",
            self.minute - failed,
        );
        self.state("up", "", true);
    }

    /// It notices a change a minute after Prometheus, so that consequences fire before their cause.
    fn exporter(&mut self, own: u64) {
        let labels =
            format!("job=gjallarhorn-exporter instance=pi-{own} cluster=microk8s backend=dqlite");
        let answers = |health| matches!(health, Well | NotReady | Expired);
        let online: u64 = VOTERS
            .iter()
            .map(|node| u64::from(answers(self.health(*node, 1))))
            .sum();
        let written = (0..=self.minute)
            .rfind(|minute| answers((self.course)(own, *minute)))
            .unwrap_or(0);
        let of_cluster = [
            ("voters", 3),
            ("voters_online", online),
            ("ha_reported", 1),
            ("leader_confirmed", 1),
        ];
        let spare = ["margin", "failures_tolerable", "ha"].map(|name| (name, online - 2));
        for (name, value) in of_cluster
            .into_iter()
            .chain(spare)
            .chain([("store_writable", 1), ("raft_last_index", 600 * written)])
        {
            self.put(&format!("quorum_{name}"), &labels, value);
        }
        for node in NODES {
            let (health, labels) = (self.health(node, 1), format!("{labels} node=pi-{node}"));
            if self.health(own, 1) != Expired {
                self.put(
                    "quorum_kubernetes_node_ready",
                    &labels,
                    self.is_ready(node, 0),
                );
            }
            if VOTERS.contains(&node) {
                self.put("quorum_member_info", &format!("{labels} role=voter"), true);
                self.put("quorum_peer_up", &labels, answers(health));
                self.put(
                    "quorum_api_server_ready",
                    &labels,
                    matches!(health, Well | NotReady),
                );
                match health {
                    Expired => self.put(
                        "quorum_api_server_fault",
                        &format!("{labels} reason=certificate_expired"),
                        true,
                    ),
                    Damaged => self.put(
                        "quorum_member_down_cause",
                        &format!("{labels} cause=files_damaged"),
                        true,
                    ),
                    _ => {}
                }
            }
        }
    }
}
