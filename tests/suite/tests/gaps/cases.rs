//! Reads `rules/tests/gaps.txt`, and makes the samples of a case.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, bail};
use gjallarhorn_engine::Labels;
use gjallarhorn_suite::promtool::{label_sets, seconds};

use super::names::{self, Age, Change};

const AFTER_BOOT: [&str; 4] = ["keeps", "cures", "passes", "wipes"];

/// The series of one alerting rule.
#[derive(Debug, Default)]
pub(super) struct Case {
    pub(super) alert: String,
    pub(super) severity: String,
    /// What a boot does to what shows its fault: one of [`AFTER_BOOT`].
    pub(super) after_boot: Option<String>,
    /// Seconds of healthy data that the rule needs to see health.
    pub(super) within: u64,
    /// Seconds of healthy data that it needs before the fault.
    pub(super) after: u64,
    /// Each series with its values, in the order of [`Column`].
    series: Vec<(Labels, Vec<String>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Fault,
    Healthy,
    Removed,
    /// Only `while` finds the fault.
    Held,
    /// The values of `Healthy`, or what follows a `/` in them.
    Booted,
}

/// What is scraped for some time.
#[derive(Clone, Debug)]
pub(super) struct Phase {
    pub(super) seconds: u64,
    pub(super) column: Column,
    /// The metrics of a target that are missing, as `metric instance`.
    pub(super) missing: BTreeSet<String>,
    /// Which names the series have. Both if two targets are scraped.
    pub(super) ages: &'static [Age],
}

pub(super) fn parse(text: &str) -> Result<Vec<Case>> {
    let mut cases: Vec<Case> = Vec::new();
    for line in text
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
    {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        match words.as_slice() {
            [series, values @ ..] if line.starts_with(' ') => {
                cases
                    .last_mut()
                    .context("a series without an alert")?
                    .series
                    .push((complete(series)?, values.to_vec()));
            }
            [alert, severity, rest @ ..] => {
                let (after_boot, rest) = match rest {
                    [word, rest @ ..] if AFTER_BOOT.contains(&&**word) => {
                        (Some(word.clone()), rest)
                    }
                    _ => (None, rest),
                };
                let span = |key: &str| {
                    rest.chunks(2)
                        .find(|pair| pair[0] == key)
                        .map_or(Ok(0), |pair| seconds(&pair[1]))
                };
                let (alert, severity) = (alert.clone(), severity.clone());
                cases.push(Case {
                    alert,
                    severity,
                    after_boot,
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

/// The labels of a selector, with its name, `job` and `instance`.
fn complete(series: &str) -> Result<Labels> {
    let name = series.split('{').next().unwrap_or_default();
    let defaults = [
        ("__name__", name),
        ("job", "gjallarhorn-exporter"),
        ("instance", "odin"),
    ];
    let defaults = defaults.map(|(name, value)| (name.to_owned(), value.to_owned()));
    Ok(defaults
        .into_iter()
        .chain(label_sets(series)?.into_iter().flatten())
        .collect())
}

/// `metric instance` of a series. The series of one metric of one target come and go together.
fn metric(series: &Labels) -> String {
    format!("{} {}", series["__name__"], series["instance"])
}

fn text_of(values: &[String], column: Column) -> &str {
    let healthy = &values[Column::Healthy as usize];
    let (healthy, booted) = healthy.split_once('/').unwrap_or((healthy, healthy));
    match column {
        Column::Healthy => healthy,
        Column::Booted => booted,
        other => &values[other as usize],
    }
}

/// The value that a text of a column has at a scrape.
fn value(text: &str, second: u64, interval: u64, counter: &mut f64) -> Result<Option<f64>> {
    Ok(if let Some((start, rate)) = text.split_once('+') {
        *counter += rate.parse::<f64>()? * interval as f64 / 60.0;
        Some(
            *counter
                + if start.is_empty() {
                    0.0
                } else {
                    start.parse()?
                },
        )
    } else if let Some(age) = text.strip_prefix("now-") {
        Some(second as f64 - age.parse::<f64>()?)
    } else {
        (text != "-").then(|| text.parse()).transpose()?
    })
}

/// One of the `input_series` of promtool.
fn input_series(labels: &Labels, samples: &[Option<f64>]) -> serde_json::Value {
    let word = |(at, sample): (usize, &Option<f64>)| match sample {
        Some(value) => value.to_string(),
        None if at > 0 && samples[at - 1].is_some() => "stale".to_owned(),
        None => "_".to_owned(),
    };
    let labels: Vec<String> = labels
        .iter()
        .map(|(name, value)| format!("{name}={value:?}"))
        .collect();
    let words: Vec<String> = samples.iter().enumerate().map(word).collect();
    serde_json::json!({"series": format!("{{{}}}", labels.join(",")), "values": words.join(" ")})
}

impl Case {
    /// The metrics that are there in the fault.
    pub(super) fn metrics(&self) -> BTreeSet<String> {
        // A target that answers does not lose only its `up`.
        let can_be_missing = |(series, values): &&(Labels, Vec<String>)| {
            values[0] != "-" && (series["__name__"] != "up" || values[0] == "0")
        };
        self.series
            .iter()
            .filter(can_be_missing)
            .map(|(series, _)| metric(series))
            .collect()
    }

    pub(super) fn is_wiped(&self) -> bool {
        self.after_boot.as_deref() == Some("wipes")
    }

    pub(super) fn can_be_removed(&self) -> bool {
        self.series.iter().all(|(_, values)| values.len() >= 3)
    }

    pub(super) fn can_be_held(&self) -> bool {
        self.series.iter().all(|(_, values)| values.len() == 4)
    }

    pub(super) fn can_be_swapped(&self) -> bool {
        self.series
            .iter()
            .any(|(series, _)| names::can_be_swapped(series))
    }

    /// Its series, and `up` for their targets unless the case is about that.
    fn scraped(&self) -> Vec<(Labels, Vec<String>)> {
        let mut all = self.series.clone();
        if all.iter().all(|(series, _)| series["__name__"] != "up") {
            for (series, _) in &self.series {
                let up = [
                    ("__name__", "up"),
                    ("job", &series["job"]),
                    ("instance", &series["instance"]),
                ];
                all.push((
                    up.map(|(name, value)| (name.to_owned(), value.to_owned()))
                        .into(),
                    vec!["1".to_owned(); 4],
                ));
            }
        }
        all
    }

    /// The `input_series` of promtool, for a scrape every `interval` seconds.
    pub(super) fn input(
        &self,
        phases: &[Phase],
        change: Change,
        interval: u64,
    ) -> Result<Vec<serde_json::Value>> {
        let scrapes: Vec<&Phase> = phases
            .iter()
            .flat_map(|phase| (0..phase.seconds / interval).map(move |_| phase))
            .collect();
        let mut samples: BTreeMap<Labels, Vec<Option<f64>>> = BTreeMap::new();
        for ((series, values), age) in self
            .scraped()
            .iter()
            .flat_map(|one| [(one, Age::Old), (one, Age::New)])
        {
            let neighbour = names::neighbour(series, age).filter(|_| change == Change::Swap);
            let own = (names::renamed(series, change, age), None);
            for (labels, column) in neighbour
                .map(|labels| (labels, Some(Column::Healthy)))
                .into_iter()
                .chain([own])
            {
                let (samples, mut counter) = (
                    samples
                        .entry(labels)
                        .or_insert_with(|| vec![None; scrapes.len()]),
                    0.0,
                );
                for (at, phase) in scrapes.iter().enumerate() {
                    let text = text_of(values, column.unwrap_or(phase.column));
                    let value = value(text, at as u64 * interval, interval, &mut counter)?;
                    if phase.ages.contains(&age) && !phase.missing.contains(&metric(series)) {
                        samples[at] = value;
                    } else if change == Change::Swap && series["__name__"].ends_with("_total") {
                        // Names are swapped at a boot, with which the counters begin anew.
                        counter = 0.0;
                    }
                }
            }
        }
        Ok(samples
            .iter()
            .map(|(labels, samples)| input_series(labels, samples))
            .collect())
    }
}
