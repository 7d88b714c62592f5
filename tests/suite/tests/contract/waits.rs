//! The pairs of our alerts in the table of inhibitions, in simulated time. Both faults begin at
//! once and end together, and the phone must ring once.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use gjallarhorn_engine::{Labels, Matcher, Scrape, Severity};
use gjallarhorn_suite::phone::Phone;
use gjallarhorn_suite::tree;
use serde_json::Value;

use super::folder;
use crate::home_cluster::{items, labels, text};

/// One for each rule that asks for units by a pattern.
const UNITS: [&str; 5] = [
    "data.mount",
    "zfs-mount.service",
    "nut-server.service",
    "snap.microk8s.daemon-kubelite.service",
    "node-exporter.service",
];

#[derive(Clone)]
pub(super) struct Alert {
    pub(super) labels: Labels,
    /// Its `for`, in seconds.
    wait: u64,
}

/// Where each alert is evaluated, by its name: its set, its group in the chart, and whether that
/// is the urgent one.
struct Groups(BTreeMap<String, (String, String, bool)>);

impl Groups {
    fn read() -> Result<Groups> {
        let chart = folder().join("../deploy/kustomize/parts/monitoring/manifests.yaml");
        let mut in_chart = BTreeMap::new();
        for object in tree::read(&chart)?.split("\n---\n") {
            let object: Value = yaml_serde::from_str(object)?;
            for group in items(&object["spec"]["groups"]) {
                let alerts = items(&group["rules"]).filter_map(|rule| rule["alert"].as_str());
                in_chart
                    .extend(alerts.map(|name| (name.to_owned(), text(&group["name"]).to_owned())));
            }
        }

        let catalogue = read("catalogue.yaml")?;
        let mut groups = BTreeMap::new();
        for (name, alert) in catalogue["alerts"].as_object().into_iter().flatten() {
            let group = in_chart.get(name).cloned().unwrap_or_default();
            let is_urgent = group.ends_with("-urgent");
            groups.insert(
                name.clone(),
                (text(&alert["set"]).to_owned(), group, is_urgent),
            );
        }
        Ok(Groups(groups))
    }

    /// How many seconds later than its target a cause may be seen. Prometheus spreads the
    /// evaluations of its groups over their interval.
    fn lag(&self, cause: &Alert, target: &Alert) -> u64 {
        match [cause, target].map(|alert| &self.0[&alert.labels["alertname"]]) {
            [cause, target] if cause == target => 0,
            [(_, _, true), _] => 15,
            _ => 60,
        }
    }
}

#[test]
fn what_rings_within_minutes_about_a_pool_the_power_or_the_datastore_is_urgent() -> Result<()> {
    let (catalogue, groups) = (read("catalogue.yaml")?, Groups::read()?);
    let mut tried = 0;
    for alert in alerts()? {
        let name = &alert.labels["alertname"];
        let file = text(&catalogue["alerts"][name]["file"]);
        let (set, _, is_urgent) = &groups.0[name];
        let is_about = ["zfs", "quorum", "datastore"].contains(&file)
            || ["Mains", "Ups", "PiUnderVoltage"]
                .iter()
                .any(|start| name.starts_with(start));
        if set == "essential" && is_about && alert.wait < 600 && alert.labels["severity"] != "info"
        {
            assert!(is_urgent, "{name}");
            tried += 1;
        }
    }
    assert!(tried > 20, "only {tried} alerts");
    Ok(())
}

#[test]
fn a_cause_waits_no_longer_than_what_it_explains() -> Result<()> {
    let (alerts, groups) = (alerts()?, Groups::read()?);
    let mut twice = BTreeSet::new();
    for rule in items(&read("inhibitions.yaml")?["inhibit_rules"]) {
        let targets = matching(&alerts, rule, "target_matchers")?;
        for cause in matching(&alerts, rule, "source_matchers")? {
            for target in &targets {
                let mut cause = cause.clone();
                cause.wait += groups.lag(&cause, target);

                // A more severe alert is never held back, and an info alert never rings.
                let severities = Severity::Warning..=Severity::of(&cause.labels);
                let can_be_held = severities.contains(&Severity::of(&target.labels));
                if can_be_held && cause.wait > target.wait && rings(&[target, &cause])? != 1 {
                    twice.insert([&cause, target].map(|one| one.labels["alertname"].clone()));
                }
            }
        }
    }
    let exceptions = tree::read(&folder().join("tests/waits.txt"))?;
    let mut excused = BTreeSet::new();
    for line in exceptions.lines().filter(|line| !line.starts_with('#')) {
        let (cause, targets) = line.split_once(": ").unwrap_or_default();
        for target in targets.split_whitespace() {
            excused.insert([cause, target].map(str::to_owned));
        }
    }
    let wrong: Vec<_> = twice.difference(&excused).collect();
    assert!(wrong.is_empty(), "the cause comes too late: {wrong:?}");
    let needless: Vec<_> = excused.difference(&twice).collect();
    assert!(needless.is_empty(), "needless in waits.txt: {needless:?}");
    Ok(())
}

/// The end of what a cause explains is reported a minute after its own, and confirmed minutes
/// later.
#[test]
fn an_alert_that_has_ended_gets_no_first_message() -> Result<()> {
    let alerts = alerts()?;
    let mut tried = BTreeSet::new();
    for rule in items(&read("inhibitions.yaml")?["inhibit_rules"]) {
        let causes = matching(&alerts, rule, "source_matchers")?;
        for target in matching(&alerts, rule, "target_matchers")? {
            let name = &target.labels["alertname"];
            let can_explain = |cause: &&Alert| {
                let is_as_severe = Severity::of(&cause.labels) >= Severity::of(&target.labels);
                is_as_severe && cause.labels["alertname"] != *name
            };
            if let Some(cause) = causes.iter().find(can_explain)
                && tried.insert(name.clone())
            {
                assert_eq!(after_the_end(cause, &target)?, [""; 0], "{name}");
            }
        }
    }
    assert!(tried.len() > 60, "only {} alerts", tried.len());
    Ok(())
}

/// The lines that are not about the cause, from its end on.
fn after_the_end(cause: &Alert, target: &Alert) -> Result<Vec<String>> {
    let firing = |alerts: &[&Alert]| {
        let text = |alert: &Alert| labels(&format!("summary={}", alert.labels["alertname"]));
        let alerts = alerts.iter();
        alerts
            .map(|alert| (alert.labels.clone(), text(alert)))
            .collect()
    };
    let mut phone = Phone::new(9)?;
    phone.answer(|_| Scrape::Healthy);
    phone.evaluated(0, &firing(&[cause]))?;
    phone.evaluated(60, &firing(&[cause, target]))?;
    phone.evaluated(600, &firing(&[target]))?;
    let before = phone.wait_until(600)?.len();
    for second in (620..1800).step_by(20) {
        if second == 660 {
            phone.evaluated(second, &firing(&[]))?;
        }
        phone.wait_until(second)?;
        phone.answer(|labels| match *labels == target.labels && second < 900 {
            true => Scrape::Unsettled,
            false => Scrape::Healthy,
        });
    }
    let later = phone.wait_until(1800)?[before..].iter();
    let mut lines: Vec<String> = later.map(|message| message.line.clone()).collect();
    lines.retain(|line| !line.contains(&cause.labels["alertname"]));
    Ok(lines)
}

pub(super) fn read(file: &str) -> Result<Value> {
    Ok(yaml_serde::from_str(&tree::read(&folder().join(file))?)?)
}

/// One for each name and severity.
pub(super) fn alerts() -> Result<Vec<Alert>> {
    let catalogue = read("catalogue.yaml")?;
    let mut alerts = Vec::new();
    for (name, alert) in catalogue["alerts"].as_object().into_iter().flatten() {
        for rule in items(&alert["rules"]) {
            let severity = text(&rule["severity"]);
            alerts.push(Alert {
                labels: labels(&format!("alertname={name} severity={severity}")),
                wait: rule["wait"].as_u64().unwrap_or_default(),
            });
        }
    }
    assert!(alerts.len() > 100, "only {} alerts", alerts.len());
    Ok(alerts)
}

/// The alerts on one side of a rule, with the other labels that it asks for.
pub(super) fn matching(alerts: &[Alert], rule: &Value, side: &str) -> Result<Vec<Alert>> {
    let mut alerts = alerts.to_vec();
    let mut asked = labels("instance=pi-3");
    for name in items(&rule["equal"]).map(text) {
        asked.insert(name.to_owned(), "pi-3".to_owned());
    }
    for matcher in items(&rule[side]).map(text) {
        if matcher.starts_with("alertname") || matcher.starts_with("severity") {
            let matcher = Matcher::parse(matcher)?;
            alerts.retain(|alert| matcher.matches(&alert.labels));
        } else if matcher.starts_with("name=~") {
            let matcher = Matcher::parse(matcher)?;
            let mut units = UNITS.iter().map(|unit| labels(&format!("name={unit}")));
            let unit = units.find(|unit| matcher.matches(unit));
            asked.extend(unit.context("no unit in UNITS fits")?);
        } else if let Some((name, value)) = matcher.split_once("=\"")
            && !name.ends_with('!')
        {
            asked.insert(name.to_owned(), value.trim_end_matches('"').to_owned());
        }
    }
    asked.retain(|name, _| !name.starts_with("__"));
    for alert in &mut alerts {
        alert.labels.extend(asked.clone());
    }
    Ok(alerts)
}

/// How often the phone rings if each alert fires after its wait.
fn rings(alerts: &[&Alert]) -> Result<usize> {
    let mut phone = Phone::new(9)?;
    for now in alerts {
        let firing = alerts.iter().filter(|alert| alert.wait <= now.wait);
        let firing = firing.map(|alert| (alert.labels.clone(), Labels::new()));
        phone.evaluated(now.wait, &firing.collect())?;
    }
    let last = alerts.iter().map(|alert| alert.wait).max();
    let messages = phone.wait_until(last.unwrap_or_default() + 15 * 60)?;
    Ok(messages.iter().filter(|message| message.rings).count())
}
