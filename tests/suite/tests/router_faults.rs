//! The router's file, a secret or its disk has a fault. It says so, and goes on delivering.

#![expect(
    clippy::disallowed_methods,
    reason = "the test edits the router's files"
)]

use std::fs;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_daemon::time::rfc3339;
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{free_port, temporary};
use gjallarhorn_rig::smtp::Scripted;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};
use serde_json::json;

use crate::actions::webhook;
use crate::kubernetes::stack_values;
use crate::lost_end::{post, send};

pub(crate) struct Scene {
    pub(crate) phone: Peer,
    mail: Scripted,
    pub(crate) router: Router,
}

impl Scene {
    fn prepare(own_disk: Option<&'static str>) -> Result<Scene> {
        let phone = Peer::start(Limits::documented())?;
        let mail = Scripted::start()?;
        let wiring = Wiring {
            settle: "0s",
            mail: Some((mail.port(), None)),
            own_disk,
            ..Wiring::default()
        };
        let router = Router::prepare(&wiring.to_discord(&phone))?;
        Ok(Scene {
            phone,
            mail,
            router,
        })
    }

    pub(crate) fn start() -> Result<Scene> {
        let mut scene = Scene::prepare(None)?;
        scene.router.start()?;
        Ok(scene)
    }

    pub(crate) fn edit(&self, from: &str, to: &str) -> Result<()> {
        let text = fs::read_to_string(self.router.config())?;
        ensure!(text.contains(from), "no {from} in {text}");
        Ok(fs::write(self.router.config(), text.replace(from, to))?)
    }

    /// What a command says if it fails.
    pub(crate) fn failure(&self, verb: &str) -> Result<String> {
        let failed = self.router.program(verb)?.run(DEFAULT_TIMEOUT).err();
        Ok(format!(
            "{:#}",
            failed.with_context(|| format!("{verb} did not fail"))?
        ))
    }

    pub(crate) fn run(&self, verb: &str) -> Result<String> {
        self.router.program(verb)?.run(DEFAULT_TIMEOUT)
    }

    pub(crate) fn shows(&self, mark: char, text: &str) -> Result<Message> {
        let is_it = |message: &Message| {
            message.content().starts_with(mark) && message.content().contains(text)
        };
        self.phone
            .wait_for_message(text, DEFAULT_TIMEOUT, is_it)
            .with_context(|| self.router.log())
    }

    fn mails(&self, text: &str) -> Result<String> {
        let find = || {
            self.mail
                .mailbox()
                .iter()
                .map(|mail| mail.header("To").unwrap_or_default() + &mail.everything())
                .find(|mail| mail.contains(text))
        };
        until(text, DEFAULT_TIMEOUT, find).with_context(|| self.router.log())
    }

    pub(crate) fn lose_disk(&self) -> Result<()> {
        self.router.post(webhook().to_string().as_bytes()).map(drop)
    }
}

#[test]
fn a_misspelt_severity_is_refused_and_the_phone_still_rings() -> Result<()> {
    let scene = Scene::start()?;
    let routes =
        "routes: {targets: [inbox], routes: [{match: [severity=Critical], targets: [phone]}]}";
    scene.edit("listen:", &format!("{routes}\nlisten:"))?;

    for verb in ["reload", "check", "send-test"] {
        let said = scene.failure(verb)?;
        ensure!(said.contains("did you mean `critical`?"), "{verb}: {said}");
    }

    scene.shows('🔴', "cannot use its configuration")?;
    scene.lose_disk()?;
    scene.shows('🔴', "pool tank").map(drop)
}

#[test]
fn the_test_messages_go_where_the_routes_send_them() -> Result<()> {
    let scene = Scene::prepare(None)?;
    let on_phone = || Vec::from_iter(scene.phone.messages().iter().map(Message::everything));

    let routes =
        "routes: {targets: [inbox], routes: [{match: [severity=warning], targets: [phone]}]}";
    scene.edit("listen:", &format!("{routes}\nlisten:"))?;
    let said = scene.run("send-test")?;
    ensure!(
        matches!(&on_phone()[..], [only] if only.contains("test alert (warning)")),
        "{said}"
    );
    scene.mails("test alert (critical)")?;
    assert_eq!(scene.mail.mailbox().len(), 2, "{said}");

    // Now no test has a route to a person.
    scene.edit("[inbox]", "[preview]")?;
    scene.edit("severity=warning", "instance=odin")?;
    let said = scene.failure("send-test")?;
    for part in ["the critical test to nobody", "send-test phone"] {
        ensure!(said.contains(part), "{said}");
    }
    assert_eq!(on_phone().len(), 1);

    let by_name = scene.router.program("send-test")?.arg("phone");
    by_name.run(DEFAULT_TIMEOUT)?;
    assert_eq!(on_phone().len(), 4);
    Ok(())
}

#[test]
fn commands_fail_until_a_reload_has_applied_the_whole_file() -> Result<()> {
    let mut scene = Scene::start()?;
    scene.edit("listen:", "# A comment changes nothing.\nlisten:")?;
    scene.run("status")?;
    scene.edit("you@example.org", "new@example.org")?;
    let port = free_port()?;
    scene.edit(&format!(":{}", scene.router.port), &format!(":{port}"))?;
    for verb in ["check", "send-test", "status"] {
        let said = scene.failure(verb)?;
        ensure!(
            said.contains("has another configuration than the file"),
            "{verb}: {said}"
        );
    }
    ensure!(scene.phone.messages().is_empty());
    scene.run("reload")?;
    scene.run("status")?;
    ensure!(
        http::get(&scene.router.url("/")).is_err(),
        "the old port is open"
    );
    scene.router.port = port;
    scene.lose_disk()?;
    ensure!(scene.mails("pool tank")?.contains("new@example.org"));
    Ok(())
}

#[test]
fn a_bad_file_rings_at_a_reload_and_the_last_good_one_runs_after_a_restart() -> Result<()> {
    let mut scene = Scene::start()?;
    scene.edit("timing:", "# planted-in-a-comment\ntiming:")?;
    scene.run("reload")?;
    let (good, bad) = (
        "    allow_http_loopback:",
        "    mention: planted-by-mistake\n    allow_http_loopback:",
    );
    scene.edit(good, bad)?;
    let said = scene.failure("reload")?;
    ensure!(said.contains("did you mean `mentions`?"), "{said}");
    ensure!(
        scene
            .shows('🔴', "cannot use its configuration (router.yml, line 8)")?
            .rang()
    );

    scene.router.kill()?;
    scene.router.start()?;
    scene.shows('🔴', "the last good one runs")?;
    scene.lose_disk()?;
    scene.shows('🔴', "pool tank")?;
    ensure!(scene.failure("check")?.contains("did you mean `mentions`?"));
    for entry in fs::read_dir(scene.router.state())? {
        let path = entry?.path();
        let content = fs::read(&path)?;
        ensure!(
            !String::from_utf8_lossy(&content).contains("planted"),
            "{}",
            path.display()
        );
    }

    scene.edit(bad, good)?;
    scene.run("reload")?;
    scene.shows('✅', "runs with its configuration").map(drop)
}

#[test]
fn a_file_that_has_lost_its_last_target_rings_and_the_copy_stays() -> Result<()> {
    let mut scene = Scene::start()?;
    let good = fs::read_to_string(scene.router.config())?;
    let copy = scene.router.state().join("last-good.yaml");
    let kept = fs::read(&copy)?;
    fs::write(scene.router.config(), "")?;
    let token = format!("Bearer {}", scene.router.token());
    let refused = http::post(
        &scene.router.url("/-/reload"),
        &[("Authorization", &token)],
        b"",
    )?;
    ensure!(
        refused.text().contains("has lost its last target"),
        "{}",
        refused.text()
    );
    ensure!(scene.shows('🔴', "(router.yml has no target)")?.rang());

    let (cut, _) = good.split_once("discord:").context("no target")?;
    ensure!(!cut.contains("mail:") && cut.contains("state_dir"), "{cut}");
    fs::write(scene.router.config(), cut)?;
    scene.router.kill()?;
    scene.router.start()?;
    scene.shows('🔴', "the last good one runs")?;
    scene.lose_disk()?;
    scene.shows('🔴', "pool tank")?;
    for verb in ["check", "status", "reload"] {
        let said = scene.failure(verb)?;
        ensure!(said.contains("has lost its last target"), "{verb}: {said}");
    }
    ensure!(fs::read(&copy)? == kept);

    // Both ways out that the message names.
    fs::copy(&copy, scene.router.config())?;
    scene.run("reload")?;
    scene.shows('✅', "runs with its configuration")?;
    fs::write(scene.router.config(), cut)?;
    fs::remove_file(&copy)?;
    scene.run("reload").map(drop)
}

#[test]
fn routes_that_begin_to_send_critical_alerts_to_nobody_are_refused() -> Result<()> {
    let mut scene = Scene::start()?;
    let good = fs::read_to_string(scene.router.config())?;
    let write = |scene: &Scene, routes: &str| {
        fs::write(scene.router.config(), format!("{good}\nroutes: {routes}\n"))
    };
    let one_dash_too_many = "{routes: [{match: {alertname: CPUThrottlingHigh}}, {drop: true}]}";
    for routes in ["{targets: [preview]}", one_dash_too_many] {
        write(&scene, routes)?;
        for verb in ["reload", "check"] {
            let said = scene.failure(verb)?;
            ensure!(said.contains("critical alerts to nobody"), "{verb}: {said}");
        }
    }
    scene.router.kill()?;
    scene.router.start()?;
    scene.shows('🔴', "sends critical alerts to nobody")?;
    scene.lose_disk()?;
    scene.shows('🔴', "pool tank")?;

    // Routes that let only chosen alerts through are no mistake.
    for chosen in ["severity=critical", "cluster=home", "alertname=~Zfs.*"] {
        let routes = format!("{{routes: [{{match: ['{chosen}']}}, {{drop: true}}]}}");
        write(&scene, &routes)?;
        scene.run("reload").context(chosen)?;
    }
    Ok(())
}

#[test]
fn another_secret_does_not_end_the_alert_about_a_deleted_webhook() -> Result<()> {
    let scene = Scene::start()?;
    scene.phone.delete_webhook();
    scene.lose_disk()?;
    scene.mails("phone takes no messages")?;
    let tries = scene.phone.requests().len();
    fs::write(
        scene.router.token_file(),
        "fedcba9876543210fedcba9876543210",
    )?;
    // The router looks at its secrets every 30 seconds.
    until("another try", 2 * DEFAULT_TIMEOUT, || {
        (scene.phone.requests().len() > tries).then_some(())
    })?;
    let history = scene.run("history")?;
    ensure!(
        history.matches("takes no messages").count() == 1,
        "{history}"
    );
    let mails = scene.mail.mailbox();
    ensure!(
        !mails
            .iter()
            .any(|mail| mail.everything().contains("takes messages again"))
    );
    let url = scene.phone.add_webhook(true);
    fs::write(scene.router.config().with_file_name("webhook"), url)?;
    scene.run("reload")?;
    scene.mails("phone takes messages again").map(drop)
}

#[test]
fn a_new_installation_refuses_a_bad_file_and_a_missing_secret() -> Result<()> {
    let scene = Scene::prepare(None)?;
    scene.edit("/webhook\n", "/missing\n")?;
    ensure!(scene.failure("serve")?.contains("/missing"));
    scene.edit("timing:", "timeing:")?;
    ensure!(scene.failure("serve")?.contains("did you mean `timing`?"));
    Ok(())
}

#[test]
fn without_one_secret_the_other_targets_get_the_alerts_and_it_follows_once_it_is_back() -> Result<()>
{
    let mut scene = Scene::start()?;
    scene.router.kill()?;
    let secret = scene.router.config().with_file_name("webhook");
    fs::remove_file(&secret)?;
    scene.router.start()?;
    scene.mails("cannot read the secret of phone")?;
    scene.lose_disk()?;
    scene.mails("pool tank")?;
    ensure!(
        scene
            .failure("status")?
            .contains("could not read one of its secrets")
    );
    ensure!(scene.mail.mailbox().len() == 2, "one cause has rung twice");
    fs::write(secret, scene.phone.url())?;
    scene.run("reload")?;
    scene.mails("runs with its configuration")?;
    until("the alert that has waited", DEFAULT_TIMEOUT, || {
        scene
            .phone
            .messages()
            .into_iter()
            .find(|one| one.everything().contains("pool tank"))
    })
    .with_context(|| scene.router.log())
    .map(drop)
}

#[test]
fn without_its_token_or_with_a_bad_web_file_it_rings_and_lets_nobody_in() -> Result<()> {
    let mut scene = Scene::start()?;
    scene.router.kill()?;
    fs::remove_file(scene.router.token_file())?;
    scene.router.start()?;
    scene.shows('🔴', "cannot use a secret")?;
    let body = webhook().to_string();
    ensure!(http::post(&scene.router.url("/v1/alertmanager"), &[], body.as_bytes())?.status == 401);

    let mut scene = Scene::start()?;
    scene.router.kill()?;
    let web = scene.router.config().with_file_name("web.yaml");
    fs::write(&web, "basic_auth_user: {}")?;
    let _router = scene
        .router
        .program("serve")?
        .arg("--web.config.file")
        .arg(web)
        .start()?;
    scene.shows('🔴', "or web.yaml")?;
    ensure!(
        http::get(&scene.router.url("/")).is_err(),
        "it serves without its users"
    );
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn a_full_disk_rings_with_the_name_of_its_host_and_check_says_so() -> Result<()> {
    let mut scene = Scene::prepare(Some("size=4m"))?;
    scene.router.start()?;
    scene.router.on_disk("cat /dev/zero >$1/large || true")?;
    let host = fs::read_to_string("/proc/sys/kernel/hostname")?;
    let host = host.trim().split('.').next().unwrap_or_default();
    ensure!(scene.shows('🔴', &format!("{host}: disk is full"))?.rang());
    let said = scene.failure("check")?;
    ensure!(
        said.contains(" is full") && !said.contains("is writable"),
        "{said}"
    );
    scene.router.on_disk("rm $1/large")?;
    scene.shows('✅', "can be written again").map(drop)
}

#[test]
#[ignore = "needs Alertmanager"]
fn with_the_values_of_the_stack_alertmanager_says_that_the_router_is_down() -> Result<()> {
    let (phone, folder) = (Peer::start(Limits::documented())?, temporary()?);
    fs::write(folder.path().join("url"), phone.url() + "/slack")?;
    let mut values = stack_values()?;
    // No router runs, and its name in the cluster must not be looked up.
    values["alertmanager"]["config"]["receivers"][1] = json!({"name": "gjallarhorn"});
    let config = values["alertmanager"]["config"].to_string();
    let config = config.replace(
        "/etc/alertmanager/secrets/router-down",
        &folder.path().to_string_lossy(),
    );
    let alertmanager = Alertmanager::configured(&config)?;
    for name in ["PoolDegraded", "RouterDown"] {
        send(&alertmanager, name)?;
    }
    // A lock screen shows only the name of its sender.
    let from = |name: &'static str| {
        let is_it =
            |message: &Message| message.rang() && message.versions[0].body["username"] == name;
        let found = phone.wait_for_message(name, 2 * DEFAULT_TIMEOUT, is_it);
        found.with_context(|| alertmanager.log())
    };
    from("🔴 Alert router does not deliver, alerts may be missing")?;
    let labels = json!({"alertname": "RouterDown", "instance": "odin", "severity": "critical"});
    let end = json!({"labels": labels, "startsAt": "2026-01-05T02:10:00Z", "endsAt": rfc3339(i64::try_from(unix_now())? * 1000)});
    post(&alertmanager, &json!([end]))?;
    from("⚪ Router down alert has ended")?;
    ensure!(
        phone.messages().len() == 2 && !alertmanager.log().contains("level=error"),
        "{}",
        alertmanager.log()
    );
    Ok(())
}

#[test]
fn a_secret_of_the_wrong_shape_is_like_a_missing_one_at_a_start() -> Result<()> {
    let mut scene = Scene::start()?;
    scene.router.kill()?;
    fs::write(scene.router.config().with_file_name("webhook"), "oops")?;
    scene.router.start()?;
    scene.mails("cannot read the secret of phone")?;
    ensure!(scene.failure("reload")?.contains("not a webhook's address"));

    // As the only target, it could tell nobody.
    let phone = Peer::start(Limits::documented())?;
    let mut router = Router::prepare(&Wiring::default().to_discord(&phone))?;
    router.start()?;
    router.kill()?;
    fs::write(router.config().with_file_name("webhook"), "oops")?;
    let ended = router.program("serve")?.run(DEFAULT_TIMEOUT).err();
    let said = format!("{:#}", ended.context("it has started")?);
    ensure!(said.contains("not a webhook's address"), "{said}");
    Ok(())
}

#[test]
fn a_secret_that_is_spoilt_under_a_running_router_rings_with_the_last_good_one() -> Result<()> {
    let scene = Scene::start()?;
    let secret = scene.router.config().with_file_name("webhook");
    let good = fs::read(&secret)?;
    let shown = |mark: char, text: &str| {
        let is_it = |message: &Message| {
            message.content().starts_with(mark) && message.content().contains(text)
        };
        // The router looks at its secrets every 30 seconds, and forgives one look.
        scene
            .phone
            .wait_for_message(text, Duration::from_secs(90), is_it)
    };

    fs::write(&secret, "oops")?;
    shown('🔴', "cannot use the secret of phone")?;
    scene.failure("status")?;
    scene.lose_disk()?;
    scene.shows('🔴', "pool tank")?;

    fs::write(&secret, good)?;
    shown('✅', "runs with its configuration")?;
    scene.run("status").map(drop)
}
