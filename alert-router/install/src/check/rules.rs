//! Mistakes in the rules that Prometheus has loaded.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_daemon::api::prometheus_pages::{Group, Rule};
use gjallarhorn_daemon::text::shown;
use gjallarhorn_engine::is_our_alert;
use gjallarhorn_text::duration::exact;

use super::finding::{Finding, names};
use super::shipped::{ALERTS, Alert, WATCHDOG, has_evidence};
use crate::alerts::are_applied;

/// The longest interval of scrapes and evaluations with which the rules work, in seconds.
pub(super) const LONGEST_INTERVAL: u64 = 120;

const RULE_FILES: &str = "rule_files:\n  - /usr/share/gjallarhorn-exporter/rules/*.yaml";

fn is_our_rule(rule: &Rule) -> bool {
    is_our_alert(&rule.name, &rule.annotations)
}

/// The names of the alerts of other projects.
pub(super) fn foreign_alerts(groups: &[Group]) -> BTreeSet<String> {
    let rules = groups.iter().flat_map(|group| &group.rules);
    let foreign = rules.filter(|rule| !rule.is_recording() && !is_our_rule(rule));
    foreign.map(|rule| rule.name.clone()).collect()
}

/// Essential rules that are missing, and rules that are slow or fail.
pub(super) fn judge(groups: &[Group]) -> Vec<Finding> {
    let rules: Vec<&Rule> = groups.iter().flat_map(|group| &group.rules).collect();
    let mut findings: Vec<Finding> = [missing(&rules, are_applied(groups)), slow(groups)]
        .into_iter()
        .flatten()
        .collect();
    // On a full disk, all rules fail with the same error.
    let mut failing: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for rule in rules.iter().filter(|rule| rule.health == "err") {
        let alerts = failing.entry(shown(&rule.last_error)).or_default();
        alerts.insert(rule.alert());
    }
    for (error, alerts) in failing {
        let what = match alerts.len() {
            1 => format!("the rule {} fails, so it cannot fire:", names(alerts)),
            _ => format!("the rules {} fail, so they cannot fire:", names(alerts)),
        };
        findings.push(Finding::new(what, error));
    }
    findings
}

fn missing(rules: &[&Rule], are_applied: bool) -> Option<Finding> {
    let is_loaded = |alert: &Alert| {
        let named = || rules.iter().filter(|rule| rule.alert() == alert.name);
        let has_records = !alert.has_records || named().any(|rule| rule.is_recording());
        // A user's own version of a rule counts. Many projects have a Watchdog.
        let mut alerting = named()
            .filter(|rule| !rule.is_recording() && (alert.name != WATCHDOG || is_our_rule(rule)));
        alerting.any(|rule| has_records || !has_evidence(&rule.annotations))
    };
    let gone: Vec<&Alert> = ALERTS.iter().filter(|alert| !is_loaded(alert)).collect();
    let is_hidden = gone.iter().any(|alert| alert.name == WATCHDOG)
        && rules.iter().any(|rule| rule.name == WATCHDOG);
    if gone.is_empty() {
        return None;
    }
    let alerts: BTreeSet<&String> = gone.iter().map(|alert| &alert.name).collect();
    let mut what = format!(
        "these alerts can never fire, because their rules are not loaded: {}",
        names(alerts)
    );
    if is_hidden {
        what.push_str(". The Watchdog that it has is that of another project");
    }
    if are_applied {
        let command = "sudo gjallarhorn-router alerts apply";
        return Some(Finding::new(format!("{what}. Run:"), command));
    }
    let files: BTreeSet<&str> = gone.iter().map(|alert| alert.file.as_str()).collect();
    let advice = format!(
        "The package gjallarhorn-exporter contains {}. With the Prometheus Operator, the rules need the labels of its `ruleSelector`. \
         Otherwise put this into prometheus.yml, and reload it:",
        Vec::from_iter(files).join(", ")
    );
    Some(Finding::of_setup(&what, "", &advice, RULE_FILES).unselected(&what))
}

fn slow(groups: &[Group]) -> Option<Finding> {
    let ours = groups
        .iter()
        .filter(|group| group.rules.iter().any(is_our_rule));
    let seconds = |group: &Group| group.interval.ceil() as u64;
    let slowest = ours
        .max_by_key(|group| seconds(group))
        .filter(|group| seconds(group) > LONGEST_INTERVAL)?;
    let what = format!(
        "the rules of `{}` are evaluated only every {}, and need it at least every 2 min. In prometheus.yml:",
        shown(&slowest.name),
        exact(seconds(slowest))
    );
    Some(Finding::new(what, "global:\n  evaluation_interval: 1m"))
}
