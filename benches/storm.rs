//! The cost of an alert storm, 500 groups of 20 alerts: parse a webhook, apply it, select the next
//! notification, render it. And the cost of one webhook with 20,000 alerts.
#![expect(
    clippy::unwrap_used,
    reason = "a benchmark may panic if its input is wrong"
)]

use std::collections::BTreeMap;
use std::hint::black_box;

use criterion::{BatchSize, Criterion, criterion_group, criterion_main};
use gjallarhorn_engine::{
    Capabilities, DeliveryId, Engine, Event, Limits, Next, Notification, Policy, Target,
    TargetName, Timestamp, Webhook, parse,
};

const GROUPS: usize = 500;
const ALERTS: usize = 20;
const START: Timestamp = Timestamp::from_secs(1_795_486_200);

/// The body of a webhook about one group.
fn body(group: usize, alerts: usize) -> String {
    let alert = |n: usize| {
        format!(
            r#"{{"status": "firing", "labels": {{"alertname": "Down", "severity": "critical", "instance": "host{group}",
            "pod": "p{n}", "job": "node"}}, "annotations": {{"summary": "host{group}: pod p{n} is down, not answering for 5 min",
            "action": "Look at `kubectl describe pod p{n}`", "description": "What it serves is away."}},
            "startsAt": "2026-11-24T02:10:00Z", "endsAt": "0001-01-01T00:00:00Z",
            "generatorURL": "http://prometheus.example:9090/graph", "fingerprint": "{group:08x}{n:08x}"}}"#
        )
    };
    let alerts: Vec<String> = (0..alerts).map(alert).collect();
    format!(
        r#"{{"version": "4", "receiver": "home", "status": "firing", "groupKey": "{{}}:{{instance=\"host{group}\"}}",
        "groupLabels": {{"instance": "host{group}"}}, "externalURL": "http://alertmanager.example", "alerts": [{}]}}"#,
        alerts.join(",")
    )
}

fn received(webhook: Webhook) -> Event {
    Event::Received {
        source: "am".to_owned(),
        delivery: DeliveryId("1".to_owned()),
        webhook: Box::new(webhook),
    }
}

fn phone() -> TargetName {
    TargetName("phone".to_owned())
}

/// An engine that has received the whole storm and sent nothing.
fn storm() -> Engine {
    let can = Capabilities {
        edit: false,
        thread: true,
        ..Capabilities::default()
    };
    let mail = Target {
        can,
        ..Target::default()
    };
    let targets = BTreeMap::from([
        (phone(), Target::default()),
        (TargetName("mail".to_owned()), mail),
    ]);
    let mut engine = Engine::new(Policy {
        targets,
        ..Policy::default()
    });
    engine.apply(Timestamp(START.0 - 1_000_000), &engine.configured());
    for group in 0..GROUPS {
        engine.apply(
            START,
            &received(parse(body(group, ALERTS).as_bytes(), &Limits::default()).unwrap()),
        );
    }
    engine
}

fn send(engine: &Engine) -> Notification {
    match engine.next(&phone(), START) {
        Next::Notification(notification) => *notification,
        other => unreachable!("{other:?}"),
    }
}

fn benchmarks(criterion: &mut Criterion) {
    let mut engine = storm();
    let text = body(7, ALERTS);
    let again = received(parse(text.as_bytes(), &Limits::default()).unwrap());
    criterion.bench_function("parse 20 alerts", |bencher| {
        bencher.iter(|| parse(black_box(text.as_bytes()), &Limits::default()).unwrap());
    });
    criterion.bench_function("apply a repeat among 500 groups", |bencher| {
        bencher.iter(|| engine.apply(START, black_box(&again)));
    });
    criterion.bench_function("next among 500 groups", |bencher| {
        bencher.iter(|| engine.next(&phone(), START))
    });
    criterion.bench_function("wake_at of 500 groups", |bencher| {
        bencher.iter(|| engine.wake_at())
    });
    criterion.bench_function("checkpoint of 500 groups", |bencher| {
        bencher.iter(|| engine.checkpoint().len())
    });
    let huge = received(parse(body(0, 20_000).as_bytes(), &Limits::default()).unwrap());
    criterion.bench_function("apply a webhook of 20,000 alerts", |bencher| {
        bencher.iter_batched(
            single,
            |mut engine| engine.apply(START, black_box(&huge)),
            BatchSize::LargeInput,
        );
    });
    let digest = send(&engine);
    criterion.bench_function("render a digest of 5000 alerts", |bencher| {
        bencher.iter(|| engine.draft(&digest).discord())
    });
    let one = single();
    let main_message = send(&one);
    criterion.bench_function("render a main message of 20 alerts", |bencher| {
        bencher.iter(|| one.draft(&main_message).discord())
    });
}

/// An engine with one group.
fn single() -> Engine {
    let targets = BTreeMap::from([(phone(), Target::default())]);
    let mut engine = Engine::new(Policy {
        targets,
        ..Policy::default()
    });
    engine.apply(Timestamp(START.0 - 1_000_000), &engine.configured());
    engine.apply(
        START,
        &received(parse(body(1, ALERTS).as_bytes(), &Limits::default()).unwrap()),
    );
    engine
}

criterion_group!(benches, benchmarks);
criterion_main!(benches);
