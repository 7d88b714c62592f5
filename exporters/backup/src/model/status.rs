//! What the backups of an item mean: the last good one, the deadline of the next, and what is
//! usual.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};

use super::backup::{Backup, Item};
use super::baseline::{Baseline, Comparison, RECENT};
use super::schedule::Schedule;

/// What is expected of an item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectation {
    /// When its backups are made.
    pub schedule: Schedule,
    /// How much later than usual a backup may be complete.
    pub grace: Duration,
    /// Since when backups are expected: used until the first good one.
    pub since: Timestamp,
}

/// An item at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    /// The newest good backup.
    pub last_good: Option<Backup>,
    /// The newest one, good or not.
    pub last: Option<Backup>,
    /// If there is no newer good backup by then, it is overdue.
    pub(crate) deadline: Timestamp,
    /// The time from one expected backup to the next; 0 if none is expected.
    pub(crate) interval: Duration,
    /// What the good backups before the newest one were like.
    pub(crate) usual: Usual,
    /// How many backups there are that something can be restored from, if the source knows all of
    /// them.
    pub count: Option<usize>,
    /// The oldest moment that a restore can bring back, if the source knows all backups.
    pub(crate) oldest: Option<Timestamp>,
    /// What later backups are compared with.
    pub(crate) baseline: Option<Baseline>,
}

/// Medians over the recent good backups.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Usual {
    /// Bytes.
    pub(crate) size: Option<u64>,
    /// Files.
    pub(crate) files: Option<u64>,
    /// From the start to the end.
    pub(crate) duration: Option<Duration>,
}

impl Status {
    /// Judges the backups of an item.
    #[must_use]
    pub fn of(item: &Item, expected: &Expectation) -> Status {
        Status::compared(item, expected, &Comparison::default()).0
    }

    /// The same, comparing them with more than each other. Also returns the good backups, oldest
    /// first.
    #[must_use]
    pub(crate) fn compared<'a>(
        item: &'a Item,
        expected: &Expectation,
        comparison: &Comparison,
    ) -> (Status, Vec<&'a Backup>) {
        let mut backups: Vec<&Backup> = item.backups.iter().collect();
        backups.sort_by_key(|backup| (backup.finished, backup.data_time()));
        // Of those that are made by hand, one may hold a whole cluster and the next a single
        // folder.
        let is_unscheduled = expected.schedule == Schedule::Unscheduled;
        let (good, baseline) = match is_unscheduled || item.sizes_vary {
            true => (
                backups
                    .iter()
                    .copied()
                    .filter(|backup| backup.is_good())
                    .collect(),
                None,
            ),
            false => comparison.good(&backups),
        };
        let last_good = good.last().copied();
        let base = last_good.map_or(expected.since, Backup::data_time);
        let is_restorable = |backup: &&&Backup| backup.outcome != super::Outcome::Failed;
        // An excerpt tells neither how many there are, nor which is the oldest.
        let restorable = if item.is_excerpt {
            None
        } else {
            Some(backups.iter().filter(is_restorable))
        };
        let status = Status {
            deadline: deadline(&good, expected),
            interval: expected.schedule.interval(base).unwrap_or_default(),
            usual: match is_unscheduled {
                true => Usual::default(),
                false if item.sizes_vary => Usual {
                    size: None,
                    files: None,
                    ..Usual::of(before_last(&good, backups.last().copied()))
                },
                false => Usual::beside(&good, backups.last().copied(), comparison, baseline),
            },
            baseline,
            count: item
                .count
                .or_else(|| restorable.clone().map(Iterator::count)),
            oldest: restorable.and_then(|all| all.map(|backup| backup.data_time()).min()),
            last_good: last_good.cloned(),
            last: backups.last().copied().cloned(),
        };
        (status, good)
    }

    /// The newest backup, if it can be looked into.
    #[must_use]
    pub(crate) fn last_known(&self) -> Option<&Backup> {
        self.last.as_ref().filter(|last| !last.is_closed)
    }

    /// The newest backup, if it is not good.
    #[must_use]
    pub(crate) fn last_bad(&self) -> Option<&Backup> {
        if self.last == self.last_good {
            return None;
        }
        self.last.as_ref()
    }

    /// Whether the newest backup has less than half of what is usual.
    #[must_use]
    pub(crate) fn has_shrunk(&self) -> bool {
        let fell = |now: Option<u64>, usual: Option<u64>| {
            now.zip(usual).is_some_and(|(now, usual)| now < usual / 2)
        };
        self.last.as_ref().is_some_and(|last| {
            fell(last.size, self.usual.size) || fell(last.files, self.usual.files)
        })
    }
}

/// When a new good backup must be complete. A schedule says when it starts, so the time that it
/// usually takes is added.
fn deadline(good: &[&Backup], expected: &Expectation) -> Timestamp {
    let schedule = &expected.schedule;
    let due = match (good.last(), schedule) {
        (None, _) => schedule.next_after(expected.since),
        (Some(last), Schedule::Every(_) | Schedule::Unscheduled) => {
            schedule.next_after(last.finished)
        }
        (Some(last), Schedule::Cron(..) | Schedule::Several(_)) => {
            let lags = recent(good)
                .filter_map(|backup| lag(backup, schedule))
                .collect();
            let next = schedule.next_after(last.data_time());
            next.and_then(|next| next.checked_add(median(lags).unwrap_or_default()).ok())
        }
    };
    // A schedule without a next run cannot be late.
    due.and_then(|due| due.checked_add(expected.grace).ok())
        .unwrap_or(Timestamp::MAX)
}

/// How long after its scheduled start a backup was complete. Where the source does not say when it
/// started, it is taken to be the last scheduled start before its end.
fn lag(backup: &Backup, schedule: &Schedule) -> Option<Duration> {
    let started = backup
        .started
        .or_else(|| schedule.last_before(backup.finished))?;
    positive(backup.finished.duration_since(started))
}

impl Usual {
    /// What the newest backup, `last`, is compared with.
    fn beside(
        good: &[&Backup],
        last: Option<&Backup>,
        comparison: &Comparison,
        baseline: Option<Baseline>,
    ) -> Usual {
        let before = before_last(good, last);
        let mut compared = &before[before.partition_point(|backup| !comparison.has(backup))..];
        if compared.is_empty()
            && comparison.since.is_some()
            && (before.len() < good.len() || baseline.is_none())
        {
            // The first one after a change on purpose is what is usual now.
            compared = &good[good.len().saturating_sub(1)..];
        }
        let Usual { size, files, .. } = Usual::of(compared);
        let duration = Usual::of(before).duration;
        // If the newest one is not good, the good ones may have been deleted since.
        let remembered = if before.len() == good.len() {
            baseline.unwrap_or_default()
        } else {
            Baseline::default()
        };
        Usual {
            size: size.or(remembered.size),
            files: files.or(remembered.files),
            duration,
        }
    }

    fn of(good: &[&Backup]) -> Usual {
        let duration = |backup: &Backup| positive(backup.finished.duration_since(backup.started?));
        Usual {
            size: median(recent(good).filter_map(|backup| backup.size).collect()),
            files: median(recent(good).filter_map(|backup| backup.files).collect()),
            duration: median(recent(good).filter_map(duration).collect()),
        }
    }
}

/// The good backups without the newest backup: what it is compared with.
fn before_last<'a, 'b>(good: &'a [&'b Backup], last: Option<&Backup>) -> &'a [&'b Backup] {
    match good.split_last() {
        Some((newest, before)) if last.is_some_and(|last| std::ptr::eq(*newest, last)) => before,
        _ => good,
    }
}

fn recent<'a>(good: &'a [&Backup]) -> impl Iterator<Item = &'a Backup> {
    good.iter().rev().take(RECENT).copied()
}

fn median<T: Ord + Copy>(mut values: Vec<T>) -> Option<T> {
    values.sort_unstable();
    values.get(values.len() / 2).copied()
}

fn positive(duration: SignedDuration) -> Option<Duration> {
    Duration::try_from(duration).ok()
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::super::Outcome;
    use super::*;

    fn at(text: &str) -> Timestamp {
        text.parse().unwrap()
    }

    fn good(started: Option<&str>, finished: &str) -> Backup {
        Backup {
            started: started.map(at),
            ..Backup::new(at(finished), Outcome::Ok)
        }
    }

    fn expected(schedule: &str) -> Expectation {
        let schedule = Schedule::parse(schedule, &TimeZone::UTC).unwrap();
        Expectation {
            schedule,
            grace: Duration::from_secs(2 * 3600),
            since: at("2026-12-10T12:00:00Z"),
        }
    }

    fn status(backups: Vec<Backup>, schedule: &str) -> Status {
        Status::of(
            &Item {
                backups,
                ..Item::default()
            },
            &expected(schedule),
        )
    }

    #[test]
    fn the_deadline_is_the_next_run_with_its_usual_duration_and_the_grace() {
        for (schedule, backups, deadline) in [
            // Nothing yet: the first run after the configuration named it.
            ("30 2 * * *", vec![], "2026-12-11T04:30:00Z"),
            ("@every 24h", vec![], "2026-12-11T14:00:00Z"),
            // A backup that takes three hours is not late after two.
            (
                "30 2 * * *",
                vec![good(Some("2026-12-18T02:30:05Z"), "2026-12-18T05:30:05Z")],
                "2026-12-19T07:30:00Z",
            ),
            // The same where only its end is known.
            (
                "30 2 * * *",
                vec![good(None, "2026-12-18T05:30:00Z")],
                "2026-12-19T07:30:00Z",
            ),
            (
                "@every 24h",
                vec![good(Some("2026-12-18T02:30:05Z"), "2026-12-18T05:30:00Z")],
                "2026-12-19T07:30:00Z",
            ),
        ] {
            assert_eq!(
                status(backups.clone(), schedule).deadline,
                at(deadline),
                "{schedule} {backups:?}"
            );
        }
    }

    #[test]
    fn only_a_good_backup_moves_the_deadline() {
        let before = good(None, "2026-12-17T03:00:00Z");
        let deadline = status(vec![before.clone()], "@every 24h").deadline;
        let at_night = at("2026-12-18T03:00:00Z");
        let empty = Backup {
            files: Some(0),
            size: Some(0),
            ..Backup::new(at_night, Outcome::Ok)
        };
        for bad in [
            Backup::new(at_night, Outcome::Failed),
            Backup::new(at_night, Outcome::Partial),
            empty,
        ] {
            let status = status(vec![bad.clone(), before.clone()], "@every 24h");
            assert_eq!(
                (status.deadline, status.last_good.as_ref()),
                (deadline, Some(&before)),
                "{bad:?}"
            );
            assert_eq!(status.last, Some(bad));
        }
        let warned = Backup::new(at_night, Outcome::Warning);
        assert!(status(vec![warned, before], "@every 24h").deadline > deadline);
    }

    #[test]
    fn the_newest_backup_is_compared_with_those_before_it() {
        let sized = |day: u8, files: u64| Backup {
            files: Some(files),
            size: Some(files * 1000),
            ..good(
                Some(&format!("2026-12-{day}T02:00:00Z")),
                &format!("2026-12-{day}T02:10:00Z"),
            )
        };
        let backups = vec![
            sized(11, 1200),
            sized(12, 1204),
            sized(13, 1300),
            sized(14, 3),
        ];
        let usual = status(backups.clone(), "@every 24h").usual;
        assert_eq!(
            (usual.files, usual.size, usual.duration),
            (Some(1204), Some(1_204_000), Some(Duration::from_secs(600)))
        );
        // An empty one is no good backup, and all good ones come before it.
        let usual = status(
            backups.into_iter().take(3).chain([sized(14, 0)]).collect(),
            "@every 24h",
        )
        .usual;
        assert_eq!(usual.files, Some(1204));
    }

    #[test]
    fn what_can_be_restored_is_counted() {
        let backups = vec![
            good(Some("2026-12-01T02:00:00Z"), "2026-12-01T03:00:00Z"),
            Backup::new(at("2026-11-01T02:00:00Z"), Outcome::Failed),
            Backup::new(at("2026-12-02T02:00:00Z"), Outcome::Partial),
        ];
        let status = status(backups.clone(), "@every 24h");
        assert_eq!(
            (status.count, status.oldest),
            (Some(2), Some(at("2026-12-01T02:00:00Z")))
        );
        // The runs of a job do not say what is still there.
        let runs = Item {
            backups,
            is_excerpt: true,
            ..Item::default()
        };
        let status = Status::of(&runs, &expected("@every 24h"));
        assert_eq!(
            (status.count, status.oldest, status.last_good.is_some()),
            (None, None, true)
        );
    }
}
