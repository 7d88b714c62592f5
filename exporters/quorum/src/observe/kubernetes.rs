//! The samples of Kubernetes.

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder};

use super::SERIES_LIMIT;
use crate::families as f;
use crate::labels::CERTIFICATE_EXPIRED;
use crate::model::kubernetes::{ApiState, Machine, versions};
use crate::readings::Assessment;

/// The samples of all machines.
pub(crate) fn kubernetes(assessment: &Assessment, cluster: &str) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    let machines = &assessment.status.machines;
    for machine in machines {
        let labels @ [_, backend, node] = [
            cluster,
            assessment.input.local.kind().backend(),
            machine.name.as_str(),
        ];
        let version = machine.version();
        let text = version
            .map(|version| version.to_string())
            .unwrap_or_default();
        out.push(
            &f::KUBERNETES_INFO,
            [cluster, backend, node, machine.duty.word(), &text],
            1_u64,
        );
        out.push_some(
            &f::KUBERNETES_MINOR_VERSION,
            labels,
            version.map(|version| u64::from(version.minor)),
        );
        out.push_some(
            &f::KUBERNETES_VERSION_SUPPORTED,
            labels,
            versions::is_supported(machine, machines),
        );
        api_server(assessment, machine, labels, &mut out);
        node_object(machine, labels, &mut out);
    }
    out.finish()
}

fn api_server(
    assessment: &Assessment,
    machine: &Machine,
    labels @ [cluster, backend, node]: [&str; 3],
    out: &mut SnapshotBuilder,
) {
    match &machine.api {
        Some(ApiState::Ready | ApiState::JustStarted) => {
            out.push(&f::API_SERVER_READY, labels, true)
        }
        Some(ApiState::Faulty(fault)) => {
            out.push(&f::API_SERVER_READY, labels, false);
            let reason = if assessment.has_expired(machine) {
                CERTIFICATE_EXPIRED
            } else {
                fault.word()
            };
            out.push(
                &f::API_SERVER_FAULT,
                [cluster, backend, node, reason],
                1_u64,
            );
        }
        Some(ApiState::Unknown(_)) | None => {}
    }
}

fn node_object(
    machine: &Machine,
    labels @ [cluster, backend, node]: [&str; 3],
    out: &mut SnapshotBuilder,
) {
    out.push_some(
        &f::KUBERNETES_NODE_READY,
        labels,
        machine.node.as_ref().map(|node| node.is_ready),
    );
    out.push_some(
        &f::KUBERNETES_NODE_MATCHES,
        labels,
        machine.agreement.map(|agreement| agreement.is_ok()),
    );
    if let Some(Err(mismatch)) = machine.agreement {
        out.push(
            &f::KUBERNETES_NODE_MISMATCH,
            [cluster, backend, node, mismatch.word()],
            1_u64,
        );
    }
    let Some(object) = &machine.node else { return };
    let wrong = machine.wrong_labels();
    out.push(&f::KUBERNETES_LABELS_OK, labels, wrong.is_empty());
    for label in wrong {
        out.push(
            &f::KUBERNETES_WRONG_LABEL,
            [
                cluster,
                backend,
                node,
                machine.duty.word(),
                &object.name,
                label,
            ],
            1_u64,
        );
    }
}
