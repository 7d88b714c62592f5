//! Jobs with the same host and paths that only their tags tell apart, such as two dumps from
//! `--stdin`.
//!
//! Tags also name dates, versions and occasions. A split by those would raise an alert for each of
//! them, so a group is split only if there is a sign that the data differs.

use std::collections::BTreeMap;

use super::parse::GroupBy;
use super::snapshots::{Groups, Series, Stored, alternate, last_start};

/// With more sets of tags, they are no names of jobs.
const MOST_JOBS: usize = 100;

/// Words that say when or why a backup was made.
const OCCASIONS: &str = "hourly daily nightly weekly monthly quarterly yearly annual morning noon evening night \
    monday tuesday wednesday thursday friday saturday sunday mon tue wed thu fri sat sun \
    january february march april may june july august september october november december \
    jan feb mar apr jun jul aug sep oct nov dec \
    auto automatic automated scheduled cron manual adhoc initial first final latest keep rewrite repaired";
/// The first words of such tags as `before-upgrade`.
const BEGINNINGS: [&str; 6] = ["pre", "post", "before", "after", "manual", "keep"];

/// The snapshots with one set of tags.
struct Tagged<'a> {
    tags: Vec<String>,
    series: Series<'a>,
}

/// The tags that may be the name of a job.
pub(super) fn of_job(tags: &[String]) -> Vec<String> {
    let is_name = |tag: &&String| {
        let tag = tag.to_lowercase();
        let beginning = tag.split(['-', '_', ' ', ':']).next().unwrap_or_default();
        // Dates, versions and hashes have more digits than `db1` or `pg16`.
        tag.matches(|letter: char| letter.is_ascii_digit()).count() < 3
            && !BEGINNINGS.contains(&beginning)
            && !OCCASIONS.split(' ').any(|word| word == tag)
    };
    tags.iter().filter(is_name).cloned().collect()
}

/// Splits the groups that hold several jobs. The second result has snapshots that may be of any of
/// them.
pub(super) fn split(groups: Groups<'_>) -> (Groups<'_>, Groups<'_>) {
    let (mut split, mut others) = (Groups::new(), Groups::new());
    for (group, series) in groups {
        let (jobs, unclear) = jobs(&series);
        if jobs.len() < 2 {
            split.insert(group, series);
            continue;
        }
        let by = GroupBy {
            tags: true,
            ..GroupBy::USUAL
        };
        for (list, groups) in [(jobs, &mut split), (unclear, &mut others)] {
            for Tagged { tags, mut series } in list {
                series.sort_by_key(|stored| stored.started);
                groups.insert(by.group(group.host(), group.paths(), &tags), series);
            }
        }
    }
    (split, others)
}

/// The jobs in a series, and what fits several of them.
fn jobs<'a>(series: &Series<'a>) -> (Vec<Tagged<'a>>, Vec<Tagged<'a>>) {
    let (mut by_tags, mut names) = (BTreeMap::<Vec<String>, Series>::new(), BTreeMap::new());
    for stored in series {
        let tags = names
            .entry(&stored.origin.tags)
            .or_insert_with(|| of_job(&stored.origin.tags));
        by_tags.entry(tags.clone()).or_default().push(stored);
    }
    if by_tags.len() > MOST_JOBS {
        return (Vec::new(), Vec::new());
    }
    let mut all: Vec<Tagged> = by_tags
        .into_iter()
        .map(|(tags, series)| Tagged { tags, series })
        .collect();
    all.sort_by_key(|tagged| {
        (
            tagged.tags.is_empty(),
            std::cmp::Reverse(tagged.series.len()),
        )
    });
    let (mut jobs, mut joining, mut unclear) = (Vec::<Tagged>::new(), Vec::new(), Vec::new());
    for tagged in all {
        let fitting: Vec<usize> = (0..jobs.len())
            .filter(|job| !tagged.is_other_job(&jobs[*job]))
            .collect();
        match fitting[..] {
            [] => jobs.push(tagged),
            [job] => joining.push((job, tagged.series)),
            _ => unclear.push(tagged),
        }
    }
    for (job, series) in joining {
        jobs[job].series.extend(series);
    }
    (jobs, unclear)
}

impl Tagged<'_> {
    fn is_other_job(&self, other: &Tagged) -> bool {
        let is_side_by_side = alternate(&self.series, &other.series);
        // The path of a stream says nothing about its data, so its tags do. `run-1` and `run-2` may
        // be runs of one job.
        let is_stream = [self, other]
            .iter()
            .all(|tagged| tagged.series.iter().any(|stored| stored.origin.is_stream));
        let has_own = |one: &Tagged, other: &Tagged| {
            let is_in_other = |tag: &String| {
                other.tags.iter().any(|known| {
                    known == tag || !is_side_by_side && letters(known).eq(letters(tag))
                })
            };
            !one.tags.iter().all(is_in_other)
        };
        is_stream && has_own(self, other) && has_own(other, self)
            || is_side_by_side && sizes_differ(&self.series, &other.series)
    }
}

fn letters(tag: &str) -> impl Iterator<Item = char> {
    tag.chars().filter(|letter| !letter.is_ascii_digit())
}

/// Whether the last two of the series that ended first both differ by more than a fifth from the
/// other's snapshots around them.
fn sizes_differ(one: &Series, other: &Series) -> bool {
    let (mut ended, mut other) = if last_start(one) < last_start(other) {
        (one.clone(), other.clone())
    } else {
        (other.clone(), one.clone())
    };
    // A job that begins to store nothing is still the same job.
    for series in [&mut ended, &mut other] {
        series.retain(|stored| stored.size() > Some(0));
    }
    !ended.is_empty()
        && ended.iter().rev().take(2).all(|stored| {
            let next = other.partition_point(|other| other.started < stored.started);
            let differs = |other: &&Stored| {
                stored
                    .size()
                    .zip(other.size())
                    .is_some_and(|(a, b)| a.abs_diff(b) > a.max(b) / 5)
            };
            other
                .iter()
                .take(next + 1)
                .skip(next.saturating_sub(1))
                .all(differs)
        })
}
