//! Tells a person and the log that webhooks are refused for their token.
//!
//! Anybody who reaches the router can cause a refusal, under any name. So a request only changes
//! the record of [`crate::endpoint::arrivals`]. A task looks at that record, and what it writes is
//! limited by time: all names that the router does not know share one limit.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::{Severity, Timestamp};
use serde_json::json;
use tokio::task::JoinSet;
use tracing::warn;

use super::{DEFAULT_SENDER, WebhookEndpoint};
use crate::endpoint::arrivals::refused::{CEASED, end, is_lasting};
use crate::endpoint::arrivals::{Refused, Report};
use crate::installation::COMMANDS;
use crate::shared::Shared;
use crate::time::rfc3339;

/// The name of the alert.
pub(crate) const ALERT: &str = "WebhooksRefused";
/// The engine's source of the router's own alerts. They go to every target, and have no links to
/// silence them.
const SOURCE: &str = "alert router";
/// Between two looks at the record.
const LOOK: Duration = Duration::from_secs(2);
/// Seconds between two lines of the log.
const LOG_EVERY: u64 = 10 * 60;
/// Seconds between two webhooks that say that the alert fires.
const TELL_EVERY: u64 = 6 * 3600;

/// An alert about a refused sender.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Alert {
    sender: String,
    severity: Severity,
    since: Timestamp,
}

/// What has to be done.
#[derive(Debug, PartialEq, Eq)]
enum Step {
    Log(String, Refused),
    Fire(Alert, Refused),
    /// With the text of the end.
    End(Alert, String),
}

/// When something was last written, in seconds since the start. The key is the sender, or `None`
/// for all unknown ones.
#[derive(Debug, Default)]
struct Limit(BTreeMap<Option<String>, u64>);

impl Limit {
    fn allows(&mut self, key: Option<&str>, now: u64, every: u64) -> bool {
        let key = key.map(str::to_owned);
        let is_due = self
            .0
            .get(&key)
            .is_none_or(|last| now.saturating_sub(*last) >= every);
        self.0.extend(is_due.then_some((key, now)));
        is_due
    }
}

#[derive(Debug, Default)]
struct Watch {
    logged: Limit,
    told: Limit,
}

impl Watch {
    fn look(
        &mut self,
        report: &Report,
        open: &[Alert],
        is_known: impl Fn(&str) -> bool,
        now: Timestamp,
    ) -> Vec<Step> {
        let mut steps: Vec<Step> = open
            .iter()
            .filter_map(|alert| Some(Step::End(alert.clone(), end(report, &alert.sender)?)))
            .collect();
        for (name, refused) in report.refusals() {
            let key = is_known(name).then_some(name);
            if refused.age_seconds < LOG_EVERY
                && self.logged.allows(key, report.running_seconds, LOG_EVERY)
            {
                steps.push(Step::Log(name.to_owned(), refused));
            }
            let standing = open.iter().find(|alert| alert.sender == name);
            let has_room = key.is_some()
                || standing.is_some()
                || open.iter().all(|alert| is_known(&alert.sender));
            let is_news = refused.age_seconds < CEASED && is_lasting(report, &refused);
            if is_news && has_room && self.told.allows(key, report.running_seconds, TELL_EVERY) {
                let new = || Alert {
                    sender: name.to_owned(),
                    severity: severity(report, &refused),
                    since: now,
                };
                steps.push(Step::Fire(standing.cloned().unwrap_or_else(new), refused));
            }
        }
        steps
    }
}

/// While another sender gets through, a stranger cannot wake anybody.
fn severity(report: &Report, refused: &Refused) -> Severity {
    let others_arrive = report
        .webhook_age_seconds()
        .is_some_and(|age| age < refused.first_age_seconds);
    if others_arrive {
        Severity::Warning
    } else {
        Severity::Critical
    }
}

/// Whether a sender is the usual one, is configured, or was accepted once.
pub(super) fn is_known(shared: &Shared, name: &str) -> bool {
    name == DEFAULT_SENDER || shared.engine().senders().any(|(known, _)| known == name)
}

/// The alerts that fire. The engine keeps them over a restart.
fn open(shared: &Shared) -> Vec<Alert> {
    let engine = shared.engine();
    let alert = |group: gjallarhorn_engine::ReportedGroup| {
        let labels = engine.firing_labels(&group.id).into_iter().next()?;
        labels.get("alertname").filter(|name| *name == ALERT)?;
        let (sender, since) = (
            labels.get("sender")?.clone(),
            group.alerts.first()?.starts_at,
        );
        Some(Alert {
            sender,
            severity: Severity::of(&labels),
            since,
        })
    };
    engine
        .reported_groups(SOURCE)
        .into_iter()
        .filter_map(alert)
        .collect()
}

impl Alert {
    fn webhook(&self, status: &str, description: &str, over: &str) -> String {
        let Alert {
            sender,
            severity,
            since,
        } = self;
        let alert = json!({
            "status": status, "startsAt": rfc3339(since.0), "fingerprint": format!("{ALERT}-{sender}"),
            "labels": {"alertname": ALERT, "severity": severity.as_str(), "sender": sender},
            "annotations": {
                "summary": format!("{sender}: its token is refused, so its alerts do not arrive. Give it the router's token"),
                "action": COMMANDS.replace("Copy the router's token (`endpoint.bearer_token_files`) into the sender's `credentials_file`. \
                           Then run `sudo gjallarhorn-router check`."),
                "description": description, "over": over,
            },
        });
        json!({"version": "4", "groupKey": format!("refused/{sender}"), "status": status, "alerts": [alert]})
            .to_string()
    }
}

/// Starts the task.
pub(crate) fn start(endpoint: Arc<WebhookEndpoint>, tasks: &mut JoinSet<()>) {
    tasks.spawn(async move {
        let (mut watch, shared) = (Watch::default(), &endpoint.shared);
        loop {
            tokio::time::sleep(LOOK).await;
            for step in watch.look(
                &shared.arrived(),
                &open(shared),
                |name| is_known(shared, name),
                shared.clock.now(),
            ) {
                take(&endpoint, step).await;
            }
        }
    });
}

async fn take(endpoint: &WebhookEndpoint, step: Step) {
    let body = match step {
        Step::Log(sender, Refused { count, peer, .. }) => {
            return warn!(sender, %peer, count, "webhooks refused: the token or password is wrong or missing");
        }
        Step::Fire(alert, Refused { peer, .. }) => {
            let description = format!(
                "Webhooks from {peer} have a wrong or missing token or password. If that is not your sender, \
                 somebody else is trying."
            );
            alert.webhook("firing", &description, "")
        }
        Step::End(alert, over) => alert.webhook("resolved", "", &over),
    };
    endpoint.accept(SOURCE, body.into()).await;
}

#[cfg(test)]
mod tests;
