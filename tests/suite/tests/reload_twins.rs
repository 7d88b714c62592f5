//! A router that is reloaded does the same as one that is restarted with the same file. Each
//! top-level key is added, changed and removed once.

#![expect(
    clippy::disallowed_methods,
    reason = "the test edits the router's files, and counts requests in real time"
)]

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_service::lock;
use serde_json::{Value, json};

use crate::reload::{NO_SERIES, Requests, serve};

/// A reload refuses another value of this key, so it has no twin.
const NEEDS_RESTART: &str = "state_dir";
/// The peers that count their requests, and what they answer. A file has their names as addresses.
const PEERS: [(&str, &str); 7] = [
    ("PROMETHEUS_A", NO_SERIES),
    ("PROMETHEUS_B", NO_SERIES),
    ("ALERTMANAGER_A", "[]"),
    ("ALERTMANAGER_B", "[]"),
    ("PARTNER_A", "healthy"),
    ("PARTNER_B", "healthy"),
    ("HEARTBEAT", "OK"),
];
/// The requests are counted for so long. A router asks its partner twice in this time.
const COUNTED_FOR: Duration = Duration::from_secs(5);
/// So many keys are played at the same time, because their routers mostly wait.
const SIDE_BY_SIDE: usize = 6;

/// Two values for each key. `DIR` stands for the router's folder, `PORT` and `SECOND` for its
/// ports. Nothing listens on port 1 of this machine.
fn cases() -> Value {
    let discord = json!({"webhook_url_file": "DIR/webhook", "allow_http_loopback": true});
    let mail = |to: &str| {
        let server = json!({"host": "127.0.0.1", "port": 1, "tls": "none"});
        json!({"from": "router@example.org", "to": {to: "you@example.org"}, "server": server})
    };
    let access = [json!({"bearer_token_file": "DIR/token"}), json!({})];
    let ntfy = json!({"topic_url_file": "DIR/url"});
    let slack =
        json!({"bot_token_file": "DIR/slack", "channel": "#a", "api_url": "http://127.0.0.1:1"});
    let telegram =
        json!({"bot_token_file": "DIR/telegram", "chat_id": "1", "api_url": "http://127.0.0.1:1"});
    let rule = |name: &str| json!([{"source_matchers": [format!("alertname={name}")], "target_matchers": ["severity=warning"]}]);
    let commands = |token| json!({"token_file": token, "api_url": "http://127.0.0.1:1", "allow_http_loopback": true});
    let timing = |storm| json!({"quiet_hours": "off", "settle": "0s", "storm": storm});
    json!({
        "listen": [["127.0.0.1:PORT", "127.0.0.1:SECOND"], ["127.0.0.1:PORT", "127.0.0.2:SECOND"]],
        "external_url": ["http://router.lan", "http://other.lan"],
        "login": [false, true],
        "prometheus": ["PROMETHEUS_A", "PROMETHEUS_B"],
        "prometheus_access": access,
        "alertmanagers": [["ALERTMANAGER_A"], ["ALERTMANAGER_B"]],
        "alertmanager_access": access,
        "endpoint": [
            {"bearer_token_files": ["DIR/token"], "max_body": "1MiB"},
            {"bearer_token_files": ["DIR/token"], "max_body": "2MiB"},
        ],
        "senders": [{"one": {"silent_after": "1h"}}, {"other": {"expect_rules": true}}],
        "discord": [{"phone": discord, "one": discord}, {"phone": discord, "other": discord}],
        "mail": [mail("one"), mail("other")],
        "ntfy": [{"one": ntfy}, {"other": ntfy}],
        "slack": [{"one": slack}, {"other": slack}],
        "telegram": [{"one": telegram}, {"other": telegram}],
        "preview": [false, true],
        "routes": [
            {"targets": ["phone"], "routes": [{"match": ["alertname=Old"], "drop": true}]},
            {"targets": ["phone"], "routes": [{"match": ["alertname=Old"], "targets": ["preview"]}]},
        ],
        "inhibit_rules": [rule("Old"), rule("Other")],
        "timing": [timing(20), timing(30)],
        "retention": [{"ledger": "30d"}, {"ledger": "40d"}],
        "heartbeat": [{"url_file": "DIR/heartbeat"}, {"url_file": "DIR/heartbeat", "every": "1h"}],
        "partner": [
            {"url": "PARTNER_A", "role": "witness"},
            {"url": "PARTNER_B", "role": "witness"},
        ],
        "reactions": [true, false],
        "discord_commands": [commands("DIR/telegram"), commands("DIR/slack")],
        "weekly_report": [["phone"], []],
    })
}

/// The file without a case. Only the phone gets alerts, so that no message waits for a dead target.
fn base() -> Value {
    json!({
        "listen": ["127.0.0.1:PORT"],
        "state_dir": "DIR/state",
        "endpoint": {"bearer_token_files": ["DIR/token"]},
        "discord": {"phone": {"webhook_url_file": "DIR/webhook", "allow_http_loopback": true}},
        "routes": {"targets": ["phone"]},
        "prometheus": "PROMETHEUS_B",
        "alertmanagers": ["ALERTMANAGER_B"],
        "timing": {"quiet_hours": "off", "settle": "0s"},
    })
}

struct Twin {
    router: Router,
    phone: Peer,
    second_port: u16,
    /// The name and the URL of each of [`PEERS`].
    peers: Vec<(&'static str, String)>,
    requests: Arc<Mutex<Requests>>,
}

impl Twin {
    fn start(file: &Value) -> Result<Twin> {
        let phone = Peer::start(Limits::brisk())?;
        let (mut peers, requests) = (Vec::new(), Arc::default());
        for (name, answer) in PEERS {
            peers.push((name, serve(name, answer, &requests)?));
        }

        let mut twin = Twin {
            router: Router::prepare(&Wiring::default().to_discord(&phone))?,
            phone,
            second_port: free_port()?,
            peers,
            requests,
        };
        for (name, secret) in [
            ("url", "http://127.0.0.1:1/topic"),
            ("heartbeat", &twin.with_peers("HEARTBEAT")),
            ("slack", "xoxb-1-2-secret"),
            ("telegram", "123456789:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"),
        ] {
            fs::write(twin.router.config().with_file_name(name), secret)?;
        }

        twin.write(file)?;
        twin.router.start()?;
        twin.post("Old", "firing")?;
        Ok(twin)
    }

    fn with_peers(&self, text: &str) -> String {
        let fill = |text: String, (name, url): &(&str, String)| text.replace(name, url);
        self.peers.iter().fold(text.to_owned(), fill)
    }

    fn write(&self, file: &Value) -> Result<()> {
        let config = self.router.config();
        let folder = config.parent().context("no folder")?;
        let text = self
            .with_peers(&file.to_string())
            .replace("DIR", &folder.display().to_string())
            .replace("PORT", &self.router.port.to_string())
            .replace("SECOND", &self.second_port.to_string());
        Ok(fs::write(config, text)?)
    }

    fn post(&self, name: &str, status: &str) -> Result<()> {
        let (name, host) = name.split_once(' ').unwrap_or((name, "odin"));
        let alert = json!({
            "status": status, "startsAt": "2026-12-01T02:00:00Z",
            "labels": {"alertname": name, "instance": host, "severity": "critical"},
            "annotations": {"summary": format!("{host}: {name} fault")},
        });
        let webhook = json!({
            "version": "4", "groupKey": format!("{name}{host}"), "status": status,
            "receiver": "router", "alerts": [alert],
        });
        let reply = self.router.post(webhook.to_string().as_bytes())?;
        ensure!(reply.status == 200, "{}", reply.text());
        Ok(())
    }

    /// Its series, the alerts of its status, and the messages that have rung. Counters and times
    /// are without their values, because a reload hands those over.
    fn shown(&self) -> Result<BTreeSet<String>> {
        let mut shown = BTreeSet::new();
        let mut page = http::get(&self.router.url("/metrics"))?.text();
        for (name, url) in &self.peers {
            page = page.replace(url.trim_start_matches("http://"), name);
        }
        for line in page.lines().filter(|line| !line.starts_with('#')) {
            let (series, _) = line.rsplit_once(' ').context("no sample")?;
            let family = series.split('{').next().context("no name")?;
            let counts = ["_total", "_seconds", "_bytes", "_bucket", "_sum", "_count"];
            let is_running = counts.iter().any(|end| family.ends_with(end));
            shown.insert(if is_running { series } else { line }.to_owned());
        }

        let bearer = format!("Bearer {}", self.router.token());
        let status = http::send(
            "GET",
            &self.router.url("/v1/status"),
            &[("Authorization", &bearer)],
            b"",
        )?;
        let status: Value = serde_json::from_str(&status.text())?;
        texts("status", &status, &mut shown);

        let messages = self.phone.messages();
        let rung = messages.iter().filter(|message| message.rang());
        shown.insert(format!("{} messages have rung", rung.count()));
        Ok(shown)
    }
}

/// Adds each text and each switch of a JSON value with its path, and without its digits.
fn texts(path: &str, value: &Value, to: &mut BTreeSet<String>) {
    match value {
        Value::Object(map) => {
            for (key, value) in map {
                texts(&format!("{path}.{key}"), value, to);
            }
        }
        Value::Array(list) => list.iter().for_each(|value| texts(path, value, to)),
        Value::Number(_) => {}
        _ => drop(to.insert(format!("{path}={value}").replace(char::is_numeric, ""))),
    }
}

#[test]
fn each_key_of_the_schema_has_a_case() -> Result<()> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../schemas/router.schema.json");
    let schema: Value = serde_json::from_slice(&fs::read(path)?)?;
    let keys = |map: &Value| {
        BTreeSet::from_iter(
            map.as_object()
                .into_iter()
                .flatten()
                .map(|(key, _)| key.clone()),
        )
    };

    let mut covered = keys(&cases());
    covered.insert(NEEDS_RESTART.to_owned());
    assert_eq!(covered, keys(&schema["properties"]));
    Ok(())
}

/// Takes one router through the values of a key by reloads, and one by restarts.
fn play(key: &str, values: &[Value]) -> Result<()> {
    let mut without = base();
    if key == "prometheus" || key == "alertmanagers" {
        without.as_object_mut().context("no map")?.remove(key);
    }
    let reloaded = Twin::start(&without)?;
    let mut restarted = Twin::start(&without)?;
    ensure_same(&reloaded, &restarted)?;

    let mut files = Vec::new();
    for value in values {
        let mut file = base();
        file[key] = value.clone();
        files.push(file);
    }
    files.push(without);

    for (number, file) in files.iter().enumerate() {
        reloaded.write(file)?;
        reloaded.router.program("reload")?.run(DEFAULT_TIMEOUT)?;
        restarted.router.terminate(DEFAULT_TIMEOUT)?;
        restarted.write(file)?;
        restarted.router.start()?;

        for twin in [&reloaded, &restarted] {
            twin.post(&format!("New host{number}"), "firing")?;
        }
        ensure_same(&reloaded, &restarted).with_context(|| file.to_string())?;
        ensure_same_requests([&reloaded, &restarted]).with_context(|| file.to_string())?;
    }
    Ok(())
}

/// Waits until both have sent all that was due, and show the same.
fn ensure_same(reloaded: &Twin, restarted: &Twin) -> Result<()> {
    let (mut one, mut other) = (BTreeSet::new(), BTreeSet::new());
    let is_waiting = |line: &String| line.contains("_queue_depth") && !line.ends_with(" 0");
    let same = until("the same", DEFAULT_TIMEOUT, || {
        (one, other) = (reloaded.shown().ok()?, restarted.shown().ok()?);
        (one == other && !one.iter().any(is_waiting)).then_some(())
    });
    same.with_context(|| {
        format!(
            "only after the reload: {:#?}\nonly after the restart: {:#?}\nwaiting: {:?}",
            Vec::from_iter(one.difference(&other)),
            Vec::from_iter(other.difference(&one)),
            Vec::from_iter(one.iter().filter(|line| is_waiting(line))),
        )
    })
}

/// Waits until each peer gets as many requests from both. One more is no difference, because their
/// timers do not run in step.
fn ensure_same_requests(twins: [&Twin; 2]) -> Result<()> {
    let count = |twin: &Twin| {
        let mut requests = lock(&twin.requests).clone();
        requests.insert("discord", twin.phone.requests().len());
        requests
    };
    let mut counts = Vec::new();
    let same = until("the same requests", DEFAULT_TIMEOUT, || {
        let before = twins.map(count);
        thread::sleep(COUNTED_FOR);
        let after = twins.map(count);

        let of = |all: &Requests, name| all.get(name).copied().unwrap_or_default();
        let new = |name| [0, 1].map(|twin| of(&after[twin], name) - of(&before[twin], name));
        let names = PEERS.iter().map(|(name, _)| *name).chain(["discord"]);
        counts = names.map(|name| (name, new(name))).collect();
        let agree = |(_, [one, other]): &(&str, [usize; 2])| one.abs_diff(*other) <= 1;
        counts.iter().all(agree).then_some(())
    });
    same.with_context(|| format!("requests after the reload and the restart: {counts:?}"))
}

#[test]
fn a_reload_ends_where_a_restart_does() {
    let cases = cases();
    let left = Mutex::new(cases.as_object().unwrap().iter());
    let differences = Mutex::new(Vec::new());
    let next = || lock(&left).next();
    let play_the_rest = || {
        while let Some((key, values)) = next() {
            if let Err(error) = play(key, values.as_array().unwrap()) {
                lock(&differences).push(format!("{key}: {error:#}"));
            }
        }
    };
    thread::scope(|scope| (0..SIDE_BY_SIDE).for_each(|_| drop(scope.spawn(play_the_rest))));

    let differences = lock(&differences);
    assert!(differences.is_empty(), "{}", differences.join("\n\n"));
}

#[test]
fn a_kill_after_a_reload_replays_no_webhook_by_the_new_routes() -> Result<()> {
    let mut twin = Twin::start(&base())?;
    let drop = |name: &str| {
        let mut file = base();
        file["routes"]["routes"] = json!([{"match": [format!("alertname={name}")], "drop": true}]);
        file
    };
    twin.write(&drop("Dropped"))?;
    twin.router.program("reload")?.run(DEFAULT_TIMEOUT)?;
    twin.post("Dropped", "firing")?;
    twin.write(&drop("Other"))?;
    twin.router.program("reload")?.run(DEFAULT_TIMEOUT)?;

    twin.router.kill()?;
    twin.router.start()?;
    let status = twin.router.program("status")?.run(DEFAULT_TIMEOUT)?;
    ensure!(
        status.contains("Old fault") && !status.contains("Dropped"),
        "{status}"
    );
    Ok(())
}
