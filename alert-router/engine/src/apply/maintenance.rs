//! Holds the messages about a host while a person works on it, and says so.

use std::time::Duration;

use gjallarhorn_text::host::is_same;

use super::Context;
use crate::decision::DecisionKind;
use crate::hold::Why;
use crate::names::WHOLE_HOUSE;
use crate::partner_news::MaintenanceOrder;
use crate::plan;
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

/// Until when a person works on what a group is about.
pub(super) struct Covered {
    of_group: Option<Timestamp>,
    /// For each alert that fires. All websites share a group, and one may be down already.
    of_alerts: Vec<Option<Timestamp>>,
}

impl Covered {
    fn is_shorter_than_that_of(&self, group: &Group) -> bool {
        let mut alerts = group.firing().zip(&self.of_alerts);
        self.of_group < group.muting.maintenance_until
            || alerts.any(|(alert, until)| *until < alert.maintenance_until)
    }
}

impl Group {
    pub(super) fn set_maintenance(&mut self, covered: Covered) {
        self.muting.maintenance_until = covered.of_group;
        let firing = self.alerts.iter_mut().filter(|alert| alert.firing);
        for (alert, until) in firing.zip(covered.of_alerts) {
            alert.maintenance_until = until;
        }
    }
}

impl State {
    /// Begins, changes or ends the maintenance of a host.
    pub(super) fn maintain(
        &mut self,
        context: &mut Context<'_>,
        host: &str,
        order: MaintenanceOrder,
    ) {
        let (at, until) = (context.at, order.until);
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
            // A notice that stands must get the new end.
            if !order.is_unknown || self.maintenance_notice(host).is_some() {
                self.announce_maintenance(context, host, Some(until));
            }
            format!(
                "{host} is under maintenance until {}",
                day_and_time(until, at, &context.policy.zone)
            )
        } else {
            format!("the maintenance of {host} has ended")
        };
        context.log.record(DecisionKind::Maintenance, reason);
        let mut changed = Vec::new();
        for (id, group) in self.groups.iter().filter(|(_, group)| group.episode.open) {
            let maintenance = self.maintenance_of(group, context.policy, at);
            let of_alerts = group.firing().map(|alert| &alert.maintenance_until);
            if maintenance.is_shorter_than_that_of(group) {
                let holds = plan::held::of_alerts(self, context.policy, group, at);
                if holds.iter().any(|held| held.hold.why() == Why::Maintenance) {
                    let how = if until > at {
                        "shortened"
                    } else {
                        "ended early"
                    };
                    let reason = format!("the maintenance of {host} was {how}");
                    let kind = DecisionKind::MaintenanceShortened;
                    context.log.record(kind, reason).group(id);
                }
            }
            if maintenance.of_group != group.muting.maintenance_until
                || of_alerts.ne(&maintenance.of_alerts)
            {
                changed.push((id.clone(), maintenance));
            }
        }

        let ids = Vec::from_iter(changed.iter().map(|(id, _)| id.clone()));
        for (id, maintenance) in changed {
            self.update_group(context.policy, &id, |group| {
                group.set_maintenance(maintenance)
            });
        }
        for id in &ids {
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

    /// The maintenances that cover a group and its alerts. One that no longer does has ended now.
    pub(super) fn maintenance_of(&self, group: &Group, policy: &Policy, at: Timestamp) -> Covered {
        let or_ended = |until: Option<Timestamp>, known: Option<Timestamp>| {
            until.or(known.map(|known| known.min(at)))
        };

        let (mut of_alerts, mut with_unnamed) = (Vec::new(), Vec::new());
        for alert in group.firing() {
            let may_be_planned =
                !self.maintenance.is_empty() && !AlertKind::NeverPlanned.fits(&alert.labels);
            let mut until = None;
            if may_be_planned {
                let of_hosts = self.maintenance_of_hosts(alert, at);
                until = of_hosts.max(self.maintenance_of_thing(group, alert, at));
            }
            of_alerts.push(or_ended(until, alert.maintenance_until));

            if may_be_planned && until.is_none() && follows_any_node(alert, policy) {
                let last = self.maintenance.values().max().copied();
                until = last.min(Some(alert.changed_at.after(UNNAMED_HOLD)));
            }
            with_unnamed.push(until.filter(|until| *until > at));
        }

        let of_all = with_unnamed.into_iter().min().flatten();
        Covered {
            of_group: or_ended(of_all, group.muting.maintenance_until),
            of_alerts,
        }
    }

    /// Until when a person works on all hosts that an alert is about.
    fn maintenance_of_hosts(&self, alert: &TrackedAlert, at: Timestamp) -> Option<Timestamp> {
        let ends = nodes::of(alert).into_iter().map(|host| {
            let named = self
                .maintenance
                .iter()
                .filter(|(name, _)| is_same(name, &host));
            named.map(|(_, until)| *until).max().filter(|end| *end > at)
        });
        ends.min().flatten()
    }

    /// Until when a person works on the backup, website or other thing that an alert is about. The
    /// whole name counts, so that the host `wiki` is not the website `wiki.example.org`.
    fn maintenance_of_thing(
        &self,
        group: &Group,
        alert: &TrackedAlert,
        at: Timestamp,
    ) -> Option<Timestamp> {
        let mut names = nodes::other_names(&alert.labels);
        if !group.is_own() {
            names.extend(nodes::first_word(alert).map(str::to_owned));
        }
        let has_name = !names.is_empty() || !nodes::of(alert).is_empty();
        let is_of_house = has_name && !group.is_own();
        let is_named = |name: &str| {
            (name == WHOLE_HOUSE && is_of_house)
                || names.iter().any(|one| one.eq_ignore_ascii_case(name))
        };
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
