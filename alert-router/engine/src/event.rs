//! The events of the engine. Only they change it, so a journal of them is enough to restore it.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::chain::ChainBreak;
use crate::episode::Absence;
use crate::fault::{Fault, Part};
use crate::names::{AlertKey, AttemptId, DeliveryId, GroupId, TargetName};
use crate::notification::Notification;
use crate::partner_news::PartnerNews;
use crate::reaction::ReactionChange;
use crate::scrape::ScrapeAnswers;
use crate::time::Timestamp;
use crate::webhook::{Alert, Webhook};

pub use crate::suppression::Suppression;

/// One event. It is written to the journal and then applied. The names of its variants and fields
/// are part of the journal's format.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Event {
    /// A webhook was accepted.
    Received {
        /// The configured name of the sender (`/v1/alertmanager/{source}`).
        source: String,
        /// The id of this webhook.
        delivery: DeliveryId,
        /// Its content.
        webhook: Box<Webhook>,
    },
    /// A body was received that is not a webhook or is too large. This causes an alert.
    Unreadable {
        /// The configured name of the sender.
        source: String,
        /// The id of the stored body.
        delivery: DeliveryId,
        /// Why: the text of [`crate::ParseError`], or "larger than 16 MiB".
        reason: String,
    },
    /// A [`Notification`] is about to be sent. This event must be in the journal before.
    Started {
        /// The notification that [`crate::Engine::next`] returned.
        notification: Box<Notification>,
    },
    /// The outcome of an attempt is known.
    Answered {
        /// The attempt of the notification.
        attempt: AttemptId,
        /// How the attempt ended.
        outcome: Outcome,
    },
    /// The router was restarted during an attempt, so it is not known how the attempt ended.
    Interrupted {
        /// The attempt of the notification.
        attempt: AttemptId,
    },
    /// The router has started. A new target is sent the alerts that fire.
    Configured {
        /// All targets.
        targets: Vec<TargetName>,
        /// Senders that must send webhooks regularly. For a new one the timeout starts now.
        senders: Vec<String>,
    },
    /// The running router has a new configuration. This has the effects of [`Event::Configured`],
    /// but it begins none of the waits that follow a start.
    Reloaded {
        /// All targets.
        targets: Vec<TargetName>,
        /// Senders that must send webhooks regularly.
        senders: Vec<String>,
    },
    /// A webhook about a new group was refused because the table of groups is full
    /// ([`crate::Engine::admit`]).
    TableFull,
    /// The machine's clock was changed. The time of this event is by the new clock.
    ClockSet {
        /// By how many milliseconds; negative if it was set back.
        by_ms: i64,
    },
    /// A stopped target has answered a request that is no notification. This ends the alert about
    /// it. To have it only tried again, apply [`Event::Reloaded`].
    Resumed {
        /// The target.
        target: TargetName,
    },
    /// A person works on a host. Messages about it are held back until then, and alerts that have
    /// ended by then are not sent at all.
    Maintenance {
        /// The name of the host, as it appears in messages.
        host: String,
        /// The end of the work. A time that has passed ends it now.
        until: Timestamp,
    },
    /// The same for a name that nothing has now. It gets no notice, which would say that alerts are
    /// held.
    UnknownMaintenance {
        /// The name.
        host: String,
        /// The end of the work.
        until: Timestamp,
    },
    /// Alertmanager's API no longer lists these alerts, although it gets alerts. It has never
    /// reported their end, for example because it was restarted.
    Gone {
        /// The configured name of the sender.
        source: String,
        /// The alerts.
        alerts: Vec<AlertKey>,
    },
    /// Alertmanager's API lists these alerts for the first time, or again after it had dropped
    /// them. It sends no webhook about that if they are silenced, or if it has not reported their
    /// end.
    Listed {
        /// The configured name of the sender.
        source: String,
        /// The alerts.
        alerts: Vec<AlertKey>,
    },
    /// Alertmanager's API has this Watchdog alert. Its evidence counts, but it does not show that
    /// webhooks arrive.
    Reported {
        /// The configured name of the sender.
        source: String,
        /// The alert.
        watchdog: Box<Alert>,
    },
    /// The router has asked Alertmanager for this project's Watchdog alert.
    Probed {
        /// The configured name of the sender.
        source: String,
        /// Why Alertmanager lacks the alert; `None` if it has it.
        found: Option<ChainBreak>,
    },
    /// A person closes the unknown alerts of a group, because what they are about was removed. Only
    /// a new sight of the fault opens them again.
    Removed {
        /// The group.
        group: GroupId,
    },
    /// A person works on the alerts of a group. There are no reminders for a day, or until another
    /// alert fires.
    Acknowledged {
        /// The group.
        group: GroupId,
    },
    /// A person takes [`Event::Acknowledged`] back, so there are reminders again.
    Unacknowledged {
        /// The group.
        group: GroupId,
    },
    /// Alertmanager no longer sends any alert of a group, or sends them again.
    Suppressed {
        /// The group.
        group: GroupId,
        /// Why it sends none; `None` if it sends them again.
        suppression: Option<Suppression>,
    },
    /// The silences of single alerts of a group have begun, changed or ended.
    Silenced {
        /// The group.
        group: GroupId,
        /// Each alert with the end of its silence; `None` if it has none any more.
        alerts: Vec<(AlertKey, Option<Timestamp>)>,
    },
    /// The partner answers, for the first time or again.
    PartnerSeen {
        /// Its name.
        name: String,
    },
    /// The partner has not answered for too long. This causes an alert.
    PartnerDown {
        /// Its name.
        name: String,
        /// Why the last question failed, for people.
        reason: String,
    },
    /// The partner has sent notifications, or knows of an end or of what a person has done.
    PartnerKnows {
        /// What is new to this router.
        news: Box<PartnerNews>,
    },
    /// The router begins or ceases to answer [`crate::Engine::scrape_questions`].
    AsksPrometheus {
        /// Whether it answers them from now on.
        is_asked: bool,
    },
    /// Prometheus has said whether scrape targets are up.
    Scraped {
        /// The answers that differ from the last ones.
        answers: ScrapeAnswers,
    },
    /// The targets whose reactions are read have changed.
    ReadsReactions {
        /// All of them.
        targets: Vec<TargetName>,
    },
    /// The reactions to a message have changed.
    Reacted {
        /// How.
        change: ReactionChange,
    },
    /// A target has got the weekly report.
    WeeklyReportSent {
        /// The target.
        target: TargetName,
        /// The day of the report.
        day: String,
    },
    /// A new installation has to say what it watches, or has done so.
    FirstMessage {
        /// Whether that message is still to be sent.
        is_owed: bool,
    },
    /// A request that is no notification has ended with [`Outcome::Gone`]. This stops the target.
    TargetGone {
        /// The target.
        target: TargetName,
        /// The reason, for people.
        reason: String,
    },
    /// The router has looked at a part of itself.
    FaultSeen {
        /// The part.
        part: Part,
        /// Its fault; `None` if it has none any more.
        fault: Option<Fault>,
    },
    /// A part of the router is no longer configured, so its fault ends without a repair.
    PartRemoved {
        /// The part.
        part: Part,
    },
    /// A person whose name is known has given an order. Other events carry it out, and this one
    /// only adds a line to the story of a group.
    Ordered {
        /// The group.
        group: GroupId,
        /// Who has ordered what, for people.
        text: String,
    },
    /// The router has not run for a while before its start. A second event about the same time
    /// adds what Prometheus saw.
    WasAway {
        /// That time.
        absence: Box<Absence>,
    },
    /// A timer has expired; see [`crate::Engine::wake_at`].
    Clock,
}

impl Event {
    /// What the journal calls it.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Received { .. } => "received",
            Self::Unreadable { .. } => "unreadable",
            Self::Started { .. } => "started",
            Self::Answered { .. } => "answered",
            Self::Interrupted { .. } => "interrupted",
            Self::Configured { .. } => "configured",
            Self::Reloaded { .. } => "reloaded",
            Self::TableFull => "table-full",
            Self::ClockSet { .. } => "clock-set",
            Self::Resumed { .. } => "resumed",
            Self::Maintenance { .. } | Self::UnknownMaintenance { .. } => "maintenance",
            Self::Gone { .. } => "gone",
            Self::Listed { .. } => "listed",
            Self::Reported { .. } => "reported",
            Self::Removed { .. } => "removed",
            Self::Acknowledged { .. } => "acknowledged",
            Self::Unacknowledged { .. } => "unacknowledged",
            Self::Suppressed { .. } => "suppressed",
            Self::Silenced { .. } => "silenced",
            Self::PartnerSeen { .. } => "partner-seen",
            Self::PartnerDown { .. } => "partner-down",
            Self::Probed { .. } => "probed",
            Self::PartnerKnows { .. } => "partner-knows",
            Self::AsksPrometheus { .. } => "asks-prometheus",
            Self::Scraped { .. } => "scraped",
            Self::ReadsReactions { .. } => "reads-reactions",
            Self::Reacted { .. } => "reacted",
            Self::WeeklyReportSent { .. } => "weekly-report-sent",
            Self::FirstMessage { .. } => "first-message",
            Self::TargetGone { .. } => "target-gone",
            Self::FaultSeen { .. } => "fault-seen",
            Self::PartRemoved { .. } => "part-removed",
            Self::Ordered { .. } => "ordered",
            Self::WasAway { .. } => "was-away",
            Self::Clock => "clock",
        }
    }
}

/// How an attempt ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// The target has accepted the message.
    Delivered {
        /// The id that the target gave the message. A Discord message is edited by it.
        remote_id: Option<String>,
        /// A link to the message, if known.
        link: Option<String>,
    },
    /// The target refuses this message. Whether it takes others decides what that means.
    Refused {
        /// The reason, for people: `Discord 400 (50035: embeds[0].title)`.
        reason: String,
    },
    /// The target may accept the message later.
    Retry {
        /// When to try again, if the target said so.
        after: Option<Duration>,
        /// A short reason for the lock screen: `Discord 503`.
        reason: String,
    },
    /// The target no longer exists or refuses the credential. That is a refusal that stops
    /// it at once.
    Gone {
        /// The reason, for people.
        reason: String,
    },
    /// The message to be edited no longer exists.
    MessageGone,
    /// The connection was lost after the message had been sent, so it may have arrived.
    Ambiguous {
        /// The reason, for people.
        reason: String,
    },
}
