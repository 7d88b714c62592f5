//! The recording rules that remember the alerts of a group. They are the same in every group, and
//! `memory.yaml` has them.

use std::collections::BTreeMap;

use anyhow::Result;
use serde::Deserialize;

use crate::rule::Rule;
use crate::source::Group;
use crate::template::Names;

pub(crate) const CHECK: &str = "gjallarhorn:check";
pub(crate) const OPEN: &str = "gjallarhorn:alert:open";
pub(crate) const LABELS: &str = "gjallarhorn:labels";
pub(crate) const CURRENT: &str = "gjallarhorn:current";
pub(crate) const HELD: &str = "gjallarhorn:held";
pub(crate) const LAST: &str = "gjallarhorn:last";
pub(crate) const LASTED: &str = "gjallarhorn:alert:lasted";
pub(crate) const VALUE: &str = "gjallarhorn:alert:value";
pub(crate) const STATE: &str = "gjallarhorn:alert:state";
pub(crate) const EVALUATED: &str = "gjallarhorn:alert:evaluated";
pub(crate) const EVIDENCE: &str = "gjallarhorn:evidence";

/// The names of all recorded series.
pub const RECORDED: &[&str] = &[
    "gjallarhorn:alert:observed",
    OPEN,
    LASTED,
    VALUE,
    STATE,
    "gjallarhorn:alert:last_seen",
    EVALUATED,
    CURRENT,
    HELD,
    LAST,
    CHECK,
    "gjallarhorn:own",
    "gjallarhorn:fault",
    LABELS,
    EVIDENCE,
];

/// The longest outage of Prometheus that an alert outlasts. Each evaluation reads this much of the
/// series of the open alerts.
pub(crate) const MEMORY: &str = "1d";
/// The labels that identify an alert in all of these series.
pub(crate) const KEY: &str = "(alertname, severity, alert_id)";

/// The groups that had the alerts which have moved, as a pattern.
pub(crate) const MOVED_FROM: &str = ".*-optional";

/// The rules that run before and after the checks of a group.
#[derive(Deserialize)]
pub(crate) struct Memory {
    terms: BTreeMap<String, String>,
    pub(crate) before: Vec<Rule>,
    pub(crate) after: Vec<Rule>,
}

impl Memory {
    pub(crate) fn of(group: &Group) -> Result<Memory> {
        let mut memory: Memory = yaml_serde::from_str(include_str!("memory.yaml"))?;
        let moved = group.moved.join("|");
        let (name, matchers) = (group.part_name(), group.matchers());
        let built_in = [
            ("name", name.as_str()),
            ("group", &matchers),
            ("memory", MEMORY),
            ("alert", KEY),
            ("moved_names", &moved),
            ("moved_from", MOVED_FROM),
        ];
        let built_in = built_in.map(|(name, value)| (name.to_owned(), value.to_owned()));
        let mut names = Names::new(memory.terms.clone().into_iter().chain(built_in));
        if group.moved.is_empty() {
            names.set("unless_moved", String::new());
            names.set("lasted_before_move", String::new());
        }
        for rule in memory.before.iter_mut().chain(&mut memory.after) {
            rule.expr = names.fill(&rule.expr)?;
            for value in rule.labels.values_mut() {
                *value = names.fill(value)?;
            }
            let is_of_part = rule.record.as_deref() == Some(EVALUATED);
            let label = if is_of_part { &name } else { &group.name };
            rule.labels.insert("alert_group".to_owned(), label.clone());
        }
        Ok(memory)
    }
}

/// Sets the label `alert_state`.
pub(crate) fn with_state(series: &str, state: &str) -> String {
    format!("label_replace({series}, \"alert_state\", \"{state}\", \"\", \"\")")
}

#[cfg(test)]
mod tests {
    use std::fs;

    use gjallarhorn_rig::chain::peer;
    use gjallarhorn_rig::place::temporary;
    use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;

    use super::*;
    use crate::catalogue::Catalogue;
    use crate::file::File;

    const HOT: &str = "{alert: Hot, expr: t > 1, for: 10m, identity: [], healthy: t, \
                       labels: {severity: warning}, annotations: {summary: hot}}";

    /// The rules of a group with the alert `Hot`. They find something only at these times.
    fn group(name: &str, moved: &'static [&'static str], times: &str) -> crate::file::Group {
        let text = format!("{{name: {name}, rules: [{HOT}]}}");
        let source = Group {
            moved,
            ..yaml_serde::from_str(&text).unwrap()
        };
        let mut group = crate::group(&source).unwrap();
        for rule in &mut group.rules {
            rule.expr = format!("({}\n) and on () vector(time()) {times}", rule.expr);
        }
        group
    }

    /// Checks whether `Hot` fires 12 minutes into its fault, if it has moved after 8.
    fn check_after_move(moved: &'static [&'static str], fires: bool) {
        // One group has a fixed order. The old rules are last: they mark their series as stale.
        let mut both = group("new", moved, ">= 480");
        both.rules.extend(group("old-optional", &[], "< 480").rules);
        let rules = File { groups: vec![both] }.text("", &Catalogue::default());

        let test = format!(
            r#"
rule_files: [rules.yaml]
tests:
  - interval: 1m
    input_series: [{{series: t, values: 2x30}}]
    promql_expr_test:
      - expr: count(ALERTS{{alertstate="firing"}}) or vector(0)
        eval_time: 12m
        exp_samples: [{{labels: "{{}}", value: {}}}]
"#,
            u8::from(fires)
        );

        let folder = temporary().unwrap();
        fs::write(folder.path().join("rules.yaml"), rules.unwrap()).unwrap();
        fs::write(folder.path().join("test.yaml"), test).unwrap();
        let promtool = peer("promtool").args(["test", "rules", "test.yaml"]);
        promtool.within(folder.path()).run(DEFAULT_TIMEOUT).unwrap();
    }

    #[test]
    #[ignore = "needs promtool"]
    fn an_alert_that_is_listed_as_moved_does_not_wait_again() {
        check_after_move(&["Hot"], true);
        check_after_move(&[], false);
    }

    #[test]
    fn the_rules_look_at_old_groups_only_while_an_alert_moves() {
        let looks = |moved| {
            let rules = group("new", moved, "> 0").rules;
            let old = format!("alert_group=~\"{MOVED_FROM}\"");
            rules.iter().filter(|rule| rule.expr.contains(&old)).count()
        };
        assert_eq!((looks(&[]), looks(&["Hot"])), (0, 2));
    }
}
