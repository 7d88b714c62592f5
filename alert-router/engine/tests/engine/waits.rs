//! A router that is back does not ring about its own absence, and hosts that go away together are
//! one message.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Alert, DeliveryId, InhibitRule, Kind, Matcher, Next, Policy};

use crate::support::*;

fn alert(world: &World, text: &str, summary: &str) -> Alert {
    let pairs = text.split(' ').filter_map(|pair| pair.split_once('='));
    let mut labels = labels(&Vec::from_iter(pairs));
    let mut annotations = crate::support::labels(&[("summary", summary)]);
    if let Some(nodes) = labels.remove("nodes") {
        annotations.insert("nodes".to_owned(), nodes.replace(',', " "));
    }
    Alert {
        fingerprint: format!("{labels:?}"),
        labels,
        annotations,
        starts_at: world.now,
        ..Alert::default()
    }
}

fn fire(world: &mut World, alert: &Alert) {
    world.receive(hook(&alert.fingerprint, std::slice::from_ref(alert)));
}

/// The lines of the new messages in so many seconds.
fn messages(world: &mut World, seconds: u64) -> Vec<String> {
    let mut lines = Vec::new();
    for _ in 0..seconds / 5 {
        world.wait(5).apply(&Event::Clock);
        while let Next::Notification(notification) = world.engine.next(&discord(), world.now) {
            if notification.kind != Kind::Edit {
                lines.push(world.line(&notification));
            }
            world.deliver_next(&discord());
        }
    }
    lines
}

const ABSENCE: [&str; 4] = [
    "alertname=RouterDown severity=critical",
    "alertname=TargetDown severity=warning job=gjallarhorn-router",
    "alertname=AlertmanagerNotSending severity=warning",
    "alertname=AlertmanagerClusterFailedToSendAlerts severity=critical",
];

#[test]
fn alerts_about_the_routers_absence_get_no_message_if_they_end_after_its_start() {
    let mut world = World::new(policy());
    world.configure();
    let all = ABSENCE.map(|text| alert(&world, text, "home: nothing is delivered"));
    all.iter().for_each(|alert| fire(&mut world, alert));
    let other = "alertname=TargetDown severity=warning job=wiki";
    let other = alert(&world, other, "home: wiki is down");
    fire(&mut world, &other);
    assert_eq!(messages(&mut world, 16 * MINUTE), ["🟠 home: wiki is down"]);
    all.iter()
        .for_each(|alert| fire(&mut world, &healed(alert)));
    assert_eq!(messages(&mut world, HOUR), [""; 0]);
}

#[test]
fn one_that_stays_rings_and_a_later_one_does_not_wait() {
    let mut world = World::new(policy());
    world.configure();
    let stays = alert(&world, ABSENCE[2], "home: mail is not delivered");
    fire(&mut world, &stays);
    let listed = world.engine.muted(world.now, &[]);
    assert_eq!(
        listed[0].why,
        "the router has just started and it may end by itself, so it waits until 02:30"
    );
    assert_eq!(messages(&mut world, 19 * MINUTE), [""; 0]);
    assert_eq!(messages(&mut world, 2 * MINUTE).len(), 1);
    let later = alert(&world, ABSENCE[0], "pi-2: another router is down");
    fire(&mut world, &later);
    assert_eq!(messages(&mut world, 5).len(), 1);
}

#[test]
fn a_warning_about_pods_waits_five_minutes_after_the_routers_return() {
    let mut world = World::new(policy());
    world.wait(HOUR);
    world.configure();
    let of = |name: &str| {
        let text = format!("alertname={name} severity=warning");
        alert(&world, &text, &format!("home: {name}"))
    };
    let ends = of("KubeDaemonSetRolloutStuck");
    let stays = of("KubePodNotReady");
    fire(&mut world, &ends);
    fire(&mut world, &stays);
    assert_eq!(messages(&mut world, 3 * MINUTE), [""; 0]);
    fire(&mut world, &healed(&ends));
    let lines = messages(&mut world, 3 * MINUTE);
    assert_eq!(lines, ["🟠 home: KubePodNotReady"]);
}

/// A monitoring host, `am`, and a cluster. Both have just sent their Watchdog alerts.
fn with_cluster() -> World {
    let rule = |target: &str, equal: &[&str]| InhibitRule {
        source_matchers: vec![Matcher::parse("alertname=ExporterDown").unwrap()],
        target_matchers: vec![Matcher::parse(&format!("alertname={target}")).unwrap()],
        equal: equal.iter().map(|name| (*name).to_owned()).collect(),
    };
    let mut world = World::fresh(Policy {
        inhibit_rules: vec![
            rule("ExporterDown", &["__node__", "__start__"]),
            rule("SenderSilent", &["__start__"]),
        ],
        expect_rules: vec!["am".to_owned()],
        watchdog_after: Some(std::time::Duration::from_secs(5 * MINUTE)),
        ..policy()
    });
    world.configure();
    watched(&mut world, &["am", "cluster"], 5);
    world
}

/// The messages of so many minutes in which these senders send their Watchdog alerts.
fn watched(world: &mut World, senders: &[&str], minutes: u64) -> Vec<String> {
    let mut lines = Vec::new();
    for _ in 0..minutes {
        let now = world.now.secs();
        let evidence = format!("running {now} {} Watchdog", START.secs());
        let watchdog = Alert {
            labels: labels(&[("alertname", "Watchdog")]),
            annotations: labels(&[("evidence", &evidence)]),
            starts_at: START,
            ..Alert::default()
        };
        for sender in senders {
            world.apply(&Event::Received {
                source: (*sender).to_owned(),
                delivery: DeliveryId::default(),
                webhook: Box::new(hook("w", std::slice::from_ref(&watchdog))),
            });
        }
        lines.extend(messages(world, MINUTE));
    }
    lines
}

const ALL_DOWN: &str = "home: 3 hosts are not responding (odin, pi-1, pi-2). Check power";

fn host_down(world: &World, host: &str, severity: &str) -> Alert {
    let text = "alertname=ExporterDown nodes=odin,pi-1,pi-2";
    let text = format!("{text} instance={host} severity={severity}");
    alert(world, &text, ALL_DOWN)
}

#[test]
fn hosts_that_go_away_with_their_cluster_ring_once_and_one_that_stays_away_rings_later() {
    for order in [[0, 1, 2], [2, 1, 0], [1, 2, 0]] {
        let hosts = [
            ("odin", "critical"),
            ("pi-1", "critical"),
            ("pi-2", "warning"),
        ];
        let mut world = with_cluster();
        let mut lines = watched(&mut world, &["am"], 10);
        let mut down = Vec::new();
        for (host, severity) in order.map(|index| hosts[index]) {
            down.push(host_down(&world, host, severity));
            fire(&mut world, &down[down.len() - 1]);
            lines.extend(messages(&mut world, 20));
        }
        lines.extend(watched(&mut world, &["am"], 30));
        assert_eq!(lines, [format!("🔴 {ALL_DOWN}")], "{order:?}");

        for alert in &down {
            if alert.labels["instance"] == "pi-2" {
                let annotations = labels(&[("summary", "pi-2: exporter is not responding")]);
                fire(
                    &mut world,
                    &Alert {
                        annotations,
                        ..alert.clone()
                    },
                );
            } else {
                fire(&mut world, &healed(alert));
            }
        }
        let both = ["am", "cluster"];
        assert_eq!(watched(&mut world, &both, 9), [""; 0], "{order:?}");
        let mut later = watched(&mut world, &both, 20);
        assert_eq!(later.len(), 2, "{order:?}: {later:?}");
        later.retain(|line| !line.starts_with('✅'));
        assert_eq!(later, ["🟠 pi-2: exporter is not responding"], "{order:?}");
    }
}

#[test]
fn the_end_comes_when_the_last_host_is_back() {
    let mut world = with_cluster();
    let both = ["am", "cluster"];
    let down = ["odin", "pi-1", "pi-2"].map(|host| host_down(&world, host, "critical"));
    for alert in &down {
        fire(&mut world, alert);
        messages(&mut world, 20);
    }
    for (alert, ends) in down.iter().zip([0, 0, 1]) {
        fire(&mut world, &healed(alert));
        let lines = watched(&mut world, &both, 3);
        assert_eq!(lines.len(), ends, "{lines:?}");
        assert!(lines.iter().all(|line| line.starts_with('✅')));
    }
    assert_eq!(watched(&mut world, &both, 30), [""; 0]);
}

#[test]
fn a_host_that_was_not_named_rings() {
    let mut world = with_cluster();
    let first = host_down(&world, "odin", "critical");
    fire(&mut world, &first);
    assert_eq!(watched(&mut world, &["am", "cluster"], 3).len(), 1);
    for nodes in ["pi-3", "pi-2,pi-4"] {
        let text = format!("alertname=ExporterDown severity=critical nodes={nodes} id={nodes}");
        let other = alert(&world, &text, "home: more are down");
        fire(&mut world, &other);
        assert_eq!(watched(&mut world, &["am", "cluster"], 1).len(), 1);
    }
}

#[test]
fn a_silent_cluster_rings_by_itself_and_the_monitoring_host_never_waits() {
    let mut world = with_cluster();
    assert_eq!(watched(&mut world, &["am"], 11), [""; 0]);
    let lines = watched(&mut world, &["am"], 2);
    assert!(
        lines.len() == 1 && lines[0].contains("cluster: silent"),
        "{lines:?}"
    );

    let mut world = with_cluster();
    let down = host_down(&world, "odin", "critical");
    fire(&mut world, &down);
    let lines = watched(&mut world, &["cluster"], 5);
    assert!(
        lines.len() == 2 && lines[1].contains("am: silent"),
        "{lines:?}"
    );
}

#[test]
fn a_node_that_returns_with_the_router_gets_no_message_and_another_one_does() {
    let mut world = World::new(policy());
    let [own, other] = ["pi-1", "pi-2"].map(|host| {
        let text = format!("alertname=ExporterDown severity=critical instance={host}");
        alert(
            &world,
            &text,
            &format!("{host}: exporter is not responding"),
        )
    });
    world.wait(3 * MINUTE).configure();
    fire(&mut world, &own);
    fire(&mut world, &other);
    let disk = critical("tank");
    fire(&mut world, &disk);
    assert_eq!(
        messages(&mut world, 5).len(),
        1,
        "a lost disk does not wait"
    );
    fire(world.wait(2 * MINUTE), &healed(&own));
    let lines = messages(&mut world, 4 * MINUTE);
    assert_eq!(lines, ["🔴 pi-2: exporter is not responding"]);
}
