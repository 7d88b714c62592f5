//! Two weeks of a healthy cluster, evaluated by a real Prometheus.

use std::time::Duration;

use anyhow::Result;
use gjallarhorn_rig::chain::peer;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_suite::healthy_cluster;

/// Ten thousand evaluations of all rules take about an hour of CPU time.
const TIMEOUT: Duration = Duration::from_secs(7000);

#[test]
#[ignore = "needs promtool"]
fn nothing_rings_in_a_healthy_fortnight() -> Result<()> {
    let folder = temporary()?;
    let file = folder.path().join("fortnight.yaml");
    std::fs::write(
        &file,
        healthy_cluster::test(&checkout(), &["essential", "house"])?,
    )?;
    let said = peer("promtool")
        .args(["test", "rules"])
        .arg(&file)
        .run(TIMEOUT)?;
    assert!(said.contains("SUCCESS"), "{said}");
    Ok(())
}
