//! Each alert that the tests of the rules expect, with its real labels and summary.

use std::collections::BTreeSet;
use std::path::Path;

use gjallarhorn_daemon::names::without_port;
use gjallarhorn_engine::{FiringGroup, Labels, Severity};
use serde_json::{Value, json};

use super::super::tile::label;
use super::super::tiles::Series;
use super::super::view::render;
use super::super::words::name;
use super::{add_figures, alert, details, judge, tile_in, tiles, view};
use crate::verdicts::{Kind, Verdict};

fn read(path: &Path) -> Value {
    let text = gjallarhorn_service::bounded::read(path, 1 << 20).unwrap();
    let mut file: yaml_serde::Value = yaml_serde::from_slice(&text).unwrap();
    // What is merged may have a merge key of its own.
    for _ in 0..3 {
        file.apply_merge().unwrap();
    }
    serde_json::to_value(file).unwrap()
}

/// The labels and the summary of each.
fn expected_alerts() -> Vec<(Labels, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../rules/tests");
    let list = |value: &Value, key| value[key].as_array().cloned().unwrap_or_default();
    let mut alerts = Vec::new();
    for file in std::fs::read_dir(folder).unwrap() {
        let path = file.unwrap().path();
        if path.extension().is_none_or(|ending| ending != "yaml") {
            continue;
        }
        let file = read(&path);
        let tests = list(&file, "tests");
        for case in tests.iter().flat_map(|one| list(one, "alert_rule_test")) {
            for mut alert in list(&case, "exp_alerts") {
                alert["exp_labels"]["alertname"] = case["alertname"].clone();
                let labels = serde_json::from_value(alert["exp_labels"].take()).unwrap();
                let summary = alert["exp_annotations"]["summary"].as_str().unwrap();
                alerts.push((labels, summary.to_owned()));
            }
        }
    }
    alerts.retain(|(labels, _)| label(labels, "alertname") != "Watchdog");
    alerts
}

/// The responses for a house that has all that these labels name, each with a warning.
fn house_of(labels: &Labels) -> Vec<Vec<Series>> {
    let mut responses = vec![Vec::new(), Vec::new()];
    let all = json!(labels);
    let mut kinds = vec![Kind::Pool, Kind::Cluster, Kind::Coverage, Kind::Host];
    // The router's `target` is no backup.
    kinds.extend(
        label(labels, "alertname")
            .starts_with("Backup")
            .then_some(Kind::Backup),
    );
    kinds.extend(labels.contains_key("ups").then_some(Kind::Ups));
    for kind in kinds {
        judge(&mut responses, kind, &all, Verdict::Warning, None);
    }
    judge(
        &mut responses,
        Kind::Network,
        &json!({"layer": "internet"}),
        Verdict::Warning,
        None,
    );

    add_figures(&mut responses, &[("proven", json!({}), "1")]);
    if labels.contains_key("node") {
        add_figures(&mut responses, &[("Voter", all, "1")]);
    }
    responses
}

/// The name of the tile on which a person looks for an alert.
fn subject(labels: &Labels) -> Option<&str> {
    let name = label(labels, "alertname");
    let begins = |words: &[&str]| words.iter().any(|word| name.starts_with(word));
    let has = |name| labels.contains_key(name);
    Some(match () {
        () if has("ups") => "power",
        () if begins(&["Gateway", "Internet", "Dns", "Website", "Port"]) => "internet",
        () if has("cluster") => label(labels, "cluster"),
        () if !has("instance") => return None,
        () if matches!(label(labels, "type"), "claim" | "dataset") => "coverage",
        () if has("pool") => label(labels, "pool"),
        () if begins(&["Backup"]) && has("target") => label(labels, "target"),
        () => without_port(label(labels, "instance")),
    })
}

/// The page while the alert fires, and another one has the band.
fn page_with(labels: &Labels, summary: &str, opened: Option<&str>) -> String {
    let mut responses = house_of(labels);
    let mut metric = labels.clone();
    metric.insert("alertstate".into(), "firing".into());
    let value = (0.0, "1".to_owned());
    responses.last_mut().unwrap().push(Series { metric, value });
    let group = FiringGroup {
        shared_labels: labels.clone(),
        ..alert(9, Severity::of(labels), &format!("x {summary}"))
    };
    let band = alert(1, Severity::Critical, "x elsewhere: worse");
    let view = view(vec![band, group], tiles(&responses));
    render(view, &details(&responses), &Default::default(), opened)
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    let rest = text.split_once(start).map_or("", |(_, rest)| rest);
    rest.split(end).next().unwrap()
}

/// Text without the characters that HTML escapes.
fn letters(html: &str) -> String {
    html.chars().filter(char::is_ascii_alphabetic).collect()
}

#[test]
fn the_subject_of_each_alert_says_why() {
    let mut seen = BTreeSet::new();
    for (labels, summary) in expected_alerts() {
        if Severity::of(&labels) == Severity::Info {
            continue;
        }
        let page = page_with(&labels, &summary, None);
        let Some(subject) = subject(&labels) else {
            assert!(page.contains("<span>Also "), "{summary}: {page}");
            continue;
        };
        let subject = name(subject).replace('"', "&#34;");
        let tile = tile_in(&page, &subject);
        let reason = between(tile, "\"why\"><span>", "</span>");
        let is_whole = !reason.is_empty() && !reason.contains(['?', '{']);
        assert!(is_whole, "{labels:?}: {tile}");
        let has_green_mark = tile.contains("<i class=\"works\"");
        assert!(!has_green_mark, "{labels:?}: {tile}");

        let opened = page_with(&labels, &summary, Some(between(tile, "?tile=", "\"")));
        let sheet = between(&opened, "<aside", "</aside>");
        assert!(letters(sheet).contains(&letters(&summary)), "{sheet}");
        seen.insert(format!("{subject}: {reason}"));
    }
    assert!(seen.len() > 150, "{seen:#?}");
}

#[test]
fn each_alert_has_its_words_for_a_tile() {
    let alerts = expected_alerts();
    let names = alerts.iter().map(|(labels, _)| label(labels, "alertname"));
    let names: BTreeSet<&str> = names.collect();
    let all = &gjallarhorn_daemon::catalogue::catalogue().unwrap().alerts;
    let with_words = all.iter().filter(|(_, entry)| entry.tile.is_some());
    let listed: BTreeSet<&str> = with_words.map(|(name, _)| name.as_str()).collect();
    assert_eq!(
        Vec::from_iter(names.symmetric_difference(&listed)),
        [&""; 0]
    );
}
