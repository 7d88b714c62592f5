//! The HTML of the page of an alert.

use askama::Template;
use gjallarhorn_daemon::accept;
use gjallarhorn_daemon::control::present::Live;
use gjallarhorn_daemon::explain::Story;
use gjallarhorn_daemon::ledger::episodes::Episode;
use gjallarhorn_daemon::time::{ago, day_and_time, formatted};
use gjallarhorn_engine::{AlertDetails, Held, Severity, Standing, Suppression, Timestamp, Why};

use super::buttons::{ACKNOWLEDGE, MUTE, SILENCES, UNACKNOWLEDGE, UNMUTE, UNSILENCE};
use super::find::Found;
use super::silenced::Silenced;
use crate::facts::problems::{page_path, without_mark};
use crate::mute::{close, maintenance};
use crate::runbooks::{self, Filled, Values};

/// The most consequences that are listed.
const MAX_LISTED: usize = 20;

/// What the reader of the page may do.
pub(crate) enum Rights {
    /// Press the buttons, with this hidden field. A signed link needs none.
    Act(Option<String>),
    /// Log in at this path.
    LogIn(String),
}

#[derive(Template)]
#[template(path = "alert/page.html")]
pub(crate) struct Page<'a> {
    pub(crate) found: &'a Found,
    /// What the engine adds to its story.
    pub(crate) present: Option<Live>,
    /// For how long the fault was seen before its alert fired.
    pub(crate) pending_ms: Option<i64>,
    /// The alert whose texts, graph and runbook are shown.
    pub(crate) alert: Option<&'a AlertDetails>,
    pub(crate) rights: Rights,
    /// Whether the router has an Alertmanager to make silences in.
    pub(crate) can_silence: bool,
    /// `None` if Alertmanager has not answered.
    pub(crate) silences: Option<Silenced>,
    /// The signed link to the page that closes it, for a reader with a signed link.
    pub(crate) signed_close: Option<String>,
    /// Why a button has failed.
    pub(crate) failure: Option<String>,
    /// The URL of the graph.
    pub(crate) graph: Option<String>,
    /// The part of the query that links to the other alerts of the episode keep.
    pub(crate) query: String,
    pub(crate) now: Timestamp,
}

impl Page<'_> {
    /// What is or was wrong.
    pub(crate) fn title(&self) -> &str {
        // The engine's last text may have the value of the recovery.
        if let Some(episode) = self.found.ended() {
            return &episode.text;
        }
        let live = self.found.live.as_ref().map(|live| live.text.as_str());
        live.or(self
            .found
            .recorded
            .as_ref()
            .map(|recorded| recorded.episode.text.as_str()))
            .unwrap_or_default()
    }

    fn story(&self) -> Story<'_> {
        Story {
            record: self.found.recorded.as_ref(),
            live: self.present.as_ref(),
            pending_ms: self.pending_ms,
        }
    }

    /// The class of its colour, and its state in words.
    pub(crate) fn state(&self) -> (&'static str, String) {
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
        let age = live
            .age
            .map(|age| format!("; its text is {} old", ago(age)));
        match (live.ended_at, live.unknown) {
            _ if live.maintained.is_some() => ("closed", format!("maintenance since {since}")),
            (None, None) => (
                severity,
                format!(
                    "{severity}, firing for {lasted}, since {since}{}",
                    age.unwrap_or_default()
                ),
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
            Standing::Removed
            | Standing::SwitchedOff
            | Standing::Unproven
            | Standing::NoLongerReported => ("closed", episode.duration()),
            Standing::Firing | Standing::Unknown => ("unknown", "its end is not known".to_owned()),
        };
        let (class, severity) = match episode.severity {
            _ if episode.is_maintenance => ("closed", "maintenance"),
            _ if episode.is_absence() => ("closed", "outage"),
            severity => (class, severity.map_or("alert", Severity::as_str)),
        };

        let since = day_and_time(&Timestamp(episode.started_ms), &self.now);
        (class, format!("{severity} of {since}, {end}"))
    }

    /// Until when all its alerts that fire are silenced, by us or by anybody. If none fires, all
    /// count.
    fn silenced_until(&self) -> Option<Timestamp> {
        let fires = self.found.firing.is_some();
        let alerts = self.found.alerts.iter().zip(self.silence_ends());
        let counted = alerts.filter(|(alert, _)| alert.is_firing || !fires);
        let asked = counted.map(|(_, until)| *until).min().flatten();

        // The engine learns only at its next comparison that an alert which has joined is not.
        let known = self.known_silence();
        let known = known.filter(|_| fires && self.silenced_alerts().is_none());
        asked.or(known).filter(|until| *until > self.now)
    }

    fn silence_ends(&self) -> &[Option<Timestamp>] {
        self.silences.as_ref().map_or(&[], |all| &all.ends)
    }

    /// The end of its silence, as the engine has last heard it.
    fn known_silence(&self) -> Option<Timestamp> {
        match self.found.live.as_ref()?.suppression? {
            Suppression::Silenced(until) => Some(until),
            Suppression::Inhibited => None,
        }
    }

    /// Whether a hold is a silence, of which Alertmanager has just named another end.
    fn is_outdated(&self, hold: &Held) -> bool {
        let is_silence = hold.until.is_some() && hold.until == self.known_silence();
        hold.why == Why::Muted && is_silence && hold.until != self.silenced_until()
    }

    /// How many of its alerts are silenced, and until when at most.
    fn silenced_alerts(&self) -> Option<(usize, Timestamp)> {
        let ends = || self.silence_ends().iter().flatten();
        Some((ends().count(), *ends().max()?))
    }

    /// Whether the page can end a silence. Without Alertmanager's answer, the button has to try.
    fn can_unsilence(&self) -> bool {
        self.can_silence && self.silences.as_ref().is_none_or(|all| all.has_own)
    }

    /// How to end each silence that somebody has made in Alertmanager.
    fn foreign_silences(&self) -> Vec<&String> {
        let foreign = self.silences.iter().flat_map(|all| &all.foreign);
        foreign.take(MAX_LISTED).collect()
    }

    /// Until when a 🔕 mutes some of its alerts.
    fn muted_until(&self) -> Option<Timestamp> {
        let until = self.found.live.as_ref()?.muted_until;
        until.filter(|until| *until > self.now)
    }

    fn has_silence(&self) -> bool {
        self.silenced_until().is_some() || self.silenced_alerts().is_some()
    }

    /// A sentence for each thing that a person has done to mute it. Its first part is stressed, and
    /// the second may have a command in backticks.
    pub(crate) fn mutes(&self) -> Vec<(String, String)> {
        let time = |until: Timestamp| day_and_time(&until, &self.now);
        let mut all = Vec::new();
        if let Some(until) = self.silenced_until() {
            let rest = ", also if it ends and fires again.".to_owned();
            all.push((format!("Silenced until {}", time(until)), rest));
        } else if let Some((count, until)) = self.silenced_alerts() {
            let (alerts, verb) = (
                self.found.alerts.len(),
                if count == 1 { "is" } else { "are" },
            );
            let some = format!("{count} of its {alerts} alerts {verb} silenced");
            all.push((some, format!(" until {}.", time(until))));
        }

        let foreign = self.foreign_silences();
        for how in &foreign {
            all.push((
                String::new(),
                format!("Somebody else has silenced it. End that {how}."),
            ));
        }
        if foreign.is_empty() && self.has_silence() && !self.can_unsilence() {
            all.push((String::new(), "End the silence in Alertmanager.".to_owned()));
        }

        if let Some(until) = self.muted_until() {
            let rest = format!(
                " this fault until it is fixed, but not beyond {}.",
                time(until)
            );
            all.push(("A 🔕 mutes".to_owned(), rest));
        }
        if self.found.is_acknowledged() {
            let rest = " There are no reminders for a day.".to_owned();
            all.push(("Somebody is on it.".to_owned(), rest));
        }
        all
    }

    /// The value and the label of each button, apart from those that make a silence.
    pub(crate) fn buttons(&self) -> Vec<(&'static str, &'static str)> {
        let mut buttons = Vec::new();
        if self.has_silence() && self.can_unsilence() {
            buttons.push(match self.foreign_silences().is_empty() {
                true => UNSILENCE,
                false => (UNSILENCE.0, "Undo the silence made here"),
            });
        }
        if self.muted_until().is_some() {
            buttons.push(UNMUTE);
        }
        if self.found.is_acknowledged() {
            buttons.push(UNACKNOWLEDGE);
        }

        // An alert that joined after a 🔕 or a silence rings, and can be muted in its turn.
        let rings = self.found.firing.as_ref().filter(|group| {
            let is_held = group.suppression.is_some() && self.muted_until().is_some();
            !is_held && self.silenced_until().is_none()
        });
        if rings.is_some_and(|group| !group.acknowledged) {
            buttons.push(ACKNOWLEDGE);
        }
        if rings.is_some_and(|group| group.severity > Severity::Info) {
            buttons.push(MUTE);
        }
        buttons
    }

    /// What it means that it is unknown, and what holds or held its messages.
    pub(crate) fn notes(&self) -> Vec<String> {
        let unknown = self.found.live.as_ref().and_then(|live| live.unknown);
        let mut notes = Vec::from_iter(unknown.map(str::to_owned));

        // That nothing holds it is not worth a note.
        if self.found.firing.as_ref().is_none_or(|group| {
            group
                .hold
                .as_ref()
                .is_some_and(|hold| !self.is_outdated(hold))
        }) {
            notes.extend(self.story().conclusion());
        }
        notes
    }

    /// What happened and what was sent, the oldest first.
    pub(crate) fn timeline(&self) -> Vec<(String, String)> {
        let steps = self.story().steps();
        let day = |at_ms: i64| formatted(at_ms, "%F");
        let is_of_today = steps.iter().all(|step| day(step.at_ms) == day(self.now.0));
        let format = if is_of_today { "%H:%M" } else { "%-d %b %H:%M" };

        let steps = steps.into_iter();
        steps
            .map(|step| (formatted(step.at_ms, format), step.text))
            .collect()
    }

    /// Our runbook for the alert. Without the alert, the ledger still has the name of its rule.
    pub(crate) fn runbook(&self) -> Option<Filled> {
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

    /// The lines of what to do. A command that ends with `NODE` gets the value of the runbook.
    pub(crate) fn action(&self, alert: &AlertDetails) -> Vec<String> {
        let mut lines = alert.action_lines.clone();
        if lines.iter().any(|line| line.contains(" NODE`"))
            && let Some(node) = self
                .runbook()
                .and_then(|mut runbook| runbook.values.remove("NODE"))
        {
            for line in &mut lines {
                *line = line.replace(" NODE`", &format!(" {node}`"));
            }
        }
        lines
    }

    /// The lines of the settings that accept the fault of the chosen alert.
    fn accepting(&self) -> Option<String> {
        accept::lines(self.alert)
    }

    /// The path of the page that ends it, if it is a maintenance that goes on.
    fn end_of_maintenance(&self) -> Option<String> {
        let name = self.found.live.as_ref()?.maintained.as_ref()?;
        Some(format!("{}/0", maintenance::path_of(name)))
    }

    /// The link to the runbook of another project.
    pub(crate) fn foreign_runbook(&self) -> Option<&str> {
        self.alert?
            .runbook_url
            .as_deref()
            .filter(|url| url.contains("://") && runbooks::own(url).is_none())
    }

    fn is_chosen(&self, alert: &AlertDetails) -> bool {
        self.alert.is_some_and(|chosen| chosen.id == alert.id)
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::event::Event;
    use gjallarhorn_engine::{DeliveryId, Engine, Limits, Policy, parse};

    use super::*;

    #[test]
    fn each_undo_names_its_reaction() {
        let body = br#"{"groupKey": "g", "alerts": [{"status": "firing", "fingerprint": "a",
            "startsAt": "2026-01-05T02:10:00Z", "labels": {"alertname": "A", "severity": "critical"}}]}"#;
        let webhook = Box::new(parse(body, &Limits::default()).unwrap());
        let now = webhook.alerts[0].starts_at;
        let mut engine = Engine::new(Policy::default());
        let received = Event::Received {
            source: "default".into(),
            delivery: DeliveryId::default(),
            webhook,
        };
        engine.apply_event(now, &received);

        let mut firing = engine.firing_groups().remove(0);
        let mut live = engine.details(&firing.id).unwrap();
        (firing.acknowledged, live.muted_until) = (true, Some(Timestamp(now.0 + 60_000)));
        let found = Found {
            live: Some(live),
            recorded: None,
            alerts: Vec::new(),
            firing: Some(firing),
            cause: None,
            consequences: Vec::new(),
        };
        let page = Page {
            found: &found,
            present: None,
            pending_ms: None,
            alert: None,
            rights: Rights::Act(None),
            can_silence: false,
            silences: None,
            signed_close: None,
            failure: None,
            graph: None,
            query: String::new(),
            now,
        };

        let page = page.to_string();
        for button in ["\"unmute\">Undo the 🔕<", "\"unack\">Undo \"I'm on it\"<"] {
            assert!(page.contains(button), "{page}");
        }
    }
}
