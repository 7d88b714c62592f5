//! What the entry of an alert in `rules/source` tells the engine, besides the inhibit rules. It
//! holds whichever of those are configured.

use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::time::Duration;

use serde::Deserialize;

use crate::labels::matcher::Matcher;
use crate::labels::packed::PackedLabels;

/// By the names of the alerts. A test reads the file, so it is never refused here.
static ALL: LazyLock<BTreeMap<&str, Traits>> =
    LazyLock::new(|| serde_json::from_str(GENERATED).unwrap_or_default());
/// The names of each kind. They are few, and each alert of a storm is looked up many times.
static NAMES: LazyLock<BTreeMap<AlertKind, Vec<&str>>> = LazyLock::new(|| {
    let mut names: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (name, traits) in ALL.iter() {
        for kind in &traits.kinds {
            names.entry(*kind).or_default().push(*name);
        }
    }
    names
});
const GENERATED: &str = include_str!("../../../rules/traits.json");

/// A word in the `kinds` of an alert.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AlertKind {
    /// It says that its host does not answer, and names those that went away with it.
    HostDown,
    /// It fires because the router is away.
    AboutDelivery,
    /// So does this, if a label names the router's job, pod or unit.
    AboutAnyProgram,
    /// It says that a node is down, which may have been the router's.
    AboutNode,
    /// It counts the pods of a node too, and may begin while that joins its cluster again.
    AboutPods,
    /// It says that one of two routers is down, minutes after the other has said so.
    AboutPartner,
    /// It follows when the router's disk cannot be written, and names the router by its pod or its
    /// address.
    AboutJournal,
    /// The same for one that names the host.
    AboutDisk,
    /// It is about a target of a router, which that router reports by itself.
    AboutTarget,
    /// It looks back, or its program tries again, for up to 15 minutes.
    SlowToEnd,
    /// No planned work explains it.
    NeverPlanned,
    /// It tells for some minutes of an event, such as a reboot, that is part of most planned work.
    OftenPlanned,
    /// It only serves the inhibit rules of an Alertmanager.
    ForNobody,
    /// The button *Test* of Grafana sends it.
    TestOfGrafana,
    /// Grafana sends it for a rule whose query fails.
    QueryFails,
    /// The same for one that finds no data.
    QueryFindsNothing,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Traits {
    kinds: Vec<AlertKind>,
    /// Seconds, matchers, and whether the alert must name several nodes.
    waits_for_cause: Vec<(u64, Vec<String>, bool)>,
    explains_no_data: Option<u8>,
    unproven: Option<String>,
}

impl AlertKind {
    /// Whether the alert of this name is of this kind.
    pub fn includes(self, name: &str) -> bool {
        self.names().contains(&name)
    }

    /// The same for the labels of an alert.
    pub(crate) fn fits(self, labels: &PackedLabels) -> bool {
        self.includes(labels.get("alertname").unwrap_or_default())
    }

    /// A regular expression for the names of all such alerts.
    pub(crate) fn pattern(self) -> String {
        self.names().join("|")
    }

    fn names(self) -> &'static [&'static str] {
        NAMES.get(&self).map_or(&[], Vec::as_slice)
    }
}

/// If an alert says that data of its host is missing, its rank. A lower one explains more.
pub(crate) fn explains_no_data(labels: &PackedLabels) -> Option<u8> {
    ALL.get(labels.get("alertname")?)?.explains_no_data
}

/// Why the end of such an alert may prove nothing, in a few words.
pub(crate) fn why_unproven(labels: &PackedLabels) -> Option<&'static str> {
    ALL.get(labels.get("alertname")?)?.unproven.as_deref()
}

/// By how much an alert may fire before the one that says best what is wrong.
pub(crate) fn wait_for_cause(
    labels: &PackedLabels,
    has_several_nodes: impl Fn() -> bool,
) -> Option<Duration> {
    let holds = |text: &String| {
        Matcher::parse(text).is_ok_and(|matcher| {
            matcher.matches_value(labels.get(matcher.name()).unwrap_or_default())
        })
    };

    for (seconds, matchers, if_several) in &ALL.get(labels.get("alertname")?)?.waits_for_cause {
        if matchers.iter().all(holds) && (!if_several || has_several_nodes()) {
            return Some(Duration::from_secs(*seconds));
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_engine_knows_each_kind_and_matcher_of_the_sources() {
        let all: BTreeMap<&str, Traits> = serde_json::from_str(GENERATED).unwrap();
        let waits = all.values().flat_map(|traits| &traits.waits_for_cause);
        for matcher in waits.flat_map(|(_, matchers, _)| matchers) {
            Matcher::parse(matcher).unwrap();
        }
    }
}
