//! The router of the chart beside an Alertmanager whose routes do not lead to it, and the port of
//! its pages.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Exporter, Machine, Pace, Prometheus, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::tree;
use serde_json::{Value, json};

use crate::lost_end;

const MINUTES: Duration = Duration::from_secs(360);

fn in_pod(router: &Router, verb: &str, chart: &Value) -> Result<Program> {
    let program = router.program(verb)?.env("NODE_IP", "192.168.1.11");
    Ok(program.env("GJALLARHORN_CHART", chart.to_string()))
}

fn serve(router: &Router, chart: &Value) -> Result<Running> {
    let program = in_pod(router, "serve", chart)?;
    let mut running = program.arg("--allow-unauthenticated").start()?;
    running.wait_for_http(&router.url("/-/healthy"), 200, DEFAULT_TIMEOUT)?;
    Ok(running)
}

fn edit(router: &Router, change: impl Fn(String) -> String) -> Result<()> {
    let text = tree::read(&router.config())?;
    Ok(std::fs::write(router.config(), change(text))?)
}

#[test]
fn without_a_token_the_port_of_the_pages_has_no_other_route() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let wiring = Wiring {
        settle: "0s",
        ..Wiring::default()
    };
    let router = Router::prepare(&wiring.to_discord(&phone))?;
    let pages = free_port()?;
    let chart = json!({"pagesPort": pages, "nodePort": 30193});
    let status = |port: u16, route: &str| -> Result<u16> {
        let (method, path) = route.split_once(' ').context("no method")?;
        let body = r#"{"alerts": [{"labels": {"alertname": "A", "severity": "critical"}}]}"#;
        let url = format!("http://127.0.0.1:{port}{path}");
        Ok(http::send(method, &url, &[], body.as_bytes())?.status)
    };
    let others = [
        "POST /v1/alertmanager",
        "POST /v1/alertmanager/other",
        "POST /-/reload",
        "POST /v1/maintenance?host=odin&time=1h",
        "POST /v1/close",
        "POST /v1/login",
        "GET /v1/senders",
        "GET /v1/status",
        "GET /v1/configuration",
    ];

    let running = serve(&router, &chart)?;
    for route in others {
        assert_eq!(status(pages, route)?, 401, "with a token: {route}");
    }
    drop(running);

    let token = format!(
        "endpoint:\n  bearer_token_files: [{}]\n",
        router.token_file().display()
    );
    edit(&router, |text| text.replace(&token, ""))?;
    let _running = serve(&router, &chart)?;
    for route in others.into_iter().chain(["GET /v1/ledger"]) {
        assert_eq!(status(pages, route)?, 404, "{route}");
    }
    for route in [
        "GET /",
        "GET /wall",
        "GET /history",
        "GET /runbooks/RouterDown",
    ] {
        assert_eq!(status(pages, route)?, 200, "{route}");
    }
    assert_eq!(status(pages, "GET /maintenance/odin")?, 303, "the login");

    // The first port takes webhooks as before, and the buttons lead to the node.
    assert_eq!(status(router.port, others[0])?, 200);
    phone.wait_for_message("a button", DEFAULT_TIMEOUT, |message| {
        message.everything().contains("http://192.168.1.11:30193/")
    })?;
    Ok(())
}

#[test]
fn check_names_a_time_zone_that_does_not_exist() -> Result<()> {
    let router = Router::prepare(&Wiring::default())?;
    for (zone, is_named) in [("Europe/Berln", true), ("Europe/Berlin", false)] {
        let check = in_pod(&router, "check", &json!({}))?.env("TZ", zone);
        let said = check.arg("--offline").run(DEFAULT_TIMEOUT)?;
        assert_eq!(said.contains("no time zone"), is_named, "{said}");
    }
    Ok(())
}

#[test]
fn alerts_and_check_both_read_the_settings_of_the_chart() -> Result<()> {
    let router = Router::prepare(&Wiring::default())?;
    let folder = router.config().with_file_name("chart");
    std::fs::create_dir(&folder)?;
    let run = |verb| in_pod(&router, verb, &json!({}))?.run(DEFAULT_TIMEOUT);

    std::fs::write(folder.join("alerts.yaml"), "alerts: {ZfsPoolCapacity: 93}")?;
    let listed = run("alerts")?;
    for words in ["threshold: 93*", "in the chart's values"] {
        ensure!(listed.contains(words), "{listed}");
    }

    std::fs::write(folder.join("alerts.yaml"), "alerts: {NoSuchAlert: 93}")?;
    for verb in ["alerts", "check"] {
        let error = run(verb).err().context("it does not read the file")?;
        ensure!(format!("{error:#}").contains("NoSuchAlert"), "{error:#}");
    }
    Ok(())
}

/// A pool with its exporter, Prometheus, and the owner's Alertmanager.
struct Stack {
    machine: Machine,
    phone: Peer,
    router: Router,
    running: Option<Running>,
    alertmanager: Alertmanager,
    _programs: (Exporter, Prometheus),
}

/// The owner's receiver gets all alerts, and a critical one inhibits every warning.
fn owners_configuration() -> Value {
    let webhook = json!({"url": "http://127.0.0.1:1/"});
    json!({
        "route": {"receiver": "mine", "group_by": ["namespace"], "routes": []},
        "receivers": [{"name": "mine", "webhook_configs": [webhook]}],
        "inhibit_rules": [{"source_matchers": ["severity=critical"], "target_matchers": ["severity=warning"]}],
    })
}

impl Stack {
    fn start() -> Result<Stack> {
        let machine = Machine::new("2.3.9/healthy")?;
        let exporter = Exporter::start(&machine.root())?;
        let phone = Peer::start(Limits::documented())?;
        let alertmanager = Alertmanager::configured(&owners_configuration().to_string())?;
        let router = Router::prepare(&Wiring::default().to_discord(&phone))?;
        let hosts = [(exporter.port, "odin".to_owned())];
        let prometheus = Prometheus::start(&hosts, Pace::Shipped, Some((&router, &alertmanager)))?;

        let [first, second] = [prometheus.port, alertmanager.port];
        edit(&router, |text| {
            format!(
                "{text}prometheus: http://127.0.0.1:{first}\nalertmanagers: ['http://127.0.0.1:{second}']\n"
            )
        })?;
        let mut stack = Stack {
            machine,
            phone,
            router,
            running: None,
            alertmanager,
            _programs: (exporter, prometheus),
        };
        stack.restart()?;
        Ok(stack)
    }

    fn restart(&mut self) -> Result<()> {
        if let Some(mut running) = self.running.take() {
            running.terminate(DEFAULT_TIMEOUT)?;
        }
        self.running = Some(serve(&self.router, &json!({"fetches": true}))?);
        Ok(())
    }

    fn check(&self) -> Result<String> {
        in_pod(&self.router, "check", &json!({"fetches": true}))?.run(MINUTES)
    }

    fn message(&self, words: &str) -> Result<Message> {
        let has_them = |message: &Message| message.content().contains(words);
        let log = || self.running.as_ref().map(Running::log).unwrap_or_default();
        let found = self.phone.wait_for_message(words, MINUTES, has_them);
        found.with_context(log)
    }

    /// The first line of each message, after `RING` if it has made a sound.
    fn channel(&self) -> Vec<String> {
        let line = |message: Message| {
            let sound = if message.rang() { "RING " } else { "" };
            let words = message.first_content().split(' ').take(5);
            format!("{sound}{}", Vec::from_iter(words).join(" "))
        };
        self.phone.messages().into_iter().map(line).collect()
    }

    /// The seconds since the router has last fetched the Watchdog alert.
    fn fetched_age(&self) -> Option<u64> {
        let token = format!("Bearer {}", self.router.token());
        let url = self.router.url("/v1/senders");
        let reply = http::send("GET", &url, &[("Authorization", &token)], b"").ok()?;
        let report: Value = serde_json::from_slice(&reply.body).ok()?;
        report["senders"][0]["fetched_age_seconds"].as_u64()
    }
}

#[test]
#[ignore = "needs Prometheus and Alertmanager, and takes 5 minutes"]
fn slowly_a_lost_disk_rings_once_and_ends_without_a_route() -> Result<()> {
    let mut stack = Stack::start()?;
    lost_end::send(&stack.alertmanager, "OfTheStack")?;
    let first = stack.message("Gjallarhorn works, and watches 1 host, 1 pool")?;
    ensure!(
        !first.everything().contains("has just started"),
        "{}",
        first.everything()
    );
    for words in ["No heartbeat", "may get these alerts too"] {
        ensure!(first.everything().contains(words), "{}", first.everything());
    }

    stack.machine.swap("2.3.9/disk-gone")?;
    stack.message("🟠 odin: pool tank lost a disk")?;
    stack.restart()?;

    // The owner does what `check` prints.
    let checked = stack.check()?;
    println!("{}\n{checked}", first.everything());
    let (_, printed) = checked
        .split_once("if you use them:\n")
        .context("no route")?;
    let printed = Vec::from_iter(printed.lines().take_while(|line| line.starts_with(' ')));
    let printed: Value = yaml_serde::from_str(&printed.join("\n"))?;
    let mut configuration = owners_configuration();
    configuration["route"]["routes"] = printed["route"]["routes"].clone();
    configuration["receivers"] = json!([printed["receivers"][0], configuration["receivers"][0]]);
    stack.alertmanager.reload(&configuration.to_string())?;
    let url = format!(
        "http://127.0.0.1:{}/api/v2/alerts?receiver=mine",
        stack.alertmanager.port
    );
    let of_owner: Vec<Value> = serde_json::from_slice(&http::get(&url)?.body)?;
    let names = Vec::from_iter(of_owner.iter().map(|one| &one["labels"]["alertname"]));
    assert_eq!(names, ["OfTheStack"]);
    let checked = stack.check()?;
    ensure!(!checked.contains("get our alerts too"), "{checked}");

    stack.machine.swap("2.3.9/healed")?;
    stack.message("✅ odin: pool tank")?;
    let rings = Vec::from_iter(
        stack
            .channel()
            .into_iter()
            .filter(|line| line.starts_with("RING")),
    );
    assert_eq!(rings, ["RING 🟠 odin: pool tank lost"]);
    let firsts = stack
        .channel()
        .into_iter()
        .filter(|line| line.contains("Gjallarhorn works"));
    assert_eq!(firsts.count(), 1);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus and Alertmanager, and takes 10 minutes"]
fn slowly_a_switch_between_the_two_ways_rings_nothing_again() -> Result<()> {
    let stack = Stack::start()?;
    stack.message("Gjallarhorn works")?;
    stack.machine.swap("2.3.9/disk-gone")?;
    stack.message("🟠 odin: pool tank lost a disk")?;

    // The route has another name and other groups than ours.
    let authorization = json!({"credentials_file": stack.router.token_file()});
    let webhook = json!({"url": stack.router.url("/v1/alertmanager"), "http_config": {"authorization": authorization}});
    let route = json!({"receiver": "phone", "group_by": ["severity"], "group_wait": "1s", "group_interval": "1m", "repeat_interval": "1m"});
    let with_route =
        json!({"route": route, "receivers": [{"name": "phone", "webhook_configs": [webhook]}]});
    stack.alertmanager.reload(&with_route.to_string())?;
    until("the end of the fetching", 2 * MINUTES, || {
        stack.fetched_age().filter(|age| *age > 150)
    })?;

    stack.machine.swap("2.3.9/exhausted")?;
    stack.message("🔴 odin: pool tank DEGRADED")?;
    stack
        .alertmanager
        .reload(&owners_configuration().to_string())?;
    until("the fetching", MINUTES, || {
        stack.fetched_age().filter(|age| *age < 60)
    })?;

    stack.machine.swap("2.3.9/healed")?;
    until("the end of all that rang", MINUTES, || {
        let mut rang = stack.phone.messages().into_iter().filter(Message::rang);
        rang.all(|message| message.content().starts_with('✅'))
            .then_some(())
    })?;
    let rings = Vec::from_iter(
        stack
            .channel()
            .into_iter()
            .filter(|line| line.starts_with("RING")),
    );
    assert_eq!(
        rings,
        [
            "RING 🟠 odin: pool tank lost",
            "RING 🔴 odin: pool tank DEGRADED,"
        ]
    );
    Ok(())
}
