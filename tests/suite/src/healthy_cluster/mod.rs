//! A healthy fortnight of a small cluster, as a promtool test: no alert may fire.
//!
//! It starts from pages of our exporters (their golden files) and of others (`tests/suite/pages`),
//! and [`course`] says how the values change: jobs at night, updates, reboots, and an internet
//! connection that is renewed each night.

mod course;
mod series;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::Result;

use crate::contract::query::{Query, Selector};
use crate::contract::rules::{self, Alert};
use crate::tree;

use course::DAYS;
use series::{Sample, notation};

/// Minutes between two scrapes.
const STEP: u32 = 2;

/// Who serves a page: its job, `instance`, the host that it runs on, and the file.
const PAGES: &[(&str, &str, &str, &str)] = &[
    (
        "gjallarhorn-exporter",
        "odin",
        "odin",
        "exporters/exporter/tests/it/snapshots/it__recordings__whole-page.snap",
    ),
    (
        "gjallarhorn-exporter",
        "odin",
        "odin",
        "exporters/node/golden/microk8s-clean.snap",
    ),
    (
        "gjallarhorn-exporter",
        "odin",
        "odin",
        "tests/suite/pages/house.prom",
    ),
    (
        "gjallarhorn-exporter",
        "odin",
        "odin",
        "tests/suite/fixtures/backup.prom",
    ),
    (
        "gjallarhorn-exporter",
        "pi-1",
        "pi-1",
        "exporters/pi/golden/pi5.snap",
    ),
    (
        "gjallarhorn-exporter",
        "pi-1",
        "pi-1",
        "exporters/quorum/golden/healthy.page.snap",
    ),
    (
        "gjallarhorn-exporter",
        "pi-2",
        "pi-2",
        "exporters/quorum/golden/healthy.page.snap",
    ),
    (
        "gjallarhorn-router",
        "pi-1",
        "pi-1",
        "tests/suite/fixtures/router.prom",
    ),
    (
        "prometheus",
        "pi-1",
        "pi-1",
        "tests/suite/fixtures/prometheus.prom",
    ),
    (
        "node",
        "odin",
        "odin",
        "tests/suite/fixtures/node_exporter.prom",
    ),
    (
        "node",
        "pi-1",
        "pi-1",
        "tests/suite/fixtures/node_exporter.prom",
    ),
    (
        "node",
        "pi-2",
        "pi-2",
        "tests/suite/fixtures/node_exporter.prom",
    ),
    (
        "smartctl",
        "odin",
        "odin",
        "tests/suite/pages/smartctl_exporter.prom",
    ),
    (
        "ipmi",
        "odin",
        "odin",
        "tests/suite/pages/ipmi_exporter.prom",
    ),
    ("kubelet", "odin", "odin", "tests/suite/pages/kubelet.prom"),
    (
        "kube-state-metrics",
        "10.1.65.7:8080",
        "pi-2",
        "tests/suite/pages/kube-state-metrics.prom",
    ),
    (
        "coredns",
        "10.1.65.9:9153",
        "pi-1",
        "tests/suite/pages/coredns.prom",
    ),
    (
        "cert-manager",
        "10.1.65.4:9402",
        "pi-1",
        "tests/suite/pages/cert-manager.prom",
    ),
    (
        "flux-operator",
        "10.1.65.5:8080",
        "pi-1",
        "tests/suite/pages/flux-operator.prom",
    ),
    (
        "argo-cd",
        "10.1.65.6:8082",
        "pi-1",
        "tests/suite/pages/argo-cd.prom",
    ),
    (
        "sealed-secrets",
        "10.1.65.8:8081",
        "pi-1",
        "tests/suite/pages/sealed-secrets.prom",
    ),
];

/// Something that is not healthy, to see that the test can fail: this exporter does not respond for
/// 20 minutes of the last day.
const CONTROL: &str = "up{job=\"control\",instance=\"control\"}";
/// The first of these minutes.
const BROKEN: u32 = (DAYS - 1) * 24 * 60;

/// The promtool test of the essential and the house rules, which `files` must have.
///
/// # Errors
/// When a file cannot be read.
pub fn test(checkout: &Path, files: &[PathBuf]) -> Result<String> {
    let mut alerts = Vec::new();
    for set in ["essential", "house"] {
        alerts.extend(rules::load_set(&checkout.join("rules").join(set))?);
    }
    let used = families(&alerts);
    let mut series = BTreeMap::new();
    for (job, instance, host, file) in PAGES {
        let page = tree::read(&checkout.join(file))?;
        let up = Sample::up(job, instance, host);
        let samples = page
            .lines()
            .filter_map(|line| Sample::parse(line, job, instance, host));
        for sample in samples
            .filter(|sample| used.contains(&sample.family))
            .chain([up])
        {
            series.insert(
                sample.series(),
                notation(minutes().map(|minute| course::value(&sample, minute))),
            );
        }
    }
    let responds = |minute| {
        Some(f64::from(u8::from(
            !(BROKEN..BROKEN + 20).contains(&minute),
        )))
    };
    series.insert(CONTROL.to_owned(), notation(minutes().map(responds)));
    Ok(promtool_test(files, &series))
}

fn minutes() -> impl Iterator<Item = u32> {
    (0..=DAYS * 24 * 60).step_by(STEP as usize)
}

fn promtool_test(files: &[PathBuf], series: &BTreeMap<String, String>) -> String {
    let input: String = series
        .iter()
        .map(|(name, values)| format!("      - {{series: '{name}', values: '{values}'}}\n"))
        .collect();
    let checks: String = (1..=2 * DAYS)
        .map(|half_day| check(half_day * 12))
        .collect();
    let head = format!(
        "rule_files: {files:?}\nevaluation_interval: {STEP}m\ntests:\n  - interval: {STEP}m\n"
    );
    format!("{head}    input_series:\n{input}    promql_expr_test:\n{checks}")
}

/// Checks the twelve hours before this one. promtool refuses a query about the whole fortnight.
fn check(hour: u32) -> String {
    let control = "{labels: '{alertname=\"ScrapeFailing\",instance=\"control\"}', value: 1}";
    let expected = if hour == BROKEN / 60 + 12 {
        control
    } else {
        ""
    };
    format!(
        "      - expr: count by (alertname, instance) (count_over_time(ALERTS{{alertname!=\"Watchdog\",alertstate=\"firing\"}}[12h]))
        eval_time: {hour}h
        exp_samples: [{expected}]\n"
    )
}

/// The metrics that the alerts use.
fn families(alerts: &[Alert]) -> BTreeSet<String> {
    let selectors = alerts
        .iter()
        .filter_map(|alert| Query::parse(&alert.expr).ok())
        .flat_map(|query| query.selectors);
    selectors.map(|Selector { family, .. }| family).collect()
}
