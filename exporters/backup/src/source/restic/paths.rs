//! The paths in the snapshots of an item: which of them are still backed up, and which were and are
//! not any more.
//!
//! An item that is not made of one host and one set of paths may hold several jobs, each with its
//! own pace.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};

use super::hosts;
use super::read_back::Proofs;
use super::replaced::{Holds, holds};
use super::snapshots::{Series, Stored};
use crate::model::{Content, Folders, Held, Storage};
use crate::parse::restic::group::root_of;

/// A path is backed up regularly after so many snapshots.
const REGULAR: usize = 3;
/// With more paths, restic is given a list of files, which come and go.
pub(super) const MOST_PATHS: usize = 50;
/// Older sets of paths and excludes are left out of the contents.
const MOST_CONTENTS: usize = 20;
/// A job that runs every hour may rest at night.
const SHORTEST_PAUSE: SignedDuration = SignedDuration::from_hours(26);
/// The pauses of so long a time show the pace of a job, with its weekends.
const RECENT: SignedDuration = SignedDuration::from_hours(15 * 24);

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

/// Whether at `time` a job has paused for no longer than one and a half times its longest recent
/// pause.
fn is_in_time(series: &[&Stored], time: Timestamp) -> bool {
    let Some(last) = series.last() else {
        return false;
    };
    // `restic forget` makes pauses look longer than they were.
    let is_whole = |pair: &[&Stored]| pair[1].follows(pair[0]) || pair[1].is_first();
    let has_whole = series.windows(2).any(is_whole);
    let pairs = series
        .windows(2)
        .rev()
        .filter(|pair| !has_whole || is_whole(pair))
        .enumerate();
    let recent = pairs.take_while(|(number, pair)| {
        *number < REGULAR || last.started.duration_since(pair[0].started) < RECENT
    });
    let longest = recent
        .map(|(_, pair)| pair[1].started.duration_since(pair[0].started))
        .max()
        .unwrap_or_default();
    time.duration_since(last.started) <= (longest + longest / 2).max(SHORTEST_PAUSE)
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

/// The good snapshots of one set of host, paths and excludes.
pub(super) struct Job<'a> {
    pub(super) series: Series<'a>,
    pub(super) newest: &'a Stored,
    /// Whether it still runs, as far as the other snapshots of its item show.
    is_current: bool,
}

/// The jobs of an item, the most recent first.
pub(super) fn jobs<'a>(good: &[&'a Stored]) -> Vec<Job<'a>> {
    let Some(newest) = good.last() else {
        return Vec::new();
    };
    let (mut seen, mut later) = (BTreeSet::new(), BTreeSet::new());
    let lasts = good
        .iter()
        .rev()
        .filter(|stored| seen.insert(job_of(stored)));
    let mut jobs = Vec::new();
    for last in lasts.take(MOST_CONTENTS) {
        let origin = &last.origin;
        let job: Series = good
            .iter()
            .copied()
            .filter(|stored| job_of(stored) == job_of(last))
            .collect();
        let is_superseded = origin
            .paths
            .iter()
            .any(|path| later.contains(&(&origin.host, path)));
        later.extend(origin.paths.iter().map(|path| (&origin.host, path)));
        // A job that takes turns with another is not ended by the other's snapshots.
        let others = good
            .iter()
            .filter(|stored| stored.started > job[0].started && stored.started < last.started);
        let takes_turns = others.count() + 2 > job.len() && job.len() > 1;
        let is_current = (!is_superseded || takes_turns) && is_in_time(&job, newest.started);
        jobs.push(Job {
            series: job,
            newest: last,
            is_current,
        });
    }
    jobs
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

/// `None` if the snapshot is of a pipe, or has no absolute path.
pub(super) fn folders(stored: &Stored) -> Option<Folders> {
    let origin = &stored.origin;
    let paths: Vec<String> = origin
        .paths
        .iter()
        .filter(|path| path.starts_with('/'))
        .cloned()
        .collect();
    let (host, excludes) = (origin.host.to_string(), origin.excludes());
    (!paths.is_empty() && !origin.is_stream).then(|| Folders {
        host,
        paths,
        excludes,
        crosses_mounts: None,
        size: stored.size(),
    })
}

/// `/tank/photos` for `/tank/photos/.zfs/snapshot/NAME`.
pub(super) fn without_zfs_snapshot(path: &str) -> Cow<'_, str> {
    let Some((dataset, rest)) = path.split_once("/.zfs/snapshot/") else {
        return path.into();
    };
    match rest.split_once('/') {
        Some((_, below)) => format!("{dataset}/{below}").into(),
        None if dataset.is_empty() => "/".into(),
        None => dataset.into(),
    }
}

fn job_of(stored: &Stored) -> (&str, Vec<Cow<'_, str>>, &[String]) {
    let origin = &stored.origin;
    let paths = origin.paths.iter().map(|path| without_zfs_snapshot(path));
    (&origin.host, paths.collect(), &origin.excludes)
}
