//! What it means for the backups of a folder that some of its dumps were read to their end.

use std::collections::BTreeMap;

use super::rounds::counts;
use super::series::{ONE_RUN, Regular, limit};
use super::{Dump, note};
use crate::model::read_back::ReadBack;
use crate::model::{Backup, Item, Outcome};

/// What is known of the content of a file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Check {
    /// It is not read.
    #[default]
    None,
    /// It is not read back, for this reason.
    Skipped(&'static str),
    /// It is intact, and holds nothing.
    Empty,
    /// It will be read, or may still grow.
    Pending,
    /// It was intact at this time, in seconds since 1970.
    Whole(i64),
    /// It is cut off or damaged.
    Broken,
}

/// No backup is good from a broken dump on, until its series has the next one or has stopped.
/// `dumps` are given oldest first.
pub(super) fn refuse_broken(item: &mut Item, dumps: &[Dump], regular: &BTreeMap<String, Regular>) {
    for (place, dump) in dumps.iter().enumerate() {
        if dump.check != Check::Broken {
            continue;
        }
        let (earlier, later) = (&dumps[..place], &dumps[place + 1..]);
        let stops = match regular.get(dump.series()) {
            Some(series) => limit(dump.time, series.pause),
            None if regular.is_empty() => dump.time + ONE_RUN,
            None => dump.time + 1,
        };
        let next = later.iter().find(|next| next.series() == dump.series());
        let spoilt = dump.time..next.map_or(stops, |next| next.time.min(stops));

        let mut is_counted = false;
        for backup in &mut item.backups {
            let time = backup.finished.as_second();
            if spoilt.contains(&time) {
                let is_alone = time == dump.time && regular.len() <= 1;
                backup.outcome = if is_alone {
                    Outcome::Failed
                } else {
                    Outcome::Partial
                };
                is_counted = true;
            }
        }
        if is_counted && next.is_none() {
            item.problem = note("cut off or damaged:", [dump.name()].into_iter());
        }

        // Its run may have counted as good before this file came. That backup was not deleted.
        let of_run = earlier.iter().filter(|one| dump.time - one.time <= ONE_RUN);
        for finished in of_run.map(|one| one.backup().finished) {
            if is_counted && item.backups.iter().all(|one| one.finished != finished) {
                item.backups.push(Backup::new(finished, Outcome::Partial));
            }
        }
    }
}

/// When the backup was read back: the newest dump of each series that goes on, apart from broken
/// and empty ones. `None` unless all of those were.
pub(super) fn read_back(dumps: &[Dump], regular: &BTreeMap<String, Regular>) -> Option<ReadBack> {
    let usable = dumps
        .iter()
        .filter(|dump| dump.check != Check::Broken && !dump.is_empty());
    let newest = usable.clone().next_back()?.time;
    // One with another name may stand in for a series.
    let last_good = usable.clone().rfind(|dump| counts(dump, regular));
    if last_good.is_some_and(|dump| !matches!(dump.check, Check::Whole(_))) {
        return None;
    }
    let by_series: BTreeMap<&str, &Dump> = usable.map(|dump| (dump.series(), dump)).collect();

    let mut times = Vec::new();
    for (name, dump) in by_series {
        let is_current = match regular.get(name) {
            Some(series) => newest <= limit(dump.time, series.pause),
            None => regular.is_empty() && newest - dump.time <= ONE_RUN,
        };
        match dump.check {
            _ if !is_current => {}
            Check::Whole(time) => times.push(time),
            _ => return None,
        }
    }
    Some(ReadBack {
        sampled: BTreeMap::from([(String::new(), times.into_iter().min()?)]),
        ..ReadBack::default()
    })
}
