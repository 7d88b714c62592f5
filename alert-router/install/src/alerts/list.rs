//! The alerts and their values, as text.

use std::collections::BTreeSet;

use anyhow::Result;
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_daemon::installation::CHART;
use gjallarhorn_rules::accepted::{Accepted, Entry};
use gjallarhorn_rules::catalogue::Alert;
use gjallarhorn_rules::settings::{Case, Scope};
use gjallarhorn_service::config::Span;
use gjallarhorn_service::text::columns;

use super::chart::VALUES;
use super::file::key_of;
use super::source::{SETTINGS, Source};

/// All alerts by rule file, with a row for each case. Those that are not `loaded` are marked.
///
/// # Errors
/// As [`catalogue`].
pub(crate) fn table(source: &Source, loaded: Option<&BTreeSet<String>>) -> Result<String> {
    let alerts = &catalogue()?.alerts;
    let files: BTreeSet<(&str, &str)> = alerts
        .values()
        .map(|alert| (alert.set.as_str(), alert.file.as_str()))
        .collect();
    let mut rows =
        vec![["ALERT", "FILE", "APPLIES TO", "SEVERITY", "FOR", "NUMBERS"].map(str::to_owned)];
    for place in files {
        for (name, alert) in alerts
            .iter()
            .filter(|(_, alert)| (alert.set.as_str(), alert.file.as_str()) == place)
        {
            let cases = source.settings.cases(name, alert);
            let is_on = cases.iter().any(|case| case.is_on);
            if is_on && loaded.is_some_and(|loaded| !loaded.contains(name)) {
                let (file, none) = (file_of(alert), String::new);
                rows.push([
                    name.clone(),
                    file,
                    "all".into(),
                    "not loaded".into(),
                    none(),
                    none(),
                ]);
                continue;
            }
            rows.extend(
                cases
                    .iter()
                    .map(|case| row(name, alert, case, cases.len() > 1)),
            );
            for (thing, words) in accepted(source, name, alert) {
                let (file, none) = (file_of(alert), String::new);
                rows.push([name.clone(), file, thing, words + "*", none(), none()]);
            }
        }
    }

    let file = source
        .file
        .as_ref()
        .map_or_else(|| SETTINGS.to_owned(), |file| file.display().to_string());
    let how = match *CHART {
        Some(_) => format!("edit {VALUES}"),
        None => format!("edit {file} and run `sudo gjallarhorn-router alerts apply`"),
    };
    Ok(format!(
        "{}\n* is your setting. To change one, {how}.\n",
        columns(&rows, "", usize::MAX)
    ))
}

/// A line for each thing that the settings change.
///
/// # Errors
/// As [`catalogue`].
pub fn changes(source: &Source) -> Result<String> {
    let mut lines = Vec::new();
    for (set, files) in &source.settings.files {
        lines.push(format!(
            "{} rules: {}",
            key_of(set),
            files.iter().cloned().collect::<Vec<_>>().join(", ")
        ));
    }
    for (name, alert) in catalogue()?
        .alerts
        .iter()
        .filter(|(name, _)| source.settings.alerts.contains_key(*name))
    {
        let accepted = accepted(source, name, alert);
        lines.extend(
            accepted
                .iter()
                .map(|(thing, words)| format!("{name}, {thing}: {words}")),
        );

        let cases = source.settings.cases(name, alert);
        if !accepted.is_empty() && matches!(&cases[..], [only] if only.words(alert) == "default") {
            continue;
        }
        lines.extend(cases.iter().map(|case| {
            let words = Some(case.words(alert))
                .filter(|words| words != "default" || source.settings.includes(alert));
            format!(
                "{name}, {}: {}",
                applies_to(alert, case, cases.len() > 1),
                words.as_deref().unwrap_or("on")
            )
        }));
    }
    let lines: String = lines.iter().map(|line| format!("  {line}\n")).collect();
    Ok(match &source.file {
        Some(file) if lines.is_empty() => format!(
            "{} has no settings, so the defaults apply\n",
            file.display()
        ),
        Some(file) => format!("{}:\n{lines}", file.display()),
        None => "there is no file with alert settings, so the defaults apply\n".to_owned(),
    })
}

/// `unit a.service on odin` and `off`, for each accepted thing of an alert.
fn accepted(source: &Source, name: &str, alert: &Alert) -> Vec<(String, String)> {
    let Some(all) = Accepted::of(&source.settings, name, alert) else {
        return Vec::new();
    };
    let line = |entry: &Entry| {
        let on = entry.host.as_ref().map(|host| format!(" on {host}"));
        let thing = format!(
            "{} {}{}",
            all.thing.kind,
            entry.name,
            on.unwrap_or_default()
        );
        (thing, entry.words())
    };
    all.entries.iter().map(line).collect()
}

fn file_of(alert: &Alert) -> String {
    if alert.set == "essential" {
        alert.file.clone()
    } else {
        format!("{}: {}", key_of(&alert.set), alert.file)
    }
}

fn row(name: &str, alert: &Alert, case: &Case, has_exceptions: bool) -> [String; 6] {
    let (values, mark) = (&case.values, |is_set: bool| if is_set { "*" } else { "" });
    let severity = match &values.severity {
        _ if !case.is_on => format!("off{}", mark(values.enabled.is_some())),
        Some(severity) => format!("{severity}*"),
        None => alert
            .rules
            .iter()
            .map(|rule| rule.severity.as_str())
            .collect::<Vec<_>>()
            .join("/"),
    };
    let mut waits: Vec<u64> = alert
        .rules
        .iter()
        .map(|rule| values.wait.unwrap_or(rule.wait))
        .collect();
    waits.dedup();
    let waits: Vec<String> = waits
        .into_iter()
        .map(|wait| Span::<0, { u64::MAX }>::seconds(wait).to_string())
        .collect();
    let numbers = alert.numbers.iter().map(|(key, number)| {
        let set = values.numbers.get(key);
        let key = if alert.threshold.as_ref() == Some(key) {
            "threshold"
        } else {
            key
        };
        format!(
            "{key}: {}{} {}",
            set.unwrap_or(&number.default),
            mark(set.is_some()),
            number.unit
        )
    });
    let wait = format!("{}{}", waits.join("/"), mark(values.wait.is_some()));
    [
        name.to_owned(),
        file_of(alert),
        applies_to(alert, case, has_exceptions),
        severity,
        wait,
        numbers.collect::<Vec<_>>().join(", "),
    ]
}

/// `pool tank on odin`, or the kinds of things for which the alert can be set.
pub(super) fn applies_to(alert: &Alert, case: &Case, has_exceptions: bool) -> String {
    let subject = alert.subject.as_ref().map(|subject| &subject.kind);
    let thing = alert.thing.as_ref();
    let thing = thing.filter(|_| case.thing != Scope::Others(Vec::new()));
    let (kind, name) = match thing {
        Some(thing) if case.thing.name().is_some() || subject.is_none() => {
            (thing.kind.as_str(), case.thing.name())
        }
        _ => (subject.map_or("host", String::as_str), case.subject.name()),
    };
    match (case.host.name(), name) {
        (None, None) if kind == "ups" => "other UPSes".to_owned(),
        (Some(host), Some(subject)) => format!("{kind} {subject} on {host}"),
        (None, Some(subject)) => format!("{kind} {subject}"),
        (Some(host), None) => format!("host {host}"),
        (None, None) if has_exceptions => format!("other {kind}s"),
        (None, None) if alert.host_label.is_some() => format!("all {kind}s"),
        (None, None) => "all".to_owned(),
    }
}
