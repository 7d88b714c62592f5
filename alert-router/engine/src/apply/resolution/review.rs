//! Decides about alerts without a webhook of their own: by the time that has passed, by the
//! Watchdog alert, or because a person says so.

use std::collections::BTreeSet;
use std::time::Duration;

use super::expiry::{END_WAIT, GONE_FOR_GOOD, Lost};
use super::transitions::Transitions;
use crate::apply::Context;
use crate::describe::causes::Causes;
use crate::names::{AlertKey, GroupId};
use crate::policy::Severity;
use crate::scrape::Scrape;
use crate::state::certainty::{Ending, Reason, UNKNOWN_AFTER};
use crate::state::watchdog::{LONG_ENOUGH, SHARED_END_WAIT, Watchdog, Watchdogs, is_outdated};
use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;
use crate::webhook::evidence::{Finding, Report};

/// With two routers a lost alert is reviewed this often. A review that is late by half of that
/// shows that the router did not run, and could not hear them.
const SHARED_REVIEW: Duration = Duration::from_secs(30);
/// The Watchdog alert may be one evaluation behind other rules.
const REPORT_LAG: Duration = Duration::from_secs(30);
/// Right after a start of Prometheus its Watchdog alert lists nothing, or all that it has not
/// scraped yet.
const REPORT_WARM_UP: Duration = Duration::from_secs(120);
/// So long after the last report about an alert, Alertmanager would have dropped it if no
/// Prometheus had it any more.
const TAKEN_OVER_AFTER: Duration = Duration::from_secs(6 * 60);
/// The most processes of Prometheus that are stored for an alert without data.
const MAX_REPORTERS: usize = 8;
/// How often an unknown alert is reviewed at least, for its reminders.
const REVIEW: Duration = Duration::from_secs(10 * 60);

impl State {
    /// The Watchdog alerts of a sender.
    pub(crate) fn watchdogs(&self, context: &Context<'_>, sender: &str) -> Watchdogs {
        self.senders
            .get(sender)
            .map(|sender| sender.watchdogs(context.policy, context.at))
            .unwrap_or_default()
    }

    /// The groups of a sender with a firing alert of some kind.
    pub(super) fn groups_with(
        &self,
        sender: &str,
        is_wanted: impl Fn(&TrackedAlert) -> bool,
    ) -> Vec<GroupId> {
        let groups = self
            .groups
            .iter()
            .filter(|(_, group)| group.origin.sender == sender && group.firing().any(&is_wanted));
        groups.map(|(id, _)| id.clone()).collect()
    }

    /// Lets `judge` decide about each firing alert of some groups, and then reviews those that are
    /// in doubt.
    pub(crate) fn judge(
        &mut self,
        context: &mut Context<'_>,
        ids: &[GroupId],
        judge: impl Fn(&mut TrackedAlert, &mut Transitions),
    ) {
        let mut changed = Vec::new();
        for id in ids {
            let Some(mut group) = self.take_out(id) else {
                continue;
            };
            let watchdogs = self.watchdogs(context, &group.origin.sender);
            let unknown = group.unknown().count();
            let was_away = group
                .review_at
                .is_some_and(|due| context.at.since(due) > SHARED_REVIEW / 2);
            let mut transitions = Transitions::default();
            for alert in group.alerts.iter_mut().filter(|alert| alert.firing) {
                // A router that did not run could not hear the other Prometheus, so it waits anew.
                if was_away
                    && watchdogs.are_shared
                    && alert.is_lost()
                    && alert.evidence_id().is_none()
                    && let Some(doubt) = &mut alert.certainty_mut().doubt
                {
                    doubt.noticed_at = context.at;
                }
                judge(alert, &mut transitions);
                review(
                    alert,
                    &watchdogs,
                    self.asks_prometheus,
                    &mut transitions,
                    context.at,
                );
            }
            self.record_ends(context, &group, &transitions.ended().collect(), true);
            group.conclude(context, id, &transitions, &watchdogs);
            if group.unknown().count() != unknown {
                changed.push(id.clone());
            }
            self.put_back(context.policy, id.clone(), group);
        }
        // Only now, so that an alert is not announced because the one that explains it was judged
        // first.
        self.update_inhibitions(context, ids, u64::MAX);
        self.update_causes(context, &changed);
    }

    /// Reviews the alerts of some groups that are in doubt.
    pub(crate) fn review(&mut self, context: &mut Context<'_>, ids: &[GroupId]) {
        self.judge(context, ids, |_, _| {});
    }

    /// Ends all alerts of some groups now. `why` is for the ledger.
    pub(crate) fn end_all(
        &mut self,
        context: &mut Context<'_>,
        ids: &[GroupId],
        ending: Ending,
        why: &'static str,
    ) {
        let at = context.at;
        self.judge(context, ids, |alert, transitions| {
            transitions.end(alert, (ending, at), why, at);
        });
    }

    /// Remembers ends, so that later webhooks about the same firings are recognised. `is_inferred`
    /// says that no webhook has reported them.
    pub(crate) fn record_ends(
        &mut self,
        context: &Context<'_>,
        group: &Group,
        keys: &BTreeSet<&AlertKey>,
        is_inferred: bool,
    ) {
        let Some(sender) = self.senders.get_mut(&group.origin.sender) else {
            return;
        };
        let ended = group
            .alerts
            .iter()
            .filter(|alert| !alert.firing && keys.contains(&alert.key));
        for alert in ended {
            // Alertmanager gives up a webhook that a frozen router reads only later.
            let is_late = alert
                .ended_at
                .is_some_and(|at| context.at.since(at) >= context.policy.late_after);
            let is_unsent = is_inferred || is_late || group.muting.suppression.is_some();
            if alert.was_followed() || is_unsent {
                sender.ended.record(alert, is_unsent);
            }
        }
    }

    /// The message of a cause lists the alerts that are unknown, so it changes with them.
    pub(crate) fn update_causes(&mut self, context: &mut Context<'_>, changed: &[GroupId]) {
        if changed.is_empty() {
            return;
        }
        let causes = Causes::new(self);
        let groups = changed
            .iter()
            .filter_map(|id| self.groups.get_key_value(id));
        let affected: BTreeSet<GroupId> = groups
            .filter_map(|(id, group)| causes.near(id, group))
            .cloned()
            .collect();
        for id in affected {
            self.update_group(context.policy, &id, |group| {
                group.revisions.record_state_change(context.at)
            });
        }
    }

    /// Applies what a Watchdog alert says about other alerts. Any that arrives may also settle one
    /// that was lost.
    pub(crate) fn apply_report(
        &mut self,
        context: &mut Context<'_>,
        sender: &str,
        watchdog: &Watchdog,
        report: Option<&Report<'_>>,
    ) {
        let at = context.at;
        let is_listed = |alert: &TrackedAlert| {
            alert
                .evidence_id()
                .zip(report)
                .is_some_and(|(id, report)| report.lines.contains_key(id))
        };
        let ids = self.groups_with(sender, |alert| alert.doubt().is_some() || is_listed(alert));
        self.judge(context, &ids, |alert, transitions| {
            // The Watchdog alert of one Prometheus says nothing about the alerts of another.
            if let Some(report) = report
                && watchdog.covers(alert)
            {
                read_report(alert, report, transitions, at);
            }
        });
    }

    /// All alerts of a sender are unknown while it is silent.
    pub(super) fn doubt_silent_sender(
        &mut self,
        context: &mut Context<'_>,
        sender: &str,
        since: Timestamp,
    ) {
        let at = context.at;
        let ids = self.groups_with(sender, |_| self.behaviour.knows_unknown());
        self.judge(context, &ids, |alert, transitions| {
            if alert.doubt().is_none() {
                transitions.raise(
                    alert,
                    Reason::SenderSilent,
                    since.max(alert.received_at),
                    at,
                );
            }
            transitions.show(alert);
        });
    }

    /// The sender is back. It still has its alerts, as far as is known.
    pub(super) fn trust_sender(&mut self, context: &mut Context<'_>, sender: &str) {
        let is_affected = |alert: &TrackedAlert| {
            alert
                .doubt()
                .is_some_and(|doubt| doubt.reason == Reason::SenderSilent)
        };
        let ids = self.groups_with(sender, is_affected);
        self.judge(context, &ids, |alert, transitions| {
            if is_affected(alert) {
                transitions.clear(alert);
            }
        });
    }

    /// A person closes the unknown alerts of a group.
    pub(crate) fn remove_unknown(&mut self, context: &mut Context<'_>, id: &GroupId) {
        let at = context.at;
        self.judge(context, std::slice::from_ref(id), |alert, transitions| {
            if alert.is_unknown() {
                alert.certainty_mut().by_person = true;
                transitions.end(alert, (Ending::Removed, at), "a person has closed it", at);
            }
        });
    }
}

/// Applies the line of a Watchdog alert about an alert, or that there is none.
fn read_report(
    alert: &mut TrackedAlert,
    report: &Report<'_>,
    transitions: &mut Transitions,
    at: Timestamp,
) {
    let Some(line) = alert.evidence_id().map(|id| report.lines.get(id).copied()) else {
        return;
    };
    // A report that may be older than what is known must not undo it.
    if report.evaluated < alert.evaluated().after(REPORT_LAG)
        || is_outdated(report.evaluated, alert.newest_evidence())
    {
        return;
    }
    let is_warm = report.evaluated.since(report.started) >= REPORT_WARM_UP;
    let Some(line) = line else {
        // A complete report lists every alert without data, so this one has data again.
        if report.is_complete
            && is_warm
            && has_alert(report, alert)
            && alert
                .doubt()
                .is_some_and(|doubt| doubt.reason == Reason::NoData)
        {
            alert.certainty_mut().reported = report.evaluated;
            transitions.clear(alert);
        }
        return;
    };
    let (ending, why) = match line.finding {
        _ if line.evaluated <= alert.evaluated() => return,
        Finding::Fault => return,
        Finding::NoData if !is_warm => return,
        Finding::NoData => {
            let certainty = alert.certainty_mut();
            certainty.reported = report.evaluated;
            certainty
                .reported_by
                .retain(|started| *started != report.started);
            certainty.reported_by.insert(0, report.started);
            certainty.reported_by.truncate(MAX_REPORTERS);
            return transitions.no_data(alert, line, at);
        }
        Finding::Healthy => (
            Ending::Recovered,
            "the Watchdog alert says that fresh data shows health",
        ),
        Finding::Removed => (
            Ending::Removed,
            "the Watchdog alert says that what it is about is gone",
        ),
        Finding::SwitchedOff => (
            Ending::SwitchedOff,
            "the Watchdog alert says that a setting has switched it off",
        ),
        Finding::Unproven => (
            Ending::Unproven,
            "the Watchdog alert says that what showed the fault was wiped",
        ),
        Finding::Expired => (
            Ending::NoLongerReported,
            "the Watchdog alert says that there was no data for days",
        ),
    };
    alert.certainty_mut().reported = line.evaluated;
    transitions.end(alert, (ending, line.evaluated), why, at);
}

/// Whether the Prometheus of a report has an alert that it does not list. One that never knew the
/// alert does not list it either.
///
/// It has the alert if it has listed it before, or if it has taken the place of those that did. One
/// that ran beside them is a replica.
fn has_alert(report: &Report<'_>, alert: &TrackedAlert) -> bool {
    let certainty = alert.certainty();
    if certainty.reported_by.is_empty() {
        return true;
    }
    let has_taken_over = report.started >= certainty.reported
        && report.evaluated.since(certainty.reported) >= TAKEN_OVER_AFTER;
    certainty.reported_by.contains(&report.started) || has_taken_over
}

/// Ends a lost alert once that is certain, and shows a doubt that has lasted.
fn review(
    alert: &mut TrackedAlert,
    watchdogs: &Watchdogs,
    asks_prometheus: bool,
    transitions: &mut Transitions,
    at: Timestamp,
) {
    let Some(doubt) = alert.doubt() else { return };
    if doubt.reason == Reason::Lost
        && let Some((end, why)) = (Lost {
            alert,
            doubt,
            watchdogs,
            asks_prometheus,
            at,
        })
        .end()
    {
        return transitions.end(alert, end, why, at);
    }
    // Only Prometheus knows whether data is still missing: Alertmanager does not say that it is
    // back. A pending alert has data.
    let is_pending = alert
        .scraped()
        .is_some_and(|scraped| scraped.answer == Scrape::Pending);
    if doubt.reason != Reason::NoData && !is_pending && at.since(doubt.noticed_at) >= UNKNOWN_AFTER
    {
        transitions.show(alert);
    }
}

impl Group {
    /// Records what was decided, closes the group if nothing fires, and sets the time of the next
    /// review.
    fn conclude(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        transitions: &Transitions,
        watchdogs: &Watchdogs,
    ) {
        transitions.record(context, id, self);
        if transitions.ended().next().is_some()
            && self.firing().next().is_none()
            && self.missing.truncated == 0
        {
            self.close(context, id);
        }
        self.record_unknown(context, id);
        self.record_episode(context, id);
        // Alertmanager repeats no alert that it has lost.
        let is_unrepeated = |alert: &TrackedAlert| {
            alert.severity == Severity::Critical
                && alert
                    .doubt()
                    .is_some_and(|doubt| doubt.reason != Reason::NoData)
        };
        if self.unknown().any(is_unrepeated) && !self.muting.is_suppressed(context.at) {
            self.remind_if_due(context, id, "there is still no data");
        }
        self.remind_if_refused(context, id);
        self.review_at = self.next_review(watchdogs, context.at);
    }

    fn next_review(&self, watchdogs: &Watchdogs, at: Timestamp) -> Option<Timestamp> {
        let times = |alert: &TrackedAlert| {
            let doubt = alert
                .doubt()
                .filter(|doubt| self.episode.open && doubt.reason != Reason::NoData)?;
            let end_wait = match watchdogs.are_shared {
                true => SHARED_END_WAIT.min(at.since(doubt.noticed_at) + SHARED_REVIEW),
                false => END_WAIT,
            };
            let waits = [end_wait, UNKNOWN_AFTER].map(|wait| doubt.noticed_at.after(wait));
            let settled = watchdogs
                .running(alert)
                .filter_map(|watchdog| Some(watchdog.back_at?.after(LONG_ENOUGH)));
            let for_good = alert
                .scraped()
                .map(|scraped| scraped.since.after(GONE_FOR_GOOD));
            waits
                .into_iter()
                .chain(settled)
                .chain(for_good)
                .chain([at.after(REVIEW)])
                .filter(|time| *time > at)
                .min()
        };
        self.firing()
            .filter_map(times)
            .chain(self.reminder.refused.map(|refused| refused.retry_at))
            .min()
    }
}
