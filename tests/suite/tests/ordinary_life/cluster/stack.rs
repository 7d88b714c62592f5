//! Prometheus and Alertmanager of kube-prometheus-stack, configured as the operator does it, and
//! the server of the pages that are played. They run in the network of the cluster's switch.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{TcpListener, TcpStream};

use anyhow::{Context, Result};
use gjallarhorn_engine::Labels;
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::process::Running;
use gjallarhorn_rig::wait::unix_now;
use serde_json::{Value, json};
use tempfile::TempDir;

use super::nodes::Nodes;
use crate::home_cluster::course::Course;
use crate::home_cluster::installation::Installation;
use crate::home_cluster::{kubernetes, labels, name, series};

const PLAYED: &str = "127.0.0.1:8080";
/// The names of the Services, in the namespaces of the addon and of deploy/cluster.
const SERVICES: &str = "127.0.0.1 localhost gjallarhorn-router.gjallarhorn prometheus-operated.observability \
    alertmanager-operated.observability prometheus-operated.monitoring alertmanager-operated.monitoring\n";

pub(super) struct Stack {
    /// Prometheus and Alertmanager, while they run.
    programs: Option<[Running; 2]>,
    folder: TempDir,
}

impl Stack {
    /// Lets the programs in the switch's network find the nodes and the Services.
    pub(super) fn add_names(nodes: &Nodes) -> Result<()> {
        let first = nodes.cluster.nodes()[0].root();
        let file = first.join("names");
        std::fs::write(&file, SERVICES.to_owned() + &nodes.cluster.hosts_file())?;
        let line = format!("mount --bind {} /etc/hosts", file.display());
        nodes.cluster.switch().shell(&line).map(drop)
    }

    /// `alertmanager` is the text of its configuration, whose Secrets all have these keys. The
    /// course began at `began`.
    pub(super) fn start(
        installation: &Installation,
        nodes: &Nodes,
        (alertmanager, token, url): (&str, &str, &str),
        (course, began): (&Course, u64),
    ) -> Result<Stack> {
        let folder = temporary()?;
        let switch = nodes.cluster.switch();
        let path = folder.path().display().to_string();
        let secret = regex_lite::Regex::new("/etc/alertmanager/secrets/[^/]+")?;
        let rules = json!({"groups": installation.groups()});
        for (file, content) in [
            ("token", token.to_owned()),
            ("url", format!("{url}/slack")),
            (
                "alertmanager.yaml",
                secret.replace_all(alertmanager, &path).into_owned(),
            ),
            ("rules.yaml", rules.to_string()),
            (
                "prometheus.yaml",
                configuration(installation, nodes)?.to_string(),
            ),
        ] {
            std::fs::write(folder.path().join(file), content)?;
        }
        let listener = switch.beside(|| Ok(TcpListener::bind(PLAYED)?))?;
        let course = course.clone();
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                drop(answer(&stream, &course, unix_now().saturating_sub(began)));
            }
        });
        let mut stack = Stack {
            programs: None,
            folder,
        };
        stack.set_running(nodes, true)?;
        Ok(stack)
    }

    /// Starts Prometheus and Alertmanager with the data that they had, or kills them.
    pub(super) fn set_running(&mut self, nodes: &Nodes, should_run: bool) -> Result<()> {
        if !should_run {
            self.programs = None;
        } else if self.programs.is_none() {
            let switch = nodes.cluster.switch();
            let path = self.folder.path().display().to_string();
            let tsdb = format!("--storage.tsdb.path={path}/tsdb");
            let storage = format!("--storage.path={path}");
            self.programs = Some([
                start(switch, "prometheus", &path, &[&tsdb])?,
                start(
                    switch,
                    "alertmanager",
                    &path,
                    &[&storage, "--cluster.listen-address="],
                )?,
            ]);
        }
        Ok(())
    }

    /// The first line of Prometheus' log about one of our rules that has failed.
    pub(super) fn failed_rule(&self) -> Option<String> {
        let is_ours = |line: &&str| line.contains("rule failed") && line.contains("gjallarhorn");
        let [prometheus, _] = self.programs.as_ref()?;
        prometheus.log().lines().find(is_ours).map(str::to_owned)
    }

    /// Tells Prometheus which of Kubernetes' own targets there are now.
    pub(super) fn discover(&self, course: &Course, second: u64) -> Result<()> {
        let mut groups = Vec::new();
        for (number, mut target) in kubernetes::targets(course, second).into_iter().enumerate() {
            let path = format!("/{number}");
            target.labels.insert("__metrics_path__".to_owned(), path);
            groups.push(group(PLAYED, &target.labels));
        }
        let next = self.folder.path().join("next");
        std::fs::write(&next, json!(groups).to_string())?;
        Ok(std::fs::rename(
            next,
            self.folder.path().join("played.json"),
        )?)
    }
}

fn start(switch: &Namespaces, program: &str, folder: &str, flags: &[&str]) -> Result<Running> {
    let peer = switch.program(program, checkout().join("tests/rig/peers/peer.sh"));
    let peer = peer.args([program, &format!("--config.file={folder}/{program}.yaml")]);
    let mut running = peer.args(flags).start()?;
    running.wait_for_line("Listening on", gjallarhorn_rig::debian::TIMEOUT)?;
    Ok(running)
}

fn configuration(installation: &Installation, nodes: &Nodes) -> Result<Value> {
    let mut pods = Vec::new();
    for container in &nodes.containers {
        if let Some(labels) = &container.pod.labels {
            pods.push(group(&container.address(), labels));
        }
    }
    let mut node_exporters = Vec::new();
    for node in nodes.cluster.nodes() {
        let labels = installation.node_exporter(node.number())?;
        node_exporters.push(group(&format!("{}:9100", name(node.number())), &labels));
    }
    let alertmanager = labels(
        "job=kube-prom-stack-kube-prome-alertmanager namespace=observability \
         service=kube-prom-stack-kube-prome-alertmanager pod=alertmanager-kube-prom-stack-0",
    );
    let external =
        json!({"prometheus": "observability/stack", "prometheus_replica": "prometheus-stack-0"});
    Ok(json!({
        "global": {"scrape_interval": "30s", "evaluation_interval": "30s", "external_labels": external},
        "rule_files": ["rules.yaml"],
        "alerting": {
            "alert_relabel_configs": [{"action": "labeldrop", "regex": "prometheus_replica"}],
            "alertmanagers": [{"static_configs": [{"targets": ["127.0.0.1:9093"]}]}],
        },
        "scrape_configs": [
            {"job_name": "chart", "static_configs": pods},
            {"job_name": "nodes", "static_configs": node_exporters},
            {"job_name": "alertmanager", "static_configs": [group("127.0.0.1:9093", &alertmanager)]},
            {"job_name": "played", "honor_labels": true, "file_sd_configs": [{"files": ["played.json"]}]},
        ],
    }))
}

fn group(address: &str, labels: &Labels) -> Value {
    json!({"targets": [address], "labels": labels})
}

/// Answers a scrape, whose path is the number of a target.
fn answer(mut stream: &TcpStream, course: &Course, second: u64) -> Result<()> {
    let lines = BufReader::new(stream).lines().map_while(Result::ok);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    let path = head.first().and_then(|line| line.split(' ').nth(1));
    let number: usize = path.context("no path")?.trim_start_matches('/').parse()?;
    // A target that is down closes the connection.
    let target = kubernetes::targets(course, second).swap_remove(number);
    let mut text = "HTTP/1.0 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\n\r\n".to_owned();
    for (name, labels, value) in target.page.context("down")?.0 {
        text = format!("{text}{} {value}\n", series(&name, &labels));
    }
    Ok(stream.write_all(text.as_bytes())?)
}
