//! Which snapshots make an item, and which `group-by` would fit better.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_service::{Failure, FailureKind};

use super::parse::GroupBy;
use super::snapshots::{Groups, Origin, Series, Stored};
use super::{hosts, tags};

/// Each item has some twenty series.
const MOST_ITEMS: usize = 500;
/// So many items with one snapshot each look like the runs of one job.
const RUNS: usize = 3;

/// What the snapshots of a group have in common.
type Common<'a> = (&'a str, &'a [String], &'a [String]);

/// The snapshots that count, by item.
#[derive(Default)]
pub(super) struct Grouped<'a> {
    pub(super) groups: Groups<'a>,
    /// Those that belong to no job.
    pub(super) extra: Groups<'a>,
    pub(super) notes: Vec<String>,
}

fn common(origin: &Origin, by: GroupBy) -> Common<'_> {
    (
        if by.host { &origin.host } else { "" },
        if by.paths { &origin.paths } else { &[] },
        if by.tags { &origin.tags } else { &[] },
    )
}

fn sort<'a>(snapshots: &[&'a Stored], by: GroupBy) -> BTreeMap<Common<'a>, Series<'a>> {
    let mut sorted = BTreeMap::<Common, Series>::new();
    for stored in snapshots {
        sorted
            .entry(common(&stored.origin, by))
            .or_default()
            .push(stored);
    }
    sorted
}

/// Groups snapshots, which are given oldest first.
pub(super) fn group<'a>(
    snapshots: &[&'a Stored],
    configured: Option<GroupBy>,
) -> Result<Grouped<'a>, Failure> {
    let by = configured.unwrap_or(GroupBy::USUAL);
    let groups = sort(snapshots, by)
        .into_iter()
        .map(|((host, paths, tags), series)| (by.group(host, paths, tags), series));
    let mut grouped = Grouped {
        groups: groups.collect(),
        ..Grouped::default()
    };
    if configured.is_none() {
        grouped = by_jobs(grouped.groups);
    }
    if grouped.groups.len() + grouped.extra.len() > MOST_ITEMS {
        let fitting = coarser(by)
            .map(|(by, what)| (sort(snapshots, by).len(), by, what))
            .min_by_key(|(items, ..)| *items);
        let advice = match fitting {
            Some((..=MOST_ITEMS, by, what)) => {
                format!("the {what} seem to change at each run; write {}", key(by))
            }
            _ => {
                "choose some with `host`, `paths` or `tags`, or write `group-by: \"\"` for one item"
                    .to_owned()
            }
        };
        return Err(Failure::new(
            FailureKind::Oversized,
            "show",
            format!("more than {MOST_ITEMS} items"),
        )
        .because(advice));
    }
    Ok(grouped)
}

fn by_jobs(groups: Groups<'_>) -> Grouped<'_> {
    let groups = hosts::join(groups);
    let mut notes = Vec::new();
    if let Some(group) = groups.keys().find(|group| group.host().ends_with('*')) {
        notes.push(format!(
            "{group} joins hosts that look like pods or containers of one job. If several jobs have these paths, \
             give each its own `restic backup --host NAME`"
        ));
    }
    let before = groups.len();
    let (groups, extra) = tags::split(groups);
    if groups.len() > before {
        notes.push("Snapshots with the same host and paths are told apart by their tags. If they are of one job, write `group-by: host,paths`".to_owned());
    }
    Grouped {
        groups,
        extra,
        notes,
    }
}

/// The values with one word less, and what they ignore.
fn coarser(by: GroupBy) -> impl Iterator<Item = (GroupBy, &'static str)> {
    let all = [
        (GroupBy { tags: false, ..by }, "tags"),
        (GroupBy { host: false, ..by }, "host names"),
        (GroupBy { paths: false, ..by }, "paths"),
    ];
    all.into_iter().filter(move |(other, _)| *other != by)
}

fn key(by: GroupBy) -> String {
    let value = by.to_string();
    format!(
        "`group-by: {}`",
        if value.is_empty() { "\"\"" } else { &value }
    )
}

/// A note if items have one snapshot each, and another `group-by` would join them.
pub(super) fn advice(groups: &Groups, by: GroupBy) -> Option<String> {
    let single: Series = groups
        .values()
        .filter(|series| series.len() == 1)
        .flatten()
        .copied()
        .collect();
    let joined = |by| sort(&single, by).values().map(Vec::len).max().unwrap_or(0);
    let (runs, by, what) = coarser(by)
        .map(|(by, what)| (joined(by), by, what))
        .max_by_key(|(runs, ..)| *runs)?;
    (runs >= RUNS).then(|| {
        format!("{runs} items have one snapshot each and differ only in their {what}. If they are runs of one job, write {}", key(by))
    })
}

/// The names that items of these snapshots may have had with another configuration, or before more
/// was known of their jobs. An item with such a name is not lost.
pub(super) fn other_names(snapshots: &[Stored]) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for by in GroupBy::all() {
        // Once there were too many, no further one became an item.
        let mut seen = BTreeSet::new();
        let groups = snapshots
            .iter()
            .map(|stored| common(&stored.origin, by))
            .filter(|common| seen.insert(*common));
        for (host, paths, tags) in groups.take(2 * MOST_ITEMS) {
            names.insert(by.group(host, paths, tags).to_string());
            if by.host && by.paths {
                let (pattern, tags) = (
                    hosts::generated(host).map(|host| host.pattern),
                    tags::of_job(tags),
                );
                names.extend(
                    pattern
                        .as_deref()
                        .into_iter()
                        .chain([host])
                        .map(|host| by.group(host, paths, &tags).to_string()),
                );
            }
        }
    }
    names
}
