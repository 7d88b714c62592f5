use std::collections::BTreeMap;

use gjallarhorn_engine::{Bounds, DeliveryId, Engine, Policy, Target, TargetName};
use tempfile::TempDir;

use super::*;
use crate::clock::Clock;
use crate::metrics::Metrics;

fn body(group: &str) -> bytes::Bytes {
    format!(r#"{{"groupKey":"{group}","alerts":[{{"fingerprint":"{group}"}}]}}"#).into()
}

fn received(body: &[u8]) -> Event {
    event_of("am", &DeliveryId::default(), body, &Default::default())
}

fn keep_all() -> watch::Receiver<Keep> {
    let keep = Keep {
        raw_ms: i64::MAX,
        ledger_ms: i64::MAX,
        bytes: u64::MAX,
    };
    watch::channel(keep).1
}

/// What is not kept is not acknowledged: the sender must try again.
#[tokio::test]
async fn a_group_without_a_place_is_refused_and_a_known_one_is_not() {
    let bounds = Bounds {
        groups: 1,
        ..Bounds::default()
    };
    let targets = BTreeMap::from([(TargetName("phone".into()), Target::default())]);
    let engine = Engine::new(Policy {
        bounds,
        targets,
        ..Policy::default()
    });
    let configured = engine.event_for_policy();
    let shared = Shared::new(
        engine,
        Clock::start(0),
        Metrics::new().expect("the table is sound"),
    );
    let folder = TempDir::new().expect("a folder");
    let writer = Writer::start(folder.path()).expect("a thread");
    let (mut event_loop, events) = EventLoop::new(shared.clone(), writer, 0, keep_all());
    event_loop
        .start(Vec::new(), vec![configured], Ok(Note::default()))
        .await;
    let (_end, ended) = watch::channel(false);
    let running = tokio::spawn(event_loop.run(ended));
    for (group, kept) in [
        ("a", Stored::OnDisk),
        ("b", Stored::Refused),
        ("c", Stored::Refused),
        ("a", Stored::OnDisk),
    ] {
        assert_eq!(
            events.submit_webhook(body(group), received).await,
            Ok(kept),
            "{group}"
        );
    }
    assert!(
        shared
            .engine()
            .firing_groups()
            .iter()
            .any(|trouble| trouble.line.contains("router is full"))
    );
    drop(events);
    running.await.expect("it ends");
}

/// The journal is read as after a kill. An older checkpoint in the place of a newer one would lose
/// the events between them.
#[tokio::test]
async fn webhooks_that_arrive_while_a_checkpoint_is_made_are_kept() {
    for is_overtaken in [false, true] {
        let shared = Shared::new(
            Engine::new(Policy::default()),
            Clock::start(0),
            Metrics::new().expect("it is sound"),
        );
        let folder = TempDir::new().expect("a folder");
        let (mut event_loop, _events) = EventLoop::new(
            shared.clone(),
            Writer::start(folder.path()).unwrap(),
            0,
            keep_all(),
        );
        let webhook = |group: &str| vec![Queued::with_bytes(received(&body(group)), body(group))];
        let configured = shared.engine().event_for_policy();
        event_loop
            .start(Vec::new(), vec![configured], Ok(Note::default()))
            .await;
        event_loop.process(webhook("before")).await;
        event_loop.checkpoint.begin(
            event_loop.seq,
            shared.clock.now(),
            shared.engine().snapshot(),
        );
        event_loop.process(webhook("meanwhile")).await;
        event_loop.failing = is_overtaken;
        event_loop.process(webhook("after")).await;
        let patience = Duration::from_millis(if is_overtaken { 500 } else { 60_000 });
        if let Ok(row) = tokio::time::timeout(patience, event_loop.checkpoint.finished()).await {
            event_loop.write_checkpoint(row).await;
        }
        let (stored, _) = event_loop
            .writer
            .load(Duration::from_secs(60))
            .await
            .unwrap();
        assert_eq!(
            stored.checkpoint.as_ref().map(|(seq, _)| *seq),
            Some(if is_overtaken { 3 } else { 2 })
        );
        let replay = crate::journal::replay::Replay::of(Policy::default(), &stored);
        assert_eq!(
            (
                replay.engine.firing_groups().len(),
                replay.engine.checkpoint()
            ),
            (3, shared.engine().checkpoint())
        );
    }
}
