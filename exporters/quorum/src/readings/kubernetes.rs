//! What the API servers said last, and what only time shows: an API server that has just started, a
//! worker that is being stopped.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::time::Duration;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::{Failure, Timestamp};

use super::{Reading, Readings, current};
use crate::config::Config;
use crate::labels::ApiFault;
use crate::model::NodeKind;
use crate::model::kubernetes::{ApiState, Kubernetes};
use crate::parse::kubernetes::{Node, Version};
use crate::source::kubernetes::{Answer, Responses};

/// How often the API servers are asked.
pub(crate) const KUBERNETES_INTERVAL: Duration = Duration::from_secs(15);
/// After this long, the condition of a Node is from its new kubelet, and a service that fails at
/// its start has failed again.
const STARTING: Duration = Duration::from_secs(60);
/// A worker that has not changed this long after a yes was not stopped.
const APPROVAL_EXPIRES: Duration = Duration::from_secs(300);
/// How long the workers are known while the Nodes cannot be listed.
const WORKERS_REMEMBERED: Duration = Duration::from_secs(3600);

/// The readings of the poll `kubernetes`.
#[derive(Debug, Default)]
pub(crate) struct KubernetesReadings {
    /// The state of each API server in the last round, by the address of its member.
    servers: Option<Reading<BTreeMap<String, ApiState>>>,
    /// Those of them that presented an expired certificate.
    pub(super) expired: BTreeSet<String>,
    /// The last list of Nodes.
    nodes: Option<Reading<Vec<Node>>>,
    /// Why the last round gave no list.
    no_nodes: Option<String>,
    /// Since when each API server that was down has been ready; `None` while it is not.
    restarted: BTreeMap<String, Option<Timestamp>>,
    /// Workers that got a yes: when, and their Node at that time.
    stopping: BTreeMap<String, (Timestamp, Node)>,
}

impl KubernetesReadings {
    /// Stores a round.
    pub(crate) fn add(&mut self, now: Timestamp, round: Result<&Responses, &Failure>) {
        let servers = round.map_or(&[][..], |responses| &responses.servers);
        self.restarted
            .retain(|member, _| servers.iter().any(|(one, _)| one == member));
        self.expired.clear();
        let mut states = BTreeMap::new();
        for (member, readiness) in servers {
            let state = match readiness {
                Ok(Answer::Ready) => self.ready_state(member, now),
                Ok(Answer::Faulty(fault)) => {
                    if *fault == ApiFault::Down {
                        self.restarted.insert(member.clone(), None);
                    }
                    ApiState::Faulty(*fault)
                }
                Ok(Answer::Expired) => {
                    self.expired.insert(member.clone());
                    ApiState::Faulty(ApiFault::NotReady)
                }
                Err(failure) => ApiState::Unknown(chain(failure)),
            };
            states.insert(member.clone(), state);
        }
        self.servers = Some(Reading {
            taken: now,
            value: states,
        });
        self.no_nodes = match round.map(|responses| &responses.nodes) {
            Ok(Some(Ok(nodes))) => {
                self.stopping.retain(|_, (at, node)| {
                    now.since(*at) < APPROVAL_EXPIRES && nodes.contains(node)
                });
                self.nodes = Some(Reading {
                    taken: now,
                    value: nodes.clone(),
                });
                None
            }
            Ok(Some(Err(failure))) => Some(chain(failure)),
            Ok(None) => Some("no API server is ready".to_owned()),
            Err(failure) => Some(format!(
                "{}; `quorum: {{kubernetes: false}}` turns this check off",
                chain(failure)
            )),
        };
    }

    fn ready_state(&mut self, member: &str, now: Timestamp) -> ApiState {
        match self
            .restarted
            .get_mut(member)
            .map(|since| now.since(*since.get_or_insert(now)))
        {
            Some(time) if time < STARTING => ApiState::JustStarted,
            _ => ApiState::Ready,
        }
    }

    /// When the last round began.
    pub(crate) fn taken(&self) -> Option<Timestamp> {
        self.servers.as_ref().map(|reading| reading.taken)
    }

    /// Notes a yes for a worker. It counts as stopping until its Node shows a new version, a new
    /// boot or another condition.
    pub(super) fn approve_stop(&mut self, name: &str, now: Timestamp) {
        let mut nodes = self.nodes.iter().flat_map(|reading| &reading.value);
        if let Some(node) = nodes.find(|node| node.name == name && node.is_ready) {
            self.stopping.insert(name.to_owned(), (now, node.clone()));
        }
    }

    /// The Nodes that did not join the control plane, with their addresses.
    pub(super) fn workers(&self, now: Timestamp) -> impl Iterator<Item = (String, Option<IpAddr>)> {
        let list = self
            .nodes
            .as_ref()
            .filter(|reading| now.since(reading.taken) < WORKERS_REMEMBERED);
        let nodes = list.map_or(&[][..], |reading| &reading.value);
        let workers = nodes
            .iter()
            .filter(|node| !node.joined_control_plane() && !node.is_left_over(nodes));
        workers.map(|node| (node.name.clone(), node.addresses.first().copied()))
    }
}

impl Readings {
    /// Whether Kubernetes is asked: this is a node of the control plane of MicroK8s.
    pub(crate) fn asks_kubernetes(&self, config: &Config) -> bool {
        config.kubernetes && self.has_api_arguments() && self.kind() != NodeKind::Worker
    }

    /// Whether `args/kube-apiserver` may exist. A worker keeps it.
    pub(crate) fn has_api_arguments(&self) -> bool {
        let arguments = self.node_files().map(|files| &files.api_address);
        arguments.is_some_and(|read| !read.as_ref().is_err_and(Failure::is_absent))
    }

    /// The addresses of the members, each with whether it did not answer the last probe. Before the
    /// first one, those of `cluster.yaml`.
    pub(crate) fn member_addresses(&self) -> Vec<(String, bool)> {
        let listed = match self.listed_members() {
            Some(listed) if self.members.is_empty() => listed,
            _ => &[],
        };
        let is_silent = |address: &String| {
            self.probe_of(address)
                .is_some_and(|one| one.outcome.is_err())
        };
        let addresses = self
            .members
            .iter()
            .chain(listed.iter().map(|member| &member.address));
        addresses
            .map(|address| (address.clone(), is_silent(address)))
            .collect()
    }

    /// The address of this node's member of dqlite; empty without one.
    pub(crate) fn own_member(&self) -> String {
        self.own_address()
            .filter(|_| self.kind() == NodeKind::Dqlite)
            .unwrap_or_default()
    }

    /// The version of this node's snap.
    pub(super) fn snap_version(&self) -> Option<&str> {
        Some(&self.node_files()?.snap.as_ref().ok()?.version)
    }

    /// What is known of Kubernetes at `now`; `None` if it is not asked.
    pub(super) fn kubernetes_input(&self, now: Timestamp, config: &Config) -> Option<Kubernetes> {
        if !self.asks_kubernetes(config) {
            return None;
        }
        let files = self.node_files()?;
        let own = &self.kubernetes;
        let servers = current(own.servers.as_ref(), now, KUBERNETES_INTERVAL);
        let nodes = match (servers, &own.no_nodes, &own.nodes) {
            (Some(_), Some(why), _) => Err(why.clone()),
            (Some(_), None, Some(nodes)) => Ok(nodes.value.clone()),
            _ => Err("it has not been asked lately; ask again in half a minute".to_owned()),
        };
        let reported = self.current_reports(now, config);
        let reported = reported
            .filter_map(|(report, _)| Some((report.address.clone()?, report.snap.as_deref()?)));
        let here = self
            .snap_version()
            .map(|version| (self.own_member(), version));
        let snaps = reported
            .chain(here)
            .filter_map(|(address, text)| Some((address, Version::parse(text)?)));
        Some(Kubernetes {
            now: now.unix.as_secs(),
            host: files.host.as_ref().cloned().unwrap_or_default(),
            servers: servers
                .map(|reading| reading.value.clone())
                .unwrap_or_default(),
            nodes,
            snaps: snaps.collect(),
            stopping: own.stopping.keys().cloned().collect(),
        })
    }
}
