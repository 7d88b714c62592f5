//! Readings, one after the other, and what is known after each.

use std::time::Duration;

use super::*;
use crate::model::{Outcome, Schedule};

mod history;
mod lasting;

fn at(seconds: i64) -> Timestamp {
    Timestamp::from_second(seconds).unwrap()
}

fn plan() -> Plan {
    let every = |seconds| Schedule::Every(Duration::from_secs(seconds));
    Plan {
        schedule: None,
        default: every(3600),
        grace: Some(Duration::from_secs(600)),
        max_runtime: None,
        forget_after: Duration::from_secs(86_400),
        retired: Vec::new(),
        usual_since: None,
    }
}

fn reading(items: &[(&str, i64)]) -> Reading {
    let item = |finished: i64| Item {
        backups: vec![Backup::new(at(finished), Outcome::Ok)],
        ..Item::default()
    };
    Reading {
        items: items
            .iter()
            .map(|(name, end)| ((*name).to_owned(), item(*end)))
            .collect(),
        ..Reading::default()
    }
}

fn names(state: &TargetState) -> Vec<&str> {
    state.watched().map(|(name, _)| name).collect()
}

#[test]
fn a_target_that_never_had_a_backup_has_a_deadline_from_the_first_moment() {
    let mut state = TargetState::remembered(BTreeMap::new(), &plan(), at(1000));
    assert_eq!(
        (state.records[""].last_success, state.records[""].deadline),
        (None, 1000 + 3600 + 600)
    );
    state.read(Reading::default(), &plan(), at(50_000));
    assert_eq!(
        (state.records[""].last_success, state.records[""].deadline),
        (None, 1000 + 3600 + 600)
    );
    // The first one that is found takes its place.
    state.read(reading(&[("odin", 60_000)]), &plan(), at(60_010));
    assert_eq!(
        (names(&state), state.records["odin"].deadline),
        (vec!["odin"], 60_000 + 3600 + 600)
    );
}

#[test]
fn a_target_is_fresh_until_one_of_its_items_is_overdue() {
    let mut state = TargetState::remembered(BTreeMap::new(), &plan(), at(0));
    assert!(!state.is_fresh(at(10)), "there is no backup yet");
    state.read(reading(&[("a", 1000), ("b", 2000)]), &plan(), at(2010));
    let deadline = 1000 + 3600 + 600;
    assert_eq!(
        [deadline, deadline + 1].map(|now| state.is_fresh(at(now))),
        [true, false]
    );
    // Nobody knows when something that was made by hand becomes too old.
    let by_hand = Plan {
        schedule: Some(Schedule::Unscheduled),
        ..plan()
    };
    state.read(reading(&[("a", 1000), ("b", 2000)]), &by_hand, at(2010));
    assert!(!state.is_fresh(at(2010)));
}

/// In both kinds of sources: those that list all backups, and those that name only the newest.
#[test]
fn a_backup_that_is_dated_ahead_does_not_hide_that_later_ones_are_missing() {
    let (good, ahead) = (
        Backup::new(at(1000), Outcome::Ok),
        Backup::new(at(90_000), Outcome::Ok),
    );
    let newest = Item {
        backups: vec![ahead.clone()],
        is_excerpt: true,
        ..Item::default()
    };
    let all = Item {
        backups: vec![good, ahead],
        ..Item::default()
    };
    for item in [all, newest] {
        let mut state = TargetState::default();
        state.read(reading(&[("", 1000)]), &plan(), at(1010));
        let mut read = |now| {
            state.read(Reading::of_one(item.clone()), &plan(), at(now));
            let (record, item) = (&state.records[""], &state.items[""]);
            (
                record.last_success,
                record.deadline,
                record.lost,
                item.in_future.map(Timestamp::as_second),
            )
        };
        assert_eq!(read(2000), (Some(1000), 1000 + 3600 + 600, 0, Some(90_000)));
        // Its time has nearly come: clocks differ.
        assert_eq!(
            read(90_000 - 600),
            (Some(90_000), 90_000 + 3600 + 600, 0, None)
        );
        // The clock of this machine is set back.
        assert_eq!(read(2000), (Some(90_000), 90_000 + 3600 + 600, 0, None));
    }
}

#[test]
fn without_a_grace_time_a_third_of_the_interval_is_given() {
    let mut state = TargetState::default();
    state.read(
        reading(&[("", 1000)]),
        &Plan {
            grace: None,
            ..plan()
        },
        at(1010),
    );
    assert_eq!(state.records[""].deadline, 1000 + 3600 + 1200);
}

#[test]
fn an_old_item_is_forgotten_and_the_last_one_never() {
    let mut state = TargetState::remembered(BTreeMap::new(), &plan(), at(0));
    state.read(
        reading(&[("old", 1000), ("new", 80_000)]),
        &plan(),
        at(80_100),
    );
    assert_eq!(names(&state), ["new", "old"]);
    state.read(
        reading(&[("old", 1000), ("new", 80_000)]),
        &plan(),
        at(92_000),
    );
    assert_eq!(names(&state), ["new"]);
    state.read(
        reading(&[("old", 1000), ("new", 80_000)]),
        &plan(),
        at(900_000),
    );
    assert_eq!(names(&state), ["new"]);
}

#[test]
fn an_emptied_repository_loses_its_items_and_is_late_at_once() {
    let mut state = TargetState::remembered(BTreeMap::new(), &plan(), at(0));
    state.read(reading(&[("odin", 1000)]), &plan(), at(1010));
    state.read(Reading::default(), &plan(), at(2000));
    assert_eq!(
        (names(&state), state.records["odin"].lost),
        (vec!["", "odin"], 1)
    );
    assert_eq!(state.records["odin"].last_success, None);
}

#[test]
fn an_item_that_was_replaced_or_cannot_be_read_is_not_lost() {
    let mut state = TargetState::remembered(BTreeMap::new(), &plan(), at(0));
    state.read(
        reading(&[("a", 1000), ("b", 1000), ("c", 1000)]),
        &plan(),
        at(1010),
    );
    let damaged = Reading {
        unreadable: Some(1),
        ..reading(&[("b", 1000), ("c", 1000)])
    };
    state.read(damaged, &plan(), at(1020));
    assert_eq!(
        (names(&state), state.records["a"].lost),
        (vec!["a", "b", "c"], 0)
    );
    let replaced = Reading {
        replaced: ["b".to_owned()].into(),
        ..reading(&[("c", 1000)])
    };
    state.read(replaced, &plan(), at(1030));
    assert_eq!(
        (names(&state), state.records["a"].lost),
        (vec!["a", "c"], 1)
    );
}

#[test]
fn what_is_made_by_hand_is_never_late_and_never_missed() {
    let mut both = reading(&[("hourly", 1000), ("other", 2000)]);
    both.items.get_mut("other").unwrap().is_extra = true;
    let configured = Plan {
        schedule: Some(Schedule::Every(Duration::from_secs(60))),
        ..plan()
    };
    let mut state = TargetState::default();
    state.read(both, &configured, at(2010));
    assert_eq!(state.records["other"].deadline, Timestamp::MAX.as_second());
    state.read(reading(&[("hourly", 1000)]), &configured, at(2020));
    assert_eq!(names(&state), ["hourly"]);
}

#[test]
fn a_backup_that_runs_much_longer_than_usual_has_taken_too_long() {
    let run = |start: i64| Backup {
        started: Some(at(start)),
        ..Backup::new(at(start + 100), Outcome::Ok)
    };
    let running = |backups: Vec<Backup>| Item {
        backups,
        running_since: Some(at(10_000)),
        ..Item::default()
    };
    let deadline = |item: Item, plan: &Plan| {
        let mut state = TargetState::default();
        state.read(Reading::of_one(item), plan, at(10_010));
        state.items[""].run_deadline.map(Timestamp::as_second)
    };
    assert_eq!(
        deadline(running(vec![run(1000), run(2000)]), &plan()),
        Some(10_000 + 3 * 100 + 600)
    );
    // Nothing is usual yet.
    assert_eq!(deadline(running(Vec::new()), &plan()), None);
    let limited = Plan {
        max_runtime: Some(Duration::from_secs(50)),
        ..plan()
    };
    assert_eq!(
        deadline(running(vec![run(1000), run(2000)]), &limited),
        Some(10_050)
    );
}

#[test]
fn the_schedule_of_the_source_counts_unless_the_configuration_has_one() {
    let mut item = Item {
        backups: vec![Backup::new(at(1000), Outcome::Ok)],
        ..Item::default()
    };
    item.schedule = Some(Schedule::Every(Duration::from_secs(60)));
    let configured = Plan {
        schedule: Some(Schedule::Every(Duration::from_secs(7200))),
        ..plan()
    };
    for (plan, deadline) in [(plan(), 1000 + 60 + 600), (configured, 1000 + 7200 + 600)] {
        let mut state = TargetState::default();
        state.read(Reading::of_one(item.clone()), &plan, at(1010));
        assert_eq!(state.records[""].deadline, deadline);
    }
}
