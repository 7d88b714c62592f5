//! Reads `rules/tests/gaps.txt`, and makes the samples of a case.

use std::collections::BTreeSet;

use anyhow::{Context, Result, bail};
use gjallarhorn_suite::promtool::seconds;

/// The series of one alerting rule.
#[derive(Debug, Default)]
pub(super) struct Case {
    pub(super) alert: String,
    pub(super) severity: String,
    /// Seconds of healthy data that the rule needs to see health.
    pub(super) within: u64,
    /// Seconds of healthy data that it needs before the fault.
    pub(super) after: u64,
    /// Each selector with its values, in the order of [`Column`].
    series: Vec<(String, Vec<String>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Fault,
    Healthy,
    Removed,
}

/// What is scraped for some time.
#[derive(Clone, Debug)]
pub(super) struct Phase {
    pub(super) seconds: u64,
    pub(super) column: Column,
    /// The metrics of a target that are missing, as `metric instance`.
    pub(super) missing: BTreeSet<String>,
    /// The values of a label of the target that changes, as that of a pod does. Two if both targets are scraped.
    pub(super) generations: &'static [&'static str],
}

pub(super) fn parse(text: &str) -> Result<Vec<Case>> {
    let mut cases: Vec<Case> = Vec::new();
    for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        match words.as_slice() {
            [series, values @ ..] if line.starts_with(' ') => {
                cases.last_mut().context("a series without an alert")?.series.push((complete(series), values.to_vec()));
            }
            [alert, severity, rest @ ..] => {
                let span =
                    |key: &str| rest.chunks(2).find(|pair| pair[0] == key).map_or(Ok(0), |pair| seconds(&pair[1]));
                let (alert, severity) = (alert.clone(), severity.clone());
                cases.push(Case {
                    alert,
                    severity,
                    within: span("within")?,
                    after: span("after")?,
                    series: Vec::new(),
                });
            }
            _ => bail!("cannot read `{line}`"),
        }
    }
    Ok(cases)
}

/// The selector with `job` and `instance`, and without its closing brace.
fn complete(series: &str) -> String {
    let (name, labels) = series.trim_end_matches('}').split_once('{').unwrap_or((series, ""));
    let defaults = ["job=\"gjallarhorn-exporter\"", "instance=\"odin\""];
    let is_missing =
        |default: &&str| default.split_once('=').is_some_and(|(key, _)| !labels.contains(&format!("{key}=")));
    let labels: Vec<&str> =
        defaults.into_iter().filter(is_missing).chain([labels]).filter(|part| !part.is_empty()).collect();
    format!("{name}{{{}", labels.join(","))
}

/// `metric instance` of a selector. The series of one metric of one target come and go together.
fn metric(series: &str) -> String {
    let instance = series.split_once("instance=").and_then(|(_, rest)| rest.split('"').nth(1));
    format!("{} {}", series.split('{').next().unwrap_or_default(), instance.unwrap_or_default())
}

impl Case {
    /// The metrics that are there in the fault.
    pub(super) fn metrics(&self) -> BTreeSet<String> {
        self.series.iter().filter(|(_, values)| values[0] != "-").map(|(series, _)| metric(series)).collect()
    }

    pub(super) fn can_be_removed(&self) -> bool {
        self.series.iter().all(|(_, values)| values.len() == 3)
    }

    /// The `input_series` of promtool, for a scrape every `interval` seconds.
    pub(super) fn input(&self, phases: &[Phase], interval: u64) -> Result<Vec<serde_json::Value>> {
        let generations: BTreeSet<&str> = phases.iter().flat_map(|phase| phase.generations).copied().collect();
        let mut input = Vec::new();
        for ((series, values), generation) in
            self.series.iter().flat_map(|one| generations.iter().map(move |name| (one, name)))
        {
            let (mut words, mut counter, mut was_there) = (Vec::new(), 0.0, false);
            let scrapes = phases.iter().flat_map(|phase| (0..phase.seconds / interval).map(move |_| phase));
            for (phase, second) in scrapes.zip((0..).step_by(interval as usize)) {
                let text = &values[phase.column as usize];
                let value = if let Some((start, rate)) = text.split_once('+') {
                    counter += rate.parse::<f64>()? * interval as f64 / 60.0;
                    Some(counter + if start.is_empty() { 0.0 } else { start.parse()? })
                } else if let Some(age) = text.strip_prefix("now-") {
                    Some(f64::from(second) - age.parse::<f64>()?)
                } else {
                    (text != "-").then(|| text.parse()).transpose()?
                };
                let value = value
                    .filter(|_| phase.generations.contains(generation) && !phase.missing.contains(&metric(series)));
                words.push(value.map_or(if was_there { "stale" } else { "_" }.to_owned(), |value| value.to_string()));
                was_there = value.is_some();
            }
            let series = format!("{series},generation=\"{generation}\"}}");
            input.push(serde_json::json!({"series": series, "values": words.join(" ")}));
        }
        Ok(input)
    }
}
