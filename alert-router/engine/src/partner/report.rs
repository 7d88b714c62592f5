//! What a router tells its partner. The two may be of different releases, so fields are only added,
//! with a default.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::names::alert_hash;
use crate::names::{GroupId, TargetName, hash};
use crate::notification::{Digest, Kind, MainMessage};
use crate::partner_news::{Acknowledgement, End, MaintenanceOrder};
use crate::plan;
use crate::policy::{PartnerRole, Policy, Severity};
use crate::reaction::{Firings, WatchedMessage};
use crate::state::{Group, State, TargetState, TrackedAlert};
use crate::subject::Subject;
use crate::time::Timestamp;

/// A target that has accepted a message within this time is in use.
const LATELY: Duration = Duration::from_secs(60);

/// The answer of a router to its partner. Times are by its own clock, unless they are said to be
/// the sender's.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartnerReport {
    /// Its role; `None` if it has no partner.
    pub role: Option<PartnerRole>,
    /// When the report was made.
    pub now: Timestamp,
    /// Its targets that make a sound.
    pub targets: BTreeMap<TargetName, PartnerTarget>,
    /// Left out if the partner has it already.
    pub(super) knowledge: Option<Knowledge>,
}

/// How a router is doing with one target.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PartnerTarget {
    /// Notifications are due.
    pub waiting: bool,
    /// One is in flight.
    pub in_flight: bool,
    /// The target has accepted one within the last minute.
    pub delivered: bool,
    /// The last attempt has failed.
    pub failing: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Knowledge {
    /// By [`group_key`].
    pub(super) groups: BTreeMap<String, Vec<KnownGroup>>,
    pub(super) maintenance: BTreeMap<String, MaintenanceOrder>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) weekly_reports: BTreeMap<TargetName, String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct KnownGroup {
    /// The last firing of each alert: the hash of its fingerprint, its start by the sender's clock,
    /// and whether it lasts. Sorted.
    pub(super) alerts: Vec<(u64, Timestamp, bool)>,
    /// Of the alerts that have got another subject while they fire, by the same hash.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) new_subjects: BTreeMap<u64, Subject>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) closed_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) end: Option<End>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) acknowledgement: Option<Acknowledgement>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) watched: Vec<WatchedMessage>,
    /// The alerts that fire, as those messages call them.
    #[serde(skip_serializing_if = "Firings::is_empty")]
    pub(super) watched_firings: Firings,
    /// An alert fires that is not in doubt.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) sees_fault: bool,
    /// Without the targets whose notification it has given up.
    pub(super) targets: BTreeMap<TargetName, KnownDelivery>,
}

/// What one target was sent about a group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct KnownDelivery {
    /// When the last new message was sent; `None` if none was.
    pub(super) sent_at: Option<Timestamp>,
    pub(super) severity: Option<Severity>,
    /// The alerts that a person may not know of. Sorted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) untold: Vec<u64>,
    /// Nothing is left to send.
    pub(super) is_done: bool,
    /// No edit is left to send.
    pub(super) is_current: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) shows_unknown: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) data_sent_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) message: Option<MainMessage>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) thread_root: Option<String>,
}

/// What both routers call a group. Its id may differ: one of them may have taken it from
/// Alertmanager's API.
pub(super) fn group_key(id: &GroupId, group: &Group) -> String {
    let labels = group
        .origin
        .labels
        .iter()
        .flat_map(|(name, value)| [name.as_str(), value.as_str()]);
    if group.origin.labels.is_empty() {
        id.0.clone()
    } else {
        hash(
            [&*group.origin.sender, &group.origin.receiver]
                .into_iter()
                .chain(labels),
        )
    }
}

/// The report at `now`.
pub(crate) fn report(
    state: &State,
    policy: &Policy,
    now: Timestamp,
    with_knowledge: bool,
) -> PartnerReport {
    let target = |(name, target): (&TargetName, &TargetState)| {
        let report = PartnerTarget {
            waiting: !plan::due_since(state, policy, name, now).is_empty(),
            in_flight: target.in_flight.is_some(),
            delivered: target
                .last_delivery_at
                .is_some_and(|at| now.since(at) < LATELY),
            failing: target.consecutive_failures > 0 || target.stop_reason.is_some(),
        };
        (name.clone(), report)
    };
    PartnerReport {
        role: policy.partner.as_ref().map(|partner| partner.role),
        now,
        targets: state
            .target_states
            .iter()
            .filter(|(name, _)| policy.is_audible(name))
            .map(target)
            .collect(),
        knowledge: if with_knowledge {
            Some(knowledge(state, policy))
        } else {
            None
        },
    }
}

fn knowledge(state: &State, policy: &Policy) -> Knowledge {
    let mut groups: BTreeMap<String, Vec<KnownGroup>> = BTreeMap::new();
    for (id, group) in state
        .groups
        .iter()
        .filter(|(_, group)| !group.is_about_partner())
    {
        let targets = state
            .target_states
            .iter()
            .filter(|(name, _)| policy.is_audible(name));
        let targets = targets
            .filter_map(|(name, _)| Some((name.clone(), delivery(state, policy, group, name)?)));

        groups
            .entry(group_key(id, group))
            .or_default()
            .push(KnownGroup {
                alerts: firings(group),
                new_subjects: group
                    .firing()
                    .filter(|alert| alert.has_new_subject)
                    .map(|alert| (alert.firing_id().0, alert.subject()))
                    .collect(),
                // A group that is open again may still have the end of its last episode.
                closed_at: if group.episode.open {
                    None
                } else {
                    group.episode.closed_at
                },
                end: group.end(),
                acknowledgement: acknowledgement(group),
                watched: group.watched.clone(),
                watched_firings: if group.watched.is_empty() {
                    Firings::new()
                } else {
                    group.firings_at(group.revisions.latest)
                },
                sees_fault: group.episode.open
                    && group.firing().any(|alert| alert.doubt().is_none()),
                targets: targets.collect(),
            });
    }
    Knowledge {
        groups,
        maintenance: state.partner.orders.clone(),
        weekly_reports: state.weekly_reports.clone(),
    }
}

/// What a person last said about working on a group; `None` if nobody has said anything.
fn acknowledgement(group: &Group) -> Option<Acknowledgement> {
    let version = group.muting.acknowledgement.version;
    if version <= 0 {
        return None;
    }
    // It no longer holds once another alert has begun.
    let since = group.acknowledged_at();
    Some(Acknowledgement { version, since })
}

/// Of a finished group only the history is left.
fn firings(group: &Group) -> Vec<(u64, Timestamp, bool)> {
    let mut last: BTreeMap<u64, (Timestamp, bool)> = BTreeMap::new();
    if group.alerts.is_empty() {
        last.extend(
            group
                .firings()
                .map(|(alert, starts_at)| (alert, (starts_at, false))),
        );
    }
    for alert in group
        .alerts
        .iter()
        .filter(|alert| !alert.firing)
        .chain(group.firing())
    {
        last.insert(
            alert_hash(&alert.key.fingerprint),
            (alert.senders_start(), alert.firing),
        );
    }
    last.into_iter()
        .map(|(alert, (starts_at, firing))| (alert, starts_at, firing))
        .collect()
}

fn delivery(
    state: &State,
    policy: &Policy,
    group: &Group,
    target: &TargetName,
) -> Option<KnownDelivery> {
    let pending = plan::pending_or_fallback(state, policy, group, target, state.last_event_at)
        .map(|pending| pending.kind);
    let Some(sent) = group.delivery_state(target) else {
        return Some(KnownDelivery {
            is_done: pending.is_none(),
            ..KnownDelivery::default()
        });
    };
    // The partner must not take as sent what was given up here.
    if sent.given_up {
        return None;
    }
    let announces =
        pending.is_some_and(|kind| kind.is_new_alert() || kind == Kind::Digest(Digest::Infos));
    // An info alert joins its group without a message of its own.
    let is_untold = |alert: &&TrackedAlert| {
        let is_news =
            alert.severity > Severity::Info && alert.news_revision() > sent.announced_revision;
        let needs_message = is_news || Some(alert.severity) > sent.sent_severity;
        (alert.fired_revision > sent.announced_revision && (announces || needs_message))
            || sent.withheld.contains(&alert.key)
    };
    let untold = group
        .alerts
        .iter()
        .filter(is_untold)
        .map(|alert| alert_hash(&alert.key.fingerprint));
    let mut untold: Vec<u64> = untold.collect();
    untold.sort_unstable();
    Some(KnownDelivery {
        sent_at: sent.last_message_at(),
        severity: sent.sent_severity,
        untold,
        is_done: pending.is_none(),
        is_current: pending.is_none_or(|kind| kind == Kind::Resolved),
        shows_unknown: sent.shows_unknown,
        data_sent_at: sent.data_sent_at,
        message: sent.main_message.clone(),
        thread_root: sent.thread_root.clone(),
    })
}

impl Knowledge {
    /// Moves the times by the router's clock.
    pub(super) fn shift(&mut self, by_ms: i64) {
        let shift = |at: &mut Timestamp| *at = at.shifted(by_ms);
        self.maintenance
            .values_mut()
            .for_each(|order| shift(&mut order.until));
        for group in self.groups.values_mut().flatten() {
            let since = group
                .acknowledgement
                .iter_mut()
                .flat_map(|acknowledgement| &mut acknowledgement.since);
            since.chain(&mut group.closed_at).for_each(shift);
            let mutes = group.watched.iter_mut().flat_map(|one| &mut one.mute);
            mutes.for_each(|mute| mute.shift(by_ms));
            for sent in group.targets.values_mut() {
                let message = sent
                    .message
                    .iter_mut()
                    .flat_map(|message| [&mut message.posted_at, &mut message.updated_at]);
                message
                    .chain(&mut sent.sent_at)
                    .chain(&mut sent.data_sent_at)
                    .for_each(shift);
            }
        }
    }
}

impl KnownGroup {
    /// The start of its last firing of an alert, and whether that lasts.
    pub(super) fn firing_of(&self, alert: &TrackedAlert) -> Option<(Timestamp, bool)> {
        let index = self
            .alerts
            .binary_search_by_key(&alert_hash(&alert.key.fingerprint), |(alert, ..)| *alert)
            .ok()?;
        self.alerts
            .get(index)
            .map(|(_, starts_at, firing)| (*starts_at, *firing))
    }
}
