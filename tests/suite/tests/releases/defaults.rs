//! The defaults of flags, configuration keys, alert settings and chart values.

use gjallarhorn_service::config;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::*;

/// The defaults of the programs in one folder and of the sources in another.
pub(super) fn list(programs: &Path, sources: &Path) -> Result<Lines> {
    let mut lines = Lines::new();
    for name in [EXPORTER, ROUTER] {
        let (program, mut own) = (programs.join(name), Lines::new());
        flags(&program, &[], &mut own)?;
        keys(
            "key ",
            &serde_json::from_str(&output(Command::new(&program).arg("schema"))?)?,
            &mut own,
        );
        lines.extend(own.iter().map(|line| format!("{} {line}", short(name))));
    }
    let values = leaves(&yaml(&sources.join("deploy/helm/gjallarhorn/values.yaml"))?);
    lines.extend(
        values
            .iter()
            .map(|(path, value)| format!("chart {} = {value}", path.join("."))),
    );
    lines.extend(alert_settings(&yaml(
        &sources.join("rules/catalogue.yaml"),
    )?));
    Ok(lines.iter().map(|line| format!("default {line}")).collect())
}

/// From the help. A default of several words is a description, which may be reworded.
fn flags(program: &Path, command: &[&str], lines: &mut Lines) -> Result<()> {
    let help = interface::help(program, command)?;
    let (mut flag, words): (&str, Vec<_>) = ("", help.split_whitespace().collect());
    let is_name =
        |word: &&str| word.starts_with(['-', '<']) || word.starts_with('[') && word.ends_with(']');
    let mut position = 0;
    for line in help.lines() {
        // The name of a flag is less indented than a continued line of its text.
        let is_first = line.starts_with("  ") && !line.starts_with("       ");
        flag = line
            .split_whitespace()
            .next()
            .filter(|word| is_first && is_name(word))
            .unwrap_or(flag);
        for word in line.split_whitespace() {
            position += 1;
            let next = words.get(position).filter(|_| word == "[default:");
            if let Some(value) = next.and_then(|next| next.strip_suffix([']', ','])) {
                lines.insert(format!(
                    "flag {} = {value}",
                    [command, &[flag]].concat().join(" ")
                ));
            }
        }
    }
    interface::subcommands(&help)
        .try_for_each(|name| flags(program, &[command, &[name]].concat(), lines))
}

/// From a JSON Schema. `null` only says that the key is optional.
fn keys(path: &str, schema: &Value, lines: &mut Lines) {
    if !schema["default"].is_null() {
        lines.insert(format!(
            "{} = {}",
            path.trim_end_matches('.'),
            schema["default"]
        ));
    }
    for (name, below) in schema["properties"].as_object().into_iter().flatten() {
        keys(&format!("{path}{name}."), below, lines);
    }
    for (word, name) in [("additionalProperties", "*"), ("items", "[]")] {
        schema
            .get(word)
            .into_iter()
            .for_each(|below| keys(&format!("{path}{name}."), below, lines));
    }
    schema["anyOf"]
        .as_array()
        .into_iter()
        .flatten()
        .for_each(|form| keys(path, form, lines));
}

/// Whether each alert is on, its numbers, and its waiting time for each severity.
fn alert_settings(catalogue: &Value) -> Lines {
    let mut lines = Lines::new();
    for (name, alert) in catalogue["alerts"].as_object().into_iter().flatten() {
        let numbers = alert["numbers"].as_object().into_iter().flatten();
        let rules = alert["rules"].as_array().into_iter().flatten();
        lines.insert(format!("alert {name} set = {}", alert["set"]));
        lines.extend(
            numbers.map(|(key, number)| format!("alert {name} {key} = {}", number["default"])),
        );
        lines.extend(
            rules.map(|rule| format!("alert {name} {} for = {}", rule["severity"], rule["wait"])),
        );
    }
    lines.iter().map(|line| line.replace('"', "")).collect()
}

/// The values that are no mapping, each with the keys that lead to it.
fn leaves(value: &Value) -> Vec<(Vec<String>, Value)> {
    let Some(mapping) = value.as_object() else {
        return vec![(Vec::new(), value.clone())];
    };
    let mut all = Vec::new();
    for (key, below) in mapping {
        all.extend(
            leaves(below)
                .into_iter()
                .map(|(path, leaf)| ([vec![key.clone()], path].concat(), leaf)),
        );
    }
    all
}

/// The keys of one part of `defaults.yaml` that have another default now.
fn changed<T: DeserializeOwned + PartialEq>(part: &Value) -> Result<Vec<String>> {
    let given = part.get("given").cloned().unwrap_or_else(|| json!({}));
    let (without, mut changed) = (config::parse::<T>("given", &given.to_string())?, Vec::new());
    for (path, value) in leaves(&part["defaults"]) {
        let (mut with, line) = (given.clone(), format!("{} = {value}", path.join(".")));
        *path
            .iter()
            .fold(&mut with, |mapping, key| &mut mapping[key]) = value;
        if config::parse::<T>(&line, &with.to_string())? != without {
            changed.push(line);
        }
    }
    Ok(changed)
}

#[test]
fn the_defaults_that_no_schema_states_are_kept() -> Result<()> {
    let release = LAST_RELEASE;
    for (name, part) in yaml(&recording(release, "defaults.yaml"))?
        .as_object()
        .context("no mapping")?
    {
        let changed = match name.as_str() {
            "router" => changed::<gjallarhorn_daemon::config::Config>(part),
            "backup" => changed::<gjallarhorn_role_backup::Config>(part),
            "house" => changed::<gjallarhorn_role_house::Config>(part),
            "node" => changed::<gjallarhorn_role_node::Config>(part),
            "pi" => changed::<gjallarhorn_role_pi::Config>(part),
            "quorum" => changed::<gjallarhorn_role_quorum::Config>(part),
            "zfs" => changed::<gjallarhorn_role_zfs::Config>(part),
            _ => anyhow::bail!("no configuration is called {name}"),
        }?;
        assert!(
            changed.is_empty(),
            "{name} of {release} had the defaults {changed:#?}"
        );
    }
    Ok(())
}
