//! Reads the promtool tests of the rules.
//!
//! promtool compares the expected alerts with the result of the rules. So an expected alert is
//! exactly what Prometheus sends, with all templates filled in, and can be used as an example.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result};
use serde::Deserialize;
use yaml_serde::Value;

use crate::tree;

/// An expectation for one alert at one time.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct RuleTest {
    /// The alert's name.
    pub alertname: String,
    /// The alerts that must fire; empty if the alert must not fire.
    #[serde(default)]
    pub exp_alerts: Vec<Expected>,
}

/// An alert without its name, as Prometheus sends it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Expected {
    /// Labels.
    #[serde(rename = "exp_labels", default)]
    pub labels: BTreeMap<String, String>,
    /// Annotations with their templates filled in.
    #[serde(rename = "exp_annotations", default)]
    pub annotations: BTreeMap<String, String>,
}

#[derive(Deserialize)]
struct File {
    tests: Vec<Test>,
}

#[derive(Deserialize)]
struct Test {
    #[serde(default)]
    alert_rule_test: Vec<RuleTest>,
}

/// The expectations of all test files in `rules/tests`, in order.
///
/// # Errors
/// When a file cannot be read or is not a promtool test.
pub fn load(rules: &Path) -> Result<Vec<RuleTest>> {
    let folder = rules.join("tests");
    let mut tests = Vec::new();
    for file in tree::files(&folder, ".yaml")? {
        tests.extend(
            parse(&tree::read(&folder.join(&file))?).with_context(|| file.display().to_string())?,
        );
    }
    Ok(tests)
}

/// The expectations of one test file.
///
/// # Errors
/// When the text is not a promtool test.
pub fn parse(text: &str) -> Result<Vec<RuleTest>> {
    let mut value: Value = yaml_serde::from_str(text).context("read a promtool test")?;
    // What is merged may have a merge key of its own.
    (0..2)
        .try_for_each(|_| value.apply_merge())
        .context("apply the merge keys of a promtool test")?;
    let file: File = yaml_serde::from_value(value).context("understand a promtool test")?;
    Ok(file
        .tests
        .into_iter()
        .flat_map(|test| test.alert_rule_test)
        .collect())
}

/// An example of each alert: the first expected one.
#[must_use]
pub fn examples(tests: &[RuleTest]) -> BTreeMap<String, Expected> {
    let mut examples = BTreeMap::new();
    for test in tests {
        if let Some(first) = test.exp_alerts.first() {
            examples
                .entry(test.alertname.clone())
                .or_insert_with(|| first.clone());
        }
    }
    examples
}
