//! The policy: targets, routes, reminders and limits. The router makes it from its configuration.
//!
//! `route` says which targets get an alert, `inhibit_rule` which alerts explain others, and
//! `reminders` and `quiet_hours` when one is repeated or waits.

mod action_links;
mod inhibit_rule;
mod partner;
mod quiet_hours;
mod reminders;
mod route;

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::names::TargetName;
use crate::time::Zone;

pub use action_links::{Action, ActionLinks};
pub use inhibit_rule::InhibitRule;
pub(crate) use partner::PARTNER_DOWN;
pub use partner::{Partner, PartnerRole};
pub use quiet_hours::QuietHours;
pub use reminders::Reminders;
pub use route::{Fallback, Route, RouteMatch};

pub use crate::labels::matcher::{Matcher, MatcherError};
pub use crate::labels::severity::Severity;

/// The configuration of the engine. [`Policy::default`] has no target.
#[derive(Clone, Debug)]
pub struct Policy {
    /// The targets, by name.
    pub targets: BTreeMap<TargetName, Target>,
    /// Which alerts go to which targets. By default all go to all.
    pub routes: Route,
    /// Which alerts inhibit which others.
    pub inhibit_rules: Vec<InhibitRule>,
    /// How often there are reminders, unless a route sets another interval.
    pub reminders: Reminders,
    /// When only critical alerts make a sound, unless a route sets other hours. The rest is sent
    /// when they end, in one message.
    pub quiet_hours: QuietHours,
    /// After how long the first message about an alert is marked as late.
    pub late_after: Duration,
    /// How long a new target collects the alerts that already fire, for one message.
    pub settle: Duration,
    /// How long info alerts are collected for one message.
    pub info_every: Duration,
    /// If more new groups than this are waiting, they are sent in one message.
    pub storm: usize,
    /// How long the end of an alert is kept for a target that accepts no messages. A firing alert
    /// is kept until it is delivered.
    pub give_up_after: Duration,
    /// After how long without a webhook about it a group is stale.
    pub forget_after: Duration,
    /// How long a sender may send no webhook, by name.
    pub silent_after: BTreeMap<String, Duration>,
    /// The senders whose Watchdog alert must be that of this project's rules.
    pub expect_rules: Vec<String>,
    /// How long the Watchdog alert may be missing once a sender has sent one; `None` for three
    /// times its usual interval, and at least ten minutes. For the senders in `expect_rules` it
    /// counts from the start.
    pub watchdog_after: Option<Duration>,
    /// Where the router serves the runbooks of this project, for links in messages. Without it they
    /// lead to the repository. The name of a runbook replaces `{}`, or else is appended as a part
    /// of the path.
    pub runbooks_url: Option<String>,
    /// Links to act on an alert.
    pub action_links: Option<ActionLinks>,
    /// The time zone for times in messages.
    pub zone: Zone,
    /// The limits of the state.
    pub bounds: Bounds,
    /// The second router, if there is one.
    pub partner: Option<Partner>,
}

impl Policy {
    /// Whether a second router gets the same webhooks.
    pub fn is_pair(&self) -> bool {
        self.partner
            .as_ref()
            .is_some_and(|partner| partner.role != PartnerRole::Witness)
    }

    /// The senders that are reported as silent even if they have never sent anything.
    pub fn expected_senders(&self) -> impl Iterator<Item = &String> {
        let is_awaited =
            |name: &&String| self.awaits_watchdog(name) && !self.silent_after.contains_key(*name);
        self.silent_after
            .keys()
            .chain(self.expect_rules.iter().filter(is_awaited))
    }

    pub(crate) fn expects_rules(&self, sender: &str) -> bool {
        self.expect_rules.iter().any(|expected| expected == sender)
    }

    /// Whether the first Watchdog alert of a sender is due within `watchdog_after`. Without that,
    /// it may not be routed here.
    pub(crate) fn awaits_watchdog(&self, sender: &str) -> bool {
        self.watchdog_after.is_some() && self.expects_rules(sender)
    }

    /// Whether this router sends only what its partner does not.
    pub fn is_standby(&self) -> bool {
        self.partner
            .as_ref()
            .is_some_and(|partner| partner.role == PartnerRole::Standby)
    }

    /// Whether a person hears the messages of a target. Only then is a partner's target of this
    /// name the same: a silent one is a page of each router.
    pub fn is_audible(&self, target: &TargetName) -> bool {
        self.targets
            .get(target)
            .is_some_and(|target| !target.silent)
    }
}

/// One target.
#[derive(Clone, Debug, Default)]
pub struct Target {
    /// What it can do.
    pub can: Capabilities,
    /// Who is mentioned by a new message, by severity. Info alerts mention nobody.
    pub mentions: BTreeMap<Severity, Mentions>,
    /// Its messages never make a sound, so it has no quiet hours.
    pub silent: bool,
}

/// What a target can do. The engine does not know the kinds of targets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Capabilities {
    /// Messages can be edited. Each group then has a main message that is kept up to date, and
    /// short messages that make a sound. Without this every message is complete.
    pub edit: bool,
    /// A text file can be attached.
    pub attach: bool,
    /// Messages can reply to an earlier one, so that all messages about an episode form a thread.
    pub thread: bool,
    /// The server may refuse a message at first and accept it some minutes later, as mail servers
    /// do.
    pub greylisting: bool,
}

impl Default for Capabilities {
    /// A chat, in which messages can be edited and have attachments.
    fn default() -> Self {
        Self {
            edit: true,
            attach: true,
            thread: false,
            greylisting: false,
        }
    }
}

/// The Discord ids that a message mentions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mentions {
    /// Role ids.
    pub roles: Vec<u64>,
    /// User ids.
    pub users: Vec<u64>,
}

/// Limits of the state. Alerts and groups that exceed them are counted and reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// Bytes of all open alerts and their groups.
    pub bytes: usize,
    /// Groups, open or recently closed.
    pub groups: usize,
    /// Alerts of one group. If there are more, the most severe ones are kept.
    pub alerts: usize,
    /// Timeline entries of one episode.
    pub timeline: usize,
}

impl Default for Bounds {
    fn default() -> Self {
        Self {
            bytes: 18 << 20,
            groups: 4096,
            alerts: 2000,
            timeline: 64,
        }
    }
}

impl Default for Policy {
    fn default() -> Self {
        const MINUTE: u64 = 60;
        const HOUR: u64 = 60 * MINUTE;
        Self {
            targets: BTreeMap::new(),
            routes: Route::default(),
            inhibit_rules: Vec::new(),
            reminders: Reminders::default(),
            quiet_hours: QuietHours::default(),
            late_after: Duration::from_secs(2 * MINUTE),
            settle: Duration::from_secs(90),
            info_every: Duration::from_secs(HOUR),
            storm: 10,
            give_up_after: Duration::from_secs(24 * HOUR),
            forget_after: Duration::from_secs(120 * HOUR),
            silent_after: BTreeMap::new(),
            expect_rules: Vec::new(),
            watchdog_after: None,
            runbooks_url: None,
            action_links: None,
            zone: Zone::default(),
            bounds: Bounds::default(),
            partner: None,
        }
    }
}
