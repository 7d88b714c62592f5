//! The poll that probes the members of etcd.

use std::sync::Arc;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::secret::environment;
use gjallarhorn_service::{Failure, Timestamp};

use crate::model::NodeKind;
use crate::readings::{Reading, Readings};
use crate::role::{ETCD_POLL, Shared, lock};
use crate::source::dqlite::Timeouts;
use crate::source::etcd::access::{Access, Settings};
use crate::source::etcd::members::EtcdMember;
use crate::source::etcd::{EtcdClient, Round};
use crate::source::node_files::{host_name, is_local};

pub(super) struct EtcdPoll {
    shared: Arc<Shared>,
    client: Option<EtcdClient>,
    /// Kept while the files do not change, and with it the connections.
    access: Option<Arc<Access>>,
}

impl EtcdPoll {
    pub(super) fn new(shared: &Arc<Shared>) -> EtcdPoll {
        EtcdPoll {
            shared: Arc::clone(shared),
            client: None,
            access: None,
        }
    }

    pub(super) fn round(&mut self, now: Timestamp) -> Result<(), Failure> {
        let shared = Arc::clone(&self.shared);
        shared.on_demand.take_request(ETCD_POLL);
        let outcome = match shared.node_kind(now) {
            NodeKind::Etcd => self.probe_members(now),
            NodeKind::Dqlite | NodeKind::Worker => {
                (self.client, self.access) = (None, None);
                lock(&shared.readings).forget_etcd();
                Ok(())
            }
        };
        if let Err(failure) = &outcome {
            shared.update(now, |readings| {
                (readings.probes, readings.probe_error) = (None, Some(chain(failure)));
                readings.etcd.statuses.clear();
            });
        }
        shared.on_demand.finished(ETCD_POLL, now, true);
        outcome
    }

    fn probe_members(&mut self, now: Timestamp) -> Result<(), Failure> {
        let shared = Arc::clone(&self.shared);
        // Also before the probes, which may take longer than `safe-to-stop` waits for its yes to be
        // saved.
        shared.save_state();
        let access = self.access(now)?;
        let answered = |address: &str| lock(&shared.readings).note_answer(address, now);
        let round = self.client()?.probe_all(&access, now, &answered)?;
        let host = host_name(&shared.root).ok();
        let own = own_member(&round, host.as_deref()).map(|member| member.endpoint.address());
        shared.update(now, |readings| {
            (readings.etcd.host, readings.probe_error) = (host, None);
            readings.add_etcd_round(now, round, own, &shared.config);
        });
        shared.save_state();
        Ok(())
    }

    /// Reads the files again, since certificates are renewed.
    fn access(&mut self, now: Timestamp) -> Result<Arc<Access>, Failure> {
        let shared = &self.shared;
        let settings = Settings::find(shared.config.etcd.as_ref(), &shared.root, &environment);
        let mut readings = lock(&shared.readings);
        if readings.etcd.is_without_microk8s {
            shared
                .results
                .found(!settings.as_ref().is_err_and(Failure::is_absent));
        }
        let certificates = readings.etcd.certificates.take();
        let settings = settings?;
        let kept = self
            .access
            .take()
            .filter(|access| access.settings == settings);
        let certificates = certificates
            .filter(|_| kept.is_some())
            .map(|reading| reading.value);
        let value = certificates.unwrap_or_else(|| settings.certificates());
        readings.etcd.certificates = Some(Reading { taken: now, value });
        drop(readings);
        let access = kept.map_or_else(|| Access::new(settings).map(Arc::new), Ok)?;
        Ok(Arc::clone(self.access.insert(access)))
    }

    fn client(&mut self) -> Result<&mut EtcdClient, Failure> {
        let client = match self.client.take() {
            Some(client) => client,
            None => {
                let mut readings = lock(&self.shared.readings);
                Readings::forget_dqlite(&mut readings);
                EtcdClient::new(
                    Timeouts::of(self.shared.config.deadline.get()),
                    readings.etcd.members.clone(),
                )?
            }
        };
        Ok(self.client.insert(client))
    }
}

/// The member on this host: the one on the loopback interface, else the only one with its address
/// or name.
fn own_member<'a>(round: &'a Round, host: Option<&str>) -> Option<&'a EtcdMember> {
    let is_here = |member: &&EtcdMember| {
        is_local(&member.endpoint.address())
            .unwrap_or_else(|| host.is_some_and(|host| host.eq_ignore_ascii_case(&member.host)))
    };
    round
        .members
        .iter()
        .find(|member| Some(member.id) == round.local)
        .or_else(|| {
            let mut here = round.members.iter().filter(is_here);
            here.next().filter(|_| here.next().is_none())
        })
}
