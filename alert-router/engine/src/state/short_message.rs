//! The short messages that have rung beside a main message. Each is edited once, when all that it
//! names has ended.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

/// A short message that is the newest one about some alert.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ShortMessage {
    /// Its id at the target.
    pub(crate) id: String,
    /// The [`crate::labels::identity::thing_id`] of each alert that it names. So it does not end
    /// with a critical alert that has only become a warning.
    pub(crate) things: BTreeSet<u64>,
}

/// The edit that marks a short message as ended. It has its own text, because it may be sent after
/// the engine has forgotten the alerts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct EndEdit {
    /// The id of the message at the target.
    pub(crate) id: String,
    /// The new first line, without its mark.
    pub(crate) text: String,
    /// Whether fresh data has shown health.
    pub(crate) has_recovered: bool,
    pub(crate) main_message_link: Option<String>,
    /// How often it has failed although the target had accepted the message before it.
    pub(crate) failures: u32,
}
