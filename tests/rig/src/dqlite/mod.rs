//! Real dqlite clusters. Each node has a host of its own: a network and a mount namespace with the
//! files of MicroK8s.
//!
//! A test starts a [`Cluster`], causes faults on its [`Node`]s (crash, stop, freeze, full disk,
//! corrupt file) and in the network between them ([`Cluster::isolate`], [`Cluster::split`],
//! [`Cluster::block`]), and checks with [`Cluster::commits`] whether it still works. All addresses
//! and mounts are in the namespaces. The kernel removes them when the cluster is dropped, when the
//! test panics, and when it is killed.
//!
//! - [`network`]: the network between hosts. [`layout`]: the files of MicroK8s.
//! - [`node`]: one dqlite node. [`client`]: the Go client.
//! - [`exporter`]: Gjallarhorn's exporter on a host. [`kubernetes`]: an API server on the hosts.
//!
//! Needs root, and what `tests/rig/dqlite/build.sh` asks for.

mod client;
mod exporter;
mod kubernetes;
mod layout;
pub(crate) mod network;
mod node;

pub use client::{Answer, Member, Role};
pub use exporter::{HostExporter, Installation};
pub use kubernetes::Kubernetes;
pub use node::Node;

use std::time::Duration;

use anyhow::{Context, Result};
use tempfile::TempDir;

use crate::namespaces::Namespaces;
use crate::place::temporary;
use crate::process::Running;
use crate::wait::until;
use client::Client;
use layout::KeyPair;
use network::Network;

/// On a busy machine an election may need several rounds of three seconds.
const ELECTION: Duration = Duration::from_secs(60);

/// How often the leader adjusts the roles, and how often something is written.
#[derive(Clone, Copy, Debug)]
struct Pace {
    roles: &'static str,
    writes: &'static str,
}

const MICROK8S: Pace = Pace {
    roles: "30s",
    writes: "1s",
};
const FAST: Pace = Pace {
    roles: "3s",
    writes: "200ms",
};

/// Hosts with a dqlite node each, in one network. Everything ends when this is dropped.
#[derive(Debug)]
pub struct Cluster {
    // Dropped in this order: programs before the hosts that they use, and the folder with all files
    // last.
    writer: Option<Running>,
    nodes: Vec<Node>,
    client: Client,
    network: Network,
    key_pair: KeyPair,
    pace: Pace,
    _folder: TempDir,
}

impl Cluster {
    /// Starts `size` nodes one after the other, waits until each is ready, and writes to the
    /// cluster constantly.
    ///
    /// # Errors
    /// When the node's program cannot be built, namespaces cannot be created (this needs root), or
    /// a node is not ready in time.
    pub fn start(size: u8) -> Result<Self> {
        Self::start_with(size, KeyPair::of_cluster()?, FAST)
    }

    /// The same with a `cluster.crt` that is marked as an authority.
    ///
    /// # Errors
    /// Those of [`Cluster::start`].
    pub fn start_with_authority(size: u8) -> Result<Self> {
        Self::start_with(size, KeyPair::authority()?, FAST)
    }

    /// The same for a test that runs for an hour beside others. It has the pace of MicroK8s, and a
    /// smaller key, whose handshakes take less CPU.
    ///
    /// # Errors
    /// Those of [`Cluster::start`].
    pub fn start_for_long(size: u8) -> Result<Self> {
        Self::start_with(size, KeyPair::with_bits(2048)?, MICROK8S)
    }

    fn start_with(size: u8, key_pair: KeyPair, pace: Pace) -> Result<Self> {
        let folder = temporary()?;
        let program = client::program()?;
        let network = Network::new()?;
        let client = Client::new(&program, &key_pair, folder.path())?;
        let mut cluster = Self {
            writer: None,
            nodes: Vec::new(),
            client,
            network,
            key_pair,
            pace,
            _folder: folder,
        };
        for number in 1..=size {
            let mut node =
                Node::create(number, &program, cluster._folder.path(), &cluster.key_pair)?;
            node.roles_interval = pace.roles;
            cluster.network.add_host(number, node.namespaces())?;
            node.start()?;
            node.ready()?;
            cluster.nodes.push(node);
        }
        cluster.client.set_size(size);
        cluster.start_writes()?;
        Ok(cluster)
    }

    /// Adds a host with a fresh MicroK8s that has not joined: a cluster of its own on 127.0.0.1,
    /// with its own certificate.
    ///
    /// # Errors
    /// Those of [`Cluster::start`].
    pub fn add_alone(&mut self) -> Result<&mut Node> {
        let number = u8::try_from(self.nodes.len() + 1)?;
        let (program, key_pair) = (client::program()?, KeyPair::new()?);
        let mut node = Node::create(number, &program, self._folder.path(), &key_pair)?;
        layout::prepare_alone(&node.data_folder())?;
        self.network.add_host(number, node.namespaces())?;
        node.start()?;
        node.ready()?;
        // Its own Kubernetes would write at once. Before the first write, dqlite has no open
        // segment.
        let client = Client::new(&program, &key_pair, node.root())?.alone();
        anyhow::ensure!(
            client.commits(node.namespaces(), ELECTION)?,
            "{} commits nothing",
            node.name()
        );
        self.nodes.push(node);
        self.node(number)
    }

    /// Lets a worker leave and join again as a member. The hosts before it must be members.
    ///
    /// # Errors
    /// When it is no worker, or is not ready in time.
    pub fn join(&mut self, number: u8) -> Result<()> {
        let key_pair = self.key_pair.clone();
        let node = self.node(number)?;
        layout::unmark_worker(node.root(), &node.data_folder())?;
        layout::prepare(&node.data_folder(), number, &key_pair)?;
        node.start()?;
        node.ready()?;
        self.client.set_size(number);
        self.start_writes()
    }

    /// Does to the last member what `microk8s leave` and `join` do: it is removed, loses its files,
    /// and joins. It must not be running.
    ///
    /// # Errors
    /// Those of [`Cluster::remove`] and [`Cluster::join`].
    pub fn join_again(&mut self, number: u8) -> Result<()> {
        self.remove(number)?;
        layout::mark_worker(self.node(number)?.root())?;
        self.join(number)
    }

    /// All nodes, sorted by number.
    #[must_use]
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// The node with a number, counted from 1.
    ///
    /// # Errors
    /// When it does not exist.
    pub fn node(&mut self, number: u8) -> Result<&mut Node> {
        let found = self.nodes.iter_mut().find(|node| node.number() == number);
        found.with_context(|| format!("no node {number}"))
    }

    /// Starts the constant writes.
    ///
    /// # Errors
    /// When the client cannot run.
    pub fn start_writes(&mut self) -> Result<()> {
        self.stop_writes();
        self.writer = Some(self.client.writer(self.switch(), self.pace.writes)?);
        Ok(())
    }

    /// Whether there are constant writes.
    #[must_use]
    pub fn is_written(&self) -> bool {
        self.writer.is_some()
    }

    /// Stops the constant writes.
    pub fn stop_writes(&mut self) {
        self.writer = None;
    }

    /// The namespaces from which every host can be reached. A [`crate::debian::Debian`] can be
    /// connected to them too.
    #[must_use]
    pub fn switch(&self) -> &Namespaces {
        self.network.namespaces()
    }

    /// The lines of `/etc/hosts` that name the hosts.
    #[must_use]
    pub fn hosts_file(&self) -> String {
        let line = |node: &Node| format!("{} {}\n", network::address(node.number()), node.name());
        self.nodes.iter().map(line).collect()
    }

    /// The id of the process that keeps the namespaces open from which every host can be reached.
    #[must_use]
    pub fn network_pid(&self) -> u32 {
        self.network.namespaces().pid()
    }

    /// The command that asks every node for its status through the Go client. It must run in the
    /// namespaces of [`Cluster::network_pid`].
    #[must_use]
    pub fn status_command(&self) -> Vec<String> {
        self.client.status_command()
    }

    /// Writes a row, and returns whether it is committed before `deadline`.
    ///
    /// # Errors
    /// When the client cannot run.
    pub fn commits(&self, deadline: Duration) -> Result<bool> {
        self.client.commits(self.network.namespaces(), deadline)
    }

    /// Writes large rows, 24 MiB in all. That is more than the open segments of a node can store.
    ///
    /// # Errors
    /// When they are not committed.
    pub fn write_burst(&self) -> Result<()> {
        self.client.burst(self.network.namespaces())
    }

    /// The answer of each node, sorted by number.
    ///
    /// # Errors
    /// When the client cannot run.
    pub fn answers(&self) -> Result<Vec<Answer>> {
        self.client.answers(self.network.namespaces())
    }

    /// Waits until a node names itself as the leader, and returns its number.
    ///
    /// # Errors
    /// When no node does.
    pub fn leader(&self) -> Result<u8> {
        until("a confirmed leader", ELECTION, || {
            let answers = self.answers().ok()?;
            answers
                .iter()
                .find(|answer| answer.leads())
                .and_then(Answer::number)
        })
    }

    /// Waits until the roles in the leader's member list are as wanted, and returns the list.
    ///
    /// # Errors
    /// When that does not happen; the last answers are in the error.
    pub fn wait_for_roles(&self, wanted: impl Fn(&[Member]) -> bool) -> Result<Vec<Member>> {
        let mut last = Vec::new();
        let found = until("the wanted roles", ELECTION, || {
            last = self.answers().ok()?;
            let leader = last.iter().find(|answer| answer.leads())?;
            wanted(&leader.members).then(|| leader.members.clone())
        });
        found.with_context(|| format!("{last:#?}"))
    }

    /// Removes a member from the cluster. Its node continues to run.
    ///
    /// # Errors
    /// When there is no leader, or no such member.
    pub fn remove(&self, number: u8) -> Result<()> {
        self.client.remove(self.network.namespaces(), number)
    }

    /// Adds a member that does not exist, with the address of host `number`.
    ///
    /// # Errors
    /// When there is no leader.
    pub fn add_missing_member(&self, number: u8) -> Result<()> {
        self.client.add(self.network.namespaces(), number)
    }

    /// Disconnects a host from the network.
    ///
    /// # Errors
    /// When there is no such host.
    pub fn isolate(&self, number: u8) -> Result<()> {
        self.network.disconnect(number)
    }

    /// Connects a host again, also after a partition.
    ///
    /// # Errors
    /// When there is no such host.
    pub fn reconnect(&self, number: u8) -> Result<()> {
        self.network.connect(number)
    }

    /// Partitions the network: these hosts reach only each other.
    ///
    /// # Errors
    /// When there is no such host.
    pub fn split(&self, numbers: &[u8]) -> Result<()> {
        numbers
            .iter()
            .try_for_each(|number| self.network.move_to_partition(*number))
    }

    /// Drops all packets from host `from` to host `to`, but not in the other direction.
    ///
    /// # Errors
    /// When there is no host `from`.
    pub fn block(&mut self, from: u8, to: u8) -> Result<()> {
        network::block(self.node(from)?.namespaces(), to)
    }

    /// Ends a block.
    ///
    /// # Errors
    /// When nothing was blocked.
    pub fn unblock(&mut self, from: u8, to: u8) -> Result<()> {
        network::unblock(self.node(from)?.namespaces(), to)
    }
}

#[cfg(test)]
mod tests;
