//! The polls. Each reads a source, stores what it read where all threads can see it, and assesses
//! the cluster again.

mod etcd;
mod exporters;
mod kubernetes;

use std::collections::BTreeSet;
use std::path::Path;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::role::{Pace, Poll};
use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use super::{
    DQLITE_POLL, ETCD_POLL, EXPORTERS_POLL, MICROK8S_POLL, RAFT_POLL, SNAPD_POLL, Shared, lock,
};
use crate::model::NodeKind;
use crate::readings::{Reading, Readings};
use crate::source::dqlite::{DqliteClient, PeerFailure, Resolver, Timeouts};
use crate::source::identity::IdentityFiles;
use crate::source::node_files::NodeFiles;
use crate::source::raft::{DamageSearch, DataFolder, Store};
use crate::source::snapd;
use etcd::EtcdPoll;
use exporters::ExportersPoll;

/// How often snapd is asked: a channel is changed by hand, before an upgrade.
const SNAPD_INTERVAL: Duration = Duration::from_secs(600);
/// How soon it is asked again after a failure. It may only have been busy, and would otherwise
/// count as failed for ten minutes.
const SNAPD_RETRY: Duration = Duration::from_secs(30);
/// snapd needs seconds on a Raspberry Pi that has just booted.
const SNAPD_TIMEOUT: Duration = Duration::from_secs(5);
/// A dqlite that has neither answered nor written for this long is not just busy.
const HANGS_AFTER: Duration = Duration::from_secs(30);

/// The polls that the configuration asks for.
pub(crate) fn all(shared: &Arc<Shared>) -> Vec<Poll> {
    let config = &shared.config;
    let deadline = config.deadline.get();
    let mut members = DqlitePoll::new(shared);
    let mut store = RaftPoll::new(shared);
    let files = Arc::clone(shared);
    let on_demand = &shared.on_demand;
    let mut polls = vec![
        // At most two rounds of probes, and each step of a probe has its own timeout.
        Poll::every(config.interval.get(), DQLITE_POLL, move |now| {
            members.round(now)
        })
        .deadline(20 * deadline)
        .nudged_by(&on_demand.nudge(DQLITE_POLL)),
        Poll::every(config.disk_interval.get(), RAFT_POLL, move |now| {
            store.round(now)
        })
        .nudged_by(&on_demand.nudge(RAFT_POLL)),
        Poll::every(config.files_interval.get(), MICROK8S_POLL, move |now| {
            files.read_files(now)
        }),
    ];
    polls.push(snapd_poll(shared));
    polls.extend(config.kubernetes.then(|| kubernetes::poll(shared)));
    // All polls so far are about MicroK8s.
    polls.retain(|_| !lock(&shared.readings).etcd.is_without_microk8s);
    let mut etcd = EtcdPoll::new(shared);
    let poll = Poll::every(config.interval.get(), ETCD_POLL, move |now| etcd.round(now));
    polls.push(
        poll.deadline(40 * deadline)
            .nudged_by(&on_demand.nudge(ETCD_POLL)),
    );
    if config.exporters.is_on() {
        let mut exporters = ExportersPoll::new(shared);
        let poll = Poll::every(config.interval.get(), EXPORTERS_POLL, move |now| {
            exporters.round(now)
        });
        polls.push(
            poll.deadline(5 * deadline)
                .nudged_by(&on_demand.nudge(EXPORTERS_POLL)),
        );
    }
    polls
        .into_iter()
        .map(|poll| poll.stale_after(config.stale_after.get()))
        .collect()
}

/// Asks snapd which channel the snap follows. A machine without snapd is no failure to be retried
/// soon.
fn snapd_poll(shared: &Arc<Shared>) -> Poll {
    let (shared, pace) = (Arc::clone(shared), Pace::new(SNAPD_INTERVAL));
    let next = pace.clone();
    let round = move |now| {
        let channel = snapd::channel(&shared.root, SNAPD_TIMEOUT);
        let has_failed = channel.as_ref().is_err_and(|failure| !failure.is_absent());
        next.set(if has_failed {
            SNAPD_RETRY
        } else {
            SNAPD_INTERVAL
        });
        let value = channel?;
        shared.update(now, |readings| {
            readings.channel = Some(Reading { taken: now, value })
        });
        Ok(())
    };
    Poll::every(SNAPD_INTERVAL, SNAPD_POLL, round).paced_by(&pace)
}

impl Shared {
    /// Reads MicroK8s' files.
    fn read_files(&self, now: Timestamp) -> Result<(), Failure> {
        let files = NodeFiles::read(&self.microk8s, &self.root);
        let outcomes = files.outcomes();
        for (file, failure) in &outcomes {
            self.results.report(MICROK8S_POLL, file, now, *failure);
        }
        let present = outcomes
            .iter()
            .map(|(file, _)| *file)
            .chain(["cluster"])
            .map(str::to_owned)
            .collect();
        self.results.withdraw_others(MICROK8S_POLL, &present);
        self.results
            .found(files.info.is_ok() || files.kind != NodeKind::Dqlite);
        let all_failed = files
            .info
            .as_ref()
            .err()
            .filter(|_| files.cluster_yaml.is_err() && files.locks.is_err());
        let outcome = all_failed.map_or(Ok(()), |failure| {
            Err(Failure::new(failure.kind, "read", "any of MicroK8s' files")
                .because(chain(failure)))
        });
        lock(&self.readings).files = Some(Reading {
            taken: now,
            value: files,
        });
        self.assess(now);
        outcome
    }

    /// The kind of this node. Reads the files first if that has not been done: the first rounds of
    /// all polls begin at the same time.
    pub(super) fn node_kind(&self, now: Timestamp) -> NodeKind {
        let is_unread =
            |readings: &Readings| readings.files.is_none() && !readings.etcd.is_without_microk8s;
        if is_unread(&lock(&self.readings)) {
            // The files' own poll reports the failure.
            let _ = self.read_files(now);
        }
        lock(&self.readings).kind()
    }

    /// dqlite's data folder, and the id of this node's member (0 if unknown).
    fn data_folder_and_id(&self) -> (PathBuf, u64) {
        let readings = lock(&self.readings);
        let files = readings.node_files();
        let id = files
            .and_then(|files| files.info.as_ref().ok())
            .map_or(0, |info| info.id);
        (
            files.map(|files| files.backend.clone()).unwrap_or_default(),
            id,
        )
    }

    /// Changes the readings, and assesses the cluster again.
    pub(super) fn update(&self, now: Timestamp, change: impl FnOnce(&mut Readings)) {
        change(&mut lock(&self.readings));
        self.assess(now);
    }
}

struct DqlitePoll {
    shared: Arc<Shared>,
    /// The data folder, the key pair in it, and the client with its open connections.
    client: Option<(PathBuf, IdentityFiles, DqliteClient)>,
}

impl DqlitePoll {
    fn new(shared: &Arc<Shared>) -> DqlitePoll {
        DqlitePoll {
            shared: Arc::clone(shared),
            client: None,
        }
    }

    fn round(&mut self, now: Timestamp) -> Result<(), Failure> {
        let complete = self.shared.on_demand.take_request(DQLITE_POLL);
        let kind = self.shared.node_kind(now);
        if kind != NodeKind::Dqlite {
            // Later probes are those of etcd.
            if self.client.take().is_some() || kind == NodeKind::Worker {
                self.shared.update(now, Readings::forget_dqlite);
            }
            self.shared.on_demand.finished(DQLITE_POLL, now, complete);
            return Ok(());
        }
        let outcome = self.probe_members(now, complete);
        if let Err(failure) = &outcome {
            let error = chain(failure);
            self.shared.update(now, |readings| {
                (readings.probes, readings.probe_error) = (None, Some(error))
            });
        }
        self.shared.on_demand.finished(DQLITE_POLL, now, complete);
        outcome
    }

    /// Probes all known addresses. If a member list names new ones, all are probed once more in the
    /// same round, so that the numbers are complete. A complete round also probes members that
    /// failed a moment ago.
    fn probe_members(&mut self, now: Timestamp, complete: bool) -> Result<(), Failure> {
        let shared = Arc::clone(&self.shared);
        let (identity, client) = self.client()?;
        let identity = identity.current()?;
        lock(&shared.readings).secret.clone_from(&identity.secret);
        if complete {
            client.end_backoff();
        }
        let mut probed = BTreeSet::new();
        loop {
            let addresses = lock(&shared.readings).addresses(&shared.config);
            if addresses.is_subset(&probed) {
                break;
            }
            let is_first = probed.is_empty();
            let answered = |address: &str| lock(&shared.readings).note_answer(address, now);
            let results = client.probe_all(&identity, &addresses, now, &answered);
            shared.update(now, |readings| {
                readings.add_probes(now, results, &shared.config)
            });
            probed = addresses;
            if !is_first {
                break;
            }
        }
        Ok(())
    }

    fn client(&mut self) -> Result<(&mut IdentityFiles, &mut DqliteClient), Failure> {
        let (folder, id) = self.shared.data_folder_and_id();
        if self
            .client
            .as_ref()
            .is_none_or(|(known, ..)| *known != folder)
        {
            let identity = IdentityFiles::new(&folder);
            let client = DqliteClient::new(
                Timeouts::of(self.shared.config.deadline.get()),
                Resolver::default(),
                id,
            )?;
            self.client = Some((folder, identity, client));
        }
        match &mut self.client {
            Some((_, identity, client)) => Ok((identity, client)),
            None => Err(Failure::new(FailureKind::Lost, "open", "the dqlite client")),
        }
    }
}

struct RaftPoll {
    shared: Arc<Shared>,
    folder: Option<DataFolder>,
    damage: DamageSearch,
    /// While dqlite does not answer: the last index of its log, and since when it has that.
    stuck: Option<(Option<u64>, Timestamp)>,
}

impl RaftPoll {
    fn new(shared: &Arc<Shared>) -> RaftPoll {
        RaftPoll {
            shared: Arc::clone(shared),
            folder: None,
            damage: DamageSearch::default(),
            stuck: None,
        }
    }

    fn round(&mut self, now: Timestamp) -> Result<(), Failure> {
        if self.shared.node_kind(now) != NodeKind::Dqlite {
            self.folder = None;
            self.shared
                .results
                .withdraw_others(RAFT_POLL, &BTreeSet::new());
            self.shared.update(now, |readings| readings.store = None);
            self.shared.save_state();
            self.shared.on_demand.finished(RAFT_POLL, now, true);
            return Ok(());
        }
        let (path, _) = self.shared.data_folder_and_id();
        self.folder.take_if(|folder| folder.path() != path);
        let folder = self.folder.get_or_insert_with(|| DataFolder::new(&path));
        let (store, outcome) = match folder.read() {
            Ok(store) => {
                self.report_parts(&store, now);
                (Some(store), Ok(()))
            }
            Err(failure) => (None, Err(failure)),
        };
        self.shared
            .update(now, |readings| readings.add_store(now, store));
        self.shared.save_state();
        self.shared.on_demand.finished(RAFT_POLL, now, true);
        self.look_for_damage(&path, now);
        outcome
    }

    /// Whole files are read only while dqlite is down or hangs: they do not change then, and it
    /// does not need the disk.
    fn look_for_damage(&mut self, folder: &Path, now: Timestamp) {
        let readings = lock(&self.shared.readings);
        let (answer, index) = (readings.own_answer(), readings.last_index_since(now));
        drop(readings);
        self.stuck.take_if(|(known, _)| *known != index);
        let (_, since) = *self.stuck.get_or_insert((index, now));
        let found = match answer {
            Some(Err(PeerFailure::Refused)) => self.damage.go_on(folder),
            // A snapshot that is cut short makes dqlite hang at its start, with its port open.
            Some(Err(_)) if now.since(since) >= HANGS_AFTER => self.damage.go_on(folder),
            Some(Err(_)) => return,
            Some(Ok(())) | None => {
                (self.damage, self.stuck) = Default::default();
                None
            }
        };
        lock(&self.shared.readings).damaged_file = found;
    }

    /// Each part of the folder is an item of the source, with its own failure.
    fn report_parts(&self, store: &Store, now: Timestamp) {
        let parts = [
            ("metadata", store.metadata.as_ref().err()),
            ("log", store.log.as_ref().err()),
            (
                "snapshot",
                store
                    .database_bytes
                    .as_ref()
                    .and_then(|bytes| bytes.as_ref().err()),
            ),
            ("space", store.space.as_ref().err()),
        ];
        for (part, failure) in parts {
            self.shared.results.report(RAFT_POLL, part, now, failure);
        }
    }
}
