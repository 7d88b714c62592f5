//! Pure: the reading that the snapshots of a repository make.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use gjallarhorn_service::Failure;
use jiff::{SignedDuration, Timestamp};

use super::config::Config;
use super::grouping::{self, Grouped};
use super::locks::Locks;
use super::replaced::{self, Holds};
use super::snapshots::{Groups, Series, Stored};
use super::{excerpt, hosts, paths};
use crate::model::{Backup, Item, Part, Parts, Reading};
use crate::parse::restic::{Group, GroupBy};

/// After so long a time without a snapshot, people may wonder why.
const QUIET: SignedDuration = SignedDuration::from_hours(32);
/// Of one kind.
const MOST_NOTES: usize = 5;

/// `all` has every snapshot, oldest first.
pub(super) fn reading(all: &[Stored], config: &Config, locks: &Locks, now: Timestamp) -> Result<Reading, Failure> {
    let wanted: Series = all.iter().filter(|stored| config.wants(&stored.origin)).collect();
    let Grouped { mut groups, extra, mut notes } = grouping::group(&wanted, config.group_by)?;
    let mut good_ones: Groups = groups.iter().map(|(group, series)| (group.clone(), good(series, now))).collect();
    good_ones.retain(|_, series| !series.is_empty());
    let newer = replaced::find(&good_ones);
    groups.retain(|group, series| match newer.get(group) {
        // A job that still runs, and stores nothing, stays.
        Some((holds, other)) => *holds != Holds::Yes || last_time(series) >= last_time(&good_ones[other]),
        None => good_ones.contains_key(group) || !is_only_a_failed_try(group, series, &good_ones, now),
    });
    notes.extend(grouping::advice(&groups, config.group_by.unwrap_or(GroupBy::USUAL)));
    let ended = groups.iter().filter(|(_, series)| is_quiet(series, now));
    let kept = ended
        .clone()
        .filter_map(|(group, _)| newer.get(group).and_then(|(holds, other)| why_kept(group, *holds, other)));
    notes.extend(kept.take(MOST_NOTES));
    notes.extend(ended.clone().find(|(group, series)| !newer.contains_key(*group) && may_skip_unchanged(series)).map(
        |(group, _)| {
            format!(
                "{group} has no new snapshot. If its job has `--skip-if-unchanged`, good runs leave no trace: \
             remove that option, or watch the job with `runs`"
            )
        },
    ));

    let mut reading = Reading { notes, originals: Some(BTreeSet::new()), ..Reading::default() };
    for (group, series) in groups.iter().chain(&extra) {
        let mut item = item(series, group.paths().is_empty(), config, now);
        // A lock names a host and no paths: a running backup is shown at each item of its host, and at an only item whatever the
        // host calls itself.
        let is_host = |host: &str| {
            groups.len() == 1
                || series.last().is_some_and(|last| *last.origin.host == *host)
                || hosts::generated(host).is_some_and(|host| host.pattern == group.host())
        };
        item.running_since = locks.running_since(now, is_host);
        item.is_extra = extra.contains_key(group);
        item.may_be_replaced = newer.get(group).is_some_and(|(holds, _)| *holds == Holds::Maybe);
        reading.items.insert(group.to_string(), item);
    }
    if reading.items.is_empty() {
        reading = Reading::of_one(Item { running_since: locks.running_since(now, |_| true), ..Item::default() });
    }
    reading.replaced = grouping::other_names(all);
    reading.replaced.retain(|name| !reading.items.contains_key(name));
    Ok(reading)
}

/// The snapshots that hold something, and whose time has come.
fn good<'a>(series: &Series<'a>, now: Timestamp) -> Series<'a> {
    let is_good = |backup: Backup| backup.is_good() && excerpt::is_past(&backup, now);
    series.iter().copied().filter(|stored| is_good(stored.backup())).collect()
}

/// Whether a group without a good snapshot has ended, and was followed by one with its paths.
fn is_only_a_failed_try(group: &Group, series: &Series, good: &Groups, now: Timestamp) -> bool {
    let mut others = good.iter().filter(|(other, _)| other.covers(group));
    (series.len() == 1 || is_quiet(series, now))
        && others.any(|(_, newer)| replaced::holds(series, group.paths(), newer, 0) != Holds::No)
}

fn why_kept(group: &Group, holds: Holds, other: &Group) -> Option<String> {
    match holds {
        Holds::No => Some(format!("{group} is not in the newer backups of {other}, by their excludes or their size")),
        Holds::Maybe => Some(format!(
            "restic does not show whether {group} is in the newer backups of {other}. If it is overdue and \
             `restic ls` finds its files there, add it to `retired`"
        )),
        Holds::Yes => None,
    }
}

/// Whether a job that has stopped never stored a snapshot without a change. The option came with the summary, in restic 0.17.
fn may_skip_unchanged(series: &Series) -> bool {
    let has_changes = |stored: &&Stored| stored.added() > Some(0) && !stored.origin.is_stream;
    series.iter().rev().take(30).all(has_changes)
}

fn is_quiet(series: &Series, now: Timestamp) -> bool {
    last_time(series).is_some_and(|last| now.duration_since(last) > QUIET)
}

fn last_time(series: &Series) -> Option<Timestamp> {
    series.last().map(|last| last.started)
}

fn item(series: &Series, has_parts: bool, config: &Config, now: Timestamp) -> Item {
    let good = good(series, now);
    let regular = if has_parts { paths::regular(&good) } else { paths::Regular::default() };
    // The newest good backup stands for all paths that are still backed up. They count as listed, and no original is: the model
    // then drops a path that is not named any more, unless it was named as missing.
    let mut parts = BTreeMap::<*const Stored, Parts>::new();
    if let Some(newest) = good.last().filter(|_| has_parts) {
        let present = regular.present.iter().map(|path| ((*path).clone(), Part { size: None, is_listed: true }));
        parts.insert(*newest, present.collect());
    }
    for (path, last) in regular.missing {
        parts.entry(last).or_default().insert(path.clone(), Part::default());
    }
    let backup = |stored: &&Stored| Backup {
        parts: parts.remove(&std::ptr::from_ref(*stored)).map(Arc::new),
        ..stored.backup()
    };
    Item {
        sizes_vary: paths::take_turns(&good),
        contents: paths::contents(&good, &config.repository.storage()),
        ..excerpt::item(series.iter().map(backup).collect(), now)
    }
}
