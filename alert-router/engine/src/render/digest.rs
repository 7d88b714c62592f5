//! The content of a digest: how many alerts of which severity, the first one, and the full list.

use std::cmp::Reverse;
use std::time::Duration;

use super::content::{self, Content};
use super::line::{self, CLOSED, RESOLVED, UNKNOWN};
use super::{infos, links};
use crate::describe;
use crate::names::GroupId;
use crate::notification::{Digest, Notification};
use crate::policy::{Policy, Severity};
use crate::state::{Group, State};
use crate::text::{clean, cut, duration, time_of_day};
use crate::time::Timestamp;

/// The longest name of a target in a line, in UTF-16 units.
const MAX_TARGET: usize = 24;

/// The content of a digest.
pub(super) fn content(state: &State, policy: &Policy, notification: &Notification, kind: Digest) -> Content {
    let mut sorted: Vec<(&GroupId, &Group)> =
        notification.groups.iter().filter_map(|notified| state.groups.get_key_value(&notified.group)).collect();
    sorted.sort_by_key(|(_, group)| {
        (Reverse(group.open), Reverse(group.severity()), group.opened_at, group.started_at())
    });
    let groups: Vec<&Group> = sorted.iter().map(|(_, group)| *group).collect();
    let severity = groups.iter().filter(|group| group.open).map(|group| group.severity()).max();
    let alerts = groups.iter().map(|group| describe::alert_count(group)).sum();
    let (title, text) = match already_firing(state, notification, kind, &groups) {
        Some(phrase) => (format!("{alerts} alerts {phrase}"), already_firing_line(&phrase, alerts, &groups)),
        None => {
            let delay = line::delay(policy, notification);
            let count = match kind {
                Digest::Held => held(alerts, &groups, notification.at, policy),
                _ => count(kind, alerts, &groups),
            };
            (
                title(kind, alerts, &groups),
                line::first_of_many(&delay, &count, &first_subject(&groups), notification.can.attach),
            )
        }
    };
    let mark = mark(&groups, severity);
    let all = Content {
        line: line::with_mark(mark, &text),
        is_grey: [UNKNOWN, CLOSED].contains(&mark),
        subject: title.clone(),
        resolved: severity.is_none(),
        severity: severity.unwrap_or(notification.severity),
        alerts: content::all_alerts(&groups),
        attach_list: true,
        links: sorted
            .first()
            .map(|(id, first)| links::for_digest(id, first, policy, notification.at))
            .unwrap_or_default(),
        omissions: omissions(&groups),
        since: groups.iter().map(|group| group.started_at()).min(),
        footer: format!("{} groups", groups.len()),
        title,
        ..Content::default()
    };
    if kind == Digest::Infos { infos::only_new(all, &sorted, policy, notification) } else { all }
}

/// The mark of the worst group. `severity` is the highest of those that are open.
fn mark(groups: &[&Group], severity: Option<Severity>) -> &'static str {
    match severity {
        Some(_) if groups.iter().all(|group| !group.open || group.unknown_since().is_some()) => UNKNOWN,
        Some(severity) => line::mark(severity),
        None if groups.iter().all(|group| group.has_recovered()) => RESOLVED,
        None => CLOSED,
    }
}

/// `already firing when the router started`, if all alerts began before the target was added. They may be so many that the digest
/// is of the kind [`Digest::Storm`].
fn already_firing(state: &State, notification: &Notification, kind: Digest, groups: &[&Group]) -> Option<String> {
    let target = &notification.attempt.target;
    let added_at = state.target_states.get(target)?.added_at;
    let unsent: usize = notification.groups.iter().map(|notified| notified.alerts.len()).sum();
    let is_first = unsent == groups.iter().map(|group| group.alerts.len()).sum::<usize>();
    let all_before = kind == Digest::Storm && is_first && groups.iter().all(|group| group.started_at() < added_at);
    (all_before || kind == Digest::AlreadyFiring)
        .then(|| format!("already firing when {}", cause(state.first_event_at, added_at, &target.0)))
}

/// Why the target is new: the router started for the first time, or the target was added to its configuration.
fn cause(started_at: Option<Timestamp>, added_at: Timestamp, target: &str) -> String {
    match started_at {
        Some(started_at) if added_at > started_at => format!("{} was added", cut(&clean(target), MAX_TARGET)),
        _ => "the router started".to_owned(),
    }
}

fn title(kind: Digest, alerts: usize, groups: &[&Group]) -> String {
    let have_recovered = groups.iter().all(|group| group.has_recovered());
    let are_unknown = groups.iter().all(|group| group.unknown_since().is_some());
    let groups = groups.len();
    match kind {
        Digest::Resolved if !have_recovered => format!("{alerts} alerts are closed, not all were seen healthy"),
        Digest::Changes if are_unknown => format!("no data about {alerts} alerts"),
        Digest::Storm | Digest::AlreadyFiring => format!("{alerts} alerts in {groups} groups"),
        Digest::Resolved => format!("{alerts} alerts in {groups} groups are over"),
        Digest::Changes => format!("{groups} groups of alerts have changed"),
        Digest::Infos => format!("{alerts} info alerts"),
        Digest::Held => format!("{alerts} alerts that were held back"),
    }
}

/// `already firing when the router started: 37 alerts, 2 critical. First: odin: swap is on`.
fn already_firing_line(phrase: &str, alerts: usize, groups: &[&Group]) -> String {
    let critical = match critical_alerts(groups) {
        0 => String::new(),
        critical => format!(", {critical} critical"),
    };
    let first = groups.first().map(|group| group.subject.as_str()).unwrap_or_default();
    format!("{phrase}: {alerts} alerts{critical}. First: {first}")
}

/// `3 alerts since 23:10, 1 is over`.
fn held(alerts: usize, groups: &[&Group], now: Timestamp, policy: &Policy) -> String {
    let since = groups.iter().map(|group| group.opened_at).min().unwrap_or(now);
    let over = match groups.iter().flat_map(|group| &group.alerts).filter(|alert| !alert.firing).count() {
        0 => String::new(),
        1 => ", 1 is over".to_owned(),
        over => format!(", {over} are over"),
    };
    format!("{alerts} alerts since {}{over}", time_of_day(since, &policy.zone))
}

/// `137 alerts in 2 min, 12 critical`.
fn count(kind: Digest, alerts: usize, groups: &[&Group]) -> String {
    let critical = critical_alerts(groups);
    match kind {
        Digest::Storm | Digest::AlreadyFiring => {
            format!("{alerts} alerts in {}, {critical} critical", opening_time(groups))
        }
        Digest::Changes => format!("{}, {critical} critical", title(kind, alerts, groups)),
        Digest::Resolved | Digest::Infos | Digest::Held => title(kind, alerts, groups),
    }
}

fn first_subject(groups: &[&Group]) -> String {
    let subject = |group: &&Group| if group.open { describe::subject(group) } else { group.subject.clone() };
    groups.first().map(subject).unwrap_or_default()
}

fn critical_alerts(groups: &[&Group]) -> usize {
    groups.iter().flat_map(|group| group.firing()).filter(|alert| alert.severity == Severity::Critical).count()
}

/// The time between the newest alerts of the first and the last group, at least a minute.
fn opening_time(groups: &[&Group]) -> String {
    let newest = || groups.iter().filter_map(|group| group.firing().map(|alert| alert.changed_at).max());
    let (first, last) = (newest().min().unwrap_or_default(), newest().max().unwrap_or_default());
    duration(last.since(first).max(Duration::from_secs(60)))
}

fn omissions(groups: &[&Group]) -> Vec<String> {
    let count: u64 = groups.iter().map(|group| group.truncated_alerts + group.dropped_alerts).sum();
    let sentence = (count > 0).then(|| format!("{count} more alerts were left out by the sender or found no room"));
    sentence.into_iter().collect()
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
