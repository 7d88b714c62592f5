//! Random faults on a real cluster. After each fault an exporter is asked whether some node is safe
//! to stop. If it says "yes", the node is stopped, and the cluster must still commit.
//!
//! The same seed causes the same faults. Their effect also depends on the speed of the machine, so
//! a failing seed fails again often, but not always.

mod datastore;
mod dqlite;
mod etcd;

use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::dice::Dice;
use gjallarhorn_rig::http;
use gjallarhorn_rig::wait::{never, unix_now};

use super::play::Print;
use super::safe_to_stop;
use super::stop_result::SafeToStop;
pub use datastore::{Datastore, Fault, Process};
pub use dqlite::Dqlite;
pub use etcd::Etcd;

/// Kubernetes clients wait this long. The longest election that was observed took 10.3 s.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(15);
/// How often the question is repeated after "cannot tell": once a second.
const MAX_TRIES: u32 = 45;
const RETRY_INTERVAL: Duration = Duration::from_secs(1);

/// The disk of a dqlite node has 160 MiB, and its log takes 140 MiB after three bursts of writes.
/// The constant writes would soon fill all disks, and then every answer is "no".
const MAX_DISTURBANCES: u32 = 3;

/// The result of all steps.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// Faults, repairs and questions.
    pub steps: u32,
    /// "Yes" answers. The node was then stopped, unless it was down already.
    pub yes: u32,
    /// Each "yes" after which the cluster did not commit within 15 s, with the steps before.
    pub wrong: Vec<String>,
}

/// A cluster with exporters, and its present faults.
struct Run<'a, D> {
    name: String,
    print: Print<'a>,
    dice: Dice,
    cluster: D,
    size: u8,
    faults: Vec<(u8, Fault)>,
    disturbances: u32,
    /// The steps so far, newest last.
    history: Vec<String>,
}

/// Does `steps` steps on clusters that `start` creates. Starts a new cluster after a wrong "yes",
/// and before the log could fill the disks.
///
/// # Errors
/// When a cluster cannot be started, or a fault cannot be caused.
pub fn play<D: Datastore>(
    start: impl Fn() -> Result<D>,
    seed: u64,
    steps: u32,
    print: Print<'_>,
) -> Result<Tally> {
    let mut tally = Tally::default();
    let mut round = 0;
    while tally.steps < steps {
        let mut run = Run::new(start()?, seed, round, print)?;
        while tally.steps < steps && run.disturbances < MAX_DISTURBANCES {
            tally.steps += 1;
            let Some(commits) = run.step().with_context(|| run.report())? else {
                continue;
            };
            tally.yes += 1;
            if !commits {
                tally.wrong.push(run.report());
                break;
            }
        }
        round += 1;
    }
    Ok(tally)
}

impl<'a, D: Datastore> Run<'a, D> {
    fn new(cluster: D, seed: u64, round: u64, print: Print<'a>) -> Result<Self> {
        let size = u8::try_from(cluster.ports().len())?;
        let name = format!("{size} nodes, seed {seed}, cluster {round}");
        let dice = Dice::new(seed.wrapping_mul(1000) + round);
        Ok(Self {
            name,
            print,
            dice,
            cluster,
            size,
            faults: Vec::new(),
            disturbances: 0,
            history: Vec::new(),
        })
    }

    /// Causes or repairs a fault, waits some seconds, and asks about a node. After a "yes" the node
    /// is stopped, and the result is whether the cluster commits without it.
    fn step(&mut self) -> Result<Option<bool>> {
        self.change()?;
        self.pause(8)?;
        let node = self.any_node();
        if !self.ask(node)? {
            return Ok(None);
        }
        self.pause(3)?;
        self.stop(node)?;
        let commits = self.cluster.commits(COMMIT_TIMEOUT)?;
        self.note(format!("the cluster commits without pi-{node}: {commits}"));
        if commits {
            self.repair(node)?;
        } else {
            (self.print)(&self.report());
            // This shows whether the cluster is stuck, or only slow on a busy machine. The answer
            // is wrong in both cases.
            let later = self.cluster.commits(Duration::from_secs(60))?;
            self.note(format!("it commits within another minute: {later}"));
        }
        Ok(Some(commits))
    }

    /// Causes a fault, repairs one, disturbs the cluster, restarts an exporter, or does nothing. A
    /// majority of the nodes stays healthy, since the answer is always "no" without one.
    fn change(&mut self) -> Result<()> {
        self.start_ended_nodes()?;
        let enough_faults = self.faults.len() >= usize::from((self.size - 1) / 2);
        match self.dice.below(10) {
            0..=6 if enough_faults => self.repair_one()?,
            0..=6 => self.cause_fault()?,
            7 => {
                self.disturbances += 1;
                let what = self.cluster.disturb();
                self.note(what);
            }
            8 => {
                let node = self.any_node();
                self.note(format!("exporter pi-{node}: restarted"));
                self.cluster.restart_exporter(node)?;
            }
            _ => {}
        }
        Ok(())
    }

    fn cause_fault(&mut self) -> Result<()> {
        let node = self.any_node();
        if self.is_faulty(node) {
            return Ok(());
        }
        let other = self.any_node();
        let possible = self.cluster.possible_faults(other);
        let fault = possible[usize::try_from(self.dice.below(possible.len() as u64))?];
        let fault = if fault == Fault::Blocked(node) {
            Fault::Killed
        } else {
            fault
        };
        self.note(format!("node {node}: {fault:?}"));
        self.faults.push((node, fault));
        self.cluster.cause(node, fault)
    }

    fn repair_one(&mut self) -> Result<()> {
        let index = usize::try_from(self.dice.below(self.faults.len() as u64))?;
        let (node, _) = self.faults[index];
        self.repair(node)
    }

    /// Repairs the faults of a node, and starts it if it is not running. A node whose disk was full
    /// is not restarted.
    fn repair(&mut self, node: u8) -> Result<()> {
        for (_, fault) in self.faults.extract_if(.., |(one, _)| *one == node) {
            self.cluster.undo(node, fault)?;
        }
        if self.cluster.process(node)? != Process::Running {
            self.cluster.start(node)?;
        }
        self.note(format!("node {node}: repaired"));
        Ok(())
    }

    /// dqlite may end by itself after its disk was full. systemd would start it again.
    fn start_ended_nodes(&mut self) -> Result<()> {
        for node in 1..=self.size {
            if self.cluster.process(node)? == Process::Died && !self.is_faulty(node) {
                self.cluster.start(node)?;
                self.note(format!("node {node}: had ended by itself, was started"));
            }
        }
        Ok(())
    }

    /// Asks one of the exporters, once or until the answer is not "cannot tell".
    fn ask(&mut self, node: u8) -> Result<bool> {
        let (asked, node) = (self.any_node(), format!("pi-{node}"));
        let tries = if self.dice.chance(500) { MAX_TRIES } else { 1 };
        let port = self.cluster.ports()[usize::from(asked) - 1];
        let (mut answer, mut sentence) = safe_to_stop::at_port(port, &node)?;
        for _ in 1..tries {
            if answer != SafeToStop::CannotTell {
                break;
            }
            never("nothing is awaited", RETRY_INTERVAL, || None::<()>)?;
            (answer, sentence) = safe_to_stop::at_port(port, &node)?;
        }
        self.note(format!(
            "exporter pi-{asked}, asked about {node}: {sentence}"
        ));
        if let Some(behind) = node_to_restart(&sentence)
            && self.dice.chance(500)
        {
            self.restart(behind)?;
        }
        Ok(answer == SafeToStop::Yes)
    }

    /// Restarts a node, as the sentence of an exporter advised.
    fn restart(&mut self, node: u8) -> Result<()> {
        self.note(format!("node {node}: restarted, as advised"));
        if self.cluster.process(node)? == Process::Running {
            self.cluster.cause(node, Fault::Stopped)?;
        }
        self.cluster.start(node)
    }

    /// Stops a node cleanly, or kills it.
    fn stop(&mut self, node: u8) -> Result<()> {
        let how = if self.dice.chance(500) {
            Fault::Killed
        } else {
            Fault::Stopped
        };
        let runs = self.cluster.process(node)? == Process::Running;
        if runs {
            self.cluster.cause(node, how)?;
        }
        self.note(format!(
            "node {node}: {how:?} after the yes (it was running: {runs})"
        ));
        Ok(())
    }

    fn is_faulty(&self, node: u8) -> bool {
        self.faults
            .iter()
            .any(|(one, fault)| *one == node || *fault == Fault::Blocked(node))
    }

    fn any_node(&mut self) -> u8 {
        u8::try_from(self.dice.below(self.size.into())).unwrap_or(0) + 1
    }

    /// Waits for up to `seconds`. Wrong answers come from changes that an exporter has not noticed
    /// yet.
    fn pause(&mut self, seconds: u64) -> Result<()> {
        never(
            "nothing is awaited",
            Duration::from_millis(self.dice.below(seconds * 1000)),
            || None::<()>,
        )
    }

    /// Adds a step to the history, with the time of day in UTC to find it in the logs of the nodes.
    fn note(&mut self, mut line: String) {
        let now = unix_now();
        line.insert_str(
            0,
            &format!(
                "{:02}:{:02}:{:02} ",
                now / 3600 % 24,
                now / 60 % 60,
                now % 60
            ),
        );
        (self.print)(&format!("{}: {line}", self.name));
        self.history.push(line);
    }

    /// The last steps, the output of `explain quorum` of each exporter, and the end of each node's
    /// log.
    fn report(&self) -> String {
        let last = last_lines(&self.history.join("\n"));
        let views: Vec<String> = self.cluster.ports().into_iter().map(explain).collect();
        let logs = self.cluster.logs().into_iter().zip(1..);
        let logs: Vec<String> = logs
            .map(|(log, node)| format!("log of node {node}\n  {}", last_lines(&log)))
            .collect();
        format!(
            "{}\n  {last}\n{}\n{}",
            self.name,
            views.join("\n"),
            logs.join("\n")
        )
    }
}

fn last_lines(text: &str) -> String {
    let lines: Vec<&str> = text.lines().collect();
    lines[lines.len().saturating_sub(30)..].join("\n  ")
}

/// The node that a sentence of `safe-to-stop` advises to restart.
fn node_to_restart(sentence: &str) -> Option<u8> {
    let (_, rest) = sentence.split_once("restart MicroK8s on pi-")?;
    rest.split(|letter: char| !letter.is_ascii_digit())
        .next()?
        .parse()
        .ok()
}

/// The output of `explain quorum` of the exporter at a port.
pub(super) fn explain(port: u16) -> String {
    let reply = http::get(&format!("http://127.0.0.1:{port}/explain/quorum"));
    reply.map_or_else(
        |error| format!("port {port}: {error:#}"),
        |reply| reply.text(),
    )
}
