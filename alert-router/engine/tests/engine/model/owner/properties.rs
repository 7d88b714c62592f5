//! What must hold at each moment of an owner's days, and the examples that showed it did not.

use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Held, Kind, Notification, Outcome, Severity, Suppression, Why};
use proptest::prelude::*;

use super::House;
use super::steps::Step::{Acknowledge, Flap, Flip, Kill, Maintenance, Mute, Outage};
use super::steps::Step::{Reload, Silence, Unacknowledge, Unmute, Wait};
use super::steps::{self, Routes, Step};
use crate::model::histories::clock;
use crate::support::{World, cases, critical, discord, hook, policy};

/// A firing alert as `status` and its page show it.
#[derive(Debug)]
struct Shown {
    thing: String,
    severity: Severity,
    hold: Option<Held>,
}

impl House {
    fn shown(&self, group: &gjallarhorn_engine::GroupId) -> Vec<Shown> {
        let alerts = self.journal.engine.details(group).unwrap().alerts;
        let mut shown = Vec::new();
        for alert in alerts.into_iter().filter(|alert| alert.is_firing) {
            if let Some(thing) = alert.subject.labels.get("pool") {
                shown.push(Shown {
                    thing: thing.clone(),
                    severity: Severity::of(&alert.subject.labels),
                    hold: alert.hold,
                });
            }
        }
        shown
    }

    /// No alert causes a sound while it has a hold other than `delivery`.
    pub(super) fn check_that_a_free_alert_causes(&self, notification: &Notification) {
        // A target that has failed is behind the other, and the pages show the longer hold.
        let is_behind = notification.held_up.is_some() || notification.retried;
        if !notification.announces() || notification.quiet {
            return;
        }

        for notified in &notification.groups {
            let shown = self.shown(&notified.group);
            let is_free = |one: &&Shown| {
                let is_silenced = self
                    .alertmanager
                    .silenced_until(&one.thing, self.now)
                    .is_some();
                let is_held = one.hold.as_ref().is_some_and(|hold| {
                    let is_of_one_target = hold.why == Why::Batch || is_behind;
                    let lasts = hold.until.is_none_or(|until| until > self.now);
                    let is_awaited = notification.kind == Kind::Reminder
                        && hold.text.ends_with("waits for its reminder");
                    lasts && hold.why != Why::Delivery && !is_of_one_target && !is_awaited
                });
                !is_silenced && !is_held
            };
            let loudest = shown.iter().filter(is_free).map(|one| one.severity).max();
            let needed = match notification.groups.len() {
                1 => notification.severity,
                _ => Severity::Warning,
            };
            assert!(
                shown.is_empty() || loudest >= Some(needed),
                "{} a held alert causes {notification:?}\n{shown:?}\n{}",
                clock(self.now),
                self.text()
            );
        }

        let is_night = !(7 * 3600..22 * 3600).contains(&(self.now.secs() % 86_400));
        assert!(
            !is_night || notification.severity == Severity::Critical,
            "{} a warning rings at night\n{}",
            clock(self.now),
            self.text()
        );
    }

    /// A firing alert that no target has been notified of, and that nothing holds, is sent. This is
    /// called when the router has nothing left to do for the moment.
    pub(super) fn check_that_free_alerts_are_sent(&self) {
        for group in self.journal.engine.firing_groups() {
            for one in self.shown(&group.id) {
                if !self.firing.contains_key(one.thing.as_str()) {
                    continue;
                }
                // The router may not have its latest start yet.
                if one.severity == Severity::Info || self.settled_at > self.now {
                    continue;
                }

                let since = self.failing_since[one.thing.as_str()];
                let mut sounds = self.sounds.iter().filter(|sound| sound.at >= since);
                let has_rung = sounds.any(|sound| {
                    // A digest shows only its first alert on a lock screen.
                    sound.things.contains(&one.thing.as_str()) || sound.is_digest
                });
                let lasts = |hold: &Held| hold.until.is_none_or(|until| until > self.now);
                let is_held = one.hold.as_ref().is_some_and(lasts);
                let is_on_its_way = one.hold.as_ref().is_some_and(|hold| {
                    hold.text.starts_with("on its way") && self.now >= self.discord_back_at
                });
                assert!(
                    has_rung || (is_held && !is_on_its_way),
                    "{} {} is not sent, and has the hold {:?}\n{}",
                    clock(self.now),
                    one.thing,
                    one.hold,
                    self.text()
                );
            }
        }
    }
}

proptest! {
    #![proptest_config(cases(60))]

    #[test]
    fn held_alerts_make_no_sound_and_free_ones_are_sent((hour, steps) in steps::history()) {
        let mut house = House::new(hour, Routes::ToBoth);
        house.is_checked = true;
        house.play(&steps);
    }

    #[test]
    fn when_all_is_repaired_the_newest_ring_for_each_alert_has_an_end((hour, steps) in steps::history()) {
        let mut house = House::new(hour, Routes::ToBoth);
        house.play(&steps);
        let repairs = Vec::from_iter(house.firing.keys().copied().map(Flip));
        house.play(&[&repairs[..], &[Wait(24 * 60)]].concat());

        for (thing, id) in &house.newest_rings {
            let line = id.as_ref().map(|id| &house.lines[id]);
            let has_end = line.is_none_or(|line| line.starts_with(['✅', '⚪']));
            prop_assert!(has_end, "{thing}: {line:?}\n{}", house.text());
        }
    }
}

#[test]
fn the_ring_for_a_second_pool_ends_with_that_pool_while_the_first_still_fails() {
    let mut house = House::new(12, Routes::ToBoth);
    let ring = |house: &House| house.lines[house.newest_rings["tank"].as_ref().unwrap()].clone();
    for step in [Flip("usb"), Wait(10), Flip("tank"), Wait(15)] {
        house.step(step);
    }
    assert_eq!(ring(&house), "🔴 odin: tank fails");

    // Neither a restart nor an outage of Discord loses the edit.
    for step in [Outage(20), Flip("tank"), Wait(5), Kill(2), Wait(20)] {
        house.step(step);
    }
    assert_eq!(ring(&house), "✅ cleared after 15 min: odin: tank fails");
    assert!(house.text().ends_with(&ring(&house)), "{}", house.text());
}

/// The sounds on the phone in a history and its last ten hours: time, severity and things.
fn sounds(hour: u64, steps: &[Step]) -> Vec<String> {
    let mut house = House::new(hour, Routes::ToBoth);
    house.play(steps);
    let on_phone = house.sounds.iter().filter(|one| one.target == discord());
    let lines = on_phone.map(|one| {
        let minute = &clock(one.at)[2..7];
        format!(
            "{minute} {} {}",
            one.severity.as_str(),
            one.things.join(" ")
        )
    });
    lines.collect()
}

#[test]
fn an_alert_that_is_silenced_at_night_rings_only_when_its_silence_ends() {
    let steps = [Flip("root"), Wait(5), Silence("root", 595)];
    assert_eq!(sounds(23, &steps), ["09:00 warning root"]);

    let beside_another = [Flip("root"), Flip("data"), Wait(5), Silence("root", 595)];
    assert_eq!(
        sounds(23, &beside_another),
        ["07:00 warning data", "09:00 warning root data"]
    );

    let repaired = [Flip("tank"), Silence("tank", 600), Wait(5), Flip("tank")];
    let during_work = [&[Maintenance("tank", 3)][..], &repaired].concat();
    assert_eq!(sounds(12, &during_work), [""; 0]);
}

#[test]
fn the_message_after_a_silence_that_has_run_out_does_not_show_it() {
    let mut world = World::new(policy());
    world.receive(hook("g", &[critical("tank")]));
    let group = world.engine.reported_groups("am").remove(0).id;
    let suppression = Some(Suppression::Silenced(
        world.now.after(Duration::from_secs(60)),
    ));
    world.apply(&Event::Suppressed { group, suppression });

    let sent = world.wait(60).deliver_next(&discord());
    assert!(world.line(&sent).starts_with('🔴'), "{}", world.line(&sent));
}

#[test]
fn only_a_retry_of_a_new_alert_waits_for_a_comparison_with_alertmanager() {
    let mut world = World::new(policy());
    world.receive(hook("g", &[critical("tank")]));
    let first = world.start(&discord()).unwrap();
    assert_eq!(world.engine.needs_comparison_since(&first), None);

    let reason = "Discord unreachable".to_owned();
    world.answer(
        &first,
        Outcome::Retry {
            after: None,
            reason,
        },
    );
    let retry = world.wait(30).start(&discord()).unwrap();
    assert!(world.engine.needs_comparison_since(&retry).is_some());
}

#[test]
fn a_mute_stops_the_return_that_waits_until_it_is_undone() {
    let flapping = [Flap("tank", 9), Wait(1), Mute("tank")];
    let before = sounds(12, &flapping);
    assert_eq!(before.last().unwrap(), "12:12 critical tank");

    let undone = [&flapping[..], &[Wait(41), Unmute("tank")]].concat();
    assert_eq!(sounds(12, &undone)[before.len()], "13:00 critical tank");
}

#[test]
fn a_reaction_stops_the_reminder_that_fell_due_in_a_maintenance() {
    let begin = [Flip("tank"), Wait(10), Maintenance("tank", 350), Wait(300)];
    assert_eq!(sounds(8, &begin)[1], "14:00 critical tank");

    for (reaction, undo) in [
        (Acknowledge("tank"), Unacknowledge("tank")),
        (Mute("tank"), Unmute("tank")),
    ] {
        let steps = [&begin[..], &[reaction]].concat();
        assert_eq!(sounds(8, &steps), ["08:00 critical tank"], "{reaction:?}");
        let undone = [&steps[..], &[Wait(110), undo]].concat();
        assert_eq!(sounds(8, &undone)[1], "15:00 critical tank", "{undo:?}");
    }
}

#[test]
fn a_warning_that_is_late_waits_for_the_morning() {
    let outage = [Wait(30), Outage(257), Flip("root")];
    assert_eq!(sounds(21, &outage), ["07:00 warning root"]);

    let power_cut = [Flip("root"), Wait(5), Kill(1320), Wait(1320)];
    assert_eq!(sounds(3, &power_cut), ["07:00 warning root"]);
}

#[test]
fn a_new_route_holds_for_an_alert_that_is_open() {
    let dropped = [Flip("root"), Wait(5), Reload(Routes::DropRoot), Wait(3000)];
    assert_eq!(sounds(23, &dropped), [""; 0]);

    let moved = [
        Flip("root"),
        Wait(5),
        Reload(Routes::FullToMail),
        Wait(3000),
    ];
    assert_eq!(sounds(12, &moved), ["12:00 warning root"]);

    // The target that was notified gets the end, and no page lists a dropped alert.
    let mut house = House::new(12, Routes::ToBoth);
    house.play(&[Flip("root"), Wait(5), Reload(Routes::DropRoot)]);
    assert_eq!(house.journal.engine.firing_groups(), []);
    house.play(&[Flip("root")]);
    assert!(house.text().contains("chat edit ✅"), "{}", house.text());
}

#[test]
fn a_maintenance_holds_its_alert_beside_one_that_the_quiet_hours_hold() {
    let steps = [
        Maintenance("photos", 570),
        Flip("photos"),
        Wait(5),
        Flip("docs"),
    ];
    assert_eq!(
        sounds(23, &steps)[..2],
        ["07:00 warning docs", "08:30 critical photos docs"]
    );
}

#[test]
fn the_late_reminder_of_an_alert_that_has_ended_does_not_ring_for_a_warning_at_night() {
    let beginning = [
        Flip("fast"),
        Outage(130),
        Flip("tank"),
        Flap("tank", 8),
        Wait(130),
    ];
    let outage = [
        Outage(700),
        Flip("tank"),
        Flap("tank", 2),
        Wait(250),
        Flap("tank", 4),
    ];

    let mut house = House::new(8, Routes::ToBoth);
    house.is_checked = true;
    house.play(&[beginning, outage].concat());
}

#[test]
fn an_alert_that_continues_another_is_held_only_until_its_reminder() {
    let mut house = House::new(0, Routes::ToBoth);
    house.is_checked = true;
    house.play(&[
        Flip("fast"),
        Flip("usb"),
        Flip("tank"),
        Flap("fast", 3),
        Silence("tank", 1),
        Flip("tank"),
        Flip("usb"),
        Flip("tank"),
        Mute("tank"),
        Flap("fast", 2),
        Unmute("tank"),
    ]);
}

#[test]
fn a_warning_waits_for_a_failing_target_when_the_quiet_hours_end() {
    let night = [Flap("usb", 3), Wait(270), Outage(250), Wait(1)];
    let fallback = [
        Reload(Routes::MailAsFallback),
        Flip("usb"),
        Wait(22),
        Flip("slow"),
    ];

    let mut house = House::new(0, Routes::ToBoth);
    house.is_checked = true;
    house.play(&[night, fallback].concat());
    assert!(
        house.text().contains("07:05:00 mail RING 🟠"),
        "{}",
        house.text()
    );
}
