//! What a mail server refuses, and who hears of it.

use std::time::Duration;

use anyhow::Result;
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Fault as DiscordFault, Limits, Peer};
use gjallarhorn_rig::smtp::{Fault, Scripted};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::webhook::{Alert, body};

fn alert(pool: &str) -> Vec<u8> {
    body(&[degraded(pool)])
}

fn degraded(pool: &str) -> Alert {
    let map = |pairs: &[(&str, &str)]| {
        pairs
            .iter()
            .map(|(a, b)| ((*a).to_owned(), (*b).to_owned()))
            .collect()
    };
    Alert {
        labels: map(&[
            ("alertname", pool),
            ("instance", "odin"),
            ("severity", "critical"),
        ]),
        annotations: map(&[(
            "summary",
            &format!("odin: pool {pool} DEGRADED, can lose 0 more disks. Replace it"),
        )]),
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    }
}

/// A router whose first mail is answered with 550 to RCPT.
fn start_with_refused_recipient(peer: &Peer, mail: &Scripted) -> Result<Router> {
    let wiring = Wiring {
        settle: "0s",
        mail: Some((mail.port(), None)),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(peer))?;
    router.start()?;
    mail.fail_next(Fault::Recipient(550));
    assert_eq!(router.post(&alert("tank"))?.status, 200);
    Ok(router)
}

/// A 550 to RCPT concerns the recipient, not the message: the mail target is stopped and Discord is
/// told why. A reload tries again, and the alert that waited arrives.
#[test]
fn a_refused_recipient_is_reported_on_discord_and_tried_again_after_a_reload() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let mail = Scripted::start()?;
    let router = start_with_refused_recipient(&peer, &mail)?;
    let report = peer.wait_for_message("the report", DEFAULT_TIMEOUT, |message| {
        message.content().contains("inbox takes no messages")
    });
    let report = report.map_err(|error| error.context(router.log()))?;
    assert!(
        report.content().starts_with("🔴") && report.content().contains("550"),
        "{}",
        report.content()
    );
    assert_eq!(
        router
            .page()?
            .need("gjallarhorn_router_target_up", &["target=\"inbox\""])?,
        0.0
    );
    let delivers = router.page()?.need("gjallarhorn_router_delivery_up", &[])?;
    assert_eq!(delivers, 1.0, "Discord works");

    router.program("reload")?.run(DEFAULT_TIMEOUT)?;
    let waited = until("the mail", DEFAULT_TIMEOUT, || {
        mail.mailbox()
            .into_iter()
            .find(|mail| mail.raw.contains("tank"))
    });
    waited.map_err(|error| error.context(router.log()))?;
    peer.wait_for_message("the end of the report", DEFAULT_TIMEOUT, |message| {
        message.id == report.id && message.content().starts_with('✅')
    })?;
    assert_eq!(
        router
            .page()?
            .need("gjallarhorn_router_target_up", &["target=\"inbox\""])?,
        1.0
    );
    Ok(())
}

/// The target was stopped when the router ended. The address may have been corrected since, so a
/// start tries again.
#[test]
fn a_refused_recipient_is_tried_again_after_a_restart() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let mail = Scripted::start()?;
    let mut router = start_with_refused_recipient(&peer, &mail)?;
    peer.wait_for_message("the report", DEFAULT_TIMEOUT, |message| {
        message.content().contains("inbox takes no messages")
    })?;
    router.terminate(DEFAULT_TIMEOUT)?;
    peer.client_restarted();
    router.start()?;
    let waited = until("the mail", DEFAULT_TIMEOUT, || {
        mail.mailbox()
            .into_iter()
            .find(|mail| mail.raw.contains("tank"))
    });
    waited
        .map(drop)
        .map_err(|error| error.context(router.log()))
}

/// Discord cannot report that its webhook was deleted: the mail does, with the file that needs a
/// new URL.
#[test]
fn a_deleted_webhook_is_reported_by_mail_with_the_file_to_correct() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let mail = Scripted::start()?;
    let wiring = Wiring {
        settle: "0s",
        mail: Some((mail.port(), None)),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&peer))?;
    router.start()?;
    peer.delete_webhook();
    assert_eq!(router.post(&alert("tank"))?.status, 200);
    let report = until("the mail", DEFAULT_TIMEOUT, || {
        mail.mailbox()
            .into_iter()
            .find(|mail| mail.everything().contains("phone takes no messages"))
    });
    let text = report
        .map_err(|error| error.context(router.log()))?
        .everything();
    let file = router.config().with_file_name("webhook");
    let remedy = format!(
        "Discord no longer knows this webhook: create a new one and put its URL into {}",
        file.display()
    );
    assert!(text.contains(&remedy), "{text}");
    Ok(())
}

/// Minutes without Discord, as seconds.
#[test]
fn a_mail_is_sent_while_discord_is_down_and_nothing_rings_twice() -> Result<()> {
    const ROUTES: &str = "  late_after: 10s\nroutes:\n  targets: [phone]\n  fallback: {after: 10s, targets: [inbox]}\n";
    let (peer, mail) = (Peer::start(Limits::documented())?, Scripted::start()?);
    let wiring = Wiring {
        settle: "0s",
        mail: Some((mail.port(), None)),
        further: ROUTES.to_owned(),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&peer))?;
    router.start()?;
    peer.fail_all(Some(DiscordFault::ServerError(503)));
    assert_eq!(router.post(&alert("tank"))?.status, 200);
    let wait = |what, words: &str| {
        let found = until(what, DEFAULT_TIMEOUT, || {
            mail.mailbox()
                .into_iter()
                .find(|mail| mail.everything().contains(words))
        });
        found.map_err(|error| error.context(router.log()))
    };
    let text = wait("the mail", "pool tank DEGRADED")?.everything();
    assert!(
        text.contains(" late (phone: ") && text.contains("503"),
        "{text}"
    );

    peer.fail_all(None);
    let message = peer.wait_for_message("the alert", DEFAULT_TIMEOUT, |message| {
        message.content().contains("tank")
    })?;
    assert!(!message.rang(), "the mail has told it");
    assert_eq!(router.post(&alert("usb"))?.status, 200);
    peer.wait_for_message("the next alert", DEFAULT_TIMEOUT, |message| {
        message.rang() && message.content().contains("usb")
    })?;
    assert_eq!(
        router
            .post(&body(&[degraded("tank").healed("2026-01-05T02:20:00Z")]))?
            .status,
        200
    );
    wait("the end", "cleared after")?;
    assert_eq!(mail.mailbox().len(), 2, "the alert and its end");
    Ok(())
}

/// Without the test, the next attempt would be after 50 seconds.
#[test]
fn a_test_after_a_repair_releases_the_alert_that_waits() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let mail = Scripted::start()?;
    let router = start_with_refused_recipient(&peer, &mail)?;
    peer.wait_for_message("the report", DEFAULT_TIMEOUT, |message| {
        message.content().contains("inbox takes no messages")
    })?;

    let said = router.program("send-test")?.run(DEFAULT_TIMEOUT)?;
    assert!(said.contains("tries its waiting messages now"), "{said}");
    let has = |text| {
        let mails = mail.mailbox();
        mails.iter().any(|mail| mail.everything().contains(text))
    };
    until("the alert", Duration::from_secs(20), || {
        has("pool tank").then_some(())
    })
}

#[test]
fn groups_that_arrive_one_by_one_are_gathered_after_ten_mails() -> Result<()> {
    let mail = Scripted::start()?;
    let mut router = Router::prepare(&Wiring {
        settle: "0s",
        mail: Some((mail.port(), None)),
        ..Wiring::default()
    })?;
    router.start()?;
    let has = |pool: &str| {
        let mails = mail.mailbox();
        let text = format!("pool {pool} ");
        mails.iter().any(|mail| mail.everything().contains(&text))
    };

    for number in 1..=15 {
        let pool = format!("tank{number}");
        assert_eq!(router.post(&alert(&pool))?.status, 200);
        // Each has the time for a mail of its own, and the first ten must get one.
        let is_sent = || has(&pool).then_some(());
        if number <= 10 {
            until(&pool, DEFAULT_TIMEOUT, is_sent)?;
        } else {
            let _ = until(&pool, Duration::from_millis(500), is_sent);
        }
    }

    until("all alerts", Duration::from_secs(60), || {
        (11..=15).all(|n| has(&format!("tank{n}"))).then_some(())
    })?;
    assert_eq!(mail.mailbox().len(), 11);
    Ok(())
}

#[test]
fn a_test_mail_begins_now() -> Result<()> {
    let mail = Scripted::start()?;
    let router = Router::prepare(&Wiring {
        mail: Some((mail.port(), None)),
        ..Wiring::default()
    })?;
    router.program("send-test")?.run(DEFAULT_TIMEOUT)?;
    let text = mail.mailbox()[0].everything();
    assert!(
        text.contains("since: ") && !text.contains("1 Jan 00:00"),
        "{text}"
    );
    Ok(())
}

#[test]
fn a_storm_of_warnings_does_not_hold_the_first_critical_mail() -> Result<()> {
    let mail = Scripted::start()?;
    let mut router = Router::prepare(&Wiring {
        settle: "0s",
        mail: Some((mail.port(), None)),
        ..Wiring::default()
    })?;
    router.start()?;
    let post = |pool: &str, severity: &str| {
        let mut alert = degraded(pool);
        alert.labels.insert("severity".into(), severity.into());
        router.post(&body(&[alert]))
    };
    let wait_for = |count, timeout| {
        until("a mail", timeout, || {
            (mail.mailbox().len() == count).then_some(())
        })
    };

    for number in 1..=10 {
        post(&format!("tank{number}"), "warning")?;
        wait_for(number, DEFAULT_TIMEOUT)?;
    }
    post("vault", "critical")?;
    // A gathered mail would come after 20 seconds.
    wait_for(11, Duration::from_secs(15))
}
