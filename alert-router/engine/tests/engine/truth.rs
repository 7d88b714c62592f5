//! What webhooks mean: duplicates, absence, cut-off lists, late words of redundant senders.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{DecisionKind, Kind, Severity, Status, Webhook};

use crate::support::*;

#[test]
fn the_same_webhook_twice_tells_once() {
    let mut world = World::new(policy());
    world
        .receive(hook("a", &[critical("tank")]))
        .receive(hook("a", &[critical("tank")]));
    world.deliver_next(&discord());
    world.receive(hook("a", &[critical("tank")]));
    assert_eq!(world.deliver_all(&discord()), []);
    assert_eq!(
        (
            world.decided(DecisionKind::Fired),
            world.decided(DecisionKind::Duplicate)
        ),
        (1, 2)
    );
}

#[test]
fn absence_is_not_an_end() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank"), critical("backup")]));
    world.deliver_next(&discord());
    let gone = hook("a", &[over(&critical("tank"))]);
    assert_eq!(
        gone.status,
        Status::Resolved,
        "the sender calls the group resolved"
    );
    world.wait(60).receive(gone);
    let edit = world.deliver_next(&discord());
    assert_eq!(
        (
            edit.kind,
            world.decided(DecisionKind::KeptOpen),
            world.decided(DecisionKind::Closed)
        ),
        (Kind::Edit, 1, 0)
    );
    assert!(
        world
            .line(&edit)
            .starts_with("🔴 odin: pool backup DEGRADED"),
        "{}",
        world.line(&edit)
    );
    assert!(
        world
            .discord(&edit)
            .embed
            .unwrap()
            .description
            .contains("1 of them were missing from the sender's last update")
    );
}

#[test]
fn a_cut_off_list_closes_nothing() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_next(&discord());
    let cut = Webhook {
        truncated_alerts: 2,
        ..hook("a", &[over(&critical("tank"))])
    };
    world.wait(60).receive(cut);
    assert_eq!(world.decided(DecisionKind::Closed), 0);
    let edit = world.deliver_next(&discord());
    assert!(
        world
            .discord(&edit)
            .embed
            .unwrap()
            .description
            .contains("2 more alerts are not shown")
    );
    world
        .wait(60)
        .receive(hook("a", &[over(&critical("tank"))]));
    assert_eq!(
        world.decided(DecisionKind::Closed),
        1,
        "the whole list closes it"
    );
}

#[test]
fn the_same_start_after_an_end_is_a_refire() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    world
        .wait(60)
        .receive(hook("a", &[over(&critical("tank"))]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    world.wait(900).receive(hook("a", &[critical("tank")]));
    assert_eq!(
        (
            world.decided(DecisionKind::Refired),
            world.deliver_next(&discord()).kind
        ),
        (1, Kind::Firing)
    );
}

#[test]
fn the_late_word_of_a_redundant_sender_does_not_ring_unless_it_stays() {
    for corrected in [true, false] {
        let mut world = World::new(policy());
        world.receive(hook("a", &[critical("tank"), critical("backup")]));
        world.deliver_all(&discord());
        world
            .wait(60)
            .receive(hook("a", &[over(&critical("tank")), critical("backup")]));
        world.deliver_all(&discord());
        world
            .wait(5)
            .receive(hook("a", &[critical("tank"), critical("backup")]));
        assert!(
            world
                .start(&discord())
                .is_none_or(|notification| notification.kind == Kind::Edit),
            "no ring yet"
        );
        let mut world = {
            let mut fresh = World::new(policy());
            std::mem::swap(&mut fresh, &mut world);
            fresh
        };
        for notification in world.engine.in_flight() {
            world.apply(&gjallarhorn_engine::event::Event::Interrupted {
                attempt: notification,
            });
        }
        if corrected {
            world
                .wait(20)
                .receive(hook("a", &[over(&critical("tank")), critical("backup")]));
        }
        world.wait(300);
        assert_eq!(
            world.deliver_all(&discord()).contains(&Kind::Joined),
            !corrected
        );
    }
}

#[test]
fn a_later_start_without_an_end_is_a_new_firing() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    let later = alert("ZfsPoolDegraded", "critical", "tank", 100);
    world
        .wait(200)
        .receive(hook("a", std::slice::from_ref(&later)));
    assert_eq!(
        (
            world.decided(DecisionKind::Refired),
            world.deliver_next(&discord()).kind
        ),
        (1, Kind::Joined)
    );
    world.receive(hook("a", &[critical("tank")]));
    assert_eq!(
        world.decided(DecisionKind::Ignored),
        1,
        "the older start is an old word"
    );
    world.wait(60).receive(hook("a", &[over(&later)]));
    assert_eq!(world.decided(DecisionKind::Closed), 1);
}

#[test]
fn an_end_of_what_was_never_known_is_told_late_but_not_from_before_the_start() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[over(&critical("tank"))]));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::ResolvedLate);
    let before = alert("ZfsPoolDegraded", "critical", "tank", -200_000);
    world.receive(hook("b", &[over(&before)]));
    assert_eq!(
        (
            world.decided(DecisionKind::Ignored),
            world.deliver_all(&discord())
        ),
        (1, vec![])
    );
}

#[test]
fn a_watchdog_is_heard_and_never_told() {
    let mut world = World::new(policy());
    world.receive(hook("w", &[alert("Watchdog", "none", "x", 0)]));
    assert_eq!(
        (
            world.decided(DecisionKind::Heartbeat),
            world.deliver_all(&discord())
        ),
        (1, vec![])
    );
}

#[test]
fn what_finds_no_room_is_counted_and_told_and_keeps_the_group_open() {
    let mut small = policy();
    small.bounds.alerts = 3;
    let mut world = World::new(small);
    let alerts: Vec<_> = (0..5).map(|n| critical(&format!("p{n}"))).collect();
    world.receive(hook("a", &alerts));
    let notification = world.deliver_next(&discord());
    assert!(
        world
            .discord(&notification)
            .embed
            .unwrap()
            .description
            .contains("the router had no room for 2 more alerts")
    );
    assert_eq!(world.decided(DecisionKind::Dropped), 1);
    let mut ended: Vec<_> = alerts.iter().take(3).map(over).collect();
    ended.extend_from_slice(&alerts[3..]);
    world.wait(60).receive(hook("a", &ended));
    assert_eq!(world.decided(DecisionKind::Closed), 0);
}

#[test]
fn a_full_table_refuses_new_groups_until_one_is_over_and_told_and_says_so() {
    let mut small = policy();
    small.bounds.groups = 3;
    let mut world = World::new(small);
    for key in ["a", "b", "c"] {
        world.receive(hook(key, &[critical(key)]));
    }
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    let (known, new) = (hook("a", &[critical("a")]), hook("d", &[critical("d")]));
    assert!(world.engine.room_for("am", &known, 0).is_some());
    assert!(world.engine.room_for("am", &new, 0).is_none());
    world.apply(&Event::TableFull);
    let notification = world.deliver_next(&discord());
    assert_eq!(
        world.line(&notification),
        "🔴 alert router is full: too many alerts fire, new ones wait in Alertmanager"
    );
    world.wait(60).receive(hook("a", &[over(&critical("a"))]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    assert!(world.engine.room_for("am", &new, 0).is_some() && world.engine.is_full());
    assert!(world.engine.wake_at().is_some_and(|at| at <= world.now));
    world.apply(&Event::Clock);
    assert!(!world.engine.is_full());
    let end = world.deliver_next(&discord());
    assert!(
        world
            .line(&end)
            .starts_with("✅ alert router has room for new alerts again"),
        "{}",
        world.line(&end)
    );
    world.receive(new);
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);
}

#[test]
fn a_held_ring_is_not_let_go_by_something_else_that_joins() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank"), critical("backup")]));
    world.deliver_all(&discord());
    world
        .wait(60)
        .receive(hook("a", &[over(&critical("tank")), critical("backup")]));
    world.deliver_all(&discord());
    world.wait(5).receive(hook(
        "a",
        &[critical("tank"), critical("backup"), warning("photos")],
    ));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Edit);

    // The warning rings by itself, without the mention that the critical alert would have.
    let of_warning = world.wait(MINUTE).deliver_next(&discord());
    assert_eq!(of_warning.severity, Severity::Warning);
    assert!(world.discord(&of_warning).mentions.roles.is_empty());
    assert_eq!(world.wait(220).start(&discord()), None);

    let of_critical = world.wait(20).deliver_next(&discord());
    assert_eq!(of_critical.kind, Kind::Joined);
    assert_eq!(of_critical.severity, Severity::Critical);
}

/// Severity and words come from all alerts of a group; what has no room is the least important.
#[test]
fn criticals_find_room_in_a_group_full_of_warnings() {
    let mut world = World::new(policy());
    let mut alerts: Vec<_> = (0..2000).map(|n| warning(&format!("w{n}"))).collect();
    alerts.extend((0..10).map(|n| critical(&format!("c{n}"))));
    world.receive(hook("a", &alerts));
    let notification = world.deliver_next(&discord());
    let message = world.discord(&notification);
    assert!(
        message.content.starts_with("🔴") && !message.mentions.roles.is_empty(),
        "{}",
        message.content
    );
    let file = message.attachment.unwrap().text;
    assert!((0..10).all(|n| file.contains(&format!("pool c{n} DEGRADED"))));
    assert!(
        message
            .embed
            .unwrap()
            .description
            .contains("the router had no room for 10 more alerts")
    );
}

#[test]
fn a_critical_that_joins_a_full_group_takes_the_place_of_a_warning() {
    let mut small = policy();
    small.bounds.alerts = 3;
    let mut world = World::new(small);
    let mut alerts: Vec<_> = (0..3).map(|n| warning(&format!("w{n}"))).collect();
    world.receive(hook("a", &alerts));
    world.deliver_all(&discord());
    alerts.push(critical("tank"));
    world.wait(60).receive(hook("a", &alerts));
    let rise = world.deliver_next(&discord());
    assert_eq!(rise.kind, Kind::Escalated);
    assert!(
        world.line(&rise).contains("pool tank DEGRADED"),
        "{}",
        world.line(&rise)
    );
}
