//! The plain rules: one alerting rule for each alert, and no recording rule.

use anyhow::{Context, Result};

use crate::accepted::Accepted;
use crate::alert::{SUBJECT, with_subject};
use crate::catalogue::Catalogue;
use crate::custom::{DEFAULT_SEVERITY, Variant};
use crate::file::{File, Group};
use crate::rule::Rule;
use crate::settings::{Scope, Settings};
use crate::template::Names;
use crate::{layout, source};

/// The names of their groups begin with this.
pub const GROUP_PREFIX: &str = "gjallarhorn-plain-";

/// The rule file for the text of a source, with the settings applied. `None` if all its alerts are
/// off.
///
/// # Errors
/// The text is not a source from which the catalogue was made.
pub fn rule_file(
    catalogue: &Catalogue,
    settings: &Settings,
    source: &str,
) -> Result<Option<String>> {
    let mut groups = Vec::new();
    for group in &yaml_serde::from_str::<source::File>(source)?.groups {
        let mut rules = Vec::new();
        for alert in &group.rules {
            let cases = cases(catalogue, settings, group, alert);
            rules.extend(cases.with_context(|| alert.name.clone())?);
        }
        if !rules.is_empty() {
            let name = group.name.replacen("gjallarhorn-", GROUP_PREFIX, 1);
            groups.push(Group {
                name,
                interval: None,
                rules,
            });
        }
    }
    if groups.is_empty() {
        return Ok(None);
    }
    let header = "# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.\n";
    File { groups }.text(header, catalogue).map(Some)
}

/// One rule for each case of the alert that is on.
fn cases(
    catalogue: &Catalogue,
    settings: &Settings,
    group: &source::Group,
    source: &source::Alert,
) -> Result<Vec<Rule>> {
    let name = source.name.as_str();
    let alert = catalogue.alerts.get(name).context("not in the catalogue")?;
    let mut templates = alert.rules.iter();
    let template = templates
        .find(|template| template.severity == source.labels.severity)
        .context("its severity is not in the catalogue")?;
    let accepted = Accepted::of(settings, name, alert);
    let mut rules = Vec::new();
    for case in settings.cases(name, alert).iter().filter(|case| case.is_on) {
        let variant = Variant {
            name,
            alert,
            template,
            case,
        };
        rules.push(rule(group, source, &variant, accepted.as_ref())?);
    }
    Ok(rules)
}

fn rule(
    group: &source::Group,
    alert: &source::Alert,
    variant: &Variant<'_>,
    accepted: Option<&Accepted<'_>>,
) -> Result<Rule> {
    let wait = crate::span::Span(variant.wait());
    let mut names = names(group, alert)?;
    names.set("for", wait.words());
    for (name, value) in variant.numbers() {
        names.set(name, value.to_string());
    }
    let mut expr = names.fill(alert.plain.as_ref().unwrap_or(&alert.expr))?;

    // The name of a mount point is no label of its alert, so the fault gets it for a moment.
    let names_things = accepted.is_some() || variant.case.thing != Scope::Others(Vec::new());
    let thing = variant.alert.thing.as_ref();
    let needs_subject = names_things && thing.is_some_and(|thing| !thing.labelled);
    if needs_subject && let (Some(subject), Some(identity)) = (&alert.subject, &alert.identity) {
        names.set("open", format!("ALERTS{{alertname=\"{}\"}}", alert.name));
        expr = with_subject(&expr, &identity.join(", "), &names.fill(subject)?);
    }
    expr = variant.scoped(expr);
    if let Some(accepted) = accepted {
        expr = accepted.plain(expr);
    }
    if needs_subject {
        expr = format!("label_replace({expr}, \"{SUBJECT}\", \"\", \"\", \"\")");
    }

    let mut rule = Rule {
        alert: Some(alert.name.clone()),
        expr,
        ..Rule::default()
    };
    if wait.0 > 0 {
        rule.wait = Some(wait.duration());
    }
    let shipped = &alert.labels.severity;
    let severity = variant.severity();
    rule.labels.insert("severity".into(), severity.into());
    if severity != shipped {
        rule.labels.insert(DEFAULT_SEVERITY.into(), shipped.clone());
    }
    for (key, text) in &alert.annotations {
        // Without evidence, the router judges an end as it does for the alerts of other projects.
        if key != "evidence" {
            let text = layout::template(names.fill(text)?.trim_start());
            rule.annotations.insert(key.clone(), text);
        }
    }
    if variant.case.values.changes_something() {
        variant.tell_setting(&mut rule);
    }
    Ok(rule)
}

/// The shipped numbers of an alert, and the terms of its group with the recorded ones written out.
pub(crate) fn names(group: &source::Group, alert: &source::Alert) -> Result<Names> {
    let own_alerts = format!("ALERTS{{alertname=\"{}\"}}", alert.name);
    let mut names = Names::new(group.terms.clone());
    names.set("lasted", own_alerts);
    // Each alert has the labels that its fault has now.
    names.set("current_labels", String::new());
    for (name, term) in &group.plain_terms {
        names.set(name, term.clone());
    }
    for name in &group.recorded {
        let term = names.fill(&format!("${{{name}}}"))?;
        names.set(name, layout::operand(&term));
    }
    for (name, number) in &alert.numbers {
        names.set(name, number.to_string());
    }
    Ok(names)
}
