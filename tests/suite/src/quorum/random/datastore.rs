//! What the random test needs of a cluster with its exporters. Nodes are counted from 1, and node N
//! is called `pi-N`.

use std::time::Duration;

use anyhow::Result;

/// A fault of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Killed, as by a power cut.
    Killed,
    /// Stopped cleanly.
    Stopped,
    /// Its process hangs.
    Frozen,
    /// With dqlite its disk is full. With etcd the quota is reached, which concerns all nodes.
    Full,
    /// Disconnected from the network.
    CutOff,
    /// All packets to this node are dropped.
    Blocked(u8),
    /// It and the other members do not reach each other, while the exporters reach all.
    PeersBlocked,
}

/// The process of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Process {
    /// It runs, or is frozen.
    Running,
    /// The test has ended it.
    Stopped,
    /// It has ended by itself.
    Died,
}

impl Process {
    pub(super) fn of(is_started: bool, has_died: bool) -> Process {
        match (is_started, has_died) {
            (false, _) => Process::Stopped,
            (true, true) => Process::Died,
            (true, false) => Process::Running,
        }
    }
}

/// A real cluster. Each method fails if the rig does.
pub trait Datastore {
    /// The ports on this machine of all exporters.
    fn ports(&self) -> Vec<u16>;
    /// The faults that can be caused now, with `other` as the second node of a block.
    fn possible_faults(&self, other: u8) -> Vec<Fault>;
    /// Causes a fault.
    fn cause(&mut self, node: u8, fault: Fault) -> Result<()>;
    /// Ends a fault, but does not start the node.
    fn undo(&mut self, node: u8, fault: Fault) -> Result<()>;
    /// The process of a node.
    fn process(&mut self, node: u8) -> Result<Process>;
    /// Starts a node.
    fn start(&mut self, node: u8) -> Result<()>;
    /// Restarts the exporter of a node.
    fn restart_exporter(&mut self, node: u8) -> Result<()>;
    /// Does what a cluster sees now and then without being faulty, and says what. It may fail
    /// without a quorum.
    fn disturb(&mut self) -> String;
    /// The log of each node since its last start.
    fn logs(&self) -> Vec<String>;
    /// Whether a write is committed before `deadline`.
    fn commits(&self, deadline: Duration) -> Result<bool>;
}
