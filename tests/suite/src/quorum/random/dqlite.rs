//! Random faults on dqlite.

use std::time::Duration;

use anyhow::Result;
use gjallarhorn_rig::dqlite::{Cluster, HostExporter, Node};

use super::datastore::{Datastore, Fault, Process};
use crate::quorum::faults;

/// A cluster with its exporters.
#[derive(Debug)]
pub struct Dqlite {
    exporters: Vec<HostExporter>,
    cluster: Cluster,
}

impl Dqlite {
    /// Starts `size` nodes.
    ///
    /// # Errors
    /// When they do not get their roles, or an exporter does not start.
    pub fn new(size: u8) -> Result<Self> {
        let cluster = Cluster::start(size)?;
        faults::wait_until_settled(&cluster)?;
        Ok(Self {
            exporters: HostExporter::all(&cluster)?,
            cluster,
        })
    }
}

impl Datastore for Dqlite {
    fn ports(&self) -> Vec<u16> {
        self.exporters.iter().map(HostExporter::port).collect()
    }

    fn possible_faults(&self, other: u8) -> Vec<Fault> {
        vec![
            Fault::Killed,
            Fault::Stopped,
            Fault::Frozen,
            Fault::Full,
            Fault::CutOff,
            Fault::Blocked(other),
        ]
    }

    fn cause(&mut self, node: u8, fault: Fault) -> Result<()> {
        match fault {
            Fault::Killed => self.cluster.node(node)?.kill(),
            Fault::Stopped => self.cluster.node(node)?.stop(),
            Fault::Frozen => self.cluster.node(node)?.freeze(),
            Fault::Full => self.cluster.node(node)?.fill_disk(),
            Fault::CutOff => self.cluster.isolate(node),
            Fault::Blocked(other) => self.cluster.block(node, other),
            Fault::PeersBlocked => anyhow::bail!("dqlite has one port for members and clients"),
        }
    }

    fn undo(&mut self, node: u8, fault: Fault) -> Result<()> {
        match fault {
            Fault::Frozen if self.cluster.node(node)?.is_started() => {
                self.cluster.node(node)?.thaw()
            }
            Fault::Full => self.cluster.node(node)?.empty_disk(),
            Fault::CutOff => self.cluster.reconnect(node),
            Fault::Blocked(other) => self.cluster.unblock(node, other),
            Fault::Frozen | Fault::Killed | Fault::Stopped | Fault::PeersBlocked => Ok(()),
        }
    }

    fn process(&mut self, node: u8) -> Result<Process> {
        let node = self.cluster.node(node)?;
        Ok(Process::of(node.is_started(), node.has_died()))
    }

    fn start(&mut self, node: u8) -> Result<()> {
        self.cluster.node(node)?.start()
    }

    fn restart_exporter(&mut self, node: u8) -> Result<()> {
        self.exporters[usize::from(node) - 1].restart(&self.cluster)
    }

    fn disturb(&mut self) -> String {
        format!(
            "many writes, committed: {}",
            self.cluster.write_burst().is_ok()
        )
    }

    fn logs(&self) -> Vec<String> {
        self.cluster.nodes().iter().map(Node::log).collect()
    }

    fn commits(&self, deadline: Duration) -> Result<bool> {
        self.cluster.commits(deadline)
    }
}
