//! Gives a group the targets that the routes name for its alerts.

use std::collections::{BTreeMap, BTreeSet};

use super::own_alerts;
use crate::names::{TargetName, alert_hash};
use crate::policy::{Fallback, Policy};
use crate::state::Group;
use crate::time::Timestamp;
use crate::webhook::Labels;

impl Group {
    /// Adds the targets to which alerts with these labels are routed. A target stays until the
    /// episode ends, so that it gets the edits and the end.
    pub(super) fn add_targets<'a>(
        &mut self,
        alert_labels: impl Iterator<Item = &'a Labels>,
        policy: &Policy,
    ) {
        self.routing.forget_times();
        for labels in alert_labels {
            let routes = if self.is_own() {
                vec![own_alerts::route(labels, policy)]
            } else {
                policy.matching_routes(labels)
            };
            for route in routes {
                self.routing.add_times(&route);
                for target in route
                    .targets
                    .iter()
                    .filter(|target| policy.targets.contains_key(target))
                {
                    self.delivery_states.entry(target.clone()).or_default();
                    self.routing.fallbacks.remove(target);
                }
                if let Some(fallback) = &route.fallback {
                    self.add_fallback(fallback, policy);
                }
            }
        }
    }

    /// Records which alerts no route sends to each of the group's targets now.
    pub(super) fn record_unrouted(&mut self, policy: &Policy, at: Timestamp) {
        // The router's own alerts have a route that no configuration changes.
        if self.is_own() {
            return;
        }

        let mut unrouted: BTreeMap<TargetName, BTreeSet<u64>> = BTreeMap::new();
        let mut routes = Vec::new();
        for alert in &self.alerts {
            if routes.is_empty() || policy.routes.tells_alerts_apart() {
                let labels = alert.labels.to_labels();
                routes = policy.matching_routes(&labels);
                // The preview has a route of its own, which no `drop` reaches.
                if policy.routes.can_drop() && policy.drops(&labels) {
                    routes.clear();
                }
            }
            for target in self.delivery_states.keys() {
                if !routes.iter().any(|route| route.names(target)) {
                    let alerts = unrouted.entry(target.clone()).or_default();
                    alerts.insert(alert_hash(&alert.key.fingerprint));
                }
            }
        }

        if unrouted != self.routing.unrouted {
            let before = std::mem::replace(&mut self.routing.unrouted, unrouted);
            self.release(at, |group, alert| {
                let hash = alert_hash(&alert.key.fingerprint);
                before.iter().any(|(target, alerts)| {
                    alerts.contains(&hash) && group.routing.leads_to(target, alert)
                })
            });
        }
    }

    /// Routes the alerts that fire by a policy that may have changed.
    pub(super) fn route_again(&mut self, policy: &Policy, at: Timestamp) {
        let labels = Vec::from_iter(self.firing().map(|alert| alert.labels.to_labels()));
        self.add_targets(labels.iter(), policy);
        self.record_unrouted(policy, at);
    }

    /// Adds the targets that are sent the alerts if no other accepts them.
    fn add_fallback(&mut self, fallback: &Fallback, policy: &Policy) {
        for target in fallback
            .targets
            .iter()
            .filter(|target| policy.targets.contains_key(target))
        {
            if !self.delivery_states.contains_key(target) {
                self.delivery_states.entry(target.clone()).or_default();
                self.routing
                    .fallbacks
                    .insert(target.clone(), fallback.after);
            }
        }
    }
}
