//! Two real Alertmanagers that do not see each other deliver every notification twice, and one of
//! them late.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use serde_json::json;

/// What Prometheus sends: the alert fires until `ends_at`.
fn send(to: &Alertmanager, host: &str, ends_at: &str) -> Result<()> {
    let alert = json!([{
        "labels": { "alertname": "PoolDegraded", "instance": host, "severity": "critical" },
        "annotations": { "summary": format!("{host}: pool tank DEGRADED, can lose 0 more disks. Replace one now") },
        "startsAt": "2026-12-01T02:00:00Z", "endsAt": ends_at,
    }]);
    let url = format!("http://127.0.0.1:{}/api/v2/alerts", to.port);
    let reply = http::post(
        &url,
        &[("Content-Type", "application/json")],
        alert.to_string().as_bytes(),
    )?;
    ensure!(reply.status == 200, "{}: {}", reply.status, reply.text());
    Ok(())
}

const FIRES: &str = "2099-01-01T00:00:00Z";
const OVER: &str = "2026-12-01T03:00:00Z";

#[test]
#[ignore = "needs Alertmanager"]
fn each_alert_rings_once_though_a_copy_comes_after_its_end() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let mut router = Router::prepare(
        &Wiring {
            settle: "0s",
            ..Wiring::default()
        }
        .to_discord(&peer),
    )?;
    router.start()?;
    let (first, second) = (Alertmanager::start(&router)?, Alertmanager::start(&router)?);
    let wait = |what: &str, host: &str, mark: char| {
        let shows = |message: &Message| {
            message.content().starts_with(mark) && message.content().contains(host)
        };
        peer.wait_for_message(what, DEFAULT_TIMEOUT, shows)
            .with_context(|| router.log())
    };
    for alertmanager in [&first, &second] {
        send(alertmanager, "odin", FIRES)?;
    }
    wait("the alert of both", "odin", '🔴')?;

    send(&first, "thor", FIRES)?;
    let told = wait("the alert of the first", "thor", '🔴')?;
    send(&first, "thor", OVER)?;
    wait("its end", "thor", '⚪')?;
    // The router's own page is a target too, and edits its message a few seconds later.
    until("every target to know the end", DEFAULT_TIMEOUT, || {
        let page = router.page().ok()?;
        let depth = |target| page.value("gjallarhorn_router_queue_depth", &[target]);
        (depth("phone")? + depth("preview")? == 0.0).then_some(())
    })?;
    send(&second, "thor", FIRES)?;
    let edited = |mark: char| {
        until("the edit", DEFAULT_TIMEOUT, || {
            peer.messages()
                .into_iter()
                .find(|now| now.id == told.id && now.content().starts_with(mark))
        })
    };
    edited('🔴').with_context(|| format!("the late copy is shown\n{}", router.log()))?;
    send(&second, "thor", OVER)?;
    edited('⚪').with_context(|| router.log())?;
    let rang: Vec<Message> = peer.messages().into_iter().filter(Message::rang).collect();
    let lines: Vec<_> = rang.iter().map(Message::first_content).collect();
    assert_eq!(lines.len(), 2, "one for each host: {lines:#?}");
    Ok(())
}
