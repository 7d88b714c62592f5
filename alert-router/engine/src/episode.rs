//! The facts of an episode, as fields for the ledger and the pages.
//!
//! A message may outlast an end: it is edited when its alert returns soon, or is muted. The history
//! does not follow that. An episode there has one start and one end, and a return begins another.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::apply::Context;
use crate::describe;
use crate::ending::Ending;
use crate::labels::affected_object::node;
use crate::names::{GroupId, hash_number};
use crate::policy::Severity;
use crate::state::{Group, TrackedAlert, nodes};
use crate::time::Timestamp;

/// What an event has changed about the latest episode of a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EpisodeNews {
    /// It has begun, changed or ended.
    Facts(Box<EpisodeFacts>),
    /// A person was sent a message about it that makes a sound.
    Rang {
        /// Its group.
        group: GroupId,
        /// Its [`EpisodeFacts::number`].
        number: u64,
    },
    /// It was none, but a late copy of the episode before it.
    LateCopy {
        /// Its group.
        group: GroupId,
        /// Its [`EpisodeFacts::key`].
        key: u32,
    },
}

/// An episode as it is now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EpisodeFacts {
    /// Its group.
    pub group: GroupId,
    /// The number in the path of its page. Episodes that share a message have the same.
    pub number: u64,
    /// Tells it from the episode before it. 0 if an earlier release has begun it.
    pub key: u32,
    /// What is wrong, for people.
    pub text: String,
    /// The names of its alerts.
    pub alerts: BTreeSet<String>,
    /// The backup, website or UPS in their labels, and the disks, datasets or nodes that their
    /// rules list.
    pub subjects: BTreeSet<String>,
    /// The hosts that have the fault now, or had it at the end: lower case, without a domain.
    pub hosts: BTreeMap<String, Severity>,
    /// The highest severity of its alerts. Some releases did not store it.
    pub severity: Option<Severity>,
    /// Whether it is no fault, but the notice of a maintenance.
    pub is_maintenance: bool,
    /// When its first alert fired, by the sender's clock.
    pub started_at: Timestamp,
    /// Whether it goes on, or how it ended.
    pub standing: Standing,
    /// When it ended, by the sender's clock if that is known.
    pub ended_at: Option<Timestamp>,
    /// Since when there is no data, while it is [`Standing::Unknown`].
    pub unknown_since: Option<Timestamp>,
}

/// Whether an episode goes on, or how it ended. The journal stores these names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    /// Its fault is seen.
    Firing,
    /// It goes on without data.
    Unknown,
    /// Health was seen.
    Over,
    /// The thing is gone, or a person has said so.
    Removed,
    /// It ended without any news of the fault.
    NoLongerReported,
}

impl EpisodeFacts {
    /// The most names, subjects and hosts of an episode.
    pub const MAX_LISTED: usize = 64;
}

/// What a group remembers of its latest episode. Its alerts do not tell: they are replaced, and
/// forgotten at the end.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Period {
    latest: Times,
    earlier: Option<Times>,
    /// Alerts that fired before this revision belong to an earlier episode.
    first_revision: u64,
    /// The revision of which the ledger has the facts.
    recorded_revision: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Times {
    key: u32,
    started_at: Option<Timestamp>,
    ended_at: Option<Timestamp>,
}

impl Period {
    /// Sets the start of an episode that an earlier release has begun.
    pub(crate) fn date_if_undated(&mut self, start: Timestamp) {
        if self.latest.key == 0 {
            self.latest.started_at.get_or_insert(start);
        }
    }
}

impl Group {
    /// When its latest episode began. Every page shows this time.
    pub(crate) fn episode_start(&self) -> Timestamp {
        let started_at = self.period.latest.started_at;
        started_at.unwrap_or_else(|| self.started_at())
    }

    /// When its latest episode ended.
    pub(crate) fn episode_end(&self) -> Option<Timestamp> {
        if self.open {
            return None;
        }
        let ended_at = self.period.latest.ended_at.or_else(|| self.ended_at());
        Some(ended_at.unwrap_or(self.changed_at))
    }

    /// Call this before a closed group is opened.
    pub(crate) fn begin_period(&mut self, at: Timestamp) {
        let earlier = Times {
            started_at: Some(self.episode_start()),
            ended_at: self.episode_end(),
            ..self.period.latest
        };
        // The revision alone is not enough: it begins anew when a group is forgotten.
        let key = hash_number([at.0.to_string().as_str(), &self.revision.to_string()]);

        self.period = Period {
            latest: Times {
                key: (key >> 32) as u32 | 1,
                ..Times::default()
            },
            earlier: Some(earlier).filter(|_| self.episode > 0),
            first_revision: self.revision + 1,
            recorded_revision: 0,
        };
    }

    /// Adds the facts of its episode to the last decision, if they may have changed.
    pub(crate) fn record_episode(&mut self, context: &mut Context<'_>, id: &GroupId) {
        let has_just_ended = self.closed_at == Some(context.at) && self.last_end.is_none();
        if self.revision == self.period.recorded_revision || !(self.open || has_just_ended) {
            return;
        }
        let Some(news) = context.log.episode_news() else {
            return;
        };
        self.period.recorded_revision = self.revision;

        let end = self.end_of_alerts().filter(|_| !self.open);
        // A second Alertmanager has repeated the firing, and now repeats its end.
        if let Some(earlier) = self.period.earlier
            && end.is_some()
            && end <= earlier.ended_at
            && end < self.period.latest.started_at
        {
            news.push(EpisodeNews::LateCopy {
                group: id.clone(),
                key: self.period.latest.key,
            });
            self.period.latest = earlier;
            self.period.earlier = None;
            return;
        }

        let start = self.start_of_alerts(context.at);
        self.period.latest.started_at = Some(start);
        self.period.latest.ended_at = end.map(|end| end.max(start));
        news.push(EpisodeNews::Facts(Box::new(self.facts(id))));
    }

    fn alerts_of_episode(&self) -> impl Iterator<Item = &TrackedAlert> {
        let alerts = self.alerts.iter();
        alerts.filter(|alert| alert.firing || alert.fired_revision >= self.period.first_revision)
    }

    /// Whether an alert is back with the start that it had in the episode before.
    fn is_return(&self, alert: &TrackedAlert) -> bool {
        let earlier_end = self.period.earlier.and_then(|earlier| earlier.ended_at);
        let is_known = alert.announced_before || alert.received_at < alert.changed_at;
        is_known && Some(alert.started_at()) < earlier_end
    }

    fn start_of_alerts(&self, at: Timestamp) -> Timestamp {
        if self.period.latest.key == 0 {
            return self.episode_start();
        }

        let starts = self.alerts_of_episode().map(|alert| {
            if self.is_return(alert) {
                alert.changed_at
            } else {
                alert.started_at()
            }
        });
        let start = starts.chain(self.period.latest.started_at).min();
        start.unwrap_or(at)
    }

    fn end_of_alerts(&self) -> Option<Timestamp> {
        if self.stale {
            return self.closed_at;
        }
        let ends = self.alerts_of_episode().filter_map(|alert| alert.ended_at);
        ends.max().or(self.closed_at)
    }

    fn facts(&self, id: &GroupId) -> EpisodeFacts {
        let alerts: Vec<&TrackedAlert> = self.alerts_of_episode().collect();
        let mut hosts = BTreeMap::new();
        for alert in alerts.iter().filter(|alert| alert.firing || !self.open) {
            for host in hosts_of(alert) {
                let severity = hosts.entry(host).or_insert(alert.severity);
                *severity = alert.severity.max(*severity);
            }
        }

        // The end of an alert of the router has lost the details of its start.
        let text = if self.open {
            describe::subject(self)
        } else if let Some(host) = alerts.iter().find_map(|one| self.maintained_host(one)) {
            // It may have ended before the time that its notice names.
            format!("{host}: maintenance")
        } else if self.is_own() {
            self.subject.clone()
        } else {
            describe::subject_of(alerts.clone())
        };
        let names = alerts.iter().filter_map(|one| one.labels.get("alertname"));
        let severity = alerts.iter().map(|alert| alert.severity).max();
        let things = alerts.iter().map(|alert| nodes::other_names(&alert.labels));
        let things = Vec::from_iter(things.flatten());
        let listed = alerts.iter().flat_map(|alert| alert.subjects());

        EpisodeFacts {
            group: id.clone(),
            number: self.episode,
            key: self.period.latest.key,
            text,
            alerts: first(names),
            subjects: first(listed.chain(things.iter().map(String::as_str))),
            hosts: hosts.into_iter().take(EpisodeFacts::MAX_LISTED).collect(),
            severity: severity.or(Some(self.peak_severity)),
            is_maintenance: self.is_notice(),
            started_at: self.episode_start(),
            standing: self.standing(),
            ended_at: self.episode_end(),
            unknown_since: self.unknown_since(),
        }
    }

    /// The host, if this is the notice of a maintenance.
    fn maintained_host<'a>(&self, alert: &'a TrackedAlert) -> Option<&'a str> {
        let about = alert.labels.get("about").filter(|_| self.is_notice())?;
        about.strip_prefix("maintenance/")
    }

    fn standing(&self) -> Standing {
        if self.unknown_since().is_some() {
            return Standing::Unknown;
        }
        if self.open {
            return Standing::Firing;
        }
        match self.ending() {
            _ if self.stale => Standing::NoLongerReported,
            Ending::Recovered => Standing::Over,
            Ending::Removed => Standing::Removed,
            Ending::NoLongerReported => Standing::NoLongerReported,
        }
    }
}

/// The nodes that an alert lists, or else its own host. A pod is none.
fn hosts_of(alert: &TrackedAlert) -> Vec<String> {
    let lists_nodes = !alert.annotations.get("nodes").unwrap_or("").is_empty();
    if lists_nodes || node(&alert.labels).is_some() {
        return nodes::short_names(alert);
    }
    Vec::new()
}

fn first<'a>(words: impl Iterator<Item = &'a str>) -> BTreeSet<String> {
    let words = BTreeSet::from_iter(words).into_iter();
    words
        .take(EpisodeFacts::MAX_LISTED)
        .map(str::to_owned)
        .collect()
}
