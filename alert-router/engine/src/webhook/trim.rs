//! Cutting what a sender may have made too long. What is cut ends in `…`, so that nobody takes it
//! for the whole.

use super::SUBJECTS;
use super::{Labels, Limits, evidence};

/// Labels the engine decides by: they are kept even when there are too many.
const NEEDED: [&str; 9] = [
    "alertname",
    "severity",
    "node",
    "instance",
    "summary",
    "action",
    "nodes",
    SUBJECTS,
    evidence::ANNOTATION,
];

pub(super) fn is_needed(name: &str) -> bool {
    NEEDED.contains(&name)
}

/// At most `limit` bytes, cut between characters.
pub(super) fn text(mut text: String, limit: usize) -> String {
    if text.len() > limit {
        text.truncate(text.floor_char_boundary(limit.saturating_sub('…'.len_utf8())));
        text.push('…');
        text.shrink_to_fit();
    }
    text
}

/// Annotations within the limits. The evidence has a limit of its own, because that of the Watchdog
/// alert is long.
pub(super) fn annotations(all: Labels, limits: &Limits) -> Labels {
    let whole = all
        .get(evidence::ANNOTATION)
        .filter(|text| text.len() > limits.value)
        .cloned();
    let mut kept = labels(all, limits);
    kept.extend(whole.map(|whole| {
        (
            evidence::ANNOTATION.to_owned(),
            text(whole, evidence::MAX_BYTES),
        )
    }));
    kept
}

/// Labels or annotations within the limits: long ones cut, the last ones left out.
pub(super) fn labels(mut all: Labels, limits: &Limits) -> Labels {
    if all.len() > limits.labels {
        let needed = all.keys().filter(|name| is_needed(name)).count();
        let mut room = limits.labels.saturating_sub(needed);
        all.retain(|name, _| {
            let kept = is_needed(name) || room > 0;
            room = room.saturating_sub(usize::from(kept && !is_needed(name)));
            kept
        });
    }
    let fits = all
        .iter()
        .all(|(name, value)| name.len() <= limits.name && value.len() <= limits.value);
    if fits {
        return all;
    }
    all.into_iter()
        .map(|(name, value)| (text(name, limits.name), text(value, limits.value)))
        .collect()
}
