//! Prepares the texts of rules for a line. Those of other rule sets are also shortened: no label
//! dumps, no exporter addresses, rounded numbers.

use gjallarhorn_text::is_digits;

use crate::labels::affected_object::without_scheme;
use crate::labels::packed::PackedLabels;
use crate::state::TrackedAlert;
use crate::text::{clean, cut};

/// The longest description of alerts, in UTF-16 units. It fits into the first line of a message,
/// after the mark.
pub(crate) const MAX_TEXT: usize = 107;
/// The router's own marks. They are removed from the beginning of an annotation, because it could
/// misstate the severity.
const MARKS: [char; 9] = ['🔴', '🟠', '🔵', '✅', '⏸', '🧪', '🟢', '🟡', ' '];
/// The beginnings of label dumps, which some rules append to their description.
const LABEL_DUMPS: [&str; 4] = [" VALUE =", " VALUE:", " LABELS =", " LABELS:"];

/// An annotation as one clean line; `None` if it is missing or empty.
pub(super) fn annotation(alert: &TrackedAlert, name: &str) -> Option<String> {
    let text = clean(alert.annotations.get(name)?);
    let text = text.trim_start_matches(MARKS);
    if text.is_empty() {
        return None;
    }
    Some(text.to_owned())
}

/// Removes what a person does not need from a rule's text, and replaces the exporter's address with
/// `host`.
pub(super) fn tidy(text: &str, labels: &PackedLabels, host: Option<&str>) -> String {
    let end = LABEL_DUMPS
        .iter()
        .filter_map(|dump| text.find(dump))
        .min()
        .unwrap_or(text.len());
    let mut text = text[..end].trim_end_matches(['.', ' ']).replace('`', "");
    let instance = labels.get("instance").unwrap_or_default();
    text = text.replace(&format!(" (instance {instance})"), "");
    // A URL is what a probe checks, and not the address of an exporter.
    if let Some(host) = host
        && instance.contains(':')
        && !instance.contains("://")
    {
        text = text.replace(instance, host);
    }
    // A single cluster often has no name. If there are several, the name is shown among the labels.
    let cluster = labels.get("cluster").unwrap_or_default();
    for phrase in [" on cluster", " on Cluster"] {
        let phrase = format!("{phrase} {cluster}");
        text = text
            .strip_suffix(phrase.trim_end())
            .unwrap_or(&text)
            .replace(&format!("{phrase}."), ".");
        text = text.replace(&format!("{} ", phrase.trim_end()), " ");
    }
    round_numbers(&without_scheme(&text).replace(". (", " ("))
}

/// Rounds numbers and durations: `0.7123840001s` is `0.71s`, `6d 20h 3m 1s` is `6d 20h`,
/// `12h 0m 0s` is `12h`.
fn round_numbers(text: &str) -> String {
    let mut words: Vec<String> = Vec::new();
    let mut parts = 0;
    for word in text.split(' ') {
        parts = if is_duration(word) { parts + 1 } else { 0 };
        if parts > 2 || parts == 2 && word.starts_with('0') {
            continue;
        }
        words.push(round_fraction(word));
    }
    words.join(" ")
}

/// Whether a word is a part of a duration such as `20h`; a comma or full stop may follow.
fn is_duration(word: &str) -> bool {
    let word = word.trim_end_matches(['.', ',']);
    let number = word.strip_suffix(['d', 'h', 'm', 's']).unwrap_or_default();
    is_digits(number)
}

/// Rounds to two decimal places. Addresses and versions have more than one point and are left as
/// they are.
fn round_fraction(word: &str) -> String {
    let number = word.trim_end_matches(|char: char| !char.is_ascii_digit());
    match number.parse::<f64>() {
        Ok(value)
            if number
                .split_once('.')
                .is_some_and(|(_, digits)| digits.len() > 2) =>
        {
            format!("{value:.2}{}", &word[number.len()..])
        }
        _ => word.to_owned(),
    }
}

/// Splits a text at each full stop that a capital letter follows.
pub(super) fn sentences(text: &str) -> Vec<String> {
    let mut sentences: Vec<String> = Vec::new();
    for part in text.split(". ") {
        match sentences.last_mut() {
            Some(last) if !part.starts_with(char::is_uppercase) => {
                last.push_str(&format!(". {part}"))
            }
            _ => sentences.push(part.to_owned()),
        }
    }
    sentences
}

/// Turns `ProbeFailed` into `Probe failed`. A name with spaces is not changed.
pub(super) fn spaced_name(name: &str) -> String {
    if name.is_empty() {
        return "unnamed alert".to_owned();
    }
    let chars: Vec<char> = name.chars().collect();
    let mut text = String::new();
    for (at, char) in chars.iter().enumerate() {
        let before = at.checked_sub(1).and_then(|at| chars.get(at));
        let next_is_small = chars.get(at + 1).is_some_and(|next| next.is_lowercase());
        let begins_word = char.is_uppercase() && before.is_some_and(|before| before.is_lowercase());
        let ends_acronym = char.is_uppercase()
            && next_is_small
            && before.is_some_and(|before| before.is_uppercase());
        if begins_word || ends_acronym {
            text.push(' ');
            text.extend(if next_is_small {
                char.to_lowercase().collect::<Vec<_>>()
            } else {
                vec![*char]
            });
        } else {
            text.push(*char);
        }
    }
    cut(&text, 60)
}

/// The text with its first letter in upper case.
pub(super) fn capitalize(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| {
        first.to_uppercase().chain(chars).collect()
    })
}

/// A word without the quotes, brackets and commas around it.
pub(super) fn trim_punctuation(word: &str) -> &str {
    word.trim_matches(|char: char| !char.is_alphanumeric() && char != '/')
}

pub(super) fn has_digit(text: &str) -> bool {
    text.contains(|char: char| char.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn label_dumps_and_exporter_addresses_are_removed() {
        let labels = PackedLabels::new([("instance", "10.1.2.3:8080"), ("cluster", "home")]);
        for (text, tidied) in [
            (
                "Host out of memory (instance 10.1.2.3:8080)",
                "Host out of memory",
            ),
            ("Clock at 10.1.2.3:8080 is wrong.", "Clock at odin is wrong"),
            ("Disk is full  VALUE = 3 LABELS = map[a:b]", "Disk is full"),
            ("Pod a/b is down on cluster home.", "Pod a/b is down"),
            (
                "The claim c on Cluster home is full. Do `x`.",
                "The claim c is full. Do x",
            ),
            ("See https://a.example/x/.", "See a.example/x"),
            (
                "Waiting for 1 hour. (reason: \"x\")",
                "Waiting for 1 hour (reason: \"x\")",
            ),
        ] {
            assert_eq!(tidy(text, &labels, Some("odin")), tidied);
        }
        assert_eq!(
            tidy(
                "Pod a/b is down on cluster .",
                &PackedLabels::default(),
                None
            ),
            "Pod a/b is down"
        );
        let short = PackedLabels::new([("instance", "pi")]);
        assert_eq!(
            tidy("pipeline at pi", &short, Some("odin")),
            "pipeline at pi",
            "a name is no address"
        );
    }

    #[test]
    fn numbers_are_rounded() {
        for (text, short) in [
            ("0.7123840000000001s on 10.1.2.300", "0.71s on 10.1.2.300"),
            (
                "2.317% of 3.50 and 1.28.4123",
                "2.32% of 3.50 and 1.28.4123",
            ),
            (
                "in 6d 20h 3m 1s, or 12h 0m 0s or 45s",
                "in 6d 20h or 12h or 45s",
            ),
            ("1e999999.1234", "1e999999.1234"),
        ] {
            assert_eq!(round_numbers(text), short);
        }
    }

    #[test]
    fn alert_names_are_split_into_words() {
        for (name, words) in [
            ("ProbeFailed", "Probe failed"),
            ("NodeRAIDDegraded", "Node RAID degraded"),
            ("Disk is filling up", "Disk is filling up"),
            ("KubeAPIDown", "Kube API down"),
            ("", "unnamed alert"),
        ] {
            assert_eq!(spaced_name(name), words);
        }
    }
}
