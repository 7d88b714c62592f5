//! Describes alerts in plain text: which object is affected, and what is wrong with it.
//!
//! Every result is one line without control, zero-width or direction characters, whatever a label
//! contained. `render` adds the markup of each target.
//!
//! `summary` reads the annotations of rules that follow our convention. `third_party` makes a line
//! for the alerts of other rule sets, with `tidy`. `combined` describes several alerts in one line.

pub(crate) mod causes;
mod combined;
mod end_text;
mod ending;
mod summary;
mod third_party;
mod tidy;

use std::cmp::Reverse;
use std::collections::BTreeSet;

pub(crate) use combined::distinct_lines;
pub(crate) use end_text::{end_text, flapping, last_seen, rule_text};
pub(crate) use summary::{
    action, description, full_text, resolved_text, short_text, split_place, summary_has_place,
    without_advice,
};
use third_party::ThirdParty;
pub(crate) use tidy::MAX_TEXT;

use crate::labels::affected_object::host;
use crate::names::{AlertKey, hash_number};
use crate::policy::Severity;
use crate::runbook::is_ours;
use crate::state::watchdog::REPLICA_LABELS;
use crate::state::{Group, TrackedAlert};
use crate::text::shared;
use crate::time::Timestamp;

/// The longest subject, in UTF-16 units.
const MAX_SUBJECT: usize = 78;

/// A number that an alert shares with the same alert of another replica of Prometheus; `None` if it
/// has neither evidence nor such a label. The text of another project's rule counts, because
/// `replica` may also name the thing that is broken.
pub(crate) fn replica_id(alert: &TrackedAlert) -> Option<u64> {
    if let Some(id) = alert.certainty().replica_id {
        return Some(id);
    }
    alert
        .labels
        .iter()
        .find(|(name, _)| REPLICA_LABELS.contains(name))?;
    let others = alert
        .labels
        .iter()
        .filter(|(name, _)| !REPLICA_LABELS.contains(name));
    let others = others.flat_map(|(name, value)| [name, value]);
    let runbook = alert.annotations.get("runbook_url");
    if is_ours(alert.labels.get("alertname"), runbook) {
        return Some(hash_number(others));
    }
    Some(hash_number(others.chain([short_text(alert).as_str()])))
}

/// Describes a group in one line: its firing alerts, or all alerts if none fires.
pub(crate) fn group_text(group: &Group) -> String {
    alerts_text(relevant_alerts(group))
}

/// Describes some alerts in one line, the most severe one first.
pub(crate) fn alerts_text(alerts: Vec<&TrackedAlert>) -> String {
    text_within(alerts, MAX_TEXT)
}

/// The same for a line that has only `room` UTF-16 units left for the names of several alerts.
pub(crate) fn text_within(alerts: Vec<&TrackedAlert>, room: usize) -> String {
    match most_severe_first(alerts).as_slice() {
        [] => "alerts the sender left out".to_owned(),
        [one] => full_text(one),
        several => combined::text(several, room),
    }
}

/// The subject of the mails about a group. It contains no numbers that change, so that the mails of
/// an episode form a thread.
pub(crate) fn subject(group: &Group) -> String {
    subject_of(relevant_alerts(group))
}

/// The subject of a mail about some alerts.
pub(crate) fn subject_of(alerts: Vec<&TrackedAlert>) -> String {
    headline(alerts, MAX_SUBJECT)
}

/// What the message about some alerts says is wrong, without its advice.
pub(crate) fn fault_of(alerts: Vec<&TrackedAlert>) -> String {
    match alerts.as_slice() {
        [one] if summary_has_place(one) => {
            combined::shortened(without_advice(&full_text(one)), MAX_TEXT)
        }
        _ => subject_of(alerts),
    }
}

/// Names some alerts in `room` UTF-16 units, without advice.
pub(crate) fn headline(alerts: Vec<&TrackedAlert>, room: usize) -> String {
    let headline = match most_severe_first(alerts).as_slice() {
        [] => alerts_text(Vec::new()),
        [one] if summary_has_place(one) => summary::place_and_clause(&full_text(one)),
        [one] => ThirdParty::new(one).headline(),
        several => combined::text(several, room),
    };
    combined::shortened(&headline, room)
}

/// How many alerts a group has. An alert that fired several times counts once.
pub(crate) fn alert_count(group: &Group) -> usize {
    group
        .alerts
        .iter()
        .map(|alert| replica_id(alert).ok_or(&alert.key.fingerprint))
        .collect::<BTreeSet<_>>()
        .len()
}

/// The firing alerts that are as unknown as the group, or all if none fires. Of these the ones that
/// no other alert explains, or all if others explain every one.
pub(crate) fn relevant_alerts(group: &Group) -> Vec<&TrackedAlert> {
    let is_unknown = group.unknown_since().is_some();
    let firing: Vec<&TrackedAlert> = group
        .firing()
        .filter(|alert| !group.episode.open || alert.is_unknown() == is_unknown)
        .collect();
    let alerts = if firing.is_empty() {
        group.alerts.iter().collect()
    } else {
        firing
    };
    let uninhibited: Vec<&TrackedAlert> = alerts
        .iter()
        .copied()
        .filter(|alert| !alert.is_inhibited())
        .collect();
    if uninhibited.is_empty() {
        alerts
    } else {
        uninhibited
    }
}

/// Sorts by severity, then by start, and keeps one of several firings or replicas of the same
/// alert.
fn most_severe_first(mut alerts: Vec<&TrackedAlert>) -> Vec<&TrackedAlert> {
    alerts.sort_by_key(|&alert| place_in_line(alert));
    let mut known = BTreeSet::new();
    alerts.retain(|alert| known.insert(&alert.key.fingerprint));
    let mut replicas = BTreeSet::new();
    alerts.retain(|alert| replica_id(alert).is_none_or(|id| replicas.insert(id)));
    alerts
}

/// The order of alerts in a line. The key decides between those that began together.
pub(crate) fn place_in_line(alert: &TrackedAlert) -> (Reverse<Severity>, Timestamp, &AlertKey) {
    (Reverse(alert.severity), alert.started_at(), &alert.key)
}

/// The alert whose annotations are shown for the group: the one that its line begins with.
pub(crate) fn main_alert(group: &Group) -> Option<&TrackedAlert> {
    first_in_line(relevant_alerts(group))
}

/// The one of these alerts that their line begins with.
pub(crate) fn first_in_line<'a>(
    alerts: impl IntoIterator<Item = &'a TrackedAlert>,
) -> Option<&'a TrackedAlert> {
    alerts.into_iter().min_by_key(|&alert| place_in_line(alert))
}

/// The host of an alert, if one of `others` is about another. Or else the place that its summary
/// begins with, if that differs.
pub(crate) fn place_among<'a>(
    alert: &TrackedAlert,
    mut others: impl Iterator<Item = &'a TrackedAlert> + Clone,
) -> Option<String> {
    let own_host = host(&alert.labels);
    if own_host.is_some() && others.clone().any(|other| host(&other.labels) != own_host) {
        return own_host;
    }
    // The line of another rule set does not begin with a place.
    let own_place = place(alert)?;
    if others.any(|other| split_place(&full_text(other)).0 != own_place) {
        return Some(own_place);
    }
    None
}

/// The short text of an alert, with its place.
pub(crate) fn placed_text(alert: &TrackedAlert) -> String {
    match place(alert) {
        Some(place) => format!("{place}: {}", short_text(alert)),
        None => short_text(alert),
    }
}

/// Whether the short texts of these alerts do not tell which of several places is meant.
pub(crate) fn have_several_places<'a>(alerts: impl Iterator<Item = &'a TrackedAlert>) -> bool {
    let mut places = alerts.filter_map(place);
    let first = places.next();
    places.any(|other| Some(other) != first)
}

/// The host, UPS or website that the summary of an alert begins with.
fn place(alert: &TrackedAlert) -> Option<String> {
    summary_has_place(alert).then(|| split_place(&full_text(alert)).0.to_owned())
}

/// The host that all firing alerts are about; `None` if there are several, or none is known.
pub(crate) fn group_host(group: &Group) -> Option<String> {
    shared(group.firing().map(|alert| host(&alert.labels)))
}
