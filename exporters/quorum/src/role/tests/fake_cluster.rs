//! A cluster of fake nodes on this machine, with the files of its first node.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{Read as _, Write as _};
use std::net::TcpListener;
use std::os::unix::net::UnixListener;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, mpsc};
use std::thread;

use crate::config::{Config, Exporters};
use crate::parse::raft::segment::testing::segment;
use crate::parse::wire::{Member, Request, Role};
use crate::source::fake_peer::{ClusterCertificate, FakePeer, next_request, response};
use crate::source::peer_exporters::{self, DiskReport, ExporterReport, LogSyncReport, PeerReport};
use gjallarhorn_service::lock;

/// dqlite's data folder, below the root.
const BACKEND: &str = "var/snap/microk8s/current/var/kubernetes/backend";
/// Free space in reports. Real file systems differ between test machines.
const FREE_BYTES: u64 = 1 << 34;

/// The kernel's pressure file of a service.
const PRESSURE: &str =
    "some avg10=0.00 avg60=0.10 avg300=0.00 total=1250000\nfull avg10=0.00 total=0\n";

/// The state of the fake nodes.
#[derive(Default)]
struct State {
    members: Vec<Member>,
    leader: Option<usize>,
    /// Nodes that close every connection.
    dead: BTreeSet<usize>,
    /// Nodes that are in no member list.
    removed: BTreeSet<usize>,
    /// Nodes that answer their next request only when the channel is closed.
    frozen: BTreeMap<usize, mpsc::Receiver<()>>,
}

impl State {
    /// The response of node `number`; `None` if it closes the connection.
    fn response(&self, number: usize, request: Request) -> Option<Vec<u8>> {
        if self.dead.contains(&number) {
            return None;
        }
        let members: Vec<Member> = self
            .members
            .iter()
            .enumerate()
            .filter(|(one, _)| !self.removed.contains(one))
            .map(|(_, m)| m.clone())
            .collect();
        let is_spare = self.members[number].role == Role::Spare;
        Some(match (request, self.leader) {
            (Request::Leader, Some(leader)) if self.members[number].role == Role::Voter => {
                response(request, &self.members[leader..=leader])
            }
            (Request::Leader, _) => response(request, &[]),
            (Request::Cluster, _) if is_spare => response(request, &[]),
            _ => response(request, &members),
        })
    }
}

/// The cluster. Its first node is this machine.
pub(super) struct FakeCluster {
    root: tempfile::TempDir,
    nodes: Vec<FakePeer>,
    state: Arc<Mutex<State>>,
    exporters: Vec<String>,
}

impl FakeCluster {
    /// A cluster with these roles. The second node leads, or the only one.
    pub(super) fn new(roles: &[Role]) -> FakeCluster {
        let root = tempfile::tempdir().unwrap();
        let certificate = ClusterCertificate::new("pi-1");
        let state = Arc::new(Mutex::new(State::default()));
        let mut nodes: Vec<(FakePeer, Arc<OnceLock<usize>>)> =
            roles.iter().map(|_| node(&certificate, &state)).collect();
        // Nodes are numbered by address, as pages are sorted by it.
        nodes.sort_by_key(|(fake, _)| fake.host_port());
        nodes
            .iter()
            .enumerate()
            .for_each(|(place, (_, number))| number.set(place).unwrap());
        let nodes: Vec<FakePeer> = nodes.into_iter().map(|(fake, _)| fake).collect();
        let members = nodes.iter().zip(roles).enumerate();
        let members = members
            .map(|(number, (node, role))| member(number, node.host_port(), *role))
            .collect();
        *lock(&state) = State {
            members,
            leader: Some(roles.len().min(2) - 1),
            ..State::default()
        };
        let cluster = FakeCluster {
            root,
            nodes,
            state,
            exporters: Vec::new(),
        };
        fs::create_dir_all(cluster.backend()).unwrap();
        certificate.write(&cluster.backend());
        cluster.write_files();
        cluster
    }

    pub(super) fn three() -> FakeCluster {
        FakeCluster::new(&[Role::Voter; 3])
    }

    pub(super) fn root(&self) -> &Path {
        self.root.path()
    }

    pub(super) fn backend(&self) -> PathBuf {
        self.root().join(BACKEND)
    }

    pub(super) fn address(&self, number: usize) -> String {
        self.nodes[number].host_port()
    }

    /// Starts a snapd that answers with this channel.
    pub(super) fn snapd(&self, channel: &str) {
        let folder = self.root().join("run");
        fs::create_dir_all(&folder).unwrap();
        let listener = UnixListener::bind(folder.join("snapd.socket")).unwrap();
        let answer =
            format!("HTTP/1.0 200 OK\r\n\r\n{{\"result\":{{\"tracking-channel\":\"{channel}\"}}}}");
        thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let _ = stream
                    .read(&mut [0; 256])
                    .and_then(|_| stream.write_all(answer.as_bytes()));
            }
        });
    }

    pub(super) fn kill(&self, number: usize) {
        lock(&self.state).dead.insert(number);
    }

    /// The node hangs until the result is dropped.
    pub(super) fn freeze(&self, number: usize) -> mpsc::Sender<()> {
        let (sender, receiver) = mpsc::channel();
        lock(&self.state).frozen.insert(number, receiver);
        sender
    }

    pub(super) fn revive(&self, number: usize) {
        lock(&self.state).dead.remove(&number);
    }

    pub(super) fn lead(&self, leader: Option<usize>) {
        lock(&self.state).leader = leader;
    }

    pub(super) fn remove(&self, number: usize) {
        lock(&self.state).removed.insert(number);
    }

    /// Starts an exporter for node `number`. Its report is that of a healthy node with a change.
    pub(super) fn exporter(&mut self, number: usize, change: impl FnOnce(&mut ExporterReport)) {
        let report = self.report(number, change);
        self.exporters.push(serve(move |_| report.clone()));
    }

    /// Starts an exporter that gives these reports in turn, and then always the last.
    pub(super) fn exporter_with_reports(&mut self, reports: Vec<String>) {
        let requests = std::sync::atomic::AtomicUsize::new(0);
        self.exporters.push(serve(move |_| {
            let number = requests.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
            reports[number.min(reports.len() - 1)].clone()
        }));
    }

    /// Like `exporter`, but only the report after fresh probes has the change.
    pub(super) fn exporter_that_probes(
        &mut self,
        number: usize,
        change: impl FnOnce(&mut ExporterReport),
    ) {
        let (old, new) = (self.report(number, |_| ()), self.report(number, change));
        self.exporters.push(serve(move |request| {
            if request.contains("?anew=") {
                new.clone()
            } else {
                old.clone()
            }
        }));
    }

    pub(super) fn report(&self, number: usize, change: impl FnOnce(&mut ExporterReport)) -> String {
        let peers = self.nodes.iter().map(|node| PeerReport {
            address: node.host_port(),
            up: true,
            age_milliseconds: 900,
        });
        let mut report = ExporterReport {
            version: peer_exporters::VERSION,
            cluster: "home".into(),
            address: Some(self.address(number)),
            host: format!("pi-{}", number + 1),
            disk: Some(DiskReport {
                age_milliseconds: 1200,
                last_index: 12,
                open_segments: 3,
                free_bytes: Some(FREE_BYTES),
                was_full: false,
                is_new: true,
                in_sync: Some(LogSyncReport {
                    leader: 2,
                    age_milliseconds: 900,
                }),
                stays_behind: false,
            }),
            peers: peers.collect(),
            approved: Vec::new(),
            names: Default::default(),
            down_cause: None,
            snap: None,
        };
        change(&mut report);
        serde_json::to_string(&report).unwrap()
    }

    /// A configuration with these exporters and the names of the nodes.
    pub(super) fn config(&self) -> Config {
        let exporters = Exporters {
            addresses: self.exporters.clone(),
            ..Exporters::default()
        };
        let nodes = self
            .nodes
            .iter()
            .enumerate()
            .map(|(number, node)| (node.host_port(), format!("pi-{}", number + 1)));
        Config {
            exporters,
            nodes: nodes.collect(),
            ..super::config()
        }
    }

    fn write_files(&self) {
        let backend = self.backend();
        let state = lock(&self.state);
        let entries: String = state.members.iter().map(cluster_yaml_entry).collect();
        fs::write(backend.join("cluster.yaml"), entries).unwrap();
        let own = &state.members[0];
        fs::write(
            backend.join("info.yaml"),
            format!("Address: {}\nID: {}\nRole: 0\n", own.address, own.id),
        )
        .unwrap();
        let metadata = [1_u64, 5, 7, 2].map(u64::to_le_bytes).concat();
        fs::write(backend.join("metadata1"), metadata).unwrap();
        fs::write(
            backend.join("0000000000000001-0000000000000010"),
            segment(&[&[(7, 8); 10]]),
        )
        .unwrap();
        fs::write(backend.join("open-1"), segment(&[&[(7, 8)], &[(7, 8)]])).unwrap();
        fs::write(
            backend.join("snapshot-6-4-1"),
            [1_u64, 0].map(u64::to_le_bytes).concat(),
        )
        .unwrap();
        fs::write(backend.join("snapshot-6-4-1.meta"), "").unwrap();
        for empty in ["open-2", "open-3"] {
            fs::write(backend.join(empty), [0; 64]).unwrap();
        }
        let data = self.root().join("var/snap/microk8s/current");
        for (path, text) in [
            ("proc/sys/kernel/hostname", "pi-1\n"),
            ("proc/sys/fs/aio-nr", "2048\n"),
            ("proc/sys/fs/aio-max-nr", "65536\n"),
            (
                "snap/microk8s/current/meta/snap.yaml",
                "name: microk8s\nversion: v1.32.3\n",
            ),
            (&cgroup("cgroup.controllers"), "cpu io memory\n"),
            (
                &cgroup("snap.microk8s.daemon-k8s-dqlite.service/cpu.stat"),
                "usage_usec 2500000\nuser_usec 2000000\n",
            ),
            (
                &cgroup("snap.microk8s.daemon-k8s-dqlite.service/memory.current"),
                "52428800\n",
            ),
            (
                &cgroup("snap.microk8s.daemon-k8s-dqlite.service/cpu.pressure"),
                PRESSURE,
            ),
            (
                &cgroup("snap.microk8s.daemon-k8s-dqlite.service/memory.pressure"),
                PRESSURE,
            ),
            (
                &cgroup("snap.microk8s.daemon-k8s-dqlite.service/io.pressure"),
                PRESSURE,
            ),
        ] {
            let path = self.root().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        fs::create_dir_all(data.join("var/lock")).unwrap();
        fs::write(data.join("var/lock/ha-cluster"), "").unwrap();
    }
}

/// The path of a control group file.
fn cgroup(file: &str) -> String {
    format!("sys/fs/cgroup/system.slice/{file}")
}

fn member(number: usize, address: String, role: Role) -> Member {
    Member {
        id: number as u64 + 1,
        address,
        role,
    }
}

fn cluster_yaml_entry(member: &Member) -> String {
    format!(
        "- Address: {}\n  ID: {}\n  Role: {}\n",
        member.address, member.id, member.role as u64
    )
}

/// A fake node. Its number is set later.
fn node(
    certificate: &ClusterCertificate,
    state: &Arc<Mutex<State>>,
) -> (FakePeer, Arc<OnceLock<usize>>) {
    let state = Arc::clone(state);
    let number = Arc::new(OnceLock::new());
    let known = Arc::clone(&number);
    let fake = FakePeer::tls(
        certificate.server(certificate, rustls::ALL_VERSIONS),
        move |mut stream, received| {
            while let Some(request) = next_request(&mut stream, received) {
                let frozen = known
                    .get()
                    .and_then(|number| lock(&state).frozen.remove(number));
                let _ = frozen.map(|channel| channel.recv());
                let response = known
                    .get()
                    .and_then(|number| lock(&state).response(*number, request));
                let Some(response) = response else { return };
                if stream.write_all(&response).is_err() {
                    return;
                }
            }
        },
    );
    (fake, number)
}

/// Starts an HTTP server that answers each request with the text that `respond` returns. Returns
/// its URL.
pub(super) fn serve(respond: impl Fn(&str) -> String + Send + 'static) -> String {
    serve_bytes(move |request| (200, respond(request).into_bytes()))
}

/// The same with a status and bytes.
pub(super) fn serve_bytes(respond: impl Fn(&str) -> (u16, Vec<u8>) + Send + 'static) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok) {
            let mut request = [0; 4096];
            let length = stream.read(&mut request).unwrap_or(0);
            let (status, body) = respond(&String::from_utf8_lossy(&request[..length]));
            let head = format!(
                "HTTP/1.1 {status} Status\r\nContent-Length: {}\r\nConnection: close\r\n\r\n",
                body.len()
            );
            let _ = stream.write_all(&[head.as_bytes(), &body].concat());
        }
    });
    address
}
