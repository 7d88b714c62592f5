//! Two weeks of a healthy cluster, evaluated by a real Prometheus.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Result;
use gjallarhorn_install::alerts::Source;
use gjallarhorn_rig::chain::peer;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_suite::healthy_cluster;

/// Ten thousand evaluations of all rules take about an hour of CPU time.
const TIMEOUT: Duration = Duration::from_secs(7000);

#[test]
#[ignore = "needs promtool"]
fn nothing_rings_in_a_healthy_fortnight() -> Result<()> {
    let folder = temporary()?;
    for file in Source::parse("house: all")?.rule_files()? {
        std::fs::write(folder.path().join(file.name), file.text)?;
    }
    is_quiet(&[folder.path().join("*.yaml")])
}

#[test]
#[ignore = "needs promtool"]
fn no_plain_rule_rings_in_a_healthy_fortnight() -> Result<()> {
    let plain = checkout().join("rules/plain");
    is_quiet(&[plain.join("essential/*.yaml"), plain.join("house/*.yaml")])
}

fn is_quiet(rules: &[PathBuf]) -> Result<()> {
    let folder = temporary()?;
    let file = folder.path().join("fortnight.yaml");
    std::fs::write(&file, healthy_cluster::test(&checkout(), rules)?)?;
    let said = peer("promtool")
        .args(["test", "rules"])
        .arg(&file)
        .run(TIMEOUT)?;
    assert!(said.contains("SUCCESS"), "{said}");
    Ok(())
}
