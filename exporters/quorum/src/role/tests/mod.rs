//! The role with a cluster of fake nodes and real TLS. Tests run the polls themselves instead of
//! threads.

mod discovery;
mod etcd;
mod failures;
mod fake_cluster;
mod fake_etcd;
mod kubernetes;
mod node_kinds;
mod pages;
mod safe_to_stop;
mod snap;

use std::time::Duration;

use gjallarhorn_service::Failure;
use gjallarhorn_service::http::{HeaderMap, Method};
use gjallarhorn_service::role::Role;
use gjallarhorn_service::testing;

use super::*;
use fake_cluster::FakeCluster;

/// A role whose polls run when a test says so.
struct TestRole(testing::Stage<Quorum>);

impl std::ops::Deref for TestRole {
    type Target = testing::Stage<Quorum>;

    fn deref(&self) -> &testing::Stage<Quorum> {
        &self.0
    }
}

impl TestRole {
    fn new(cluster: &FakeCluster, config: &Config) -> TestRole {
        let state = cluster.root().join("state");
        TestRole(testing::Stage::new(
            Quorum::new(config, cluster.root(), &state, &Health::new("test")).unwrap(),
        ))
    }

    /// A complete round of every poll. The members are probed last, so that the assessment has all
    /// other readings.
    fn run_all(&self, now: Timestamp) {
        for source in [
            MICROK8S_POLL,
            SNAPD_POLL,
            RAFT_POLL,
            EXPORTERS_POLL,
            KUBERNETES_POLL,
            DQLITE_POLL,
            ETCD_POLL,
        ] {
            self.role.shared.on_demand.request(source);
            let _ = self.run(source, now);
        }
    }

    fn run(&self, source: &str, now: Timestamp) -> Result<(), Failure> {
        self.0.round(source, now)
    }

    /// Runs a round in which a member hangs until `frozen` is dropped. Returns which members are up
    /// in the first report with fresh probes that has at least `count` of them.
    fn fresh_probes_during(&self, source: &str, frozen: impl Send, count: usize) -> Vec<bool> {
        let shared = &self.role.shared;
        let watch = move || loop {
            let peers = lock(&shared.readings)
                .report(at(3), true, &shared.config)
                .peers;
            if peers.len() >= count {
                drop(frozen);
                return peers.iter().map(|peer| peer.up).collect();
            }
            std::thread::yield_now();
        };
        std::thread::scope(|scope| {
            let watcher = scope.spawn(watch);
            self.run(source, at(3)).unwrap();
            watcher.join().unwrap()
        })
    }

    /// The value of a series on the page. The labels `cluster` and `backend` are added.
    fn value(&self, now: Timestamp, series: &str) -> Option<String> {
        let page = self.page(now);
        let (name, labels) = series.split_once('{').unwrap_or((series, "}"));
        let prefix = format!(
            "{name}{{cluster=\"home\",backend=\"dqlite\"{}{labels} ",
            if labels == "}" { "" } else { "," }
        );
        page.lines()
            .find_map(|line| line.strip_prefix(prefix.as_str()).map(str::to_owned))
    }

    /// The response of one of the role's HTTP paths: status and body.
    fn get(&self, path: &str, now: Timestamp) -> Option<(u16, String)> {
        let peer = std::net::SocketAddr::from(([127, 0, 0, 1], 1));
        let head = Head {
            method: Method::GET,
            uri: path.parse().unwrap(),
            headers: HeaderMap::new(),
            peer,
            port: 19137,
        };
        let body = gjallarhorn_service::http::Bytes::new();
        let request = gjallarhorn_service::http::Request { head, body };
        let mut reply = self.role.answer(&request, now)?;
        // No thread runs the polls here, so the time is paused and every wait for them ends at
        // once.
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_time()
            .start_paused(true)
            .build()
            .unwrap();
        let response = loop {
            let step = async { tokio::time::timeout(Duration::from_millis(50), &mut reply).await };
            if let Ok(response) = runtime.block_on(step) {
                break response;
            }
            // An approval needs a round that begins after it.
            if self.role.shared.approving.try_lock().is_err() {
                let _ = self.run(EXPORTERS_POLL, now);
            }
        };
        Some((
            response.status,
            String::from_utf8(response.body.to_vec()).unwrap(),
        ))
    }

    /// The response to `safe-to-stop`: status and sentence.
    fn safe_to_stop(&self, node: &str, now: Timestamp) -> (u16, String) {
        let (status, body) = self
            .get(&format!("/v1/safe-to-stop?node={node}"), now)
            .unwrap();
        let response: serde_json::Value = serde_json::from_str(&body).unwrap();
        (status, response["sentence"].as_str().unwrap().to_owned())
    }
}

fn config() -> Config {
    Config {
        cluster: "home".into(),
        ..Config::default()
    }
}

fn at(seconds: u64) -> Timestamp {
    Timestamp::at(
        Duration::from_secs(1_800_000_000 + seconds),
        Duration::from_secs(10_000 + seconds),
    )
}
