//! No shipped inhibition hides a fault of another thing that begins later.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use gjallarhorn_engine::{Labels, Matcher};
use gjallarhorn_suite::phone::Phone;
use gjallarhorn_suite::tree;
use regex_lite::Regex;
use serde_json::Value;

use super::folder;
use crate::home_cluster::{items, labels, text};

/// Two alerts with the same value of the first label have the same values of the others too.
const IMPLIED: [(&str, &str); 7] = [
    ("__node__", "instance node cluster"),
    // A Pi has one fan.
    ("instance", "node cluster fan"),
    ("serial", "instance device"),
    ("vdev", "serial"),
    ("persistentvolumeclaim", "instance pool dataset"),
    ("part", "item"),
    ("job", "cluster"),
];
/// These name a host or a cluster, on which many things can fail.
const PLACES: [&str; 6] = ["__node__", "instance", "node", "cluster", "job", "fan"];

type Names = BTreeSet<String>;

#[test]
fn alerts_that_may_be_about_different_things_need_the_same_subject_or_start() -> Result<()> {
    let identities = identities()?;
    let mut exceptions = exceptions()?;
    let mut wrong = BTreeSet::new();
    for rule in items(&read("inhibitions.yaml")?["inhibit_rules"]) {
        for pair in unrelated_pairs(rule, &identities)? {
            let mut is_excused = false;
            for (patterns, is_used) in &mut exceptions {
                if patterns[0].is_match(&pair[0]) && patterns[1].is_match(&pair[1]) {
                    is_excused = true;
                    *is_used = true;
                }
            }
            if !is_excused {
                wrong.insert(pair);
            }
        }
    }
    assert!(wrong.is_empty(), "they may be unrelated: {wrong:?}");
    exceptions.retain(|(_, is_used)| !is_used);
    assert!(exceptions.is_empty(), "needless: {exceptions:?}");
    Ok(())
}

/// The causes and effects of a rule that may be about different things, at any distance in time.
fn unrelated_pairs(rule: &Value, identities: &BTreeMap<String, Names>) -> Result<Vec<[String; 2]>> {
    let mut equal: Names = items(&rule["equal"]).map(text).map(str::to_owned).collect();
    if equal.contains("__start__") {
        return Ok(Vec::new());
    }
    for (label, implied) in IMPLIED {
        if equal.contains(label) {
            equal.extend(implied.split(' ').map(str::to_owned));
        }
    }
    let is_only_place = equal.iter().all(|label| PLACES.contains(&label.as_str()));
    let causes = side(&rule["source_matchers"], identities)?;
    let mut pairs = Vec::new();
    for (effect, of_effect) in side(&rule["target_matchers"], identities)? {
        for (cause, of_cause) in &causes {
            let is_other_thing = !of_effect.is_subset(&equal);
            // One disk of a host does not explain all that happens on the host.
            let has_other_causes = is_only_place && !of_cause.is_subset(&equal);
            if is_other_thing || has_other_causes {
                pairs.push([cause.clone(), effect.clone()]);
            }
        }
    }
    Ok(pairs)
}

/// The alerts on one side of a rule, each with the labels of its identity that the rule leaves
/// open. Those of other projects stand under their pattern, with no known labels.
fn side(matchers: &Value, identities: &BTreeMap<String, Names>) -> Result<BTreeMap<String, Names>> {
    let mut alerts = identities.clone();
    let mut pattern = "";
    for matcher in items(matchers).map(text) {
        if matcher.starts_with("alertname") {
            let parsed = Matcher::parse(matcher)?;
            alerts.retain(|name, _| parsed.matches(&labels(&format!("alertname={name}"))));
            pattern = matcher.split('"').nth(1).unwrap_or(matcher);
        } else if let Some((label, _)) = matcher.split_once("=\"") {
            alerts.values_mut().for_each(|open| drop(open.take(label)));
        }
    }
    if alerts.is_empty() {
        alerts.insert(pattern.to_owned(), Names::new());
    }
    Ok(alerts)
}

/// The labels that tell the alerts of each name apart.
fn identities() -> Result<BTreeMap<String, Names>> {
    let mut all: BTreeMap<String, Names> = BTreeMap::new();
    for file in tree::files(&folder().join("source"), ".yaml")? {
        let source = read(&format!("source/{}", file.display()))?;
        for rule in items(&source["groups"]).flat_map(|group| items(&group["rules"])) {
            if let Some(name) = rule["alert"].as_str() {
                let identity = items(&rule["identity"]).map(text);
                let identity = identity.filter(|label| *label != "job").map(str::to_owned);
                all.entry(name.to_owned()).or_default().extend(identity);
            }
        }
    }
    assert!(all.len() > 100, "only {} alerts", all.len());
    Ok(all)
}

/// The two patterns of each line, and whether it was needed.
fn exceptions() -> Result<Vec<([Regex; 2], bool)>> {
    let whole = |pattern: &str| Regex::new(&format!("^(?:{pattern})$"));
    let file = tree::read(&folder().join("tests/subjects.txt"))?;
    let mut all = Vec::new();
    for line in file.lines().filter(|line| !line.starts_with('#')) {
        let (causes, effects) = line.split_once(": ").context("no two patterns")?;
        all.push(([whole(causes)?, whole(effects)?], false));
    }
    Ok(all)
}

fn read(file: &str) -> Result<Value> {
    Ok(yaml_serde::from_str(&tree::read(&folder().join(file))?)?)
}

/// How often the phone rings if the second alert begins so many minutes after the first.
fn rings(first: &str, second: &str, minutes: u64) -> Result<usize> {
    let alert = |text: &str| {
        let text = format!("severity=warning instance=odin alertname={text}");
        (labels(&text), Labels::new())
    };
    let mut phone = Phone::new(9)?;
    phone.evaluated(0, &[alert(first)].into())?;
    phone.evaluated(minutes * 60, &[alert(first), alert(second)].into())?;
    let messages = phone.wait_until(minutes * 60 + 900)?;
    Ok(messages.iter().filter(|message| message.rings).count())
}

/// Alertmanager does not apply these rules, so `inhibitions.txt` cannot have them.
#[test]
fn a_disk_that_fails_later_rings_beside_the_alert_about_another() -> Result<()> {
    let errors = "ZfsDeviceErrors pool=tank vdev=b";
    for (first, second) in [
        ("DiskErrors device=sda1", "HostDiskReadOnly mountpoint=/b"),
        ("ZfsDataErrors pool=tank severity=critical", errors),
        (
            "ZfsPoolDegraded pool=tank",
            &format!("{errors} state=degraded"),
        ),
    ] {
        assert_eq!(rings(first, second, 5)?, 1, "{second}");
        assert_eq!(rings(first, second, 60)?, 2, "{second}");
    }
    let usb = "HostDiskMissing mountpoint=/mnt/usb-backup";
    assert_eq!(rings(usb, "SmartDiskGone serial=X1Q1", 5)?, 2);
    Ok(())
}
