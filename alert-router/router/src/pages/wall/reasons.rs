//! Why a tile is yellow or red: the alerts about it, in a few words each.

use std::cmp::Reverse;

use gjallarhorn_engine::{FiringGroup, GroupId, Labels, Severity};

use super::tile::{Alert, Kind, State, Tile};
use crate::pages::problems::{page_path, without_mark};
use crate::text::{printable, spaced};

/// The most reasons on a tile.
const SHOWN: usize = 2;
/// The most characters of one.
const LONGEST: usize = 64;

/// One reason, and the path of its alert's page if the router has that.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Reason {
    pub(super) words: String,
    pub(super) path: Option<String>,
}

/// The reasons of a tile, the worst first, without the one that is in the `band`.
pub(super) fn of(tile: &Tile, groups: &[FiringGroup], band: Option<&GroupId>) -> Vec<Reason> {
    if tile.kind == Kind::Alert || tile.state < State::Warning {
        return Vec::new();
    }
    let mut alerts: Vec<_> = tile.alerts.iter().collect();
    alerts.sort_by_key(|alert| (alert.is_pending, Reverse(Severity::of(&alert.labels))));
    // A pending alert beside another one is mostly about the same fault.
    let firing = alerts.iter().filter(|alert| !alert.is_pending).count();
    alerts.truncate(firing.max(1));
    let group_of = |alert: &Alert| {
        let has_it = |group: &&FiringGroup| !alert.is_pending && contains(group, &alert.labels);
        groups.iter().find(has_it)
    };
    let own: Vec<&GroupId> = alerts
        .iter()
        .filter_map(|alert| Some(&group_of(alert)?.id))
        .collect();
    let mut reasons: Vec<Reason> = Vec::new();
    for alert in alerts {
        let group = group_of(alert);
        // The band, or the reason that causes it, has said the same fault.
        if let Some(group) = group
            && (Some(&group.id) == band
                || group
                    .cause
                    .as_ref()
                    .is_some_and(|cause| own.contains(&cause)))
        {
            continue;
        }
        let name = || without_kind(alert.labels.get("alertname").map_or("", String::as_str));
        let words = printable(&group.map_or_else(name, clause), LONGEST);
        let reason = Reason {
            words: words
                + if alert.is_pending {
                    ", no alert yet"
                } else {
                    ""
                },
            path: group.map(page_path),
        };
        if !reason.words.is_empty() && !reasons.contains(&reason) {
            reasons.push(reason);
        }
    }
    if reasons.len() > SHOWN {
        let words = format!("+{} more", reasons.drain(SHOWN..).count());
        reasons.push(Reason { words, path: None });
    }
    reasons
}

/// `disk filling`, of `HostDiskFilling`. The tile says what kind of thing it is.
fn without_kind(alert: &str) -> String {
    let words = spaced(alert);
    let kinds = ["host ", "pi ", "node ", "zfs pool ", "zfs ", "backup "];
    let rest = kinds.iter().find_map(|kind| words.strip_prefix(kind));
    rest.unwrap_or(&words).to_owned()
}

/// Whether a group is about just this kind of alert, in the same place. Its alerts may have further
/// labels from Prometheus.
fn contains(group: &FiringGroup, alert: &Labels) -> bool {
    let agrees = |(name, value): (&String, &String)| {
        name == "severity" || group.shared_labels.get(name).is_none_or(|own| own == value)
    };
    group.shared_labels.contains_key("alertname") && alert.iter().all(agrees)
}

/// `swap is on again`, of `odin: swap is on again (zram0), so …`.
fn clause(group: &FiringGroup) -> String {
    let line = without_mark(group);
    let text = line.split_once(": ").map_or(line, |(_, text)| text);
    let end = [", ", ". ", " (", ": "]
        .iter()
        .filter_map(|end| text.find(end))
        .min();
    let words = &text[..end.unwrap_or(text.len())];
    // The tile has the name of its pool.
    let pool = group.shared_labels.get("pool");
    let rest = pool.and_then(|pool| words.strip_prefix(&format!("pool {pool} ")));
    rest.unwrap_or(words).to_owned()
}
