//! A line for alerts of other rule sets. Their `summary` often names nothing ("Pod is crash
//! looping."): which pod it is stands in the labels, and the figures stand in the `description`.

use super::tidy::{
    MAX_TEXT, annotation, capitalize, has_digit, sentences, spaced_name, tidy, trim_punctuation,
};
use crate::labels::affected_object::{AffectedObject, HOST, POD, Scope};
use crate::labels::packed::PackedLabels;
use crate::state::TrackedAlert;
use crate::text::{clean, units};

/// Verbs that end the subject of a sentence.
const VERBS: &str = "is are was were has have had does did will may can cannot only fails failed keeps needs went crashed \
                     expires expired disappeared took detected uses reports";
/// Words that may be part of the subject of a sentence.
const SUBJECT_WORDS: &str = "a an the at by for in of on claimed mounted namespace node instance";

/// An alert of another rule set.
pub(super) struct ThirdParty<'a> {
    labels: &'a PackedLabels,
    object: Option<AffectedObject>,
    /// The summary, without a full stop.
    summary: String,
    /// The sentences of the description.
    details: Vec<String>,
}

impl<'a> ThirdParty<'a> {
    pub(super) fn new(alert: &'a TrackedAlert) -> Self {
        let labels = &alert.labels;
        let texts = ["summary", "message", "description"]
            .into_iter()
            .filter_map(|name| annotation(alert, name));
        let texts: Vec<String> = texts.collect();
        let object = AffectedObject::from_labels(labels)
            .map(|object| object.or_node_in(&texts.join(" "), labels));
        let host = object.as_ref().and_then(|object| object.host.as_deref());
        let mut texts = texts
            .iter()
            .map(|text| tidy(text, labels, host))
            .filter(|text| !text.is_empty());
        let summary = texts
            .next()
            .unwrap_or_else(|| spaced_name(&clean(labels.get("alertname").unwrap_or_default())));
        // A summary of several sentences contains everything that its author wants in the line.
        let details = if summary.contains(". ") {
            Vec::new()
        } else {
            texts.flat_map(|text| sentences(&text)).collect()
        };
        Self {
            labels,
            object,
            summary,
            details,
        }
    }

    /// What is wrong with which object, without numbers that change.
    pub(super) fn headline(&self) -> String {
        let summary = self
            .with_object_name(&self.summary)
            .or_else(|| self.if_object_named(&self.summary));
        let on_host_only = self
            .object
            .as_ref()
            .is_some_and(|object| object.kind == &HOST);
        let detail = || {
            self.details
                .first()
                .filter(|detail| !on_host_only && self.is_more_specific(detail))
        };
        summary
            .or_else(|| self.detail_line(detail()?))
            .unwrap_or_else(|| self.summary_and_name())
    }

    /// The most informative sentence: the description's if it contains a figure that the summary
    /// does not.
    pub(super) fn sentence(&self) -> String {
        let detail = self
            .details
            .first()
            .filter(|detail| self.adds_figure(detail, &self.summary));
        detail
            .and_then(|detail| self.detail_line(detail))
            .unwrap_or_else(|| self.headline())
    }

    /// A sentence of the description as a line, if it names the object and fits. If no label names
    /// an object, the sentence must be written for people: it begins with a capital, or like the
    /// summary.
    fn detail_line(&self, detail: &str) -> Option<String> {
        let for_people = detail.starts_with(char::is_uppercase) || self.begins_like_summary(detail);
        let line = match &self.object {
            Some(_) => self
                .with_object_name(detail)
                .or_else(|| self.if_object_named(detail)),
            None if for_people => Some(detail.to_owned()),
            None => None,
        };
        line.filter(|line| fits(line))
    }

    /// Whether a sentence is more specific than the summary. Without an object it must contain a
    /// word of the alert's name: `KubeAPI has disappeared` for KubeAPIDown.
    fn is_more_specific(&self, detail: &str) -> bool {
        let name = self.labels.get("alertname").unwrap_or_default();
        let is_new =
            |word: &str| word.len() > 3 && name.contains(word) && !self.summary.contains(word);
        self.object.is_some() || detail.split(' ').map(trim_punctuation).any(is_new)
    }

    fn begins_like_summary(&self, detail: &str) -> bool {
        detail.split(' ').next() == self.summary.split(' ').next()
    }

    /// The whole line: the sentence, followed by a short one with a figure if the first has none
    /// and there is room.
    pub(super) fn line(&self) -> String {
        let sentence = self.sentence();
        let has_figure = has_digit(&self.summary) || sentence != self.headline();
        let adds = |detail: &&String| {
            !has_figure
                && detail.starts_with(char::is_uppercase)
                && !self.begins_like_summary(detail)
                && self.adds_figure(detail, &sentence)
        };
        let longer = self
            .details
            .iter()
            .find(adds)
            .map(|detail| format!("{sentence}. {detail}"));
        longer.filter(|line| fits(line)).unwrap_or(sentence)
    }

    /// Replaces the subject of a sentence with the object's name: `Pod is crash looping` becomes
    /// `media/jellyfin-0 is crash looping`. `None` if the sentence is about something else.
    fn with_object_name(&self, sentence: &str) -> Option<String> {
        let object = self.object.as_ref()?;
        let mut nouns = Vec::new();
        let mut at = 0;
        for word in sentence.split(' ') {
            let plain = trim_punctuation(word);
            if at > 0 && is_one_of(VERBS, plain) {
                let rest = &sentence[at..];
                // The line would name the object twice.
                if object.is_named_in(rest) {
                    return None;
                }
                // A pod is recognised by its name alone.
                let nouns = if object.kind == &POD {
                    String::new()
                } else {
                    capitalize(&nouns.join(" "))
                };
                let named = format!("{nouns} {} {rest}", object.name);
                return Some(object.on_host(named.trim_start()));
            }
            if self.is_noun(plain, object) {
                nouns.push(plain);
            } else if !is_one_of(SUBJECT_WORDS, &plain.to_lowercase())
                && !self.is_part_of_name(plain, object)
            {
                return None;
            }
            at += word.len() + 1;
        }
        None
    }

    /// The sentence, if it names the object.
    fn if_object_named(&self, sentence: &str) -> Option<String> {
        let object = self
            .object
            .as_ref()
            .filter(|object| object.is_named_in(sentence))?;
        Some(if object.kind == &HOST {
            with_host(sentence, &object.name)
        } else {
            object.on_host(sentence)
        })
    }

    /// The summary with the object's name before or after it.
    fn summary_and_name(&self) -> String {
        match &self.object {
            None => self.summary.clone(),
            Some(object) if object.kind == &HOST => with_host(&self.summary, &object.name),
            Some(object) if object.kind.scope == Scope::Host => {
                object.on_host(&format!("{} ({})", self.summary, object.name))
            }
            Some(object) => format!("{}: {}", object.name, self.summary),
        }
    }

    /// Whether rules call an object of this kind by this noun. Objects of Kubernetes have their
    /// kind in a label.
    fn is_noun(&self, word: &str, object: &AffectedObject) -> bool {
        let mut kinds = ["kind", "customresource_kind"]
            .into_iter()
            .filter_map(|label| self.labels.get(label));
        object.kind.nouns.contains(&word.to_lowercase().as_str()) || kinds.any(|kind| kind == word)
    }

    /// Whether a word is part of the object's name, so that it can be left out.
    fn is_part_of_name(&self, word: &str, object: &AffectedObject) -> bool {
        const PARTS: [&str; 5] = [
            "namespace",
            "exported_namespace",
            "container",
            "device",
            "volume",
        ];
        let lower = word.to_lowercase();
        let within = |name: &String| {
            lower.len() > 2 && name.to_lowercase().contains(&lower) || is_path_to(word, name)
        };
        PARTS
            .iter()
            .any(|label| self.labels.get(label) == Some(word))
            || within(&object.name)
            || within(&object.label)
            || object.host.as_ref().is_some_and(within)
    }

    /// Whether a sentence contains a number that is neither in `text` nor in a label.
    fn adds_figure(&self, sentence: &str, text: &str) -> bool {
        let in_label = |word: &str| self.labels.iter().any(|(_, value)| is_path_to(word, value));
        let in_name = |word: &str| {
            self.object
                .as_ref()
                .is_some_and(|object| self.is_part_of_name(word, object))
        };
        sentence.split(' ').map(trim_punctuation).any(|word| {
            has_digit(word) && !text.contains(word) && !in_name(word) && !in_label(word)
        })
    }
}

impl AffectedObject {
    fn is_named_in(&self, sentence: &str) -> bool {
        let spaced = self.label.contains(' ')
            && sentence.to_lowercase().contains(&self.label.to_lowercase());
        spaced
            || sentence
                .split(' ')
                .any(|word| is_path_to(trim_punctuation(word), &self.label))
    }

    /// Puts the host before the sentence, if an object of this kind is on a host.
    fn on_host(&self, sentence: &str) -> String {
        match &self.host {
            Some(host) if self.kind.scope == Scope::Host => with_host(sentence, host),
            _ => sentence.to_owned(),
        }
    }
}

/// `odin: …`, without a second mention of the host in the sentence.
fn with_host(sentence: &str, host: &str) -> String {
    let rest = without_host(sentence, host);
    if rest.split(' ').any(|word| trim_punctuation(word) == host) {
        rest
    } else {
        format!("{host}: {rest}")
    }
}

/// Whether a word is the name, or a path that ends with it: `media/jellyfin-0`.
fn is_path_to(word: &str, name: &str) -> bool {
    word.strip_suffix(name)
        .is_some_and(|before| before.is_empty() || before.ends_with('/') && name != "/")
}

fn fits(line: &str) -> bool {
    units(line) <= MAX_TEXT
}

/// Removes ` at odin`, ` on node odin` and the like where the sentence is complete without it.
fn without_host(sentence: &str, host: &str) -> String {
    let mut text = sentence.to_owned();
    if let Some((_, rest)) = sentence.split_once(' ').filter(|(first, _)| *first == host) {
        let next = trim_punctuation(rest.split(' ').next().unwrap_or_default());
        if !is_one_of(SUBJECT_WORDS, next) && !is_one_of(VERBS, next) {
            return rest.to_owned();
        }
    }
    for preposition in ["at", "on", "of", "for", "in"] {
        for noun in ["", "node ", "host ", "instance "] {
            let mention = format!(" {preposition} {noun}{host}");
            let Some(at) = text.find(&mention) else {
                continue;
            };
            let after = &text[at + mention.len()..];
            let next = trim_punctuation(after.trim_start().split(' ').next().unwrap_or_default());
            if after.is_empty()
                || after.starts_with([',', '.', ')'])
                || is_one_of(VERBS, next)
                || next == "for"
            {
                text.replace_range(at..at + mention.len(), "");
            }
        }
    }
    text
}

/// Whether a word is in a list that is separated by spaces.
fn is_one_of(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|known| known == word)
}
