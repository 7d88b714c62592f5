//! The words for the end of a group.

use std::time::Duration;

use crate::ending::Ending;
use crate::state::Group;
use crate::state::history::Repeats;
use crate::text::{duration, shared};
use crate::time::Timestamp;

/// The first line about a group that is closed, without its mark.
pub(crate) fn end_text(group: &Group, now: Timestamp) -> String {
    match group.ending() {
        Ending::Recovered => resolved(group, now),
        _ => ended(group),
    }
}

/// `odin: pool tank ONLINE again after 15 min`, or `cleared after 15 min: odin: …` if the rule has
/// no text for the end.
fn resolved(group: &Group, now: Timestamp) -> String {
    let lasted = group.duration(now);
    let history = group.history_by_alert();
    let repeats = group.alerts.iter().map(|alert| history.repeats(&alert.key));
    let after = match repeats.max_by_key(|repeats| repeats.count) {
        Some(repeats) if group.episode.flapping => format!(
            " after {}",
            flapping(repeats, group.episode.closed_at.unwrap_or(now))
        ),
        _ if lasted > Duration::ZERO => format!(" after {}", duration(lasted)),
        _ => String::new(),
    };
    match rule_text(group) {
        Some(text) => format!("{text}{after}"),
        None => format!("cleared{after}: {}", super::subject(group)),
    }
}

/// The rule's text for the end, if all alerts of the group have the same.
pub(crate) fn rule_text(group: &Group) -> Option<String> {
    // The rule's text names one host, because it cannot know when the others return.
    if group.episode.notified_of_several_hosts {
        return Some("home: alert about several hosts cleared".to_owned());
    }
    shared(group.alerts.iter().map(super::resolved_text))
}

/// `flapping (4 times in 12 min)`.
pub(crate) fn flapping(repeats: Repeats, now: Timestamp) -> String {
    format!(
        "flapping ({} times in {})",
        repeats.count,
        duration(now.since(repeats.first_received_at))
    )
}

/// `odin: removed, last seen: pool tank SUSPENDED`, for a group that has not recovered.
fn ended(group: &Group) -> String {
    let ending = group.ending();
    let alerts = Vec::from_iter(group.alerts.iter().filter(|alert| alert.ending() == ending));
    let unproven = alerts.first().filter(|_| ending == Ending::Unproven);
    let why = unproven.and_then(|alert| crate::traits::why_unproven(&alert.labels));
    last_seen(&super::alerts_text(alerts), why.unwrap_or(ending.word()))
}

/// A text with the words for its state after its place.
pub(crate) fn last_seen(text: &str, state: &str) -> String {
    match super::split_place(super::without_advice(text)) {
        ("", what) => format!("{state}, last seen: {what}"),
        (place, what) => format!("{place}: {state}, last seen: {what}"),
    }
}
