//! The nodes: real dqlite, one real API server for all, node_exporter, and the chart's pods.
//!
//! The hosts have no disks, so their files are below a folder, and a small tmpfs is their SD card.

use std::collections::BTreeMap;

use anyhow::Result;
use gjallarhorn_rig::dqlite::{Cluster, Kubernetes, Node};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Running;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};

use super::pod::Container;
use crate::home_cluster::course::{Course, Health, What};
use crate::home_cluster::name;

/// Makes the files of a host. A pod measures the root file system at `/etc`.
const HOST: &str = r#"
cp -an "$checkout"/exporters/node/fixtures/microk8s-clean/{etc,lib,proc,run,sys,usr} .
basename "$PWD" | md5sum | cut -c-32 >etc/machine-id
mv etc files; mkdir -p etc dev proc/1 sys/class/net sys/module var/lib; mount -t tmpfs -o size=10m tmpfs etc; mv files/* etc
echo "22 1 $(mountpoint -d etc) / / rw - ext4 /dev/mmcblk0p2 rw" >proc/1/mountinfo
echo '/dev/mmcblk0p2 / ext4 rw 0 0' >proc/1/mounts
printf 'MemTotal: 8000000 kB\nMemAvailable: 4600000 kB\n' >proc/meminfo
echo '0.20 0.30 0.25 1/300 4242' >proc/loadavg; echo '86400.00 300000.00' >proc/uptime"#;
/// Gives it the recorded states of a pool.
const POOL: &str = r#"
for state in healthy disk-gone; do
  from="$checkout"/common/zfs/fixtures/2.3.9/$state
  cp -r "$from/proc/spl" proc/spl.$state; cp -r "$from/dev/zfs" dev/zfs.$state; cp -r "$from/sys/module/zfs" sys/module
done"#;
const NODE_EXPORTER: &str = r#"hostname "$(basename "$1")" && exec "$0" node_exporter --path.procfs="$1/proc" --path.rootfs="$1/etc" \
  --collector.disable-defaults --collector.filesystem --collector.meminfo --collector.uname --collector.vmstat --web.disable-exporter-metrics"#;

/// What a course says about a node at one time.
#[derive(Clone, Copy, Debug, PartialEq)]
struct State {
    health: Health,
    is_ready: bool,
    version: &'static str,
    kills: u64,
    has_lost_disk: bool,
}

impl State {
    fn of(course: &Course, node: u8, second: u64) -> State {
        let mut losses = course.begun(What::LostDisk, second);
        let is_upgraded = course.count(node, What::Upgrade, second) > 0;
        State {
            health: course.health(node, second),
            is_ready: course.is_ready(node, second),
            version: if is_upgraded { "v1.32.3" } else { "v1.31.5" },
            kills: course.count(node, What::AtLimit, second),
            has_lost_disk: losses.any(|scene| scene.node == node && scene.time.end > second),
        }
    }
}

pub(super) struct Nodes {
    // The programs end before their hosts.
    pub(super) containers: Vec<Container>,
    node_exporters: BTreeMap<u8, Running>,
    states: BTreeMap<u8, State>,
    kubernetes: Kubernetes,
    pub(super) cluster: Cluster,
}

impl Nodes {
    /// Healthy nodes without pods.
    pub(super) fn start(course: &Course) -> Result<Nodes> {
        let mut nodes = Nodes {
            containers: Vec::new(),
            node_exporters: BTreeMap::new(),
            states: BTreeMap::new(),
            kubernetes: Kubernetes::start()?,
            cluster: Cluster::start_for_long(course.nodes)?,
        };
        for node in nodes.cluster.nodes() {
            let state = State::of(course, node.number(), 0);
            nodes.kubernetes.join(node, state.version, false)?;
            shell(node, HOST)?;
            if node.number() == course.nodes {
                shell(node, POOL)?;
            }
            write_files(node, state)?;
            nodes.states.insert(node.number(), state);
        }
        Ok(nodes)
    }

    /// Brings each node into the state that the course has for this time.
    pub(super) fn follow(&mut self, course: &Course, second: u64) -> Result<()> {
        for number in 1..=course.nodes {
            let state = State::of(course, number, second);
            self.run_programs(number, state.health)?;
            let before = self.states.insert(number, state).unwrap_or(state);
            if before == state {
                continue;
            }
            self.run_microk8s(number, before.health, state.health)?;
            let node = self.cluster.node(number)?;
            write_files(node, state)?;
            node.set_version(state.version)?;
            // On a busy machine, kubectl may give up before the API server answers.
            let report = || {
                self.kubernetes
                    .report(&name(number), state.version, state.is_ready)
            };
            until("the status of a Node", 3 * DEFAULT_TIMEOUT, || {
                report().ok()
            })?;
        }
        Ok(())
    }

    /// Starts the pods that should run and do not, and ends the others.
    fn run_programs(&mut self, number: u8, health: Health) -> Result<()> {
        let containers = self.containers.iter_mut();
        for container in containers.filter(|container| container.pod.node == number) {
            if health.has_pods() {
                container.keep_running(&self.cluster)?;
            } else {
                container.kill();
            }
        }
        if !health.has_pods() {
            self.node_exporters.remove(&number);
        } else if !self.node_exporters.contains_key(&number) {
            let node = self.cluster.node(number)?;
            let program = node.namespaces().program("node_exporter", "unshare");
            let program = program
                .args(["--uts", "sh", "-c", NODE_EXPORTER])
                .arg(checkout().join("tests/rig/peers/peer.sh"))
                .arg(node.root());
            self.node_exporters.insert(number, program.start()?);
        }
        Ok(())
    }

    fn run_microk8s(&mut self, number: u8, before: Health, now: Health) -> Result<()> {
        if now == Health::Off {
            self.cluster.isolate(number)?;
        } else if before == Health::Off {
            self.cluster.reconnect(number)?;
        }
        let node = self.cluster.node(number)?;
        match (before.has_kubelite(), now.has_kubelite()) {
            (true, false) => self.kubernetes.stop_on(number),
            (false, true) => self.kubernetes.run_on(node)?,
            _ => {}
        }
        match (before.has_dqlite(), now.has_dqlite()) {
            (true, false) if now == Health::Off => node.kill(),
            (true, false) => node.stop(),
            (false, true) => node.start(),
            _ => Ok(()),
        }
    }
}

fn write_files(node: &Node, state: State) -> Result<()> {
    let pool = if state.has_lost_disk {
        "disk-gone"
    } else {
        "healthy"
    };
    // As on a card of 31 GB with 0.8 GB left.
    let card = match state.health {
        Health::Full => "fallocate -l 9900K etc/large",
        _ => "rm -f etc/large",
    };
    let script = format!(
        "{card}; echo oom_kill {} >next; mv next proc/vmstat
         [ ! -e dev/zfs.{pool} ] || for link in proc/spl dev/zfs; do ln -s ${{link#*/}}.{pool} next; mv -T next $link; done",
        state.kills
    );
    shell(node, &script)
}

/// Runs a script in the root folder of a host.
fn shell(node: &Node, script: &str) -> Result<()> {
    let program = node.namespaces().program("bash", "bash");
    program
        .args(["-ec", &format!("cd \"$0\"; {script}")])
        .arg(node.root())
        .env("checkout", checkout())
        .run(DEFAULT_TIMEOUT)
        .map(drop)
}
