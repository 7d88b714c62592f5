//! The Watchdog alerts of a sender, one for each Prometheus behind it. They show whether an alert
//! can have ended because its Prometheus stopped.

use std::ops::Range;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{SenderState, TrackedAlert};
use crate::labels::packed::PackedLabels;
use crate::policy::Policy;
use crate::time::Timestamp;
use crate::webhook::evidence::Report;
use crate::webhook::{Alert, Status};

/// The external labels by which replicas of one Prometheus differ.
pub(crate) const REPLICA_LABELS: [&str; 3] = ["replica", "prometheus_replica", "__replica__"];

/// How long Prometheus must run until an alert that it forgot fires again. It restores a `for` of
/// ten minutes or more.
pub(crate) const LONG_ENOUGH: Duration = Duration::from_secs(15 * 60);
/// How long the end of an alert without evidence waits in a pair. A machine that was frozen or cut
/// off ends its alerts wrongly. The other Prometheus sends them again within 75 seconds, and
/// Alertmanager passes that on within 75 more.
pub(crate) const SHARED_END_WAIT: Duration = Duration::from_secs(180);
/// How long after its start Alertmanager may still lack an alert: Prometheus sends it within 75
/// seconds, and the router asks once a minute.
const REFILLED_WITHIN: Duration = Duration::from_secs(180);
/// The intervals of a frequent Watchdog alert. A shorter one is that between the copies of two
/// Alertmanagers.
pub(super) const FREQUENT: Range<Duration> = Duration::from_secs(45)..Duration::from_secs(200);
/// The most Watchdog alerts of one sender that are stored.
const MAX_WATCHDOGS: usize = 16;
/// A Watchdog alert that is overdue for this long was removed.
const REMOVED_AFTER: Duration = Duration::from_secs(24 * 3600);
/// Evidence that is older than known evidence by more than this is no late copy: the clock of
/// Prometheus was set back.
const LATE_COPY: Duration = Duration::from_secs(15 * 60);

/// Whether evidence of this time must not undo what is known.
pub(crate) fn is_outdated(evaluated: Timestamp, known: Timestamp) -> bool {
    evaluated < known && known.since(evaluated) < LATE_COPY
}

/// One Watchdog alert.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Watchdog {
    labels: PackedLabels,
    /// When its Prometheus started, by the sender's clock.
    started: Timestamp,
    /// The time of its newest evidence, by the sender's clock.
    pub(crate) evaluated: Option<Timestamp>,
    /// When it last arrived firing.
    pub(crate) arrived_at: Timestamp,
    /// When it came back after an interruption; `None` if none was seen.
    pub(crate) back_at: Option<Timestamp>,
    has_ended: bool,
}

impl Watchdog {
    /// A Watchdog alert that arrived at `at`.
    pub(crate) fn new(watchdog: &Alert, report: Option<&Report<'_>>, at: Timestamp) -> Self {
        Self {
            labels: PackedLabels::from(&watchdog.labels),
            started: report.map_or(watchdog.starts_at, |report| report.started),
            evaluated: report.map(|report| report.evaluated),
            arrived_at: at,
            back_at: None,
            has_ended: watchdog.status == Status::Resolved,
        }
    }

    /// Whether it may come from the same Prometheus as an alert, or from a replica of it: their
    /// external labels agree.
    pub(crate) fn covers(&self, alert: &TrackedAlert) -> bool {
        let is_external = |name: &str| {
            !["alertname", "severity"].contains(&name) && !REPLICA_LABELS.contains(&name)
        };
        let mut external = self.labels.iter().filter(|(name, _)| is_external(name));
        external.all(|(name, value)| alert.labels.get(name).is_none_or(|own| own == value))
    }

    /// The new `back_at` when this Watchdog alert arrives after a gap. Alertmanager may have
    /// restarted in the gap, and may still lack the other alerts. So the gap does not count towards
    /// the last [`REFILLED_WITHIN`] of the wait for [`LONG_ENOUGH`], unless that last part had
    /// begun before the gap.
    fn back_at_after_gap(&self, at: Timestamp) -> Option<Timestamp> {
        let back_at = self.back_at?;
        let most = LONG_ENOUGH.saturating_sub(REFILLED_WITHIN);
        let was_waiting = self.arrived_at.since(back_at) < most;
        Some(if was_waiting {
            back_at.after(at.since(back_at).saturating_sub(most))
        } else {
            back_at
        })
    }

    /// Moves the times by the router's clock.
    pub(crate) fn shift(&mut self, by_ms: i64) {
        self.arrived_at = self.arrived_at.shifted(by_ms);
        self.back_at = self.back_at.map(|at| at.shifted(by_ms));
    }
}

/// The Watchdog alerts of a sender at one time.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watchdogs {
    /// Each with whether it still arrives.
    all: Vec<(Watchdog, bool)>,
    /// They arrive every few minutes, so it is possible to wait for the next.
    pub(crate) are_frequent: bool,
    /// Two Prometheus may be behind one of them, so it does not show that the one runs that has
    /// dropped an alert.
    pub(crate) are_shared: bool,
}

impl Watchdogs {
    /// Whether the Prometheus of an alert has sent a Watchdog alert lately.
    pub(crate) fn watch(&self, alert: &TrackedAlert) -> bool {
        self.all.iter().any(|(watchdog, _)| watchdog.covers(alert))
    }

    /// Whether that of this project's rules still arrives.
    pub(crate) fn show_rules(&self) -> bool {
        self.all
            .iter()
            .any(|(watchdog, runs)| *runs && watchdog.evaluated.is_some())
    }

    /// Those of the Prometheus of an alert that still arrive. Only this project's shows a short
    /// restart, so it is preferred.
    pub(crate) fn running<'a>(
        &'a self,
        alert: &'a TrackedAlert,
    ) -> impl Iterator<Item = &'a Watchdog> {
        let covering = || {
            self.all
                .iter()
                .filter(|(watchdog, runs)| *runs && watchdog.covers(alert))
        };
        let has_evidence = covering().any(|(watchdog, _)| watchdog.evaluated.is_some());
        let preferred =
            covering().filter(move |(watchdog, _)| watchdog.evaluated.is_some() == has_evidence);
        preferred.map(|(watchdog, _)| watchdog)
    }

    /// Whether a label tells one Prometheus from another that is no replica of it.
    pub(crate) fn is_external(&self, name: &str) -> bool {
        !REPLICA_LABELS.contains(&name)
            && self
                .all
                .iter()
                .any(|(watchdog, _)| watchdog.labels.get(name).is_some())
    }

    /// Those that run, and have done so since the alert began or for long enough.
    pub(crate) fn steady<'a>(
        &'a self,
        alert: &'a TrackedAlert,
        at: Timestamp,
    ) -> impl Iterator<Item = &'a Watchdog> {
        self.running(alert).filter(move |watchdog| {
            let ran_until = if self.are_frequent {
                watchdog.arrived_at
            } else {
                at
            };
            watchdog.back_at.is_none_or(|back_at| {
                alert.senders_start() >= back_at || ran_until.since(back_at) >= LONG_ENOUGH
            })
        })
    }
}

impl SenderState {
    /// Its Watchdog alerts at `at`.
    pub(crate) fn watchdogs(&self, policy: &Policy, at: Timestamp) -> Watchdogs {
        let timeout = self.watchdog_timeout(policy);
        let recent = self
            .watchdog_alerts
            .iter()
            .filter(|known| at.since(known.arrived_at) < timeout + REMOVED_AFTER);
        let runs = |known: &Watchdog| !known.has_ended && at.since(known.arrived_at) < timeout;
        let all = recent.map(|known| (known.clone(), runs(known))).collect();
        Watchdogs {
            all,
            are_frequent: self.has_frequent_watchdog(),
            are_shared: policy.is_pair(),
        }
    }

    fn has_frequent_watchdog(&self) -> bool {
        self.watchdog_intervals()
            .any(|interval| FREQUENT.contains(&interval))
    }

    /// Whether this project's Watchdog alert has arrived, and no other.
    pub(crate) fn has_only_our_watchdog(&self) -> bool {
        !self.watchdog_alerts.is_empty()
            && self
                .watchdog_alerts
                .iter()
                .all(|watchdog| watchdog.evaluated.is_some())
    }

    /// Records a Watchdog alert, firing or resolved. Returns it if it fires and is no late copy.
    pub(crate) fn record_watchdog(
        &mut self,
        watchdog: &Alert,
        report: Option<&Report<'_>>,
        policy: &Policy,
        at: Timestamp,
    ) -> Option<Watchdog> {
        let timeout = self.watchdog_timeout(policy);
        let mut new = Watchdog::new(watchdog, report, at);
        // Another project's Watchdog alert may have the same labels.
        let is_same = |known: &Watchdog| {
            known.labels == new.labels && known.evaluated.is_some() == report.is_some()
        };
        if let Some(index) = self.watchdog_alerts.iter().position(is_same) {
            let known = &self.watchdog_alerts[index];
            if new
                .evaluated
                .zip(known.evaluated)
                .is_some_and(|(new, known)| is_outdated(new, known))
            {
                return None;
            }
            let was_away = known.has_ended || at.since(known.arrived_at) >= timeout;
            // Two Alertmanagers may disagree about the start.
            let has_restarted = new.started > known.started;
            // Of two Prometheus, either may have sent it last, so a start may be noticed hours
            // later.
            let ran_ms = match new.evaluated {
                Some(now) if policy.is_pair() && !was_away => now.0 - new.started.0,
                _ => 0,
            };
            let is_back = was_away || has_restarted;
            new.back_at = if is_back && ran_ms > 0 {
                known.back_at.max(Some(at.shifted(-ran_ms)))
            } else if is_back {
                Some(at.shifted(-ran_ms))
            } else if self.has_frequent_watchdog() && at.since(known.arrived_at) >= FREQUENT.end {
                known.back_at_after_gap(at)
            } else {
                known.back_at
            };
            new.started = if was_away {
                new.started
            } else {
                new.started.max(known.started)
            };
            self.watchdog_alerts.remove(index);
        }
        self.watchdog_alerts.push(new.clone());
        self.watchdog_alerts
            .drain(..self.watchdog_alerts.len().saturating_sub(MAX_WATCHDOGS));
        if new.has_ended { None } else { Some(new) }
    }
}
