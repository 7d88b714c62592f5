//! A fault that lasts does not become usual, and an item that is gone is not visible, removed or
//! lost.

use std::sync::Arc;

use proptest::prelude::*;

use super::*;
use crate::model::{Part, PartState};

const HOUR: i64 = 3600;

fn sized(hour: i64, size: u64) -> Backup {
    Backup {
        size: Some(size),
        files: Some(1),
        ..Backup::new(at(hour * HOUR), Outcome::Ok)
    }
}

fn with_parts(hour: i64, parts: &[(&str, u64)]) -> Backup {
    let part = |(name, size): &(&str, u64)| {
        (
            (*name).to_owned(),
            Part {
                size: Some(*size),
                is_listed: true,
            },
        )
    };
    let size = parts.iter().map(|(_, size)| size).sum();
    Backup {
        parts: Some(Arc::new(parts.iter().map(part).collect())),
        size: Some(size).filter(|size| *size > 0),
        ..sized(hour, 0)
    }
}

fn of(backups: &[Backup]) -> Reading {
    Reading::of_one(Item {
        backups: backups.to_vec(),
        ..Item::default()
    })
}

/// What is known after a restart.
fn restarted(state: &TargetState, plan: &Plan) -> TargetState {
    let stored = yaml_serde::to_string(&state.records).unwrap();
    TargetState::remembered(yaml_serde::from_str(&stored).unwrap(), plan, at(0))
}

fn lacking(state: &TargetState) -> Vec<(&str, PartState)> {
    let parts = state.records[""]
        .parts
        .states()
        .map(|(name, _, state)| (name, state));
    parts
        .filter(|(_, state)| *state != PartState::Present)
        .collect()
}

#[test]
fn a_dump_of_no_bytes_does_not_move_the_deadline() {
    let mut state = TargetState::default();
    state.read(of(&[sized(1, 589_000), sized(2, 0)]), &plan(), at(2 * HOUR));
    assert_eq!(state.records[""].last_success, Some(HOUR));
}

proptest! {
    #[test]
    fn a_fall_of_over_99_percent_never_becomes_usual(good in 2..12_i64, bad in 1..30_i64, kept in 1..20_usize, is_excerpt: bool) {
        let backups: Vec<_> = (1..=good + bad).map(|hour| sized(hour, if hour <= good { 589_000 } else { 20 })).collect();
        let mut state = TargetState::default();
        for (index, newest) in backups.iter().enumerate() {
            let backups = backups[(index + 1).saturating_sub(kept)..=index].to_vec();
            state = restarted(&state, &plan());
            state.read(Reading::of_one(Item { backups, is_excerpt, ..Item::default() }), &plan(), newest.finished);
        }
        let status = &state.items[""].status;
        prop_assert!(status.has_shrunk() && status.last_bad().is_some(), "{status:?}");
        prop_assert_eq!(status.usual.size, Some(589_000));
        prop_assert!(state.records[""].last_success <= Some(good * HOUR));
    }
}

#[test]
fn a_fall_is_seen_at_the_first_start_and_ends_with_a_repair_or_a_date() {
    let mut backups: Vec<_> = (1..=8)
        .map(|hour| sized(hour, if hour <= 3 { 589_000 } else { 20 }))
        .collect();
    let seen = |backups: &[Backup], plan: &Plan| {
        let mut state = TargetState::default();
        state.read(of(&backups[..8]), &self::plan(), at(9 * HOUR));
        state.read(of(backups), plan, at(9 * HOUR));
        let status = &state.items[""].status;
        (
            state.records[""].last_success.unwrap() / HOUR,
            status.usual.size,
            state.records[""].lost,
        )
    };
    assert_eq!(seen(&backups, &plan()), (3, Some(589_000), 0));
    for hour in [4, 9] {
        let accepted = Plan {
            usual_since: Some(at(hour * HOUR)),
            ..plan()
        };
        assert_eq!(seen(&backups, &accepted), (8, Some(20), 0));
    }
    backups.push(sized(9, 590_000));
    assert_eq!(seen(&backups, &plan()), (9, Some(589_000), 0));
}

#[test]
fn small_incremental_backups_after_a_full_one_are_good() {
    let backups: Vec<_> = (0..20)
        .map(|hour| sized(hour, if hour % 7 == 0 { 1 << 30 } else { 1000 }))
        .collect();
    let mut state = TargetState::default();
    for end in 1..backups.len() {
        state.read(of(&backups[..end]), &plan(), at(20 * HOUR));
        assert_eq!(state.items[""].status.last_bad(), None, "{end}");
    }
}

#[test]
fn a_backup_that_an_earlier_release_called_good_is_not_lost() {
    let stored = "'': {first-seen: 0, last-success: 7200, last-success-start: 7200, deadline: 11400, interval: 3600}";
    // It is empty, or it was a log file and is not listed any more.
    for backups in [&[sized(1, 589_000), sized(2, 0)][..], &[sized(1, 589_000)]] {
        let mut state =
            TargetState::remembered(yaml_serde::from_str(stored).unwrap(), &plan(), at(0));
        state.read(of(backups), &plan(), at(2 * HOUR));
        assert_eq!(
            (state.records[""].last_success, state.records[""].lost),
            (Some(HOUR), 0)
        );
        state.read(of(&[]), &plan(), at(2 * HOUR));
        assert_eq!(state.records[""].lost, 1);
    }
}

#[test]
fn an_item_that_was_replaced_does_not_come_back_when_the_proof_is_deleted() {
    let mut both = reading(&[("new", 2000), ("old", 1000)]);
    both.items.get_mut("old").unwrap().may_be_replaced = true;
    for (before, expected) in [(&[][..], &["new", "old"][..]), (&[("new", 2000)], &["new"])] {
        let mut state = TargetState::default();
        state.read(reading(before), &plan(), at(2000));
        state.read(both.clone(), &plan(), at(2000));
        assert_eq!(names(&state), expected);
    }
}

#[test]
fn a_part_is_named_until_it_is_back_also_after_its_backups_have_expired() {
    let whole = [("db", 1000), ("photos", 21_000_000), ("cache", 0)];
    for (now, expected) in [
        (
            &[][..],
            &[("db", PartState::Missing), ("photos", PartState::Missing)][..],
        ),
        (
            &[("db", 0), ("photos", 0)],
            &[("db", PartState::Empty), ("photos", PartState::Empty)],
        ),
        (&[("photos", 21_000_000)], &[("db", PartState::Missing)]),
        (
            &[("db", 9), ("photos", 21_000_000)],
            &[("db", PartState::Empty)],
        ),
        (&[("db", 1000)], &[("photos", PartState::Missing)]),
    ] {
        let mut state = TargetState::default();
        state.read(
            of(&[
                with_parts(1, &whole),
                with_parts(2, &whole),
                with_parts(3, now),
            ]),
            &plan(),
            at(3 * HOUR),
        );
        assert_eq!(
            (lacking(&state).as_slice(), state.is_fresh(at(3 * HOUR))),
            (expected, false)
        );
        state = restarted(&state, &plan());
        // The parts of the newest one are not known.
        state.read(
            of(&[with_parts(900, now), sized(901, 1 << 30)]),
            &plan(),
            at(901 * HOUR),
        );
        assert_eq!(lacking(&state), expected);
        state.read(of(&[with_parts(902, &whole)]), &plan(), at(902 * HOUR));
        assert!(lacking(&state).is_empty() && state.is_fresh(at(902 * HOUR)));
    }
}

#[test]
fn a_part_that_was_removed_on_purpose_is_not_missed() {
    let reading = of(&[
        with_parts(1, &[("db", 1000), ("old", 1000)]),
        with_parts(2, &[("db", 1000)]),
    ]);
    let originals = |names: &[&str]| Reading {
        originals: Some(names.iter().map(|name| (*name).to_owned()).collect()),
        ..reading.clone()
    };
    for (reading, plan, count) in [
        (originals(&["db", "old"]), plan(), 1),
        (originals(&["db"]), plan(), 0),
        (
            reading.clone(),
            Plan {
                retired: vec!["o*".to_owned()],
                ..plan()
            },
            0,
        ),
        (
            reading.clone(),
            Plan {
                usual_since: Some(at(2 * HOUR)),
                ..plan()
            },
            0,
        ),
    ] {
        let mut state = TargetState::default();
        state.read(reading, &plan, at(2 * HOUR));
        assert_eq!(lacking(&state).len(), count, "{plan:?}");
    }
}

#[test]
fn the_small_rest_of_a_backup_whose_large_part_is_gone_stays_good() {
    let night = |hour| {
        with_parts(
            hour,
            &[("db", 1000), ("photos", 21_000_000)][..if hour <= 5 { 2 } else { 1 }],
        )
    };
    let (backups, mut state): (Vec<_>, _) = ((1..=9).map(night).collect(), TargetState::default());
    for end in 1..=backups.len() {
        state.read(of(&backups[..end]), &plan(), at(9 * HOUR));
        assert_eq!(state.items[""].status.last_bad(), None, "{end}");
    }
    assert_eq!(lacking(&state), [("photos", PartState::Missing)]);
}

#[test]
fn what_the_source_still_schedules_or_attempts_is_not_forgotten_and_the_rest_is_listed() {
    let now = 1000 * HOUR;
    let mut reading = reading(&[
        ("dead", 1000),
        ("fine", now),
        ("scheduled", 1000),
        ("tried", 1000),
    ]);
    reading.items.get_mut("scheduled").unwrap().schedule = Some(plan().default);
    reading
        .items
        .get_mut("tried")
        .unwrap()
        .backups
        .push(Backup::new(at(now - HOUR), Outcome::Partial));
    let mut state = TargetState::default();
    state.read(reading, &plan(), at(now));
    assert_eq!(names(&state), ["fine", "scheduled", "tried"]);
    let ended: Vec<_> = state
        .ended()
        .map(|(name, record, why)| (name, record.last_success, why))
        .collect();
    assert_eq!(ended, [("dead", Some(1000), Ended::Old)]);
}

#[test]
fn an_item_that_is_gone_is_not_visible_removed_or_lost() {
    let removed = |except: &[&str]| Gone::Removed {
        except: except.iter().map(|name| (*name).to_owned()).collect(),
    };
    let rest = reading(&[("a", 2000)]);
    let year = Plan {
        forget_after: Duration::from_secs(31_536_000),
        ..plan()
    };
    for (reading, expected) in [
        (
            Reading {
                incomplete: Some("too many".to_owned()),
                ..rest.clone()
            },
            (Some(1000), 0, None),
        ),
        (
            Reading {
                gone: removed(&[]),
                ..rest.clone()
            },
            (Some(1000), 0, Some(Ended::Removed)),
        ),
        (
            Reading {
                gone: removed(&["b"]),
                ..rest.clone()
            },
            (None, 1, None),
        ),
        (rest.clone(), (None, 1, None)),
    ] {
        let mut state = TargetState::default();
        state.read(self::reading(&[("a", 1000), ("b", 1000)]), &year, at(1000));
        for now in [2000, 20 * 86_400] {
            state.read(reading.clone(), &year, at(now));
            let record = &state.records["b"];
            assert_eq!((record.last_success, record.lost, record.ended), expected);
        }
        state.read(reading, &year, at(60 * 86_400));
        assert_eq!(state.records.contains_key("b"), expected.2.is_none());
    }
}

#[test]
fn a_job_that_is_created_anew_keeps_its_last_good_run() {
    let job = |backups| {
        let item = Item {
            backups,
            is_runs: true,
            ..Item::default()
        };
        Reading {
            items: [("job".to_owned(), item)].into(),
            ..Reading::default()
        }
    };
    let mut state = TargetState::default();
    state.read(job(vec![sized(1, 1)]), &plan(), at(HOUR));
    state.read(
        Reading {
            gone: Gone::Removed { except: [].into() },
            ..Reading::default()
        },
        &plan(),
        at(HOUR + 1),
    );
    state.read(job(Vec::new()), &plan(), at(HOUR + 2));
    let record = &state.records["job"];
    assert_eq!(
        (names(&state), record.last_success, record.lost),
        (vec!["job"], Some(HOUR), 0)
    );
}

#[test]
fn the_configuration_wins_over_a_source_and_over_what_is_remembered() {
    let mut manual = reading(&[("a", 1000), ("b", 1000)]);
    manual.items.get_mut("a").unwrap().schedule = Some(Schedule::Unscheduled);
    let every = |seconds| Plan {
        schedule: Some(Schedule::Every(Duration::from_secs(seconds))),
        ..plan()
    };
    let mut state = TargetState::default();
    state.read(manual, &every(60), at(1000));
    assert_eq!(state.records["a"].deadline, 1000 + 60 + 600);
    let state = restarted(
        &state,
        &Plan {
            retired: vec!["b".to_owned()],
            ..every(7200)
        },
    );
    assert_eq!(
        (names(&state), state.records["a"].deadline),
        (vec!["a"], 1000 + 7200 + 600)
    );
    assert_eq!(names(&restarted(&state, &plan())), ["a", "b"]);
}

#[test]
fn a_target_whose_items_are_all_retired_becomes_late() {
    let (mut state, plan) = (
        TargetState::default(),
        Plan {
            retired: vec!["*".to_owned()],
            ..plan()
        },
    );
    for now in [1000, 9000] {
        state.read(reading(&[("a", now)]), &plan, at(now));
        assert_eq!(
            (names(&state), state.records[""].deadline),
            (vec![""], 1000 + 3600 + 600)
        );
    }
}
