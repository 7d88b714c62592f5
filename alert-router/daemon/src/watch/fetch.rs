//! Fetches this project's alerts from an Alertmanager whose routes do not lead here, and makes the
//! webhooks that our route would send.
//!
//! Alertmanager lists no alert that has ended. The evidence of the Watchdog alert proves those
//! ends, and `compare` notices an alert that is gone without a proof.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval};

use crate::api::alertmanager::{Alert, Alertmanagers, Answer, Group};
use crate::endpoint::{DEFAULT_SENDER, WebhookEndpoint, WebhookResult};
use crate::installation::fetches_alerts;

/// Between two questions.
const INTERVAL: Duration = Duration::from_secs(5);
/// `group_interval` and `repeat_interval` of our route.
const GROUP_INTERVAL: Duration = Duration::from_secs(60);
const REPEAT_INTERVAL: Duration = Duration::from_secs(4 * 3600);
/// How often that route repeats the Watchdog alert.
const WATCHDOG_INTERVAL: Duration = Duration::from_secs(120);

/// Starts the questions, if the chart asks for them.
pub(crate) fn start(
    alertmanagers: Alertmanagers,
    endpoint: Arc<WebhookEndpoint>,
    tasks: &mut JoinSet<()>,
) {
    if !fetches_alerts() {
        return;
    }

    tasks.spawn(async move {
        let mut ticks = interval(INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut route = Route::default();
        loop {
            ticks.tick().await;
            if !endpoint.shared.is_fetching() {
                route = Route::default();
                continue;
            }
            // `chain` reports an Alertmanager that does not answer, and `compare` logs why.
            if let Ok((_, mut answer)) = alertmanagers.answering().await {
                endpoint.shared.regroup(&mut answer);
                store(&endpoint, &mut route, &answer).await;
            }
        }
    });
}

async fn store(endpoint: &WebhookEndpoint, route: &mut Route, answer: &Answer) {
    for group in route.due(Instant::now(), answer) {
        let body = group.webhook().into();
        let (result, _) = endpoint.accept(DEFAULT_SENDER, body).await;
        if result != WebhookResult::Accepted {
            route.retry(group);
        }
        if has_watchdog(group) {
            endpoint.shared.arrivals.fetched_watchdog(Instant::now());
        }
    }
}

/// What was stored last about each group, by its labels.
#[derive(Default)]
struct Route(BTreeMap<String, Stored>);

struct Stored {
    at: Instant,
    /// See [`content`].
    content: BTreeSet<String>,
}

impl Route {
    /// The groups that are new, have a new alert, or must be repeated. They count as stored.
    fn due<'a>(&mut self, now: Instant, answer: &'a Answer) -> Vec<&'a Group> {
        let mut before = std::mem::take(&mut self.0);
        let mut due = Vec::new();
        for group in answer.groups.iter().filter(|group| group.is_fetched) {
            let (key, content) = (group.labels.to_string(), content(group));
            if content.is_empty() {
                continue;
            }

            let stored = match before.remove(&key) {
                Some(mut stored) if !stored.is_outdated(now, group, &content) => {
                    // An alert that is gone or silenced is news when it returns.
                    stored.content.retain(|one| content.contains(one));
                    stored
                }
                _ => {
                    due.push(group);
                    Stored { at: now, content }
                }
            };
            self.0.insert(key, stored);
        }
        due
    }

    /// Makes a group due again after `group_interval`.
    fn retry(&mut self, group: &Group) {
        if let Some(stored) = self.0.get_mut(&group.labels.to_string()) {
            stored.content.clear();
        }
    }
}

impl Stored {
    fn is_outdated(&self, now: Instant, group: &Group, content: &BTreeSet<String>) -> bool {
        let age = now.duration_since(self.at);
        if has_watchdog(group) {
            return age >= WATCHDOG_INTERVAL || *content != self.content;
        }
        age >= REPEAT_INTERVAL || (age >= GROUP_INTERVAL && !content.is_subset(&self.content))
    }
}

fn has_watchdog(group: &Group) -> bool {
    group.alerts.iter().any(Alert::is_watchdog)
}

/// What makes a group news: its firings, and each line of a Watchdog alert's evidence.
fn content(group: &Group) -> BTreeSet<String> {
    let mut content = BTreeSet::new();
    for alert in group.sent() {
        content.insert(format!("{} {:?}", alert.fingerprint, alert.start()));
        if alert.is_watchdog() {
            let evidence = alert.annotations["evidence"].as_str().unwrap_or_default();
            content.extend(evidence.lines().filter_map(without_evaluation));
        }
    }
    content
}

/// A line of evidence without its second word, the time that changes with each evaluation.
fn without_evaluation(line: &str) -> Option<String> {
    let (state, rest) = line.trim().split_once(' ')?;
    Some(format!("{state} {}", rest.split_once(' ')?.1))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn alert(name: &str, pool: &str, evidence: &str) -> Value {
        json!({
            "fingerprint": format!("{name}{pool}"), "status": {"state": "active"},
            "labels": {"alertname": name, "instance": "odin", "pool": pool},
            "annotations": {"evidence": evidence}, "startsAt": "2027-01-05T02:10:00Z",
        })
    }

    fn pool(pool: &str) -> Value {
        alert("ZfsPoolDegraded", pool, "fault 1 1 a")
    }

    /// The seconds at which something is stored, if Alertmanager has `alerts(second)`.
    fn stored_at(until: u64, alerts: impl Fn(u64) -> Vec<Value>) -> Vec<u64> {
        let (mut route, start) = (Route::default(), Instant::now());
        let is_stored = |second: &u64| {
            let groups = json!([{"receiver": {"name": "null"}, "alerts": alerts(*second)}]);
            let mut answer = Answer {
                groups: serde_json::from_value(groups).unwrap(),
                ..Answer::default()
            };
            answer.regroup_ours(false);
            let now = start + Duration::from_secs(*second);
            !route.due(now, &answer).is_empty()
        };
        (0..until).step_by(5).filter(is_stored).collect()
    }

    #[test]
    fn an_alert_that_goes_on_is_stored_once_in_four_hours() {
        let evidence = |second| format!("fault {second} {second} a");
        let alerts = |second| vec![alert("ZfsPoolDegraded", "tank", &evidence(second))];
        assert_eq!(stored_at(30_000, alerts), [0, 14_400, 28_800]);
    }

    #[test]
    fn alerts_that_join_a_group_wait_for_its_interval() {
        let alerts = |second| {
            let all = [(0, "a"), (10, "b"), (20, "c"), (200, "d")].into_iter();
            Vec::from_iter(all.filter(|one| one.0 <= second).map(|one| pool(one.1)))
        };
        assert_eq!(stored_at(600, alerts), [0, 60, 200]);
    }

    #[test]
    fn a_silence_counts_and_an_inhibition_or_a_time_interval_does_not() {
        let with = |status: Value| {
            stored_at(600, |second| {
                let mut alert = pool("tank");
                if second < 300 {
                    alert["status"] = status.clone();
                }
                vec![alert]
            })
        };
        for (reason, wanted) in [("silencedBy", 300), ("inhibitedBy", 0), ("mutedBy", 0)] {
            let status = json!({"state": "suppressed", reason: ["1"]});
            assert_eq!(with(status), [wanted], "{reason}");
        }
        assert_eq!(with(json!({"state": "unprocessed"})), [300]);
    }

    #[test]
    fn the_watchdog_alert_is_stored_every_two_minutes_and_with_each_end() {
        let alerts = |second| {
            let end = if second < 150 {
                ""
            } else {
                "healthy 140 140 a"
            };
            let evidence = format!("running {second} 0 Watchdog\nno_data {second} 0 b\n{end}");
            vec![alert("Watchdog", "", &evidence)]
        };
        assert_eq!(stored_at(400, alerts), [0, 120, 150, 270, 390]);
    }

    #[test]
    fn only_our_alerts_for_the_router_are_fetched() {
        let is_fetched = |name: &str, annotations: Value| {
            let mut alert = alert(name, "", "");
            alert["annotations"] = annotations;
            !stored_at(5, |_| vec![alert.clone()]).is_empty()
        };
        let runbook = |url: &str| json!({"runbook_url": url});
        let of_stack = "https://runbooks.prometheus-operator.dev/runbooks/general/watchdog";

        assert!(is_fetched(
            "PrometheusNotStoring",
            runbook("/runbooks/PrometheusNotStoring")
        ));
        assert!(!is_fetched("Watchdog", runbook(of_stack)));
        assert!(!is_fetched(
            "RouterDown",
            json!({"evidence": "fault 1 1 a"})
        ));
    }
}
