//! The state of a target, and what it was sent about each group.

use std::collections::{BTreeSet, VecDeque};

use serde::{Deserialize, Serialize};

use super::short_message::{EndEdit, ShortMessage};
use crate::names::AlertKey;
pub(crate) use crate::notification::MainMessage;
use crate::notification::Notification;
use crate::policy::Severity;
use crate::time::Timestamp;

/// The state of a target. One notification is in flight at a time.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct TargetState {
    /// When the target was first configured. Alerts that fired before are combined into one
    /// message.
    pub(crate) added_at: Timestamp,
    /// The number of the last attempt.
    pub(crate) last_attempt: u64,
    /// The notification in flight.
    pub(crate) in_flight: Option<Box<Notification>>,
    /// The last notification was a retry, so a new one is next.
    pub(crate) last_was_retry: bool,
    pub(crate) consecutive_failures: u32,
    /// No attempt is made before this time.
    pub(crate) not_before: Timestamp,
    /// The reason of the last failure, until a message is delivered.
    pub(crate) failure_reason: Option<String>,
    /// When an outage of the target last ended. Messages that failed before are retried at once.
    pub(crate) recovered_at: Option<Timestamp>,
    /// When the target last accepted a message.
    pub(crate) last_delivery_at: Option<Timestamp>,
    /// Why the target was stopped. Its messages are still tried.
    pub(crate) stop_reason: Option<String>,
    /// The edits that wait until the target has nothing else to be sent, the oldest first.
    #[serde(default, skip_serializing_if = "VecDeque::is_empty")]
    pub(crate) end_edits: VecDeque<EndEdit>,
}

impl TargetState {
    /// The state of a new target.
    pub(crate) fn new(added_at: Timestamp) -> Self {
        Self {
            added_at,
            ..Self::default()
        }
    }
}

/// What a target was sent about one episode of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DeliveryState {
    /// The episode.
    pub(crate) episode: u64,
    /// The last revision of the group that was sent in full; 0 if none was.
    pub(crate) sent_revision: u64,
    /// The revision up to which new alerts were announced by a new message. An edit makes no sound
    /// and announces nothing.
    pub(crate) announced_revision: u64,
    /// The alerts that were held when the last message was sent, and that it therefore left out.
    /// They are not announced, whatever their revision.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) withheld: BTreeSet<AlertKey>,
    /// The highest severity that was sent.
    pub(crate) sent_severity: Option<Severity>,
    /// When the last new message was sent. Reminders count from here.
    pub(crate) sent_at: Option<Timestamp>,
    /// The same for one that only named a warning beside a critical alert, and so postpones no
    /// reminder.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) aside_sent_at: Option<Timestamp>,
    /// The end of the episode was sent.
    pub(crate) end_sent: bool,
    /// The main message, which is kept up to date.
    pub(crate) main_message: Option<MainMessage>,
    /// The short messages that have no end yet, the oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) short_messages: Vec<ShortMessage>,
    /// The seed of the mail that began the thread.
    pub(crate) thread_root: Option<String>,
    pub(crate) failures: Failures,
    /// The seed of the last new message of which it is not known whether it arrived.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) unknown_seed: Option<String>,
    /// The last message said that the group is unknown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) shows_unknown: bool,
    /// When the last message was sent that only said whether there is data.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) data_sent_at: Option<Timestamp>,
    /// The last notification was given up, so nobody must take it as sent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) given_up: bool,
    /// The id of a main message that no longer exists, although a partner may still name it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) deleted_message: Option<String>,
}

impl DeliveryState {
    /// Records a new message about a revision of the group, without the alerts that it `left_out`.
    pub(crate) fn announce(&mut self, revision: u64, left_out: BTreeSet<AlertKey>) {
        self.announced_revision = self.announced_revision.max(revision);
        self.withheld = left_out;
    }

    /// When the last new message of any kind was sent.
    pub(crate) fn last_message_at(&self) -> Option<Timestamp> {
        self.sent_at.max(self.aside_sent_at)
    }
}

/// Failed attempts since the last successful one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Failures {
    pub(crate) count: u32,
    /// Failures while the target accepted other messages, so that this message is the likely cause.
    pub(crate) while_target_up: u32,
    pub(crate) last_failed_at: Option<Timestamp>,
    /// Since when each attempt was refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) refused_since: Option<Timestamp>,
    /// No attempt is made before this time.
    pub(crate) not_before: Timestamp,
    pub(crate) reason: Option<String>,
    /// It is not known how an earlier attempt to post the message ended.
    pub(crate) possibly_repeated: bool,
    /// A digest that contained the group was refused, so the group is sent separately.
    pub(crate) send_separately: bool,
    /// The full message was refused, so only its first line is sent.
    pub(crate) plain: bool,
}
