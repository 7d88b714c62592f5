//! What a router has learned from its partner. Only what changes its own state is an event, so the
//! journal holds no copy of the partner's. Times are by the own clock, unless they are said to be
//! the sender's.

use serde::{Deserialize, Serialize};

use crate::ending::Ending;
use crate::names::{AlertKey, GroupId, TargetName};
use crate::notification::MainMessage;
use crate::policy::Severity;
use crate::reaction::WatchedMessage;
use crate::time::Timestamp;

/// What the partner knows, and this router does not.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PartnerNews {
    /// By host, the oldest first.
    pub(crate) maintenance: Vec<(String, MaintenanceOrder)>,
    pub(crate) acknowledged: Vec<(GroupAt, Acknowledgement)>,
    pub(crate) ended: Vec<(GroupAt, End)>,
    pub(crate) told: Vec<(GroupAt, Told)>,
    /// The partner's messages and their reactions.
    pub(crate) watched: Vec<(GroupId, WatchedMessage)>,
}

/// A group as it was when it was compared.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct GroupAt {
    pub(crate) id: GroupId,
    pub(crate) episode: u64,
    pub(crate) revision: u64,
}

/// What a person last said about the maintenance of a host.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MaintenanceOrder {
    /// Of two orders, the one with the higher version counts.
    pub(crate) version: i64,
    pub(crate) until: Timestamp,
    /// Nothing had its name, so it gets no notice.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_unknown: bool,
}

/// What a person last said about working on a group.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Acknowledgement {
    /// Of two, the one with the higher version counts.
    pub(crate) version: i64,
    /// `None` if it no longer holds.
    pub(crate) since: Option<Timestamp>,
}

/// How an episode ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct End {
    pub(crate) ending: Ending,
    /// By the sender's clock.
    pub(crate) at: Timestamp,
}

/// A notification that need not be sent, because the partner has sent its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Told {
    pub(crate) target: TargetName,
    pub(crate) what: What,
    pub(crate) sent_at: Option<Timestamp>,
    /// The partner's main message, which this router can edit too.
    pub(crate) message: Option<MainMessage>,
    pub(crate) thread_root: Option<String>,
    /// The alerts that this router's own message would have left out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) left_out: Vec<AlertKey>,
}

/// What the partner has sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum What {
    /// The new alerts, or a reminder.
    Announcement {
        severity: Severity,
        /// Its message shows other alerts than fire here.
        is_outdated: bool,
    },
    /// A main message, where this router has none.
    Message,
    /// The edit.
    Content,
    /// That there is no data, or that it is back.
    Data { unknown: bool },
    /// The end.
    End,
}

/// A version that is higher than `known`, and than those of earlier times on either router.
pub(crate) fn next_version(known: i64, at: Timestamp) -> i64 {
    at.0.max(known.saturating_add(1))
}
