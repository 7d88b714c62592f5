//! What happens to the nodes, and when. Times are seconds since the start.

use std::ops::Range;

pub(crate) const MINUTE: u64 = 60;

/// The state of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Health {
    Well,
    Off,
    /// containerd hangs.
    NotReady,
    /// `microk8s stop`: the host runs without dqlite, kubelite and pods.
    Stopped,
    /// `snap refresh`: the same, but the pods keep running.
    Refreshing,
    /// dqlite and the pods run.
    NoKubelite,
    /// `server.crt` has expired.
    Expired,
    Drained,
    /// Its SD card is so full that the kubelet evicts pods.
    Full,
}

impl Health {
    /// Whether the pods of the DaemonSets that tolerate everything run.
    pub(crate) fn has_pods(self) -> bool {
        !matches!(self, Health::Off | Health::Stopped)
    }

    pub(crate) fn has_dqlite(self) -> bool {
        self.has_pods() && self != Health::Refreshing
    }

    pub(crate) fn has_kubelite(self) -> bool {
        self.has_dqlite() && self != Health::NoKubelite
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum What {
    Is(Health),
    /// It is off for so short that nothing should ring.
    Reboot,
    /// Its step of a rolling upgrade.
    Upgrade,
    /// kubelite runs for one minute of three.
    Crashing,
    /// Its pool has lost a disk.
    LostDisk,
    /// The kernel kills its app, which has reached its memory limit.
    AtLimit,
    /// Its app ends at each start.
    DeadApp,
    /// These get new pods, wherever they run.
    NewExporters,
    NewRouter,
    NewStateMetrics,
}

#[derive(Clone, Debug)]
pub(crate) struct Scene {
    pub(crate) node: u8,
    pub(crate) what: What,
    pub(crate) time: Range<u64>,
    pub(crate) has_maintenance: bool,
}

impl Scene {
    /// The state in which it keeps its node at this time.
    fn health(&self, second: u64) -> Option<Health> {
        if !self.time.contains(&second) {
            return None;
        }
        let since = second - self.time.start;
        match self.what {
            What::Is(health) => Some(health),
            What::Reboot => Some(Health::Off),
            What::Upgrade if since < MINUTE => Some(Health::Refreshing),
            What::Upgrade => Some(Health::NoKubelite),
            What::Crashing if since % (3 * MINUTE) < 2 * MINUTE => Some(Health::NoKubelite),
            _ => None,
        }
    }

    /// Its maintenance, which begins just before it.
    pub(crate) fn maintenance(&self) -> Option<Range<u64>> {
        if !self.has_maintenance {
            return None;
        }
        let start = self.time.start - 10;
        // 15 minutes are what docs/microk8s-upgrade.md takes. Pods need minutes to start.
        let end = (start + 15 * MINUTE).max(self.time.end + 5 * MINUTE);
        Some(start..end)
    }
}

/// A cluster and its scenes. The monitoring runs on the first node, and the last one has the pool.
#[derive(Clone, Debug)]
pub(crate) struct Course {
    pub(crate) nodes: u8,
    /// The first so many are the control plane.
    pub(crate) members: u8,
    pub(crate) scenes: Vec<Scene>,
}

impl Course {
    pub(crate) fn health(&self, node: u8, second: u64) -> Health {
        self.scenes
            .iter()
            .filter(|scene| scene.node == node)
            .find_map(|scene| scene.health(second))
            .unwrap_or(Health::Well)
    }

    /// The scenes of a kind that have begun.
    pub(crate) fn begun(&self, what: What, second: u64) -> impl Iterator<Item = &Scene> {
        self.scenes
            .iter()
            .filter(move |scene| scene.what == what && scene.time.start <= second)
    }

    /// How many of them are about this node.
    pub(crate) fn count(&self, node: u8, what: What, second: u64) -> u64 {
        let begun = self.begun(what, second);
        begun.filter(|scene| scene.node == node).count() as u64
    }

    /// The states of a node in the last so many seconds.
    pub(crate) fn lately(&self, node: u8, second: u64, span: u64) -> impl Iterator<Item = Health> {
        (second.saturating_sub(span)..=second)
            .rev()
            .step_by(10)
            .map(move |then| self.health(node, then))
    }

    /// Whether its Node is ready. It stays so for 40 seconds after its kubelet has ended.
    pub(crate) fn is_ready(&self, node: u8, second: u64) -> bool {
        self.lately(node, second, 40)
            .any(|health| health.has_kubelite() && health != Health::NotReady)
    }

    /// When the last scene ends.
    pub(crate) fn end(&self) -> u64 {
        let ends = self.scenes.iter().map(|scene| scene.time.end);
        ends.max().unwrap_or_default()
    }
}
