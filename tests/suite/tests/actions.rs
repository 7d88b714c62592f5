//! What a person does with the links of a message, with a real Alertmanager, and with the button
//! for maintenance.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{self, Alertmanager, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http::{self, Reply};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use serde_json::{Value, json};

#[test]
#[ignore = "needs Alertmanager"]
#[expect(
    clippy::too_many_lines,
    reason = "one test, from its first step to its last"
)]
fn a_person_acts_on_an_alert_with_the_links_of_its_message() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let alertmanager =
        Alertmanager::configured("{route: {receiver: none}, receivers: [{name: none}]}")?;
    let api = |path: &str| format!("http://127.0.0.1:{}/api/v2/{path}", alertmanager.port);
    let further = format!(
        "external_url: http://router.lan\nalertmanagers: ['http://127.0.0.1:{}']\n",
        alertmanager.port
    );
    let mut router = Router::prepare(
        &Wiring {
            settle: "0s",
            further,
            ..Wiring::default()
        }
        .to_discord(&peer),
    )?;
    router.start()?;
    ensure!(router.post(webhook().to_string().as_bytes())?.status == 200);
    let message = peer.wait_for_message("the alert", DEFAULT_TIMEOUT, |message| {
        message.content().contains("odin")
    })?;
    let links = links(&message);
    let [acknowledge, silence] = ["/act/ack/", "/act/silence/"].map(|part| {
        links
            .iter()
            .find(|url| url.contains(part))
            .map(|url| url.replace("http://router.lan", &router.url("")))
    });
    let (acknowledge, silence) = (
        acknowledge.context("no link to acknowledge")?,
        silence.context("no link to silence")?,
    );
    let press = |url: &str| -> Result<Reply> { http::post(url, &[], b"") };
    let silences = || -> Result<Vec<Value>> {
        Ok(serde_json::from_slice(&http::get(&api("silences"))?.body)?)
    };

    // Discord requests links for a preview.
    for url in [&acknowledge, &silence] {
        let page = http::get(url)?;
        ensure!(
            page.status == 200 && page.text().contains("pool tank DEGRADED"),
            "{}",
            page.text()
        );
    }
    ensure!(
        silences()?.is_empty()
            && peer
                .messages()
                .iter()
                .all(|message| !text(message).contains("somebody is on it"))
    );

    // Each link is valid for its own action only.
    let forged = [
        acknowledge.replace("/act/ack/", "/act/silence/"),
        format!("{silence}0"),
        router.url("/act/ack/1/1/1/00"),
    ];
    for url in forged {
        ensure!(
            http::get(&url)?.status == 403 && press(&url)?.status == 403,
            "{url}"
        );
    }

    ensure!(press(&acknowledge)?.text().contains("Noted"));
    ensure!(press(&acknowledge)?.text().contains("already"));
    until("the edited message", DEFAULT_TIMEOUT, || {
        peer.messages()
            .iter()
            .any(|message| text(message).contains("somebody is on it"))
            .then_some(())
    })?;

    // So far the alerts could have come from Grafana.
    ensure!(press(&silence)?.text().contains("does not have this alert") && silences()?.is_empty());
    let fire = |alerts: Value| {
        http::post(
            &api("alerts"),
            &[("Content-Type", "application/json")],
            alerts.to_string().as_bytes(),
        )
    };
    let active = || Some(http::get(&api("alerts/groups?silenced=false")).ok()?.text());
    fire(json!([alert("tank"), alert("usb")]))?;
    until("both alerts", DEFAULT_TIMEOUT, || {
        active().filter(|text| text.contains("tank") && text.contains("usb"))
    })?;
    let both = json!({"version": "4", "groupKey": "odin", "receiver": "router", "alerts": [alert("tank"), alert("usb")]});
    ensure!(router.post(both.to_string().as_bytes())?.status == 200);
    let done = press(&silence)?.text();
    ensure!(done.contains("Silenced for 4 hours"));

    // Its Details is that of the message, so the silence can be undone without a login.
    let details = links.iter().find(|url| url.contains("/act/open/"));
    let details = details
        .context("no Details")?
        .replace("http://router.lan", "");
    ensure!(done.contains(&format!("href=\"{details}\"")), "{done}");
    ensure!(
        http::get(&router.url(&details))?
            .text()
            .contains("Undo the silence")
    );
    ensure!(press(&silence)?.text().contains("already"));
    let made = silences()?;
    ensure!(made.len() == 2, "{made:#?}");
    fire(json!([alert("photos")]))?;
    let text = until("the alert that nobody silenced", DEFAULT_TIMEOUT, || {
        active().filter(|text| text.contains("photos"))
    })?;
    ensure!(!text.contains("tank") && !text.contains("usb"), "{text}");
    ensure!(made[0]["status"]["state"] == "active", "{made:#?}");
    let url = format!("--alertmanager.url=http://127.0.0.1:{}", alertmanager.port);
    let queried = chain::peer("amtool")
        .args(["silence", "query", &url])
        .run(DEFAULT_TIMEOUT)?;
    ensure!(
        queried.contains("pool=\"tank\"") && queried.contains("gjallarhorn-router"),
        "{queried}"
    );
    Ok(())
}

#[test]
fn a_person_holds_the_messages_about_a_host_with_a_button() -> Result<()> {
    let discord = Peer::start(Limits::documented())?;
    let mut router = Router::prepare(
        &Wiring {
            settle: "0s",
            further: "login: false\n".to_owned(),
            ..Wiring::default()
        }
        .to_discord(&discord),
    )?;
    router.start()?;
    let link = |label: &str| -> Result<String> {
        let page = http::get(&router.url("/maintenance?host=odin"))?.text();
        let before = page
            .split(&format!("\">{label}</a>"))
            .next()
            .filter(|before| before.len() < page.len());
        let path = before
            .and_then(|before| before.rsplit("href=\"").next())
            .with_context(|| page.clone())?;
        Ok(router.url(path))
    };
    let half_an_hour = link("30 min")?;
    let is_held = || {
        Ok::<bool, anyhow::Error>(
            http::get(&router.url("/"))?
                .text()
                .contains("No messages about odin"),
        )
    };

    let page = http::get(&half_an_hour)?;
    ensure!(
        page.status == 200 && page.text().contains("No messages about odin for 30 min?"),
        "{}",
        page.text()
    );
    let form = page
        .text()
        .split("name=\"form\" value=\"")
        .nth(1)
        .and_then(|rest| rest.split('"').next())
        .map(str::to_owned);
    let form = format!("form={}", form.context("no form")?);
    for (header, body) in [
        (("Accept", "*/*"), ""),
        (("Accept", "*/*"), "form=1.00"),
        (("Sec-Fetch-Site", "cross-site"), &form),
    ] {
        ensure!(
            http::post(&half_an_hour, &[header], body.as_bytes())?.status == 403,
            "{header:?} {body}"
        );
    }
    ensure!(!is_held()?, "nothing was pressed");

    ensure!(http::post(&half_an_hour, &[], form.as_bytes())?.status == 303 && is_held()?);
    ensure!(
        http::get(&router.url("/wall"))?
            .text()
            .contains("No messages about odin until ")
    );
    ensure!(router.post(webhook().to_string().as_bytes())?.status == 200);
    ensure!(
        http::get(&router.url("/wall"))?
            .text()
            .contains(", maintenance until ")
    );
    let is_alert = |message: &Message| message.content().contains("DEGRADED");
    discord.wait_for_message("the notice", DEFAULT_TIMEOUT, |message| {
        message.content().contains("maintenance")
    })?;
    ensure!(
        !discord.messages().iter().any(is_alert),
        "{:#?}",
        discord.messages()
    );
    ensure!(http::post(&link("End now")?, &[], form.as_bytes())?.status == 303 && !is_held()?);
    discord.wait_for_message("the alert", DEFAULT_TIMEOUT, is_alert)?;
    Ok(())
}

/// A critical alert about the host odin.
pub(crate) fn alert(pool: &str) -> Value {
    json!({
        "status": "firing", "startsAt": "2026-12-01T02:00:00Z",
        "labels": {"alertname": "PoolDegraded", "instance": "odin", "severity": "critical", "pool": pool},
        "annotations": {"summary": format!("odin: pool {pool} DEGRADED, can lose 0 more disks. Replace one now")},
    })
}

pub(crate) fn webhook() -> Value {
    json!({"version": "4", "groupKey": "odin", "status": "firing", "receiver": "router", "alerts": [alert("tank")]})
}

/// Everything that the message has now.
fn text(message: &Message) -> String {
    format!("{message:?}")
}

/// The URLs of all buttons.
pub(crate) fn links(message: &Message) -> Vec<String> {
    let text = text(message);
    let urls = text
        .split("http://router.lan")
        .skip(1)
        .filter_map(|rest| rest.split(['"', '\\', ')', ' ']).next());
    urls.map(|path| format!("http://router.lan{path}"))
        .collect()
}

#[test]
fn a_person_closes_an_unknown_alert_with_the_link_of_its_message() -> Result<()> {
    let discord = Peer::start(Limits::documented())?;
    let further = "external_url: http://router.lan\nlogin: true\n".to_owned();
    let mut router = Router::prepare(
        &Wiring {
            settle: "0s",
            further,
            ..Wiring::default()
        }
        .to_discord(&discord),
    )?;
    router.start()?;
    let send = |evidence: &str| {
        let mut webhook = webhook();
        webhook["alerts"][0]["annotations"]["evidence"] =
            format!("{evidence} PoolDegraded/critical/odin/tank").into();
        router.post(webhook.to_string().as_bytes())
    };
    let close = |message: &Message| {
        links(message)
            .into_iter()
            .find(|url| url.contains("/act/close/"))
    };
    send("fault 1796090400 1796090400")?;
    let firing = discord.wait_for_message("the alert", DEFAULT_TIMEOUT, |message| {
        message.content().contains("odin")
    })?;
    ensure!(close(&firing).is_none());
    send("no_data 1796091000 1796090400")?;
    let link = until("the link", DEFAULT_TIMEOUT, || {
        discord.messages().iter().find_map(close)
    })?;
    let link = link.replace("http://router.lan", &router.url(""));

    send("fault 1796091100 1796091100")?;
    ensure!(
        http::post(&link, &[], b"")?.status == 409,
        "a fault that is seen was closed"
    );
    send("no_data 1796092000 1796091100")?;
    ensure!(http::get(&link)?.text().contains("removed on purpose"));
    ensure!(
        http::post(&link, &[], b"")?
            .text()
            .contains("Closed as removed")
    );
    discord.wait_for_message("the end", DEFAULT_TIMEOUT, |message| {
        message.content().contains("removed")
    })?;
    ensure!(
        discord
            .messages()
            .iter()
            .all(|message| !message.content().contains('✅'))
    );
    Ok(())
}
