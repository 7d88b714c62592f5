//! The metrics that a rule or dashboard may use: ours from the family tables, others from
//! `rules/foreign-families.yaml`.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use gjallarhorn_metrics::{Allowed, Definition, Kind};
use serde::Deserialize;

use super::query::{Compare, Match, Query, Selector};

/// The possible values of a label; `None` for any.
type Values = Option<Vec<String>>;

/// The known metrics and their labels.
#[derive(Clone, Debug, Default)]
pub struct KnownMetrics(BTreeMap<String, BTreeMap<String, Values>>);

/// The labels that Prometheus adds to every scraped sample.
const TARGET: &[&str] = &["job", "instance"];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Foreign {
    families: Vec<ForeignFamily>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ForeignFamily {
    name: String,
    from: String,
    version: String,
    labels: BTreeMap<String, ForeignValues>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum ForeignValues {
    One(String),
    Many(Vec<String>),
}

impl KnownMetrics {
    /// The metrics of this checkout: the tables of all programs, and the list of metrics of other
    /// projects.
    ///
    /// # Errors
    /// When the list cannot be read.
    pub fn of_checkout() -> Result<Self> {
        let foreign = gjallarhorn_rig::place::checkout().join("rules/foreign-families.yaml");
        gjallarhorn_exporter::tables()
            .fold(Self::default(), Self::with_table)
            .with_table(gjallarhorn_daemon::metrics::families::TABLE)
            .with_recorded()
            .with_foreign(&crate::tree::read(&foreign)?)
    }

    /// Adds the metrics of a table.
    #[must_use]
    pub fn with_table(mut self, table: &[&Definition]) -> Self {
        for family in table {
            let mut labels: BTreeMap<String, Values> = TARGET
                .iter()
                .map(|label| ((*label).to_owned(), None))
                .collect();
            for label in family.labels {
                let values = match label.allowed {
                    Allowed::Any => None,
                    Allowed::OneOf(values) => {
                        Some(values.iter().map(|value| (*value).to_owned()).collect())
                    }
                };
                labels.insert(label.name.to_owned(), values);
            }
            if family.kind != Kind::Histogram {
                self.0.insert(family.name.to_owned(), labels);
                continue;
            }
            for suffix in ["_sum", "_count"] {
                self.0
                    .insert(format!("{}{suffix}", family.name), labels.clone());
            }
            labels.insert("le".to_owned(), None);
            self.0.insert(format!("{}_bucket", family.name), labels);
        }
        self
    }

    /// Adds the series in which the rules remember their alerts, with the labels that are not those
    /// of a single alert.
    fn with_recorded(mut self) -> Self {
        let own = [
            "alertname",
            "severity",
            "alert_group",
            "alert_id",
            "alert_state",
            "alert_subject",
            "cluster",
            // All alerts about sources have it.
            "source",
        ];
        let labels: BTreeMap<String, Values> = own
            .iter()
            .chain(TARGET)
            .map(|name| ((*name).to_owned(), None))
            .collect();
        self.0.extend(
            gjallarhorn_rules::RECORDED
                .iter()
                .chain(&[gjallarhorn_rules::accepted::ACCEPTED])
                .map(|name| ((*name).to_owned(), labels.clone())),
        );
        self
    }

    /// Adds metrics of other projects.
    ///
    /// # Errors
    /// When the text is not such a list, or a metric has no origin and version.
    pub fn with_foreign(mut self, text: &str) -> Result<Self> {
        let foreign: Foreign =
            yaml_serde::from_str(text).context("read the list of foreign families")?;
        for family in foreign.families {
            ensure!(
                !family.from.is_empty() && !family.version.is_empty(),
                "{} has no origin",
                family.name
            );
            let values = |values| match values {
                ForeignValues::One(value) if value == "any" => None,
                ForeignValues::One(value) => Some(vec![value]),
                ForeignValues::Many(values) => Some(values),
            };
            let labels = family
                .labels
                .into_iter()
                .map(|(label, allowed)| (label, values(allowed)))
                .collect();
            self.0.insert(family.name, labels);
        }
        Ok(self)
    }

    /// Checks the metrics, labels and values in an expression. Each finding starts with `place`.
    #[must_use]
    pub fn check(&self, place: &str, text: &str) -> Vec<String> {
        let query = match Query::parse(text) {
            Ok(query) => query,
            Err(error) => return vec![format!("{place}: not PromQL: {error}")],
        };
        let mut findings: Vec<String> = query
            .selectors
            .iter()
            .flat_map(|one| self.check_selector(one))
            .collect();
        let known = self.labels_of(&query);
        let unknown = query.labels.iter().filter(|label| !known.contains(label));
        findings.extend(
            unknown.map(|label| format!("no metric in the expression has a label `{label}`")),
        );
        findings
            .into_iter()
            .map(|finding| format!("{place}: {finding}"))
            .collect()
    }

    /// The possible labels of the expression's result.
    #[must_use]
    pub fn alert_labels(&self, text: &str) -> Vec<String> {
        Query::parse(text)
            .map(|query| self.labels_of(&query).into_iter().cloned().collect())
            .unwrap_or_default()
    }

    fn labels_of<'a>(&'a self, query: &'a Query) -> Vec<&'a String> {
        let families = query
            .selectors
            .iter()
            .filter_map(|one| self.0.get(&one.family));
        families
            .flat_map(BTreeMap::keys)
            .chain(&query.made)
            .collect()
    }

    fn check_selector(&self, selector: &Selector) -> Vec<String> {
        let Some(labels) = self.0.get(&selector.family) else {
            return vec![format!("unknown metric `{}`", selector.family)];
        };
        let check = |one: &Match| match labels.get(&one.label) {
            None => Some(format!(
                "`{}` has no label `{}`",
                selector.family, one.label
            )),
            Some(None) => None,
            Some(Some(allowed)) => unknown_value(one, allowed).map(|value| {
                format!(
                    "`{}` of `{}` is never {value:?}",
                    one.label, selector.family
                )
            }),
        };
        selector.matches.iter().filter_map(check).collect()
    }
}

/// The first value of a matcher that the label never has. A pattern may only be a list of values
/// like `a|b`, so that every value in it can be checked.
fn unknown_value(one: &Match, allowed: &[String]) -> Option<String> {
    let known = |value: &&str| allowed.iter().any(|one| one == value);
    match one.compare {
        Compare::Value => Some(one.value.as_str())
            .filter(|value| !value.is_empty() && !known(value))
            .map(str::to_owned),
        Compare::Pattern => one
            .value
            .split('|')
            .find(|value| !known(value))
            .map(str::to_owned),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    gjallarhorn_metrics::families! {
        /// A state.
        pub STATE = gauge "a_state" None [pool, state: &["online", "degraded"]];
        /// A duration.
        pub SPAN = histogram "a_span_seconds" Seconds [];
    }

    fn findings(text: &str) -> String {
        let foreign = "families: [{name: up, from: prometheus, version: 1.0.0, labels: {job: any, kind: [a, b]}}]";
        KnownMetrics::default()
            .with_table(TABLE)
            .with_foreign(foreign)
            .unwrap()
            .check("here", text)
            .join("\n")
    }

    #[test]
    fn known_metrics_and_labels_have_no_findings() {
        for good in [
            "a_state{state=\"online\",job=~\".*x.*\"}",
            "a_state{state=~\"online|degraded\"}",
            "histogram_quantile(0.9, sum by (le, job) (rate(a_span_seconds_bucket[5m])))",
            "up{kind=\"a\"} unless on (job) a_state",
        ] {
            assert_eq!(findings(good), "");
        }
    }

    #[test]
    fn each_mistake_is_found() {
        for (bad, finding) in [
            ("b_state", "unknown metric"),
            ("a_state{colour=\"red\"}", "no label `colour`"),
            ("a_state{state=\"onlin\"}", "never \"onlin\""),
            ("a_state{state!=\"onlin\"}", "never \"onlin\""),
            ("a_state{state=~\"online|degrade\"}", "never \"degrade\""),
            ("rate(a_span_seconds[5m])", "unknown metric"),
            ("up{kind=\"c\"}", "never \"c\""),
            ("sum by (disk) (a_state)", "label `disk`"),
            ("a_state * on (job) group_left (guid) up", "label `guid`"),
            ("sum(", "not PromQL"),
        ] {
            assert!(findings(bad).contains(finding), "{bad}: {}", findings(bad));
        }
    }

    #[test]
    fn a_metric_of_another_project_needs_a_version() {
        assert!(
            KnownMetrics::default()
                .with_foreign("families: [{name: up, from: x, version: '', labels: {}}]")
                .is_err()
        );
        assert!(
            KnownMetrics::default()
                .with_foreign("families: [{name: up, from: x, labels: {}}]")
                .is_err()
        );
    }
}
