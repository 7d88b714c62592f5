//! The jobs of an item. An item that is not made of one host and one set of paths may hold several,
//! each with its own pace.

use std::borrow::Cow;
use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};

use super::snapshots::{Series, Stored};
use crate::model::Folders;

/// A path is backed up regularly after so many snapshots.
pub(super) const REGULAR: usize = 3;
/// With more paths, restic is given a list of files, which come and go.
pub(super) const MOST_PATHS: usize = 50;
/// Older sets of paths and excludes are left out of the contents.
const MOST_CONTENTS: usize = 20;
/// A job that runs every hour may rest at night.
pub(super) const SHORTEST_PAUSE: SignedDuration = SignedDuration::from_hours(26);
/// The pauses of so long a time show the pace of a job, with its weekends.
pub(super) const RECENT: SignedDuration = SignedDuration::from_hours(15 * 24);

/// The good snapshots of one set of host, paths and excludes.
pub(super) struct Job<'a> {
    pub(super) series: Series<'a>,
    pub(super) newest: &'a Stored,
    /// Whether it still runs, as far as the other snapshots of its item show.
    pub(super) is_current: bool,
}

/// The jobs of an item, the most recent first.
pub(super) fn jobs<'a>(good: &[&'a Stored]) -> Vec<Job<'a>> {
    let Some(newest) = good.last() else {
        return Vec::new();
    };
    let mut seen = BTreeSet::new();
    let mut later = BTreeSet::new();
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

/// Whether at `time` a job has paused for no longer than one and a half times its longest recent
/// pause.
pub(super) fn is_in_time(series: &[&Stored], time: Timestamp) -> bool {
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

/// `None` if the snapshot is of a pipe, or has no absolute path.
pub(super) fn folders(stored: &Stored) -> Option<Folders> {
    let origin = &stored.origin;
    let paths: Vec<String> = origin
        .paths
        .iter()
        .filter(|path| path.starts_with('/'))
        .cloned()
        .collect();
    if paths.is_empty() || origin.is_stream {
        return None;
    }
    Some(Folders {
        host: origin.host.to_string(),
        paths,
        excludes: origin.excludes(),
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
