//! Whose decisions the engine makes: today's, or those of the release whose events it replays.

use serde::{Deserialize, Serialize};

/// The behaviour of a release, the oldest first. Each also has the traits of those after it. Only
/// `old_journals` chooses an earlier one, and the next start of the router ends that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "Stored", into = "Stored")]
pub enum Behaviour {
    /// Each resolved alert counts as recovered, so no alert is unknown.
    BelievesEveryEnd,
    /// A warning that joins a group gets no notification, and an alert does not outlast the pod of
    /// its exporter.
    EditsForWarnings,
    /// Each return of an alert gets a notification.
    NotifiesOfEveryReturn,
    /// The behaviour of this release.
    #[default]
    Current,
}

impl Behaviour {
    /// Whether alerts can be unknown.
    pub(crate) fn knows_unknown(self) -> bool {
        self > Self::BelievesEveryEnd
    }

    /// Whether a warning that joins a group gets a notification.
    pub(crate) fn names_warnings(self) -> bool {
        self > Self::EditsForWarnings
    }

    /// Whether an alert may return without a notification.
    pub(crate) fn holds_returns(self) -> bool {
        self > Self::NotifiesOfEveryReturn
    }
}

/// The keys of a checkpoint. A release did not write those that came after it.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Stored {
    knows_unknown: bool,
    names_warnings: bool,
    holds_returns: bool,
}

impl From<Stored> for Behaviour {
    fn from(stored: Stored) -> Self {
        if !stored.knows_unknown {
            Self::BelievesEveryEnd
        } else if !stored.names_warnings {
            Self::EditsForWarnings
        } else if !stored.holds_returns {
            Self::NotifiesOfEveryReturn
        } else {
            Self::Current
        }
    }
}

impl From<Behaviour> for Stored {
    fn from(behaviour: Behaviour) -> Self {
        Self {
            knows_unknown: behaviour.knows_unknown(),
            names_warnings: behaviour.names_warnings(),
            holds_returns: behaviour.holds_returns(),
        }
    }
}
