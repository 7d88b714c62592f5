//! While a person works on a host, nothing is sent about it. What is still wrong afterwards is one
//! message.

use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, DecisionKind, Digest, InhibitRule, Kind, Matcher, Next, Outcome, Policy, QuietHours,
    Timestamp,
};

use crate::support::{
    MINUTE, World, alert, critical, discord, hook, labels, over, policy, warning,
};
use crate::unknown::House;

fn maintain(world: &mut World, host: &str, minutes: u64) -> Timestamp {
    let until = world.now.after(Duration::from_secs(minutes * MINUTE));
    world.apply(&Event::Maintenance {
        host: host.to_owned(),
        until,
    });
    // The notice, which has a test of its own.
    while let Next::Notification(next) = world.engine.next(&discord(), world.now)
        && next.quiet
    {
        world.deliver_next(&discord());
    }
    until
}

fn begin(house: &mut House, host: &str, minutes: u64) {
    let until = house.world.now.after(Duration::from_secs(minutes * MINUTE));
    house.world.apply(&Event::Maintenance {
        host: host.to_owned(),
        until,
    });
    house.pass(10);
}

#[test]
fn it_is_announced_without_a_sound_also_at_night() {
    let quiet_hours = QuietHours {
        from: 0,
        until: 7 * 3600,
    };
    let mut house = House::without_watchdog(Policy {
        quiet_hours,
        ..policy()
    });
    begin(&mut house, "odin", 30);
    begin(&mut house, "odin", 60);
    assert_eq!(house.world.engine.firing_groups(), []);
    let until = |time| format!("🔧 odin: maintenance until {time}, its alerts are held back");
    let ended = "🔧 odin: maintenance ended after 1 h".to_owned();
    assert_eq!(
        house.pass(120 * MINUTE).take(),
        [until("02:40"), until("03:10"), ended]
    );
    assert_eq!(
        [DecisionKind::Opened, DecisionKind::Closed].map(|kind| house.world.decided(kind)),
        [1, 1]
    );
}

#[test]
fn a_message_that_may_have_arrived_before_it_is_followed_by_the_end() {
    let mut world = World::new(policy());
    let message = world
        .receive(hook("a", &[critical("tank")]))
        .start(&discord())
        .unwrap();
    world.answer(
        &message,
        Outcome::Ambiguous {
            reason: "no answer".to_owned(),
        },
    );
    maintain(world.wait(2), "odin", 30);
    world
        .wait(MINUTE)
        .receive(hook("a", &[over(&critical("tank"))]));
    assert_eq!(world.deliver_all(&discord()), []);
    assert_eq!(
        world.wait(30 * MINUTE).deliver_all(&discord()),
        [Kind::ResolvedLate]
    );
}

/// An alert about the cluster that names the voters that are missing.
fn quorum(name: &str, nodes: &str) -> Alert {
    let annotations = labels(&[
        ("summary", "microk8s: one more failure stops the cluster"),
        ("nodes", nodes),
    ]);
    let labels = labels(&[
        ("alertname", name),
        ("severity", "critical"),
        ("cluster", "microk8s"),
    ]);
    Alert {
        labels,
        annotations,
        ..alert(name, "critical", "", 0)
    }
}

#[test]
fn a_quorum_alert_is_held_only_if_all_missing_voters_are_worked_on() {
    for (name, nodes, marks) in [
        ("QuorumNoTolerance", "pi-2", ""),
        ("QuorumNoTolerance", " pi-2.lan  pi-3 ", ""),
        ("QuorumNoTolerance", "pi-2 pi-4", "RING🔴"),
        ("QuorumNoTolerance", "", "RING🔴"),
        ("QuorumLost", "pi-2 pi-3", "RING🔴"),
    ] {
        let mut house = House::without_watchdog(policy());
        begin(&mut house, "pi-2", 120);
        begin(&mut house, "pi-3", 60);
        house.take();
        assert_eq!(
            house.send(&quorum(name, nodes)).pass(50 * MINUTE).marks(),
            marks,
            "{name} {nodes}"
        );
    }
}

#[test]
fn that_of_the_whole_house_holds_all_but_a_lost_quorum_and_the_routers_own_alerts() {
    for (alert, marks) in [
        (critical("tank"), ""),
        (quorum("QuorumNoTolerance", "pi-2 pi-4"), ""),
        (quorum("QuorumLost", "pi-2 pi-3"), "RING🔴"),
    ] {
        let mut house = House::without_watchdog(policy());
        begin(&mut house, "all", 60);
        house.take();
        assert_eq!(house.send(&alert).pass(50 * MINUTE).marks(), marks);
        let is_held = marks.is_empty();
        assert_eq!(house.pass(15 * MINUTE).marks().contains("RING🔴"), is_held);
    }

    let mut house = House::new(Policy {
        watchdog_after: Some(Duration::from_secs(5 * MINUTE)),
        ..policy()
    });
    house.run(2, &[]);
    begin(&mut house, "all", 60);
    assert!(house.pass(20 * MINUTE).marks().contains("RING🔴"));
}

#[test]
fn one_of_a_name_that_nothing_has_gets_no_notice_and_holds_what_comes() {
    let mut house = House::without_watchdog(policy());
    let until = house.world.now.after(Duration::from_secs(30 * MINUTE));
    let host = "odin".to_owned();
    house
        .world
        .apply(&Event::UnknownMaintenance { host, until });

    assert_eq!(house.send(&critical("tank")).pass(25 * MINUTE).marks(), "");
    assert_eq!(house.pass(10 * MINUTE).marks(), "RING🔴");
}

#[test]
fn a_held_quorum_alert_rings_when_another_voter_is_missing() {
    let mut house = House::without_watchdog(policy());
    begin(&mut house, "pi-2", 120);
    house
        .send(&quorum("QuorumNoTolerance", "pi-2"))
        .pass(600)
        .take();
    assert_eq!(
        house.send(&quorum("QuorumNoTolerance", "pi-3")).marks(),
        "RING🔴"
    );
}

#[test]
fn an_alert_that_is_held_does_not_hide_a_critical_one_that_is_not() {
    let matchers = |text| vec![Matcher::parse(text).unwrap()];
    let (source_matchers, target_matchers) =
        (matchers("instance=odin"), matchers("cluster=microk8s"));
    let inhibit_rules = vec![InhibitRule {
        source_matchers,
        target_matchers,
        equal: vec![],
    }];
    let mut house = House::without_watchdog(Policy {
        inhibit_rules,
        ..policy()
    });
    begin(&mut house, "odin", 120);
    house.send(&critical("tank")).take();
    assert_eq!(
        house.send(&quorum("StoreFrozen", "")).pass(60).marks(),
        "RING🔴"
    );
}

#[test]
fn what_is_over_when_the_work_ends_is_never_sent() {
    let mut world = World::new(policy());
    let until = maintain(&mut world, "Odin.home.arpa", 30);
    world.receive(hook("a", &[critical("tank")]));
    assert_eq!(
        world.engine.next(&discord(), world.now),
        Next::WaitUntil(until)
    );
    world
        .wait(5 * MINUTE)
        .receive(hook("a", &[over(&critical("tank"))]));
    assert_eq!(world.engine.next(&discord(), until), Next::Idle);
    world
        .wait(60 * MINUTE)
        .receive(hook("a", &[critical("tank")]));
    assert_eq!(
        world.deliver_next(&discord()).kind,
        Kind::Firing,
        "it fires again after the work"
    );
}

#[test]
fn a_reboot_that_began_in_it_is_told_only_if_its_info_still_fires() {
    // The minutes at which each info begins and ends. The maintenance ends at 30.
    for (name, times, digests) in [
        ("HostRebooted", &[(25, 35)][..], 0),
        ("HostRebooted", &[(5, 15), (25, 35)], 0),
        ("HostRebooted", &[(25, 200)], 1),
        ("HostRebooted", &[(31, 41)], 1),
        ("HostRebooted", &[(25, 35), (45, 55)], 1),
        ("PiUnderVoltageSinceBoot", &[(25, 35)], 1),
    ] {
        let mut world = World::new(policy());
        maintain(&mut world, "odin", 30);
        let mut told = Vec::new();
        for minute in 0..300 {
            for (begin, end) in times {
                let info = alert(name, "info", "", begin * 60);
                if minute == *begin {
                    world.receive(hook("a", &[info]));
                } else if minute == *end {
                    world.receive(hook("a", &[over(&info)]));
                }
            }
            told.extend(world.deliver_all(&discord()));
            world.wait(MINUTE);
        }
        told.retain(|kind| *kind == Kind::Digest(Digest::Infos));
        assert_eq!(told.len(), digests, "{name} {times:?}");
    }
}

#[test]
fn what_is_still_wrong_afterwards_is_one_message() {
    let mut world = World::new(policy());
    maintain(&mut world, "odin", 30);
    world
        .receive(hook("a", &[critical("tank")]))
        .receive(hook("b", &[warning("usb")]));
    assert_eq!(world.deliver_all(&discord()), []);
    world.wait(30 * MINUTE);
    let message = world.deliver_next(&discord());
    assert_eq!(
        (message.kind, message.announces()),
        (Kind::Digest(Digest::Held), true)
    );
    assert!(
        world
            .line(&message)
            .starts_with("🔴 2 alerts since 02:10. First: odin: pool tank"),
        "{}",
        world.line(&message)
    );
}

#[test]
fn it_can_end_early_and_does_not_concern_other_hosts() {
    let mut world = World::new(policy());
    maintain(&mut world, "pi-2", 30);
    world.receive(hook("a", &[critical("tank")]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Firing]);
    maintain(&mut world, "odin", 30);
    world.receive(hook("b", &[critical("usb")]));
    assert_eq!(world.deliver_all(&discord()), []);
    world.wait(MINUTE);
    maintain(&mut world, "odin", 0);
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);
    assert_eq!(world.decided(DecisionKind::Maintenance), 3);
}

#[test]
fn invented_hosts_do_not_end_a_new_maintenance() {
    let mut world = World::new(policy());
    for number in 0..300 {
        maintain(&mut world, &format!("host-{number}"), 60);
    }
    maintain(&mut world, "odin", 30);
    world.deliver_all(&discord());
    world.receive(hook("a", &[critical("tank")]));
    assert_eq!(world.deliver_all(&discord()), []);
}

#[test]
fn a_critical_that_it_held_goes_before_warnings_if_the_target_is_behind() {
    let mut world = World::new(policy());
    world
        .receive(hook("a", &[warning("tank")]))
        .deliver_all(&discord());
    maintain(&mut world, "odin", 30);
    world
        .wait(MINUTE)
        .receive(hook("a", &[warning("tank"), critical("usb")]));
    world
        .wait(30 * MINUTE)
        .receive(hook("b", &[warning("backup")]));
    assert_eq!(
        world.deliver_all(&discord()),
        [Kind::Edit, Kind::Escalated, Kind::Firing]
    );
}

/// Whether a maintenance of this name holds a critical alert with these labels.
fn holds(name: &str, pairs: &[(&str, &str)]) -> bool {
    let mut world = World::new(policy());
    maintain(&mut world, name, 30);
    let mut alert = Alert {
        labels: labels(&[("alertname", "Broken"), ("severity", "critical")]),
        ..critical("tank")
    };
    alert.labels.extend(labels(pairs));
    world.receive(hook("g", &[alert]));
    let is_held = world.deliver_all(&discord()).is_empty();

    world.wait(31 * MINUTE).apply(&Event::Clock);
    let is_sent = |kind: &Kind| matches!(kind, Kind::Firing | Kind::Digest(Digest::Held));
    assert!(!is_held || world.deliver_all(&discord()).iter().any(is_sent));
    is_held
}

#[test]
fn it_holds_the_thing_with_which_a_message_begins_and_no_other() {
    let website = &[("target", "wiki.example.org/status")][..];
    let backup = &[("target", "photos"), ("instance", "odin:19134")][..];
    let app = &[("namespace", "media"), ("app", "jellyfin")][..];
    let claim = &[("namespace", "media"), ("persistentvolumeclaim", "films")][..];
    let pod = &[("namespace", "media"), ("pod", "plex-7d9f8b6c5d-x2x4z")][..];
    let pool = &[("cluster", "home"), ("instance", "odin"), ("pool", "tank")][..];
    let probe = &[("instance", "https://wiki.example.org/")][..];
    let lost_quorum = &[("alertname", "QuorumLost"), ("cluster", "home")][..];
    for (name, labels, is_held) in [
        ("Wiki.example.org", website, true),
        ("wiki.example.org/status", website, true),
        ("wiki.example.org", probe, true),
        ("wiki", website, false),
        ("example.org", website, false),
        ("photos", backup, true),
        ("odin", backup, true),
        ("photos.example.org", backup, false),
        ("nas", &[("target", "nas:445")], true),
        ("rack", &[("ups", "rack")], true),
        ("rack", &[("ups", "rack@nas:3493")], true),
        ("rack@nas", &[("ups", "rack@nas:3493")], true),
        ("rack@nas:3493", &[("ups", "rack@nas:3493")], true),
        ("rack@pi", &[("ups", "rack@nas:3493")], false),
        ("a.lan/up", &[("instance", "http://a.lan/up/?b=c")], true),
        ("media/jellyfin", app, true),
        ("media/films", claim, true),
        ("media/plex", pod, true),
        ("media", app, false),
        ("minio", &[("job", "minio")], true),
        ("grafana", &[("name", "grafana")], true),
        ("home", &[("cluster", "home"), ("node", "pi-2")], true),
        ("home", pool, false),
        ("home", lost_quorum, false),
    ] {
        assert_eq!(holds(name, labels), is_held, "{name} {labels:?}");
    }
}

#[test]
fn it_holds_an_alert_without_a_host_by_the_first_word_of_its_message() {
    let internet = "home: no internet, nothing outside of the house answers";
    for (name, pairs, summary, is_held) in [
        ("Home", &[][..], internet, true),
        ("home", &[("cluster", "attic")], internet, true),
        ("odin", &[], internet, false),
        ("home", &[], "home and garden: no internet", false),
        ("home", &[("instance", "odin")], internet, false),
    ] {
        let mut world = World::new(policy());
        maintain(&mut world, name, 30);
        let mut alert = Alert {
            labels: labels(&[("alertname", "InternetDown"), ("severity", "warning")]),
            annotations: labels(&[("summary", summary)]),
            ..warning("tank")
        };
        alert.labels.extend(labels(pairs));
        world.receive(hook("g", &[alert]));
        let sent = world.deliver_all(&discord());
        assert_eq!(sent.is_empty(), is_held, "{name} {pairs:?} {summary}");
    }
}

#[test]
fn it_does_not_cover_its_own_notice() {
    let mut world = World::new(policy());
    for minutes in [30, 0] {
        let until = world.now.after(Duration::from_secs(minutes * MINUTE));
        let host = "odin".to_owned();
        world.apply(&Event::Maintenance { host, until });
        world.wait(MINUTE);
    }
    assert_eq!(world.deliver_all(&discord()), [Kind::ResolvedLate]);
}
