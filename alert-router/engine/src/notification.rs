//! A notification for one target.

use serde::{Deserialize, Serialize};

use crate::names::{AlertKey, AttemptId, GroupId};
use crate::policy::{Capabilities, Severity};
use crate::time::Timestamp;

/// One message for one target. It contains only the ids of its groups; [`crate::Engine::draft`]
/// makes the text.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Notification {
    /// This attempt.
    pub attempt: AttemptId,
    /// What its target can do.
    pub can: Capabilities,
    /// What kind of message it is.
    pub kind: Kind,
    /// The groups it is about; several only in a digest.
    pub groups: Vec<NotifiedGroup>,
    /// The message to edit; `None` posts a new one.
    pub edits: Option<String>,
    /// Whether it is the main message of its group, which is kept up to date.
    pub main_message: bool,
    /// The full message was refused, so only the first line and the list of alerts are sent.
    pub plain: bool,
    /// An earlier attempt for one of its groups failed.
    pub retried: bool,
    /// The highest severity in it.
    pub severity: Severity,
    /// When it was made.
    pub at: Timestamp,
    /// When it was due: when the webhook was accepted, or at the end of an intended delay.
    pub since: Timestamp,
    /// Why it is late: the reason of the last failure, if there was one.
    pub held_up: Option<String>,
    /// It is not known how an earlier attempt ended, so the message may arrive twice.
    pub possibly_repeated: bool,
    /// A fallback was sent the same alerts, or it is only a notice, so this message makes no sound.
    #[serde(default)]
    pub quiet: bool,
    /// An id that all retries share. It becomes part of the Message-ID of mails.
    pub seed: String,
}

/// A group in a notification.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NotifiedGroup {
    /// The group.
    pub group: GroupId,
    /// The number of its episode.
    pub episode: u64,
    /// The revision of the group that is sent.
    pub revision: u64,
    /// The highest severity that fires, or fired if the group is resolved.
    pub severity: Severity,
    /// The alerts that are sent for the first time.
    pub alerts: Vec<AlertKey>,
    /// The alerts that are new beside those of earlier messages. The first line names them, as far
    /// as it has room.
    pub news: Vec<AlertKey>,
    /// The alerts that are held, and that the message therefore leaves out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<AlertKey>,
    /// The group is unknown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unknown: bool,
}

/// A message that can be edited.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MainMessage {
    pub(crate) id: String,
    pub(crate) link: Option<String>,
    pub(crate) posted_at: Timestamp,
    /// When it was last posted or edited.
    pub(crate) updated_at: Timestamp,
}

/// The kinds of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Kind {
    /// A group fires: a new main message, with sound.
    Firing,
    /// The group became more severe: a short message, with sound.
    Escalated,
    /// A warning or critical alert was added, or fires again: a short message, with sound.
    Joined,
    /// It still fires: a short message, with sound.
    Reminder,
    /// Something changed: the main message is edited, silent.
    Edit,
    /// All alerts that a short message names have ended: it is edited, silent. The notification has
    /// no groups.
    EndEdit,
    /// The main message was deleted: it is posted again, silent.
    Repost,
    /// All alerts are resolved: a short message (mail: a reply in the thread), silent.
    Resolved,
    /// It fired and was resolved before a message could be sent.
    ResolvedLate,
    /// Several groups in one message.
    Digest(Digest),
    /// The group became unknown, or data is back: a silent message for a target that cannot edit.
    Data,
}

/// Why several groups are in one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Digest {
    /// Too many began at once.
    Storm,
    /// They fired before the target was added.
    AlreadyFiring,
    /// Too many were resolved at once.
    Resolved,
    /// Too many changed at once.
    Changes,
    /// Info alerts are sent together.
    Infos,
    /// They have waited for the end of the quiet hours, or of the maintenance of a host.
    Held,
}

impl Kind {
    /// Whether a group fires and a person should hear about it.
    pub(crate) const fn is_new_alert(self) -> bool {
        matches!(
            self,
            Self::Firing | Self::Escalated | Self::Joined | Self::Reminder
        )
    }

    /// A description for the ledger.
    pub const fn description(self) -> &'static str {
        match self {
            Self::Firing => "new message, alerts fire",
            Self::Escalated => "new message, the severity rose",
            Self::Joined => "new message, an alert joined",
            Self::Reminder => "new message, a reminder",
            Self::Edit => "message edited",
            Self::EndEdit => "message marked as ended",
            Self::Repost => "message posted again",
            Self::Resolved => "new message, alerts are resolved",
            Self::ResolvedLate => "new message, alerts were resolved before it could be sent",
            Self::Data => "new message, data is missing or back",
            Self::Digest(Digest::Storm) => "one message for many new groups",
            Self::Digest(Digest::AlreadyFiring) => "one message for alerts that already fired",
            Self::Digest(Digest::Resolved) => "one message for many resolved groups",
            Self::Digest(Digest::Changes) => "one message for many changed groups",
            Self::Digest(Digest::Infos) => "one message for info alerts",
            Self::Digest(Digest::Held) => "one message for alerts that were held back",
        }
    }
}

impl Notification {
    /// The new alerts of a short message, which is about one group.
    pub(crate) fn news(&self) -> &[AlertKey] {
        self.groups.first().map_or(&[], |notified| &notified.news)
    }

    /// Whether it is a new message about firing alerts, which makes a sound.
    #[must_use]
    pub fn announces(&self) -> bool {
        self.kind.is_new_alert()
            || matches!(
                self.kind,
                Kind::Digest(Digest::Storm | Digest::AlreadyFiring | Digest::Held)
            )
    }
}
