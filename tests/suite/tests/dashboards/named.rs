//! What the row or tile of one thing says: each kind of disk, and things that an alert names.
//!
//! A file has the changes to the healthy house, a line `---`, and under `[DASHBOARD]` the starts of
//! lines. Each must be shown exactly once, or not at all if it begins with `!`.

use anyhow::{Context, Result};

use super::house::{Situation, Stored};
use super::installed::Rules;
use super::shown::expected;

fn check(file: &str) -> Result<()> {
    let stored = Stored::start(&[Situation {
        changes: file,
        since: 900,
        interval: 60,
        rules: &Rules::of_setup()?,
    }])?;
    let mut checked = 0;
    let mut findings = Vec::new();
    for dashboard in super::generated()? {
        let uid = dashboard["uid"].as_str().context("a dashboard has a uid")?;
        let shown = stored.ends[0].read(&dashboard)?;
        for line in expected(file, uid) {
            let (start, times) = line.strip_prefix('!').map_or((line, 1), |start| (start, 0));
            checked += 1;
            if shown.iter().filter(|one| one.starts_with(start)).count() != times {
                let title = start.split(": ").next().unwrap_or_default();
                let panel: Vec<_> = shown.iter().filter(|one| one.starts_with(title)).collect();
                findings.push(format!("{uid}: expected {line:?} in {panel:#?}"));
            }
        }
    }
    assert!(
        checked > 0 && findings.is_empty(),
        "{}",
        findings.join("\n")
    );
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn each_physical_disk_has_one_verdict() -> Result<()> {
    check(include_str!("situations/disks.txt"))
}

#[test]
#[ignore = "needs Prometheus"]
fn no_disk_is_ok_while_zfs_or_smart_is_not_read() -> Result<()> {
    check(include_str!("situations/disks-unseen.txt"))
}

#[test]
#[ignore = "needs Prometheus"]
fn a_spare_is_not_ok_while_it_is_resilvered() -> Result<()> {
    check(include_str!("situations/resilvering.txt"))
}

#[test]
#[ignore = "needs Prometheus"]
fn not_all_is_well_while_a_backup_has_never_run() -> Result<()> {
    check(include_str!("situations/without-alerts.txt"))
}

#[test]
#[ignore = "needs Prometheus"]
fn what_an_alert_names_or_has_no_proof_is_not_green() -> Result<()> {
    check(include_str!("situations/named.txt"))
}
