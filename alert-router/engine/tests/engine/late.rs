//! Late truth: what could not be told in time is told all the same, once, and says so.

use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{DecisionKind, Kind, Outcome};

use crate::support::*;

fn fails(world: &mut World, reason: &str) {
    let notification = world.start(&discord()).unwrap();
    world.answer(
        &notification,
        Outcome::Retry {
            after: None,
            reason: reason.to_owned(),
        },
    );
}

#[test]
fn a_late_first_telling_says_how_late_and_why() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    fails(&mut world, "Discord 503");
    world.wait(14 * MINUTE);
    let notification = world.deliver_next(&discord());
    assert_eq!(
        world.line(&notification),
        "🔴 14 min late (Discord 503): odin: pool tank DEGRADED, can lose 0 more disks"
    );
}

#[test]
fn the_reason_keeps_the_words_of_a_mail_server() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    fails(&mut world, "mail recipient: 552 5.2.2 Mailbox full");
    world.wait(14 * MINUTE);
    let notification = world.deliver_next(&discord());
    let line = world.line(&notification);
    assert!(
        line.contains("552 Mailbox full): odin: pool tank"),
        "{line}"
    );
}

#[test]
fn fired_and_over_while_nobody_could_be_told_is_told_once() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    fails(&mut world, "Discord 503");
    world
        .wait(15 * MINUTE - 60)
        .receive(hook("a", &[healed(&critical("tank"))]))
        .wait(10 * MINUTE);
    let notification = world.deliver_next(&discord());
    assert_eq!(notification.kind, Kind::ResolvedLate);
    assert_eq!(
        world.line(&notification),
        "✅ told late: odin: pool tank DEGRADED, from 02:09 to 02:24 (Discord 503)"
    );
    assert_eq!(world.deliver_all(&discord()), []);
    assert_eq!(world.decided(DecisionKind::Delivered), 1);
}

#[test]
fn what_fires_again_before_its_end_was_told_goes_on_in_the_same_episode() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    let first = world.deliver_next(&discord());
    world
        .wait(60)
        .receive(hook("a", &[healed(&critical("tank"))]));
    fails(&mut world, "Discord 503");
    world.wait(600).receive(hook(
        "a",
        &[alert("ZfsPoolDegraded", "critical", "tank", 500)],
    ));
    let again = world.deliver_next(&discord());
    assert_eq!(
        (again.kind, again.groups[0].episode),
        (Kind::Joined, first.groups[0].episode)
    );
    assert_eq!(
        world.deliver_all(&discord()),
        [Kind::Edit],
        "the main message is red again"
    );
    world.wait(60).receive(hook(
        "a",
        &[healed(&alert("ZfsPoolDegraded", "critical", "tank", 500))],
    ));
    assert_eq!(
        world.deliver_all(&discord()),
        [Kind::Edit, Kind::Resolved, Kind::EndEdit]
    );
}

#[test]
fn a_warning_that_fires_again_before_its_end_was_told_rings_again() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[warning("tank")]));
    world.deliver_next(&discord());
    world
        .wait(60)
        .receive(hook("a", &[healed(&warning("tank"))]));
    world.wait(600).receive(hook(
        "a",
        &[alert("ZfsPoolDegraded", "warning", "tank", 500)],
    ));
    assert_eq!(world.deliver_all(&discord()), [Kind::Joined, Kind::Edit]);
}

#[test]
fn a_clock_that_was_never_set_makes_no_delay() {
    let mut world = World::fresh(policy());
    world.now = gjallarhorn_engine::Timestamp::from_secs(5);
    world.configure();
    world.receive(hook("a", &[critical("tank")]));
    fails(&mut world, "Discord 503");
    world.set_clock(START);
    world.wait(2);
    let notification = world.deliver_next(&discord());
    assert!(
        !world.line(&notification).contains("late"),
        "{}",
        world.line(&notification)
    );
}

#[test]
fn a_clock_set_back_by_years_delays_nothing() {
    let mut world = World::new(policy());
    world.now = world.now.after(Duration::from_secs(50 * 365 * 24 * HOUR));
    world.receive(hook("a", &[critical("tank")]));
    fails(&mut world, "Discord 503");
    world.set_clock(START);
    world.wait(2);
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);
}

/// After more than `give_up_after` without Discord, what still fires is sent as soon as Discord
/// answers again.
#[test]
fn what_still_fires_is_never_given_up() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    for _ in 0..30 {
        fails(&mut world, "Discord 503");
        world
            .wait(HOUR)
            .apply(&gjallarhorn_engine::event::Event::Clock);
    }
    assert_eq!(world.decided(DecisionKind::DeadLetter), 0);
    let notification = world.deliver_next(&discord());
    assert_eq!(
        world.line(&notification),
        "🔴 30 h late (Discord 503): odin: pool tank DEGRADED, can lose 0 more disks"
    );
}

/// A world in which these warnings have waited for 39 minutes, without a webhook.
fn held(pools: &[&str]) -> World {
    let mut world = World::new(policy());
    let until = world.now.after(Duration::from_secs(39 * MINUTE));
    let host = "odin".to_owned();
    world.apply(&gjallarhorn_engine::event::Event::Maintenance { host, until });
    for pool in pools {
        world.receive(hook(pool, &[warning(pool)]));
    }
    world.deliver_all(&discord());
    world.now = until;
    world
}

#[test]
fn a_held_text_says_how_old_it_is_unless_it_was_renewed() {
    let mut world = held(&["tank"]);
    let notification = world.deliver_next(&discord());
    let line = world.line(&notification);
    assert!(line.ends_with("more disks (as of 39 min ago)"), "{line}");

    world.receive(hook("tank", &[warning("tank")]));
    assert!(world.line(&notification).ends_with("more disks"));
}

#[test]
fn a_digest_says_how_old_its_texts_are() {
    let mut world = held(&["tank", "usb"]);
    let notification = world.deliver_next(&discord());
    let text = world.discord(&notification).embed.unwrap().description;
    assert!(text.contains("texts are up to 39 min old"), "{text}");
}

/// The router may have missed its return, as when it was full.
#[test]
fn an_end_without_a_proof_is_told_again_once_its_firing_is_forgotten() {
    let mut world = World::new(policy());
    let alert = critical("tank");
    for (alert, wait) in [(alert.clone(), MINUTE), (over(&alert), 50 * HOUR)] {
        world.receive(hook("a", &[alert])).deliver_all(&discord());
        world.deliver_all(&mail());
        world.wait(wait).apply(&Event::Clock);
    }
    world.receive(hook("a", &[over(&alert)]));
    assert_eq!(world.deliver_all(&discord()), [Kind::ResolvedLate]);
}
