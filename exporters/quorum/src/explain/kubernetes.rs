//! The part of `explain quorum` about Kubernetes: each node with its version, and the order of an
//! upgrade.

use std::fmt::Write as _;

use gjallarhorn_service::text::listed;

use crate::labels::{Duty, Mismatch};
use crate::model::kubernetes::{ApiState, Machine, versions};
use crate::readings::Assessment;

pub(super) fn section(assessment: &Assessment, out: &mut String) {
    let (Some(kubernetes), status) = (&assessment.input.kubernetes, &assessment.status) else {
        return;
    };
    out.push_str("\nKubernetes\n");
    for machine in &status.machines {
        let _ = writeln!(out, "  {}", row(machine));
        if assessment.has_expired(machine) {
            out.push_str(
                "      server.crt has expired: renew it there, as the runbook CertExpiring says\n",
            );
        }
        for note in notes(machine, &status.machines) {
            let _ = writeln!(out, "      {note}");
        }
    }
    if let Err(why) = &kubernetes.nodes {
        let _ = writeln!(out, "  The Nodes are unknown: {why}.");
    }
    let order = versions::upgrade_order(status);
    let names = listed(order.iter().map(|machine| machine.name.as_str()));
    let newest = status
        .machines
        .iter()
        .filter_map(|machine| Some(machine.version()?.minor))
        .max();
    let is_behind = |machine: &&Machine| {
        machine
            .version()
            .is_some_and(|version| Some(version.minor) < newest)
    };
    let _ = match newest {
        Some(newest) if order.iter().any(is_behind) => {
            writeln!(
                out,
                "The upgrade to 1.{newest} is unfinished. Go on in this order: {names}."
            )
        }
        _ if order.len() > 1 => writeln!(
            out,
            "Upgrade in this order, one minor version at a time: {names}."
        ),
        _ => Ok(()),
    };
}

fn row(machine: &Machine) -> String {
    let duty = match machine.duty {
        Duty::ControlPlane => "control plane",
        Duty::Worker => "worker",
        Duty::NoMember => "no member",
        Duty::LeftOver => "left over",
    };
    let api = machine.api.as_ref().map(|api| match api {
        ApiState::Ready => "API server is ready".to_owned(),
        ApiState::JustStarted => "API server has just started".to_owned(),
        ApiState::Faulty(fault) => format!("API server {}", fault.describe()),
        ApiState::Unknown(why) => format!("API server cannot be asked ({why})"),
    });
    let node = machine.node.as_ref().map(|node| {
        let name = if node.name.eq_ignore_ascii_case(&machine.name) {
            String::new()
        } else {
            format!(" {}", node.name)
        };
        format!(
            "Node{name} is {}ready",
            if node.is_ready { "" } else { "NOT " }
        )
    });
    let version = machine
        .version()
        .map(|version| format!("  {version}"))
        .unwrap_or_default();
    let parts: Vec<String> = [duty.to_owned()]
        .into_iter()
        .chain(api)
        .chain(node)
        .collect();
    format!("{}{version}  {}", machine.name, parts.join(", "))
}

fn notes(machine: &Machine, all: &[Machine]) -> Vec<String> {
    let name = machine
        .node
        .as_ref()
        .map_or(&machine.name, |node| &node.name);
    let mismatch = machine.agreement.and_then(Result::err).map(|mismatch| match mismatch {
        Mismatch::NoNode => "has no Node: its kubelet has not registered, or the Node was deleted".to_owned(),
        Mismatch::NoMember => {
            "is labelled as control plane but is no member of dqlite: it has left, never joined, or is a worker now"
                .to_owned()
        }
        Mismatch::LeftOver => {
            "another Node has its address, as after a rename: the runbook NodeListMismatch says how to delete this one"
                .to_owned()
        }
    });
    let label = |label| {
        format!("has a label that contradicts this: `microk8s kubectl label node {name} {label}-`")
    };
    let skew = (versions::is_supported(machine, all) == Some(false)).then(|| {
        "Kubernetes does not support this version beside those of the control plane".to_owned()
    });
    mismatch
        .into_iter()
        .chain(machine.wrong_labels().into_iter().map(label))
        .chain(skew)
        .collect()
}
