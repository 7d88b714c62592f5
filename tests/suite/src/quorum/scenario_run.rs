//! The steps of a scenario on a real cluster with exporters and a Prometheus: cause the fault, wait
//! for the expected samples, ask whether a node is safe to stop, stop it, check whether the cluster
//! still commits, and start the node again.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Pace, Page, Prometheus};
use gjallarhorn_rig::dqlite::{Answer, Cluster, HostExporter, Role};
use gjallarhorn_rig::wait::{unix_now, until};

use super::expectation::{Expectation, NodeState};
use super::expected::{HEALTHY_THREE, PEER_DOWN, VOTER_DOWN};
use super::play::Print;
use super::random::explain;
use super::scenarios::{NextStep, Scenario};
use super::stop_result::{SafeToStop, StopResult};
use super::{faults, safe_to_stop};

/// On a busy machine an election, a change of roles and several polls take this long.
const EXPECTED_TIMEOUT: Duration = Duration::from_secs(120);

/// How long to ask again after "cannot tell" if everything should be known.
const ASK_TIMEOUT: Duration = Duration::from_secs(30);

/// One and a half times the longest election that was observed (10.3 s).
const COMMIT_TIMEOUT: Duration = Duration::from_secs(15);

/// A reading takes less than this, even if a probe times out.
const PROBE_SECONDS: u64 = 3;

/// What the exporters must report if the fault has ended an affected node.
const NODE_ENDED: &[&[Expectation]] = &[VOTER_DOWN, PEER_DOWN];

/// The role of the leader in the results.
const LEADER: &str = "leader";

/// A scenario that is running.
pub(super) struct ScenarioRun<'a> {
    scenario: &'a Scenario,
    print: Print<'a>,
    exporters: Vec<HostExporter>,
    prometheus: Prometheus,
    cluster: Cluster,
    expected: &'static [&'static [Expectation]],
    affected: faults::Affected,
    leader: u8,
}

impl<'a> ScenarioRun<'a> {
    /// Starts a cluster, an exporter on each host, and a Prometheus with the rules. Waits until all
    /// exporters report a healthy cluster.
    pub(super) fn start(scenario: &'a Scenario, print: Print<'a>) -> Result<Self> {
        let cluster = Cluster::start(scenario.size)?;
        faults::wait_until_settled(&cluster)?;
        let exporters = HostExporter::all(&cluster)?;
        let targets: Vec<_> = exporters
            .iter()
            .map(|exporter| (exporter.port(), exporter.host().to_owned()))
            .collect();
        let prometheus = Prometheus::start(&targets, Pace::Shipped, None)?;
        let leader = cluster.leader()?;
        let expected = scenario.expected;
        let run = Self {
            scenario,
            print,
            exporters,
            prometheus,
            cluster,
            expected,
            affected: Vec::new(),
            leader,
        };
        run.wait_for_pages("a healthy cluster on every page", |page| {
            page.value("quorum_safe_to_change", &[]) == Some(1.0)
        })?;
        Ok(run)
    }

    /// Causes the fault.
    pub(super) fn cause_fault(&mut self) -> Result<()> {
        self.leader = self.cluster.leader()?;
        self.affected = (self.scenario.fault)(&mut self.cluster)?;
        Ok(())
    }

    /// Does the second step.
    pub(super) fn next_step(&mut self, step: &NextStep) -> Result<()> {
        (step.action)(&mut self.cluster, &self.affected)?;
        self.expected = step.expected;
        Ok(())
    }

    /// Whether the fault affects a node.
    pub(super) fn is_affected(&self, number: u8) -> bool {
        self.affected.contains(&number)
    }

    /// Waits until every exporter reports the expected samples.
    pub(super) fn wait_for_expected(&mut self) -> Result<()> {
        let mut differences = Vec::new();
        let reported = until(
            "the expected samples on every page",
            EXPECTED_TIMEOUT,
            || {
                let expected = if self.has_ended() {
                    NODE_ENDED
                } else {
                    self.expected
                };
                differences = self.differences(expected);
                differences.is_empty().then_some(())
            },
        );
        let affected = self.affected.clone();
        if reported.is_ok() && self.has_ended() {
            (self.print)(&self.last_logs(&affected));
        }
        reported.with_context(|| {
            let views: String = self
                .exporters
                .iter()
                .map(|exporter| explain(exporter.port()))
                .collect();
            format!(
                "{}\n{views}{}",
                differences.join("\n"),
                self.last_logs(&affected)
            )
        })
    }

    /// The node that cannot run any more: after a full disk, libdqlite 1.11.1 may fail an assertion
    /// at every start.
    pub(super) fn broken_node(&mut self) -> Option<u8> {
        self.stop_order().into_iter().find(|number| {
            let Ok(node) = self.cluster.node(*number) else {
                return false;
            };
            node.has_died() && node.log().contains("maybeCheckpoint: Assertion")
        })
    }

    /// Waits until every exporter reports that this node is down.
    pub(super) fn wait_until_reported_down(&mut self, number: u8) -> Result<()> {
        (self.print)(&self.last_logs(&[number]));
        (self.affected, self.expected, self.leader) =
            (vec![number], NODE_ENDED, self.cluster.leader()?);
        self.wait_for_expected()
    }

    /// Whether the fault has ended an affected node.
    fn has_ended(&mut self) -> bool {
        let affected = self.affected.clone();
        let has_ended = |number| self.cluster.node(number).is_ok_and(|node| node.has_died());
        self.scenario.may_die && affected.into_iter().any(has_ended)
    }

    /// The last log lines of these nodes.
    fn last_logs(&mut self, numbers: &[u8]) -> String {
        let logs = numbers.iter().filter_map(|&number| {
            let node = self.cluster.node(number).ok()?;
            let (log, ended) = (node.log(), node.has_died());
            let last: Vec<&str> = log.lines().rev().take(20).collect();
            let last = last.join("\n");
            Some(format!(
                "{} (ended by itself: {ended}), its last lines, newest first:\n{last}",
                node.name()
            ))
        });
        logs.collect()
    }

    fn differences(&self, expected: &[&[Expectation]]) -> Vec<String> {
        let address = |number: &u8| format!("10.77.0.{number}:19001");
        let affected: Vec<String> = self.affected.iter().map(address).collect();
        let leader = address(&self.leader);
        let mut differences = Vec::new();
        for exporter in &self.exporters {
            let number = exporter.number();
            let node = NodeState {
                affected: self.is_affected(number),
                is_leader: number == self.leader,
            };
            match exporter.page() {
                Err(error) => differences.push(format!("{}: {error:#}", exporter.host())),
                Ok(page) => {
                    let expected = expected.iter().flat_map(|list| list.iter());
                    let found =
                        expected.flat_map(|one| one.differences(&page, node, &affected, &leader));
                    differences.extend(
                        found.map(|difference| format!("{}: {difference}", exporter.host())),
                    );
                }
            }
        }
        differences
    }

    /// Waits until each expected alert is pending or firing.
    pub(super) fn wait_for_alerts(&self) -> Result<()> {
        let mut seen = Vec::new();
        let found = until("the alerts", EXPECTED_TIMEOUT, || {
            seen = self.prometheus.faults().ok()?;
            self.scenario
                .alerts
                .iter()
                .all(|alert| seen.iter().any(|name| name == alert))
                .then_some(())
        });
        found.with_context(|| format!("wanted {:?}, seen {seen:?}", self.scenario.alerts))
    }

    /// Checks whether the cluster commits as expected.
    pub(super) fn check_commits(&self) -> Result<()> {
        let commits = self.cluster.commits(COMMIT_TIMEOUT)?;
        ensure!(
            commits == self.scenario.commits,
            "in this state the cluster commits: {commits}"
        );
        Ok(())
    }

    /// The nodes in the order in which they are stopped. Those that are not started again come
    /// last: the affected ones, or those that still run if the cluster no longer commits.
    pub(super) fn stop_order(&self) -> Vec<u8> {
        let mut order: Vec<u8> = self
            .cluster
            .nodes()
            .iter()
            .map(|node| node.number())
            .collect();
        order.sort_by_key(|number| self.is_affected(*number) == self.scenario.commits);
        order
    }

    /// Asks every exporter about a node, stops it, checks whether the cluster commits, and starts
    /// the node again.
    pub(super) fn stop(&mut self, number: u8) -> Result<StopResult> {
        let node = self.cluster.node(number)?.name();
        let (role, answers) = (self.role(number)?, self.ask(&node, self.ask_timeout())?);
        let scenario = self.scenario.name;
        let mut result = StopResult {
            scenario,
            node,
            role,
            answers,
            commits: false,
            commits_after_crash: None,
        };
        result.commits = self.commits_without(number, false)?;
        let any_no = result
            .answers
            .values()
            .any(|answer| *answer == SafeToStop::No);
        if result.commits && any_no && self.can_start_again(number) {
            // A leader that was stopped cleanly has handed over its role, so the new leader is the
            // one to be killed.
            let same_role = if result.role == LEADER {
                self.cluster.leader()?
            } else {
                number
            };
            result.commits_after_crash = Some(self.commits_without(same_role, true)?);
        }
        Ok(result)
    }

    /// Asks every exporter, and runs the command on one unaffected host.
    fn ask(&self, node: &str, timeout: Duration) -> Result<BTreeMap<String, SafeToStop>> {
        let mut answers = BTreeMap::new();
        for exporter in &self.exporters {
            let (answer, sentence) = safe_to_stop::running_exporter(exporter, node, timeout)?;
            (self.print)(&format!("  {}: {sentence}", exporter.host()));
            answers.insert(exporter.host().to_owned(), answer);
        }
        if let Some(exporter) = self
            .exporters
            .iter()
            .find(|exporter| !self.is_affected(exporter.number()))
        {
            let (answer, sentence) = safe_to_stop::command(exporter, &self.cluster, node, timeout)?;
            (self.print)(&format!("  command on {}: {sentence}", exporter.host()));
            answers.insert(format!("the command on {}", exporter.host()), answer);
        }
        Ok(answers)
    }

    fn ask_timeout(&self) -> Duration {
        if self.scenario.uncertain.is_empty() {
            ASK_TIMEOUT
        } else {
            Duration::ZERO
        }
    }

    /// The role of a node in the leader's member list, and whether the fault affects it.
    fn role(&self, number: u8) -> Result<String> {
        let answers = self.cluster.answers()?;
        let leader = answers.iter().find(|answer| answer.leads());
        let role = leader.map(|leader| {
            let own = leader
                .members
                .iter()
                .find(|member| number_of(&member.address) == Some(number));
            match own.map(|member| member.role) {
                _ if leader.number() == Some(number) => LEADER,
                Some(Role::Voter) => "voter",
                Some(Role::StandBy) => "standby",
                Some(Role::Spare) => "spare",
                None => "no member",
            }
        });
        let affected = if self.is_affected(number) {
            ", affected"
        } else {
            ""
        };
        Ok(format!("{}{affected}", role.unwrap_or("no leader")))
    }

    /// Stops or kills a node, checks whether the cluster commits, and starts the node again. If it
    /// was not running, nothing changes.
    fn commits_without(&mut self, number: u8, crash: bool) -> Result<bool> {
        let may_die = self.scenario.may_die;
        let node = self.cluster.node(number)?;
        if !node.is_started() || (may_die && node.has_died()) {
            return Ok(self.scenario.commits);
        }
        if crash {
            node.kill()?
        } else {
            node.stop()?
        }
        let stopped = unix_now();
        let commits = self.cluster.commits(COMMIT_TIMEOUT)?;
        if self.can_start_again(number) {
            // An approval lasts until the node is seen down. If the node is back within seconds, an
            // exporter may see only one timeout. It takes that for a lost packet, and keeps the
            // approval for five minutes.
            self.wait_for_reading("a reading after the stop", stopped + PROBE_SECONDS)?;
            self.start_again(number)?;
        }
        Ok(commits)
    }

    /// An affected node stays as it is, and without a quorum a node does not become ready.
    fn can_start_again(&self, number: u8) -> bool {
        self.scenario.commits && !self.is_affected(number)
    }

    /// Starts a node, and waits until it follows the leader and every exporter reports the expected
    /// samples again.
    fn start_again(&mut self, number: u8) -> Result<()> {
        self.cluster.node(number)?.start()?;
        let follows = || self.follows(&self.cluster.answers().ok()?, number);
        until("the state before the stop", EXPECTED_TIMEOUT, follows).with_context(|| {
            format!(
                "{:?}\n{}",
                self.cluster.answers(),
                self.last_logs(&[number])
            )
        })?;
        self.wait_for_reading("a reading after the start", unix_now())?;
        self.wait_for_expected()
    }

    /// Restarts the affected nodes. Then every exporter must answer "yes" for every node. Returns
    /// the wrong answers.
    pub(super) fn restart_affected(&mut self) -> Result<Vec<String>> {
        for number in std::mem::take(&mut self.affected) {
            self.expected = &[HEALTHY_THREE];
            self.start_again(number)?;
        }
        let mut wrong = Vec::new();
        for number in self.stop_order() {
            let node = self.cluster.node(number)?.name();
            for exporter in &self.exporters {
                let answer = safe_to_stop::metric(exporter, &node, ASK_TIMEOUT)?;
                if answer != SafeToStop::Yes {
                    let (scenario, host) = (self.scenario.name, exporter.host());
                    wrong.push(format!(
                        "{scenario}, {node}, after the restart: {host} says {answer:?}"
                    ));
                }
            }
        }
        Ok(wrong)
    }

    /// Whether a node answers, and all unaffected voters follow the leader.
    fn follows(&self, answers: &[Answer], number: u8) -> Option<()> {
        let leader = answers.iter().find(|answer| answer.leads())?;
        let own = answers
            .iter()
            .find(|answer| answer.number() == Some(number))?;
        let voters = leader
            .members
            .iter()
            .filter(|member| member.role == Role::Voter);
        let all = voters
            .filter_map(|voter| number_of(&voter.address))
            .filter(|voter| !self.is_affected(*voter));
        let follow = |number: u8| {
            answers
                .iter()
                .any(|one| one.number() == Some(number) && one.leader == leader.asked)
        };
        (own.error.is_empty() && all.into_iter().all(follow)).then_some(())
    }

    /// Waits until every exporter has ended a reading after this Unix time.
    fn wait_for_reading(&self, what: &str, after: u64) -> Result<()> {
        self.wait_for_pages(what, |page| {
            page.value(
                "gjallarhorn_source_last_success_timestamp_seconds",
                &["source=\"dqlite\""],
            )
            .is_some_and(|at| at > after as f64)
        })
    }

    fn wait_for_pages(&self, what: &str, is_ready: impl Fn(&Page) -> bool) -> Result<()> {
        let found = until(what, EXPECTED_TIMEOUT, || {
            self.exporters
                .iter()
                .all(|one| one.page().is_ok_and(|page| is_ready(&page)))
                .then_some(())
        });
        found.with_context(|| {
            self.exporters
                .iter()
                .map(|one| format!("{}\n{}", one.host(), one.log()))
                .collect::<String>()
        })
    }
}

fn number_of(address: &str) -> Option<u8> {
    address.rsplit_once(':')?.0.rsplit_once('.')?.1.parse().ok()
}
