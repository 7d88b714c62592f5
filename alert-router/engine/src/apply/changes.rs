//! What a webhook changed in a group, for the timeline and the ledger.

use std::collections::{BTreeMap, BTreeSet};

use crate::decision::DecisionKind;
use crate::describe;
use crate::names::AlertKey;
use crate::state::certainty::Ending;
use crate::state::{Group, TrackedAlert};
use crate::time::Timestamp;

/// What a webhook changed.
#[derive(Default)]
pub(super) struct Changes {
    /// The alerts, by what happened to them.
    pub(super) alerts: BTreeMap<Change, Vec<AlertKey>>,
    /// Annotations or values differ.
    pub(super) texts: bool,
    /// A firing alert was dropped, because the group is full.
    pub(super) dropped_firing: bool,
    /// An episode began.
    pub(super) opened: bool,
}

/// What happened to an alert.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Change {
    Fired,
    Refired,
    Resolved,
    Outdated,
    BeforeStart,
    Dropped,
}

impl Change {
    /// The kind and reason of the decision that the ledger stores.
    pub(super) const fn decision(self) -> (DecisionKind, &'static str) {
        match self {
            Self::Fired => (DecisionKind::Fired, "the alert fires"),
            Self::Refired => (DecisionKind::Refired, "the alert fires again"),
            Self::Resolved => (DecisionKind::Resolved, "the sender reports its end"),
            Self::Outdated => (
                DecisionKind::Ignored,
                "the webhook is older than what is known about the alert",
            ),
            Self::BeforeStart => (
                DecisionKind::Ignored,
                "the alert ended before this router was first started",
            ),
            Self::Dropped => (
                DecisionKind::Dropped,
                "the group is full, the alert is only counted",
            ),
        }
    }
}

impl Changes {
    /// Adds the alerts for which there was no room. They count as dropped only, whatever else
    /// happened to them.
    pub(super) fn set_dropped(&mut self, dropped: Vec<TrackedAlert>) {
        if dropped.is_empty() {
            return;
        }
        self.dropped_firing = dropped.iter().any(|alert| alert.firing);
        let dropped: BTreeSet<AlertKey> = dropped.into_iter().map(|alert| alert.key).collect();
        self.alerts.retain(|_, keys| {
            keys.retain(|key| !dropped.contains(key));
            !keys.is_empty()
        });
        self.alerts
            .insert(Change::Dropped, dropped.into_iter().collect());
    }

    /// Whether an alert began to fire or ended.
    pub(super) fn alert_state(&self) -> bool {
        [Change::Fired, Change::Refired, Change::Resolved]
            .iter()
            .any(|change| self.alerts.contains_key(change))
    }

    /// Adds the changes to the timeline.
    pub(super) fn add_to_timeline(&self, group: &mut Group, at: Timestamp, max_entries: usize) {
        let suffixes = [
            (Change::Fired, ""),
            (Change::Refired, " again"),
            (Change::Resolved, " (over)"),
        ];
        for (change, suffix) in suffixes {
            if let Some(keys) = self.alerts.get(&change) {
                add_to_timeline(group, keys, suffix, at, max_entries);
            }
        }
    }
}

/// Adds what happened to some alerts to the timeline. Up to two alerts are named, more are counted.
pub(super) fn add_to_timeline(
    group: &mut Group,
    keys: &[AlertKey],
    suffix: &str,
    at: Timestamp,
    max_entries: usize,
) {
    const MAX_NAMED: usize = 2;
    if keys.len() > MAX_NAMED {
        let suffix = if suffix.is_empty() { " fired" } else { suffix };
        return group
            .timeline
            .add(at, &format!("{} alerts{suffix}", keys.len()), max_entries);
    }
    let name = match describe::have_several_places(group.alerts.iter()) {
        true => describe::placed_text,
        false => describe::short_text,
    };
    for key in keys {
        let Some(alert) = group.alerts.iter().find(|known| known.key == *key) else {
            continue;
        };
        let text = match alert.ending() {
            Ending::Recovered => format!("{}{suffix}", name(alert)),
            ending => format!("{} ({})", name(alert), ending.word()),
        };
        group.timeline.add(at, &text, max_entries);
    }
}
