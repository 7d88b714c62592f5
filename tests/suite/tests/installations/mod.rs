//! What the files in `deploy` do for those who apply them: they keep volumes, and tell of a dead
//! router and of missing rules.

mod compose;
mod stack_values;

use anyhow::Result;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_suite::{promtool, tree};
use serde_json::{Value, json};

fn read(file: &str) -> Result<Value> {
    Ok(yaml_serde::from_str(&tree::read(&checkout().join(file))?)?)
}

#[test]
#[ignore = "needs promtool"]
fn the_stack_beside_a_monitoring_host_reports_rules_that_were_never_loaded() -> Result<()> {
    let folder = temporary()?;
    let rules = folder.path().join("rules.yaml");
    let values = read("deploy/monitoring-host/stack-values.yaml")?;
    let groups = &values["additionalPrometheusRulesMap"]["gjallarhorn"];
    std::fs::write(&rules, groups.to_string())?;

    let fires_after_an_hour = |severity: &str, samples: &str| -> Result<bool> {
        let series = format!("ALERTS{{alertname=\"Watchdog\", severity=\"{severity}\"}}");
        let test = json!({"rule_files": [rules], "tests": [{
            "interval": "1m",
            "input_series": [{"series": series, "values": samples}],
            "alert_rule_test": [{"alertname": "ClusterRulesNotLoaded", "eval_time": "1h"}],
        }]});
        Ok(!promtool::alerts(&promtool::differences(&test.to_string())?)?.is_empty())
    };

    // `none` is the severity of the stack's own Watchdog.
    assert!(fires_after_an_hour("none", "1x60")?);
    assert!(!fires_after_an_hour("info", "1x60")?);
    // The router reports a Watchdog that stops.
    assert!(!fires_after_an_hour("info", "1x10")?);
    Ok(())
}
