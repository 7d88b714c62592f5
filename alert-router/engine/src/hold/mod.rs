//! What holds an alert back, why, and until when.
//!
//! The state has only facts, such as when a cause has ended. `rules` computes each kind of [`Hold`]
//! from them, and `alert` all that holds one alert now. The plan asks that whenever it looks for
//! something to send. `words` makes the sentence.

mod alert;
pub(crate) mod rules;
mod words;

use serde::{Deserialize, Serialize};

use crate::names::{AlertRef, TargetName};
use crate::state::waiting::{Returned, Wait};
use crate::time::Timestamp;

pub(crate) use alert::{Due, Holds, Occasion, Recipient};
pub(crate) use words::explained_by;
pub use words::in_past_tense;

/// The end of a hold that only an event ends.
pub(crate) const NO_END: Timestamp = Timestamp(i64::MAX);

/// Why an alert has not rung, or has no reminders.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Why {
    /// Another alert explains it, or did so a moment ago.
    Explained,
    /// An alert that explains it, or its own end, may be on its way.
    AwaitsCause,
    /// It has rung before.
    Returned,
    /// A person has muted it, or works on it.
    Muted,
    /// A person works on its host.
    Maintenance,
    /// It is not critical, and its message is due in the quiet hours.
    QuietHours,
    /// It shares a message with others that may follow.
    Batch,
    /// Nothing holds it, but no target has taken it yet.
    Delivery,
}

/// What holds an alert, for a person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Held {
    /// The reason.
    pub why: Why,
    /// When it ends. Without a time, the text names the event that ends it.
    pub until: Option<Timestamp>,
    /// Both in words: `quiet hours until 07:00`.
    pub text: String,
}

/// What holds an alert. Of two, the greater is the longer.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Hold {
    pub(crate) until: Timestamp,
    pub(crate) reason: Reason,
}

/// A [`Why`] with what its sentence needs.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Reason {
    ExplainedBy(Box<AlertRef>),
    Waits(Wait),
    /// Its sender has reported its end, and the proof is missing so far.
    MayBeOver,
    Returned(Returned),
    /// It takes the place of an alert that has rung, or is its twin from another Prometheus.
    Continues,
    Muted,
    Acknowledged,
    Silenced,
    InhibitedInAlertmanager,
    Maintenance,
    QuietHours,
    NewTarget,
    Infos,
    /// It is an info in a group that has a message of its own.
    InfoBeside,
    AfterMessage,
    /// It is due for this target.
    Unsent(TargetName),
    /// Its targets have refused it, and it was given up.
    Refused,
    NoRoute,
}

impl Hold {
    pub(crate) const fn new(reason: Reason, until: Timestamp) -> Self {
        Self { until, reason }
    }

    pub(crate) const fn why(&self) -> Why {
        match self.reason {
            Reason::ExplainedBy(_) | Reason::Waits(Wait::CauseEnded | Wait::ClusterRecovered) => {
                Why::Explained
            }
            Reason::Waits(_) | Reason::MayBeOver => Why::AwaitsCause,
            Reason::Returned(Returned::Muted)
            | Reason::Muted
            | Reason::Acknowledged
            | Reason::Silenced
            | Reason::InhibitedInAlertmanager => Why::Muted,
            Reason::Returned(_) | Reason::Continues => Why::Returned,
            Reason::Maintenance => Why::Maintenance,
            Reason::QuietHours => Why::QuietHours,
            Reason::NewTarget | Reason::Infos | Reason::InfoBeside | Reason::AfterMessage => {
                Why::Batch
            }
            Reason::Unsent(_) | Reason::Refused | Reason::NoRoute => Why::Delivery,
        }
    }
}

/// When a hold ends; the beginning of time if there is none.
pub(crate) fn end(hold: Option<&Hold>) -> Timestamp {
    hold.map_or_else(Timestamp::default, |hold| hold.until)
}
