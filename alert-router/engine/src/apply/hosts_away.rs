//! The message about hosts that went away together belongs to the alert of one of them. It must not
//! turn green with that host alone, so its end waits until the others are back or have a message of
//! their own.

use std::collections::BTreeMap;

use super::Context;
use crate::hold;
use crate::names::GroupId;
use crate::state::{Group, State, nodes};
use crate::time::Timestamp;

impl Group {
    /// Remembers whether a message is about several hosts. Its alert names fewer as they return.
    pub(super) fn note_several_hosts(&mut self) {
        let mut down = self.alerts.iter().filter(|one| nodes::is_host_down(one));
        self.told_of_several_hosts = down.any(|alert| nodes::of(alert).len() > 1);
    }
}

impl State {
    /// Decides until when the ends of such messages wait.
    pub(super) fn hold_ends_about_hosts(&mut self, context: &Context<'_>) {
        let away = self.hosts_without_message();
        let mut changes: Vec<(GroupId, Timestamp)> = Vec::new();
        for (id, group) in self.groups.iter().filter(|(_, group)| !group.open) {
            let alerts = group
                .alerts
                .iter()
                .filter(|alert| nodes::is_host_down(alert));
            let named = alerts.flat_map(nodes::short_names);
            let until = named.filter_map(|host| away.get(&host).copied()).max();
            // Only a wait that is not over begins, changes or ends.
            let until = until.unwrap_or(context.at).max(context.at);
            if until != group.end_waits_until.unwrap_or_default().max(context.at) {
                changes.push((id.clone(), until));
            }
        }
        for (id, until) in changes {
            self.update_group(context.policy, &id, |group| {
                group.end_waits_until = Some(until);
            });
        }
    }

    /// The hosts whose alerts are no longer inhibited, each with the time of its own message.
    fn hosts_without_message(&self) -> BTreeMap<String, Timestamp> {
        let mut away = BTreeMap::new();
        let open = self.groups.values().filter(|group| group.open);
        for alert in open
            .flat_map(Group::firing)
            .filter(|alert| nodes::is_host_down(alert))
        {
            if let Some(until) = hold::rules::ends_unannounced_until(alert) {
                away.extend(
                    nodes::short_names(alert)
                        .into_iter()
                        .map(|host| (host, until)),
                );
            }
        }
        away
    }
}
