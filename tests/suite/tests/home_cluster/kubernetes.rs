//! The series of kube-state-metrics, the kubelets and the API servers during a course. They are
//! played, with the labels that kube-prometheus-stack gives them.
//!
//! Each node but the first has an app with a volume on it, and each node has a pod of MinIO.

use gjallarhorn_engine::Labels;

use super::course::{Course, Health, MINUTE, What};
use super::{labels, name};

/// A scrape target.
pub(crate) struct Target {
    pub(crate) labels: Labels,
    /// `None` if it is down.
    pub(crate) page: Option<Page>,
}

/// Samples, each with its name and its own labels.
#[derive(Default)]
pub(crate) struct Page(pub(crate) Vec<(String, Labels, u64)>);

impl Page {
    pub(crate) fn put(&mut self, name: &str, text: &str, value: impl Into<u64>) {
        self.0.push((name.to_owned(), labels(text), value.into()));
    }
}

/// The Deployment with a volume on this node.
pub(crate) fn app(node: u8) -> String {
    format!("wiki-{}", name(node))
}

/// All targets at one time. Their order is always the same.
pub(crate) fn targets(course: &Course, second: u64) -> Vec<Target> {
    let now = Moment { course, second };
    let mut targets = vec![now.state_metrics()];
    targets.extend((1..=course.nodes).map(|node| now.kubelet(node)));
    targets.extend((1..=course.members).map(|node| now.api_server(node)));
    targets
}

#[derive(Clone, Copy)]
struct Moment<'a> {
    course: &'a Course,
    second: u64,
}

impl Moment<'_> {
    fn health(self, node: u8) -> Health {
        self.course.health(node, self.second)
    }

    fn is_ready(self, node: u8) -> bool {
        self.course.is_ready(node, self.second)
    }

    /// Its pods were evicted, and it takes no new ones.
    fn is_emptied(self, node: u8) -> bool {
        matches!(self.health(node), Health::Drained | Health::Full)
    }

    /// Kubernetes replaces the pods of a node that has not been ready for five minutes.
    fn is_given_up(self, node: u8) -> bool {
        (self.second.saturating_sub(5 * MINUTE)..=self.second)
            .step_by(10)
            .all(|then| !self.course.is_ready(node, then))
    }

    /// Pods need two minutes to start.
    fn runs_daemons(self, node: u8) -> bool {
        let mut lately = self.course.lately(node, self.second, 2 * MINUTE);
        self.is_ready(node) && lately.all(Health::has_pods)
    }

    fn runs_apps(self, node: u8) -> bool {
        let mut lately = self.course.lately(node, self.second, 2 * MINUTE);
        self.runs_daemons(node) && !lately.any(|was| matches!(was, Health::Drained | Health::Full))
    }

    fn has_dead_app(self, node: u8) -> bool {
        let mut begun = self.course.begun(What::DeadApp, self.second);
        begun.any(|scene| scene.node == node && scene.time.contains(&self.second))
    }

    fn count(self, is_counted: impl Fn(u8) -> bool) -> u64 {
        (1..=self.course.nodes)
            .filter(|node| is_counted(*node))
            .count() as u64
    }

    fn serves(self, node: u8) -> bool {
        self.health(node).has_kubelite() && self.health(node) != Health::Expired
    }

    fn kubelet(self, node: u8) -> Target {
        let labels = labels(&format!(
            "job=kubelet namespace=kube-system service=kubelet endpoint=https-metrics metrics_path=/metrics \
             instance=192.168.1.{node}:10250 node={}",
            name(node)
        ));
        // A kubelet has an API server check the token of Prometheus.
        let has_api = (1..=self.course.members).any(|member| self.serves(member));
        if !self.serves(node) || !has_api {
            return Target { labels, page: None };
        }
        let page = Some(Page::default());
        Target { labels, page }
    }

    fn api_server(self, node: u8) -> Target {
        let labels = labels(&format!(
            "job=apiserver namespace=default service=kubernetes endpoint=https instance=192.168.1.{node}:16443"
        ));
        if !self.serves(node) {
            return Target { labels, page: None };
        }
        // metrics-server runs on pi-3, until it is started elsewhere.
        let is_away = !self.is_ready(3) && !self.is_given_up(3);
        let mut page = Page::default();
        page.put(
            "aggregator_unavailable_apiservice",
            "name=v1beta1.metrics.k8s.io",
            is_away,
        );
        let page = Some(page);
        Target { labels, page }
    }

    fn state_metrics(self) -> Target {
        let earlier = self.course.begun(What::NewStateMetrics, self.second);
        let number = 5 + earlier.count();
        let labels = labels(&format!(
            "job=kube-state-metrics instance=10.1.0.{number}:8080 container=kube-state-metrics endpoint=http \
             namespace=observability service=kube-prom-stack-kube-state-metrics \
             pod=kube-prom-stack-kube-state-metrics-6c586bf4c8-x{number}k2p"
        ));
        let mut page = Page::default();
        for node in 1..=self.course.nodes {
            self.node(&mut page, node);
            self.minio_pod(&mut page, node);
            if node > 1 {
                self.app(&mut page, node);
            }
        }
        self.sets(&mut page);
        self.lists(&mut page);
        let page = Some(page);
        Target { labels, page }
    }

    fn node(self, page: &mut Page, node: u8) {
        let health = self.health(node);
        let node_label = format!("node={}", name(node));
        page.put("kube_node_info", &node_label, true);
        let is_drained = health == Health::Drained;
        page.put("kube_node_spec_unschedulable", &node_label, is_drained);
        for (condition, is_true) in [
            ("Ready", self.is_ready(node)),
            ("DiskPressure", health == Health::Full),
        ] {
            let labels = format!("{node_label} condition={condition} status=true");
            page.put("kube_node_status_condition", &labels, is_true);
        }
        if !self.is_ready(node) {
            let taint = match health {
                Health::NotReady => "not-ready",
                _ => "unreachable",
            };
            let labels = format!("{node_label} key=node.kubernetes.io/{taint} effect=NoSchedule");
            page.put("kube_node_spec_taint", &labels, true);
        }
    }

    fn app(self, page: &mut Page, node: u8) {
        let app = app(node);
        let deployment = format!("namespace=home deployment={app}");
        let is_dead = self.has_dead_app(node);
        for (name, value) in [
            ("spec_replicas", true),
            ("status_replicas_updated", true),
            (
                "status_replicas_available",
                self.runs_apps(node) && !is_dead,
            ),
        ] {
            page.put(&format!("kube_deployment_{name}"), &deployment, value);
        }
        // The pod on a dead node stays, because no kubelet confirms its end.
        if !self.is_emptied(node) {
            let pod = format!("namespace=home pod={app}-5f6d7c8b9d-7hq2m");
            self.pod(page, &pod, &app, Some(node));
            let kills = self.course.count(node, What::AtLimit, self.second);
            let status = "kube_pod_container_status";
            let container = format!("{pod} container=app");
            page.put(&format!("{status}_restarts_total"), &container, kills);
            if is_dead {
                let reason = format!("{container} reason=CrashLoopBackOff");
                page.put(&format!("{status}_waiting_reason"), &reason, true);
            }
            if kills > 0 {
                let reason = format!("{container} reason=OOMKilled");
                page.put(&format!("{status}_last_terminated_reason"), &reason, true);
            }
        }
        if self.is_emptied(node) || self.is_given_up(node) {
            let pod = format!("namespace=home pod={app}-5f6d7c8b9d-zx4kc");
            self.pod(page, &pod, &app, None);
        }
    }

    fn minio_pod(self, page: &mut Page, node: u8) {
        let pod = format!("namespace=storage pod=minio-{node}");
        let place = if self.is_emptied(node) {
            None
        } else {
            Some(node)
        };
        self.pod(page, &pod, &format!("data-minio-{node}"), place);
    }

    /// Without a node, it is pending.
    fn pod(self, page: &mut Page, pod: &str, claim: &str, node: Option<u8>) {
        let place = node.map(|node| format!("node={}", name(node)));
        let phase = if node.is_some() { "Running" } else { "Pending" };
        for (name, labels) in [
            ("info", place.unwrap_or_default()),
            ("owner", "owner_kind=ReplicaSet".to_owned()),
            ("status_phase", format!("phase={phase}")),
            (
                "spec_volumes_persistentvolumeclaims_info",
                format!("volume=data persistentvolumeclaim={claim}"),
            ),
        ] {
            page.put(
                &format!("kube_pod_{name}"),
                &format!("{pod} {labels}"),
                true,
            );
        }
        if let Some(node) = node {
            let labels = format!("{pod} condition=true");
            let is_dead = claim == app(node) && self.has_dead_app(node);
            let is_ready = self.runs_apps(node) && !is_dead;
            page.put("kube_pod_status_ready", &labels, is_ready);
        }
    }

    fn sets(self, page: &mut Page) {
        let all = u64::from(self.course.nodes);
        let ready = self.count(|node| self.is_ready(node));
        // Only the first tolerates the taints of a sick node.
        for (set, wanted) in [
            ("namespace=kube-system daemonset=calico-node", all),
            ("namespace=ingress daemonset=nginx", ready),
        ] {
            for (name, value) in [
                ("desired_number_scheduled", wanted),
                ("current_number_scheduled", wanted),
                ("updated_number_scheduled", wanted),
                ("number_misscheduled", all - wanted),
                (
                    "number_available",
                    self.count(|node| self.runs_daemons(node)),
                ),
            ] {
                page.put(&format!("kube_daemonset_status_{name}"), set, value);
            }
        }
        for (name, value) in [
            ("replicas", all),
            ("status_replicas", all),
            ("status_replicas_updated", all),
            (
                "status_replicas_ready",
                self.count(|node| self.runs_apps(node)),
            ),
        ] {
            let set = "namespace=storage statefulset=minio";
            page.put(&format!("kube_statefulset_{name}"), set, value);
        }
    }

    /// kube-state-metrics lists once a minute, and keeps what it had if that fails.
    fn lists(self, page: &mut Page) {
        let minutes = self.second / MINUTE;
        let failed = (0..minutes)
            .filter(|minute| self.course.health(1, minute * MINUTE) == Health::Expired)
            .count() as u64;
        let name = "kube_state_metrics_list_total";
        page.put(name, "result=error", failed);
        page.put(name, "result=success", minutes - failed);
    }
}
