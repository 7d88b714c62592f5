//! Checks the dashboards: the JSON is generated from the sources, it passes all checks, and every
//! query has a result in a Prometheus that scraped real programs. So has every query of the
//! router's wall page. `shown` checks what the panels say.

mod answered;
mod house;
mod installed;
mod named;
mod shown;
mod trend;
mod upgrade;
mod verdicts;
mod wall;

use std::path::PathBuf;

use anyhow::Result;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::contract::known_metrics::KnownMetrics;
use gjallarhorn_suite::dashboards::{checks, file, layout, queries};
use gjallarhorn_suite::tree;
use serde_json::Value;

/// The series about alerts, with the labels of all alerts that the dashboards use.
const ALERTS: &str = "families:
  - name: ALERTS
    from: prometheus
    version: 2.42.0
    labels:
      {alertname: any, alertstate: [pending, firing], severity: any, job: any, instance: any, cluster: any, node: any, pool: any, vdev: any,
       state: any, role: any, source: any, namespace: any, persistentvolumeclaim: any, check: any, target: any, item: any, part: any,
       type: any, data: any, ups: any, device: any, condition: any, told_by: any, serial: any, app: any, file: any, rules: any,
       default_severity: any}
  - name: gjallarhorn:alert:state
    from: rules
    version: this checkout
    labels: {alertname: any, alert_state: [fault, no_data], alert_id: any, alert_group: any, severity: any, job: any, instance: any,
             cluster: any, node: any, pool: any, target: any, type: any, ups: any}
";

fn folder() -> PathBuf {
    checkout().join("dashboards")
}

/// The JSON of all dashboards.
fn generated() -> Result<Vec<Value>> {
    let files = tree::files(&folder(), ".json")?;
    files
        .iter()
        .map(|file| Ok(serde_json::from_str(&tree::read(&folder().join(file))?)?))
        .collect()
}

#[test]
fn every_file_is_generated_from_its_source() -> Result<()> {
    assert_eq!(
        gjallarhorn_xtask::dashboards::generate(&checkout())?.findings()?,
        [""; 0]
    );
    Ok(())
}

/// The README puts all files into one ConfigMap. `kubectl apply` copies that of the chart into an
/// annotation, with escaped quotes.
#[test]
fn the_files_fit_into_config_maps() -> Result<()> {
    let texts: Vec<String> = generated()?.iter().map(file::text).collect();
    let all: usize = texts.iter().map(String::len).sum();
    let escaped: Vec<usize> = texts
        .into_iter()
        .map(|text| Value::from(text).to_string().len())
        .collect();
    assert!(
        escaped.iter().all(|size| *size < 250 << 10) && all < 1000 << 10,
        "{all} in all, escaped: {escaped:?}"
    );
    Ok(())
}

/// The longest counts the disks with a fault, by their verdicts.
#[test]
fn every_query_can_be_read_in_the_editor() -> Result<()> {
    for query in generated()?.iter().flat_map(queries::panels) {
        let widest = query.raw.lines().map(str::len).max();
        assert!(
            query.raw.len() <= 12_000 && widest <= Some(240),
            "{}: {}",
            query.place,
            query.raw
        );
    }
    Ok(())
}

#[test]
fn every_dashboard_passes_all_checks() -> Result<()> {
    let metrics = KnownMetrics::of_checkout()?.with_foreign(ALERTS)?;
    let check =
        |dashboard: &Value| [checks::check(dashboard, &metrics), layout::check(dashboard)].concat();
    let findings: Vec<String> = generated()?.iter().flat_map(check).collect();
    assert_eq!(findings, [""; 0]);
    Ok(())
}

#[test]
fn the_wall_page_uses_known_metrics_and_labels() -> Result<()> {
    let metrics = KnownMetrics::of_checkout()?.with_foreign(ALERTS)?;
    let queries = gjallarhorn_pages::wall::tiles::queries();
    let findings = queries.iter().flat_map(|query| metrics.check("", query));
    assert_eq!(Vec::from_iter(findings), [""; 0]);
    Ok(())
}
