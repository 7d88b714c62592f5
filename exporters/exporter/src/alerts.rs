//! Finds the alert rules that use the metrics of a role. The rule files are included in the binary.

use std::sync::LazyLock;

use gjallarhorn_metrics::Definition;
use gjallarhorn_service::config;
use serde::Deserialize;

use crate::registry::ROLES;

/// The rule files that are on by default. The file with a role's name has its main alerts, so it
/// comes first.
fn rules() -> impl Iterator<Item = &'static str> {
    let mut files: Vec<_> = gjallarhorn_release::rule_files()
        .filter(|(set, ..)| *set == "essential")
        .collect();
    files.sort_by_key(|(_, name, _)| {
        ROLES
            .iter()
            .position(|kind| kind.name == *name)
            .unwrap_or(ROLES.len())
    });
    files.into_iter().map(|(.., text)| text)
}

/// An alert and its severities: some are critical on one host and a warning on another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Alert {
    pub(crate) name: String,
    pub(crate) severities: Vec<String>,
}

#[derive(Deserialize)]
struct File {
    groups: Vec<Group>,
}

#[derive(Deserialize)]
struct Group {
    rules: Vec<Rule>,
}

#[derive(Deserialize)]
struct Rule {
    #[serde(default)]
    record: String,
    expr: String,
    #[serde(default)]
    labels: Labels,
}

#[derive(Default, Deserialize)]
struct Labels {
    alertname: Option<String>,
    #[serde(default)]
    severity: String,
}

/// All rules, each with only the part of its expression that finds the fault. Parsing them takes
/// seconds on a slow host, so it is done once, at the first use.
static RULES: LazyLock<Vec<Rule>> = LazyLock::new(|| {
    let files = rules().filter_map(|text| config::parse::<File>("rules", text).ok());
    let all = files
        .flat_map(|file| file.groups)
        .flat_map(|group| group.rules);
    all.map(|rule| Rule {
        expr: fault(&rule.expr).to_owned(),
        ..rule
    })
    .collect()
});

/// The alerts whose expression uses a metric of one of `tables`, in the order of the rule files.
pub(crate) fn of(tables: &[&[&Definition]]) -> Vec<Alert> {
    let mut names: Vec<&str> = tables
        .iter()
        .flat_map(|table| table.iter().map(|family| family.name))
        .collect();
    let mut alerts: Vec<Alert> = Vec::new();
    for rule in RULES.iter() {
        if !words(&rule.expr).any(|word| names.contains(&word)) {
            continue;
        }
        if rule.record.starts_with("gjallarhorn:term:") {
            names.push(&rule.record);
        }
        let Some(name) = rule.labels.alertname.clone() else {
            continue;
        };
        match alerts.iter_mut().find(|alert| alert.name == name) {
            Some(alert) => alert.severities.push(rule.labels.severity.clone()),
            None => alerts.push(Alert {
                name,
                severities: vec![rule.labels.severity.clone()],
            }),
        }
    }
    alerts
}

/// The part of an alert's recording rule that finds the fault. The rest finds the data that shows
/// health.
fn fault(expression: &str) -> &str {
    expression
        .split_once("\"alert_id\"")
        .map_or(expression, |(fault, _)| fault)
}

/// The words of an expression that could be names of metrics.
fn words(expression: &str) -> impl Iterator<Item = &str> {
    expression
        .split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_' && letter != ':')
}

#[cfg(test)]
mod tests {
    use super::*;
    use gjallarhorn_service::families;

    #[test]
    fn every_rule_file_can_be_read() {
        for text in rules() {
            let file: File = config::parse("rules", text).unwrap();
            assert!(!file.groups.is_empty());
        }
    }

    #[test]
    fn rules_are_found_by_their_metrics() {
        let alerts = |tables: &[&[&Definition]]| {
            of(tables)
                .into_iter()
                .map(|found| found.name)
                .collect::<Vec<_>>()
        };
        assert!(alerts(&[families::TABLE]).contains(&String::from("SourceBlocked")));
        assert!(!alerts(&[families::TABLE]).contains(&String::from("ZfsPoolSuspended")));
        assert!(!alerts(&[families::TABLE]).contains(&String::from("NodeSwapOn")));
        assert!(alerts(&[]).is_empty());
    }

    #[test]
    fn an_alert_with_two_severities_is_listed_once() {
        let found = of(&[families::TABLE]);
        let blocked: Vec<_> = found
            .iter()
            .filter(|found| found.name == "SourceBlocked")
            .collect();
        assert_eq!(blocked.len(), 1);
        assert_eq!(blocked[0].severities, ["critical", "warning"]);
    }

    #[test]
    fn a_part_of_a_name_does_not_match() {
        assert!(words("max(zfs_up{a=\"b\"}[1h]) > 0").any(|word| word == "zfs_up"));
        assert!(words("zfs_pool_state_old == 1").all(|word| word != "zfs_pool_state"));
    }
}
