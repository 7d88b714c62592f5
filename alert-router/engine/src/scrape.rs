//! What the router asks Prometheus before it believes the end of another project's alert. Such a
//! rule also ends when its data is missing.

use serde::{Deserialize, Serialize};

use crate::names::AlertRef;
use crate::webhook::Labels;

/// An alert without evidence that its sender no longer has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScrapeQuestion {
    pub(crate) alert: AlertRef,
    /// Its labels.
    pub labels: Labels,
    /// The last answer; `None` if there was none.
    pub last: Option<Scrape>,
    /// An earlier answer was [`Scrape::Down`] or [`Scrape::Gone`].
    pub was_away: bool,
}

/// What Prometheus says about the scrape target of an alert.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Scrape {
    /// It has been up for minutes, and the rule does not find the fault.
    Healthy,
    /// The rule finds the fault, and waits for its `for`.
    Pending,
    /// It is up, but the rule may not have found the fault again yet, or the alert is on its way.
    Unsettled,
    /// Its scrapes fail.
    Down,
    /// It was scraped, and no longer is.
    Gone,
    /// Prometheus knows no such target or rule, or never had the alert. So it cannot say why that
    /// ended.
    NoTarget,
    /// Prometheus does not answer.
    NoAnswer,
}

impl Scrape {
    /// For the ledger.
    pub(crate) const fn description(self) -> &'static str {
        match self {
            Self::Healthy => "its scrape target is up, and its rule does not find the fault",
            Self::Pending => "it is pending in Prometheus",
            Self::Unsettled => "its scrape target is up, but it may still fire",
            Self::Down => "its scrape target is down",
            Self::Gone => "its scrape target is gone",
            Self::NoTarget => {
                "Prometheus has no rule with its name, or no scrape target with its labels"
            }
            Self::NoAnswer => "Prometheus does not say whether its scrape target is up",
        }
    }
}

/// Answers to [`ScrapeQuestion`]s, as the journal keeps them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScrapeAnswers(pub(crate) Vec<(AlertRef, Scrape)>);
