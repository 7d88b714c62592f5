//! Evaluates the alert rules that ship over the samples of a household, with promtool.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::ops::Range;

use anyhow::{Context, Result, ensure};
use gjallarhorn_engine::Labels;
use gjallarhorn_suite::phone::{Message, Phone};
use gjallarhorn_suite::promtool::{self, label_sets};

use super::household::{Household, default_rule_files};

/// The alerts of a household.
#[derive(Debug, Default)]
pub(super) struct Evaluation {
    /// The labels of all firing alerts, by the minute.
    pub(super) firing: BTreeMap<u64, BTreeSet<Labels>>,
    /// The annotations of each alert when it began to fire.
    pub(super) annotations: BTreeMap<Labels, Labels>,
}

impl Evaluation {
    /// Sends the alerts of some minutes to a phone, and returns all its messages so far.
    pub(super) fn send<'a>(&self, phone: &'a mut Phone, time: Range<u64>) -> Result<&'a [Message]> {
        for (minute, firing) in self.firing.range(time.clone()) {
            let second = minute * 60;
            let alert = |labels: &Labels| {
                let mut annotations = self.annotations.get(labels).cloned().unwrap_or_default();
                if let Some(evidence) = annotations.get_mut("evidence") {
                    *evidence = format!(
                        "fault {second} {second} {}",
                        evidence.splitn(4, ' ').last().unwrap_or_default()
                    );
                }
                (labels.clone(), annotations)
            };
            phone.evaluated(second, &firing.iter().map(alert).collect())?;
        }
        phone.wait_until(time.end * 60 - 1)
    }
}

/// Evaluates the rules at each scrape.
pub(super) fn evaluate(household: &Household) -> Result<Evaluation> {
    let minutes = || (0..household.minutes).step_by(household.interval as usize);
    let mut expectations = "    promql_expr_test:\n".to_owned();
    for minute in minutes() {
        let query = format!(
            "label_replace(ALERTS{{alertstate=\"firing\",alertname!=\"Watchdog\"}}, \"minute\", \"{minute}\", \"\", \"\")"
        );
        writeln!(
            expectations,
            "      - {{expr: '{query}', eval_time: {minute}m, exp_samples: []}}"
        )?;
    }
    let mut evaluation = Evaluation {
        firing: minutes().map(|minute| (minute, BTreeSet::new())).collect(),
        ..Default::default()
    };
    let mut began: BTreeMap<Labels, u64> = BTreeMap::new();
    for line in run(household, &expectations)?
        .lines()
        .filter(|line| line.trim_start().starts_with("got: {"))
    {
        for mut labels in label_sets(line)? {
            let minute: u64 = labels.remove("minute").context("the minute")?.parse()?;
            labels.retain(|name, _| name != "__name__" && name != "alertstate");
            began
                .entry(labels.clone())
                .and_modify(|first| *first = minute.min(*first))
                .or_insert(minute);
            evaluation.firing.entry(minute).or_default().insert(labels);
        }
    }
    if !began.is_empty() {
        evaluation.annotations = annotations(household, &began)?;
    }
    Ok(evaluation)
}

/// Asks for the annotations of alerts when they began to fire.
fn annotations(
    household: &Household,
    began: &BTreeMap<Labels, u64>,
) -> Result<BTreeMap<Labels, Labels>> {
    let times: BTreeSet<(&String, u64)> = began
        .iter()
        .map(|(labels, minute)| (&labels["alertname"], *minute))
        .collect();
    let mut expectations = "    alert_rule_test:\n".to_owned();
    for (name, minute) in times {
        writeln!(
            expectations,
            "      - {{alertname: {name}, eval_time: {minute}m, exp_alerts: []}}"
        )?;
    }
    let output = run(household, &expectations)?;
    let mut found = BTreeMap::new();
    for (labels, annotations) in promtool::alerts(&output)?.into_values().flatten() {
        found.entry(labels).or_insert(annotations);
    }
    ensure!(
        began.keys().all(|labels| found.contains_key(labels)),
        "an alert has no annotations:\n{output}"
    );
    Ok(found)
}

/// Runs promtool with these expectations, and returns what it says.
pub(crate) fn run(household: &Household, expectations: &str) -> Result<String> {
    let mut text = format!(
        "rule_files: {}\nevaluation_interval: {interval}m\ntests:\n  - interval: {interval}m\n    input_series:\n",
        serde_json::to_string(&default_rule_files()?)?,
        interval = household.interval
    );
    for (series, values) in household.series() {
        writeln!(text, "      - {{series: '{series}', values: '{values}'}}")?;
    }
    promtool::differences(&(text + expectations))
}
