//! Pure: the reading that the snapshots of a repository make.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};

use super::config::Config;
use super::grouping::{self, Grouped};
use super::locks::Locks;
use super::parse::{Group, GroupBy};
use super::read_back::Proofs;
use super::replaced::{self, Holds};
use super::snapshots::{Groups, Series, Stored, last_start};
use super::{excerpt, hosts, paths};
use crate::model::{Backup, Item, Part, Parts, Reading};

/// After so long a time without a snapshot, people may wonder why.
const QUIET: SignedDuration = SignedDuration::from_hours(32);
/// Of one kind.
const MOST_NOTES: usize = 5;

/// `all` has every snapshot, oldest first.
pub(super) fn reading(
    all: &[Stored],
    grouped: Grouped,
    config: &Config,
    locks: &Locks,
    proofs: &Proofs,
    now: Timestamp,
) -> Reading {
    let Grouped {
        mut groups,
        extra,
        mut notes,
    } = grouped;
    let good_ones = good_ones(groups.iter(), now);
    let newer = replaced::find(&good_ones, proofs);
    groups.retain(|group, series| match newer.get(group) {
        // A job that still runs, and stores nothing, stays.
        Some((holds, other)) => {
            *holds != Holds::Yes || last_start(series) >= last_start(&good_ones[other])
        }
        None => {
            good_ones.contains_key(group)
                || !is_only_a_failed_try(group, series, &good_ones, proofs, now)
        }
    });
    notes.extend(grouping::advice(
        &groups,
        config.keys.group_by.unwrap_or(GroupBy::USUAL),
    ));
    let ended = groups.iter().filter(|(_, series)| is_quiet(series, now));
    let kept = ended.clone().filter_map(|(group, _)| {
        newer
            .get(group)
            .and_then(|(holds, other)| why_kept(group, *holds, other))
    });
    notes.extend(kept.take(MOST_NOTES));
    notes.extend(ended.clone().find(|(group, series)| !newer.contains_key(*group) && may_skip_unchanged(series)).map(
        |(group, _)| {
            format!(
                "{group} has no new snapshot. If its job has `--skip-if-unchanged`, good runs leave no trace: \
             remove that option, or watch the job with `runs`"
            )
        },
    ));

    let mut reading = Reading {
        notes,
        originals: Some(BTreeSet::new()),
        ..Reading::default()
    };
    for (group, series) in groups.iter().chain(&extra) {
        let mut item = item(series, group.paths().is_empty(), config, proofs, now);
        // A lock names a host and no paths: a running backup is shown at each item of its host, and
        // at an only item whatever the host calls itself.
        let is_host = |host: &str| {
            groups.len() == 1
                || series.last().is_some_and(|last| *last.origin.host == *host)
                || hosts::generated(host).is_some_and(|host| host.pattern == group.host())
        };
        item.running_since = locks.running_since(now, is_host);
        item.is_extra = extra.contains_key(group);
        // An item that was replaced does not come back when its folder is deleted later.
        item.may_be_replaced = newer
            .get(group)
            .is_some_and(|(holds, _)| matches!(holds, Holds::Maybe | Holds::NotNow));
        reading.items.insert(group.to_string(), item);
    }
    if reading.items.is_empty() {
        reading = Reading::of_one(Item {
            running_since: locks.running_since(now, |_| true),
            ..Item::default()
        });
    }
    reading.replaced = grouping::other_names(all);
    reading
        .replaced
        .retain(|name| !reading.items.contains_key(name));
    reading
}

/// The good snapshots of the groups that have some.
pub(super) fn good_ones<'g, 'a: 'g>(
    groups: impl Iterator<Item = (&'g Group, &'g Series<'a>)>,
    now: Timestamp,
) -> Groups<'a> {
    groups
        .map(|(group, series)| (group.clone(), good(series, now)))
        .filter(|(_, good)| !good.is_empty())
        .collect()
}

/// The snapshots that hold something, and whose time has come.
fn good<'a>(series: &Series<'a>, now: Timestamp) -> Series<'a> {
    let is_good = |backup: Backup| backup.is_good() && excerpt::is_past(&backup, now);
    series
        .iter()
        .copied()
        .filter(|stored| is_good(stored.backup()))
        .collect()
}

/// Whether a group without a good snapshot has ended, and was followed by one with its paths.
fn is_only_a_failed_try(
    group: &Group,
    series: &Series,
    good: &Groups,
    proofs: &Proofs,
    now: Timestamp,
) -> bool {
    let mut others = good.iter().filter(|(other, _)| other.covers(group));
    (series.len() == 1 || is_quiet(series, now))
        && others
            .any(|(_, newer)| replaced::holds(series, group.paths(), newer, proofs) >= Holds::Maybe)
}

fn why_kept(group: &Group, holds: Holds, other: &Group) -> Option<String> {
    match holds {
        Holds::No | Holds::NotNow => {
            Some(format!("{group} is not in the newer backups of {other}"))
        }
        Holds::Maybe => Some(format!(
            "{group} may be in the newer backups of {other}, which were not read back. If it is overdue and \
             `restic ls` finds its files there, add it to `retired`"
        )),
        Holds::Yes => None,
    }
}

/// Whether a job that has stopped never stored a snapshot without a change. The option came with
/// the summary, in restic 0.17.
fn may_skip_unchanged(series: &Series) -> bool {
    let has_changes = |stored: &&Stored| stored.added() > Some(0) && !stored.origin.is_stream;
    series.iter().rev().take(30).all(has_changes)
}

fn is_quiet(series: &Series, now: Timestamp) -> bool {
    last_start(series).is_some_and(|last| now.duration_since(last) > QUIET)
}

fn part(path: &str, has_data: Option<bool>) -> (String, Part) {
    let is_empty = has_data == Some(false);
    (
        path.to_owned(),
        Part {
            size: is_empty.then_some(0),
            is_listed: !is_empty,
        },
    )
}

fn item(
    series: &Series,
    has_parts: bool,
    config: &Config,
    proofs: &Proofs,
    now: Timestamp,
) -> Item {
    let good = good(series, now);
    let regular = if has_parts {
        paths::regular(&good, proofs)
    } else {
        paths::Regular::default()
    };
    // The newest good backup stands for all paths that are still backed up. They count as listed,
    // and no original is: the model then drops a path that is not named any more, unless it was
    // named as missing.
    let mut parts = BTreeMap::<*const Stored, Parts>::new();
    if let Some(newest) = good.last().filter(|_| has_parts) {
        parts.insert(
            *newest,
            regular
                .present
                .iter()
                .map(|path| part(path, proofs.has_data(&good, path)))
                .collect(),
        );
    } else if let Some((read, _)) = proofs.newest(&good) {
        // The counts of a snapshot show that all of it is empty, but not that one of its paths is.
        let paths = read
            .origin
            .paths
            .iter()
            .filter(|_| read.origin.paths.len() > 1 || read.size().is_none());
        let known: Option<Parts> = paths
            .map(|path| Some(part(path, Some(proofs.has_data(&[read], path)?))))
            .collect();
        parts.extend(
            known
                .filter(|known| !known.is_empty())
                .map(|known| (std::ptr::from_ref(read), known)),
        );
    }
    for (path, last) in regular.missing {
        parts
            .entry(last)
            .or_default()
            .insert(path.clone(), Part::default());
    }
    let backup = |stored: &&Stored| Backup {
        parts: parts.remove(&std::ptr::from_ref(*stored)).map(Arc::new),
        ..stored.backup()
    };
    Item {
        sizes_vary: paths::take_turns(&good),
        contents: paths::contents(&good, &config.keys.repository.storage(), proofs),
        ..excerpt::item(series.iter().map(backup).collect(), now)
    }
}
