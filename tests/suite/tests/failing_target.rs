//! A target that has taken nothing for half an hour is reported through the other one, and `check`
//! fails. Time passes between restarts of the router.

#![expect(
    clippy::disallowed_methods,
    reason = "the test edits the router's files"
)]

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{self, Limits, Peer};
use gjallarhorn_rig::place::{free_port, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::smtp::{self, Scripted};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};

use crate::actions::webhook;

/// The router's clock begins two days ahead, when a certificate of one day has expired.
const AHEAD_MINUTES: u64 = 2 * 24 * 60;
/// No name server is asked, because a part of a name has at most 63 letters.
const NO_HOST: &str = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx.invalid";

struct Scene {
    phone: Peer,
    mail: Scripted,
    router: Router,
    /// The name of the target that fails.
    target: &'static str,
}

impl Scene {
    fn prepare(target: &'static str) -> Result<Scene> {
        let phone = Peer::start(Limits::documented())?;
        let mail = Scripted::start()?;
        let wiring = Wiring {
            settle: "0s",
            clock: Some("+2d"),
            mail: Some((mail.port(), None)),
            ..Wiring::default()
        };
        let router = Router::prepare(&wiring.to_discord(&phone))?;
        Ok(Scene {
            phone,
            mail,
            router,
            target,
        })
    }

    /// How many new messages of the other target have this text.
    fn told(&self, text: &str) -> usize {
        let texts = if self.target == "inbox" {
            let messages = self.phone.messages();
            Vec::from_iter(messages.iter().map(|one| one.first_content().to_owned()))
        } else {
            let mails = self.mail.mailbox();
            Vec::from_iter(mails.iter().filter_map(|one| one.part("text/plain")))
        };
        let text = text.replace("TARGET", self.target);
        texts.iter().filter(|one| one.starts_with(&text)).count()
    }

    fn wait_until_told(&self, text: &str) -> Result<()> {
        until(text, DEFAULT_TIMEOUT, || {
            (self.told(text) > 0).then_some(())
        })
        .with_context(|| self.router.log())
    }

    fn failures(&self) -> Option<f64> {
        let family = "gjallarhorn_router_target_consecutive_failures";
        let label = format!("target=\"{}\"", self.target);
        self.router.page().ok()?.value(family, &[&label])
    }

    fn wait_for_failure(&self, before: f64) -> Result<()> {
        let has_failed = || (self.failures()? > before).then_some(());
        until("a failed attempt", DEFAULT_TIMEOUT, has_failed).with_context(|| self.router.log())
    }

    fn fail_at(&mut self, minute: u64) -> Result<()> {
        let before = self.failures().context("no metric")?;
        self.router.terminate(DEFAULT_TIMEOUT)?;
        let clock = format!("+{}m", AHEAD_MINUTES + minute);
        self.router.set_clock(&clock)?;
        self.router.start()?;
        self.wait_for_failure(before)
    }

    /// Plays the failure that these replacements in the configuration and the webhook's file cause.
    fn play(mut self, changes: &[(&str, &str)], reason: &str) -> Result<()> {
        let config = self.router.config();
        let mut good = Vec::new();
        for path in [config.with_file_name("webhook"), config] {
            let text = fs::read_to_string(&path)?;
            let change = |text: String, (from, to): &(&str, &str)| text.replace(from, to);
            fs::write(&path, changes.iter().fold(text.clone(), change))?;
            good.push((path, text));
        }
        self.router.start()?;
        self.router.post(webhook().to_string().as_bytes())?;
        self.wait_for_failure(0.0)?;
        for minute in [11, 22] {
            self.fail_at(minute)?;
        }
        ensure!(self.told("🔴 target TARGET") == 0, "reported too early");
        self.fail_at(33)?;
        self.wait_until_told("🔴 target TARGET takes no messages")?;
        self.fail_at(150)?;
        let failed = self.router.program("check")?.run(DEFAULT_TIMEOUT).err();
        let said = format!("{:#}", failed.context("check passes")?);
        let is_named = said.contains(&format!("failed: Target {} has failed", self.target));
        ensure!(is_named && said.contains(reason), "{said}");

        ensure!(self.told("✅") == 0, "ended too early");
        for (path, text) in good {
            fs::write(path, text)?;
        }
        self.router.program("reload")?.run(DEFAULT_TIMEOUT)?;
        self.wait_until_told("✅ target TARGET takes messages again")?;
        ensure!(self.told("🔴 target TARGET") == 1, "reported twice");
        self.router.program("check")?.run(DEFAULT_TIMEOUT).map(drop)
    }
}

/// A TLS server on `port`, and its certificate for one day.
fn with_short_certificate(folder: &Path, port: u16) -> Result<(Running, PathBuf)> {
    let make = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -out pem -days 1 \
                -subj /CN=localhost -addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE";
    let openssl = || Program::new("openssl", "openssl").within(folder);
    openssl().args(make.split(' ')).run(DEFAULT_TIMEOUT)?;
    let serve = format!("s_server -www -key key -cert pem -accept 127.0.0.1:{port}");
    let mut server = openssl().args(serve.split(' ')).start()?;
    server.wait_for_line("ACCEPT", DEFAULT_TIMEOUT)?;
    Ok((server, folder.join("pem")))
}

fn mail_fails(port: u16, changes: &[(&str, &str)], reason: &str) -> Result<()> {
    let scene = Scene::prepare("inbox")?;
    let from = format!("port: {}", scene.mail.port());
    let to = format!("port: {port}");
    scene.play(&[&[(&*from, &*to)], changes].concat(), reason)
}

fn discord_fails(server: &str, changes: &[(&str, &str)], reason: &str) -> Result<()> {
    let scene = Scene::prepare("phone")?;
    let from = format!("http://{}", scene.phone.address());
    scene.play(&[&[(&*from, server)], changes].concat(), reason)
}

#[test]
#[ignore = "needs libfaketime"]
fn a_closed_port() -> Result<()> {
    let port = free_port()?;
    mail_fails(port, &[], "refused")?;
    discord_fails(&format!("http://127.0.0.1:{port}"), &[], "refused")
}

#[test]
#[ignore = "needs libfaketime"]
fn a_full_mailbox_or_an_overloaded_discord() -> Result<()> {
    let full = Scripted::start()?;
    for _ in 0..100 {
        full.fail_next(smtp::Fault::Recipient(452));
    }
    mail_fails(full.port(), &[], "452")?;
    let overloaded = Peer::start(Limits::documented())?;
    overloaded.fail_all(Some(discord::Fault::ServerError(503)));
    discord_fails(&format!("http://{}", overloaded.address()), &[], "503")
}

#[test]
#[ignore = "needs libfaketime"]
fn a_wrong_host_name() -> Result<()> {
    let host = format!("host: {NO_HOST}");
    mail_fails(free_port()?, &[("host: localhost", &host)], "lookup")?;
    discord_fails(&format!("https://{NO_HOST}"), &[], "invalid dns name")
}

#[test]
#[ignore = "needs libfaketime and openssl"]
fn an_expired_certificate() -> Result<()> {
    let (folder, port) = (temporary()?, free_port()?);
    let (_server, pem) = with_short_certificate(folder.path(), port)?;
    let root = format!("extra_root_file: {}", pem.display());
    let tls = format!("tls: tls\n    {root}");
    mail_fails(port, &[("tls: none", &tls)], "expired")?;
    let trust = format!("{root}\n    allow_http_loopback:");
    let changes = [("allow_http_loopback:", &*trust)];
    discord_fails(&format!("https://localhost:{port}"), &changes, "expired")
}
