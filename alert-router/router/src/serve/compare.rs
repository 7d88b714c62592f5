//! Compares what the router knows with what Alertmanager has.
//!
//! Alertmanager forgets some ends: those of alerts that end while it is restarted, for example. And it does not send a webhook again if it
//! believes that the router has it, although the router's journal is gone. So its API is asked every minute:
//!
//! - An alert that fires here, and that no Alertmanager has, has ended. This is certain only while Alertmanager gets alerts at all, which its
//!   alert Watchdog shows.
//! - An alert that Alertmanager has had for minutes, and that this router does not know, is processed like a webhook.
//! - If Alertmanager has silenced or inhibited all alerts of a group, its message says so.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::{AlertKey, Event, GroupId, ReportedGroup, Suppression, Timestamp};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::Instant;
use tracing::{info, warn};

use crate::alertmanagers::Alertmanagers;
use crate::endpoint::{DEFAULT_SENDER, WebhookEndpoint};

/// Between two comparisons.
const INTERVAL: Duration = Duration::from_secs(60);
/// An alert must be missing for this long. Two comparisons then agree, and a webhook about its end is not on its way any more.
const GONE_AFTER: Duration = Duration::from_secs(55);
/// An alert must be unknown for this long. Alertmanager waits for up to five minutes (`group_interval`) before it sends one.
const UNSENT_AFTER: Duration = Duration::from_secs(6 * 60);

/// A group of alerts of Alertmanager, for one receiver.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Group {
    labels: Value,
    receiver: Receiver,
    alerts: Vec<Alert>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct Receiver {
    name: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Alert {
    fingerprint: String,
    status: Status,
    labels: BTreeMap<String, String>,
    annotations: Value,
    starts_at: Value,
    #[serde(rename = "generatorURL")]
    generator_url: Value,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Status {
    state: String,
    /// The ids of silences.
    silenced_by: Vec<String>,
}

/// A silence of Alertmanager.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Silence {
    id: String,
    ends_at: jiff::Timestamp,
}

impl Alert {
    fn is_watchdog(&self) -> bool {
        self.labels.get("alertname").is_some_and(|name| name == "Watchdog")
    }

    /// Whether Alertmanager sends it: it is neither silenced nor inhibited.
    fn is_active(&self) -> bool {
        self.status.state == "active"
    }

    /// Why Alertmanager does not send it. Of several silences the last one counts.
    fn suppression(&self, silences: &[Silence]) -> Option<Suppression> {
        let is_own = |silence: &&Silence| self.status.silenced_by.contains(&silence.id);
        let end = silences.iter().filter(is_own).map(|silence| Timestamp(silence.ends_at.as_millisecond())).max();
        (!self.is_active()).then(|| end.map_or(Suppression::Inhibited, Suppression::Silenced))
    }
}

/// Differences, and since when they exist.
#[derive(Debug, Default)]
pub struct Comparison {
    gone: HashMap<AlertKey, Instant>,
    unsent: HashMap<String, Instant>,
}

/// What Alertmanager says.
#[derive(Debug, Default)]
pub struct Answer {
    /// Its groups.
    pub groups: Vec<Group>,
    /// Its silences. They are only needed, and there, if an alert is silenced.
    pub silences: Vec<Silence>,
}

impl Answer {
    /// Whether Alertmanager has an alert with exactly these labels.
    pub(crate) fn has(&self, labels: &BTreeMap<String, String>) -> bool {
        self.alerts().any(|alert| alert.labels == *labels)
    }

    fn alerts(&self) -> impl Iterator<Item = &Alert> {
        self.groups.iter().flat_map(|group| &group.alerts)
    }

    /// Whether any alert is silenced.
    #[must_use]
    pub fn has_silenced(&self) -> bool {
        self.alerts().any(|alert| !alert.status.silenced_by.is_empty())
    }
}

/// What has to be done.
#[derive(Debug, Default)]
pub struct Differences {
    /// Alerts that have ended.
    pub gone: Vec<AlertKey>,
    /// Groups that are sent no longer, or again.
    pub suppressed: Vec<(GroupId, Option<Suppression>)>,
    /// The bodies of webhooks that Alertmanager should have sent.
    pub unsent: Vec<Value>,
}

impl Comparison {
    /// Compares the groups that fire here with the answers of all Alertmanagers. `receivers` are those that send to this router.
    pub fn compare(
        &mut self,
        now: Instant,
        firing: &[ReportedGroup],
        receivers: &[String],
        answer: &Answer,
    ) -> Differences {
        let listed: BTreeSet<&str> = answer.alerts().map(|alert| alert.fingerprint.as_str()).collect();
        let gets_alerts = answer.alerts().any(Alert::is_watchdog);
        let keys = || firing.iter().flat_map(|group| &group.alerts);
        let missing = keys().filter(|key| gets_alerts && !listed.contains(key.fingerprint.as_str()));
        let gone = lasting(&mut self.gone, missing.cloned(), now, GONE_AFTER);

        let known: BTreeSet<&str> = keys().map(|key| key.fingerprint.as_str()).collect();
        let is_unsent =
            |alert: &&Alert| alert.is_active() && !alert.is_watchdog() && !known.contains(alert.fingerprint.as_str());
        let own = || answer.groups.iter().filter(|group| receivers.contains(&group.receiver.name));
        let unsent =
            own().flat_map(|group| group.alerts.iter().filter(is_unsent)).map(|alert| alert.fingerprint.clone());
        let unsent = lasting(&mut self.unsent, unsent.collect::<BTreeSet<_>>(), now, UNSENT_AFTER);
        let has_unsent = |group: &&Group| group.alerts.iter().any(|alert| unsent.contains(&alert.fingerprint));
        let unsent = own().filter(has_unsent).map(Group::webhook).collect();
        Differences { gone, unsent, suppressed: suppressed(firing, answer) }
    }
}

/// The groups that Alertmanager no longer sends, or sends again. One with an alert that it does not have is left as it is.
fn suppressed(firing: &[ReportedGroup], answer: &Answer) -> Vec<(GroupId, Option<Suppression>)> {
    let mut listed: BTreeMap<&str, Option<Suppression>> = BTreeMap::new();
    // After a restart Alertmanager does not know at once which alerts are silenced.
    for alert in answer.alerts().filter(|alert| alert.status.state != "unprocessed") {
        let suppression = alert.suppression(&answer.silences);
        // One Alertmanager that sends it is enough.
        let known = listed.entry(&alert.fingerprint).or_insert(suppression);
        *known = known.and(suppression);
    }
    let changed = firing.iter().filter_map(|group| {
        let alerts = group.alerts.iter().map(|key| listed.get(key.fingerprint.as_str()).copied());
        let alerts: Vec<Option<Suppression>> = alerts.collect::<Option<_>>()?;
        let first_end = alerts.into_iter().min_by_key(|suppression| match suppression {
            None => (0, Timestamp::default()),
            Some(Suppression::Silenced(until)) => (1, *until),
            Some(Suppression::Inhibited) => (2, Timestamp::default()),
        })?;
        (first_end != group.suppression).then(|| (group.id.clone(), first_end))
    });
    changed.collect()
}

/// Updates since when there are differences, and returns those that have lasted for `least`.
fn lasting<K: Clone + Eq + std::hash::Hash>(
    since: &mut HashMap<K, Instant>,
    present: impl IntoIterator<Item = K>,
    now: Instant,
    least: Duration,
) -> Vec<K> {
    *since = present.into_iter().map(|key| (key.clone(), since.get(&key).copied().unwrap_or(now))).collect();
    since.iter().filter(|(_, start)| now.duration_since(**start) >= least).map(|(key, _)| key.clone()).collect()
}

impl Group {
    /// The webhook that Alertmanager sends about this group.
    fn webhook(&self) -> Value {
        let alert = |alert: &Alert| {
            json!({"status": "firing", "fingerprint": alert.fingerprint, "labels": alert.labels, "annotations": alert.annotations,
                   "startsAt": alert.starts_at, "generatorURL": alert.generator_url})
        };
        // The Watchdog alert must arrive as a webhook, or nobody would notice that webhooks do not.
        let is_sent = |alert: &&Alert| alert.is_active() && !alert.is_watchdog();
        let alerts: Vec<Value> = self.alerts.iter().filter(is_sent).map(alert).collect();
        json!({"version": "4", "groupKey": format!("api:{}", self.labels), "status": "firing", "receiver": self.receiver.name,
               "groupLabels": self.labels, "alerts": alerts})
    }
}

/// Starts the comparisons.
pub fn start(alertmanagers: Alertmanagers, endpoint: Arc<WebhookEndpoint>, tasks: &mut JoinSet<()>) {
    tasks.spawn(async move {
        let (mut comparison, mut failed) = (Comparison::default(), false);
        loop {
            tokio::time::sleep(INTERVAL).await;
            match alertmanagers.ask().await {
                Ok(answer) => {
                    failed = false;
                    let (firing, receivers) = {
                        let engine = endpoint.shared.engine();
                        (engine.reported_groups(DEFAULT_SENDER), engine.receivers(DEFAULT_SENDER))
                    };
                    correct(&endpoint, comparison.compare(Instant::now(), &firing, &receivers, &answer)).await;
                }
                Err(error) if !failed => {
                    failed = true;
                    warn!(error = format!("{error:#}"), "cannot ask Alertmanager which alerts it has");
                }
                Err(_) => {}
            }
        }
    });
}

/// Applies the differences.
async fn correct(endpoint: &WebhookEndpoint, differences: Differences) {
    if !differences.gone.is_empty() {
        info!(alerts = differences.gone.len(), "Alertmanager no longer has alerts whose end it never reported");
        let event = Event::Gone { source: DEFAULT_SENDER.to_owned(), alerts: differences.gone };
        let _ = endpoint.events.submit(event, Vec::new()).await;
    }
    for (group, suppression) in differences.suppressed {
        let _ = endpoint.events.submit(Event::Suppressed { group, suppression }, Vec::new()).await;
    }
    for webhook in differences.unsent {
        info!(group = %webhook["groupLabels"], "Alertmanager has alerts that it never sent");
        let _ = endpoint.accept(DEFAULT_SENDER, webhook.to_string().into()).await;
    }
}

#[cfg(test)]
mod tests;
