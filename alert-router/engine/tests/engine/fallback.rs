//! A fallback is sent what no other target accepts, and nothing else.

use std::time::Duration;

use gjallarhorn_engine::{Fallback, Importance, Kind, Next, Outcome, Policy, Route};

use crate::support::{
    HOUR, MINUTE, World, critical, discord, hook, info, mail, over, policy, warning,
};

/// Mail if Discord accepts no message for five minutes.
pub(crate) fn mail_after_discord() -> Policy {
    let fallback = Fallback {
        after: Duration::from_secs(5 * MINUTE),
        targets: vec![mail()],
    };
    Policy {
        routes: Route {
            targets: vec![discord()],
            fallback: Some(fallback),
            ..Route::default()
        },
        ..policy()
    }
}

/// Discord does not accept what is due.
fn fail(world: &mut World) {
    let notification = world.start(&discord()).unwrap();
    world.answer(
        &notification,
        Outcome::Retry {
            after: None,
            reason: "Discord 503".to_owned(),
        },
    );
}

#[test]
fn a_mail_is_sent_if_discord_accepts_nothing_for_five_minutes() {
    let mut world = World::new(mail_after_discord());
    world.receive(hook("a", &[critical("tank")]));
    fail(&mut world);
    assert_eq!(
        world.engine.next(&mail(), world.now),
        Next::WaitUntil(world.now.after(Duration::from_secs(300)))
    );
    assert_eq!(
        world.engine.status(&mail(), world.now).unwrap().waiting,
        0,
        "nothing is overdue"
    );
    let letter = world.wait(6 * MINUTE).deliver_next(&mail());
    assert_eq!(
        (letter.kind, world.line(&letter)),
        (
            Kind::Firing,
            "🔴 6 min late (discord-home: Discord 503): odin: pool tank DEGRADED, can lose 0 more disks".to_owned()
        )
    );
    assert_eq!(world.mail(&letter).importance, Importance::High);
    // Discord is back: it shows the alert, but nobody hears it twice.
    let message = world.wait(4 * MINUTE).deliver_next(&discord());
    assert!(world.discord(&message).silent && world.discord(&message).mentions.roles.is_empty());
    assert_eq!(
        (world.deliver_all(&discord()), world.deliver_all(&mail())),
        (vec![], vec![])
    );
    // What is new is sent to Discord only, and the end to both.
    world
        .wait(MINUTE)
        .receive(hook("a", &[critical("tank"), critical("usb")]));
    assert!(!world.deliver_all(&discord()).is_empty());
    assert_eq!(world.wait(HOUR).deliver_all(&mail()), []);
    world.receive(hook(
        "a",
        &[over(&critical("tank")), over(&critical("usb"))],
    ));
    assert_eq!(world.deliver_all(&mail()), [Kind::Resolved]);
    assert_eq!(
        world.deliver_all(&discord()),
        [Kind::Edit, Kind::Resolved, Kind::EndEdit]
    );
}

#[test]
fn no_mail_is_sent_if_discord_works_or_the_alert_ends_in_time() {
    let mut world = World::new(mail_after_discord());
    world.receive(hook("a", &[critical("tank")]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Firing]);
    world.receive(hook("a", &[critical("tank"), warning("usb")]));
    assert_eq!(
        world.wait(2 * MINUTE).deliver_all(&discord()),
        [Kind::Edit, Kind::Joined]
    );
    assert_eq!(world.wait(HOUR).deliver_all(&mail()), []);
    world
        .receive(hook("b", &[critical("usb")]))
        .receive(hook("c", &[info("usb")]));
    fail(&mut world);
    world
        .wait(MINUTE)
        .receive(hook("b", &[over(&critical("usb"))]));
    assert_eq!(world.wait(2 * HOUR).deliver_all(&mail()), []);
}

#[test]
fn a_mail_that_may_have_arrived_is_followed_by_the_end() {
    let mut world = World::new(mail_after_discord());
    world.receive(hook("a", &[critical("tank")]));
    fail(&mut world);
    let letter = world.wait(5 * MINUTE).start(&mail()).unwrap();
    world.answer(
        &letter,
        Outcome::Ambiguous {
            reason: "no answer after the data".to_owned(),
        },
    );
    world
        .receive(hook("a", &[over(&critical("tank"))]))
        .wait(MINUTE);
    assert_eq!(world.deliver_all(&discord()), [Kind::ResolvedLate]);
    assert_eq!(world.deliver_all(&mail()), [Kind::ResolvedLate]);
}

/// What joins while Discord is away, and a reminder, are sent by mail, too.
#[test]
fn the_fallback_stays_until_discord_is_back() {
    let mut world = World::new(mail_after_discord());
    world.receive(hook("a", &[critical("tank")]));
    fail(&mut world);
    assert_eq!(
        world.wait(5 * MINUTE).deliver_next(&mail()).kind,
        Kind::Firing
    );
    world
        .wait(MINUTE)
        .receive(hook("a", &[critical("tank"), critical("usb")]));
    assert_eq!(world.deliver_next(&mail()).kind, Kind::Joined);
    world
        .wait(4 * HOUR)
        .receive(hook("a", &[critical("tank"), critical("usb")]));
    assert_eq!(world.deliver_next(&mail()).kind, Kind::Reminder);
}

#[test]
fn reminders_ring_again_when_discord_is_back() {
    let mut world = World::new(mail_after_discord());
    world.receive(hook("a", &[critical("tank")]));
    fail(&mut world);
    world.wait(6 * MINUTE).deliver_next(&mail());
    world.wait(4 * MINUTE).deliver_next(&discord());
    let reminder = world
        .wait(4 * HOUR)
        .receive(hook("a", &[critical("tank")]))
        .deliver_next(&discord());
    let message = world.discord(&reminder);
    assert_eq!(
        (reminder.kind, message.silent, message.mentions.roles),
        (Kind::Reminder, false, vec![42])
    );
}

#[test]
fn a_refused_alert_goes_to_the_fallback_and_a_refused_edit_does_not() {
    let mut world = World::new(mail_after_discord());
    let refuse = |world: &mut World| {
        for _ in 0..2 {
            let notification = world.start(&discord()).unwrap();
            world.answer(
                &notification,
                Outcome::Refused {
                    reason: "Discord 400".to_owned(),
                },
            );
        }
        world.deliver_all(&mail())
    };
    world
        .receive(hook("a", &[critical("tank")]))
        .deliver_next(&discord());
    assert_eq!(
        refuse(
            world
                .wait(MINUTE)
                .receive(hook("a", &[critical("tank"), warning("usb")]))
        ),
        []
    );
    assert_eq!(
        refuse(world.receive(hook("b", &[critical("old")]))),
        [Kind::Firing]
    );
}

#[test]
fn a_critical_alert_does_not_wait_for_a_target_that_is_stopped() {
    let mut world = World::new(mail_after_discord());
    world.apply(&gjallarhorn_engine::event::Event::TargetGone {
        target: discord(),
        reason: "Discord 404".to_owned(),
    });
    world.deliver_all(&mail());

    world.receive(hook("w", &[warning("usb")]));
    world.receive(hook("a", &[critical("tank")]));
    let letter = world.deliver_next(&mail());
    assert!(world.line(&letter).contains("pool tank"));
    assert_eq!(world.start(&mail()), None);
}
