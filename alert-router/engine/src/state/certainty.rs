//! How sure it is that an alert fires, and how it ended.
//!
//! An alert without fresh data is in doubt. It counts as firing, and nothing shows that. After some minutes of doubt it is unknown, which
//! its message says.

use serde::{Deserialize, Serialize};

pub(crate) use crate::ending::Ending;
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
