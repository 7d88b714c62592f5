//! Some alerts wait before their first message, and get none if they end meanwhile: those about the
//! absence of the router or its node, and the one about a cluster whose hosts may all be off.

use crate::policy::{Policy, Severity};
use crate::state::waiting::Wait;
use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;
use crate::traits::AlertKind;

/// What decides until when the alerts of one group wait.
#[derive(Clone, Copy)]
pub(super) struct Waits {
    first_event_at: Timestamp,
    started_at: Timestamp,
    partner_back_at: Timestamp,
    /// If the group reports a silent cluster, its last Watchdog alert.
    cluster_heard_at: Option<Timestamp>,
}

impl Waits {
    /// What an alert waits after, and when that was.
    pub(super) fn of(self, alert: &TrackedAlert) -> Option<(Wait, Timestamp)> {
        if let Some(heard_at) = self.cluster_heard_at {
            return Some((Wait::ClusterSilent, heard_at));
        }
        let is = |kind: AlertKind| kind.fits(&alert.labels);
        let names_router = || {
            let mut values = alert.labels.iter().map(|(_, value)| value);
            values.any(|value| value.contains("gjallarhorn-router"))
        };
        if is(AlertKind::AboutDelivery) || (is(AlertKind::AboutAnyProgram) && names_router()) {
            return Some((Wait::RouterBack, self.started_at.max(self.partner_back_at)));
        }
        // It has not arrived earlier because the router was away. A router in a pod does not know
        // which node is its own.
        let was_missed = (self.first_event_at..self.started_at).contains(&alert.key.starts_at)
            && alert.received_at >= self.started_at;
        // A router that starts for the first time has not been away.
        let is_back = self.first_event_at < self.started_at;
        let may_follow_node =
            is_back && alert.severity < Severity::Critical && is(AlertKind::AboutPods);
        if may_follow_node || (was_missed && is(AlertKind::AboutNode)) {
            return Some((Wait::NodeBack, self.started_at));
        }
        None
    }
}

impl State {
    pub(super) fn waits(&self, policy: &Policy, group: &Group) -> Waits {
        Waits {
            first_event_at: self.first_event_at.unwrap_or_default(),
            started_at: self.started_at,
            partner_back_at: self.partner_back_at(policy).unwrap_or_default(),
            cluster_heard_at: self.last_watchdog_of_silent_cluster(policy, group),
        }
    }

    /// If a group reports a silent sender whose hosts another sender may watch, the arrival of its
    /// last Watchdog alert.
    pub(super) fn last_watchdog_of_silent_cluster(
        &self,
        policy: &Policy,
        group: &Group,
    ) -> Option<Timestamp> {
        let name = group.silent_sender()?;
        // The configuration says when the silence of this sender rings.
        if policy.expects_rules(name) || policy.silent_after.contains_key(name) {
            return None;
        }
        // Only a sender with this project's rules reports hosts.
        let mut senders = self.senders.iter();
        if !senders.any(|(other, state)| policy.expects_rules(other) && !state.silent) {
            return None;
        }
        self.senders.get(name)?.watchdog_arrivals.last().copied()
    }
}
