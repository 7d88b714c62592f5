//! The router's own critical alerts: when missing webhooks raise them, their reminders, and how a
//! person stops those.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    ActionLinks, Alert, Engine, Kind, Next, Outcome, Partner, PartnerRole, Policy, TargetName,
    Timestamp,
};

use crate::support::*;

/// Makes the router raise an alert.
type Cause = fn(&mut World);

/// What `setup` writes.
pub(crate) fn after_setup() -> Policy {
    Policy {
        watchdog_after: Some(Duration::from_secs(5 * MINUTE)),
        expect_rules: vec!["am".to_owned()],
        ..policy()
    }
}

pub(crate) fn our_watchdog(now: Timestamp) -> Alert {
    let annotations = labels(&[("evidence", &format!("running {} 100 Watchdog", now.secs()))]);
    Alert {
        annotations,
        ..alert("Watchdog", "info", "own", 0)
    }
}

pub(crate) fn other_watchdog() -> Alert {
    alert("Watchdog", "none", "x", 0)
}

/// Time passes with the engine's timers. Returns the lines of the new messages in Discord.
pub(crate) fn pass(world: &mut World, seconds: u64) -> Vec<String> {
    let (end, mut lines) = (world.now.after(Duration::from_secs(seconds)), Vec::new());
    for _ in 0..1000 {
        while let Some(notification) = world.start(&discord()) {
            lines.extend((notification.kind != Kind::Edit).then(|| world.line(&notification)));
            world.deliver(&notification);
        }
        let ready_at = match world.engine.next(&discord(), world.now) {
            Next::WaitUntil(at) => Some(at),
            Next::Notification(_) | Next::Idle => None,
        };
        let Some(due) = world
            .engine
            .wake_at()
            .into_iter()
            .chain(ready_at)
            .min()
            .filter(|due| *due <= end)
        else {
            world.now = end;
            return lines;
        };
        world.now = world.now.max(due);
        world.apply(&Event::Clock);
    }
    unreachable!("a timer expires again and again");
}

pub(crate) fn restart(world: &mut World) {
    world.engine =
        Engine::restore(world.engine.policy().clone(), &world.engine.checkpoint()).unwrap();
    world.configure();
}

fn started(policy: Policy) -> World {
    let mut world = World::fresh(policy);
    world.configure();
    world
}

/// A sender whose Watchdog alert has arrived twice, and whose silence was just reported.
fn silent(policy: Policy) -> World {
    let mut world = started(policy);
    for _ in 0..2 {
        let watchdog = our_watchdog(world.wait(120).now);
        world.receive(hook("w", &[watchdog]));
    }
    assert_eq!(pass(&mut world, 10 * MINUTE).len(), 1);
    world
}

#[test]
fn a_watchdog_that_never_arrives_rings_if_it_is_expected() {
    let mut world = started(after_setup());
    assert_eq!(pass(&mut world, 5 * MINUTE - 1), [""; 0]);
    let line = "🔴 am: no Watchdog alert has arrived, alerts may be missing. Check Prometheus and Alertmanager";
    assert_eq!(pass(&mut world, 1), [line]);
    restart(&mut world);
    world.receive(hook("a", &[info("tank")]));
    assert!(
        world.engine.senders().all(|(_, status)| status.silent),
        "another alert has ended the silence"
    );
    world.receive(hook("w", &[our_watchdog(world.now)]));
    assert!(world.engine.senders().all(|(_, status)| !status.silent));

    // The chart expects our rules, but cannot know whether the Watchdog alert is routed here.
    assert_eq!(
        pass(
            &mut started(Policy {
                watchdog_after: None,
                ..after_setup()
            }),
            99 * HOUR
        ),
        [""; 0]
    );
}

#[test]
fn a_silent_sender_is_reminded_of_with_the_current_duration_also_after_a_restart() {
    let mut world = silent(policy());
    let lines = pass(&mut world, 5 * HOUR);
    assert!(
        lines.len() == 1
            && lines[0].starts_with("🔴 still after 4 h 10 min: am: silent for 4 h 10"),
        "{lines:?}"
    );
    restart(&mut world);
    assert_eq!(pass(&mut world, 68 * HOUR).len(), 17);
}

#[test]
fn every_critical_alert_of_the_router_is_reminded_of_until_somebody_is_on_it() {
    let stop_mail = |world: &mut World| {
        world.receive(hook("a", &[critical("tank")]));
        let notification = world.start(&mail()).unwrap();
        world.answer(
            &notification,
            Outcome::Gone {
                reason: "550".to_owned(),
            },
        );
    };
    let lose_partner = |world: &mut World| {
        world.apply(&Event::PartnerDown {
            name: "pi".into(),
            reason: String::new(),
        })
    };
    let only_others = |world: &mut World| {
        for _ in 0..2 {
            world
                .receive(hook("w", &[other_watchdog()]))
                .wait(12 * HOUR);
        }
    };
    let witness = Policy {
        partner: Some(Partner {
            name: "pi".into(),
            role: PartnerRole::Witness,
        }),
        ..policy()
    };
    let cases: [(Policy, Cause, &str); 4] = [
        (
            after_setup(),
            |world| world.wait(5 * MINUTE).apply(&Event::Clock),
            "no Watchdog",
        ),
        (policy(), stop_mail, "takes no messages"),
        (witness, lose_partner, "no alert can reach you"),
        (
            Policy {
                watchdog_after: None,
                ..after_setup()
            },
            only_others,
            "rules are not loaded",
        ),
    ];
    for (policy, cause, words) in cases {
        let mut world = started(policy);
        cause(&mut world);
        let count = |lines: Vec<String>| lines.iter().filter(|line| line.contains(words)).count();
        assert_eq!(count(pass(&mut world, 9 * HOUR)), 3, "{words}");
        let group = world
            .engine
            .firing_groups()
            .into_iter()
            .find(|group| group.line.contains(words))
            .unwrap()
            .id;
        world.apply(&Event::Acknowledged { group });
        assert_eq!(count(pass(&mut world, 24 * HOUR - 1)), 0, "{words}");
        assert_eq!(count(pass(&mut world, 1)), 1, "{words}");
    }
}

#[test]
fn the_message_about_a_silent_sender_has_a_link_to_acknowledge_it_and_none_to_silence_it() {
    let links = ActionLinks {
        url: "http://pi.lan/act".into(),
        can_silence: true,
        sign: Arc::new(|_| "s".into()),
    };
    let mut world = started(Policy {
        action_links: Some(links),
        ..after_setup()
    });
    world.wait(5 * MINUTE).apply(&Event::Clock);
    let notification = world.deliver_next(&mail());
    let text = world.mail(&notification).text;
    assert!(
        text.contains("I'm on it") && !text.contains("Silence"),
        "{text}"
    );
}

#[test]
fn a_person_can_close_the_alert_about_a_sender_unless_the_configuration_expects_it() {
    for (policy, closable) in [(policy(), 1), (after_setup(), 0)] {
        let mut world = silent(policy);
        let group = world.engine.firing_groups().remove(0);
        assert_eq!(group.unknown_alerts, closable);
        world.apply(&Event::Removed { group: group.id });
        let lines = pass(&mut world, 5 * HOUR);
        let start = if closable == 1 {
            "⚪ am: removed"
        } else {
            "🔴 still after"
        };
        assert!(lines.len() == 1 && lines[0].starts_with(start), "{lines:?}");
    }
}

#[test]
fn the_alert_about_a_sender_ends_when_a_reload_or_a_start_finds_it_removed() {
    for is_reload in [true, false] {
        let mut world = silent(after_setup());
        if is_reload {
            world.reload(policy());
        } else {
            world.engine.set_policy(policy());
            restart(&mut world);
        }
        let lines = pass(&mut world, 9 * HOUR);
        assert!(
            lines.len() == 1 && lines[0].starts_with("⚪ am: removed"),
            "{lines:?}"
        );
        assert_eq!(
            world
                .engine
                .senders()
                .filter(|(name, _)| *name == "am")
                .count(),
            0
        );
    }
}

#[test]
fn a_reload_gives_time_to_a_new_sender_and_none_to_one_that_was_expected() {
    let mut world = started(policy());
    world.wait(HOUR).reload(after_setup());
    assert_eq!(pass(&mut world, 5 * MINUTE - 1), [""; 0]);
    world.reload(after_setup());
    assert_eq!(pass(&mut world, 1).len(), 1);
}

#[test]
fn a_reload_does_not_delay_the_alerts_that_a_start_delays() {
    let is_sent_at_once = |change: fn(&mut World) -> &mut World| {
        let mut world = started(policy());
        change(world.wait(HOUR));
        let began = i64::try_from(HOUR).unwrap() - 5;
        let alert = alert("AlertmanagerNotSending", "critical", "am", began);
        world.receive(hook("a", &[alert]));
        !pass(&mut world, 1).is_empty()
    };
    assert!(!is_sent_at_once(World::configure));
    assert!(is_sent_at_once(|world| world.reload(policy())));
}

#[test]
fn the_alert_about_a_stopped_target_ends_when_the_target_is_removed() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[warning("tank")]));
    let notification = world.start(&mail()).unwrap();
    world.answer(
        &notification,
        Outcome::Gone {
            reason: "550".to_owned(),
        },
    );
    pass(&mut world, MINUTE);
    let mut without = policy();
    without
        .targets
        .retain(|name: &TargetName, _| *name != mail());
    world.engine.set_policy(without);
    let lines = pass(world.configure(), 9 * HOUR);
    assert!(lines.len() == 1 && lines[0].starts_with('⚪'), "{lines:?}");
}

#[test]
fn only_the_watchdog_of_another_project_rings_within_ten_minutes() {
    for has_had_rules in [false, true] {
        let (mut world, mut lines) = (started(after_setup()), Vec::new());
        if has_had_rules {
            // Ours expires after four minutes, which Alertmanager sends within another.
            let ours = our_watchdog(world.now);
            world
                .wait(3 * MINUTE)
                .receive(hook("w", &[other_watchdog(), ours.clone()]));
            world
                .wait(2 * MINUTE)
                .receive(hook("w", &[other_watchdog(), over(&ours)]));
        }
        while world.now.since(START) < Duration::from_secs(9 * MINUTE) {
            lines.extend(pass(&mut world, 2 * MINUTE));
            world.receive(hook("w", &[other_watchdog()]));
        }
        lines.extend(pass(&mut world, 0));
        assert_eq!(
            lines,
            ["🔴 am: Gjallarhorn's alert rules are not loaded or cannot fire, nothing is watched"]
        );
    }
}
