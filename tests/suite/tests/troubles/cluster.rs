//! The programs of a cluster: kube-state-metrics with the configuration of the home cluster, Sealed
//! Secrets and CoreDNS. The API server is real, but has no nodes: the test writes the status of
//! everything.

use std::time::Duration;

use anyhow::Result;
use gjallarhorn_rig::chain::{Pace, World};
use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::peer::{given, provide};
use gjallarhorn_rig::place::{checkout, free_port};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};

use super::{Case, TIMEOUT, check_rings, wait_until_firing};

const OBJECTS: &str = r#"
"$checkout/tests/rig/peers/conda.sh" flux install --export | kubectl apply --server-side -f -
kubectl -n flux-system delete deployment --all
kubectl wait --for condition=established --timeout=60s crd --all
kubectl create namespace web && kubectl -n web create serviceaccount default
kubectl create -f - <<'YAML'
{apiVersion: v1, kind: Node, metadata: {name: pi-3}}
YAML
kubectl -n web create deployment cloud --image=cloud
kubectl -n web create deployment wiki --image=wiki
kubectl -n web create cronjob dump --image=dump --schedule='0 2 * * *'
kubectl -n web create -f - <<'YAML'
apiVersion: v1
kind: Pod
metadata: {name: cloud-7d9c5b8f6b-x2x4v}
spec: {nodeName: pi-3, automountServiceAccountToken: false, containers: [{name: cloud, image: cloud}]}
---
apiVersion: v1
kind: Pod
metadata: {name: db-0}
spec: {nodeName: pi-3, automountServiceAccountToken: false, containers: [{name: db, image: db}]}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps}
spec: {interval: 1h, prune: true, sourceRef: {kind: GitRepository, name: home}}
YAML
"#;

/// Writes what a controller or a node would write.
const STATUS: &str = r#"
now=$(date -u +%FT%TZ)
status() { kubectl -n web patch "$1" "$2" --subresource=status --type=merge --patch "{\"status\": $3}"; }
container() { # POD PHASE NAME RESTARTS STATE
  status pod "$1" "{\"phase\": \"$2\", \"containerStatuses\": [{\"name\": \"$3\", \"image\": \"$3\", \"imageID\": \"\", \"ready\": false,
    \"restartCount\": $4, $5}]}"
}
flux() { status kustomization apps "{\"conditions\": [{\"type\": \"Ready\", \"status\": \"$1\", \"reason\": \"$2\", \"message\": \"\",
  \"lastTransitionTime\": \"$now\"}]}"; }
available() { status deployment "$1" "{\"replicas\": 1, \"readyReplicas\": $2, \"availableReplicas\": $2,
  \"conditions\": [{\"type\": \"Progressing\", \"status\": \"$3\", \"reason\": \"$4\"}]}"; }
"#;

const HEALTHY: &str = r#"
status node pi-3 '{"conditions": [{"type": "Ready", "status": "True"}]}'
available cloud 1 True NewReplicaSetAvailable
available wiki 1 True NewReplicaSetAvailable
status cronjob dump "{\"lastSuccessfulTime\": \"$now\"}"
container cloud-7d9c5b8f6b-x2x4v Running cloud 0 "\"state\": {\"running\": {\"startedAt\": \"$now\"}}"
flux True ReconciliationSucceeded
"#;

const BROKEN: &str = r#"
status node pi-3 '{"conditions": [{"type": "Ready", "status": "Unknown"}]}'
available cloud 0 True ReplicaSetUpdated
available wiki 1 False ProgressDeadlineExceeded
status cronjob dump "{\"lastScheduleTime\": \"$now\"}"
container cloud-7d9c5b8f6b-x2x4v Pending cloud 0 '"state": {"waiting": {"reason": "ImagePullBackOff"}}'
container db-0 Running db 1 '"lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}'
flux False BuildFailed
"#;

const CASES: &[Case] = &[
    Case {
        trouble: "node down",
        cause: "*status*: a node is not ready",
        line: "🟠 pi-3: Kubernetes has lost this node, its pods do not run. Check power and network",
    },
    Case {
        trouble: "app down",
        cause: "*status*: an image cannot be pulled",
        line: "🟠 web/cloud: has been down for 15 min (ImagePullBackOff). Run kubectl -n web get pods",
    },
    Case {
        trouble: "app down",
        cause: "*status*: a rollout does not finish",
        line: "🟠 web/wiki: the new version does not start, the old one still runs. Run kubectl -n web get pods",
    },
    Case {
        trouble: "CronJob failing",
        cause: "*status*: a run has no success",
        line: "🟠 web/dump: last success 0 h ago. Run kubectl -n web get jobs",
    },
    Case {
        trouble: "out of memory",
        cause: "*status*: a container is OOMKilled",
        line: "🟠 web/db-0: was killed, it needs more memory than its limit. Raise the limit",
    },
    Case {
        trouble: "GitOps stuck",
        cause: "*status*: Flux cannot build a Kustomization",
        line: "🟠 web/apps: Flux cannot apply it, changes in Git have no effect. Run flux get all -A",
    },
];

fn kube_state_metrics(server: &ApiServer) -> Result<(Running, u16)> {
    let path = given("GJALLARHORN_KUBE_STATE_METRICS")?;
    let configuration = checkout().join("deploy/helm/gjallarhorn/files/flux-metrics.yaml");
    let (port, telemetry) = (free_port()?, free_port()?);
    let program = Program::new("kube-state-metrics", path)
        .arg("--kubeconfig")
        .arg(server.kubeconfig());
    let program = program
        .arg("--custom-resource-state-config-file")
        .arg(configuration);
    let program = program.args([
        "--host=127.0.0.1",
        "--telemetry-host=127.0.0.1",
        &format!("--port={port}"),
    ]);
    let mut running = program
        .arg(format!("--telemetry-port={telemetry}"))
        .start()?;
    running.wait_for_http(
        &format!("http://127.0.0.1:{port}/metrics"),
        200,
        Duration::from_secs(60),
    )?;
    Ok((running, port))
}

#[test]
#[ignore = "needs root and the programs of a cluster"]
fn what_kubernetes_says_is_on_the_phone() -> Result<()> {
    let server = ApiServer::start()?;
    server.shell(&format!("checkout='{}'\n{OBJECTS}", checkout().display()))?;
    let write = |status: &str| server.shell(&format!("{STATUS}{status}"));
    write(HEALTHY)?;
    write("container db-0 Running db 0 '\"state\": {}'")?;
    let (_metrics, port) = kube_state_metrics(&server)?;
    let world = World::behind(&[(port, "odin".to_owned())], Pace::InOrder)?;
    let restarts = "kube_pod_container_status_restarts_total{pod=\"db-0\"}";
    until("a healthy cluster", DEFAULT_TIMEOUT, || {
        world.prometheus.value(restarts).ok()?
    })?;

    write(BROKEN)?;
    wait_until_firing(&world.discord, CASES)?;
    write(HEALTHY)?;
    check_rings(&world.discord, CASES)
}

/// Encrypts a secret with the certificate `$certificate`, and applies it.
const SEAL: &str = r#"
kubectl -n web create secret generic db-password --from-literal=password=right --dry-run=client -o yaml |
  "$kubeseal" --cert "$certificate" | kubectl apply -f -
"#;

#[test]
#[ignore = "needs root and the programs of a cluster"]
fn a_secret_of_another_cluster_rings_until_it_is_encrypted_again() -> Result<()> {
    let cases = [Case {
        trouble: "secret not decrypted",
        cause: "gives the controller of Sealed Secrets a secret that was encrypted for another cluster",
        line: "🟠 web/db-password: this cluster cannot decrypt the secret. Encrypt it again with kubeseal",
    }];
    let (server, programs) = (ApiServer::start()?, given("GJALLARHORN_SEALED_SECRETS")?);
    server.shell(&format!(
        "kubectl apply --server-side -f '{programs}/sealed-secrets/crds'
         kubectl wait --for condition=established --timeout=60s crd --all
         kubectl create namespace web
         openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -keyout other.key -out other.crt"
    ))?;
    let (port, metrics) = (free_port()?, free_port()?);
    let controller = server.like_a_pod("sealed-secrets", &format!("{programs}/controller"));
    let controller = controller.arg(format!("--listen-addr=127.0.0.1:{port}"));
    let mut controller = controller
        .arg(format!("--listen-metrics-addr=127.0.0.1:{metrics}"))
        .start()?;
    let own = format!("http://127.0.0.1:{port}/v1/cert.pem");
    controller.wait_for_http(&own, 200, TIMEOUT)?;
    let world = World::behind(&[(metrics, "odin".to_owned())], Pace::InOrder)?;
    let kubeseal = provide("conda.sh", &["which", "kubeseal"])?;
    let seal = |certificate: &str| {
        server.shell(&format!(
            "kubeseal='{kubeseal}' certificate={certificate}{SEAL}"
        ))
    };

    seal("other.crt")?;
    wait_until_firing(&world.discord, &cases)?;
    seal(&own)?;
    check_rings(&world.discord, &cases)
}

/// Starts CoreDNS with these plugins. `$1` is its port.
const COREDNS: &str = r#"exec "$0" -conf <(printf '.:%s {\nbind 127.0.0.1\n%s\n}\n' "$1" "$2")"#;

/// Asks the DNS server on a port for `example.org`, five times a second for ten minutes.
const QUERIES: &str = r"
import socket, sys, time
client = socket.socket(type=socket.SOCK_DGRAM)
for _ in range(3000):
    client.sendto(b'id\1\0\0\1\0\0\0\0\0\0\7example\3org\0\0\1\0\1', ('127.0.0.1', int(sys.argv[1])))
    time.sleep(0.2)
";

fn coredns(port: u16, plugins: &str) -> Result<Running> {
    let program = provide("conda.sh", &["which", "coredns"])?;
    let mut running = Program::new("coredns", "bash")
        .args(["-c", COREDNS, &program, &port.to_string(), plugins])
        .start()?;
    running.wait_for_line("CoreDNS-", TIMEOUT)?;
    Ok(running)
}

#[test]
#[ignore = "needs root and the programs of a cluster"]
fn a_cluster_dns_whose_upstream_server_fails_rings() -> Result<()> {
    let cases = [Case {
        trouble: "cluster DNS failing",
        cause: "lets the DNS server behind CoreDNS answer with SERVFAIL",
        line: "% of DNS queries fail, apps lose their connections. Check the DNS server of your network",
    }];
    let (upstream_port, port, metrics) = (free_port()?, free_port()?, free_port()?);
    let upstream = coredns(upstream_port, "whoami")?;
    let _server = coredns(
        port,
        &format!("prometheus 127.0.0.1:{metrics}\nforward . 127.0.0.1:{upstream_port}"),
    )?;
    let _client = Program::new("queries", "python3")
        .args(["-c", QUERIES, &port.to_string()])
        .start()?;
    let world = World::behind(&[(metrics, "odin".to_owned())], Pace::InOrder)?;
    until("answered queries", TIMEOUT, || {
        world.prometheus.value("coredns_dns_responses_total").ok()?
    })?;

    // It is not enough to stop it: this version of CoreDNS counts a query without an answer as
    // NOERROR (coredns/coredns#4726).
    drop(upstream);
    let failing = coredns(upstream_port, "template ANY ANY {\nrcode SERVFAIL\n}")?;
    wait_until_firing(&world.discord, &cases)?;
    drop(failing);
    let _upstream = coredns(upstream_port, "whoami")?;
    check_rings(&world.discord, &cases)
}
