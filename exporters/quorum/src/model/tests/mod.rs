//! Test clusters whose nodes are letters; `a` is this node. Every node reaches every other and
//! reports its disk, until a test changes that.

mod etcd;
mod history;
mod kubernetes;
mod properties;
mod sentences;
mod states;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::node_names::NodeNames;
use super::*;
use crate::labels::{Authority, HaReason};
use crate::parse::files::Lock;
use crate::parse::wire::{Leader, Role};
use crate::source::dqlite::PeerFailure;

/// The last index of all logs.
const INDEX: u64 = 5_000;

fn address(letter: char) -> String {
    format!("{letter}:19001")
}

fn member(letter: char, role: Role) -> Member {
    Member {
        id: u64::from(letter),
        address: address(letter),
        role,
    }
}

/// A member list: `members("abc", "d", "e")` has three voters, a standby and a spare.
fn members(voters: &str, standbys: &str, spares: &str) -> Vec<Member> {
    let with_role = |letters: &str, role| {
        letters
            .chars()
            .map(move |letter| member(letter, role))
            .collect::<Vec<_>>()
    };
    [
        with_role(voters, Role::Voter),
        with_role(standbys, Role::Standby),
        with_role(spares, Role::Spare),
    ]
    .concat()
}

/// The disk of a healthy member that is in sync with this leader.
fn disk(leader: char) -> Disk {
    Disk {
        last_index: INDEX,
        open_segments: 3,
        free_bytes: Some(1 << 34),
        log_stalled: false,
        was_full: false,
        in_sync_with: Some(u64::from(leader)),
        stays_behind: false,
    }
}

/// A cluster. Its methods break something.
struct TestCluster(Input);

impl TestCluster {
    /// A healthy cluster with this leader.
    fn new(members: Vec<Member>, leader: char) -> TestCluster {
        let named = Leader {
            id: u64::from(leader),
            address: address(leader),
        };
        let answer = |member: &Member| PeerAnswer {
            leader: (member.role == Role::Voter).then(|| named.clone()),
            members: if member.role == Role::Spare {
                Vec::new()
            } else {
                members.clone()
            },
            failure_domain: Some(1),
        };
        let addresses: Vec<String> = members
            .iter()
            .map(|member| member.address.clone())
            .collect();
        let up: BTreeMap<String, bool> = addresses
            .iter()
            .map(|address| (address.clone(), true))
            .collect();
        let local = LocalNode {
            address: Some(address('a')),
            locks: Some(BTreeSet::from([Lock::HaCluster])),
            ..LocalNode::default()
        };
        TestCluster(Input {
            local,
            peers: members
                .iter()
                .map(|m| Peer {
                    address: m.address.clone(),
                    answer: Ok(answer(m)),
                })
                .collect(),
            cluster_yaml: Some(members.clone()),
            disks: addresses
                .iter()
                .map(|address| (address.clone(), disk(leader)))
                .collect(),
            reachability: addresses
                .iter()
                .skip(1)
                .map(|one| Reachability {
                    observer: one.clone(),
                    up: up.clone(),
                })
                .collect(),
            approved_stops: BTreeMap::new(),
            names: NodeNames::default(),
            lag_limit: 1024,
            ..Input::default()
        })
    }

    fn three() -> TestCluster {
        TestCluster::new(members("abc", "", ""), 'b')
    }

    fn peer(&mut self, letter: char) -> &mut Peer {
        self.0
            .peers
            .iter_mut()
            .find(|peer| peer.address == address(letter))
            .unwrap()
    }

    fn answer(&mut self, letter: char) -> &mut PeerAnswer {
        self.peer(letter).answer.as_mut().unwrap()
    }

    /// These hosts are down, with their dqlite and their exporter.
    fn down(mut self, letters: &str, reason: PeerFailure) -> TestCluster {
        for letter in letters.chars() {
            let address = address(letter);
            self.peer(letter).answer = Err(reason);
            self.0.disks.remove(&address);
            self.0.reachability.retain(|one| one.observer != address);
            for one in &mut self.0.reachability {
                one.up.insert(address.clone(), false);
            }
        }
        self
    }

    /// Every voter that answers names this leader, or none.
    fn led_by(mut self, leader: Option<char>) -> TestCluster {
        self.0
            .disks
            .values_mut()
            .for_each(|disk| disk.in_sync_with = leader.map(u64::from));
        let voters = |answer: &&mut PeerAnswer| !answer.members.is_empty();
        for answer in self
            .0
            .peers
            .iter_mut()
            .filter_map(|peer| peer.answer.as_mut().ok())
            .filter(voters)
        {
            answer.leader = leader.map(|letter| Leader {
                id: u64::from(letter),
                address: address(letter),
            });
        }
        self
    }

    /// No other exporter reports anything.
    fn without_reports(mut self) -> TestCluster {
        self.0.reachability.clear();
        self.0.disks.retain(|known, _| *known == address('a'));
        self
    }

    fn full_disk(mut self, letter: char) -> TestCluster {
        self.0.disks.insert(
            address(letter),
            Disk {
                open_segments: 0,
                free_bytes: Some(0),
                ..disk('b')
            },
        );
        self
    }

    fn disk(&mut self, letter: char) -> &mut Disk {
        self.0.disks.get_mut(&address(letter)).unwrap()
    }

    /// The stop of this node was approved a moment ago.
    fn stop_approved(mut self, letter: char) -> TestCluster {
        self.0
            .approved_stops
            .insert(address(letter), Duration::from_secs(3));
        self
    }

    fn status(&self) -> ClusterStatus {
        assess(&self.0)
    }
}

/// The answer for each node: `a+ b- c?` means yes, no and "cannot tell".
fn advice(status: &ClusterStatus) -> String {
    let one = |advice: &StopAdvice| {
        let letter = &advice.member.address[..1];
        let sign = match advice.safe_to_stop {
            SafeToStop::Yes => '+',
            SafeToStop::No => '-',
            SafeToStop::CannotTell => '?',
        };
        format!("{letter}{sign}")
    };
    status.advice.iter().map(one).collect::<Vec<_>>().join(" ")
}
