//! What the polls read last, each reading with its time, and the assessment of the cluster that
//! follows from them.
//!
//! Pure: the time is an argument. Readings that are too old are left out here, so that no other
//! code can mistake an old reading for a new one.

mod approved_stops;
mod disk_full;
mod down_cause;
mod etcd;
mod kubernetes;
mod log_sync;
mod max_rtt;
mod model_input;
mod workers;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_service::{Failure, Timestamp};

use crate::config::Config;
use crate::model::history::History;
use crate::model::input::has_space_for_segment;
use crate::model::kubernetes::Machine;
use crate::model::node_names::NodeNames;
use crate::model::{ClusterStatus, Input, Member, NodeKind, assess};
use crate::parse::wire::Role;
use crate::source::cluster_secret::ClusterSecret;
use crate::source::dqlite::{ConnectTimes, PeerFailure, ProbeResult};
use crate::source::node_files::NodeFiles;
use crate::source::peer_exporters::ExporterReport;
use crate::source::raft::Store;

pub(crate) use approved_stops::ApprovedStops;
use disk_full::{Contact, DiskFull};
use down_cause::Cause;
use etcd::EtcdReadings;
pub(crate) use kubernetes::{KUBERNETES_INTERVAL, KubernetesReadings};
use log_sync::LogSync;
pub(crate) use max_rtt::MaxRtt;
pub(crate) use model_input::milliseconds;
pub(crate) use workers::{Workers, is_host_name};

/// The least time for which a reading is used.
const MIN_MAX_AGE: Duration = Duration::from_secs(15);

/// How long a reading is used that is repeated at this interval: three intervals, but at least 15
/// seconds.
pub(crate) fn max_age(interval: Duration) -> Duration {
    MIN_MAX_AGE.max(3 * interval)
}

/// How long a node that is no longer a member is probed after its last answer: it may still be
/// running.
const FORMER_MEMBER: Duration = Duration::from_secs(600);

/// What was read, and when.
#[derive(Debug)]
pub(crate) struct Reading<T> {
    pub(crate) taken: Timestamp,
    pub(crate) value: T,
}

/// The reading, if it may still be used at `now`, given how often it is repeated.
fn current<T>(
    reading: Option<&Reading<T>>,
    now: Timestamp,
    interval: Duration,
) -> Option<&Reading<T>> {
    reading.filter(|reading| now.since(reading.taken) <= max_age(interval))
}

/// The URL of another exporter, and its report or why there is none.
pub(crate) type ReportResult = (String, Result<ExporterReport, Failure>);

/// The last readings of all polls, and what they showed over time.
#[derive(Debug, Default)]
pub(crate) struct Readings {
    /// The last round of probes of the members; `None` if nobody could be probed.
    pub(crate) probes: Option<Reading<Vec<ProbeResult>>>,
    /// Why nobody could be probed in the last round.
    pub(crate) probe_error: Option<String>,
    /// This node's Raft folder.
    pub(crate) store: Option<Reading<Store>>,
    /// The file in it that keeps dqlite from starting.
    pub(crate) damaged_file: Option<String>,
    /// What is known about etcd.
    pub(crate) etcd: EtcdReadings,
    /// MicroK8s' files.
    pub(crate) files: Option<Reading<NodeFiles>>,
    /// The channel that MicroK8s' snap follows.
    pub(crate) channel: Option<Reading<String>>,
    /// The reports of the other exporters.
    pub(crate) reports: Option<Reading<Vec<ReportResult>>>,
    /// What the exporters of the cluster know each other by, once the key was read.
    pub(crate) secret: Option<Arc<ClusterSecret>>,
    /// What the API servers said.
    pub(crate) kubernetes: KubernetesReadings,
    /// The workers that have named themselves.
    pub(crate) workers: Workers,
    /// Members that could not write when their disks were last seen, and when that was.
    last_seen_failing: BTreeMap<String, Timestamp>,
    /// The last index of this node's log just before those reports were requested.
    index_before_reports: Option<u64>,
    /// Elections, time without a leader, and stalled logs.
    pub(crate) history: History,
    /// The longest round-trip time of each peer in the last minute.
    pub(crate) max_rtt: MaxRtt,
    /// How long the last connection to each peer took.
    pub(crate) connect_times: BTreeMap<String, ConnectTimes>,
    /// Whether this node's disk was full since its dqlite was started.
    disk_full: DiskFull,
    /// Whether this node's log ends where the leader's does.
    log_sync: LogSync,
    /// Stops that this exporter approved.
    approved_stops: ApprovedStops,
    /// The leader of the last assessment.
    leader: Option<Member>,
    /// Host names that the other exporters reported.
    host_names: NodeNames,
    /// Nodes that answered lately, and when; some may be no members any more.
    last_answers: BTreeMap<String, Timestamp>,
    /// The members of the last assessment.
    members: BTreeSet<String>,
}

/// The status of the cluster at one moment, and what it was computed from.
#[derive(Debug)]
pub(crate) struct Assessment {
    /// When the members were last probed; `None` if they never were.
    pub(crate) probed: Option<Timestamp>,
    /// Why they could not be probed.
    pub(crate) probe_error: Option<String>,
    pub(crate) input: Input,
    pub(crate) status: ClusterStatus,
    pub(crate) leader_changes: u64,
    pub(crate) leaderless: Duration,
    pub(crate) leader_since: Option<Timestamp>,
    /// Why members do not answer, by address.
    pub(crate) down_causes: BTreeMap<String, Cause>,
    /// The members whose API server presented an expired certificate.
    expired: BTreeSet<String>,
}

impl Assessment {
    /// Whether the API server of a machine presents an expired certificate.
    pub(crate) fn has_expired(&self, machine: &Machine) -> bool {
        machine.api.is_some()
            && self
                .expired
                .contains(machine.member.as_ref().map_or("", |member| &member.address))
    }

    /// Whether this node's dqlite should have an open segment: it runs and receives the log. `true`
    /// if that is not known.
    pub(crate) fn expects_open_segment(&self) -> bool {
        let address = self.input.local.address.as_deref();
        let Some(own) = address.filter(|_| !self.input.peers.is_empty()) else {
            return true;
        };
        let is_running = self
            .input
            .peer(own)
            .is_none_or(|peer| peer.answer != Err(PeerFailure::Refused));
        is_running && receives_log(own, &self.status)
    }
}

impl Readings {
    /// What an earlier run of the exporter saved: whether this node's disk was full, whose stop was
    /// approved, and host names.
    pub(crate) fn restored(
        disk_was_full: bool,
        approved_stops: ApprovedStops,
        host_names: NodeNames,
    ) -> Readings {
        Readings {
            disk_full: DiskFull::restored(disk_was_full),
            approved_stops,
            host_names,
            ..Readings::default()
        }
    }

    /// The kind of this node.
    pub(crate) fn kind(&self) -> NodeKind {
        let of_files = self
            .node_files()
            .map(|files| files.kind)
            .unwrap_or_default();
        if self.etcd.is_without_microk8s {
            NodeKind::Etcd
        } else {
            of_files
        }
    }

    /// MicroK8s' files as they were read last.
    pub(crate) fn node_files(&self) -> Option<&NodeFiles> {
        self.files.as_ref().map(|reading| &reading.value)
    }

    /// The members in `cluster.yaml`.
    fn listed_members(&self) -> Option<&[Member]> {
        Some(&self.node_files()?.cluster_yaml.as_ref().ok()?.members)
    }

    /// The results of the last round of probes, however old it is.
    pub(crate) fn probe_results(&self) -> impl Iterator<Item = &ProbeResult> {
        self.probes.iter().flat_map(|reading| &reading.value)
    }

    /// The one of them for `address`.
    pub(crate) fn probe_of(&self, address: &str) -> Option<&ProbeResult> {
        self.probe_results()
            .find(|result| result.address == address)
    }

    /// The name of this host.
    fn host(&self) -> Option<&String> {
        self.node_files()
            .and_then(|files| files.host.as_ref().ok())
            .or(self.etcd.host.as_ref())
    }

    /// Drops what is known of dqlite: this node does not use it.
    pub(crate) fn forget_dqlite(&mut self) {
        (self.probes, self.probe_error, self.secret, self.leader) = (None, None, None, None);
        (self.disk_full, self.log_sync) = Default::default();
        self.members.clear();
        self.last_answers.clear();
    }

    /// The host names of the members that other exporters have reported.
    pub(crate) fn learned_names(&self) -> BTreeMap<String, String> {
        let names = self
            .host_names
            .all()
            .filter(|(address, _)| self.members.is_empty() || self.members.contains(*address));
        names
            .map(|(address, name)| (address.to_owned(), name.to_owned()))
            .collect()
    }

    /// Notes which of the disks that can be seen now cannot be written.
    fn note_failing_disks(&mut self, now: Timestamp, input: &Input) {
        self.last_seen_failing
            .retain(|address, _| input.last_seen_failing.contains(address));
        let failing = input
            .disks
            .iter()
            .filter(|(_, disk)| !has_space_for_segment(disk.free_bytes) || disk.stays_behind);
        self.last_seen_failing
            .extend(failing.map(|(address, _)| (address.clone(), now)));
    }

    /// Stores a round of probes, and updates everything that is observed over time.
    pub(crate) fn add_probes(
        &mut self,
        now: Timestamp,
        results: Vec<ProbeResult>,
        config: &Config,
    ) {
        for result in &results {
            if let Ok(peer) = &result.outcome {
                self.max_rtt.add(&result.address, now, peer.max_rtt);
                self.last_answers.insert(result.address.clone(), now);
                self.connect_times.extend(
                    peer.connect_times
                        .map(|times| (result.address.clone(), times)),
                );
            }
        }
        self.connect_times
            .retain(|address, _| results.iter().any(|result| result.address == *address));
        self.max_rtt.remove_old(now);
        self.last_answers
            .retain(|_, answered| now.since(*answered) < FORMER_MEMBER);
        let previous = self.probes.replace(Reading {
            taken: now,
            value: results,
        });
        if let Some(probes) = &self.probes {
            let previous = previous.as_ref().map_or(&[][..], |reading| &reading.value);
            self.approved_stops
                .remove_stopped(now, previous, &probes.value);
        }
        let input = self.model_input(now, config);
        if let Some(index) = input.highest_index() {
            self.history.add_highest_index(now, index);
        }
        self.note_failing_disks(now, &input);
        let status = assess(&input);
        self.update_disk_full(now, &input, &status);
        self.leader.clone_from(&status.view.leader);
        self.log_sync
            .set_leader(self.leader.as_ref().map(|leader| leader.id));
        self.compare_logs(config);
        let metadata = self
            .store
            .as_ref()
            .and_then(|reading| reading.value.metadata.as_ref().ok()?.as_ref());
        let term = metadata
            .map(|metadata| metadata.term)
            .or(self.etcd.own_status().map(|status| status.term));
        self.history.add_round(now, &status.view, &input, term);
        self.members = status
            .view
            .members
            .iter()
            .map(|member| member.address.clone())
            .collect();
    }

    /// Notes that a node has answered again, in the round that began at `now`. If another member
    /// hangs, that round ends only seconds later, and an exporter that asked for new probes does
    /// not wait so long.
    pub(crate) fn note_answer(&mut self, address: &str, now: Timestamp) {
        if let Some(answered) = self.last_answers.get_mut(address) {
            *answered = now;
        }
    }

    /// Stores a reading of this node's datastore; `None` if it could not be read.
    pub(crate) fn add_store(&mut self, now: Timestamp, store: Option<Store>) {
        let space = store.as_ref().and_then(|store| store.space.as_ref().ok());
        self.disk_full
            .add_free_space(space.map(|space| space.free_for_root));
        self.store = store.map(|value| Reading { taken: now, value });
    }

    /// Notes whether this node's disk is full.
    fn update_disk_full(&mut self, now: Timestamp, input: &Input, status: &ClusterStatus) {
        let Some(own) = self.own_address() else {
            return;
        };
        let Some(result) = self.probe_of(&own) else {
            return;
        };
        let contact = Contact::of(&result.outcome);
        let taken = self.store.as_ref().map(|reading| reading.taken);
        let disk = taken.zip(input.disks.get(&own));
        if contact == Contact::Stopped {
            // Its log falls behind while it is stopped. That says nothing about it after the next
            // start.
            self.log_sync = LogSync::default();
        }
        self.disk_full
            .add_round(now, contact, receives_log(&own, status), disk);
    }

    /// Compares the end of this node's log with that of the leader's, which the leader's exporter
    /// read later.
    fn compare_logs(&mut self, config: &Config) {
        if self.is_leader() {
            self.log_sync = LogSync::default();
        }
        let (Some(leader), Some(reports), Some(own_index)) =
            (&self.leader, &self.reports, self.index_before_reports)
        else {
            return;
        };
        let of_leader = |report: &&ExporterReport| {
            report.cluster == config.cluster && report.address.as_ref() == Some(&leader.address)
        };
        let mut answered = reports
            .value
            .iter()
            .filter_map(|(_, report)| report.as_ref().ok());
        let report = answered.find(of_leader);
        if let Some(disk) = report
            .and_then(|report| report.disk)
            .filter(|disk| disk.is_new)
        {
            self.log_sync
                .compare(reports.taken, leader.id, own_index, disk.last_index);
        }
    }

    /// Whether this node was the leader in the last assessment.
    pub(crate) fn is_leader(&self) -> bool {
        self.leader
            .as_ref()
            .is_some_and(|leader| self.own_address().as_ref() == Some(&leader.address))
    }

    /// Notes that the stop of the member at an address, or of the worker of that name, was
    /// approved. A member that does not answer is down already.
    pub(crate) fn approve_stop(&mut self, address: &str, now: Timestamp) {
        self.kubernetes.approve_stop(address, now);
        if self
            .probe_results()
            .any(|result| result.address == address && result.outcome.is_ok())
        {
            self.approved_stops.add(address, now);
        }
    }

    /// Whether this exporter has approved the stop of the member at an address.
    pub(crate) fn is_stop_approved(&self, address: &str, now: Timestamp) -> bool {
        let mut stops = self.approved_stops.current(now);
        stops.any(|(approved, _)| approved == address)
    }

    /// Takes back an approval of which nobody was told.
    pub(crate) fn withdraw_stop(&mut self, address: &str) {
        self.approved_stops.remove(address);
    }

    /// Stops that this exporter approved.
    pub(crate) fn approved_stops(&self) -> &ApprovedStops {
        &self.approved_stops
    }

    /// Whether this node's disk was full once, and its dqlite has not been restarted since.
    pub(crate) fn disk_was_full(&self) -> bool {
        self.disk_full.was_full()
    }

    /// The last index of this node's log, if it was read at `since` or later.
    pub(crate) fn last_index_since(&self, since: Timestamp) -> Option<u64> {
        let store = self
            .store
            .as_ref()
            .filter(|reading| since.since(reading.taken).is_zero())?;
        Some(store.value.log.as_ref().ok()?.last_index)
    }

    /// Stores the reports of the other exporters, and remembers the names of their hosts.
    /// `own_index` is the last index of this node's log before they were requested.
    pub(crate) fn add_reports(
        &mut self,
        now: Timestamp,
        own_index: Option<u64>,
        reports: Vec<ReportResult>,
        config: &Config,
    ) {
        let valid = reports
            .iter()
            .filter_map(|(_, report)| report.as_ref().ok());
        for report in valid.filter(|report| report.cluster == config.cluster) {
            // Only names of members are kept, so their number is bounded.
            if let Some(address) = report
                .address
                .as_ref()
                .filter(|address| self.members.contains(*address))
            {
                self.host_names.set(address, &report.host);
            }
            for (address, name) in report
                .names
                .iter()
                .filter(|(address, _)| self.members.contains(*address))
            {
                if !self.host_names.has_name(address) {
                    self.host_names.set(address, name);
                }
            }
        }
        self.reports = Some(Reading {
            taken: now,
            value: reports,
        });
        self.index_before_reports = own_index;
        self.note_failing_disks(now, &self.model_input(now, config));
        self.compare_logs(config);
    }

    /// Every address to be probed: those in files, member lists and the configuration, and nodes
    /// that were members until lately.
    pub(crate) fn addresses(&self, config: &Config) -> BTreeSet<String> {
        let mut all: BTreeSet<String> = config.peers.iter().cloned().collect();
        all.extend(self.members.iter().cloned());
        all.extend(self.last_answers.keys().cloned());
        let info = self.node_files().and_then(|files| files.info.as_ref().ok());
        all.extend(info.map(|info| info.address.clone()));
        let listed = self.listed_members().unwrap_or_default();
        all.extend(listed.iter().map(|member| member.address.clone()));
        all.retain(|address| !address.is_empty());
        all
    }

    /// The address of this node's member, if it is known.
    pub(crate) fn own_address(&self) -> Option<String> {
        if self.kind() == NodeKind::Etcd {
            return self.etcd.own.clone();
        }
        Some(self.node_files()?.info.as_ref().ok()?.address.clone())
    }

    /// The status of the cluster at `now`.
    pub(crate) fn assess(&self, now: Timestamp, config: &Config) -> Assessment {
        let input = self.model_input(now, config);
        let status = assess(&input);
        Assessment {
            probed: self.probes.as_ref().map(|reading| reading.taken),
            probe_error: self.probe_error.clone(),
            leader_changes: self.history.leader_changes(),
            leaderless: self.history.leaderless(),
            leader_since: self.history.leader_since(&status.view),
            down_causes: self.down_causes(now, config),
            expired: self.kubernetes.expired.clone(),
            input,
            status,
        }
    }
}

/// Whether there is a leader that sends its log to the member at an address. Spares do not receive
/// it.
fn receives_log(address: &str, status: &ClusterStatus) -> bool {
    let role = status.view.member(address).map(|member| member.role);
    status.view.leader.is_some() && matches!(role, Some(Role::Voter | Role::Standby))
}
