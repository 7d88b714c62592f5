//! Checks the alert rules of this checkout: their metrics, annotations, runbooks, tests and
//! notifications.

mod commands;
mod cures;
mod one_home;
mod subjects;
mod waits;
mod wording;

use std::collections::BTreeSet;
use std::path::PathBuf;

use anyhow::Result;
use gjallarhorn_daemon::config::inhibit_rules;
use gjallarhorn_daemon::targets::discord::request;
use gjallarhorn_engine::Preview;
use gjallarhorn_rig::discord::{Limits, Peer, Rate};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::contract::known_metrics::KnownMetrics;
use gjallarhorn_suite::contract::rules::Alert;
use gjallarhorn_suite::contract::{alerts, inhibitions, joins, line, rule_tests, rules};
use gjallarhorn_suite::tree;
use gjallarhorn_xtask::alerts::{preview, previews};

fn folder() -> PathBuf {
    checkout().join("rules")
}

fn check_all(check: impl Fn(&Alert) -> Vec<String>) -> Result<()> {
    let alerts = rules::load(&folder())?;
    assert!(
        alerts.len() >= 20,
        "only {} alerts were found",
        alerts.len()
    );
    assert_eq!(alerts.iter().flat_map(check).collect::<Vec<_>>(), [""; 0]);
    Ok(())
}

#[test]
fn the_rule_files_are_made_from_their_sources() -> Result<()> {
    assert_eq!(
        gjallarhorn_xtask::rule_files(&checkout())?.findings()?,
        [""; 0]
    );
    Ok(())
}

/// The definition of PrometheusRule in the addon `observability` of MicroK8s 1.32 (operator 0.63)
/// refuses all other keys.
#[test]
fn the_rules_have_only_keys_that_an_old_operator_knows() -> Result<()> {
    let mut keys = BTreeSet::new();
    for set in rules::SETS.iter().map(|set| folder().join(set)) {
        for file in tree::files(&set, ".yaml")? {
            let file: serde_json::Value = yaml_serde::from_str(&tree::read(&set.join(file))?)?;
            let groups = file["groups"].as_array().into_iter().flatten();
            let rules = groups
                .clone()
                .filter_map(|group| group["rules"].as_array())
                .flatten();
            keys.extend(
                groups
                    .chain(rules)
                    .filter_map(|one| one.as_object())
                    .flat_map(|one| one.keys().cloned()),
            );
        }
    }
    assert_eq!(
        Vec::from_iter(keys),
        [
            "alert",
            "annotations",
            "expr",
            "for",
            "interval",
            "labels",
            "name",
            "record",
            "rules"
        ]
    );
    Ok(())
}

#[test]
fn every_alert_uses_known_metrics_and_labels() -> Result<()> {
    let metrics = KnownMetrics::of_checkout()?;
    check_all(|alert| alerts::check_queries(alert, &metrics))
}

#[test]
fn no_second_series_makes_a_join_fail() -> Result<()> {
    check_all(|alert| joins::check(&alert.name, &alert.expr))
}

#[test]
fn every_alert_has_its_annotations() -> Result<()> {
    check_all(alerts::check_annotations)
}

#[test]
fn every_alert_has_a_runbook() -> Result<()> {
    let pages: BTreeSet<String> = tree::files(&folder().join("runbooks"), ".md")?
        .iter()
        .map(|page| page.to_string_lossy().into_owned())
        .collect();
    check_all(|alert| alerts::check_runbook(alert, &pages))
}

#[test]
fn every_essential_alert_has_a_reason_for_its_severity() -> Result<()> {
    let alerts = rules::load_set(&folder().join("essential"))?;
    assert_eq!(
        alerts::check_table(
            &alerts,
            &tree::read(&checkout().join("docs/severities.md"))?
        ),
        [""; 0]
    );
    Ok(())
}

#[test]
fn every_alert_has_a_test_in_which_it_fires_and_one_in_which_it_does_not() -> Result<()> {
    let tests = rule_tests::load(&folder())?;
    check_all(|alert| alerts::check_tests(alert, &tests))
}

#[test]
fn all_texts_fit_on_a_lock_screen() -> Result<()> {
    let mut findings = Vec::new();
    for test in rule_tests::load(&folder())? {
        for expected in &test.exp_alerts {
            let text = |key: &str| {
                expected
                    .annotations
                    .get(key)
                    .map(String::as_str)
                    .unwrap_or_default()
            };
            findings.extend(line::check_summary(&test.alertname, text("summary")));
            findings.extend(line::check_over(&test.alertname, text("over")));
        }
    }
    assert_eq!(findings, [""; 0]);
    Ok(())
}

#[test]
fn every_notification_fits_on_a_lock_screen_and_is_accepted_by_discord() -> Result<()> {
    let peer = Peer::start(without_rate_limit())?;
    let mut findings = Vec::new();
    for (name, preview) in previews(&folder())? {
        findings.extend(line::check_line(&name, &preview.line));
        findings.extend(refusal(
            &peer,
            &name,
            &request::create(&preview.discord)?.bytes,
        )?);
    }
    assert_eq!(findings, [""; 0]);
    Ok(())
}

/// The alerts whose whole message is a golden file: of each role, severity and layout.
/// `docs/alerts.md` has the first line of all.
const WHOLE_MESSAGES: [&str; 10] = [
    "AppDown",
    "BackupDataDropped",
    "BackupMissing",
    "DiskFailing",
    "ExporterDown",
    "InternetDown",
    "NodeSwapWillReturn",
    "PartialPartition",
    "PiHot",
    "ZfsPoolDegraded",
];

#[test]
fn whole_messages_are_golden() -> Result<()> {
    let previews = previews(&folder())?;
    let mut settings = insta::Settings::new();
    settings.set_snapshot_path(checkout().join("tests/suite/golden"));
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.set_description("Generated by `cargo xtask generate`.");
    for name in WHOLE_MESSAGES {
        let Preview { discord, mail, .. } = &previews[name];
        let discord: serde_json::Value = serde_json::from_slice(&request::create(discord)?.bytes)?;
        // The style sheet is the same in all, and in a golden file of the engine.
        let html = mail
            .html
            .split_once("</head>")
            .map_or(mail.html.as_str(), |(_, body)| body)
            .trim_start();
        let (subject, text) = (&mail.subject, &mail.text);
        let all = format!(
            "# Mail\nSubject: {subject}\n\n{text}\n# Mail as HTML\n{html}\n# Discord\n{discord:#}"
        );
        settings.bind(|| insta::assert_snapshot!(name, all));
    }
    Ok(())
}

#[test]
fn the_documents_have_the_line_of_every_alert() -> Result<()> {
    assert_eq!(
        gjallarhorn_xtask::alerts::generate(&checkout())?.findings()?,
        [""; 0]
    );
    Ok(())
}

/// Discord's limits for the size and content of a message, but not for their rate: all messages are
/// sent at once.
fn without_rate_limit() -> Limits {
    let documented = Limits::documented();
    Limits {
        global: Rate {
            count: u32::MAX,
            ..documented.global
        },
        ..documented
    }
}

/// Sends a message to the fake Discord. Returns why it was refused.
fn refusal(peer: &Peer, name: &str, body: &[u8]) -> Result<Option<String>> {
    let url = format!("{}?wait=true&with_components=true", peer.add_webhook(false));
    let reply = http::post(&url, &[], body)?;
    let request = peer
        .requests()
        .pop()
        .unwrap_or_else(|| unreachable!("the request was answered"));
    let fine = reply.status == 200 && request.ignored.is_empty();
    Ok((!fine).then(|| {
        format!(
            "{name}: {} ignoring {:?}: {}",
            reply.status,
            request.ignored,
            reply.text()
        )
    }))
}

#[test]
fn only_heartbeats_have_no_notification() -> Result<()> {
    for (name, example) in rule_tests::examples(&rule_tests::load(&folder())?) {
        assert_eq!(
            preview(&name, &example)?.is_none(),
            name == "Watchdog",
            "{name}"
        );
    }
    Ok(())
}

/// The router decides as Alertmanager does, in whatever order the alerts arrive.
#[test]
fn the_router_knows_which_alerts_explain_which_others() -> Result<()> {
    let cases = inhibitions::cases(&tree::read(&folder().join("tests/inhibitions.txt"))?)?;
    assert!(cases.len() > 20, "{} cases", cases.len());
    let all: Vec<_> = cases
        .iter()
        .flat_map(|case| case.announced.iter().chain(&case.explained))
        .collect();
    let expected: BTreeSet<_> = cases
        .iter()
        .flat_map(|case| &case.explained)
        .cloned()
        .collect();
    assert_eq!(
        inhibitions::explained(all.iter().copied(), inhibit_rules(None)?),
        expected
    );
    assert_eq!(
        inhibitions::explained(all.iter().rev().copied(), inhibit_rules(None)?),
        expected
    );
    Ok(())
}
