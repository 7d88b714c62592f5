//! What an alert is about, beyond its labels. The alert about a degraded pool has the same labels
//! whichever disk is lost.

use std::collections::BTreeSet;
use std::fmt;

use gjallarhorn_text::words::without_amounts;
use serde::{Deserialize, Serialize};

use crate::names::hash_number;
use crate::runbook::is_ours;
use crate::webhook::evidence::{Evidence, Finding};
use crate::webhook::{Alert, SUBJECTS};

/// A hash of the names that the annotations of an alert list; then the lowest bit is set. For the
/// rule of another project that lists none, a hash of the words of its summary. Releases up to
/// 0.6.0 stored that for our rules too, and those before 0.5.0 the default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Subject(u64);

impl fmt::Display for Subject {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(out)
    }
}

impl Subject {
    /// The labels say all that is known.
    const UNNAMED: Self = Self(2);

    pub(crate) fn of(alert: &Alert) -> Self {
        // Without data the templates of a rule find nothing.
        if !sees_fault(alert) {
            return Self::UNNAMED;
        }
        let name = alert.labels.get("alertname").map(String::as_str);
        Self::new(name, |key| alert.annotations.get(key).map(String::as_str))
    }

    pub(crate) fn new<'a>(
        name: Option<&str>,
        annotation: impl Fn(&str) -> Option<&'a str>,
    ) -> Self {
        let subjects = listed(annotation(SUBJECTS));
        if !subjects.is_empty() {
            return Self(hash_number(subjects) | 1);
        }

        if !is_ours(name, annotation("runbook_url")) {
            let texts = ["summary", "nodes"].into_iter().filter_map(annotation);
            // "1 drop" and "3 drops" are about the same thing.
            let words = texts
                .flat_map(without_amounts)
                .map(|word| word.strip_suffix('s').unwrap_or(word));
            return Self(hash_number(words) & !1);
        }

        // An empty guid is not known, while an empty list has no members.
        let guid = annotation("guid").filter(|guid| !guid.is_empty());
        match guid.or(annotation("nodes")).or(annotation(SUBJECTS)) {
            Some(names) => Self(hash_number(listed(Some(names))) | 1),
            None => Self::UNNAMED,
        }
    }

    /// Whether it was made of names.
    pub(crate) const fn is_named(self) -> bool {
        self.0 & 1 == 1
    }

    /// Whether a stored subject is the same as that of a new firing.
    pub(crate) fn is_same(self, new: Self) -> bool {
        // An earlier release knew only the labels. They are enough unless the rule lists subjects.
        if self == Self::default() {
            return !new.is_named();
        }
        // The first names only say what the person has been told of.
        self == new || new == Self::UNNAMED || (!self.is_named() && new.is_named())
    }

    /// Takes the first names that become known, so that other ones are news from then on.
    pub(crate) fn learn(&mut self, now: Self) {
        if !self.is_named() && now.is_named() {
            *self = now;
        }
    }
}

/// Whether the rule of an alert has data that shows its fault.
pub(crate) fn sees_fault(alert: &Alert) -> bool {
    Evidence::of(alert).is_none_or(|seen| seen.finding == Finding::Fault)
}

/// The names in an annotation that lists them.
pub(crate) fn listed(annotation: Option<&str>) -> BTreeSet<&str> {
    annotation.unwrap_or_default().split_whitespace().collect()
}
