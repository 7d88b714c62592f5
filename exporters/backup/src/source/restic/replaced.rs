//! Whether a newer job holds the data of an older one, so that nobody needs to miss the older.
//!
//! Paths alone do not tell: restic does not note `--exclude-file`, `--one-file-system` and the like. Its counts do. When a job takes
//! over the data of another, it grows by that much, and has to add next to nothing to the repository.

use std::collections::BTreeMap;

use super::snapshots::{Groups, Stored};
use crate::parse::restic::Group;
use crate::parse::restic::group::root_of;

/// About so many bytes are added to a repository for the name and the times of a file or folder.
const ENTRY: u64 = 512;
/// The folders that are added besides the files, at a guess.
const FOLDERS: u64 = 16;
/// More older jobs are not compared with each other.
const MOST_COMPARED: usize = 20;

/// Whether newer snapshots hold the data of an older one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Holds {
    No,
    /// The snapshot that would show it has no counts, or was removed.
    Maybe,
    Yes,
}

/// The groups whose paths are in a newer one, with that one and whether it holds their data. `groups` has only good snapshots.
pub(super) fn find<'a>(groups: &'a Groups) -> BTreeMap<&'a Group, (Holds, &'a Group)> {
    let mut all: Vec<Job> =
        groups.iter().filter_map(|(group, series)| Some(Job { group, series, last: series.last()? })).collect();
    all.sort_by_key(|job| job.last.started);
    let mut found: BTreeMap<&Group, (Holds, &Group)> = BTreeMap::new();
    for (number, new) in all.iter().enumerate() {
        let is_open = |old: &&Job| found.get(old.group).is_none_or(|(holds, _)| *holds != Holds::Yes);
        let is_inside = |old: &&Job| old.last.started < new.last.started && new.group.covers(old.group);
        let inside: Vec<&Job> =
            all[..number].iter().rev().filter(is_inside).filter(is_open).take(MOST_COMPARED).collect();
        let is_in = |old: &Job, other: &Job| old.group != other.group && other.group.covers(old.group);
        // Data that was in the repository before may be that of any of them.
        let outermost = inside.iter().filter(|old| !inside.iter().any(|other| is_in(old, other)));
        let kept = outermost.filter(|old| !is_excluded(old.group.paths(), new.last));
        let known = kept.filter_map(|old| old.last.size()).fold(0, u64::saturating_add);
        for (place, old) in inside.iter().enumerate() {
            // Its counts would be those of a job between the two, which was not found to hold this one.
            if !is_named(old.group.paths(), new.last) && inside[..place].iter().any(|newer| is_in(old, newer)) {
                continue;
            }
            let holds = holds(old.series, old.group.paths(), new.series, known);
            let entry = found.entry(old.group).or_insert((holds, new.group));
            *entry = (*entry).max((holds, new.group));
        }
    }
    found
}

struct Job<'a> {
    group: &'a Group,
    series: &'a [&'a Stored],
    last: &'a Stored,
}

/// Whether `new` holds the `paths` of `old`. Both are good snapshots, oldest first. `known` bytes of other jobs may be in it too.
pub(super) fn holds(old: &[&Stored], paths: &[String], new: &[&Stored], known: u64) -> Holds {
    let (Some(first), Some(last), Some(newest)) = (old.first(), old.last(), new.last()) else { return Holds::No };
    let Some(next) = new.iter().find(|stored| stored.started > last.started) else { return Holds::No };
    if last.origin.is_stream || newest.origin.is_stream || is_excluded(paths, newest) {
        return Holds::No;
    }
    let is_small = next.size().zip(last.size()).is_some_and(|(now, before)| now < before / 2);
    if is_named(paths, newest) {
        return if is_small { Holds::Maybe } else { Holds::Yes };
    }
    let Some((size, files)) = last.size().zip(last.files()) else { return Holds::Maybe };
    let shows = |before: Option<&Stored>, stored: &Stored| {
        took_over(before, stored, size.max(known), files).filter(|_| stored.started > first.started)
    };
    let at_start = new.first().filter(|stored| stored.is_first()).and_then(|stored| shows(None, stored));
    let is_later = |pair: &[&Stored]| pair[1].follows(pair[0]) && shows(Some(pair[0]), pair[1]) == Some(true);
    match at_start {
        _ if new.windows(2).any(is_later) => Holds::Yes,
        Some(true) => Holds::Yes,
        Some(false) => Holds::No,
        None if is_small => Holds::No,
        None => Holds::Maybe,
    }
}

/// Whether each path was given to restic itself.
fn is_named(paths: &[String], new: &Stored) -> bool {
    paths.iter().all(|path| new.origin.paths.binary_search(path).is_ok())
}

fn is_excluded(paths: &[String], new: &Stored) -> bool {
    let excludes = new.origin.excludes();
    paths
        .iter()
        .any(|path| root_of(path, &new.origin.paths).is_none_or(|root| excludes.leave_out(root, path) != Some(false)))
}

/// Whether a snapshot has gained nine tenths of so many bytes and files, and those bytes were in the repository before.
fn took_over(before: Option<&Stored>, stored: &Stored, size: u64, files: u64) -> Option<bool> {
    let gained =
        |count: fn(&Stored) -> Option<u64>| Some(count(stored)?.saturating_sub(before.map_or(Some(0), count)?));
    let (more_bytes, more_files) = (gained(Stored::size)?, gained(Stored::files)?);
    let new_bytes = stored.added()?.saturating_sub(more_files.saturating_add(FOLDERS).saturating_mul(ENTRY));
    Some(more_bytes.saturating_sub(new_bytes) >= size - size / 10 && more_files >= files - files / 10)
}
