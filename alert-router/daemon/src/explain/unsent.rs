//! The alerts that fire in Alertmanager, and are in no message.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context as _, Result};
use gjallarhorn_engine::{Suppression, Timestamp};
use tokio::time::timeout;

use super::{Words, about};
use crate::api::alertmanager::Alertmanagers;
use crate::ledger::episodes::Episodes;
use crate::time::day_and_time;

/// How long a person waits for Alertmanager.
const DEADLINE: Duration = Duration::from_secs(5);

/// A line for each alert that the words name, and that the router has not received. With
/// `is_any_open`, a received one is taken to be in a story.
pub(super) async fn named(
    alertmanagers: &Alertmanagers,
    ledger: &Episodes,
    words: &Words,
    is_any_open: bool,
    now: Timestamp,
) -> Result<Vec<String>> {
    let asked = timeout(DEADLINE, alertmanagers.with_silences()).await;
    let (answer, _) = asked.ok().context("it does not answer")??;

    let mut lines = Vec::new();
    // An alert is listed once for each receiver.
    let mut listed = BTreeSet::new();
    for alert in answer.alerts().filter(|alert| alert.is_for_a_person()) {
        let summary = alert.with_texts().annotations.remove("summary");
        if !words.are_in(alert.labels.values().chain(&summary))
            || !listed.insert(&alert.fingerprint)
        {
            continue;
        }

        let is_received = ledger.is_received(&alert.fingerprint)?;
        let why = match alert.suppression(&answer.silences) {
            _ if is_received && is_any_open => continue,
            Some(Suppression::Silenced(until)) => {
                format!("silenced until {}", day_and_time(&until, &now))
            }
            Some(Suppression::Inhibited) => "inhibited or muted there".to_owned(),
            None if is_received => "received, but the router has no open alert for it".to_owned(),
            // The ledger may not have its webhook yet.
            None if is_any_open => continue,
            None => "not sent to the router yet".to_owned(),
        };
        let text = summary.unwrap_or_else(|| about(&alert.labels));
        lines.push(format!("{text} ({why})"));
    }
    Ok(lines)
}
