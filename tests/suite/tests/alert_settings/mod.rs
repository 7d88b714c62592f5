//! A user's alert settings: the rules that the router and the chart make of them, and what those
//! do.

mod accepted;
mod behaviour;
mod paths;
mod phone;
mod rules;
mod size;
mod upgrade;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_daemon::catalogue::LABEL;
use gjallarhorn_install::alerts::Source;
use gjallarhorn_rig::chain::peer;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::process::Program;
use serde::Deserialize as _;
use serde_json::{Value, json};

const TIMEOUT: Duration = Duration::from_secs(600);

/// One pool at 95 %, and one alert off for one Pi.
const TANK_AND_PI: &str =
    "alerts: {ZfsPoolCapacity: {pools: {tank: 95%}}, PiThrottled: {hosts: {pi-3: off}}}";

/// The rules of each group, by its name.
type Groups = BTreeMap<String, Vec<Value>>;

fn groups<'a>(files: impl Iterator<Item = &'a Value>) -> Groups {
    let groups = files.flat_map(|file| file["groups"].as_array().into_iter().flatten());
    let rules = |group: &Value| group["rules"].as_array().cloned().unwrap_or_default();
    groups
        .map(|group| {
            (
                group["name"].as_str().unwrap_or_default().to_owned(),
                rules(group),
            )
        })
        .collect()
}

/// The rules that the router makes, without the label that only they have.
fn of_router(settings: &str) -> Result<Groups> {
    let label = format!("      {}: {}\n", LABEL.0, LABEL.1);
    let files = Source::parse(settings)?.rule_files()?;
    let files = files
        .iter()
        .map(|file| yaml_serde::from_str(&file.text.replace(&label, "")));
    Ok(groups(files.collect::<Result<Vec<Value>, _>>()?.iter()))
}

/// The path of Helm.
pub(crate) fn helm() -> Result<String> {
    let tools =
        Program::new("manifests", checkout().join("tests/rig/peers/manifests.sh")).run(TIMEOUT)?;
    Ok(format!(
        "{}/helm",
        tools.lines().last().context("the folder of the tools")?
    ))
}

/// Chart values with these settings, which are one line or a block.
fn values(settings: &str) -> String {
    format!(
        "chartCommands: false\nmonitoring:\n  dashboards: {{enabled: false}}\n  rules:\n    {}\n",
        settings.replace('\n', "\n    ")
    )
}

/// The rules that the chart makes.
pub(crate) fn of_chart(helm: &str, settings: &str) -> Result<Groups> {
    let folder = temporary()?;
    fs::write(folder.path().join("values.yaml"), values(settings))?;
    let program = Program::new("helm", helm)
        .arg("template")
        .arg(checkout().join("deploy/helm/gjallarhorn"));
    program
        .args(["--values=values.yaml", "--output-dir=."])
        .within(folder.path())
        .run(TIMEOUT)?;
    let text = gjallarhorn_suite::tree::read(
        &folder.path().join("gjallarhorn/templates/monitoring.yaml"),
    )?;
    let objects = yaml_serde::Deserializer::from_str(&text)
        .map(Value::deserialize)
        .collect::<Result<Vec<_>, _>>()?;
    Ok(groups(objects.iter().map(|object| &object["spec"])))
}

fn write(groups: &Groups, file: &Path) -> Result<()> {
    let groups: Vec<Value> = groups
        .iter()
        .map(|(name, rules)| json!({"name": name, "rules": rules}))
        .collect();
    Ok(fs::write(file, json!({ "groups": groups }).to_string())?)
}

/// Has promtool confirm that with these rules and this input, a query gives these label sets at
/// this time.
fn expect(
    rules: &[&Path],
    input: &[(String, &str)],
    wanted: &[(&str, &str, &[&str])],
) -> Result<()> {
    let input: Vec<Value> = input
        .iter()
        .map(|(series, values)| json!({"series": series, "values": values}))
        .collect();
    let test = |(time, query, labels): &(&str, &str, &[&str])| {
        let samples: Vec<Value> = labels
            .iter()
            .map(|labels| json!({"labels": labels, "value": 1}))
            .collect();
        json!({"eval_time": time, "expr": query, "exp_samples": samples})
    };
    let tests = json!({"interval": "1m", "input_series": input, "promql_expr_test": Vec::from_iter(wanted.iter().map(test))});
    let folder = temporary()?;
    let file = folder.path().join("test.yaml");
    fs::write(
        &file,
        json!({"rule_files": rules, "evaluation_interval": "1m", "tests": [tests]}).to_string(),
    )?;
    peer("promtool")
        .args(["test", "rules"])
        .arg(file)
        .run(TIMEOUT)
        .map(drop)
}

/// The series of a pool with this many of its 1000 bytes free.
fn pool<'a>(host: &str, pool: &str, free: &'a str) -> [(String, &'a str); 2] {
    let labels = format!("{{job=\"gjallarhorn-exporter\",instance=\"{host}\",pool=\"{pool}\"}}");
    [
        (format!("zfs_pool_available_bytes{labels}"), free),
        (format!("zfs_pool_usable_bytes{labels}"), "1000x99"),
    ]
}

fn throttled(host: &str) -> (String, &'static str) {
    (
        format!(
            "rpi_throttle_active{{job=\"gjallarhorn-exporter\",instance=\"{host}\",condition=\"throttled\"}}"
        ),
        "1x99",
    )
}

/// Whether these rules do what [`TANK_AND_PI`] says.
fn has_tank_and_pi(rules: &[&Path]) -> Result<()> {
    let pools = [
        pool("odin", "tank", "75x19 45x19"),
        pool("odin", "media", "75x39"),
    ]
    .concat();
    let query = "group by (instance, pool) (ALERTS{alertname=~\"ZfsPoolCapacity|PiThrottled\",alertstate=\"firing\"})";
    let others = ["{instance=\"pi-2\"}", "{instance=\"odin\",pool=\"media\"}"];
    let all = [others[0], others[1], "{instance=\"odin\",pool=\"tank\"}"];
    let input = [pools, vec![throttled("pi-2"), throttled("pi-3")]].concat();
    expect(
        rules,
        &input,
        &[("19m", query, &others), ("36m", query, &all)],
    )
}
