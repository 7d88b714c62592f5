//! `deploy/compose` as Compose itself reads it. `monitoring_host::compose` runs it in Docker.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::peer;
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::peer::provide;
use gjallarhorn_rig::place::{checkout, free_port, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_suite::tree;
use serde_json::{Value, json};

use crate::advice::documented;
use crate::chart_commands::items;

/// The services, after these commands in a copy of the folder.
fn services(commands: &str) -> Result<Value> {
    let folder = temporary()?;
    let package = provide("debian.sh", &["docker-compose", "sid"])?;
    let script = format!(
        "unset TZ; cp '{}' .\n{commands}
         '{package}/usr/libexec/docker/cli-plugins/docker-compose' config --format json >all.json",
        checkout().join("deploy/compose/compose.yaml").display()
    );
    let shell = Program::new("compose", "bash").args(["-ec", &script]);
    shell.within(folder.path()).run(DEFAULT_TIMEOUT)?;
    let mut all: Value = serde_json::from_str(&tree::read(&folder.path().join("all.json"))?)?;
    Ok(all["services"].take())
}

fn with_the_zone_of_the_page() -> Result<Value> {
    services(&documented("docs/containers.md", "TZ=")?)
}

#[test]
#[ignore = "needs Compose of Debian unstable"]
fn it_does_not_start_without_a_time_zone() -> Result<()> {
    let refusal = services("").err().context("it has started")?;
    let refusal = format!("{refusal:#}");
    ensure!(
        refusal.contains("TZ=Europe/Berlin into the file .env"),
        "{refusal}"
    );

    let router = &with_the_zone_of_the_page()?["router"];
    assert_eq!(router["environment"]["TZ"], "Europe/Berlin");
    Ok(())
}

#[test]
#[ignore = "needs Compose of Debian unstable"]
fn no_published_port_can_mute_or_reload_without_a_secret() -> Result<()> {
    let services = with_the_zone_of_the_page()?;
    assert_eq!(services["alertmanager"]["ports"], Value::Null);
    let flags = format!(
        "{} {}",
        services["prometheus"]["command"], services["router"]["command"]
    );
    ensure!(
        !flags.contains("--web.enable-") && !flags.contains("--allow-unauthenticated"),
        "{flags}"
    );
    Ok(())
}

/// Debian 12's Alertmanager is older than that of Compose, and reads no URL of Discord from a file.
#[test]
#[ignore = "needs Compose and Alertmanager of Debian unstable"]
fn alertmanager_says_that_the_router_is_down() -> Result<()> {
    // It has only the secrets that its service mounts.
    let (phone, folder) = (Peer::start(Limits::documented())?, temporary()?);
    let path = folder.path().display().to_string();
    for secret in items(&with_the_zone_of_the_page()?["alertmanager"]["secrets"]) {
        let name = secret["source"].as_str().context("a secret")?;
        std::fs::write(folder.path().join(name), phone.url() + "\n")?;
    }

    // No router runs, and its name in Docker must not be looked up.
    let config = tree::read(&checkout().join("deploy/compose/alertmanager.yml"))?
        .replace("router:19193", &format!("127.0.0.1:{}", free_port()?))
        .replace("/run/secrets", &path)
        .replace("group_interval: 1m", "group_interval: 2s");
    std::fs::write(folder.path().join("alertmanager.yml"), config)?;
    let address = format!("127.0.0.1:{}", free_port()?);
    let mut alertmanager = peer("alertmanager")
        .env("GJALLARHORN_PEERS", "newest")
        .arg(format!("--config.file={path}/alertmanager.yml"))
        .arg(format!("--storage.path={path}"))
        .arg(format!("--web.listen-address={address}"))
        .arg("--cluster.listen-address=")
        .start()?;
    let ready = format!("http://{address}/-/ready");
    alertmanager.wait_for_http(&ready, 200, 10 * DEFAULT_TIMEOUT)?;

    let send = |name: &str, ends_at: &str| {
        let labels = json!({"alertname": name, "instance": "monitoring", "severity": "critical"});
        let alerts =
            json!([{"labels": labels, "startsAt": "2026-01-05T02:10:00Z", "endsAt": ends_at}]);
        let (url, body) = (
            format!("http://{address}/api/v2/alerts"),
            alerts.to_string(),
        );
        let reply = http::post(
            &url,
            &[("Content-Type", "application/json")],
            body.as_bytes(),
        )?;
        ensure!(reply.status == 200, "{}", reply.text());
        Ok(())
    };
    let rings = |line: &str| {
        let is_it = |message: &Message| message.rang() && message.first_content() == line;
        let found = phone.wait_for_message(line, DEFAULT_TIMEOUT, is_it);
        found.with_context(|| alertmanager.log())
    };
    send("PoolDegraded", "2099-01-01T00:00:00Z")?;
    send("RouterDown", "2099-01-01T00:00:00Z")?;
    rings("🔴 Alert router does not deliver, alerts may be missing")?;
    send("RouterDown", "2026-01-05T02:20:00Z")?;
    rings("⚪ Router down alert has ended")?;
    assert_eq!(phone.messages().len(), 2);
    Ok(())
}
