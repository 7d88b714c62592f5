//! Holds the messages about a host while a person works on it, and says so.

use std::time::Duration;

use gjallarhorn_text::host::is_same;

use super::Context;
use crate::decision::DecisionKind;
use crate::policy::{Policy, Severity};
use crate::state::{Group, State, TrackedAlert, nodes};
use crate::text::day_and_time;
use crate::time::Timestamp;
use crate::traits::AlertKind;

/// The most hosts that are stored, because anyone with the token can invent names. Beyond it, the
/// one that ends first is dropped.
const MAX_HOSTS: usize = 256;
/// How long an alert is held that names no node, such as a DaemonSet that lacks a pod. If a node
/// stays down, its own alert takes over.
const UNNAMED_HOLD: Duration = Duration::from_secs(30 * 60);

impl State {
    /// Begins, changes or ends the maintenance of a host.
    pub(super) fn maintain(&mut self, context: &mut Context<'_>, host: &str, until: Timestamp) {
        let at = context.at;
        self.end_maintenance(context, |name, known| {
            known <= at || (until <= at && is_same(name, host))
        });
        if self.maintenance.len() >= MAX_HOSTS && !self.maintenance.contains_key(host) {
            let ends_first = self
                .maintenance
                .iter()
                .min_by_key(|(_, until)| **until)
                .map(|(name, _)| name.clone());
            self.end_maintenance(context, |name, _| Some(name) == ends_first.as_deref());
        }
        let reason = if until > at {
            self.maintenance.insert(host.to_owned(), until);
            self.announce_maintenance(context, host, Some(until));
            format!(
                "{host} is under maintenance until {}",
                day_and_time(until, at, &context.policy.zone)
            )
        } else {
            format!("the maintenance of {host} has ended")
        };
        context.log.record(DecisionKind::Maintenance, reason);
        let mut changed = Vec::new();
        for (id, group) in self.groups.iter().filter(|(_, group)| group.open) {
            let until = self.maintenance_until(group, context.policy, at);
            if until != group.maintenance_until {
                changed.push((id.clone(), until));
            }
        }
        for (id, until) in &changed {
            self.update_group(context.policy, id, |group| group.maintenance_until = *until);
        }
        for (id, _) in &changed {
            self.review_inhibited_by(context, id);
        }
    }

    /// Forgets the maintenance of some hosts, and ends their notices.
    pub(super) fn end_maintenance(
        &mut self,
        context: &mut Context<'_>,
        is_over: impl Fn(&str, Timestamp) -> bool,
    ) {
        let over = self
            .maintenance
            .iter()
            .filter(|(name, until)| is_over(name, **until));
        for host in over.map(|(name, _)| name.clone()).collect::<Vec<String>>() {
            self.maintenance.remove(&host);
            self.announce_maintenance(context, &host, None);
        }
    }

    /// Until when a person works on all hosts that a group is about. If that no longer holds, until
    /// now.
    pub(super) fn maintenance_until(
        &self,
        group: &Group,
        policy: &Policy,
        at: Timestamp,
    ) -> Option<Timestamp> {
        let of_host = |host: String| {
            let named = self
                .maintenance
                .iter()
                .filter(|(name, until)| **until > at && is_same(name, &host));
            named.map(|(_, until)| *until).max()
        };
        let of_alert = |alert: &TrackedAlert| match nodes::of(alert)
            .into_iter()
            .map(of_host)
            .min()
            .flatten()
            .max(self.maintenance_of_thing(alert, at))
        {
            _ if AlertKind::NeverPlanned.fits(&alert.labels) => None,
            None if follows_any_node(alert, policy) => {
                let last = self.maintenance.values().max()?;
                Some(alert.changed_at.after(UNNAMED_HOLD).min(*last)).filter(|until| *until > at)
            }
            until => until,
        };
        let until = if self.maintenance.is_empty() {
            None
        } else {
            group.firing().map(of_alert).min().flatten()
        };
        until.or(group.maintenance_until.map(|until| until.min(at)))
    }

    /// Until when a person works on the backup, website or other thing that an alert is about. The
    /// whole name counts, so that the host `wiki` is not the website `wiki.example.org`.
    fn maintenance_of_thing(&self, alert: &TrackedAlert, at: Timestamp) -> Option<Timestamp> {
        let names = nodes::other_names(&alert.labels);
        let is_named = |name: &str| names.iter().any(|one| one.eq_ignore_ascii_case(name));
        let named = self.maintenance.iter().filter(|(name, _)| is_named(name));
        named.map(|(_, until)| *until).max().filter(|end| *end > at)
    }
}

/// Whether an alert is not critical, and any node that is down explains it.
fn follows_any_node(alert: &TrackedAlert, policy: &Policy) -> bool {
    let labels = alert.labels.to_labels();
    let mut rules = policy
        .inhibit_rules
        .iter()
        .filter(|rule| rule.has_node_as_source() && !rule.compares_nodes());
    alert.severity < Severity::Critical && rules.any(|rule| rule.sides(&labels).target)
}
