//! An alert that another one explains is not announced by itself: the message of the other one
//! lists it.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, DecisionKind, InhibitRule, Kind, Matcher, Next, Notification, Policy, Route, TargetName,
    Timestamp,
};

use crate::support::{HOUR, MINUTE, World, discord, hook, labels, mail, over, policy};

/// A rule from alerts of one name to alerts of other names, on the same host.
fn rule(source: &str, target: &str) -> InhibitRule {
    let matchers = |name: &str| vec![Matcher::parse(&format!("alertname=~{name:?}")).unwrap()];
    InhibitRule {
        source_matchers: matchers(source),
        target_matchers: matchers(target),
        equal: vec!["instance".into()],
    }
}

fn rules(rules: &[(&str, &str)]) -> Policy {
    Policy {
        inhibit_rules: rules
            .iter()
            .map(|(source, target)| rule(source, target))
            .collect(),
        ..policy()
    }
}

fn alert(name: &str, severity: &str, instance: &str) -> Alert {
    Alert {
        labels: labels(&[
            ("alertname", name),
            ("severity", severity),
            ("instance", instance),
        ]),
        annotations: labels(&[("summary", &format!("{instance}: {name} is broken, badly"))]),
        starts_at: Timestamp(1_795_486_000_000),
        fingerprint: format!("{name}-{instance}"),
        ..Alert::default()
    }
}

/// Alertmanager groups by name and host.
fn fire(world: &mut World, alert: &Alert) {
    world.receive(hook(&alert.fingerprint, std::slice::from_ref(alert)));
}

fn end(world: &mut World, alert: &Alert) {
    fire(world, &over(alert));
}

/// What a person can read on Discord.
fn text(world: &World, notification: &Notification) -> String {
    let message = world.discord(notification);
    format!(
        "{}\n{}",
        message.content,
        message
            .embed
            .map(|embed| embed.description)
            .unwrap_or_default()
    )
}

#[test]
fn one_message_lists_what_the_alert_explains() {
    let mut world = World::new(rules(&[("Pool", "Disk|Scrub")]));
    let (pool, disk) = (
        alert("Pool", "critical", "odin"),
        alert("Disk", "warning", "odin"),
    );
    // The consequence comes first.
    fire(&mut world, &disk);
    assert!(matches!(
        world.engine.next(&discord(), world.now),
        Next::WaitUntil(_)
    ));
    fire(world.wait(1), &pool);
    world.wait(5);
    let message = world.deliver_next(&discord());
    assert!(world.line(&message).starts_with("🔴 odin: Pool is broken"));
    assert!(
        text(&world, &message).contains("Also: Disk is broken"),
        "{}",
        text(&world, &message)
    );
    let letter = world.deliver_next(&mail());
    assert!(world.mail(&letter).text.contains("Also: Disk is broken"));
    assert_eq!(world.deliver_all(&mail()), []);
    // One that comes later is added without a sound.
    fire(world.wait(MINUTE), &alert("Scrub", "warning", "odin"));
    world.wait(5);
    let edit = world.deliver_next(&discord());
    assert_eq!(edit.kind, Kind::Edit);
    assert!(
        text(&world, &edit).contains("Also: Disk is broken, Scrub is broken"),
        "{}",
        text(&world, &edit)
    );
    assert_eq!(
        (world.deliver_all(&discord()), world.deliver_all(&mail())),
        (vec![], vec![])
    );
    assert_eq!(world.decided(DecisionKind::Inhibited), 2);
}

#[test]
fn nothing_is_sent_about_alerts_that_end_together() {
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    let (pool, disk) = (
        alert("Pool", "critical", "odin"),
        alert("Disk", "critical", "odin"),
    );
    fire(&mut world, &pool);
    fire(&mut world, &disk);
    world.wait(3).deliver_all(&discord());
    end(world.wait(HOUR), &pool);
    // Its end arrives with the next `group_interval`.
    end(world.wait(MINUTE), &disk);
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit, Kind::Resolved]);
    assert_eq!(world.wait(HOUR).deliver_all(&discord()), []);
}

#[test]
fn what_outlasts_its_cause_is_announced() {
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    let (pool, disk) = (
        alert("Pool", "critical", "odin"),
        alert("Disk", "warning", "odin"),
    );
    fire(&mut world, &pool);
    fire(&mut world, &disk);
    world.wait(3).deliver_all(&discord());
    end(world.wait(HOUR), &pool);
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit, Kind::Resolved]);
    let message = world.wait(90).deliver_next(&discord());
    assert_eq!(
        (message.kind, world.line(&message)),
        (
            Kind::Firing,
            "🟠 odin: Disk is broken, badly (as of 1 h ago)".to_owned()
        )
    );
    assert_eq!(world.decided(DecisionKind::NoLongerInhibited), 1);
}

#[test]
fn what_was_announced_before_its_cause_rings_no_second_time() {
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    let (pool, disk) = (
        alert("Pool", "critical", "odin"),
        alert("Disk", "critical", "odin"),
    );
    fire(&mut world, &disk);
    world.wait(3);
    assert_eq!(
        (world.deliver_all(&discord()), world.deliver_all(&mail())),
        (vec![Kind::Firing], vec![Kind::Firing])
    );
    fire(world.wait(MINUTE), &pool);
    assert_eq!(world.deliver_all(&discord()), [Kind::Firing]);
    // No reminder about it either.
    fire(world.wait(4 * HOUR), &disk);
    assert_eq!(world.deliver_all(&discord()), []);
    end(&mut world, &pool);
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit, Kind::Resolved]);
    assert_eq!(world.wait(HOUR).deliver_all(&discord()), []);
    end(&mut world, &disk);
    assert_eq!(
        world.deliver_all(&discord()),
        [Kind::Edit, Kind::Resolved],
        "its message turns green"
    );
}

/// Pool explains Disk, and is announced before Node explains both. The message of Node lists them.
fn chain_of_three() -> World {
    let mut world = World::new(rules(&[("Node", "Pool"), ("Pool", "Disk")]));
    fire(&mut world, &alert("Pool", "critical", "odin"));
    world.wait(3);
    assert_eq!(
        (world.deliver_all(&discord()), world.deliver_all(&mail())),
        (vec![Kind::Firing], vec![Kind::Firing])
    );
    fire(world.wait(MINUTE), &alert("Node", "critical", "odin"));
    fire(&mut world, &alert("Disk", "critical", "odin"));
    let message = world.deliver_next(&discord());
    assert!(
        text(&world, &message).contains("Also: Disk is broken, Pool is broken"),
        "{}",
        text(&world, &message)
    );
    assert_eq!(world.wait(MINUTE).deliver_all(&discord()), []);
    world
}

/// Delivers all that Discord is due, and returns the text of the edit whose first line starts with
/// `line`.
fn edit_of(world: &mut World, line: &str) -> String {
    let mut edits = Vec::new();
    while let Next::Notification(notification) = world.engine.next(&discord(), world.now) {
        edits.extend(
            notification
                .edits
                .is_some()
                .then(|| text(world, &notification)),
        );
        world.deliver_next(&discord());
    }
    edits
        .into_iter()
        .find(|edit| edit.starts_with(line))
        .unwrap()
}

#[test]
fn when_the_first_of_a_chain_ends_the_second_lists_the_third() {
    let mut world = chain_of_three();
    end(&mut world, &alert("Node", "critical", "odin"));
    let edit = edit_of(&mut world, "🔴 odin: Pool");
    assert!(edit.contains("Also: Disk is broken"), "{edit}");
    assert_eq!(
        world.wait(HOUR).deliver_all(&discord()),
        [],
        "nothing rings again"
    );
}

#[test]
fn when_the_first_rule_of_a_chain_is_removed_the_second_alert_lists_the_third() {
    let mut world = chain_of_three();
    world.engine.set_policy(rules(&[("Pool", "Disk")]));
    world.configure();
    let edit = edit_of(&mut world, "🔴 odin: Pool");
    assert!(edit.contains("Also: Disk is broken"), "{edit}");
}

#[test]
fn when_the_last_rule_of_a_chain_is_removed_the_first_alert_no_longer_lists_the_third() {
    let mut world = chain_of_three();
    world.engine.set_policy(rules(&[("Node", "Pool")]));
    world.configure();
    let edit = edit_of(&mut world, "🔴 odin: Node");
    assert!(
        edit.contains("Also: Pool is broken") && !edit.contains("Disk is broken"),
        "{edit}"
    );
}

#[test]
fn alerts_that_explain_each_other_are_not_both_hidden() {
    let mut world = World::new(rules(&[("One", "Two"), ("Two", "Three"), ("Three", "One")]));
    for name in ["One", "Two", "Three"] {
        fire(&mut world, &alert(name, "warning", "odin"));
    }
    world.wait(10);
    assert_eq!(world.deliver_all(&discord()), [Kind::Firing]);
    assert_eq!(world.deliver_all(&mail()), [Kind::Firing]);
}

#[test]
fn an_alert_is_explained_only_by_one_that_is_as_severe_and_that_its_targets_get() {
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    fire(&mut world, &alert("Pool", "warning", "odin"));
    fire(&mut world, &alert("Disk", "critical", "odin"));
    assert_eq!(world.wait(3).deliver_all(&discord()).len(), 2);

    let only = |name: TargetName, matcher: &str| Route {
        matchers: vec![Matcher::parse(matcher).unwrap()],
        targets: vec![name],
        ..Route::default()
    };
    let routes = vec![
        only(discord(), "severity=critical"),
        only(mail(), "severity=warning"),
    ];
    let routes = Route {
        routes,
        ..Route::default()
    };
    let mut world = World::new(Policy {
        routes,
        ..rules(&[("Pool", "Disk")])
    });
    fire(&mut world, &alert("Pool", "critical", "odin"));
    fire(&mut world, &alert("Disk", "warning", "odin"));
    assert_eq!(world.wait(10).deliver_all(&mail()), [Kind::Firing]);
}

/// Other rule sets are often grouped by namespace only.
#[test]
fn a_group_with_both_is_announced_once() {
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    let (pool, disk) = (
        alert("Pool", "critical", "odin"),
        alert("Disk", "critical", "odin"),
    );
    world.receive(hook("all", std::slice::from_ref(&pool)));
    assert_eq!(world.deliver_all(&discord()), [Kind::Firing]);
    world
        .wait(MINUTE)
        .receive(hook("all", &[pool.clone(), disk.clone()]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit]);
    world
        .wait(MINUTE)
        .receive(hook("all", &[over(&pool), disk.clone()]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit]);
    world.wait(90);
    let message = world.deliver_next(&discord());
    assert_eq!(
        (message.kind, world.line(&message)),
        (Kind::Joined, "🔴 odin: Disk is broken, badly".to_owned())
    );
}

#[test]
fn rules_can_change_while_alerts_fire() {
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    fire(&mut world, &alert("Pool", "critical", "odin"));
    fire(&mut world, &alert("Disk", "critical", "odin"));
    assert_eq!(world.wait(3).deliver_all(&discord()), [Kind::Firing]);
    world.configure();
    assert_eq!(
        world.wait(HOUR).deliver_all(&discord()),
        [],
        "a restart changes nothing"
    );
    world.engine.set_policy(policy());
    world.configure();
    assert_eq!(
        world.wait(90).deliver_all(&discord()),
        [Kind::Firing, Kind::Edit]
    );
}

/// With a list of all of them in a file.
#[test]
fn many_consequences_are_counted() {
    let mut world = World::new(rules(&[("Pool", "Disk.*")]));
    fire(&mut world, &alert("Pool", "critical", "odin"));
    for number in 0..20 {
        fire(
            &mut world,
            &alert(&format!("Disk{number:02}"), "warning", "odin"),
        );
    }
    let message = world.deliver_next(&discord());
    let shown = world.discord(&message);
    let description = shown.embed.unwrap().description;
    assert!(
        description.contains("Disk04 is broken, and 15 more, all in the file"),
        "{description}"
    );
    let file = shown.attachment.unwrap().text;
    assert!(
        (0..20).all(|number| file.contains(&format!("Disk{number:02} is broken"))),
        "{file}"
    );
}

#[test]
fn a_target_that_was_away_is_told_the_cause_only() {
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    let (pool, disk) = (
        alert("Pool", "critical", "odin"),
        alert("Disk", "critical", "odin"),
    );
    fire(&mut world, &pool);
    fire(&mut world, &disk);
    end(world.wait(HOUR), &disk);
    end(&mut world, &pool);
    assert_eq!(world.deliver_all(&discord()), [Kind::ResolvedLate]);
    assert_eq!(world.engine.next(&discord(), world.now), Next::Idle);
}

/// Alertmanager does not report the end of a silenced alert.
#[test]
fn an_alert_that_may_have_ended_hides_no_others() {
    let mut world = World::new(rules(&[("Pool", "Disk|Scrub")]));
    let (pool, disk) = (
        alert("Pool", "critical", "odin"),
        alert("Disk", "critical", "odin"),
    );
    fire(&mut world, &pool);
    fire(&mut world, &disk);
    assert_eq!(world.wait(3).deliver_all(&discord()), [Kind::Firing]);
    fire(world.wait(4 * HOUR), &disk);
    assert_eq!(
        world.deliver_all(&discord()),
        [],
        "it is repeated every four hours"
    );
    fire(world.wait(4 * HOUR), &disk);
    fire(&mut world, &alert("Scrub", "critical", "odin"));
    assert_eq!(
        world.wait(90).deliver_all(&discord()),
        [Kind::Firing, Kind::Firing, Kind::Edit]
    );

    // Other alerts of its group are still reported.
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    world.receive(hook(
        "pools",
        &[pool.clone(), alert("Pool", "critical", "pi-1")],
    ));
    fire(&mut world, &disk);
    world.wait(3).deliver_all(&discord());
    world
        .wait(MINUTE)
        .receive(hook("pools", &[alert("Pool", "critical", "pi-1")]));
    assert!(
        world
            .wait(90)
            .deliver_all(&discord())
            .contains(&Kind::Firing)
    );
}

#[test]
fn a_new_alert_is_not_hidden_behind_an_old_or_acknowledged_cause() {
    for (severity, minutes, is_acknowledged, is_sent) in [
        ("critical", 5, false, false),
        ("critical", 20, false, true),
        ("critical", 5, true, true),
        ("warning", 20, true, false),
        ("warning", 40, false, false),
        ("warning", 40, true, true),
    ] {
        let mut world = World::new(rules(&[("Pool", "Files")]));
        let pool = alert("Pool", "critical", "odin");
        fire(&mut world, &pool);
        world.deliver_all(&mail());
        if is_acknowledged {
            world.apply(&Event::Acknowledged {
                group: world.engine.firing_groups()[0].id.clone(),
            });
        }
        let starts_at = pool
            .starts_at
            .after(std::time::Duration::from_secs(minutes * MINUTE));
        fire(
            world.wait(minutes * MINUTE),
            &Alert {
                starts_at,
                ..alert("Files", severity, "odin")
            },
        );
        assert_eq!(
            world.deliver_all(&mail()) == [Kind::Firing],
            is_sent,
            "{severity} after {minutes} min, {is_acknowledged}"
        );
    }
}

#[test]
fn acknowledging_a_cause_does_not_announce_what_its_message_lists() {
    let mut world = World::new(rules(&[("Pool", "Files")]));
    let alerts = ["Pool", "Files"].map(|name| alert(name, "critical", "odin"));
    alerts.iter().for_each(|alert| fire(&mut world, alert));
    let group = world.wait(5).deliver_next(&mail()).groups[0].group.clone();
    world.apply(&Event::Acknowledged { group });
    alerts
        .iter()
        .for_each(|alert| fire(world.wait(HOUR).configure(), alert));
    assert_eq!(world.wait(5 * MINUTE).deliver_all(&mail()), []);
}

#[test]
fn a_silenced_cause_keeps_its_warnings_for_the_whole_week() {
    let mut world = World::new(rules(&[("Pool", "Disk|Files")]));
    let disk = alert("Disk", "warning", "odin");
    fire(&mut world, &alert("Pool", "critical", "odin"));
    fire(&mut world, &disk);
    let group = world.wait(5).deliver_next(&mail()).groups[0].group.clone();
    let until = world.now.after(std::time::Duration::from_secs(168 * HOUR));
    world.apply(&Event::Suppressed {
        group,
        suppression: Some(gjallarhorn_engine::Suppression::Silenced(until)),
    });
    for repeat in 1..42 {
        fire(world.wait(4 * HOUR), &disk);
        assert_eq!(world.wait(90).deliver_all(&mail()), [], "repeat {repeat}");
    }
    fire(&mut world, &alert("Files", "critical", "odin"));
    assert_eq!(world.wait(5).deliver_all(&mail()), [Kind::Firing]);
}

#[test]
fn a_cause_that_the_api_lists_keeps_its_warnings_while_webhooks_lack_it() {
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    let (pool, other) = (
        alert("Pool", "critical", "odin"),
        alert("Pool", "critical", "pi-1"),
    );
    let alerts = vec![gjallarhorn_engine::AlertKey {
        fingerprint: pool.fingerprint.clone(),
        starts_at: pool.starts_at,
    }];
    world.receive(hook("pools", &[pool, other.clone()]));
    fire(&mut world, &alert("Disk", "warning", "odin"));
    world.wait(3).deliver_all(&mail());
    world.apply(&Event::Listed {
        source: "am".to_owned(),
        alerts: alerts.clone(),
    });
    world.wait(MINUTE).receive(hook("pools", &[other]));
    assert_eq!(world.wait(HOUR).deliver_all(&mail()), []);
    world.apply(&Event::Gone {
        source: "am".to_owned(),
        alerts,
    });
    assert_eq!(world.wait(90).deliver_all(&mail()), [Kind::Firing]);
}

#[test]
fn an_alert_explains_the_nodes_that_it_names_now() {
    let by_node = InhibitRule {
        equal: vec!["__node__".into()],
        ..rule("Voters", "Node")
    };
    let mut world = World::new(Policy {
        inhibit_rules: vec![by_node],
        ..policy()
    });
    let voters = |nodes| Alert {
        annotations: labels(&[("nodes", nodes)]),
        ..alert("Voters", "critical", "")
    };
    fire(&mut world, &voters("pi-2"));
    fire(&mut world, &alert("Node", "warning", "pi-2"));
    fire(&mut world, &alert("Node", "warning", "pi-3:9100"));
    fire(world.wait(1), &voters("pi-2 pi-3"));
    assert_eq!(world.wait(MINUTE).deliver_all(&mail()), [Kind::Firing]);
    fire(&mut world, &voters("pi-3"));
    let message = world.wait(90).deliver_next(&mail());
    assert!(
        world.line(&message).contains("pi-2: Node"),
        "{}",
        world.line(&message)
    );
    assert_eq!(world.deliver_all(&mail()), []);
}

#[test]
fn a_listed_alert_says_how_old_its_text_is() {
    let mut world = World::new(rules(&[("Pool", "Disk|Scrub")]));
    let mut disk = alert("Disk", "warning", "odin");
    disk.annotations = labels(&[("summary", "odin: 2 disks are lost")]);
    fire(&mut world, &disk);
    world.wait(8 * MINUTE - 5);
    fire(&mut world, &alert("Scrub", "warning", "odin"));
    fire(&mut world, &alert("Pool", "critical", "odin"));

    let message = world.wait(5).deliver_next(&discord());
    let said = text(&world, &message);
    assert!(
        said.contains("2 disks are lost (as of 8 min ago)"),
        "{said}"
    );
    assert_eq!(said.matches("as of").count(), 1, "{said}");
}

#[test]
fn a_message_about_several_hosts_names_the_host_of_a_listed_alert() {
    let mut world = World::new(rules(&[("Pool", "Disk")]));
    let hosts = Vec::from_iter((1..=30).map(|number| format!("pi-{number}")));
    for host in &hosts {
        fire(&mut world, &alert("Pool", "warning", host));
    }
    fire(&mut world, &alert("Disk", "warning", "pi-29"));
    let pools = ["odin", "thor"].map(|host| alert("Pool", "critical", host));
    world.receive(hook("both", &pools));
    fire(&mut world, &alert("Disk", "warning", "thor"));

    world.wait(MINUTE);
    let mut said = String::new();
    while let Some(message) = world.start(&discord()) {
        said += &text(&world, &message);
        world.deliver(&message);
    }
    for part in ["pi-29: Disk is broken", "thor: Disk is broken"] {
        assert!(said.contains(part), "{said}");
    }
}
