//! Reaches the same facts in two ways, and requires the same sounds. No test here has an expected
//! value.

use proptest::prelude::*;

use super::steps::{self, Routes, Step};
use super::{House, Sound};
use crate::support::cases;

fn play(hour: u64, steps: &[Step]) -> House {
    let mut house = House::new(hour, Routes::ToBoth);
    house.play(steps);
    house
}

/// The sounds by the minute. The pause before a retry differs by seconds with each attempt.
fn heard(house: &House) -> Vec<Sound> {
    let mut sounds = house.sounds.clone();
    for sound in &mut sounds {
        sound.at.0 -= sound.at.0 % 60_000;
    }
    sounds
}

/// What a person can do to hold the alert of a thing.
fn hold(thing: &'static str) -> impl Strategy<Value = Step> {
    let minutes = || prop::sample::select(vec![20, 130, 400, 700]);
    prop_oneof![
        minutes().prop_map(move |minutes| Step::Silence(thing, minutes)),
        minutes().prop_map(move |minutes| Step::Maintenance(thing, minutes)),
        Just(Step::Acknowledge(thing)),
        Just(Step::Mute(thing)),
        Just(Step::Reload(Routes::DropRoot)),
    ]
}

/// How an alert comes to have a notification that waits.
fn beginning(thing: &'static str) -> impl Strategy<Value = Vec<Step>> {
    use Step::{Flap, Flip, Maintenance, Outage, Wait};
    prop::sample::select(vec![
        vec![Flip(thing), Wait(3)],
        vec![Maintenance(thing, 45), Flip(thing), Wait(3)],
        vec![Flap(thing, 5)],
        vec![Flap(thing, 9)],
        vec![Flip(thing), Wait(3), Maintenance(thing, 300), Wait(280)],
        vec![Flip(thing), Wait(3), Outage(300), Wait(280)],
    ])
}

/// A beginning, and two holds of its thing.
fn two_holds() -> impl Strategy<Value = (Vec<Step>, Step, Step)> {
    let thing = prop::sample::select(vec!["tank", "photos", "docs", "root"]);
    let all = thing.prop_flat_map(|thing| (beginning(thing), hold(thing), hold(thing)));

    // The second order of the same kind replaces the first, as a person expects.
    all.prop_filter("two holds of one kind", |(_, one, other)| {
        std::mem::discriminant(one) != std::mem::discriminant(other)
    })
}

fn between() -> impl Strategy<Value = Vec<Step>> {
    prop::sample::select(vec![vec![], vec![Step::Kill(0)], vec![Step::Outage(7)]])
}

proptest! {
    #![proptest_config(cases(100))]

    #[test]
    fn two_holds_give_the_same_sounds_in_either_order(
        hour in 0..24u64,
        (beginning, one, other) in two_holds(),
        between in between(),
    ) {
        let ordered = |first, second| {
            let mut house = play(hour, &[&beginning[..], &[first], &between, &[second]].concat());
            // A start or a reload ends the alert about a failing target if no message waits. That
            // is intended, so only the sounds about things are compared.
            house.sounds.retain(|sound| sound.is_digest || !sound.things.is_empty());
            house
        };

        let forward = ordered(one, other);
        let backward = ordered(other, one);
        prop_assert_eq!(heard(&forward), heard(&backward), "{}\n\n{}", forward.text(), backward.text());
    }

    /// A reminder or the morning comes between the two holds.
    #[test]
    fn a_hold_gives_the_same_sounds_before_a_maintenance_as_late_in_it(
        hour in 0..24u64,
        thing in prop::sample::select(vec!["tank", "photos", "docs", "root"]),
        kind in 0..4usize,
        between in between(),
    ) {
        use Step::{Acknowledge, Flip, Maintenance, Mute, Reload, Silence, Wait};
        // Both silences end at the same time.
        let hold = |minutes_left| {
            [Acknowledge(thing), Mute(thing), Silence(thing, minutes_left), Reload(Routes::DropRoot)][kind]
        };
        let beginning = [Flip(thing), Wait(3)];
        let maintenance = [&[Maintenance(thing, 600)][..], &between, &[Wait(500)]].concat();

        let early = play(hour, &[&beginning[..], &[hold(800)], &maintenance].concat());
        let late = play(hour, &[&beginning[..], &maintenance, &[hold(300)]].concat());
        prop_assert_eq!(heard(&early), heard(&late), "{}\n\n{}", early.text(), late.text());
    }

    #[test]
    fn a_kill_at_any_point_changes_no_sound(
        (hour, steps) in steps::history(),
        point in any::<prop::sample::Index>(),
    ) {
        // A start tries a failing target at once, which is intended. So no target fails here.
        let mut steps = steps;
        steps.retain(|step| !matches!(step, Step::Outage(_) | Step::Kill(_)));
        let mut with_kill = steps.clone();
        with_kill.insert(point.index(steps.len() + 1), Step::Kill(0));

        let plain = play(hour, &steps);
        let killed = play(hour, &with_kill);
        prop_assert_eq!(heard(&plain), heard(&killed), "{}\n\n{}", plain.text(), killed.text());
    }
}

#[test]
fn a_start_in_the_moment_in_which_a_cause_ends_does_not_shorten_the_wait_of_its_effect() {
    use Step::{Flip, Kill, Maintenance, Wait};
    let beginning = [Flip("slow"), Flip("tank"), Wait(2), Maintenance("tank", 0)];
    let changes = ["slow", "usb", "tank", "usb", "slow"].map(Flip);
    let steps = [&beginning[..], &changes, &[Wait(1)]].concat();

    let plain = play(7, &steps);
    let killed = play(7, &[&steps[..], &[Kill(0)]].concat());
    assert_eq!(heard(&plain), heard(&killed), "{}", killed.text());
}
