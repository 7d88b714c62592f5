//! The annotation `evidence` comes from outside, like every other.

use gjallarhorn_engine::{Alert, Limits, Timestamp, parse};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;

use crate::support::*;
use crate::unknown::{House, seen, suspended};

/// Lines that are valid, nearly valid, or anything.
fn texts() -> impl Strategy<Value = String> {
    let word = prop::sample::select(vec![
        "fault", "no_data", "healthy", "removed", "expired", "running", "interval", "",
    ]);
    let odd = prop::sample::select(vec![
        "0",
        "-1",
        "32503679999",
        "9223372036854775807",
        "1e9",
        "NaN",
    ]);
    let time = prop_oneof![
        (-900..9000_i64).prop_map(|offset| (START.secs() + offset).to_string()),
        odd.prop_map(str::to_owned)
    ];
    let id = prop_oneof![
        Just(suspended().fingerprint),
        Just("@everyone LEAKED".to_owned()),
        ".{0,8}"
    ];
    let line = (word, time.clone(), time, id)
        .prop_map(|(word, first, second, id)| format!("{word} {first} {second} {id}"));
    prop::collection::vec(prop_oneof![9 => line, 1 => ".{0,30}"], 0..4)
        .prop_map(|lines| lines.join("\n"))
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..cases(256) })]

    /// Whatever was claimed before, a new firing is open and its end closes it.
    #[test]
    fn no_evidence_is_shown_or_blocks_what_follows(sent in prop::collection::vec((texts(), 0..3_u8, 0..400_u64), 1..8)) {
        let mut house = House::new(policy());
        house.fault(&suspended());
        for (text, kind, seconds) in sent {
            let mut alert = if kind == 0 { alert("Watchdog", "none", "tank", 0) } else { suspended() };
            alert.annotations.insert("evidence".to_owned(), text);
            house.pass(seconds).send(&if kind == 1 { over(&alert) } else { alert });
        }
        prop_assert!(!house.take().concat().contains("LEAKED"));
        let again = Alert { starts_at: house.pass(4 * HOUR).world.now, ..suspended() };
        let open = |house: &House| house.world.engine.reported_alerts("am").len();
        house.fault(&again);
        prop_assert_eq!((open(&house), house.world.engine.unknown_alerts()), (1, 0));
        let now = house.world.now;
        house.pass(15).send(&over(&seen(&again, "fault", now, now)));
        prop_assert_eq!(open(&house), 0);
    }
}

#[test]
fn it_outlasts_the_limits_of_other_annotations() {
    let evidence = format!(
        "running 9 1 Watchdog{}",
        format!("\nno_data 9 1 {}", "x".repeat(200)).repeat(200)
    );
    let mut annotations: serde_json::Map<_, _> = (0..100)
        .map(|n| (format!("a{n}"), json!(evidence)))
        .collect();
    annotations.insert("evidence".to_owned(), json!(evidence));
    let body = json!({"alerts": [{"annotations": annotations}]}).to_string();
    let kept = parse(body.as_bytes(), &Limits::default())
        .unwrap()
        .alerts
        .remove(0)
        .annotations;
    assert_eq!(
        (kept.len(), kept["a0"].len(), &kept["evidence"]),
        (64, 16 << 10, &evidence)
    );
}

#[test]
fn a_clock_of_prometheus_that_was_set_back_hides_no_alert() {
    let mut house = House::new(policy());
    house
        .fault(&suspended())
        .pass(15)
        .send(&over(&seen(&suspended(), "fault", START, START)))
        .pass(60)
        .take();
    let earlier = Timestamp(START.0 - 300_000);
    let again = seen(
        &Alert {
            starts_at: earlier,
            ..suspended()
        },
        "fault",
        earlier,
        earlier,
    );
    assert_eq!(house.send(&again).marks(), "RING🔴");
}
