//! Each sickness by itself, on three voters and the worker pi-4. promtool evaluates the rendered
//! rules of kube-prometheus-stack beside those of our chart, and the router's engine makes the
//! messages.

#![expect(clippy::print_stdout, reason = "a person reads what rang")]

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Result, ensure};
use gjallarhorn_engine::{Labels, Matcher};
use gjallarhorn_rig::place::temporary;
use gjallarhorn_suite::phone::{Message, Phone};
use gjallarhorn_suite::promtool::{self, Firing};
use serde_json::{Value, json};

use super::samples;
use crate::defaults::released;
use crate::home_cluster::course::Health::{Drained, Expired, Full, NotReady, Off, Stopped};
use crate::home_cluster::course::{Course, MINUTE, Scene, What};
use crate::home_cluster::installation::{Installation, Layout};
use crate::home_cluster::{items, name, text};

const MINUTES: u64 = 58;

/// Each fault, its nodes, and a part of its one message.
const FAULTS: [(What, &[u8], &str); 9] = [
    (What::Is(Off), &[3], "stops the cluster (pi-3 is down)"),
    (
        What::Is(Off),
        &[4],
        "pi-4: exporter is not responding, this host is not monitored. Check power",
    ),
    (What::Is(NotReady), &[3], "Node pi-3 is not ready"),
    (What::Is(Stopped), &[4], "pi-4: exporter is not responding"),
    (What::Is(Drained), &[4], "pi-4: is drained"),
    (
        What::Is(Full),
        &[3],
        "pi-3: the system disk is 97 % full, only 0.7 GiB left",
    ),
    (What::Crashing, &[3], "keeps crashing on pi-3"),
    (What::Crashing, &[4], "Node pi-4"),
    (
        What::Is(Expired),
        &[1, 2, 3],
        "🔴 microk8s: Kubernetes is down, server.crt has expired",
    ),
];

#[test]
#[ignore = "needs promtool and GJALLARHORN_STACK"]
fn beside_the_addon() -> Result<()> {
    each_fault_is_one_message(Layout::Addon, "45.5.0")
}

#[test]
#[ignore = "needs promtool and GJALLARHORN_STACK"]
fn with_house_rules() -> Result<()> {
    each_fault_is_one_message(Layout::HouseRules, "88.5.3")
}

#[test]
#[ignore = "needs promtool and GJALLARHORN_STACK"]
fn from_the_repository() -> Result<()> {
    each_fault_is_one_message(Layout::Repository, "88.5.3")
}

/// And none in its maintenance.
fn each_fault_is_one_message(layout: Layout, stack: &str) -> Result<()> {
    let installation = Installation::render(layout, Some(stack), &json!({}))?;
    let mut wrong = Vec::new();
    for (what, nodes, expected) in FAULTS {
        let scenes = nodes.iter().map(|node| scene(*node, what, 5, 34));
        let alerts = evaluate(&installation, scenes.collect(), MINUTES)?;
        let sent = messages(&installation, &alerts, |_, _| {})?;
        let rang = rang(&sent);
        println!("{what:?} {nodes:?}: {:?}\n{rang:#?}", names(&alerts));
        let is_one = matches!(rang[..], [line] if line.contains(expected));
        if !is_one || !sent.last().is_some_and(|last| last.line.starts_with('✅')) {
            wrong.push(format!("{what:?} {nodes:?}: {rang:?}"));
        }
        if let [node] = nodes {
            let sent = messages(&installation, &alerts, |phone, minute| {
                if minute == 4 {
                    phone.maintain(&name(*node), 40 * MINUTE);
                }
            })?;
            for line in without_notices(&sent) {
                wrong.push(format!("{what:?} {nodes:?} in a maintenance: {line}"));
            }
        }
    }
    ensure!(wrong.is_empty(), "{wrong:#?}");
    Ok(())
}

#[test]
#[ignore = "needs promtool, GJALLARHORN_STACK and the history of this repository"]
fn with_the_values_of_the_last_release_a_dead_app_and_a_dead_node_ring_once() -> Result<()> {
    let (mut wrong, mut tried) = (Vec::new(), Vec::new());
    for set in released::sets()? {
        let has_no_rules = |values: &serde_json::Value| values["monitoring"]["enabled"] == false;
        if set.chart.iter().any(has_no_rules) {
            println!("{}: none of our rules, which would name the node", set.name);
            continue;
        }
        let installation = Installation::with(&set.chart, Some("88.5.3"), &set.stack)?;
        let rules = json!(installation.groups());
        if tried.contains(&rules) {
            println!("{}: the same rules as an earlier set", set.name);
            continue;
        }
        tried.push(rules);

        for (what, node, expected) in [
            (What::DeadApp, 2, "wiki-pi-2"),
            (What::Is(Off), 3, "pi-3"),
            (What::Is(Off), 4, "pi-4"),
        ] {
            let scenes = vec![scene(node, what, 5, 34)];
            let mut alerts = evaluate(&installation, scenes.clone(), MINUTES)?;
            if set.has_monitoring_host {
                // That host has the chart's default rules too, and sends to the same router.
                let host = Installation::render(Layout::Addon, None, &json!({}))?;
                for (all, more) in alerts.iter_mut().zip(evaluate(&host, scenes, MINUTES)?) {
                    all.extend(more);
                }
            }
            let sent = messages(&installation, &alerts, |_, _| {})?;
            let outcome = format!("{}, {what:?} on {node}: {:?}", set.name, rang(&sent));
            println!("{outcome} of {:?}", names(&alerts));
            if !matches!(rang(&sent)[..], [line] if line.contains(expected)) {
                wrong.push(outcome);
            }
        }
    }
    ensure!(wrong.is_empty(), "{wrong:#?}");
    Ok(())
}

/// Each node is away for three minutes.
#[test]
#[ignore = "needs promtool and GJALLARHORN_STACK"]
fn a_good_rolling_upgrade_has_no_message() -> Result<()> {
    let installation = Installation::render(Layout::HouseRules, Some("45.5.0"), &json!({}))?;
    let scenes = (1..=4).map(|node| scene(node, What::Upgrade, 5 * u64::from(node), 3));
    let alerts = evaluate(&installation, scenes.collect(), MINUTES)?;
    println!("{:?}", names(&alerts));
    // As in `docs/microk8s-upgrade.md`.
    let sent = messages(&installation, &alerts, |phone, minute| {
        if [5, 10, 15, 20].contains(&minute) {
            phone.maintain(&format!("pi-{}", minute / 5), 15 * MINUTE);
        }
    })?;
    assert_eq!(without_notices(&sent), [""; 0]);
    Ok(())
}

/// Alertmanager repeats the other alerts twice in this time.
#[test]
#[ignore = "needs promtool and GJALLARHORN_STACK"]
fn a_silence_of_the_message_holds_all_that_it_lists() -> Result<()> {
    let installation = Installation::render(Layout::HouseRules, Some("45.5.0"), &json!({}))?;
    let alerts = evaluate(&installation, vec![scene(3, What::Is(Off), 5, 600)], 510)?;
    let sent = messages(&installation, &alerts, |phone, minute| {
        if minute == 18 {
            phone.silence("QuorumNoTolerance", 86_400);
        }
    })?;
    assert_eq!(rang(&sent).len(), 1, "{:#?}", rang(&sent));
    Ok(())
}

fn scene(node: u8, what: What, minute: u64, minutes: u64) -> Scene {
    Scene {
        node,
        what,
        time: minute * MINUTE..(minute + minutes) * MINUTE,
        has_maintenance: false,
    }
}

fn rang(messages: &[Message]) -> Vec<&str> {
    messages
        .iter()
        .filter(|message| message.rings)
        .map(|message| message.line.as_str())
        .collect()
}

/// A maintenance has a notice without a sound.
fn without_notices(messages: &[Message]) -> Vec<&str> {
    messages
        .iter()
        .filter(|one| one.rings || !one.line.contains("maintenance"))
        .map(|message| message.line.as_str())
        .collect()
}

fn names(alerts: &[Firing]) -> BTreeSet<&str> {
    alerts
        .iter()
        .flat_map(BTreeMap::keys)
        .map(|labels| labels["alertname"].as_str())
        .collect()
}

/// All messages and edits. A person may do something in each minute.
fn messages(
    installation: &Installation,
    alerts: &[Firing],
    person: impl Fn(&mut Phone, u64),
) -> Result<Vec<Message>> {
    let mut phone = Phone::behind(&installation.alertmanager()?, 9)?;
    for (minute, firing) in (0..).zip(alerts) {
        phone.evaluated(minute * MINUTE, firing)?;
        person(&mut phone, minute);
    }
    Ok(phone.wait_until(alerts.len() as u64 * MINUTE)?.to_vec())
}

/// The alerts of each minute.
fn evaluate(installation: &Installation, scenes: Vec<Scene>, minutes: u64) -> Result<Vec<Firing>> {
    let course = Course {
        nodes: 4,
        members: 3,
        scenes,
    };
    let groups = installation.groups();
    let folder = temporary()?;
    let file = folder.path().join("rules.yaml");
    std::fs::write(&file, json!({"groups": groups}).to_string())?;
    let asked = |name| {
        (0..minutes)
            .map(move |minute| json!({"alertname": name, "eval_time": format!("{minute}m")}))
    };
    let names: BTreeSet<&str> = installation.alerts().collect();
    let asked: Vec<Value> = names.into_iter().flat_map(asked).collect();
    let series = series(installation, &course, minutes)?;
    let test = json!({"interval": "1m", "input_series": series, "alert_rule_test": asked});
    let order: Vec<&Value> = groups.iter().map(|group| &group["name"]).collect();
    let test = json!({"rule_files": [file], "group_eval_order": order, "tests": [test]});
    let mut found = promtool::alerts(&promtool::differences(&yaml_serde::to_string(&test)?)?)?;
    let alertmanager: Value = yaml_serde::from_str(&installation.alertmanager()?)?;
    let mut alerts = Vec::new();
    for minute in 0..minutes {
        let mut firing = found.remove(&(minute * MINUTE)).unwrap_or_default();
        for rule in items(&alertmanager["inhibit_rules"]) {
            inhibit(&mut firing, rule)?;
        }
        alerts.push(firing);
    }
    Ok(alerts)
}

/// Takes out what Alertmanager does not send because of this rule.
fn inhibit(firing: &mut Firing, rule: &Value) -> Result<()> {
    let matching = |side: &str| -> Result<Vec<Labels>> {
        let mut alerts: Vec<Labels> = firing.keys().cloned().collect();
        for matcher in items(&rule[side]) {
            let matcher = Matcher::parse(text(matcher))?;
            alerts.retain(|alert| matcher.matches(alert));
        }
        Ok(alerts)
    };
    let sources = matching("source_matchers")?;
    for target in matching("target_matchers")? {
        let is_equal = |source: &Labels| {
            items(&rule["equal"]).all(|name| source.get(text(name)) == target.get(text(name)))
        };
        if sources.iter().any(is_equal) {
            firing.remove(&target);
        }
    }
    Ok(())
}

fn series(installation: &Installation, course: &Course, minutes: u64) -> Result<Vec<Value>> {
    let pods = installation.pods(course.nodes, course.members)?;
    let scrapes =
        (0..minutes).map(|minute| samples::scrape(installation, course, &pods, minute * MINUTE));
    let scrapes = scrapes.collect::<Result<Vec<_>>>()?;
    let one = |series: &String| {
        let values = scrapes.iter().map(|scrape| {
            scrape
                .get(series)
                .map_or("stale".to_owned(), u64::to_string)
        });
        json!({"series": series, "values": values.collect::<Vec<_>>().join(" ")})
    };
    let all: BTreeSet<&String> = scrapes.iter().flat_map(BTreeMap::keys).collect();
    Ok(all.into_iter().map(one).collect())
}
