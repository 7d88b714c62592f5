//! Exporters that find each other and learn the names of the nodes.

use std::sync::atomic::{AtomicBool, Ordering};

use super::snap::Snap;
use super::*;
use crate::source::cluster_secret::ClusterSecret;
use crate::source::peer_exporters::Discovery;
use fake_cluster::{serve, serve_bytes};

fn port(url: &str) -> u16 {
    url.rsplit_once(':').unwrap().1.parse().unwrap()
}

/// Asks these ports of this machine. Returns for each result whether it is a report.
fn ask(discovery: &mut Discovery, ports: &[u16]) -> Vec<bool> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .unwrap();
    let reports = runtime.block_on(discovery.fetch_all(
        (&["127.0.0.1".to_owned()], ports),
        "version=2",
        Duration::from_secs(20),
    ));
    reports.iter().map(|(_, report)| report.is_ok()).collect()
}

fn discovery() -> Discovery {
    let mut discovery = Discovery::new(Duration::from_secs(20)).unwrap();
    discovery.set_secret(ClusterSecret::derive(b"key").map(Arc::new));
    discovery
}

#[test]
fn an_exporter_without_the_key_is_found_beside_one_without_the_role() {
    let report = FakeCluster::three().report(1, |_| ());
    let without_key = serve_bytes(move |request| {
        if request.contains("/members") {
            (403, vec![])
        } else {
            (200, report.clone().into())
        }
    });
    let without_role = serve_bytes(|_| (404, vec![]));
    assert_eq!(
        ask(&mut discovery(), &[port(&without_role), port(&without_key)]),
        [true]
    );
    assert_eq!(ask(&mut discovery(), &[port(&without_role)]), [false]);
}

#[test]
fn an_exporter_that_had_the_key_is_not_believed_without_it() {
    let (report, has_key) = (
        FakeCluster::three().report(1, |_| ()),
        Arc::new(AtomicBool::new(true)),
    );
    let (secret, signs) = (ClusterSecret::derive(b"key").unwrap(), Arc::clone(&has_key));
    let url = serve_bytes(move |request| {
        let header = request
            .lines()
            .find_map(|line| line.strip_prefix("authorization: "));
        let challenge = header
            .and_then(|header| secret.verify("version=2", header))
            .filter(|_| signs.load(Ordering::Relaxed));
        (
            200,
            challenge.map_or_else(
                || report.clone().into(),
                |challenge| secret.encrypt(challenge, report.as_bytes()).unwrap(),
            ),
        )
    });
    let mut discovery = discovery();
    assert_eq!(ask(&mut discovery, &[port(&url)]), [true]);
    has_key.store(false, Ordering::Relaxed);
    assert_eq!(ask(&mut discovery, &[port(&url)]), [false]);
}

#[test]
fn the_path_for_members_answers_nobody_else() {
    let cluster = FakeCluster::three();
    let role = TestRole::new(&cluster, &config());
    role.run_all(at(0));
    for query in ["", "?version=2", "?node=pi-1", "?worker=pi-4"] {
        assert_eq!(
            role.get(&format!("/v1/quorum/members{query}"), at(0))
                .unwrap()
                .0,
            403
        );
    }
}

#[test]
fn a_member_that_is_down_keeps_its_name_after_a_restart_of_this_exporter() {
    let mut cluster = FakeCluster::three();
    let third = cluster.address(2);
    cluster.exporter(1, |report| {
        drop(report.names.insert(third.clone(), "pi-3".into()))
    });
    let role = TestRole::new(
        &cluster,
        &Config {
            nodes: Default::default(),
            ..cluster.config()
        },
    );
    [0, 3, 6]
        .into_iter()
        .for_each(|second| role.run_all(at(second)));
    cluster.kill(2);
    let restarted = TestRole::new(&cluster, &config());
    restarted.run_all(at(9));
    assert_eq!(
        restarted
            .value(
                at(9),
                &format!("quorum_peer_up{{peer=\"{third}\",node=\"pi-3\"}}")
            )
            .unwrap(),
        "0"
    );
}

#[test]
fn a_worker_names_itself_to_the_control_plane() {
    let requests = Arc::new(Mutex::new(String::new()));
    let seen = Arc::clone(&requests);
    let url = serve(move |request| {
        lock(&seen).push_str(request);
        String::new()
    });
    let cluster = FakeCluster::new(&[crate::parse::wire::Role::Voter]);
    Snap::install(&cluster).join_as_worker("127.0.0.1:16443");
    let mut config = config();
    config.exporters.port = Some(port(&url));
    assert!(
        TestRole::new(&cluster, &config)
            .run(EXPORTERS_POLL, at(0))
            .is_ok()
    );
    assert!(
        lock(&requests).starts_with("GET /v1/quorum?worker=pi-1 "),
        "{}",
        lock(&requests)
    );
}

/// A member with the names of all members, or only with its own, to which these workers have named
/// themselves.
fn with_workers(cluster: &FakeCluster, config: &Config, names: &[&str]) -> TestRole {
    let role = TestRole::new(cluster, config);
    for name in names {
        lock(&role.role.shared.readings)
            .workers
            .add(name, [10, 0, 0, 4].into(), at(0));
    }
    role.run_all(at(0));
    role
}

#[test]
fn a_member_says_yes_for_a_worker_but_never_for_a_member_of_that_name() {
    let cluster = FakeCluster::three();
    cluster.kill(2);
    let role = with_workers(&cluster, &cluster.config(), &["PI-4", "pi-2", "not a name"]);
    assert_eq!(
        ["pi-4", "10.0.0.4", "pi-2"].map(|node| role.safe_to_stop(node, at(0)).0),
        [200, 200, 409]
    );
    assert_eq!(role.page(at(0)).matches("\nquorum_worker_info").count(), 1);
    role.run_all(at(601));
    assert_eq!(role.safe_to_stop("pi-4", at(601)).0, 503);
    assert_eq!(
        with_workers(&cluster, &config(), &["pi-2"])
            .safe_to_stop("pi-2", at(0))
            .0,
        503
    );
}

#[test]
fn the_polls_may_be_dropped_on_an_event_loop() {
    let cluster = FakeCluster::three();
    let role = TestRole::new(&cluster, &config());
    assert!(role.run(EXPORTERS_POLL, at(0)).is_ok());
    tokio::runtime::Builder::new_current_thread()
        .build()
        .unwrap()
        .block_on(async { drop(role) });
}
