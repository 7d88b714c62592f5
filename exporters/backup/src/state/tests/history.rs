//! Years of backups under a retention, on disks that take turns, and what a loss looks like.

use super::*;
use crate::model::Disk;

const HOUR: i64 = 3600;
const DAY: i64 = 24 * HOUR;
/// A Monday, at 03:00.
const START: i64 = 1_767_582_000;
const USB: Option<Disk> = Some(Disk { id: 1, depth: 2 });

/// Leaves some of these backups, which are given oldest first.
type Retention = fn(&mut Vec<i64>);

/// `restic forget` with `--keep-daily`, `--keep-weekly` and `--keep-monthly`.
fn forget(backups: &mut Vec<i64>, keep: [usize; 3]) {
    let mut kept = Vec::new();
    for (period, count) in ["%F", "%G-%V", "%Y-%m"].into_iter().zip(keep) {
        let mut newest: Vec<i64> = backups.iter().rev().copied().collect();
        newest.dedup_by_key(|time| at(*time).strftime(period).to_string());
        kept.extend(newest.into_iter().take(count));
    }
    backups.retain(|time| kept.contains(time));
}

fn keep_last(backups: &mut Vec<i64>, count: usize) {
    backups.drain(..backups.len().saturating_sub(count));
}

const USUAL: [Retention; 5] = [
    |backups| forget(backups, [7, 4, 6]),
    |backups| forget(backups, [7, 5, 12]),
    |backups| forget(backups, [7, 0, 0]),
    |backups| keep_last(backups, 4),
    // `find -mtime +6 -delete`.
    |backups| {
        let newest = backups[backups.len() - 1];
        backups.retain(|time| newest - time < 7 * DAY);
    },
];

/// A target that is restarted before each reading.
struct Watch {
    state: TargetState,
    plan: Plan,
}

impl Watch {
    fn every(seconds: i64) -> Watch {
        let plan = Plan {
            default: Schedule::Every(Duration::from_secs(seconds.unsigned_abs())),
            forget_after: Duration::from_secs(365 * 86_400),
            ..plan()
        };
        let state = TargetState::default();
        Watch { state, plan }
    }

    /// The words of the alerts that would ring after a reading.
    fn read(&mut self, backups: &[i64], disk: Option<Disk>, now: i64) -> Vec<&'static str> {
        let stored = serde_json::to_string(&self.state.records).unwrap();
        let records = serde_json::from_str(&stored).unwrap();
        self.state = TargetState::remembered(records, &self.plan, at(now));
        let before = self.state.records.get("odin").map_or(0, |one| one.lost);

        let backup = |time: &i64| Backup::new(at(*time), Outcome::Ok);
        let item = (!backups.is_empty()).then(|| Item {
            backups: backups.iter().map(backup).collect(),
            ..Item::default()
        });
        let reading = Reading {
            items: BTreeMap::from_iter(item.map(|item| ("odin".to_owned(), item))),
            disk,
            ..Reading::default()
        };
        self.state.read(reading, &self.plan, at(now));

        let record = &self.state.records["odin"];
        let alerts = [
            (record.lost > before, "newest"),
            (record.history.lost().is_some(), "history"),
            (record.deadline < now, "overdue"),
        ];
        Vec::from_iter(alerts.iter().filter(|(on, _)| *on).map(|(_, word)| *word))
    }

    /// A backup and its clean-up, with a reading after each.
    fn job(&mut self, backups: &mut Vec<i64>, disk: Option<Disk>, now: i64, clean: Retention) {
        backups.push(now);
        assert_eq!(self.read(backups, disk, now), [""; 0], "{backups:?}");
        clean(backups);
        assert_eq!(self.read(backups, disk, now + 600), [""; 0], "{backups:?}");
    }
}

fn night(number: i64) -> i64 {
    START + number * DAY
}

/// A watch that has seen 300 nights on a disk.
fn old_repository() -> (Watch, Vec<i64>) {
    let (mut watch, mut backups) = (Watch::every(DAY), Vec::from_iter((0..300).map(night)));
    watch.job(&mut backups, USB, night(300), USUAL[1]);
    (watch, backups)
}

#[test]
fn a_year_with_a_usual_retention_of_restic_is_quiet_and_so_is_its_first_day() {
    // A first day that takes nine tenths of a year is like a wrong `forget`.
    for (clean, unpruned) in USUAL.into_iter().zip([360, 360, 40, 40, 40]) {
        for first in [0, unpruned] {
            let (mut watch, mut backups) =
                (Watch::every(DAY), Vec::from_iter((0..first).map(night)));
            // The machine is off for a holiday.
            for number in (first..365).filter(|number| !(200..214).contains(number)) {
                watch.job(&mut backups, USB, night(number), clean);
            }
        }
    }
}

#[test]
fn a_year_with_the_template_of_sanoid_is_quiet_and_so_is_its_first_day() {
    let series: [(i64, i64, Retention); 3] = [
        (HOUR, 365 * 24, |hourly| keep_last(hourly, 36)),
        (DAY, 365, |daily| keep_last(daily, 30)),
        (31 * DAY, 12, |monthly| keep_last(monthly, 3)),
    ];
    for ((pace, count, clean), unpruned) in series.into_iter().zip([40 * 24, 270, 12]) {
        for first in [0, unpruned] {
            let time = |number| START + number * pace;
            let (mut watch, mut snapshots) =
                (Watch::every(pace), Vec::from_iter((0..first).map(time)));
            for number in first..=count {
                watch.job(&mut snapshots, USB, time(number), clean);
            }
        }
    }
}

#[test]
fn a_year_with_two_disks_that_take_turns_is_quiet() {
    for (clean, turn) in USUAL.into_iter().zip([7, 1, 7, 30, 14]) {
        let (mut watch, mut disks) = (Watch::every(DAY), [Vec::new(), Vec::new()]);
        for number in 0..365 {
            let id = i64::unsigned_abs(number / turn % 2);
            let (backups, disk) = (
                &mut disks[usize::from(id == 1)],
                Some(Disk { id, depth: 2 }),
            );
            // It is plugged in the evening before.
            for early in [8 * HOUR, 7 * HOUR].into_iter().filter(|_| number > 0) {
                assert_eq!(
                    watch.read(backups, disk, night(number) - early),
                    [""; 0],
                    "{number}"
                );
            }
            watch.job(backups, disk, night(number), clean);
        }
    }
}

#[test]
fn disks_without_a_number_ring_at_the_first_change_only() {
    let (mut watch, mut disks) = (Watch::every(DAY), [Vec::new(), vec![night(-7)]]);
    let mut rings = Vec::new();
    for number in 0..365 {
        let backups = &mut disks[usize::from(number / 7 % 2 == 1)];
        if number > 0 && !watch.read(backups, None, night(number) - HOUR).is_empty() {
            rings.push(number);
        }
        watch.plan.usual_since = Some(at(night(7)));
        watch.job(backups, None, night(number), USUAL[0]);
    }
    assert_eq!(rings, [7]);
}

#[test]
fn a_history_is_lost_if_only_new_backups_or_the_last_few_are_left() {
    let below_the_mount_point = Some(Disk { id: 2, depth: 0 });
    for (left, disk) in [
        (301..=301, USB),
        (301..=305, USB),
        (300..=300, USB),
        (298..=300, USB),
        (297..=300, USB),
        (294..=300, USB),
        (301..=301, below_the_mount_point),
    ] {
        let (mut watch, backups) = old_repository();
        let (now, left) = (night(*left.end()) + HOUR, Vec::from_iter(left.map(night)));
        assert_eq!(watch.read(&left, disk, now), ["history"], "{left:?}");
        assert_eq!(watch.read(&left, disk, now + HOUR), ["history"]);
        let back = [&backups[..], &left].concat();
        assert_eq!(watch.read(&back, USB, now + 2 * HOUR), [""; 0]);
    }
}

#[test]
fn a_loss_is_reported_for_a_week_or_until_it_is_called_intended() {
    let (mut watch, _) = old_repository();
    let reported = (301..320).filter(|last| {
        let left = Vec::from_iter((301..=*last).map(night));
        !watch.read(&left, USB, night(*last)).is_empty()
    });
    assert_eq!(Vec::from_iter(reported), Vec::from_iter(301..=308));

    let (mut watch, _) = old_repository();
    for (day, expected) in [(299, &["history"][..]), (301, &[])] {
        watch.plan.usual_since = Some(at(night(day)));
        assert_eq!(watch.read(&[night(301)], USB, night(301)), expected);
    }
}

#[test]
fn a_disk_that_takes_turns_can_lose_its_backups_too() {
    let other = Some(Disk { id: 2, depth: 2 });
    let (mut watch, mut backups) = old_repository();
    watch.job(&mut Vec::new(), other, night(301), USUAL[0]);
    assert_eq!(watch.read(&[night(302)], USB, night(302)), ["history"]);

    let (mut watch, _) = old_repository();
    watch.job(&mut Vec::new(), other, night(301), USUAL[0]);
    assert_eq!(watch.read(&backups, USB, night(301) + HOUR), [""; 0]);
    backups.pop();
    assert_eq!(
        watch.read(&backups, USB, night(301) + 2 * HOUR),
        ["newest", "overdue"]
    );
}

#[test]
fn a_record_without_a_history_opens_whole_and_nothing_is_lost_by_that() {
    let stored = "odin: {first-seen: 5, last-success: 1767582000, last-success-start: 1767582000, \
                  deadline: 1767669000, interval: 86400, lost: 2, is-checked: true}";
    let mut watch = Watch::every(DAY);
    watch.state.records = yaml_serde::from_str(stored).unwrap();
    assert_eq!(watch.read(&[night(0)], USB, night(0) + HOUR), [""; 0]);
    let record = &watch.state.records["odin"];
    assert_eq!((record.first_seen, record.lost), (5, 2));
}

#[test]
fn a_year_with_weekly_or_monthly_pruning_is_quiet() {
    for clean in USUAL {
        for (pace, days) in [(DAY, 7), (DAY, 31), (6 * HOUR, 7), (6 * HOUR, 31)] {
            let (mut watch, mut backups) = (Watch::every(pace), Vec::new());
            for since in (0..365 * DAY / pace).map(|number| number * pace) {
                let is_due = since % (days * DAY) == 0;
                let clean = if is_due { clean } else { |_: &mut Vec<i64>| () };
                watch.job(&mut backups, USB, START + since, clean);
            }
        }
    }
}

#[test]
fn keeping_the_last_few_is_quiet_after_a_pause() {
    let few: [Retention; 2] = [|all| keep_last(all, 3), |all| keep_last(all, 4)];
    for (clean, pause) in few.into_iter().flat_map(|one| [(one, 31), (one, 90)]) {
        let (mut watch, mut backups) = (Watch::every(DAY), Vec::new());
        for number in (0..10).chain(10 + pause..20 + pause) {
            watch.job(&mut backups, USB, night(number), clean);
        }
    }
}

#[test]
fn a_short_history_that_was_pruned_steadily_is_lost_too() {
    let (mut watch, mut backups) = (Watch::every(HOUR), Vec::new());
    for hour in 0..=200 {
        let clean: Retention = |all| keep_last(all, 168);
        watch.job(&mut backups, USB, START + hour * HOUR, clean);
    }
    keep_last(&mut backups, 5);
    let now = START + 200 * HOUR + 900;
    assert_eq!(watch.read(&backups, USB, now), ["history"]);
}
