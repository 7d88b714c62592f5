//! `rules/inhibitions.yaml` as a query, so that a table can list causes before their consequences.

use anyhow::{Context, Result};
use serde::Deserialize;

/// The router's label for the node that an alert is about.
const NODE: &str = "__node__";

#[derive(Deserialize)]
struct File {
    inhibit_rules: Vec<Rule>,
}

#[derive(Deserialize)]
struct Rule {
    source_matchers: Vec<String>,
    target_matchers: Vec<String>,
    equal: Vec<String>,
}

/// The series of `ALERTS` that a firing alert explains.
pub(super) fn explained(text: &str) -> Result<String> {
    let file: File = yaml_serde::from_str(text).context("read the inhibitions")?;
    let mut clauses = Vec::new();
    for Rule {
        source_matchers,
        target_matchers,
        equal,
    } in &file.inhibit_rules
    {
        // Only the router knows when each alert began.
        if equal.iter().any(|label| label == "__start__") {
            continue;
        }
        let matchers: Vec<&str> = source_matchers
            .iter()
            .map(String::as_str)
            .filter(|one| !one.starts_with(NODE))
            .collect();
        let causes = format!("ALERTS{{{},alertstate=\"firing\"}}", matchers.join(","));
        let consequences = format!("ALERTS{{{}}}", target_matchers.join(","));
        if equal != &[NODE] {
            clauses.push(format!(
                "{consequences} and on({}) {causes}",
                equal.join(",")
            ));
        } else if causes.contains("VoterDown") {
            // The alerts about one node explain each other. Here the lost voter is the cause. Its
            // alert has no label for the node.
            let nodes = format!("group by(node) (quorum_member_info and on(cluster) {causes})");
            let on_host = format!("label_join({nodes},\"instance\",\"\",\"node\")");
            clauses.push(format!("{consequences} and on(instance) {on_host}"));
        }
    }
    Ok(clauses.join(" or "))
}
