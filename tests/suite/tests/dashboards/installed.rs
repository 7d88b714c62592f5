//! The series about an alert, with the labels that the installed rules give them.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use gjallarhorn_install::alerts::Source;
use serde_json::Value;

use crate::alert_settings::{helm, of_chart};

const SETTINGS: &str = "other_exporters: all";

/// The recording and alerting rules of an installation.
pub(super) struct Rules(Vec<Value>);

impl Rules {
    /// Those that `setup` and `alerts apply` write.
    pub(super) fn of_setup() -> Result<Self> {
        let mut rules = Vec::new();
        for file in Source::parse(SETTINGS)?.rule_files()? {
            let file: Value = yaml_serde::from_str(&file.text)?;
            for group in file["groups"].as_array().context("groups")? {
                rules.extend_from_slice(group["rules"].as_array().context("rules")?);
            }
        }
        Ok(Self(rules))
    }

    /// Those of the rendered chart.
    pub(super) fn of_chart() -> Result<Self> {
        let groups = of_chart(&helm()?, SETTINGS)?;
        Ok(Self(groups.into_values().flatten().collect()))
    }

    /// The series for `STATE NAME LABEL=VALUE…`. The state is `firing`, `no_data` or `pending`, and
    /// the labels are those of the fault. Of two rules with one name, the first counts.
    pub(super) fn series(&self, line: &str) -> Result<Vec<String>> {
        let mut words = line.split(' ');
        let state = words.next().context("a state")?;
        let name = words.next().context("an alert")?;
        let fault: Vec<_> = words.filter_map(|word| word.split_once('=')).collect();
        let check = self.labels(name, |rule| {
            rule["record"] == "gjallarhorn:check" && rule["labels"]["alertname"] == name
        })?;
        let mut labels: BTreeMap<_, _> = fault.into_iter().chain(check).collect();
        labels.insert("alert_id", "id");
        let seen = if state == "no_data" { state } else { "fault" };
        let mut series = vec![text(
            "gjallarhorn:alert:state",
            &labels,
            "alert_state",
            seen,
        )];
        // The recording rules do the waiting, so Prometheus has no pending alert.
        if state != "pending" {
            labels.extend(self.labels(name, |rule| rule["alert"] == name)?);
            series.push(text("ALERTS", &labels, "alertstate", "firing"));
        }
        Ok(series)
    }

    fn labels(&self, name: &str, is_wanted: impl Fn(&Value) -> bool) -> Result<Vec<(&str, &str)>> {
        let rule = self.0.iter().find(|rule| is_wanted(rule));
        let labels = rule.and_then(|rule| rule["labels"].as_object());
        Ok(labels
            .with_context(|| format!("no installed rule has the alert {name}"))?
            .iter()
            .map(|(label, value)| (label.as_str(), value.as_str().unwrap_or_default()))
            .collect())
    }
}

/// A series with one more label. Prometheus drops those that are empty.
fn text(name: &str, labels: &BTreeMap<&str, &str>, last: &str, value: &str) -> String {
    let labels: Vec<String> = labels
        .iter()
        .chain([(&last, &value)])
        .filter(|(_, value)| !value.is_empty())
        .map(|(label, value)| format!("{label}={value:?}"))
        .collect();
    format!("{name}{{{}}}", labels.join(","))
}
