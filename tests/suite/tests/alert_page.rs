//! The page of an alert with a real Alertmanager: from the message to a week's silence, and back.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::Alertmanager;
use gjallarhorn_rig::chat::{PERSON, Service};
use gjallarhorn_rig::http::{self, Reply};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::webhook::Alert;
use serde_json::{Value, json};

use crate::chats::Wired;

fn alert(pool: &str) -> Alert {
    let map = |pairs: &[(&str, &str)]| {
        pairs
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect()
    };
    Alert {
        labels: map(&[
            ("alertname", "ZfsPoolDegraded"),
            ("instance", "odin"),
            ("severity", "critical"),
            ("pool", pool),
        ]),
        annotations: map(&[
            ("summary", &format!("odin: pool {pool} DEGRADED")),
            ("runbook_url", "/runbooks/ZfsPoolDegraded"),
        ]),
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    }
}

/// Presses a button of a page, as it was when it was opened.
fn press(url: &str, page: &str, button: &str) -> Result<Reply> {
    ensure!(
        page.contains(&format!("name=\"do\" value=\"{button}\"")),
        "no button {button} in {page}"
    );
    let seen = page
        .split("name=\"seen\" value=\"")
        .nth(1)
        .and_then(|rest| rest.split('"').next())
        .context("no form")?;
    http::post(url, &[], format!("seen={seen}&do={button}").as_bytes())
}

/// The hours that each silence in force lasts.
fn hours(url: &str) -> Result<Vec<i64>> {
    let all: Vec<Value> = serde_json::from_slice(&http::get(url)?.body)?;
    let second = |silence: &Value, key: &str| {
        anyhow::Ok(
            silence[key]
                .as_str()
                .unwrap_or_default()
                .parse::<jiff::Timestamp>()?
                .as_second(),
        )
    };
    let hours = |silence: &Value| {
        Ok::<_, anyhow::Error>(
            (second(silence, "endsAt")? - second(silence, "startsAt")? + 1800) / 3600,
        )
    };
    all.iter()
        .filter(|silence| silence["status"]["state"] != "expired")
        .map(hours)
        .collect()
}

#[test]
#[ignore = "needs Alertmanager"]
fn a_person_silences_an_alert_for_a_week_and_undoes_it() -> Result<()> {
    let alertmanager =
        Alertmanager::configured("{route: {receiver: none}, receivers: [{name: none}]}")?;
    let api = |path: &str| format!("http://127.0.0.1:{}/api/v2/{path}", alertmanager.port);
    let further = format!(
        "external_url: http://router.lan\nlogin: true\nalertmanagers: ['http://127.0.0.1:{}']\n",
        alertmanager.port
    );
    let mut wired = Wired::start(Service::Telegram(PERSON), &further)?;
    let (tank, usb) = (alert("tank"), alert("usb"));
    http::post(
        &api("alerts"),
        &[],
        json!([{"labels": tank.labels}, {"labels": usb.labels}])
            .to_string()
            .as_bytes(),
    )?;
    until("both alerts", DEFAULT_TIMEOUT, || {
        Some(http::get(&api("alerts/groups")).ok()?.text())
            .filter(|text| text.contains("tank") && text.contains("usb"))
    })?;
    wired.send(std::slice::from_ref(&tank))?;
    let link = wired.chat.wait_for("the alert", |_| true)?.links[0]
        .1
        .replace("http://router.lan", &wired.router.url(""));
    let page = || Ok::<_, anyhow::Error>(http::get(&link)?.text());
    let hours = || hours(&api("silences"));

    // An alert that joins after the page was opened has not been seen.
    let opened = page()?;
    wired.send(&[tank.clone(), usb.clone()])?;
    ensure!(
        press(&link, &opened, "1w")?
            .text()
            .contains("have changed since")
            && hours()?.is_empty()
    );
    ensure!(press(&format!("{link}0"), &page()?, "1w")?.status == 403 && hours()?.is_empty());

    for (button, length) in [("1w", 168), ("4h", 4), ("1d", 24)] {
        ensure!(
            press(&link, &page()?, button)?.status == 303 && page()?.contains("Silenced until")
        );
        assert_eq!(hours()?, [length, length]);
    }
    ensure!(
        !http::get(&api("alerts/groups?silenced=false"))?
            .text()
            .contains("tank")
    );
    wired.chat.wait_for("the edit", |message| {
        message.text().contains("Silenced in Alertmanager until")
    })?;
    wired.router.kill()?;
    wired.router.start()?;
    ensure!(
        press(&link, &page()?, "unsilence")?.status == 303
            && hours()?.is_empty()
            && !page()?.contains("Silenced until")
    );
    ensure!(
        http::get(&api("alerts/groups?silenced=false"))?
            .text()
            .contains("tank")
    );

    // A silence of somebody else stays, and the page says so.
    ensure!(press(&link, &page()?, "1w")?.status == 303);
    let (now, matcher) = (
        jiff::Timestamp::from_second(gjallarhorn_rig::wait::unix_now().try_into()?)?,
        json!({"name": "instance", "value": "odin", "isRegex": false}),
    );
    let end = jiff::Timestamp::from_second(now.as_second() + 7200)?;
    let other = json!({"matchers": [matcher], "startsAt": now, "endsAt": end, "createdBy": "ada", "comment": "work"});
    ensure!(http::post(&api("silences"), &[], other.to_string().as_bytes())?.status == 200);
    ensure!(
        press(&link, &page()?, "unsilence")?.status == 303
            && page()?.contains("amtool silence expire")
            && !page()?.contains("Undo the silence")
    );
    assert_eq!(hours()?, [2]);

    // The disk is replaced on the second day. The rest of the week should not hide the next one.
    ensure!(press(&link, &page()?, "1w")?.status == 303);
    wired.send(&[tank, usb].map(|alert| alert.healed("2026-01-05T02:20:00Z")))?;
    wired
        .chat
        .wait_for("the end", |message| message.text().contains('✅'))?;
    until("the end in the ledger", DEFAULT_TIMEOUT, || {
        http::get(&wired.router.url("/v1/ledger"))
            .ok()?
            .text()
            .find("new message: it is over")
    })?;
    press(&link, &page()?, "unsilence")?;
    assert_eq!(hours()?, [2]);
    Ok(())
}

#[test]
#[ignore = "needs Alertmanager"]
fn a_silence_outlasts_the_pod_of_the_exporter() -> Result<()> {
    let alertmanager =
        Alertmanager::configured("{route: {receiver: none}, receivers: [{name: none}]}")?;
    let url = format!("http://127.0.0.1:{}", alertmanager.port);
    let post = |path: &str, body: Value| {
        http::post(
            &format!("{url}/api/v2/{path}"),
            &[],
            body.to_string().as_bytes(),
        )
    };
    let reported = |pool: &str, pod: &str, instance: &str| {
        let mut alert = alert(pool);
        let scraped = [
            ("job", "nas-exporter"),
            ("pod", pod),
            ("instance", instance),
        ];
        alert
            .labels
            .extend(scraped.map(|(name, value)| (name.to_owned(), value.to_owned())));
        alert
    };
    let old = reported("tank", "nas-6d9f7c5b8-x2x4k", "10.1.0.7:80");
    let new = ["tank", "usb"]
        .map(|pool| json!({"labels": reported(pool, "nas-7f8b6c4d9-q7wzn", "10.1.0.8:80").labels}));
    post("alerts", json!(new))?;
    let tank_is_sent = |is_sent: bool| {
        until("the state of the silence", DEFAULT_TIMEOUT, || {
            let sent = http::get(&format!("{url}/api/v2/alerts/groups?silenced=false"))
                .ok()?
                .text();
            (sent.contains("usb") && sent.contains("tank") == is_sent).then_some(())
        })
    };
    tank_is_sent(true)?;

    let further = format!("external_url: http://router.lan\nalertmanagers: ['{url}']\n");
    let wired = Wired::start(Service::Telegram(PERSON), &further)?;
    wired.send(&[old])?;
    let link = wired.chat.wait_for("the alert", |_| true)?.links[0]
        .1
        .replace("http://router.lan", &wired.router.url(""));
    for (button, is_sent) in [("1w", false), ("unsilence", true), ("4h", false)] {
        ensure!(press(&link, &http::get(&link)?.text(), button)?.status == 303);
        tank_is_sent(is_sent)?;
    }
    Ok(())
}
