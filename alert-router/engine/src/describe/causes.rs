//! Why alerts are unknown: the alert that fires because their data is missing. It is derived from
//! the groups when it is needed.

use std::collections::BTreeMap;

use crate::labels::affected_object;
use crate::names::GroupId;
use crate::state::{Group, State, TrackedAlert};
use crate::traits::explains_no_data;

/// The beginning of the label `about` of the alert about a silent sender.
pub(crate) const SILENT: &str = "silent/";

/// The causes that fire.
pub(crate) struct Causes<'a> {
    by_sender: BTreeMap<&'a str, &'a GroupId>,
    /// By sender and host, each with its rank.
    by_host: BTreeMap<(&'a str, String), (u8, &'a GroupId)>,
}

impl<'a> Causes<'a> {
    pub(crate) fn new(state: &'a State) -> Self {
        let mut causes = Self {
            by_sender: BTreeMap::new(),
            by_host: BTreeMap::new(),
        };
        for (id, group) in state.groups.iter().filter(|(_, group)| group.episode.open) {
            for alert in group.firing().filter(|alert| !alert.is_unknown()) {
                causes.add(id, group, alert);
            }
        }
        causes
    }

    fn add(&mut self, id: &'a GroupId, group: &'a Group, alert: &'a TrackedAlert) {
        if group.is_own() {
            let sender = alert
                .labels
                .get("about")
                .and_then(|about| about.strip_prefix(SILENT));
            return self.by_sender.extend(sender.map(|sender| (sender, id)));
        }
        if let Some(rank) = explains_no_data(&alert.labels)
            && let Some(host) = affected_object::host(&alert.labels)
        {
            let known = self
                .by_host
                .entry((&group.origin.sender, host))
                .or_insert((rank, id));
            *known = (*known).min((rank, id));
        }
    }

    /// The group that explains why the alerts of another one are unknown.
    pub(crate) fn of(&self, id: &GroupId, group: &Group) -> Option<&'a GroupId> {
        // The alerts of a stale group need no cause any more.
        if !group.episode.open || group.unknown().next().is_none() {
            return None;
        }
        self.find(id, group, group.unknown())
    }

    /// The group that explains it, or did so, if alerts of another one are unknown, or were.
    pub(crate) fn near(&self, id: &GroupId, group: &Group) -> Option<&'a GroupId> {
        self.find(id, group, group.alerts.iter())
    }

    fn find<'g>(
        &self,
        id: &GroupId,
        group: &Group,
        mut alerts: impl Iterator<Item = &'g TrackedAlert>,
    ) -> Option<&'a GroupId> {
        let of_host = |alert: &TrackedAlert| {
            let host = affected_object::host(&alert.labels)?;
            self.by_host
                .get(&(group.origin.sender.as_str(), host))
                .map(|(_, cause)| *cause)
        };
        let of_sender = self.by_sender.get(group.origin.sender.as_str()).copied();
        of_sender
            .or_else(|| alerts.find_map(of_host))
            .filter(|cause| *cause != id)
    }
}

/// Whether a group may be the cause of others.
pub(crate) fn may_be_cause(group: &Group) -> bool {
    let is_cause = |alert: &TrackedAlert| explains_no_data(&alert.labels).is_some();
    group.episode.open && (group.is_own() || group.firing().any(is_cause))
}
