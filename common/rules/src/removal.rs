//! The rule of a group that finds the open alerts whose thing was removed. Alerts with the same
//! sign of that share one clause.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};

use crate::alert::{matched, own};
use crate::layout;
use crate::memory::{CHECK, CURRENT};
use crate::rule::Rule;
use crate::source::{Alert, Group};
use crate::template::Names;

/// Stays in a clause until it is known which alerts share that.
const OPEN: &str = "<<open>>";

/// `None` if no alert of the group has a sign of its own.
pub(crate) fn rule(group: &Group) -> Result<Option<Rule>> {
    let mut shared: BTreeMap<String, Vec<&Alert>> = BTreeMap::new();
    for alert in &group.rules {
        for clause in clauses(group, alert).with_context(|| alert.name.clone())? {
            shared.entry(clause).or_default().push(alert);
        }
    }
    let clause =
        |(clause, alerts): (&String, &Vec<&Alert>)| clause.replace(OPEN, &selector(group, alerts));
    let expr = shared.iter().map(clause).collect::<Vec<_>>().join("\nor ");
    let labels = [
        ("alert_state".to_owned(), "removed".to_owned()),
        ("alert_group".to_owned(), group.name.clone()),
    ]
    .into();
    Ok((!shared.is_empty()).then(|| Rule {
        record: Some(CHECK.to_owned()),
        expr,
        labels,
        ..Rule::default()
    }))
}

fn clauses(group: &Group, alert: &Alert) -> Result<Vec<String>> {
    let identity = alert.identity.as_deref().unwrap_or_default();
    let mut names = Names::new(
        group
            .all_terms()
            .chain([("open".to_owned(), OPEN.to_owned())]),
    );
    let mut clauses = Vec::new();
    for text in group.removed.iter().chain(&alert.removed) {
        // Alerts share a clause even if their comments differ.
        let text = layout::without_comments(&names.fill(text)?);
        for sign in text.split(&format!("\nor {OPEN} and ")) {
            clauses.push(layout::indented(
                &format!("{OPEN}\n{}", matched(sign, identity)),
                2,
            ));
        }
    }
    // The rules of memory.yaml end the alerts of a target that is no longer scraped.
    let has_no_other_thing = identity.is_empty() || identity == ["job", "instance"];
    ensure!(
        has_no_other_thing || !clauses.is_empty(),
        "`removed` is missing: the data that shows that its thing is gone"
    );
    Ok(clauses)
}

/// Selects the open alerts of these rules.
fn selector(group: &Group, alerts: &[&Alert]) -> String {
    if alerts.len() == group.rules.len() {
        return format!("{CURRENT}{{{}}}", group.matchers());
    }
    let has_every_severity = |alert: &&Alert| {
        alerts.iter().filter(|one| one.name == alert.name).count() == group.severities(alert)
    };
    let (whole, single): (Vec<&Alert>, Vec<&Alert>) =
        alerts.iter().copied().partition(has_every_severity);
    let mut names: Vec<&str> = whole.iter().map(|alert| alert.name.as_str()).collect();
    names.dedup();
    let mut selectors: Vec<String> = single
        .iter()
        .map(|alert| own(CURRENT, group, alert))
        .collect();
    if !names.is_empty() {
        selectors.push(format!("{CURRENT}{{alertname=~\"{}\"}}", names.join("|")));
    }
    if selectors.len() == 1 {
        selectors.concat()
    } else {
        format!("({})", selectors.join(" or "))
    }
}
