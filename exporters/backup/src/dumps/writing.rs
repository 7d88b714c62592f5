//! A file or a folder that is small because it is still being written is no shrunken backup.
//! One that will be read back is no backup until then.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;

use super::series::{QUIET, Taken};
use super::{Check, Dump};

/// The same for a file that has not been seen to grow.
const BRIEFLY: i64 = 60;

/// What the last reading showed.
#[derive(Default)]
pub(super) struct Writing {
    /// The size of what was written to lately, by name, and whether it has grown. `None` before the
    /// first reading.
    recent: Option<BTreeMap<String, (Option<u64>, bool)>>,
    /// The newest one of each series that was taken for a backup.
    taken: BTreeMap<String, Dump>,
    is_waiting: bool,
}

impl Taken {
    fn of(dump: &Dump) -> Option<Taken> {
        let read = match dump.check {
            Check::None | Check::Pending => return None,
            Check::Whole(read) => Some(read),
            Check::Skipped(_) | Check::Empty | Check::Broken => None,
        };
        Some(Taken {
            name: dump.name.clone(),
            time: dump.time,
            size: dump.size,
            files: dump.files,
            read,
            is_broken: dump.check == Check::Broken,
        })
    }

    fn dump(&self) -> Dump {
        let time = Timestamp::from_second(self.time).unwrap_or_default();
        let check = match self.read {
            _ if self.is_broken => Check::Broken,
            Some(read) => Check::Whole(read),
            None => Check::Skipped("its job is overwriting it"),
        };
        Dump {
            files: self.files,
            check,
            ..Dump::new(self.name.clone(), time, self.size)
        }
    }
}

impl Writing {
    /// Goes on where the last run of the exporter has stopped.
    pub(super) fn after<'t>(taken: impl Iterator<Item = &'t Taken>) -> Writing {
        let dumps = taken.map(Taken::dump);
        Writing {
            taken: dumps.map(|dump| (dump.of.series.clone(), dump)).collect(),
            ..Writing::default()
        }
    }

    /// What the next run of the exporter has to know of a series.
    pub(super) fn taken(&self, series: &str) -> Option<Taken> {
        Taken::of(self.taken.get(series)?)
    }

    /// Removes those that are not whole yet from some files, oldest first, and returns their names.
    pub(super) fn leave_out(&mut self, dumps: &mut Vec<Dump>, now: Timestamp) -> Vec<String> {
        let (mut recent, mut names, mut kept) = (BTreeMap::new(), Vec::new(), Vec::<Dump>::new());
        for dump in dumps.drain(..) {
            let age = dump.written.map_or(i64::MAX, |written| {
                (now.as_second() - written.as_second()).abs()
            });
            let taken = self.taken.get(&dump.of.series);
            // Of a series without a memory, the first reading cannot know whether it has counted.
            let is_unread = dump.check == Check::Pending
                && (self.recent.is_some() || taken.is_some())
                && (age < QUIET || taken.is_none_or(|taken| dump.time > taken.time));
            if age >= QUIET && !is_unread {
                kept.push(dump);
                continue;
            }
            let seen = self.recent.as_ref().map(|recent| recent.get(&dump.name));
            let has_grown = seen
                .flatten()
                .is_some_and(|(size, has_grown)| *has_grown || dump.size > *size);
            let is_new = age < BRIEFLY
                && seen.is_some_and(|seen| seen.is_none_or(|(size, _)| dump.size != *size));
            recent.insert(dump.name.clone(), (dump.size, has_grown));
            let before = kept
                .iter()
                .rfind(|before| before.of.series == dump.of.series && !before.is_empty());
            // Nothing but time shows that a folder is complete.
            let is_folder = dump.files.is_some() && !dump.is_empty();
            if is_unread
                || ((is_folder || has_grown || is_new) && is_small(&dump, before.or(taken)))
            {
                // It is being overwritten, or it was taken for whole too early. Without it, it
                // would count as deleted.
                kept.extend(taken.filter(|taken| taken.name == dump.name).cloned());
                names.push(dump.name);
            } else {
                kept.push(dump);
            }
        }
        kept.sort_by_key(|dump| dump.time);
        let newest = kept.iter().rev().take(200).rev();
        self.taken = newest
            .map(|dump| (dump.of.series.clone(), dump.clone()))
            .collect();
        (*dumps, self.recent, self.is_waiting) = (kept, Some(recent), !names.is_empty());
        names
    }

    /// When to look again.
    pub(super) fn next_in(&self) -> Option<Duration> {
        self.is_waiting
            .then_some(Duration::from_secs(BRIEFLY.unsigned_abs()))
    }
}

/// Whether it would be called empty or shrunken, with some room for the difference between the last
/// one and what is usual.
fn is_small(dump: &Dump, before: Option<&Dump>) -> bool {
    let fell = |now: Option<u64>, before: Option<u64>| {
        now.zip(before)
            .is_some_and(|(now, before)| now < before / 4 * 3)
    };
    dump.is_empty()
        || before
            .is_some_and(|before| fell(dump.size, before.size) || fell(dump.files, before.files))
}
