//! The faults that a test can cause on a healthy cluster.
//!
//! A function returns when the cluster itself has reacted: roles are adjusted, a leader is elected.
//! It does not wait for the exporters.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::dqlite::{Cluster, Member, Node, Role};
use gjallarhorn_rig::wait::{never, until};

/// Two rounds of probes at the default interval.
const TWO_ROUNDS: Duration = Duration::from_secs(6);

/// The numbers of the nodes that a fault affects.
pub type Affected = Vec<u8>;

/// The number of a host without a node.
pub const MISSING_HOST: u8 = 9;

/// Roles are adjusted every three seconds, but the machine may be busy.
const ROLES_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) fn nothing(_: &mut Cluster) -> Result<Affected> {
    Ok(Vec::new())
}

pub(super) fn leader_crashes(cluster: &mut Cluster) -> Result<Affected> {
    let leader = cluster.leader()?;
    cluster.node(leader)?.kill()?;
    Ok(vec![leader])
}

pub(super) fn leader_freezes(cluster: &mut Cluster) -> Result<Affected> {
    let leader = cluster.leader()?;
    cluster.node(leader)?.freeze()?;
    Ok(vec![leader])
}

pub(super) fn leader_is_cut_off(cluster: &mut Cluster) -> Result<Affected> {
    let leader = cluster.leader()?;
    cluster.isolate(leader)?;
    Ok(vec![leader])
}

/// Kills a voter that is not the leader.
///
/// # Errors
/// When there is none.
pub fn voter_crashes(cluster: &mut Cluster) -> Result<Affected> {
    let voter = follower(cluster)?;
    cluster.node(voter)?.kill()?;
    Ok(vec![voter])
}

/// Kills a voter, and waits until a standby is promoted in its place.
pub(super) fn voter_is_replaced(cluster: &mut Cluster) -> Result<Affected> {
    let voter = follower(cluster)?;
    cluster.node(voter)?.kill()?;
    let failed = address(cluster, voter)?;
    cluster.wait_for_roles(|members| {
        voters(members) == 3 && role(members, &failed) != Some(Role::Voter)
    })?;
    Ok(vec![voter])
}

pub(super) fn two_of_three_crash(cluster: &mut Cluster) -> Result<Affected> {
    let leader = cluster.leader()?;
    let follower = follower(cluster)?;
    cluster.node(follower)?.kill()?;
    cluster.node(leader)?.kill()?;
    Ok(vec![leader, follower])
}

/// Partitions the network of five nodes: a voter and a standby are on one side.
pub(super) fn network_is_partitioned(cluster: &mut Cluster) -> Result<Affected> {
    let voter = follower(cluster)?;
    let standby = node_with_role(cluster, Role::StandBy)?;
    cluster.split(&[voter, standby])?;
    let failed = address(cluster, voter)?;
    cluster.wait_for_roles(|members| {
        voters(members) == 3 && role(members, &failed) != Some(Role::Voter)
    })?;
    Ok(vec![voter, standby])
}

/// Drops all packets from a follower to the leader. The third node still reaches both.
pub(super) fn one_direction_is_blocked(cluster: &mut Cluster) -> Result<Affected> {
    let (leader, follower) = (cluster.leader()?, follower(cluster)?);
    cluster.block(follower, leader)?;
    Ok(vec![follower])
}

/// Fills the disk of a voter. Its log stops, but it still answers every request.
///
/// # Errors
/// When there is no such voter, or the others do not commit.
pub fn disk_fills(cluster: &mut Cluster) -> Result<Affected> {
    let voter = follower(cluster)?;
    cluster.node(voter)?.fill_disk()?;
    cluster.write_burst()?;
    Ok(vec![voter])
}

/// Frees the disks again. With libdqlite 1.11.1 that is not enough: the voter continues to write,
/// but stays behind until it is restarted.
///
/// # Errors
/// When a disk was not filled.
pub fn disk_is_freed(cluster: &mut Cluster, affected: &[u8]) -> Result<()> {
    affected
        .iter()
        .try_for_each(|number| cluster.node(*number)?.empty_disk())
}

pub(super) fn disk_is_freed_and_node_restarted(cluster: &mut Cluster) -> Result<Affected> {
    let affected = disk_fills(cluster)?;
    disk_is_freed(cluster, &affected)?;
    for number in &affected {
        let node = cluster.node(*number)?;
        node.stop()?;
        // Within one round of probes, an exporter cannot tell whether the disk was full before or
        // after the restart.
        never("nothing is awaited", TWO_ROUNDS, || None::<()>)?;
        node.start()?;
        node.ready()?;
    }
    Ok(affected)
}

pub(super) fn member_is_removed(cluster: &mut Cluster) -> Result<Affected> {
    let voter = follower(cluster)?;
    cluster.remove(voter)?;
    cluster.wait_for_roles(|members| members.len() == 4 && voters(members) == 3)?;
    Ok(vec![voter])
}

/// Adds a member that does not exist.
pub(super) fn missing_member_is_added(cluster: &mut Cluster) -> Result<Affected> {
    cluster.add_missing_member(MISSING_HOST)?;
    cluster.wait_for_roles(|members| members.len() == 4)?;
    Ok(Vec::new())
}

/// Inverts a byte in the newest closed segment of a stopped voter, and starts it.
pub(super) fn segment_is_corrupted(cluster: &mut Cluster) -> Result<Affected> {
    let voter = follower(cluster)?;
    let node = cluster.node(voter)?;
    node.stop()?;
    node.corrupt_segment()?;
    node.start()?;
    Ok(vec![voter])
}

pub(super) fn certificate_is_replaced(cluster: &mut Cluster) -> Result<Affected> {
    let voter = follower(cluster)?;
    let node = cluster.node(voter)?;
    node.kill()?;
    node.replace_certificate()?;
    node.start()?;
    Ok(vec![voter])
}

/// Stops a voter while the others write more than their open segments can store, and starts it
/// again.
pub(super) fn voter_returns(cluster: &mut Cluster) -> Result<Affected> {
    let voter = follower(cluster)?;
    cluster.node(voter)?.kill()?;
    cluster.write_burst()?;
    let node = cluster.node(voter)?;
    node.start()?;
    node.ready()?;
    Ok(vec![voter])
}

/// A voter that is not the leader.
fn follower(cluster: &Cluster) -> Result<u8> {
    node_with_role(cluster, Role::Voter)
}

/// The last node with a role. The leader is left out.
fn node_with_role(cluster: &Cluster, wanted: Role) -> Result<u8> {
    let found = until("a node of the wanted role", ROLES_TIMEOUT, || {
        let answers = cluster.answers().ok()?;
        let leader = answers.iter().find(|answer| answer.leads())?;
        let has_role = |node: &&Node| {
            node.address() != leader.asked && role(&leader.members, &node.address()) == Some(wanted)
        };
        cluster
            .nodes()
            .iter()
            .rev()
            .find(has_role)
            .map(Node::number)
    });
    found.with_context(|| format!("{wanted:?}"))
}

fn address(cluster: &mut Cluster, number: u8) -> Result<String> {
    cluster.node(number).map(|node| node.address())
}

fn role(members: &[Member], address: &str) -> Option<Role> {
    members
        .iter()
        .find(|member| member.address == address)
        .map(|member| member.role)
}

fn voters(members: &[Member]) -> usize {
    members
        .iter()
        .filter(|member| member.role == Role::Voter)
        .count()
}

/// Waits until the roles are those that MicroK8s gives to a cluster of this size, and every node
/// has all members in its `cluster.yaml`.
///
/// # Errors
/// When that does not happen.
pub fn wait_until_settled(cluster: &Cluster) -> Result<()> {
    let size = cluster.nodes().len();
    ensure!(size > 1, "a cluster of one");
    let wanted = if size < 3 { (1, 0) } else { (3, size - 3) };
    let standbys = |members: &[Member]| {
        members
            .iter()
            .filter(|member| member.role == Role::StandBy)
            .count()
    };
    cluster.wait_for_roles(|members| (voters(members), standbys(members)) == wanted)?;
    let knows_all = |node: &Node| node.known_members().is_ok_and(|members| members == size);
    until("all members in each cluster.yaml", ROLES_TIMEOUT, || {
        cluster.nodes().iter().all(knows_all).then_some(())
    })
}
