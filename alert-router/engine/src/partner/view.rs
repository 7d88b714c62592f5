//! The last answer of the partner, by this router's clock. It is not stored: after a restart the
//! partner is asked again.

use std::collections::BTreeMap;

use super::report::{Knowledge, KnownGroup, PartnerReport, PartnerTarget, group_key};
use crate::names::{GroupId, TargetName};
use crate::state::Group;
use crate::time::Timestamp;

/// A smaller change of the difference between the two clocks is the time that an answer takes.
const CLOCK_NOISE_MS: u64 = 1000;

/// What is known of the partner. At first it has not answered.
#[derive(Clone, Debug, Default)]
pub struct PartnerView {
    /// `None` if it has not answered the last question.
    pub(super) targets: Option<BTreeMap<TargetName, PartnerTarget>>,
    /// Since when it answers without a break.
    pub(super) answers_since: Timestamp,
    /// It has not answered for so long that nothing waits for it.
    pub(super) is_away: bool,
    /// What it has sent stays true while it does not answer.
    pub(super) knowledge: Knowledge,
    /// By how much the times in `knowledge` were moved.
    shifted_ms: i64,
}

impl PartnerView {
    /// Its answer has arrived at `now`.
    pub fn answered(&mut self, report: PartnerReport, now: Timestamp) {
        self.is_away = false;
        let difference = now.0.saturating_sub(report.now.0);
        if let Some(knowledge) = report.knowledge {
            self.knowledge = knowledge;
            self.shifted_ms = 0;
        }
        if difference.abs_diff(self.shifted_ms) > CLOCK_NOISE_MS {
            self.knowledge
                .shift(difference.saturating_sub(self.shifted_ms));
            self.shifted_ms = difference;
        }
        if self.targets.replace(report.targets).is_none() || self.answers_since > now {
            self.answers_since = now;
        }
    }

    /// It has not answered.
    pub fn missed(&mut self) {
        self.targets = None;
    }

    /// It has not answered for so long that this router takes over, until its next answer.
    pub fn take_over(&mut self) {
        self.is_away = true;
    }

    /// Whether it answers, and its last attempt at this target has not failed.
    pub fn reaches(&self, target: &TargetName) -> bool {
        self.targets
            .as_ref()
            .and_then(|targets| targets.get(target))
            .is_some_and(|theirs| !theirs.failing)
    }

    /// The day for which it has last sent the weekly report to a target.
    pub fn last_weekly_report(&self, target: &TargetName) -> Option<&str> {
        self.knowledge
            .weekly_reports
            .get(target)
            .map(String::as_str)
    }

    /// Its groups that may be the same as this one.
    pub(super) fn groups(&self, id: &GroupId, group: &Group) -> impl Iterator<Item = &KnownGroup> {
        self.knowledge
            .groups
            .get(&group_key(id, group))
            .into_iter()
            .flatten()
    }
}
