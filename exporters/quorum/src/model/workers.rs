//! The workers. The datastore does not need them, so each may be stopped.

use super::cluster_status::{ClusterStatus, SafeToStop, StopAdvice};
use super::input::{Input, Member};
use super::node_names::host;
use super::safe_to_stop::non_member;

/// Adds the workers, and the answer for each.
pub(super) fn add(cluster: &mut ClusterStatus, input: &Input) {
    cluster.workers = workers(cluster, input);
    // A member whose name is unknown may have the name that a worker claims.
    let is_named = |member: &Member| input.names.has_name(&member.address);
    if cluster.view.members.iter().all(is_named) {
        cluster.advice.retain(|advice| {
            !cluster
                .workers
                .iter()
                .any(|name| name.eq_ignore_ascii_case(&advice.node))
        });
        cluster
            .advice
            .extend(cluster.workers.iter().map(|name| worker_advice(name)));
    }
}

/// The workers that are no members: one may have joined again as a member since it was last heard
/// of.
fn workers(cluster: &ClusterStatus, input: &Input) -> Vec<String> {
    let is_member = |name: &str, address: Option<String>| {
        let is_at = |member: &Member| address.as_deref() == Some(host(&member.address));
        cluster
            .view
            .members
            .iter()
            .any(|member| input.names.matches(name, member) || is_at(member))
    };
    let workers = input
        .workers
        .iter()
        .filter(|(name, address)| !is_member(name, address.map(|one| one.to_string())));
    workers.map(|(name, _)| name.clone()).collect()
}

fn worker_advice(name: &str) -> StopAdvice {
    StopAdvice {
        member: non_member(name),
        node: name.to_owned(),
        safe_to_stop: SafeToStop::Yes,
        sentence: SafeToStop::Yes.sentence(name, "it is a worker and has no datastore"),
    }
}
