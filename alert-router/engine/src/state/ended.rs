//! The alerts of a sender that ended lately. The engine may end an alert before Alertmanager does,
//! or without it, so webhooks about it still arrive.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::TrackedAlert;
use super::certainty::Ending;
use super::watchdog::is_outdated;
use crate::time::Timestamp;
use crate::webhook::evidence::{Evidence, Finding};
use crate::webhook::{Alert, Status};

/// The most alerts that are stored.
const MAX_ENDED: usize = 512;
/// How long Prometheus takes its last sample as the present value.
const LOOKBACK: Duration = Duration::from_secs(5 * 60);

/// The last end of each alert, by fingerprint.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct EndedAlerts(BTreeMap<String, Ended>);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Ended {
    /// The `startsAt` of the sender.
    starts_at: Timestamp,
    /// The time of the newest evidence about it.
    evaluated: Timestamp,
    /// A person has closed it.
    by_person: bool,
    /// Alertmanager may not have sent its end: it was silenced, the router inferred the end, or
    /// the webhook came so late that Alertmanager may have given it up.
    #[serde(
        rename = "was_suppressed",
        default,
        skip_serializing_if = "std::ops::Not::not"
    )]
    is_unsent: bool,
    /// When health or the removal of its thing was seen, by the sender's clock.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    proven_at: Option<Timestamp>,
}

impl EndedAlerts {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Remembers an end.
    pub(crate) fn record(&mut self, alert: &TrackedAlert, is_unsent: bool) {
        let by_person = alert.certainty().by_person;
        // Neither a person nor missing reports show what the data says.
        let proven_at = if by_person || alert.ending() == Ending::NoLongerReported {
            None
        } else {
            alert.ended_at
        };
        let ended = Ended {
            starts_at: alert.senders_start(),
            evaluated: alert.newest_evidence(),
            by_person,
            is_unsent,
            proven_at,
        };
        self.insert(&alert.key.fingerprint, ended);
    }

    /// Remembers an alert that is tracked under another fingerprint, so that a late webhook about
    /// its end is no news.
    pub(crate) fn record_copy(&mut self, copy: &Alert) {
        let ended = Ended {
            starts_at: copy.starts_at,
            ..Ended::default()
        };
        self.insert(&copy.fingerprint, ended);
    }

    /// If there are too many, the oldest is forgotten, and last one that a person made.
    fn insert(&mut self, fingerprint: &str, ended: Ended) {
        if self.0.len() >= MAX_ENDED {
            let oldest = self
                .0
                .iter()
                .min_by_key(|(_, ended)| (ended.by_person, ended.evaluated.max(ended.starts_at)));
            if let Some(fingerprint) = oldest.map(|(fingerprint, _)| fingerprint.clone()) {
                self.0.remove(&fingerprint);
            }
        }
        self.0.insert(fingerprint.to_owned(), ended);
    }

    /// Whether Alertmanager may not have sent the last end of an alert.
    pub(crate) fn is_unsent(&self, fingerprint: &str) -> bool {
        self.0.get(fingerprint).is_some_and(|ended| ended.is_unsent)
    }

    /// The alert fires again.
    pub(crate) fn forget(&mut self, fingerprint: &str) {
        self.0.remove(fingerprint);
    }

    /// Whether an alert with evidence began while samples from before its last end still counted.
    pub(crate) fn is_within_lookback(&self, alert: &Alert) -> bool {
        let end = self
            .0
            .get(&alert.fingerprint)
            .and_then(|ended| ended.proven_at);
        end.is_some_and(|end| alert.starts_at.since(end) < LOOKBACK)
            && Evidence::of(alert).is_some()
    }

    /// Whether a webhook says nothing about an alert that is newer than its end.
    pub(crate) fn is_over(&self, alert: &Alert) -> bool {
        let Some(ended) = self.0.get(&alert.fingerprint) else {
            return false;
        };
        let is_same_firing = alert.starts_at == ended.starts_at;
        let Some(evidence) = Evidence::of(alert) else {
            return is_same_firing && alert.status == Status::Resolved;
        };
        let was_seen_since =
            evidence.finding == Finding::Fault || evidence.last_seen > ended.evaluated;
        let is_older = evidence.evaluated == ended.evaluated
            || is_outdated(evidence.evaluated, ended.evaluated);
        match alert.status {
            _ if ended.by_person && !was_seen_since => true,
            // A second Prometheus was away at the end, and still remembers the fault.
            _ if evidence.finding != Finding::Fault
                && Some(evidence.last_seen) < ended.proven_at =>
            {
                true
            }
            Status::Resolved => is_same_firing || is_older,
            Status::Firing => is_same_firing && is_older,
        }
    }
}
