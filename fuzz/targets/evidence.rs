//! The annotation `evidence` of an alert and of the Watchdog alert, and what the engine makes of
//! it.

#![no_main]

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Alert, DeliveryId, Engine, Policy, Status, Timestamp, Webhook};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let text = String::from_utf8_lossy(bytes);
    let (mut engine, mut now) = (
        Engine::new(Policy::default()),
        Timestamp::from_secs(1_766_686_200),
    );
    engine.apply_event(now, &engine.event_for_policy());
    for (name, status, evidence) in [
        (
            "A",
            Status::Firing,
            "fault 1766686200 1766686200 A/critical/odin",
        ),
        ("Watchdog", Status::Firing, &text),
        ("A", Status::Firing, &text),
        ("A", Status::Resolved, &text),
        ("Watchdog", Status::Firing, &text),
    ] {
        let labels = [("alertname".to_owned(), name.to_owned())].into();
        let annotations = [("evidence".to_owned(), evidence.to_owned())].into();
        let alert = Alert {
            status,
            labels,
            annotations,
            fingerprint: name.to_owned(),
            ..Alert::default()
        };
        let webhook = Box::new(Webhook {
            alerts: vec![alert],
            ..Webhook::default()
        });
        engine.apply_event(
            now,
            &Event::Received {
                source: "fuzz".to_owned(),
                delivery: DeliveryId::default(),
                webhook,
            },
        );
        now = Timestamp(now.0 + 310_000);
        engine.apply_event(now, &Event::Clock);
        assert!(
            engine.wake_at().is_none_or(|at| at > now),
            "the event loop would never rest"
        );
        assert!(engine.firing_groups().len() <= 1);
    }
    assert!(
        Engine::restore(Policy::default(), &engine.checkpoint()).is_ok(),
        "a restart would lose the state"
    );
});
