//! Datasets of ZFS whose snapshots are made regularly, and copies that are received.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_service::lock;
use gjallarhorn_zfs::source::datasets::Datasets;
use gjallarhorn_zfs::source::machine::Machine;
use jiff::Timestamp;

use super::jobs::Times;
use super::proposal::{Proposal, clean, scalar};
use super::{Shared, unread};
use crate::model::utc;
use crate::tools::Paths;
use crate::tools::zfs::child;
use crate::tools::zfs::datasets::survey_pools;
use crate::tools::zfs::parse::snapshot_name::Series;
use crate::tools::zfs::survey::{self, Survey};
use crate::tools::zfs::tree::{self, path_below};

#[cfg(test)]
mod tests;

/// Datasets that are copies, each with its original if that is on this machine.
type Copies<'a> = BTreeMap<&'a str, Option<&'a str>>;

/// Looks through all pools.
pub(super) fn search(paths: &Paths, findings: &Shared) {
    match Machine::new(&paths.root).pools() {
        Err(failure) if failure.is_absent() => {}
        Ok(pools) if pools.is_empty() => {}
        pools => match pools.and_then(|_| child::datasets(paths)) {
            Ok(mut datasets) => propose(
                &mut datasets,
                utc(gjallarhorn_service::Timestamp::now()),
                findings,
            ),
            Err(failure) => unread(findings, &failure),
        },
    }
}

/// One target for the regular snapshots of each pool, and one for each copy.
fn propose(datasets: &mut Datasets, now: Timestamp, findings: &Shared) {
    let mut surveys = BTreeMap::new();
    let (all, unreadable) = match survey_pools(datasets, &mut surveys, now) {
        Ok(found) => found,
        Err(failure) => return unread(findings, &failure),
    };
    unreadable
        .iter()
        .for_each(|(_, failure)| unread(findings, failure));
    let copies = survey::copies(&all, &surveys, now);
    let tops = tops(&copies, &surveys);
    // One that was moved here has the snapshots of its old place, and gets no new ones.
    let is_moved = |name: &str| {
        surveys
            .range(name.to_owned()..)
            .filter(|(below, _)| path_below(below, name).is_some())
            .all(|(_, survey)| survey.was_received())
    };
    let moved = surveys
        .keys()
        .filter(|name| !copies.contains_key(name.as_str()) && is_moved(name));
    let foreign: Copies<'_> = moved
        .map(|name| (name.as_str(), None))
        .chain(tops.clone())
        .collect();
    lock(findings).datasets.extend(all.keys().cloned());
    let own = all
        .keys()
        .filter(|name| !name.contains('/'))
        .filter_map(|pool| of_pool(pool, &surveys, &foreign));
    let received = tops.iter().map(|(copy, original)| of_copy(copy, *original));
    lock(findings).others.extend(own.chain(received));
}

/// The copies that are below no other. Several that only share a parent without snapshots are one.
fn tops<'a>(copies: &Copies<'a>, surveys: &BTreeMap<String, Survey>) -> Copies<'a> {
    let is_top = |name: &str| {
        name.match_indices('/')
            .all(|(end, _)| !copies.contains_key(&name[..end]))
    };
    let mut groups = BTreeMap::<_, Copies<'a>>::new();
    for (&copy, &original) in copies.iter().filter(|(name, _)| is_top(name)) {
        let parents = copy
            .rsplit_once('/')
            .and_then(|(parent, last)| match original {
                Some(original) => Some((
                    parent,
                    Some(original.strip_suffix(last)?.strip_suffix('/')?),
                )),
                None => Some((parent, None)),
            });
        groups.entry(parents).or_default().insert(copy, original);
    }
    let has_only = |parent: &str, group: &Copies<'_>| {
        let is_in_group = |name: &str| group.keys().any(|copy| path_below(name, copy).is_some());
        let mut below = surveys
            .iter()
            .filter(|(name, _)| path_below(name, parent).is_some());
        below.all(|(name, survey)| !survey.has_snapshots() || is_in_group(name))
    };
    let merged = groups
        .into_iter()
        .flat_map(|(parents, group)| match parents {
            Some(parents) if group.len() > 1 && has_only(parents.0, &group) => {
                Copies::from([parents])
            }
            _ => group,
        });
    merged.collect()
}

/// One target for all datasets of a pool whose snapshots are made there regularly.
fn of_pool(
    pool: &str,
    surveys: &BTreeMap<String, Survey>,
    copies: &Copies<'_>,
) -> Option<Proposal> {
    let is_own = |name: &str| {
        tree::pool(name) == pool && copies.keys().all(|copy| path_below(name, copy).is_none())
    };
    let (mut found, mut series) = (Vec::new(), BTreeSet::new());
    for (name, survey) in surveys.iter().filter(|(name, _)| is_own(name)) {
        // Those of syncoid belong to a copy.
        let mut regular = survey
            .series
            .iter()
            .filter(|of| ![Series::Other, Series::SYNCOID].contains(of))
            .peekable();
        found.extend(regular.peek().map(|_| name.as_str()));
        series.extend(regular.map(|series| series.label()));
    }
    let dataset = common(&found)?;
    let count = if found.len() == 1 {
        "a dataset".to_owned()
    } else {
        format!("{} datasets", found.len())
    };
    let mut keys = vec![
        ("dataset", scalar(dataset)),
        ("recursive", (found.len() > 1).to_string()),
    ];
    let below: Vec<&str> = copies
        .keys()
        .copied()
        .filter(|copy| path_below(copy, dataset).is_some())
        .collect();
    if found.len() > 1 && !below.is_empty() {
        keys.push(("exclude", serde_json::Value::from(below).to_string()));
    }
    let labels = Vec::from_iter(series).join(", ");
    Some(Proposal {
        name: clean(dataset.rsplit('/').next().unwrap_or(dataset)),
        about: vec![format!(
            "ZFS snapshots ({labels}) of {count}. They are lost if the pool is."
        )],
        kind: "zfs",
        keys,
        times: None,
        settings: Vec::new(),
    })
}

/// A copy is due when it is sent, however often its snapshots are made.
fn of_copy(copy: &str, original: Option<&str>) -> Proposal {
    let mut keys = vec![("dataset", scalar(copy)), ("recursive", true.to_string())];
    keys.extend(original.map(|original| ("replica-of", scalar(original))));
    let of = original.unwrap_or("a dataset of another machine");
    Proposal {
        name: clean(copy),
        about: vec![format!(
            "A ZFS copy of {of}. `every` is the time from one replication to the next."
        )],
        kind: "zfs",
        keys,
        times: Some(Times::Unknown),
        settings: Vec::new(),
    }
}

/// The dataset that all of these are, or are below of.
fn common<'a>(datasets: &[&'a str]) -> Option<&'a str> {
    let mut common = *datasets.first()?;
    while !datasets
        .iter()
        .all(|dataset| path_below(dataset, common).is_some())
    {
        common = common.rsplit_once('/')?.0;
    }
    Some(common)
}
