//! How far back the backups of an item reach, on each disk that has some, and whether that was
//! lost.
//!
//! A retention takes backups one by one, or about as many days of them as have passed since it last
//! ran. A disk that takes its turn is known by its number, or by the newest backup that it had when
//! it left.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::backup::{Backup, Item, Outcome};
use super::status::Status;

/// Fewer backups are no history.
const FEW: usize = 3;
/// A monthly clean-up shortens a history by less than this (seconds).
const ONE_CLEAN_UP: i64 = 45 * 86_400;
/// A loss is reported for so long (seconds).
const REPORTED: i64 = 7 * 86_400;
/// So many other disks are remembered: one for each day of the week.
const MOST_AWAY: usize = 7;

/// The file system or the pool that backups are on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Disk {
    /// Its number. Two disks may have the same.
    pub(crate) id: u64,
    /// The number of folders above its mount point.
    pub(crate) depth: usize,
}

/// The backups of an item at one reading. Times are seconds since 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Reach {
    /// The end of the oldest one.
    oldest: i64,
    /// The end of the newest good one.
    newest: i64,
    /// The end of the one before it. The same as `newest` if the source names none in between.
    previous: i64,
    /// 0 if the source does not know it.
    count: usize,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    disk: Option<Disk>,
    /// When the oldest one was last seen to go.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    cleaned: Option<i64>,
}

/// Backups that are gone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Loss {
    /// When it was noticed, in seconds since 1970.
    at: i64,
    /// What there was before.
    of: Reach,
    /// The series of dumps, if the others were not lost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    series: Option<String>,
}

/// What is remembered of the backups of an item.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct History {
    /// At the last reading with a good backup.
    here: Option<Reach>,
    /// What was here earlier, and may come back. The last one to leave is first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    away: Vec<Reach>,
    /// The series of dumps of `here`, if it has several.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    series: BTreeMap<String, Reach>,
    #[serde(skip_serializing_if = "Option::is_none")]
    loss: Option<Box<Loss>>,
}

impl History {
    /// Whether no good backup was ever seen.
    pub(crate) fn is_empty(&self) -> bool {
        self.here.is_none()
    }

    /// For how many seconds the backups reached back that were lost lately.
    pub(crate) fn lost(&self) -> Option<u64> {
        let loss = self.loss.as_ref()?;
        Some(loss.of.span().unsigned_abs())
    }

    /// The series of dumps that was lost, unless all backups were.
    pub(crate) fn lost_series(&self) -> Option<&str> {
        self.loss.as_ref()?.series.as_deref()
    }

    /// Whether the backups that were seen last are on this disk.
    pub(crate) fn is_on(&self, disk: Option<Disk>) -> bool {
        self.here
            .is_some_and(|here| disk.is_some() && here.disk == disk)
    }

    /// Whether the backups that were seen last are on another disk than this one.
    pub(crate) fn is_on_other_disk(&self, disk: Option<Disk>) -> bool {
        self.here
            .is_some_and(|here| !here.is_unmounted(disk) && here.is_on(disk) == Some(false))
    }

    /// Whether the good backup that ended at `last` is on a disk that has given way to this one.
    /// Ask before [`History::update`].
    pub(crate) fn is_away(&self, last: Option<i64>, item: &Item, disk: Option<Disk>) -> bool {
        let is_as_before = self.here.is_some_and(|here| here.is_in(item));
        self.is_swapped(item, disk)
            || (is_as_before && self.away.iter().any(|away| Some(away.newest) == last))
    }

    /// Takes over a reading of all backups of an item.
    pub(crate) fn update(
        &mut self,
        item: &Item,
        status: &Status,
        disk: Option<Disk>,
        now: Timestamp,
    ) {
        let Some(seen) = Reach::of(item, status, disk) else {
            return;
        };
        let is_swapped = self.is_swapped(item, disk);
        self.update_series(item, is_swapped || status.interval.is_zero(), now);
        let Some(last) = self.here.replace(seen) else {
            return;
        };

        // Each disk is compared with itself.
        let is_other_disk = is_swapped && last.is_on(disk) == Some(false);
        let is_earlier_turn = |away: &Reach| is_other_disk && away.is_on(disk) == Some(true);
        let before = match is_swapped {
            true => self.away.iter().copied().find(is_earlier_turn),
            false => Some(last),
        };
        let lost = before.filter(|before| before.is_lost_in(seen, now));
        self.here = Some(seen.after(before, now));
        self.loss
            .take_if(|loss| loss.series.is_none() && loss.of.is_back_in(seen));
        if let Some(of) = lost.filter(|_| !status.interval.is_zero()) {
            let (at, series) = (now.as_second(), None);
            self.loss = Some(Box::new(Loss { at, of, series }));
        }

        // What looks lost may be on a disk that has the same number as this one.
        self.away.retain(|away| !is_earlier_turn(away));
        if is_swapped || lost.is_some() || seen.newest < last.newest {
            self.away.insert(0, last);
        }
        self.away.retain(|away| !away.is_in(item));
        self.away.truncate(MOST_AWAY);
    }

    /// Compares each series of dumps with itself, unless they begin anew.
    fn update_series(&mut self, item: &Item, is_anew: bool, now: Timestamp) {
        let known = std::mem::take(&mut self.series);
        for (name, ends) in item.series.iter().filter(|_| !item.is_excerpt) {
            let reach = |newest: &i64| Reach::to(*newest, ends.iter().copied(), ends.len());
            let Some(seen) = ends.last().and_then(reach) else {
                continue;
            };
            let before = known.get(name).copied().filter(|_| !is_anew);
            self.series.insert(name.clone(), seen.after(before, now));

            self.loss
                .take_if(|loss| loss.series.as_ref() == Some(name) && loss.of.is_back_in(seen));
            if let Some(of) = before.filter(|before| before.is_lost_in(seen, now)) {
                let (at, series) = (now.as_second(), Some(name.clone()));
                self.loss = Some(Box::new(Loss { at, of, series }));
            }
        }
    }

    /// Ends the report of a loss that is old, or that `usual_since` says was made on purpose.
    pub(crate) fn settle(&mut self, usual_since: Option<Timestamp>, now: Timestamp) {
        self.loss.take_if(|loss| {
            now.as_second().saturating_sub(loss.at) > REPORTED
                || usual_since.map(Timestamp::as_second) >= Some(loss.of.newest)
        });
    }

    /// Whether another disk has taken the place of the one that was read last.
    fn is_swapped(&self, item: &Item, disk: Option<Disk>) -> bool {
        let has_returned = |here: Reach| {
            !here.is_unmounted(disk)
                && !here.is_in(item)
                && self.away.iter().any(|away| away.is_in(item))
        };
        self.is_on_other_disk(disk) || self.here.is_some_and(has_returned)
    }
}

impl Reach {
    /// `None` without a good backup.
    fn of(item: &Item, status: &Status, disk: Option<Disk>) -> Option<Reach> {
        let newest = status.last_good.as_ref()?.finished.as_second();
        let ends = item
            .backups
            .iter()
            .filter(|backup| backup.outcome != Outcome::Failed)
            .map(|backup| backup.finished.as_second());
        let count = item.generations.or(status.count).unwrap_or(0);
        Reach::to(newest, ends, count).map(|reach| Reach { disk, ..reach })
    }

    fn to(newest: i64, ends: impl Iterator<Item = i64> + Clone, count: usize) -> Option<Reach> {
        let oldest = ends.clone().min()?;
        let between = ends.filter(|end| oldest < *end && *end < newest);
        Some(Reach {
            oldest,
            newest,
            previous: between.max().unwrap_or(newest),
            count,
            disk: None,
            cleaned: None,
        })
    }

    /// With the time of the last clean-up.
    fn after(self, before: Option<Reach>, now: Timestamp) -> Reach {
        let cleaned = before.and_then(|before| match self.oldest > before.oldest {
            true => Some(now.as_second()),
            false => before.cleaned,
        });
        Reach { cleaned, ..self }
    }

    fn span(self) -> i64 {
        self.newest.saturating_sub(self.oldest)
    }

    /// Whether an item has the newest of these backups.
    fn is_in(self, item: &Item) -> bool {
        let is_newest = |backup: &Backup| backup.finished.as_second() == self.newest;
        item.backups.iter().any(is_newest)
    }

    /// `None` if one of the two disks is not known.
    fn is_on(self, disk: Option<Disk>) -> Option<bool> {
        Some(self.disk?.id == disk?.id)
    }

    /// Whether `disk` is what lies below the mount point of these backups.
    fn is_unmounted(self, disk: Option<Disk>) -> bool {
        self.disk
            .zip(disk)
            .is_some_and(|(own, other)| other.depth < own.depth)
    }

    fn is_lost_in(self, seen: Reach, now: Timestamp) -> bool {
        // After a pause, a retention by age takes many at once, before the next backup or after it.
        let since = |end: i64| now.as_second().saturating_sub(end);
        let was_history = self.count >= FEW
            && self.span() / 2 > since(self.newest)
            && self.previous.saturating_sub(self.oldest) > since(self.previous);
        let ordinary = match self.cleaned {
            Some(cleaned) => since(cleaned).saturating_mul(2).min(ONE_CLEAN_UP),
            None if seen.count > FEW => ONE_CLEAN_UP,
            None => 0,
        };
        let is_rest = seen.span() < self.span() / 10
            && seen.count + 1 < self.count
            && seen.oldest.saturating_sub(self.oldest) > ordinary;
        was_history && seen.count < self.count && (is_rest || seen.oldest > self.newest)
    }

    fn is_back_in(self, seen: Reach) -> bool {
        seen.oldest <= self.oldest.midpoint(self.newest)
    }
}
