//! What is known about etcd besides the probes of its members.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_service::Timestamp;

use super::{Reading, Readings};
use crate::config::Config;
use crate::model::etcd::{EtcdInput, Log};
use crate::parse::certificate::Certificate;
use crate::parse::etcd::Status;
use crate::source::etcd::Round;
use crate::source::etcd::members::EtcdMember;

/// The readings of the poll `etcd`.
#[derive(Debug, Default)]
pub(crate) struct EtcdReadings {
    /// This host has etcd and no MicroK8s, so there are no lock files that tell its kind.
    pub(crate) is_without_microk8s: bool,
    /// The name of this host.
    pub(crate) host: Option<String>,
    /// The newest member list that was seen, also by an earlier run.
    pub(crate) members: Vec<EtcdMember>,
    /// The address of the member on this host.
    pub(crate) own: Option<String>,
    /// What the members said in the last round of probes, by address.
    pub(crate) statuses: BTreeMap<String, Status>,
    /// Those of them that answered a linearizable read.
    have_read: BTreeSet<String>,
    /// The authority and the client certificate.
    pub(crate) certificates: Option<Reading<Vec<(&'static str, Certificate)>>>,
}

impl EtcdReadings {
    /// What the member on this host said.
    pub(crate) fn own_status(&self) -> Option<&Status> {
        self.statuses.get(self.own.as_ref()?)
    }
}

impl Readings {
    /// Stores a round of probes. `own` is the address of the member on this host.
    pub(crate) fn add_etcd_round(
        &mut self,
        now: Timestamp,
        round: Round,
        own: Option<String>,
        config: &Config,
    ) {
        for member in &round.members {
            // What the exporter on its host reports is better than a member's name.
            if !self.host_names.has_name(&member.endpoint.address()) {
                self.host_names
                    .set(&member.endpoint.address(), &member.host);
            }
        }
        (self.etcd.members, self.etcd.statuses, self.etcd.own) =
            (round.members, round.statuses, own);
        self.etcd.have_read = round.have_read;
        self.add_probes(now, round.results, config);
    }

    /// Drops what is known of etcd: this node does not use it.
    pub(crate) fn forget_etcd(&mut self) {
        self.etcd = EtcdReadings {
            is_without_microk8s: self.etcd.is_without_microk8s,
            ..EtcdReadings::default()
        };
    }

    /// The logs and alarms of the round of probes at `taken`. All members have the same alarms, but
    /// one that is behind has old ones.
    pub(super) fn etcd_input(&self, taken: Timestamp) -> EtcdInput {
        let EtcdReadings {
            statuses,
            members,
            have_read,
            ..
        } = &self.etcd;
        let log = |address: &String, status: &Status| Log {
            has_read: have_read.contains(address),
            index: status.index,
            is_stalled: self.history.is_stalled(status.index, taken),
        };
        let address = |id| {
            members
                .iter()
                .find(|member| member.id == id)
                .map(|member| member.endpoint.address())
        };
        let newest = statuses
            .values()
            .max_by_key(|status| (status.index, status.alarms.len()));
        EtcdInput {
            logs: statuses
                .iter()
                .map(|(address, status)| (address.clone(), log(address, status)))
                .collect(),
            alarms: newest
                .iter()
                .flat_map(|status| &status.alarms)
                .map(|(alarm, id)| (*alarm, address(*id)))
                .collect(),
        }
    }
}
