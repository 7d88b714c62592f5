//! The transitions of an alert: into doubt, to unknown, back to firing, and to its end. They are
//! recorded for messages and the ledger.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::apply::Context;
use crate::apply::changes::add_to_timeline;
use crate::decision::DecisionKind;
use crate::names::{AlertKey, GroupId};
use crate::scrape::Scrape;
use crate::state::certainty::{Doubt, Ending, Reason, Scraped, UNKNOWN_AFTER};
use crate::state::{Group, TrackedAlert};
use crate::time::Timestamp;
use crate::webhook::evidence::Evidence;

/// How long Alertmanager keeps an alert that Prometheus no longer sends.
const EXPIRY: Duration = Duration::from_secs(240);

/// What happened to the alerts of one group.
#[derive(Default)]
pub(crate) struct Transitions {
    steps: BTreeMap<Transition, Vec<AlertKey>>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Transition {
    Raised(Reason),
    Scraped(&'static str),
    Shown,
    Cleared { was_shown: bool },
    Ended(Ending, &'static str),
}

impl Transitions {
    fn add(&mut self, step: Transition, alert: &TrackedAlert) {
        self.steps.entry(step).or_default().push(alert.key.clone());
    }

    /// The fault was last seen at `since`.
    pub(super) fn raise(
        &mut self,
        alert: &mut TrackedAlert,
        reason: Reason,
        since: Timestamp,
        at: Timestamp,
    ) {
        let known = alert.doubt();
        let same = known.filter(|known| known.reason == reason);
        let noticed_at = same.map_or(at, |known| known.noticed_at);
        let is_shown = known.is_some_and(|known| known.is_shown);
        // The time in a message stays, unless Prometheus knows better.
        let since = match known {
            Some(known) if reason != Reason::NoData => known.since.max(since),
            _ => since,
        };
        alert.certainty_mut().doubt = Some(Doubt {
            reason,
            since,
            noticed_at,
            is_shown,
        });
        if same.is_none() {
            self.add(Transition::Raised(reason), alert);
        }
    }

    /// Alertmanager has dropped an alert at `ends_at`, and nothing says when Prometheus last saw
    /// its fault. `is_watched` says whether that Prometheus has a Watchdog alert.
    pub(super) fn lose(
        &mut self,
        alert: &mut TrackedAlert,
        ends_at: Timestamp,
        is_watched: bool,
        at: Timestamp,
    ) {
        if !alert.is_lost() {
            let since = alert
                .doubt()
                .map_or(last_sent(ends_at).max(alert.started_at()), |known| {
                    known.since
                });
            self.raise(alert, Reason::Lost, since, at);
            let certainty = alert.certainty_mut();
            certainty.dropped_at = Some(ends_at);
            certainty.is_unwatched = !is_watched;
        }
    }

    /// Prometheus has answered about the scrape target of a lost alert.
    pub(super) fn scraped(&mut self, alert: &mut TrackedAlert, answer: Scrape, at: Timestamp) {
        let is_away = matches!(answer, Scrape::Down | Scrape::Gone);
        let was_away = is_away || alert.scraped().is_some_and(|scraped| scraped.was_away);
        let certainty = alert.certainty_mut();
        certainty.scraped = Some(Scraped {
            answer,
            since: at,
            was_away,
        });
        // The alert has not expired: its rule saw the fault until it ended.
        if is_away
            && let Some(doubt) = &mut certainty.doubt
            && !doubt.is_shown
        {
            doubt.since = doubt.since.max(certainty.dropped_at.unwrap_or_default());
        }
        self.add(Transition::Scraped(answer.description()), alert);
    }

    /// Prometheus says that it has no data.
    pub(super) fn no_data(
        &mut self,
        alert: &mut TrackedAlert,
        evidence: Evidence<'_>,
        at: Timestamp,
    ) {
        self.raise(alert, Reason::NoData, evidence.last_seen, at);
        if evidence.evaluated.since(evidence.last_seen) >= UNKNOWN_AFTER {
            self.show(alert);
        }
    }

    /// An alert in doubt becomes unknown.
    pub(super) fn show(&mut self, alert: &mut TrackedAlert) {
        if let Some(doubt) = alert.doubt().filter(|doubt| !doubt.is_shown) {
            alert.certainty_mut().doubt = Some(Doubt {
                is_shown: true,
                ..doubt
            });
            self.add(Transition::Shown, alert);
        }
    }

    /// The fault is seen again.
    pub(crate) fn clear(&mut self, alert: &mut TrackedAlert) {
        if let Some(doubt) = alert.doubt() {
            let certainty = alert.certainty_mut();
            certainty.doubt = None;
            certainty.dropped_at = None;
            certainty.scraped = None;
            certainty.reported_by = Vec::new();
            self.add(
                Transition::Cleared {
                    was_shown: doubt.is_shown,
                },
                alert,
            );
        }
    }

    /// Ends an alert without a webhook. `why` is for the ledger.
    pub(crate) fn end(
        &mut self,
        alert: &mut TrackedAlert,
        end: (Ending, Timestamp),
        why: &'static str,
        at: Timestamp,
    ) {
        let (ending, ended_at) = end;
        alert.resolve(at, ended_at);
        alert.certainty_mut().ending = ending;
        self.add(Transition::Ended(ending, why), alert);
    }

    /// The alerts that were ended.
    pub(crate) fn ended(&self) -> impl Iterator<Item = &AlertKey> {
        self.steps
            .iter()
            .filter(|(step, _)| matches!(step, Transition::Ended(..)))
            .flat_map(|(_, keys)| keys)
    }

    /// Whether nothing happened.
    pub(crate) fn is_empty(&self) -> bool {
        self.steps.is_empty()
    }

    /// Adds the steps to the ledger, and those that a person sees to the message.
    pub(crate) fn record(&self, context: &mut Context<'_>, id: &GroupId, group: &mut Group) {
        let mut is_visible = false;
        for (step, keys) in &self.steps {
            let (kind, reason) = step.decision();
            context
                .log
                .record(kind, reason)
                .group(id)
                .alerts(keys.iter().cloned());
            if let Some(suffix) = step.suffix() {
                add_to_timeline(
                    group,
                    keys,
                    &suffix,
                    context.at,
                    context.policy.bounds.timeline,
                );
                is_visible = true;
            }
        }
        if is_visible {
            group.revisions.record_state_change(context.at);
        }
    }
}

impl Transition {
    const fn decision(self) -> (DecisionKind, &'static str) {
        match self {
            Self::Raised(Reason::NoData) => (
                DecisionKind::NoData,
                "Prometheus sees neither the fault nor health",
            ),
            Self::Raised(Reason::Lost) => (
                DecisionKind::NoData,
                "Alertmanager no longer has it, but Prometheus may only have stopped sending it",
            ),
            Self::Raised(Reason::SenderSilent) => (DecisionKind::NoData, "its sender is silent"),
            Self::Scraped(answer) => (DecisionKind::KeptOpen, answer),
            Self::Shown => (
                DecisionKind::NoData,
                "that has lasted for minutes, and messages now say so",
            ),
            Self::Cleared { .. } => (
                DecisionKind::DataBack,
                "it is reported again, and the episode goes on",
            ),
            Self::Ended(_, why) => (DecisionKind::Resolved, why),
        }
    }

    /// What follows the text of the alert in the timeline.
    fn suffix(self) -> Option<String> {
        match self {
            Self::Raised(_) | Self::Scraped(_) | Self::Cleared { was_shown: false } => None,
            Self::Shown => Some(" (no data)".to_owned()),
            Self::Cleared { was_shown: true } => Some(" (data is back)".to_owned()),
            Self::Ended(Ending::Recovered, _) => Some(" (over)".to_owned()),
            Self::Ended(ending, _) => Some(format!(" ({})", ending.word())),
        }
    }
}

impl Group {
    /// Closes the episode, in which nothing fires any more.
    pub(crate) fn close(&mut self, context: &mut Context<'_>, id: &GroupId) {
        self.episode.open = false;
        self.episode.stale = false;
        self.episode.closed_at = Some(context.at);
        let not_recovered = match self.ending() {
            Ending::Recovered => None,
            Ending::Removed => Some((DecisionKind::Removed, "what an alert was about is gone")),
            Ending::SwitchedOff => Some((DecisionKind::Removed, "a setting has switched it off")),
            Ending::Unproven | Ending::NoLongerReported => Some((
                DecisionKind::NoLongerReported,
                "no data has shown that it is healthy",
            )),
        };
        if let Some((kind, reason)) = not_recovered {
            context.log.record(kind, reason).group(id);
        }
        context
            .log
            .record(DecisionKind::Closed, "every alert of the group has ended")
            .group(id);
    }

    /// Records that the group as a whole has become unknown, or is no longer.
    pub(crate) fn record_unknown(&mut self, context: &mut Context<'_>, id: &GroupId) {
        let is_unknown = self.unknown_since().is_some();
        if std::mem::replace(&mut self.episode.was_unknown, is_unknown) == is_unknown
            || !self.episode.open
        {
            return;
        }
        let (kind, reason) = if is_unknown {
            (
                DecisionKind::Unknown,
                "there is no fresh data about its alerts",
            )
        } else {
            (
                DecisionKind::KnownAgain,
                "there is fresh data about its alerts",
            )
        };
        context.log.record(kind, reason).group(id);
    }
}

/// When Prometheus last sent an alert that expired at `ends_at`.
fn last_sent(ends_at: Timestamp) -> Timestamp {
    Timestamp::from_secs(ends_at.secs().saturating_sub_unsigned(EXPIRY.as_secs()))
}
