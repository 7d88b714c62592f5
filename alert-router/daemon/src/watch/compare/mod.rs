//! Compares what the router knows with what Alertmanager has.
//!
//! Alertmanager forgets some ends: those of alerts that end while it is restarted, for example. And
//! it does not send a webhook again if it believes that the router has it, although the router's
//! journal is gone. So its API is asked every minute, and [`Comparison`] finds the differences.

mod comparison;
mod held;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Engine, GroupId, ReportedGroup, Suppression, Timestamp, Why};
use gjallarhorn_service::lock;
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::Instant;
use tracing::{info, warn};

use comparison::Sender;
pub(crate) use comparison::{Comparison, Differences};
use held::Release;

use crate::api::alertmanager::Answer;
use crate::api::alertmanager::{Alert, Alertmanagers};
use crate::endpoint::{DEFAULT_SENDER, WebhookEndpoint};

/// Between two comparisons.
const INTERVAL: Duration = Duration::from_secs(60);
/// One comparison is so long before the end of a hold, but not sooner than this after the last.
const BEFORE_RELEASE: Duration = Duration::from_secs(2);
const SHORTEST_INTERVAL: Duration = Duration::from_secs(10);
/// A Watchdog alert that has not arrived for this long is read from the API.
const WATCHDOG_LATE: Duration = Duration::from_secs(3 * 60);

/// Starts the comparisons.
pub(crate) fn start(
    alertmanagers: Alertmanagers,
    comparison: Arc<Mutex<Comparison>>,
    endpoint: Arc<WebhookEndpoint>,
    tasks: &mut JoinSet<()>,
) {
    let (requests, mut requested) = mpsc::channel(1);
    *lock(&endpoint.shared.comparisons) = Some(requests);

    tasks.spawn(async move {
        let mut failed = false;
        loop {
            let pause = pause(&endpoint.shared.engine(), endpoint.shared.clock.now());
            // Whoever has asked waits until this is dropped.
            let _request = tokio::time::timeout(pause, requested.recv()).await;
            let asked_at = endpoint.shared.clock.now();
            let before = suppressions(&endpoint.shared.engine());
            match alertmanagers.ask().await {
                Ok(mut answer) => {
                    failed = false;
                    endpoint.shared.regroup(&mut answer);
                    let mut senders = senders(&endpoint.shared.engine(), &answer, asked_at);
                    for sender in &mut senders {
                        sender
                            .groups
                            .retain(|group| has_same_silence(group, &before));
                    }
                    let differences = lock(&comparison).compare(Instant::now(), &senders, &answer);
                    drop(answer);
                    for (sender, differences) in senders.iter().zip(differences) {
                        correct(&endpoint, &sender.name, differences).await;
                    }
                }
                Err(error) if !failed => {
                    failed = true;
                    warn!(
                        error = format!("{error:#}"),
                        "cannot ask Alertmanager which alerts it has"
                    );
                }
                Err(_) => {}
            }
        }
    });
}

/// What silences or inhibits each open group.
fn suppressions(engine: &Engine) -> BTreeMap<GroupId, Option<Suppression>> {
    let groups = engine
        .senders()
        .flat_map(|(name, _)| engine.reported_groups(name));
    groups.map(|group| (group.id, group.suppression)).collect()
}

/// Otherwise a person has made or ended a silence while Alertmanager was asked, and its answer may
/// be older than that.
fn has_same_silence(
    group: &ReportedGroup,
    before: &BTreeMap<GroupId, Option<Suppression>>,
) -> bool {
    group.suppression == before.get(&group.id).copied().flatten()
}

/// The time until the next comparison. A held alert must not ring if it has just ended.
fn pause(engine: &Engine, now: Timestamp) -> Duration {
    let holds = engine
        .firing_groups()
        .into_iter()
        .filter_map(|group| group.hold);
    let releases = holds
        .filter(|hold| hold.why != Why::Delivery)
        .filter_map(|hold| hold.until);
    let pauses = releases.map(|until| until.since(now).saturating_sub(BEFORE_RELEASE));
    let next = pauses.filter(|pause| *pause >= SHORTEST_INTERVAL).min();
    match next {
        // What is left after the usual interval would be too short for another comparison.
        Some(next) if next < INTERVAL + SHORTEST_INTERVAL => next,
        _ => INTERVAL,
    }
}

/// What the engine knows of each sender. The default sender comes first, also if it has sent
/// nothing.
fn senders(engine: &Engine, answer: &Answer, asked_at: Timestamp) -> Vec<Sender> {
    let listed: Vec<_> = answer.alerts().map(Alert::firing).collect();
    let mut releases = BTreeMap::new();
    for group in engine.firing_groups() {
        if let Some(hold) = group.hold {
            releases.insert(group.id, Release::of(hold.until, asked_at));
        }
    }

    let others = engine
        .senders()
        .map(|(name, _)| name)
        .filter(|name| *name != DEFAULT_SENDER);
    let sender = |name: &str| Sender {
        name: name.to_owned(),
        asked_at,
        groups: engine.reported_groups(name),
        alerts: engine.reported_alerts(name),
        receivers: engine.receivers(name),
        ended: listed
            .iter()
            .filter(|alert| engine.has_ended(name, alert) || engine.policy().drops(&alert.labels))
            .map(|alert| alert.fingerprint.clone())
            .collect(),
        returned: listed
            .iter()
            .filter(|alert| engine.ended_unsent(name, alert))
            .map(|alert| alert.fingerprint.clone())
            .collect(),
        with_new_subjects: engine.with_new_subjects(name, &listed),
        lacks_watchdog: engine
            .last_watchdog_at(name)
            .is_none_or(|at| asked_at.since(at) >= WATCHDOG_LATE),
        releases: releases.clone(),
    };
    std::iter::once(DEFAULT_SENDER)
        .chain(others)
        .map(sender)
        .collect()
}

/// Applies the differences.
async fn correct(endpoint: &WebhookEndpoint, sender: &str, differences: Differences) {
    let Differences {
        gone,
        suppressed,
        silenced,
        unsent,
        listed,
        watchdogs,
    } = differences;
    let mut events = Vec::new();
    if !listed.is_empty() {
        events.push(Event::Listed {
            source: sender.to_owned(),
            alerts: listed,
        });
    }
    events.extend(watchdogs.into_iter().map(|alert| Event::Reported {
        source: sender.to_owned(),
        watchdog: Box::new(alert),
    }));
    if !gone.is_empty() {
        info!(
            alerts = gone.len(),
            "Alertmanager no longer has alerts whose end it never reported"
        );
        events.push(Event::Gone {
            source: sender.to_owned(),
            alerts: gone,
        });
    }
    // An alert must have its own silence before that of its group ends.
    events.extend(silenced);
    events.extend(
        suppressed
            .into_iter()
            .map(|(group, suppression)| Event::Suppressed { group, suppression }),
    );
    for event in events {
        let _ = endpoint.events.apply(event).await;
    }
    if !unsent.is_empty() {
        info!(
            groups = unsent.len(),
            "Alertmanager has alerts or texts that it has not sent"
        );
    }
    for webhook in unsent {
        let _ = endpoint.accept(sender, webhook.into()).await;
    }
}

#[cfg(test)]
mod held_tests;
#[cfg(test)]
mod tests;
