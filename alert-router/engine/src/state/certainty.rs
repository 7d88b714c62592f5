//! How sure it is that an alert fires, and how it ended.
//!
//! An alert without fresh data is in doubt. It counts as firing, and nothing shows that. After some minutes of doubt it is unknown, which
//! its message says.

use serde::{Deserialize, Serialize};

use super::{Group, TrackedAlert};
use crate::time::Timestamp;

/// What is known about an alert besides its status. Most alerts of other rule sets have none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Certainty {
    /// The id in its evidence.
    pub(crate) id: Option<Box<str>>,
    /// The time of its own newest evidence, by the sender's clock.
    pub(crate) evaluated: Timestamp,
    /// The time of the newest Watchdog alert that said whether it has data, by the sender's clock.
    pub(crate) reported: Timestamp,
    /// The start that the sender gives it now, if it began anew there and the firing went on here.
    pub(crate) restarted_at: Option<Timestamp>,
    pub(crate) doubt: Option<Doubt>,
    /// When Alertmanager dropped it, if it is lost.
    pub(crate) dropped_at: Option<Timestamp>,
    pub(crate) ending: Ending,
    /// A person has ended it.
    pub(crate) by_person: bool,
}

/// An alert has no fresh data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Doubt {
    pub(crate) reason: Reason,
    /// When the fault was last seen, as far as is known.
    pub(crate) since: Timestamp,
    /// When the reason became known, by the router's clock.
    pub(crate) noticed_at: Timestamp,
    /// It has lasted so long that messages say so.
    pub(crate) is_shown: bool,
}

/// Why an alert is in doubt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Reason {
    /// Prometheus remembers it, and has no data about it.
    NoData,
    /// Alertmanager no longer has it, perhaps only because Prometheus stopped sending it.
    Lost,
    /// Its sender is silent.
    SenderSilent,
}

/// How an alert ended. Less certain ones are greater.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Ending {
    /// Fresh data showed health.
    #[default]
    Recovered,
    /// The thing that it was about is gone on purpose.
    Removed,
    /// Prometheus says nothing about it any more.
    NoLongerReported,
}

impl Ending {
    /// The word for people.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Recovered => "over",
            Self::Removed => "removed",
            Self::NoLongerReported => "no longer reported",
        }
    }
}

impl TrackedAlert {
    pub(crate) fn certainty_mut(&mut self) -> &mut Certainty {
        self.certainty.get_or_insert_default()
    }

    /// The id in its evidence.
    pub(crate) fn evidence_id(&self) -> Option<&str> {
        self.certainty.as_ref()?.id.as_deref()
    }

    /// The time of its own newest evidence.
    pub(crate) fn evaluated(&self) -> Timestamp {
        self.certainty.as_ref().map(|certainty| certainty.evaluated).unwrap_or_default()
    }

    /// The time of the newest evidence about it, its own or that of a Watchdog alert.
    pub(crate) fn newest_evidence(&self) -> Timestamp {
        self.certainty.as_ref().map(|certainty| certainty.evaluated.max(certainty.reported)).unwrap_or_default()
    }

    /// The `startsAt` that the sender's webhooks have now.
    pub(crate) fn senders_start(&self) -> Timestamp {
        self.certainty.as_ref().and_then(|certainty| certainty.restarted_at).unwrap_or(self.key.starts_at)
    }

    pub(crate) fn doubt(&self) -> Option<Doubt> {
        self.certainty.as_ref()?.doubt.filter(|_| self.firing)
    }

    pub(crate) fn is_lost(&self) -> bool {
        self.doubt().is_some_and(|doubt| doubt.reason == Reason::Lost)
    }

    pub(crate) fn is_unknown(&self) -> bool {
        self.doubt().is_some_and(|doubt| doubt.is_shown)
    }

    /// How it ended, if it has.
    pub(crate) fn ending(&self) -> Ending {
        self.certainty.as_ref().map(|certainty| certainty.ending).unwrap_or_default()
    }
}

impl Group {
    /// The alerts that are unknown.
    pub(crate) fn unknown(&self) -> impl Iterator<Item = &TrackedAlert> {
        self.alerts.iter().filter(|alert| alert.is_unknown())
    }

    /// Since when there is no data, if that is so for all alerts that decide the severity of the group.
    pub(crate) fn unknown_since(&self) -> Option<Timestamp> {
        self.unknown().next().filter(|_| self.open)?;
        let (severity, all_inhibited) = (self.severity(), self.uninhibited().next().is_none());
        let deciding =
            self.firing().filter(|alert| alert.severity == severity && (all_inhibited || !alert.is_inhibited()));
        let since = deciding.map(|alert| alert.doubt().filter(|doubt| doubt.is_shown).map(|doubt| doubt.since));
        since.collect::<Option<Vec<Timestamp>>>()?.into_iter().max()
    }
}
