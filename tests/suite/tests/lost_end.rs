//! An alert ends while Alertmanager is being restarted, so its end is never reported.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use serde_json::json;

/// What Prometheus sends.
pub(crate) fn send(to: &Alertmanager, name: &str) -> Result<()> {
    let alert = json!([{
        "labels": { "alertname": name, "instance": "odin", "severity": "critical" },
        "annotations": { "summary": format!("odin: {name}, can lose 0 more disks. Replace one now") },
        "startsAt": "2026-01-05T02:10:00Z",
        "endsAt": "2099-01-01T00:00:00Z",
    }]);
    let url = format!("http://127.0.0.1:{}/api/v2/alerts", to.port);
    let reply = http::post(&url, &[("Content-Type", "application/json")], alert.to_string().as_bytes())?;
    ensure!(reply.status == 200, "{}: {}", reply.status, reply.text());
    Ok(())
}

#[test]
#[ignore = "needs Alertmanager"]
fn an_alert_that_ended_during_a_restart_of_alertmanager_is_closed() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    // After its restart Alertmanager has forgotten everything. It has another port here, so that both can be seen.
    let restarted = Alertmanager::configured("{route: {receiver: none}, receivers: [{name: none}]}")?;
    let further = format!("alertmanagers: ['http://127.0.0.1:{}']\n", restarted.port);
    let mut router = Router::prepare(&Wiring { settle: "0s", further, ..Wiring::default() }.to_discord(&peer))?;
    router.start()?;
    let before = Alertmanager::start(&router)?;
    for name in ["PoolDegraded", "PoolFull"] {
        send(&before, name)?;
        let shows = |message: &Message| message.content().contains(name);
        peer.wait_for_message(name, DEFAULT_TIMEOUT, shows).with_context(|| router.log())?;
    }
    drop(before);
    // Prometheus still sends what fires.
    send(&restarted, "PoolFull")?;
    send(&restarted, "Watchdog")?;

    let is_over = |name: &str| {
        peer.messages()
            .into_iter()
            .any(|message| message.content().starts_with('✅') && message.content().contains(name))
    };
    until("the end of PoolDegraded", Duration::from_secs(240), || is_over("PoolDegraded").then_some(()))
        .with_context(|| router.log())?;
    ensure!(!is_over("PoolFull"), "an alert that still fires was closed:\n{}", router.log());
    Ok(())
}
