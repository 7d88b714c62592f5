//! What is taken of a webhook when too many alerts are open.

use gjallarhorn_engine::{Admission, DecisionKind, Engine, Limits, Status, Webhook, parse};
use serde_json::{Value, json};

use crate::support::{World, discord, mail, policy};

fn alerts(name: &str, severity: &str, group: usize, count: usize) -> Vec<Value> {
    let alert = |number: usize| {
        json!({"labels": {"alertname": name, "severity": severity, "id": format!("{group}-{number}")},
               "startsAt": "2040-01-01T00:00:00Z"})
    };
    (0..count).map(alert).collect()
}

fn ended(mut alerts: Vec<Value>) -> Vec<Value> {
    for alert in &mut alerts {
        alert["status"] = "resolved".into();
    }
    alerts
}

fn body(group: usize, alerts: &[Value]) -> Vec<u8> {
    let body = json!({"groupKey": group, "groupLabels": {"group": group}, "alerts": alerts});
    body.to_string().into_bytes()
}

fn read(body: &[u8]) -> Webhook {
    parse(body, &Limits::default()).unwrap()
}

fn small_world() -> World {
    let mut small = policy();
    small.bounds.bytes = 600_000;
    World::new(small)
}

/// Applies what is admitted. Returns the number of its alerts, and whether the sender is refused.
fn send(world: &mut World, group: usize, alerts: &[Value]) -> (usize, bool) {
    let body = body(group, alerts);
    let (body, is_refused) = match world.engine.admit("am", &body, &Limits::default()) {
        Admission::Whole => (body, false),
        Admission::WithoutUnknownEnds(body) => (body, false),
        Admission::Part(body) => (body, true),
        Admission::Nothing => return (0, true),
    };
    let webhook = read(&body);
    let count = webhook.alerts.len();
    world.receive(webhook);
    (count, is_refused)
}

#[test]
fn warnings_leave_room_for_critical_alerts_and_for_ours() {
    let world = &mut small_world();
    let (taken, is_refused) = send(world, 0, &alerts("Pod", "warning", 0, 1000));
    assert!(is_refused && (500..600).contains(&taken), "{taken}");
    assert_eq!(send(world, 1, &alerts("Pod", "warning", 1, 1)), (0, true));

    let mut ours = alerts("PiHot", "warning", 2, 1);
    ours[0]["annotations"] = json!({"evidence": "fault 2208988800 2208988800 pi"});
    assert_eq!(send(world, 2, &ours), (1, false));
    assert_eq!(
        send(world, 3, &alerts("Down", "critical", 3, 100)),
        (100, false)
    );
}

#[test]
fn a_runaway_critical_rule_leaves_room_for_another() {
    let world = &mut small_world();
    assert!(send(world, 0, &alerts("Runaway", "critical", 0, 1000)).1);
    assert_eq!(
        send(world, 1, &alerts("Runaway", "critical", 1, 1000)),
        (4, true)
    );

    let mut last = (0, false);
    for group in 2..100 {
        last = send(world, group, &alerts("Runaway", "critical", group, 1));
    }
    assert_eq!(last, (0, true));
    assert_eq!(
        send(world, 100, &alerts("Disk", "critical", 100, 1)),
        (1, false)
    );
}

#[test]
fn a_state_above_the_budget_opens_whole_and_takes_repeats_ends_the_watchdog_and_a_lost_disk() {
    let world = &mut small_world();
    let pods = alerts("Pod", "warning", 0, 2000);
    world.receive(read(&body(0, &pods)));
    world.engine =
        Engine::restore(world.engine.policy().clone(), &world.engine.checkpoint()).unwrap();
    assert_eq!(world.engine.reported_alerts("am").len(), 2000);

    assert_eq!(send(world, 0, &pods), (2000, false));
    assert_eq!(
        send(world, 1, &alerts("Watchdog", "none", 1, 1)),
        (1, false)
    );
    assert_eq!(
        send(world, 2, &alerts("Disk", "critical", 2, 1)),
        (1, false)
    );
    assert_eq!(
        send(world, 3, &ended(alerts("Pod", "warning", 3, 9))),
        (0, false)
    );

    let mixed = [alerts("Pod", "warning", 4, 9), ended(pods)].concat();
    assert_eq!(send(world, 0, &mixed), (2000, true));
    assert_eq!(world.engine.reported_alerts("am").len(), 1);
}

#[test]
fn a_group_that_was_taken_in_part_ends_and_frees_its_room() {
    let world = &mut small_world();
    let pods = alerts("Pod", "warning", 0, 1000);
    assert!(send(world, 0, &pods).1);

    assert!(!send(world, 0, &ended(pods)).1);
    assert_eq!(world.decided(DecisionKind::Closed), 1);

    world.wait(3600).deliver_all(&discord());
    world.deliver_all(&mail());
    assert_eq!(
        send(world, 1, &alerts("Pod", "warning", 1, 400)),
        (400, false)
    );
}

#[test]
fn a_long_webhook_keeps_known_ends_and_the_most_severe_alerts() {
    let mut world = World::new(policy());
    let known = alerts("Pod", "info", 0, 1);
    world.receive(read(&body(0, &known)));

    let all = [
        alerts("Pod", "warning", 1, 3000),
        alerts("Disk", "critical", 2, 1),
        ended(known),
    ];
    let shorter = world
        .engine
        .shorten("am", &body(0, &all.concat()), &Limits::default());
    let webhook = read(&shorter.unwrap());

    assert_eq!(
        (webhook.alerts.len(), webhook.truncated_alerts),
        (2001, 1001)
    );
    assert_eq!(webhook.alerts[1999].labels["alertname"], "Disk");
    assert_eq!(webhook.alerts[2000].status, Status::Resolved);
}
