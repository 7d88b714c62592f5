//! What the router itself has to say, and checkpoints that are none.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{DecisionKind, DeliveryId, Engine, Kind};

use crate::support::*;

#[test]
fn a_silent_sender_is_told_once_and_its_return_too() {
    let mut watching = policy();
    watching.silent_after = [("am".to_owned(), std::time::Duration::from_secs(600))].into();
    let mut world = World::new(watching);
    world.receive(hook("a", &[warning("tank")]));
    world.deliver_all(&discord());
    let due = world.engine.wake_at().unwrap();
    assert_eq!(due.since(world.now).as_secs(), 600);
    world.wait(600).apply(&Event::Clock);
    world.apply(&Event::Clock);
    let notification = world.deliver_next(&discord());
    assert_eq!(
        world.line(&notification),
        "🔴 am: silent for 10 min, alerts may be missing. Check that Prometheus and Alertmanager run"
    );
    assert_eq!(world.decided(DecisionKind::SenderSilent), 1);
    assert!(
        world
            .engine
            .senders()
            .any(|(name, status)| name == "am" && status.silent)
    );
    world.wait(300).receive(hook("a", &[warning("tank")]));
    let edit = world.deliver_next(&discord());
    assert_eq!(
        world.line(&edit),
        "✅ alerts from am arrive again after 15 min"
    );
}

/// Another alert is no watchdog: while that is missing, alerts may be missing.
#[test]
fn a_sender_whose_watchdog_is_missing_stays_silent_whatever_else_it_sends() {
    let mut watching = policy();
    watching.watchdog_after = Some(std::time::Duration::from_secs(600));
    let mut world = World::new(watching);
    world.receive(hook("w", &[alert("Watchdog", "none", "x", 0)]));
    world.wait(600).apply(&Event::Clock);
    world.receive(hook("a", &[warning("tank")]));
    assert!(world.engine.senders().all(|(_, status)| status.silent));
}

#[test]
fn a_watchdog_that_falls_silent_is_told_by_the_clock() {
    let mut watching = policy();
    watching.watchdog_after = Some(std::time::Duration::from_secs(600));
    let mut world = World::new(watching);
    let watchdog = [alert("Watchdog", "none", "x", 0)];
    world.receive(hook("w", &watchdog));
    assert_eq!(
        world.engine.wake_at().unwrap().since(world.now).as_secs(),
        600
    );
    world.wait(600).apply(&Event::Clock);
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);
    world.wait(60).receive(hook("w", &watchdog));
    assert_eq!(world.decided(DecisionKind::SenderBack), 1);
}

/// Receives a Watchdog alert so many times, one every `seconds`.
fn receive_watchdogs(world: &mut World, count: u32, seconds: u64) {
    for _ in 0..count {
        world
            .wait(seconds)
            .receive(hook("w", &[alert("Watchdog", "none", "x", 0)]));
    }
}

#[test]
fn a_watchdog_is_missed_after_three_of_its_usual_intervals_and_never_within_ten_minutes() {
    const HOUR: u64 = 3600;
    // The first time its interval is not known.
    for (count, interval, missed_after) in [
        (4, 60, 600),
        (4, HOUR, 3 * HOUR),
        (9, 12 * HOUR, 36 * HOUR),
        (1, 60, 36 * HOUR),
        (2, 120, 600),
        (3, HOUR, 36 * HOUR),
    ] {
        let mut world = World::new(policy());
        receive_watchdogs(&mut world, count, interval);
        world.wait(missed_after - 1).apply(&Event::Clock);
        assert_eq!(
            world.decided(DecisionKind::SenderSilent),
            0,
            "{count} every {interval} s"
        );
        world.wait(1).apply(&Event::Clock);
        assert_eq!(
            world.decided(DecisionKind::SenderSilent),
            1,
            "{count} every {interval} s"
        );
    }
}

#[test]
fn a_router_that_was_off_waits_for_the_watchdog_before_it_calls_a_sender_silent() {
    let mut world = World::new(policy());
    receive_watchdogs(&mut world, 4, 60);
    world.wait(7200).configure().wait(599).apply(&Event::Clock);
    assert_eq!(world.decided(DecisionKind::SenderSilent), 0);
    world.wait(1).apply(&Event::Clock);
    assert_eq!(world.decided(DecisionKind::SenderSilent), 1);
}

#[test]
fn unreadable_bytes_are_told_until_the_sender_can_be_read_again() {
    let mut world = World::new(policy());
    let delivery = DeliveryId("q1".to_owned());
    let reason = "not JSON, EOF while parsing a value at line 1 column 0: ``".to_owned();
    world.apply(&Event::Unreadable {
        source: "am".to_owned(),
        delivery,
        reason,
    });
    let notification = world.deliver_next(&discord());
    assert!(
        world
            .line(&notification)
            .starts_with("🟠 am sends alerts that cannot be read. Look at the sender: not JSON")
    );
    world.wait(60).receive(hook("a", &[warning("tank")]));
    assert!(world.deliver_all(&discord()).contains(&Kind::Edit));
}

#[test]
fn an_edited_route_tree_finds_its_open_group_again() {
    let mut world = World::new(policy());
    let mut first = hook("{}:{x}", &[critical("tank")]);
    first.group_labels = labels(&[("instance", "odin")]);
    world.receive(first.clone());
    world.deliver_all(&discord());
    first.group_key = "{}/{new=\"route\"}:{x}".to_owned();
    world.wait(60).receive(first.clone());
    assert_eq!(
        (
            world.decided(DecisionKind::Adopted),
            world.deliver_all(&discord())
        ),
        (1, vec![])
    );
    first.alerts = vec![over(&critical("tank"))];
    world.receive(first);
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit, Kind::Resolved]);
}

#[test]
fn what_is_over_and_told_is_forgotten_after_a_day() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.receive(hook("a", &[over(&critical("tank"))]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    let due = world.engine.wake_at().unwrap();
    world.now = due;
    world.apply(&Event::Clock);
    assert_eq!(world.engine.wake_at(), None);
}

#[test]
fn nobody_to_tell_is_a_decision() {
    let mut nowhere = policy();
    nowhere.routes.targets = vec![gjallarhorn_engine::TargetName("gone".to_owned())];
    let mut world = World::new(nowhere);
    world.receive(hook("a", &[critical("tank")]));
    assert_eq!(
        (
            world.decided(DecisionKind::Unrouted),
            world.deliver_all(&discord())
        ),
        (1, vec![])
    );
}

#[test]
fn bytes_that_are_no_checkpoint_are_refused() {
    let error = |bytes: &[u8]| Engine::restore(policy(), bytes).unwrap_err().to_string();
    assert_eq!(error(b""), "damaged checkpoint");
    assert_eq!(
        error(br#"{"version": 99, "state": {}}"#),
        "checkpoint of version 99, this engine reads 5"
    );
    assert_eq!(
        error(br#"{"version": 4, "state": {}}"#),
        "damaged checkpoint"
    );
}

#[test]
fn an_answer_to_nothing_changes_nothing() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    let notification = world.start(&discord()).unwrap();
    world.deliver(&notification);
    let before = world.engine.checkpoint();
    world.deliver(&notification);
    world.apply(&Event::Started {
        notification: Box::new(notification.clone()),
    });
    world.apply(&Event::Interrupted {
        attempt: notification.attempt,
    });
    assert!(world.engine.checkpoint() == before && world.decided(DecisionKind::Ignored) == 3);
}

/// Minutes pass, each with the Watchdog alert of kube-prometheus-stack, and perhaps with that of
/// this project.
fn run_stack(world: &mut World, minutes: u32, has_rules: bool) {
    for _ in 0..minutes {
        let mut own = alert("Watchdog", "info", "own", 0);
        own.annotations = labels(&[(
            "evidence",
            &format!("running {} 100 Watchdog", world.wait(60).now.secs()),
        )]);
        let watchdogs = [alert("Watchdog", "none", "x", 0), own];
        world.receive(hook("w", &watchdogs[..if has_rules { 2 } else { 1 }]));
    }
}

#[test]
fn a_heartbeat_without_our_rules_is_told_once_and_their_return_too() {
    let mut world = World::new(gjallarhorn_engine::Policy {
        expect_rules: vec!["am".to_owned()],
        ..policy()
    });
    // The rules are installed a little later than the router, and then deleted.
    for (minutes, has_rules) in [(7, false), (60, true), (12, false)] {
        run_stack(&mut world, minutes, has_rules);
        assert_eq!(world.deliver_all(&discord()), []);
    }
    run_stack(&mut world, 1, false);
    let told = world.deliver_next(&discord());
    assert_eq!(
        world.line(&told),
        "🔴 am: Gjallarhorn's alert rules are not loaded or cannot fire, nothing is watched"
    );
    run_stack(&mut world, 60, false);
    assert_eq!(world.deliver_all(&discord()), []);
    run_stack(&mut world, 2, true);
    let edit = world.deliver_next(&discord());
    assert!(
        world
            .line(&edit)
            .starts_with("✅ am: Gjallarhorn's alert rules are loaded"),
        "{}",
        world.line(&edit)
    );
}

#[test]
fn our_rules_are_not_expected_of_every_sender() {
    let mut world = World::new(policy());
    run_stack(&mut world, 60, false);
    assert_eq!(world.deliver_all(&discord()), []);
}

#[test]
fn the_rules_of_an_earlier_release_count_as_ours() {
    let mut world = World::new(gjallarhorn_engine::Policy {
        expect_rules: vec!["am".to_owned()],
        ..policy()
    });
    let mut old = alert("Watchdog", "info", "own", 0);
    old.annotations = labels(&[("runbook_url", "/runbooks/Watchdog")]);
    for _ in 0..30 {
        run_stack(&mut world, 1, false);
        world.receive(hook("old", std::slice::from_ref(&old)));
    }
    assert_eq!(world.deliver_all(&discord()), []);
}
