//! The facts of an episode, as fields for the ledger and the pages.
//!
//! A message may outlast an end: it is edited when its alert returns soon, or is muted. The history
//! does not follow that. An episode there has one start and one end, and a return begins another.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::names::GroupId;
use crate::policy::Severity;
use crate::time::Timestamp;

/// What an event has changed about the latest episode of a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EpisodeNews {
    /// It has begun, changed or ended.
    Facts(Box<EpisodeFacts>),
    /// A person was sent a message about it that makes a sound.
    Rang {
        /// Its group.
        group: GroupId,
        /// Its [`EpisodeFacts::number`].
        number: u64,
        /// What the message said to be wrong; `None` if that is not known.
        text: Option<String>,
    },
    /// It was none, but a late copy of the episode before it.
    LateCopy {
        /// Its group.
        group: GroupId,
        /// Its [`EpisodeFacts::key`].
        key: u32,
    },
}

/// An episode as it is now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EpisodeFacts {
    /// Its group.
    pub group: GroupId,
    /// The number in the path of its page. Episodes that share a message have the same.
    pub number: u64,
    /// Tells it from the episode before it. 0 if an earlier release has begun it.
    pub key: u32,
    /// What is wrong, for people.
    pub text: String,
    /// The names of its alerts.
    pub alerts: BTreeSet<String>,
    /// The backup, website or UPS in their labels, and the disks, datasets or nodes that their
    /// rules list.
    pub subjects: BTreeSet<String>,
    /// The hosts that have the fault now, or had it at the end: lower case, without a domain.
    pub hosts: BTreeMap<String, Severity>,
    /// The highest severity of its alerts. Some releases did not store it.
    pub severity: Option<Severity>,
    /// Whether it is no fault, but the notice of a maintenance.
    pub is_maintenance: bool,
    /// When its first alert fired, by the sender's clock.
    pub started_at: Timestamp,
    /// Whether it goes on, or how it ended.
    pub standing: Standing,
    /// When it ended, by the sender's clock if that is known.
    pub ended_at: Option<Timestamp>,
    /// Since when there is no data, while it is [`Standing::Unknown`].
    pub unknown_since: Option<Timestamp>,
}

/// Whether an episode goes on, or how it ended. The journal stores these names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    /// Its fault is seen.
    Firing,
    /// It goes on without data.
    Unknown,
    /// Health was seen.
    Over,
    /// The thing is gone, or a person has said so.
    Removed,
    /// The owner's settings have ended it.
    SwitchedOff,
    /// What showed the fault was wiped, as by a boot.
    Unproven,
    /// It ended without any news of the fault.
    NoLongerReported,
}

/// A time in which the router did not run. The history has it as an episode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Absence {
    /// The time of the last record before it.
    pub from: Timestamp,
    /// When the router started again.
    pub until: Timestamp,
    /// Otherwise the router may have run for a while after `from`.
    pub was_stopped: bool,
    /// What Prometheus saw in that time, as lines for people.
    pub meanwhile: Vec<String>,
    /// The highest severity of the alerts in those lines.
    pub severity: Option<Severity>,
}

impl Absence {
    /// The id that stands for the group of such an episode.
    pub const GROUP: &str = "away";
}

impl EpisodeFacts {
    /// The most names, subjects and hosts of an episode.
    pub const MAX_LISTED: usize = 64;
}
