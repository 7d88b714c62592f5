//! The message about hosts that went away together belongs to the alert of one of them. It must not
//! turn green with that host alone, so its end waits until the others are back or have a message of
//! their own.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use super::Context;
use crate::names::GroupId;
use crate::state::waiting::Cause;
use crate::state::{Group, State, nodes};
use crate::time::Timestamp;

impl Group {
    /// Remembers whether a message is about several hosts. Its alert names fewer as they return.
    pub(super) fn note_several_hosts(&mut self) {
        let mut down = self.alerts.iter().filter(|one| nodes::is_host_down(one));
        self.episode.notified_of_several_hosts = down.any(|alert| nodes::of(alert).len() > 1);
    }
}

impl State {
    /// Decides until when the ends of such messages wait.
    pub(super) fn hold_ends_about_hosts(&mut self, context: &Context<'_>) {
        let away = LazyCell::new(|| self.hosts_without_message());
        let mut changes: Vec<(GroupId, Timestamp)> = Vec::new();
        let ended = self.index.closed_unsent.iter();
        for (id, group) in ended.filter_map(|(_, id)| self.groups.get_key_value(id)) {
            let alerts = group
                .alerts
                .iter()
                .filter(|alert| nodes::is_host_down(alert));
            let named = alerts.flat_map(nodes::short_names);
            let until = named.filter_map(|host| away.get(&host).copied()).max();
            // Only a wait that is not over begins, changes or ends.
            let until = until.unwrap_or(context.at).max(context.at);
            if until
                != group
                    .episode
                    .end_waits_until
                    .unwrap_or_default()
                    .max(context.at)
            {
                changes.push((id.clone(), until));
            }
        }
        for (id, until) in changes {
            self.update_group(context.policy, &id, |group| {
                group.episode.end_waits_until = Some(until);
            });
        }
    }

    /// The hosts whose alerts are no longer inhibited, each with the time of its own message.
    fn hosts_without_message(&self) -> BTreeMap<String, Timestamp> {
        let mut away = BTreeMap::new();
        let open = self.groups.values().filter(|group| group.episode.open);
        for alert in open
            .flat_map(Group::firing)
            .filter(|alert| matches!(alert.cause, Cause::Wait(..)) && nodes::is_host_down(alert))
        {
            if let Some(until) = alert.inhibited_until() {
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
