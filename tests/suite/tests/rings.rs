//! When the phone makes a sound: a few times for a flapping alert, and soon for a critical one
//! behind a burst of warnings.

use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::webhook::{Alert, body};

fn alert(name: &str, severity: &str, starts_at: &str) -> Alert {
    let map = |pairs: &[(&str, &str)]| {
        pairs
            .iter()
            .map(|(a, b)| ((*a).to_owned(), (*b).to_owned()))
            .collect()
    };
    Alert {
        labels: map(&[
            ("alertname", name),
            ("instance", "odin"),
            ("severity", severity),
        ]),
        annotations: map(&[(
            "summary",
            &format!("odin: {name} does not answer. Restart it"),
        )]),
        starts_at: starts_at.to_owned(),
        ends_at: None,
    }
}

fn start(peer: &Peer) -> Result<Router> {
    let mut router = Router::prepare(
        &Wiring {
            settle: "0s",
            ..Wiring::default()
        }
        .to_discord(peer),
    )?;
    router.start()?;
    Ok(router)
}

#[test]
fn a_flapping_alert_rings_a_few_times() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let router = start(&peer)?;
    for number in 0..100 {
        let firing = alert(
            "jellyfin",
            "critical",
            &format!("2026-12-01T02:{:02}:{:02}Z", number / 60, number % 60),
        );
        for state in [firing.clone(), firing.over("2026-12-01T03:00:00Z")] {
            assert_eq!(router.post(&body(&[state]))?.status, 200);
            // Each change is sent before the next one comes, as far as the limits of the first
            // messages allow.
            let told = |message: &Message| message.content().contains("jellyfin");
            if number < 5 {
                let before = peer.requests().len();
                drop(until(
                    "the change at the peer",
                    Duration::from_secs(3),
                    || {
                        (peer.requests().len() > before && peer.messages().iter().any(told))
                            .then_some(())
                    },
                ));
            }
        }
    }
    peer.wait_for_message("the flapping", DEFAULT_TIMEOUT, |message| {
        message.first_content().contains("flapping")
    })
    .with_context(|| router.log())?;
    let rang: Vec<_> = peer.messages().into_iter().filter(Message::rang).collect();
    let lines: Vec<_> = rang.iter().map(Message::first_content).collect();
    assert!((2..=4).contains(&rang.len()), "{lines:#?}");
    assert!(
        lines.iter().all(|line| !line.contains(['✅', '⚪'])),
        "an end makes no sound: {lines:#?}"
    );
    Ok(())
}

/// Discord takes thirty messages a minute. The warnings are gathered, and the critical alert finds
/// room.
#[test]
fn a_critical_alert_finds_room_behind_a_burst_of_warnings() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let router = start(&peer)?;
    for number in 0..60 {
        let name = format!("service{number:02}");
        assert_eq!(
            router
                .post(&body(&[alert(&name, "warning", "2026-12-01T02:00:00Z")]))?
                .status,
            200
        );
        drop(until(
            "the warning at the peer",
            Duration::from_millis(400),
            || {
                peer.messages()
                    .iter()
                    .any(|message| message.everything().contains(&name))
                    .then_some(())
            },
        ));
    }
    let before = peer.messages().len();
    assert_eq!(
        router
            .post(&body(&[alert(
                "thepool",
                "critical",
                "2026-12-01T02:00:00Z"
            )]))?
            .status,
        200
    );
    peer.wait_for_message("the critical alert", DEFAULT_TIMEOUT, |message| {
        message.content().contains("thepool")
    })
    .with_context(|| router.log())?;
    let place = peer
        .messages()
        .iter()
        .position(|message| message.content().contains("thepool"));
    assert!(place <= Some(before + 1), "{place:?} after {before}");
    assert_eq!(
        (peer.tally().throttled, peer.tally().refused),
        (0, 0),
        "no message was one too many"
    );
    until("every warning", Duration::from_secs(90), || {
        let said: String = peer.messages().iter().map(Message::everything).collect();
        (0..60)
            .all(|number| said.contains(&format!("service{number:02}")))
            .then_some(())
    })
    .with_context(|| router.log())
}
