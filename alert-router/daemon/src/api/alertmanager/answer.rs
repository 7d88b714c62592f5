//! What Alertmanager's API says (`api/v2/openapi.yaml` of its source).

#![expect(missing_docs, reason = "Alertmanager's API describes the fields")]

use std::collections::BTreeMap;

use gjallarhorn_engine::{Engine, Labels, Severity, Suppression, Timestamp, is_our_alert};
use serde::{Deserialize, Deserializer, Serialize, de};
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Value, json};

/// A part of the name that `setup` and the chart give the receiver.
pub const USUAL_RECEIVER: &str = "gjallarhorn";
/// The alert that our route sends to another receiver than the router.
pub const ROUTER_DOWN: &str = "RouterDown";
/// `group_by` of our route.
const GROUP_BY: [&str; 3] = ["alertname", "instance", "cluster"];
/// The longest evidence that is read, in bytes.
const MAX_EVIDENCE: usize = 128 << 10;

/// A group of alerts of Alertmanager, for one receiver.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Group {
    pub(crate) labels: Value,
    pub receiver: Receiver,
    pub alerts: Vec<Alert>,
    /// [`Answer::regroup_ours`] has made it.
    #[serde(skip)]
    pub(crate) is_fetched: bool,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Receiver {
    pub name: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Alert {
    pub(crate) fingerprint: String,
    pub(crate) status: Status,
    pub labels: BTreeMap<String, String>,
    pub annotations: Value,
    starts_at: Value,
    #[serde(rename = "generatorURL")]
    generator_url: Value,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Status {
    pub state: String,
    /// The ids of silences.
    pub silenced_by: Vec<String>,
    /// The time intervals that mute it. Versions before 0.28 do not say.
    muted_by: Option<Vec<String>>,
}

/// An alert with the receivers that were chosen for it.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Routed {
    pub annotations: Labels,
    pub receivers: Vec<Receiver>,
    pub status: Status,
}

/// What Alertmanager says about itself.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct About {
    pub config: Original,
    #[serde(default)]
    pub cluster: Cluster,
    #[serde(default)]
    pub version_info: Labels,
}

#[derive(Deserialize)]
pub struct Original {
    pub original: String,
}

#[derive(Default, Deserialize)]
pub struct Cluster {
    /// With itself. Without a cluster there are none.
    pub peers: Option<Vec<de::IgnoredAny>>,
}

/// A silence of Alertmanager.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Silence {
    pub(super) id: String,
    #[serde(deserialize_with = "end_of_silence")]
    pub(super) ends_at: jiff::Timestamp,
}

/// People write the last day of 9999 for "never", but the timestamps of jiff end the day before.
pub(super) fn end_of_silence<'de, D: Deserializer<'de>>(
    input: D,
) -> Result<jiff::Timestamp, D::Error> {
    let text = String::deserialize(input)?;
    match text.parse() {
        Err(_) if text.starts_with("9999-12-3") => Ok(jiff::Timestamp::MAX),
        end => end.map_err(de::Error::custom),
    }
}

impl Alert {
    /// Whether it is the Watchdog alert of any project.
    pub fn is_watchdog(&self) -> bool {
        self.labels
            .get("alertname")
            .is_some_and(|name| name == "Watchdog")
    }

    pub(crate) fn is_critical(&self) -> bool {
        Severity::of(&self.labels) == Severity::Critical
    }

    /// Whether Alertmanager sends it: it is not silenced, inhibited or muted.
    fn is_active(&self) -> bool {
        self.status.state == "active" && self.status.muted_by.as_ref().is_none_or(Vec::is_empty)
    }

    /// Whether the silence with this id holds it back.
    pub fn is_silenced_by(&self, id: &str) -> bool {
        self.status.silenced_by.iter().any(|one| one == id)
    }

    /// Whether a person should hear of it now.
    pub(crate) fn is_sent(&self) -> bool {
        self.is_active() && self.is_for_a_person()
    }

    /// A comparison must not bring the Watchdog alert, or nobody would notice that webhooks fail.
    pub fn is_for_a_person(&self) -> bool {
        !self.is_watchdog()
            && self
                .labels
                .get("alertname")
                .is_none_or(|name| !gjallarhorn_engine::AlertKind::ForNobody.includes(name))
    }

    /// Whether it is an alert of this project's rules.
    fn is_ours(&self) -> bool {
        let name = self.labels.get("alertname").map_or("", String::as_str);
        is_our_alert(name, &self.with_texts().annotations)
    }

    /// Whether its annotations were made with data.
    pub(crate) fn sees_fault(&self) -> bool {
        self.annotations["evidence"]
            .as_str()
            .is_none_or(|evidence| evidence.trim_start().starts_with("fault "))
    }

    pub(crate) fn start(&self) -> Option<Timestamp> {
        let start: jiff::Timestamp = self.starts_at.as_str()?.parse().ok()?;
        Some(Timestamp(start.as_millisecond()))
    }

    /// The alert as the engine knows it, with no annotations but its evidence and its subjects.
    pub(crate) fn firing(&self) -> gjallarhorn_engine::Alert {
        let annotation = |name: &str| {
            let text = self.annotations[name].as_str();
            let text = text.filter(|text| text.len() <= MAX_EVIDENCE)?;
            Some((name.to_owned(), text.to_owned()))
        };
        let names = ["evidence", "subjects"].into_iter();
        gjallarhorn_engine::Alert {
            labels: self.labels.clone(),
            annotations: names.filter_map(annotation).collect(),
            starts_at: self.start().unwrap_or_default(),
            fingerprint: self.fingerprint.clone(),
            ..Default::default()
        }
    }

    /// The same with its texts, and with its runbook, which shows whose alert it is.
    pub fn with_texts(&self) -> gjallarhorn_engine::Alert {
        const MAX_TEXT: usize = 2000;
        let mut alert = self.firing();
        for name in ["summary", "description", "message", "runbook_url"] {
            if let Some(text) = self.annotations[name].as_str() {
                let text = text.chars().take(MAX_TEXT).collect();
                alert.annotations.insert(name.to_owned(), text);
            }
        }
        alert
    }

    /// Why Alertmanager does not send it. Of several silences the last one counts.
    pub fn suppression(&self, silences: &[Silence]) -> Option<Suppression> {
        let is_own = |silence: &&Silence| self.status.silenced_by.contains(&silence.id);
        let end = silences
            .iter()
            .filter(is_own)
            .map(|silence| Timestamp(silence.ends_at.as_millisecond()))
            .max();
        (!self.is_active()).then(|| end.map_or(Suppression::Inhibited, Suppression::Silenced))
    }
}

/// What Alertmanager says.
#[derive(Debug, Default)]
pub struct Answer {
    /// Its groups.
    pub groups: Vec<Group>,
    /// Its silences. They are only needed, and there, if an alert is silenced.
    pub silences: Vec<Silence>,
    /// Its configurations, as YAML. They are only needed, and there, if it
    /// [`Answer::hides_muting`].
    pub configurations: Vec<String>,
    /// [`Answer::regroup_ours`] was called.
    pub(crate) is_regrouped: bool,
}

impl Answer {
    /// The alerts of all groups.
    pub fn alerts(&self) -> impl Iterator<Item = &Alert> {
        self.groups.iter().flat_map(|group| &group.alerts)
    }

    /// Takes this project's alerts out of Alertmanager's groups, and groups them as our route
    /// would. Of all that holds them back there, only silences stay.
    ///
    /// Alertmanager itself tells of RouterDown, unless the router `has_partner`.
    pub(crate) fn regroup_ours(&mut self, has_partner: bool) {
        let is_for_router = |alert: &mut Alert| {
            let name = alert.labels.get("alertname");
            alert.is_ours() && (has_partner || name.is_none_or(|name| name != ROUTER_DOWN))
        };
        // An alert is listed once for each receiver, and for each Alertmanager.
        let mut ours = BTreeMap::new();
        for group in &mut self.groups {
            let taken = group.alerts.extract_if(.., is_for_router);
            ours.extend(taken.map(|alert| (alert.fingerprint.clone(), alert)));
        }

        let mut groups: BTreeMap<Labels, Vec<Alert>> = BTreeMap::new();
        for mut alert in ours.into_values() {
            alert.status.muted_by = Some(Vec::new());
            if alert.status.state == "suppressed" && alert.status.silenced_by.is_empty() {
                "active".clone_into(&mut alert.status.state);
            }
            let mut labels = alert.labels.clone();
            labels.retain(|name, _| GROUP_BY.contains(&name.as_str()));
            groups.entry(labels).or_default().push(alert);
        }

        self.is_regrouped = true;
        self.groups.retain(|group| !group.alerts.is_empty());
        for (labels, alerts) in groups {
            let name = USUAL_RECEIVER.to_owned();
            self.groups.push(Group {
                labels: json!(labels),
                receiver: Receiver { name },
                alerts,
                is_fetched: true,
            });
        }
    }

    /// Gives each alert whose exporter has moved the fingerprint under which the engine knows it.
    pub(crate) fn follow_moves(&mut self, engine: &Engine) {
        let listed: Vec<_> = self
            .alerts()
            .map(|alert| (alert.firing(), !alert.is_sent()))
            .collect();
        let first = engine.first_fingerprints(&listed);
        for alert in self.groups.iter_mut().flat_map(|group| &mut group.alerts) {
            if let Some(fingerprint) = first.get(&alert.fingerprint) {
                alert.fingerprint.clone_from(fingerprint);
            }
        }
    }

    /// Whether it does not say which alerts a time interval mutes.
    #[must_use]
    pub(crate) fn hides_muting(&self) -> bool {
        self.alerts().any(|alert| alert.status.muted_by.is_none())
    }

    /// Whether an alert that looks active may be muted. A route is indented, and the list of all
    /// intervals is not.
    pub(crate) fn may_mute_unseen(&self) -> bool {
        let is_of_route = |line: &str| {
            let key = line.trim_start_matches([' ', '-']);
            key.len() < line.len()
                && ["mute_time_intervals:", "active_time_intervals:"]
                    .iter()
                    .any(|name| key.starts_with(name))
        };
        self.configurations
            .iter()
            .flat_map(|text| text.lines())
            .any(is_of_route)
    }

    /// Whether any alert is silenced.
    #[must_use]
    pub(crate) fn has_silenced(&self) -> bool {
        self.alerts()
            .any(|alert| !alert.status.silenced_by.is_empty())
    }
}

#[derive(Serialize)]
struct Webhook {
    #[serde(flatten)]
    head: Value,
    alerts: Vec<Box<RawValue>>,
}

impl Group {
    /// The group with only some of its alerts.
    pub(crate) fn only(&self, is_wanted: impl FnMut(&Alert) -> bool) -> Group {
        let mut group = self.clone();
        group.alerts.retain(is_wanted);
        group
    }

    /// The alerts of its webhook.
    pub(crate) fn sent(&self) -> impl Iterator<Item = &Alert> {
        self.alerts.iter().filter(|alert| {
            alert.is_sent() || (self.is_fetched && alert.is_watchdog() && alert.is_active())
        })
    }

    /// The webhook that Alertmanager sends about this group.
    pub(crate) fn webhook(&self) -> String {
        let alert = |alert: &Alert| {
            json!({"status": "firing", "fingerprint": alert.fingerprint, "labels": alert.labels, "annotations": alert.annotations,
                   "startsAt": alert.starts_at, "generatorURL": alert.generator_url})
        };
        // One alert at a time: as a `Value` it takes several times its text.
        let alerts: Vec<_> = self
            .sent()
            .filter_map(|one| to_raw_value(&alert(one)).ok())
            .collect();

        let prefix = if self.is_fetched {
            gjallarhorn_engine::Webhook::FETCHED
        } else {
            "api:"
        };
        let head = json!({"version": "4", "groupKey": format!("{prefix}{}", self.labels), "status": "firing",
                          "receiver": self.receiver.name, "groupLabels": self.labels});
        serde_json::to_string(&Webhook { head, alerts }).unwrap_or_default()
    }
}
