//! Random faults on etcd.

use std::time::Duration;

use anyhow::Result;
use gjallarhorn_rig::etcd::{Cluster, Distribution, Host};

use super::datastore::{Datastore, Fault, Process};
use crate::quorum::runbook;

/// Three voters with their exporters, and perhaps a learner that is promoted some time.
#[derive(Debug)]
pub struct Etcd {
    cluster: Cluster,
    has_learner: bool,
}

impl Etcd {
    /// Starts the members.
    ///
    /// # Errors
    /// When they do not commit, or an exporter does not start.
    pub fn new(distribution: Distribution, has_learner: bool) -> Result<Self> {
        let mut cluster = Cluster::start(distribution, 3)?;
        if has_learner {
            cluster.add_learner()?;
        }
        Ok(Self {
            cluster,
            has_learner,
        })
    }
}

impl Datastore for Etcd {
    fn ports(&self) -> Vec<u16> {
        self.cluster.hosts().iter().map(Host::port).collect()
    }

    /// A full quota is repaired only if every member can be defragmented, which a learner refuses.
    fn possible_faults(&self, other: u8) -> Vec<Fault> {
        let always = [
            Fault::Killed,
            Fault::Stopped,
            Fault::Frozen,
            Fault::CutOff,
            Fault::Blocked(other),
            Fault::PeersBlocked,
        ];
        always
            .into_iter()
            .chain((!self.has_learner).then_some(Fault::Full))
            .collect()
    }

    fn cause(&mut self, node: u8, fault: Fault) -> Result<()> {
        match fault {
            Fault::Killed | Fault::Stopped => {
                self.cluster.host(node)?.stop_member(fault == Fault::Killed)
            }
            Fault::Frozen => self.cluster.host(node)?.set_frozen(true),
            Fault::Full => self.cluster.fill_quota(),
            Fault::CutOff => self.cluster.set_connected(node, false),
            Fault::Blocked(other) => self.cluster.set_blocked(node, other, true),
            Fault::PeersBlocked => self.cluster.set_peers_blocked(node, true),
        }
    }

    fn undo(&mut self, node: u8, fault: Fault) -> Result<()> {
        match fault {
            Fault::Frozen if self.cluster.host(node)?.is_started() => {
                self.cluster.host(node)?.set_frozen(false)
            }
            Fault::Full => self.cluster.until_done(&runbook::end_nospace()?),
            Fault::CutOff => self.cluster.set_connected(node, true),
            Fault::Blocked(other) => self.cluster.set_blocked(node, other, false),
            Fault::PeersBlocked => self.cluster.set_peers_blocked(node, false),
            Fault::Frozen | Fault::Killed | Fault::Stopped => Ok(()),
        }
    }

    fn process(&mut self, node: u8) -> Result<Process> {
        let host = self.cluster.host(node)?;
        Ok(Process::of(host.is_started(), host.has_died()))
    }

    fn start(&mut self, node: u8) -> Result<()> {
        self.cluster.host(node)?.start_member()
    }

    fn restart_exporter(&mut self, node: u8) -> Result<()> {
        self.cluster.host(node)?.restart_exporter()
    }

    fn disturb(&mut self) -> String {
        if self.has_learner {
            self.has_learner = self.cluster.promote().is_err();
            return format!("the learner is promoted: {}", !self.has_learner);
        }
        let writes = self
            .cluster
            .shell("for key in $(seq 20); do etcdctl --command-timeout=1s put $key 1; done");
        format!("many writes, committed: {}", writes.is_ok())
    }

    fn logs(&self) -> Vec<String> {
        self.cluster.hosts().iter().map(Host::log).collect()
    }

    fn commits(&self, deadline: Duration) -> Result<bool> {
        Ok(self.cluster.commits(deadline))
    }
}
