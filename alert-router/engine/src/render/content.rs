//! The content of a message as plain text, in the order in which every kind of target shows it,
//! with the list of its alerts and the attached text file with all of them.

use std::cmp::Reverse;

use super::message::Link;
use super::{line, links, unknown};
use crate::describe::{self, MAX_TEXT};
use crate::event::Suppression;
use crate::labels::affected_object::is_informative;
use crate::names::GroupId;
use crate::notification::Notification;
use crate::policy::{Policy, Severity};
use crate::state::timeline::TimelineEntry;
use crate::state::{Group, State, TrackedAlert};
use crate::text::{clean, cut, day_and_time, duration, iso};
use crate::time::{Timestamp, Zone};

/// The most timeline entries that are shown.
const MAX_TIMELINE: usize = 8;
/// The most facts that are shown.
const MAX_FACTS: usize = 5;
/// The labels that the texts of our rules put into better words, such as the mount point for the
/// device.
const TOLD_IN_WORDS: [&str; 4] = ["check", "condition", "device", "state"];
/// The longest description or action, in UTF-16 units.
const MAX_SENTENCE: usize = 600;
/// The longest name of a host before an action, in UTF-16 units.
const MAX_PLACE: usize = 64;

/// The description of a stale group.
const STALE: &str =
    "Nobody knows whether this still fires. It may be silenced, or Alertmanager was set up anew.";

/// Everything that a message contains.
#[derive(Clone, Debug, Default)]
pub(super) struct Content {
    /// The first line, which a phone shows on its lock screen.
    pub(super) line: String,
    /// The subject of a mail.
    pub(super) subject: String,
    pub(super) title: String,
    /// Whether all alerts are resolved.
    pub(super) resolved: bool,
    /// Neither a fault nor health was seen, so it is not red and not green.
    pub(super) is_grey: bool,
    pub(super) severity: Severity,
    /// What the alert means.
    pub(super) description: Option<String>,
    /// The first thing to do.
    pub(super) action: Option<String>,
    /// All alerts. Empty if there is only one, because `line` describes it.
    pub(super) alerts: AlertList,
    /// The new alerts, for a short message. Empty if there is only one.
    pub(super) new_alerts: AlertList,
    /// Whether the list of alerts is attached even if the message has room for it.
    pub(super) attach_list: bool,
    /// Sentences about alerts that the list does not contain.
    pub(super) omissions: Vec<String>,
    /// The value and the labels that all alerts share.
    pub(super) facts: Vec<(String, String)>,
    pub(super) since: Option<Timestamp>,
    pub(super) duration: Option<String>,
    pub(super) timeline: Vec<TimelineEntry>,
    /// The number of timeline entries that are not shown.
    pub(super) older_entries: u64,
    pub(super) links: Vec<Link>,
    pub(super) footer: String,
    /// A link to the main message, for a short message.
    pub(super) main_message_link: Option<String>,
    /// The id of the main message at its target.
    pub(super) main_message_id: Option<String>,
    /// The seed of the mail that began the thread.
    pub(super) thread_root: Option<String>,
    /// That the message may be a repeat.
    pub(super) note: Option<String>,
    /// How to react to the message.
    pub(super) hint: Option<&'static str>,
    /// Whether Discord names the command that shows the alert.
    pub(super) points_to_command: bool,
    /// The headings and lines of a report.
    pub(super) sections: Vec<(String, Vec<String>)>,
    pub(super) zone: Zone,
}

impl Content {
    /// The group was deleted. This does not happen, because groups with a notification in flight
    /// are kept.
    pub(super) fn without_group(notification: &Notification) -> Self {
        let line = line::with_mark(
            line::mark(notification.severity),
            "an alert about which nothing is known any more",
        );
        Self {
            subject: "alert".to_owned(),
            title: "Alert".to_owned(),
            line,
            ..Self::default()
        }
    }

    /// What stays of a short message whose alerts have ended. The main message has the rest.
    pub(super) fn for_end_edit(state: &State, notification: &Notification) -> Self {
        let target = state.target_states.get(&notification.attempt.target);
        let mut edits = target.into_iter().flat_map(|target| &target.end_edits);
        let Some(edit) = edits.find(|edit| notification.edits.as_ref() == Some(&edit.id)) else {
            return Self::without_group(notification);
        };
        let mark = if edit.has_recovered {
            line::RESOLVED
        } else {
            line::CLOSED
        };
        Self {
            line: line::with_mark(mark, &edit.text),
            resolved: true,
            is_grey: !edit.has_recovered,
            main_message_link: edit.main_message_link.clone(),
            ..Self::default()
        }
    }

    /// The content of a message about one group.
    pub(super) fn for_group(
        id: &GroupId,
        group: &Group,
        policy: &Policy,
        notification: &Notification,
    ) -> Self {
        let news = group.firing_among(notification.news());
        let is_about_news = line::is_about_news(group, notification, &news);
        // A line about one alert must not be followed by the command for another.
        let main_alert = line::first_alert(group, notification);
        // A main message stands for the whole group, also if its line names only what is new.
        let shows_news = is_about_news && !notification.main_message;
        // What has ended needs no advice.
        let firing_alert = if group.episode.open { main_alert } else { None };
        let delivery = group.delivery_state(&notification.attempt.target);
        let main_message = delivery.and_then(|delivery| delivery.main_message.as_ref());
        let hidden_entries = group.timeline.entries.len().saturating_sub(MAX_TIMELINE);
        let line = line::for_group(group, policy, notification);
        Self {
            subject: subject(group, notification, &news),
            title: match (group.episode.open, group.unknown_since()) {
                _ if shows_news => describe::subject_of(news.clone()),
                (true, Some(_)) => format!("No data: {}", describe::subject(group)),
                (true, None) => describe::subject(group),
                (false, _) => line::closed_title(group),
            },
            resolved: !group.episode.open && !group.episode.stale,
            is_grey: match group.episode.open {
                true => group.unknown_since().is_some() && !shows_news,
                false => !group.episode.stale && !group.has_recovered(),
            },
            severity: match (group.episode.open, group.episode.stale) {
                _ if shows_news => notification.severity,
                (true, _) => group.severity(),
                (false, true) => Severity::Warning,
                (false, false) => group.episode.peak_severity,
            },
            description: description(group, firing_alert, shows_news),
            action: firing_alert.and_then(|alert| action_among(alert, &[group])),
            alerts: if group.alerts.len() > 1 {
                all_alerts(&[group])
            } else {
                AlertList::default()
            },
            new_alerts: new_alerts(&news, notification),
            omissions: omissions(group, policy, notification.at),
            facts: facts(group, &line),
            line,
            since: Some(group.started_at()),
            duration: group
                .ended_at()
                .map(|ended_at| duration(ended_at.since(group.started_at()))),
            timeline: timeline(group).skip(hidden_entries).cloned().collect(),
            older_entries: group.timeline.dropped + hidden_entries as u64,
            links: main_alert
                .map(|alert| links::for_alert(id, group, alert, policy, notification.at))
                .unwrap_or_default(),
            footer: footer(group, notification),
            main_message_link: main_message.and_then(|message| message.link.clone()),
            main_message_id: main_message.map(|message| message.id.clone()),
            thread_root: delivery.and_then(|delivery| delivery.thread_root.clone()),
            ..Self::default()
        }
    }
}

/// The subject of a mail. One that rings names what is new, or else what fires now. Others keep the
/// subject of the episode.
fn subject(group: &Group, notification: &Notification, news: &[&TrackedAlert]) -> String {
    // The subject of the episode may name an alert that this mail leaves out.
    let is_whole = (notification.groups.iter()).all(|notified| notified.left_out.is_empty());
    let is_alone = is_whole && describe::alert_count(group) == 1;

    match news {
        _ if !group.episode.open || !notification.announces() || is_alone => {
            group.episode.subject.clone()
        }
        [] => describe::subject(group),
        _ => describe::subject_of(news.to_vec()),
    }
}

/// The description of the main alert, if it can stand for the whole group.
fn description(
    group: &Group,
    firing_alert: Option<&TrackedAlert>,
    shows_news: bool,
) -> Option<String> {
    if group.episode.stale {
        return Some(STALE.to_owned());
    }
    // New alerts have data, even if the rest of their group has none.
    if !shows_news && let Some(text) = unknown::description(group) {
        return Some(text.to_owned());
    }
    let alert = firing_alert
        .filter(|alert| group.alerts.len() == 1 || describe::summary_has_place(alert))?;
    meaning(alert)
}

/// What an alert means.
pub(super) fn meaning(alert: &TrackedAlert) -> Option<String> {
    describe::description(alert).map(|text| cut(&text, MAX_SENTENCE))
}

/// What to do about an alert.
pub(super) fn action(alert: &TrackedAlert) -> Option<String> {
    describe::action(alert).map(|text| cut(&text, MAX_SENTENCE))
}

/// The same in a message about these groups. If they are about several hosts, it says which one it
/// is for: `For odin: Replace the disk`.
pub(super) fn action_among(alert: &TrackedAlert, groups: &[&Group]) -> Option<String> {
    let action = action(alert)?;
    let others = groups.iter().flat_map(|group| group.alerts.iter());
    Some(match describe::place_among(alert, others) {
        // A backtick in a label would turn the words into a command, and the command into words.
        Some(place) => format!("For {}: {action}", cut(&place.replace('`', "'"), MAX_PLACE)),
        None => action,
    })
}

/// The timeline, or nothing if all its entries have the same time.
fn timeline(group: &Group) -> impl Iterator<Item = &TimelineEntry> {
    let [first, last] = [
        group.timeline.entries.first(),
        group.timeline.entries.last(),
    ]
    .map(|entry| entry.map(|entry| entry.at));
    group.timeline.entries.iter().filter(move |_| first != last)
}

/// What the alerts do not say: whether they are silenced, and which others there are.
fn omissions(group: &Group, policy: &Policy, now: Timestamp) -> Vec<String> {
    let mut omissions = Vec::new();
    // A silence may outlast the episode, and says nothing about its end.
    if group.episode.open
        && let Some(suppression) = group.muting.suppression
    {
        omissions.push(match suppression {
            Suppression::Silenced(until) => {
                format!(
                    "Silenced in Alertmanager until {}",
                    day_and_time(until, now, &policy.zone)
                )
            }
            Suppression::Inhibited => "Inhibited in Alertmanager".to_owned(),
        });
    }
    if let Some(until) = group.muted_until() {
        let until = day_and_time(until, now, &policy.zone);
        omissions.push(format!("Muted with 🔕 until it is fixed, or until {until}"));
    }
    if group.missing.truncated > 0 {
        omissions.push(format!(
            "{} more alerts are not shown",
            group.missing.truncated
        ));
    }
    if group.missing.dropped > 0 {
        omissions.push(format!(
            "the router had no room for {} more alerts",
            group.missing.dropped
        ));
    }
    let absent = group.firing().filter(|alert| alert.absent).count();
    if absent > 0 && group.episode.open && group.muting.suppression.is_none() {
        omissions.push(format!(
            "{absent} of them were missing from the sender's last update (silenced?)"
        ));
    }
    omissions
}

/// The value of the main alert and the labels that all alerts share. For other rule sets also the
/// name of the alert, so that a person can look for help.
fn facts(group: &Group, line: &str) -> Vec<(String, String)> {
    let Some(alert) = describe::main_alert(group) else {
        return Vec::new();
    };
    let is_shared = |name: &str, value: &str| {
        group
            .alerts
            .iter()
            .all(|other| other.labels.get(name) == Some(value))
    };
    let has_own_texts = links::own_runbook(alert).is_some();
    let is_told = |name: &str, value: &str| {
        has_own_texts && (TOLD_IN_WORDS.contains(&name) || has_words(line, value))
    };
    let shared = alert.labels.iter().filter(|(name, value)| {
        is_informative(&alert.labels, name) && !value.is_empty() && is_shared(name, value)
    });
    let shared = shared.filter(|(name, value)| !is_told(name, value));
    let alertname = if describe::summary_has_place(alert) {
        None
    } else {
        alert.labels.get("alertname")
    };
    let value = std::iter::once(("value", &*alert.value));
    let facts = value
        .chain(alertname.map(|name| ("alert", name)))
        .chain(shared);
    let facts = facts.map(|(name, value)| (clean(name), clean(value)));
    let facts = facts
        .filter(|(name, value)| !name.is_empty() && !value.is_empty())
        .take(MAX_FACTS);
    facts
        .map(|(name, value)| (cut(&name, 40), cut(&value, 120)))
        .collect()
}

/// Whether a text has these words, and not only as a part of a longer name.
fn has_words(text: &str, words: &str) -> bool {
    text.match_indices(words).any(|(at, _)| {
        let after = &text[at + words.len()..];
        text[..at].ends_with([' ', '('])
            && (after.is_empty() || after.starts_with([' ', ',', '.', ':', ')']))
    })
}

/// Sender, group and the id of the webhook, which `explain` accepts.
fn footer(group: &Group, notification: &Notification) -> String {
    let id = notification
        .groups
        .first()
        .map_or("", |notified| &notified.group.0);
    let parts = [
        clean(&group.origin.sender),
        id.chars().take(8).collect(),
        clean(&group.origin.delivery.0),
    ];
    let parts: Vec<String> = parts
        .into_iter()
        .filter(|part| !part.is_empty())
        .map(|part| cut(&part, 60))
        .collect();
    parts.join(" · ")
}

/// How many new alerts a short message lists. The main message lists all.
const MAX_NEW_ALERTS: usize = 8;
/// The longest row of the text file, in UTF-16 units, without state and times.
const MAX_ROW: usize = 600;

/// Alerts, each as a line for people and as a row of the text file. They are stored in two strings,
/// because a digest may contain thousands.
#[derive(Clone, Debug, Default)]
pub(super) struct AlertList {
    lines: String,
    rows: String,
    count: usize,
}

impl AlertList {
    /// Adds alerts of one group. Each gets a line that differs from the others.
    pub(super) fn add(&mut self, alerts: &[&TrackedAlert]) {
        let texts: Vec<String> = alerts
            .iter()
            .map(|alert| describe::full_text(alert))
            .collect();
        let lines = describe::distinct_lines(alerts, &texts, MAX_TEXT);
        for ((alert, text), line) in alerts.iter().zip(&texts).zip(lines) {
            let mark = line::alert_mark(alert);
            self.lines.push_str(&format!("{mark} {line}\n"));
            self.rows.push_str(&row(alert, text));
            self.count += 1;
        }
    }

    /// Adds alerts to the text file only.
    pub(super) fn add_to_file(&mut self, alerts: &[&TrackedAlert]) {
        for alert in alerts {
            self.rows.push_str(&row(alert, &describe::full_text(alert)));
        }
    }

    /// The number of alerts.
    pub(super) const fn len(&self) -> usize {
        self.count
    }

    /// The line of each alert: `🔴 odin: pool tank DEGRADED, can lose 0 more disks`.
    pub(super) fn lines(&self) -> impl Iterator<Item = &str> {
        self.lines.lines()
    }

    /// The text file: a title, and for each alert its state, severity, start, text, labels and
    /// fingerprint.
    pub(super) fn file(&self, title: &str) -> String {
        format!("{title}\n\n{}", self.rows)
    }
}

/// All alerts of some groups. In each group firing alerts come first, and more severe ones before
/// others.
pub(super) fn all_alerts(groups: &[&Group]) -> AlertList {
    let mut list = AlertList::default();
    for group in groups {
        let mut alerts: Vec<&TrackedAlert> = group.alerts.iter().collect();
        alerts.sort_by_key(|&alert| (Reverse(alert.firing), describe::place_in_line(alert)));
        list.add(&alerts);
    }
    list
}

/// The new alerts of a short message. Empty if there is only one, because the first line of the
/// message describes it.
fn new_alerts(news: &[&TrackedAlert], notification: &Notification) -> AlertList {
    let mut list = AlertList::default();
    if notification.news().len() > 1 {
        list.add(&news[..news.len().min(MAX_NEW_ALERTS)]);
    }
    list
}

fn row(alert: &TrackedAlert, text: &str) -> String {
    let state = match alert.firing {
        true if alert.is_unknown() => "unknown",
        true => "firing",
        false => alert.ending().word(),
    };
    let started = iso(alert.started_at());
    let ended = alert
        .ended_at
        .map_or_else(String::new, |ended| format!(" until {}", iso(ended)));
    let labels = alert
        .labels
        .iter()
        .map(|(name, value)| format!("{}={:?}", clean(name), clean(value)));
    let labels = labels.collect::<Vec<_>>().join(", ");
    let severity = alert.severity.as_str();
    let fingerprint = clean(&alert.key.fingerprint);
    let rest = cut(&format!("{text} {{{labels}}}"), MAX_ROW);
    format!("{state} {severity} since {started}{ended} #{fingerprint}: {rest}\n")
}
