//! Which node may be stopped: yes, no, or "cannot tell", each with its reason in one sentence.
//!
//! *Yes* needs a quorum of other voters that are verified to write and reach each other. *No* needs
//! certainty that there is no quorum without the node. Everything between is "cannot tell". A stop
//! is treated like a crash: a leader that is stopped cleanly hands over its role, but nothing
//! relies on that.
//!
//! That each of the other voters answers this node does not mean that they answer each other: only
//! their own exporters see a broken link between two of them. So a stop is called safe only if a
//! quorum of voters all reach one another.

use std::time::Duration;

use gjallarhorn_service::text::ago;

use super::cluster_status::{ClusterStatus, SafeToStop, StopAdvice, VOTERS_WANTED};
use super::input::{Input, Member, Peer};
use super::voter_status::{Uncertainty, VoterStatus};
use crate::labels::Authority;
use crate::parse::wire::Role;

/// The answer for every member, and for every node that runs without being a member.
#[must_use]
pub(super) fn advise_all(cluster: &ClusterStatus, input: &Input) -> Vec<StopAdvice> {
    let non_members = cluster
        .view
        .non_members(input)
        .map(|peer| non_member(&peer.address));
    let nodes = cluster.view.members.iter().cloned().chain(non_members);
    nodes.map(|member| advise(member, cluster, input)).collect()
}

pub(super) fn non_member(address: &str) -> Member {
    Member {
        id: 0,
        address: address.to_owned(),
        role: Role::Spare,
    }
}

fn advise(member: Member, cluster: &ClusterStatus, input: &Input) -> StopAdvice {
    let reason = Reason::find(&member, cluster, input);
    let node = input.names.name_of(&member.address).to_owned();
    let sentence = sentence(reason, &member, cluster, input);
    StopAdvice {
        safe_to_stop: reason.answer(),
        node,
        member,
        sentence,
    }
}

/// Why the answer is what it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reason {
    /// No voter or standby answers, so the members are unknown.
    MembersUnknown,
    /// Only this many voters can be seen from here, fewer than the quorum: it is lost, or this node
    /// is cut off.
    QuorumNotVisible(usize),
    /// The quorum is lost already.
    QuorumLost,
    /// The quorum is lost because this node stays behind, and its restart may bring the quorum
    /// back.
    RestartNeeded,
    /// etcd has raised an alarm, and accepts no writes.
    Alarm,
    /// The node is needed: without it at most this many voters work.
    Needed(usize),
    /// There is no leader, or two nodes claim to be and neither has a quorum.
    NoLeader,
    /// No leader can be seen from here, but a voter that others reach cannot be seen either.
    LeaderNotVisible,
    /// The stop of another member was approved, and it was not seen down since.
    OtherStopApproved,
    /// A voter has failed, and another member may be promoted in its place right now.
    PromotionPossible,
    /// There are more voters than dqlite wants, and the leader may demote one that the stop relies
    /// on.
    DemotionPossible,
    /// The node may become the second voter, and both of two voters are needed.
    SecondVoterPossible,
    /// This many other voters are verified and reach each other, which is enough.
    EnoughVoters(usize),
    /// Enough other voters may be working, but too few are verified.
    NotVerified,
}

impl Reason {
    fn find(member: &Member, cluster: &ClusterStatus, input: &Input) -> Reason {
        if !cluster.view.is_authoritative() {
            return Reason::MembersUnknown;
        }
        let own = cluster
            .voters
            .iter()
            .find(|(voter, _)| voter.address == member.address);
        // This comes before the lost quorum, whose sentence would forbid the restart that helps.
        if own.is_some_and(|(_, status)| status.stays_behind())
            && cluster
                .redundancy
                .is_some_and(|redundancy| redundancy.margin < 0)
        {
            return Reason::RestartNeeded;
        }
        if let Some(reason) = quorum_lost(cluster, input) {
            return reason;
        }
        let others = || {
            cluster
                .voters
                .iter()
                .filter(|(voter, _)| voter.address != member.address)
        };
        let possible = others()
            .filter(|(_, status)| status.may_be_working())
            .count();
        // Even if every uncertain voter works, too few are left.
        if possible < cluster.quorum_size() {
            return Reason::Needed(possible);
        }
        if cluster.view.leader.is_none() {
            // A voter that cannot be seen from here may be the leader.
            return if has_unknown_voter(cluster) {
                Reason::LeaderNotVisible
            } else {
                Reason::NoLeader
            };
        }
        if !input.etcd.alarms.is_empty() {
            return Reason::Alarm;
        }
        // The other node still answers, but may be stopped at any moment.
        if other_approved_stop(member, cluster, input).is_some() {
            return Reason::OtherStopApproved;
        }
        let verified = others().filter(|(_, status)| status.is_verified());
        let verified: Vec<&str> = verified.map(|(voter, _)| voter.address.as_str()).collect();
        let connected = largest_connected_group(&verified, input);
        if connected < cluster.quorum_size() {
            return Reason::NotVerified;
        }
        role_change(member, connected, cluster, input).unwrap_or(Reason::EnoughVoters(connected))
    }

    fn answer(self) -> SafeToStop {
        match self {
            Reason::EnoughVoters(_) => SafeToStop::Yes,
            Reason::QuorumLost
            | Reason::RestartNeeded
            | Reason::Alarm
            | Reason::Needed(_)
            | Reason::NoLeader => SafeToStop::No,
            Reason::MembersUnknown
            | Reason::QuorumNotVisible(_)
            | Reason::LeaderNotVisible
            | Reason::OtherStopApproved
            | Reason::PromotionPossible
            | Reason::DemotionPossible
            | Reason::SecondVoterPossible
            | Reason::NotVerified => SafeToStop::CannotTell,
        }
    }
}

fn has_unknown_voter(cluster: &ClusterStatus) -> bool {
    cluster
        .voters
        .iter()
        .any(|(_, status)| matches!(status, VoterStatus::Unknown(_)))
}

/// Another member whose stop was approved, and the time since.
fn other_approved_stop<'a>(
    member: &Member,
    cluster: &ClusterStatus,
    input: &'a Input,
) -> Option<(&'a str, Duration)> {
    let others = input
        .approved_stops
        .iter()
        .filter(|(address, _)| **address != member.address);
    let mut members = others.filter(|(address, _)| cluster.view.member(address).is_some());
    members
        .next()
        .map(|(address, age)| (address.as_str(), *age))
}

/// A change of roles that the leader of dqlite may make before the node stops, and after which the
/// stop is not safe. `connected` other voters are verified and reach each other.
fn role_change(
    member: &Member,
    connected: usize,
    cluster: &ClusterStatus,
    input: &Input,
) -> Option<Reason> {
    if input.is_etcd() {
        return None;
    }
    let members = cluster.view.members.len();
    let voters = cluster.voters.len();
    let others = || {
        cluster
            .view
            .with_role(Role::Voter)
            .filter(|voter| voter.address != member.address)
    };
    // The leader promotes the new voter before it demotes the old one. For some seconds every voter
    // that answers is needed.
    if members > voters && !others().all(|voter| input.is_up(voter)) {
        return Some(Reason::PromotionPossible);
    }
    // It demotes voters that answer before those that do not, and it does not know whether a voter
    // can write.
    if voters > VOTERS_WANTED && connected < others().count() {
        return Some(Reason::DemotionPossible);
    }
    // As soon as there are three members, it promotes one at a time, even if the third is down.
    let is_member = cluster.view.member(&member.address).is_some();
    if is_member && voters == 1 && members >= VOTERS_WANTED {
        return Some(Reason::SecondVoterPossible);
    }
    None
}

/// Whether the quorum is lost. A minority that is cut off sees the same timeouts as the survivors
/// of a disaster. So only voters that refuse connections, or answer and cannot write, have
/// certainly failed. A confirmed leader has a quorum, whatever can be seen of it from here.
fn quorum_lost(cluster: &ClusterStatus, input: &Input) -> Option<Reason> {
    let count = |counts: fn(&VoterStatus) -> bool| {
        cluster
            .voters
            .iter()
            .filter(|(_, status)| counts(status))
            .count()
    };
    let possible = count(VoterStatus::may_be_working);
    if possible >= cluster.quorum_size() {
        return None;
    }

    let is_certain = match cluster.view.leader {
        Some(_) => {
            cluster
                .voters
                .iter()
                .filter(|(voter, _)| input.is_up(voter))
                .count()
                >= cluster.quorum_size()
        }
        None => {
            cluster.voters.len() - count(VoterStatus::has_certainly_failed) < cluster.quorum_size()
        }
    };
    Some(if is_certain {
        Reason::QuorumLost
    } else {
        Reason::QuorumNotVisible(possible)
    })
}

/// Whether a node may join, leave or be upgraded. That needs more than a stop, since the member
/// list itself changes.
pub(super) fn safe_to_change(cluster: &ClusterStatus, input: &Input) -> Option<bool> {
    let view = &cluster.view;
    let voters = &cluster.voters;
    if !view.is_authoritative() {
        return None;
    }
    if voters.iter().any(|(_, status)| !status.may_be_working()) || !input.etcd.alarms.is_empty() {
        return Some(false);
    }
    if view.leader.is_none() {
        return if has_unknown_voter(cluster) {
            None
        } else {
            Some(false)
        };
    }
    let addresses: Vec<&str> = voters
        .iter()
        .map(|(voter, _)| voter.address.as_str())
        .collect();
    let all_verified = voters.iter().all(|(_, status)| status.is_verified());
    let none_stopping = !input
        .approved_stops
        .keys()
        .any(|address| view.member(address).is_some());
    // No voter is known to have failed, so anything less than proof is "cannot tell".
    if all_verified && none_stopping && largest_connected_group(&addresses, input) == voters.len() {
        return Some(true);
    }
    None
}

/// With more voters than this, only those that every other one reaches are counted. The exact
/// search would take too long, and dqlite aims at three voters.
const EXACT_UP_TO: usize = 9;

/// The size of the largest group of these addresses in which everyone reaches everyone.
#[must_use]
pub(crate) fn largest_connected_group(addresses: &[&str], input: &Input) -> usize {
    let all = addresses.len();
    let linked = |one: &usize, other: &usize| {
        one == other || is_linked(addresses[*one], addresses[*other], input)
    };
    if all > EXACT_UP_TO {
        return (0..all)
            .filter(|one| (0..all).all(|other| linked(one, &other)))
            .count();
    }
    let mut largest = 0;
    for set in 0_u32..(1 << all) {
        let group: Vec<usize> = (0..all).filter(|index| set & (1 << index) != 0).collect();
        if group.len() > largest
            && group
                .iter()
                .all(|one| group.iter().all(|other| linked(one, other)))
        {
            largest = group.len();
        }
    }
    largest
}

/// Pairs of these addresses of which the first does not reach the second.
#[must_use]
pub(crate) fn broken_links<'a>(addresses: &[&'a str], input: &Input) -> Vec<(&'a str, &'a str)> {
    links(addresses)
        .filter(|(one, other)| reaches(one, other, input) == Some(false))
        .collect()
}

/// Each pair of different addresses, in both directions.
fn links<'a>(addresses: &[&'a str]) -> impl Iterator<Item = (&'a str, &'a str)> {
    let pairs = addresses
        .iter()
        .flat_map(|one| addresses.iter().map(move |other| (*one, *other)));
    pairs.filter(|(one, other)| one != other)
}

fn is_linked(one: &str, other: &str, input: &Input) -> bool {
    reaches(one, other, input) == Some(true) && reaches(other, one, input) == Some(true)
}

/// Whether the exporter on one node reaches another node; `None` if it did not report that.
fn reaches(observer: &str, address: &str, input: &Input) -> Option<bool> {
    if input.local.address.as_deref() == Some(observer) {
        return input.peer(address).map(Peer::is_up);
    }
    let report = input
        .reachability
        .iter()
        .find(|one| one.observer == observer)?;
    report.up.get(address).copied()
}

/// What to do if the exporter of another node does not answer.
const CHECK_EXPORTERS: &str = "; check that gjallarhorn-exporter is running on every node";
/// A temporary uncertainty ends within this time.
const WAIT: &str = "; ask again in half a minute";

/// The answer and its reason, one sentence with a full stop.
fn sentence(reason: Reason, member: &Member, cluster: &ClusterStatus, input: &Input) -> String {
    let why = describe(reason, member, cluster, input);
    // "Do not stop it" would forbid the restart that fixes the cluster.
    if matches!(reason, Reason::RestartNeeded | Reason::Alarm) {
        return format!("No, the cluster accepts no writes as it is: {why}.");
    }
    reason
        .answer()
        .sentence(input.names.name_of(&member.address), &why)
}

fn describe(reason: Reason, member: &Member, cluster: &ClusterStatus, input: &Input) -> String {
    let needed = cluster.quorum_size();
    let all = cluster.voters.len();
    match reason {
        Reason::MembersUnknown => members_unknown(cluster, input),
        Reason::QuorumNotVisible(seen) => format!(
            "voters seen from here: {seen} of {all}, needed: {needed}, so the quorum is lost or this node is cut off{}; do \
             not stop any node",
            failed_voters(cluster, input)
        ),
        Reason::QuorumLost => {
            format!(
                "the quorum is lost already, voters needed: {needed} of {all}{}",
                failed_voters(cluster, input)
            )
        }
        Reason::RestartNeeded => {
            Uncertainty::StaysBehind.describe(input.names.name_of(&member.address), &input.names)
        }
        Reason::Alarm => input.etcd.describe_alarms(input).unwrap_or_default(),
        Reason::Needed(_) if all == 1 => "it is the only voter".to_owned(),
        Reason::Needed(left) => {
            format!(
                "voters left without it: {left} of {all}, needed: {needed}{}",
                failed_voters(cluster, input)
            )
        }
        Reason::NoLeader => format!(
            "there is no leader, so nothing can be written{}",
            failed_voters(cluster, input)
        ),
        Reason::LeaderNotVisible => {
            format!(
                "no leader can be seen from here{}",
                unverified_voters(member, cluster, input)
            )
        }
        Reason::OtherStopApproved => other_stop_approved(member, cluster, input),
        Reason::PromotionPossible => {
            format!(
                "another node may be taking the place of a voter{}{WAIT}",
                failed_voters(cluster, input)
            )
        }
        Reason::DemotionPossible => {
            let voters = unverified_voters(member, cluster, input);
            format!(
                "the leader may be changing the number of voters from {all} to {VOTERS_WANTED}{voters}"
            )
        }
        Reason::SecondVoterPossible => format!(
            "the leader may make it the second voter, and then both are needed{WAIT}, and see the runbook VoterNotPromoted \
             if this lasts"
        ),
        Reason::EnoughVoters(left) => enough_voters(member, left, cluster, input),
        Reason::NotVerified => {
            let voters = unverified_voters(member, cluster, input);
            format!("not enough is known about the remaining voters{voters}")
        }
    }
}

fn other_stop_approved(member: &Member, cluster: &ClusterStatus, input: &Input) -> String {
    let Some((other, age)) = other_approved_stop(member, cluster, input) else {
        return String::new();
    };
    let other = input.names.name_of(other);
    let ago = ago(age);
    format!(
        "{other} may be stopping, its stop was approved {ago}; ask again when {other} is back, or in five minutes if it was not stopped"
    )
}

fn members_unknown(cluster: &ClusterStatus, input: &Input) -> String {
    match cluster.view.authority {
        Authority::File if !input.is_etcd() => {
            "no voter responds, and cluster.yaml may be out of date; run this on another node"
                .to_owned()
        }
        _ => "no voter responds, so the members are unknown; run this on another node".to_owned(),
    }
}

fn enough_voters(member: &Member, left: usize, cluster: &ClusterStatus, input: &Input) -> String {
    let needed = cluster.quorum_size();
    let all = cluster.voters.len();
    let enough = format!("working voters left without it: {left} of {all}, needed: {needed}");
    match cluster
        .view
        .member(&member.address)
        .map(|member| member.role)
    {
        None => format!("it is not a member; {enough}"),
        Some(Role::Voter) => enough,
        Some(role) => format!(
            "it is a {} and does not vote; {enough}",
            input.local.kind().role_word(role)
        ),
    }
}

/// ` (pi-2 is not responding: timeout; …)`, or nothing.
fn failed_voters(cluster: &ClusterStatus, input: &Input) -> String {
    let failed = cluster
        .voters
        .iter()
        .filter(|(_, status)| !status.may_be_working());
    let faults = failed.filter_map(|(voter, status)| {
        status.describe(input.names.name_of(&voter.address), &input.names)
    });
    in_brackets(&faults.collect::<Vec<_>>())
}

/// What is uncertain about the voters that would remain, and what to do about it.
fn unverified_voters(member: &Member, cluster: &ClusterStatus, input: &Input) -> String {
    let names = &input.names;
    let others: Vec<_> = cluster
        .voters
        .iter()
        .filter(|(voter, _)| voter.address != member.address)
        .collect();
    let reasons = others
        .iter()
        .filter_map(|(voter, status)| status.describe(names.name_of(&voter.address), names));
    let mut reasons: Vec<String> = reasons.collect();
    let effective = others.iter().filter(|(_, status)| status.is_effective());
    let addresses: Vec<&str> = effective.map(|(voter, _)| voter.address.as_str()).collect();
    let broken = broken_links(&addresses, input);
    reasons.extend(broken.iter().map(|(one, other)| {
        format!(
            "{} does not respond to {}",
            names.name_of(other),
            names.name_of(one)
        )
    }));
    let any = |is: fn(&Uncertainty) -> bool| {
        others
            .iter()
            .any(|(_, status)| matches!(status, VoterStatus::Unverified(reason) if is(reason)))
    };
    // With dqlite the disk of such a voter is unknown too, which is in the reasons already.
    let has_no_report = |one: &&&str| input.is_etcd() && reaches(one, one, input).is_none();
    let silent: Vec<&str> = addresses
        .iter()
        .filter(has_no_report)
        .map(|one| names.name_of(one))
        .collect();
    reasons.extend(
        silent
            .iter()
            .map(|node| format!("cannot see from here whom {node} reaches")),
    );
    if reasons.is_empty() {
        let unknown = links(&addresses).filter(|(one, other)| reaches(one, other, input).is_none());
        let describe = |(one, other)| {
            format!(
                "{} has not reported whether it reaches {}",
                names.name_of(one),
                names.name_of(other)
            )
        };
        reasons.extend(unknown.map(describe));
    }
    let hint = match any(Uncertainty::needs_other_exporters) || !silent.is_empty() {
        true => CHECK_EXPORTERS,
        // The reason itself says what to do.
        false if any(Uncertainty::needs_restart) => "",
        false => WAIT,
    };
    format!("{}{hint}", in_brackets(&reasons))
}

fn in_brackets(parts: &[String]) -> String {
    if parts.is_empty() {
        String::new()
    } else {
        format!(" ({})", parts.join("; "))
    }
}
