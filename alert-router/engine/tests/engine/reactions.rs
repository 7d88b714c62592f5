//! A reaction mutes what its message showed, and nothing else.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Alert, Engine, Kind, OpenMessage, Reaction, ReactionChange};
use serde_json::json;

use crate::support::*;

pub(crate) fn turn_on(world: &mut World) {
    world.apply(
        &world
            .engine
            .event_for_reaction_targets(vec![discord()])
            .unwrap(),
    );
}

/// A world in which the message `m1` shows these alerts.
fn told(alerts: &[Alert]) -> World {
    let mut world = World::new(policy());
    turn_on(&mut world);
    world.receive(hook("g", alerts)).deliver_all(&discord());
    world
}

pub(crate) fn open(world: &World) -> Vec<OpenMessage> {
    world.engine.open_messages(&discord(), 100)
}

fn message(world: &World, id: &str) -> OpenMessage {
    open(world)
        .into_iter()
        .find(|message| message.id == id)
        .unwrap()
}

pub(crate) fn react(
    world: &mut World,
    id: &str,
    reaction: Reaction,
    last_read: Option<&OpenMessage>,
) {
    let new = message(world, id).new_reaction(reaction, last_read);
    world.apply(&Event::Reacted {
        change: ReactionChange::Added(new, Vec::new()),
    });
}

/// Why each entry of the list of what is muted is on it.
pub(crate) fn muted(world: &World) -> Vec<String> {
    let all = world.engine.muted(world.now, &[]).into_iter();
    all.map(|muted| format!("{} ({})", muted.text, muted.why))
        .collect()
}

fn reminds(world: &mut World, alerts: &[Alert]) -> bool {
    world
        .wait(4 * HOUR)
        .receive(hook("g", alerts))
        .deliver_all(&discord())
        .contains(&Kind::Reminder)
}

#[test]
fn a_reaction_to_a_reminder_pauses_the_next_until_it_is_taken_back() {
    for (reaction, words) in [
        (Reaction::Acknowledge, "👀 somebody is on it"),
        (Reaction::Silence, "🔕 muted until it is fixed"),
    ] {
        let tank = [critical("tank")];
        let mut world = told(&tank);
        let reminder = world
            .wait(4 * HOUR)
            .receive(hook("g", &tank))
            .deliver_next(&discord());
        let text = world.discord(&reminder).content;
        assert!(
            text.contains("**Do:** Replace the disk") && text.contains("\n-# React with 👀"),
            "{text}"
        );
        let new = message(&world, "m2").new_reaction(reaction, None);
        world.apply(&Event::Reacted {
            change: ReactionChange::Added(new, Vec::new()),
        });
        world.engine = Engine::restore(policy(), &world.engine.checkpoint()).unwrap();
        assert!(
            message(&world, "m2")
                .confirmation
                .unwrap()
                .starts_with(words)
        );
        assert!(!reminds(&mut world, &tank));
        world.apply(&Event::Reacted {
            change: ReactionChange::Removed("m2".into(), reaction),
        });
        assert!(reminds(&mut world, &tank));
    }
}

#[test]
fn an_alert_that_joined_since_the_last_read_is_not_muted() {
    let both = [critical("tank"), critical("usb")];
    for was_read_since in [false, true] {
        let mut world = told(&both[..1]);
        let before = message(&world, "m1");
        assert_eq!(
            world
                .wait(60)
                .receive(hook("g", &both))
                .deliver_all(&discord()),
            [Kind::Joined, Kind::Edit]
        );
        let last_read = if was_read_since {
            message(&world, "m1")
        } else {
            before
        };
        react(&mut world, "m1", Reaction::Acknowledge, Some(&last_read));
        assert_eq!(reminds(&mut world, &both), !was_read_since);
        react(&mut world, "m1", Reaction::Silence, Some(&last_read));
        assert_eq!(
            world.engine.firing_groups()[0].suppression.is_some(),
            was_read_since
        );
        react(&mut world, "m2", Reaction::Silence, None);
        assert!(world.engine.firing_groups()[0].suppression.is_some());
    }
}

#[test]
fn a_standing_warning_does_not_remind_of_a_silenced_critical_alert() {
    let both = [warning("usb"), critical("tank")];
    let mut world = told(&both[..1]);
    world
        .wait(60)
        .receive(hook("g", &both))
        .deliver_all(&discord());
    react(&mut world, "m2", Reaction::Silence, None);
    assert!(!reminds(&mut world, &both));
}

#[test]
fn a_mute_holds_for_fourteen_days_and_an_acknowledgement_for_one() {
    for alert in [critical("tank"), warning("tank")] {
        for (reaction, days) in [(Reaction::Acknowledge, 1), (Reaction::Silence, 14)] {
            let alerts = [alert.clone()];
            let mut world = told(&alerts);
            react(&mut world, "m1", reaction, None);
            assert_eq!(muted(&world).len(), 1);
            let quiet = (1..200).take_while(|_| {
                world.engine = Engine::restore(policy(), &world.engine.checkpoint()).unwrap();
                !reminds(world.configure(), &alerts)
            });
            assert_eq!(quiet.count() + 1, days * 6, "{reaction:?}");
            assert_eq!(muted(&world), [""; 0]);
        }
    }
}

/// Lets an alert fire for ten minutes, and then stay away. Returns how often it rang.
fn come_and_go(world: &mut World, alert: &Alert, away: u64) -> usize {
    let firing = Alert {
        starts_at: world.now,
        ..alert.clone()
    };
    let mut rings = 0;
    for (alert, seconds) in [(firing.clone(), 10 * MINUTE), (over(&firing), away)] {
        let kinds = world.receive(hook("g", &[alert])).deliver_all(&discord());
        rings += kinds
            .iter()
            .filter(|kind| ![Kind::Edit, Kind::EndEdit, Kind::Resolved].contains(kind))
            .count();
        world.deliver_all(&mail());
        world.wait(seconds);
    }
    rings
}

#[test]
fn a_mute_on_a_message_about_a_return_covers_the_next_returns_until_the_alert_stays_away() {
    let tank = critical("tank");
    let mut world = told(&[]);
    assert_eq!(
        [0; 2].map(|_| come_and_go(&mut world, &tank, 30 * MINUTE)),
        [1, 1]
    );
    let newest = open(&world).remove(0).id;
    react(&mut world, &newest, Reaction::Silence, None);
    assert!(muted(&world)[0].starts_with("odin: pool tank DEGRADED (over, 🔕 stands until "));
    assert!((0..100).all(|_| come_and_go(&mut world, &tank, 30 * MINUTE) == 0));
    assert_eq!(come_and_go(&mut world, &critical("usb"), 24 * HOUR), 1);
    assert_eq!(muted(&world), [""; 0]);
    assert_eq!(come_and_go(&mut world, &tank, 0), 1);
}

#[test]
fn a_critical_alert_that_seemed_repaired_rings_again_and_a_worse_one_too() {
    let mut world = told(&[warning("tank")]);
    react(&mut world, "m1", Reaction::Silence, None);
    let worse = [over(&warning("tank")), critical("tank")];
    let kinds = world
        .wait(HOUR)
        .receive(hook("g", &worse))
        .deliver_all(&discord());
    assert!(kinds.contains(&Kind::Escalated), "{kinds:?}");
    assert!(reminds(&mut world, &worse[1..]));

    let newest = open(&world).remove(0).id;
    react(&mut world, &newest, Reaction::Silence, None);
    assert!(!reminds(&mut world, &worse[1..]));
    world
        .receive(hook("g", &[over(&critical("tank"))]))
        .deliver_all(&discord());
    world.deliver_all(&mail());
    assert_eq!(come_and_go(world.wait(HOUR), &critical("tank"), HOUR), 1);
}

#[test]
fn a_voltage_drop_every_50_minutes_rings_at_most_twice_a_day() {
    let mut world = told(&[]);
    let drop = alert("PiUndervoltage", "warning", "", 0);
    let rings: Vec<usize> = (0..4 * 29)
        .map(|_| come_and_go(&mut world, &drop, 40 * MINUTE))
        .collect();
    // 28 drops begin within one day.
    let most = rings.windows(28).map(|day| day.iter().sum::<usize>()).max();
    assert_eq!(
        (most, rings.iter().sum::<usize>()),
        (Some(2), 5),
        "{rings:?}"
    );
}

#[test]
fn the_page_and_the_configuration_end_a_mute() {
    let tank = [critical("tank")];
    for is_page in [true, false] {
        let mut world = told(&tank);
        react(&mut world, "m1", Reaction::Silence, None);
        let group = world.engine.firing_groups().remove(0).id;
        world.apply(&match is_page {
            true => Event::Reacted {
                change: ReactionChange::Unmuted(group),
            },
            false => world.engine.event_for_reaction_targets(Vec::new()).unwrap(),
        });
        assert!(reminds(&mut world, &tank));
    }
}

#[test]
fn the_stored_end_of_a_silence_of_0_3_0_keeps_its_day_quiet() {
    let tank = [critical("tank")];
    let mut world = told(&tank);
    let new = message(&world, "m1").new_reaction(Reaction::Silence, None);
    let firing = serde_json::to_value(&new).unwrap()["seen"][0].take();
    let until = world.now.0 + 24 * 3_600_000;
    let silence = json!({"labels": tank[0].labels, "until": until, "firing": firing});
    let silences = vec![serde_json::from_value(silence).unwrap()];
    world.apply(&Event::Reacted {
        change: ReactionChange::Added(new, silences.clone()),
    });
    world.apply(&Event::Reacted {
        change: ReactionChange::SilencesEnded("m1".into(), silences),
    });
    assert_eq!((0..10).position(|_| reminds(&mut world, &tank)), Some(5));
}

#[test]
fn the_main_message_and_the_reminders_of_a_day_are_read_while_reactions_are_on() {
    let tank = [critical("tank")];
    let mut world = told(&tank);
    assert!((0..11).all(|_| reminds(&mut world, &tank)));
    let mut ids: Vec<String> = open(&world).into_iter().map(|message| message.id).collect();
    ids.sort();
    assert_eq!(ids, ["m1", "m10", "m11", "m12", "m7", "m8", "m9"]);
    world.apply(&world.engine.event_for_reaction_targets(Vec::new()).unwrap());
    assert_eq!(open(&world), []);
}

#[test]
fn a_digest_has_the_first_step_and_takes_no_reaction() {
    let mut world = told(&[]);
    for number in 0..20 {
        world.receive(hook(
            &number.to_string(),
            &[critical(&format!("tank{number}"))],
        ));
    }
    let digest = world.deliver_next(&discord());
    let text = world.discord(&digest).embed.unwrap().description;
    assert!(
        text.starts_with("**Do:**") && text.contains("Replace the disk") && !text.contains("React"),
        "{text}"
    );
    assert_eq!(open(&world), []);
}

/// The same alert about another disk, which only its text names.
fn about(alert: &Alert, disk: &str) -> Alert {
    let mut alert = alert.clone();
    let summary = format!("odin: pool tank lost a disk ({disk}), 3 errors. Replace it");
    alert.annotations.insert("summary".to_owned(), summary);
    alert
}

#[test]
fn a_mute_ends_with_its_alert_unless_the_message_said_again() {
    for alert in [warning("tank"), critical("tank")] {
        let mut world = told(std::slice::from_ref(&alert));
        react(&mut world, "m1", Reaction::Silence, None);
        world.wait(HOUR).receive(hook("g", &[over(&alert)]));
        assert_eq!(muted(&world), [""; 0]);
        world.deliver_all(&discord());
        assert_eq!(come_and_go(world.wait(HOUR), &alert, 0), 1);
    }
}

#[test]
fn another_disk_is_no_return_and_other_numbers_are_no_other_disk() {
    for alert in [warning("tank"), critical("tank")] {
        let third = about(&alert, "…0003");
        let mut world = told(&[]);
        assert_eq!(
            [0; 2].map(|_| come_and_go(&mut world, &third, HOUR)),
            [1, 1]
        );
        let newest = open(&world).remove(0).id;
        react(&mut world, &newest, Reaction::Silence, None);
        let mut recounted = third.clone();
        let summary = third.annotations["summary"].replace("3 errors", "1 error");
        recounted.annotations.insert("summary".to_owned(), summary);
        assert_eq!(come_and_go(&mut world, &recounted, HOUR), 0);
        assert_eq!(come_and_go(&mut world, &about(&alert, "…0001"), HOUR), 1);
    }
}

/// 0.4.0 has written this checkpoint. Each group has a critical alert with a 🔕: `first` fires,
/// `back` has returned once since, and the other two keep returning and are away.
#[test]
fn the_mutes_of_0_4_hold() {
    let checkpoint = include_bytes!("../../fixtures/0.4.0/mutes.checkpoint");
    let mut world = World::fresh(policy());
    world.engine = Engine::restore(policy(), checkpoint).unwrap();
    world.now = gjallarhorn_engine::Timestamp(1_795_500_615_000);
    world.configure().wait(4 * HOUR);
    let mut rings = |pool: &str, subjects: &str| {
        let mut known = world.engine.reported_alerts("am").into_iter();
        let mut alert = critical(pool);
        let firing = known.find(|known| known.key.fingerprint == alert.fingerprint);
        alert.starts_at = firing.map_or(world.now, |firing| firing.starts_at);
        alert.annotations.insert("subjects".into(), subjects.into());
        let kinds = world.receive(hook(pool, &[alert])).deliver_all(&discord());
        kinds.iter().any(|kind| *kind != Kind::Edit)
    };
    // The new rules list the disk that was muted.
    assert!(!rings("first", "1003"));
    assert!(rings("back", ""), "its reminder");
    assert!(!rings("returning", ""));
    // Nobody knows which node was muted.
    assert!(rings("voters", "pi-3"));
    assert!(rings("first", "1001 1003"));
}

#[test]
fn a_finished_group_of_0_4_keeps_how_it_ended() {
    let old = include_str!("../../fixtures/0.4.0/mutes.checkpoint")
        .replace(r#""last_ending":"Recovered""#, r#""last_ending":"Removed""#);
    let engine = Engine::restore(policy(), old.as_bytes()).unwrap();
    let stored = String::from_utf8(engine.checkpoint()).unwrap();
    assert_eq!(stored.matches(r#"{"ending":"Removed""#).count(), 2);
}

#[test]
fn each_thing_that_mutes_a_group_is_listed_with_its_end_also_for_an_info() {
    for severity in ["critical", "info"] {
        let mut world = World::new(policy());
        turn_on(&mut world);
        world.receive(hook("g", &[alert("Degraded", severity, "tank", 0)]));
        world.wait(HOUR).deliver_all(&discord());
        let group = world.engine.firing_groups().remove(0).id;
        world.apply(&Event::Acknowledged {
            group: group.clone(),
        });
        let until = world.now.after(std::time::Duration::from_secs(4 * HOUR));
        let suppression = Some(gjallarhorn_engine::Suppression::Silenced(until));
        world.apply(&Event::Suppressed { group, suppression });

        let mut expected = vec![
            "somebody is on it until 25 Nov 03:10",
            "silenced until 07:10",
        ];
        if severity == "critical" {
            react(&mut world, "m1", Reaction::Silence, None);
            expected.insert(0, "🔕 until 8 Dec 03:10");
        }
        let listed = world.engine.muted(world.now, &[]);
        assert_eq!(Vec::from_iter(listed.iter().map(|one| &one.why)), expected);
    }
}
