//! Makes the rule files for Prometheus from `rules/source`.
//!
//! Prometheus ends an alert when its expression finds nothing, whether the fault is over or its data is missing. So the source of an
//! alert also says which data shows health, and the generated rules keep the alert firing until that data is there.
//! `rules/source/README.md` describes the format and the recorded series.

mod alert;
mod memory;
mod source;
mod template;

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use serde::Serialize;

pub use memory::RECORDED;

/// The folders of the rule files, in `rules` and in `rules/source`.
pub const SETS: &[&str] = &["essential", "house", "optional"];

const HEADER: &str = "\
# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
";

#[derive(Serialize)]
struct File {
    groups: Vec<Group>,
}

#[derive(Serialize)]
struct Group {
    name: String,
    rules: Vec<Rule>,
}

/// A rule in the format of Prometheus.
#[derive(Default, Serialize)]
struct Rule {
    #[serde(skip_serializing_if = "Option::is_none")]
    record: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    alert: Option<String>,
    expr: String,
    #[serde(rename = "for", skip_serializing_if = "Option::is_none")]
    wait: Option<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    labels: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    annotations: BTreeMap<String, String>,
}

/// The rule file for the text of a source file.
///
/// # Errors
/// The text is not a source file, or an alert in it is incomplete or uses a name that it does not define.
pub fn compile(source: &str) -> Result<String> {
    let source: source::File = yaml_serde::from_str(source)?;
    let groups = source.groups.iter().map(group).collect::<Result<_>>()?;
    Ok(format!("{HEADER}{}", yaml_serde::to_string(&File { groups })?))
}

fn group(group: &source::Group) -> Result<Group> {
    let (mut observations, mut alerts) = (Vec::new(), Vec::new());
    for alert in &group.rules {
        let (observation, rule) = alert::rules(group, alert).with_context(|| alert.name.clone())?;
        observations.extend(observation);
        alerts.push(rule);
    }
    let rules = [memory::recall(&group.name)].into_iter().chain(observations).chain(memory::update(&group.name));
    Ok(Group { name: group.name.clone(), rules: rules.chain(alerts).collect() })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with(keys: &str) -> Result<String> {
        let alert = "alert: Hot, labels: {severity: warning}, annotations: {summary: 'above ${limit} for ${for}'}";
        compile(&format!("groups: [{{name: g, terms: {{hot: 't > ${{limit}}'}}, rules: [{{{alert}, {keys}}}]}}]"))
    }

    fn error(keys: &str) -> String {
        format!("{:#}", with(keys).unwrap_err())
    }

    #[test]
    fn a_number_reaches_the_expression_and_the_texts() {
        let rules = with("numbers: {limit: 77.5}, for: 2h, expr: '${hot}', identity: [], healthy: t").unwrap();
        for part in ["t > 77.5", "above 77.5 for 2 hours", ">= 7200"] {
            assert!(rules.contains(part), "no `{part}` in {rules}");
        }
    }

    #[test]
    fn an_alert_has_to_say_what_shows_health() {
        assert!(error("numbers: {limit: 1}, expr: t, identity: []").starts_with("Hot: `healthy`"));
        assert!(error("numbers: {limit: 1}, expr: t, healthy: t").starts_with("Hot: `identity`"));
        assert!(with("numbers: {limit: 1}, expr: t, remembered: false").is_ok());
    }

    #[test]
    fn mistakes_are_named() {
        assert!(error("expr: t, remembered: false").contains("${limit} is not defined"));
        assert!(error("numbers: {limit: 1, spare: 2}, expr: t, remembered: false").contains("`spare` is not used"));
        assert!(error("numbers: {limit: 1}, expr: t, keep_firing_for: 5m").contains("keep_firing_for"));
        assert!(error("numbers: {limit: 1}, expr: t, for: 1h30m").contains("1h30m"));
    }
}
