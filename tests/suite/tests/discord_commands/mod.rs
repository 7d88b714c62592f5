//! The owner asks and answers in the fake Discord, and never opens a page of the router.

mod answers;
mod connection;
mod guards;
mod judges;
mod setting_up;
mod story;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::application::{INTERACTION_TOKEN, OWNER, Person, Shown, TOKEN};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, never, until};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::reactions::{shown, status};

/// A router with the commands, and its Discord.
struct Home {
    discord: Peer,
    router: Router,
    owner: Person,
    folder: TempDir,
}

impl Home {
    /// `further` follows the section `discord_commands`, so indented lines belong to that.
    fn prepare(further: &str) -> Result<Home> {
        let (discord, folder) = (Peer::start(Limits::brisk())?, temporary()?);
        let router = router_beside(&discord, &folder, further)?;
        // A test need not wait after a restart.
        discord
            .app
            .change(|state| state.login_pace = Duration::ZERO);
        let owner = discord.app.person(OWNER);
        Ok(Home {
            discord,
            router,
            owner,
            folder,
        })
    }

    fn start(further: &str) -> Result<Home> {
        let mut home = Home::prepare(further)?;
        home.connect()?;
        Ok(home)
    }

    /// Starts the router, and waits until it knows that it is connected.
    fn connect(&mut self) -> Result<()> {
        self.router.start()?;
        self.wait_for_connection()
    }

    fn wait_for_connection(&self) -> Result<()> {
        let is_connected =
            || commands_state(&self.router).filter(|state| state["is_connected"] == true);
        let connected = until("a connection", 3 * DEFAULT_TIMEOUT, is_connected);
        connected.map(drop).with_context(|| self.router.log())
    }

    fn token_file(&self) -> PathBuf {
        self.folder.path().join("discord-token")
    }

    fn reload(&self) -> Result<()> {
        self.router
            .program("reload")?
            .run(DEFAULT_TIMEOUT)
            .map(drop)
    }

    fn edit(&self, change: impl FnOnce(String) -> String) -> Result<()> {
        let text = gjallarhorn_suite::tree::read(&self.router.config())?;
        Ok(std::fs::write(self.router.config(), change(text))?)
    }

    fn rings(&self) -> Vec<String> {
        let messages = self.discord.messages();
        let rang = messages.iter().filter(|message| message.rang());
        rang.map(|message| message.first_content().to_owned())
            .collect()
    }

    /// Fails if the router has broken a rule of Discord, or has shown a secret.
    fn is_clean(&self) -> Result<()> {
        let (mistakes, exchanges) = self
            .discord
            .app
            .change(|state| (state.mistakes.clone(), state.exchanges.clone()));
        ensure!(mistakes.is_empty(), "{mistakes:#?}");

        let sent: String = exchanges
            .iter()
            .map(|one| one["request"].to_string())
            .collect();
        let all = sent + &self.router.log();
        for secret in [
            TOKEN,
            INTERACTION_TOKEN,
            &self.discord.token(),
            self.router.token(),
        ] {
            ensure!(!all.contains(secret), "{secret} is in:\n{all}");
        }
        Ok(())
    }
}

fn router_beside(discord: &Peer, folder: &TempDir, further: &str) -> Result<Router> {
    let wiring = Wiring {
        settle: "0s",
        further: discord.commands_section(folder.path())? + further,
        ..Wiring::default()
    };
    Router::prepare(&wiring.to_discord(discord))
}

fn commands_state(router: &Router) -> Option<Value> {
    let bearer = format!("Bearer {}", router.token());
    let url = router.url("/v1/discord-commands");
    let reply = http::send("GET", &url, &[("Authorization", &bearer)], b"").ok()?;
    serde_json::from_slice(&reply.body).ok()
}

/// The alert of our rule about a pool of odin that has lost these disks.
fn degraded(pool: &str, disks: &str) -> Value {
    json!({
        "status": "firing", "startsAt": "2026-12-01T02:00:00Z",
        "labels": {"alertname": "ZfsPoolDegraded", "instance": "odin", "severity": "critical", "pool": pool},
        "annotations": {
            "summary": format!("odin: pool {pool} lost a disk ({disks}). Replace it"), "subjects": disks,
            "runbook_url": "/runbooks/ZfsPoolDegraded",
        },
    })
}

fn post(router: &Router, group: &str, alerts: &[Value]) -> Result<()> {
    let webhook =
        json!({"version": "4", "groupKey": group, "receiver": "router", "alerts": alerts});
    let reply = router.post(webhook.to_string().as_bytes())?;
    ensure!(reply.status == 200, "{}", reply.text());
    Ok(())
}

#[track_caller]
fn has(answer: &Shown, text: &str) {
    assert!(answer.has(text), "no {text} in:\n{answer}");
}
