//! Reactions of people to messages: what the router should ask its target, and what is kept of the
//! answers.

mod stored;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::names::{GroupId, TargetName};
use crate::subject::Subject;
use crate::time::Timestamp;
use crate::webhook::Labels;

/// How a message says what a person can do.
pub(crate) const HINT: &str =
    "React with 👀 if you are on it, or with 🔕 to mute it until it is fixed";

/// One firing of an alert: the hash of its fingerprint, and its start.
pub(crate) type FiringId = (u64, Timestamp);
pub(crate) type Firings = BTreeSet<FiringId>;

/// A reaction that has a meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Reaction {
    /// 👀: "I'm on it".
    Acknowledge,
    /// 🔕: "not again until it is fixed", for at most 14 days.
    Silence,
}

impl Reaction {
    /// All of them.
    pub const ALL: &[Self] = &[Self::Acknowledge, Self::Silence];

    /// Its emoji.
    pub const fn emoji(self) -> &'static str {
        match self {
            Self::Acknowledge => "👀",
            Self::Silence => "🔕",
        }
    }
}

/// A message to which a person can react, as it is at one time.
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
        let mut seen = self.shown_first.clone();
        seen.extend(last_read.into_iter().flat_map(|last| &last.shown));
        NewReaction {
            group: self.group.clone(),
            message: self.id.clone(),
            reaction,
            seen,
        }
    }
}

/// A silence in Alertmanager that 0.3.0 has made for a reaction to one alert.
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
pub enum ReactionChange {
    /// A person has reacted. Only events of 0.3.0 have silences.
    Added(NewReaction, Vec<ReactionSilence>),
    /// The reaction to the message with this id was taken back.
    Removed(String, Reaction),
    /// The router has ended these silences of the message with this id. Only stored events say so.
    SilencesEnded(String, Vec<ReactionSilence>),
    /// The message with this id no longer exists.
    Deleted(String),
    /// A person has pressed the button 🔕 of this group. It mutes the alerts that fire, if they
    /// still have this [`crate::GroupDetails::firing_digest`].
    Muted(GroupId, String),
    /// A person has ended the mutes of this group on its page.
    Unmuted(GroupId),
}

/// What a 🔕 covers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "stored::Mute", into = "stored::Mute")]
pub(crate) struct Mute {
    pub(crate) until: Timestamp,
    /// By the hash of the fingerprint. A worse alert has another.
    pub(crate) alerts: BTreeMap<u64, MutedAlert>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MutedAlert {
    pub(crate) subject: Subject,
    /// Its message said "again". Otherwise the mute ends with the alert.
    pub(crate) covers_returns: bool,
    /// `None` while it fires.
    pub(crate) ended_at: Option<Timestamp>,
}

/// A message whose reactions are read, or the button 🔕. Two routers tell each other of these.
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
    /// The alerts whose reminders its 👀 should pause.
    pub(crate) acknowledged: Firings,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) mute: Option<Mute>,
    /// Those that 0.3.0 has made; they end by themselves.
    #[serde(default)]
    pub(crate) silences: Vec<ReactionSilence>,
    pub(crate) confirmation: Option<String>,
}

impl WatchedMessage {
    /// The id that the button has in place of a message. It is longer than the id of any message,
    /// so it counts as the newest, and is kept.
    pub(crate) const BUTTON: &str = "the button of the alert's page";

    /// One without reactions.
    pub(crate) fn new(target: TargetName, id: &str, is_main: bool, shown: Firings) -> Self {
        Self {
            target,
            id: id.to_owned(),
            version: 0,
            is_main,
            is_over: false,
            shown,
            reactions: BTreeSet::new(),
            acknowledged: Firings::new(),
            mute: None,
            silences: Vec::new(),
            confirmation: None,
        }
    }
}
