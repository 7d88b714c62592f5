//! What the size of a backup is compared with. One that has lost over 99 % is no good backup,
//! however often that is repeated: the dump of a database that does not answer still has the 20
//! bytes of gzip's header.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::backup::{Backup, Part};

/// So many good backups say what is usual.
pub(super) const RECENT: usize = 7;

/// The size of the good backups of an item. It is remembered, because clean-up jobs delete them in
/// time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(crate) struct Baseline {
    /// The end of the newest of them, in seconds since 1970.
    pub(crate) at: i64,
    /// Bytes.
    pub(crate) size: Option<u64>,
    /// Files.
    pub(crate) files: Option<u64>,
    /// Whether there were two or more. A single one may be a full backup that small incremental
    /// ones follow.
    pub(crate) is_settled: bool,
}

/// What the backups of an item are compared with, besides each other.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Comparison {
    /// From earlier readings.
    pub(crate) remembered: Option<Baseline>,
    /// Earlier backups are not compared: the data has changed on purpose.
    pub(crate) since: Option<Timestamp>,
}

impl Baseline {
    /// That of some backups, oldest first.
    fn of(good: &[&Backup]) -> Option<Baseline> {
        let lower_median = |value: fn(&Backup) -> Option<u64>| {
            let mut values: Vec<u64> = good
                .iter()
                .rev()
                .take(RECENT)
                .filter_map(|backup| value(backup))
                .collect();
            values.sort_unstable();
            values.get(values.len().saturating_sub(1) / 2).copied()
        };
        let size = lower_median(|backup| backup.size);
        let files = lower_median(|backup| backup.files);
        let at = good.last()?.finished.as_second();
        size.or(files).map(|_| Baseline {
            at,
            size,
            files,
            is_settled: good.len() > 1,
        })
    }

    fn refuses(&self, backup: &Backup) -> bool {
        let fell = |now: Option<u64>, usual: Option<u64>| {
            now.zip(usual)
                .is_some_and(|(now, usual)| now.saturating_mul(100) < usual)
        };
        fell(backup.size, self.size) || fell(backup.files, self.files)
    }
}

impl Comparison {
    /// Whether a backup is compared with others.
    pub(super) fn has(&self, backup: &Backup) -> bool {
        Some(backup.finished) >= self.since
    }

    /// The good ones of some backups, which are given oldest first, and their baseline.
    #[must_use]
    pub(crate) fn good<'a>(&self, backups: &[&'a Backup]) -> (Vec<&'a Backup>, Option<Baseline>) {
        let remembered = self
            .remembered
            .filter(|old| Some(old.at) >= self.since.map(Timestamp::as_second));
        let (mut earlier, later): (Vec<_>, Vec<_>) = backups
            .iter()
            .copied()
            .filter(|backup| backup.is_good())
            .partition(|backup| !self.has(backup));
        let mut good: Vec<&Backup> = Vec::new();
        // The first one of those that have the same parts.
        let mut first = 0;
        for backup in later {
            let before = good.last();
            let is_next = |old: &Baseline| {
                old.at < backup.finished.as_second()
                    && before.is_none_or(|before| {
                        old.is_settled && before.finished.as_second() <= old.at
                    })
            };
            let baseline = remembered
                .filter(is_next)
                .or_else(|| Baseline::of(&good[first..]).filter(|own| own.is_settled));
            // A part that is missing is named by itself, and may have been removed on purpose.
            if before.is_some_and(|before| !has_parts_of(backup, before)) {
                first = good.len();
            } else if baseline.is_some_and(|baseline| baseline.refuses(backup)) {
                continue;
            }
            good.push(backup);
        }
        let baseline = match (Baseline::of(&good[first..]), remembered) {
            (Some(own), Some(old)) if own.at == old.at => Some(old),
            (Some(own), _) => Some(own),
            (None, old) => old,
        };
        earlier.append(&mut good);
        (earlier, baseline)
    }
}

fn has_parts_of(backup: &Backup, before: &Backup) -> bool {
    let has_data = |part: Option<&Part>| part.is_some_and(|part| part.size != Some(0));
    let both = backup.parts.as_ref().zip(before.parts.as_ref());
    both.is_none_or(|(now, before)| {
        before
            .iter()
            .all(|(name, part)| part.size == Some(0) || has_data(now.get(name)))
    })
}
