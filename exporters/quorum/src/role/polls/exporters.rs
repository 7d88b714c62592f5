//! The poll that asks the other nodes' exporters: on a member for their reports, on a worker to
//! make itself known.

use std::collections::BTreeSet;
use std::net::IpAddr;
use std::sync::Arc;

use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use crate::model::NodeKind;
use crate::model::node_names::host;
use crate::readings::{ReportResult, is_host_name};
use crate::role::{DISK_TIMEOUT, EXPORTERS_POLL, RAFT_POLL, Shared, lock};
use crate::source::peer_exporters::PeerExporters;

/// A worker names itself in every tenth round.
const WORKER_ROUNDS: u64 = 10;

pub(super) struct ExportersPoll {
    shared: Arc<Shared>,
    client: Option<PeerExporters>,
    rounds_as_worker: u64,
}

impl ExportersPoll {
    pub(super) fn new(shared: &Arc<Shared>) -> ExportersPoll {
        ExportersPoll {
            shared: Arc::clone(shared),
            client: None,
            rounds_as_worker: 0,
        }
    }

    pub(super) fn round(&mut self, now: Timestamp) -> Result<(), Failure> {
        let fresh = self.shared.on_demand.take_request(EXPORTERS_POLL);
        let outcome = match self.shared.node_kind(now) {
            NodeKind::Worker => self.name_worker(now),
            NodeKind::Dqlite | NodeKind::Etcd => self.fetch_reports(now, fresh),
        };
        self.shared.on_demand.finished(EXPORTERS_POLL, now, fresh);
        outcome
    }

    fn client(&mut self) -> Result<&mut PeerExporters, Failure> {
        let config = &self.shared.config;
        let client = match self.client.take() {
            Some(client) => client,
            None => PeerExporters::new(config.deadline.get(), &config.exporters)?,
        };
        Ok(self.client.insert(client))
    }

    /// Fails only if no exporter answers.
    fn fetch_reports(&mut self, now: Timestamp, fresh: bool) -> Result<(), Failure> {
        let shared = Arc::clone(&self.shared);
        // The log here must be read before the leader's, or the two cannot be compared.
        self.client()?
            .block_on(shared.on_demand.wait(&[RAFT_POLL], now, DISK_TIMEOUT));
        let readings = lock(&shared.readings);
        let (own_index, secret, own) = (
            readings.last_index_since(now),
            readings.secret.clone(),
            readings.own_address(),
        );
        let others = || {
            readings
                .probe_results()
                .filter(|one| Some(&one.address) != own.as_ref())
        };
        let any_member_up = others().any(|result| result.outcome.is_ok());
        // Without the key no member is probed, and only a configuration makes it worth asking their
        // hosts.
        let addresses: Vec<String> = match shared.config.exporters.port {
            Some(_) => readings
                .addresses(&shared.config)
                .into_iter()
                .filter(|one| Some(one) != own.as_ref())
                .collect(),
            None => others().map(|result| result.address.clone()).collect(),
        };
        // The hosts of an external etcd rarely have exporters, and only `safe-to-stop` needs them,
        // which says so itself.
        let is_optional = readings.kind() == NodeKind::Etcd
            && (own.is_none() || !shared.config.exporters.is_configured());
        drop(readings);
        let hosts = self.hosts(&addresses);
        let reports = self.client()?.fetch_all(&hosts, secret, fresh);
        let outcome = self.outcome(&reports, any_member_up);
        shared.update(now, |readings| {
            readings.add_reports(now, own_index, reports, &shared.config)
        });
        if is_optional { Ok(()) } else { outcome }
    }

    fn outcome(&mut self, reports: &[ReportResult], any_member_up: bool) -> Result<(), Failure> {
        let all_failed = reports.iter().all(|(_, report)| report.is_err());
        let Some((url, Err(failure))) = reports.first().filter(|_| all_failed) else {
            return Ok(());
        };
        let failed = |kind| {
            Err(Failure::new(
                kind,
                "ask",
                format!("the exporter at {url}, and any other"),
            ))
        };
        let config = &self.shared.config.exporters;
        if config.has_credentials() {
            // The next round reads certificate and password again, because they may have been
            // replaced.
            self.client = None;
        }
        match (config.is_configured(), any_member_up) {
            (true, _) => failed(failure.kind),
            // Nobody has said that the other nodes have exporters.
            (false, true) => failed(FailureKind::Absent),
            (false, false) => Ok(()),
        }
    }

    /// Tells the exporters of the control plane that this host is a worker. Nothing here depends on
    /// their responses.
    fn name_worker(&mut self, now: Timestamp) -> Result<(), Failure> {
        let shared = Arc::clone(&self.shared);
        shared.update(now, |readings| readings.reports = None);
        let readings = lock(&shared.readings);
        let Some(files) = readings.node_files() else {
            return Ok(());
        };
        let name = files
            .host
            .as_ref()
            .ok()
            .filter(|name| is_host_name(name))
            .cloned();
        let hosts = self.hosts(&files.api_servers);
        drop(readings);
        if let Some(name) = name.filter(|_| self.rounds_as_worker.is_multiple_of(WORKER_ROUNDS)) {
            self.client()?.name_worker(&hosts, &name);
        }
        self.rounds_as_worker += 1;
        Ok(())
    }

    /// The hosts of these addresses. One on the loopback interface is this host, unless the
    /// configuration names a port.
    fn hosts(&self, addresses: &[String]) -> Vec<String> {
        let is_here = |host: &&str| {
            host.parse::<IpAddr>()
                .is_ok_and(|address| address.is_loopback())
        };
        let has_port = self.shared.config.exporters.port.is_some();
        let hosts = addresses
            .iter()
            .map(|address| host(address))
            .filter(|host| has_port || !is_here(host));
        hosts
            .collect::<BTreeSet<_>>()
            .into_iter()
            .map(str::to_owned)
            .collect()
    }
}
