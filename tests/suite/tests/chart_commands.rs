//! With the chart, no alert and no runbook names a command that only the Debian packages have.
//! `kubernetes::advice` runs the commands.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::peer::provide;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_suite::tree;
use serde::Deserialize;
use serde_json::Value;

const EVERYTHING: &str =
    "backup.enabled=true,monitoring.rules.other_exporters={all},monitoring.rules.optional={all}";
/// That exporter runs on the host, also beside the chart.
const IPMI_LOG: &str = "sudo journalctl -u prometheus-ipmi-exporter -n 20";
/// They follow a sentence that names the packages, or are about runs that only the program on a
/// host can record.
const FOR_PACKAGES: [&str; 9] = [
    IPMI_LOG,
    "gjallarhorn-router alerts apply",
    "systemctl reload prometheus",
    "gjallarhorn-exporter run ",
    "sudo gjallarhorn-exporter setup",
    "gjallarhorn-router setup",
    "sudo systemctl start gjallarhorn-smart",
    "sudo chmod 644 /etc/gjallarhorn/",
    "sudo install -m 644 /var/lib/gjallarhorn/",
];

/// The objects of the chart.
pub(crate) fn render() -> Result<Vec<Value>> {
    let folder = temporary()?;
    let helm = Program::new("helm", provide("conda.sh", &["which", "helm"])?)
        .args(["template", "gjallarhorn"]);
    let helm = helm.arg(checkout().join("deploy/helm/gjallarhorn")).args([
        "-n",
        "gjallarhorn",
        "--set",
        EVERYTHING,
    ]);
    helm.arg("--output-dir=.")
        .within(folder.path())
        .run(DEFAULT_TIMEOUT)?;
    let read = |name: &str| tree::read(&folder.path().join("gjallarhorn/templates").join(name));
    let text = read("router.yaml")? + &read("monitoring.yaml")? + &read("exporter.yaml")?;
    Ok(yaml_serde::Deserializer::from_str(&text)
        .map(Value::deserialize)
        .collect::<Result<_, _>>()?)
}

pub(crate) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Starts a router with the environment of its pod.
pub(crate) fn serve(router: &Router, objects: &[Value]) -> Result<Running> {
    let mut program = router.program("serve")?;
    for variable in objects
        .iter()
        .filter(|one| one["kind"] == "StatefulSet")
        .flat_map(|one| items(&one["spec"]["template"]["spec"]["containers"][0]["env"]))
    {
        let value = match variable["valueFrom"]["fieldRef"]["fieldPath"].as_str() {
            Some("spec.nodeName") => "pi-1",
            _ => variable["value"].as_str().context("a value")?,
        };
        program = program.env(variable["name"].as_str().context("a name")?, value);
    }
    let mut running = program.start()?;
    running.wait_for_http(&router.url("/-/healthy"), 200, DEFAULT_TIMEOUT)?;
    Ok(running)
}

/// The lines of code on a page, without the list of the packages' commands.
fn code(page: &str) -> Vec<String> {
    let blocks = page
        .split("<details>")
        .take(1)
        .flat_map(|shown| shown.split("<code").skip(1));
    let blocks = blocks.filter_map(|block| block.split("</code>").next());
    let text = blocks.map(|block| {
        block
            .split('<')
            .filter_map(|part| Some(part.split_once('>')?.1))
            .collect::<String>()
            + "\n"
    });
    let text = text
        .collect::<String>()
        .replace("&#39;", "'")
        .replace("&#34;", "\"")
        .replace("&#38;", "&");
    text.lines().map(str::to_owned).collect()
}

/// The commands in all alerts of the chart, and in all runbooks of its router.
pub(crate) fn all_commands() -> Result<BTreeSet<String>> {
    let (objects, mut commands) = (render()?, BTreeSet::new());
    let rules = objects
        .iter()
        .flat_map(|one| items(&one["spec"]["groups"]))
        .flat_map(|group| items(&group["rules"]));
    for rule in rules {
        let text = |name: &str| rule["annotations"][name].as_str().unwrap_or_default();
        let quoted = ["action", "description"]
            .into_iter()
            .flat_map(|name| text(name).split('`').skip(1).step_by(2));
        commands.extend(
            quoted
                .chain(text("summary").split("Run ").skip(1))
                .map(str::to_owned),
        );
    }
    let router = Router::prepare(&Wiring::default())?;
    let _running = serve(&router, &objects)?;
    for file in std::fs::read_dir(checkout().join("rules/runbooks"))? {
        let path = format!(
            "/runbooks/{}",
            file?.file_name().to_string_lossy().trim_end_matches(".md")
        );
        let page = http::get(&router.url(&path))?;
        ensure!(page.status == 200, "{path}: {}", page.status);
        commands.extend(code(&page.text()));
    }
    Ok(commands)
}

fn needs_package(command: &str) -> bool {
    let words: Vec<&str> = command.split([' ', '}']).collect();
    let has = |names: &[&str]| {
        words
            .iter()
            .any(|word| names.iter().any(|name| word.starts_with(name)))
    };
    let is_program =
        has(&["gjallarhorn-exporter", "gjallarhorn-router", "promtool"]) && !has(&["kubectl"]);
    let is_unit = has(&["systemctl", "journalctl"]) && has(&["gjallarhorn", "prometheus"]);
    let is_in_pod = has(&[
        "/etc/gjallarhorn",
        "/etc/prometheus",
        "/var/lib/gjallarhorn",
        "http://localhost:",
    ]);
    // A single word is the name of a job or of a file.
    words.len() > 1 && (is_program || is_unit || is_in_pod)
}

#[test]
#[ignore = "needs Helm"]
fn no_alert_and_no_runbook_needs_a_package() -> Result<()> {
    let mut commands = all_commands()?;
    ensure!(
        commands.len() > 300 && commands.contains("curl localhost:19137/explain/quorum"),
        "{commands:#?}"
    );
    // Root has no kubeconfig.
    let with_sudo_left = Vec::from_iter(commands.iter().filter(|command| {
        ["sudo kubectl", "sudo sudo", "sudo the runbook"]
            .iter()
            .any(|words| command.contains(words))
    }));
    ensure!(with_sudo_left.is_empty(), "{with_sudo_left:#?}");
    let twice = commands.iter().find(|one| one.contains("/kubectl"));
    ensure!(twice.is_none(), "replaced twice: {twice:?}");
    ensure!(commands.contains(IPMI_LOG), "{commands:#?}");
    commands.retain(|command| {
        needs_package(command) && !FOR_PACKAGES.iter().any(|known| command.contains(known))
    });
    ensure!(
        commands.is_empty(),
        "add these to templates/_commands.tpl of the chart: {commands:#?}"
    );
    Ok(())
}

#[test]
#[ignore = "needs Helm"]
fn the_own_alerts_of_the_router_have_the_commands_after_a_restart_too() -> Result<()> {
    let (objects, phone) = (render()?, Peer::start(Limits::documented())?);
    let router = Router::prepare(
        &Wiring {
            settle: "0s",
            ..Wiring::default()
        }
        .to_discord(&phone),
    )?;
    for host in ["odin", "pi-2"] {
        let mut running = serve(&router, &objects)?;
        router
            .program("maintenance")?
            .args([host, "30m"])
            .run(DEFAULT_TIMEOUT)?;
        let end = format!("exec gjallarhorn-router-0 -- /gjallarhorn-router maintenance {host} 0s");
        phone.wait_for_message(&end, DEFAULT_TIMEOUT, |message| {
            message.everything().contains(&end)
        })?;
        running.terminate(DEFAULT_TIMEOUT)?;
    }
    Ok(())
}
