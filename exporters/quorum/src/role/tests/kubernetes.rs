//! The role with a fake API server, which stands for those of all members.

use std::io::{Read as _, Write as _};

use rcgen::KeyPair;
use serde_json::{Value, json};

use super::snap::Snap;
use super::*;
use crate::source::fake_peer::{ClusterCertificate, FakePeer};

/// The status of `/readyz`, and the Nodes. With the status 0 every connection is closed.
type State = Arc<Mutex<(u16, Vec<Value>)>>;

struct Setup {
    cluster: FakeCluster,
    snap: Snap,
    api: State,
    role: TestRole,
}

fn node(number: u8, label: &str, version: &str) -> Value {
    json!({
        "metadata": {"name": format!("pi-{number}"), "labels": {format!("node.kubernetes.io/microk8s-{label}"): ""}},
        "status": {"conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": version}},
    })
}

/// Starts an API server that only the certificate of kube-proxy may ask, and whose own lacks its
/// address.
fn api_server(snap: &Snap, state: &State) {
    let name = |params: &mut rcgen::CertificateParams| params.subject_alt_names.truncate(1);
    let server = ClusterCertificate::with_params(KeyPair::generate().unwrap(), "kubernetes", name);
    let (proxy, state) = (ClusterCertificate::new("proxy"), Arc::clone(state));
    let fake = FakePeer::tcp({
        let config = server.server(&proxy, rustls::ALL_VERSIONS);
        move |stream, _| {
            let mut stream = rustls::StreamOwned::new(
                rustls::ServerConnection::new(Arc::clone(&config)).unwrap(),
                stream,
            );
            let (mut request, (status, nodes)) = ([0; 1024], lock(&state).clone());
            while status != 0 && stream.read(&mut request).is_ok_and(|length| length > 0) {
                let body = match status {
                    500 => "[-]etcd failed".to_owned(),
                    _ => json!({"items": nodes}).to_string(),
                };
                let _ = write!(
                    stream,
                    "HTTP/1.1 {status} Status\r\nContent-Length: {}\r\n\r\n{body}",
                    body.len()
                );
            }
        }
    });
    snap.write("certs/ca.crt", &server.certificate.pem());
    snap.write("certs/proxy.crt", &proxy.certificate.pem());
    snap.write("certs/proxy.key", &proxy.key.serialize_pem());
    snap.write(
        "args/kube-apiserver",
        &format!("--secure-port={}\n", fake.address.port()),
    );
}

/// Gives a cluster of three a healthy Kubernetes.
pub(super) fn run_on(cluster: &FakeCluster) {
    let nodes = (1..=3).map(|number| node(number, "controlplane", "v1.32.3"));
    api_server(
        &Snap(cluster.root().to_owned()),
        &Arc::new(Mutex::new((200, nodes.collect()))),
    );
}

/// Three voters with 1.32 and a worker with 1.31 that has no exporter.
fn setup(kubernetes: bool) -> Setup {
    let mut cluster = FakeCluster::three();
    (1..3)
        .for_each(|number| cluster.exporter(number, |report| report.snap = Some("v1.32.3".into())));
    let snap = Snap::install(&cluster);
    let nodes = (1..=3)
        .map(|number| node(number, "controlplane", "v1.32.3"))
        .chain([node(4, "worker", "v1.31.5")]);
    let api = Arc::new(Mutex::new((200, nodes.collect())));
    api_server(&snap, &api);
    let deadline = gjallarhorn_service::config::Span::seconds(10);
    let role = TestRole::new(
        &cluster,
        &Config {
            kubernetes,
            deadline,
            ..cluster.config()
        },
    );
    role.run_all(at(0));
    Setup {
        cluster,
        snap,
        api,
        role,
    }
}

impl Setup {
    fn ask(&self, node: &str, second: u64) -> (u16, String) {
        self.role.run_all(at(second));
        self.role.safe_to_stop(node, at(second))
    }
}

#[test]
fn the_nodes_name_the_workers_and_the_versions() {
    let Setup {
        role,
        cluster: _cluster,
        ..
    } = setup(true);
    for (series, value) in [
        ("quorum_worker_info{node=\"pi-4\"}", "1"),
        ("quorum_api_server_ready{node=\"pi-3\"}", "1"),
        ("quorum_kubernetes_node_matches{node=\"pi-2\"}", "1"),
        ("quorum_kubernetes_minor_version{node=\"pi-4\"}", "31"),
    ] {
        assert_eq!(
            role.value(at(0), series).as_deref(),
            Some(value),
            "{series}"
        );
    }
    let expected = "
Kubernetes
  pi-1  v1.32.3  control plane, API server is ready, Node is ready
  pi-2  v1.32.3  control plane, API server is ready, Node is ready
  pi-3  v1.32.3  control plane, API server is ready, Node is ready
  pi-4  v1.31.5  worker, Node is ready
The upgrade to 1.32 is unfinished. Go on in this order: pi-4.
";
    let text = role.role.explain(at(0));
    assert!(text.contains(expected), "{text}");
}

#[test]
fn a_voter_with_the_label_of_a_worker_is_reported_and_stays_a_voter() {
    let setup = setup(true);
    lock(&setup.api).1[2] = node(3, "worker", "v1.32.3");
    lock(&setup.api).1[3] = node(4, "controlplane", "v1.32.3");
    assert!(
        setup
            .ask("pi-3", 3)
            .1
            .contains("working voters left without it: 2 of 3")
    );
    let label = "object=\"pi-3\",label=\"node.kubernetes.io/microk8s-worker\"";
    for series in [
        &format!("quorum_kubernetes_wrong_label{{node=\"pi-3\",duty=\"control_plane\",{label}}}"),
        "quorum_kubernetes_node_mismatch{node=\"pi-4\",reason=\"no_member\"}",
    ] {
        assert_eq!(
            setup.role.value(at(3), series).as_deref(),
            Some("1"),
            "{series}"
        );
    }
}

#[test]
fn an_api_server_that_was_down_must_run_for_a_minute() {
    let setup = setup(true);
    lock(&setup.api).0 = 0;
    let (status, sentence) = setup.ask("pi-3", 3);
    assert!(
        status == 409 && sentence.contains("Kubernetes does not run on pi-1"),
        "{sentence}"
    );
    assert_eq!(setup.role.value(at(3), "quorum_ha").as_deref(), Some("1"));
    assert_eq!(
        setup
            .role
            .value(at(3), "quorum_worker_info{node=\"pi-4\"}")
            .as_deref(),
        Some("1")
    );
    assert_eq!(
        setup
            .role
            .value(at(3), "quorum_kubernetes_node_ready{node=\"pi-1\"}"),
        None
    );
    let fault = setup.role.value(
        at(3),
        "quorum_api_server_fault{node=\"pi-2\",reason=\"down\"}",
    );
    assert_eq!(fault.as_deref(), Some("1"));
    lock(&setup.api).0 = 500;
    assert!(
        setup
            .ask("pi-3", 6)
            .1
            .contains("Kubernetes cannot use the datastore on pi-1")
    );
    lock(&setup.api).0 = 200;
    assert_eq!(
        [10, 69, 70].map(|second| setup.ask("pi-3", second).0),
        [503, 503, 200]
    );
}

#[test]
fn a_worker_that_got_a_yes_is_back_when_its_node_has_changed() {
    let setup = setup(true);
    assert_eq!(setup.ask("pi-4", 3).0, 200);
    assert!(setup.ask("pi-3", 200).1.contains("pi-4 may be stopping"));
    lock(&setup.api).1[3] = node(4, "worker", "v1.32.3");
    assert_eq!(setup.ask("pi-3", 203).0, 200);
}

#[test]
fn what_cannot_be_asked_is_unknown_and_not_down() {
    let setup = setup(true);
    lock(&setup.api).0 = 401;
    let (status, sentence) = setup.ask("pi-3", 3);
    assert!(
        status == 503 && sentence.contains("proxy.crt is not accepted"),
        "{sentence}"
    );
    assert_eq!(
        setup
            .role
            .value(at(3), "quorum_api_server_ready{node=\"pi-1\"}"),
        None
    );
    assert!(setup.role.run(KUBERNETES_POLL, at(3)).is_err());
    lock(&setup.api).0 = 200;
    setup.snap.write("certs/proxy.key", "secret");
    let (status, sentence) = setup.ask("pi-3", 6);
    assert!(
        status == 503 && sentence.contains("{kubernetes: false}") && !sentence.contains("secret"),
        "{sentence}"
    );
}

#[test]
fn an_old_reading_gives_no_yes() {
    let setup = setup(true);
    for source in [RAFT_POLL, EXPORTERS_POLL, DQLITE_POLL] {
        setup.role.run(source, at(50)).unwrap();
    }
    let safe = |second| {
        setup.role.value(
            at(second),
            "quorum_safe_to_stop{node=\"pi-3\",member=\"3\"}",
        )
    };
    assert_eq!(safe(50), None);
    setup.role.run_all(at(51));
    assert_eq!(safe(51).as_deref(), Some("1"));
}

#[test]
fn it_can_be_turned_off() {
    let setup = setup(false);
    lock(&setup.api).0 = 0;
    assert_eq!(setup.ask("pi-3", 3).0, 200);
}

#[test]
fn without_dqlite_the_own_api_server_is_asked() {
    let setup = setup(true);
    setup.snap.disable_ha();
    lock(&setup.api).1.drain(1..3);
    setup.role.run_all(at(3));
    let text = setup.role.role.explain(at(3));
    assert!(
        text.contains("  pi-1  v1.32.3  control plane, API server is ready, Node is ready\n  pi-4  v1.31.5  worker"),
        "{text}"
    );
    drop(setup.cluster);
}
