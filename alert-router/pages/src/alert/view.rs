//! The HTML of the page of an alert.

use askama::Template;
use gjallarhorn_daemon::ledger::episodes::Episode;
use gjallarhorn_daemon::time::{ago, day_and_time, formatted};
use gjallarhorn_engine::{AlertDetails, Severity, Standing, Suppression, Timestamp};

use super::buttons::SILENCES;
use super::find::{Found, Recorded};
use crate::facts::problems::{page_path, without_mark};
use crate::mute::close;
use crate::runbooks::{self, Filled, Values};

/// The most consequences that are listed.
const MAX_LISTED: usize = 20;

/// What the reader of the page may do.
pub(super) enum Rights {
    /// Press the buttons, with this hidden field. A signed link needs none.
    Act(Option<String>),
    /// Log in at this path.
    LogIn(String),
}

#[derive(Template)]
#[template(path = "alert/page.html")]
pub(super) struct Page<'a> {
    pub(super) found: &'a Found,
    /// The alert whose texts, graph and runbook are shown.
    pub(super) alert: Option<&'a AlertDetails>,
    pub(super) rights: Rights,
    /// Whether the router has an Alertmanager to make silences in.
    pub(super) can_silence: bool,
    /// The end of our silences of its alerts.
    pub(super) own_silence: Option<Timestamp>,
    /// Why a button has failed.
    pub(super) failure: Option<String>,
    /// The URL of the graph.
    pub(super) graph: Option<String>,
    /// The part of the query that links to the other alerts of the episode keep.
    pub(super) query: String,
    pub(super) now: Timestamp,
}

impl Page<'_> {
    /// What is or was wrong.
    pub(super) fn title(&self) -> &str {
        let live = self.found.live.as_ref().map(|live| live.text.as_str());
        live.or(self
            .found
            .recorded
            .as_ref()
            .map(|recorded| recorded.episode.text.as_str()))
            .unwrap_or_default()
    }

    /// The class of its colour, and its state in words.
    fn state(&self) -> (&'static str, String) {
        if let Some(episode) = self.found.ended() {
            return self.recorded_state(episode);
        }
        let Some(live) = &self.found.live else {
            let recorded = self.found.recorded.as_ref();
            return recorded.map_or(("unknown", String::new()), |recorded| {
                self.recorded_state(&recorded.episode)
            });
        };

        let (severity, since) = (live.severity.as_str(), day_and_time(&live.since, &self.now));
        let lasted = ago(live.ended_at.unwrap_or(self.now).since(live.since));
        match (live.ended_at, live.unknown) {
            (None, None) => (
                severity,
                format!("{severity}, firing for {lasted}, since {since}"),
            ),
            (None, Some(_)) => ("unknown", format!("unknown, was {severity} since {since}")),
            _ if live.has_recovered => (
                "over",
                format!("{severity} of {since}, over after {lasted}"),
            ),
            _ => (
                "closed",
                format!("{severity} of {since}, closed after {lasted} without a sign of health"),
            ),
        }
    }

    fn recorded_state(&self, episode: &Episode) -> (&'static str, String) {
        let (class, end) = match episode.standing {
            Standing::Over => ("over", format!("over after {}", episode.duration())),
            Standing::Removed | Standing::NoLongerReported => ("closed", episode.duration()),
            Standing::Firing | Standing::Unknown => ("unknown", "its end is not known".to_owned()),
        };
        let class = if episode.is_maintenance {
            "closed"
        } else {
            class
        };

        let severity = episode.severity.map_or("alert", Severity::as_str);
        let since = day_and_time(&Timestamp(episode.started_ms), &self.now);
        (class, format!("{severity} of {since}, {end}"))
    }

    /// Until when it is silenced, by us or by anybody.
    fn silenced_until(&self) -> Option<Timestamp> {
        let known = match self
            .found
            .firing
            .as_ref()
            .and_then(|group| group.suppression)
        {
            Some(Suppression::Silenced(until)) => Some(until),
            _ => None,
        };
        let muted = self.found.live.as_ref().and_then(|live| live.muted_until);
        let until = self.own_silence.or(known).max(muted);
        until.filter(|until| *until > self.now)
    }

    /// Whether a 🔕 mutes some of its alerts.
    fn is_muted(&self) -> bool {
        let live = self.found.live.as_ref();
        live.is_some_and(|live| live.muted_until > Some(self.now))
    }

    /// What holds its messages back, besides a silence.
    fn notes(&self) -> Vec<String> {
        let Some(group) = &self.found.firing else {
            return Vec::new();
        };
        let maintenance = group.maintenance_until.filter(|until| *until > self.now);
        let maintenance = maintenance.map(|until| {
            format!(
                "Its host is under maintenance until {}.",
                day_and_time(&until, &self.now)
            )
        });
        let inhibited = (group.suppression == Some(Suppression::Inhibited))
            .then(|| "Alertmanager inhibits it.".to_owned());
        let unknown = self
            .found
            .live
            .as_ref()
            .and_then(|live| live.unknown)
            .map(str::to_owned);
        unknown
            .into_iter()
            .chain(maintenance)
            .chain(inhibited)
            .collect()
    }

    /// What happened, by the engine's own timeline while it has one.
    fn events(&self) -> Vec<(i64, String)> {
        let mut entries: Vec<(i64, String)> = Vec::new();
        if let Some(live) = &self.found.live
            && self.found.ended().is_none()
        {
            // Earlier entries belong to an episode that shares its message with this one.
            let own = live.timeline.iter().filter(|(at, _)| *at >= live.since);
            entries.extend(own.map(|(at, text)| (at.0, text.clone())));

            let minute = |at_ms: i64| at_ms.div_euclid(60_000);
            if entries.first().map(|(at_ms, _)| minute(*at_ms)) != Some(minute(live.since.0)) {
                entries.insert(0, (live.since.0, "began".to_owned()));
            }
            return entries;
        }

        if let Some(Recorded { episode, steps, .. }) = &self.found.recorded {
            entries.push((episode.started_ms, episode.text.clone()));
            entries.extend(steps.iter().map(|step| (step.at_ms, step.text.clone())));

            let end = match episode.standing {
                Standing::Removed => "removed",
                Standing::NoLongerReported => "no longer reported",
                _ => "ended",
            };
            entries.extend(episode.ended_ms.map(|at_ms| (at_ms, end.to_owned())));
        }
        entries
    }

    /// What happened and what was sent, the oldest first.
    fn timeline(&self) -> Vec<(String, String)> {
        let mut entries = self.events();
        for message in self.found.recorded.iter().flat_map(|one| &one.messages) {
            entries.push((message.at_ms, message.text.clone()));
        }
        entries.sort_by_key(|(at_ms, _)| *at_ms);

        let day = |at_ms: i64| formatted(at_ms, "%F");
        let format = if entries
            .iter()
            .all(|(at_ms, _)| day(*at_ms) == day(self.now.0))
        {
            "%H:%M"
        } else {
            "%-d %b %H:%M"
        };
        entries
            .into_iter()
            .map(|(at_ms, text)| (formatted(at_ms, format), text))
            .collect()
    }

    /// Our runbook for the alert. Without the alert, the ledger still has the name of its rule.
    fn runbook(&self) -> Option<Filled> {
        let Some(alert) = self.alert else {
            return runbooks::filled(self.found.recorded.as_ref()?.episode.alerts.first()?, None);
        };
        let values = Values {
            labels: &alert.subject.labels,
            annotations: &alert.runbook_values,
        };
        let path = runbooks::own(alert.runbook_url.as_deref()?)?;
        runbooks::filled(path.rsplit('/').next()?, Some(values))
    }

    /// The link to the runbook of another project.
    fn foreign_runbook(&self) -> Option<&str> {
        self.alert?
            .runbook_url
            .as_deref()
            .filter(|url| url.contains("://") && runbooks::own(url).is_none())
    }

    fn is_chosen(&self, alert: &AlertDetails) -> bool {
        self.alert.is_some_and(|chosen| chosen.id == alert.id)
    }
}
