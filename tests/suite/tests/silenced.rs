//! Somebody silences an alert in Alertmanager, and not with the link in its message.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring, peer};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};

use crate::lost_end::send;
use crate::reactions::status;

/// The router asks Alertmanager every minute.
const NEXT_COMPARISON: Duration = Duration::from_secs(120);

#[test]
#[ignore = "needs Alertmanager"]
fn a_message_says_until_when_its_alert_is_silenced() -> Result<()> {
    let discord = Peer::start(Limits::documented())?;
    let port = free_port()?;
    let further = format!("alertmanagers: ['http://127.0.0.1:{port}']\n");
    let mut router = Router::prepare(
        &Wiring {
            settle: "0s",
            further,
            ..Wiring::default()
        }
        .to_discord(&discord),
    )?;
    router.start()?;
    let alertmanager = Alertmanager::start_at(port, &router)?;
    send(&alertmanager, "PoolDegraded")?;
    let shows = |mark: &str| {
        let messages = discord.messages();
        messages.iter().any(|message| {
            message.content().starts_with(mark) && message.content().contains("PoolDegraded")
        })
    };
    until("the alert", DEFAULT_TIMEOUT, || shows("🔴").then_some(()))
        .with_context(|| router.log())?;

    let url = format!("--alertmanager.url=http://127.0.0.1:{port}");
    let silence = [
        "silence",
        "add",
        &url,
        "--duration=100s",
        "--comment=test",
        "alertname=PoolDegraded",
    ];
    peer("amtool").args(silence).run(DEFAULT_TIMEOUT)?;
    until("the mark of the silence", NEXT_COMPARISON, || {
        shows("⏸️").then_some(())
    })
    .with_context(|| router.log())?;
    let message = format!("{:?}", discord.messages());
    ensure!(
        message.contains("Silenced in Alertmanager until "),
        "{message}"
    );
    let wall = http::get(&router.url("/wall"))?.text();
    ensure!(wall.contains(", silenced until "), "{wall}");

    // It ends by itself, and the alert still fires.
    until("the end of the silence", NEXT_COMPARISON * 2, || {
        shows("🔴").then_some(())
    })
    .with_context(|| router.log())?;
    let explained = || {
        router
            .program("explain")?
            .arg("PoolDegraded")
            .run(DEFAULT_TIMEOUT)
    };
    until("the silence in the ledger", DEFAULT_TIMEOUT, || {
        explained()
            .is_ok_and(|text| text.contains("no longer silenced in Alertmanager"))
            .then_some(())
    })
    .with_context(|| explained().unwrap_or_default())?;
    ensure!(
        discord.messages().len() == 1,
        "a silence made a sound: {:#?}",
        discord.messages()
    );
    Ok(())
}

#[test]
#[ignore = "needs Alertmanager"]
fn a_silence_is_listed_before_its_alert_fires_and_the_alert_behind_it_is_wrong() -> Result<()> {
    let port = free_port()?;
    let further = format!("alertmanagers: ['http://127.0.0.1:{port}']\n");
    let mut router = Router::prepare(&Wiring {
        further,
        ..Wiring::default()
    })?;
    router.start()?;
    let alertmanager = Alertmanager::start_at(port, &router)?;
    let silence = format!(
        "silence add --alertmanager.url=http://127.0.0.1:{port} --author=gjallarhorn-router --comment=test \
         alertname=PoolSuspended instance=odin"
    );
    peer("amtool")
        .args(silence.split(' '))
        .run(DEFAULT_TIMEOUT)?;
    let says = |text: &str| {
        until(text, DEFAULT_TIMEOUT, || status(&router).ok()?.find(text))
            .with_context(|| status(&router).unwrap_or_default())
    };
    says("Muted\n  odin: PoolSuspended (does not fire, silenced until ")?;
    send(&alertmanager, "PoolSuspended")?;
    says("Muted\n  odin: PoolSuspended (silenced until ")?;
    let json = router
        .program("status")?
        .arg("--json")
        .run(DEFAULT_TIMEOUT)?;
    ensure!(json.contains("\"faulty\""), "{json}");
    for (path, title) in [
        ("/", "One thing is wrong"),
        ("/wall", "A muted alert fires"),
    ] {
        let page = http::get(&router.url(path))?.text();
        ensure!(
            page.contains(title) && page.contains("PoolSuspended (silenced until"),
            "{page}"
        );
    }
    Ok(())
}
