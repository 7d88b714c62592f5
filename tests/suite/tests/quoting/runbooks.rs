//! The commands of the runbooks and their procedures, as the page of an alert fills them in.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{DeliveryId, Engine, Limits, Policy, Timestamp};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::http;
use gjallarhorn_rules::shown::Placeholder;
use gjallarhorn_suite::webhook::{Alert, body};
use regex_lite::Regex;

use super::{DIFFICULT, ORDINARY, UNPRINTABLE, named, shell};
use crate::chart_commands::{render, serve};

/// An alert with this name in all that its runbook may fill in.
fn alert(alertname: &str, placeholders: &BTreeMap<String, Placeholder>, name: &str) -> Alert {
    let listed = placeholders.values().filter_map(|one| match one {
        Placeholder::Label(label) => Some(label.as_str()),
        _ => None,
    });
    let mut labels = named(listed.chain(["instance", "data", "namespace"]), name);
    labels.insert("alertname".to_owned(), alertname.to_owned());
    labels.insert("type".to_owned(), "dataset".to_owned());

    let mut annotations = named(["address", "guid"], name);
    annotations.insert("runbook_url".to_owned(), format!("/runbooks/{alertname}"));
    Alert {
        labels,
        annotations,
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    }
}

/// Sends an alert to the router, and returns its page.
fn page(router: &Router, policy: &Policy, alert: Alert) -> Result<String> {
    let body = body(&[alert]);
    ensure!(router.post(&body)?.status == 200, "{}", router.log());

    // Each engine gives the group of a webhook the same id.
    let mut engine = Engine::new(policy.clone());
    let received = Event::Received {
        source: "alertmanager".to_owned(),
        delivery: DeliveryId("1".to_owned()),
        webhook: Box::new(gjallarhorn_engine::parse(&body, &Limits::default())?),
    };
    engine.apply_event(Timestamp::from_secs(1_767_579_600), &received);
    let group = engine.firing_groups().pop().context("a group")?;

    let page = http::get(&router.url(&format!("/alert/{}/1", group.id)))?;
    ensure!(page.status == 200, "{}: {}", page.status, page.text());
    Ok(page.text())
}

/// What a person copies from each piece of code that has a value of the alert.
fn filled_in(page: &str) -> Result<Vec<String>> {
    let tag = Regex::new("<[^>]*>")?;
    let text = |html: &str| {
        let text = tag.replace_all(html, "").into_owned();
        let entities = ['\'', '"', '<', '>', '&'].into_iter();
        entities.fold(text, |text, letter| {
            text.replace(&format!("&#{};", u32::from(letter)), &letter.to_string())
        })
    };
    let code = Regex::new("(?s)<code.*?</code>")?;
    let code = code.find_iter(page).map(|found| found.as_str());
    Ok(code
        .filter(|html| html.contains("<var"))
        .map(text)
        .collect())
}

/// Checks the page of each alert that has placeholders, and returns the commands that have a name.
fn check(router: &Router) -> Result<BTreeSet<String>> {
    let policy = Policy::default();
    let mut pairs = BTreeSet::new();
    for (alertname, entry) in &catalogue().context("the catalogue")?.alerts {
        if entry.placeholders.is_empty() {
            continue;
        }
        let commands = |name| {
            filled_in(&page(
                router,
                &policy,
                alert(alertname, &entry.placeholders, name),
            )?)
        };

        let ordinary = commands(ORDINARY)?;
        ensure!(!ordinary.is_empty(), "{alertname} has nothing filled in");
        for name in DIFFICULT {
            let difficult = commands(name)?;
            ensure!(difficult.len() == ordinary.len(), "{difficult:#?}");
            let both = ordinary.iter().zip(difficult);
            let both = both.filter(|(one, _)| one.contains(ORDINARY));
            pairs.extend(both.map(|(one, other)| (one.clone(), other, name)));
        }

        // The unit tests of the page have the other names that cannot be printed.
        let [.., with_newline] = UNPRINTABLE;
        let filled = commands(with_newline)?.concat();
        ensure!(!filled.contains(ORDINARY), "{alertname}: {filled}");
    }

    let findings = shell::changed_names(&pairs)?.join("\n");
    ensure!(findings.is_empty(), "{findings}");
    Ok(pairs.into_iter().map(|(ordinary, ..)| ordinary).collect())
}

#[test]
fn a_name_reaches_each_command_of_a_runbook() -> Result<()> {
    let mut router = Router::prepare(&Wiring::default())?;
    router.start()?;
    let commands = check(&router)?;
    ensure!(commands.contains("sudo systemctl reset-failed zq"));
    Ok(())
}

#[test]
#[ignore = "needs Helm"]
fn a_name_reaches_each_command_of_a_runbook_with_the_commands_of_the_chart() -> Result<()> {
    let router = Router::prepare(&Wiring::default())?;
    let _running = serve(&router, &render()?)?;
    let commands = check(&router)?;
    ensure!(commands.iter().any(|one| one.contains("spec.nodeName=zq")));
    Ok(())
}
