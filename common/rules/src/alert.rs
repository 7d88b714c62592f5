//! The two rules of one alert: what is observed, and the alerting rule.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};

use crate::file::Rule;
use crate::memory::{EVALUATED, LAST_SEEN, LASTED, MEMORY, OBSERVED, OPEN, STATE, VALUE, with_state};
use crate::source::{Alert, Group};
use crate::template::{Names, indented};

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
        let numbers = alert.numbers.iter().map(|(name, number)| (name.clone(), number.to_string())).collect();
        Values { numbers, wait_seconds: alert.wait.0.to_string(), wait_words: alert.wait.words(), fired: None }
    }
}

/// The recording rule, unless the alert is not remembered, and the alerting rule.
pub(crate) fn rules(group: &Group, alert: &Alert, values: &Values) -> Result<(Option<Rule>, Rule)> {
    let mut names = names(group, alert, values);
    let mut rule = Rule { alert: Some(alert.name.clone()), ..Rule::default() };
    rule.labels.insert("severity".to_owned(), alert.labels.severity.clone());
    for (key, text) in &alert.annotations {
        rule.annotations.insert(key.clone(), names.fill(text)?);
    }
    let observation = if alert.remembered == Some(false) {
        rule.expr = names.fill(&alert.expr)?;
        rule.wait = (alert.wait.0 > 0).then(|| format!("{}s", alert.wait.0));
        None
    } else if let Some(fires) = &alert.fires {
        rule.expr = names.fill(fires)?;
        Some(observation(group, alert, values, &mut names)?)
    } else {
        rule.expr = format!("{}\nand {} >= {}", own(VALUE, alert), own(LASTED, alert), values.wait_seconds);
        // Prometheus drops a label whose value is empty.
        rule.labels.extend(["alert_group", "alert_id"].map(|name| (name.to_owned(), String::new())));
        rule.annotations.insert("evidence".to_owned(), evidence(group, alert));
        Some(observation(group, alert, values, &mut names)?)
    };
    for number in alert.numbers.keys() {
        ensure!(names.was_used(number), "the number `{number}` is not used");
    }
    Ok((observation, rule))
}

fn names(group: &Group, alert: &Alert, values: &Values) -> Names {
    let built_in = [
        ("for".to_owned(), values.wait_words.clone()),
        ("open".to_owned(), own(OPEN, alert)),
        ("last".to_owned(), format!("last_over_time({}[{MEMORY}])", own(VALUE, alert))),
    ];
    Names::new(group.terms.clone().into_iter().chain(values.numbers.clone()).chain(built_in))
}

fn matchers(alert: &Alert) -> String {
    format!("alertname=\"{}\",severity=\"{}\"", alert.name, alert.labels.severity)
}

/// The selector for the series of this alert.
fn own(name: &str, alert: &Alert) -> String {
    format!("{name}{{{}}}", matchers(alert))
}

/// Fault and health are one rule, so that a condition that cannot be evaluated never looks like health.
fn observation(group: &Group, alert: &Alert, values: &Values, names: &mut Names) -> Result<Rule> {
    let identity = alert.identity.as_ref().context("`identity` is missing: the labels that tell its alerts apart")?;
    let healthy = alert.healthy.as_ref().context("`healthy` is missing: the data that shows health")?;
    let on = format!("on ({})", identity.join(", "));
    let open = own(OPEN, alert);
    let fired = values.fired.as_ref().map(|fired| format!("\n  or {open} and {fired}")).unwrap_or_default();
    let firing = match values.wait_seconds.as_str() {
        "0" => open.clone(),
        wait => format!("(\n  {open}\n  and last_over_time({}[{MEMORY}]) >= {wait}{fired}\n)", own(LASTED, alert)),
    };

    let mut fault = names.fill(&alert.expr)?;
    if let Some(stays) = &alert.stays {
        let stays = indented(&names.fill(stays)?, 2);
        fault +=
            &format!("\n# Once the alert fires, this keeps it firing.\nor {on} (\n  {stays}\n)\nand {on} {firing}");
    }
    let id: String = identity.iter().map(|label| format!(", \"{label}\"")).collect();
    let mut expr = format!(
        "label_replace(label_join(\n  {},\n  \"alert_id\", \"/\"{id}\n), \"alert_state\", \"fault\", \"\", \"\")\n\
         # Without the fault, an alert ends only if data shows health.",
        indented(&fault, 2)
    );

    let healthy = condition(&names.fill(healthy)?, &on);
    let mut states = Vec::new();
    if alert.clears_after.0 > 0 {
        states.push(("clearing", format!("time() - {open} < {}\nand {firing}\n{healthy}", alert.clears_after.0)));
    }
    states.push(("healthy", format!("{open}\n{healthy}")));
    if let Some(removed) = &alert.removed {
        states.push(("removed", format!("{open}\n{}", condition(&names.fill(removed)?, &on))));
    }
    for (state, series) in states {
        expr += &format!("\nor on (alert_id) {}", with_state(&indented(&series, 2), state));
    }
    let labels = [("alertname", &alert.name), ("severity", &alert.labels.severity), ("alert_group", &group.name)];
    let labels = BTreeMap::from(labels.map(|(name, value)| (name.to_owned(), value.clone())));
    Ok(Rule { record: Some(OBSERVED.to_owned()), expr, labels, ..Rule::default() })
}

/// Selects the open alerts for which there is this data. It is matched by their identity, unless it begins with its own `on`.
fn condition(data: &str, on: &str) -> String {
    if data.starts_with("on (") { format!("and {data}") } else { format!("and {on} (\n  {}\n)", indented(data, 2)) }
}

/// The template of the annotation `evidence`: `STATE EVALUATED LAST_SEEN ID`, and a line `interval SECONDS`.
///
/// EVALUATED is the time of the recorded state, not of the clock. If Prometheus stores nothing, the alert ends five minutes after it,
/// and so does not look like a recovery.
fn evidence(group: &Group, alert: &Alert) -> String {
    let series = |name: &str| format!("{name}{{{},alert_id=%q}}", matchers(alert));
    let (state, last_seen, open) = (series(STATE), series(LAST_SEEN), series(OPEN));
    format!(
        "{{{{ range query (printf `floor(topk(1, timestamp({state})))` $labels.alert_id) }}}}\
         {{{{ .Labels.alert_state }}}} {{{{ printf \"%.0f\" .Value }}}}{{{{ end }}}} \
         {{{{ range query (printf `floor(max({last_seen} >= 0 or {open}))` $labels.alert_id $labels.alert_id) }}}}\
         {{{{ printf \"%.0f\" .Value }}}}{{{{ end }}}} \
         {}/{}/{{{{ reReplaceAll \"[[:cntrl:]]\" \"?\" $labels.alert_id }}}}\n\
         {{{{- range query `ceil(idelta({EVALUATED}{{alert_group=\"{}\"}}[3h]))` }}}}\n\
         interval {{{{ printf \"%.0f\" .Value }}}}{{{{ end }}}}",
        alert.name, alert.labels.severity, group.name
    )
}
