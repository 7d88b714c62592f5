//! Whose member list is used, and who leads.
//!
//! A member that others name as the leader may be dead: after a crash the followers name it for
//! some seconds more. So only a member that names *itself* is a confirmed leader. If two do,
//! because one of them is cut off and has not noticed, it is the one that a quorum follows.

use std::collections::BTreeSet;

use super::input::{Input, Member, Peer, PeerAnswer};
use crate::labels::Authority;
use crate::parse::wire::Role;

/// The members and the leader, from the best source that answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClusterView {
    /// Whose member list this is.
    pub authority: Authority,
    /// The members, sorted by address; empty if no list is known.
    pub members: Vec<Member>,
    /// The confirmed leader.
    pub leader: Option<Member>,
    /// Addresses of members that name themselves as the leader.
    pub leaders_claimed: Vec<String>,
    /// Ids that any member names as the leader.
    pub leaders_named: BTreeSet<u64>,
    /// Whether its standbys are learners of etcd, which do not tell their member list.
    pub has_learners: bool,
}

impl ClusterView {
    /// The view that follows from the members' answers and from `cluster.yaml`.
    #[must_use]
    pub(crate) fn from_input(input: &Input) -> ClusterView {
        let leaders_claimed: Vec<String> = input
            .peers
            .iter()
            .filter(|peer| peer.claims_to_lead())
            .map(|peer| peer.address.clone())
            .collect();
        let answers = input
            .peers
            .iter()
            .filter_map(|peer| peer.answer.as_ref().ok());
        let leaders_named = answers
            .filter_map(|answer| answer.leader.as_ref())
            .map(|leader| leader.id)
            .collect();
        let leader = confirmed_leader(input, &leaders_claimed);
        let (authority, members) = authoritative_members(input, leader);
        let leader = members
            .iter()
            .find(|member| Some(member.address.as_str()) == leader && member.role == Role::Voter);
        let leader = leader.cloned();
        ClusterView {
            authority,
            members,
            leader,
            leaders_claimed,
            leaders_named,
            has_learners: input.is_etcd(),
        }
    }

    /// The member at an address.
    #[must_use]
    pub(crate) fn member(&self, address: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.address == address)
    }

    /// The members with a role.
    pub(crate) fn with_role(&self, role: Role) -> impl Iterator<Item = &Member> {
        self.members
            .iter()
            .filter(move |member| member.role == role)
    }

    /// Whether the member list is from a voter or standby. Only then does it also prove who is
    /// *not* a member.
    #[must_use]
    pub(crate) fn is_authoritative(&self) -> bool {
        matches!(
            self.authority,
            Authority::Leader | Authority::Voter | Authority::Standby
        )
    }

    /// Whether a list has the same members with the same roles, in any order.
    #[must_use]
    pub(crate) fn has_same_members(&self, members: &[Member]) -> bool {
        sorted(members) == self.members
    }

    /// Compares the member list of a peer with this one; `None` if the peer does not answer or this
    /// list is not authoritative.
    #[must_use]
    pub(crate) fn compare_members(&self, peer: &Peer) -> Option<Comparison> {
        let answer = peer.answer.as_ref().ok()?;
        if !self.is_authoritative() {
            return None;
        }
        let role = self.member(&peer.address).map(|member| member.role);
        if self.has_learners && role == Some(Role::Standby) {
            return None;
        }
        let same = self.has_same_members(&answer.members);
        Some(match role {
            Some(Role::Voter | Role::Standby) if same => Comparison::Same,
            Some(Role::Voter | Role::Standby) => Comparison::Differs,
            Some(Role::Spare) if same => Comparison::Same,
            Some(Role::Spare) => Comparison::Stale,
            None => Comparison::NotMember,
        })
    }

    /// The peers that run, but are not in the member list.
    pub(crate) fn non_members<'a>(&self, input: &'a Input) -> impl Iterator<Item = &'a Peer> {
        input
            .peers
            .iter()
            .filter(|peer| self.compare_members(peer) == Some(Comparison::NotMember))
    }
}

/// How a peer's member list compares with the authoritative one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparison {
    /// Both are the same.
    Same,
    /// They differ, although the peer receives every change.
    Differs,
    /// The peer is a spare, which does not receive changes.
    Stale,
    /// The peer is not a member: it was removed, or never joined.
    NotMember,
}

/// The smallest majority of this many voters.
#[must_use]
pub(crate) const fn quorum_size(voters: usize) -> usize {
    voters / 2 + 1
}

/// The address of the confirmed leader: the only one that names itself, or the one of several that
/// a quorum of its voters names.
fn confirmed_leader<'a>(input: &Input, claimed: &'a [String]) -> Option<&'a str> {
    if let [only] = claimed {
        return Some(only);
    }
    let has_quorum = |leader: &&String| {
        let Some(answer) = input.answer(leader) else {
            return false;
        };
        let voters = || {
            answer
                .members
                .iter()
                .filter(|member| member.role == Role::Voter)
        };
        let follows = |member: &&Member| {
            let named = input
                .answer(&member.address)
                .and_then(|answer| answer.leader.as_ref());
            named.is_some_and(|named| named.address == **leader)
        };
        voters().filter(follows).count() >= quorum_size(voters().count())
    };
    claimed.iter().find(has_quorum).map(String::as_str)
}

/// The member list of the confirmed leader; else the one that most voters have; else that of the
/// standbys; else `cluster.yaml`.
fn authoritative_members(input: &Input, leader: Option<&str>) -> (Authority, Vec<Member>) {
    let answers = || {
        input
            .peers
            .iter()
            .filter_map(|peer| Some((peer.address.as_str(), peer.answer.as_ref().ok()?)))
    };
    if let Some(answer) = leader.and_then(|leader| input.answer(leader))
        && !answer.members.is_empty()
    {
        return (Authority::Leader, sorted(&answer.members));
    }
    for (role, authority) in [
        (Role::Voter, Authority::Voter),
        (Role::Standby, Authority::Standby),
    ] {
        let with_role =
            answers().filter(|(address, answer)| own_role(address, &answer.members) == Some(role));
        if let Some(members) = most_common_list(with_role.map(|(_, answer)| answer)) {
            return (authority, members);
        }
    }
    match &input.cluster_yaml {
        Some(members) if !members.is_empty() => (Authority::File, sorted(members)),
        _ => (Authority::None, Vec::new()),
    }
}

/// The role of the node at an address in its *own* member list.
fn own_role(address: &str, members: &[Member]) -> Option<Role> {
    members
        .iter()
        .find(|member| member.address == address)
        .map(|member| member.role)
}

/// The list that most of them have. Of several, the first, so that the same input gives the same
/// view.
fn most_common_list<'a>(answers: impl Iterator<Item = &'a PeerAnswer>) -> Option<Vec<Member>> {
    let mut counts: Vec<(Vec<Member>, usize)> = Vec::new();
    for answer in answers {
        let members = sorted(&answer.members);
        match counts.iter_mut().find(|(known, _)| *known == members) {
            Some((_, count)) => *count += 1,
            None => counts.push((members, 1)),
        }
    }
    let most = counts.iter().map(|(_, count)| *count).max()?;
    counts
        .into_iter()
        .find(|(_, count)| *count == most)
        .map(|(members, _)| members)
}

fn sorted(members: &[Member]) -> Vec<Member> {
    let mut members = members.to_vec();
    members.sort_by(|one, other| one.address.cmp(&other.address));
    members.dedup_by(|one, other| one.address == other.address);
    members
}
