//! What the engine has decided, and why. The router stores it in the ledger.

use serde::{Deserialize, Serialize};

use crate::episode::EpisodeNews;
use crate::names::{AlertKey, GroupId, TargetName};

/// One decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decision {
    /// What was decided.
    pub what: DecisionKind,
    /// The group it is about, if any.
    pub group: Option<GroupId>,
    /// The target it is about, if any.
    pub target: Option<TargetName>,
    /// The alerts it is about.
    pub alerts: Vec<AlertKey>,
    /// Why, for people. Never empty.
    pub reason: String,
    /// What is new about episodes, as fields. No code reads `reason`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub episodes: Vec<EpisodeNews>,
}

/// The kinds of decisions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum DecisionKind {
    /// A group began to fire: an episode began.
    Opened,
    /// An alert fires that did not before.
    Fired,
    /// An alert fires again.
    Refired,
    /// An alert ended while others of its group still fire.
    Resolved,
    /// Nothing fires any more: the episode ended.
    Closed,
    /// The sender reports the group as resolved, but it stays open.
    KeptOpen,
    /// An alert is not announced by itself while another one fires that explains it.
    Inhibited,
    /// The alert that explained another one has ended.
    NoLongerInhibited,
    /// Something else holds an alert than before, or it holds until another time.
    Held,
    /// Nothing holds the alerts of a group any more.
    Released,
    /// An episode has got another subject, or a more severe alert. The reason is its text.
    Joined,
    /// What Prometheus saw while the router did not run.
    Meanwhile,
    /// The webhook changed nothing.
    Duplicate,
    /// A webhook, an alert or the outcome of an attempt was ignored.
    Ignored,
    /// A known group has a new group key, because the sender's routes were edited.
    Adopted,
    /// No route leads to a target.
    Unrouted,
    /// A limit was reached, and an alert or group was not stored.
    Dropped,
    /// No webhook has mentioned a group for days, so it is unknown whether it fires.
    Forgotten,
    /// The sender's Watchdog alert arrived.
    Heartbeat,
    /// The machine's clock was set.
    ClockSet,
    /// A sender has sent no webhook for too long.
    SenderSilent,
    /// A silent sender sends webhooks again.
    SenderBack,
    /// A body could not be parsed as a webhook.
    Unreadable,
    /// Messages about a host are held back while a person works on it.
    Maintenance,
    /// The maintenance that held a group ends before its planned time.
    MaintenanceShortened,
    /// A person works on a group of alerts.
    Acknowledged,
    /// A person has given an order about a group. The reason names that person.
    Ordered,
    /// Alertmanager no longer sends the alerts of a group, or sends them again.
    Suppressed,
    /// A reminder became due.
    Reminded,
    /// A notification was started.
    Started,
    /// A notification was delivered.
    Delivered,
    /// A notification failed and will be retried.
    Postponed,
    /// A notification will be retried, although the message may have arrived.
    Repeats,
    /// A notification was given up.
    DeadLetter,
    /// A message that should be edited no longer exists.
    MessageDeleted,
    /// A target was stopped.
    TargetStopped,
    /// A stopped target was started again.
    TargetResumed,
    /// There is no fresh data about an alert. It stays open.
    NoData,
    /// There is fresh data about an alert again.
    DataBack,
    /// The most severe alerts of a group have had no data for minutes.
    Unknown,
    /// A group that was unknown has fresh data again.
    KnownAgain,
    /// The episode ends without a recovery: what it was about is gone. [`DecisionKind::Closed`]
    /// follows.
    Removed,
    /// The episode ends without a recovery: Prometheus says nothing about it any more.
    /// [`DecisionKind::Closed`] follows.
    NoLongerReported,
}

/// The decisions of one event, in the order in which they were made.
#[derive(Default)]
pub(crate) struct DecisionLog(Vec<Decision>);

impl DecisionLog {
    /// Adds a decision. The returned entry is used to add what it is about.
    pub(crate) fn record(&mut self, what: DecisionKind, reason: impl Into<String>) -> Entry<'_> {
        self.0.push(Decision {
            what,
            group: None,
            target: None,
            alerts: Vec::new(),
            reason: reason.into(),
            episodes: Vec::new(),
        });
        let last = self.0.len() - 1;
        Entry(&mut self.0[last])
    }

    /// Where news about episodes is added: to the last decision, if there is one.
    pub(crate) fn episode_news(&mut self) -> Option<&mut Vec<EpisodeNews>> {
        Some(&mut self.0.last_mut()?.episodes)
    }

    pub(crate) fn into_decisions(self) -> Vec<Decision> {
        self.0
    }
}

/// A decision that was just added.
pub(crate) struct Entry<'a>(&'a mut Decision);

impl Entry<'_> {
    pub(crate) fn group(self, group: &GroupId) -> Self {
        self.0.group = Some(group.clone());
        self
    }

    pub(crate) fn target(self, target: &TargetName) -> Self {
        self.0.target = Some(target.clone());
        self
    }

    /// Adds what is new about an episode.
    pub(crate) fn episode_news(self, news: Option<EpisodeNews>) -> Self {
        self.0.episodes.extend(news);
        self
    }

    pub(crate) fn alerts(self, alerts: impl IntoIterator<Item = AlertKey>) {
        self.0.alerts = alerts.into_iter().collect();
    }
}
