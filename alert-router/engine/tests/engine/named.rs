//! A new thing that fails is named in the first line of a new message, whatever else is open in its
//! group.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, Digest, Engine, Importance, Kind, Next, Notification, Outcome, Policy, QuietHours,
    Severity, TargetName,
};

use crate::fallback::mail_after_discord;
use crate::support::*;
use crate::unknown::{House, seen, suspended};

const NOTHING: [&str; 0] = [];
const UNTIL_MORNING: u64 = 4 * HOUR + 50 * MINUTE;

/// The alert AppDown.
pub(crate) fn app(name: &str) -> Alert {
    let summary = format!("home/{name}: has been down for 15 min. Run kubectl -n home get pods");
    Alert {
        labels: labels(&[
            ("alertname", "AppDown"),
            ("severity", "warning"),
            ("namespace", "home"),
            ("app", name),
        ]),
        annotations: labels(&[("summary", &summary)]),
        starts_at: START,
        fingerprint: name.to_owned(),
        ..Alert::default()
    }
}

/// An alert of another project about a pod.
fn pod(name: &str) -> Alert {
    let labels = labels(&[
        ("alertname", "KubePodCrashLooping"),
        ("severity", "warning"),
        ("job", "kube-state-metrics"),
        ("namespace", "home"),
        ("pod", name),
        ("uid", &format!("uid-{name}")),
    ]);
    Alert {
        labels,
        annotations: crate::support::labels(&[("summary", "Pod is crash looping.")]),
        ..app(name)
    }
}

fn night() -> Policy {
    Policy {
        quiet_hours: QuietHours {
            from: 22 * 3600,
            until: 7 * 3600,
        },
        ..policy()
    }
}

/// A world in which both targets have been told of these alerts, ten minutes ago.
fn standing(policy: Policy, alerts: &[Alert]) -> World {
    let mut world = World::new(policy);
    world.receive(hook("a", alerts));
    for target in [discord(), mail()] {
        ringing(&mut world, &target);
    }
    world.wait(10 * MINUTE);
    world
}

/// Delivers what is due, and returns the messages with a sound.
fn ringing(world: &mut World, target: &TargetName) -> Vec<Notification> {
    let mut all = Vec::new();
    while let Some(notification) = world.start(target) {
        world.deliver(&notification);
        all.extend(notification.announces().then_some(notification));
    }
    all
}

/// The lines that ring now. They are the same on both targets, and in each format.
fn rings(world: &mut World) -> Vec<String> {
    let [chat, mails] = [discord(), mail()].map(|target| {
        let line = |world: &World, notification: &Notification| {
            let draft = world.engine.draft(notification);
            assert_eq!(draft.push().title, draft.line());
            assert!(
                draft.mail().text.starts_with(draft.line())
                    && !draft.discord().silent
                    && !draft.chat().silent
            );
            draft.line().to_owned()
        };
        ringing(world, &target)
            .iter()
            .map(|notification| line(world, notification))
            .collect::<Vec<_>>()
    });
    assert_eq!(chat, mails);
    chat
}

#[test]
fn a_warning_that_joins_a_warning_is_named_and_so_is_it_in_the_reminder() {
    let both = [app("wiki"), app("assistant")];
    let mut world = standing(policy(), &both[..1]);
    world.receive(hook("a", &both));
    let message = world.engine.next(&mail(), world.now);
    let Next::Notification(message) = message else {
        unreachable!("{message:?}")
    };
    assert_eq!(
        world.mail(&message).subject,
        "home/assistant: has been down for 15 min"
    );
    assert_eq!(
        rings(&mut world),
        ["🟠 home/assistant: has been down for 15 min. Run kubectl -n home get pods"]
    );
    assert_eq!(rings(world.wait(HOUR).receive(hook("a", &both))), NOTHING);
    let reminder = "🟠 still after 25 h: home/assistant: has been down for 15 min, also home/wiki";
    assert_eq!(
        rings(world.wait(24 * HOUR).receive(hook("a", &both))),
        [reminder]
    );
}

#[test]
fn a_warning_that_joins_a_critical_alert_rings_as_a_warning_and_postpones_no_reminder() {
    let both = [critical("tank"), warning("usb")];
    let mut world = standing(policy(), &both[..1]);
    world.wait(3 * HOUR).receive(hook("a", &both));
    let [chat, mail] = [discord(), mail()].map(|target| ringing(&mut world, &target).remove(0));
    assert_eq!(
        world.line(&chat),
        "🟠 odin: pool usb DEGRADED, can lose 0 more disks"
    );
    assert!(world.discord(&chat).mentions.roles.is_empty());
    assert_eq!(world.mail(&mail).importance, Importance::Normal);
    let reminder = rings(world.wait(HOUR).receive(hook("a", &both)));
    assert!(
        reminder.len() == 1 && reminder[0].starts_with("🔴 still after 4 h"),
        "{reminder:?}"
    );
}

#[test]
fn a_critical_alert_that_joins_is_in_the_subject_of_its_mail() {
    let mut world = standing(policy(), &[critical("tank")]);
    let joined = world
        .receive(hook("a", &[critical("tank"), critical("usb")]))
        .deliver_next(&mail());
    assert_eq!(world.mail(&joined).subject, "odin: pool usb DEGRADED");
}

/// It may be a late copy, so the episode continues that the other alert began.
#[test]
fn an_alert_that_returns_alone_is_in_the_subject_of_its_mails() {
    let mut world = standing(policy(), &[critical("tank")]);
    let (tank, usb) = (critical("tank"), critical("usb"));
    for alerts in [[tank.clone(), usb.clone()], [over(&tank), over(&usb)]] {
        world
            .wait(MINUTE)
            .receive(hook("a", &alerts))
            .wait(10)
            .deliver_all(&discord());
        world.deliver_all(&mail());
    }
    for (alert, kind) in [(usb.clone(), Kind::Joined), (over(&usb), Kind::Resolved)] {
        let message = world
            .receive(hook("a", &[alert]))
            .wait(HOUR)
            .deliver_next(&mail());
        assert_eq!((message.kind, message.groups[0].episode), (kind, 1));
        let reply = if kind == Kind::Resolved { "Re: " } else { "" };
        let subject = format!("{reply}odin: pool usb DEGRADED");
        assert_eq!(world.mail(&message).subject, subject);
    }
}

#[test]
fn warnings_that_follow_a_message_within_seconds_wait_and_are_named_together() {
    let apps = ["wiki", "assistant", "photos"].map(app);
    let mut world = World::new(policy());
    assert_eq!(rings(world.receive(hook("a", &apps[..1]))).len(), 1);
    assert_eq!(
        rings(world.wait(10).receive(hook("a", &apps[..2]))),
        NOTHING
    );
    assert_eq!(rings(world.wait(MINUTE).receive(hook("a", &apps))), NOTHING);
    assert_eq!(
        rings(world.wait(MINUTE)),
        ["🟠 home/assistant: has been down for 15 min, also home/photos"]
    );
}

#[test]
fn a_warning_that_joins_an_acknowledged_or_unknown_group_is_named() {
    let line = "🟠 odin: pool usb DEGRADED, can lose 0 more disks";
    let mut world = standing(policy(), &[critical("tank")]);
    world.apply(&Event::Acknowledged {
        group: world.engine.firing_groups().remove(0).id,
    });
    assert_eq!(
        rings(
            world
                .wait(MINUTE)
                .receive(hook("a", &[critical("tank"), warning("usb")]))
        ),
        [line]
    );

    let (mut house, pool) = (House::new(policy()), suspended());
    house.fault(&pool).run(10, &[("no_data", &pool)]).take();
    let unknown = seen(&pool, "no_data", house.world.now, START);
    house
        .world
        .receive(hook("ZfsPoolSuspended", &[unknown, warning("usb")]));
    assert_eq!(house.pass(0).take()[0], format!("RING {line}"));
}

#[test]
fn a_warning_that_joins_at_night_is_named_in_the_morning() {
    let mut world = standing(night(), &[critical("tank")]);
    world.receive(hook("a", &[critical("tank"), warning("usb")]));
    assert_eq!(rings(world.wait(HOUR)), NOTHING);
    world.now = START;
    assert_eq!(
        rings(world.wait(UNTIL_MORNING)),
        ["🟠 odin: pool usb DEGRADED, can lose 0 more disks (as of 4 h 40 min ago)"]
    );
}

#[test]
fn a_warning_that_waits_delays_no_critical_message_and_is_named_in_it() {
    let alerts = [critical("tank"), warning("usb"), critical("old")];
    for (fire, wait, line) in [
        (
            2,
            4 * HOUR,
            "🔴 still after 4 h 11 min: odin: pool tank DEGRADED. New: odin: pool usb DEGRADED",
        ),
        (3, MINUTE, "🔴 odin: 2 pools DEGRADED (old, usb)"),
    ] {
        let mut world = World::new(night());
        rings(world.receive(hook("a", &alerts[..1])));
        assert_eq!(
            rings(world.wait(10 * MINUTE).receive(hook("a", &alerts[..2]))),
            NOTHING
        );
        assert_eq!(
            rings(world.wait(wait).receive(hook("a", &alerts[..fire]))),
            [line]
        );
        assert_eq!(rings(world.wait(UNTIL_MORNING)), NOTHING);
    }
}

#[test]
fn the_message_of_the_morning_counts_and_names_what_is_new() {
    let mut world = standing(night(), &[critical("tank")]);
    world.receive(hook("a", &[critical("tank"), warning("usb")]));
    rings(world.wait(MINUTE).receive(hook("b", &[app("wiki")])));
    world.now = START;
    let digest = world.wait(UNTIL_MORNING).deliver_next(&discord());
    assert_eq!(
        (digest.kind, digest.severity),
        (Kind::Digest(Digest::Held), Severity::Warning)
    );
    assert_eq!(
        world.line(&digest),
        "🟠 2 alerts since 02:20. First: odin: pool usb DEGRADED. Full list attached"
    );
}

#[test]
fn a_warning_that_comes_and_goes_beside_another_rings_twice_and_again_if_it_stays() {
    for minutes in [3, 20] {
        let mut world = standing(policy(), &[app("wiki")]);
        let firing = |world: &World| Alert {
            starts_at: world.now,
            ..app("assistant")
        };
        let mut count = 0;
        for _ in 0..25 {
            let flapping = firing(&world);
            count += rings(world.receive(hook("a", &[app("wiki"), flapping.clone()]))).len();
            count += rings(world.wait(minutes * MINUTE)).len();
            world
                .receive(hook("a", &[app("wiki"), over(&flapping)]))
                .wait(minutes * MINUTE);
        }
        assert_eq!(count, 2, "every {minutes} minutes");
        world.receive(hook("a", &[app("wiki"), firing(&world)]));
        let lines = rings(world.wait(4 * HOUR));
        assert!(
            lines.len() == 1 && lines[0].contains("home/assistant"),
            "{lines:?}"
        );
    }
}

#[test]
fn a_pod_with_a_new_name_is_not_new_but_another_pod_is() {
    let names = [
        "wiki-6d9f7c5b8-x2x4k",
        "wiki-6d9f7c5b8-q7wzn",
        "wiki-59c8d7f6b4-bcdfg",
        "wiki-59c8d7f6b4-hjklm",
    ];
    let (old, pods) = (pod("mqtt-0"), names.map(pod));
    let mut world = standing(policy(), &[old.clone(), pods[0].clone()]);
    for pair in pods[..3].windows(2) {
        world
            .wait(HOUR)
            .receive(hook("a", &[old.clone(), over(&pair[0])]));
        assert_eq!(
            rings(
                world
                    .wait(16 * MINUTE)
                    .receive(hook("a", &[old.clone(), pair[1].clone()]))
            ),
            NOTHING
        );
    }
    world
        .wait(HOUR)
        .receive(hook("a", &[old, pods[2].clone(), pods[3].clone()]));
    assert_eq!(
        rings(&mut world),
        ["🟠 home/wiki-59c8d7f6b4-hjklm is crash looping"]
    );
}

#[test]
fn a_pod_that_gets_a_new_name_before_it_was_named_is_named() {
    let [old, first, second] = ["mqtt-0", "wiki-6d9f7c5b8-x2x4k", "wiki-6d9f7c5b8-q7wzn"].map(pod);
    let mut world = standing(policy(), std::slice::from_ref(&old));
    world.receive(hook("a", &[old.clone(), first.clone()]));
    world
        .wait(30)
        .receive(hook("a", &[old, over(&first), second]));
    assert_eq!(
        rings(&mut world),
        ["🟠 home/wiki-6d9f7c5b8-q7wzn is crash looping"]
    );
}

#[test]
fn a_critical_alert_that_becomes_a_warning_does_not_ring() {
    let mut world = standing(policy(), &[critical("tank")]);
    assert_eq!(
        rings(world.receive(hook("a", &[over(&critical("tank")), warning("tank")]))),
        NOTHING
    );
}

#[test]
fn a_fallback_is_told_what_the_other_target_has_not_accepted() {
    let mut world = standing(mail_after_discord(), &[critical("tank"), critical("old")]);
    world.receive(hook(
        "a",
        &[critical("tank"), critical("old"), warning("usb")],
    ));
    let failed = world.start(&discord()).unwrap();
    world.answer(
        &failed,
        Outcome::Retry {
            after: None,
            reason: "Discord 503".to_owned(),
        },
    );
    let message = world.wait(HOUR).deliver_next(&mail());
    assert_eq!(
        (message.severity, &*world.mail(&message).subject),
        (Severity::Warning, "odin: pool usb DEGRADED")
    );
    assert!(
        world.line(&message).contains("pool usb DEGRADED"),
        "{}",
        world.line(&message)
    );
}

#[test]
fn a_warning_that_joined_under_an_earlier_release_is_not_sent_after_the_upgrade() {
    for (is_upgrade, count) in [(true, 0), (false, 1)] {
        let mut world = standing(policy(), &[app("wiki")]);
        world.receive(hook("a", &[app("wiki"), app("assistant")]));
        let checkpoint = String::from_utf8(world.engine.checkpoint()).unwrap();
        let checkpoint = if is_upgrade {
            checkpoint.replace(r#","names_warnings":true"#, "")
        } else {
            checkpoint
        };
        world.engine = Engine::restore(policy(), checkpoint.as_bytes()).unwrap();
        assert_eq!(rings(world.configure()).len(), count);
    }
}
