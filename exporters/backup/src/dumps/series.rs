//! Which series of files come regularly. Their times are remembered, because a job may overwrite
//! its file or keep only the newest.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Dump;
use super::parse::file_name::{is_dump, is_incremental};

pub(super) const HOUR: i64 = 3600;
pub(super) const DAY: i64 = 24 * HOUR;
/// What was not written to for so long is complete (seconds).
pub(crate) const QUIET: i64 = 600;
/// Files of a series that are further apart were not written in one run.
pub(crate) const ONE_RUN: i64 = 6 * HOUR;
/// No more series are watched.
pub(super) const MOST_SERIES: usize = 100;
/// So many files of a series say what is usual, and so many times are remembered.
const LOOKED_AT: usize = 40;
const REMEMBERED: usize = 16;
/// A series that has ended is remembered for so long, and one that was not regular for so long.
const LONGEST_ENDED: i64 = 365 * DAY;
const LONGEST_PACE: i64 = 32 * DAY;

/// What is remembered, by series.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Memory(BTreeMap<String, Known>);

/// Times are seconds since 1970.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
struct Known {
    first: i64,
    /// Of its newest files, oldest first.
    times: Vec<i64>,
    /// The longest usual time between two of them, once they have come regularly.
    pause: Option<i64>,
    /// Of the newest one with data.
    size: Option<u64>,
    /// Whether its job writes other names now.
    is_renamed: bool,
    /// Its newest file that has counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    taken: Option<Taken>,
}

/// A dump that was looked into and counted. It stands in for its file while the job overwrites
/// that, also after a restart. Times are seconds since 1970.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) struct Taken {
    pub(super) name: String,
    pub(super) time: i64,
    pub(super) size: Option<u64>,
    pub(super) files: Option<u64>,
    /// When it was read back.
    pub(super) read: Option<i64>,
    pub(super) is_broken: bool,
}

/// A series that comes regularly, or did.
pub(super) struct Regular {
    /// The longest usual time between two files (seconds).
    pub(super) pause: i64,
    /// The time of its newest file, which may be deleted.
    pub(super) last: i64,
    /// The remembered size of the newest one with data.
    pub(super) size: Option<u64>,
    /// Whether it has full and incremental backups.
    pub(super) sizes_vary: bool,
}

/// When a series has stopped whose newest file is of this time.
pub(super) fn limit(last: i64, pause: i64) -> i64 {
    last.saturating_add(pause).saturating_add(pause / 3)
}

/// How many full backups the longest series has; 0 if names do not tell them from incremental ones.
pub(super) fn generations(dumps: &[Dump], regular: &BTreeMap<String, Regular>) -> usize {
    if regular.values().any(|series| series.sizes_vary) {
        return 0;
    }
    let mut counts = BTreeMap::<&str, usize>::new();
    for dump in dumps.iter().filter(|dump| !is_incremental(&dump.of.series)) {
        *counts.entry(&dump.of.series).or_default() += 1;
    }
    counts.into_values().max().unwrap_or(0)
}

/// The times of the files of each series, if there are several. A chain of full and incremental
/// backups may begin anew, and is left out.
pub(super) fn times(
    dumps: &[Dump],
    regular: &BTreeMap<String, Regular>,
) -> BTreeMap<String, Vec<i64>> {
    let is_steady = |dump: &&Dump| {
        regular
            .get(dump.series())
            .is_some_and(|one| !one.sizes_vary)
    };
    let mut times = BTreeMap::<String, Vec<i64>>::new();
    for dump in dumps.iter().filter(|_| regular.len() > 1).filter(is_steady) {
        let series = dump.series().to_owned();
        times.entry(series).or_default().push(dump.time);
    }
    times
}

impl Memory {
    /// Takes over the files that exist, oldest first, and returns the series that come regularly.
    /// `None` if there are too many.
    pub(super) fn update(&mut self, dumps: &[Dump], now: i64) -> Option<BTreeMap<String, Regular>> {
        let mut listed: BTreeMap<&str, Vec<&Dump>> = BTreeMap::new();
        // An empty folder does not say which files it should have.
        for dump in dumps
            .iter()
            .filter(|dump| dump.files != Some(0) && !is_incremental(&dump.of.series))
        {
            listed.entry(&dump.of.series).or_default().push(dump);
        }
        if listed.len() > MOST_SERIES {
            self.keep_those_of_jobs(&mut listed, dumps, now);
        }
        if listed.len() > MOST_SERIES {
            return None;
        }
        for (name, dumps) in &listed {
            if self.0.len() < 2 * MOST_SERIES || self.0.contains_key(*name) {
                self.0
                    .entry((*name).to_owned())
                    .or_default()
                    .update(dumps, now);
            }
        }
        self.forget(&listed, now);
        self.find_renamed();
        let regular = self
            .0
            .iter()
            .filter(|(_, known)| !known.is_renamed)
            .filter_map(|(name, known)| {
                let dumps = listed.get(name.as_str()).map_or(&[][..], Vec::as_slice);
                let last = dumps.last().map_or(known.last(), |dump| dump.time);
                let sizes_vary = has_full_and_incremental(dumps);
                Some((
                    name.clone(),
                    Regular {
                        pause: known.pause?,
                        last,
                        size: known.size,
                        sizes_vary,
                    },
                ))
            });
        Some(regular.collect())
    }

    /// Leaves only the series that a job may write, in a folder with many names. It may also have
    /// old archives, or be a copy of somebody's files.
    fn keep_those_of_jobs(&self, listed: &mut BTreeMap<&str, Vec<&Dump>>, all: &[Dump], now: i64) {
        let in_series: usize = listed
            .values()
            .map(Vec::len)
            .filter(|count| *count > 1)
            .sum();
        let is_mostly_series = in_series * 2 >= all.len();
        let has_random_names = is_one_job(all);

        listed.retain(|name, dumps| match dumps[..] {
            _ if self.0.get(*name).is_some_and(|known| known.pause.is_some()) => true,
            // A job may overwrite it.
            [only] => is_dump(&only.name) && now - only.time < 2 * DAY && !has_random_names,
            _ => {
                let times = Vec::from_iter(dumps.iter().map(|dump| dump.time));
                (is_mostly_series || is_dump(name)) && pause(&times).is_some()
            }
        });
    }

    fn forget(&mut self, listed: &BTreeMap<&str, Vec<&Dump>>, now: i64) {
        self.0.retain(|name, known| {
            let has_stopped = known
                .pause
                .is_some_and(|pause| limit(known.last(), pause) < now);
            if has_stopped && !listed.contains_key(name.as_str()) {
                known.size = None;
            }
            now.saturating_sub(known.last())
                < if known.pause.is_some() {
                    LONGEST_ENDED
                } else {
                    LONGEST_PACE
                }
        });
    }

    /// A series has a new name if another one of about its size began when its next file was due.
    fn find_renamed(&mut self) {
        let regular = self.0.values().filter(|known| known.pause.is_some());
        let beginnings: Vec<(i64, Option<u64>)> =
            regular.map(|known| (known.first, known.size)).collect();
        for known in self.0.values_mut() {
            let (last, pause) = (known.last(), known.pause.unwrap_or(0));
            let is_next = |(first, size): &(i64, Option<u64>)| {
                (pause / 8 + 1..=pause.saturating_mul(2)).contains(&first.saturating_sub(last))
                    && size
                        .zip(known.size)
                        .is_none_or(|(new, old)| new.max(old) / 2 <= new.min(old))
            };
            known.is_renamed |= beginnings.iter().any(is_next);
        }
    }

    /// Whether the size of a regular series is no longer known.
    pub(super) fn has_fewer_sizes_than(&self, before: &Memory) -> bool {
        let is_summed =
            |known: &Known| known.pause.is_some() && known.size.is_some() && !known.is_renamed;
        before
            .0
            .iter()
            .any(|(name, known)| is_summed(known) && !self.0.get(name).is_some_and(is_summed))
    }

    /// The newest file of each series that has counted.
    pub(super) fn taken(&self) -> impl Iterator<Item = &Taken> {
        self.0.values().filter_map(|known| known.taken.as_ref())
    }

    pub(super) fn note_taken(&mut self, of_series: impl Fn(&str) -> Option<Taken>) {
        for (name, known) in &mut self.0 {
            known.taken = of_series(name);
        }
    }
}

impl Known {
    fn last(&self) -> i64 {
        self.times.last().copied().unwrap_or(self.first)
    }

    fn update(&mut self, dumps: &[&Dump], now: i64) {
        let (oldest, last) = (dumps.first().map_or(now, |dump| dump.time), self.last());
        self.first = if self.first == 0 {
            oldest
        } else {
            self.first.min(oldest)
        };
        self.times.retain(|time| *time < oldest);
        self.times.extend(dumps.iter().map(|dump| dump.time));
        self.times
            .dedup_by(|later, earlier| later.saturating_sub(*earlier) < QUIET / 2);
        self.pause = pause(&self.times).or(self.pause);
        self.is_renamed &= self.last() <= last;
        // The time of a file moves while it is written.
        let is_settled = |time: i64| now.saturating_sub(time) >= QUIET;
        self.times.retain(|time| is_settled(*time));
        self.times
            .drain(..self.times.len().saturating_sub(REMEMBERED));
        let newest = dumps
            .iter()
            .rfind(|dump| !dump.is_empty() && (is_settled(dump.time) || self.size.is_none()));
        self.size = newest.map_or(self.size, |dump| dump.size);
    }
}

/// The longest usual time between two of these; `None` if they do not come regularly. A weekend is
/// usual, a longer outage is not.
fn pause(times: &[i64]) -> Option<i64> {
    let gaps: Vec<i64> = times
        .windows(2)
        .rev()
        .take(LOOKED_AT)
        .map(|two| two[1].saturating_sub(two[0]))
        .collect();
    let mut recent: Vec<i64> = gaps.iter().copied().take(7).collect();
    recent.sort_unstable();
    let usual = *recent
        .get(recent.len().saturating_sub(1) / 2)
        .filter(|usual| **usual <= LONGEST_PACE)?;
    let alike = recent
        .iter()
        .filter(|gap| gap.abs_diff(usual) <= usual.unsigned_abs() * 2 / 5)
        .count();
    let is_of_cron = [DAY, 7 * DAY]
        .iter()
        .any(|period| period.abs_diff(usual) <= HOUR.unsigned_abs());
    let is_regular = alike * 2 >= recent.len() && (alike > 1 || is_of_cron);
    gaps.into_iter()
        .filter(|gap| is_regular && *gap <= (usual + usual / 2).max(4 * DAY))
        .max()
}

/// Whether files with unrelated names come one by one, as from a job that gives them random names.
pub(super) fn is_one_job(dumps: &[Dump]) -> bool {
    let times: Vec<i64> = dumps.iter().map(|dump| dump.time).collect();
    times.windows(2).all(|two| two[1] - two[0] > ONE_RUN)
        || (times.len() >= 8 && pause(&times) > Some(QUIET / 2))
}

/// Whether single large files stand among small ones. The files of a job that has broken are small
/// too, but they follow several large ones, and are all of one size.
fn has_full_and_incremental(dumps: &[&Dump]) -> bool {
    let sizes: Vec<u64> = dumps
        .iter()
        .rev()
        .filter_map(|dump| dump.size)
        .filter(|size| *size > 0)
        .collect();
    let sizes = &sizes[..sizes.len().min(LOOKED_AT)];
    let mut small = sizes.to_vec();
    small.sort_unstable();
    let most = small
        .get(small.len().saturating_sub(1) * 3 / 4)
        .map_or(0, |size| size.saturating_mul(2));
    small.retain(|size| *size <= most);
    let large: Vec<usize> = (0..sizes.len())
        .filter(|place| sizes[*place] > most)
        .collect();
    let differ = small.len() >= 3 && small[small.len() * 3 / 4] / 5 > small[small.len() / 4] / 4;
    large.windows(2).all(|two| two[1] - two[0] > 4)
        && (large.len() > 1 || (large.len() == 1 && differ))
}
