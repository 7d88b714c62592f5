//! What Alertmanager never reports: an end during its restart, and another text of an alert.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};
use serde_json::{Value, json};

/// What Prometheus sends.
pub(crate) fn send(to: &Alertmanager, name: &str) -> Result<()> {
    let alert = json!([{
        "labels": { "alertname": name, "instance": "odin", "severity": "critical" },
        "annotations": { "summary": format!("odin: {name}, can lose 0 more disks. Replace one now") },
        "startsAt": "2026-01-05T02:10:00Z",
        "endsAt": "2099-01-01T00:00:00Z",
    }]);
    post(to, &alert)
}

pub(crate) fn post(to: &Alertmanager, alert: &Value) -> Result<()> {
    let url = format!("http://127.0.0.1:{}/api/v2/alerts", to.port);
    let reply = http::post(
        &url,
        &[("Content-Type", "application/json")],
        alert.to_string().as_bytes(),
    )?;
    ensure!(reply.status == 200, "{}: {}", reply.status, reply.text());
    Ok(())
}

#[test]
#[ignore = "needs Alertmanager"]
fn an_alert_that_ended_during_a_restart_of_alertmanager_is_closed() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    // After its restart Alertmanager has forgotten everything. It has another port here, so that
    // both can be seen.
    let restarted =
        Alertmanager::configured("{route: {receiver: none}, receivers: [{name: none}]}")?;
    let further = format!("alertmanagers: ['http://127.0.0.1:{}']\n", restarted.port);
    let mut router = Router::prepare(
        &Wiring {
            settle: "0s",
            further,
            ..Wiring::default()
        }
        .to_discord(&peer),
    )?;
    router.start()?;
    let before = Alertmanager::start(&router)?;
    for name in ["PoolDegraded", "PoolFull"] {
        send(&before, name)?;
        let shows = |message: &Message| message.content().contains(name);
        peer.wait_for_message(name, DEFAULT_TIMEOUT, shows)
            .with_context(|| router.log())?;
    }
    drop(before);
    // Prometheus still sends what fires.
    send(&restarted, "PoolFull")?;
    send(&restarted, "Watchdog")?;

    let is_over = |name: &str| {
        peer.messages()
            .into_iter()
            .any(|message| message.content().starts_with('⚪') && message.content().contains(name))
    };
    until("the end of PoolDegraded", Duration::from_secs(240), || {
        is_over("PoolDegraded").then_some(())
    })
    .with_context(|| router.log())?;
    ensure!(
        !is_over("PoolFull"),
        "an alert that still fires was closed:\n{}",
        router.log()
    );
    Ok(())
}

#[test]
#[ignore = "needs Alertmanager"]
fn a_disk_that_is_named_only_after_the_first_message_comes_with_an_edit() -> Result<()> {
    let (peer, port) = (Peer::start(Limits::documented())?, free_port()?);
    let further = format!("alertmanagers: ['http://127.0.0.1:{port}']\n");
    let mut router = Router::prepare(
        &Wiring {
            settle: "0s",
            further,
            ..Wiring::default()
        }
        .to_discord(&peer),
    )?;
    router.start()?;
    let alertmanager = Alertmanager::start_at(port, &router)?;
    for summary in [
        "odin: pool tank DEGRADED. See zpool status tank",
        "odin: pool tank lost a disk (bay 3). Replace it",
    ] {
        let evidence = format!(
            "fault {0} {0} ZfsPoolDegraded/warning/tank\ninterval 30",
            unix_now()
        );
        let alert = json!([{
            "labels": { "alertname": "ZfsPoolDegraded", "instance": "odin", "severity": "warning" },
            "annotations": { "summary": summary, "evidence": evidence },
            "startsAt": "2026-01-05T02:10:00Z",
            "endsAt": "2099-01-01T00:00:00Z",
        }]);
        post(&alertmanager, &alert)?;
        peer.wait_for_message(summary, Duration::from_secs(150), |message| {
            message.content().ends_with(summary)
        })
        .with_context(|| router.log())?;
    }
    assert_eq!(peer.messages().len(), 1);
    Ok(())
}
