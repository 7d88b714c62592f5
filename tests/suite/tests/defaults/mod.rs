//! No default alert lacks a default source. Each fault of `rules/tests/defaults.txt` rings with
//! the rules and the exporter as the packages and the chart install them.

#![expect(clippy::print_stdout, reason = "a person reads what rang")]

mod pages;
pub(crate) mod released;
mod table;

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use gjallarhorn_install::alerts::Source;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::tree;
use serde_json::{Value, json};

use crate::gaps::first_ring;
use crate::home_cluster::installation::Installation;
use crate::home_cluster::{items, text};
use pages::Pages;
use table::{Row, Table};

/// The groups of rules that the packages load with this `alerts.yaml`.
fn groups_of_packages(settings: &str) -> Result<Vec<Value>> {
    let mut groups = Vec::new();
    for file in Source::parse(settings)?.rule_files()? {
        let file: Value = yaml_serde::from_str(&file.text)?;
        groups.extend(items(&file["groups"]).cloned());
    }
    Ok(groups)
}

fn shipped_settings() -> Result<String> {
    tree::read(&checkout().join("deploy/debian/alerts.yaml"))
}

/// The name and the severity of each alerting rule.
fn alerts<'a>(groups: impl IntoIterator<Item = &'a Value>) -> Vec<String> {
    let rules = groups.into_iter().flat_map(|group| items(&group["rules"]));
    let name = |rule: &Value| {
        let severity = text(&rule["labels"]["severity"]);
        Some(format!("{} {severity}", rule["alert"].as_str()?))
    };
    rules.filter_map(name).collect()
}

fn packages() -> Result<(Vec<Value>, Pages)> {
    let groups = groups_of_packages(&shipped_settings()?)?;
    Ok((groups, pages::print("{}", &[])?))
}

fn chart() -> Result<(Vec<Value>, Pages)> {
    let chart = Installation::with(&[json!({"discordSecret": "discord"})], None, &[])?;
    for component in ["quorum", "smart", "router"] {
        ensure!(chart.pod_spec(component).is_some(), "no pod {component}");
    }

    let pod = chart.pod_spec("exporter").context("no exporter")?;
    let container = &pod["containers"][0];
    assert_eq!(container["args"], json!(["serve", "--root", "/host"]));
    let files = chart.config_map(&pod["volumes"][0]["configMap"]["name"])?;
    let configuration: Value = yaml_serde::from_str(text(&files["exporter.yaml"]))?;
    let mounts: Vec<&str> = items(&container["volumeMounts"])
        .filter_map(|mount| text(&mount["mountPath"]).strip_prefix("/host/"))
        .collect();

    let pages = pages::print(&configuration.to_string(), &mounts)?;
    Ok((chart.groups().into_iter().cloned().collect(), pages))
}

/// Each row has a run of its own with only the rules of its alert. Many alerts look at the whole
/// house, so the faults of several rows would hide each other.
fn each_rings((groups, pages): (Vec<Value>, Pages), takes_days: bool) -> Result<()> {
    let (table, rules) = (Table::read()?, json!(groups).to_string());
    let check = |row: &Row| {
        if let Some(case) = table.case(row, &pages, &rules)? {
            let message = first_ring(&case, &groups)?.context("it does not ring")?;
            println!("{}: {}", row.alert, message.line);
        }
        anyhow::Ok(())
    };
    let rows = table.rows.iter().filter(|row| row.takes_days == takes_days);
    let wrong: Vec<String> = rows
        .filter_map(|row| Some(format!("{}: {:#}", row.alert, check(row).err()?)))
        .collect();
    ensure!(wrong.is_empty(), "{}", wrong.join("\n"));
    Ok(())
}

#[test]
fn every_default_alert_has_a_row() -> Result<()> {
    // `rules/house` is about the metrics of other exporters.
    let listed: Vec<Value> =
        yaml_serde::from_str(&tree::read(&checkout().join("rules/table.yaml"))?)?;
    let is_foreign = |alert: &String| {
        let mut foreign = listed.iter().filter(|one| one["set"] == "house");
        foreign.any(|one| alert.split(' ').next() == one["name"].as_str())
    };
    let mut loaded = alerts(&groups_of_packages(&shipped_settings()?)?);
    loaded.retain(|alert| !is_foreign(alert));

    let loaded: BTreeSet<String> = loaded.into_iter().collect();
    let rows = Table::read()?.rows.into_iter().map(|row| row.alert);
    let rows: BTreeSet<String> = rows.collect();
    let odd: Vec<_> = loaded.symmetric_difference(&rows).collect();
    ensure!(odd.is_empty(), "a row is missing or too many: {odd:?}");
    Ok(())
}

#[test]
#[ignore = "needs promtool, restic and a network namespace"]
fn each_fault_rings_with_the_packages() -> Result<()> {
    each_rings(packages()?, false)
}

#[test]
#[ignore = "needs promtool, restic, Helm and a network namespace"]
fn each_fault_rings_with_the_chart() -> Result<()> {
    each_rings(chart()?, false)
}

#[test]
#[ignore = "needs promtool, restic, Helm and a network namespace"]
fn those_that_take_days_ring_too() -> Result<()> {
    each_rings(packages()?, true).context("packages")?;
    each_rings(chart()?, true).context("chart")
}

fn ensure_once(mut alerts: Vec<String>) -> Result<()> {
    let mut seen = BTreeSet::new();
    alerts.retain(|alert| !seen.insert(alert.clone()));
    ensure!(alerts.is_empty(), "loaded twice: {alerts:?}");
    Ok(())
}

#[test]
fn the_packages_load_no_alert_twice() -> Result<()> {
    for settings in [
        &shipped_settings()?,
        "{optional: all, other_exporters: all}",
    ] {
        ensure_once(alerts(&groups_of_packages(settings)?))?;
    }
    Ok(())
}

#[test]
#[ignore = "needs Helm and the history of this repository"]
fn the_chart_loads_no_alert_twice_with_the_values_of_the_last_release() -> Result<()> {
    let all = json!({"monitoring": {"rules": {"optional": ["all"], "other_exporters": ["all"]}}});
    for set in released::sets()? {
        for values in [set.chart.clone(), [set.chart, vec![all.clone()]].concat()] {
            let chart = Installation::with(&values, None, &[]).context(set.name.clone())?;
            ensure_once(alerts(chart.groups())).context(set.name.clone())?;
        }
    }
    Ok(())
}
