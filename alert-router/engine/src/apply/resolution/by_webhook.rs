//! Reads the alerts of a webhook in the light of their evidence and of the sender's Watchdog
//! alerts, before they are merged.
//!
//! Alertmanager reports an alert as resolved if its rule ended it, but also if Prometheus has not
//! sent it for four minutes. And after a restart the same fault has a new start. Neither is news:
//! the alert goes on.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::time::Duration;

use super::transitions::Transitions;
use crate::names::{GroupId, hash_number};
use crate::state::certainty::{Ending, Reason};
use crate::state::ended::EndedAlerts;
use crate::state::watchdog::{Watchdogs, is_outdated};
use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;
use crate::webhook::evidence::{Evidence, Finding};
use crate::webhook::{Alert, Labels, Status, grafana};

/// An alert that begins later than this after a restart of Prometheus was not merely pending again.
const LONGEST_FOR: Duration = Duration::from_secs(3600);
/// Two Prometheus see the same fault begin within this time.
const TWO_STARTS: Duration = Duration::from_secs(120);

/// One alert of a webhook, and what it means.
pub(crate) struct Reading<'a> {
    /// As it is merged.
    pub(crate) merged: Cow<'a, Alert>,
    /// As it was sent.
    sent: &'a Alert,
    verdict: Verdict,
    /// Its Prometheus has a Watchdog alert.
    is_watched: bool,
    replica_id: Option<u64>,
    follows_end: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    Fires,
    /// The sender no longer has it, which may not be its end.
    Lost,
    Ended(Ending),
    /// Something newer is known.
    Outdated,
}

/// What is known besides the webhook.
pub(crate) struct Reader<'a> {
    firing: BTreeMap<&'a str, &'a TrackedAlert>,
    watchdogs: &'a Watchdogs,
    asks_prometheus: bool,
    /// The router is the sender, and has seen each end itself.
    is_own: bool,
    first_event_at: Timestamp,
    at: Timestamp,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(
        state: &'a State,
        id: &GroupId,
        watchdogs: &'a Watchdogs,
        at: Timestamp,
    ) -> Self {
        let group = state.groups.get(id);
        let firing = group
            .into_iter()
            .flat_map(Group::firing)
            .map(|alert| (alert.key.fingerprint.as_str(), alert));
        Self {
            firing: firing.collect(),
            watchdogs,
            asks_prometheus: state.asks_prometheus,
            is_own: group.is_some_and(Group::is_own),
            first_event_at: state.first_event_at.unwrap_or(at),
            at,
        }
    }

    /// Reads an alert; `None` if it is known to be over.
    pub(crate) fn read<'w>(
        &self,
        sent: &'w Alert,
        ended: Option<&EndedAlerts>,
    ) -> Option<Reading<'w>> {
        let Some(known) = self.firing.get(sent.fingerprint.as_str()) else {
            let is_over = ended.is_some_and(|ended| ended.is_over(sent));
            // After a restart a rule may fire once more, only to say that the alert is over.
            let is_healthy =
                Evidence::of(sent).is_some_and(|evidence| evidence.finding == Finding::Healthy);
            if is_over || is_healthy {
                return None;
            }
            // The second Prometheus of a pair may have made it from samples before the end.
            let follows_end = self.watchdogs.are_shared
                && ended.is_some_and(|ended| ended.is_within_lookback(sent));
            return Some(Reading {
                follows_end,
                ..self.read_new(sent)
            });
        };
        let verdict = match Evidence::of(sent) {
            Some(evidence) => self.by_evidence(sent, evidence, Some(known)),
            None => self.by_watchdog(sent, known),
        };
        let mut merged = Cow::Borrowed(sent);
        if sent.starts_at != known.key.starts_at && self.is_same_firing(sent, known) {
            merged.to_mut().starts_at = known.key.starts_at;
        } else if matches!(verdict, Verdict::Ended(_))
            && sent.starts_at < known.key.starts_at
            && sent.ends_at.unwrap_or(self.at) > known.key.starts_at
        {
            // The sender may have changed the start. The known firing ends, and keeps its texts.
            let merged = merged.to_mut();
            merged.starts_at = known.key.starts_at;
            merged.annotations.clear();
        }
        if matches!(verdict, Verdict::Lost | Verdict::Outdated) {
            // Neither is a proven end, so the known firing goes on with its texts.
            *merged.to_mut() = Alert {
                status: Status::Firing,
                starts_at: known.key.starts_at,
                ends_at: None,
                annotations: Labels::new(),
                ..sent.clone()
            };
        }
        if let Some(evidence) =
            Evidence::of(sent).filter(|evidence| evidence.finding == Finding::Healthy)
            && verdict != Verdict::Outdated
        {
            let merged = merged.to_mut();
            merged.status = Status::Resolved;
            merged.ends_at = Some(evidence.evaluated);
        }
        Some(Reading {
            merged,
            sent,
            verdict,
            is_watched: self.watchdogs.watch(known),
            replica_id: self.replica_id(sent),
            follows_end: false,
        })
    }

    /// An alert that expired before it was received has not ended either.
    fn read_new<'w>(&self, sent: &'w Alert) -> Reading<'w> {
        let verdict = match (Evidence::of(sent), sent.status) {
            (_, Status::Resolved) if sent.starts_at < self.first_event_at => {
                Verdict::Ended(Ending::NoLongerReported)
            }
            (Some(evidence), _) => self.by_evidence(sent, evidence, None),
            (None, _) if grafana::is_test(|name| sent.labels.get(name).map(String::as_str)) => {
                Verdict::Lost
            }
            (None, Status::Firing) => Verdict::Fires,
            (None, Status::Resolved) => Verdict::Ended(Ending::NoLongerReported),
        };
        let merged = match verdict {
            Verdict::Lost => Cow::Owned(Alert {
                status: Status::Firing,
                ends_at: None,
                ..sent.clone()
            }),
            _ => Cow::Borrowed(sent),
        };
        Reading {
            merged,
            sent,
            verdict,
            is_watched: true,
            replica_id: self.replica_id(sent),
            follows_end: false,
        }
    }

    /// One id is one alert, whatever labels a replica has added to the target. Another cluster or
    /// site may have the same id.
    fn replica_id(&self, sent: &Alert) -> Option<u64> {
        let id = Evidence::of(sent)?.id;
        let external = sent
            .labels
            .iter()
            .filter(|(name, _)| *name == "cluster" || self.watchdogs.is_external(name));
        Some(hash_number(
            external
                .flat_map(|(name, value)| [name.as_str(), value.as_str()])
                .chain([id]),
        ))
    }

    fn by_evidence(
        &self,
        sent: &Alert,
        evidence: Evidence<'_>,
        known: Option<&TrackedAlert>,
    ) -> Verdict {
        let newest = known.map(TrackedAlert::evaluated).unwrap_or_default();
        let ends_at = sent.ends_at.unwrap_or(self.at);
        let shortest = known.and_then(|known| known.certainty().interval);
        if sent.status == Status::Resolved && evidence.is_ended_by_rule(ends_at, shortest) {
            let is_other_firing =
                known.is_some_and(|known| known.senders_start() != sent.starts_at);
            return match evidence.finding {
                // The end of an earlier firing must not end the one that was seen since.
                _ if is_other_firing && is_outdated(ends_at, newest) => Verdict::Outdated,
                Finding::Removed => Verdict::Ended(Ending::Removed),
                Finding::SwitchedOff => Verdict::Ended(Ending::SwitchedOff),
                Finding::Unproven => Verdict::Ended(Ending::Unproven),
                Finding::Expired => Verdict::Ended(Ending::NoLongerReported),
                Finding::Fault | Finding::NoData | Finding::Healthy => {
                    Verdict::Ended(Ending::Recovered)
                }
            };
        }
        match sent.status {
            _ if is_outdated(evidence.evaluated, newest) => Verdict::Outdated,
            _ if evidence.finding == Finding::Healthy => Verdict::Ended(Ending::Recovered),
            // No evaluation has ended it, so it has only expired.
            Status::Resolved => Verdict::Lost,
            // A second Alertmanager, in which it has not expired yet.
            Status::Firing
                if evidence.evaluated == newest && known.is_some_and(TrackedAlert::is_lost) =>
            {
                Verdict::Outdated
            }
            Status::Firing => Verdict::Fires,
        }
    }

    /// The end of an alert without evidence waits for the Watchdog alert, which would expire at
    /// about the same time, and for the state of its scrape target.
    fn by_watchdog(&self, sent: &Alert, known: &TrackedAlert) -> Verdict {
        let can_be_checked =
            self.watchdogs.watch(known) || (self.asks_prometheus && known.depends_on_scrape());
        match sent.status {
            _ if known.is_grafanas_test() => Verdict::Lost,
            Status::Firing => Verdict::Fires,
            Status::Resolved if self.is_own => Verdict::Ended(Ending::Recovered),
            // Nothing could ever confirm this end, so the alert would stay open for good.
            Status::Resolved if !can_be_checked || grafana::has_not_recovered(sent) => {
                Verdict::Ended(Ending::NoLongerReported)
            }
            Status::Resolved if sent.ends_at.unwrap_or(self.at) < known.senders_start() => {
                Verdict::Outdated
            }
            Status::Resolved => Verdict::Lost,
        }
    }

    /// Whether an alert with another start is the known firing. Without evidence, its end may have
    /// been missed while it was silenced.
    fn is_same_firing(&self, sent: &Alert, known: &TrackedAlert) -> bool {
        let is_disturbed = || {
            self.watchdogs.watch(known) && self.watchdogs.steady(known, self.at).next().is_none()
        };
        let began_with = |back_at: Timestamp| {
            back_at > known.senders_start() && sent.starts_at.since(back_at) < LONGEST_FOR
        };
        let has_restarted = || {
            self.watchdogs
                .running(known)
                .filter_map(|watchdog| watchdog.back_at)
                .any(began_with)
        };
        let is_later = sent.starts_at > known.key.starts_at;
        let is_of_other =
            self.watchdogs.are_shared && sent.starts_at.since(known.key.starts_at) < TWO_STARTS;
        Evidence::of(sent).is_some()
            || sent.starts_at == known.senders_start()
            || (is_later
                && (is_of_other || known.doubt().is_some() || is_disturbed() || has_restarted()))
    }
}

impl Reading<'_> {
    /// Stores in the merged alert how sure its state is.
    pub(crate) fn record(
        &self,
        alert: &mut TrackedAlert,
        transitions: &mut Transitions,
        at: Timestamp,
    ) {
        let evidence = Evidence::of(self.sent);
        let is_superseded = evidence
            .is_some_and(|evidence| is_outdated(evidence.evaluated, alert.newest_evidence()));
        match (self.verdict, evidence) {
            (Verdict::Outdated, _) => return,
            (Verdict::Ended(Ending::Recovered), _) => {}
            (Verdict::Ended(ending), _) => alert.certainty_mut().ending = ending,
            (Verdict::Lost, Some(evidence)) => {
                // It has expired, so no webhook will prove an end.
                alert.certainty_mut().dropped_at = None;
                transitions.raise(alert, Reason::Lost, evidence.last_seen, at)
            }
            (Verdict::Lost, None) => {
                transitions.lose(alert, self.sent.ends_at.unwrap_or(at), self.is_watched, at)
            }
            (Verdict::Fires, Some(_)) if is_superseded && !alert.is_lost() => {}
            (Verdict::Fires, Some(evidence)) if evidence.finding != Finding::Fault => {
                transitions.no_data(alert, evidence, at)
            }
            (Verdict::Fires, _) => transitions.clear(alert),
        }
        if self.sent.starts_at != alert.senders_start() {
            alert.certainty_mut().restarted_at = Some(self.sent.starts_at);
        }
        match evidence {
            Some(evidence) => {
                let certainty = alert.certainty_mut();
                certainty.id = Some(evidence.id.into());
                certainty.evaluated = evidence.evaluated;
                certainty.interval = evidence.shortest_interval(certainty.interval);
                certainty.replica_id = self.replica_id;
                certainty.follows_end |= self.follows_end;
            }
            // Its rule was replaced.
            None if alert.evidence_id().is_some() => {
                let certainty = alert.certainty_mut();
                certainty.id = None;
                certainty.replica_id = None;
            }
            None => {}
        }
    }
}
