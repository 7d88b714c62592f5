//! What is remembered of an item over a restart, and while its source cannot be read.

use std::time::Duration;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::backup::{Backup, Outcome};
use super::baseline::Baseline;
use super::history::History;
use super::part::PartRecords;
use super::status::Status;

/// Why no further backup of an item is expected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Ended {
    /// Its schedule or its original was removed.
    Removed,
    /// The key `retired` names it.
    Retired,
    /// It has been overdue for longer than `forget-after`.
    Old,
}

/// The part of a [`Status`] that stays true without its source. Times are seconds since 1970.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) struct Record {
    /// When the item was first expected or seen.
    pub(crate) first_seen: i64,
    /// The end of the newest good backup.
    pub(crate) last_success: Option<i64>,
    /// The moment that a restore of it brings back.
    pub(crate) last_success_start: Option<i64>,
    /// When the next one must be complete.
    pub(crate) deadline: i64,
    /// Seconds from one backup to the next; 0 if none is expected.
    pub(crate) interval: u64,
    /// How often the newest good backup was gone at the next reading.
    #[serde(default)]
    pub(crate) lost: u64,
    /// How many backups there were at the last reading, if the newest was good.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) count: Option<usize>,
    /// The end of the last good backup, if its job has put a bad one in its place and none is left.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) overwritten: Option<i64>,
    /// Since when the source knows nothing of the item any more.
    #[serde(default)]
    pub(crate) absent_since: Option<i64>,
    /// Whether `last_success` passed today's checks of what is good. Version 0.1.0 also took a log
    /// file for a backup.
    #[serde(default)]
    pub(crate) is_checked: bool,
    /// Whether the backup of `last_success` could not be looked into.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_closed: bool,
    /// Why it is only listed, and not watched any more.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) ended: Option<Ended>,
    /// The size of its good backups.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) baseline: Option<Baseline>,
    /// Its volumes or folders.
    #[serde(default, skip_serializing_if = "PartRecords::is_empty")]
    pub(crate) parts: PartRecords,
    /// How far back its backups reach.
    #[serde(default, skip_serializing_if = "History::is_empty")]
    pub(crate) history: History,
}

impl Record {
    /// An item that was never seen before.
    #[must_use]
    pub(crate) fn new(now: Timestamp) -> Record {
        Record {
            first_seen: now.as_second(),
            last_success: None,
            last_success_start: None,
            deadline: i64::MAX,
            interval: 0,
            lost: 0,
            count: None,
            overwritten: None,
            absent_since: None,
            is_checked: true,
            is_closed: false,
            ended: None,
            baseline: None,
            parts: PartRecords::default(),
            history: History::default(),
        }
    }

    /// Since when backups are expected.
    #[must_use]
    pub(crate) fn since(&self) -> Timestamp {
        Timestamp::from_second(self.first_seen).unwrap_or(Timestamp::UNIX_EPOCH)
    }

    /// Whether there should be further backups. Those that people make by hand are also deleted by
    /// hand.
    #[must_use]
    pub(crate) fn is_expected(&self) -> bool {
        self.interval > 0
    }

    /// When something was last written, if it is not known whether that is a good backup.
    #[must_use]
    pub(crate) fn not_known(&self) -> Option<i64> {
        self.last_success.filter(|_| self.is_closed)
    }

    /// The newest good backup that was ever seen, without its size.
    #[must_use]
    pub(crate) fn last_good(&self) -> Option<Backup> {
        let time = |seconds: Option<i64>| Timestamp::from_second(seconds?).ok();
        let finished = time(self.last_success)?;
        Some(Backup {
            started: time(self.last_success_start),
            is_closed: self.is_closed,
            ..Backup::new(finished, Outcome::Ok)
        })
    }

    /// Takes over what a reading showed, at `now`.
    pub(crate) fn update(&mut self, status: &Status, now: Timestamp) {
        self.interval = status.interval.as_secs();
        let last = status.last_good.as_ref();
        let last_success = last.map(|backup| backup.finished.as_second());
        // None is older than any. A source that does not list what can be restored cannot tell that
        // a backup was lost, nor can a clock that is behind: it makes other times of dates in
        // names.
        let is_clock_right = self.last_success <= Some(now.as_second());
        let is_lost = last_success < self.last_success && status.count.is_some() && is_clock_right;
        // A job that overwrites its file has failed, and nobody has deleted anything.
        let is_replaced = self.count.is_some_and(|count| status.count >= Some(count))
            && status
                .last_bad()
                .is_some_and(|bad| Some(bad.finished.as_second()) >= self.last_success);
        self.lost += u64::from(self.is_expected() && is_lost && !is_replaced);
        self.count = status.count.filter(|_| status.last_bad().is_none());

        if last_success.is_some() {
            self.overwritten = None;
        } else if is_replaced {
            self.overwritten = self.overwritten.or(self.last_success);
        }
        // The next good backup is still due when it was.
        if self.overwritten.is_none() {
            self.deadline = status.deadline.as_second();
        }
        self.last_success = last_success;
        self.is_closed = last.is_some_and(|backup| backup.is_closed);
        self.last_success_start = last.map(|backup| backup.data_time().as_second());
        (self.absent_since, self.ended, self.baseline) = (None, None, status.baseline);
    }

    /// The source knows nothing of the item any more, at `now`. The next backup is still expected
    /// at its time.
    pub(crate) fn disappeared(&mut self, now: Timestamp) {
        if self.absent_since.is_none() {
            self.absent_since = Some(now.as_second());
            self.lost += u64::from(self.is_expected() && self.last_success.is_some());
            (self.last_success, self.last_success_start) = (None, None);
        }
    }

    /// The schedule or the original of the item was removed, at `now`. What it had is remembered in
    /// case it comes back.
    pub(crate) fn removed(&mut self, now: Timestamp) {
        if self.absent_since.is_none() {
            (self.absent_since, self.ended) =
                (Some(now.as_second()), self.ended.or(Some(Ended::Removed)));
        }
    }

    /// Whether the last backup was due `forget_after` ago, or the item disappeared so long ago.
    #[must_use]
    pub(crate) fn is_forgotten(&self, forget_after: Duration, now: Timestamp) -> bool {
        let older = |since: i64, time: Duration| {
            now.as_second().saturating_sub_unsigned(time.as_secs()) > since
        };
        older(self.absent_since.unwrap_or(self.deadline), forget_after)
    }
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::super::{Backup, Expectation, Item, Outcome, Schedule};
    use super::*;

    fn status(backups: &[i64]) -> Status {
        let backup =
            |seconds: &i64| Backup::new(Timestamp::from_second(*seconds).unwrap(), Outcome::Ok);
        let item = Item {
            backups: backups.iter().map(backup).collect(),
            ..Item::default()
        };
        let schedule = Schedule::parse("@every 1h", &TimeZone::UTC).unwrap();
        Status::of(
            &item,
            &Expectation {
                schedule,
                grace: Duration::ZERO,
                since: Timestamp::UNIX_EPOCH,
            },
        )
    }

    fn at(seconds: i64) -> Timestamp {
        Timestamp::from_second(seconds).unwrap()
    }

    #[test]
    fn a_newest_backup_that_disappears_is_counted_and_an_old_one_is_not() {
        let mut record = Record::new(at(100_000));
        for (backups, lost) in [
            (&[10_000, 20_000][..], 0),
            (&[20_000], 0),
            (&[20_000, 30_000], 0),
            (&[20_000], 1),
            (&[], 2),
            (&[], 2),
        ] {
            record.update(&status(backups), at(200_000));
            assert_eq!(record.lost, lost, "{backups:?}");
        }
    }

    #[test]
    fn a_backup_that_was_made_by_hand_is_never_late_nor_lost() {
        let backup = |seconds, files| Backup {
            files: Some(files),
            ..Backup::new(at(seconds), Outcome::Ok)
        };
        let item = Item {
            backups: vec![backup(500, 1100), backup(1000, 7)],
            ..Item::default()
        };
        let expected = Expectation {
            schedule: Schedule::Unscheduled,
            grace: Duration::ZERO,
            since: at(0),
        };
        let mut record = Record::new(at(0));
        let status = Status::of(&item, &expected);
        assert_eq!(status.usual.files, None);
        record.update(&status, at(200_000));
        assert_eq!(
            (record.last_success, record.deadline),
            (Some(1000), Timestamp::MAX.as_second())
        );
        record.update(&Status::of(&Item::default(), &expected), at(200_000));
        assert_eq!(
            (record.last_success, record.deadline, record.lost),
            (None, Timestamp::MAX.as_second(), 0)
        );
        record.update(&Status::of(&item, &expected), at(200_000));
        record.disappeared(at(2000));
        assert_eq!((record.last_success, record.lost), (None, 0));
    }

    #[test]
    fn where_the_source_lists_no_backups_none_is_lost() {
        let mut record = Record::new(at(100_000));
        record.update(&status(&[20_000]), at(200_000));
        record.update(
            &Status {
                count: None,
                ..status(&[10_000])
            },
            at(200_000),
        );
        assert_eq!((record.lost, record.last_success), (0, Some(10_000)));
    }

    #[test]
    fn an_item_that_disappears_is_shown_with_its_deadline() {
        let mut record = Record::new(at(0));
        record.update(&status(&[1000]), at(200_000));
        let deadline = record.deadline;
        record.disappeared(at(2000));
        record.disappeared(at(3000));
        assert_eq!(
            (record.lost, record.last_success, record.deadline),
            (1, None, deadline)
        );
        let year = Duration::from_secs(31_536_000);
        assert_eq!(
            [2000 + 31_536_000, 2001 + 31_536_000].map(|now| record.is_forgotten(year, at(now))),
            [false, true]
        );
        record.update(&status(&[4000]), at(200_000));
        assert!(!record.is_forgotten(year, at(200_000)));
    }

    #[test]
    fn backups_that_were_made_by_hand_are_never_lost() {
        let by_hand = |backups: &[i64]| Status {
            interval: Duration::ZERO,
            ..status(backups)
        };
        let mut record = Record::new(at(0));
        record.update(&by_hand(&[1000, 2000]), at(200_000));
        record.update(&by_hand(&[1000]), at(200_000));
        assert_eq!((record.last_success, record.lost), (Some(1000), 0));
    }

    #[test]
    fn an_item_without_new_backups_is_forgotten_after_its_deadline() {
        let mut record = Record::new(at(0));
        record.update(&status(&[1000]), at(200_000));
        assert_eq!(
            [4700, 4701].map(|now| record.is_forgotten(Duration::from_secs(100), at(now))),
            [false, true]
        );
    }
}
