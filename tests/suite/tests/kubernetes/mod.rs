//! The Helm chart and the Kustomize overlays on a real node, with the images of `make images` and
//! the commands of `docs/gitops.md` and `docs/kubernetes.md`. Only `make prove` runs this.

mod advice;
mod argo_cd;
mod chart;
mod disk_pressure;
mod flux;
mod gitops;
mod incident;
mod kustomize;
mod mistakes;
mod operator;
mod restore;
mod rights;
mod secrets;
mod state;
mod upgrade;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::kubernetes_node::Node;
use gjallarhorn_rig::peer::{Package, given, provide};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::until;
use gjallarhorn_suite::runbook::{block_with, section, yaml_block};
use gjallarhorn_suite::{LAST_RELEASE, tree};
use serde_json::{Value, json};

use crate::chart_commands::items;

/// For a state of pods on a busy machine.
const PODS: Duration = Duration::from_secs(300);

/// What Helm needs here beside the values on the page: the certificate of the test's Discord
/// server, and the recorded host.
const FOR_TEST: &str = "--set router.config.discord.phone.extra_root_file=/etc/gjallarhorn/secrets/discord/ca.pem --post-renderer /var/lib/on-machine";
/// The URL below which the Git repositories are.
const GIT: &str = "http://10.90.0.1:18099/cgi-bin/git";

/// A Git server that runs git's own program for each request.
const GIT_SERVER: &str = "
mkdir -p /var/lib/git/cgi-bin
cat >/var/lib/git/cgi-bin/git <<'END'
#!/bin/sh
export GIT_PROJECT_ROOT=/var/lib/git GIT_HTTP_EXPORT_ALL=1 REMOTE_USER=odin
export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=safe.directory GIT_CONFIG_VALUE_0='*'
exec git http-backend
END
chmod +x /var/lib/git/cgi-bin/git
cd /var/lib/git
exec python3 -m http.server --cgi --bind 10.90.0.1 18099
";

/// Defines the kinds of the Prometheus operator. `$tools` is the folder of `manifests.sh`, which
/// lacks that of Alertmanager: this one accepts any field.
pub(crate) const DEFINE_KINDS: &str = r#"
kubectl apply --server-side -f "$tools/addon" -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: alertmanagers.monitoring.coreos.com}
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: {kind: Alertmanager, plural: alertmanagers}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
END
kubectl wait --for jsonpath='{.status.conditions[0].type}' --timeout=60s crd --all
kubectl wait --for condition=established --timeout=60s crd --all
"#;

/// A node with the images of the chart. `/var/lib/machine` there is the host that the pods see.
fn start_node() -> Result<Node> {
    let node = Node::start()?;
    node.add_our_images()?;
    make_machine(&node)?;
    Ok(node)
}

fn make_machine(node: &Node) -> Result<()> {
    // A post-renderer of Helm.
    let script = "#!/bin/sh\nsed 's#hostPath: {path: /#hostPath: {path: /var/lib/machine/#'\n";
    node.shell(&format!(
        "mkdir -p /var/lib/machine/{{proc,sys,dev,etc,usr/lib,run/systemd,run/udev,run/dbus}}
         cp -r exporters/node/fixtures/microk8s-clean/. /var/lib/machine
         cat >/var/lib/on-machine <<'END'\n{script}END
         chmod +x /var/lib/on-machine"
    ))?;
    Ok(())
}

/// Lets runc mount `/var/lib/machine` below `/host`, for manifests that no post-renderer changes.
fn show_machine_to_pods(node: &Node) -> Result<()> {
    node.shell(
        r##"# The kubelet creates this directory only at its usual place.
           mkdir -p /var/lib/machine/var/lib/gjallarhorn-smart
           runc=$(command -v runc)
           mv "$runc" "$runc.real"
           cat >"$runc" <<'END'
#!/bin/bash
if [[ $* =~ \ create\ --bundle\ ([^ ]*) ]]; then
  sed -i -E 's#"destination":"/host(/[^"]*)?","type":"bind","source":"#&/var/lib/machine#g' "${BASH_REMATCH[1]}/config.json"
fi
exec "$0.real" "$@"
END
           chmod +x "$runc""##,
    )
    .map(drop)
}

/// The sources of a release, with its programs in `bin`.
fn release(commit: &str) -> Result<PathBuf> {
    Ok(Path::new(&given("GJALLARHORN_RELEASES")?).join(commit))
}

/// Makes images of the programs of a release, with the names that its chart expects.
fn add_images_of(node: &Node, commit: &str) -> Result<()> {
    let sources = release(commit)?;
    let chart = tree::read(&sources.join("deploy/helm/gjallarhorn/Chart.yaml"))?;
    let chart: Value = yaml_serde::from_str(&chart)?;
    let version = chart["appVersion"].as_str().context("no version")?;
    for name in ["gjallarhorn-exporter", "gjallarhorn-router"] {
        node.add_image(
            &format!("localhost/gjallarhorn/{name}:{version}"),
            &sources.join("bin").join(name),
            None,
        )?;
    }
    Ok(())
}

/// A field of the router's pod, by its JSON path.
fn router_pod(node: &Node, field: &str) -> Result<String> {
    // Callers repeat this. Without a pause, kubectl would take a whole core from the node.
    node.shell(&format!(
        "sleep 1; kubectl -n gjallarhorn get pod gjallarhorn-router-0 -o \"jsonpath={{.{field}}}\""
    ))
}

/// Brings the pool of the host into a recorded state.
fn set_pool(node: &Node, state: &str) -> Result<()> {
    node.shell(&format!(
        "cp -r common/zfs/fixtures/2.3.9/{state}/. /var/lib/machine"
    ))
    .map(drop)
}

/// docs/kubernetes.md.
fn page() -> Result<String> {
    tree::read(&checkout().join("docs/kubernetes.md"))
}

/// The first commands of a section of that page.
fn documented(heading: &str, phone: &Peer) -> Result<String> {
    commands(&page()?, heading, phone)
}

/// The first commands of a section of a page, with the webhook of `phone`. Its Secret also gets
/// the certificate of that server.
fn commands(page: &str, heading: &str, phone: &Peer) -> Result<String> {
    let commands = section(page, heading)
        .with_context(|| format!("no commands in {heading}"))?
        .join("\n");
    let webhook = format!(
        "{} --from-literal=ca.pem='{}'",
        phone.tls_url(),
        phone.ca_pem()
    );
    let slack = format!("slack={}/slack", phone.tls_url());
    Ok(commands
        .replace("slack=https://discord.com/api/webhooks/…/slack", &slack)
        .replace("https://discord.com/api/webhooks/…", &webhook)
        .replace('…', "secret"))
}

fn start_phone(node: &Node) -> Result<Peer> {
    node.in_network(|| Peer::start_at(SocketAddr::new(Node::ADDRESS, 0), Limits::documented()))
}

fn write(node: &Node, path: &str, text: &str) -> Result<()> {
    node.shell(&format!("cat >{path} <<'END'\n{text}\nEND"))
        .map(drop)
}

/// The documented values of kube-prometheus-stack.
pub(crate) fn stack_values() -> Result<Value> {
    Ok(yaml_serde::from_str(&tree::read(&checkout().join(
        "deploy/cluster/parts/monitoring/microk8s-values.yaml",
    ))?)?)
}

/// The values of kube-prometheus-stack in the notes of the chart.
pub(crate) fn values_in_notes(notes: &str) -> Result<Value> {
    let (_, rest) = notes
        .split_once("add these values:\n")
        .context("Helm prints no values")?;
    let lines = rest
        .lines()
        .take_while(|line| line.is_empty() || line.starts_with(' '));
    Ok(yaml_serde::from_str(&Vec::from_iter(lines).join("\n"))?)
}

/// Installs Sealed Secrets with its own chart, and encrypts the secrets of the page into `folder`.
fn seal_secrets(node: &Node, phone: &Peer, folder: &str) -> Result<()> {
    let programs = given("GJALLARHORN_SEALED_SECRETS")?;
    node.add_image(
        "localhost/controller:1",
        &Path::new(&programs).join("controller"),
        None,
    )?;
    node.shell(&format!(
        "helm install sealed-secrets-controller '{programs}/sealed-secrets' -n kube-system --wait \\
           --set image.registry=localhost,image.repository=controller --set-string image.tag=1
         mkdir -p {folder} && cd {folder}
         {}",
        documented("## Sealed Secrets", phone)?
    ))?;
    Ok(())
}

/// Serves the Git repositories in `/var/lib/git` at [`GIT`].
fn serve_git(node: &Node) -> Result<Running> {
    let mut server = node
        .program("bash")
        .args(["-c", GIT_SERVER])
        .env("PYTHONUNBUFFERED", "1")
        .start()?;
    server.wait_for_line("Serving HTTP", PODS)?;
    Ok(server)
}

/// Makes the images of Prometheus and Alertmanager, their namespace, and the Secret with the
/// documented configuration of Alertmanager.
fn prepare_monitoring(node: &Node) -> Result<()> {
    // The Prometheus of Debian 12 cannot find pods.
    let package = Path::new(&provide("debian.sh", &["prometheus", "sid"])?).join("usr");
    node.add_image(
        "localhost/prometheus:1",
        &package.join("bin/prometheus"),
        Some(&package.join("share/prometheus")),
    )?;
    let package = Package::unpack("prometheus-alertmanager")?;
    node.add_image(
        "localhost/alertmanager:1",
        &package.file("bin/prometheus-alertmanager"),
        Some(&package.file("share/prometheus")),
    )?;
    write(
        node,
        "/var/lib/alertmanager.yaml",
        &stack_values()?["alertmanager"]["config"].to_string(),
    )?;
    node.shell(
        "kubectl create namespace monitoring
         kubectl -n monitoring create secret generic alertmanager-main --from-file=/var/lib/alertmanager.yaml",
    )
    .map(drop)
}

/// The data of a reply of Prometheus' API.
fn prometheus(node: &Node, path: &str) -> Result<Value> {
    let service = "/api/v1/namespaces/monitoring/services/prometheus:9090/proxy/api/v1";
    // Callers repeat this. Without a pause, kubectl would take a whole core from the node.
    let reply = node.shell(&format!("sleep 0.5; kubectl get --raw '{service}/{path}'"))?;
    serde_json::from_str::<Value>(&reply)
        .map(|mut reply| reply["data"].take())
        .context("read the reply of Prometheus")
}

/// Waits until Prometheus scrapes the exporter and the router, and shows both as the host `odin`.
fn wait_for_targets(node: &Node) -> Result<()> {
    let mut seen = Value::Null;
    let scraped = until("Prometheus to scrape both programs", PODS, || {
        seen = prometheus(node, "query?query=up").ok()?;
        let series = seen["result"].as_array()?;
        let is_up = |job: &str| {
            let mut of_job = series
                .iter()
                .filter(|one| one["metric"]["job"] == job && one["value"][1] == "1");
            of_job.any(|one| one["metric"]["instance"] == "odin")
        };
        (is_up("gjallarhorn-exporter") && is_up("gjallarhorn-router")).then_some(())
    });
    scraped.map_err(|error| error.context(format!("{seen}\n{}", pods(node))))
}

/// Waits until Prometheus fires an alert.
fn wait_for_alert(node: &Node, name: &str) -> Result<()> {
    let mut seen = Value::Null;
    let fired = until(name, PODS, || {
        seen = prometheus(node, "alerts").ok()?;
        let mut alerts = seen["alerts"].as_array()?.iter();
        alerts
            .any(|alert| alert["labels"]["alertname"] == name && alert["state"] == "firing")
            .then_some(())
    });
    fired.map_err(|error| error.context(seen.to_string()))
}

/// Waits until all pods of a namespace are ready.
fn wait_until_ready(node: &Node, namespace: &str) -> Result<()> {
    let kinds = "daemonset,deployment,statefulset";
    let ready = node.shell(&format!(
        "for one in $(kubectl -n {namespace} get {kinds} -o name); do
           kubectl -n {namespace} rollout status --timeout=240s $one
         done"
    ));
    ready.map(drop).map_err(|error| error.context(pods(node)))
}

/// All pods, and what happened to them, for the error of a test.
fn pods(node: &Node) -> String {
    let describe = "kubectl get pods -A; kubectl get events -A | tail -n 20; kubectl -n gjallarhorn logs gjallarhorn-router-0 | tail";
    node.shell(describe)
        .unwrap_or_else(|error| error.to_string())
}
