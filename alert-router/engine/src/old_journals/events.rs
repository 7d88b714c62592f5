//! The events that 0.3.0 has stored in another form: as `Learned`, or as a made-up Watchdog alert.

use serde::Deserialize;

use crate::event::Event;
use crate::names::AlertRef;
use crate::partner_news::{Acknowledgement, End, GroupAt, MaintenanceOrder, PartnerNews, Told};
use crate::reaction::WatchedMessage;
use crate::scrape::ScrapeAnswers;
use crate::{Alert, ChainBreak, GroupId, ReactionChange, Scrape, TargetName};

/// Reads the JSON of an event of any release since 0.2.0; `None` if it is damaged.
pub fn read_old_event(json: &[u8]) -> Option<Event> {
    if let Ok(Removed::Learned { learned }) = serde_json::from_slice(json) {
        return Some(learned.into());
    }

    Some(match serde_json::from_slice(json).ok()? {
        // A real Watchdog alert has a name, and may have any other label.
        Event::Reported { source, watchdog } if watchdog.labels.keys().eq([LABEL]) => {
            let found = finding(&watchdog);
            Event::Probed { source, found }
        }
        event => event,
    })
}

/// The only label of an alert that stands for [`Event::Probed`].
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

fn finding(alert: &Alert) -> Option<ChainBreak> {
    let value = alert.labels.get(LABEL)?;
    FINDINGS.iter().find(|(word, _)| word == value)?.1
}

/// The variant that [`Event`] no longer has.
#[derive(Deserialize)]
enum Removed {
    Learned { learned: Learned },
}

/// Each event has either one of the first six fields, or the others, which are from the partner.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Learned {
    event: Option<Event>,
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

impl From<Learned> for Event {
    fn from(stored: Learned) -> Self {
        if let Some(event) = stored.event {
            event
        } else if let Some(is_asked) = stored.asks_prometheus {
            Self::AsksPrometheus { is_asked }
        } else if let Some(answers) = stored.scrapes {
            Self::Scraped {
                answers: ScrapeAnswers(answers),
            }
        } else if let Some(targets) = stored.reaction_targets {
            Self::ReadsReactions { targets }
        } else if let Some(change) = stored.reaction {
            Self::Reacted { change }
        } else if let Some((target, day)) = stored.weekly_report {
            Self::WeeklyReportSent { target, day }
        } else {
            let news = Box::new(PartnerNews {
                maintenance: stored.maintenance,
                acknowledged: stored.acknowledged,
                ended: stored.ended,
                told: stored.told,
                watched: stored.watched,
            });
            Self::PartnerKnows { news }
        }
    }
}
