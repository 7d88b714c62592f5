//! The essential alerts of this release, from its rule files.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use gjallarhorn_engine::Labels;
use gjallarhorn_service::config::parse;
use serde::Deserialize;

/// The alert that always fires.
pub(super) const WATCHDOG: &str = "Watchdog";

/// All of them. An alert with two severities is there twice.
pub(super) static ALERTS: LazyLock<Vec<Alert>> = LazyLock::new(|| {
    files()
        .filter_map(|(name, text)| alerts(name, text))
        .flatten()
        .collect()
});

/// One alerting rule.
#[derive(Clone, Debug)]
pub(super) struct Alert {
    pub(super) name: String,
    pub(super) file: String,
    /// The labels that its rule sets, with `alertname`. An empty one is removed by Prometheus.
    pub(super) labels: Labels,
    pub(super) has_evidence: bool,
    /// Whether recording rules work for it.
    pub(super) has_records: bool,
}

#[derive(Deserialize)]
struct File {
    groups: Vec<Group>,
}

#[derive(Deserialize)]
struct Group {
    rules: Vec<Rule>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Rule {
    alert: Option<String>,
    labels: Labels,
    annotations: Labels,
}

/// The name and the text of each essential rule file.
fn files() -> impl Iterator<Item = (&'static str, &'static str)> {
    gjallarhorn_release::rule_files()
        .filter(|(set, ..)| *set == "essential")
        .map(|(_, name, text)| (name, text))
}

fn alerts(file: &str, text: &str) -> Option<Vec<Alert>> {
    let path = format!("{file}.yaml");
    let groups = parse::<File>(&path, text).ok()?.groups;
    let rules: Vec<Rule> = groups.into_iter().flat_map(|group| group.rules).collect();
    let alert = |rule: &Rule| {
        let name = rule.alert.clone()?;
        let mut labels = rule.labels.clone();
        labels.retain(|_, value| !value.contains("{{"));
        labels.insert("alertname".into(), name.clone());
        // The Watchdog of earlier releases fires without any.
        let is_record =
            |rule: &Rule| rule.alert.is_none() && rule.labels.get("alertname") == Some(&name);
        let has_records = name != WATCHDOG && rules.iter().any(is_record);
        Some(Alert {
            name,
            file: path.clone(),
            labels,
            has_evidence: has_evidence(&rule.annotations),
            has_records,
        })
    };
    Some(rules.iter().filter_map(alert).collect())
}

/// The labels that these alerts may get from their series: those that their texts use.
pub(super) fn data_labels() -> BTreeSet<String> {
    let used = files().flat_map(|(_, text)| text.split("$labels.").skip(1));
    let names = used.filter_map(|rest| {
        rest.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_')
            .next()
    });
    names
        .chain(["job", "instance"])
        .map(str::to_owned)
        .collect()
}

pub(super) fn has_evidence(annotations: &Labels) -> bool {
    annotations.contains_key("evidence")
}

/// Whether a rule or an alert is of any release of this project, and not only has the same name.
pub(super) fn is_ours(name: &str, annotations: &Labels) -> bool {
    has_evidence(annotations)
        || annotations
            .get("runbook_url")
            .is_some_and(|url| url.contains(&format!("runbooks/{name}")))
}
