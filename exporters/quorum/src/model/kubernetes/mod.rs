//! Kubernetes beside the datastore: its API servers and Nodes, compared with the members.
//!
//! - `objections`: why no node should be stopped now.
//! - [`versions`]: which versions do not go together, and the order of an upgrade.

mod objections;
pub(crate) mod versions;

use std::net::IpAddr;

use super::node_names::host;
use super::{ClusterStatus, Input, Member, NodeKind};
use crate::labels::{Duty, Mismatch};
use crate::parse::kubernetes::Node;

pub(crate) use super::input::kubernetes::{ApiState, Kubernetes};
pub(crate) use super::machine::Machine;

/// Adds the machines, and takes back each yes while Kubernetes is not known to run on all others.
pub(super) fn add(cluster: &mut ClusterStatus, input: &Input) {
    let Some(kubernetes) = &input.kubernetes else {
        return;
    };
    cluster.machines = machines(cluster, input, kubernetes);
    objections::apply(cluster, input, kubernetes);
}

fn machines(cluster: &ClusterStatus, input: &Input, kubernetes: &Kubernetes) -> Vec<Machine> {
    let control_plane = |address: &str, name: &str, member: Option<&Member>| Machine {
        name: name.to_owned(),
        duty: Duty::ControlPlane,
        member: member.cloned(),
        node: None,
        api: kubernetes.servers.get(address).cloned(),
        snap: kubernetes.snaps.get(address).copied(),
        agreement: None,
    };
    let has_members = input.local.kind() == NodeKind::Dqlite;
    let of_member = |member: &Member| {
        control_plane(
            &member.address,
            input.names.name_of(&member.address),
            Some(member),
        )
    };
    let mut machines: Vec<Machine> = match has_members {
        true => cluster.view.members.iter().map(of_member).collect(),
        false => vec![control_plane("", &kubernetes.host, None)],
    };
    // Without a member list, every Node would seem to be no member.
    let nodes = match &kubernetes.nodes {
        Ok(nodes) if !machines.is_empty() => nodes,
        _ => return machines,
    };
    let others = assign(&mut machines, nodes, input);
    // A member whose name is unknown may be any of the other Nodes, under another of its addresses.
    let is_unknown = |machine: &Machine| {
        machine.node.is_none()
            && machine
                .member
                .as_ref()
                .is_some_and(|member| !input.names.has_name(&member.address))
    };
    let can_compare =
        !has_members || cluster.view.is_authoritative() && !machines.iter().any(is_unknown);
    machines.extend(others.into_iter().map(|node| {
        let duty = match () {
            () if node.is_left_over(nodes) => Duty::LeftOver,
            () if is_worker(node, cluster, input) => Duty::Worker,
            () if has_members => Duty::NoMember,
            () => Duty::ControlPlane,
        };
        Machine {
            name: node.name.clone(),
            duty,
            member: None,
            node: Some(node.clone()),
            api: None,
            snap: None,
            agreement: None,
        }
    }));
    for machine in &mut machines {
        machine.agreement = match (machine.duty, &machine.node) {
            (Duty::LeftOver, _) => Some(Err(Mismatch::LeftOver)),
            (Duty::NoMember, _) if can_compare => Some(Err(Mismatch::NoMember)),
            (_, None) if can_compare && has_members => Some(Err(Mismatch::NoNode)),
            // Its other half may be among the members or Nodes that are not known.
            (Duty::NoMember, _) | (_, None) => None,
            (_, Some(_)) => Some(Ok(())),
        };
    }
    machines
}

/// Anybody can name a worker to an exporter. So that does not overrule the label of the control
/// plane, unless it came from the Node's own address.
fn is_worker(node: &Node, cluster: &ClusterStatus, input: &Input) -> bool {
    if !cluster.workers.contains(&node.name) {
        return false;
    }

    let named_from = input.workers.get(&node.name).copied().flatten();
    !node.joined_control_plane()
        || named_from.is_none_or(|address| node.addresses.contains(&address))
}

/// Gives each machine the Node with its name or address, and returns the other Nodes. A host that
/// was renamed has two, of which one is ready.
fn assign<'a>(machines: &mut [Machine], nodes: &'a [Node], input: &Input) -> Vec<&'a Node> {
    let has_name = |machine: &Machine, node: &Node| match &machine.member {
        Some(member) => input.names.matches(&node.name, member),
        None => machine.name.eq_ignore_ascii_case(&node.name),
    };
    let has_address = |machine: &Machine, node: &Node| {
        match machine
            .member
            .as_ref()
            .and_then(|member| host(&member.address).parse::<IpAddr>().ok())
        {
            // The only member has this address until another one joins.
            Some(address) if address.is_loopback() => node.joined_control_plane(),
            address => address.is_some_and(|address| node.addresses.contains(&address)),
        }
    };
    let mut others: Vec<&Node> = nodes
        .iter()
        .filter(|node| !node.is_left_over(nodes))
        .collect();
    for fits in [&has_name as &dyn Fn(&Machine, &Node) -> bool, &has_address] {
        for machine in machines.iter_mut().filter(|machine| machine.node.is_none()) {
            let found = others.iter().position(|node| fits(machine, node));
            machine.node = found.map(|place| others.remove(place).clone());
        }
    }
    others.extend(nodes.iter().filter(|node| node.is_left_over(nodes)));
    others
}
