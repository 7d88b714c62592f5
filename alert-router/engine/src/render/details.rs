//! Everything about one episode of a group, as plain text for its page, and what a graph of it
//! needs.

use std::cmp::Reverse;
use std::time::Duration;

use super::message::Link;
use super::{action, age, line, links, unknown};
use crate::describe;
use crate::event::Suppression;
use crate::hold::Held;
use crate::names::hash;
use crate::notification::{Kind, Notification};
use crate::plan;
use crate::policy::{Policy, Severity};
use crate::state::{Group, State, TrackedAlert};
use crate::text::clean;
use crate::time::Timestamp;
use crate::webhook::Labels;

/// The most alerts of a group that are described.
const MAX_ALERTS: usize = 100;
/// The most alerts in a message that gets the graph of one of them.
const MAX_WITH_GRAPH: usize = 8;

/// The latest episode of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupDetails {
    /// The number of the episode.
    pub episode: u64,
    /// What is wrong, or how it ended, without a mark.
    pub text: String,
    /// Its highest severity.
    pub severity: Severity,
    /// When it began.
    pub since: Timestamp,
    /// When it ended; `None` while it fires.
    pub ended_at: Option<Timestamp>,
    /// Whether it ended, and health was seen.
    pub has_recovered: bool,
    /// What it means that it is unknown, if it is.
    pub unknown: Option<&'static str>,
    /// How long ago its texts were last known to be true, if that is long.
    pub age: Option<Duration>,
    /// What a person works on, if it is the notice of a maintenance that goes on.
    pub maintained: Option<String>,
    /// Whether the router itself raised it. Alertmanager does not have it then.
    pub is_own: bool,
    /// Why Alertmanager sends nothing about it. A silence may outlast the episode.
    pub suppression: Option<Suppression>,
    /// The latest end of a 🔕 on one of its messages. That may outlast the episode too.
    pub muted_until: Option<Timestamp>,
    /// Its first alerts, until every target was sent its end. The very first is the one whose texts
    /// a message shows.
    pub alerts: Vec<AlertDetails>,
    /// How many more alerts it has.
    pub more_alerts: usize,
    /// Changes whenever another set of alerts fires, or one of them names another disk or node.
    pub firing_digest: String,
    /// What happened, the oldest first.
    pub timeline: Vec<(Timestamp, String)>,
}

/// One alert of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlertDetails {
    /// An id of hex digits, unique in its group.
    pub id: String,
    /// What is wrong, without a mark.
    pub text: String,
    /// Whether it fires.
    pub is_firing: bool,
    /// What holds its message, or else its reminders.
    pub hold: Option<Held>,
    /// Its labels as they were sent, and the numbers of its rule.
    pub subject: GraphSubject,
    /// Its labels without control and direction characters.
    pub shown_labels: Vec<(String, String)>,
    /// Its annotations `address`, `count`, `guid`, `new_device` and `subjects`. They are not
    /// cleaned, because a command must get a value unchanged or not at all.
    pub runbook_values: Labels,
    /// What it means.
    pub description: Option<String>,
    /// The first thing to do, with commands in backticks.
    pub action: Option<String>,
    /// The same in lines, of which each command has its own. The first continues a heading, and
    /// may be empty.
    pub action_lines: Vec<String>,
    /// Its runbook: a URL, or a path on the router.
    pub runbook_url: Option<String>,
    /// Its query in Prometheus and its dashboard.
    pub links: Vec<Link>,
}

/// What a graph of an alert is about.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GraphSubject {
    /// The labels of the alert.
    pub labels: Labels,
    /// Its annotation `numbers`: the thresholds of its rule, such as `clears_below=88 percent=93`.
    pub numbers: String,
}

impl GraphSubject {
    fn of(alert: &TrackedAlert) -> Self {
        let numbers = alert
            .annotations
            .get("numbers")
            .unwrap_or_default()
            .to_owned();
        Self {
            labels: alert.labels.to_labels(),
            numbers,
        }
    }
}

/// The alert whose graph belongs to a notification: the main one of a new message about one small
/// group that fires.
pub(crate) fn graph_subject(state: &State, notification: &Notification) -> Option<GraphSubject> {
    let [notified] = notification.groups.as_slice() else {
        return None;
    };
    let is_new = notification.kind.is_new_alert() || notification.kind == Kind::Repost;
    // Only a new message gets a graph, and one that was refused must stay simple.
    if !is_new || notification.plain {
        return None;
    }
    let group = state
        .groups
        .get(&notified.group)
        .filter(|group| group.episode.open && group.alerts.len() <= MAX_WITH_GRAPH)?;
    line::first_alert(group, notification).map(GraphSubject::of)
}

/// Describes a group.
pub(crate) fn details(state: &State, group: &Group, policy: &Policy) -> GroupDetails {
    let now = state.last_event_at;
    let holds = plan::held::of_alerts(state, policy, group, now);
    let hold_of = |alert: &TrackedAlert| {
        let held = holds.iter().find(|held| held.alert.key == alert.key)?;
        Some(held.hold.in_words(state, policy, now))
    };

    let main = describe::main_alert(group).map(|alert| &alert.key);
    let mut alerts: Vec<&TrackedAlert> = group.alerts.iter().collect();
    alerts.sort_by_key(|&alert| {
        (
            Some(&alert.key) != main,
            !alert.firing,
            Reverse(alert.severity),
            &alert.key,
        )
    });
    GroupDetails {
        episode: group.episode.number,
        text: if group.episode.open {
            line::open_text(group, policy, now)
        } else {
            line::closed_title(group)
        },
        severity: if group.episode.open {
            group.severity()
        } else {
            group.episode.peak_severity
        },
        since: group.episode_start(),
        ended_at: group.episode_end(),
        has_recovered: group.has_recovered(),
        unknown: if group.episode.open {
            unknown::description(group)
        } else {
            None
        },
        age: age::age_if_old(group, &[], now),
        maintained: (group.firing().find_map(|one| group.maintained_host(one))).map(str::to_owned),
        is_own: group.is_own(),
        suppression: group.muting.suppression,
        muted_until: group
            .mutes()
            .filter(|mute| mute.lasts(now))
            .map(|mute| mute.until)
            .max(),
        more_alerts: alerts.len().saturating_sub(MAX_ALERTS),
        alerts: alerts
            .into_iter()
            .take(MAX_ALERTS)
            .map(|alert| alert_details(alert, hold_of(alert), policy))
            .collect(),
        firing_digest: group.firing_digest(),
        timeline: group
            .timeline
            .entries
            .iter()
            .map(|entry| (entry.at, entry.text.clone()))
            .collect(),
    }
}

fn alert_details(alert: &TrackedAlert, hold: Option<Held>, policy: &Policy) -> AlertDetails {
    AlertDetails {
        id: hash([
            alert.key.fingerprint.as_str(),
            &alert.key.starts_at.0.to_string(),
        ]),
        text: describe::full_text(alert),
        is_firing: alert.firing,
        hold,
        subject: GraphSubject::of(alert),
        shown_labels: alert
            .labels
            .iter()
            .map(|(name, value)| (clean(name), clean(value)))
            .collect(),
        runbook_values: ["address", "count", "guid", "new_device", "subjects"]
            .into_iter()
            .filter_map(|name| Some((name.to_owned(), alert.annotations.get(name)?.to_owned())))
            .collect(),
        description: describe::description(alert),
        action: describe::action(alert),
        action_lines: describe::action(alert).map_or_else(Vec::new, |text| action::lines(&text)),
        runbook_url: links::runbook_url(alert, policy),
        links: links::to_other_programs(alert).collect(),
    }
}
