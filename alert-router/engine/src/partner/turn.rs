//! When a router sends what its partner has not sent.

use std::time::Duration;

use super::report::PartnerTarget;
use super::told::told;
use super::view::PartnerView;
use crate::names::TargetName;
use crate::notification::Kind;
use crate::plan::{self, Candidate, Next};
use crate::policy::{Policy, Severity};
use crate::state::certainty::Reason;
use crate::state::watchdog::SHARED_END_WAIT;
use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;
use crate::traits::AlertKind;

/// How long the standby leaves a notification to the primary.
const WAIT: Duration = Duration::from_secs(20);
/// The same while it is not clear whether the primary is down.
const LONG_WAIT: Duration = Duration::from_secs(40);
/// The same for a critical alert while the primary works through a storm.
const URGENT_STORM_WAIT: Duration = Duration::from_secs(60);
/// The same for other notifications in a storm.
const STORM_WAIT: Duration = Duration::from_secs(10 * 60);
/// After a machine is back, Prometheus and Alertmanager need some time to correct what they have
/// said meanwhile.
const BACK_WAIT: Duration = Duration::from_secs(5 * 60);
/// After a boot, the first alerts of Prometheus arrive within this time, and so does the end of one
/// that was wrong.
const ECHO_WAIT: Duration = Duration::from_secs(150);
/// How long an alert from old samples waits after Alertmanager has dropped it. This is long enough
/// for another reboot of Prometheus.
const LOST_ECHO_WAIT: Duration = Duration::from_secs(30 * 60);

/// The notification for `target` at `now`. Without a `view` the partner must be asked first.
pub(crate) fn next(
    state: &State,
    policy: &Policy,
    (target, now, max_single): (&TargetName, Timestamp, usize),
    view: Option<&PartnerView>,
) -> Next {
    if !policy.is_pair() || !policy.is_audible(target) {
        return plan::next(state, policy, target, now, max_single);
    }
    let Some(view) = view else { return Next::Idle };
    let Some(turn) = Turn::at(target, state, policy, view) else {
        return plan::next(state, policy, target, now, max_single);
    };
    // The reason comes before what follows from it.
    let is_report = |candidate: &Candidate<'_>| candidate.group.is_about_partner();
    let only_report = |candidate: &Candidate<'_>| {
        let pending = &candidate.pending;
        // A report that fails must not hold back the alerts.
        if is_report(candidate) && pending.kind.is_new_alert() && pending.failures == 0 {
            return Some(now);
        }
        None
    };
    if turn.is_down
        && let report @ Next::Notification(_) =
            plan::next_of(state, policy, (target, now, max_single), &only_report)
    {
        return report;
    }
    let mut next = plan::next_of(
        state,
        policy,
        (target, now, max_single),
        &|candidate| match turn.begins_at(view, candidate) {
            _ if is_report(candidate) => Some(now),
            at if at > now => Some(at),
            // The partner has sent it, which the next event records.
            _ if told(view, policy, target, candidate).is_some() => None,
            at => Some(at),
        },
    );
    if let Next::Notification(notification) = &mut next {
        let groups = notification
            .groups
            .iter()
            .filter_map(|notified| state.groups.get(&notified.group));
        let is_shared = groups.clone().any(|group| !group.is_about_partner());
        // A machine that returns brings alerts about its own absence, and echoes. Once these are
        // over, they need no sound.
        let is_old = |group: &Group| {
            is_about_a_router(group)
                || group
                    .alerts
                    .iter()
                    .all(|alert| echo_wait(view, alert).is_some())
        };
        notification.quiet |= notification.kind == Kind::ResolvedLate && groups.clone().all(is_old);
        notification.possibly_repeated |=
            notification.edits.is_none() && is_shared && turn.is_in_doubt();
    }
    next
}

/// Since when the oldest notification for `target` is due. The time for which a pair holds it back
/// on purpose does not count.
pub(crate) fn oldest_due(
    state: &State,
    policy: &Policy,
    (target, now): (&TargetName, Timestamp),
    view: &PartnerView,
) -> Option<Timestamp> {
    let turn = Turn::at(target, state, policy, view);
    let due_since = |candidate: &Candidate<'_>| match &turn {
        Some(turn) if !candidate.group.is_about_partner() => {
            candidate.pending.since.max(turn.begins_at(view, candidate))
        }
        _ => candidate.pending.since,
    };
    let all = plan::candidates(state, policy, target, now, Timestamp(i64::MAX));
    all.iter()
        .map(due_since)
        .filter(|since| *since <= now)
        .min()
}

/// How long an end waits that the partner disputes. The alert may have fired again while this
/// router was frozen. And without evidence, the Prometheus of either machine may have been cut off
/// from an exporter.
fn disputed_until(view: &PartnerView, Candidate { id, group, .. }: &Candidate<'_>) -> Timestamp {
    let can_be_disputed = !group.episode.open && !group.is_own() && view.targets.is_some();
    let closed_at = match group.episode.closed_at {
        Some(closed_at) if can_be_disputed => closed_at,
        _ => return Timestamp::default(),
    };
    let without_evidence = || {
        group
            .alerts
            .iter()
            .filter(|alert| alert.evidence_id().is_none())
    };
    let partner_sees_fault = |alert: &TrackedAlert| {
        let mut seen = view.groups(id, group).filter(|known| known.sees_fault);
        seen.any(|known| known.firing_of(alert).is_some_and(|(_, lasts)| lasts))
    };
    let fires_again = |alert: &TrackedAlert| {
        let mut firings = view
            .groups(id, group)
            .filter_map(|known| known.firing_of(alert));
        firings
            .any(|(starts_at, lasts)| lasts && alert.ended_at.is_some_and(|end| starts_at >= end))
    };
    if without_evidence().any(partner_sees_fault) || group.alerts.iter().any(fires_again) {
        closed_at.max(view.answers_since).after(BACK_WAIT)
    } else if without_evidence().any(TrackedAlert::was_dropped) {
        // A machine that returns sends its wrong ends to the other one too, so at first the
        // agreement of both proves nothing.
        view.answers_since.after(SHARED_END_WAIT)
    } else {
        Timestamp::default()
    }
}

/// Until its first scrape, a Prometheus that returns still sees the faults that were repaired while
/// it was away. Returns until when an alert waits that may be such an echo.
fn echo_wait(view: &PartnerView, alert: &TrackedAlert) -> Option<Timestamp> {
    let certainty = alert.certainty();
    if !certainty.follows_end {
        return None;
    }
    // Alertmanager may drop an echo and not report its end. If the fault is real, either Prometheus
    // sends it again.
    if let Some(doubt) = certainty.doubt.filter(|doubt| doubt.reason == Reason::Lost) {
        return Some(doubt.noticed_at.after(LOST_ECHO_WAIT));
    }
    let came_with_return =
        (view.answers_since..view.answers_since.after(ECHO_WAIT)).contains(&alert.received_at);
    if came_with_return {
        return Some(alert.received_at.after(ECHO_WAIT));
    }
    None
}

/// A message waits if all its new alerts may be such echoes.
fn echo_until(view: &PartnerView, Candidate { group, pending, .. }: &Candidate<'_>) -> Timestamp {
    if !pending.kind.is_new_alert() {
        return Timestamp::default();
    }
    let new = group
        .firing()
        .filter(|alert| alert.fired_revision > pending.announced);
    new.map(|alert| echo_wait(view, alert).unwrap_or_default())
        .min()
        .unwrap_or_default()
}

/// Whether Prometheus says with this group that one of the routers is down.
fn is_about_a_router(group: &Group) -> bool {
    let mut labels = group.alerts.iter().map(|alert| &alert.labels);
    !group.alerts.is_empty() && labels.all(|labels| AlertKind::AboutPartner.fits(labels))
}

struct Turn {
    is_standby: bool,
    /// `None` if the partner has not answered.
    theirs: Option<PartnerTarget>,
    is_down: bool,
}

impl Turn {
    /// `None` if only this router sends to the target.
    fn at(target: &TargetName, state: &State, policy: &Policy, view: &PartnerView) -> Option<Turn> {
        if !policy.is_pair() || !policy.is_audible(target) {
            return None;
        }
        let theirs = match &view.targets {
            Some(targets) => Some(*targets.get(target)?),
            None => None,
        };
        Some(Turn {
            is_standby: policy.is_standby(),
            theirs,
            is_down: view.is_away || state.is_partner_down(),
        })
    }

    /// From when on this router may send a notification.
    fn begins_at(&self, view: &PartnerView, candidate: &Candidate<'_>) -> Timestamp {
        self.due_at(candidate, echo_until(view, candidate))
            .max(disputed_until(view, candidate))
    }

    /// The standby's wait begins when the primary's ends, at `held_until`.
    fn due_at(&self, candidate: &Candidate<'_>, held_until: Timestamp) -> Timestamp {
        let pending = &candidate.pending;
        let is_urgent = pending.severity == Severity::Critical && pending.kind.is_new_alert();
        let wait = match self.theirs {
            _ if !self.is_standby => Duration::ZERO,
            None if self.is_down => Duration::ZERO,
            None => LONG_WAIT,
            Some(PartnerTarget {
                waiting: true,
                delivered: true,
                failing: false,
                ..
            }) => {
                if is_urgent {
                    URGENT_STORM_WAIT
                } else {
                    STORM_WAIT
                }
            }
            Some(_) => WAIT,
        };
        let is_refuted = self.theirs.is_some()
            && pending.kind.is_new_alert()
            && is_about_a_router(candidate.group);
        match if is_refuted { wait + BACK_WAIT } else { wait } {
            Duration::ZERO => held_until,
            wait => pending.since.max(held_until).after(wait),
        }
    }

    /// Whether the partner may send the same.
    fn is_in_doubt(&self) -> bool {
        let is_sending = |theirs: PartnerTarget| {
            theirs.in_flight || theirs.delivered || (theirs.failing && theirs.waiting)
        };
        self.is_standby || self.theirs.is_none_or(is_sending)
    }
}
