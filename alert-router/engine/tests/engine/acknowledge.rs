//! A person presses "I'm on it" or "Silence 4 h", or silences an alert in Alertmanager.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{ActionLinks, DecisionKind, GroupId, Kind, Policy, Suppression};

use crate::support::{HOUR, World, critical, discord, hook, policy};

fn with_links(can_silence: bool) -> Policy {
    let sign = Arc::new(|path: &str| path.len().to_string());
    let links = ActionLinks {
        url: "http://pi.lan:19193/act".into(),
        can_silence,
        sign,
    };
    Policy {
        action_links: Some(links),
        ..policy()
    }
}

fn group(world: &World) -> GroupId {
    world.engine.firing_groups()[0].id.clone()
}

#[test]
fn nobody_is_reminded_of_what_somebody_works_on() {
    let mut world = World::new(with_links(true));
    world.receive(hook("odin", &[critical("tank")]));
    world.deliver_all(&discord());
    world.wait(HOUR).receive(hook("odin", &[critical("tank")]));
    world.apply(&Event::Acknowledged {
        group: group(&world),
    });
    assert!(world.engine.firing_groups()[0].acknowledged);
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit]);
    for _ in 0..20 {
        world.wait(HOUR).receive(hook("odin", &[critical("tank")]));
        assert_eq!(world.deliver_all(&discord()), []);
    }
    // Another alert rings, and ends the rest.
    world
        .wait(HOUR)
        .receive(hook("odin", &[critical("tank"), critical("usb")]));
    assert!(
        world
            .deliver_all(&discord())
            .iter()
            .any(|kind| *kind != Kind::Edit)
    );
    assert!(!world.engine.firing_groups()[0].acknowledged);
}

#[test]
fn the_links_stand_in_the_message_while_the_alert_fires() {
    for (can_silence, labels) in [
        (true, vec!["Details", "I'm on it", "Silence 4 h"]),
        (false, vec!["Details", "I'm on it"]),
    ] {
        let mut world = World::new(with_links(can_silence));
        world.receive(hook("odin", &[critical("tank")]));
        let message = world.deliver_next(&discord());
        let links = world.discord(&message).links;
        let own: Vec<_> = links
            .iter()
            .filter(|link| link.url.contains("/act/"))
            .collect();
        assert_eq!(
            own.iter()
                .map(|link| link.label.as_str())
                .collect::<Vec<_>>(),
            labels
        );
        for (link, word) in own.iter().zip(["open", "ack"]) {
            assert!(
                link.url
                    .contains(&format!("/act/{word}/{}/1/", group(&world).0)),
                "{}",
                link.url
            );
        }
    }
}

#[test]
fn reminders_go_on_when_a_person_is_no_longer_on_it() {
    let mut world = World::new(policy());
    world
        .receive(hook("odin", &[critical("tank")]))
        .deliver_all(&discord());
    world.apply(&Event::Acknowledged {
        group: group(&world),
    });
    world
        .wait(5 * HOUR)
        .receive(hook("odin", &[critical("tank")]));
    assert!(!world.deliver_all(&discord()).contains(&Kind::Reminder));
    world.apply(&Event::Unacknowledged {
        group: group(&world),
    });
    world.wait(HOUR).receive(hook("odin", &[critical("tank")]));
    assert!(world.deliver_all(&discord()).contains(&Kind::Reminder));
}

#[test]
fn a_message_says_that_its_alerts_are_silenced_until_they_are_sent_again() {
    let mut world = World::new(policy());
    world.receive(hook("odin", &[critical("tank")]));
    let message = world.deliver_next(&discord());
    let suppress = |world: &mut World, suppression| {
        world.apply(&Event::Suppressed {
            group: group(world),
            suppression,
        });
        world.deliver_all(&discord())
    };
    // An old message is edited, too.
    let until = world
        .wait(2 * HOUR)
        .now
        .after(Duration::from_secs(4 * HOUR));
    assert_eq!(
        suppress(&mut world, Some(Suppression::Silenced(until))),
        [Kind::Edit]
    );
    assert!(
        world.line(&message).starts_with("⏸️ odin: pool tank"),
        "{}",
        world.line(&message)
    );
    let text = format!("{:?}", world.discord(&message));
    assert!(
        text.contains("Silenced in Alertmanager until 08:10"),
        "{text}"
    );
    assert_eq!(
        suppress(&mut world, Some(Suppression::Silenced(until))),
        [],
        "nothing has changed"
    );

    assert_eq!(suppress(&mut world, None), [Kind::Edit]);
    assert!(
        world.line(&message).starts_with("🔴 odin"),
        "{}",
        world.line(&message)
    );

    // If Alertmanager sends the alert, it is not silenced.
    suppress(&mut world, Some(Suppression::Inhibited));
    world
        .wait(5 * HOUR)
        .receive(hook("odin", &[critical("tank")]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Reminder, Kind::Edit]);
    assert!(
        world.line(&message).starts_with("🔴 odin"),
        "{}",
        world.line(&message)
    );
}

#[test]
fn a_silenced_alert_is_not_reported_as_lost() {
    let mut world = World::new(policy());
    world.receive(hook("odin", &[critical("tank")]));
    let until = world.now.after(Duration::from_secs(8 * 24 * HOUR));
    world.apply(&Event::Suppressed {
        group: group(&world),
        suppression: Some(Suppression::Silenced(until)),
    });
    world.wait(6 * 24 * HOUR).apply(&Event::Clock);
    assert_eq!(
        (
            world.engine.firing_groups().len(),
            world.decided(DecisionKind::Forgotten)
        ),
        (1, 0)
    );
    // The silence is over, and still nothing is heard.
    world.wait(6 * 24 * HOUR).apply(&Event::Clock);
    assert_eq!(
        (
            world.engine.firing_groups().len(),
            world.decided(DecisionKind::Forgotten)
        ),
        (0, 1)
    );
}

#[test]
fn reminders_return_a_day_after_somebody_said_that_they_are_on_it() {
    let mut world = World::new(policy());
    world
        .receive(hook("odin", &[critical("tank")]))
        .deliver_all(&discord());
    world.apply(&Event::Acknowledged {
        group: group(&world),
    });
    let reminds = |_: &u64| {
        world
            .wait(HOUR)
            .receive(hook("odin", &[critical("tank")]))
            .deliver_all(&discord())
            .contains(&Kind::Reminder)
    };
    assert_eq!((1..30).filter(reminds).collect::<Vec<_>>(), [24, 28]);
    assert!(!world.engine.firing_groups()[0].acknowledged);
}

#[test]
fn a_reminder_has_buttons_that_are_valid_from_when_it_is_sent() {
    let mut world = World::new(with_links(true));
    world
        .receive(hook("odin", &[critical("tank")]))
        .deliver_all(&discord());
    let reminder = world
        .wait(16 * 24 * HOUR)
        .receive(hook("odin", &[critical("tank")]))
        .deliver_next(&discord());
    let (links, until) = (
        world.discord(&reminder).links,
        world.now.after(Duration::from_secs(14 * 24 * HOUR)),
    );
    assert_eq!((reminder.kind, links.len()), (Kind::Reminder, 3));
    assert!(
        links
            .iter()
            .all(|link| link.url.contains(&until.secs().to_string())),
        "{links:?}"
    );
}
