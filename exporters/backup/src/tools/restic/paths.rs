//! The paths in the snapshots of an item: which of them are still backed up, and which were and are
//! not any more.

use std::collections::{BTreeMap, BTreeSet};

use jiff::SignedDuration;

use super::hosts;
use super::jobs::{Job, MOST_PATHS, RECENT, REGULAR, SHORTEST_PAUSE, folders, is_in_time, jobs};
use super::parse::group::root_of;
use super::read_back::Proofs;
use super::replaced::{Holds, holds};
use super::snapshots::{Series, Stored};
use crate::model::{Content, Held, Storage};

/// The paths that are or were backed up regularly.
#[derive(Default)]
pub(super) struct Regular<'a> {
    pub(super) present: Vec<&'a String>,
    /// With the last snapshot that has it.
    pub(super) missing: Vec<(&'a String, &'a Stored)>,
}

/// `good` has the good snapshots of an item, oldest first.
pub(super) fn regular<'a>(good: &[&'a Stored], proofs: &Proofs) -> Regular<'a> {
    let mut regular = Regular::default();
    let Some(newest) = good.last().filter(|_| {
        good.iter()
            .all(|stored| stored.origin.paths.len() <= MOST_PATHS)
    }) else {
        return regular;
    };
    let mut by_path = BTreeMap::<&String, Series>::new();
    for stored in good {
        stored
            .origin
            .paths
            .iter()
            .for_each(|path| by_path.entry(path).or_default().push(stored));
    }
    by_path.retain(|path, series| series.len() >= REGULAR && !is_changing(path));
    // A path that was missing is back with its first snapshot.
    regular.present.extend(
        newest
            .origin
            .paths
            .iter()
            .filter(|path| !by_path.contains_key(path) && !is_changing(path)),
    );
    for (path, series) in by_path.iter().filter(|_| by_path.len() <= MOST_PATHS) {
        let last = series[series.len() - 1];
        let is_kept_up = last.started.duration_since(series[0].started) < SHORTEST_PAUSE
            || is_in_time(series, newest.started);
        if is_kept_up && !was_dropped(path, series, good) {
            regular.present.push(path);
            continue;
        }
        let is_above = |stored: &&Stored| {
            root_of(path, &stored.origin.paths).is_some_and(|root| root != *path)
        };
        let above: Series = good.iter().copied().filter(is_above).collect();
        match holds(series, std::slice::from_ref(path), &above, proofs) {
            Holds::Yes => {}
            // Nothing shows it. The path is in neither list, and the model keeps what it knew.
            Holds::Maybe if last.size().is_some() => {}
            _ => regular.missing.push((path, last)),
        }
    }
    regular
}

/// Whether a path has a date or a long number in it, or is a temporary one.
fn is_changing(path: &str) -> bool {
    path.starts_with("/tmp/")
        || path
            .split(|letter: char| {
                !letter.is_ascii_digit() && !['-', '_', '/', '.'].contains(&letter)
            })
            .any(|run| run.matches(|letter: char| letter.is_ascii_digit()).count() >= 6)
}

/// Whether the job that had this path in each of its recent runs has run at its usual time with
/// only its other paths.
fn was_dropped(path: &String, series: &[&Stored], good: &[&Stored]) -> bool {
    let [.., previous, last] = series else {
        return false;
    };
    let is_rest = |stored: &&&Stored| {
        let paths = &stored.origin.paths;
        !paths.contains(path)
            && paths.iter().all(|other| last.origin.paths.contains(other))
            && (stored.origin.host == last.origin.host
                || hosts::generated(&stored.origin.host).is_some())
    };
    let recent = good
        .iter()
        .filter(|stored| stored.started > series[0].started);
    let rest = recent
        .filter(is_rest)
        .map(|stored| stored.started.duration_since(last.started));
    let rest: Vec<SignedDuration> = rest.filter(|since| *since > -RECENT).collect();
    // An earlier one is of another job, or was made by hand.
    let pause = last.started.duration_since(previous.started);
    rest.first().is_some_and(SignedDuration::is_positive)
        && rest
            .last()
            .is_some_and(|since| *since >= pause * 3 / 4 || pause < SignedDuration::from_mins(10))
}

/// Whether jobs with other hosts or paths take turns, so that one snapshot says nothing about the
/// size of the next.
pub(super) fn take_turns(good: &[&Stored]) -> bool {
    let Some(newest) = good.last() else {
        return false;
    };
    let recent = good
        .iter()
        .filter(|stored| newest.started.duration_since(stored.started) < RECENT * 5);
    let returns = |mut jobs: Vec<(&str, &[String])>| {
        jobs.dedup();
        let mut seen = BTreeSet::new();
        jobs.into_iter()
            .filter(|job| !seen.insert(*job))
            .collect::<BTreeSet<_>>()
            .len()
            > 1
    };
    // The host of a job may change at each run.
    returns(
        recent
            .clone()
            .map(|stored| ("", &*stored.origin.paths))
            .collect(),
    ) || returns(
        recent
            .map(|stored| (&*stored.origin.host, &*stored.origin.paths))
            .collect(),
    )
}

/// The folders of each job, with the time of its newest snapshot that was read back, or else of its
/// newest.
pub(super) fn contents(good: &[&Stored], storage: &Storage, proofs: &Proofs) -> Vec<Content> {
    let content = |Job {
                       series,
                       newest,
                       is_current,
                   }| {
        let time = proofs
            .newest(&series)
            .map_or(newest, |(read, _)| read)
            .started;
        Some(Content {
            held: Held::Folders(folders(newest)?),
            time,
            is_current,
            storage: storage.clone(),
        })
    };
    jobs(good).into_iter().filter_map(content).collect()
}
