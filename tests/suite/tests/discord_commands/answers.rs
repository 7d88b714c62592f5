//! What the commands say and do.

use gjallarhorn_rig::chain::{Alertmanager, Prometheus};
use gjallarhorn_rig::wait::unix_now;

use super::*;

#[test]
fn the_button_mutes_until_another_disk_is_lost_and_outlasts_a_kill_and_a_reload() -> Result<()> {
    let mut home = Home::start("")?;
    post(&home.router, "a", &[degraded("tank", "d1")])?;
    post(&home.router, "b", &[degraded("usb", "d7")])?;
    shown(&home.discord, "Away from home: /alert")?;

    for pool in ["usb", "tank"] {
        let alert = home.owner.ask("alert", &[("which", pool)])?;
        has(
            &home.owner.press(&alert, "Until it is fixed")?,
            "Undo the 🔕",
        );
    }
    // The two mutes are apart, although their buttons are alike.
    let usb = home.owner.ask("alert", &[("which", "usb")])?;
    has(&home.owner.press(&usb, "Undo the 🔕")?, "Until it is fixed");

    home.router.kill()?;
    home.connect()?;
    home.edit(|text| text + "reactions: true\n")?;
    home.reload()?;
    home.wait_for_connection()?;
    let house = home.owner.ask("house", &[])?;
    let [muted] = house.field("Muted")[..] else {
        panic!("{house}");
    };
    assert!(
        muted.contains("pool tank") && muted.contains("🔕 until"),
        "{muted}"
    );
    has(
        &home.owner.press(&house, "pool tank")?,
        &format!("owner ({OWNER}) pressed “🔕"),
    );

    let rings = home.rings().len();
    post(&home.router, "a", &[degraded("tank", "d1 d2")])?;
    until("the second disk", DEFAULT_TIMEOUT, || {
        home.rings().get(rings).cloned()
    })?;
    home.is_clean()
}

#[test]
fn an_old_button_mutes_no_disk_that_was_lost_later() -> Result<()> {
    for later in [
        vec![degraded("tank", "d1 d2")],
        vec![degraded("tank", "d1"), degraded("usb", "d7")],
    ] {
        let home = Home::start("")?;
        post(&home.router, "a", &[degraded("tank", "d1")])?;
        let old = home.owner.ask("alert", &[])?;
        post(&home.router, "a", &later)?;

        for button in ["Until it is fixed", "I'm on it"] {
            has(&home.owner.press(&old, button)?, "The alerts have changed");
        }
        assert!(!status(&home.router)?.contains("Muted"));
    }
    Ok(())
}

#[test]
fn a_runbook_has_the_values_of_its_alert_and_leads_to_its_procedures() -> Result<()> {
    let home = Home::start("")?;
    post(
        &home.router,
        "a",
        &[degraded("tank", "d1"), degraded("my usb", "d7")],
    )?;

    let usb = home
        .owner
        .press(&home.owner.ask("alert", &[])?, "pool my usb")?;
    let runbook = home.owner.press(&usb, "Runbook")?;
    has(&runbook, "```\nsudo zpool status 'my usb'\n```");
    let procedure = home.owner.press(&runbook, "Replace a disk")?;
    has(&procedure, "zpool replace");
    has(
        &home.owner.press(&procedure, "The alert")?,
        "**odin: pool my usb",
    );
    home.is_clean()
}

#[test]
fn a_completion_has_the_open_alerts_and_then_those_that_have_ended() -> Result<()> {
    let home = Home::start("")?;
    // Without Prometheus, the end of another project's alert is grey.
    let mut usb = crate::actions::alert("usb");
    post(&home.router, "a", &[degraded("tank", "d1")])?;
    post(&home.router, "b", &[usb.clone()])?;
    until("the alert in the journal", DEFAULT_TIMEOUT, || {
        let history = home.router.program("history").ok()?.run(DEFAULT_TIMEOUT);
        history.ok()?.contains("pool usb").then_some(())
    })?;
    (usb["status"], usb["endsAt"]) = ("resolved".into(), "2026-12-01T03:00:00Z".into());
    post(&home.router, "b", &[usb])?;

    // It is found at once, also with a port. The journal gets its mark a little later.
    until("the end", DEFAULT_TIMEOUT, || {
        let house = home.owner.ask("house", &[]).ok()?;
        (!house.has("pool usb")).then_some(())
    })?;
    let at_once = home.owner.begin("alert", "odin:9100 usb")?.choices()?;
    assert_eq!(at_once.len(), 1, "{at_once:?}");
    let both = until("the end in the journal", DEFAULT_TIMEOUT, || {
        let choices = home.owner.begin("alert", "POO").ok()?.choices().ok()?;
        (choices.len() == 2 && choices[1].0.starts_with('⚪')).then_some(choices)
    })?;
    assert!(both[0].0.starts_with("🔴 odin: pool tank"), "{both:?}");
    let ended = home.owner.ask("alert", &[("which", &both[1].1)])?;
    assert!(ended.content().starts_with("⚪ odin: pool usb"), "{ended}");
    assert!(!ended.has("Until it is fixed"), "{ended}");

    let none = home.owner.ask("alert", &[("which", "thor")])?;
    has(&none, "No alert has these words");
    has(&none, "Explain thor");
    home.is_clean()
}

#[test]
fn hostile_labels_stay_text_and_a_storm_fits() -> Result<()> {
    let home = Home::start("")?;
    let hostile = format!(
        "@everyone <@1> [x](https://evil.example) **b** {} {TOKEN} {}",
        home.discord.url(),
        "_*😀".repeat(300)
    );
    let mut alert = degraded(&format!("<@2> {TOKEN} {}", "'".repeat(150)), "d1");
    for key in ["summary", "description", "action"] {
        alert["annotations"][key] = hostile.clone().into();
    }
    let many = (0..120).map(|number| degraded(&format!("p{number}"), "d1"));
    post(&home.router, "many", &Vec::from_iter(many))?;
    post(&home.router, "hostile", &[alert])?;
    for number in 0..60 {
        post(
            &home.router,
            &format!("{number}"),
            &[degraded(&format!("q{number}"), "d1")],
        )?;
    }

    let alert = home.owner.ask("alert", &[("which", "evil")])?;
    let house = home.owner.ask("house", &[])?;
    let explained = home.owner.ask("explain", &[("words", "odin @everyone")])?;
    for answer in [
        &alert,
        &house,
        &explained,
        &home.owner.ask("alert", &[("which", "p119")])?,
    ] {
        assert!(answer.is_private);
        assert_eq!(answer.body["allowed_mentions"]["parse"], json!([]));
        let texts = json!([answer.body["content"], answer.body["embeds"]]).to_string();
        for markup in ["@everyone", "<@1>", "x](", "**b**"] {
            assert!(!texts.contains(markup), "{markup} in:\n{answer}");
        }
    }
    has(&home.owner.press(&alert, "Runbook")?, "zpool status");
    assert_eq!(home.owner.begin("alert", "")?.choices()?.len(), 25);

    let whole = String::from_utf8_lossy(&house.files[0].content);
    assert!(
        whole.contains("pool q59") && !whole.contains(TOKEN),
        "{whole}"
    );
    home.is_clean()
}

#[test]
fn explain_says_what_the_command_line_says() -> Result<()> {
    let home = Home::start("")?;
    home.owner
        .ask("maintenance", &[("host", "odin"), ("time", "1h")])?;
    post(&home.router, "a", &[degraded("tank", "d1")])?;

    let words = |text: &str| {
        Vec::from_iter(
            text.replace(['*', '\\'], "")
                .split_whitespace()
                .map(str::to_owned),
        )
        .join(" ")
    };
    let same = until("the same story", DEFAULT_TIMEOUT, || {
        let printed = home
            .router
            .program("explain")
            .ok()?
            .arg("tank")
            .run(DEFAULT_TIMEOUT)
            .ok()?;
        let answer = home.owner.ask("explain", &[("words", "tank")]).ok()?;
        words(&answer.to_string())
            .contains(&words(&printed))
            .then_some(answer)
    })?;
    has(&same, "Held now: maintenance");
    // The journal may be ten seconds behind.
    until("the held alert", DEFAULT_TIMEOUT, || {
        let lately = home.owner.ask("explain", &[]).ok()?;
        lately.has("Alerts that are held").then_some(())
    })?;
    has(&home.owner.ask("explain", &[])?, "No messages about odin");
    home.is_clean()
}

#[test]
fn the_record_has_what_was_done_and_what_has_failed() -> Result<()> {
    let home = Home::start("alertmanagers: ['http://127.0.0.1:1']\n")?;
    for (host, time) in [("thor", "0s"), ("odin", "1h"), ("Odin", "0s")] {
        home.owner
            .ask("maintenance", &[("host", host), ("time", time)])?;
    }
    let log = home.router.log();
    assert!(log.contains("ended the maintenance of odin"), "{log}");
    assert!(!log.contains("ended the maintenance of thor"), "{log}");

    post(&home.router, "a", &[degraded("tank", "d1")])?;
    let alert = home.owner.ask("alert", &[])?;
    let refused = home.owner.press(&alert, "Silence 1 day")?;
    has(&refused, "Nothing was silenced: Alertmanager has failed");
    until("the failure in the timeline", DEFAULT_TIMEOUT, || {
        let again = home.owner.ask("alert", &[]).ok()?;
        again.has("had no success with").then_some(())
    })?;
    home.is_clean()
}

#[test]
#[ignore = "needs Alertmanager"]
fn a_silence_is_made_in_alertmanager_and_undone() -> Result<()> {
    let alertmanager =
        Alertmanager::configured("{route: {receiver: router}, receivers: [{name: router}]}")?;
    let url = format!("http://127.0.0.1:{}", alertmanager.port);
    let home = Home::start(&format!("alertmanagers: ['{url}']\n"))?;
    let alerts = json!([degraded("tank", "d1")]).to_string();
    ensure!(http::post(&format!("{url}/api/v2/alerts"), &[], alerts.as_bytes())?.status == 200);
    post(&home.router, "a", &[degraded("tank", "d1")])?;
    let silences = || http::get(&format!("{url}/api/v2/silences")).map(|reply| reply.text());

    let silenced = home
        .owner
        .press(&home.owner.ask("alert", &[])?, "Silence 1 day")?;
    has(&silenced, "**Silenced until");
    assert!(silences()?.contains("active"));
    has(&home.owner.ask("house", &[])?, "(silenced until");

    has(
        &home.owner.press(&silenced, "Undo the silence")?,
        "I'm on it",
    );
    assert!(!silences()?.contains("active"));
    home.is_clean()
}

#[test]
#[ignore = "needs Prometheus"]
fn an_alert_has_its_graph() -> Result<()> {
    let sample = |ago: u64| {
        format!(
            "rpi_temperature_celsius{{instance=\"pi\",sensor=\"soc\"}} {} {}\n",
            85 - ago / 600,
            unix_now() - ago
        )
    };
    let samples: String = (1..200).rev().map(|minute| sample(minute * 60)).collect();
    let prometheus = Prometheus::with_history(&samples)?;
    let home = Home::start(&format!(
        "prometheus: http://127.0.0.1:{}\n",
        prometheus.port
    ))?;
    let mut alert = degraded("tank", "");
    alert["labels"] =
        json!({"alertname": "PiHot", "instance": "pi", "sensor": "soc", "severity": "warning"});
    post(&home.router, "a", &[alert])?;

    let answer = home.owner.ask("alert", &[])?;
    assert_eq!(
        answer.body["embeds"][0]["image"]["url"], "attachment://graph.png",
        "{answer}"
    );
    assert!(answer.files[0].content.starts_with(b"\x89PNG"));
    // The next answer in this message has no graph.
    assert_eq!(
        home.owner.press(&answer, "House")?.body["attachments"],
        json!([])
    );
    home.is_clean()
}
