//! What `safe-to-stop` takes from outside the datastore: workers, which it does not need, and objections to a yes.

use super::cluster_status::{ClusterStatus, SafeToStop, StopAdvice};
use super::input::{Input, Member};
use super::node_names::host;
use crate::parse::wire::Role;

/// Adds the answers for workers, and takes back each yes to which there is an objection.
pub(super) fn add(cluster: &mut ClusterStatus, input: &Input) {
    cluster.workers = workers(cluster, input);
    // A member whose name is unknown may have the name that a worker claims.
    let is_named = |member: &Member| input.names.has_name(&member.address);
    if cluster.view.members.iter().all(is_named) {
        cluster.advice.retain(|advice| !cluster.workers.iter().any(|name| name.eq_ignore_ascii_case(&advice.node)));
        cluster.advice.extend(cluster.workers.iter().map(|name| worker_advice(name)));
    }
    for advice in cluster.advice.iter_mut().filter(|advice| advice.safe_to_stop == SafeToStop::Yes) {
        let others = input.objections.iter().filter(|objection| !objection.node.eq_ignore_ascii_case(&advice.node));
        let Some(objection) = others.min_by_key(|objection| !objection.is_certain) else { continue };
        let (node, reason) = (&advice.node, &objection.reason);
        (advice.safe_to_stop, advice.sentence) = match objection.is_certain {
            true => (SafeToStop::No, format!("No, do not stop {node}: {reason}.")),
            false => (SafeToStop::CannotTell, format!("Cannot tell whether {node} can be stopped: {reason}.")),
        };
    }
}

/// The workers that are no members: one may have joined again as a member since it was last heard of.
fn workers(cluster: &ClusterStatus, input: &Input) -> Vec<String> {
    let is_member = |name: &str, address: Option<String>| {
        let is_at = |member: &Member| address.as_deref() == Some(host(&member.address));
        cluster.view.members.iter().any(|member| input.names.matches(name, member) || is_at(member))
    };
    let workers = input.workers.iter().filter(|(name, address)| !is_member(name, address.map(|one| one.to_string())));
    workers.map(|(name, _)| name.clone()).collect()
}

fn worker_advice(name: &str) -> StopAdvice {
    StopAdvice {
        member: Member { id: 0, address: name.to_owned(), role: Role::Spare },
        node: name.to_owned(),
        safe_to_stop: SafeToStop::Yes,
        sentence: format!("Yes, {name} can be stopped: it is a worker and has no datastore."),
    }
}
