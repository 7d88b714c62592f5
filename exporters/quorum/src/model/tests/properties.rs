//! Properties that hold for every cluster, whatever is broken.

use proptest::prelude::*;
use proptest::sample::Index;

use super::*;

const FAILURES: [PeerFailure; 3] = [
    PeerFailure::Timeout,
    PeerFailure::Refused,
    PeerFailure::TlsUntrusted,
];

/// One thing that is broken.
#[derive(Clone, Debug)]
enum Breakage {
    Down(Index, usize),
    /// It does not answer this node, but the others.
    NotReachableHere(Index),
    /// The first does not reach the second.
    BrokenLink(Index, Index),
    DiskFull(Index),
    Lagging(Index, u64),
    LogStalled(Index),
    DiskUnknown(Index),
    NotFollowing(Index),
    NotSeenInSync(Index),
    StaysBehind(Index),
    StopApproved(Index),
    NoLeader,
}

fn breakage() -> impl Strategy<Value = Breakage> {
    let node = any::<Index>;
    prop_oneof![
        (node(), 0..3_usize).prop_map(|(one, why)| Breakage::Down(one, why)),
        node().prop_map(Breakage::NotReachableHere),
        (node(), node()).prop_map(|(one, other)| Breakage::BrokenLink(one, other)),
        node().prop_map(Breakage::DiskFull),
        (node(), 0..4000_u64).prop_map(|(one, by)| Breakage::Lagging(one, by)),
        node().prop_map(Breakage::LogStalled),
        node().prop_map(Breakage::DiskUnknown),
        node().prop_map(Breakage::NotFollowing),
        node().prop_map(Breakage::NotSeenInSync),
        node().prop_map(Breakage::StaysBehind),
        node().prop_map(Breakage::StopApproved),
        Just(Breakage::NoLeader),
    ]
}

/// Up to nine members. The first ones are voters, and one of them is the leader.
fn cluster() -> impl Strategy<Value = TestCluster> {
    let roles = (1..=5_usize, 0..=2_usize, 0..=2_usize);
    (
        roles,
        any::<Index>(),
        prop::collection::vec(breakage(), 0..5),
    )
        .prop_map(|((voters, standbys, spares), leader, breakages)| {
            let letters = "abcdefghi";
            let (voters_end, standbys_end) = (voters, voters + standbys);
            let all = standbys_end + spares;
            let members = members(
                &letters[..voters_end],
                &letters[voters_end..standbys_end],
                &letters[standbys_end..all],
            );
            let leader = letters.as_bytes()[leader.index(voters)] as char;
            breakages
                .iter()
                .fold(TestCluster::new(members, leader), |cluster, breakage| {
                    cluster.broken(breakage, &letters[..all])
                })
        })
}

impl std::fmt::Debug for TestCluster {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.fmt(out)
    }
}

impl TestCluster {
    fn broken(mut self, breakage: &Breakage, letters: &str) -> TestCluster {
        let letter = |index: &Index| letters.as_bytes()[index.index(letters.len())] as char;
        match breakage {
            Breakage::Down(one, why) => return self.down(&letter(one).to_string(), FAILURES[*why]),
            Breakage::NotReachableHere(one) => {
                self.peer(letter(one)).answer = Err(PeerFailure::Timeout)
            }
            Breakage::BrokenLink(one, other) => {
                let (one, other) = (address(letter(one)), address(letter(other)));
                for report in self
                    .0
                    .reachability
                    .iter_mut()
                    .filter(|report| report.observer == one)
                {
                    report.up.insert(other.clone(), false);
                }
            }
            Breakage::DiskFull(one) => return self.full_disk(letter(one)),
            // A leader has every committed entry, or it would not have been elected.
            Breakage::Lagging(one, _) if self.peer(letter(one)).claims_to_lead() => {}
            Breakage::Lagging(one, by) => {
                self.0
                    .disks
                    .entry(address(letter(one)))
                    .and_modify(|disk| disk.last_index = INDEX - by);
            }
            Breakage::LogStalled(one) => {
                self.0
                    .disks
                    .entry(address(letter(one)))
                    .and_modify(|disk| disk.log_stalled = true);
            }
            Breakage::DiskUnknown(one) => self
                .0
                .disks
                .retain(|known, _| *known != address(letter(one))),
            Breakage::NotFollowing(one) => {
                if let Ok(answer) = &mut self.peer(letter(one)).answer {
                    answer.leader = None;
                }
            }
            Breakage::NotSeenInSync(one) => {
                self.0
                    .disks
                    .entry(address(letter(one)))
                    .and_modify(|disk| disk.in_sync_with = None);
            }
            Breakage::StaysBehind(one) if self.peer(letter(one)).claims_to_lead() => {}
            Breakage::StaysBehind(one) => {
                self.0
                    .disks
                    .entry(address(letter(one)))
                    .and_modify(|disk| disk.stays_behind = true);
            }
            Breakage::StopApproved(one) => return self.stop_approved(letter(one)),
            Breakage::NoLeader => return self.led_by(None),
        }
        self
    }

    /// The same cluster, each time with one piece of information missing.
    fn with_less_information(&self) -> Vec<TestCluster> {
        let mut less = Vec::new();
        let mut without = |change: &dyn Fn(&mut Input)| {
            let mut input = self.0.clone();
            change(&mut input);
            less.push(TestCluster(input));
        };
        for index in 0..self.0.peers.len() {
            without(&|input| drop(input.peers.remove(index)));
            without(&|input| input.peers[index].answer = Err(PeerFailure::Timeout));
        }
        for known in self.0.disks.keys() {
            without(&|input| input.disks.retain(|one, _| one != known));
        }
        for (index, report) in self.0.reachability.iter().enumerate() {
            without(&|input| drop(input.reachability.remove(index)));
            for other in report.up.keys() {
                without(&|input| input.reachability[index].up.retain(|one, _| one != other));
            }
        }
        without(&|input| input.cluster_yaml = None);
        without(&|input| input.local.locks = None);
        less
    }
}

/// The nodes that may be stopped.
fn safe_nodes(status: &ClusterStatus) -> Vec<String> {
    let safe = status
        .advice
        .iter()
        .filter(|advice| advice.safe_to_stop == SafeToStop::Yes);
    safe.map(|advice| advice.member.address.clone()).collect()
}

proptest! {
    #[test]
    fn failures_are_tolerable_only_with_a_margin_and_a_leader(cluster in cluster()) {
        let status = cluster.status();
        if let Some(redundancy) = status.redundancy {
            prop_assert!(redundancy.failures_tolerable == 0 || redundancy.margin >= 1);
            prop_assert!(redundancy.failures_tolerable == 0 || status.view.leader.is_some());
            prop_assert!(redundancy.voters_effective <= redundancy.voters_online && redundancy.voters_online <= status.voters.len());
            prop_assert!(redundancy.failures_tolerable_sequential >= redundancy.failures_tolerable);
        }
        prop_assert_eq!(status.ha() == Some(true), status.ha_reason == HaReason::Ok);
    }

    #[test]
    fn a_node_is_safe_to_stop_only_if_a_quorum_remains(cluster in cluster()) {
        let status = cluster.status();
        for node in safe_nodes(&status) {
            let left = status.voters.iter().filter(|(voter, status)| voter.address != node && status.is_effective());
            prop_assert!(left.count() >= status.quorum_size());
            prop_assert!(status.view.leader.is_some());
        }
    }

    #[test]
    fn the_quorum_is_not_lost_after_a_stop_that_was_called_safe(cluster in cluster()) {
        for node in safe_nodes(&cluster.status()) {
            let letter = node.chars().next().unwrap();
            let stopped = TestCluster(cluster.0.clone()).down(&letter.to_string(), PeerFailure::Refused);
            let after = stopped.status();
            prop_assert!(after.redundancy.is_some_and(|redundancy| redundancy.margin >= 0), "{:?}", after);
        }
    }

    #[test]
    fn a_stop_stays_safe_while_the_leader_demotes_working_voters(cluster in cluster()) {
        let status = cluster.status();
        let online = status.redundancy.map_or(0, |redundancy| redundancy.voters_online);
        for node in safe_nodes(&status) {
            let left = status.voters.iter().filter(|(voter, status)| voter.address != node && status.is_effective()).count();
            for demoted in 0..=online.saturating_sub(3) {
                prop_assert!(left - demoted > (status.voters.len() - demoted) / 2, "{} after {} demotions", node, demoted);
            }
        }
    }

    #[test]
    fn missing_information_never_makes_a_stop_look_safer(cluster in cluster()) {
        let before = safe_nodes(&cluster.status());
        for less in cluster.with_less_information() {
            let after = safe_nodes(&less.status());
            prop_assert!(after.iter().all(|node| before.contains(node)), "{:?}\n{:?}", after, less);
        }
    }

    #[test]
    fn a_change_is_safe_only_if_every_voter_is_verified(cluster in cluster()) {
        let status = cluster.status();
        if status.safe_to_change == Some(true) {
            prop_assert!(status.voters.iter().all(|(_, status)| status.is_verified()));
            prop_assert!(status.voters.len() < 3 || status.ha() == Some(true));
        }
    }
}
