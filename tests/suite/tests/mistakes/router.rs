//! The columns of the router. It runs as a user without rights, with the arguments and the paths of
//! its unit or its pod, in a mount namespace.
//!
//! `router_faults` shows that Alertmanager rings for a router that is down.

#![expect(
    clippy::disallowed_methods,
    reason = "the test makes the files of the router's machine"
)]

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::peer::provide;
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use serde::Deserialize as _;
use serde_json::Value;
use tempfile::TempDir;

use super::{Files, MISTAKES, Mistake, WHENS, When};
use crate::actions::webhook;
use crate::chart_commands::items;

const FILE: &str = "/etc/gjallarhorn/router.yaml";
const STATE: &str = "/var/lib/gjallarhorn-router";
/// `$0` is the folder with the machine's files, and `$1` the program.
const ENTER: &str = r#"mount --bind "$1" "$0/etc/program" && shift
mount --bind "$0/var/lib" /var/lib && mount --rbind "$0/etc" /etc
exec setpriv --reuid 65534 --regid 65534 --clear-groups /etc/program "$@""#;

/// What an installation gives to the router.
#[derive(Clone)]
struct Installation {
    /// The arguments after `serve`.
    flags: Vec<String>,
    environment: Vec<(String, String)>,
    configuration: String,
    /// The file with the URL of the webhook.
    secret: Option<String>,
    /// What the message about a refused file advises.
    advice: &'static str,
}

/// The unit, and the package's file with a target.
fn package(port: u16) -> Result<Installation> {
    let read = |path| fs::read_to_string(checkout().join(path));
    let unit = read("deploy/systemd/gjallarhorn-router.service")?;
    let value = |key| unit.lines().find_map(|line| line.strip_prefix(key));
    let flags = value("ExecStart=/usr/bin/gjallarhorn-router serve").context("no command")?;
    let state = value("StateDirectory=").context("no state")?;
    let secret = "/etc/gjallarhorn/discord-url";
    let own = format!(
        "listen: ['127.0.0.1:{port}']\ntiming: {{settle: 0s}}\n\
         discord:\n  phone:\n    allow_http_loopback: true\n    webhook_url_file: {secret}\n"
    );
    Ok(Installation {
        flags: flags.split_whitespace().map(str::to_owned).collect(),
        environment: vec![("STATE_DIRECTORY".into(), format!("/var/lib/{state}"))],
        configuration: read("deploy/debian/router.yaml")? + &own,
        secret: Some(secret.to_owned()),
        advice: "sudo systemctl reload gjallarhorn-router",
    })
}

fn render(values: &str) -> Result<Vec<Value>> {
    let folder = temporary()?;
    Program::new("helm", provide("conda.sh", &["which", "helm"])?)
        .args(["template", "gjallarhorn", "-n", "gjallarhorn"])
        .arg(checkout().join("deploy/helm/gjallarhorn"))
        .args(["--output-dir=.", "--set", values])
        .within(folder.path())
        .run(DEFAULT_TIMEOUT)?;
    let text = fs::read_to_string(folder.path().join("gjallarhorn/templates/router.yaml"))?;
    let objects = yaml_serde::Deserializer::from_str(&text).map(Value::deserialize);
    Ok(objects.collect::<Result<_, _>>()?)
}

/// The pod of the chart. Without `monitoring`, it asks no server of a cluster.
fn chart_with(port: u16, target: &str) -> Result<Installation> {
    let objects = render(&format!(
        "monitoring.enabled=false,router.config.listen={{127.0.0.1:{port}}},router.config.timing.settle=0s,{target}"
    ))?;
    let of_kind = |kind: &str| {
        objects
            .iter()
            .find(|one| one["kind"] == kind)
            .context("no object")
    };
    let text = |value: &Value| value.as_str().unwrap_or("pi-1").to_owned();
    let container = &of_kind("StatefulSet")?["spec"]["template"]["spec"]["containers"][0];
    let mounts = items(&container["volumeMounts"]).map(|mount| text(&mount["mountPath"]));
    let mounts = Vec::from_iter(mounts);
    ensure!(mounts[0] == FILE && mounts[2] == STATE, "{mounts:?}");
    let variable = |one: &Value| (text(&one["name"]), text(&one["value"]));
    Ok(Installation {
        flags: items(&container["args"]).skip(1).map(text).collect(),
        environment: items(&container["env"]).map(variable).collect(),
        configuration: text(&of_kind("ConfigMap")?["data"]["router.yaml"]),
        secret: mounts.get(3).map(|folder| format!("{folder}/url")),
        advice: "revert the commit",
    })
}

fn chart(port: u16) -> Result<Installation> {
    let target = "discordSecret=discord,router.config.discord.phone.allow_http_loopback=true";
    chart_with(port, target)
}

/// A machine or a pod with the router's files.
struct Machine {
    root: TempDir,
    installation: Installation,
    port: u16,
    phone: Peer,
}

impl Machine {
    fn new(installation: &Installation, port: u16) -> Result<Machine> {
        let machine = Machine {
            root: temporary()?,
            installation: installation.clone(),
            port,
            phone: Peer::start(Limits::documented())?,
        };
        machine.write("/etc/program", "")?;
        machine.write(FILE, &installation.configuration)?;
        machine.write(machine.secret()?, &machine.phone.url())?;
        machine.add_folder(STATE)?;
        Ok(machine)
    }

    fn secret(&self) -> Result<&str> {
        self.installation.secret.as_deref().context("no secret")
    }

    fn path(&self, inside: &str) -> PathBuf {
        self.root.path().join(inside.trim_start_matches('/'))
    }

    fn write(&self, inside: &str, text: &str) -> Result<()> {
        let path = self.path(inside);
        fs::create_dir_all(path.parent().context("no folder")?)?;
        Ok(fs::write(path, text)?)
    }

    /// A folder of the router's user.
    fn add_folder(&self, inside: &str) -> Result<()> {
        let path = self.path(inside);
        fs::create_dir_all(&path)?;
        Ok(std::os::unix::fs::chown(path, Some(65534), None)?)
    }

    fn program(&self, verb: &str) -> Result<Program> {
        let mut command = Program::new("router", "unshare")
            .args(["--mount", "sh", "-ec", ENTER])
            .arg(self.root.path())
            .arg(program("gjallarhorn-router")?);
        for (name, value) in &self.installation.environment {
            command = command.env(name, value);
        }
        Ok(command.arg(verb).args(&self.installation.flags))
    }

    fn run(&self, verb: &str) -> Result<String> {
        self.program(verb)?.run(DEFAULT_TIMEOUT)
    }

    fn url(&self, path: &str) -> String {
        format!("http://127.0.0.1:{}{path}", self.port)
    }

    fn start(&self) -> Result<Running> {
        let mut router = self.program("serve")?.start()?;
        router.wait_for_http(&self.url("/-/healthy"), 200, DEFAULT_TIMEOUT)?;
        Ok(router)
    }

    fn shows(&self, text: &str) -> Result<Message> {
        let has_text = |message: &Message| message.content().contains(text);
        self.phone.wait_for_message(text, DEFAULT_TIMEOUT, has_text)
    }

    fn delivers(&self) -> Result<()> {
        let body = webhook().to_string();
        http::post(&self.url("/v1/alertmanager"), &[], body.as_bytes())?;
        self.shows("pool tank").map(drop)
    }

    /// The first of the two results.
    fn watches_and_names_the_file(&self) -> Result<()> {
        let message = self.shows("router.yaml")?;
        let text = message.everything();
        ensure!(
            message.rang() && text.contains(self.installation.advice),
            "{text}"
        );
        ensure!(!text.contains("delete pod"), "{text}");
        self.delivers()?;
        ensure!(self.run("check").is_err(), "check passes");
        let messages = self.phone.messages();
        let has_end = messages.iter().any(|one| one.content().contains('✅'));
        ensure!(messages.len() == 2 && !has_end, "{messages:?}");
        Ok(())
    }

    /// The second one. Its log says why.
    fn is_down(&self, why: &str) -> Result<()> {
        let mut router = self.program("serve")?.start()?;
        ensure!(!router.ended(DEFAULT_TIMEOUT)?.success());
        ensure!(router.log().contains(why), "{}", router.log());
        ensure!(self.run("check").is_err(), "check passes");
        ensure!(self.phone.messages().is_empty());
        Ok(())
    }

    fn play(&self, mistake: Mistake, when: When) -> Result<()> {
        let files = Files::read(&self.path(FILE), &self.path(self.secret()?))?;
        let mut router = self.start()?;
        self.run("check")?;
        files.make(mistake)?;
        if when == When::Running {
            ensure!(self.run("reload").is_err(), "the reload works");
        } else {
            router.terminate(DEFAULT_TIMEOUT)?;
            // The only target has lost its secret.
            if mistake == Mistake::SecretGone {
                self.is_down(self.secret()?)?;
                files.repair()?;
                let _router = self.start()?;
                return self.delivers();
            }
            router = self.start()?;
        }
        self.watches_and_names_the_file()
            .with_context(|| router.log())?;
        files.repair()?;
        self.run("reload")?;
        self.shows("✅")?;
        self.run("check").map(drop)
    }
}

fn play_all(install: fn(u16) -> Result<Installation>) -> Result<()> {
    let port = free_port()?;
    let installation = install(port)?;
    for mistake in MISTAKES {
        for when in WHENS {
            let played = Machine::new(&installation, port)?.play(mistake, when);
            played.with_context(|| format!("{mistake:?}, {when:?}"))?;
        }
    }
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn with_the_package() -> Result<()> {
    play_all(package)
}

#[test]
#[ignore = "needs root and Helm"]
fn with_the_chart() -> Result<()> {
    play_all(chart)
}

#[test]
#[ignore = "needs root and Helm"]
fn a_commit_that_loses_the_secret_stops_the_router_until_the_copy_is_deleted() -> Result<()> {
    let port = free_port()?;
    let mut pod = Machine::new(&chart(port)?, port)?;
    pod.start()?.terminate(DEFAULT_TIMEOUT)?;
    fs::remove_file(pod.path(pod.secret()?))?;
    pod.installation = chart_with(port, "discordSecret=")?;
    ensure!(pod.installation.secret.is_none());
    pod.write(FILE, &pod.installation.configuration)?;
    pod.is_down("has lost its last target")?;
    fs::remove_file(pod.path(STATE).join("last-good.yaml"))?;
    let _router = pod.start()?;
    pod.run("check").map(drop)
}

#[test]
#[ignore = "needs root"]
fn a_service_with_its_state_on_another_disk_finds_the_copy_of_an_empty_file() -> Result<()> {
    let port = free_port()?;
    let mut installation = package(port)?;
    installation.configuration += "state_dir: /var/lib/other-disk\n";
    let machine = Machine::new(&installation, port)?;
    machine.add_folder("/var/lib/other-disk")?;
    machine.play(Mistake::Empty, When::Restarted)
}
