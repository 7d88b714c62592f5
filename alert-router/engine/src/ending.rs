//! How an alert ended.

use serde::{Deserialize, Serialize};

/// How an alert ended. Less certain ones are greater.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Ending {
    /// Fresh data showed health.
    #[default]
    Recovered,
    /// The thing that it was about is gone on purpose.
    Removed,
    /// The owner's settings have ended it.
    SwitchedOff,
    /// What showed the fault was wiped, as by a boot.
    Unproven,
    /// Prometheus says nothing about it any more.
    NoLongerReported,
}

impl Ending {
    /// The word for people.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Recovered => "over",
            Self::Removed => "removed",
            Self::SwitchedOff => "alert switched off",
            Self::Unproven => "not seen repaired",
            Self::NoLongerReported => "no longer reported",
        }
    }
}
