//! The engine's state: the alerts of each group, and what each target was sent about them. This
//! module imports nothing that changes, holds, plans or shows the state.
//!
//! [`group`] contains the alerts of a group, [`target`] the state of a target and of its
//! deliveries. `apply` changes the state, `plan` decides what to send next, `render` makes the
//! messages.
//!
//! `inhibitions` finds the alerts that explain others, and `nodes` says how long one waits for its
//! cause. `subject` says when an alert is about another disk or node, `mute` what a 🔕 covers, and
//! `watched` which messages take reactions. `outage` remembers a dead Prometheus or Alertmanager.

mod behaviour;
pub(crate) mod certainty;
pub(crate) mod ended;
mod episode;
mod fetching;
mod firing;
pub(crate) mod group;
pub(crate) mod group_parts;
mod groups;
pub(crate) mod history;
mod index;
mod inhibitions;
pub(crate) mod mute;
pub(crate) mod nodes;
pub(crate) mod outage;
pub(crate) mod partner;
pub(crate) mod period;
mod recorded;
mod resolution;
mod rules_by_name;
pub(crate) mod short_message;
mod subject;
pub(crate) mod target;
pub(crate) mod timeline;
pub(crate) mod tracked_alert;
pub(crate) mod wait_lengths;
pub(crate) mod waiting;
pub(crate) mod watchdog;
pub(crate) mod watched;

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::names::{AlertRef, AttemptId, GroupId, TargetName};
use crate::policy::Policy;
use crate::time::Timestamp;

pub use behaviour::Behaviour;
pub(crate) use group::Group;
pub(crate) use groups::Groups;
pub(crate) use index::Index;
pub(crate) use inhibitions::{Inhibitions, MAX_TRIED};
use recorded::Recorded;
pub(crate) use target::{DeliveryState, TargetState};
pub(crate) use tracked_alert::TrackedAlert;

/// Everything the engine remembers. The same events always give the same state.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct State {
    /// When the first event arrived. Alerts that ended before are ignored.
    pub(crate) first_event_at: Option<Timestamp>,
    /// When the last event arrived.
    #[serde(skip)]
    pub(crate) last_event_at: Timestamp,
    pub(crate) groups: Groups,
    /// New ids of known groups, whose group key changed when the sender's routes were edited.
    pub(crate) aliases: BTreeMap<GroupId, GroupId>,
    pub(crate) target_states: BTreeMap<TargetName, TargetState>,
    pub(crate) senders: BTreeMap<String, SenderState>,
    /// What is broken between Prometheus and the router, as far as the router has found by asking.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) outage: Option<outage::Outage>,
    /// Hosts that a person works on, and until when.
    #[serde(default)]
    pub(crate) maintenance: BTreeMap<String, Timestamp>,
    /// When the router was last started.
    #[serde(default)]
    pub(crate) started_at: Timestamp,
    /// New alerts were refused for lack of room, and there has been no room since.
    pub(crate) table_full: bool,
    /// Differs from the default only while the events of an earlier release are replayed.
    #[serde(flatten)]
    pub(crate) behaviour: Behaviour,
    /// The end of an alert without evidence waits until Prometheus has said whether its scrape
    /// target is up.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) asks_prometheus: bool,
    /// The targets whose reactions are read.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) reaction_targets: Vec<TargetName>,
    /// The day for which each target last got the weekly report.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) weekly_reports: BTreeMap<TargetName, String>,
    /// The message with which a new installation says what it watches has not been sent yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) owes_first_message: bool,
    #[serde(default, skip_serializing_if = "partner::PartnerState::is_empty")]
    pub(crate) partner: partner::PartnerState,
    #[serde(skip)]
    pub(crate) index: Index,
    #[serde(skip)]
    pub(crate) inhibitions: Inhibitions,
    #[serde(skip)]
    pub(crate) recorded: Recorded,
}

/// The sender of the router's own alerts. No sender can have this name, because names contain no
/// space.
pub(crate) const OWN_SENDER: &str = "alert router";

/// The state of a sender.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SenderState {
    /// When its last webhook arrived, or since when one is expected.
    pub(crate) last_webhook_at: Timestamp,
    /// Since when the configuration expects it; `None` if it does not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) expected_since: Option<Timestamp>,
    /// When its Watchdog alert arrived the last few times, the newest last.
    #[serde(default, rename = "watchdogs")]
    pub(crate) watchdog_arrivals: Vec<Timestamp>,
    /// The last times in which its Watchdog alert was missing for too long: start and end.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) gaps: Vec<[Timestamp; 2]>,
    /// An alert says that it sends nothing.
    pub(crate) silent: bool,
    /// Since when only Watchdog alerts of other projects arrive, although this project's is
    /// expected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) without_rules_since: Option<Timestamp>,
    /// Its receivers that send to this router.
    #[serde(default)]
    pub(crate) receivers: Vec<String>,
    /// Its Watchdog alerts, the one that arrived last at the end.
    #[serde(default, rename = "heartbeats", skip_serializing_if = "Vec::is_empty")]
    pub(crate) watchdog_alerts: Vec<watchdog::Watchdog>,
    #[serde(default, skip_serializing_if = "ended::EndedAlerts::is_empty")]
    pub(crate) ended: ended::EndedAlerts,
    /// `None` if the router has never fetched its alerts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) fetching: Option<fetching::Fetching>,
}

/// One timeout of a sender.
#[derive(Clone, Copy)]
pub(crate) struct SenderTimeout {
    /// When the expected webhook or Watchdog alert last arrived.
    pub(crate) since: Timestamp,
    /// When the sender counts as silent.
    pub(crate) expires_at: Timestamp,
}

/// From so many arrivals the interval of a Watchdog alert is learned. For a frequent one, two are
/// enough.
const ARRIVALS: usize = 4;
/// The interval until it is learned: the longest one that is common, that of the Helm chart
/// kube-prometheus-stack.
const USUAL_INTERVAL: Duration = Duration::from_secs(12 * 3600);
/// So many intervals may pass without a Watchdog alert, unless the policy says how long.
const MISSED: u32 = 3;
/// A shorter gap may be a reboot of the sender.
const SHORTEST_TIMEOUT: Duration = Duration::from_secs(600);

impl SenderState {
    /// Remembers a receiver, unless there are many already.
    pub(crate) fn record_receiver(&mut self, receiver: &str) {
        const MAX_RECEIVERS: usize = 8;
        if self.receivers.len() < MAX_RECEIVERS
            && !self.receivers.iter().any(|known| known == receiver)
        {
            self.receivers.push(receiver.to_owned());
        }
    }

    /// The Watchdog alert has arrived.
    pub(crate) fn record_watchdog_arrival(&mut self, at: Timestamp, policy: &Policy) {
        const MAX_GAPS: usize = 64;
        self.gaps.extend(self.open_gap(at, policy));
        self.gaps.drain(..self.gaps.len().saturating_sub(MAX_GAPS));
        self.watchdog_arrivals.push(at);
        let old = self.watchdog_arrivals.len().saturating_sub(ARRIVALS);
        self.watchdog_arrivals.drain(..old);
    }

    /// The time since its last Watchdog alert, if that is too long.
    fn open_gap(&self, at: Timestamp, policy: &Policy) -> Option<[Timestamp; 2]> {
        let last = *self.watchdog_arrivals.last()?;
        if at.since(last) <= self.watchdog_timeout(policy) {
            return None;
        }
        Some([last, at])
    }

    /// For how long its Watchdog alert was missing between two times.
    pub(crate) fn unwatched(&self, from: Timestamp, now: Timestamp, policy: &Policy) -> Duration {
        let gaps = self.gaps.iter().copied().chain(self.open_gap(now, policy));
        gaps.map(|[start, end]| end.since(start.max(from))).sum()
    }

    fn watchdog_intervals(&self) -> impl Iterator<Item = Duration> {
        self.watchdog_arrivals
            .iter()
            .zip(self.watchdog_arrivals.iter().skip(1))
            .map(|(one, next)| next.since(*one))
    }

    /// How long the Watchdog alert may be missing. One that arrives every minute is missed sooner
    /// than one that is repeated twice a day. The longest of the last intervals counts, because two
    /// Alertmanagers may send copies shortly after one another.
    fn watchdog_timeout(&self, policy: &Policy) -> Duration {
        // Two alerts that begin one after the other may be a minute apart, however seldom they are
        // repeated.
        let is_frequent = |interval: &Duration| {
            self.watchdog_alerts.len() == 1 && watchdog::FREQUENT.contains(interval)
        };
        let is_learned =
            |interval: &Duration| self.watchdog_arrivals.len() == ARRIVALS || is_frequent(interval);
        let interval = self
            .watchdog_intervals()
            .max()
            .filter(is_learned)
            .unwrap_or(USUAL_INTERVAL);
        policy
            .watchdog_after
            .unwrap_or((interval * MISSED).max(SHORTEST_TIMEOUT))
    }

    /// Since when a router that started at `started_at` has waited for it without a break.
    pub(crate) fn watched_since(&self, started_at: Timestamp) -> Timestamp {
        started_at.max(self.expected_since.unwrap_or_default())
    }

    /// The timeouts that apply to the sender `name`: for any webhook, and for its Watchdog alert.
    /// They start anew when the router does, which could not receive anything before.
    pub(crate) fn timeouts(
        &self,
        name: &str,
        policy: &Policy,
        started_at: Timestamp,
    ) -> impl Iterator<Item = SenderTimeout> {
        let webhook = policy
            .silent_after
            .get(name)
            .map(|timeout| (self.last_webhook_at, *timeout));
        let last = match self.watchdog_arrivals.last() {
            Some(last) => Some(*last),
            // The first one is due from the start, if the policy says that it must come.
            None if policy.awaits_watchdog(name) => Some(started_at),
            None => None,
        };
        let watchdog = last.map(|last| (last, self.watchdog_timeout(policy)));
        let timeouts = webhook.into_iter().chain(watchdog);
        timeouts.map(move |(since, timeout)| SenderTimeout {
            since,
            expires_at: since.max(started_at).after(timeout),
        })
    }

    /// Since when the sender is silent; `None` if no timeout has expired at `at`.
    pub(crate) fn silent_since(
        &self,
        name: &str,
        at: Timestamp,
        policy: &Policy,
        started_at: Timestamp,
    ) -> Option<Timestamp> {
        let expired = self
            .timeouts(name, policy, started_at)
            .filter(|timeout| timeout.expires_at <= at);
        expired.map(|timeout| timeout.since).min()
    }
}

impl State {
    /// The attempts that were started and have no outcome yet.
    pub(crate) fn in_flight(&self) -> Vec<AttemptId> {
        let in_flight = self
            .target_states
            .values()
            .filter_map(|state| state.in_flight.as_ref());
        in_flight
            .map(|notification| notification.attempt.clone())
            .collect()
    }

    /// The group with this id, or the one for which the id is an alias.
    pub(crate) fn group_or_alias(&self, id: &GroupId) -> Option<(&GroupId, &Group)> {
        self.groups
            .get_key_value(id)
            .or_else(|| self.groups.get_key_value(self.aliases.get(id)?))
    }

    /// The alert behind a reference, if it fires.
    pub(crate) fn firing(&self, alert: &AlertRef) -> Option<&TrackedAlert> {
        let group = self.groups.get(&alert.group)?;
        group.firing().find(|firing| firing.key == alert.key)
    }

    /// The groups of the router's own alerts.
    pub(crate) fn own_groups(&self) -> impl Iterator<Item = (&GroupId, &Group)> {
        let ids = self.index.own_alerts.iter();
        ids.filter_map(|id| self.groups.get_key_value(id))
    }

    /// The open groups that say that a partner does not answer.
    pub(crate) fn alerts_about_partner(&self) -> impl Iterator<Item = (&GroupId, &Group)> {
        self.own_groups()
            .filter(|(_, group)| group.episode.open && group.is_about_partner())
    }

    pub(crate) fn is_partner_down(&self) -> bool {
        self.alerts_about_partner().next().is_some()
    }

    /// The groups about which `target` must still be sent something, and when that may be. The
    /// earliest come first.
    pub(crate) fn unsent(
        &self,
        target: &TargetName,
    ) -> impl Iterator<Item = (Timestamp, &GroupId, &Group)> {
        let unsent = self
            .index
            .unsent
            .get(target)
            .into_iter()
            .flat_map(index::Unsent::in_order);
        unsent.filter_map(|(ready_at, id)| {
            self.groups
                .get_key_value(id)
                .map(|(id, group)| (ready_at, id, group))
        })
    }
}

impl State {
    /// A copy of all that a checkpoint has. No group is copied.
    pub(crate) fn snapshot(&self) -> Self {
        Self {
            groups: self.groups.clone(),
            aliases: self.aliases.clone(),
            target_states: self.target_states.clone(),
            senders: self.senders.clone(),
            outage: self.outage.clone(),
            maintenance: self.maintenance.clone(),
            partner: self.partner.clone(),
            reaction_targets: self.reaction_targets.clone(),
            weekly_reports: self.weekly_reports.clone(),
            index: Index::default(),
            inhibitions: Inhibitions::default(),
            recorded: Recorded::default(),
            ..*self
        }
    }
}
