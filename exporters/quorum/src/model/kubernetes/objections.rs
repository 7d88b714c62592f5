//! Why no node should be stopped now, although the datastore would survive it: Kubernetes is not
//! back on another one.
//!
//! A Node stays ready for up to 50 seconds after its kubelet has ended. So the condition alone does
//! not show that a node is back.

use super::{ApiState, Kubernetes, Machine};
use crate::labels::{ApiFault, Duty};
use crate::model::node_names::host;
use crate::model::{ClusterStatus, Input, Peer, SafeToStop, StopAdvice};

/// A node that has been down for longer is not the one that was stopped last, in seconds.
const LONG_DOWN: u64 = 24 * 3600;
/// What to do about a service of MicroK8s that fails.
const JOURNAL: &str =
    "if that lasts, read `sudo journalctl -u snap.microk8s.daemon-kubelite` there";

struct Objection<'a> {
    /// It does not concern the stop of this machine.
    machine: Option<&'a Machine>,
    /// No, or cannot tell.
    answer: SafeToStop,
    reason: String,
}

/// Replaces each yes to which there is an objection.
pub(super) fn apply(cluster: &mut ClusterStatus, input: &Input, kubernetes: &Kubernetes) {
    let about = |machine| {
        let (answer, reason) = objection(machine, input, kubernetes)?;
        Some(Objection {
            machine: Some(machine),
            answer,
            reason,
        })
    };
    let mut objections: Vec<Objection<'_>> = cluster.machines.iter().filter_map(about).collect();
    if let Err(why) = &kubernetes.nodes {
        let reason = format!("the state of Kubernetes is unknown ({why})");
        objections.push(Objection {
            machine: None,
            answer: SafeToStop::CannotTell,
            reason,
        });
    }
    objections.sort_by_key(|objection| objection.answer != SafeToStop::No);
    for advice in cluster
        .advice
        .iter_mut()
        .filter(|advice| advice.safe_to_stop == SafeToStop::Yes)
    {
        let concerns = |objection: &&Objection<'_>| {
            objection
                .machine
                .is_none_or(|machine| !is_about(advice, machine))
        };
        let Some(Objection { answer, reason, .. }) = objections.iter().find(concerns) else {
            continue;
        };
        advice.safe_to_stop = *answer;
        advice.sentence = answer.sentence(&advice.node, reason);
    }
    // An objection only takes back a yes. A no of the datastore stays.
    if cluster.safe_to_change == Some(true)
        && let Some(objection) = objections.first()
    {
        cluster.safe_to_change = objection.answer.sample();
    }
}

fn is_about(advice: &StopAdvice, machine: &Machine) -> bool {
    match &machine.member {
        Some(member) => member.address == advice.member.address,
        None => machine.name.eq_ignore_ascii_case(&advice.node),
    }
}

fn objection(
    machine: &Machine,
    input: &Input,
    kubernetes: &Kubernetes,
) -> Option<(SafeToStop, String)> {
    let peer = machine
        .member
        .as_ref()
        .and_then(|member| input.peer(&member.address));
    let is_silent = peer.is_some_and(|peer| !peer.is_up());
    let is_long_down = machine.node.as_ref().is_some_and(|node| {
        !node.is_ready
            && node
                .since
                .is_some_and(|since| kubernetes.now.saturating_sub(since) > LONG_DOWN)
    });
    let never_ran = is_silent && machine.node.is_none() && kubernetes.nodes.is_ok();
    // Waiting for a machine that does not come back would forbid every stop for good.
    if machine.duty == Duty::LeftOver || never_ran || is_long_down && !peer.is_some_and(Peer::is_up)
    {
        return None;
    }
    let name = &machine.name;
    if is_silent && matches!(machine.api, Some(ApiState::Faulty(_))) {
        return Some((
            SafeToStop::No,
            format!("{name} is down{}", until_back(machine)),
        ));
    }
    of_api(machine, kubernetes).or_else(|| of_node(machine, kubernetes))
}

fn of_api(machine: &Machine, kubernetes: &Kubernetes) -> Option<(SafeToStop, String)> {
    let name = &machine.name;
    match &machine.api {
        Some(ApiState::Faulty(fault)) => {
            let answer = if *fault == ApiFault::Timeout {
                SafeToStop::CannotTell
            } else {
                SafeToStop::No
            };
            Some((
                answer,
                format!("Kubernetes {} on {name}; {JOURNAL}", fault.describe()),
            ))
        }
        Some(ApiState::JustStarted) => Some((
            SafeToStop::CannotTell,
            format!("Kubernetes has just started on {name}; ask again in a minute"),
        )),
        Some(ApiState::Unknown(why)) => Some((
            SafeToStop::CannotTell,
            format!("the state of Kubernetes on {name} is unknown ({why})"),
        )),
        None if machine.member.is_some() && kubernetes.nodes.is_ok() => Some((
            SafeToStop::CannotTell,
            format!("Kubernetes on {name} has not been asked yet; ask again in half a minute"),
        )),
        Some(ApiState::Ready) | None => None,
    }
}

fn of_node(machine: &Machine, kubernetes: &Kubernetes) -> Option<(SafeToStop, String)> {
    let name = &machine.name;
    let Some(node) = &machine.node else {
        // A Node is only missed for a member, and only if the Nodes are known.
        if machine.member.is_none() || kubernetes.nodes.is_err() {
            return None;
        }
        let reason =
            format!("no Node of Kubernetes has the name or the address of {name}; {JOURNAL}");
        return Some((SafeToStop::CannotTell, reason));
    };
    if !node.is_ready {
        let hint = if machine.api.is_some() {
            format!("; {JOURNAL}")
        } else {
            until_back(machine)
        };
        return Some((
            SafeToStop::No,
            format!("the Node {} is not ready{hint}", node.name),
        ));
    }
    let reason = match (machine.snap, node.version) {
        (Some(snap), Some(kubelet)) if snap.minor != kubelet.minor => {
            format!("{name} has MicroK8s {snap}, but its Node still reports {kubelet}; {JOURNAL}")
        }
        _ if kubernetes.stopping.contains(&node.name) => format!(
            "{name} may be stopping, its stop was approved; ask again when {name} is back, or in five minutes if it was not stopped"
        ),
        _ => return None,
    };
    Some((SafeToStop::CannotTell, reason))
}

/// What ends the wait for a machine that is down.
fn until_back(machine: &Machine) -> String {
    let node: &str = match (&machine.node, &machine.member) {
        (Some(node), _) => &node.name,
        // Without a Node, MicroK8s finds a member only by its address.
        (None, Some(member)) => host(&member.address),
        (None, None) => &machine.name,
    };
    format!(
        "; wait until it is back or has been down for a day, or if it is gone for good remove {node} as docs/procedures/cluster.md says"
    )
}
