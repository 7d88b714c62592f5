//! A person reacts in the fake Discord, and never opens a page of the router.

#![expect(clippy::disallowed_methods, reason = "the delays are measured")]
#![expect(clippy::print_stdout, reason = "the delays are printed")]

use std::net::TcpListener;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::smtp::Scripted;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, never, until};
use serde_json::{Value, json};

use crate::actions::{alert, links, webhook};

const MINUTE: Duration = Duration::from_secs(60);

fn router(phone: &Peer, further: &str) -> Result<Router> {
    let further = format!("reactions: true\nexternal_url: http://router.lan\n{further}\n");
    Router::prepare(
        &Wiring {
            settle: "0s",
            further,
            ..Wiring::default()
        }
        .to_discord(phone),
    )
}

/// Waits for a message that has this text now.
pub(crate) fn shown(phone: &Peer, text: &str) -> Result<Message> {
    let has_text = |message: &Message| {
        message
            .versions
            .last()
            .is_some_and(|last| last.body.to_string().contains(text))
    };
    let started = Instant::now();
    let message = phone.wait_for_message(text, MINUTE, has_text)?;
    println!("after {:.1?}: {text}", started.elapsed());
    Ok(message)
}

pub(crate) fn status(router: &Router) -> Result<String> {
    router.program("status")?.run(DEFAULT_TIMEOUT)
}

fn fire(port: u16, alert: &Value) -> Result<()> {
    let url = format!("http://127.0.0.1:{port}/api/v2/alerts");
    ensure!(http::post(&url, &[], json!([alert]).to_string().as_bytes())?.status == 200);
    Ok(())
}

/// The states of all silences of the Alertmanager at a URL, sorted.
fn silences(url: &str) -> Result<Vec<String>> {
    let all: Vec<Value> =
        serde_json::from_slice(&http::get(&format!("{url}/api/v2/silences"))?.body)?;
    let mut states: Vec<_> = all
        .iter()
        .filter_map(|one| one["status"]["state"].as_str())
        .map(str::to_owned)
        .collect();
    states.sort();
    Ok(states)
}

#[test]
fn a_reaction_and_its_removal_are_found_after_a_kill() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let mut router = router(&phone, "")?;
    router.start()?;
    router.post(webhook().to_string().as_bytes())?;
    let id = shown(&phone, "React with 👀")?.id;
    let was_read = || {
        phone
            .requests()
            .iter()
            .any(|request| request.method == "GET")
            .then_some(())
    };
    until("a read", DEFAULT_TIMEOUT, was_read)?;
    for (emojis, text) in [
        (&["👍", "👀"][..], "somebody is on it"),
        (&["👍"], "nobody is on it any more"),
    ] {
        router.kill()?;
        phone.set_reactions(&id, emojis);
        router.start()?;
        assert_eq!(shown(&phone, text).with_context(|| router.log())?.id, id);
    }
    assert!(!router.log().contains(&phone.token()));
    Ok(())
}

#[test]
fn send_test_says_that_it_has_seen_a_reaction() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let router = router(&phone, "")?;
    let mut test = router.program("send-test")?.start()?;
    phone.set_reactions(&shown(&phone, "React to this message")?.id, &["🔕"]);
    test.ended(2 * MINUTE)?;
    assert!(
        test.log()
            .contains("phone: your 🔕 was seen, reactions work"),
        "{}",
        test.log()
    );
    Ok(())
}

#[test]
#[ignore = "needs Alertmanager, and minutes"]
fn slowly_a_mute_is_taken_back_and_a_critical_alert_that_joins_rings() -> Result<()> {
    let (phone, port) = (Peer::start(Limits::documented())?, free_port()?);
    let url = format!("http://127.0.0.1:{port}");
    let mut router = router(&phone, &format!("alertmanagers: ['{url}']"))?;
    router.start()?;
    let _alertmanager = Alertmanager::start_at(port, &router)?;
    fire(port, &alert("tank"))?;
    let main = shown(&phone, "pool tank")?;
    phone.set_reactions(&main.id, &["🔕"]);
    shown(&phone, "Muted with 🔕")?;

    fire(port, &alert("usb"))?;
    let joined = shown(&phone, "-# React with")?;
    assert!(joined.rang() && joined.content().contains("pool usb"));
    phone.set_reactions(&joined.id, &["🔕"]);
    assert_eq!(shown(&phone, "-# 🔕 muted until")?.id, joined.id);
    assert!(status(&router)?.contains("Muted\n  odin: "));

    phone.set_reactions(&joined.id, &[]);
    shown(&phone, "-# 🔕 was taken back")?;
    assert!(status(&router)?.contains("🔕 on some of its alerts"));
    phone.delete_message(&main.id);
    until("the end of the other mute", MINUTE, || {
        (!status(&router).ok()?.contains("Muted")).then_some(())
    })?;
    assert_eq!(silences(&url)?, [""; 0]);
    assert_eq!((phone.tally().throttled, phone.tally().refused), (0, 0));
    Ok(())
}

/// The router takes a step of its clock for a correction, so the hours pass while it is down.
#[test]
#[ignore = "needs Alertmanager and libfaketime, and minutes"]
fn slowly_four_days_under_a_mute_ring_once_over_restarts() -> Result<()> {
    let (phone, port) = (Peer::start(Limits::documented())?, free_port()?);
    let wiring = Wiring {
        settle: "0s",
        clock: Some("+0"),
        further: format!("reactions: true\nalertmanagers: ['http://127.0.0.1:{port}']\n"),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&phone))?;
    let pools = [
        ("tank", "critical"),
        ("usb", "warning"),
        ("twin", "critical"),
    ];
    let rings = |pool: &str| {
        let messages = phone.messages().into_iter();
        messages
            .filter(|one| one.rang() && one.first_content().contains(pool))
            .count()
    };
    for round in 0..=24 {
        router.set_clock(&format!("+{}m", round * 241))?;
        router.start()?;
        let _alertmanager = Alertmanager::start_at(port, &router)?;
        for (pool, severity) in pools {
            let mut alert = alert(pool);
            alert["labels"]["instance"] = pool.into();
            alert["labels"]["severity"] = severity.into();
            alert["endsAt"] = "2099-01-01T00:00:00Z".into();
            fire(port, &alert)?;
        }
        until("the ring of the twin", MINUTE, || {
            (rings("twin") > round).then_some(())
        })
        .with_context(|| router.log())?;
        for pool in ["tank", "usb"] {
            let id = shown(&phone, &format!("pool {pool}"))?.id;
            phone.set_reactions(&id, &["🔕"]);
        }
        until("both mutes", MINUTE, || {
            (status(&router).ok()?.matches("(🔕 until").count() == 2).then_some(())
        })?;
        never("a second ring", Duration::from_secs(3), || {
            (rings("tank") + rings("usb") > 2).then_some(())
        })?;
        router.kill()?;
    }
    assert_eq!(pools.map(|(pool, _)| rings(pool)), [1, 1, 25]);
    Ok(())
}

#[test]
fn a_deleted_webhook_is_told_by_mail_and_is_not_used_again() -> Result<()> {
    let (phone, mail) = (Peer::start(Limits::documented())?, Scripted::start()?);
    let wiring = Wiring {
        settle: "0s",
        mail: Some((mail.port(), None)),
        further: "reactions: true\n".to_owned(),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&phone))?;
    router.start()?;
    router.post(webhook().to_string().as_bytes())?;
    shown(&phone, "pool tank")?;
    phone.delete_webhook();
    until("the mail about the webhook", MINUTE, || {
        mail.mailbox()
            .into_iter()
            .find(|mail| mail.everything().contains("no longer knows this webhook"))
    })
    .with_context(|| router.log())?;
    assert!(status(&router)?.contains("no longer knows this webhook"));
    let requests = phone.requests().len();
    never("a further request", Duration::from_secs(10), || {
        (phone.requests().len() > requests).then_some(())
    })
}

#[test]
#[ignore = "needs Alertmanager"]
fn a_silence_does_not_wait_for_the_machine_that_hangs() -> Result<()> {
    let (phone, port, hanging) = (
        Peer::start(Limits::documented())?,
        free_port()?,
        TcpListener::bind("127.0.0.1:0")?,
    );
    let (url, other) = (
        format!("http://127.0.0.1:{port}"),
        format!("http://{}", hanging.local_addr()?),
    );
    let partner = format!(
        "partner: {{url: 'http://127.0.0.1:{}', role: primary}}",
        free_port()?
    );
    let mut router = router(
        &phone,
        &format!("alertmanagers: ['{other}', '{url}']\n{partner}"),
    )?;
    router.start()?;
    let _alertmanager = Alertmanager::start_at(port, &router)?;
    fire(port, &alert("tank"))?;
    let link = links(&shown(&phone, "pool tank")?)
        .into_iter()
        .find(|url| url.contains("/act/silence/"));
    let started = Instant::now();
    let page = http::post(
        &link
            .context("no link")?
            .replace("http://router.lan", &router.url("")),
        &[],
        b"",
    )?
    .text();
    println!("silenced in {:.1?}", started.elapsed());
    assert!(page.contains("Silenced for 4 hours"), "{page}");
    assert_eq!(silences(&url)?, ["active"]);
    Ok(())
}
