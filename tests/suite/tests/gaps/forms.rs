//! The plain rules, and the default ones as `setup` and the chart write them, fire on the same
//! series as the default rule files do.

use gjallarhorn_daemon::catalogue::LABEL;
use gjallarhorn_install::alerts::Source;

use super::*;
use crate::alert_settings::{helm, of_chart};

const ALL_ON: &str = "other_exporters: all\noptional: all";
const INTERVALS: Intervals = Intervals {
    scrape: 120,
    evaluation: 120,
};

/// When an alert first fires and when last, and what it says in its last minute of the fault.
#[derive(Debug, PartialEq)]
struct Story {
    first: u64,
    last: u64,
    says: Firing,
}

fn story(case: &Case, default: &Rules, rules: &Rules) -> Result<Story> {
    let mut course = Course::until_it_fires(case, default, INTERVALS);
    let recovery = course.now();
    course.add(Column::Healthy, case.within + 10 * MINUTE);
    let mut alerts = course.alerts(case, rules)?;
    for firing in alerts.values_mut() {
        firing.retain(|labels, _| {
            labels["alertname"] == case.alert && labels["severity"] == case.severity
        });
    }
    alerts.retain(|_, firing| !firing.is_empty());
    let (first, _) = alerts.first_key_value().context("it does not fire")?;
    let (last, _) = alerts.last_key_value().context("it does not fire")?;
    ensure!(
        last + INTERVALS.evaluation < course.now(),
        "it does not end"
    );
    let (_, says) = alerts.range(..recovery).last().context("it fires late")?;
    Ok(Story {
        first: *first,
        last: *last,
        says: says.clone(),
    })
}

fn plain_rules_agree(is_included: fn(&Case) -> bool) -> Result<()> {
    let groups = groups_below(&checkout().join("rules/plain"))?;
    for_each(is_included, |case, default| {
        let mut wanted = story(case, default, default)?;
        for texts in wanted.says.values_mut() {
            texts.retain(|key, _| key != "evidence" && key != "condition");
        }
        let found = story(case, default, &Rules::of(case, &groups)?)?;
        // A default rule may wait before it clears.
        ensure!(
            found.first == wanted.first && found.last <= wanted.last && found.says == wanted.says,
            "the plain rule: {found:?}\nthe default rule: {wanted:?}"
        );
        Ok(())
    })
}

#[test]
#[ignore = "needs promtool"]
fn every_alert_fires_as_a_plain_rule_with_the_same_labels_and_texts() -> Result<()> {
    plain_rules_agree(|_| true)
}

#[test]
#[ignore = "needs promtool"]
fn the_plain_rules_that_differ_from_their_sources_fire_alike() -> Result<()> {
    const OWN_TERMS: [&str; 6] = [
        "HostDiskFull",
        "HostDiskMissing",
        "DiskErrors",
        "SmartDiskFailing",
        "QuorumLost",
        "ExporterDown",
    ];
    plain_rules_agree(|case| OWN_TERMS.contains(&&*case.alert))
}

#[test]
#[ignore = "needs promtool and Helm"]
fn every_alert_is_the_same_in_the_groups_of_setup_and_of_the_chart() -> Result<()> {
    joined_rules_agree(takes_hours)
}

#[test]
#[ignore = "needs promtool and Helm"]
fn an_alert_that_has_changed_its_file_has_evidence_in_joined_groups() -> Result<()> {
    joined_rules_agree(|case| case.alert == "BackupStaleLock")
}

/// The groups as `setup` and as the chart install them.
pub(super) fn joined_groups() -> Result<[Vec<Value>; 2]> {
    let label = format!("      {}: {}\n", LABEL.0, LABEL.1);
    let mut of_setup = Vec::new();
    for file in Source::parse(ALL_ON)?.rule_files()? {
        let file: Value = yaml_serde::from_str(&file.text.replace(&label, ""))?;
        of_setup.extend(file["groups"].as_array().cloned().context("groups")?);
    }
    let mut chart = Vec::new();
    for (name, rules) in of_chart(&helm()?, ALL_ON)? {
        chart.push(json!({"name": name, "rules": rules}));
    }
    Ok([of_setup, chart])
}

fn joined_rules_agree(is_included: fn(&Case) -> bool) -> Result<()> {
    let joined = joined_groups()?;
    for_each(is_included, |case, default| {
        let wanted = story(case, default, default)?;
        for groups in &joined {
            let found = story(case, default, &Rules::of(case, groups)?)?;
            ensure!(found == wanted, "{found:?}\nin its own file: {wanted:?}");
        }
        Ok(())
    })
}

#[test]
fn a_plain_rule_needs_no_recorded_series() -> Result<()> {
    let names = |groups: &[Value]| {
        let alerts = groups.iter().flat_map(rules_of);
        let alerts = alerts.filter(|rule| rule["alert"].is_string());
        let names = alerts.map(|rule| format!("{} {}", rule["alert"], rule["labels"]["severity"]));
        let mut names = Vec::from_iter(names);
        names.sort();
        names
    };
    let plain = groups_below(&checkout().join("rules/plain"))?;
    assert_eq!(names(&plain), names(&groups_in(&checkout())?));
    for rule in plain.iter().flat_map(rules_of) {
        let text = rule.to_string();
        assert!(
            rule["alert"].is_string() && !text.contains("gjallarhorn:"),
            "{rule}"
        );
    }
    Ok(())
}
