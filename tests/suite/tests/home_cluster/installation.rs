//! What Helm renders of our chart and of kube-prometheus-stack with the documented values: pods,
//! scrape targets, rules and Alertmanager's configuration.

use std::path::PathBuf;

use anyhow::{Context, Result, bail, ensure};
use base64::Engine as _;
use gjallarhorn_engine::Labels;
use gjallarhorn_rig::debian::TIMEOUT;
use gjallarhorn_rig::peer::{given, provide};
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_suite::tree;
use regex_lite::Regex;
use serde::Deserialize as _;
use serde_json::{Value, json};

use super::{items, labels, name, text};

const STACK_VALUES: &str = "deploy/cluster/parts/monitoring/microk8s-values.yaml";

/// An Alertmanager that notifies nobody, and in which each critical alert inhibits all warnings.
pub(crate) const UNTOUCHED: &str = r#"{
    route: {receiver: "null", group_by: [namespace]},
    receivers: [{name: "null"}],
    inhibit_rules: [{source_matchers: [severity=critical], target_matchers: [severity=warning]}]}"#;

/// A way to install that the manual describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layout {
    /// docs/gitops.md, beside a stack that nobody has changed. The router fetches its alerts.
    Guide,
    /// The chart's defaults, beside the addon of MicroK8s with our values.
    Addon,
    /// The same with house rules and backups. The stack keeps its duplicates of those rules.
    HouseRules,
    /// deploy/cluster.
    Repository,
    /// docs/monitoring-host-and-cluster.md.
    MonitoringHost,
}

pub(crate) struct Installation {
    chart: Vec<Value>,
    /// Empty without the stack's chart.
    stack: Vec<Value>,
    /// Whether the stack has our values.
    has_our_values: bool,
}

/// A pod of our chart.
pub(crate) struct Pod {
    /// `exporter`, `quorum`, `backup` or `router`.
    pub(crate) component: String,
    pub(crate) node: u8,
    pub(crate) spec: Value,
    /// Those of its scrape target, if the cluster's Prometheus has one.
    pub(crate) labels: Option<Labels>,
}

impl Installation {
    /// `stack` is a version of kube-prometheus-stack, and `own` has the values that only a user can
    /// give.
    pub(crate) fn render(layout: Layout, stack: Option<&str>, own: &Value) -> Result<Self> {
        let (mut chart_values, stack_values) = values(layout)?;
        chart_values.push(own.clone());
        Self::with(&chart_values, stack, &stack_values)
    }

    /// The same with these files of values, and no others.
    pub(crate) fn with(
        chart_values: &[Value],
        stack: Option<&str>,
        stack_values: &[Value],
    ) -> Result<Self> {
        let chart = checkout().join("deploy/helm/gjallarhorn");
        let chart = helm("gjallarhorn", chart, "gjallarhorn", chart_values)?;
        let stack = match stack {
            Some(version) => {
                let folder = stack_folder(version)?;
                helm("kube-prom-stack", folder, "observability", stack_values)?
            }
            None => Vec::new(),
        };
        Ok(Self {
            chart,
            stack,
            has_our_values: !stack_values.is_empty(),
        })
    }

    /// The objects of the stack, as one list.
    pub(crate) fn stack_objects(&self) -> Value {
        let mut objects = Vec::new();
        for object in self.stack.iter().filter(|one| one.is_object()) {
            // kubectl takes no list in a list.
            match object["items"].as_array() {
                Some(items) => objects.extend(items),
                None => objects.push(object),
            }
        }
        json!({"apiVersion": "v1", "kind": "List", "items": objects})
    }

    /// The stack's groups of rules, and then ours.
    pub(crate) fn groups(&self) -> Vec<&Value> {
        let objects = self.stack.iter().chain(&self.chart);
        objects
            .filter(|object| object["kind"] == "PrometheusRule")
            .flat_map(|object| items(&object["spec"]["groups"]))
            .collect()
    }

    pub(crate) fn alerts(&self) -> impl Iterator<Item = &str> {
        let rules = self
            .groups()
            .into_iter()
            .flat_map(|one| items(&one["rules"]));
        rules.filter_map(|rule| rule["alert"].as_str())
    }

    /// The text of `alertmanager.yaml`.
    pub(crate) fn alertmanager(&self) -> Result<String> {
        let mut files = self
            .stack
            .iter()
            .map(|one| &one["data"]["alertmanager.yaml"]);
        match files.find_map(Value::as_str) {
            Some(file) => {
                let bytes = base64::engine::general_purpose::STANDARD.decode(file)?;
                Ok(String::from_utf8(bytes)?)
            }
            None if self.has_our_values => {
                Ok(read(STACK_VALUES)?["alertmanager"]["config"].to_string())
            }
            None => Ok(UNTOUCHED.to_owned()),
        }
    }

    /// The spec of the pods of a component of our chart, if it is installed.
    pub(crate) fn pod_spec(&self, component: &str) -> Option<&Value> {
        let mut templates = self.chart.iter().map(|one| &one["spec"]["template"]);
        let own = templates
            .find(|one| one["metadata"]["labels"]["app.kubernetes.io/component"] == component);
        Some(&own?["spec"])
    }

    /// The files of a ConfigMap.
    pub(crate) fn config_map(&self, name: &Value) -> Result<&Value> {
        Ok(&self.object("ConfigMap", name).context("no ConfigMap")?["data"])
    }

    /// The pods with a port. The router runs on the first node, and the pod for backups on the
    /// last.
    pub(crate) fn pods(&self, nodes: u8, members: u8) -> Result<Vec<Pod>> {
        let mut pods = Vec::new();
        for workload in &self.chart {
            let template = &workload["spec"]["template"];
            let component = text(&template["metadata"]["labels"]["app.kubernetes.io/component"]);
            let places = match component {
                "exporter" => 1..=nodes,
                "quorum" => 1..=members,
                "router" => 1..=1,
                "backup" => nodes..=nodes,
                _ => continue,
            };
            for node in places {
                let labels = match self.object("PodMonitor", &workload["metadata"]["name"]) {
                    Some(monitor) => Some(pod_labels(monitor, component, node)?),
                    None => None,
                };
                pods.push(Pod {
                    component: component.to_owned(),
                    node,
                    spec: template["spec"].clone(),
                    labels,
                });
            }
        }
        Ok(pods)
    }

    /// The labels of the stack's node_exporter on a node.
    pub(crate) fn node_exporter(&self, node: u8) -> Result<Labels> {
        let discovered = labels(&format!(
            "job=node-exporter instance=192.168.1.{node}:9100 container=node-exporter endpoint=http-metrics \
             namespace=observability service=kube-prom-stack-prometheus-node-exporter \
             pod=kube-prom-stack-prometheus-node-exporter-x2x{node}k"
        ));
        if !self.has_our_values {
            return Ok(discovered);
        }
        let values = read(STACK_VALUES)?;
        let monitor = &values["prometheus-node-exporter"]["prometheus"]["monitor"];
        relabel(discovered, node, &monitor["relabelings"])
    }

    fn object(&self, kind: &str, name: &Value) -> Option<&Value> {
        self.chart
            .iter()
            .find(|object| object["kind"] == kind && object["metadata"]["name"] == *name)
    }
}

/// The values of our chart, and those of the stack.
fn values(layout: Layout) -> Result<(Vec<Value>, Vec<Value>)> {
    let mut chart = vec![
        release_values("deploy/gitops/flux.yaml")?,
        read("deploy/helm/gjallarhorn/ci/addon-values.yaml")?,
    ];
    let mut stack = vec![read(STACK_VALUES)?];
    // With our values, the stack has the route for RouterDown, and its own rules about apps.
    if layout != Layout::Guide {
        chart
            .push(json!({"discordSlackKey": "", "monitoring": {"rules": {"other_exporters": []}}}));
    }
    match layout {
        Layout::Guide => stack.clear(),
        Layout::Addon => {}
        Layout::HouseRules => chart.push(json!({
            "backup": {"enabled": true},
            "monitoring": {"rules": {"other_exporters": ["all"]}},
        })),
        Layout::Repository => {
            chart.push(release_values(
                "deploy/cluster/parts/gjallarhorn/release.yaml",
            )?);
            stack.push(release_values(
                "deploy/cluster/parts/monitoring/release.yaml",
            )?);
        }
        Layout::MonitoringHost => {
            chart = vec![read("deploy/monitoring-host/chart-values.yaml")?];
            stack.push(read("deploy/monitoring-host/stack-values.yaml")?);
        }
    }
    Ok((chart, stack))
}

/// The labels that the operator gives a pod, after the relabeling of its monitor.
fn pod_labels(monitor: &Value, component: &str, node: u8) -> Result<Labels> {
    let discovered = labels(&format!(
        "job=gjallarhorn/{component} instance=192.168.1.{node} namespace=gjallarhorn container={component} \
         endpoint=http pod={component}-x2x{node}k"
    ));
    let endpoint = &monitor["spec"]["podMetricsEndpoints"][0];
    let mut labels = relabel(discovered, node, &endpoint["relabelings"])?;
    let interval = text(&endpoint["interval"]).to_owned();
    labels.insert("__scrape_interval__".to_owned(), interval);
    Ok(labels)
}

/// Applies the kinds of steps that we ship, and refuses all others.
fn relabel(mut labels: Labels, node: u8, steps: &Value) -> Result<Labels> {
    for step in items(steps) {
        let target = text(&step["targetLabel"]).to_owned();
        if step["action"] == "labeldrop" {
            let dropped = Regex::new(&format!("^(?:{})$", text(&step["regex"])))?;
            labels.retain(|name, _| !dropped.is_match(name));
        } else if step["sourceLabels"] == json!(["__meta_kubernetes_pod_node_name"]) {
            labels.insert(target, name(node));
        } else if step["sourceLabels"].is_null() && step["action"].is_null() {
            labels.insert(target, text(&step["replacement"]).to_owned());
        } else {
            bail!("an unknown step of relabeling: {step}");
        }
    }
    Ok(labels)
}

pub(crate) fn stack_folder(version: &str) -> Result<PathBuf> {
    for folder in given("GJALLARHORN_STACK")?.split(':') {
        if read(&format!("{folder}/Chart.yaml"))?["version"] == version {
            return Ok(folder.into());
        }
    }
    bail!("GJALLARHORN_STACK names no folder with kube-prometheus-stack {version}")
}

fn helm(release: &str, chart: PathBuf, namespace: &str, values: &[Value]) -> Result<Vec<Value>> {
    let folder = temporary()?;
    // Helm's warnings must not get between the objects.
    let mut helm = Program::new("helm", "sh")
        .args(["-c", "\"$@\" >objects.yaml", "sh"])
        .arg(provide("conda.sh", &["which", "helm"])?)
        .args([
            "template",
            release,
            "--kube-version=1.32.3",
            "-n",
            namespace,
        ])
        .arg(chart);
    for (number, values) in values.iter().enumerate() {
        std::fs::write(folder.path().join(number.to_string()), values.to_string())?;
        helm = helm.arg(format!("--values={number}"));
    }
    helm.within(folder.path()).run(TIMEOUT)?;
    documents(&tree::read(&folder.path().join("objects.yaml"))?)
}

fn read(file: &str) -> Result<Value> {
    Ok(yaml_serde::from_str(&tree::read(&checkout().join(file))?)?)
}

/// The values of the HelmRelease in a file.
fn release_values(file: &str) -> Result<Value> {
    let mut objects = documents(&tree::read(&checkout().join(file))?)?;
    objects.retain(|object| object["kind"] == "HelmRelease");
    ensure!(objects.len() == 1, "{file} has not one HelmRelease");
    Ok(objects[0]["spec"]["values"].take())
}

pub(crate) fn documents(text: &str) -> Result<Vec<Value>> {
    let documents = yaml_serde::Deserializer::from_str(text).map(Value::deserialize);
    Ok(documents.collect::<Result<_, _>>()?)
}
