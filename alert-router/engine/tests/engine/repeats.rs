//! The same alert once more: late copies of a second Alertmanager, flapping, a start that moves, no
//! news for days.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{DecisionKind, Kind};

use crate::support::*;

/// The second Alertmanager delivers what was true before the end, and corrects itself at its next
/// flush.
#[test]
fn a_late_copy_after_the_end_was_sent_does_not_ring() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    world
        .wait(60)
        .receive(hook("a", &[healed(&critical("tank"))]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    world.wait(60).receive(hook("a", &[critical("tank")]));
    let edits = world.deliver_all(&discord());
    assert!(edits.iter().all(|kind| *kind == Kind::Edit), "{edits:?}");
    assert_eq!(world.deliver_all(&mail()), []);
    world
        .wait(90)
        .receive(hook("a", &[healed(&critical("tank"))]));
    let edits = world.deliver_all(&discord());
    assert!(edits.iter().all(|kind| *kind == Kind::Edit), "{edits:?}");
    world.wait(HOUR);
    assert_eq!(
        (world.deliver_all(&discord()), world.deliver_all(&mail())),
        (vec![], vec![])
    );
}

#[test]
fn a_late_copy_of_what_was_only_heard_to_be_over_does_not_ring() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[healed(&critical("tank"))]));
    assert_eq!(world.deliver_all(&discord()), [Kind::ResolvedLate]);
    world.deliver_all(&mail());
    world.wait(20).receive(hook("a", &[critical("tank")]));
    let told = world.deliver_all(&discord());
    assert!(
        !told.contains(&Kind::Firing) && !told.contains(&Kind::Joined),
        "{told:?}"
    );
}

/// Prometheus was cut off from Alertmanager for a while: the alert has its old start, and it is
/// true.
#[test]
fn the_same_start_rings_again_if_it_stays() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    world
        .wait(60)
        .receive(hook("a", &[healed(&critical("tank"))]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    world.wait(60).receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    world.wait(6 * MINUTE);
    assert!(world.deliver_all(&discord()).contains(&Kind::Joined));
    world.wait(5 * HOUR).receive(hook("a", &[critical("tank")]));
    let reminder = world.deliver_next(&discord());
    assert!(
        world.line(&reminder).starts_with("🔴 still after 5 h"),
        "{}",
        world.line(&reminder)
    );
}

/// A flapping alert: `times` firings, each told as soon as the peers allow; the messages that rang,
/// and what they said.
fn flap(world: &mut World, times: i64, every: u64) -> Vec<String> {
    let mut rang = Vec::new();
    for _ in 0..times {
        let offset = world.now.secs() - START.secs();
        let firing = alert("ZfsPoolDegraded", "critical", "tank", offset);
        for webhook in [
            hook("a", std::slice::from_ref(&firing)),
            hook("a", &[healed(&firing)]),
        ] {
            world.receive(webhook);
            while let Some(notification) = world.start(&discord()) {
                let message = world.discord(&notification);
                if !message.silent && notification.edits.is_none() {
                    assert!(
                        message.content.starts_with("🔴") || message.mentions.roles.is_empty(),
                        "{}",
                        message.content
                    );
                    rang.push(world.line(&notification));
                }
                world.deliver(&notification);
            }
            world.deliver_all(&mail());
            world.wait(every);
        }
    }
    rang
}

#[test]
fn a_flapping_alert_rings_a_few_times_and_says_so_once() {
    let mut world = World::new(policy());
    let rang = flap(&mut world, 100, 15);
    assert_eq!(rang.len(), 4, "{rang:#?}");
    assert!(rang[3].contains("flapping"), "{rang:#?}");
    world.wait(30 * MINUTE);
    let sum = world.deliver_next(&discord());
    assert_eq!(sum.kind, Kind::Resolved);
    assert!(
        world.line(&sum).contains("100 times"),
        "{}",
        world.line(&sum)
    );
    assert_eq!(world.deliver_all(&discord()), []);
}

#[test]
fn a_flapping_alert_that_stays_rings() {
    let mut world = World::new(policy());
    flap(&mut world, 10, 15);
    let offset = world.now.secs() - START.secs();
    world.receive(hook(
        "a",
        &[alert("ZfsPoolDegraded", "critical", "tank", offset)],
    ));
    assert!(
        !world.deliver_all(&discord()).contains(&Kind::Joined),
        "not at once"
    );
    world.wait(15 * MINUTE);
    assert!(world.deliver_all(&discord()).contains(&Kind::Joined));
}

#[test]
fn an_alert_whose_start_moves_back_is_closed() {
    let mut world = World::new(policy());
    world.receive(hook(
        "a",
        &[alert("ZfsPoolDegraded", "critical", "tank", 0)],
    ));
    world.deliver_all(&discord());
    let earlier = alert("ZfsPoolDegraded", "critical", "tank", -600);
    world
        .wait(300)
        .receive(hook("a", std::slice::from_ref(&earlier)));
    world.wait(300).receive(hook("a", &[healed(&earlier)]));
    assert_eq!(world.decided(DecisionKind::Closed), 1);
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit, Kind::Resolved]);
}

/// A week-long silence in Alertmanager, or a reinstalled one. Only the sender ends an alert.
#[test]
fn no_news_for_days_is_not_an_end() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    world.wait(121 * HOUR).apply(&Event::Clock);
    assert_eq!(world.decided(DecisionKind::Forgotten), 1);
    let edit = world.deliver_next(&discord());
    let content = world.discord(&edit).content;
    assert_eq!(
        world.line(&edit),
        "🟠 odin: no news for 5 days about \"pool tank DEGRADED\". Alertmanager may have lost it"
    );
    assert!(!content.contains('✅'), "{content}");
    let reply = world.deliver_next(&mail());
    assert!(
        !world.mail(&reply).text.contains('✅'),
        "{}",
        world.mail(&reply).text
    );
    world.deliver_all(&discord());
    // Heard again: it fires still, and a person is told.
    world.wait(HOUR).receive(hook("a", &[critical("tank")]));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);
    world
        .wait(60)
        .receive(hook("a", &[healed(&critical("tank"))]));
    let end = world.deliver_next(&discord());
    assert!(world.line(&end).starts_with('✅'), "{}", world.line(&end));
}

#[test]
fn one_alert_that_fired_twice_is_one_alert() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    world
        .wait(60)
        .receive(hook("a", &[healed(&critical("tank"))]));
    world.deliver_next(&discord());
    let second = alert("ZfsPoolDegraded", "critical", "tank", 600);
    world
        .wait(600)
        .receive(hook("a", std::slice::from_ref(&second)));
    let again = world.deliver_next(&discord());
    assert_eq!(
        world.line(&again),
        "🔴 again: odin: pool tank DEGRADED, can lose 0 more disks"
    );
    world.deliver_all(&discord());
    world.wait(600).receive(hook("a", &[healed(&second)]));
    let end = world.deliver_next(&discord());
    assert!(!world.line(&end).contains("more"), "{}", world.line(&end));
}

#[test]
fn the_message_about_an_alert_that_joins_has_its_own_advice() {
    let [tank, usb] = [("tank", -60), ("usb", 600)].map(|(pool, offset)| {
        let mut alert = alert("ZfsPoolDegraded", "critical", pool, offset);
        alert
            .annotations
            .insert("action".to_owned(), format!("zpool replace {pool}"));
        alert
    });
    let mut world = World::new(policy());
    world
        .receive(hook("a", std::slice::from_ref(&tank)))
        .deliver_next(&mail());
    let joined = world
        .wait(15 * MINUTE)
        .receive(hook("a", &[tank, usb]))
        .deliver_next(&mail());
    let text = format!("{:?}", world.mail(&joined));
    assert_eq!(joined.kind, Kind::Joined);
    assert!(
        text.contains("zpool replace usb") && !text.contains("zpool replace tank"),
        "{text}"
    );
}
