//! Each hold has its reason and its end, all readers give the same, and the alert rings at that
//! end.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, DecisionKind, Engine, FiringGroup, Held, InhibitRule, Kind, Matcher, Next, Outcome,
    Policy, QuietHours, Reaction, Suppression, Timestamp, Why,
};

use crate::reactions::{open, react, turn_on};
use crate::support::*;

/// What 0.6.0 has stored after the events of [`with_every_wait`].
const CHECKPOINT_4: &[u8] = include_bytes!("../../fixtures/format-4/waits");

/// With Discord alone. A `Cause` explains an `Effect` of its pool, and a `Node` an `App`.
fn house() -> Policy {
    let rule = |source: &str, target: &str, equal: &[&str]| InhibitRule {
        source_matchers: vec![Matcher::parse(source).unwrap()],
        target_matchers: vec![Matcher::parse(target).unwrap()],
        equal: equal.iter().map(|name| (*name).to_owned()).collect(),
    };
    let mut policy = policy();
    policy.targets.remove(&mail());
    policy.inhibit_rules = vec![
        rule("alertname=Cause", "alertname=Effect", &["pool"]),
        rule(
            "alertname=Node",
            "alertname=KubePodNotReady",
            &["pool", "__start__"],
        ),
    ];
    policy
}

/// An alert that begins now.
fn begins(world: &World, name: &str, severity: &str, pool: &str) -> Alert {
    Alert {
        starts_at: world.now,
        ..alert(name, severity, pool, 0)
    }
}

fn send(world: &mut World, alert: &Alert) {
    world.receive(hook(&alert.fingerprint, std::slice::from_ref(alert)));
}

fn fire(world: &mut World, name: &str, severity: &str, pool: &str) -> Alert {
    let alert = begins(world, name, severity, pool);
    send(world, &alert);
    alert
}

/// Lets an alert ring and end, and returns it.
fn come_and_go(world: &mut World, severity: &str, pool: &str) -> Alert {
    let alert = fire(world, "Loose", severity, pool);
    world.deliver_all(&discord());
    send(world.wait(MINUTE), &healed(&alert));
    world.deliver_all(&discord());
    world.wait(MINUTE);
    alert
}

/// The groups by the name and the pool of their first alert.
fn groups(engine: &Engine) -> BTreeMap<String, FiringGroup> {
    let named = engine.firing_groups().into_iter().map(|group| {
        let labels = engine.firing_labels(&group.id).remove(0);
        let pool = labels.get("pool").map_or("", String::as_str);
        (format!("{} {pool}", labels["alertname"]), group)
    });
    named.collect()
}

/// The hold of a group. Its page and the ledger must give the same.
#[track_caller]
fn hold(world: &World, name: &str) -> Held {
    let group = groups(&world.engine).remove(name).unwrap();
    let held = group.hold.unwrap();

    let alerts = world.engine.details(&group.id).unwrap().alerts;
    assert!(
        alerts
            .iter()
            .any(|alert| alert.hold.as_ref() == Some(&held)),
        "{alerts:?}"
    );
    if held.why != Why::Delivery {
        let mut decisions = world.decisions.iter().filter(|decision| {
            decision.group.as_ref() == Some(&group.id)
                && [DecisionKind::Held, DecisionKind::Inhibited].contains(&decision.what)
        });
        assert_eq!(decisions.next_back().unwrap().reason, held.text);
    }
    held
}

#[track_caller]
fn assert_held(world: &World, name: &str, why: Why, text: &str) {
    let held = hold(world, name);
    assert_eq!((held.why, held.text.as_str()), (why, text));
}

/// When a group next has a message that is no edit.
fn rings_at(world: &mut World, name: &str) -> Timestamp {
    let id = groups(&world.engine).remove(name).unwrap().id;
    loop {
        match world.engine.next(&discord(), world.now) {
            Next::WaitUntil(at) => world.now = at,
            _ => {
                let sent = world.deliver_next(&discord());
                if sent.edits.is_none() && sent.groups.iter().any(|one| one.group == id) {
                    return world.now;
                }
            }
        }
    }
}

fn with_every_wait() -> World {
    let mut world = World::new(house());
    turn_on(&mut world);
    for _ in 0..2 {
        come_and_go(&mut world, "warning", "often");
        come_and_go(&mut world, "critical", "muted");
    }
    let newest = open(&world).remove(0).id;
    react(&mut world, &newest, Reaction::Silence, None);
    for _ in 0..4 {
        come_and_go(&mut world, "critical", "flaps");
    }
    world.now = Timestamp::from_secs(START.secs() + 27 * 60);
    let copied = come_and_go(&mut world, "critical", "copy");
    let causes = [("Cause", "cured"), ("Node", "back"), ("Cause", "sick")]
        .map(|(name, pool)| fire(&mut world, name, "critical", pool));
    world.deliver_all(&discord());

    // From here on nothing is sent.
    world.now = Timestamp::from_secs(START.secs() + 30 * 60);
    world.configure();
    for (name, severity, pool) in [
        ("Effect", "warning", "cured"),
        ("KubePodNotReady", "warning", "back"),
        ("Effect", "warning", "sick"),
        ("Effect", "warning", "new"),
        ("KubePodNotReady", "warning", "new"),
        ("RouterDown", "critical", "new"),
        ("Loose", "warning", "often"),
        ("Loose", "critical", "muted"),
        ("Loose", "critical", "flaps"),
        ("Note", "info", "new"),
    ] {
        fire(&mut world, name, severity, pool);
    }
    send(&mut world, &copied);
    send(&mut world, &healed(&causes[0]));
    send(&mut world, &healed(&causes[1]));
    world
}

/// It is 02:40 then.
const WAITS: [(&str, Why, &str); 11] = [
    (
        "Effect sick",
        Why::Explained,
        "another alert explains it, as long as that fires: odin: pool sick DEGRADED, can lose 0 more disks",
    ),
    (
        "Effect cured",
        Why::Explained,
        "its cause has ended and it may end too, so it waits until 02:41",
    ),
    (
        "KubePodNotReady back",
        Why::Explained,
        "its cause has ended and it may end too, so it waits until 02:50",
    ),
    (
        "Effect new",
        Why::AwaitsCause,
        "waits for an alert that may explain it, until 02:40",
    ),
    (
        "KubePodNotReady new",
        Why::AwaitsCause,
        "the router has just started and it may end by itself, so it waits until 02:45",
    ),
    (
        "RouterDown new",
        Why::AwaitsCause,
        "the router has just started and it may end by itself, so it waits until 03:00",
    ),
    (
        "Loose copy",
        Why::Returned,
        "may be a late copy of one that ended, waits until 02:45",
    ),
    (
        "Loose flaps",
        Why::Returned,
        "comes and goes, waits until 02:55",
    ),
    (
        "Loose often",
        Why::Returned,
        "keeps returning, quiet until 06:40",
    ),
    (
        "Loose muted",
        Why::Muted,
        "back under a 🔕 until 8 Dec 02:18",
    ),
    (
        "Note new",
        Why::Batch,
        "collected with other infos until 03:40",
    ),
];

#[test]
fn each_wait_has_its_reason_and_the_alert_rings_at_its_end() {
    for (name, why, text) in WAITS {
        let mut world = with_every_wait();
        assert_held(&world, name, why, text);
        if let Some(until) = hold(&world, name).until.filter(|_| why != Why::Muted) {
            assert_eq!(rings_at(&mut world, name), until, "{name}");
        }
    }
}

#[test]
fn the_waits_and_mutes_of_the_last_release_end_when_they_would_have() {
    let ends = |world: &mut World| {
        world.apply(&Event::Clock);
        let groups = groups(&world.engine).into_iter();
        Vec::from_iter(groups.map(|(name, group)| (name, group.hold.map(|it| (it.why, it.until)))))
    };
    let mut world = with_every_wait();
    let wanted = ends(&mut world);
    assert_eq!(wanted.len(), WAITS.len() + 1);

    world.engine = Engine::restore(house(), CHECKPOINT_4).unwrap();
    assert_eq!(ends(&mut world), wanted);
    world.engine = Engine::restore(house(), &world.engine.checkpoint()).unwrap();
    assert_eq!(ends(&mut world), wanted);
}

#[test]
fn a_person_who_was_on_it_in_the_last_release_still_is() {
    let mut old: serde_json::Value = serde_json::from_slice(CHECKPOINT_4).unwrap();
    let now = with_every_wait().now;
    for group in old["state"]["groups"].as_object_mut().unwrap().values_mut() {
        group["acknowledged_at"] = now.0.into();
        group["acknowledgement_version"] = 7777.into();
    }

    let engine = Engine::restore(house(), old.to_string().as_bytes()).unwrap();
    assert!(groups(&engine).values().all(|group| group.acknowledged));
    let stored = String::from_utf8(engine.checkpoint()).unwrap();
    assert!(stored.contains(r#""version":7777"#));
}

#[test]
fn the_ledger_has_each_change_of_the_reason_once() {
    let quiet_hours = QuietHours {
        from: 3 * 3600,
        until: 7 * 3600,
    };
    let mut world = World::new(Policy {
        quiet_hours,
        ..house()
    });
    let maintain = |world: &mut World, minutes: i64| {
        let until = Timestamp(world.now.0 + minutes * 60_000);
        world.apply(&Event::Maintenance {
            host: "odin".to_owned(),
            until,
        });
    };

    maintain(&mut world, 30);
    let tank = fire(&mut world, "Effect", "warning", "tank");
    assert_held(
        &world,
        "Effect tank",
        Why::Maintenance,
        "maintenance until 02:40",
    );
    send(world.wait(MINUTE), &tank);
    maintain(&mut world, 60);
    assert_held(
        &world,
        "Effect tank",
        Why::QuietHours,
        "quiet hours until 07:00",
    );
    send(world.wait(MINUTE), &tank);
    assert_eq!(world.decided(DecisionKind::Held), 2);

    let until = hold(&world, "Effect tank").until;
    assert_eq!(Some(rings_at(&mut world, "Effect tank")), until);
    assert_eq!(groups(&world.engine)["Effect tank"].hold, None);
}

#[test]
fn a_warning_that_waits_is_not_hidden_by_the_alert_of_its_group_that_has_rung() {
    let mut world = World::new(house());
    let mut alerts = vec![critical("tank")];
    world.receive(hook("g", &alerts)).deliver_all(&discord());
    alerts.push(warning("usb"));
    world.wait(30).receive(hook("g", &alerts));

    let text = "its group has just had a message, so it waits until 02:12";
    assert_held(&world, "ZfsPoolDegraded tank", Why::Batch, text);
}

#[test]
fn an_alert_that_has_rung_says_what_holds_its_reminders() {
    const NAME: &str = "Loose tank";
    let mut world = World::new(house());
    turn_on(&mut world);
    fire(&mut world, "Loose", "critical", "tank");
    world.deliver_all(&discord());
    let group = groups(&world.engine).remove(NAME).unwrap().id;

    world.apply(&Event::Suppressed {
        group: group.clone(),
        suppression: Some(Suppression::Silenced(Timestamp(START.0 + 3_600_000))),
    });
    assert_held(&world, NAME, Why::Muted, "silenced until 03:10");
    world.apply(&Event::Acknowledged { group });
    assert_held(
        &world,
        NAME,
        Why::Muted,
        "somebody is on it, no reminders until 25 Nov 02:10",
    );
    react(&mut world, "m1", Reaction::Silence, None);
    assert_held(&world, NAME, Why::Muted, "🔕 until 8 Dec 02:10");
}

#[test]
fn an_alert_that_nothing_holds_names_the_target_that_has_not_taken_it() {
    const NAME: &str = "Loose tank";
    let mut world = World::new(house());
    fire(&mut world, "Loose", "critical", "tank");
    assert_held(&world, NAME, Why::Delivery, "on its way to discord-home");

    let first = world.start(&discord()).unwrap();
    let outcome = Outcome::Retry {
        after: Some(std::time::Duration::from_secs(10 * MINUTE)),
        reason: "Discord 503".to_owned(),
    };
    world.answer(&first, outcome);
    let text = "discord-home has not taken it (Discord 503), the next try is at 02:20";
    assert_held(&world, NAME, Why::Delivery, text);
    let until = hold(&world, NAME).until;
    assert_eq!(Some(rings_at(&mut world, NAME)), until);
}

#[test]
fn a_maintenance_holds_its_alert_beside_another_and_not_the_reminder_of_that() {
    let on = |host: &str| {
        let mut alert = critical(host);
        alert.labels.insert("instance".to_owned(), host.to_owned());
        alert
    };
    let begin = || {
        let mut world = World::new(house());
        world.receive(hook("g", &[on("a")])).deliver_all(&discord());
        world.apply(&Event::Maintenance {
            host: "b".to_owned(),
            until: Timestamp::from_secs(START.secs() + 6 * 3600),
        });
        world.deliver_all(&discord());
        world.wait(MINUTE).receive(hook("g", &[on("a"), on("b")]));
        assert_eq!(world.deliver_all(&discord()), [Kind::Edit]);
        world
    };

    let mut world = begin();
    assert_held(
        &world,
        "ZfsPoolDegraded a",
        Why::Maintenance,
        "maintenance until 08:10",
    );
    let until = hold(&world, "ZfsPoolDegraded a").until;
    assert_eq!(Some(rings_at(&mut world, "ZfsPoolDegraded a")), until);

    let mut world = begin();
    world.wait(4 * HOUR).receive(hook("g", &[on("a"), on("b")]));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Reminder);
    assert_eq!(Some(rings_at(&mut world, "ZfsPoolDegraded a")), until);

    let mut world = begin();
    world.receive(hook("g", &[on("a"), on("b"), on("c")]));
    let joined = world.deliver_next(&discord());
    assert_eq!(joined.kind, Kind::Joined);
    assert_eq!(
        joined.groups[0].left_out[0].fingerprint,
        on("b").fingerprint
    );
}

#[test]
fn a_stopped_target_is_named_with_its_last_failure() {
    let mut world = World::new(house());
    fire(&mut world, "Loose", "critical", "tank");
    for outcome in [
        Outcome::Gone {
            reason: "no such URL".to_owned(),
        },
        Outcome::Retry {
            after: None,
            reason: "Discord 503".to_owned(),
        },
    ] {
        let attempt = world.start(&discord()).unwrap();
        world.answer(&attempt, outcome);
        world.wait(2 * MINUTE);
    }
    assert!(hold(&world, "Loose tank").text.contains("(Discord 503)"));
}

/// The alert as its rule has just seen it, with these further lines of evidence.
fn evaluated(world: &World, alert: &Alert, lines: &str) -> Alert {
    let now = world.now.secs();
    let evidence = format!("fault {now} {now} {}{lines}", alert.fingerprint);
    let mut alert = alert.clone();
    alert.annotations.insert("evidence".to_owned(), evidence);
    alert
}

#[test]
fn an_alert_that_is_evaluated_seldom_has_longer_to_end_after_its_cause() {
    for (cause, effect, lines, seconds) in [
        ("Cause", "Effect", "", 90),
        ("Cause", "Effect", "\ninterval 5", 90),
        ("Cause", "Effect", "\ninterval 15", 90),
        ("Cause", "Effect", "\ninterval 60", 135),
        // Its Prometheus was suspended.
        ("Cause", "Effect", "\ninterval 3600", 195),
        ("Node", "KubePodNotReady", "\ninterval 60", 645),
    ] {
        let mut world = World::new(house());
        let cause = fire(&mut world, cause, "critical", "tank");
        let alert = evaluated(&world, &begins(&world, effect, "warning", "tank"), lines);
        send(&mut world, &alert);
        world.deliver_all(&discord());

        send(world.wait(MINUTE), &healed(&cause));
        let cured_at = world.now;
        let waited = rings_at(&mut world, &format!("{effect} tank")).since(cured_at);
        assert_eq!(waited.as_secs(), seconds, "{lines}");
    }
}

#[test]
fn an_open_alert_whose_rule_is_now_evaluated_once_a_minute_ends_with_its_next_evaluation() {
    let mut world = World::new(house());
    let alert = begins(&world, "Loose", "warning", "tank");
    let before = evaluated(&world, &alert, "\ninterval 15");
    send(&mut world, &before);
    world.deliver_all(&discord());

    let last = evaluated(world.wait(HOUR), &alert, "\ninterval 60");
    send(world.wait(MINUTE), &over(&last));
    assert_eq!(world.engine.firing_groups(), []);
}

#[test]
fn an_alert_waits_for_the_webhook_about_its_end_only_until_one_has_come() {
    // Whether the API has missed it, and whether a webhook has said that it has expired.
    for (is_missed, has_expired, seconds) in [(true, false, 80), (false, true, 0), (true, true, 0)]
    {
        let mut world = World::new(house());
        let until = world.now.after(Duration::from_secs(5 * MINUTE));
        let host = "odin".to_owned();
        world.apply(&Event::Maintenance { host, until });
        let alert = evaluated(&world, &begins(&world, "Loose", "critical", "tank"), "");
        send(&mut world, &alert);

        world.wait(5 * MINUTE - 10);
        if is_missed {
            let reported = world.engine.reported_alerts("am").into_iter();
            world.apply(&Event::Gone {
                source: "am".to_owned(),
                alerts: reported.map(|alert| alert.key).collect(),
            });
        }
        if has_expired {
            send(&mut world, &over(&alert));
        }
        let waited = rings_at(&mut world, "Loose tank").since(until);
        assert_eq!(waited.as_secs(), seconds, "{is_missed} {has_expired}");
    }
}
