//! Silences and inhibitions in Alertmanager.

use serde::{Deserialize, Serialize};

use crate::time::Timestamp;

/// Why Alertmanager sends nothing about an alert.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Suppression {
    /// A person has silenced it until then.
    Silenced(Timestamp),
    /// Another alert inhibits it there, or a time interval mutes it.
    Inhibited,
}

impl Suppression {
    /// Whether it still holds at a time, as far as is known.
    pub(crate) fn lasts(self, at: Timestamp) -> bool {
        match self {
            Suppression::Silenced(until) => until > at,
            Suppression::Inhibited => true,
        }
    }
}
