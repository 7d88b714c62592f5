//! Probes every member of an etcd cluster: who leads, who is a member, how far its log is, and
//! which alarms are raised.
//!
//! The requests are gRPC, since k3s serves nothing else on its client port. The results have the
//! form of those of dqlite, with a learner as a standby.
//!
//! - [`access`]: where etcd is, and the certificates for it. `connection`: the requests to one
//!   endpoint.
//! - [`members`]: from etcd's member list to addresses and host names.

pub(crate) mod access;
mod connection;
pub(crate) mod members;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind, Timestamp};
use tokio::task::JoinSet;

use super::dqlite::{Counters, PeerFailure, PeerStatus, ProbeError, ProbeResult, Step, Timeouts};
use super::peer_exporters::OwnRuntime;
use crate::model::cluster_view::quorum_size;
use crate::parse::etcd::{Endpoint, Status};
use crate::parse::wire::Leader;
use access::Access;
use connection::{Answer, Link};
use members::EtcdMember;

/// A log that has grown proves a quorum for this long. Kubernetes writes every few seconds.
const GROWTH_PROVES_QUORUM: Duration = Duration::from_secs(30);

/// What a round of probes found.
#[derive(Debug)]
pub(crate) struct Round {
    /// The probe of each member.
    pub results: Vec<ProbeResult>,
    /// What each member that answered says about itself, by address.
    pub statuses: BTreeMap<String, Status>,
    /// The addresses of the members that answered a linearizable read.
    pub have_read: BTreeSet<String>,
    /// The newest member list that was seen.
    pub members: Vec<EtcdMember>,
    /// The member that answers on the loopback interface, or did so last.
    pub local: Option<u64>,
}

type Answers = BTreeMap<Endpoint, Result<Answer, ProbeError>>;

/// The members of a cluster, and the open connections to them.
#[derive(Debug)]
pub(crate) struct EtcdClient {
    timeouts: Timeouts,
    runtime: OwnRuntime,
    links: BTreeMap<Endpoint, Link>,
    members: Vec<EtcdMember>,
    cluster: Option<u64>,
    local: Option<u64>,
    counters: BTreeMap<u64, Counters>,
    /// While too few voters answer: the highest index, and when it last grew.
    without_quorum: Option<(u64, Option<Timestamp>)>,
}

impl EtcdClient {
    /// A client without connections, with the members that were known before.
    ///
    /// # Errors
    /// The async runtime cannot be created.
    pub(crate) fn new(timeouts: Timeouts, members: Vec<EtcdMember>) -> Result<EtcdClient, Failure> {
        let runtime = OwnRuntime::new().map_err(|error| {
            Failure::new(FailureKind::of_io(&error), "start", "the etcd client").because(error)
        })?;
        let (links, counters) = Default::default();
        Ok(EtcdClient {
            timeouts,
            runtime,
            links,
            members,
            cluster: None,
            local: None,
            counters,
            without_quorum: None,
        })
    }

    /// Probes the endpoints of `access` and all members at the same time. Blocks.
    /// Calls `answered` with the address of an endpoint as soon as that endpoint has answered.
    ///
    /// # Errors
    /// The answers say nothing about the cluster: no member was ever seen, the certificates are
    /// refused, or a cluster that works cannot be reached from here.
    pub(crate) fn probe_all(
        &mut self,
        access: &Arc<Access>,
        now: Timestamp,
        answered: &dyn Fn(&str),
    ) -> Result<Round, Failure> {
        let mut answers = self.ask(self.endpoints(access), access, answered);
        self.learn(&answers, access);
        let wanted = self.endpoints(access);
        let new = wanted
            .iter()
            .filter(|one| !answers.contains_key(one))
            .cloned()
            .collect();
        answers.extend(self.ask(new, access, answered));
        self.links.retain(|endpoint, _| wanted.contains(endpoint));
        self.check_access(&answers, access)?;
        self.check_reach(&answers, now)?;
        Ok(self.round(&answers, now))
    }

    fn endpoints(&self, access: &Access) -> BTreeSet<Endpoint> {
        let started = self.members.iter().filter(|member| member.has_started);
        started
            .map(|member| &member.endpoint)
            .chain(&access.settings.endpoints)
            .cloned()
            .collect()
    }

    fn ask(
        &mut self,
        endpoints: BTreeSet<Endpoint>,
        access: &Arc<Access>,
        answered: &dyn Fn(&str),
    ) -> Answers {
        let timeouts = self.timeouts;
        let probes = endpoints.into_iter().map(|endpoint| {
            let (mut link, access) = (
                self.links.remove(&endpoint).unwrap_or_default(),
                Arc::clone(access),
            );
            async move {
                let answer = link.probe(&endpoint, &access, timeouts).await;
                (endpoint, link, answer)
            }
        });
        let finished = self.runtime.block_on(async {
            let (mut probes, mut finished) = (probes.collect::<JoinSet<_>>(), Vec::new());
            while let Some(probe) = probes.join_next().await {
                // A probe can only end without a result through a bug here.
                let Ok((endpoint, link, answer)) = probe else {
                    continue;
                };
                if answer.is_ok() {
                    answered(&endpoint.address());
                }
                finished.push((endpoint, link, answer));
            }
            finished
        });
        let keep = |(endpoint, link, answer): (Endpoint, _, _)| {
            self.links.insert(endpoint.clone(), link);
            (endpoint, answer)
        };
        finished.into_iter().map(keep).collect()
    }

    /// The cluster is the one that the endpoints of `access` belong to. Its member with the longest
    /// log has the newest list.
    fn learn(&mut self, answers: &Answers, access: &Access) {
        let status = |endpoint| Some(&answers.get(endpoint)?.as_ref().ok()?.status);
        let any = || {
            answers
                .values()
                .flatten()
                .next()
                .map(|answer| answer.status.cluster)
        };
        self.cluster = access
            .settings
            .endpoints
            .iter()
            .find_map(status)
            .map(|one| one.cluster)
            .or(self.cluster)
            .or_else(any);
        let local = access
            .settings
            .endpoints
            .iter()
            .filter(|endpoint| endpoint.is_loopback())
            .find_map(status);
        self.local = local.map(|status| status.id).or(self.local);
        let with_list = self
            .of_cluster(answers)
            .filter(|answer| !answer.members.is_empty());
        if let Some(newest) = with_list.max_by_key(|answer| answer.status.index) {
            self.members = members::from_list(&newest.members);
        }
    }

    fn of_cluster<'a>(&self, answers: &'a Answers) -> impl Iterator<Item = &'a Answer> + use<'a> {
        let cluster = self.cluster;
        answers
            .values()
            .flatten()
            .filter(move |answer| Some(answer.status.cluster) == cluster)
    }

    /// Fails if nobody answers and that may be the fault of this exporter's settings. That is no
    /// lost quorum.
    fn check_access(&self, answers: &Answers, access: &Access) -> Result<(), Failure> {
        let failed =
            |kind, endpoint: &Endpoint| Failure::new(kind, "ask", format!("etcd at {endpoint}"));
        if let Some((endpoint, _)) = answers.iter().find(|(_, answer)| answer.is_ok()) {
            let why =
                "it is a learner, which does not report the members; wait until it is promoted";
            return if self.members.is_empty() {
                Err(failed(FailureKind::Unsupported, endpoint).because(why))
            } else {
                Ok(())
            };
        }
        let errors = || {
            answers
                .iter()
                .filter_map(|(endpoint, answer)| Some((endpoint, answer.as_ref().err()?)))
        };
        for (endpoint, error) in errors() {
            match error.kind {
                PeerFailure::TlsUntrusted | PeerFailure::TlsExpired | PeerFailure::TlsName => {
                    return Err(failed(FailureKind::Denied, endpoint)
                        .because(format!("{error}; {}", access.settings.advice)));
                }
                PeerFailure::Protocol => {
                    return Err(failed(FailureKind::Unsupported, endpoint).because(error.clone()));
                }
                _ => {}
            }
        }
        let first = errors().next().filter(|_| self.members.is_empty());
        first.map_or(Ok(()), |(endpoint, error)| {
            Err(failed(FailureKind::Refused, endpoint).because(error.clone()))
        })
    }

    /// Fails if too few voters answer while the log grows: they talk to each other on another port.
    fn check_reach(&mut self, answers: &Answers, now: Timestamp) -> Result<(), Failure> {
        let voters = || self.members.iter().filter(|member| !member.is_learner);
        let (all, up) = (
            voters().count(),
            voters()
                .filter(|member| self.answer_of(member, answers).is_ok())
                .count(),
        );
        let led = self
            .of_cluster(answers)
            .filter(|answer| answer.status.leader.is_some());
        let index = led
            .map(|answer| answer.status.index)
            .max()
            .filter(|_| up < quorum_size(all));
        let grown = |index| {
            self.without_quorum
                .and_then(|(before, at)| if index > before { Some(now) } else { at })
        };
        self.without_quorum = index.map(|index| (index, grown(index)));
        if !matches!(self.without_quorum, Some((_, Some(at))) if now.since(at) < GROWTH_PROVES_QUORUM)
        {
            return Ok(());
        }
        let why = format!(
            "the cluster works, but only {up} of {all} voters answer here; let this host reach their client port"
        );
        Err(Failure::new(FailureKind::Refused, "ask", "the members of etcd").because(why))
    }

    /// The answer of a member at its own endpoint or, failing that, at any other: one whose
    /// advertised address is out of date still serves Kubernetes on the loopback interface.
    fn answer_of<'a>(
        &self,
        member: &EtcdMember,
        answers: &'a Answers,
    ) -> Result<&'a Answer, ProbeError> {
        let own = answers.get(&member.endpoint).filter(|_| member.has_started);
        let mut all = own.into_iter().flatten().chain(answers.values().flatten());
        let found = all.find(|answer| {
            answer.status.id == member.id && Some(answer.status.cluster) == self.cluster
        });
        found.ok_or_else(|| match own {
            Some(Err(error)) => error.clone(),
            Some(Ok(_)) => ProbeError::new(
                PeerFailure::Protocol,
                Step::Connect,
                "another member answers at its address",
            ),
            None => ProbeError::new(
                PeerFailure::Refused,
                Step::Connect,
                "it was added and has never started",
            ),
        })
    }

    fn round(&mut self, answers: &Answers, now: Timestamp) -> Round {
        let mut round = Round {
            results: Vec::new(),
            statuses: BTreeMap::new(),
            have_read: BTreeSet::new(),
            members: self.members.clone(),
            local: self.local,
        };
        let mut before = std::mem::take(&mut self.counters);
        for member in &round.members {
            let (answer, address) = (self.answer_of(member, answers), member.endpoint.address());
            let mut counters = before.remove(&member.id).unwrap_or_default();
            match &answer {
                Ok(answer) => drop(
                    round
                        .statuses
                        .insert(address.clone(), answer.status.clone()),
                ),
                Err(error) => counters.failures[error.kind as usize] += 1,
            }
            round.have_read.extend(
                answer
                    .as_ref()
                    .is_ok_and(|answer| answer.has_read)
                    .then(|| address.clone()),
            );
            self.counters.insert(member.id, counters);
            let outcome = answer.map(|answer| self.peer_status(answer));
            round.results.push(ProbeResult {
                address,
                probed: now,
                outcome,
                counters,
            });
        }
        round
    }

    fn peer_status(&self, answer: &Answer) -> PeerStatus {
        let leader = self
            .members
            .iter()
            .find(|member| Some(member.id) == answer.status.leader);
        PeerStatus {
            leader: leader.map(|member| Leader {
                id: member.id,
                address: member.endpoint.address(),
            }),
            members: members::from_list(&answer.members)
                .iter()
                .map(EtcdMember::to_member)
                .collect(),
            description: None,
            min_rtt: answer.min_rtt,
            max_rtt: answer.max_rtt,
            connect_times: answer.connect_times,
        }
    }
}
