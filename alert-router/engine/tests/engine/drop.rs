//! A route with `drop` sends its alerts nowhere, and hides no other alert.

use gjallarhorn_engine::{DecisionKind, Kind, Matcher, Policy, Route};

use crate::support::{HOUR, MINUTE, World, critical, discord, hook, mail, over, policy};

fn route(matcher: &str) -> Route {
    Route {
        matchers: vec![Matcher::parse(matcher).unwrap()],
        ..Route::default()
    }
}

fn without_usb() -> Policy {
    Policy {
        routes: Route {
            routes: vec![Route {
                drop: true,
                ..route("pool=usb")
            }],
            ..Route::default()
        },
        ..policy()
    }
}

#[test]
fn a_dropped_alert_is_in_no_message_of_its_group() {
    let mut world = World::new(without_usb());
    world.receive(hook("a", &[critical("usb")]));
    assert_eq!(
        (
            world.wait(HOUR).deliver_all(&discord()),
            world.deliver_all(&mail())
        ),
        (vec![], vec![])
    );
    assert_eq!(world.decided(DecisionKind::Unrouted), 1);
    let message = world
        .receive(hook("a", &[critical("usb"), critical("tank")]))
        .deliver_next(&discord());
    let text = format!("{:?}", world.discord(&message));
    assert!(text.contains("tank") && !text.contains("usb"), "{text}");
    world
        .wait(MINUTE)
        .receive(hook("a", &[over(&critical("usb")), critical("tank")]));
    assert_eq!(world.wait(HOUR).deliver_all(&discord()), []);
}

#[test]
fn an_alert_that_fired_before_the_route_has_no_reminder_and_ends() {
    let mut world = World::new(policy());
    world
        .receive(hook("a", &[critical("usb")]))
        .deliver_next(&discord());
    world.engine.set_policy(without_usb());
    world
        .configure()
        .wait(5 * HOUR)
        .receive(hook("a", &[critical("usb")]));
    assert_eq!(world.deliver_all(&discord()), []);
    world.receive(hook("a", &[over(&critical("usb"))]));
    assert!(
        world
            .wait(MINUTE)
            .deliver_all(&discord())
            .contains(&Kind::Resolved)
    );
}

#[test]
fn an_earlier_route_or_a_child_can_still_send_it() {
    let to_mail = |matcher| Route {
        targets: vec![mail()],
        continue_matching: true,
        ..route(matcher)
    };
    let dropping = Route {
        drop: true,
        routes: vec![to_mail("pool=boot")],
        ..Route::default()
    };
    let routes = Route {
        routes: vec![to_mail("pool=tank"), dropping],
        ..Route::default()
    };
    let policy = Policy { routes, ..policy() };
    assert_eq!(
        ["tank", "boot", "usb"].map(|pool| policy.drops(&critical(pool).labels)),
        [false, false, true]
    );
}
