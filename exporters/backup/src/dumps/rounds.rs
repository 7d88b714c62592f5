//! Backups from regular series of files. The files of one run are one backup; if there are several
//! series, each is a part of it.
//!
//! Its size is that of the newest file with data of every series together, so that neither their
//! order nor their pace changes it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::parse::file_name::is_incremental;
use super::series::{DAY, HOUR, ONE_RUN, Regular, limit};
use super::{Dump, NOTHING_IN, note};
use crate::model::{Item, Part, Parts, Reading};

/// So many of the newest backups have their parts.
const WITH_PARTS: usize = 10;

/// A series up to some moment.
struct Latest<'d> {
    series: &'d Regular,
    /// Its newest file; `None` if that is deleted, or still to come.
    dump: Option<&'d Dump>,
    /// Of the newest file with data.
    size: Option<u64>,
    files: Option<u64>,
}

struct Rounds<'d> {
    latest: BTreeMap<&'d str, Latest<'d>>,
    /// For each series the file after which its part must be given: the newest with data, or else
    /// the oldest.
    telling: BTreeMap<&'d str, &'d Dump>,
    now: i64,
}

/// The reading for some files, oldest first. `is_writing`: there are more, which are not whole yet.
pub(super) fn reading(
    dumps: &[Dump],
    regular: &BTreeMap<String, Regular>,
    now: i64,
    is_writing: bool,
) -> Reading {
    let (counted, others): (Vec<&Dump>, Vec<&Dump>) =
        dumps.iter().partition(|dump| counts(dump, regular));
    let has_parts = regular.len() > 1 || counted.iter().any(|dump| is_incremental(&dump.of.series));
    let mut rounds = Rounds::new(&counted, regular, now);
    let runs = runs(&counted);
    let mut item = Item {
        sizes_vary: !has_parts && regular.values().any(|one| one.sizes_vary),
        ..Item::default()
    };
    for (run, later) in runs.iter().zip((0..runs.len()).rev()) {
        rounds.add(run);
        let Some(newest) = run.iter().rfind(|dump| !dump.is_empty()) else {
            item.backups.extend(run.last().map(|dump| dump.backup()));
            continue;
        };
        let mut backup = newest.backup();
        if has_parts {
            (backup.size, backup.files) = (
                rounds.sum(|latest| latest.size),
                rounds.sum(|latest| latest.files),
            );
        }
        if has_parts && (later < WITH_PARTS || run.iter().any(|dump| rounds.is_telling(dump))) {
            backup.parts = rounds
                .parts(newest.time, later == 0, is_writing)
                .map(Arc::new);
        }
        item.backups.push(backup);
    }
    let empty = runs
        .last()
        .into_iter()
        .flat_map(|run| run.iter())
        .filter(|dump| dump.is_empty());
    item.problem = note(NOTHING_IN, empty.map(|dump| dump.name.as_str()));
    let others = others.iter().rev().map(|dump| dump.name.as_str());
    Reading {
        notes: note("Left out, because no job writes it regularly:", others)
            .into_iter()
            .collect(),
        ..Reading::of_one(item)
    }
}

/// Whether a file is a backup. One with an unusual name is, if it stands in for a series: its job
/// may have been changed.
pub(super) fn counts(dump: &Dump, regular: &BTreeMap<String, Regular>) -> bool {
    let stands_in = |series: &Regular| {
        let is_due = dump.time.saturating_sub(series.last) >= series.pause.min(DAY) * 2 / 3;
        is_due
            && !dump.is_empty()
            && dump
                .size
                .zip(series.size)
                .is_none_or(|(size, usual)| size >= usual / 2)
    };
    let series = &dump.of.series;
    regular.contains_key(series)
        || is_incremental(series)
        || dump.files == Some(0)
        || regular.values().any(stands_in)
}

/// A run ends when one of its series comes again, or after some hours.
fn runs<'r, 'd>(dumps: &'r [&'d Dump]) -> Vec<&'r [&'d Dump]> {
    let (mut runs, mut start, mut seen) = (Vec::new(), 0, BTreeSet::new());
    for (place, dump) in dumps.iter().enumerate() {
        let first = dumps[start];
        let is_alone = place > start && (dump.files == Some(0) || first.files == Some(0));
        if is_alone || seen.contains(&dump.of.series) || dump.time - first.time > ONE_RUN {
            runs.push(&dumps[start..place]);
            (start, seen) = (place, BTreeSet::new());
        }
        seen.insert(&dump.of.series);
    }
    runs.extend(dumps.get(start..).filter(|run| !run.is_empty()));
    runs
}

impl<'d> Rounds<'d> {
    fn new(dumps: &[&'d Dump], regular: &'d BTreeMap<String, Regular>, now: i64) -> Rounds<'d> {
        let latest = |series: &'d Regular| Latest {
            series,
            dump: None,
            size: series.size,
            files: None,
        };
        let mut telling = BTreeMap::new();
        for dump in dumps {
            let known = telling.entry(dump.of.series.as_str()).or_insert(*dump);
            *known = if dump.is_empty() { *known } else { *dump };
        }
        Rounds {
            latest: regular
                .iter()
                .map(|(name, series)| (name.as_str(), latest(series)))
                .collect(),
            telling,
            now,
        }
    }

    fn is_telling(&self, dump: &Dump) -> bool {
        self.telling
            .get(dump.of.series.as_str())
            .is_some_and(|telling| std::ptr::eq(*telling, dump))
    }

    fn add(&mut self, run: &[&'d Dump]) {
        for dump in run {
            let Some(latest) = self.latest.get_mut(dump.of.series.as_str()) else {
                continue;
            };
            latest.dump = Some(dump);
            if !dump.is_empty() {
                (latest.size, latest.files) = (dump.size, dump.files);
            }
        }
    }

    fn sum(&self, value: fn(&Latest) -> Option<u64>) -> Option<u64> {
        let steady = self
            .latest
            .values()
            .filter(|latest| !latest.series.sizes_vary);
        steady.filter_map(value).reduce(u64::saturating_add)
    }

    /// The series that have not stopped by the run that ended at `time`. `None` while a file that
    /// belongs to it may still come.
    fn parts(&self, time: i64, is_newest: bool, is_writing: bool) -> Option<Parts> {
        let mut parts = Parts::new();
        for (name, latest) in &self.latest {
            let Regular {
                pause,
                last,
                sizes_vary,
                ..
            } = *latest.series;
            let limit = limit(last, pause);
            if limit < time + (pause / 2).min(12 * HOUR) {
                let goes_on = is_newest && (is_writing || self.now < time + (pause / 4).min(HOUR));
                if self.now <= limit || goes_on {
                    return None;
                }
                continue;
            }
            let size = match latest.dump {
                // The model takes a part that never had data for one that needs none.
                Some(dump) if dump.is_empty() => {
                    (dump.time == last || !self.is_telling(dump)).then_some(0)
                }
                _ => latest.size.filter(|_| !sizes_vary),
            };
            parts.insert(
                (*name).to_owned(),
                Part {
                    size,
                    is_listed: false,
                },
            );
        }
        Some(parts)
    }
}
