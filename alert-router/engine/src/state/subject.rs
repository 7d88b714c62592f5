//! Compares the disks or nodes that a stored alert lists with those in a webhook.

use std::collections::BTreeSet;

use super::TrackedAlert;
use crate::subject::{Subject, listed, sees_fault};
use crate::webhook::evidence::Evidence;
use crate::webhook::{Alert, SUBJECTS};

impl TrackedAlert {
    pub(crate) fn subject(&self) -> Subject {
        Subject::new(self.labels.get("alertname"), |key| {
            self.annotations.get(key)
        })
    }

    /// The disks or nodes that its rule lists.
    pub(crate) fn subjects(&self) -> BTreeSet<&str> {
        listed(self.annotations.get(SUBJECTS))
    }

    /// Whether the sender's list takes the place of the stored one. An empty list does not, because
    /// a rule may find no names for a while.
    pub(crate) fn lacks_subject_of(&self, sent: &Alert) -> bool {
        let now = listed(sent.annotations.get(SUBJECTS).map(String::as_str));
        if now.is_empty() || now == self.subjects() {
            return false;
        }

        // A shorter list may be the late copy of a second Alertmanager.
        let is_newer = Evidence::of(sent).is_none_or(|seen| seen.evaluated > self.evaluated());
        self.lacks_name_in(sent) || (is_newer && sees_fault(sent))
    }

    /// Whether the sender now lists a disk or node that is not stored.
    fn lacks_name_in(&self, sent: &Alert) -> bool {
        let now = listed(sent.annotations.get(SUBJECTS).map(String::as_str));
        // Without data, the texts of a rule are not stored.
        !now.is_subset(&self.subjects()) && sees_fault(sent)
    }

    /// Whether that is news. If not even an empty list is stored, as under earlier rules, the first
    /// one only names what the person has been told of.
    pub(crate) fn gets_new_subject_from(&self, sent: &Alert) -> bool {
        self.annotations.get(SUBJECTS).is_some() && self.lacks_name_in(sent)
    }
}
