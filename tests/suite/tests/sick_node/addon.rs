//! promtool evaluates the rules of MicroK8s' addon beside ours, and the router's engine makes the
//! messages.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_suite::phone::{Message, Phone};
use gjallarhorn_suite::promtool::{self, Firing};
use gjallarhorn_suite::tree;
use serde::Deserialize as _;
use serde_json::{Value, json};

use super::cluster::Health::{Damaged, Expired, NotReady, Off, Stopped, Well};
use super::cluster::{self, Course, Health};

/// A file with the output of `helm template` for kube-prometheus-stack 45.5.0 and
/// `microk8s-values.yaml`.
const RULES: &str = "GJALLARHORN_ADDON_RULES";
const MINUTES: u64 = 61;

/// Each fault, its node, and a part of its one message.
const FAULTS: [(Course, Option<&str>, &str); 6] = [
    (
        |node, minute| sick(node == 3, minute, Off),
        Some("pi-3"),
        "stops the cluster (pi-3 is down)",
    ),
    (
        |node, minute| sick(node == 4, minute, Off),
        Some("pi-4"),
        "pi-4: exporter is not responding",
    ),
    (
        |node, minute| sick(node == 3, minute, NotReady),
        Some("pi-3"),
        "Node pi-3 is not ready",
    ),
    (
        |node, minute| sick(node == 4, minute, Stopped),
        Some("pi-4"),
        "Node pi-4 is not ready",
    ),
    (
        |node, minute| sick(node == 3, minute, Damaged),
        Some("pi-3"),
        "(pi-3 has damaged files)",
    ),
    (
        |node, minute| sick(node < 4, minute, Expired),
        None,
        "🔴 microk8s: Kubernetes is down, server.crt has expired",
    ),
];

fn sick(is_hit: bool, minute: u64, health: Health) -> Health {
    if is_hit && (10..42).contains(&minute) {
        health
    } else {
        Well
    }
}

#[test]
#[ignore = "needs promtool and the addon's rules"]
fn a_healthy_hour_has_no_message() -> Result<()> {
    for alerts in evaluate(|_, _| Well, MINUTES)? {
        assert_eq!(names(&alerts), BTreeSet::from(["Watchdog"]));
        assert_eq!(messages(&alerts, |_, _| {})?.len(), 0);
    }
    Ok(())
}

#[test]
#[ignore = "needs promtool and the addon's rules"]
fn a_sick_node_is_one_message_and_none_in_its_maintenance() -> Result<()> {
    for (course, node, expected) in FAULTS {
        for alerts in evaluate(course, MINUTES)? {
            let fired = names(&alerts);
            ensure!(
                fired.contains("KubeNodeNotReady") || fired.contains("KubeAPIDown"),
                "{fired:?}"
            );
            let sent = messages(&alerts, |_, _| {})?;
            let rang = rang(&sent);
            println!("{fired:?}\n{rang:?}");
            ensure!(
                matches!(rang[..], [line] if line.contains(expected)),
                "{rang:#?}"
            );
            let listing = sent
                .iter()
                .filter(|message| message.text.contains("Also: "));
            println!(
                "{}\n",
                listing
                    .max_by_key(|message| message.text.len())
                    .context("no list of the others")?
                    .text
            );
            ensure!(
                sent.last().is_some_and(|last| last.line.starts_with('✅')),
                "{sent:#?}"
            );
            if let Some(node) = node {
                only_notices(&messages(&alerts, |phone, minute| {
                    if minute == 9 {
                        phone.maintain(node, 40 * 60);
                    }
                })?)?;
            }
        }
    }
    Ok(())
}

/// As in `docs/microk8s-upgrade.md`, each node has a maintenance of 15 minutes. It is away for
/// three.
#[test]
#[ignore = "needs promtool and the addon's rules"]
fn a_good_rolling_upgrade_has_no_message() -> Result<()> {
    let course: Course = |node, minute| {
        if minute / 5 == node && minute % 5 < 3 {
            Stopped
        } else {
            Well
        }
    };
    for alerts in evaluate(course, MINUTES)? {
        println!("{:?}", names(&alerts));
        only_notices(&messages(&alerts, |phone, minute| {
            if [5, 10, 15, 20].contains(&minute) {
                phone.maintain(&format!("pi-{}", minute / 5), 15 * 60);
            }
        })?)?;
    }
    Ok(())
}

/// Alertmanager repeats the other alerts twice in this time.
#[test]
#[ignore = "needs promtool and the addon's rules"]
fn a_silence_of_the_message_holds_all_that_it_lists() -> Result<()> {
    for alerts in evaluate(
        |node, minute| if node == 3 && minute >= 5 { Off } else { Well },
        510,
    )? {
        let sent = messages(&alerts, |phone, minute| {
            if minute == 18 {
                phone.silence("QuorumNoTolerance", 86_400);
            }
        })?;
        assert_eq!(rang(&sent).len(), 1, "{:#?}", rang(&sent));
    }
    Ok(())
}

fn rang(messages: &[Message]) -> Vec<&str> {
    messages
        .iter()
        .filter(|message| message.rings)
        .map(|message| message.line.as_str())
        .collect()
}

/// A maintenance has a notice without a sound.
fn only_notices(messages: &[Message]) -> Result<()> {
    let others: Vec<_> = messages
        .iter()
        .filter(|one| one.rings || !one.line.contains("maintenance"))
        .collect();
    ensure!(others.is_empty(), "{others:#?}");
    Ok(())
}

fn names(alerts: &[Firing]) -> BTreeSet<&str> {
    alerts
        .iter()
        .flat_map(BTreeMap::keys)
        .map(|labels| labels["alertname"].as_str())
        .collect()
}

/// All messages and edits. A person may do something in each minute.
fn messages(alerts: &[Firing], person: impl Fn(&mut Phone, u64)) -> Result<Vec<Message>> {
    let mut phone = Phone::new(9)?;
    for (minute, firing) in (0..).zip(alerts) {
        phone.evaluated(minute * 60, firing)?;
        person(&mut phone, minute);
    }
    Ok(phone.wait_until(alerts.len() as u64 * 60)?.to_vec())
}

/// The alerts of each minute: with the default rules, and with the house rules too.
fn evaluate(course: Course, minutes: u64) -> Result<[Vec<Firing>; 2]> {
    let addon = gjallarhorn_rig::peer::given(RULES)
        .with_context(|| format!("set {RULES}: see tests/rig/peers/README.md"))?;
    let house = shipped("house")?;
    let all = [
        groups(Path::new(&addon))?,
        shipped("essential")?,
        house.clone(),
    ]
    .concat();
    let folder = temporary()?;
    let file = folder.path().join("rules.yaml");
    std::fs::write(&file, json!({"groups": all}).to_string())?;
    let asked = |name| {
        (0..minutes)
            .map(move |minute| json!({"alertname": name, "eval_time": format!("{minute}m")}))
    };
    let asked: Vec<Value> = alert_names(&all).into_iter().flat_map(asked).collect();
    let test = json!({"interval": "1m", "input_series": series(course, minutes), "alert_rule_test": asked});
    let order: Vec<&Value> = all.iter().map(|group| &group["name"]).collect();
    let test = json!({"rule_files": [file], "group_eval_order": order, "tests": [test]});
    let mut found = promtool::alerts(&promtool::differences(&yaml_serde::to_string(&test)?)?)?;
    let with_house: Vec<Firing> = (0..minutes)
        .map(|minute| found.remove(&(minute * 60)).unwrap_or_default())
        .collect();
    let (mut without, of_house) = (with_house.clone(), alert_names(&house));
    for firing in &mut without {
        firing.retain(|labels, _| !of_house.contains(labels["alertname"].as_str()));
    }
    Ok([without, with_house])
}

fn series(course: Course, minutes: u64) -> Vec<Value> {
    let scrapes: Vec<_> = (0..minutes)
        .map(|minute| cluster::scrape(course, minute))
        .collect();
    let one = |series: &String| {
        let values = scrapes.iter().map(|scrape| {
            scrape
                .get(series)
                .map_or("stale".to_owned(), u64::to_string)
        });
        json!({"series": series, "values": values.collect::<Vec<_>>().join(" ")})
    };
    scrapes
        .iter()
        .flat_map(BTreeMap::keys)
        .collect::<BTreeSet<_>>()
        .into_iter()
        .map(one)
        .collect()
}

fn shipped(set: &str) -> Result<Vec<Value>> {
    let folder = checkout().join("rules").join(set);
    let files = tree::files(&folder, ".yaml")?;
    Ok(files
        .iter()
        .map(|file| groups(&folder.join(file)))
        .collect::<Result<Vec<_>>>()?
        .concat())
}

/// The groups of a rule file, or of the objects in a manifest.
fn groups(file: &Path) -> Result<Vec<Value>> {
    let mut groups = Vec::new();
    for document in yaml_serde::Deserializer::from_str(&tree::read(file)?) {
        let document = Value::deserialize(document)?;
        groups.extend(
            document.get("spec").unwrap_or(&document)["groups"]
                .as_array()
                .into_iter()
                .flatten()
                .cloned(),
        );
    }
    ensure!(!groups.is_empty(), "{} has no rules", file.display());
    Ok(groups)
}

fn alert_names(groups: &[Value]) -> BTreeSet<&str> {
    groups
        .iter()
        .filter_map(|group| group["rules"].as_array())
        .flatten()
        .filter_map(|rule| rule["alert"].as_str())
        .collect()
}
