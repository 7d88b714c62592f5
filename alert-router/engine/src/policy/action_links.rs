//! Links in messages with which a person acts on an alert.

use std::fmt;
use std::sync::Arc;

use crate::names::GroupId;
use crate::time::Timestamp;

/// What a person can do with a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Say that somebody works on it, which ends the reminders.
    Acknowledge,
    /// Silence the alerts in Alertmanager.
    Silence,
    /// Close the unknown alerts, because what they are about was removed.
    Close,
}

impl Action {
    /// The one for unknown alerts comes first, because ntfy shows only three links.
    pub const ALL: [Action; 3] = [Action::Close, Action::Acknowledge, Action::Silence];

    /// Its word in a URL.
    pub const fn word(self) -> &'static str {
        match self {
            Action::Acknowledge => "ack",
            Action::Silence => "silence",
            Action::Close => "close",
        }
    }

    /// The text of its link.
    pub const fn label(self) -> &'static str {
        match self {
            Action::Acknowledge => "I'm on it",
            Action::Silence => "Silence 4 h",
            Action::Close => "Removed?",
        }
    }
}

/// How the links are made. The router serves the pages behind them.
#[derive(Clone)]
pub struct ActionLinks {
    /// The URL to which the path of a link is added.
    pub url: String,
    /// Whether the router can silence alerts.
    pub can_silence: bool,
    /// Signs a path, so that nobody can make a link.
    pub sign: Arc<dyn Fn(&str) -> String + Send + Sync>,
}

impl fmt::Debug for ActionLinks {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("ActionLinks")
            .field("url", &self.url)
            .finish_non_exhaustive()
    }
}

impl ActionLinks {
    /// The word in the URL of the page of an alert, on which its reader may do everything about it.
    pub const PAGE_WORD: &str = "open";
    /// The text of the link to that page.
    pub const PAGE_LABEL: &str = "Details";

    /// The URL for the word of an action, or for [`Self::PAGE_WORD`]. The signed path ends with the
    /// end of its validity.
    pub(crate) fn link(
        &self,
        word: &str,
        group: &GroupId,
        episode: u64,
        until: Timestamp,
    ) -> String {
        let path = format!("{word}/{group}/{episode}/{}", until.secs());
        format!("{}/{path}/{}", self.url, (self.sign)(&path))
    }
}
