//! The polls of the role, what they read last, and the role's HTTP paths.
//!
//! Each poll runs on a thread of its own. It stores what it read in [`Readings`], assesses the
//! cluster again, and puts the samples into the role's results. Nothing is read during a scrape,
//! because every source can block.

mod http;
mod on_demand;
pub(crate) mod polls;
mod safe_to_stop;
mod saved_state;

#[cfg(test)]
mod tests;

pub use http::SAFE_TO_STOP_PATH;

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::http::{Answer, Head, Reply};
pub(crate) use gjallarhorn_service::lock;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::secret::environment;
use gjallarhorn_service::{Failure, Timestamp};

use crate::config::Config;
use crate::labels::ETCD;
use crate::model::node_names::NodeNames;
use crate::observe;
use crate::readings::{ApprovedStops, Assessment, Readings, milliseconds};
use crate::source::etcd::access;
use crate::source::microk8s::Microk8s;
use crate::source::peer_exporters;
use on_demand::OnDemandPolls;
use saved_state::{SavedState, StateStore};

/// The role's name.
pub(crate) const NAME: &str = "quorum";
/// The poll that probes the dqlite members.
pub(crate) const DQLITE_POLL: &str = "dqlite";
/// The poll that probes the members of etcd.
pub(crate) const ETCD_POLL: &str = "etcd";
/// The poll that reads this node's Raft folder.
pub(crate) const RAFT_POLL: &str = "raft";
/// The poll that reads MicroK8s' files; its items are files.
pub(crate) const MICROK8S_POLL: &str = "microk8s";
/// The poll that asks snapd for the channel.
pub(crate) const SNAPD_POLL: &str = "snapd";
/// The poll that fetches the reports of the other nodes' exporters.
pub(crate) const EXPORTERS_POLL: &str = "exporters";
/// The poll that asks the API servers of Kubernetes.
pub(crate) const KUBERNETES_POLL: &str = "kubernetes";

/// How long another exporter's request waits for a new round of probes, as a multiple of
/// `deadline`. That exporter gives up after four.
const PROBE_DEADLINES: u32 = 3;
/// How long to wait until the Raft folder was read. That takes milliseconds unless the disk hangs.
const DISK_TIMEOUT: Duration = Duration::from_millis(500);

/// The quorum role.
pub(crate) struct Quorum {
    pub(crate) shared: Arc<Shared>,
}

/// What the threads share.
pub(crate) struct Shared {
    pub(crate) config: Config,
    pub(crate) root: PathBuf,
    pub(crate) microk8s: Microk8s,
    pub(crate) results: Results,
    pub(crate) readings: Mutex<Readings>,
    state: StateStore,
    assessment: Mutex<Option<Arc<Assessment>>>,
    on_demand: OnDemandPolls,
    /// Held while a stop is being approved. It guards no data.
    approving: tokio::sync::Mutex<()>,
}

impl Quorum {
    /// The role on the machine below `root`, with its state file in the folder `state`.
    ///
    /// # Errors
    /// A newer version of the exporter wrote the state file.
    pub(crate) fn new(
        config: &Config,
        root: &Path,
        state: &Path,
        health: &Health,
    ) -> Result<Quorum, Failure> {
        let microk8s = Microk8s::configured(config, root);
        let (state, saved) = StateStore::load(state, root)?;
        let approved = saved.approved.into_iter();
        let approved = approved.map(|(address, at)| {
            (
                address,
                Timestamp::at(Duration::ZERO, Duration::from_millis(at)),
            )
        });
        let mut names = NodeNames::default();
        saved
            .names
            .iter()
            .for_each(|(address, name)| names.set(address, name));
        let mut readings =
            Readings::restored(saved.was_full, ApprovedStops::restored(approved), names);
        let only_etcd = etcd_without_microk8s(config, root);
        (readings.etcd.members, readings.etcd.is_without_microk8s) =
            (saved.etcd, only_etcd.is_some());
        let name = only_etcd.filter(|_| config.cluster == Config::default().cluster);
        let mut polls = if only_etcd.is_some() {
            vec![ETCD_POLL]
        } else {
            vec![DQLITE_POLL, RAFT_POLL, ETCD_POLL]
        };
        polls.extend(config.exporters.is_on().then_some(EXPORTERS_POLL));
        polls.extend((config.kubernetes && only_etcd.is_none()).then_some(KUBERNETES_POLL));
        let shared = Shared {
            config: Config {
                cluster: name.unwrap_or(&config.cluster).to_owned(),
                ..config.clone()
            },
            root: root.to_owned(),
            microk8s,
            results: Results::new(NAME, health),
            readings: Mutex::new(readings),
            state,
            assessment: Mutex::default(),
            on_demand: OnDemandPolls::new(&polls),
            approving: tokio::sync::Mutex::default(),
        };
        Ok(Quorum {
            shared: Arc::new(shared),
        })
    }
}

/// The default name of the cluster, if this machine has no MicroK8s and has etcd, or may have one
/// that cannot be read.
fn etcd_without_microk8s(config: &Config, root: &Path) -> Option<&'static str> {
    if Microk8s::new(root).is_installed() {
        return None;
    }
    match access::Settings::find(config.etcd.as_ref(), root, &environment) {
        Ok(settings) => Some(settings.name),
        Err(failure) => (config.etcd.is_some() || !failure.is_absent()).then_some(ETCD),
    }
}

impl Shared {
    /// Answers a request for one of the role's own paths.
    pub(crate) fn answer(self: &Arc<Self>, request: &Head, now: Timestamp) -> Option<Reply> {
        match request.path() {
            peer_exporters::PATH => Some(self.answer_report(request, now)),
            peer_exporters::MEMBERS_PATH => Some(self.answer_member(request, now)),
            SAFE_TO_STOP_PATH => Some(self.answer_safe_to_stop(request, now)),
            _ => None,
        }
    }

    fn answer_report(self: &Arc<Self>, request: &Head, now: Timestamp) -> Reply {
        if let Some(name) = request.query(peer_exporters::WORKER) {
            lock(&self.readings)
                .workers
                .add(name, request.peer.ip(), now);
        }
        let fresh = request.query_decoded(peer_exporters::FRESH).is_some();
        let shared = Arc::clone(self);
        Box::pin(async move { shared.report(now, fresh).await })
    }

    fn answer_safe_to_stop(self: &Arc<Self>, request: &Head, now: Timestamp) -> Reply {
        let (shared, node) = (
            Arc::clone(self),
            request
                .query_decoded("node")
                .filter(|node| !node.is_empty()),
        );
        Box::pin(async move { shared.safe_to_stop(node, now).await })
    }

    /// Either of the two for a client that has the cluster's key. The server has not asked it for a
    /// password.
    fn answer_member(self: &Arc<Self>, request: &Head, now: Timestamp) -> Reply {
        let secret = lock(&self.readings).secret.clone();
        let signed = secret.and_then(|secret| {
            let challenge =
                secret.verify(request.uri.query()?, request.header("authorization")?)?;
            Some((secret, challenge))
        });
        let Some((secret, challenge)) = signed else {
            return Box::pin(async { Answer::text(403, "only for members of this cluster\n") });
        };
        let reply = match request.query("node") {
            Some(_) => self.answer_safe_to_stop(request, now),
            None => self.answer_report(request, now),
        };
        Box::pin(async move {
            match secret.encrypt(challenge, &reply.await.body) {
                Some(body) => Answer::of(200, "application/octet-stream", body),
                None => Answer::text(500, "the response cannot be encrypted\n"),
            }
        })
    }

    /// Assesses the cluster from the current readings, and stores the samples. Each sample is as
    /// old as the reading it is from.
    pub(crate) fn assess(&self, now: Timestamp) {
        let readings = lock(&self.readings);
        let assessment = Arc::new(readings.assess(now, &self.config));
        let cluster = self.config.cluster.as_str();
        let put = |source, item, samples: Option<(Timestamp, Snapshot)>| match samples {
            Some((taken, samples)) => self.results.put(source, item, taken, samples),
            None => self.results.clear(source, item),
        };
        // If no member answers, the files still say who should be one. Then the samples are as old
        // as the files.
        let probes = readings
            .probes
            .as_ref()
            .filter(|_| !assessment.input.peers.is_empty());
        let files = readings.files.as_ref().filter(|_| probes.is_none());
        let whole_cluster = |taken| (taken, observe::cluster(&assessment, cluster));
        let is_etcd = assessment.input.is_etcd();
        let (members_poll, unused) = if is_etcd {
            (ETCD_POLL, DQLITE_POLL)
        } else {
            (DQLITE_POLL, ETCD_POLL)
        };
        ["cluster", "peers"]
            .into_iter()
            .for_each(|item| put(unused, item, None));
        let etcd = readings.etcd.certificates.as_ref().filter(|_| is_etcd);
        put(
            ETCD_POLL,
            "",
            etcd.map(|reading| {
                (
                    reading.taken,
                    observe::etcd(&readings, &assessment, cluster),
                )
            }),
        );
        put(
            members_poll,
            "cluster",
            probes.map(|reading| whole_cluster(reading.taken)),
        );
        put(
            MICROK8S_POLL,
            "cluster",
            files.map(|reading| whole_cluster(reading.taken)),
        );
        let probes = readings.probes.as_ref();
        let peers = probes.map(|reading| {
            (
                reading.taken,
                observe::peers(&readings, &assessment, cluster),
            )
        });
        put(members_poll, "peers", peers);
        let expects_open_segment = assessment.expects_open_segment();
        let store = readings.store.as_ref();
        let store = store.map(|reading| {
            (
                reading.taken,
                observe::store(&reading.value, expects_open_segment, cluster),
            )
        });
        put(RAFT_POLL, "", store);
        let files = readings.files.as_ref();
        let files = files.map(|reading| {
            (
                reading.taken,
                observe::files(&reading.value, &assessment, cluster),
            )
        });
        put(MICROK8S_POLL, "", files);
        let channel = readings.channel.as_ref();
        let channel = channel.map(|reading| {
            (
                reading.taken,
                observe::channel(&reading.value, [cluster, readings.kind().backend()]),
            )
        });
        put(SNAPD_POLL, "", channel);
        let asked = readings.kubernetes.taken();
        put(
            KUBERNETES_POLL,
            "",
            asked.map(|taken| (taken, observe::kubernetes(&assessment, cluster))),
        );
        drop(readings);
        *lock(&self.assessment) = Some(assessment);
    }

    /// The last assessment.
    pub(crate) fn assessment(&self) -> Option<Arc<Assessment>> {
        lock(&self.assessment).clone()
    }

    /// Writes the state file if its content changed. Blocks.
    fn save_state(&self) {
        let readings = lock(&self.readings);
        let approved = readings
            .approved_stops()
            .all()
            .map(|(address, at)| (address.clone(), milliseconds(at.monotonic)));
        let state = SavedState {
            was_full: readings.disk_was_full(),
            approved: approved.collect(),
            names: readings.learned_names(),
            etcd: readings.etcd.members.clone(),
        };
        drop(readings);
        self.state.store(state);
    }

    /// The report of this node to another exporter. With `fresh` the disk is read and the members
    /// are probed first. The leader always reads its disk first, since the others compare their
    /// logs with it.
    async fn report(&self, requested: Timestamp, fresh: bool) -> Answer {
        let is_leader = lock(&self.readings).is_leader();
        if fresh || is_leader {
            self.on_demand
                .wait(&[RAFT_POLL], requested, DISK_TIMEOUT)
                .await;
        }
        // The log grows while the members are probed, and a healthy voter would never match its
        // later end.
        let leader_index = lock(&self.readings)
            .last_index_since(requested)
            .filter(|_| is_leader);
        if fresh {
            let timeout = PROBE_DEADLINES * self.config.deadline.get();
            self.on_demand
                .wait_spaced(&[DQLITE_POLL, ETCD_POLL], requested, timeout)
                .await;
        }
        let mut report = lock(&self.readings).report(requested, fresh, &self.config);
        if let (Some(disk), Some(index)) = (&mut report.disk, leader_index) {
            disk.last_index = index;
        }
        http::json(200, &report)
    }
}
