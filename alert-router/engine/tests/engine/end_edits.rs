//! The edit that gives a short message its end.

use gjallarhorn_engine::{Alert, Kind, Next, Outcome};

use crate::support::{World, critical, discord, healed, hook, policy, warning};

/// `usb` has the main message `m1`, and `tank` has rung in the short message `m2`.
fn two_pools() -> World {
    let mut world = World::new(policy());
    world.receive(hook("g", &[critical("usb")]));
    world.deliver_all(&discord());
    world.wait(600);
    world.receive(hook("g", &[critical("usb"), critical("tank")]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Joined, Kind::Edit]);
    world.wait(600);
    world
}

fn repair_tank(world: &mut World, others: &[Alert]) {
    let alerts = [&[critical("usb"), healed(&critical("tank"))], others].concat();
    world.receive(hook("g", &alerts));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Edit);
}

#[test]
fn it_comes_after_all_else_and_leaves_no_advice() {
    let mut world = two_pools();
    repair_tank(&mut world, &[]);
    world.receive(hook("other", &[warning("fast")]));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);

    let edit = world.start(&discord()).unwrap();
    assert_eq!(edit.edits.as_deref(), Some("m2"));
    let message = world.discord(&edit);
    assert_eq!(
        message.content,
        "✅ cleared after 21 min: odin: pool tank DEGRADED\nhttps://discord.com/channels/1/2/1"
    );
    assert!(message.embed.is_none() && message.links.is_empty());
}

#[test]
fn a_critical_alert_that_has_only_become_a_warning_has_not_ended() {
    let mut world = two_pools();
    repair_tank(&mut world, &[warning("tank")]);
    assert!(!world.deliver_all(&discord()).contains(&Kind::EndEdit));
}

#[test]
fn one_that_cannot_be_made_is_given_up_and_stops_no_target() {
    let reason = || "no".to_owned();
    for outcome in [
        Outcome::MessageGone,
        Outcome::Refused { reason: reason() },
        Outcome::Gone { reason: reason() },
    ] {
        let mut world = two_pools();
        repair_tank(&mut world, &[]);
        let edit = world.start(&discord()).unwrap();
        world.answer(&edit, outcome);

        assert_eq!(world.engine.next(&discord(), world.now), Next::Idle);
        assert!(!world.engine.status(&discord(), world.now).unwrap().stopped);
    }
}
