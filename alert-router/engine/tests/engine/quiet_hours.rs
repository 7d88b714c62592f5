//! At night only critical alerts make a sound. The rest comes in the morning, in one message.

use gjallarhorn_engine::{
    ActionLinks, Capabilities, Digest, Kind, Next, Policy, QuietHours, Route, Target, TargetName,
};

use crate::support::{HOUR, MINUTE, World, critical, discord, hook, info, over, policy, warning};

/// From 22:00 to 07:00. The world begins at ten past two.
fn night() -> Policy {
    Policy {
        quiet_hours: QuietHours {
            from: 22 * 3600,
            until: 7 * 3600,
        },
        ..policy()
    }
}

const UNTIL_MORNING: u64 = 4 * HOUR + 50 * MINUTE;

#[test]
fn a_warning_waits_until_the_morning_and_a_critical_alert_does_not() {
    let mut world = World::new(night());
    world.receive(hook("a", &[warning("tank")]));
    let morning = world
        .now
        .after(std::time::Duration::from_secs(UNTIL_MORNING));
    assert_eq!(
        world.engine.next(&discord(), world.now),
        Next::WaitUntil(morning)
    );
    world.receive(hook("b", &[critical("usb")]));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);
    assert_eq!(
        world.engine.next(&discord(), world.now),
        Next::WaitUntil(morning)
    );
    let waiting = world.engine.muted(world.now, &[]);
    assert_eq!(
        Vec::from_iter(waiting.iter().map(|one| one.why.as_str())),
        ["quiet hours until 07:00, in 4 h 50 min"]
    );
    world.wait(UNTIL_MORNING);
    assert_eq!(world.engine.muted(world.now, &[]), []);
    let message = world.deliver_next(&discord());
    assert_eq!(
        (message.kind, world.line(&message).contains("late")),
        (Kind::Firing, false),
        "{}",
        world.line(&message)
    );
}

#[test]
fn a_warning_that_becomes_critical_no_longer_waits() {
    let mut world = World::new(night());
    world.receive(hook("a", &[warning("tank")]));
    world
        .wait(MINUTE)
        .receive(hook("a", &[warning("tank"), critical("tank")]));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);
}

#[test]
fn several_alerts_of_a_night_are_one_message() {
    let mut world = World::new(night());
    world
        .receive(hook("a", &[warning("tank")]))
        .receive(hook("b", &[warning("usb")]));
    world
        .wait(HOUR)
        .receive(hook("c", &[warning("old")]))
        .receive(hook("b", &[over(&warning("usb"))]));
    assert_eq!(world.deliver_all(&discord()), []);
    world.wait(UNTIL_MORNING - HOUR);
    let message = world.deliver_next(&discord());
    assert_eq!(
        (message.kind, message.groups.len()),
        (Kind::Digest(Digest::Held), 3)
    );
    let line =
        "🟠 3 alerts since 02:10, 1 is over. First: odin: pool tank DEGRADED. Full list attached";
    assert_eq!(world.line(&message), line);
    assert_eq!(world.deliver_all(&discord()), []);
    world.receive(hook("a", &[over(&warning("tank"))]));
    assert_eq!(
        world.deliver_all(&discord()),
        [Kind::Resolved],
        "its end is reported as usual"
    );
}

#[test]
fn a_message_that_is_there_already_is_edited_at_night() {
    let mut world = World::new(night());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    world
        .wait(MINUTE)
        .receive(hook("a", &[critical("tank"), warning("usb")]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit]);
}

#[test]
fn infos_a_silent_target_and_a_route_without_quiet_hours_do_not_wait() {
    let page = TargetName("page".to_owned());
    let mut policy = night();
    policy.targets.insert(
        page.clone(),
        Target {
            silent: true,
            ..Target::default()
        },
    );
    let mut world = World::new(policy.clone());
    world
        .receive(hook("a", &[warning("tank")]))
        .receive(hook("b", &[info("usb")]));
    assert_eq!(world.deliver_all(&page), [Kind::Firing]);
    world.wait(HOUR);
    assert_eq!(world.deliver_all(&discord()), [Kind::Digest(Digest::Infos)]);

    policy.routes = Route {
        quiet_hours: Some(QuietHours::default()),
        ..Route::default()
    };
    let mut world = World::new(policy);
    world.receive(hook("a", &[warning("tank")]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Firing]);
}

#[test]
fn six_warnings_that_arrive_at_odd_milliseconds_ring_once() {
    let (ntfy, mut policy) = (TargetName("ntfy".to_owned()), night());
    let can = Capabilities {
        edit: false,
        attach: false,
        thread: false,
        greylisting: false,
    };
    policy.targets.insert(
        ntfy.clone(),
        Target {
            can,
            ..Target::default()
        },
    );
    let mut world = World::new(policy);
    for pool in ["a", "b", "c", "d", "e", "f"] {
        world.now.0 += 1370;
        world.receive(hook(pool, &[warning(pool)]));
    }
    assert_eq!(
        [world.deliver_all(&discord()), world.deliver_all(&ntfy)],
        [[], []]
    );
    world.wait(UNTIL_MORNING - 30);
    assert_eq!(
        [world.deliver_all(&discord()), world.deliver_all(&ntfy)],
        [[Kind::Digest(Digest::Held)]; 2]
    );
}

#[test]
fn the_message_of_the_morning_has_buttons() {
    let (url, sign) = (
        "https://home.example.org/alerts/act".to_owned(),
        std::sync::Arc::new(|_: &str| "x".to_owned()),
    );
    let mut world = World::new(Policy {
        action_links: Some(ActionLinks {
            url,
            can_silence: true,
            sign,
        }),
        ..night()
    });
    world
        .receive(hook("a", &[warning("tank")]))
        .receive(hook("b", &[warning("usb")]));
    let digest = world.wait(UNTIL_MORNING).deliver_next(&discord());
    let links = world.discord(&digest).links;
    let labels: Vec<&str> = links.iter().map(|link| link.label.as_str()).collect();
    assert_eq!(
        labels,
        [
            "All alerts",
            "First: Details",
            "First: I'm on it",
            "First: Silence 4 h"
        ]
    );
    assert_eq!(links[0].url, "https://home.example.org/alerts/");
}

#[test]
fn a_held_warning_goes_before_infos_if_the_target_is_behind() {
    for (wait, expected) in [
        (2 * HOUR, &[Kind::Digest(Digest::Infos), Kind::Edit][..]),
        (
            UNTIL_MORNING,
            &[Kind::Edit, Kind::Joined, Kind::Digest(Digest::Infos)],
        ),
    ] {
        let mut world = World::new(night());
        world
            .receive(hook("a", &[critical("tank")]))
            .deliver_all(&discord());
        world
            .wait(MINUTE)
            .receive(hook("a", &[critical("tank"), warning("usb")]))
            .receive(hook("b", &[info("usb")]));
        assert_eq!(world.wait(wait).deliver_all(&discord()), expected);
    }
}

#[test]
fn a_held_warning_does_not_wait_for_the_interval_between_edits() {
    let mut world = World::new(Policy {
        quiet_hours: QuietHours {
            from: 0,
            until: 3 * 3600,
        },
        ..policy()
    });
    world
        .receive(hook("a", &[critical("tank")]))
        .deliver_all(&discord());
    world
        .wait(MINUTE)
        .receive(hook("a", &[critical("tank"), warning("usb")]));
    assert_eq!(
        world.wait(49 * MINUTE - 2).deliver_next(&discord()).kind,
        Kind::Edit
    );
    world.receive(hook(
        "a",
        &[critical("tank"), warning("usb"), info("backup")],
    ));
    assert_eq!(world.wait(2).deliver_next(&discord()).kind, Kind::Joined);
}

#[test]
fn many_changes_before_held_warnings_are_one_message() {
    let (mut world, pools) = (
        World::new(night()),
        ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l"],
    );
    for pool in pools {
        world.receive(hook(pool, &[critical(pool)]));
    }
    assert_eq!(world.deliver_all(&discord()), [Kind::Digest(Digest::Storm)]);
    world.wait(MINUTE);
    for pool in pools {
        world.receive(hook(
            pool,
            &[critical(pool), warning(&format!("usb-{pool}"))],
        ));
    }
    assert_eq!(
        world.wait(UNTIL_MORNING).deliver_all(&discord()),
        [Kind::Digest(Digest::Changes)]
    );
    assert_eq!(
        world.wait(2 * MINUTE).deliver_all(&discord()),
        [Kind::Digest(Digest::Storm)]
    );
}
