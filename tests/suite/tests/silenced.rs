//! Somebody silences an alert in Alertmanager, and not with the link in its message.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring, peer};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, never, unix_now, until};
use serde_json::json;

use crate::lost_end::{post, send};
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
        ("/", "A muted alert fires"),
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

/// Alertmanager believes that the router still has the alert, so it sends no webhook about its
/// return.
#[test]
#[ignore = "needs Alertmanager, and minutes"]
fn slowly_an_alert_that_ended_behind_a_silence_rings_at_its_return_and_ends_once() -> Result<()> {
    let (discord, port) = (Peer::start(Limits::documented())?, free_port()?);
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
    let time = |second: u64| anyhow::Ok(jiff::Timestamp::from_second(second.try_into()?)?);
    let tell = |name: &str, start: u64, end: u64, evidence: String| {
        let labels = json!({"alertname": name, "instance": "odin", "severity": "critical"});
        let annotations = json!({"summary": "odin: pool tank SUSPENDED", "evidence": evidence});
        post(
            &alertmanager,
            &json!([{"labels": labels, "annotations": annotations, "startsAt": time(start)?, "endsAt": time(end)?}]),
        )
    };
    let pool = |start: u64, end: u64| {
        tell(
            "PoolSuspended",
            start,
            end,
            format!("fault {0} {0} tank", unix_now()),
        )
    };
    let amtool = |words: &str| {
        let url = format!("--alertmanager.url=http://127.0.0.1:{port}");
        peer("amtool")
            .args(words.split(' '))
            .arg(url)
            .run(DEFAULT_TIMEOUT)
    };
    let shows = |marks: &str, timeout| {
        let shown = || {
            let messages = discord.messages().into_iter().filter(Message::rang);
            messages
                .filter_map(|one| one.content().chars().next())
                .collect::<String>()
        };
        until(marks, timeout, || (shown() == marks).then_some(()))
            .with_context(|| shown() + &router.log())
    };

    let first = unix_now();
    pool(first, first + 3600)?;
    shows("🔴", DEFAULT_TIMEOUT)?;
    let silence = amtool("silence add --comment=test alertname=PoolSuspended")?;
    shows("⏸", NEXT_COMPARISON)?;
    pool(first, unix_now())?;
    let now = unix_now() + 1;
    tell(
        "Watchdog",
        first,
        now + 3600,
        format!(
            "running {now} {} Watchdog\nhealthy {now} {now} tank",
            first - 3600
        ),
    )?;
    shows("✅", NEXT_COMPARISON * 2)?;
    amtool(&format!("silence expire {}", silence.trim()))?;

    let second = unix_now();
    pool(second, second + 3600)?;
    shows("✅🔴", NEXT_COMPARISON)?;
    pool(second, unix_now())?;
    shows("✅✅", NEXT_COMPARISON * 2)?;
    never("a late message", Duration::from_secs(30), || {
        discord
            .messages()
            .into_iter()
            .find(|one| one.content().contains("told late"))
    })
}
