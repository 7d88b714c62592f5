//! How sure it is that an alert fires, and how it ended.
//!
//! An alert without fresh data is in doubt. It counts as firing, and nothing shows that. After some
//! minutes of doubt it is unknown, which its message says.

use std::time::Duration;

use serde::{Deserialize, Serialize};

pub(crate) use crate::ending::Ending;
use crate::scrape::Scrape;
use crate::time::Timestamp;

/// After this much doubt an alert is unknown. A restart of an exporter or a host takes less.
pub(crate) const UNKNOWN_AFTER: Duration = Duration::from_secs(5 * 60);
/// Alertmanager reports an end within its `group_interval` of a minute.
pub(crate) const END_ARRIVES: Duration = Duration::from_secs(90);

/// What is known about an alert besides its status. Most alerts of other rule sets have none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Certainty {
    /// The id in its evidence.
    pub(crate) id: Option<Box<str>>,
    /// A number made of that id and of its external labels. Each replica of Prometheus gives it the
    /// same.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) replica_id: Option<u64>,
    /// The time of its own newest evidence, by the sender's clock.
    pub(crate) evaluated: Timestamp,
    /// The shortest time between two evaluations that its evidence has named, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) interval: Option<u16>,
    /// The time of the newest Watchdog alert that said whether it has data, by the sender's clock.
    pub(crate) reported: Timestamp,
    /// The processes of Prometheus that have said that it has no data now, each by its start.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) reported_by: Vec<Timestamp>,
    /// The start that the sender gives it now, if it began anew there and the firing went on here.
    pub(crate) restarted_at: Option<Timestamp>,
    /// A hash of each set of labels under which it fires now, once a second pod has reported it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) copies: Option<Vec<u64>>,
    /// It began so soon after its last end that a second Prometheus may have made it from old
    /// samples.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) follows_end: bool,
    pub(crate) doubt: Option<Doubt>,
    /// When Alertmanager dropped it, if it is lost and no evidence says that it has expired.
    pub(crate) dropped_at: Option<Timestamp>,
    /// Its sender had no Watchdog alert then, so only its scrape target decides.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_unwatched: bool,
    /// What Prometheus has said since then.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) scraped: Option<Scraped>,
    pub(crate) ending: Ending,
    /// A person has ended it.
    pub(crate) by_person: bool,
}

/// The last answer of Prometheus about the scrape target of a lost alert.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Scraped {
    pub(crate) answer: Scrape,
    /// Since when that is the answer, by the router's clock.
    pub(crate) since: Timestamp,
    /// By this or an earlier answer it was down or gone.
    pub(crate) was_away: bool,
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
