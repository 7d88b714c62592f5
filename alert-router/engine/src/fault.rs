//! Faults that the router sees on its own machine. No rule can report them, because Prometheus may
//! be on the same disk, or its alerts may not get here.

use serde::{Deserialize, Serialize};

use crate::policy::{InhibitRule, Matcher, Severity};
use crate::traits::AlertKind;

/// What has a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// The router does not run as its file says.
    Configuration,
    /// The disk of its journal.
    Disk,
    /// Its commands in Discord.
    Commands,
}

impl Part {
    /// The name of its alert.
    pub const fn alertname(self) -> &'static str {
        match self {
            Self::Configuration => "RouterConfigRefused",
            Self::Disk => "RouterDiskUnwritable",
            Self::Commands => "RouterCommandsFailing",
        }
    }

    /// That of its alert. Without the commands, all alerts still arrive.
    pub(crate) const fn severity(self) -> Severity {
        match self {
            Self::Configuration | Self::Disk => Severity::Critical,
            Self::Commands => Severity::Warning,
        }
    }

    /// The rules by which a fault of the disk is one message. Add them to the policy.
    pub fn inhibit_rules() -> [InhibitRule; 2] {
        let named =
            |names: &str| Vec::from_iter(Matcher::parse(&format!("alertname=~\"{names}\"")));
        let rule = |targets: String, equal| InhibitRule {
            source_matchers: named(Self::Disk.alertname()),
            target_matchers: named(&targets),
            equal,
        };
        let of_journal = format!(
            "RouterJournalNotOpened|{}",
            AlertKind::AboutJournal.pattern()
        );
        [
            rule(of_journal, Vec::new()),
            rule(AlertKind::AboutDisk.pattern(), vec!["__node__".to_owned()]),
        ]
    }
}

/// The texts of the alert about a fault.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fault {
    /// The name of the router's machine.
    pub host: String,
    /// The line on the lock screen.
    pub summary: String,
    /// The first thing to do.
    pub action: String,
    /// What it means.
    pub description: String,
    /// The line for its end.
    pub over: String,
}

impl Fault {
    /// A fault of `host`. The summary and the line for its end begin with that name.
    pub fn new(host: &str, summary: &str, action: &str, description: &str, over: &str) -> Self {
        Self {
            host: host.to_owned(),
            summary: format!("{host}: {summary}"),
            action: action.to_owned(),
            description: description.to_owned(),
            over: format!("{host}: {over}"),
        }
    }
}
