//! The poll that asks Kubernetes: the API server on the host of each member, or without dqlite that
//! of this node.

use std::sync::Arc;

use gjallarhorn_service::role::Poll;
use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use crate::model::NodeKind;
use crate::model::node_names::host;
use crate::readings::{KUBERNETES_INTERVAL, KubernetesReadings, Readings};
use crate::role::{KUBERNETES_POLL, Shared, lock};
use crate::source::kubernetes::{self, Responses, Target};
use crate::source::peer_exporters::url;

/// The timeout of a request, as a multiple of `deadline`. An API server without its datastore says
/// so after four seconds.
const DEADLINES: u32 = 5;
/// The same while `safe-to-stop` waits for the round, and for a host whose member does not answer
/// either.
const SHORT_DEADLINES: u32 = 2;

pub(super) fn poll(shared: &Arc<Shared>) -> Poll {
    let own = Arc::clone(shared);
    let round = move |now| {
        let is_requested = own.on_demand.take_request(KUBERNETES_POLL);
        let outcome = own.ask_kubernetes(now, is_requested);
        own.on_demand.finished(KUBERNETES_POLL, now, true);
        outcome
    };
    let poll = Poll::every(KUBERNETES_INTERVAL, KUBERNETES_POLL, round);
    poll.deadline(4 * DEADLINES * shared.config.deadline.get())
        .nudged_by(&shared.on_demand.nudge(KUBERNETES_POLL))
}

impl Shared {
    /// An API server that is down is a result. The source fails only if its state cannot be told.
    fn ask_kubernetes(&self, now: Timestamp, is_requested: bool) -> Result<(), Failure> {
        // The first round may begin before the files were read.
        self.node_kind(now);
        let readings = lock(&self.readings);
        let targets = readings
            .asks_kubernetes(&self.config)
            .then(|| self.targets(&readings, is_requested));
        let is_microk8s = readings.has_api_arguments();
        drop(readings);
        let Some(targets) = targets else {
            self.update(now, |readings| {
                readings.kubernetes = KubernetesReadings::default()
            });
            let absent = Failure::new(FailureKind::Absent, "find", "the API server of MicroK8s");
            return if is_microk8s { Ok(()) } else { Err(absent) };
        };
        let round = targets.and_then(|targets| kubernetes::ask(&self.microk8s.certs(), targets));
        self.update(now, |readings| readings.kubernetes.add(now, round.as_ref()));
        let Responses { servers, nodes } = round?;
        servers
            .into_iter()
            .try_for_each(|(_, readiness)| readiness.map(drop))?;
        nodes.transpose().map(drop)
    }

    /// All API servers of a cluster have the same port.
    fn targets(&self, readings: &Readings, is_requested: bool) -> Result<Vec<Target>, Failure> {
        let Some(files) = readings.node_files() else {
            return Ok(Vec::new());
        };
        let here = *files.api_address.as_ref().map_err(Failure::again)?;
        let own = readings.own_member();
        let members = match readings.kind() {
            NodeKind::Dqlite => readings.member_addresses(),
            _ => vec![(own.clone(), false)],
        };
        let target = |(member, is_silent): (String, bool)| Target {
            url: if member == own {
                format!("https://{here}")
            } else {
                url("https", host(&member), here.port())
            },
            timeout: if is_requested || is_silent {
                SHORT_DEADLINES
            } else {
                DEADLINES
            } * self.config.deadline.get(),
            member,
        };
        Ok(members.into_iter().map(target).collect())
    }
}
