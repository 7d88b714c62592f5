//! Reactions of people to messages: what the router should ask its target, and what is kept of the
//! answers.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::names::{GroupId, TargetName};
use crate::time::Timestamp;
use crate::webhook::Labels;

/// How a message says what a person can do.
pub(crate) const HINT: &str = "React with 👀 if you are on it, or with 🔕 to silence it for a day";

/// One firing of an alert: the hash of its fingerprint, and its start.
pub(crate) type FiringId = (u64, Timestamp);
pub(crate) type Firings = BTreeSet<FiringId>;

/// A reaction that has a meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Reaction {
    /// 👀: "I'm on it".
    Acknowledge,
    /// 🔕: a silence for [`Reaction::SILENCE`].
    Silence,
}

impl Reaction {
    /// All of them.
    pub const ALL: &[Self] = &[Self::Acknowledge, Self::Silence];
    /// How long a silence lasts.
    pub const SILENCE: Duration = Duration::from_secs(24 * 3600);

    /// Its emoji.
    pub const fn emoji(self) -> &'static str {
        match self {
            Self::Acknowledge => "👀",
            Self::Silence => "🔕",
        }
    }
}

/// A message about an open group, as it is at one time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenMessage {
    /// Its id at the target.
    pub id: String,
    /// The reactions that were applied.
    pub reactions: BTreeSet<Reaction>,
    /// What the last line of a short message should say about them. The engine edits only main
    /// messages.
    pub confirmation: Option<String>,
    pub(crate) group: GroupId,
    pub(crate) shown_first: Firings,
    pub(crate) shown: Firings,
}

/// A new reaction, with the alerts that the person has seen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewReaction {
    pub(crate) group: GroupId,
    pub(crate) message: String,
    pub(crate) reaction: Reaction,
    pub(crate) seen: Firings,
}

impl OpenMessage {
    /// A reaction that was not there when the message was read last. `last_read` is the message as
    /// it was then.
    ///
    /// A target does not say when a person has reacted. So an alert that an edit has added since
    /// then counts as not seen.
    pub fn new_reaction(&self, reaction: Reaction, last_read: Option<&Self>) -> NewReaction {
        let seen = last_read
            .map_or(&self.shown_first, |last| &last.shown)
            .clone();
        NewReaction {
            group: self.group.clone(),
            message: self.id.clone(),
            reaction,
            seen,
        }
    }
}

/// A silence in Alertmanager that a reaction has made for one alert.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReactionSilence {
    /// The labels of the alert.
    pub labels: Labels,
    /// Its end.
    pub until: Timestamp,
    pub(crate) firing: FiringId,
}

/// What has happened to a message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum ReactionChange {
    /// A person has reacted, and the router has made these silences. Without any, 🔕 only pauses the
    /// reminders.
    Added(NewReaction, Vec<ReactionSilence>),
    /// The reaction to the message with this id was taken back.
    Removed(String, Reaction),
    /// The router has ended these silences of the message with this id.
    SilencesEnded(String, Vec<ReactionSilence>),
    /// The message with this id no longer exists.
    Deleted(String),
}

/// A message whose reactions are read. Two routers tell each other of these.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct WatchedMessage {
    pub(crate) target: TargetName,
    pub(crate) id: String,
    /// Of two routers' copies, the one with the higher version counts.
    pub(crate) version: i64,
    pub(crate) is_main: bool,
    /// It was deleted, or belongs to an earlier episode.
    pub(crate) is_over: bool,
    /// The alerts that it showed when it was posted.
    pub(crate) shown: Firings,
    pub(crate) reactions: BTreeSet<Reaction>,
    /// The alerts whose reminders its reactions should pause.
    pub(crate) acknowledged: Firings,
    pub(crate) silences: Vec<ReactionSilence>,
    pub(crate) confirmation: Option<String>,
}
