//! What another machine gets from each route of both programs, if it has no secret.

use std::collections::BTreeSet;
use std::fs;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::debian::NETWORK;
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::http::{self, Reply};
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::place::{checkout, program, temporary};
use gjallarhorn_rig::process::Running;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::tree;
use serde::Deserialize as _;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::actions::webhook;

/// What a route does with the request of a stranger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Gets {
    /// The same as this host.
    Answer,
    /// This status.
    Status(u16),
    /// 401 if the router has a token. In a cluster, the NetworkPolicy takes its place.
    AnswerWithoutToken,
}
use Gets::{Answer, AnswerWithoutToken, Status};

/// The method, the route, what the request adds to its path, and the result. `GROUP` is an alert
/// that is open.
type Row = (&'static str, &'static str, &'static str, Gets);

const EXPORTER: [Row; 14] = [
    ("GET", "/", "", Answer),
    ("GET", "/metrics", "", Answer),
    ("GET", "/-/healthy", "", Answer),
    ("GET", "/-/ready", "", Answer),
    ("GET", "/v1/quorum", "", Answer),
    ("POST", "/v1/quorum", "", Answer),
    ("GET", "/v1/safe-to-stop", "?node=pi-2", Answer),
    ("POST", "/v1/safe-to-stop", "?node=pi-2", Answer),
    // Without a signature, this host is refused too.
    ("GET", "/v1/quorum/members", "?node=pi-2", Answer),
    ("GET", "/ping", "/wrong-key/dumps", Status(404)),
    ("POST", "/ping", "/wrong-key/dumps", Status(404)),
    ("GET", "/explain", "/backup", Status(403)),
    ("GET", "/v1/status", "", Status(403)),
    ("POST", "/-/reload", "", Status(403)),
];

const ROUTER: [Row; 35] = [
    ("GET", "/", "", Status(200)),
    ("GET", "/wall", "", Status(200)),
    ("GET", "/history", "", Status(200)),
    ("GET", "/preview", "", Status(200)),
    ("GET", "/runbooks", "/ZfsPoolDegraded", Status(200)),
    ("GET", "/manual", "/docs/etcd.md", Status(200)),
    ("GET", "/v1/ledger", "", Status(200)),
    ("GET", "/metrics", "", Status(200)),
    ("GET", "/-/healthy", "", Status(200)),
    ("GET", "/-/ready", "", Status(200)),
    ("GET", "/alert", "/GROUP", Status(200)),
    ("POST", "/alert", "/GROUP", Status(403)),
    ("GET", "/login", "", Status(200)),
    ("POST", "/login", "", Status(403)),
    // These lead to the login.
    ("GET", "/maintenance", "/odin/120", Status(303)),
    ("GET", "/close", "/GROUP", Status(303)),
    ("GET", "/unsilence", "/00", Status(303)),
    ("POST", "/unsilence", "/00", Status(403)),
    ("POST", "/maintenance", "/odin/120", Status(403)),
    ("POST", "/close", "/GROUP", Status(403)),
    ("GET", "/act", "/ack/GROUP/99999999999/00", Status(403)),
    ("POST", "/act", "/ack/GROUP/99999999999/00", Status(403)),
    // With a wrong signature it is the same as `/alert`.
    ("GET", "/act/open", "/GROUP/99999999999/00", Status(200)),
    ("POST", "/act/open", "/GROUP/99999999999/00", Status(403)),
    ("POST", "/v1/maintenance", "?host=odin&time=2h", Status(401)),
    ("POST", "/v1/close", "?what=odin", Status(401)),
    ("POST", "/v1/login", "", Status(401)),
    ("GET", "/v1/status", "", Status(401)),
    ("GET", "/v1/configuration", "", Status(401)),
    ("GET", "/v1/discord-commands", "", Status(401)),
    ("GET", "/v1/explain", "?what=odin", Status(401)),
    ("POST", "/-/reload", "", Status(401)),
    ("POST", "/v1/alertmanager", "", AnswerWithoutToken),
    ("GET", "/v1/senders", "", AnswerWithoutToken),
    ("GET", "/v1/partner", "", AnswerWithoutToken),
];

/// The name of a file that only this host may learn.
const PRIVATE_FILE: &str = "tax-return.pdf";
const TOKEN: &str = "planted-token";

/// A host with one program, and a stranger in its network.
struct Scene {
    host: Namespaces,
    stranger: Namespaces,
    folder: TempDir,
}

impl Scene {
    fn new() -> Result<Scene> {
        let host = Namespaces::new("host")?;
        let stranger = Namespaces::new("stranger")?;
        host.shell(&format!(
            "ip link add eth0 type veth peer name eth0 netns {}",
            stranger.pid()
        ))?;
        for (machine, number) in [(&host, 2), (&stranger, 3)] {
            machine.shell(&format!(
                "ip address add {NETWORK}.{number}/24 dev eth0 && ip link set eth0 up"
            ))?;
        }

        let folder = temporary()?;
        fs::create_dir(folder.path().join("host"))?;
        fs::create_dir(folder.path().join("state"))?;
        Ok(Scene {
            host,
            stranger,
            folder,
        })
    }

    /// Writes a file, and returns its path.
    fn write(&self, name: &str, text: &str) -> Result<String> {
        let path = self.folder.path().join(name);
        fs::create_dir_all(path.parent().context("no folder")?)?;
        fs::write(&path, text)?;
        Ok(path.display().to_string())
    }

    fn start(&self, name: &str, arguments: &[String], config: &str, port: u16) -> Result<Running> {
        let arguments = arguments.iter().map(|one| one.replace("/host", "host"));
        let mut running = self
            .host
            .program(name, "env")
            .arg("--chdir")
            .arg(self.folder.path())
            .arg(program(name)?)
            .args(arguments)
            .args(["--log.level=debug", "--state-dir=state", "--config"])
            .arg(self.write("config.yaml", config)?)
            .start()?;

        running.wait_for_line("listening", DEFAULT_TIMEOUT)?;
        until("the program", DEFAULT_TIMEOUT, || {
            let reply = self.ask_here("GET", port, "/-/ready", "").ok()?;
            (reply.status == 200).then_some(())
        })?;
        Ok(running)
    }

    fn ask_here(&self, method: &str, port: u16, path: &str, body: &str) -> Result<Reply> {
        let url = format!("http://127.0.0.1:{port}{path}");
        let bearer = format!("Bearer {TOKEN}");
        let headers = [("Authorization", bearer.as_str())];
        self.host
            .beside(|| http::send(method, &url, &headers, body.as_bytes()))
    }

    /// With the headers that would make a careless server take it for this host.
    fn ask_as_stranger(&self, method: &str, port: u16, path: &str, body: &str) -> Result<Reply> {
        let url = format!("http://{NETWORK}.2:{port}{path}");
        let headers = [("X-Forwarded-For", "127.0.0.1")];
        self.stranger
            .beside(|| http::send(method, &url, &headers, body.as_bytes()))
    }

    /// Asks each row, and fails unless the program has exactly these routes.
    fn ensure_table(&self, running: &Running, port: u16, rows: &[Row], group: &str) -> Result<()> {
        let has_token = self.folder.path().join("token").exists();
        let mut wrong = Vec::new();
        for &(method, route, rest, gets) in rows {
            let path = format!("{route}{}", rest.replace("GROUP", group));
            let body = self.body_for(method, port, &path)?;
            let reply = self.ask_as_stranger(method, port, &path, &body)?;
            let expected = match gets {
                Status(status) => status,
                AnswerWithoutToken if has_token => 401,
                Answer | AnswerWithoutToken => self.ask_here(method, port, &path, &body)?.status,
            };
            if reply.status != expected || reply.text().contains(PRIVATE_FILE) {
                wrong.push(format!("{method} {path}: {}, not {expected}", reply.status));
            }
        }
        ensure!(wrong.is_empty(), "{wrong:#?}");

        let listed = rows.iter().map(|row| format!("{} {}", row.0, row.1));
        assert_eq!(routes_of(running), listed.collect());
        Ok(())
    }

    /// A stranger first opens the page, and then presses its button.
    fn body_for(&self, method: &str, port: u16, path: &str) -> Result<String> {
        if method == "GET" {
            return Ok(String::new());
        }
        if path == "/v1/alertmanager" {
            return Ok(json!({"alerts": []}).to_string());
        }

        let page = self.ask_as_stranger("GET", port, path, "")?.text();
        let ticket = between(&page, "name=\"form\" value=\"").unwrap_or_default();
        Ok(format!("form={ticket}&do=ack&code=12345678"))
    }

    /// Opens an alert, asks the table, and fails if the alert is no longer open and unmuted.
    fn ensure_router(&self, running: &Running) -> Result<()> {
        let alert = webhook().to_string();
        let sent = self.ask_here("POST", 19193, "/v1/alertmanager", &alert)?;
        ensure!(sent.status == 200, "{}", sent.text());
        let page = self.ask_here("GET", 19193, "/", "")?.text();
        let group = between(&page, "href=\"/alert/").context("no alert is open")?;

        self.ensure_table(running, 19193, &ROUTER, group)?;

        let page = self.ask_here("GET", 19193, "/", "")?.text();
        ensure!(page.contains("🔴 odin: pool tank"), "{page}");
        for sign in ["No messages about", "Muted", "somebody is on it"] {
            ensure!(!page.contains(sign), "{page}");
        }
        Ok(())
    }
}

/// The text between `start` and the next quote.
fn between<'a>(text: &'a str, start: &str) -> Option<&'a str> {
    text.split_once(start)?.1.split('"').next()
}

/// `METHOD PATH` of each route that a program has logged at its start.
fn routes_of(running: &Running) -> BTreeSet<String> {
    let log = running.log();
    let fields = log
        .lines()
        .filter_map(|line| line.split_once("msg=route method="));
    fields
        .map(|(_, fields)| fields.replace(" path=", " "))
        .collect()
}

/// The arguments of a package's service, and its file.
fn of_package(short: &str) -> Result<(Vec<String>, String)> {
    let deploy = checkout().join("deploy");
    let unit = tree::read(&deploy.join(format!("systemd/gjallarhorn-{short}.service")))?;
    let command = unit
        .lines()
        .find_map(|line| line.strip_prefix("ExecStart="))
        .context("no command")?;
    let arguments = command.split(' ').skip(1).map(str::to_owned).collect();
    Ok((
        arguments,
        tree::read(&deploy.join(format!("debian/{short}.yaml")))?,
    ))
}

/// The same for a part of the chart. Kustomize's parts are what Helm renders by default.
fn of_chart(part: &str) -> Result<(Vec<String>, String)> {
    let file = checkout().join(format!("deploy/kustomize/parts/{part}/manifests.yaml"));
    let text = tree::read(&file)?;
    let objects = yaml_serde::Deserializer::from_str(&text)
        .map(Value::deserialize)
        .collect::<Result<Vec<_>, _>>()?;

    let arguments = objects
        .iter()
        .map(|object| &object["spec"]["template"]["spec"]["containers"][0]["args"])
        .find(|arguments| arguments[0] == "serve")
        .context("no container serves")?;
    let config = objects
        .iter()
        .find_map(|object| object["data"].as_object()?.values().next()?.as_str())
        .context("no configuration")?;
    Ok((Vec::deserialize(arguments)?, config.to_owned()))
}

#[test]
#[ignore = "needs root"]
fn the_exporter_of_the_package_lists_no_files_and_takes_no_reload() -> Result<()> {
    let scene = Scene::new()?;
    let (mut arguments, mut config) = of_package("exporter")?;
    arguments.push("--root=host".into());
    // `explain` lists the files of a directory in which no name fits.
    scene.write(&format!("host/srv/dumps/{PRIVATE_FILE}"), "private")?;
    config += "backup: {targets: {dumps: {files: {newest-in: /srv/dumps, name: '*.sql'}}}}\n";

    let running = scene.start("gjallarhorn-exporter", &arguments, &config, 19134)?;
    let here = scene.ask_here("GET", 19134, "/explain/backup", "")?.text();
    ensure!(here.contains(PRIVATE_FILE), "{here}");
    scene.ensure_table(&running, 19134, &EXPORTER, "")
}

#[test]
#[ignore = "needs root"]
fn the_exporters_of_the_chart_list_no_files_and_take_no_reload() -> Result<()> {
    for (part, port) in [("exporter", 19134), ("quorum", 19137)] {
        let scene = Scene::new()?;
        let (arguments, config) = of_chart(part)?;
        let running = scene.start("gjallarhorn-exporter", &arguments, &config, port)?;
        scene.ensure_table(&running, port, &EXPORTER, "")?;
    }
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn a_user_of_the_exporter_gets_all_pages() -> Result<()> {
    let scene = Scene::new()?;
    let (mut arguments, config) = of_package("exporter")?;
    // The password is `secret`.
    let users =
        "basic_auth_users: {owner: '$2y$04$a0S5fbHig2xK3pijCi.wQuhve6YSyXgh1C75FL3b1dXUFWOuuScRy'}";
    let users = scene.write("web.yaml", users)?;
    arguments.extend(["--root=host".into(), format!("--web.config.file={users}")]);
    let _running = scene.start("gjallarhorn-exporter", &arguments, &config, 19134)?;

    for (method, path) in [("GET", "/v1/status"), ("POST", "/-/reload")] {
        assert_eq!(scene.ask_as_stranger(method, 19134, path, "")?.status, 401);
        let url = format!("http://{NETWORK}.2:19134{path}");
        let user = [("Authorization", "Basic b3duZXI6c2VjcmV0")];
        let reply = scene
            .stranger
            .beside(|| http::send(method, &url, &user, b""))?;
        assert_eq!(reply.status, 200, "{}", reply.text());
    }
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn nobody_mutes_the_router_of_the_package() -> Result<()> {
    let scene = Scene::new()?;
    let (arguments, mut config) = of_package("router")?;
    let closed = scene.start("gjallarhorn-router", &arguments, &config, 19193)?;
    ensure!(scene.ask_as_stranger("GET", 19193, "/", "").is_err());
    drop(closed);

    // The least with which it listens for other machines.
    let token = scene.write("token", TOKEN)?;
    config += &format!("listen: [':19193']\nendpoint: {{bearer_token_files: [{token}]}}\n");
    let running = scene.start("gjallarhorn-router", &arguments, &config, 19193)?;
    scene.ensure_router(&running)
}

#[test]
#[ignore = "needs root"]
fn nobody_mutes_the_router_of_the_chart() -> Result<()> {
    let scene = Scene::new()?;
    let discord = scene.host.beside(|| Peer::start(Limits::documented()))?;
    let secret = scene.write("url", &discord.tls_url())?;
    let (arguments, config) = of_chart("router")?;
    let config = config.replace("/etc/gjallarhorn/secrets/discord/url", &secret);

    let running = scene.start("gjallarhorn-router", &arguments, &config, 19193)?;
    scene.ensure_router(&running)
}
