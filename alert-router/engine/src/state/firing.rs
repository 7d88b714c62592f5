//! The firings of a group's alerts, as its history keeps them.

use serde::{Deserialize, Serialize};

use crate::subject::Subject;
use crate::time::Timestamp;

/// One firing. An alert that gets another subject while it fires has one more with the same start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Firing {
    /// A hash of the alert's fingerprint.
    pub(super) alert: u64,
    pub(super) subject: Subject,
    pub(super) starts_at: Timestamp,
    pub(super) received_at: Timestamp,
}

/// Firings in the order in which they were received.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Stored", into = "Stored")]
pub(crate) struct History(pub(crate) Vec<Firing>);

/// Arrays, because a group may have thousands of firings. The subjects are a field of their own,
/// which checkpoints before 0.5.0 lack.
#[derive(Serialize, Deserialize)]
struct Stored {
    history: Vec<(u64, Timestamp, Timestamp)>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    subjects: Vec<Subject>,
}

impl From<Stored> for History {
    fn from(stored: Stored) -> Self {
        let mut subjects = stored.subjects.into_iter();
        let firing = |(alert, starts_at, received_at)| Firing {
            alert,
            subject: subjects.next().unwrap_or_default(),
            starts_at,
            received_at,
        };
        Self(stored.history.into_iter().map(firing).collect())
    }
}

impl From<History> for Stored {
    fn from(History(firings): History) -> Self {
        let times = |firing: &Firing| (firing.alert, firing.starts_at, firing.received_at);
        Self {
            history: firings.iter().map(times).collect(),
            subjects: firings.iter().map(|firing| firing.subject).collect(),
        }
    }
}
