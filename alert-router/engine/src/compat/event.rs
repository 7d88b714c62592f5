//! The events as 0.3.0 has declared and stored them.

use serde::{Deserialize, Serialize};

use crate::event::Event as Current;
use crate::names::AlertRef;
use crate::partner_news::{Acknowledgement, End, GroupAt, MaintenanceOrder, PartnerNews, Told};
use crate::reaction::WatchedMessage;
use crate::scrape::ScrapeAnswers;
use crate::{
    Alert, AlertKey, AttemptId, ChainBreak, DeliveryId, GroupId, Notification, Outcome,
    ReactionChange, Scrape, Suppression, TargetName, Timestamp, Webhook,
};

/// Declares [`Event`] with the variants that both types have, and converts between the types.
macro_rules! events {
    ($($variant:ident $({ $($field:ident: $type:ty),* })?,)*) => {
        /// Use [`crate::event::Event`], which describes the variants.
        #[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
        #[expect(missing_docs, reason = "the current type has them")]
        pub enum Event {
            $($variant $({ $($field: $type),* })?,)*
            Learned { learned: Box<Learned> },
            Clock,
        }

        impl From<Event> for Current {
            fn from(event: Event) -> Self {
                match event {
                    // A Watchdog alert has a name, and may have any other label.
                    Event::Reported { source, watchdog } if watchdog.labels.keys().eq([LABEL]) => {
                        Self::Probed { source, found: finding(&watchdog) }
                    }
                    $(Event::$variant $({ $($field),* })? => Self::$variant $({ $($field),* })?,)*
                    Event::Learned { learned } => learned.event,
                    Event::Clock => Self::Clock,
                }
            }
        }

        impl From<Current> for Event {
            fn from(event: Current) -> Self {
                match event {
                    Current::Probed { source, found } => Self::Reported { source, watchdog: alert_with(found) },
                    $(Current::$variant $({ $($field),* })? => Self::$variant $({ $($field),* })?,)*
                    Current::Clock => Self::Clock,
                    event => Learned { event }.into(),
                }
            }
        }
    };
}

events! {
    Received { source: String, delivery: DeliveryId, webhook: Box<Webhook> },
    Unreadable { source: String, delivery: DeliveryId, reason: String },
    Started { notification: Box<Notification> },
    Answered { attempt: AttemptId, outcome: Outcome },
    Interrupted { attempt: AttemptId },
    Configured { targets: Vec<TargetName>, senders: Vec<String> },
    TableFull,
    ClockSet { by_ms: i64 },
    Resumed { target: TargetName },
    Maintenance { host: String, until: Timestamp },
    Gone { source: String, alerts: Vec<AlertKey> },
    Listed { source: String, alerts: Vec<AlertKey> },
    Reported { source: String, watchdog: Box<Alert> },
    Removed { group: GroupId },
    Acknowledged { group: GroupId },
    Unacknowledged { group: GroupId },
    Suppressed { group: GroupId, suppression: Option<Suppression> },
    PartnerSeen { name: String },
    PartnerDown { name: String, reason: String },
}

/// The only label of an alert that stands for [`Current::Probed`].
const LABEL: &str = "chain";
/// Its values.
const FINDINGS: [(&str, Option<ChainBreak>); 6] = [
    ("intact", None),
    ("alertmanager_down", Some(ChainBreak::AlertmanagerDown)),
    ("prometheus_down", Some(ChainBreak::PrometheusDown)),
    ("not_forwarded", Some(ChainBreak::NotForwarded)),
    ("no_rules", Some(ChainBreak::NoRules)),
    ("no_watchdog", Some(ChainBreak::NoWatchdog)),
];

fn alert_with(found: Option<ChainBreak>) -> Box<Alert> {
    let words = FINDINGS.iter().filter(|(_, finding)| *finding == found);
    let labels = words
        .map(|(word, _)| (LABEL.to_owned(), (*word).to_owned()))
        .collect();
    Box::new(Alert {
        labels,
        ..Alert::default()
    })
}

fn finding(alert: &Alert) -> Option<ChainBreak> {
    let value = alert.labels.get(LABEL)?;
    FINDINGS.iter().find(|(word, _)| word == value)?.1
}

/// An event for which [`Event`] has no variant of its own.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(from = "StoredLearned")]
pub struct Learned {
    event: Current,
}

impl Eq for Learned {}

impl Default for Learned {
    fn default() -> Self {
        StoredLearned::default().into()
    }
}

impl From<Learned> for Event {
    fn from(learned: Learned) -> Self {
        Self::Learned {
            learned: Box::new(learned),
        }
    }
}

/// Each event has either one of the first six fields, or the others, which are from the partner.
#[derive(Default, Deserialize)]
#[serde(default)]
struct StoredLearned {
    event: Option<Current>,
    asks_prometheus: Option<bool>,
    scrapes: Option<Vec<(AlertRef, Scrape)>>,
    reaction_targets: Option<Vec<TargetName>>,
    reaction: Option<ReactionChange>,
    weekly_report: Option<(TargetName, String)>,
    maintenance: Vec<(String, MaintenanceOrder)>,
    acknowledged: Vec<(GroupAt, Acknowledgement)>,
    ended: Vec<(GroupAt, End)>,
    told: Vec<(GroupAt, Told)>,
    watched: Vec<(GroupId, WatchedMessage)>,
}

impl From<StoredLearned> for Learned {
    fn from(stored: StoredLearned) -> Self {
        let event = if let Some(event) = stored.event {
            event
        } else if let Some(is_asked) = stored.asks_prometheus {
            Current::AsksPrometheus { is_asked }
        } else if let Some(answers) = stored.scrapes {
            Current::Scraped {
                answers: ScrapeAnswers(answers),
            }
        } else if let Some(targets) = stored.reaction_targets {
            Current::ReadsReactions { targets }
        } else if let Some(change) = stored.reaction {
            Current::Reacted { change }
        } else if let Some((target, day)) = stored.weekly_report {
            Current::WeeklyReportSent { target, day }
        } else {
            let news = Box::new(PartnerNews {
                maintenance: stored.maintenance,
                acknowledged: stored.acknowledged,
                ended: stored.ended,
                told: stored.told,
                watched: stored.watched,
            });
            Current::PartnerKnows { news }
        };
        Self { event }
    }
}
