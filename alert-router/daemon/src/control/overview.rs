//! The body of `GET /v1/status`. The pages make it, and `status` and `check` read it.

use std::collections::BTreeSet;
use std::time::Duration;

use gjallarhorn_engine::{Held, Timestamp};
use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde::{Deserialize, Serialize};

use super::house::{House, Verdict};
use crate::time::{ago, rfc3339};

/// The path.
pub const PATH: &str = "/v1/status";

/// The title of the verdict `unknown`, if alerts are known to arrive.
pub const NOT_ALL_KNOWN: &str = "Not everything is known";

/// What the running router knows of the house. Later releases may add fields.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Overview {
    /// The worst of the alerts, the subjects and the router itself.
    #[serde(default)]
    pub verdict: Verdict,
    /// The verdict in a few words, as the wall and the page `/` have it: `All is well`.
    #[serde(default)]
    pub title: String,
    /// The worst thing that has led to the verdict; `null` if that is `healthy`.
    #[serde(default)]
    pub reason: Option<String>,
    /// What the alerts say, and whether they are known to arrive.
    pub state: State,
    /// That of the router.
    pub version: String,
    /// The exporters that Prometheus scrapes.
    pub hosts: Vec<Host>,
    /// The groups of alerts that are open.
    pub open: Vec<Open>,
    /// One line for each thing that is muted.
    #[serde(default)]
    pub muted: Vec<String>,
    /// Those lines of `muted` that only repeat the `hold` of an open group.
    #[serde(default)]
    pub waiting: Vec<String>,
    /// One line for each alert that Alertmanager has, and has not sent yet.
    #[serde(default)]
    pub arriving: Vec<String>,
    /// The age of the last Watchdog alert; `null` if none has arrived since the start.
    pub watchdog_age_seconds: Option<u64>,
    /// What is wrong with the router, or what it cannot see, as sentences.
    pub problems: Vec<String>,
    /// Those of `problems` that are about a target.
    #[serde(default)]
    pub target_problems: Vec<String>,
    /// That of `problems` which is about the heartbeat; otherwise `null`.
    #[serde(default)]
    pub heartbeat_problem: Option<String>,
    /// The things of the house, and its last week.
    #[serde(flatten)]
    pub house: House,
}

impl Overview {
    /// Adds a problem. With one, the state is not healthy.
    pub fn add_problem(&mut self, problem: String) {
        if self.verdict == Verdict::Healthy {
            self.verdict = Verdict::Unknown;
            NOT_ALL_KNOWN.clone_into(&mut self.title);
            self.reason = Some(problem.clone());
        }
        self.problems.push(problem);
        if matches!(self.state, State::Healthy) {
            self.state = State::Unknown;
        }
    }

    /// The problems, after the reason of the verdict if no other line has that. They are shown
    /// first, because all else may be old or incomplete.
    pub fn first_lines(&self) -> Vec<&String> {
        let of_subjects = self.house.subjects_problem.iter();
        let of_subjects = of_subjects.filter(|problem| !self.problems.contains(problem));
        let problems = Vec::from_iter(self.problems.iter().chain(of_subjects));

        let reason = self.reason.iter().filter(|reason| {
            let is_open = self.open.iter().any(|open| open.line.contains(*reason));
            !is_open && !problems.contains(reason)
        });
        reason.chain(problems.iter().copied()).collect()
    }

    /// A line for each open alert with its age and its hold, and for each that is on its way.
    pub fn open_lines(&self, now: Timestamp) -> Vec<String> {
        // Each host of several that went away together has an alert with the same line.
        let mut seen = BTreeSet::new();
        let open = self.open.iter();
        let open = open.filter(|open| seen.insert((&open.line, open.held(now))));
        let open = open.map(|open| {
            let began = ago(Duration::from_secs(open.age_seconds));
            format!("{} (began {began} ago{})", open.line, open.held(now))
        });
        open.chain(self.arriving.iter().cloned()).collect()
    }

    /// When alerts were last known to arrive, as a sentence.
    pub fn path_line(&self) -> String {
        let Some(seconds) = self.watchdog_age_seconds else {
            return "The path from Prometheus was not proven since the router started.".to_owned();
        };
        let age = ago(Duration::from_secs(seconds));
        format!("The path from Prometheus was last proven {age} ago, by the Watchdog alert.")
    }

    /// Its JSON Schema.
    pub fn schema() -> String {
        let generator = SchemaSettings::draft07().for_serialize().into_generator();
        let mut schema = generator.into_root_schema_for::<Self>();
        schema.insert("title".to_owned(), "gjallarhorn-router status".into());
        format!("{:#}\n", schema.to_value())
    }
}

/// The verdict over all hosts and alerts.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum State {
    /// Everything is seen, and nothing is wrong.
    Healthy,
    /// A fault is seen.
    Faulty,
    /// No fault is seen, but not everything is known.
    Unknown,
}

/// One exporter.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct Host {
    /// Its label `instance`.
    pub name: String,
    /// Its label `job`.
    pub job: String,
    /// Whether its last scrape has worked.
    pub up: bool,
    /// `null` while it does not answer.
    pub version: Option<String>,
    /// The roles that it runs, sorted.
    pub roles: Vec<String>,
}

/// One group of alerts.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Open {
    /// The id of the group.
    pub id: String,
    /// That of its worst alert.
    pub severity: String,
    /// The host that it is about, if that is known.
    pub host: Option<String>,
    /// The first line of its message.
    pub line: String,
    /// For how long it has been open.
    pub age_seconds: u64,
    /// Whether there is no data about it.
    pub unknown: bool,
    /// Whether Alertmanager or a maintenance holds it back.
    pub muted: bool,
    /// What holds its next message or its reminders; `null` if nothing does.
    #[serde(default)]
    pub hold: Option<Hold>,
}

impl Open {
    /// What holds its message, after a comma.
    fn held(&self, now: Timestamp) -> String {
        match &self.hold {
            Some(hold) => format!(", {}{}", hold.text, hold.time_left(now).unwrap_or_default()),
            None if self.muted => ", muted".to_owned(),
            None => String::new(),
        }
    }
}

/// Why the phone does not ring for an alert.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Hold {
    /// `explained`, `awaits_cause`, `returned`, `muted`, `maintenance`, `quiet_hours`, `batch` or
    /// `delivery`. Later releases may add words.
    pub why: String,
    /// When it ends at the latest, as in RFC 3339; `null` if no time ends it.
    pub until: Option<String>,
    /// The reason and its end, for people.
    pub text: String,
}

impl Hold {
    /// As the engine says it.
    pub fn of(held: &Held) -> Hold {
        let why = serde_json::json!(held.why);
        Hold {
            why: why.as_str().unwrap_or_default().to_owned(),
            until: held.until.map(|until| rfc3339(until.0)),
            text: held.text.clone(),
        }
    }

    /// `, in 4 h` for the quiet hours, which shows a wrong time zone.
    #[must_use]
    pub fn time_left(&self, now: Timestamp) -> Option<String> {
        if self.why != "quiet_hours" {
            return None;
        }
        let until: jiff::Timestamp = self.until.as_ref()?.parse().ok()?;
        let left = Timestamp(until.as_millisecond()).since(now);
        Some(format!(", in {}", ago(left)))
    }
}
