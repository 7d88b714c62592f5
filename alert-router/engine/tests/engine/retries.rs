//! Failure: how long who waits, who goes first, what ends a try for good.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{DecisionKind, Kind, Next, Outcome};

use crate::support::*;

fn later(reason: &str) -> Outcome {
    Outcome::Retry {
        after: None,
        reason: reason.to_owned(),
    }
}

/// The seconds until the target may be asked again.
fn wait_of(world: &World, target: &gjallarhorn_engine::TargetName) -> u64 {
    match world.engine.next(target, world.now) {
        Next::WaitUntil(at) => at.since(world.now).as_millis().div_ceil(1000) as u64,
        other => unreachable!("{other:?}"),
    }
}

#[test]
fn mail_waits_as_greylisting_wants_and_gives_up_a_day_after_the_end() {
    let mut world = World::new(policy());
    world
        .receive(hook("a", &[critical("tank")]))
        .receive(hook("a", &[over(&critical("tank"))]));
    let mut waits = Vec::new();
    while let Some(notification) = world.start(&mail()) {
        world.answer(&notification, later("greylisted"));
        waits.push(wait_of(&world, &mail()));
        world.wait(*waits.last().unwrap()).apply(&Event::Clock);
    }
    let steps: Vec<u64> = waits
        .iter()
        .skip(6)
        .take(7)
        .map(|wait| wait * 10 / 11)
        .collect();
    for (step, least) in steps.iter().zip([45, 45, 90, 540, 675, 2160, 3240]) {
        assert!((least..=least * 12 / 10).contains(step), "{waits:?}");
    }
    assert!(
        (24 * HOUR..26 * HOUR).contains(&waits.iter().sum()),
        "{waits:?}"
    );
    let dead = world
        .decisions
        .iter()
        .find(|decision| decision.what == DecisionKind::DeadLetter)
        .unwrap();
    assert_eq!(
        (dead.reason.as_str(), dead.alerts.len()),
        ("it is resolved and could not be sent within 24 h", 1)
    );
}

#[test]
fn discord_is_asked_twice_a_minute_until_it_is_back() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    for _ in 0..50 {
        let notification = world.start(&discord()).unwrap();
        world.answer(&notification, later("Discord 503"));
        let wait = wait_of(&world, &discord());
        assert!(wait <= 34, "{wait}");
        world.wait(wait);
    }
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);
}

#[test]
fn a_hint_of_the_peer_is_followed() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    let notification = world.start(&discord()).unwrap();
    let after = Some(std::time::Duration::from_secs(42));
    world.answer(
        &notification,
        Outcome::Retry {
            after,
            reason: "Discord 429".to_owned(),
        },
    );
    assert!((42..=47).contains(&wait_of(&world, &discord())));
}

#[test]
fn what_waited_out_an_outage_goes_as_soon_as_the_lane_is_well() {
    let mut world = World::new(policy());
    world
        .receive(hook("a", &[warning("a")]))
        .receive(hook("b", &[warning("b")]));
    for _ in 0..20 {
        if let Next::WaitUntil(at) = world.engine.next(&mail(), world.now) {
            world.now = at;
        }
        let notification = world.start(&mail()).unwrap();
        world.answer(&notification, later("connection refused"));
    }
    world.wait(33);
    assert!(
        wait_of(&world, &mail()) > 100,
        "their own schedules are long by now"
    );
    world.receive(hook("c", &[critical("c")]));
    let told: Vec<Kind> = (0..3).map(|_| world.deliver_next(&mail()).kind).collect();
    assert_eq!(told, [Kind::Firing; 3], "a and b at once after c went well");
}

#[test]
fn new_and_old_alternate_so_that_neither_starves() {
    let mut world = World::new(policy());
    let mut poisoned = Vec::new();
    for n in 0..8 {
        world.receive(hook(&format!("old{n}"), &[warning(&format!("old{n}"))]));
        let notification = world.start(&mail()).unwrap();
        poisoned.push(notification.groups[0].group.clone());
        world.answer(&notification, later("greylisted"));
        world.wait(wait_of(&world, &mail()));
    }
    for n in 0..2 {
        world.receive(hook(&format!("new{n}"), &[warning(&format!("new{n}"))]));
    }
    world.wait(HOUR);
    let order: Vec<bool> = (0..4)
        .map(|_| poisoned.contains(&world.deliver_next(&mail()).groups[0].group))
        .collect();
    assert!(
        [[true, false, true, false], [false, true, false, true]]
            .contains(&order.clone().try_into().unwrap()),
        "{order:?}"
    );
}

/// The mail is put off until its next attempt is more than half an hour away.
fn greylist_for_long(world: &mut World) {
    for _ in 0..11 {
        let notification = world.start(&mail()).unwrap();
        world.answer(&notification, later("greylisted"));
        world.wait(wait_of(world, &mail()));
    }
    let notification = world.start(&mail()).unwrap();
    world.answer(&notification, later("greylisted"));
    assert!(wait_of(world, &mail()) > 2000);
}

#[test]
fn a_new_critical_does_not_wait_for_the_backoff_of_a_warning() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[warning("tank")]));
    greylist_for_long(&mut world);
    world
        .wait(60)
        .receive(hook("a", &[warning("tank"), critical("backup")]));
    assert_eq!(world.deliver_next(&mail()).kind, Kind::Firing);
}

#[test]
fn a_repeated_webhook_about_a_critical_ends_its_backoff() {
    let mut world = World::new(policy());
    let webhook = hook("a", &[critical("tank")]);
    world.receive(webhook.clone());
    greylist_for_long(&mut world);

    world.wait(60).receive(webhook);

    assert_eq!(world.deliver_next(&mail()).kind, Kind::Firing);
}

#[test]
fn a_gone_webhook_stops_its_target_and_is_said_elsewhere() {
    let mut world = World::new(policy());
    world
        .receive(hook("a", &[critical("tank")]))
        .receive(hook("b", &[critical("backup")]));
    let notification = world.start(&discord()).unwrap();
    world.answer(
        &notification,
        Outcome::Gone {
            reason: "unknown webhook (10015)".to_owned(),
        },
    );
    assert!(world.engine.status(&discord(), world.now).unwrap().stopped);
    let lines: Vec<String> = (0..3)
        .map(|_| {
            let notification = world.deliver_next(&mail());
            world.line(&notification)
        })
        .collect();
    let said = "🔴 target discord-home takes no messages: unknown webhook (10015). Its alerts wait";
    assert!(lines.iter().any(|line| line == said), "{lines:?}");
    world.wait(600).apply(&Event::Resumed { target: discord() });
    let told = world.deliver_all(&discord());
    assert_eq!(
        told,
        [Kind::Firing, Kind::Firing],
        "what waited is told, the notice is not"
    );
    assert_eq!(
        world.deliver_all(&mail()),
        [Kind::Resolved],
        "the notice ends"
    );
}

/// The webhook was made anew under the same address, or the mailbox exists again: nobody has to
/// tell the router.
#[test]
fn a_stopped_target_is_tried_again() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    let notification = world.start(&discord()).unwrap();
    world.answer(
        &notification,
        Outcome::Gone {
            reason: "Discord 404".to_owned(),
        },
    );
    world.wait(HOUR);
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Firing);
    assert!(!world.engine.status(&discord(), world.now).unwrap().stopped);
    assert_eq!(world.decided(DecisionKind::TargetResumed), 1);
}

#[test]
fn what_is_over_is_a_dead_letter_for_a_stopped_target_after_a_day() {
    let mut world = World::new(policy());
    world
        .receive(hook("a", &[critical("tank")]))
        .receive(hook("a", &[over(&critical("tank"))]));
    let notification = world.start(&discord()).unwrap();
    world.answer(
        &notification,
        Outcome::Gone {
            reason: "404".to_owned(),
        },
    );
    world.wait(24 * HOUR - 1).apply(&Event::Clock);
    assert_eq!(
        world.engine.wake_at().unwrap().since(world.now).as_secs(),
        1
    );
    world.wait(1).apply(&Event::Clock);
    assert!(
        world
            .decisions
            .iter()
            .any(|decision| decision.what == DecisionKind::DeadLetter
                && decision.target == Some(discord()))
    );
}

#[test]
fn a_removed_message_is_posted_anew_in_silence() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_next(&discord());
    world
        .wait(60)
        .receive(hook("a", &[critical("tank"), warning("backup")]));
    let edit = world.start(&discord()).unwrap();
    world.answer(&edit, Outcome::MessageGone);
    let main_message = world.deliver_next(&discord());
    assert_eq!(
        (
            main_message.kind,
            main_message.edits.clone(),
            world.discord(&main_message).silent
        ),
        (Kind::Repost, None, true)
    );
    world.wait(60).receive(hook(
        "a",
        &[over(&critical("tank")), over(&warning("backup"))],
    ));
    assert_eq!(
        world.deliver_next(&discord()).edits.as_deref(),
        Some("m2"),
        "the new message lives on"
    );
}

#[test]
fn an_interrupted_post_is_repeated_once_and_says_so() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    let first = world.start(&discord()).unwrap();
    let mailed = world.start(&mail()).unwrap();
    for attempt in world.engine.in_flight() {
        world.apply(&Event::Interrupted { attempt });
    }
    let again = world.deliver_next(&discord());
    assert!(again.possibly_repeated && again.seed == first.seed && again.attempt.number == 2);
    assert!(world.discord(&again).content.contains("possibly repeated"));
    let mail_again = world.deliver_next(&mail());
    assert_eq!(world.mail(&mail_again).message_id_seed, mailed.seed);
    assert_eq!(world.deliver_all(&discord()), []);
}

/// The router forgets a finished group after a day, and then counts its episodes from 1 again.
#[test]
fn the_mails_about_a_fault_that_returns_after_days_have_new_message_ids() {
    let mut world = World::new(policy());
    let mut ids = std::collections::BTreeSet::new();
    for day in [0, 2, 4] {
        let fault = alert("ZfsPoolDegraded", "critical", "tank", day * 86_400);
        for (alert, kind) in [
            (fault.clone(), Kind::Firing),
            (over(&fault), Kind::Resolved),
        ] {
            world
                .receive(hook("a", &[alert]))
                .wait(600)
                .apply(&Event::Clock);
            world.deliver_all(&discord());
            let notification = world.deliver_next(&mail());
            assert_eq!(
                (notification.kind, notification.groups[0].episode),
                (kind, 1)
            );
            assert!(
                ids.insert(world.mail(&notification).message_id_seed),
                "{kind:?} on day {day}"
            );
        }
        world.wait(2 * 86_400 - 1200).apply(&Event::Clock);
    }
}

#[test]
fn a_refused_digest_is_told_one_by_one() {
    let mut world = World::new(gjallarhorn_engine::Policy {
        storm: 2,
        ..policy()
    });
    for n in 0..5 {
        world.receive(hook(&format!("g{n}"), &[warning(&format!("p{n}"))]));
    }
    let digest = world.start(&discord()).unwrap();
    assert_eq!(digest.groups.len(), 5);
    world.answer(
        &digest,
        Outcome::Refused {
            reason: "Discord 400".to_owned(),
        },
    );
    assert_eq!(world.deliver_all(&discord()), [Kind::Firing; 5]);
}

/// Three groups of infos whose digest is due.
fn with_infos() -> World {
    let mut world = World::new(policy());
    for n in 0..3 {
        world.receive(hook(&format!("g{n}"), &[info(&format!("p{n}"))]));
    }
    world.wait(2 * HOUR);
    world
}

fn refused() -> Outcome {
    Outcome::Refused {
        reason: "refused".to_owned(),
    }
}

#[test]
fn a_refused_digest_of_infos_is_told_one_by_one() {
    for target in [discord(), mail()] {
        let mut world = with_infos();
        let digest = world.start(&target).unwrap();
        assert_eq!(digest.groups.len(), 3);

        world.answer(&digest, refused());

        for _ in 0..3 {
            assert_eq!(world.deliver_next(&target).groups.len(), 1);
        }
        assert_eq!(world.start(&target), None);
    }
}

#[test]
fn a_target_that_refuses_all_infos_gets_a_pause() {
    for target in [discord(), mail()] {
        let mut world = with_infos();

        // The digest, its first group, and for Discord that group as a plain line.
        for _ in 0..3 {
            if let Some(notification) = world.start(&target) {
                world.answer(&notification, refused());
            }
        }

        let next = world.engine.next(&target, world.now);
        assert!(matches!(next, Next::WaitUntil(_)), "{next:?}");
    }
}

#[test]
fn another_end_is_another_thing_to_tell() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    world
        .wait(60)
        .receive(hook("a", &[over(&critical("tank"))]));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Edit);
    let first = world.start(&discord()).unwrap();
    world.answer(
        &first,
        Outcome::Ambiguous {
            reason: "connection reset".to_owned(),
        },
    );
    world.wait(10).receive(hook("a", &[critical("tank")]));
    assert_eq!(
        world.deliver_next(&discord()).kind,
        Kind::Edit,
        "the ring is held: it may be a late word"
    );
    world
        .wait(10)
        .receive(hook("a", &[over(&critical("tank"))]));
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Edit);
    let second = world.deliver_next(&discord());
    assert_eq!((first.kind, second.kind), (Kind::Resolved, Kind::Resolved));
    assert!(second.seed != first.seed && !second.possibly_repeated);
}

#[test]
fn a_short_message_does_not_claim_what_it_cannot_name() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_next(&discord());
    let many: Vec<_> = (0..12)
        .map(|n| critical(&format!("p{n:02}")))
        .chain([critical("tank")])
        .collect();
    world.wait(60).receive(hook("a", &many));
    let join = world.deliver_next(&discord());
    let content = world.discord(&join).content;
    assert!(
        content.contains("pool p07 DEGRADED") && !content.contains("pool p08 DEGRADED"),
        "{content}"
    );
    assert_eq!((join.kind, join.groups[0].alerts.len()), (Kind::Joined, 0));
    world.wait(5);
    assert_eq!(
        world.deliver_next(&discord()).groups[0].alerts.len(),
        12,
        "the main message names them"
    );
}
