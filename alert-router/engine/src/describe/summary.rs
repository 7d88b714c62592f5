//! Texts from the annotations of an alert's rule. By our convention `summary` is the whole line and
//! begins with a place: `odin: pool tank DEGRADED, can lose 0 more disks`.

use gjallarhorn_text::host::bare;

use super::third_party::ThirdParty;
use super::tidy::{annotation, tidy};
use crate::labels::affected_object::host;
use crate::state::TrackedAlert;
use crate::text::{clean, cut};

/// The longest place, in bytes. A longer text before a colon is part of a sentence.
const MAX_PLACE: usize = 40;
/// The longest clause, in UTF-16 units.
const MAX_CLAUSE: usize = 80;

/// Whether the rule follows our convention, so that its summary can be shown as it is.
pub(crate) fn summary_has_place(alert: &TrackedAlert) -> bool {
    annotation(alert, "summary").is_some_and(|summary| !split_place(&summary).0.is_empty())
}

/// The full line of an alert: its summary, or a line made of labels and annotations for rules of
/// other rule sets.
pub(crate) fn full_text(alert: &TrackedAlert) -> String {
    match annotation(alert, "summary") {
        Some(summary) if summary_has_place(alert) => summary,
        _ => ThirdParty::new(alert).line(),
    }
}

/// A short text about an alert: `pool tank DEGRADED`, `media/jellyfin-0 is crash looping`.
pub(crate) fn short_text(alert: &TrackedAlert) -> String {
    if summary_has_place(alert) {
        return cut(split_clause(&full_text(alert)).1, MAX_CLAUSE);
    }
    cut(&ThirdParty::new(alert).headline(), MAX_CLAUSE)
}

/// The rule's text for the end of the alert, if it has one: `odin: pool tank ONLINE again`.
pub(crate) fn resolved_text(alert: &TrackedAlert) -> Option<String> {
    annotation(alert, "over")
}

/// The rule's description: what the alert means.
pub(crate) fn description(alert: &TrackedAlert) -> Option<String> {
    let text = with_commands(alert, "description")?;
    let labels = &alert.labels;
    let text = if summary_has_place(alert) {
        text
    } else {
        tidy(&text, labels, host(labels).as_deref())
    };
    if text.is_empty() { None } else { Some(text) }
}

/// The first thing to do.
pub(crate) fn action(alert: &TrackedAlert) -> Option<String> {
    with_commands(alert, "action")
}

/// An annotation that has its commands in backticks. A backtick in a name of the alert would end a
/// command or begin another, so it becomes a character that only looks like one.
fn with_commands(alert: &TrackedAlert, name: &str) -> Option<String> {
    let mut text = annotation(alert, name)?;
    for (_, value) in alert.labels.iter() {
        if value.contains('`') {
            let shown = clean(bare(value));
            text = text.replace(&shown, &shown.replace('`', "ˋ"));
        }
    }
    Some(text)
}

/// Splits `odin: pool tank …` into the place and the rest. The place is empty if the text begins
/// with a sentence.
pub(crate) fn split_place(text: &str) -> (&str, &str) {
    match text.split_once(": ") {
        Some((place, rest))
            if place.len() <= MAX_PLACE && !place.contains([',', '(', '"']) && !rest.is_empty() =>
        {
            (place, rest)
        }
        _ => ("", text),
    }
}

/// The place of a line, and the first clause after it.
pub(super) fn split_clause(text: &str) -> (&str, &str) {
    let (place, rest) = split_place(text);
    (place, first_clause(rest))
}

/// `odin: pool tank DEGRADED`, for a line that begins with a place.
pub(super) fn place_and_clause(text: &str) -> String {
    let (place, clause) = split_clause(text);
    format!("{place}: {clause}")
}

/// The first sentence of a line. What follows is the first thing to do.
pub(crate) fn without_advice(text: &str) -> &str {
    text.split_once(". ").map_or(text, |(first, _)| first)
}

/// The text up to the first comma or full stop outside brackets.
pub(super) fn first_clause(text: &str) -> &str {
    let mut depth = 0_i32;
    for (at, char) in text.char_indices() {
        match char {
            '(' | '[' => depth += 1,
            ')' | ']' => depth -= 1,
            ',' | '.' | ';' if depth <= 0 && at > 0 && text[at + 1..].starts_with(' ') => {
                return &text[..at];
            }
            _ => {}
        }
    }
    text.trim_end_matches('.')
}
