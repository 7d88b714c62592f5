//! From readings to the input of the model, and to the report for other exporters. Readings that
//! are too old are left out.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use gjallarhorn_service::Timestamp;

use super::{MIN_MAX_AGE, Reading, Readings, current};
use crate::config::Config;
use crate::model::node_names::NodeNames;
use crate::model::{Disk, Input, LocalNode, NodeKind, Peer, PeerAnswer, Reachability};
use crate::source::dqlite::ProbeResult;
use crate::source::etcd::members::EtcdMember;
use crate::source::peer_exporters::{
    ApprovedStopReport, DiskReport, ExporterReport, LogSyncReport, PeerReport, VERSION,
};
use crate::source::raft::Store;

/// A voter whose disk was full when it was last seen does not count for this long, unless the disk
/// is seen again.
const FAILING_REMEMBERED: Duration = Duration::from_secs(300);

impl Readings {
    /// Everything that is known and current at `now`.
    pub(super) fn model_input(&self, now: Timestamp, config: &Config) -> Input {
        let local = self.local_node();
        let probes = current(self.probes.as_ref(), now, config.interval.get());
        let disks = self.disks(now, local.address.as_deref(), config);
        let failing = self
            .last_seen_failing
            .iter()
            .filter(|(_, seen)| now.since(**seen) < FAILING_REMEMBERED);
        Input {
            last_seen_failing: failing
                .map(|(address, _)| address.clone())
                .filter(|one| !disks.contains_key(one))
                .collect(),
            down_causes: BTreeMap::new(),
            workers: self.known_workers(now),
            kubernetes: self.kubernetes_input(now, config),
            peers: probes
                .into_iter()
                .flat_map(|reading| &reading.value)
                .map(peer)
                .collect(),
            cluster_yaml: match local.kind() {
                NodeKind::Etcd => Some(
                    self.etcd
                        .members
                        .iter()
                        .map(EtcdMember::to_member)
                        .collect(),
                ),
                NodeKind::Dqlite | NodeKind::Worker => self.listed_members().map(<[_]>::to_vec),
            },
            etcd: probes
                .map(|reading| self.etcd_input(reading.taken))
                .unwrap_or_default(),
            disks,
            reachability: self
                .current_reports(now, config)
                .filter_map(|(report, age)| reachability(report, age))
                .collect(),
            approved_stops: self.all_approved_stops(now, config),
            names: self.node_names(local.address.as_deref(), config),
            lag_limit: config.lag_limit.get(),
            local,
        }
    }

    /// This node if it is a worker, else the workers that Kubernetes knows or that have named
    /// themselves here.
    fn known_workers(&self, now: Timestamp) -> BTreeMap<String, Option<IpAddr>> {
        let host = self.node_files().and_then(|files| files.host.as_ref().ok());
        if self.kind() != NodeKind::Worker {
            let is_other =
                |(name, _): &(String, _)| host.is_none_or(|host| !host.eq_ignore_ascii_case(name));
            return self
                .kubernetes
                .workers(now)
                .filter(is_other)
                .chain(self.workers.current(now))
                .collect();
        }
        host.map(|host| (host.to_ascii_lowercase(), None))
            .into_iter()
            .collect()
    }

    fn local_node(&self) -> LocalNode {
        LocalNode {
            address: self.own_address(),
            locks: self
                .node_files()
                .and_then(|files| files.locks.as_ref().ok().cloned()),
            has_only_etcd: self.etcd.is_without_microk8s,
        }
    }

    /// The reports of this cluster's exporters that are current, each with its age.
    pub(super) fn current_reports(
        &self,
        now: Timestamp,
        config: &Config,
    ) -> impl Iterator<Item = (&ExporterReport, Duration)> {
        let reading = current(self.reports.as_ref(), now, config.interval.get());
        let reports = reading.into_iter().flat_map(move |reading| {
            let age = now.since(reading.taken);
            reading
                .value
                .iter()
                .filter_map(move |(_, report)| Some((report.as_ref().ok()?, age)))
        });
        reports.filter(move |(report, _)| report.cluster == config.cluster)
    }

    /// The lowest address whose stop this or another exporter approved.
    pub(crate) fn first_approved_stop(&self, now: Timestamp, config: &Config) -> Option<String> {
        self.all_approved_stops(now, config).into_keys().next()
    }

    /// Stops that this or another exporter approved, each with its age.
    fn all_approved_stops(&self, now: Timestamp, config: &Config) -> BTreeMap<String, Duration> {
        let by_others = self
            .current_reports(now, config)
            .flat_map(|(report, since)| {
                let age = move |stop: &ApprovedStopReport| {
                    since.saturating_add(Duration::from_millis(stop.age_milliseconds))
                };
                report
                    .approved
                    .iter()
                    .map(move |stop| (stop.address.clone(), age(stop)))
            });
        let own = self
            .approved_stops
            .current(now)
            .map(|(address, age)| (address.to_owned(), age));
        by_others.chain(own).collect()
    }

    fn disks(
        &self,
        now: Timestamp,
        own_address: Option<&str>,
        config: &Config,
    ) -> BTreeMap<String, Disk> {
        let mut disks = BTreeMap::new();
        for (report, since) in self.current_reports(now, config) {
            if let (Some(address), Some(disk)) = (&report.address, report.disk)
                && let Some(age) = current_age(since, disk.age_milliseconds)
            {
                disks.insert(address.clone(), self.disk(&disk, before(now, age), since));
            }
        }
        let store = current(self.store.as_ref(), now, config.disk_interval.get());
        if let (Some(address), Some(reading)) = (own_address, store)
            && let Some(disk) = self.disk_report(reading, now)
        {
            disks.insert(
                address.to_owned(),
                self.disk(&disk, reading.taken, Duration::ZERO),
            );
        }
        disks
    }

    /// A disk that was read at `taken`, from a report that is `since` old.
    fn disk(&self, disk: &DiskReport, taken: Timestamp, since: Duration) -> Disk {
        let in_sync = disk
            .in_sync
            .filter(|in_sync| current_age(since, in_sync.age_milliseconds).is_some());
        Disk {
            last_index: disk.last_index,
            open_segments: disk.open_segments,
            free_bytes: disk.free_bytes,
            log_stalled: self.history.is_stalled(disk.last_index, taken),
            was_full: disk.was_full,
            in_sync_with: in_sync.map(|in_sync| in_sync.leader),
            stays_behind: disk.stays_behind,
        }
    }

    /// The report on this node's disk; `None` if the end of its log could not be read.
    fn disk_report(&self, reading: &Reading<Store>, now: Timestamp) -> Option<DiskReport> {
        let store = &reading.value;
        let in_sync = |(leader, at)| LogSyncReport {
            leader,
            age_milliseconds: milliseconds(now.since(at)),
        };
        Some(DiskReport {
            age_milliseconds: milliseconds(now.since(reading.taken)),
            is_new: now.since(reading.taken).is_zero(),
            in_sync: self.log_sync.last_in_sync().map(in_sync),
            stays_behind: self.log_sync.stays_behind(),
            last_index: store.log.as_ref().ok()?.last_index,
            open_segments: store.open_segments,
            was_full: self.disk_full.was_full(),
            free_bytes: store.space.as_ref().ok().map(|space| space.free_for_root),
        })
    }

    /// Names do not expire: a node that is down keeps its name.
    fn node_names(&self, own_address: Option<&str>, config: &Config) -> NodeNames {
        let mut names = self.host_names.clone();
        if let (Some(address), Some(host)) = (own_address, self.host()) {
            names.set(address, host);
        }
        for (address, name) in &config.nodes {
            names.set(address, name);
        }
        names
    }

    /// The report of this node to another exporter, which requested it at `now`. If that one wants
    /// fresh probes, a member that answered earlier is left out: an old answer proves nothing.
    pub(crate) fn report(&self, now: Timestamp, fresh: bool, config: &Config) -> ExporterReport {
        let store = current(self.store.as_ref(), now, config.disk_interval.get());
        let probes = current(self.probes.as_ref(), now, config.interval.get());
        let results = probes.into_iter().flat_map(|reading| &reading.value);
        let has_just_answered = |address: &str| {
            self.last_answers
                .get(address)
                .is_some_and(|at| now.since(*at).is_zero())
        };
        let is_valid = |result: &&ProbeResult| {
            !fresh || result.outcome.is_err() || has_just_answered(&result.address)
        };
        let host = self.host().cloned();
        ExporterReport {
            version: VERSION,
            cluster: config.cluster.clone(),
            address: self.own_address(),
            host: host.unwrap_or_default(),
            names: self.learned_names(),
            down_cause: self
                .own_down_cause(now, config)
                .map(|cause| cause.word().to_owned()),
            snap: self.snap_version().map(str::to_owned),
            disk: store.and_then(|reading| self.disk_report(reading, now)),
            approved: self
                .approved_stops
                .current(now)
                .map(approved_stop_report)
                .collect(),
            peers: results
                .filter(is_valid)
                .map(|result| peer_report(result, now))
                .collect(),
        }
    }
}

fn peer_report(result: &ProbeResult, now: Timestamp) -> PeerReport {
    let age = milliseconds(now.since(result.probed));
    PeerReport {
        address: result.address.clone(),
        up: result.outcome.is_ok(),
        age_milliseconds: age,
    }
}

fn approved_stop_report((address, age): (&str, Duration)) -> ApprovedStopReport {
    ApprovedStopReport {
        address: address.to_owned(),
        age_milliseconds: milliseconds(age),
    }
}

pub(super) fn peer(result: &ProbeResult) -> Peer {
    let answer = result
        .outcome
        .as_ref()
        .map_err(|error| error.kind)
        .map(|peer| PeerAnswer {
            leader: peer.leader.clone(),
            members: peer.members.clone(),
            failure_domain: peer
                .description
                .map(|description| description.failure_domain),
        });
    Peer {
        address: result.address.clone(),
        answer,
    }
}

fn reachability(report: &ExporterReport, age: Duration) -> Option<Reachability> {
    // A peer that failed is not probed for some seconds, so an old failure is as good as a new one.
    // An old success is not.
    let valid = report
        .peers
        .iter()
        .filter(|peer| !peer.up || current_age(age, peer.age_milliseconds).is_some());
    let up = valid.map(|peer| (peer.address.clone(), peer.up)).collect();
    Some(Reachability {
        observer: report.address.clone()?,
        up,
    })
}

/// The age of a reading on another node: its age in the report, plus the time since the report.
/// `None` if that is too old.
fn current_age(since: Duration, milliseconds: u64) -> Option<Duration> {
    let age = since.saturating_add(Duration::from_millis(milliseconds));
    (age <= MIN_MAX_AGE).then_some(age)
}

fn before(now: Timestamp, age: Duration) -> Timestamp {
    Timestamp::at(
        now.unix.saturating_sub(age),
        now.monotonic.saturating_sub(age),
    )
}

pub(crate) fn milliseconds(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}
