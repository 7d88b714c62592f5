//! The commands in the summary, the action and the description: as Prometheus sends them, and as
//! the router shows them in Discord and in a mail.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};
use gjallarhorn_engine::{Labels, Limits, Timestamp};
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_suite::contract::rules::{self, Alert};
use gjallarhorn_suite::{promtool, runbook, webhook};
use gjallarhorn_text::shell::{PLACEHOLDER, argument};
use pulldown_cmark::{Event, Parser};
use regex_lite::Regex;
use serde_json::json;

use super::branches::{self, LOOKED_UP};
use super::shell::{self, Pair};
use super::{DIFFICULT, ORDINARY, UNPRINTABLE, named};
use crate::chart_commands::{items, render};

/// The exporter writes no backtick into these labels of a disk, which actions have in their prose.
const OF_A_DISK: [&str; 2] = ["bay", "name"];

/// One branch of an annotation.
struct Text {
    alert: String,
    annotation: &'static str,
    template: String,
}

/// Each branch of each annotation that may have a command with a name.
fn texts(alerts: &[Alert]) -> Result<Vec<Text>> {
    let mut texts = BTreeMap::new();
    for alert in alerts {
        for annotation in ["summary", "action", "description"] {
            let whole = alert.annotations.get(annotation).map_or("", String::as_str);
            if !whole.contains("{{") || annotation != "summary" && !whole.contains('`') {
                continue;
            }
            for template in branches::all(whole).with_context(|| alert.name.clone())? {
                texts.insert((annotation, template), alert.name.clone());
            }
        }
    }
    let text = |((annotation, template), alert)| Text {
        alert,
        annotation,
        template,
    };
    Ok(texts.into_iter().map(text).collect())
}

/// What promtool makes of the templates for each name: the labels of the alert, and the texts.
fn expanded(templates: &[&str], names: &[&str]) -> Result<Vec<(Labels, Vec<String>)>> {
    let field = Regex::new(r"(?:abels|[\s({|=])\.([a-z][a-z_0-9]*)")?;
    let fields = templates.iter().flat_map(|one| field.captures_iter(one));
    let mut labels = BTreeSet::from_iter(fields.filter_map(|one| Some(one.get(1)?.as_str())));
    labels.remove("alertname");

    let series = |metric: &str, labels: Labels| {
        let pairs = labels.iter();
        let pairs = Vec::from_iter(pairs.map(|(label, value)| format!("{label}={}", json!(value))));
        json!({"series": format!("{metric}{{{}}}", pairs.join(",")), "values": "1"})
    };
    let case = |(number, name): (usize, &&str)| {
        let mut own = named(labels.iter().copied(), name);
        own.insert("case".to_owned(), number.to_string());
        // The router knows the backticks of the alert's own names, so these get others.
        let mut looked_up = named(labels.iter().copied(), &name.replace("`x", "`z"));
        for label in OF_A_DISK {
            looked_up.insert(label.to_owned(), name.replace('`', "'"));
        }
        json!({
            "interval": "1m",
            "input_series": [series("fault", own), series(LOOKED_UP, looked_up)],
            "alert_rule_test": [{"eval_time": "0s", "alertname": "Texts"}],
        })
    };

    let folder = temporary()?;
    let file = folder.path().join("rules.yaml");
    let numbered = templates.iter().enumerate();
    let annotations = BTreeMap::from_iter(numbered.map(|(at, one)| (format!("t{at:05}"), one)));
    let rule = json!({"alert": "Texts", "expr": "fault", "annotations": annotations});
    let groups = json!({"groups": [{"name": "texts", "rules": [rule]}]});
    std::fs::write(&file, groups.to_string())?;

    let cases = Vec::from_iter(names.iter().enumerate().map(case));
    let output = promtool::differences(&json!({"rule_files": [file], "tests": cases}).to_string())?;
    let firing = promtool::alerts(&output)?.remove(&0).context("no alert")?;

    let mut by_case = BTreeMap::new();
    for (labels, annotations) in firing {
        // Prometheus 3 leaves out an empty text.
        let text = |at| annotations.get(&format!("t{at:05}")).cloned();
        let texts = (0..templates.len()).map(|at| text(at).unwrap_or_default());
        by_case.insert(labels["case"].parse::<usize>()?, (labels, texts.collect()));
    }
    ensure!(by_case.len() == names.len(), "{output}");
    Ok(by_case.into_values().collect())
}

/// The code in a text with backticks.
fn spans(text: &str) -> Vec<String> {
    let spans = text.split('`').skip(1).step_by(2);
    spans.map(str::to_owned).collect()
}

/// The commands in a first line, which has no backticks. Each begins with one of the programs.
fn in_line(line: &str, programs: &BTreeSet<String>) -> Vec<String> {
    let command = |sentence: &str| {
        let starts = programs.iter();
        let start = starts.filter_map(|one| sentence.find(&format!(" {one} ")));
        let rest = &sentence[start.min()? + 1..];
        Some(rest.split(" on ").next()?.to_owned())
    };
    // The first sentence says what is wrong.
    line.split(". ").skip(1).filter_map(command).collect()
}

/// The commands of a text as Discord shows them. `None` for a first line that was cut.
fn in_discord(
    source: &Text,
    text: &str,
    labels: &Labels,
    programs: &BTreeSet<String>,
) -> Result<Option<Vec<String>>> {
    let mut annotations = Labels::from([("summary".to_owned(), "odin: fault".to_owned())]);
    annotations.insert(source.annotation.to_owned(), text.to_owned());
    // The router keeps only some dozens of labels.
    let mut labels = labels.clone();
    labels.retain(|label, _| source.template.contains(&format!("$labels.{label}")));
    labels.insert("severity".to_owned(), "critical".to_owned());
    let alert = webhook::Alert {
        labels,
        annotations,
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    };
    let webhook = gjallarhorn_engine::parse(&webhook::body(&[alert]), &Limits::default())?;
    let now = Timestamp::from_secs(1_767_579_600);
    let message = gjallarhorn_engine::preview(&webhook, "am", now).context("a message")?;

    let mut commands = Vec::new();
    if source.annotation == "summary" {
        let line = message.discord.content.lines().next().unwrap_or_default();
        if line.ends_with('…') {
            return Ok(None);
        }
        let shown = Parser::new(line).filter_map(|event| match event {
            Event::Text(part) => Some(part.into_string()),
            _ => None,
        });
        commands.extend(in_line(&shown.collect::<String>(), programs));
    } else {
        let embed = message.discord.embed.context("an embed")?;
        let code = runbook::code(&embed.description).into_iter();
        commands.extend(code.map(|code| code.text));
    }

    let mail = format!("{}\n{}", message.line, message.mail.text);
    for command in &commands {
        ensure!(mail.contains(command), "no `{command}` in {mail}");
    }
    Ok(Some(commands))
}

/// Whether a command is the ordinary one with a placeholder for each word that has the name.
fn has_placeholders(ordinary: &str, command: &str) -> bool {
    let is_same = |(ordinary, word): (&str, &str)| {
        word == ordinary.replace(ORDINARY, PLACEHOLDER)
            || ordinary.contains(ORDINARY) && word == PLACEHOLDER
    };
    let (ordinary, words) = (ordinary.split(' '), command.split(' '));
    ordinary.clone().count() == words.clone().count() && ordinary.zip(words).all(is_same)
}

/// Checks all commands of these alerts, and returns those that have a name.
fn check(alerts: &[Alert]) -> Result<BTreeSet<String>> {
    let texts = texts(alerts)?;
    let templates = Vec::from_iter(texts.iter().map(|text| text.template.as_str()));
    let names = [&[ORDINARY][..], &DIFFICULT, &UNPRINTABLE].concat();
    let cases = expanded(&templates, &names)?;

    let actions = alerts
        .iter()
        .filter_map(|one| one.annotations.get("action"));
    let program = Regex::new("`(?:sudo )?([a-z][a-z0-9-]+) [a-z-]")?;
    let programs = actions.flat_map(|action| program.captures_iter(action));
    let programs = BTreeSet::from_iter(programs.map(|found| found[1].to_owned()));

    let (mut pairs, mut findings) = (BTreeSet::<Pair>::new(), BTreeSet::new());
    let mut seen = BTreeSet::new();
    for (at, text) in texts.iter().enumerate() {
        let commands = |made: &str| match text.annotation {
            "summary" => in_line(made, &programs),
            _ => spans(made),
        };
        let made = Vec::from_iter(cases.iter().map(|(_, made)| made[at].as_str()));
        let is_expanded = !made[0].contains("error expanding template");
        ensure!(
            is_expanded,
            "{}: {}\n{}",
            text.alert,
            made[0],
            text.template
        );
        let ordinary = commands(made[0]);
        // A description only speaks of most of its commands, so its prose does not count.
        let has_name = match text.annotation {
            "description" => ordinary.concat().contains(ORDINARY),
            _ => !ordinary.is_empty() && made[0].contains(ORDINARY),
        };
        if !has_name || !seen.insert(made.clone()) {
            continue;
        }

        for ((&name, (labels, _)), made) in names.iter().zip(&cases).zip(made).skip(1) {
            let is_printable = DIFFICULT.contains(&name);
            let mut forms = Vec::from_iter(in_discord(text, made, labels, &programs)?);
            // Only the router makes a backtick harmless that is in the prose around a command.
            if is_printable || !name.contains('`') {
                forms.push(commands(made));
            }

            for form in forms {
                let mut both = ordinary.iter().zip(&form);
                let is_whole =
                    is_printable || both.all(|(one, other)| has_placeholders(one, other));
                if form.len() != ordinary.len() || !is_whole {
                    findings.insert(format!("{}: {form:?} in {made:?}", text.alert));
                } else if is_printable {
                    let with_name = ordinary.iter().zip(form);
                    let with_name = with_name.filter(|(one, _)| one.contains(ORDINARY));
                    pairs.extend(with_name.map(|(one, other)| (one.clone(), other, name)));
                }
            }
        }
    }

    findings.extend(shell::changed_names(&pairs)?);
    let findings = Vec::from_iter(findings).join("\n");
    ensure!(findings.is_empty(), "these need ${{quote}}:\n{findings}");
    Ok(pairs.into_iter().map(|(ordinary, ..)| ordinary).collect())
}

/// Fails unless the commands of a first line, of a looked-up name and of a last branch were found.
fn has_each_kind(commands: &BTreeSet<String>) -> Result<()> {
    for known in [
        "systemctl status zq",
        "sudo zfs load-key zq",
        "sudo zpool replace zq OLD NEW",
    ] {
        ensure!(commands.contains(known), "`{known}` was not checked");
    }
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn a_name_reaches_each_command_of_the_default_and_the_plain_rules() -> Result<()> {
    let mut alerts = rules::load(&checkout().join("rules"))?;
    alerts.extend(rules::load(&checkout().join("rules/plain"))?);
    has_each_kind(&check(&alerts)?)
}

#[test]
#[ignore = "needs promtool and Helm"]
fn a_name_reaches_each_command_of_the_rules_of_the_chart() -> Result<()> {
    let objects = render()?;
    let groups = objects.iter().flat_map(|one| items(&one["spec"]["groups"]));
    let rules = groups.flat_map(|group| items(&group["rules"]));
    let alerts = rules.map(|rule| serde_json::from_value(rule.clone()));
    has_each_kind(&check(&alerts.collect::<Result<Vec<_>, _>>()?)?)
}

#[test]
#[ignore = "needs promtool"]
fn the_rules_and_the_programs_quote_alike() -> Result<()> {
    let alerts = rules::load_set(&checkout().join("rules/plain/essential"))?;
    let unit = alerts.iter().find(|alert| alert.name == "HostUnitFailed");
    let action = &unit.context("HostUnitFailed")?.annotations["action"];

    let letters = (' '..='~').chain("\t\nüß漢…\u{a0}\u{202e}".chars());
    let mut names = Vec::from_iter(letters.map(|letter| format!("{letter}a{letter}")));
    names.extend(["", "a  b", "$0", "$1"].map(String::from));
    let names = Vec::from_iter(names.iter().map(String::as_str));

    for (name, (_, made)) in names.iter().zip(expanded(&[action], &names)?) {
        let command = format!("sudo systemctl start {}", argument(name));
        assert_eq!(spans(&made[0]).last(), Some(&command), "{name:?}");
    }
    Ok(())
}
