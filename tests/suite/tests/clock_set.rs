//! A Raspberry Pi has no clock of its own: after a power cut it starts with a wrong time, and is
//! set right minutes later.

#![expect(
    clippy::disallowed_methods,
    reason = "the refusal is looked for in the bytes of the journal"
)]

use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Fault, Limits, Peer};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::webhook::{Alert, body};

/// A critical alert with a word in it that no other has.
fn alert(word: &str) -> Vec<u8> {
    let map = |pairs: &[(&str, &str)]| {
        pairs
            .iter()
            .map(|(a, b)| ((*a).to_owned(), (*b).to_owned()))
            .collect()
    };
    let summary = format!("{word}: pool tank DEGRADED, can lose 0 more disks. Replace one now");
    body(&[Alert {
        labels: map(&[
            ("alertname", "PoolDegraded"),
            ("instance", word),
            ("severity", "critical"),
        ]),
        annotations: map(&[("summary", &summary)]),
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    }])
}

/// The clock is a month behind after a power cut, and Discord had just asked for half a minute of
/// silence.
#[test]
#[ignore = "needs libfaketime"]
fn a_saved_rate_limit_does_not_outlive_a_clock_set_back() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let wiring = Wiring {
        settle: "0s",
        clock: Some("+0"),
        ..Wiring::default()
    }
    .to_discord(&peer);
    let mut router = Router::prepare(&wiring)?;
    router.start()?;
    peer.fail_next(Fault::Throttle(Duration::from_secs(10)));
    assert_eq!(router.post(&alert("before"))?.status, 200);
    until("a refusal for ten seconds", DEFAULT_TIMEOUT, || {
        (peer.tally().throttled > 0).then_some(())
    })?;
    until("the refusal in the journal", DEFAULT_TIMEOUT, || {
        let rows = std::fs::read(router.state().join("journal.db-wal")).unwrap_or_default();
        rows.windows(6).any(|part| part == b"create").then_some(())
    })?;
    router.kill()?;
    router.set_clock("-30d")?;
    router.start()?;
    for word in ["first", "second"] {
        assert_eq!(router.post(&alert(word))?.status, 200);
    }
    for word in ["before", "first", "second"] {
        peer.wait_for_message(word, Duration::from_secs(60), |message| {
            message.content().contains(word)
        })
        .with_context(|| router.log())?;
    }
    assert_eq!(peer.tally().avoidable, 0);
    Ok(())
}

/// In 1970 no certificate is valid. Once the time is set, the alert arrives without a restart and
/// without a false delay.
#[test]
#[ignore = "needs libfaketime"]
fn what_could_not_be_sent_in_1970_is_sent_once_the_clock_is_set() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let wiring = Wiring {
        settle: "0s",
        clock: Some("+0"),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord_with_tls(&peer))?;
    router.start()?;
    assert_eq!(router.post(&alert("before"))?.status, 200);
    peer.wait_for_message("before", DEFAULT_TIMEOUT, |message| {
        message.content().contains("before")
    })?;
    until("its answer in the journal", DEFAULT_TIMEOUT, || {
        router.page().ok()?.value(
            "gjallarhorn_router_last_delivery_timestamp_seconds",
            &["target=\"phone\""],
        )
    })?;
    router.kill()?;
    router.set_clock("@1970-01-02 00:00:00")?;
    peer.client_restarted();
    router.start()?;
    for word in ["first", "second", "third", "fourth", "fifth", "sixth"] {
        assert_eq!(router.post(&alert(word))?.status, 200);
    }
    until("a few failures", DEFAULT_TIMEOUT, || {
        let failures = router.page().ok()?.value(
            "gjallarhorn_router_target_consecutive_failures",
            &["target=\"phone\""],
        )?;
        (failures >= 4.0).then_some(())
    })
    .with_context(|| router.log())?;
    router.set_clock("+0")?;
    for word in ["first", "sixth"] {
        let told = peer.wait_for_message(word, Duration::from_secs(60), |message| {
            message.content().contains(word)
        });
        let told = told.with_context(|| router.log())?;
        assert!(!told.content().contains("days late"), "{}", told.content());
    }
    Ok(())
}
