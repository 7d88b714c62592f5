//! The content of a digest: how many alerts of which severity, the first one, and the full list.

use std::cmp::Reverse;
use std::time::Duration;

use super::content::{self, Content};
use super::line::{self, CLOSED, RESOLVED, UNKNOWN};
use super::message::Link;
use super::{infos, links};
use crate::describe;
use crate::names::GroupId;
use crate::notification::{Digest, Notification, NotifiedGroup};
use crate::policy::{Policy, Severity};
use crate::state::{Group, State, TrackedAlert};
use crate::text::{clean, cut, duration, time_of_day};
use crate::time::Timestamp;

/// The longest name of a target in a line, in UTF-16 units.
const MAX_TARGET: usize = 24;

/// A group in a digest. If earlier messages have named some of its alerts, the first line is only
/// about the new ones.
struct Part<'a> {
    id: &'a GroupId,
    group: &'a Group,
    /// Empty if the whole group counts.
    news: Vec<&'a TrackedAlert>,
}

impl<'a> Part<'a> {
    fn of(state: &'a State, notified: &NotifiedGroup) -> Option<Self> {
        let (id, group) = state.groups.get_key_value(&notified.group)?;
        let news = group.firing_among(&notified.news);
        Some(Self { id, group, news })
    }

    fn alerts(&self) -> Vec<&'a TrackedAlert> {
        if self.news.is_empty() {
            self.group.alerts.iter().collect()
        } else {
            self.news.clone()
        }
    }

    fn count(&self) -> usize {
        if self.news.is_empty() {
            describe::alert_count(self.group)
        } else {
            self.news.len()
        }
    }

    fn severity(&self) -> Severity {
        self.news
            .iter()
            .map(|alert| alert.severity)
            .max()
            .unwrap_or_else(|| self.group.severity())
    }

    fn since(&self) -> Timestamp {
        self.news
            .iter()
            .map(|alert| alert.changed_at)
            .min()
            .unwrap_or(self.group.episode.opened_at)
    }

    fn is_unknown(&self) -> bool {
        self.group.unknown_since().is_some() && self.news.iter().all(|alert| alert.is_unknown())
    }

    /// The alert that [`Part::subject`] begins with, if the group is open.
    fn first_alert(&self) -> Option<&'a TrackedAlert> {
        if !self.group.episode.open {
            return None;
        }
        describe::first_in_line(self.news.iter().copied())
            .or_else(|| describe::main_alert(self.group))
    }

    /// The first thing to do, for a digest of `groups` that names this one as its first.
    fn action(&self, groups: &[&Group]) -> Option<String> {
        let action = content::action_among(self.first_alert()?, groups)?;
        Some(format!("(first alert) {action}"))
    }

    /// The links of such a digest.
    fn links(&self, policy: &Policy, at: Timestamp) -> Vec<Link> {
        self.first_alert()
            .map(|alert| links::for_digest(self.id, self.group, alert, policy, at))
            .unwrap_or_default()
    }

    fn subject(&self) -> String {
        match (self.group.episode.open, self.news.is_empty()) {
            (false, _) => self.group.episode.subject.clone(),
            (true, true) => describe::subject(self.group),
            (true, false) => describe::subject_of(self.news.clone()),
        }
    }
}

/// The content of a digest.
pub(super) fn content(
    state: &State,
    policy: &Policy,
    notification: &Notification,
    kind: Digest,
) -> Content {
    let parts = notification
        .groups
        .iter()
        .filter_map(|notified| Part::of(state, notified));
    let mut parts: Vec<Part<'_>> = parts.collect();
    parts.sort_by_cached_key(|part| {
        (
            Reverse(part.group.episode.open),
            Reverse(part.severity()),
            part.since(),
            part.group.started_at(),
        )
    });
    let sorted: Vec<(&GroupId, &Group)> = parts.iter().map(|part| (part.id, part.group)).collect();
    let groups: Vec<&Group> = parts.iter().map(|part| part.group).collect();
    let severity = parts
        .iter()
        .filter(|part| part.group.episode.open)
        .map(Part::severity)
        .max();
    let alerts = parts.iter().map(Part::count).sum();
    let (title, text) = match already_firing(state, notification, kind, &groups) {
        Some(phrase) => (
            format!("{alerts} alerts {phrase}"),
            already_firing_line(&phrase, alerts, &parts),
        ),
        None => {
            let delay = super::delay::delay(policy, notification);
            let count = match kind {
                Digest::Held => held(alerts, &parts, notification.at, policy),
                _ => count(kind, alerts, &groups, critical_alerts(&parts)),
            };
            let first = parts.first().map(Part::subject).unwrap_or_default();
            (
                title(kind, alerts, &groups),
                line::first_of_many(&delay, &count, &first, notification.can.attach),
            )
        }
    };
    let mark = mark(&parts, severity);
    let all = Content {
        line: line::with_mark(mark, &text),
        is_grey: [UNKNOWN, CLOSED].contains(&mark),
        subject: title.clone(),
        resolved: severity.is_none(),
        severity: severity.unwrap_or(notification.severity),
        alerts: content::all_alerts(&groups),
        // Only a message about firing alerts asks a person to act.
        action: match parts.first() {
            Some(first) if notification.announces() => first.action(&groups),
            _ => None,
        },
        attach_list: true,
        links: parts
            .first()
            .map(|first| first.links(policy, notification.at))
            .unwrap_or_default(),
        omissions: omissions(&groups),
        since: groups.iter().map(|group| group.started_at()).min(),
        footer: format!("{} groups", groups.len()),
        title,
        ..Content::default()
    };
    if kind == Digest::Infos {
        infos::only_new(all, &sorted, policy, notification)
    } else {
        all
    }
}

/// The mark of the worst group. `severity` is the highest of those that are open.
fn mark(parts: &[Part<'_>], severity: Option<Severity>) -> &'static str {
    match severity {
        Some(_)
            if parts
                .iter()
                .all(|part| !part.group.episode.open || part.is_unknown()) =>
        {
            UNKNOWN
        }
        Some(severity) => line::mark(severity),
        None if parts.iter().all(|part| part.group.has_recovered()) => RESOLVED,
        None => CLOSED,
    }
}

/// `already firing when the router started`, if all alerts began before the target was added. They
/// may be so many that the digest is of the kind [`Digest::Storm`].
fn already_firing(
    state: &State,
    notification: &Notification,
    kind: Digest,
    groups: &[&Group],
) -> Option<String> {
    let target = &notification.attempt.target;
    let added_at = state.target_states.get(target)?.added_at;
    let unsent: usize = notification
        .groups
        .iter()
        .map(|notified| notified.alerts.len())
        .sum();
    let is_first = unsent == groups.iter().map(|group| group.alerts.len()).sum::<usize>();
    let all_before = kind == Digest::Storm
        && is_first
        && groups.iter().all(|group| group.started_at() < added_at);
    if !all_before && kind != Digest::AlreadyFiring {
        return None;
    }
    let cause = cause(state.first_event_at, added_at, &target.0);
    Some(format!("already firing when {cause}"))
}

/// Why the target is new: the router started for the first time, or the target was added to its
/// configuration.
fn cause(started_at: Option<Timestamp>, added_at: Timestamp, target: &str) -> String {
    match started_at {
        Some(started_at) if added_at > started_at => {
            format!("{} was added", cut(&clean(target), MAX_TARGET))
        }
        _ => "the router started".to_owned(),
    }
}

fn title(kind: Digest, alerts: usize, groups: &[&Group]) -> String {
    let have_recovered = groups.iter().all(|group| group.has_recovered());
    let are_unknown = groups.iter().all(|group| group.unknown_since().is_some());
    let groups = groups.len();
    match kind {
        Digest::Resolved if !have_recovered => {
            format!("{alerts} alerts are closed, not all were seen healthy")
        }
        Digest::Changes if are_unknown => format!("no data about {alerts} alerts"),
        Digest::Storm | Digest::AlreadyFiring => format!("{alerts} alerts in {groups} groups"),
        Digest::Resolved => format!("{alerts} alerts in {groups} groups are over"),
        Digest::Changes => format!("{groups} groups of alerts have changed"),
        Digest::Infos => format!("{alerts} info alerts"),
        Digest::Held => format!("{alerts} alerts that were held back"),
    }
}

/// `already firing when the router started: 37 alerts, 2 critical. First: odin: swap is on`.
fn already_firing_line(phrase: &str, alerts: usize, parts: &[Part<'_>]) -> String {
    let critical = match critical_alerts(parts) {
        0 => String::new(),
        critical => format!(", {critical} critical"),
    };
    let first = parts.first().map(Part::subject).unwrap_or_default();
    format!("{phrase}: {alerts} alerts{critical}. First: {first}")
}

/// `3 alerts since 23:10, 1 is over`.
fn held(alerts: usize, parts: &[Part<'_>], now: Timestamp, policy: &Policy) -> String {
    let since = parts.iter().map(Part::since).min().unwrap_or(now);
    let over = match parts
        .iter()
        .flat_map(Part::alerts)
        .filter(|alert| !alert.firing)
        .count()
    {
        0 => String::new(),
        1 => ", 1 is over".to_owned(),
        over => format!(", {over} are over"),
    };
    format!(
        "{alerts} alerts since {}{over}",
        time_of_day(since, &policy.zone)
    )
}

/// `137 alerts in 2 min, 12 critical`.
fn count(kind: Digest, alerts: usize, groups: &[&Group], critical: usize) -> String {
    match kind {
        Digest::Storm | Digest::AlreadyFiring => {
            format!(
                "{alerts} alerts in {}, {critical} critical",
                opening_time(groups)
            )
        }
        Digest::Changes => format!("{}, {critical} critical", title(kind, alerts, groups)),
        Digest::Resolved | Digest::Infos | Digest::Held => title(kind, alerts, groups),
    }
}

fn critical_alerts(parts: &[Part<'_>]) -> usize {
    parts
        .iter()
        .flat_map(Part::alerts)
        .filter(|alert| alert.firing && alert.severity == Severity::Critical)
        .count()
}

/// The time between the newest alerts of the first and the last group, at least a minute.
fn opening_time(groups: &[&Group]) -> String {
    let newest = || {
        groups
            .iter()
            .filter_map(|group| group.firing().map(|alert| alert.changed_at).max())
    };
    let first = newest().min().unwrap_or_default();
    let last = newest().max().unwrap_or_default();
    duration(last.since(first).max(Duration::from_secs(60)))
}

fn omissions(groups: &[&Group]) -> Vec<String> {
    let count: u64 = groups.iter().map(|group| group.missing.count()).sum();
    if count == 0 {
        return Vec::new();
    }
    vec![format!("{count} more alerts are not shown")]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_target_is_distinguished_from_a_start_of_the_router() {
        let [start, later] = [1000, 2000].map(Timestamp::from_secs);
        assert_eq!(cause(Some(start), start, "phone"), "the router started");
        assert_eq!(cause(Some(start), later, "phone"), "phone was added");
        assert_eq!(cause(None, later, "phone"), "the router started");
    }
}
