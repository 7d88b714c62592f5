//! A checkpoint and an event that the release d73b1ff wrote. The sender `quiet` has been silent for
//! days, its alert `Forgotten` was put away, the warning `Warm` fires, and the target `stalled` has
//! not answered.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    DeliveryId, Engine, Format1Event, Kind, Limits, Next, Outcome, Policy, Target, TargetName,
    Timestamp, parse,
};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;

const CHECKPOINT: &str = include_str!("../../fixtures/format-1/checkpoint");
/// The start of a reminder about `Warm`, five hours later. This engine would wait for a day.
const REMINDER: &[u8] = include_bytes!("../../fixtures/format-1/reminder");
const NOW: Timestamp = Timestamp(1_798_195_082_713);

fn restored() -> Engine {
    let targets = ["preview", "stalled"]
        .map(|name| (TargetName(name.into()), Target::default()))
        .into();
    Engine::restore(
        Policy {
            targets,
            ..Policy::default()
        },
        CHECKPOINT.as_bytes(),
    )
    .unwrap()
}

fn received(source: &str, name: &str, status: &str) -> Event {
    let alert = json!({"status": status, "fingerprint": name, "startsAt": "2026-01-05T02:10:00Z", "labels": {"alertname": name}});
    let body = json!({"version": "4", "groupKey": name, "receiver": "r", "status": status, "alerts": [alert]});
    let webhook = Box::new(parse(body.to_string().as_bytes(), &Limits::default()).unwrap());
    Event::Received {
        source: source.into(),
        delivery: DeliveryId::default(),
        webhook,
    }
}

/// The messages that a target is sent in the next minutes.
fn sent(engine: &mut Engine, target: &str) -> Vec<(Kind, String)> {
    let (mut sent, at) = (Vec::new(), Timestamp(NOW.0 + 600_000));
    while let Next::Notification(notification) = engine.next(&TargetName(target.into()), at) {
        sent.push((
            notification.kind,
            engine.draft(&notification).discord().content,
        ));
        let attempt = notification.attempt.clone();
        engine.apply_event(at, &Event::Started { notification });
        engine.apply_event(
            at,
            &Event::Answered {
                attempt,
                outcome: Outcome::Delivered {
                    remote_id: Some("9".into()),
                    link: None,
                },
            },
        );
    }
    sent
}

#[test]
fn what_was_not_sent_is_sent_and_an_alert_that_was_put_away_is_not_called_over() {
    let mut engine = restored();
    assert_eq!(sent(&mut engine, "preview"), []);
    let attempt = engine.in_flight().pop().unwrap();
    engine.apply_event(NOW, &Event::Interrupted { attempt });
    let sent = sent(&mut engine, "stalled");
    for text in ["no word from quiet", "Warm", "Forgotten"] {
        assert!(
            sent.iter()
                .any(|(_, line)| line.contains(text) && !line.contains('✅')),
            "{text} in {sent:#?}"
        );
    }
}

#[test]
fn the_alert_about_a_silent_sender_ends_with_its_next_webhook() {
    let silent = br#"{"Silent":{"source":"other","since":1797676670661}}"#;
    let mut engine = restored();
    engine.apply_format_1(NOW, &Format1Event::read(silent).unwrap());
    for (sender, firing) in [("quiet", 3), ("other", 2)] {
        assert_eq!(engine.firing_groups().len(), firing);
        engine.apply_event(NOW, &received(sender, "Watchdog", "firing"));
    }
    assert_eq!(engine.firing_groups().len(), 1);
}

#[test]
fn a_reminder_that_only_the_old_engine_made_hides_no_later_alert() {
    let mut engine = restored();
    let answered = br#"{"Answered":{"attempt":{"target":"preview","number":6},"outcome":{"Delivered":{"remote_id":"6","link":null}}}}"#;
    for event in [REMINDER, answered] {
        engine.apply_format_1(NOW, &Format1Event::read(event).unwrap());
    }
    let state: serde_json::Value = serde_json::from_slice(&engine.checkpoint()).unwrap();
    let group = &state["state"]["groups"]["3367218fcb48041c"];
    assert_eq!(group["delivery_states"]["preview"]["sent_at"], NOW.0);
    assert_eq!(
        group["delivery_states"]["preview"]["announced_revision"],
        group["revision"]
    );
}

/// A field that may be missing would be lost without an error, if its name were wrong.
#[test]
fn every_time_of_the_checkpoint_is_kept() {
    let times = |text: &str| text.matches(":179").count();
    // `first_failed` no longer exists, and the two senders were stored twice.
    assert_eq!(
        times(&String::from_utf8(restored().checkpoint()).unwrap()),
        times(CHECKPOINT) - 3
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_checkpoint_is_refused_or_can_be_stored_again(at in 0..CHECKPOINT.len(), length in 0..40_usize, new in "[0-9\\[\\]{}\",]{0,3}") {
        let mut text = CHECKPOINT.to_owned();
        text.replace_range(at..text.len().min(at + length), &new);
        if let Ok(engine) = Engine::restore(Policy::default(), text.as_bytes()) {
            prop_assert_eq!(Engine::restore(Policy::default(), &engine.checkpoint()).unwrap().checkpoint(), engine.checkpoint());
        }
    }
}
