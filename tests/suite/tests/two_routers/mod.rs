//! Two real routers and a fake Discord. The test posts each webhook to both, as Alertmanager does.

mod faults;
mod story;

use std::io::Write as _;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::webhook::{Alert, body};

const DOWN: &str = "pi-1: alert router does not answer";

fn alert(host: &str) -> Alert {
    let map = |pairs: &[(&str, &str)]| {
        pairs
            .iter()
            .map(|(a, b)| ((*a).to_owned(), (*b).to_owned()))
            .collect()
    };
    Alert {
        labels: map(&[
            ("alertname", "Broken"),
            ("instance", host),
            ("severity", "critical"),
        ]),
        annotations: map(&[(
            "summary",
            &format!("{host}: pool tank is broken. Repair it"),
        )]),
        starts_at: "2026-12-01T02:00:00Z".to_owned(),
        ends_at: None,
    }
}

fn prepare(webhook: String) -> Result<Router> {
    Router::prepare(&Wiring {
        settle: "0s",
        webhook: Some(webhook),
        ..Wiring::default()
    })
}

fn name_partner(router: &Router, role: &str, partner: &Router, name: &str) -> Result<()> {
    let mut file = std::fs::OpenOptions::new()
        .append(true)
        .open(router.config())?;
    Ok(writeln!(
        file,
        "partner: {{url: '{}', role: {role}, name: {name}, down_after: 5s}}",
        partner.url("")
    )?)
}

fn wait_until_seen(router: &Router) -> Result<()> {
    let is_up = || {
        (router
            .page()
            .ok()?
            .value("gjallarhorn_router_partner_up", &[])
            == Some(1.0))
        .then_some(())
    };
    until("the partner", DEFAULT_TIMEOUT, is_up).with_context(|| router.log())
}

fn wait_until_idle(router: &Router) -> Result<()> {
    let is_idle = || {
        (router
            .page()
            .ok()?
            .value("gjallarhorn_router_queue_depth", &["phone"])
            == Some(0.0))
        .then_some(())
    };
    until("nothing to wait", DEFAULT_TIMEOUT, is_idle).with_context(|| router.log())
}

/// The primary and the standby, which see each other.
fn pair(webhooks: [String; 2]) -> Result<[Router; 2]> {
    let [first, second] = webhooks;
    let mut routers = [prepare(first)?, prepare(second)?];
    name_partner(&routers[0], "primary", &routers[1], "pi-2")?;
    name_partner(&routers[1], "standby", &routers[0], "pi-1")?;
    routers.iter_mut().try_for_each(Router::start)?;
    routers.iter().try_for_each(wait_until_seen)?;
    Ok(routers)
}

fn post(routers: &[&Router], alert: &Alert) -> Result<()> {
    for router in routers {
        ensure!(
            router.post(&body(std::slice::from_ref(alert)))?.status == 200,
            "{}",
            router.log()
        );
    }
    Ok(())
}

fn wait(phone: &Peer, router: &Router, mark: char, part: &str) -> Result<Message> {
    let shows =
        |message: &Message| message.content().starts_with(mark) && message.content().contains(part);
    phone
        .wait_for_message(part, DEFAULT_TIMEOUT, shows)
        .with_context(|| router.log())
}

fn rings(phone: &Peer) -> Vec<String> {
    let rang = phone.messages().into_iter().filter(Message::rang);
    rang.map(|message| {
        message
            .first_content()
            .chars()
            .skip(2)
            .take_while(|letter| *letter != ':')
            .collect()
    })
    .collect()
}

fn check(router: &Router) -> Result<String> {
    let mut check = router.program("check")?.start()?;
    check.ended(Duration::from_secs(120))?;
    Ok(check.log())
}

#[test]
fn an_episode_and_a_maintenance_outlast_the_primary() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let [mut primary, standby] = pair([phone.url(), phone.url()])?;
    let bearer = format!("Bearer {}", primary.token());
    http::post(
        &primary.url("/v1/maintenance?host=loki&time=1h"),
        &[("Authorization", &bearer)],
        b"",
    )?;
    post(&[&primary, &standby], &alert("odin"))?;
    let told = wait(&phone, &primary, '🔴', "odin")?;
    wait_until_idle(&standby)?;
    assert!(!told.everything().contains("possibly repeated"));
    let said = check(&standby)?;
    assert!(
        said.contains("partner: pi-1 is seen; this router is the standby"),
        "{said}"
    );

    primary.kill()?;
    wait(&phone, &standby, '🔴', DOWN)?;
    assert!(check(&standby)?.contains("partner: failed: pi-1 is not seen"));
    let over = alert("odin").over("2026-12-01T03:00:00Z");
    [alert("loki"), alert("thor"), over.clone()]
        .iter()
        .try_for_each(|alert| post(&[&standby], alert))?;
    wait(&phone, &standby, '🔴', "thor")?;
    assert_eq!(
        wait(&phone, &standby, '⚪', "odin")?.id,
        told.id,
        "the primary's message is edited"
    );
    wait_until_idle(&standby)?;

    // Alertmanager repeats what the primary has missed.
    primary.start()?;
    [alert("loki"), alert("thor"), over]
        .iter()
        .try_for_each(|alert| post(&[&primary], alert))?;
    wait(&phone, &standby, '✅', "pi-1: alert router answers again")?;
    wait_until_idle(&primary)?;
    assert_eq!(rings(&phone), ["odin", "pi-1", "thor"]);
    let lines: Vec<String> = phone
        .messages()
        .iter()
        .map(|message| message.first_content().to_owned())
        .collect();
    assert_eq!(
        lines
            .iter()
            .filter(|line| line.starts_with('⚪') && line.contains("odin"))
            .count(),
        1,
        "{lines:#?}"
    );
    Ok(())
}

#[test]
fn an_alert_that_the_primary_has_only_acknowledged_follows_the_report_of_its_death() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let nowhere = phone.url().replace(
        &phone.address().to_string(),
        &format!("127.0.0.1:{}", free_port()?),
    );
    let [mut primary, standby] = pair([nowhere, phone.url()])?;
    post(&[&primary, &standby], &alert("odin"))?;
    primary.kill()?;
    assert!(
        wait(&phone, &standby, '🔴', "odin")?
            .everything()
            .contains("possibly repeated")
    );
    assert_eq!(rings(&phone), ["pi-1", "odin"]);
    Ok(())
}

#[test]
fn a_message_that_the_pair_holds_back_is_not_late() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let routers = pair([phone.url(), phone.url()])?;
    let standby = &routers[1];
    // The standby leaves it to the primary at first.
    post(&[standby], &alert("pi-1"))?;
    let waits = || {
        let page = standby.page().ok();
        page.filter(|page| page.value("gjallarhorn_router_queue_depth", &["phone"]) == Some(1.0))
    };
    let page = until("the alert to wait", DEFAULT_TIMEOUT, waits).with_context(|| standby.log())?;
    let late = page.need("gjallarhorn_router_oldest_undelivered_seconds", &["phone"])?;
    assert_eq!(late, 0.0);
    Ok(())
}

#[test]
fn a_witness_reports_the_death_of_a_router_that_knows_nothing_of_it() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let (mut first, mut witness) = (prepare(phone.url())?, prepare(phone.url())?);
    name_partner(&witness, "witness", &first, "pi-1")?;
    first.start()?;
    witness.start()?;
    wait_until_seen(&witness)?;
    first.kill()?;
    wait(
        &phone,
        &witness,
        '🔴',
        &format!("{DOWN}, no alert can reach you"),
    )?;
    wait_until_idle(&witness)?;
    witness.terminate(DEFAULT_TIMEOUT)?;
    witness.start()?;
    first.start()?;
    wait(&phone, &witness, '✅', "pi-1: alert router answers again")?;
    assert_eq!(rings(&phone), ["pi-1"]);
    Ok(())
}

#[test]
fn two_of_the_same_role_are_named_and_a_stranger_learns_nothing() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let mut routers = [prepare(phone.url())?, prepare(phone.url())?];
    name_partner(&routers[0], "standby", &routers[1], "pi-2")?;
    name_partner(&routers[1], "standby", &routers[0], "pi-1")?;
    routers.iter_mut().try_for_each(Router::start)?;
    let said = check(&routers[0])?;
    assert!(
        said.contains("pi-2 is not seen: its `partner.role` is standby, and must be primary"),
        "{said}"
    );
    assert_eq!(http::get(&routers[0].url("/v1/partner"))?.status, 401);
    Ok(())
}
