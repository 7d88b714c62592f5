//! The sets of chart values that the last release shipped, as an owner has them after the upgrade.

use anyhow::{Context, Result};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_suite::LAST_RELEASE;
use serde_json::Value;

use crate::home_cluster::installation::documents;

const CI: &str = "deploy/helm/gjallarhorn/ci";
const STACK: &str = "deploy/cluster/parts/monitoring/microk8s-values.yaml";

/// The files of values for our chart, and those for kube-prometheus-stack beside it.
pub(crate) struct Set {
    pub(crate) name: String,
    pub(crate) chart: Vec<Value>,
    pub(crate) stack: Vec<Value>,
    /// Whether a host outside the cluster scrapes the exporters.
    pub(crate) has_monitoring_host: bool,
}

pub(crate) fn sets() -> Result<Vec<Set>> {
    let flux = "deploy/gitops/flux.yaml";
    let mut sets = vec![
        set(&[flux], &[STACK])?,
        set(
            &[flux, "deploy/cluster/parts/gjallarhorn/release.yaml"],
            &[STACK, "deploy/cluster/parts/monitoring/release.yaml"],
        )?,
        Set {
            has_monitoring_host: true,
            ..set(
                &["deploy/monitoring-host/chart-values.yaml"],
                &[STACK, "deploy/monitoring-host/stack-values.yaml"],
            )?
        },
    ];

    // This file has only the value that the defaults lack. Some of the others need it.
    let defaults = format!("{CI}/discord-values.yaml");
    for file in git(&["ls-tree", "--name-only", LAST_RELEASE, &format!("{CI}/")])?.lines() {
        sets.push(set(&[&defaults, file], &[STACK])?);
    }
    Ok(sets)
}

fn set(chart: &[&str], stack: &[&str]) -> Result<Set> {
    let all = |files: &[&str]| -> Result<Vec<_>> { files.iter().map(|one| values(one)).collect() };
    Ok(Set {
        name: (*chart.last().context("no values")?).to_owned(),
        chart: all(chart)?,
        stack: all(stack)?,
        has_monitoring_host: false,
    })
}

/// Those of a file of values, or of the HelmRelease in a file.
fn values(file: &str) -> Result<Value> {
    let mut objects = documents(&git(&["show", &format!("{LAST_RELEASE}:{file}")])?)?;
    match objects.iter_mut().find(|one| one["kind"] == "HelmRelease") {
        Some(release) => Ok(release["spec"]["values"].take()),
        None => objects.pop().with_context(|| format!("{file} is empty")),
    }
}

fn git(arguments: &[&str]) -> Result<String> {
    let git = Program::new("git", "git").args(arguments);
    git.within(&checkout()).run(DEFAULT_TIMEOUT)
}
