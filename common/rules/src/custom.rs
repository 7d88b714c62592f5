//! Changes a rule file by the settings of a user. `_rules.tpl` of the Helm chart does the same.
//!
//! Each case of an alert gets a copy of its condition and an alerting rule of its own. The recorded
//! series keep the shipped severity, so an open alert is remembered over any change of the
//! settings.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use sha2::{Digest as _, Sha256};

use crate::accepted::Accepted;
use crate::catalogue::{Alert, Catalogue, Template};
use crate::file::File;
use crate::filter::Filter;
use crate::memory::{CHECK, KEY, LASTED, OPEN, STATE, VALUE, with_state};
use crate::rule::Rule;
use crate::settings::{Case, SEVERITIES, Scope, Settings};
use crate::span::Span;

/// The recorded series that shows the settings in force. Its labels are `alertname`, `severity`,
/// `setting`, and `host`, `pool`, `backup` or `thing`.
pub const SETTING: &str = "gjallarhorn:alert:setting";
/// The label with the shipped severity, on an alert that has another one.
pub const DEFAULT_SEVERITY: &str = "default_severity";

pub(crate) const HEADER: &str = "# Written by `gjallarhorn-router alerts apply` from the alert settings. Change those, and not this file.\n";
/// Matches a recorded series with its series of `ALERTS`. `rules` is the label that the router adds
/// for routes.
const SAME_ALERT: &str =
    "ignoring (alert_group, alert_id, alertstate, severity, default_severity, rules)";

/// The rule file `file` of a set with the settings applied: `original` itself if they change
/// nothing in it, `None` if it is not wanted.
///
/// # Errors
/// `original` is not the rule file from which the catalogue was made.
pub fn rule_file(
    catalogue: &Catalogue,
    settings: &Settings,
    set: &str,
    file: &str,
    original: &str,
) -> Result<Option<String>> {
    if !is_wanted(catalogue, settings, set, file) {
        return Ok(None);
    }
    let mut changed = changed(catalogue, settings);
    changed.retain(|_, (alert, ..)| alert.set == set && alert.file == file);
    if changed.is_empty() {
        return Ok(Some(original.to_owned()));
    }
    let mut rules: File = yaml_serde::from_str(original)?;
    for group in &mut rules.groups {
        group.rules = change_group(&group.rules, &changed)?;
    }
    rules.text(HEADER, catalogue).map(Some)
}

pub(crate) fn is_wanted(catalogue: &Catalogue, settings: &Settings, set: &str, file: &str) -> bool {
    let alerts = catalogue.alerts.iter();
    let mut own = alerts.filter(|(_, alert)| alert.set == set && alert.file == file);
    // The rules of an alert that was switched off are still needed, to end it.
    own.any(|(name, alert)| settings.includes(alert) || settings.alerts.contains_key(name))
}

/// Alerts with their cases and their accepted faults, by their names.
pub(crate) type Changed<'a> = BTreeMap<&'a str, (&'a Alert, Vec<Case>, Option<Accepted<'a>>)>;

/// The alerts that are off, or not as they are shipped.
pub(crate) fn changed<'a>(catalogue: &'a Catalogue, settings: &Settings) -> Changed<'a> {
    let mut changed = Changed::new();
    for (name, alert) in &catalogue.alerts {
        let cases = settings.cases(name, alert);
        let accepted = Accepted::of(settings, name, alert);
        if accepted.is_some()
            || !matches!(&cases[..], [only] if only.is_on && !only.values.changes_something())
        {
            changed.insert(name, (alert, cases, accepted));
        }
    }
    changed
}

/// The names of the groups in a rule file, each with the labels of its rules [`SETTING`].
///
/// # Errors
/// The text is no rule file.
pub fn recorded_settings(text: &str) -> Result<BTreeMap<String, Vec<BTreeMap<String, String>>>> {
    let is_setting = |rule: &Rule| rule.record.as_deref() == Some(SETTING);
    let settings = |rules: Vec<Rule>| {
        rules
            .into_iter()
            .filter(is_setting)
            .map(|rule| rule.labels)
            .collect()
    };
    Ok(yaml_serde::from_str::<File>(text)?
        .groups
        .into_iter()
        .map(|group| (group.name, settings(group.rules)))
        .collect())
}

pub(crate) fn change_group(original: &[Rule], changed: &Changed<'_>) -> Result<Vec<Rule>> {
    let (mut rules, mut switched_off) = (Vec::new(), Vec::new());
    for rule in original {
        let name = rule
            .alert
            .as_ref()
            .or(rule.labels.get("alertname"))
            .map_or("", String::as_str);
        let Some((alert, cases, accepted)) = changed.get(name) else {
            let mut rule = rule.clone();
            if rule.record.as_deref() == Some(STATE) && !switched_off.is_empty() {
                let ended = with_state(
                    &format!("0 * ({}) + time()", switched_off.join(" or ")),
                    "off",
                );
                rule.expr = format!("{ended}\nor on {KEY}\n{}", rule.expr);
            }
            rules.push(rule);
            continue;
        };
        let template = alert
            .rules
            .iter()
            .find(|one| rule.labels.get("severity") == Some(&one.severity));
        let template = template.with_context(|| format!("the catalogue lacks a rule of {name}"))?;
        let copies = cases.iter().map(|case| Variant {
            name,
            alert,
            template,
            case,
        });
        if rule.record.as_deref() == Some(CHECK) {
            let (on, off): (Vec<_>, Vec<_>) = copies.partition(|copy| copy.case.is_on);
            let off = off.iter().filter(|copy| copy.has_rule());
            switched_off.extend(off.map(|copy| copy.own(OPEN)));
            if on.is_empty() {
                continue;
            }
            let expr = on
                .iter()
                .map(|copy| copy.observed(&rule.expr))
                .collect::<Vec<_>>()
                .join("\nor\n");
            let expr = accepted.iter().fold(expr, |expr, all| all.check(expr));
            rules.push(Rule {
                expr,
                ..rule.clone()
            });
            rules.extend(accepted.iter().map(Accepted::record));
            switched_off.extend(accepted.iter().map(Accepted::open));
        } else {
            rules.extend(copies.flat_map(|copy| copy.rules(rule)));
            rules.extend(accepted.iter().map(|all| {
                let words = all.words();
                setting(
                    name,
                    template,
                    [("setting", "accepted"), ("accepted", &words)],
                )
            }));
        }
    }
    Ok(rules)
}

/// The rule that records a setting of an alert.
fn setting<'a>(
    name: &'a str,
    template: &'a Template,
    labels: impl IntoIterator<Item = (&'a str, &'a str)>,
) -> Rule {
    let own = [("alertname", name), ("severity", &template.severity)];
    let labels = own.into_iter().chain(labels);
    Rule {
        record: Some(SETTING.to_owned()),
        expr: "vector(1)".to_owned(),
        labels: labels
            .map(|(name, value)| (name.into(), value.into()))
            .collect(),
        ..Rule::default()
    }
}

/// One rule of an alert, for one case.
pub(crate) struct Variant<'a> {
    pub(crate) name: &'a str,
    pub(crate) alert: &'a Alert,
    pub(crate) template: &'a Template,
    pub(crate) case: &'a Case,
}

impl Variant<'_> {
    /// The conditions for the series of its check, or only those for the series of its alert.
    fn filters(&self, of_check: bool) -> impl Iterator<Item = Filter<'_>> {
        let host = Filter::of(
            self.alert.host_label.as_ref(),
            &self.case.host,
            "(?i)(NAMES)([.:].*)?",
        );
        let label = self.alert.subject.as_ref().map(|subject| &subject.label);
        let subject = Filter::of(label, &self.case.subject, "NAMES");

        let thing = self.alert.thing.as_ref();
        let label = thing
            .filter(|thing| of_check || thing.labelled)
            .map(|thing| &thing.label);
        let except = Scope::Others(self.case.except.clone());
        let things = [&self.case.thing, &except].map(|scope| Filter::of(label, scope, "NAMES"));
        [host, subject].into_iter().chain(things).flatten()
    }

    /// A thing that no label of the alert names shares the alerting rule of the other things.
    fn has_rule(&self) -> bool {
        let thing = self.alert.thing.as_ref();
        self.case.thing.name().is_none() || thing.is_some_and(|thing| thing.labelled)
    }

    fn matchers(&self) -> String {
        self.filters(false).map(|filter| filter.matcher()).collect()
    }

    /// The selector for the recorded series of this case.
    fn own(&self, series: &str) -> String {
        format!(
            "{series}{{alertname=\"{}\",severity=\"{}\"{}}}",
            self.name,
            self.template.severity,
            self.matchers()
        )
    }

    pub(crate) fn severity(&self) -> &str {
        let set = self.case.values.severity.as_deref();
        set.unwrap_or(&self.template.severity)
    }

    pub(crate) fn wait(&self) -> u64 {
        self.case.values.wait.unwrap_or(self.template.wait)
    }

    pub(crate) fn numbers(&self) -> impl Iterator<Item = (&String, f64)> {
        let set = &self.case.values.numbers;
        self.alert
            .numbers
            .iter()
            .map(|(name, number)| (name, set.get(name).copied().unwrap_or(number.default)))
    }

    fn fill(&self, text: &str) -> String {
        let critical = severity_matchers(
            "critical",
            self.case.values.severity.as_deref().unwrap_or("critical"),
        );
        let text = text
            .replace("<<for_seconds>>", &self.wait().to_string())
            .replace("<<critical>>", &critical);
        let text = text.replace("<<for_words>>", &Span(self.wait()).words());
        self.numbers().fold(text, |text, (name, value)| {
            text.replace(&format!("<<{name}>>"), &value.to_string())
        })
    }

    fn observed(&self, original: &str) -> String {
        let expr = self
            .fill(self.template.observed.as_deref().unwrap_or(original))
            .replace("<<fired>>", &self.fired());
        self.scoped(expr)
    }

    /// Keeps of an expression what is about the hosts, pools, backups and things of this case.
    pub(crate) fn scoped(&self, expr: String) -> String {
        self.filters(true)
            .fold(expr, |expr, filter| filter.apply(&expr))
    }

    /// The alerts of this rule that fire with a severity.
    fn firing(&self, severity: &str) -> String {
        format!(
            "ALERTS{{alertname=\"{}\",{}}}",
            self.name,
            severity_matchers(&self.template.severity, severity)
        )
    }

    /// An alert that fires goes on if its waiting time is raised. Its end would look like a
    /// recovery.
    fn fired(&self) -> String {
        format!(
            "{SAME_ALERT} ({})",
            SEVERITIES
                .map(|severity| self.firing(severity))
                .join(" or ")
        )
    }

    /// The record of the setting, the rules that end the alerts of other severities, and the
    /// alerting rule.
    fn rules(&self, original: &Rule) -> Vec<Rule> {
        let severity = self.severity();
        let mut rules = vec![self.record()];
        if !self.has_rule() {
            return rules;
        }
        for other in SEVERITIES
            .into_iter()
            .filter(|other| self.case.values.severity.is_some() && *other != severity)
        {
            // It fires for one evaluation, to say "off".
            let (before, now) = (self.firing(other), self.firing(severity));
            let expr = format!(
                "{}\nand {SAME_ALERT} {before}\nunless {SAME_ALERT} {now}",
                self.own(VALUE)
            );
            let mut rule = self.alerting(original, other, expr);
            rule.annotations
                .entry("evidence".into())
                .and_modify(|text| {
                    *text = text.replace(
                        ".Labels.format",
                        "(reReplaceAll `^[a-z_]+` `off` .Labels.format)",
                    )
                });
            rules.push(rule);
        }
        let mut expr = format!("{}\nand {}", self.own(VALUE), self.fired());
        if self.case.is_on {
            expr += &format!(
                "\nor {}\nand {} >= {}",
                self.own(VALUE),
                self.own(LASTED),
                self.wait()
            );
        }
        rules.push(self.alerting(original, severity, expr));
        rules
    }

    fn record(&self) -> Rule {
        let words = self.case.words(self.alert);
        let host = self.case.host.name().map(|name| ("host", name));
        let subject = self
            .alert
            .subject
            .as_ref()
            .map(|subject| subject.kind.as_str())
            .zip(self.case.subject.name());
        let thing = self.case.thing.name().map(|name| ("thing", name));
        let labels = [Some(("setting", words.as_str())), host, subject, thing];
        setting(self.name, self.template, labels.into_iter().flatten())
    }

    fn alerting(&self, original: &Rule, severity: &str, expr: String) -> Rule {
        let mut rule = Rule {
            expr,
            ..original.clone()
        };
        rule.labels
            .insert("severity".to_owned(), severity.to_owned());
        if severity != self.template.severity {
            rule.labels
                .insert(DEFAULT_SEVERITY.to_owned(), self.template.severity.clone());
        }
        // On a reload, a rule takes over the alerts of the one with its name and labels, and
        // resolves those that it does not find. This empty label reaches no alert, and keeps a rule
        // from resolving those of another case.
        let case = hex::encode(&Sha256::digest(self.matchers())[..4]);
        rule.labels
            .insert(format!("alert_case_{case}"), String::new());
        rule.annotations.extend(
            self.template
                .annotations
                .iter()
                .map(|(key, text)| (key.clone(), self.fill(text))),
        );
        self.tell_setting(&mut rule);
        rule
    }

    /// Adds the setting to the description, and the numbers in force for the router's graphs.
    pub(crate) fn tell_setting(&self, rule: &mut Rule) {
        if self.case.is_on && self.case.values.changes_something() {
            let sentence = format!(" Your setting: {}.", self.case.words(self.alert));
            rule.annotations
                .entry("description".to_owned())
                .or_default()
                .push_str(&sentence);
        }
        let numbers: Vec<String> = self
            .numbers()
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        if !numbers.is_empty() {
            rule.annotations.insert("numbers".into(), numbers.join(" "));
        }
    }
}

/// Selects the alerts that ship with one severity and fire with another, or the same.
fn severity_matchers(shipped: &str, severity: &str) -> String {
    format!(
        "severity=\"{severity}\",{DEFAULT_SEVERITY}=\"{}\"",
        if shipped == severity { "" } else { shipped }
    )
}
