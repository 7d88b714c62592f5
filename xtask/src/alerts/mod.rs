//! Generates `docs/alerts.md`, which has one line for each alert.
//!
//! - [`rule_tests`]: reads the promtool tests, which have an example of each alert.
//! - [`page`]: the text of the page.

pub mod page;
pub mod rule_tests;

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use gjallarhorn_engine::{Limits, Preview, Timestamp};

use crate::webhook::{Alert, body};
use crate::{Generated, tree};
use rule_tests::Expected;

/// When every example starts to fire, and the time of the notification, ten minutes later.
const STARTS_AT: &str = "2026-01-05T02:10:00Z";
const NOW: Timestamp = Timestamp::from_secs(1_767_579_600);

/// The page of the checkout at `root`.
///
/// # Errors
/// When a file cannot be read, or an alert that a test expects has no rule or no runbook.
pub fn generate(root: &Path) -> Result<Generated> {
    let folder = root.join("rules");
    let table: Vec<page::Rule> = yaml_serde::from_str(&tree::read(&folder.join("table.yaml"))?)?;
    let lines: BTreeMap<_, _> = previews(&folder)?
        .into_iter()
        .map(|(name, preview)| (name, preview.line))
        .collect();
    let text = page::page(&table, &page::problems(&folder)?, &lines);
    for name in lines.keys() {
        ensure!(
            text.contains(&format!("/{name}.md")),
            "the alert {name} of rules/tests has no rule or no runbook"
        );
    }
    Ok(Generated::file(root.join("docs/alerts.md"), text))
}

/// The notification of each alert in the folder `rules`, by its name. Heartbeats have none.
///
/// # Errors
/// When a promtool test cannot be read.
pub fn previews(rules: &Path) -> Result<BTreeMap<String, Preview>> {
    let mut previews = BTreeMap::new();
    for (name, example) in rule_tests::examples(&rule_tests::load(rules)?) {
        previews.extend(preview(&name, &example)?.map(|preview| (name, preview)));
    }
    Ok(previews)
}

/// The router's notification for an example of the alert `name`; `None` for a heartbeat, which has
/// no notification.
///
/// # Errors
/// When the engine cannot parse the webhook.
pub fn preview(name: &str, example: &Expected) -> Result<Option<Preview>> {
    let mut labels = example.labels.clone();
    labels.insert("alertname".to_owned(), name.to_owned());
    let alert = Alert {
        labels,
        annotations: example.annotations.clone(),
        starts_at: STARTS_AT.to_owned(),
        ends_at: None,
    };
    let webhook = gjallarhorn_engine::parse(&body(&[alert]), &Limits::default())
        .context("read our own webhook")?;
    Ok(gjallarhorn_engine::preview(&webhook, "alertmanager", NOW))
}
