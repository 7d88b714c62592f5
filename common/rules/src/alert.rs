//! The two rules of one alert: its check, and the alerting rule.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};

use crate::layout::{self, bracketed, indented};
use crate::memory::{
    CHECK, CURRENT, EVIDENCE, HELD, LABELS, LAST, LASTED, MOVED_FROM, OPEN, VALUE, with_state,
};
use crate::rule::Rule;
use crate::source::{Alert, Group};
use crate::template::Names;
use crate::{INTERVAL, URGENT_INTERVAL};

/// The label of a check with the lasting name of its thing.
pub(crate) const SUBJECT: &str = "alert_subject";
/// The most characters of the expression in the annotation `condition`.
const LONGEST_CONDITION: usize = 300;

/// The texts that stand for the numbers and the waiting time of an alert.
pub(crate) struct Values {
    pub(crate) numbers: BTreeMap<String, String>,
    pub(crate) wait_seconds: String,
    pub(crate) wait_words: String,
    /// The right side of an `and` for the alerts that fire although they have not lasted that long.
    pub(crate) fired: Option<String>,
}

impl Values {
    /// Those of the source.
    pub(crate) fn of(alert: &Alert) -> Values {
        let numbers = alert
            .numbers
            .iter()
            .map(|(name, number)| (name.clone(), number.to_string()))
            .collect();
        Values {
            numbers,
            wait_seconds: alert.wait.0.to_string(),
            wait_words: alert.wait.words(),
            fired: None,
        }
    }
}

/// The recording rule, unless the alert is not remembered, and the alerting rule.
pub(crate) fn rules(group: &Group, alert: &Alert, values: &Values) -> Result<(Option<Rule>, Rule)> {
    let mut names = names(group, alert, values);
    let mut rule = Rule {
        alert: Some(alert.name.clone()),
        ..Rule::default()
    };
    rule.labels
        .insert("severity".to_owned(), alert.labels.severity.clone());
    for (key, text) in &alert.annotations {
        rule.annotations
            .insert(key.clone(), layout::template(&names.fill(text)?));
    }
    let check = if alert.remembered == Some(false) {
        rule.expr = names.fill(&alert.expr)?;
        rule.wait = (alert.wait.0 > 0).then(|| format!("{}s", alert.wait.0));
        None
    } else if let Some(fires) = &alert.fires {
        rule.expr = names.fill(fires)?;
        Some(check(group, alert, values, &mut names)?)
    } else {
        rule.expr = own(VALUE, group, alert);
        if alert.wait.0 > 0 {
            rule.expr += &format!(" and {LASTED} >= {}", values.wait_seconds);
        }
        // Prometheus drops a label whose value is empty.
        rule.labels
            .extend(["alert_group", "alert_id"].map(|name| (name.to_owned(), String::new())));
        rule.annotations
            .insert("evidence".to_owned(), evidence(group, alert));
        rule.annotations
            .insert("condition".to_owned(), condition(alert, &mut names)?);
        Some(check(group, alert, values, &mut names)?)
    };
    for number in alert.numbers.keys() {
        ensure!(names.was_used(number), "the number `{number}` is not used");
    }
    Ok((check, rule))
}

fn names(group: &Group, alert: &Alert, values: &Values) -> Names {
    let built_in = [
        ("for".to_owned(), values.wait_words.clone()),
        ("open".to_owned(), own(CURRENT, group, alert)),
        ("last".to_owned(), own(LAST, group, alert)),
        ("booted".to_owned(), booted(group, alert)),
        ("lasted".to_owned(), own(HELD, group, alert)),
        (
            "current_labels".to_owned(),
            for_each(&current_labels(group, alert), "{{$labels = .Labels}}")
                .replace("end}}", "end -}}"),
        ),
    ];
    Names::new(
        group
            .all_terms()
            .chain(values.numbers.clone())
            .chain(built_in),
    )
}

/// Follows `and`, and selects the open alerts whose host has booted since their fault was last
/// seen. A scrape may be some seconds older than the evaluation that saw it.
fn booted(group: &Group, alert: &Alert) -> String {
    let (current, open) = (own(CURRENT, group, alert), own(OPEN, group, alert));
    format!(
        "on (alert_id) 0 * {current} + on (alert_id) group_left () max by (alert_id) (time() + 30 - {open})\n\
         > on (instance) group_left () min by (instance) (host_boot_age_seconds or node_time_seconds - node_boot_time_seconds)"
    )
}

fn matchers(group: &Group, alert: &Alert) -> String {
    let mut name = format!("alertname=\"{}\"", alert.name);
    // For some minutes after an upgrade, both groups have its series.
    if group.moved.contains(&alert.name.as_str()) {
        // Not by the name of its group: `gjallarhorn:evidence` lacks that where files are joined.
        name = format!("{name},alert_group!~\"{MOVED_FROM}\"");
    }
    if group.severities(alert) == 1 {
        name
    } else {
        format!("{name},severity=\"{}\"", alert.labels.severity)
    }
}

/// The selector for the series of this alert.
pub(crate) fn own(name: &str, group: &Group, alert: &Alert) -> String {
    format!("{name}{{{}}}", matchers(group, alert))
}

/// Finds the faults, and the open alerts that have data. Both are one rule, so that a condition
/// that cannot be evaluated never looks like health.
fn check(group: &Group, alert: &Alert, values: &Values, names: &mut Names) -> Result<Rule> {
    let identity = alert
        .identity
        .as_ref()
        .context("`identity` is missing: the labels that tell its alerts apart")?;
    let healthy = alert
        .healthy
        .as_ref()
        .context("`healthy` is missing: the data that shows health")?;
    let (labels, current, open) = (
        identity.join(", "),
        own(CURRENT, group, alert),
        own(OPEN, group, alert),
    );
    let firing = |lasted: &str| match (values.wait_seconds.as_str(), &values.fired) {
        ("0", _) => lasted.to_owned(),
        (wait, None) => format!("{lasted} >= {wait}"),
        (wait, Some(fired)) => {
            format!("({lasted} >= {wait} or {lasted} and on (alert_id) ({open} and {fired}))")
        }
    };

    let mut fault = names.fill(&alert.expr)?;
    if let Some(stays) = &alert.stays {
        let firing = firing(&own(HELD, group, alert));
        fault += &format!(
            "\n# What keeps it firing.\nor on ({labels}) {}\nand on ({labels}) {firing}",
            bracketed(&names.fill(stays)?)
        );
    }
    if alert.looks_back {
        let firing = firing(&own(HELD, group, alert));
        fault = format!(
            "{}\n# A target that is down has no data.\nunless on ({labels}) ({firing} and on (job, instance) up == 0)",
            bracketed(&fault)
        );
    }
    if let Some(subject) = &alert.subject {
        fault = with_subject(&fault, &labels, &names.fill(subject)?);
    }
    let mut seen = current.clone();
    if let Some(unproven) = &alert.unproven {
        let when = matched(&names.fill(&unproven.when)?, identity);
        let wiped = with_state(&bracketed(&format!("{current}\n{when}")), "unproven");
        seen = bracketed(&format!("{wiped}\nor on (alert_id) {current}"));
        // Each branch of `healthy` has to make this difference.
        names.set("open", seen.clone());
    }
    if alert.clears_after.0 > 0 {
        // The fault may have gone on for almost an interval after it was last seen.
        let unseen = if group.is_urgent {
            0
        } else {
            INTERVAL - URGENT_INTERVAL
        };
        let recent = format!(
            "{} and on (alert_id) time() - {open} < {}",
            firing(&current),
            alert.clears_after.0 + unseen
        );
        seen = format!(
            "(\n  {}\n  or on (alert_id) {seen}\n)",
            with_state(&recent, "clearing")
        );
    }
    let id: String = identity
        .iter()
        .map(|label| format!(", \"{label}\""))
        .collect();
    let mut healthy = matched(&names.fill(healthy)?, identity);
    names.set("open", current);
    if let Some(answers) = &alert.answers {
        healthy += &format!("\nunless on ({labels}) {}", unsteady(&names.fill(answers)?));
    }
    let expr = format!(
        "label_join(\n  # The fault.\n  {},\n  \"alert_id\", \"/\"{id}\n)\n# The data that shows health.\nor {seen}\n{healthy}",
        indented(&fault, 2)
    );
    let labels = [
        ("alertname", &alert.name),
        ("severity", &alert.labels.severity),
        ("alert_group", &group.name),
    ];
    let labels = BTreeMap::from(labels.map(|(name, value)| (name.to_owned(), value.clone())));
    Ok(Rule {
        record: Some(CHECK.to_owned()),
        expr,
        labels,
        ..Rule::default()
    })
}

/// Gives each fault the label [`SUBJECT`] from the series `subject` that has the same `labels`.
pub(crate) fn with_subject(fault: &str, labels: &str, subject: &str) -> String {
    format!(
        "{}\n* on ({labels}) group_left ({SUBJECT}) topk by ({labels}) {} ^ 0",
        bracketed(fault),
        bracketed(&format!("1, {subject}"))
    )
}

/// Finds what has just come back after a short answer, or has been away for most of an hour. Its
/// alert then stays open, and its wait does not begin anew.
fn unsteady(answers: &str) -> String {
    bracketed(&format!(
        "resets(({answers})[10m:15s]) > 0 and min_over_time(({answers})[3m:15s]) == 0\n\
         or resets(({answers})[1h:1m]) >= 3 and avg_over_time(({answers} > bool 0)[1h:1m]) < 0.5\n\
         and min_over_time(({answers})[15m:1m]) == 0"
    ))
}

/// Selects the open alerts for which there is this data. It is matched by their identity, unless it
/// begins with its own `on`.
pub(crate) fn matched(data: &str, identity: &[String]) -> String {
    if data.starts_with("on (") {
        format!("and {data}")
    } else {
        format!("and on ({}) {}", identity.join(", "), bracketed(data))
    }
}

/// The selector for a series of the alert whose text is made. printf adds its id.
fn of_alert(series: &str, group: &Group, alert: &Alert) -> String {
    format!("{series}{{{},alert_id=%q}}", matchers(group, alert))
}

/// The query for the labels that the fault had last. An alert without a waiting time fires before
/// it is among the current ones.
fn current_labels(group: &Group, alert: &Alert) -> String {
    let [current, new] = [CURRENT, LABELS].map(|series| of_alert(series, group, alert));
    format!("{current} or on() {}", new.replace("%q", "%[1]q"))
}

/// A template that runs `body` for each result of a query with such a selector.
fn for_each(query: &str, body: &str) -> String {
    format!("{{{{range printf `{query}` $labels.alert_id|query}}}}{body}{{{{end}}}}")
}

/// The template of the annotation `evidence`: `STATE EVALUATED LAST_SEEN ID`, a line
/// `interval SECONDS`, and perhaps `no data since DATE`.
///
/// EVALUATED is the time of the recorded state, not of the clock. If Prometheus stores nothing, the
/// alert ends five minutes after it, and so does not look like a recovery.
fn evidence(group: &Group, alert: &Alert) -> String {
    let newest = format!("topk(1,{})", of_alert(EVIDENCE, group, alert));
    for_each(
        &newest,
        "{{printf .Labels.format .Value .Labels.alert_id (toTime .Labels.since)}}",
    )
}

/// The annotation `condition`, for people who read the alert without the router.
fn condition(alert: &Alert, names: &mut Names) -> Result<String> {
    let condition = layout::one_line(&names.fill(alert.condition.as_ref().unwrap_or(&alert.expr))?);
    ensure!(
        condition.len() <= LONGEST_CONDITION,
        "`condition` is missing or too long: the main part of `expr`"
    );
    Ok(condition)
}
